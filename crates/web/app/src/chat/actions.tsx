// The sheets of actions for a message or an album. Each applies to the messages that it shows.

import type { Signal } from "@preact/signals";
import { Ban, CircleCheck, Copy, Download, Ellipsis, FileX, Forward, Info, Pause, Pencil, Pin, PinOff, Play, Reply, RotateCcw, SmilePlus, Trash2, X } from "lucide";
import { Fragment, type JSX } from "preact";
import { limits } from "../files";
import { formatDay, formatTime, t } from "../i18n";
import { call } from "../node";
import type { Item, Step } from "../protocol";
import { removeFile } from "../space";
import { chats, groups } from "../state";
import { IconButton } from "../ui/icon";
import { Field, Form, Option } from "../ui/layout";
import { act, closeSheet, confirm, copy, openSheet } from "../ui/overlays";
import { useQuery } from "../ui/query";
import type { MessageAction } from "../views";
import type { Target } from "./composer";
import { CloseOnDeletion, confirmDeletion, hasContent } from "./deletion";
import { forward } from "./forwarding";
import { permits, slowestOf } from "./labels";
import { saveAll, saveAttachment } from "./saving";
import { select } from "./selection";
import { Thumbnail } from "./thumbnail";
import { words } from "./view";

const REACTIONS = ["❤️", "👍", "👎", "😂", "😮", "😢"];
/** The pictures of an album that its sheet shows. */
const SHOWN_MAX = 3;
/** The actions that need no confirmation, each with its request, icon and label. */
const COMMANDS = [
  ["download", "start_file", Download, "files-download"],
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

function sendAgain({ message: { message_id, identity: to, text }, kind, file, reply_to }: Item): Promise<unknown> {
  if (kind === "request") return call("add", { address: to, text: text ?? "" });
  return !file && (reply_to?.text || reply_to?.file) ? call("reply", { message_id: reply_to.message_id, text: text ?? "" }) : call("forward", { message_id, to });
}

function permitting(items: Item[], action: MessageAction): Item[] {
  return items.filter((item) => permits(item, action));
}

/** In turn, so that an album keeps its order. */
async function forEach(items: Item[], work: (message_id: string, item: Item) => Promise<unknown>): Promise<void> {
  for (const item of items) await work(item.message.message_id, item);
}

function resend(items: Item[]): void {
  const send = (): Promise<void> => forEach(items, (_, item) => sendAgain(item));
  const lastsLonger = items.some(({ message, timer_s }) => !!timer_s && (chats.value.get(message.identity)?.conversation.timer_s || Infinity) > timer_s);
  if (lastsLonger) confirm(t("talk-again"), [t("talk-again-timer")], { [t("talk-again")]: send });
  else void act(send);
}

/** Says which messages the actions apply to. The sheet closes if one that it shows is deleted. */
function Subject({ items }: { items: Item[] }): JSX.Element {
  const [shown, { delivery }] = [items.slice(0, SHOWN_MAX), slowestOf(items).view];
  return (
    <div class="subject">
      {shown.map((item) => (
        <Fragment key={item.message.message_id}>
          {hasContent(item) && <CloseOnDeletion id={item.message.message_id} />}
          {item.file?.album && <Thumbnail id={item.message.message_id} file={item.file} />}
        </Fragment>
      ))}
      <p class="hint">
        {items.length > 1 && <strong>{t("web-album", { count: items.length })}</strong>}
        {dayAndTime(items[0]!.view.time)}{delivery && ` · ${words(delivery.label)}`}
      </p>
    </div>
  );
}

/** A reply, a reaction and a pin name one message, which for an album is its first. */
export function showActions(items: Item[], target: Signal<Target | undefined>): void {
  const item = items[0]!;
  const { message: { message_id }, file, view } = item;
  const obstacle = view.actions.find(({ disabled }) => disabled)?.disabled;
  const own = view.reactions.find(({ authors }) => authors.some(({ is_me }) => is_me))?.emoji;
  const [texts, failed] = [items.flatMap(({ message }) => message.text || []), permitting(items, "resend")];
  const choose = (mode: Target["mode"]) => (): void => {
    closeSheet();
    target.value = { mode, item };
  };
  openSheet(
    t("chat-more"),
    <>
      {permits(item, "react") && (
        <div class="emoji" role="group" aria-label={t("chat-react")}>
          {[...new Set([...REACTIONS, ...(own ? [own] : [])])].map((emoji) => (
            <button key={emoji} type="button" class="round" aria-pressed={emoji === own} onClick={() => act(() => call("react", { message_id, emoji: emoji === own ? "" : emoji }))}>{emoji}</button>
          ))}
          <IconButton shape={SmilePlus} label={t("chat-react-more")} onClick={() => chooseReaction(message_id)} />
        </div>
      )}
      <Subject items={items} />
      {failed.length > 0 && <Option shape={RotateCcw} label={t("talk-again")} onClick={() => resend(failed)} />}
      {permits(item, "reply") && <Option shape={Reply} label={t("chat-reply")} onClick={choose("reply")} />}
      {items.every((one) => permits(one, "forward")) && <Option shape={Forward} label={t("chat-forward")} onClick={() => forward(items)} />}
      {texts.length > 0 && <Option shape={Copy} label={t("talk-copy")} onClick={() => copy(texts.join("\n"))} />}
      {permits(item, "edit") && <Option shape={Pencil} label={t("chat-edit")} onClick={choose("edit")} />}
      {items.length > 1 ? <Option shape={Download} label={t("files-save-all")} onClick={() => saveAll(items)} /> : file?.readable && <Option shape={Download} label={t("files-save")} onClick={() => saveAttachment(message_id, file)} />}
      {items.every((one) => permits(one, "delete")) && <Option shape={Trash2} label={t("talk-forget")} isDanger onClick={() => confirmDeletion(items)} />}
      <Option shape={Ellipsis} label={t("web-more")} onClick={() => showRareActions(items, target)} />
      {obstacle && <p class="hint">{words(obstacle)}</p>}
      <button type="button" class="button wide" onClick={closeSheet}>{t("close")}</button>
    </>,
  );
}

/** An action on a transfer applies to those pictures of an album that have one. */
function showRareActions(items: Item[], target: Signal<Target | undefined>): void {
  const [item, slowest] = [items[0]!, slowestOf(items)];
  const [pinned, unsent, stored] = [permitting(items, "unpin"), permitting(items, "cancel"), permitting(items, "remove_file")];
  const pin = (some: Item[], isOn: boolean) => (): unknown => act(() => forEach(some, (message_id) => call("group_pin", { message_id, pinned: isOn })));
  const confirmStop = (): void => confirm(t("talk-stop"), [t("talk-stop-late")], { [t("talk-stop")]: () => forEach(unsent, (message_id) => call("cancel", { message_id })) });
  const confirmRemoval = (): void => confirm(stored.length > 1 ? t("web-remove-files", { count: stored.length }) : t("files-remove-title"), [t("files-remove-loses")], { [t("files-remove-go")]: () => forEach(stored, removeFile) });
  openSheet(
    t("web-more"),
    <>
      <Subject items={items} />
      <Option shape={CircleCheck} label={t("chat-select")} onClick={() => (closeSheet(), select(items, true))} />
      {slowest.view.delivery && <Option shape={Info} label={t("talk-where")} onClick={() => openSheet(t("talk-where"), <DeliveryDetails id={slowest.message.message_id} />)} />}
      {pinned.length > 0 ? <Option shape={PinOff} label={t("view-group-unpin")} onClick={pin(pinned, false)} /> : permits(item, "pin") && <Option shape={Pin} label={t("view-group-pin")} onClick={pin([item], true)} />}
      {COMMANDS.map(([action, request, shape, label]) => {
        const some = permitting(items, action).filter(({ file }) => action !== "download" || file!.size <= limits.fileBytes);
        return some.length > 0 && <Option key={action} shape={shape} label={t(label)} onClick={() => act(() => forEach(some, (message_id) => call(request, { message_id })))} />;
      })}
      {unsent.length > 0 && <Option shape={Ban} label={t("talk-stop")} onClick={confirmStop} />}
      {stored.length > 0 && <Option shape={FileX} label={t("files-remove")} onClick={confirmRemoval} />}
      <button type="button" class="button wide" onClick={() => showActions(items, target)}>{t("back")}</button>
    </>,
  );
}
