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

/** Packs files by their paths, which begin with the name of their folder. */
export async function packFiles(files: Map<string, Blob>, name: string, withHidden: boolean): Promise<{ archive: File; hidden: string | null }> {
  const plan = await call("pack_folder", { files, withHidden });
  if (!plan) throw new Refusal(t("web-folder-unreadable"));
  if (!plan.parts) throw new Refusal(t("files-too-large", { file: name, limit: formatSize(limits.fileBytes) }));
  return { archive: new File(plan.parts.map((part) => (typeof part === "string" ? files.get(part)! : Uint8Array.from(part))), name), hidden: plan.hidden };
}

export async function packFolder(entries: File[], withHidden = false): Promise<File> {
  const files = new Map(entries.map((file) => [file.webkitRelativePath || file.name, file]));
  const { archive, hidden } = await packFiles(files, `${entries[0]?.webkitRelativePath.split("/")[0] || "folder"}.zip`, withHidden);
  folders.set(archive, { entries, hidden, withHidden });
  return archive;
}
