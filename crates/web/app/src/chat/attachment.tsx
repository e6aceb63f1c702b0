// The picture, voice message or file in a message, and the state of its transfer.

import { useSignal } from "@preact/signals";
import { Download, Play } from "lucide";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { limits } from "../files";
import { formatSize, t } from "../i18n";
import { call } from "../node";
import type { Attachment, Item } from "../protocol";
import { Icon, IconButton } from "../ui/icon";
import { act } from "../ui/overlays";
import { PICTURE_TYPE, VOICE_TYPE, isPictureKind, isSmall, isVideo, useContent } from "./content";
import { permits } from "./labels";
import { saveAttachment } from "./saving";
import { VideoBadge, duration, typeIcon } from "./thumbnail";
import { words } from "./view";
import { openFile } from "./viewer";
import { VoiceControls } from "./voice";

export function stateText({ view: { author, transfer } }: Item, file: Attachment): string | undefined {
  if (!transfer || file.state === "complete") return undefined;
  if (!author.is_me && file.size > limits.fileBytes) return t("files-too-large", { file: file.name, limit: formatSize(limits.fileBytes) });
  if (file.state === "transferring") return t("files-progress", { done: formatSize(file.done), total: formatSize(file.size) });
  // A browser limits a site before the disk is full.
  return transfer.id === "view-file-wait-disk-full" ? t("web-no-room") : words(transfer);
}

export function AttachmentView({ item, file, onMore }: { item: Item; file: Attachment; onMore: (item: Item) => void }): JSX.Element {
  const id = item.message.message_id;
  const [element, hasFailed] = [useRef<HTMLDivElement>(null), useSignal(false)];
  const hasPoster = isVideo(file) && !!file.has_preview;
  const part = (isPictureKind(file) || file.kind === "voice") && isSmall(file) ? "content" : (isPictureKind(file) && file.has_preview) || hasPoster ? "preview" : undefined;
  const content = useContent(element, id, file.kind === "voice" ? VOICE_TYPE : PICTURE_TYPE, part);
  const isBroken = hasFailed.value || !!content.isBroken;
  const [isVoice, isPicture] = [!!part && !isBroken && file.kind === "voice", !!part && !isBroken && file.kind !== "voice"];
  const isShown = part === "content" && !isBroken;
  const fail = (): void => void (hasFailed.value = true);
  const open = (): void => openFile(item, onMore);
  const canStart = !file.readable && (permits(item, "download") || permits(item, "resume")) && file.size <= limits.fileBytes;
  const ratio = Math.min(2.5, Math.max(0.7, (file.width || 4) / (file.height || 3)));
  const state = stateText(item, file);
  const label = hasPoster ? `${t("files-play")}: ${file.name}` : t(isShown ? "files-view" : "files-preview");
  return (
    <div ref={element} class="attachment">
      {isPicture && (
        <button type="button" class="picture" style={{ aspectRatio: String(ratio) }} disabled={hasPoster ? !file.readable : !isShown && !file.large_preview} aria-label={label} onClick={open}>
          {content.url && <img src={content.url} alt="" onError={fail} />}
          <VideoBadge file={file} />
          {hasPoster && file.readable && <span class="play"><Icon shape={Play} /></span>}
        </button>
      )}
      {isVoice && <VoiceControls source={item} content={content.blob} onError={fail} />}
      {!isShown && !(isPicture && hasPoster && file.readable) && (
        <div class="file">
          <button type="button" class="file" disabled={!file.readable || file.kind !== "file"} onClick={open}>
            <Icon shape={typeIcon(file)} label={t("files-open")} />
            <span>
              <bdi>{file.name}</bdi>
              <small>{[duration(file), formatSize(file.size)].filter(Boolean).join(" · ")}</small>
            </span>
          </button>
          {canStart && <IconButton shape={Download} label={t("files-download")} onClick={() => act(() => call("start_file", { message_id: id }))} />}
          {file.readable && <IconButton shape={Download} label={t("files-save")} onClick={() => saveAttachment(id, file)} />}
        </div>
      )}
      {isBroken && <small>{t(file.kind === "voice" ? "web-unplayable" : "files-undecodable")}</small>}
      {state && <small>{state}</small>}
    </div>
  );
}
