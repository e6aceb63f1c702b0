// Reads the part of the address after the `#`: an invite, a linking code, a relay's code or a
// gateway's secret.

import { signal } from "@preact/signals";
import { setTabValue, tabValue } from "./preferences";

export const INVITE = /mesh(:|%3a)/i;
export const LINK_CODE = /mesh-link(:|%3a)/i;

/** The invite or the code that has not been used yet. It outlasts a reload. */
export const fragment = signal(tabValue("fragment") ?? "");

export function setFragment(text: string): void {
  // First, because an effect of the signal may clear the fragment at once.
  setTabValue("fragment", text || null);
  fragment.value = text;
}

/**
 * A gateway's secret stays in the address, so that a bookmark works. The others leave the address
 * and the tab's entry, but no page can remove them from the browser's list of visits.
 */
function take(): void {
  const text = location.hash.slice(1);
  if (!text || (location.protocol === "http:" && !INVITE.test(text) && !LINK_CODE.test(text))) return;
  history.replaceState(history.state, "", location.pathname + location.search);
  setFragment(text.replace(/%3a/i, ":"));
}

take();
addEventListener("hashchange", take);
