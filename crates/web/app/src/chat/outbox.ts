// The files that wait to be sent. They outlive their screens, because a photo from the camera or a
// recording has no other copy. The browser asks before the page is left while one is on its way.

import { type Signal, signal } from "@preact/signals";
import { call, onEvent } from "../node";
import type { Item } from "../protocol";
import { clearDraft } from "./drafts";

interface Outbox {
  files: Signal<File[]>;
  isBusy: Signal<boolean>;
}

/** The files that are recordings in the browser's own format, with their lengths in seconds. */
export const recordings = new WeakMap<File, number>();

export const hasUnsentEdit = signal(false);

const outboxes = new Map<string, Outbox>();
/** The ids of the user's messages whose files are being sent. */
const uploads = new Set<string>();

export function outboxOf(chat: string): Outbox {
  if (!outboxes.has(chat)) outboxes.set(chat, { files: signal([]), isBusy: signal(false) });
  return outboxes.get(chat)!;
}

/** Forgets what was prepared for a chat that is being deleted, so that no later message takes it along. */
export function discardUnsent(chat: string): void {
  outboxOf(chat).files.value = [];
  clearDraft(chat);
}

export function hasUnsentFiles(): boolean {
  return [...outboxes.values()].some(({ files, isBusy }) => files.value.length > 0 || isBusy.value);
}

function track({ message: { message_id }, file, view }: Item): void {
  if (view.author.is_me && file?.state === "transferring") uploads.add(message_id);
  else uploads.delete(message_id);
}

onEvent((event) => {
  if ("item" in event) track(event.item);
  else if (event.event === "halted") uploads.clear();
  // These end an upload without an event that has its item.
  else if (/deleted|cleared|removed|store/.test(event.event)) for (const message_id of uploads) call("item", { message_id }).then(({ item }) => track(item), () => uploads.delete(message_id));
});

addEventListener("beforeunload", (event) => {
  // Locking and erasing have hidden the page, and must not ask.
  if (document.documentElement.hidden) return;
  if (uploads.size > 0 || [...outboxes.values()].some(({ isBusy }) => isBusy.value)) event.preventDefault();
});
