// The space that files take, by chat, the switch for automatic downloads, and the limits of groups.

import { FolderOpen, Trash2 } from "lucide";
import type { JSX } from "preact";
import { permits, title } from "../chat/labels";
import { formatDay, formatSize, t } from "../i18n";
import { go } from "../navigation";
import { call } from "../node";
import type { Contact, Item } from "../protocol";
import { freed, removeFile } from "../space";
import { contactOf } from "../state";
import { IconButton } from "../ui/icon";
import { Choice, Option, Screen, Switch } from "../ui/layout";
import { confirm } from "../ui/overlays";
import { useQuery, useSettings } from "../ui/query";

const PAGE = 500;
const SHOWN_MAX = 200;
const LIMITS_MIB = [64, 256, 1024, 4096, 16_384];

/** A backup can bring a limit that is not in the list. */
function Limit({ label, mib, onChange }: { label: string; mib: unknown; onChange: (mib: number) => void }): JSX.Element | null {
  if (typeof mib !== "number") return null;
  const options = Object.fromEntries([...LIMITS_MIB, mib].map((size) => [size, formatSize(size * 1024 * 1024)]));
  return <Choice label={label} value={String(mib)} options={options} onChange={(chosen) => onChange(Number(chosen))} />;
}

export function Storage(): JSX.Element {
  const [values, set] = useSettings();
  const lines = useQuery(() => call("all_storage"))?.conversations;
  return (
    <Screen title={t("files-storage")}>
      <Switch label={t("files-auto-download")} detail={t("files-auto-download-means")} isOn={!!values["files.auto_download"]} onChange={(isOn) => set("files.auto_download", isOn)} />
      <Limit label={t("web-group-storage")} mib={values["groups.storage_mib"]} onChange={(mib) => set("groups.storage_mib", mib)} />
      <Limit label={t("web-groups-storage")} mib={values["groups.total_storage_mib"]} onChange={(mib) => set("groups.total_storage_mib", mib)} />
      {lines && <h2>{t("files-storage-total", { size: formatSize(lines.reduce((sum, { bytes }) => sum + bytes, 0)) })}</h2>}
      <p class="soft">{t("files-storage-about")}</p>
      <div>
        {lines?.map(({ identity: who, name, files, bytes }) => (
          <Option key={who} shape={FolderOpen} label={contactOf(who)?.name || name} detail={t("files-storage-line", { size: formatSize(bytes), count: files })} onClick={() => go({ screen: "files", who })} />
        ))}
      </div>
    </Screen>
  );
}

/** Returns the files of a chat that take space, the largest first. */
async function storedFiles(who: string): Promise<Item[]> {
  const found: Item[] = [];
  for (let before: number | undefined; ; ) {
    const { items } = await call("files", { with: who, before, limit: PAGE });
    if (items.length === 0) return found.sort((one, other) => other.file!.stored_bytes - one.file!.stored_bytes);
    found.push(...items.filter((item) => permits(item, "remove_file")));
    before = items.at(-1)!.message.row;
  }
}

export function StoredFiles({ contact }: { contact: Contact }): JSX.Element {
  const items = useQuery(() => storedFiles(contact.identity))?.filter(({ message }) => !freed.value.includes(message.message_id)) ?? [];
  const remove = (question: string, some: Item[]): void =>
    confirm(question, [t("files-remove-keeps"), t("files-remove-loses")], { [t("files-remove-go")]: () => Promise.all(some.map(({ message }) => removeFile(message.message_id))) });
  return (
    <Screen title={contact.name}>
      <h2>{t("files-storage-total", { size: formatSize(items.reduce((sum, { file }) => sum + file!.stored_bytes, 0)) })}</h2>
      {items.length > 1 && <button type="button" class="button bad" onClick={() => remove(t("files-remove-all-title"), items)}>{t("files-remove-all")}</button>}
      {items.slice(0, SHOWN_MAX).map((item) => (
        <div key={item.message.message_id} class="switch">
          <span>
            <bdi>{title(item.file!)}</bdi>
            <small>{formatSize(item.file!.stored_bytes)} · {formatDay(item.view.time)}</small>
          </span>
          <IconButton shape={Trash2} label={`${t("files-remove-go")}: ${title(item.file!)}`} onClick={() => remove(t("files-remove-title"), [item])} />
        </div>
      ))}
    </Screen>
  );
}
