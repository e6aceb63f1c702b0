// The sheet of actions for a message.

import type { Signal } from "@preact/signals";
import { Copy, Download, FileX, Pencil, Reply, Trash2, X } from "lucide";
import { formatDay, formatTime, t } from "../i18n";
import { call } from "../node";
import type { Item } from "../protocol";
import { contactOf } from "../state";
import { Option } from "../ui/layout";
import { act, closeSheet, confirm, copy, openSheet } from "../ui/overlays";
import { saveAttachment } from "./attachment";
import type { Target } from "./composer";
import { CloseOnDeletion, hasContent } from "./deletion";
import { stateLabel, whyNoActions } from "./labels";

const REACTIONS = ["❤️", "👍", "👎", "😂", "😮", "😢"];

export function showActions(item: Item, target: Signal<Target | undefined>): void {
  const { message, file, kind } = item;
  const { message_id, name, text } = message;
  const contact = contactOf(message.identity)!;
  const obstacle = whyNoActions(contact);
  const isChangeable = !obstacle && (item.changeable_until ?? 0) > Date.now();
  const own = item.reactions?.find(({ direction }) => direction === "out")?.emoji;
  const choose = (mode: Target["mode"]) => (): void => {
    closeSheet();
    target.value = { mode, item };
  };
  const remove = (): void =>
    confirm(t("chat-delete-title", { count: 1 }), [t("web-delete"), ...(isChangeable ? [t("chat-delete-everyone-means", { name }), t("chat-delete-copies")] : [])], {
      [t("chat-delete-me")]: () => call("delete", { message_id }),
      ...(isChangeable && { [t("chat-delete-everyone")]: () => call("delete_for_everyone", { message_id }) }),
    });
  const removeFile = (): void => confirm(t("files-remove-title"), [t("files-remove-loses")], { [t("files-remove-go")]: () => call("remove_file", { message_id }) });
  const sent = t("day-and-time", { day: formatDay(message.sent_at), time: formatTime(message.sent_at) });
  openSheet(
    t("chat-more"),
    <>
      {hasContent(item) && <CloseOnDeletion id={message_id} />}
      {hasContent(item) && !obstacle && (
        <div class="emoji" role="group" aria-label={t("chat-react")}>
          {[...new Set([...REACTIONS, ...(own ? [own] : [])])].map((emoji) => (
            <button key={emoji} type="button" class="round" aria-pressed={emoji === own} onClick={() => act(() => call("react", { message_id, emoji: emoji === own ? "" : emoji }))}>{emoji}</button>
          ))}
        </div>
      )}
      <p class="hint">{sent}{message.direction === "out" && ` · ${stateLabel(item)}`}</p>
      {hasContent(item) && contact.standing === "accepted" && <Option shape={Reply} label={t("chat-reply")} onClick={choose("reply")} />}
      {text && <Option shape={Copy} label={t("talk-copy")} onClick={() => copy(text)} />}
      {isChangeable && kind === "text" && <Option shape={Pencil} label={t("chat-edit")} onClick={choose("edit")} />}
      {file?.readable && <Option shape={Download} label={t("files-save")} onClick={() => saveAttachment(message_id, file)} />}
      {file && ["waiting", "transferring", "paused"].includes(file.state) && <Option shape={X} label={t("files-cancel")} onClick={() => act(() => call("cancel_file", { message_id }))} />}
      {file?.readable && !!file.stored_bytes && <Option shape={FileX} label={t("files-remove")} onClick={removeFile} />}
      <Option shape={Trash2} label={t("talk-forget")} isDanger onClick={remove} />
      {hasContent(item) && obstacle && <p class="hint">{obstacle}</p>}
      <button type="button" class="button wide" onClick={closeSheet}>{t("close")}</button>
    </>,
  );
}
