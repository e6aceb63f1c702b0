// Fetches the editor, the viewer and the recorder when they are first needed.

import { signal } from "@preact/signals";

type Tools = typeof import("./tools");

/** `undefined` until `loadTools` has succeeded. */
export const tools = signal<Tools | undefined>(undefined);

export async function loadTools(): Promise<Tools> {
  return (tools.value ??= await import("./tools"));
}
