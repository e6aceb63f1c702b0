// Hands the files of messages to the browser's downloads.

import { Refusal } from "../errors";
import { readFile, save } from "../files";
import { packFiles } from "../folders";
import { t } from "../i18n";
import { call } from "../node";
import type { Attachment, Item } from "../protocol";
import { act } from "../ui/overlays";
import { reread } from "./deletion";
import { permits } from "./labels";

export function saveAttachment(id: string, file: Attachment): Promise<boolean> {
  return act(async () => save(await readFile(id, ""), file.name));
}

/** Returns the local time as in "2026-03-01 16.05.09". */
function stamp(at: number): string {
  const time = Math.min(at, 253e12);
  return new Date(time - new Date(time).getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace("T", " ").replaceAll(":", ".");
}

/** Saves several files as one zip file, because Safari keeps only the last of several downloads. */
export function saveAll(shown: Item[]): Promise<boolean> {
  return act(async () => {
    const items = await reread(shown.map(({ message }) => message.message_id)).then((all) => all.filter(({ file }) => file));
    if (items.length === 0) throw new Refusal(t("error-no-message"));
    const coming = items.filter((item) => !item.file!.readable && (["download", "resume", "pause"] as const).some((action) => permits(item, action)));
    await Promise.all(coming.map(({ message: { message_id } }) => call("start_file", { message_id })));
    if (coming.length > 0) throw new Refusal(t("web-save-later", { count: coming.length }));
    const [folder, files] = [stamp(items[0]!.message.sent_at), new Map<string, Blob>()];
    for (const { message, file } of items.filter((item) => item.file!.readable)) {
      const name = `${folder}/${stamp(message.sent_at)} ${file!.name}`;
      let path = name;
      for (let number = 1; files.has(path); number += 1) path = name.replace(/(\.[^. ]*)?$/, ` (${number})$1`);
      files.set(path, await readFile(message.message_id, ""));
    }
    if (files.size > 0) save((await packFiles(files, `${folder}.zip`, true)).archive, `${folder}.zip`);
    if (files.size < items.length) throw new Refusal(t("web-save-missing", { count: items.length - files.size }));
  });
}
