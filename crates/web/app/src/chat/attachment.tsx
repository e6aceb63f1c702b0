// The picture, voice message or file in a message, and the state of its transfer.

import { useSignal } from "@preact/signals";
import { Download, File as FileIcon, X } from "lucide";
import type { JSX, RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { limits, readFile, save } from "../files";
import { formatSize, t } from "../i18n";
import { call } from "../node";
import type { Attachment, Item } from "../protocol";
import { Icon, IconButton } from "../ui/icon";
import { act, closeSheet, openSheet } from "../ui/overlays";
import { useDeletion } from "./deletion";
import { permits } from "./labels";
import { words } from "./view";
import { VoiceControls } from "./voice";

/** A larger picture or voice message is shown as a file, so that it is not read unasked. */
const SHOWN_BYTES_MAX = 32 * 1024 * 1024;
/** A browser finds the real format of a picture itself, and never takes one of this type for SVG. */
const PICTURE_TYPE = "image/jpeg";

export function saveAttachment(id: string, file: Attachment): Promise<boolean> {
  return act(async () => save(await readFile(id, ""), file.name));
}

function stateText({ view: { author, transfer } }: Item, file: Attachment): string | undefined {
  if (!transfer || file.state === "complete") return undefined;
  if (!author.is_me && file.size > limits.fileBytes) return t("files-too-large", { file: file.name, limit: formatSize(limits.fileBytes) });
  if (file.state === "transferring") return t("files-progress", { done: formatSize(file.done), total: formatSize(file.size) });
  // A browser limits a site before the disk is full.
  return transfer.id === "view-file-wait-disk-full" ? t("web-no-room") : words(transfer);
}

interface Content {
  blob?: Blob;
  url?: string;
}

/** Returns a file's content or preview, from the time that `element` is near the screen. */
function useContent(element: RefObject<HTMLElement | null>, id: string, type: string, part: "content" | "preview" | undefined): Content {
  const content = useSignal<Content>({});
  useEffect(() => {
    let isMounted = true;
    const watcher = new IntersectionObserver((entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      watcher.disconnect();
      readFile(id, type, part === "preview").then((blob) => isMounted && (content.value = { blob, url: URL.createObjectURL(blob) }), () => {});
    });
    if (part && element.current) watcher.observe(element.current);
    else if (content.value.url) content.value = {};
    return () => {
      isMounted = false;
      watcher.disconnect();
    };
  }, [id, type, part]);
  const current = content.value.url;
  // A preview stays valid until it is replaced. Revoked while it loads, it would count as broken.
  useEffect(() => () => void (current && URL.revokeObjectURL(current)), [current]);
  return content.value;
}

/** It has its own URL, because the bubble revokes its URL when it is paged out. */
function Viewer({ id, file }: { id: string; file: Attachment }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const { url } = useContent(element, id, PICTURE_TYPE, file.readable ? "content" : "preview");
  useDeletion(id, closeSheet);
  return (
    <>
      <div ref={element} class="stage">{url && <img src={url} alt={t("files-picture")} />}</div>
      <div class="bar">
        <IconButton shape={X} label={t("close")} onClick={closeSheet} />
        {file.readable && <IconButton shape={Download} label={t("files-save")} onClick={() => saveAttachment(id, file)} />}
      </div>
    </>
  );
}

export function AttachmentView({ item, file }: { item: Item; file: Attachment }): JSX.Element {
  const id = item.message.message_id;
  const [element, isBroken] = [useRef<HTMLDivElement>(null), useSignal(false)];
  const isShown = file.readable && file.size <= SHOWN_BYTES_MAX && !isBroken.value;
  const isPicture = (file.kind === "picture" || file.kind === "animation") && (isShown || (!!file.has_preview && !isBroken.value));
  const isVoice = file.kind === "voice" && isShown;
  const { blob, url } = useContent(element, id, isVoice ? "audio/ogg" : PICTURE_TYPE, isPicture || isVoice ? (isShown ? "content" : "preview") : undefined);
  const fail = (): void => void (isBroken.value = true);
  const view = (): void => openSheet(t("files-viewer"), <Viewer id={id} file={file} />, "viewer");
  const canStart = !file.readable && (permits(item, "download") || permits(item, "resume")) && file.size <= limits.fileBytes;
  const ratio = Math.min(2.5, Math.max(0.7, (file.width || 4) / (file.height || 3)));
  const state = stateText(item, file);
  return (
    <div ref={element} class="attachment">
      {isPicture && (
        <button type="button" class="picture" style={{ aspectRatio: String(ratio) }} disabled={!isShown && !file.large_preview} aria-label={t(isShown ? "files-view" : "files-preview")} onClick={view}>
          {url && <img src={url} alt="" onError={fail} />}
        </button>
      )}
      {isVoice && <VoiceControls item={item} content={blob} onError={fail} />}
      {!isVoice && !(isPicture && isShown) && (
        <div class="file">
          <Icon shape={FileIcon} />
          <span>
            <bdi>{file.name}</bdi>
            <small>{formatSize(file.size)}</small>
          </span>
          {canStart && <IconButton shape={Download} label={t("files-download")} onClick={() => act(() => call("start_file", { message_id: id }))} />}
          {file.readable && <IconButton shape={Download} label={t("files-save")} onClick={() => saveAttachment(id, file)} />}
        </div>
      )}
      {isBroken.value && <small>{t(file.kind === "voice" ? "web-unplayable" : "files-undecodable")}</small>}
      {state && <small>{state}</small>}
    </div>
  );
}
