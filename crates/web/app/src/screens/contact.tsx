// A contact's details and options, and the comparison of safety numbers.

import { useSignal } from "@preact/signals";
import { Archive, Ban, Bell, BellOff, Check, Circle, Eraser, FileDown, type IconNode, MessageCircle, Pencil, Pin, Shield, ShieldCheck, Smartphone, Timer, Trash2, UserMinus, Users } from "lucide";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { discardUnsent } from "../chat/outbox";
import { chooseExport } from "../chat/export";
import { whyNoActions } from "../chat/labels";
import { formatDuration, t } from "../i18n";
import { back, go } from "../navigation";
import { call } from "../node";
import type { Contact } from "../protocol";
import { NOTES, chats, deletionText, groups, push, refresh, selectorOf } from "../state";
import { Avatar } from "../ui/avatar";
import { Details, Field, Form, Option, Screen } from "../ui/layout";
import { act, closeSheet, confirm, openSheet, showToast } from "../ui/overlays";
import { checkName } from "./start";
import { FindOptions } from "./media";

const TIMERS = [0, 30, 300, 3600, 8 * 3600, 86_400, 604_800, 4 * 604_800];

export function timerLabel(seconds: number): string {
  return seconds > 0 ? formatDuration(seconds) : t("chat-timer-off");
}

export function chooseTimer(contact: Contact, current: number): void {
  const obstacle = contact.identity !== NOTES && whyNoActions(contact);
  if (obstacle && current === 0) return showToast(obstacle);
  openSheet(
    t("chat-timer"),
    <>
      <p class="soft">{t(contact.identity === NOTES ? "chat-timer-means-notes" : "chat-timer-means")}</p>
      {TIMERS.map((seconds) => (
        <Option key={seconds} shape={seconds === current ? Check : Circle} label={timerLabel(seconds)} onClick={() => act(() => call("set_timer", { who: contact.identity, seconds }))} />
      ))}
    </>,
  );
}

function rename({ identity: who, name }: Contact): void {
  openSheet(
    t("people-rename-title", { name }),
    <Form submit={t("people-rename-go")} onSubmit={async (text) => call("rename", { who, name: checkName(text("name")) }).then(refresh).then(closeSheet)}>
      <Field label={t("people-rename-field")} name="name" value={name} />
      <p class="soft">{t("people-rename-text")}</p>
    </Form>,
  );
}

function block({ identity: who, name }: Contact): void {
  confirm(t("people-block-title", { name }), [t("people-block-in", { name })], { [t("people-block-go", { name })]: () => call("block", { who }) }, [t("people-block-told"), t("people-block-kept", { name })]);
}

/** The options that every kind of chat has. */
export function ListOptions({ who }: { who: string }): JSX.Element {
  const muted = chats.value.get(who)?.muted;
  const { pinned, archived } = chats.value.get(who)?.conversation ?? {};
  return (
    <>
      {who !== NOTES && <Option shape={muted ? Bell : BellOff} label={t(muted ? "side-unmute" : "side-mute")} detail={push.value ? t("web-push-muted") : undefined} onClick={() => act(() => call("set_muted", { who, yes: !muted }))} />}
      <Option shape={Pin} label={t(pinned ? "chat-unpin" : "chat-pin")} onClick={() => act(() => call("pin", { who, yes: !pinned }))} />
      <Option shape={Archive} label={t(archived ? "chat-unarchive" : "chat-archive")} onClick={() => act(() => call("archive", { who, yes: !archived }))} />
      <Option shape={FileDown} label={t("chat-export-menu")} onClick={() => chooseExport(who)} />
    </>
  );
}

/** The lines of "Clear chat" and "Delete chat" about the messages and their other copies. */
export function erasureLines({ identity, name }: { identity: string; name: string }): [IconNode, string][] {
  const others: [IconNode, string][] = identity === NOTES ? [] : [[Users, t(groups.value.has(identity) ? "chat-kept-by-members" : "chat-kept-by-contact", { name })]];
  return [[Smartphone, t(deletionText("chat-erased-here"))], ...others];
}

export function erasureDetails({ identity, name }: { identity: string; name: string }): string[] {
  const ofContact = identity === NOTES || groups.value.has(identity) ? [] : ["web-erase-undelivered", "web-erase-still-sent", "web-erase-files"];
  return ["chat-kept-in-backups", ...ofContact].map((id) => t(id, { name }));
}

export function clearChat(chat: { identity: string; name: string }): void {
  const { identity: who, name } = chat;
  confirm(t("chat-clear-title", { name }), erasureLines(chat), { [t("chat-clear-go")]: () => call("clear_conversation", { who }) }, erasureDetails(chat));
}

function deleteChat(contact: Contact): void {
  const { identity: who, name } = contact;
  const erase = async (): Promise<void> => {
    discardUnsent(selectorOf(who));
    await call("delete_conversation", { who });
    history.go(-2);
  };
  const stays: [IconNode, string][] = who === NOTES ? [] : [[MessageCircle, t("chat-delete-chat-means")]];
  confirm(t("chat-delete-chat-title", { name }), [...erasureLines(contact), ...stays], { [t("chat-delete-chat-go")]: erase }, erasureDetails(contact));
}

export function NotesDetails({ contact }: { contact: Contact }): JSX.Element {
  const timer = chats.value.get(NOTES)?.conversation.timer_s ?? 0;
  return (
    <Screen title={contact.name}>
      <div>
        <FindOptions who={NOTES} />
        <Option shape={Timer} label={t("chat-timer")} detail={timerLabel(timer)} onClick={() => chooseTimer(contact, timer)} />
        <ListOptions who={NOTES} />
        <Option shape={Trash2} label={t("chat-delete-menu")} isDanger onClick={() => deleteChat(contact)} />
      </div>
    </Screen>
  );
}

export function ContactDetails({ contact }: { contact: Contact }): JSX.Element {
  const { identity: who, name, verified } = contact;
  const conversation = chats.value.get(who)?.conversation;
  const { standing } = chats.value.get(who) ?? {};
  const timer = conversation?.timer_s ?? 0;
  const remove = (): void => {
    const erase = async (): Promise<void> => {
      discardUnsent(selectorOf(who));
      await call("remove", { who });
      history.go(-2);
    };
    confirm(t("people-remove-title", { name }), [t("people-remove-talk", { name })], { [t("people-remove-go", { name })]: erase }, [t("people-remove-waiting"), t("people-remove-kept", { name })]);
  };
  return (
    <Screen title={t("contact-title")}>
      <Avatar identity={who} name={name} size="large" isOnline={contact.linked} />
      <h2 class="center"><bdi>{name}</bdi></h2>
      {conversation?.web && <div class="hero"><Details label={t("contact-web")}>{t("contact-web-means")}</Details></div>}
      <div>
        <FindOptions who={who} />
        <Option shape={verified ? ShieldCheck : Shield} label={t("contact-safety-number")} detail={t(verified ? "contact-verified" : "contact-unverified")} onClick={() => go({ screen: "verify", who })} />
        <Option shape={Timer} label={t("chat-timer")} detail={timerLabel(timer)} onClick={() => chooseTimer(contact, timer)} />
        <ListOptions who={who} />
        <Option shape={Pencil} label={t("talk-rename")} onClick={() => rename(contact)} />
        <Option shape={Eraser} label={t("chat-clear-menu")} onClick={() => clearChat(contact)} />
        <Option shape={Trash2} label={t("chat-delete-menu")} onClick={() => deleteChat(contact)} />
        {contact.standing === "accepted" ? (
          <Option shape={Ban} label={t("side-block")} isDanger onClick={() => block(contact)} />
        ) : (
          standing === "blocked" && <Option shape={Ban} label={t("talk-unblock")} onClick={() => act(() => call("unblock", { who }))} />
        )}
        <Option shape={UserMinus} label={t("talk-remove")} isDanger onClick={remove} />
      </div>
    </Screen>
  );
}

export function Verify({ contact }: { contact: Contact }): JSX.Element {
  const { identity: who, name } = contact;
  const number = useSignal("");
  useEffect(() => void act(async () => (number.value = (await call("safety_number", { who })).number)), [who, number]);
  const differ = async (): Promise<void> => {
    await act(() => call("verify", { who, yes: false }));
    const texts = ["people-differ-text", "people-differ-then", "people-differ-do"].map((id) => t(id, { name }));
    confirm(t("people-differ-title"), texts, { [t("people-differ-block")]: () => call("block", { who }) });
  };
  return (
    <Screen title={t("contact-safety-number")}>
      <h2>{t("people-verify-title", { name })}</h2>
      <p class="soft">{t("people-verify-text")}</p>
      <p class="digits" dir="ltr">{number.value.split(/\s+/).map((group, at) => <span key={at}>{group} </span>)}</p>
      {contact.verified && <p class="good">{t("people-verify-done")}</p>}
      <button type="button" class="button primary" disabled={!number.value} onClick={() => act(() => call("verify", { who, yes: true }).then(back))}>{t("people-verify-same")}</button>
      <button type="button" class="button" disabled={!number.value} onClick={differ}>{t("people-verify-differ")}</button>
      <Details>{t("people-digits", { digits: who.slice(0, 8) })}</Details>
    </Screen>
  );
}
