// When the user last did something, for the idle lock.

/** Wall-clock time, because the browser's own clock stops while a phone sleeps. */
let usedAt = Date.now();
let isOnErrand = false;

export function recordActivity(): void {
  usedAt = Date.now();
}

/** A clock that was set back counts too. */
export function idleMs(): number {
  return Math.abs(Date.now() - usedAt);
}

/** Says that the page itself is about to open a chooser, the camera or the share sheet, which hide it. */
export function startErrand(): void {
  isOnErrand = true;
}

/** Returns true if the page was on an errand. */
export function endErrand(): boolean {
  const wasOnErrand = isOnErrand;
  isOnErrand = false;
  return wasOnErrand;
}
