// The stack of screens, kept in the browser's history so that the back gesture works.

import { signal } from "@preact/signals";

export type Route =
  | { screen: "home" | "new" | "add" | "new_group" | "settings" | "relays" | "neighbours" | "backup" | "passphrase" | "lock" | "notifications" | "storage" | "recovery" | "devices" | "move" }
  | { screen: "chat"; who: string; around?: string }
  | { screen: "contact" | "edit_group" | "media" | "files" | "verify" | "stranger"; who: string };

/** An entry of the history, with the number of entries below it. */
type Entry = Route & { depth: number; isRepeat?: boolean };

function currentEntry(): Entry {
  return (history.state as Entry | null) ?? { screen: "home", depth: 0 };
}

history.replaceState(currentEntry(), "");

export const route = signal(currentEntry());
const backHandlers: (() => boolean)[] = [];

/** Lets `handler` use up a back gesture, by returning true. */
export function onBack(handler: () => boolean): void {
  backHandlers.push(handler);
}

export function go(next: Route): void {
  if (route.value.isRepeat) return replace(next);
  history.pushState({ ...next, depth: route.value.depth + 1 }, "");
  route.value = currentEntry();
}

/** Shows another screen in place of this one. */
export function replace(next: Route): void {
  history.replaceState({ ...next, depth: route.value.depth }, "");
  route.value = currentEntry();
}

/** Returns the chat to which the current screen belongs. */
export function currentChat(): string | undefined {
  return "who" in route.value ? route.value.who : undefined;
}

export function back(): void {
  history.back();
}

export function goHome(): void {
  if (route.value.depth > 0) history.go(-route.value.depth);
}

/** Drops the entry that a link to this page has added, so that going back does not show this screen twice. */
export async function leaveRepeat(): Promise<void> {
  if (route.value.isRepeat) await new Promise((done) => (addEventListener("popstate", done, { once: true }), back()));
}

addEventListener("popstate", () => {
  // A link to this page with a fragment has added an entry, which the next screen takes over.
  if (!history.state) history.replaceState({ ...route.value, depth: route.value.depth + 1, isRepeat: true }, "");
  const steps = route.value.depth - currentEntry().depth;
  // Chrome would skip an entry that is pushed without a tap, so return to the existing one.
  if (steps > 0 && backHandlers.some((handler) => handler())) history.go(steps);
  else route.value = currentEntry();
});
