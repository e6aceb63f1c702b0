// Exports a chat. The engine writes the document, in the formats of the desktop app.

import { FileText } from "lucide";
import { Refusal } from "../errors";
import { limits, readFile, save } from "../files";
import { packFiles } from "../folders";
import { t } from "../i18n";
import { call } from "../node";
import type { Item } from "../protocol";
import { Option } from "../ui/layout";
import { act, closeSheet, openSheet, showToast } from "../ui/overlays";
import { words } from "./view";

const FORMATS = { html: "chat-export-html", txt: "chat-export-text", json: "chat-export-json" };
const PAGE = 500;
/** The share of the largest archive that attachments may take. The document needs the rest. */
const FILES_SHARE = 0.75;

async function readAll(who: string): Promise<Item[]> {
  const all: Item[] = [];
  for (;;) {
    const last = all.at(-1)?.message;
    const { items } = await call("timeline", { with: who, below: last?.row ?? 0, limit: PAGE });
    // A deleted message has no position, so the page may be the wrong one.
    if (last && !(await call("item", { message_id: last.message_id }).catch(() => undefined))) all.pop();
    else if (items.length === 0) return all;
    else all.push(...items.reverse());
  }
}

/** Returns the local time as in "2026-03-01 16:05 +01:00". */
function withOffset(at: number): string {
  const time = Math.min(at, 253e12);
  const offset = -new Date(time).getTimezoneOffset() * 60_000;
  return `${new Date(time + offset).toISOString().slice(0, 16).replace("T", " ")} ${offset < 0 ? "-" : "+"}${new Date(Math.abs(offset)).toISOString().slice(11, 16)}`;
}

async function exportChat(who: string, format: string): Promise<void> {
  const [{ conversation }, name] = [await call("conversation", { who }), t("machine-export-file")];
  const [contents, entries] = [new Map<string, Blob>(), []] as [Map<string, Blob>, object[]];
  let room = limits.fileBytes * FILES_SHARE;
  for (const item of await readAll(who)) {
    const { message, file, view } = item;
    const content = file?.readable && file.size <= room ? await readFile(message.message_id, "").catch(() => undefined) : undefined;
    const copy = content && `files/${message.message_id.slice(0, 8)}-${file!.name}`;
    if (content) contents.set(copy!, content);
    room -= content?.size ?? 0;
    entries.push({ item, copy, time: withOffset(message.sent_at), placeholder: view.placeholder && [view.placeholder, ...(view.call?.detail ? [view.call.detail] : [])].map((text) => words(text)).join(" · ") });
  }
  const exported = await call("export", { chat: { conversation, format, entries } });
  if (!exported) throw new Refusal(t("error-unexpected"));
  const document = new Blob([exported.text]);
  const files = new Map([[`${name}/${name}.${format}`, document], ...exported.copies.map((copy): [string, Blob] => [`${name}/${copy}`, contents.get(copy)!])]);
  if (files.size === 1) save(document, `${name}.${format}`);
  else save((await packFiles(files, `${name}.zip`, true)).archive, `${name}.zip`);
  if (exported.missing > 0) showToast(t("web-export-missing", { count: exported.missing }));
}

export function chooseExport(who: string): void {
  openSheet(
    t("chat-export-title"),
    <>
      <h2>{t("chat-export-title")}</h2>
      <p class="soft">{t("chat-export-plain")} {t("chat-export-timed")}</p>
      {Object.entries(FORMATS).map(([format, label]) => <Option key={format} shape={FileText} label={t(label)} onClick={() => act(() => exportChat(who, format))} />)}
      <button type="button" class="button wide" onClick={closeSheet}>{t("cancel")}</button>
    </>,
  );
}
