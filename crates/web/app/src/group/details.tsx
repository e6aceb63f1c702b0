// A group's settings and members. The engine says what the user may do.

import { useSignal } from "@preact/signals";
import { ChevronDown, ChevronRight, History, type IconNode, Images, Link, Megaphone, Timer, UserPlus } from "lucide";
import type { JSX } from "preact";
import { words } from "../chat/view";
import { Refusal } from "../errors";
import { formatDate, t } from "../i18n";
import { go } from "../navigation";
import { call } from "../node";
import type { Contact, Group } from "../protocol";
import { chooseTimer, timerLabel } from "../screens/contact";
import { showMedia } from "../screens/media";
import { groups, invitable } from "../state";
import { Avatar } from "../ui/avatar";
import { Icon } from "../ui/icon";
import { BackButton, Form, Switch, Title } from "../ui/layout";
import { act, closeSheet, openSheet } from "../ui/overlays";
import { Identity } from "./face";
import { showLink } from "./link";
import { showMember } from "./member";
import { Answers, OfferOptions } from "./offers";
import { MemberSummary, PeoplePicker, useShortList } from "./people";

const MEMBERS_SHOWN = 6;

export function GroupDetails({ group, contact }: { group: Group; contact: Contact }): JSX.Element {
  const { identity: who, name, description, requests, offers } = group;
  return (
    <main class="screen details">
      <Title class="unseen">{t("view-group-details")}</Title>
      <div class="scroll stack">
        <header class="bar">
          <BackButton />
          {group.actions.includes("add") && <button type="button" class="link end" onClick={() => go({ screen: "edit_group", who })}>{t("view-group-edit")}</button>}
        </header>
        <div class="hero">
          <Avatar identity={who} name={name} size="large" />
          <h2><bdi>{name}</bdi></h2>
          {description && <p class="text soft" dir="auto">{description}</p>}
        </div>
        <Settings group={group} contact={contact} />
        {requests.length > 0 && (
          <section class="panel" aria-label={t("view-group-ask-count", { count: requests.length })}>
            {requests.map((applicant) => (
              <div key={applicant.identity} class="applicant">
                <Identity person={applicant}><small>{applicant.labels.map(words).join(" · ")}</small></Identity>
                <Answers group={group} applicant={applicant} />
              </div>
            ))}
          </section>
        )}
        <Members group={group} />
        {!!offers?.length && <div class="panel"><OfferOptions group={who} offers={offers} /></div>}
      </div>
    </main>
  );
}

/** Without `onClick`, it is only text. */
function Setting({ shape, label, detail, value, onClick }: { shape: IconNode; label: string; detail?: string; value?: string; onClick?: () => void }): JSX.Element {
  const content = (
    <>
      <Icon shape={shape} />
      <span class="lines">{label}{detail && <small>{detail}</small>}</span>
      <span class="end soft">{value}{onClick && <Icon shape={ChevronRight} class="mirrored" />}</span>
    </>
  );
  return onClick ? <button type="button" class="option" onClick={onClick}>{content}</button> : <div class="option">{content}</div>;
}

function Settings({ group: line, contact }: { group: Group; contact: Contact }): JSX.Element {
  const { identity: group, announcements, shares_history, link, conversation: { timer_s } } = line;
  const canChange = line.actions.includes("add");
  return (
    <div class="panel">
      <Setting shape={Images} label={t("files-media")} onClick={() => showMedia(group)} />
      <Setting shape={Timer} label={t("view-group-timer")} value={timerLabel(timer_s)} onClick={canChange ? () => chooseTimer(contact, timer_s) : undefined} />
      {line.link_actions.length > 0 && <Setting shape={Link} label={t("view-group-link-row")} value={link ? t("view-group-link-until", { title: formatDate(link.expires_at) }) : t("chat-timer-off")} onClick={() => showLink(line)} />}
      {canChange ? (
        <>
          <Switch shape={Megaphone} label={t("view-group-announcements-on")} isOn={announcements} isToggle onChange={(isOn) => act(() => call("group_set", { group, announcements: isOn }))} />
          <Switch shape={History} label={t("view-group-history")} detail={t("view-group-history-hint")} isOn={!!shares_history} isToggle onChange={(isOn) => act(() => call("group_change", { group, action: isOn ? "share_history" : "stop_sharing_history" }))} />
        </>
      ) : !line.closed && (
        <>
          <Setting shape={Megaphone} label={t(announcements ? "view-group-announcements-on" : "view-group-announcements-off")} />
          <Setting shape={History} label={t("view-group-history")} {...(shares_history ? { detail: t("view-group-fact-history") } : { value: t("chat-timer-off") })} />
        </>
      )}
    </div>
  );
}

function Members({ group: { identity: group, members, actions } }: { group: Group }): JSX.Element {
  const [shown, showAll] = useShortList(members, MEMBERS_SHOWN);
  return (
    <section>
      <h3 class="section">{t("view-group-members", { count: members.filter(({ role }) => role !== "invited").length })}</h3>
      <div class="panel people">
        {actions.includes("add") && (
          <button type="button" class="option accent" onClick={() => openSheet(t("view-group-add-people"), <AddPeople group={group} />)}>
            <span class="disc"><Icon shape={UserPlus} /></span>
            <strong>{t("view-group-add-people")}</strong>
          </button>
        )}
        {shown.map((member) => member.is_me ? (
          <div key={member.identity} class="option"><MemberSummary member={member} /></div>
        ) : (
          <button key={member.identity} type="button" class="option" aria-haspopup="dialog" onClick={() => showMember(group, member)}><MemberSummary member={member} /></button>
        ))}
        {showAll && <button type="button" class="option" onClick={showAll}><span class="disc plain"><Icon shape={ChevronDown} /></span>{t("view-group-show-all")}</button>}
      </div>
    </section>
  );
}

function AddPeople({ group }: { group: string }): JSX.Element {
  const chosen = useSignal<string[]>([]);
  const members = new Set(groups.value.get(group)?.members.map(({ identity }) => identity));
  const add = async (): Promise<void> => {
    if (chosen.value.length === 0) throw new Refusal(t("web-choose-people"));
    for (const who of chosen.value) {
      await call("group_change", { group, action: "add", who });
      // Another attempt after a failure repeats nothing.
      chosen.value = chosen.value.filter((other) => other !== who);
    }
    closeSheet();
  };
  return (
    <Form submit={t("web-invite")} onSubmit={add} onCancel={closeSheet}>
      <h2>{t("view-group-add-people")}</h2>
      <PeoplePicker people={invitable.value.filter(({ identity }) => !members.has(identity))} chosen={chosen} />
    </Form>
  );
}
