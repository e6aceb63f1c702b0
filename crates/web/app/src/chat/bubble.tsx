// One message, or the pictures of an album.

import { useSignal } from "@preact/signals";
import { Timer } from "lucide";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { CallRow } from "../call/screen";
import { INVITE } from "../fragment";
import { LookAlikeWarning, Name, Portrait } from "../group/face";
import { LineContent } from "../group/lines";
import { showMember } from "../group/member";
import { formatDay, formatTime, t } from "../i18n";
import type { Item } from "../protocol";
import { Icon } from "../ui/icon";
import type { Delivery, Quote } from "../views";
import { Album, Captions } from "./album";
import { AttachmentView } from "./attachment";
import { isPictureKind, isVideo } from "./content";
import { reread } from "./deletion";
import { StateIcon, permits, slowestOf, summary, title } from "./labels";
import { Reactions } from "./reactions";
import { select, selection } from "./selection";
import { SwipeRow } from "./swipe";
import { Text } from "./text";
import { Thumbnail } from "./thumbnail";
import { words } from "./view";

/** Ticks need no legend. The other states stand beside their icons. */
function needsWords({ icon, confirmed, recipients }: Delivery): boolean {
  return confirmed > 0 ? confirmed < recipients : !["sent", "delivered", "read"].includes(icon);
}

/** A time names its day unless the divider above has it. */
function timeOf({ message, view }: Item, day: string): string {
  const say = (at: number): string => (formatDay(at) === day ? formatTime(at) : t("day-and-time", { day: formatDay(at), time: formatTime(at) }));
  return view.arrived ? t("talk-late", { written: say(message.sent_at), came: say(view.arrived) }) : say(view.time);
}

/** The attributes by which the list finds these messages, and marks them as read. */
export function idAttributes(items: Item[]): Record<string, string | undefined> {
  const ids = (some: Item[]): string | undefined => some.map((one) => one.message.message_id).join(" ") || undefined;
  return { "data-id": ids(items), "data-unread": ids(items.filter((one) => one.message.read === false)) };
}

export function isNote({ kind, message }: Item): boolean {
  return kind === "timer" || kind === "notice" || (kind === "request" && !message.text);
}

interface Props {
  items: Item[];
  /** The text of the divider above it. */
  day: string;
  isMarked: boolean;
  /** In a group, the first bubble of an author's run has their name, and the last their picture. */
  startsRun: boolean;
  endsRun: boolean;
  /** Opens the actions that apply to these messages. */
  onOpen: (items: Item[]) => void;
  onReply: (item: Item) => void;
  onJump: (id: string) => void;
}

export function Bubble(props: Props): JSX.Element {
  return useMemo(() => <Content {...props} />, [props.isMarked, props.startsRun, props.endsRun, props.day, ...props.items]);
}

function Quotation({ quote, onJump }: { quote: Quote; onJump: (id: string) => void }): JSX.Element {
  const { message_id: id, file } = quote;
  const text = quote.plain_text || quote.text || (file && title(file));
  const [hasInvite, original] = [INVITE.test(text ?? ""), useSignal<Item | undefined>(undefined)];
  // Only the message itself has the cards of its links.
  useEffect(() => void (hasInvite && reread([id]).then(([item]) => (original.value = item))), [id, text]);
  const shown = (hasInvite ? (original.value ? summary(original.value) : "…") : text) || t("chat-quote-missing");
  return (
    <button type="button" class="quote" dir="auto" aria-label={t("chat-quote", { quote: shown })} onClick={() => text && onJump(id)}>
      {file && (isPictureKind(file) || isVideo(file)) && <Thumbnail id={id} file={file} />}
      {shown}
    </button>
  );
}

function Content({ items, day, isMarked, startsRun, endsRun, onOpen, onReply, onJump }: Props): JSX.Element {
  const item = items[0]!;
  const { message, file, view: { author } } = item;
  const slowest = slowestOf(items);
  const { delivery } = slowest.view;
  const data = idAttributes(items);
  if (isNote(item)) return <li class="note" {...data}><LineContent topic={item.view.line?.topic}>{summary(item)}</LineContent></li>;
  const isNamed = !author.is_me && author.identity !== message.identity;
  const showAuthor = (): void => showMember(message.identity, author);
  const time = items.some(({ edited }) => edited) ? t("chat-edited", { time: timeOf(item, day) }) : timeOf(item, day);
  const tap = (event: MouseEvent): void => {
    const isControl = (event.target as Element).closest("a, button, input, label");
    if (!isControl && getSelection()?.isCollapsed !== false) onOpen(items);
  };
  const isSelecting = selection.value.length > 0;
  const selected = items.filter((one) => selection.value.includes(one.message.message_id)).length;
  const quotes = new Map(items.flatMap(({ reply_to }) => (reply_to ? [[reply_to.message_id, reply_to] as const] : [])));
  const changes = new Set(items.flatMap(({ view: { change } }) => (change ? words(change.text) : [])));
  const onMore = (one: Item): void => onOpen([one]);
  return (
    <SwipeRow class={`message ${author.is_me ? "out" : "in"} ${isMarked ? "marked" : ""} ${isNamed ? "named" : ""} ${startsRun ? "first" : ""} ${endsRun ? "last" : ""}`} {...data} onSwipe={!isSelecting && permits(item, "reply") ? () => onReply(item) : undefined}>
      {isSelecting && (
        <label class="selector">
          <input type="checkbox" aria-label={`${t("chat-select")}: ${summary(item)}`} checked={selected === items.length} indeterminate={selected > 0 && selected < items.length} onChange={() => select(items, selected < items.length)} />
        </label>
      )}
      {isNamed && endsRun && <button type="button" class="face" inert={isSelecting} aria-label={author.name} onClick={showAuthor}><Portrait person={author} /></button>}
      {/* The pictures of an album can be selected one by one. */}
      <div class="bubble" inert={isSelecting && items.length === 1} onClick={tap}>
        {isNamed && startsRun ? (
          <button type="button" class="author" style={{ "--hue": author.face?.hue }} onClick={showAuthor}><Name person={author} /><LookAlikeWarning person={author} /></button>
        ) : (
          <small class="unseen"><bdi>{author.is_me ? t("talk-you") : author.name}</bdi>: </small>
        )}
        {item.view.call ? <CallRow item={item} time={timeOf(item, day)} onOpen={() => onOpen(items)} /> : <div class="content">
          {[...quotes].map(([id, quote]) => <Quotation key={id} quote={quote} onJump={onJump} />)}
          {items.length > 1 ? <Album tiles={items} onMore={onMore} /> : file && <AttachmentView item={item} file={file} onMore={onMore} />}
          {items.length === 1 && (message.text ? <Text item={item} /> : !file && <p class="text soft">{summary(item)}</p>)}
          {items.length > 1 && <Captions tiles={items} />}
          <button type="button" class="meta" inert={isSelecting} aria-label={[...(delivery ? [words(delivery.label)] : []), time, t("chat-more")].join(", ")} onClick={() => onOpen(items)}>
            {delivery && needsWords(delivery) && item.kind !== "request" && <span class="cut">{words(delivery.label)} </span>}
            {!!item.timer_s && <Icon shape={Timer} />}
            <span>{time}</span>
            <StateIcon item={slowest} />
          </button>
        </div>}
      </div>
      <Reactions item={item} />
      {[...changes].map((change) => <small key={change}>{change}</small>)}
    </SwipeRow>
  );
}
