// The small picture of a file, or the icon of its type.

import { Archive, File as FileIcon, FileText, type IconNode, Image, Mic, Music, Video } from "lucide";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import type { Attachment } from "../protocol";
import { Icon } from "../ui/icon";
import type { FileCategory } from "../views";
import { PICTURE_TYPE, isPictureKind, isSmall, isVideo, useContent } from "./content";

const ICONS: Partial<Record<FileCategory, IconNode>> = { picture: Image, video: Video, audio: Music, document: FileText, archive: Archive };

export function typeIcon(file: Attachment): IconNode {
  return file.kind === "voice" ? Mic : isPictureKind(file) ? Image : (ICONS[file.category] ?? FileIcon);
}

/** Returns the duration as in "1:05", if the sender states one. */
export function duration({ duration_ms = 0 }: Attachment): string {
  const seconds = Math.max(1, Math.floor(duration_ms / 1000));
  return duration_ms > 0 ? `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}` : "";
}

export function VideoBadge({ file }: { file: Attachment }): JSX.Element | null {
  return isVideo(file) ? <span class="length"><Icon shape={Video} />{duration(file)}</span> : null;
}

/** With `isSharp`, it is made from the picture itself once that is here. */
export function Thumbnail({ id, file, isSharp }: { id: string; file: Attachment; isSharp?: boolean }): JSX.Element {
  const element = useRef<HTMLSpanElement>(null);
  const hasPreview = file.has_preview && (isPictureKind(file) || isVideo(file));
  const usesContent = isPictureKind(file) && isSmall(file) && (isSharp || !hasPreview);
  const { url } = useContent(element, id, PICTURE_TYPE, usesContent ? "content" : hasPreview ? "preview" : undefined);
  return (
    <span ref={element} class="thumbnail">
      {url ? <img src={url} alt="" /> : <Icon shape={typeIcon(file)} />}
      <VideoBadge file={file} />
    </span>
  );
}
