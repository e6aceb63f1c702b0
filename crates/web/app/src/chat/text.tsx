// A message's text, with the styles and links that the engine has found.

import type { ComponentChildren, JSX } from "preact";
import { t } from "../i18n";
import { showInvite } from "../screens/add-contact";
import type { Item } from "../protocol";
import { closeSheet, copy, openSheet } from "../ui/overlays";
import type { Span } from "../views";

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

function styled({ text, bold, italic, strike, code, link, invite, mention, mentions_me }: Span): ComponentChildren {
  let part: ComponentChildren = text.replace(EXCESS_MARKS, "$1");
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
