// Opens the file of a message.

import { Refusal } from "../errors";
import { readFile, save } from "../files";
import { t } from "../i18n";
import { call } from "../node";
import type { Item } from "../protocol";
import { act, openSheet } from "../ui/overlays";
import { isPictureKind, markRead } from "./content";
import { loadScreen } from "./loading";

/** Opens a message's actions. Without it, the viewer leads to the message in its chat. */
export type OnMore = ((item: Item) => void) | undefined;

/** Views, plays or downloads a file. The browser hands a document to the system's program. */
export function openFile(item: Item, onMore?: OnMore): void {
  const { message: { message_id }, file } = item;
  void act(async () => {
    if (isPictureKind(file!)) return loadScreen().then(({ Viewer }) => openSheet(t("files-viewer"), <Viewer first={item} onMore={onMore} />, "viewer"));
    if (!file!.readable) return call("start_file", { message_id });
    const { file_type: type } = await call("identify_file", await call("read_file", { message_id, offset: 0, preview: false }));
    if (!type) throw new Refusal(t("files-open-refused"));
    markRead(item);
    if (type.category !== "document") return loadScreen().then(({ Player }) => openSheet(file!.name, <Player item={item} type={type} onMore={onMore} />, "viewer"));
    return save(await readFile(message_id, ""), `${file!.name.replace(/\.[^.]*$/, "")}.${type.extension}`);
  });
}
