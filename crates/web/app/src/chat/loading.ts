// Fetches the chat screen, with its editor, viewer and recorder, which the first screen does not need.

import { signal } from "@preact/signals";
import { status } from "../state";

type Module = typeof import("./screen");

/** `undefined` until `loadScreen` has succeeded. */
export const loaded = signal<Module | undefined>(undefined);
export const hasFailed = signal(false);

export async function loadScreen(): Promise<Module> {
  try {
    return (loaded.value = loaded.peek() ?? (await import("./screen")));
  } catch (error) {
    hasFailed.value = true;
    throw error;
  }
}

// On plain http nothing stores the page's files in advance, and its host may leave at any time.
status.subscribe((value) => value && !hasFailed.peek() && loadScreen().catch(() => {}));
