// The differences between browsers that the user has to know about, or that the page works around.

import { startErrand } from "./activity";

/** An iPad says that it is a Mac. */
export const IS_IOS: boolean = /iPhone|iPad|iPod/.test(navigator.userAgent) || (navigator.userAgent.includes("Macintosh") && navigator.maxTouchPoints > 1);

/** On iOS, only a Home Screen app gets notifications, and its storage is not the browser's. */
export const NEEDS_INSTALLING: boolean = IS_IOS && isSecureContext && !matchMedia("(display-mode: standalone)").matches;

/** A page on plain http has neither. */
// req: CAL-01
export const CAN_CALL: boolean = isSecureContext && !!navigator.mediaDevices && "AudioWorkletNode" in window;

export function registerServiceWorker(): void {
  if (location.protocol === "https:") navigator.serviceWorker?.register("service-worker.js").catch(() => {});
}

/** Some browsers add invisible noise to a canvas, which does no harm. */
const NOISE_MAX = 8;

/** False if the browser resists fingerprinting by returning stripes or white for a canvas. */
export function isCanvasReadable(): boolean {
  const context = Object.assign(document.createElement("canvas"), { width: 4, height: 4 }).getContext("2d");
  if (!context) return false;
  const color = [40, 120, 200, 255];
  context.fillStyle = `rgb(${color.slice(0, 3).join()})`;
  context.fillRect(0, 0, 4, 4);
  return context.getImageData(0, 0, 4, 4).data.every((value, at) => Math.abs(value - color[at % 4]!) <= NOISE_MAX);
}

/** Opens the system's share sheet. Resolves with false if there is none for this data. */
export async function share(data: ShareData): Promise<boolean> {
  if (!navigator.canShare?.(data)) return false;
  startErrand();
  return navigator.share(data).then(() => true, (error: Error) => error.name === "AbortError");
}
