// Unsent texts by contact, stored encrypted in the profile.

import { signal } from "@preact/signals";
import { call, onEvent } from "../node";

const NOTE = "web.drafts";
const SAVE_DELAY_MS = 300;

export const drafts = signal<Record<string, string>>({});
let timer: number | undefined;

let markLoaded = (): void => {};
const loaded = new Promise<void>((resolve) => (markLoaded = resolve));

export async function loadDrafts(): Promise<void> {
  try {
    drafts.value = JSON.parse((await call("kept", { key: NOTE })).text ?? "{}") as Record<string, string>;
  } finally {
    markLoaded();
  }
}

function save(): void {
  clearTimeout(timer);
  timer = undefined;
  // The draft stays on screen, and the `store` event saves it again.
  call("keep", { key: NOTE, text: JSON.stringify(drafts.value) }).catch(() => {});
}

export function setDraft(who: string, text: string): void {
  const { [who]: _, ...others } = drafts.value;
  drafts.value = text ? { ...others, [who]: text } : others;
  timer ??= setTimeout(save, SAVE_DELAY_MS);
}

/** Removes a draft in the commit that stores its message, so that a reload does not bring it back. */
export function clearDraft(who: string): void {
  setDraft(who, "");
  save();
}

document.addEventListener("visibilitychange", () => timer !== undefined && save());

onEvent(async (event) => {
  // Before that, saving would erase the stored drafts, and a key change would miss them.
  await loaded;
  if (event.event === "store" && event.state !== "fails") save();
  if (event.event === "contact_moved" && drafts.value[event.before]) {
    setDraft(event.identity, drafts.value[event.before]!);
    setDraft(event.before, "");
  }
});
