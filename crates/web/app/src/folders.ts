// Turns a chosen folder into one zip file, as the engine lays it out.

import { Refusal } from "./errors";
import { limits } from "./files";
import { formatSize, t } from "./i18n";
import { call } from "./node";

export interface Folder {
  entries: File[];
  /** The path of a hidden file, if it has any. */
  hidden: string | null;
  withHidden: boolean;
}

/** The origin of each archive. */
export const folders = new WeakMap<File, Folder>();

export async function packFolder(entries: File[], withHidden = false): Promise<File> {
  const files = new Map(entries.map((file) => [file.webkitRelativePath || file.name, file]));
  const name = `${entries[0]?.webkitRelativePath.split("/")[0] || "folder"}.zip`;
  const plan = await call("pack_folder", { files, withHidden });
  if (!plan) throw new Refusal(t("web-folder-unreadable"));
  if (!plan.parts) throw new Refusal(t("files-too-large", { file: name, limit: formatSize(limits.fileBytes) }));
  const archive = new File(plan.parts.map((part) => (typeof part === "string" ? files.get(part)! : Uint8Array.from(part))), name);
  folders.set(archive, { entries, hidden: plan.hidden, withHidden });
  return archive;
}
