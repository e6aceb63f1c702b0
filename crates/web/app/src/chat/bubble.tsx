// One message, or the pictures of an album.

import { Timer } from "lucide";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { LookAlikeWarning, Name, Portrait } from "../group/face";
import { LineContent } from "../group/lines";
import { showMember } from "../group/member";
import { formatDay, formatTime, t } from "../i18n";
import type { Item } from "../protocol";
import { Icon } from "../ui/icon";
import { Album, AttachmentView } from "./attachment";
import { isPictureKind, isVideo } from "./content";
import { StateIcon, summary, title } from "./labels";
import { select, selection } from "./selection";
import { Text } from "./text";
import { Thumbnail } from "./thumbnail";
import { words } from "./view";

/** In the order of a delivery's progress. */
const PROGRESS = ["failed", "waiting", "carried", "sent", "at_relay", "delivered", "read"];

function progress({ view: { delivery } }: Item): number {
  return delivery ? delivery.confirmed * PROGRESS.length + PROGRESS.indexOf(delivery.icon) : 0;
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
  /** With `isAlbum`, an action applies to the whole album. */
  onOpen: (item: Item, isAlbum?: boolean) => void;
  onJump: (id: string) => void;
}

export function Bubble(props: Props): JSX.Element {
  return useMemo(() => <Content {...props} />, [props.isMarked, props.startsRun, props.endsRun, props.day, ...props.items]);
}

function Content({ items, day, isMarked, startsRun, endsRun, onOpen, onJump }: Props): JSX.Element {
  const item = items[0]!;
  const { message, reply_to: quote, file, view: { author, reactions, change } } = item;
  // An album is only as far as its slowest picture.
  const slowest = items.reduce((one, other) => (progress(other) < progress(one) ? other : one));
  const { delivery } = slowest.view;
  const data = idAttributes(items);
  if (isNote(item)) return <li class="note" {...data}><LineContent topic={item.view.line?.topic}>{summary(item)}</LineContent></li>;
  const isNamed = !author.is_me && author.identity !== message.identity;
  const showAuthor = (): void => showMember(message.identity, author);
  const time = item.edited ? t("chat-edited", { time: timeOf(item, day) }) : timeOf(item, day);
  const tap = (event: MouseEvent): void => {
    const isControl = (event.target as Element).closest("a, button, input");
    if (!isControl && getSelection()?.isCollapsed !== false) onOpen(item, items.length > 1);
  };
  const [isSelecting, isSelected] = [selection.value.length > 0, selection.value.includes(message.message_id)];
  const quoted = quote && (quote.plain_text || quote.text || (quote.file && title(quote.file)));
  return (
    <li class={`message ${author.is_me ? "out" : "in"} ${isMarked ? "marked" : ""} ${isNamed ? "named" : ""} ${startsRun ? "first" : ""} ${endsRun ? "last" : ""}`} {...data}>
      {isSelecting && (
        <label class="selector">
          <input type="checkbox" aria-label={`${t("chat-select")}: ${summary(item)}`} checked={isSelected} onChange={() => select(items, !isSelected)} />
        </label>
      )}
      {isNamed && endsRun && <button type="button" class="face" inert={isSelecting} aria-label={author.name} onClick={showAuthor}><Portrait person={author} /></button>}
      <div class="bubble" inert={isSelecting} onClick={tap}>
        {isNamed && startsRun ? (
          <button type="button" class="author" style={{ "--hue": author.face?.hue }} onClick={showAuthor}><Name person={author} /><LookAlikeWarning person={author} /></button>
        ) : (
          <small class="unseen"><bdi>{author.is_me ? t("talk-you") : author.name}</bdi>: </small>
        )}
        <div class="content">
          {quote && (
            <button type="button" class="quote" dir="auto" aria-label={t("chat-quote", { quote: quoted || t("chat-quote-missing") })} onClick={() => quoted && onJump(quote.message_id)}>
              {quote.file && (isPictureKind(quote.file) || isVideo(quote.file)) && <Thumbnail id={quote.message_id} file={quote.file} />}
              {quoted || t("chat-quote-missing")}
            </button>
          )}
          {items.length > 1 ? <Album tiles={items} onMore={onOpen} /> : file && <AttachmentView item={item} file={file} onMore={onOpen} />}
          {message.text ? <Text item={item} /> : !file && <p class="text soft">{summary(item)}</p>}
          <button type="button" class="meta" aria-label={[time, ...(delivery ? [words(delivery.label)] : []), t("chat-more")].join(", ")} onClick={() => onOpen(item, items.length > 1)}>
            {delivery && delivery.confirmed > 0 && delivery.confirmed < delivery.recipients && `${words(delivery.label)} · `}
            {!!item.timer_s && <Icon shape={Timer} />}
            {time}
            <StateIcon item={slowest} />
          </button>
        </div>
      </div>
      {reactions.length > 0 && (
        <p class="reactions">
          {reactions.flatMap(({ authors, emoji }) => authors.map(({ identity, name, is_me }) => (
            <bdi key={identity} role="img" aria-label={t(is_me ? "chat-reacted-you" : "chat-reacted", { name, emoji })}>{emoji}</bdi>
          )))}
        </p>
      )}
      {change && <small>{words(change.text)}</small>}
    </li>
  );
}
