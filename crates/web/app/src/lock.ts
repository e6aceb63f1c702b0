// Locks a page that has a passphrase: on request, when it is idle, and when the user leaves it.

import { endErrand, idleMs, recordActivity } from "./activity";
import { leave } from "./call/state";
import { saveDrafts } from "./chat/drafts";
import { hasUnsentEdit, hasUnsentFiles } from "./chat/outbox";
import { t } from "./i18n";
import { call, stopWorker } from "./node";
import { preference, setTabValue, tabValue } from "./preferences";
import { phase } from "./session";
import { hasPassphrase } from "./state";
import { showToast } from "./ui/overlays";

const CHECK_INTERVAL_MS = 2000;
/** A busy or stuck engine must not keep the keys in memory. */
const SAVE_WAIT_MS = 2000;

let isLocking = false;

/** The reload discards the page's texts, and the worker takes the keys with it. */
// req: WEB-25
export async function lock(): Promise<void> {
  if (isLocking) return;
  isLocking = true;
  document.documentElement.hidden = true;
  if (hasUnsentFiles() || hasUnsentEdit.value) setTabValue("lock_discarded", "");
  // The worker answers only after it has stored what was asked before.
  const stored = saveDrafts().then(() => call("status")).catch(() => {});
  await Promise.race([Promise.all([stored, leave()]), new Promise((done) => setTimeout(done, SAVE_WAIT_MS))]);
  stopWorker();
  location.reload();
}

/** A page that has halted still holds its keys. */
function canLock(): boolean {
  return hasPassphrase.value && phase.value !== "locked";
}

function lockIfIdle(): void {
  const minutes = Number(preference("lock_minutes"));
  if (canLock() && minutes > 0 && idleMs() >= minutes * 60_000) void lock();
}

/** The timer may not have run while the phone slept, so the first touch must not hide that. */
function onInput(): void {
  lockIfIdle();
  recordActivity();
}

for (const event of ["pointerdown", "keydown", "wheel", "input", "click"]) addEventListener(event, onInput, { capture: true, passive: true });
// A chooser that was a dialog of the browser has not hidden the page.
addEventListener("pointerdown", endErrand, { capture: true, passive: true });
document.addEventListener("timeupdate", recordActivity, { capture: true });
document.addEventListener("visibilitychange", () => {
  if (document.hidden && !endErrand() && canLock() && preference("lock_on_leaving") !== null) void lock();
  else lockIfIdle();
});
phase.subscribe((now) => {
  if (now !== "running" || tabValue("lock_discarded") === null) return;
  setTabValue("lock_discarded", null);
  showToast(t("settings-lock-discarded"));
});
setInterval(lockIfIdle, CHECK_INTERVAL_MS);
