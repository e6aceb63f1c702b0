// One message.

import { find } from "linkifyjs";
import { Timer } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import { formatTime, t } from "../i18n";
import type { Item } from "../protocol";
import { Icon } from "../ui/icon";
import { closeSheet, copy, openSheet } from "../ui/overlays";
import { AttachmentView } from "./attachment";
import { StateIcon, summary } from "./labels";
import { words } from "./view";

/** Marks on one letter beyond these would paint over other messages. */
const EXCESS_MARKS = /(\p{M}{8})\p{M}+/gu;

function confirmLink(href: string): void {
  openSheet(
    t("talk-link"),
    <div class="stack">
      <h2>{t("talk-link")}</h2>
      {/* `URL` shows a host with look-alike letters as Punycode. */}
      <p>{t("talk-link-host", { host: new URL(href).host })}</p>
      <p class="soft">{t("talk-link-open-net")}</p>
      <a class="button primary" href={href} target="_blank" rel="noopener noreferrer" onClick={closeSheet}>{t("talk-link-open")}</a>
      <button type="button" class="button" onClick={() => copy(href)}>{t("talk-link-copy")}</button>
    </div>,
  );
}

function isWebAddress(href: string): boolean {
  try {
    return ["http:", "https:"].includes(new URL(href).protocol);
  } catch {
    return false;
  }
}

function withLinks(whole: string): ComponentChildren[] {
  const text = whole.replace(EXCESS_MARKS, "$1");
  const parts: ComponentChildren[] = [];
  let at = 0;
  for (const { start, end, href, value } of find(text, "url", { defaultProtocol: "https" })) {
    if (!isWebAddress(href)) continue;
    parts.push(text.slice(at, start), <a href={href} dir="ltr" rel="noopener noreferrer" onClick={(event) => (event.preventDefault(), confirmLink(href))}>{value}</a>);
    at = end;
  }
  return [...parts, text.slice(at)];
}

interface Props {
  item: Item;
  isMarked: boolean;
  onOpen: (item: Item) => void;
  onJump: (id: string) => void;
}

export function Bubble(props: Props): JSX.Element {
  return useMemo(() => <Content {...props} />, [props.item, props.isMarked]);
}

function Content({ item, isMarked, onOpen, onJump }: Props): JSX.Element {
  const { message, kind, reply_to: quote, file, view: { author, delivery, reactions, change } } = item;
  const data = { "data-id": message.message_id, "data-unread": message.read === false ? "" : undefined };
  if (kind === "timer" || kind === "notice" || (kind === "request" && !message.text)) return <li class="note" {...data}>{summary(item)}</li>;
  const isNamed = !author.is_me && author.identity !== message.identity;
  const time = item.edited ? t("chat-edited", { time: formatTime(message.stored_at) }) : formatTime(message.stored_at);
  const tap = (event: MouseEvent): void => {
    const isControl = (event.target as Element).closest("a, button, input");
    if (!isControl && getSelection()?.isCollapsed !== false) onOpen(item);
  };
  const quoted = quote && (quote.text || quote.file_name);
  return (
    <li class={`message ${author.is_me ? "out" : "in"} ${isMarked ? "marked" : ""}`} {...data}>
      <div class="bubble" onClick={tap}>
        <small class={isNamed ? "accent" : "unseen"}><bdi>{author.is_me ? t("talk-you") : author.name}</bdi>: </small>
        {quote && (
          <button type="button" class="quote" dir="auto" aria-label={t("chat-quote", { quote: quoted || t("chat-quote-missing") })} onClick={() => quoted && onJump(quote.message_id)}>
            {quoted || t("chat-quote-missing")}
          </button>
        )}
        {file && <AttachmentView item={item} file={file} />}
        {message.text ? <p class="text" dir="auto">{withLinks(message.text)}</p> : !file && <p class="text soft">{summary(item)}</p>}
        <button type="button" class="meta" aria-label={[time, ...(delivery ? [words(delivery.label)] : []), t("chat-more")].join(", ")} onClick={() => onOpen(item)}>
          {delivery && delivery.confirmed > 0 && delivery.confirmed < delivery.recipients && `${words(delivery.label)} · `}
          {!!item.timer_s && <Icon shape={Timer} />}
          {time}
          <StateIcon item={item} />
        </button>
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
