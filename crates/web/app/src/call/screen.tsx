// A call on the whole screen, its bar above the other screens, and its row in a chat.

import { useSignal } from "@preact/signals";
import { ChevronDown, CircleDashed, Cloud, type IconNode, Lock, MessageCircle, Mic, MicOff, Phone, PhoneIncoming, PhoneMissed, PhoneOutgoing, Route, Volume2, Wifi, Zap } from "lucide";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { words } from "../chat/view";
import { clock } from "../chat/voice";
import { t } from "../i18n";
import { go, route } from "../navigation";
import { CAN_CALL } from "../platform";
import type { Item } from "../protocol";
import { chats } from "../state";
import { Avatar } from "../ui/avatar";
import { Icon, IconButton } from "../ui/icon";
import { Choice } from "../ui/layout";
import { SheetTitle, openSheet } from "../ui/overlays";
import type { CallView } from "../views";
import { devices } from "./sound";
import { answer, chooseDevice, current, hangUp, isLive, isMinimised, minimise, place, problem, toggleMute } from "./state";

const DETAIL_ICONS: Record<string, IconNode> = { "view-call-relay": Cloud, "view-call-local": Wifi, "view-call-direct": Zap, "view-call-tor": Route, "view-call-finding-route": CircleDashed, "view-call-no-sound": CircleDashed };

function Duration({ since }: { since: number }): JSX.Element {
  const now = useSignal(Date.now());
  useEffect(() => {
    const timer = setInterval(() => (now.value = Date.now()), 250);
    return () => clearInterval(timer);
  }, []);
  return <span role="timer">{clock(Math.max(0, now.value - since) / 1000)}</span>;
}

/** The state in words, which a screen reader announces, or else the time. */
function Progress({ view: { state, status, since } }: { view: CallView }): JSX.Element {
  return (
    <span class={state === "reconnecting" ? "progress troubled" : "progress"}>
      <span role="status">{status && words(status)}</span>
      {!status && since !== undefined && <Duration since={since} />}
    </span>
  );
}

function Action({ shape, label, kind = "", onClick }: { shape: IconNode; label: string; kind?: string; onClick: () => unknown }): JSX.Element {
  return <button type="button" class={kind} onClick={onClick}><span class="round"><Icon shape={shape} /></span>{label}</button>;
}

function DeviceChoices(): JSX.Element {
  const all = useSignal<MediaDeviceInfo[]>([]);
  useEffect(() => {
    const list = (): void => void navigator.mediaDevices.enumerateDevices().then((found) => (all.value = found), () => {});
    list();
    navigator.mediaDevices.addEventListener("devicechange", list);
    return () => navigator.mediaDevices.removeEventListener("devicechange", list);
  }, []);
  const choice = (kind: keyof typeof devices, label: string): JSX.Element => {
    const named = all.value.filter((one) => one.kind === kind && one.label && one.deviceId !== "default").map((one) => [one.deviceId, one.label]);
    return <Choice label={label} value={devices[kind].value} options={{ "": t("call-default-device"), ...Object.fromEntries(named) }} onChange={(id) => chooseDevice(kind, id)} />;
  };
  return (
    <div class="stack">
      <SheetTitle>{t("web-call-devices")}</SheetTitle>
      {choice("audioinput", t("call-microphone"))}
      {"setSinkId" in AudioContext.prototype && choice("audiooutput", t("call-speaker"))}
    </div>
  );
}

function Actions({ view }: { view: CallView }): JSX.Element {
  const { state, muted, identity: who } = view;
  const write = (): void => {
    minimise();
    if (route.value.screen !== "chat" || route.value.who !== who) go({ screen: "chat", who });
  };
  // A button is never reused for the next state, in which a key press would mean something else.
  if (state === "incoming") return <div key="incoming" class="actions"><Action shape={Phone} kind="hang-up" label={t("call-decline")} onClick={hangUp} /><Action shape={Phone} kind="pick-up" label={t("call-answer")} onClick={() => answer(view)} /></div>;
  if (state === "ended") return <div key="ended" class="actions"><Action shape={MessageCircle} label={t("view-group-offer-message")} onClick={write} /><Action shape={Phone} kind="pick-up" label={t("call-again")} onClick={() => place(who)} /></div>;
  return <div key="live" class="actions"><Action shape={muted ? MicOff : Mic} kind={muted ? "on" : ""} label={t(muted ? "call-unmute" : "call-mute")} onClick={() => toggleMute(view)} /><Action shape={Phone} kind="hang-up" label={t("call-end")} onClick={hangUp} /></div>;
}

function Whole({ view }: { view: CallView }): JSX.Element {
  const { state, detail, name, identity } = view;
  const [isIncoming, isOver, element] = [state === "incoming", state === "ended", useRef<HTMLElement>(null)];
  // An incoming call leaves the focus alone, so that typing cannot answer it.
  useLayoutEffect(() => {
    if (isIncoming) return undefined;
    const opener = document.activeElement as HTMLElement | null;
    element.current?.focus({ preventScroll: true });
    return () => void requestAnimationFrame(() => document.activeElement === document.body && opener?.focus({ preventScroll: true }));
  }, [isIncoming, isOver]);
  return (
    <section ref={element} class={isIncoming ? "call" : "call own"} role="dialog" aria-modal={!isIncoming} aria-label={`${t(isIncoming ? "view-call-incoming" : "call-start")}: ${name}`} tabIndex={-1} onKeyDown={({ key }) => key === "Escape" && !isIncoming && minimise()}>
      <div class="top">
        {!isIncoming && <IconButton shape={ChevronDown} label={t(isOver ? "close" : "web-call-minimise")} onClick={minimise} />}
        <small><span><Icon shape={Lock} />{t("web-fact-encrypted")}</span>{t("web-call-experimental")}</small>
        {!isIncoming && !isOver && <IconButton shape={Volume2} label={t("web-call-devices")} onClick={() => openSheet(t("web-call-devices"), <DeviceChoices />)} />}
      </div>
      <div class="person">
        <Avatar identity={identity} name={name} />
        <h2><bdi>{name}</bdi></h2>
        <Progress view={view} />
        <div role="status">{detail && !isIncoming && (isOver ? <small>{words(detail)}</small> : <p class="route"><Icon shape={DETAIL_ICONS[detail.id] ?? MicOff} />{words(detail)}</p>)}</div>
        {problem.value && <p class="bad" role="alert">{problem.value}</p>}
      </div>
      <Actions view={view} />
      <small class="advice">{!isIncoming && !isOver && t("web-call-keep-open")}</small>
    </section>
  );
}

export function CallScreen(): JSX.Element | null {
  return current.value && !isMinimised.value ? <Whole view={current.value} /> : null;
}

/** A region that exists before its text is the only kind that is reliably spoken. */
export function CallAnnouncement(): JSX.Element {
  const view = current.value;
  return <div class="unseen" aria-live="assertive">{view?.state === "incoming" && `${t("view-call-incoming")}: ${view.name}`}</div>;
}

export function CallBar(): JSX.Element | null {
  const view = current.value;
  if (!isLive(view) || !isMinimised.value) return null;
  return (
    <aside class="callbar" aria-label={t("view-call-in-progress")}>
      <button type="button" class="line" onClick={() => (isMinimised.value = false)}>
        <Icon shape={Phone} class="accent" label={t("view-call-in-progress")} />
        <bdi class="name">{view.name}</bdi>
        <Progress view={view} />
      </button>
      <IconButton shape={view.muted ? MicOff : Mic} class={view.muted ? "bad" : ""} label={t(view.muted ? "call-unmute" : "call-mute")} onClick={() => toggleMute(view)} />
      <span class="hang-up"><IconButton shape={Phone} label={t("call-end")} onClick={hangUp} /></span>
    </aside>
  );
}

interface RowProps {
  item: Item;
  time: string;
  onOpen: () => void;
}

export function CallRow({ item: { message, view }, time, onOpen }: RowProps): JSX.Element {
  const { title, detail, missed } = view.call!;
  const line = [time, ...(detail ? [words(detail)] : [])].join(" · ");
  return (
    <div class="callrow">
      <span class={missed ? "disc bad" : "disc"}><Icon shape={missed ? PhoneMissed : view.author.is_me ? PhoneOutgoing : PhoneIncoming} /></span>
      <button type="button" aria-label={[words(title), line, t("chat-more")].join(", ")} onClick={onOpen}><strong>{words(title)}</strong><small>{line}</small></button>
      {missed && CAN_CALL && chats.value.get(message.identity)?.can_write && <button type="button" class="link" onClick={() => place(message.identity)}>{t("call-back")}</button>}
    </div>
  );
}
