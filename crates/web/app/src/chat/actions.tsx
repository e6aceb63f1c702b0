// The sheet of actions for a message.

import type { Signal } from "@preact/signals";
import { Ban, CircleCheck, Copy, Download, FileX, Forward, Info, Pause, Pencil, Pin, PinOff, Play, Reply, RotateCcw, SmilePlus, Trash2, X } from "lucide";
import type { JSX } from "preact";
import { formatDay, formatTime, t } from "../i18n";
import { call } from "../node";
import type { Item, Step } from "../protocol";
import { removeFile } from "../space";
import { chats, groups } from "../state";
import { IconButton } from "../ui/icon";
import { Field, Form, Option } from "../ui/layout";
import { act, closeSheet, confirm, copy, openSheet } from "../ui/overlays";
import { useQuery } from "../ui/query";
import type { Target } from "./composer";
import { CloseOnDeletion, confirmDeletion, hasContent } from "./deletion";
import { forward } from "./forwarding";
import { permits } from "./labels";
import { saveAttachment } from "./saving";
import { select } from "./selection";
import { words } from "./view";

const REACTIONS = ["❤️", "👍", "👎", "😂", "😮", "😢"];
/** The actions that need no confirmation, each with its request, icon and label. */
const COMMANDS = [
  ["resume", "start_file", Play, "files-resume"],
  ["retry", "start_file", RotateCcw, "files-retry"],
  ["pause", "pause_file", Pause, "files-pause"],
  ["cancel_file", "cancel_file", X, "files-cancel"],
] as const;

function DeliveryDetails({ id }: { id: string }): JSX.Element {
  const steps = useQuery(async (): Promise<Step[]> => {
    const { message, protection, readers = [] } = (await call("item", { message_id: id })).item;
    const progress = groups.value.has(message.identity) ? readers : await call("delivery_steps", { message, isAccepted: chats.value.get(message.identity)?.standing !== "pending" });
    return protection ? [...progress, protection] : progress;
  });
  return (
    <div class="stack">
      <h2>{t("talk-where")}</h2>
      {steps?.map(({ label, at }, index) => <p key={index}>{words(label)}{at && <small>{dayAndTime(at)}</small>}</p>)}
      <button type="button" class="button wide" onClick={closeSheet}>{t("close")}</button>
    </div>
  );
}

function dayAndTime(at: number): string {
  return t("day-and-time", { day: formatDay(at), time: formatTime(at) });
}

/** The phone's keyboard is the emoji picker. A name, such as "tada", works without one. */
function chooseReaction(message_id: string): void {
  const react = async (typed: string): Promise<void> => {
    const { choices } = await call("complete_emoji", { text: `:${typed.trim().replaceAll(":", "").toLowerCase()}:` });
    await call("react", { message_id, emoji: choices[0]?.emoji ?? typed });
    closeSheet();
  };
  openSheet(
    t("chat-react-more"),
    <Form submit={t("chat-react")} onSubmit={(text) => react(text("emoji"))}>
      <Field label={t("talk-emoji")} name="emoji" />
    </Form>,
  );
}

function resend({ message: { message_id, identity: to, text }, kind, file, reply_to, timer_s }: Item): void {
  const send = (): Promise<unknown> => {
    if (kind === "request") return call("add", { address: to, text: text ?? "" });
    return !file && (reply_to?.text || reply_to?.file) ? call("reply", { message_id: reply_to.message_id, text: text ?? "" }) : call("forward", { message_id, to });
  };
  const lastsLonger = !!timer_s && (chats.value.get(to)?.conversation.timer_s || Infinity) > timer_s;
  if (lastsLonger) confirm(t("talk-again"), [t("talk-again-timer")], { [t("talk-again")]: send });
  else void act(send);
}

export function showActions(item: Item, target: Signal<Target | undefined>, isAlbum: boolean): void {
  const { message, file, view } = item;
  const { message_id, text } = message;
  const obstacle = view.actions.find(({ disabled }) => disabled)?.disabled;
  const own = view.reactions.find(({ authors }) => authors.some(({ is_me }) => is_me))?.emoji;
  const choose = (mode: Target["mode"]) => (): void => {
    closeSheet();
    target.value = { mode, item };
  };
  const withAlbum = (work: (items: Item[]) => void) => (): void => void act(async () => work(isAlbum ? (await call("album", { message_id })).items : [item]));
  const confirmRemoval = (): void => confirm(t("files-remove-title"), [t("files-remove-loses")], { [t("files-remove-go")]: () => removeFile(message_id) });
  openSheet(
    t("chat-more"),
    <>
      {hasContent(item) && <CloseOnDeletion id={message_id} />}
      {permits(item, "react") && (
        <div class="emoji" role="group" aria-label={t("chat-react")}>
          {[...new Set([...REACTIONS, ...(own ? [own] : [])])].map((emoji) => (
            <button key={emoji} type="button" class="round" aria-pressed={emoji === own} onClick={() => act(() => call("react", { message_id, emoji: emoji === own ? "" : emoji }))}>{emoji}</button>
          ))}
          <IconButton shape={SmilePlus} label={t("chat-react-more")} onClick={() => chooseReaction(message_id)} />
        </div>
      )}
      <p class="hint">{dayAndTime(view.time)}{view.delivery && ` · ${words(view.delivery.label)}`}</p>
      {view.delivery && <Option shape={Info} label={t("talk-where")} onClick={() => openSheet(t("talk-where"), <DeliveryDetails id={message_id} />)} />}
      {permits(item, "resend") && <Option shape={RotateCcw} label={t("talk-again")} onClick={() => resend(item)} />}
      {permits(item, "reply") && <Option shape={Reply} label={t("chat-reply")} onClick={choose("reply")} />}
      {permits(item, "forward") && <Option shape={Forward} label={t("chat-forward")} onClick={withAlbum(forward)} />}
      <Option shape={CircleCheck} label={t("chat-select")} onClick={withAlbum((items) => select(items, true))} />
      {text && <Option shape={Copy} label={t("talk-copy")} onClick={() => copy(text)} />}
      {permits(item, "edit") && <Option shape={Pencil} label={t("chat-edit")} onClick={choose("edit")} />}
      {permits(item, "pin") && <Option shape={Pin} label={t("view-group-pin")} onClick={() => act(() => call("group_pin", { message_id, pinned: true }))} />}
      {permits(item, "unpin") && <Option shape={PinOff} label={t("view-group-unpin")} onClick={() => act(() => call("group_pin", { message_id, pinned: false }))} />}
      {file?.readable && <Option shape={Download} label={t("files-save")} onClick={() => saveAttachment(message_id, file)} />}
      {COMMANDS.map(([action, request, shape, label]) => permits(item, action) && <Option key={action} shape={shape} label={t(label)} onClick={() => act(() => call(request, { message_id }))} />)}
      {permits(item, "cancel") && <Option shape={Ban} label={t("talk-stop")} onClick={() => confirm(t("talk-stop"), [t("talk-stop-late")], { [t("talk-stop")]: () => call("cancel", { message_id }) })} />}
      {permits(item, "remove_file") && <Option shape={FileX} label={t("files-remove")} onClick={confirmRemoval} />}
      {permits(item, "delete") && <Option shape={Trash2} label={t("talk-forget")} isDanger onClick={withAlbum(confirmDeletion)} />}
      {obstacle && <p class="hint">{words(obstacle)}</p>}
      <button type="button" class="button wide" onClick={closeSheet}>{t("close")}</button>
    </>,
  );
}
