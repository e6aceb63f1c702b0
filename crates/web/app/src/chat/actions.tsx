// The sheet of actions for a message.

import type { Signal } from "@preact/signals";
import { Ban, Copy, Download, FileX, Pause, Pencil, Play, Reply, RotateCcw, Trash2, Users, X } from "lucide";
import { formatDay, formatTime, t } from "../i18n";
import { call } from "../node";
import type { Item } from "../protocol";
import { groups } from "../state";
import { Option } from "../ui/layout";
import { act, closeSheet, confirm, copy, openSheet } from "../ui/overlays";
import type { Target } from "./composer";
import { CloseOnDeletion, hasContent } from "./deletion";
import { permits } from "./labels";
import { saveAttachment } from "./saving";
import { words } from "./view";

const REACTIONS = ["❤️", "👍", "👎", "😂", "😮", "😢"];
/** The actions that need no confirmation, each with its request, icon and label. */
const COMMANDS = [
  ["resume", "start_file", Play, "files-resume"],
  ["retry", "start_file", RotateCcw, "files-retry"],
  ["pause", "pause_file", Pause, "files-pause"],
  ["cancel_file", "cancel_file", X, "files-cancel"],
] as const;

async function showReaders(message_id: string): Promise<void> {
  let readers: Item["readers"];
  if (!(await act(async () => ({ readers } = (await call("item", { message_id })).item)))) return;
  openSheet(
    t("talk-where"),
    <div class="stack">
      {readers?.map(({ identity, label }) => <p key={identity}>{words(label)}</p>)}
      <button type="button" class="button wide" onClick={closeSheet}>{t("close")}</button>
    </div>,
  );
}

export function showActions(item: Item, target: Signal<Target | undefined>, isAlbum: boolean): void {
  const { message, file, view } = item;
  const { message_id, name, text } = message;
  const obstacle = view.actions.find(({ disabled }) => disabled)?.disabled;
  const isChangeable = permits(item, "delete_for_everyone");
  const own = view.reactions.find(({ authors }) => authors.some(({ is_me }) => is_me))?.emoji;
  const choose = (mode: Target["mode"]) => (): void => {
    closeSheet();
    target.value = { mode, item };
  };
  const confirmRemoval = (ids: string[]): void => {
    const each = (request: "delete" | "delete_for_everyone") => (): Promise<unknown> => Promise.all(ids.map((id) => call(request, { message_id: id })));
    confirm(t("chat-delete-title", { count: ids.length }), [t("web-delete"), ...(isChangeable ? [t("chat-delete-everyone-means", { name }), t("chat-delete-copies")] : [])], {
      [t("chat-delete-me")]: each("delete"),
      ...(isChangeable && { [t("chat-delete-everyone")]: each("delete_for_everyone") }),
    });
  };
  const remove = (): void => (isAlbum ? void act(async () => confirmRemoval((await call("album", { message_id })).items.map((one) => one.message.message_id))) : confirmRemoval([message_id]));
  const removeFile = (): void => confirm(t("files-remove-title"), [t("files-remove-loses")], { [t("files-remove-go")]: () => call("remove_file", { message_id }) });
  const sent = t("day-and-time", { day: formatDay(message.sent_at), time: formatTime(message.sent_at) });
  openSheet(
    t("chat-more"),
    <>
      {hasContent(item) && <CloseOnDeletion id={message_id} />}
      {permits(item, "react") && (
        <div class="emoji" role="group" aria-label={t("chat-react")}>
          {[...new Set([...REACTIONS, ...(own ? [own] : [])])].map((emoji) => (
            <button key={emoji} type="button" class="round" aria-pressed={emoji === own} onClick={() => act(() => call("react", { message_id, emoji: emoji === own ? "" : emoji }))}>{emoji}</button>
          ))}
        </div>
      )}
      <p class="hint">{sent}{view.delivery && ` · ${words(view.delivery.label)}`}</p>
      {view.delivery && groups.value.has(message.identity) && <Option shape={Users} label={t("talk-where")} onClick={() => void showReaders(message_id)} />}
      {permits(item, "reply") && <Option shape={Reply} label={t("chat-reply")} onClick={choose("reply")} />}
      {text && <Option shape={Copy} label={t("talk-copy")} onClick={() => copy(text)} />}
      {permits(item, "edit") && <Option shape={Pencil} label={t("chat-edit")} onClick={choose("edit")} />}
      {file?.readable && <Option shape={Download} label={t("files-save")} onClick={() => saveAttachment(message_id, file)} />}
      {COMMANDS.map(([action, request, shape, label]) => permits(item, action) && <Option key={action} shape={shape} label={t(label)} onClick={() => act(() => call(request, { message_id }))} />)}
      {permits(item, "cancel") && <Option shape={Ban} label={t("talk-stop")} onClick={() => confirm(t("talk-stop"), [t("talk-stop-late")], { [t("talk-stop")]: () => call("cancel", { message_id }) })} />}
      {permits(item, "remove_file") && <Option shape={FileX} label={t("files-remove")} onClick={removeFile} />}
      {permits(item, "delete") && <Option shape={Trash2} label={t("talk-forget")} isDanger onClick={remove} />}
      {obstacle && <p class="hint">{words(obstacle)}</p>}
      <button type="button" class="button wide" onClick={closeSheet}>{t("close")}</button>
    </>,
  );
}
