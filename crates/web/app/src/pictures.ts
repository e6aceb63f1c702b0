// Scales and encodes pictures as the engine says. Redrawing one removes all its metadata.

import { Refusal } from "./errors";
import { type Outgoing, toBase64 } from "./files";
import { t } from "./i18n";
import { call } from "./node";
import { isCanvasReadable } from "./platform";
import type { Media, PreviewPlan, Quality } from "./protocol";

type Source = HTMLImageElement | HTMLVideoElement | HTMLCanvasElement;

/** A video that shows no frame by then is sent without a poster. */
const POSTER_WAIT_MS = 5000;
const AVATAR_SOURCE_SIDE = 2048;

/** The pixels that replace a file's own, after the user has cropped or covered them. */
export const edited = new WeakMap<File, HTMLCanvasElement>();

export function sizeOf(source: Source): [number, number] {
  if (source instanceof HTMLCanvasElement) return [source.width, source.height];
  return source instanceof HTMLImageElement ? [source.naturalWidth, source.naturalHeight] : [source.videoWidth, source.videoHeight];
}

export async function pixelsOf(file: File): Promise<HTMLImageElement | HTMLCanvasElement> {
  return edited.get(file) ?? decode(file);
}

/** The WebP and PNG files that have several frames. */
const animations = new WeakSet<File>();

/** Must precede `isPicture`. Both formats announce an animation before their first pixels. */
export async function findAnimation(file: File): Promise<void> {
  if (!/^image\/(png|webp)$/.test(file.type)) return;
  const start = new TextDecoder("latin1").decode(await file.slice(0, 1 << 16).arrayBuffer());
  const isAnimated = start.startsWith("WEBPVP8X", 8) ? (start.charCodeAt(20) & 2) !== 0 : start.startsWith("PNG", 1) && start.split("IDAT")[0]!.includes("acTL");
  if (isAnimated) animations.add(file);
}

/** True for a still picture. A canvas would keep only the first frame of an animation. */
export function isPicture(file: File): boolean {
  return /^image\/(jpeg|png|webp|heic|heif|avif|bmp)$/.test(file.type) && !animations.has(file);
}

export async function decode(file: Blob): Promise<HTMLImageElement> {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(file) });
  try {
    await image.decode();
    return image;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

/** Draws a picture no larger than `sideMax`, upright, on white unless it keeps its transparency. */
export function draw(source: Source, sideMax: number, isOnWhite = true): HTMLCanvasElement {
  const [width, height] = sizeOf(source);
  const scale = Math.min(1, sideMax / Math.max(width, height));
  const scaled = (side: number): number => Math.max(1, Math.round(side * scale));
  const canvas = Object.assign(document.createElement("canvas"), { width: scaled(width), height: scaled(height) });
  const context = Object.assign(canvas.getContext("2d")!, { fillStyle: "#fff", imageSmoothingQuality: "high" });
  if (isOnWhite) context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(source, 0, 0, canvas.width, canvas.height);
  return canvas;
}

export function requireCanvas(): void {
  if (!isCanvasReadable()) throw new Refusal(t("web-no-canvas"));
}

function encode(canvas: HTMLCanvasElement, quality: Quality): Promise<Blob> {
  requireCanvas();
  return new Promise((resolve, reject) => canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("too large"))), quality ? "image/jpeg" : "image/png", (quality ?? 0) / 100));
}

/** Returns the first attempt that fits, in base64. */
async function encodePreview(image: Source, { attempts, bytes_max }: PreviewPlan): Promise<string> {
  for (const [side, quality] of attempts) {
    const preview = await encode(draw(image, side, false), quality);
    if (preview.size <= bytes_max) return toBase64(preview);
  }
  return "";
}

function isOpaque(canvas: HTMLCanvasElement): boolean {
  const { data } = canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height);
  for (let at = 3; at < data.length; at += 4) if (data[at] !== 255) return false;
  return true;
}

export async function preparePicture(file: File): Promise<Outgoing> {
  const image = await pixelsOf(file);
  const [width, height] = sizeOf(image);
  // The original of an edited picture must never be sent in its place.
  const stripped = !isCanvasReadable() && !edited.has(file) && (await call("strip_picture", { file }));
  if (stripped) {
    const { name } = await call("plan_picture", { type: stripped.type, isOpaque: stripped.type === "image/jpeg" });
    return { content: stripped, name, media: { kind: "picture", media_type: stripped.type, width, height } };
  }
  const canvas = draw(image, await call("picture_side", { width, height }), false);
  const opaque = file.type === "image/jpeg" || isOpaque(canvas);
  const encodeAs = async (type: string): Promise<{ name: string; small: PreviewPlan; large: PreviewPlan; content: Blob }> => {
    const plan = await call("plan_picture", { type, isOpaque: opaque });
    return { ...plan, content: await encode(canvas, plan.quality) };
  };
  const own = await encodeAs(file.type);
  const photo = opaque && own.content.type === "image/png" ? await encodeAs("image/jpeg") : own;
  const { name, small, large, content } = (await call("is_photo", { pngBytes: own.content.size, jpegBytes: photo.content.size })) ? photo : own;
  const previews = { preview: await encodePreview(image, small), large_preview: content.size > large.bytes_max ? await encodePreview(image, large) : "" };
  return { content, name, media: { kind: "picture", media_type: content.type, width: canvas.width, height: canvas.height, ...previews } };
}

async function smallPreview(source: Source): Promise<string> {
  return encodePreview(source, (await call("plan_picture", { type: "image/jpeg", isOpaque: true })).small);
}

export function crop(source: Source, [x, y, width, height]: [number, number, number, number]): HTMLCanvasElement {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  canvas.getContext("2d")!.drawImage(source, -x, -y);
  return canvas;
}

/** Returns the picture from which the user cuts an avatar. */
export async function openAvatar(file: File): Promise<HTMLCanvasElement> {
  requireCanvas();
  return draw(await decode(file), AVATAR_SOURCE_SIDE);
}

/** Encodes a square for `set_avatar`. */
export function encodeAvatar(square: HTMLCanvasElement): Promise<string> {
  return smallPreview(square);
}

/** Returns a video's duration and poster, as far as this browser can read them. */
export async function describeVideo(file: File): Promise<Partial<Media>> {
  // Safari draws no frame before a seek.
  const video = Object.assign(document.createElement("video"), { muted: true, playsInline: true, preload: "auto", src: URL.createObjectURL(file), currentTime: 0.001 });
  await new Promise((resolve) => {
    for (const event of ["seeked", "error"]) video.addEventListener(event, resolve);
    setTimeout(resolve, POSTER_WAIT_MS);
  });
  const [width, height] = sizeOf(video);
  const poster = width > 0 && isCanvasReadable() && video.readyState >= video.HAVE_CURRENT_DATA && { width, height, preview: await smallPreview(video) };
  URL.revokeObjectURL(video.src);
  return { ...poster, duration_ms: Number.isFinite(video.duration) ? Math.min(2 ** 32 - 1, Math.round(video.duration * 1000)) : 0 };
}
