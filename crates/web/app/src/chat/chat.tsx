// The screen of one conversation.

import { useSignal } from "@preact/signals";
import { BadgeCheck, Ellipsis, Timer } from "lucide";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { formatDuration, t } from "../i18n";
import { go } from "../navigation";
import { call, onEvent } from "../node";
import type { Contact } from "../protocol";
import { conversations, gateway, isOnline, noRoutes, problems } from "../state";
import { Avatar } from "../ui/avatar";
import { ConnectionWarning } from "../ui/connection";
import { Icon, IconButton } from "../ui/icon";
import { BackButton, Title, Warning } from "../ui/layout";
import { act } from "../ui/overlays";
import { Composer, type Target } from "./composer";
import { Messages } from "./messages";
import { Timeline } from "./timeline";

function presence({ identity, linked, relays, standing }: Contact, hasNoRoute: boolean): string {
  if (problems.value.get(identity) === "key_revoked") return "talk-revoked";
  if (standing !== "accepted") return "talk-blocked";
  if (hasNoRoute) return "web-no-route";
  if (conversations.value.get(identity)?.actions === "not_accepted") return "talk-not-accepted";
  if (linked) return "talk-here";
  if (!isOnline.value) return "talk-offline";
  return relays > 0 ? "talk-away-relay-untried" : "talk-away-friends";
}

export function Chat({ contact, around }: { contact: Contact; around?: string }): JSX.Element {
  const { identity: who, name } = contact;
  const timeline = useMemo(() => new Timeline(who, contact.unread, around), []);
  const target = useSignal<Target | undefined>(undefined);
  useEffect(() => {
    void timeline.reload();
    return onEvent(() => void timeline.reload());
  }, [timeline]);
  // Until their card arrives, only their invite can name a relay, and `contact.relays` omits that.
  const hasRelay = useSignal(true);
  useEffect(() => void call("contact_relays", { who }).then(({ relays }) => (hasRelay.value = relays.length > 0), () => {}), [contact]);
  const hasNoRoute = gateway.value === "none" && !hasRelay.value;
  const conversation = conversations.value.get(who);
  const [state, timer, problem] = [presence(contact, hasNoRoute), conversation?.timer_s ?? 0, problems.value.get(who)];
  const details = (): void => go({ screen: "contact", who });
  return (
    <main class="screen">
      <header class="bar ruled">
        <BackButton />
        <Avatar identity={who} name={name} size="small" isOnline={contact.linked} />
        <div class="lines" onClick={details}>
          <div class="line">
            <Title><bdi>{name}</bdi></Title>
            {contact.verified && <Icon shape={BadgeCheck} class="good" label={t("side-verified")} />}
            {timer > 0 && <Icon shape={Timer} class="soft" label={t("chat-timer-current", { time: formatDuration(timer) })} />}
          </div>
          <small class={state === "talk-here" ? "good" : undefined}>{conversation?.web && `${t("contact-web")} · `}{t(state)}</small>
        </div>
        <IconButton shape={Ellipsis} label={t("contact-title")} onClick={details} />
      </header>
      <ConnectionWarning />
      {state === "web-no-route" && <Warning>{t("web-no-route-means")}</Warning>}
      {state !== "web-no-route" && noRoutes.value.get(who) === "no_address" && <Warning>{t("web-no-tor")}</Warning>}
      {contact.identity_before && !contact.verified && <Warning>{t("talk-moved")}</Warning>}
      {problem === "unproved_successor" && <Warning>{t("talk-claimed")}</Warning>}
      {contact.missing > 0 && <p class="hint center">{t("talk-missing", { count: contact.missing })}</p>}
      <Messages contact={contact} timeline={timeline} around={around} target={target} />
      {contact.standing === "accepted" ? (
        <Composer contact={contact} timeline={timeline} target={target} />
      ) : (
        problem !== "key_revoked" && <div class="stack padded"><button type="button" class="button" onClick={() => act(() => call("unblock", { who }))}>{t("talk-unblock")}</button></div>
      )}
    </main>
  );
}
