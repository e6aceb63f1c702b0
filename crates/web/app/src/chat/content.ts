// Reads a file or its preview for an element that shows it.

import { useSignal } from "@preact/signals";
import type { RefObject } from "preact";
import { useEffect } from "preact/hooks";
import { readFile } from "../files";
import { call } from "../node";
import type { Attachment, Item } from "../protocol";

/** A larger picture or voice message is shown as a file, so that it is not read unasked. */
const SHOWN_BYTES_MAX = 32 * 1024 * 1024;
/** A browser finds the real format of a picture itself, and never takes one of this type for SVG. */
export const PICTURE_TYPE = "image/jpeg";
export const VOICE_TYPE = "audio/ogg";
/** The limits of the desktop app's decoder. A small file can state a size that exhausts a phone. */
const PIXELS_MAX = { content: 64 << 20, preview: 1280 * 1280 };

export type Part = keyof typeof PIXELS_MAX;

interface Content {
  blob?: Blob;
  url?: string;
  isBroken?: boolean;
}

export function isPictureKind({ kind }: Attachment): boolean {
  return kind === "picture" || kind === "animation";
}

export function isVideo({ kind, category }: Attachment): boolean {
  return kind === "file" && category === "video";
}

export function isSmall(file: Attachment): boolean {
  return file.readable && file.size <= SHOWN_BYTES_MAX;
}

/** For a file that is viewed or played while its bubble may be out of sight. */
export function markRead({ message: { message_id, read } }: Item): void {
  if (read === false) call("mark_read", { message_id }).catch(() => {});
}

/** Loading reads only the header. The pixels are decoded when they are painted. */
export function isShowable(url: string, part: Part): Promise<boolean> {
  return new Promise((resolve) => {
    const image = Object.assign(new Image(), { src: url });
    image.addEventListener("load", () => resolve(image.naturalWidth * image.naturalHeight <= PIXELS_MAX[part]));
    image.addEventListener("error", () => resolve(false));
  });
}

async function load(id: string, type: string, part: Part): Promise<Content> {
  const blob = await readFile(id, type, part === "preview");
  const url = URL.createObjectURL(blob);
  if (type !== PICTURE_TYPE || (await isShowable(url, part))) return { blob, url };
  URL.revokeObjectURL(url);
  return { isBroken: true };
}

/** Returns a file's content or preview, from the time that `element` is near the screen. */
export function useContent(element: RefObject<HTMLElement | null>, id: string, type: string, part: Part | undefined): Content {
  const content = useSignal<Content>({});
  useEffect(() => {
    let isMounted = true;
    const watcher = new IntersectionObserver((entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      watcher.disconnect();
      load(id, type, part!).then((loaded) => (isMounted ? (content.value = loaded) : loaded.url && URL.revokeObjectURL(loaded.url)), () => {});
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
