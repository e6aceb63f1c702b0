// The stack of screens, kept in the browser's history so that the back gesture works.

import { signal } from "@preact/signals";

export type Route =
  | { screen: "home" | "add" | "new_group" | "settings" | "relays" | "backup" | "passphrase" }
  | { screen: "chat"; who: string; around?: string }
  | { screen: "contact" | "media" | "verify" | "stranger"; who: string };

/** An entry of the history, with the number of entries below it. */
type Entry = Route & { depth: number };

function currentEntry(): Entry {
  return (history.state as Entry | null) ?? { screen: "home", depth: 0 };
}

export const route = signal(currentEntry());
let interceptBack = (): boolean => false;

/** Lets `handler` use up a back gesture, by returning true. */
export function onBack(handler: () => boolean): void {
  interceptBack = handler;
}

export function go(next: Route): void {
  history.pushState({ ...next, depth: route.value.depth + 1 }, "");
  route.value = currentEntry();
}

/** Shows another screen in place of this one. */
export function replace(next: Route): void {
  history.replaceState({ ...next, depth: route.value.depth }, "");
  route.value = currentEntry();
}

export function back(): void {
  history.back();
}

addEventListener("popstate", () => {
  const steps = route.value.depth - currentEntry().depth;
  // Chrome would skip an entry that is pushed without a tap, so return to the existing one.
  if (steps > 0 && interceptBack()) history.go(steps);
  else route.value = currentEntry();
});
