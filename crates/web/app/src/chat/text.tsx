// A message's text, with the styles and links that the engine has found.

import { UserRound } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { t } from "../i18n";
import { currentChat, go } from "../navigation";
import { showInvite } from "../screens/add-contact";
import type { Item } from "../protocol";
import { Avatar } from "../ui/avatar";
import { Icon } from "../ui/icon";
import { closeSheet, copy, openSheet } from "../ui/overlays";
import type { LinkCard, Span } from "../views";
import { words } from "./view";

/** Marks on one letter beyond these would paint over other messages. */
const EXCESS_MARKS = /(\p{M}{8})\p{M}+/gu;

export function confirmLink(href: string): void {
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

export function isWebAddress(href: string): boolean {
  try {
    return ["http:", "https:"].includes(new URL(href).protocol);
  } catch {
    return false;
  }
}

function openChat(who: string): void {
  if (who !== currentChat()) go({ screen: "chat", who });
}

function Card({ link, card: { identity, name, hue, label, title, action, button } }: { link: string; card: LinkCard }): JSX.Element {
  return (
    <span class="link-card" dir={document.dir === "rtl" ? "rtl" : "ltr"}>
      {name ? <Avatar identity={identity} name={name} hue={hue} /> : <span class="disc"><Icon shape={UserRound} /></span>}
      <span>
        <small>{words(label)}</small>
        <strong>{words(title).replace(EXCESS_MARKS, "$1")}</strong>
      </span>
      {button && <button type="button" class="button" onClick={() => (action === "open_chat" ? openChat(identity) : showInvite(link))}>{words(button)}</button>}
    </span>
  );
}

function styled({ text, bold, italic, strike, code, link, invite, card, mention, mentions_me }: Span, at: number, all: Span[]): ComponentChildren {
  if (card) return <Card link={text} card={card} />;
  // A card ends its line by itself.
  let part: ComponentChildren = (all[at - 1]?.card ? text.trimStart() : text).replace(EXCESS_MARKS, "$1");
  if (link && isWebAddress(link)) part = <a href={link} dir="ltr" rel="noopener noreferrer" onClick={(event) => (event.preventDefault(), confirmLink(link))}>{part}</a>;
  if (invite) part = <button type="button" class="invite" dir="ltr" onClick={() => showInvite(text)}>{part}</button>;
  if (mention) part = <bdi class={`mention ${mentions_me ? "me" : ""}`}>{part}</bdi>;
  if (code) part = <code>{part}</code>;
  if (strike) part = <s>{part}</s>;
  if (italic) part = <em>{part}</em>;
  return bold ? <strong>{part}</strong> : part;
}

export function Text({ item: { message, view } }: { item: Item }): JSX.Element {
  return <p class={`text ${view.large_emoji ? "large" : ""}`} dir="auto">{(view.spans ?? [{ text: message.text ?? "" }]).map(styled)}</p>;
}
