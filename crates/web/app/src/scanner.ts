// Finds a QR code in a photo or a camera frame. This module is loaded on first use.

import decodeQR from "qr/decode.js";
import { decode, draw } from "./pictures";

/** A photo of a screen has moiré at some sizes and not at others. */
const PHOTO_SIDES = [1000, 1600, 640, 2400];
const FRAME_SIDE = 960;

function scan(canvas: HTMLCanvasElement): string | undefined {
  try {
    return decodeQR(canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height)) as string;
  } catch {
    return undefined;
  }
}

export async function scanPhoto(file: Blob): Promise<string | undefined> {
  const image = await decode(file);
  return PHOTO_SIDES.reduce<string | undefined>((found, side) => found ?? scan(draw(image, side)), undefined);
}

export function scanFrame(video: HTMLVideoElement): string | undefined {
  return video.videoWidth > 0 ? scan(draw(video, FRAME_SIDE)) : undefined;
}
