// Several messages at once: the selection, and the bar that acts on it.

import { signal } from "@preact/signals";
import { Copy, Download, Forward, Trash2, X } from "lucide";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { t } from "../i18n";
import { onBack } from "../navigation";
import type { Item } from "../protocol";
import { IconButton } from "../ui/icon";
import { copy } from "../ui/overlays";
import { useQuery } from "../ui/query";
import { confirmDeletion, reread } from "./deletion";
import { forward } from "./forwarding";
import { permits } from "./labels";
import { saveAll } from "./saving";

/** The ids of the selected messages. */
export const selection = signal<string[]>([]);

export function select(items: Item[], isOn: boolean): void {
  const ids = items.map(({ message }) => message.message_id);
  selection.value = [...selection.value.filter((id) => !ids.includes(id)), ...(isOn ? ids : [])];
}

function endSelection(): boolean {
  const wasOn = selection.value.length > 0;
  if (wasOn) selection.value = [];
  return wasOn;
}

/** Reads the messages again, because one may have been edited or have disappeared. */
function selectedItems(): Promise<Item[]> {
  return reread(selection.value);
}

export function SelectionBar(): JSX.Element {
  const items = useQuery(selectedItems, selection.value) ?? [];
  const texts = items.flatMap(({ message }) => message.text || []);
  useEffect(() => () => void endSelection(), []);
  return (
    <div class="bar">
      <IconButton shape={X} label={t("chat-select-end")} onClick={endSelection} />
      <p class="lines" role="status">{t("chat-selected", { count: items.length })}</p>
      {texts.length > 0 && <IconButton shape={Copy} label={t("talk-copy")} onClick={() => (copy(texts.join("\n")), endSelection())} />}
      {items.length > 1 && items.every(({ file }) => file) && <IconButton shape={Download} label={t("files-save-all")} onClick={async () => (await saveAll(await selectedItems())) && endSelection()} />}
      {items.every((item) => permits(item, "forward")) && <IconButton shape={Forward} class="mirrored" label={t("chat-forward")} onClick={async () => forward(await selectedItems(), endSelection)} />}
      {items.every((item) => permits(item, "delete")) && <IconButton shape={Trash2} label={t("talk-forget")} onClick={async () => confirmDeletion(await selectedItems(), endSelection)} />}
    </div>
  );
}

onBack(endSelection);
