// Prepares pictures for sending. Redrawing one removes its location and all other metadata.

import { type Outgoing, toBase64 } from "./files";

const SENT_SIDE_MAX = 2560;
/** The longest side that a recipient decodes. */
const SIDE_MAX = 16_384;
const PREVIEW_SIDE_MAX = 320;
const PREVIEW_BYTES_MAX = 12 * 1024;
const LARGE_PREVIEW_SIDE_MAX = 1024;
const LARGE_PREVIEW_BYTES_MAX = 56 * 1024;

/** True for a still picture. A canvas would keep only the first frame of a GIF. */
export function isPicture(file: File): boolean {
  return /^image\/(jpeg|png|webp|heic|heif|avif|bmp)$/.test(file.type);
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
export function draw(source: HTMLImageElement | HTMLVideoElement, sideMax: number, isOpaque = true): HTMLCanvasElement {
  const [width, height] = source instanceof HTMLImageElement ? [source.naturalWidth, source.naturalHeight] : [source.videoWidth, source.videoHeight];
  const scale = Math.min(1, sideMax / Math.max(width, height));
  const scaled = (side: number): number => Math.max(1, Math.round(side * scale));
  const canvas = Object.assign(document.createElement("canvas"), { width: scaled(width), height: scaled(height) });
  const context = Object.assign(canvas.getContext("2d")!, { fillStyle: "#fff", imageSmoothingQuality: "high" });
  if (isOpaque) context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(source, 0, 0, canvas.width, canvas.height);
  return canvas;
}

function encode(canvas: HTMLCanvasElement, type: string, quality: number): Promise<Blob> {
  return new Promise((resolve, reject) => canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("too large"))), type, quality));
}

/** Returns a JPEG of at most `bytesMax` bytes, in base64. */
async function encodePreview(image: HTMLImageElement, side: number, bytesMax: number): Promise<string> {
  const preview = await encode(draw(image, side), "image/jpeg", 0.6);
  return preview.size > bytesMax ? encodePreview(image, side * 0.75, bytesMax) : toBase64(preview);
}

export async function preparePicture(file: File): Promise<Outgoing> {
  const image = await decode(file);
  // A screenshot stays sharp, and a drawing transparent.
  const [type, ending] = file.type === "image/png" ? ["image/png", "png"] : ["image/jpeg", "jpg"];
  // Beyond 2:1 the area stays constant, so that the text in a long screenshot stays legible.
  const ratio = Math.max(image.naturalWidth / image.naturalHeight, image.naturalHeight / image.naturalWidth);
  const canvas = draw(image, Math.min(SIDE_MAX, SENT_SIDE_MAX * Math.sqrt(Math.max(1, ratio / 2))), type === "image/jpeg");
  const content = await encode(canvas, type, 0.82);
  const preview = await encodePreview(image, PREVIEW_SIDE_MAX, PREVIEW_BYTES_MAX);
  const large = content.size > LARGE_PREVIEW_BYTES_MAX ? await encodePreview(image, LARGE_PREVIEW_SIDE_MAX, LARGE_PREVIEW_BYTES_MAX) : "";
  const media = { kind: "picture", media_type: type, width: canvas.width, height: canvas.height, preview, large_preview: large };
  // A camera's file name tells when the picture was taken.
  return { content, name: `picture.${ending}`, media };
}
