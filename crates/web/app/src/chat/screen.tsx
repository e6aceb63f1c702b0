// The screen of one conversation.

import { useSignal } from "@preact/signals";
import { BadgeCheck, Ellipsis, Phone, Timer } from "lucide";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { current, isLive, place } from "../call/state";
import { GroupBars, Invitation } from "../group/bars";
import { showGroupMenu } from "../group/menu";
import { formatDuration, t } from "../i18n";
import { go } from "../navigation";
import { call, onEvent } from "../node";
import type { Contact } from "../protocol";
import { chats, gateway, groups, selectorOf, status, store } from "../state";
import { Avatar } from "../ui/avatar";
import { ConnectionWarning } from "../ui/connection";
import { Icon, IconButton } from "../ui/icon";
import { BackButton, Title } from "../ui/layout";
import { act } from "../ui/overlays";
import { Composer, type Target } from "./composer";
import { Messages } from "./messages";
import { SelectionBar, selection } from "./selection";
import { Timeline } from "./timeline";
import { Notices, useView, words } from "./view";

// The list of a chat's media opens these too.
export { Player, Viewer } from "./lightbox";

export function ChatScreen({ contact, around }: { contact: Contact; around?: string }): JSX.Element {
  const { identity: who, name } = contact;
  const chat = useMemo(() => selectorOf(who), []);
  const timeline = useMemo(() => new Timeline(chat, contact.unread, around), []);
  const target = useSignal<Target | undefined>(undefined);
  useEffect(() => {
    void timeline.reload();
    return onEvent(() => void timeline.reload());
  }, [timeline]);
  const view = useView(chat);
  const { conversation, standing, can_write: canWrite } = chats.value.get(who) ?? {};
  const timer = conversation?.timer_s ?? 0;
  const group = groups.value.get(who);
  // One cause is shown. Only the page knows of its storage and of the computer that shares it.
  const knowsCause = store.value === "fails" || !!status.value?.elsewhere || !["none", "connecting", "up"].includes(gateway.value);
  const shown = view && knowsCause ? { ...view, notices: view.notices.filter(({ topic }) => !topic || topic === "clock") } : view;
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
            {timer > 0 && !group && <Icon shape={Timer} class="soft" label={t("chat-timer-current", { time: formatDuration(timer) })} />}
          </div>
          <small class={view?.status.severity === "good" ? "good" : undefined}>
            {view && words(view.status.text)}
            {timer > 0 && group && <> · <Icon shape={Timer} label={t("chat-timer")} />{formatDuration(timer)}</>}
          </small>
        </div>
        {view?.call && !(isLive(current.value) && current.value.identity === who) && <IconButton shape={Phone} label={t("call-start")} onClick={() => place(who, view.call)} />}
        <IconButton shape={Ellipsis} label={t(group ? "web-more" : "contact-title")} onClick={group ? () => showGroupMenu(group) : details} />
      </header>
      {(knowsCause || !view?.notices.some(({ topic }) => topic)) && <ConnectionWarning />}
      {group ? <GroupBars group={group} view={shown} onJump={(id) => timeline.onJump(id)} /> : <Notices view={shown} />}
      {contact.missing > 0 && <p class="hint center">{t("talk-missing", { count: contact.missing })}</p>}
      <Messages contact={contact} timeline={timeline} around={around} target={target} waiting={view?.waiting} />
      {selection.value.length > 0 ? (
        <SelectionBar />
      ) : canWrite ? (
        <Composer to={chat} group={group?.identity} name={name} timer={timer} timeline={timeline} target={target} />
      ) : group?.role === "invited" ? (
        <Invitation group={group} />
      ) : (
        standing === "blocked" && <div class="stack padded"><button type="button" class="button" onClick={() => act(() => call("unblock", { who }))}>{t("talk-unblock")}</button></div>
      )}
    </main>
  );
}
