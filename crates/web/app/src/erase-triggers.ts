// The gesture and the shortcut that erase the profile at once.

import { preference } from "./preferences";
import { erase } from "./session";

const FINGERS = 3;
const HOLD_MS = 2000;
/** Fingers that wipe or grip the screen move further. */
const DRIFT_PX_MAX = 24;

let rehearsal: (() => void) | undefined;
let held: { timer: number; touches: Touch[] } | undefined;

/** Until the returned function is called, a trigger calls `onDone` and erases nothing. */
export function rehearse(onDone: () => void): () => void {
  rehearsal = onDone;
  return () => (rehearsal = undefined);
}

export function isArmed(): boolean {
  return preference("erase_armed") !== null;
}

function trigger(): void {
  if (rehearsal) rehearsal();
  else if (isArmed()) void erase();
}

function release(): void {
  clearTimeout(held?.timer);
  held = undefined;
}

function onTouchStart({ touches }: TouchEvent): void {
  release();
  if (touches.length === FINGERS) held = { timer: setTimeout(trigger, HOLD_MS), touches: [...touches] };
}

function onTouchMove({ touches }: TouchEvent): void {
  const isStill = ({ identifier, clientX, clientY }: Touch): boolean =>
    !!held?.touches.some((first) => first.identifier === identifier && Math.hypot(first.clientX - clientX, first.clientY - clientY) <= DRIFT_PX_MAX);
  if (![...touches].every(isStill)) release();
}

/** A key that is held down repeats, and must not erase right after it has armed. */
function onKey(event: KeyboardEvent): void {
  if (event.key === "F12" && (event.ctrlKey || event.metaKey) && event.shiftKey && !event.altKey && !event.repeat) trigger();
}

const EARLY = { capture: true, passive: true };
addEventListener("touchstart", onTouchStart, EARLY);
addEventListener("touchmove", onTouchMove, EARLY);
for (const event of ["touchend", "touchcancel"]) addEventListener(event, release, EARLY);
addEventListener("keydown", onKey, EARLY);
document.addEventListener("visibilitychange", release);
