// Lets a tab that another one has displaced resume when that one closes.

import { phase } from "./session";

const INTERVAL_MS = 1000;
/** A tab that is being reloaded answers again before this many questions have gone unanswered. */
const UNANSWERED_MAX = 3;

/** The workers' channel, so that a tab of an earlier release answers too. Web Locks need https. */
const tabs = new BroadcastChannel("tortalk");
let unanswered = 0;

function isDisplaced(): boolean {
  return typeof phase.value === "object" && phase.value.kind === "elsewhere";
}

function tell(word: "anyone" | "present" | "running"): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
  tabs.postMessage(word);
}

tabs.addEventListener("message", ({ data }) => {
  if (data !== "anyone") unanswered = 0;
  // A worker is silent while it loads or computes.
  else if (!isDisplaced()) tell(phase.value === "running" ? "running" : "present");
});

phase.subscribe(() => {
  if (!isDisplaced()) return;
  const timer = setInterval(() => {
    unanswered = document.hidden ? 0 : unanswered + 1;
    if (unanswered <= UNANSWERED_MAX) return void (document.hidden || tell("anyone"));
    clearInterval(timer);
    location.reload();
  }, INTERVAL_MS);
});
