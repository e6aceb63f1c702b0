// The stack of screens, kept in the browser's history so that the back gesture works.

import { signal } from "@preact/signals";
import { onEvent } from "./node";

export type Route =
  | { screen: "home" | "add" | "settings" | "relays" | "backup" | "passphrase" }
  | { screen: "chat"; who: string; around?: string }
  | { screen: "contact" | "verify" | "stranger"; who: string };

const HOME: Route = { screen: "home" };

export const route = signal<Route>((history.state as Route | null) ?? HOME);

export function go(next: Route): void {
  history.pushState(next, "");
  route.value = next;
}

/** Shows another screen in place of this one. */
export function replace(next: Route): void {
  history.replaceState(next, "");
  route.value = next;
}

export function back(): void {
  history.back();
}

addEventListener("popstate", () => (route.value = (history.state as Route | null) ?? HOME));

onEvent((event) => {
  const shown = route.value;
  if (event.event === "contact_moved" && "who" in shown && shown.who === event.before) replace({ ...shown, who: event.identity });
});
