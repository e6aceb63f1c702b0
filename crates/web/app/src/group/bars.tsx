// The bars above a group's messages, and the invitation below them.

import { useSignal } from "@preact/signals";
import { Pin, UserPlus } from "lucide";
import type { JSX } from "preact";
import { summary } from "../chat/labels";
import { Notices, words } from "../chat/view";
import { formatNumber, t } from "../i18n";
import { go } from "../navigation";
import type { Group } from "../protocol";
import { Icon } from "../ui/icon";
import type { ChatView, PinLine } from "../views";
import { Identity } from "./face";
import { Answers } from "./offers";

export function GroupBars({ group, view, onJump }: { group: Group; view?: ChatView; onJump: (id: string) => void }): JSX.Element {
  const isAsked = group.requests.length > 0;
  // The requests take the place of notices that only inform.
  const notices = view?.notices.filter(({ severity }) => !isAsked || severity !== "neutral") ?? [];
  return (
    <>
      {!!view?.pins?.length && <PinBar key={view.pins[0]!.item.message.message_id} pins={view.pins} onJump={onJump} />}
      <Notices view={view && { ...view, notices }} />
      {isAsked && <RequestBar group={group} />}
    </>
  );
}

/** A tap scrolls to the pin that is shown, and shows the next one. */
function PinBar({ pins, onJump }: { pins: PinLine[]; onJump: (id: string) => void }): JSX.Element {
  const taps = useSignal(0);
  const at = taps.value % pins.length;
  const { label, item } = pins[at]!;
  return (
    <button type="button" class="pin ruled" onClick={() => (onJump(item.message.message_id), (taps.value = at + 1))}>
      <Icon shape={Pin} class="accent" />
      <span class="lines">
        <small class="accent cut">{words(label)}</small>
        <span class="line"><bdi class="cut">{summary(item)}</bdi></span>
      </span>
      {pins.length > 1 && <small>{formatNumber(at + 1)}/{formatNumber(pins.length)}</small>}
    </button>
  );
}

function RequestBar({ group }: { group: Group }): JSX.Element {
  const { identity: who, requests } = group;
  const applicant = requests[0]!;
  return requests.length === 1 ? (
    <div key={applicant.identity} class="applicant">
      <Identity person={applicant}><small>{t("view-group-role-asking")}</small></Identity>
      <Answers group={group} applicant={applicant} />
    </div>
  ) : (
    <div class="applicant">
      <span class="disc"><Icon shape={UserPlus} /></span>
      <span class="lines">{t("view-group-ask-count", { count: requests.length })}</span>
      <div class="answers"><button type="button" class="button primary" onClick={() => go({ screen: "contact", who })}>{t("view-group-review")}</button></div>
    </div>
  );
}

export function Invitation({ group }: { group: Group }): JSX.Element {
  return (
    <div class="stack padded">
      {group.facts?.map((fact) => <p key={fact.id} class="soft center">{words(fact)}</p>)}
      <Answers group={group} />
    </div>
  );
}
