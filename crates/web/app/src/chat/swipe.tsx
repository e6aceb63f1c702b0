// A row of the chat that is answered by pulling it towards the end of the line.

import { useSignal } from "@preact/signals";
import { Reply } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { useRef } from "preact/hooks";
import { Icon } from "../ui/icon";

/** The movement after which a touch is either a swipe or a scroll. */
const SLOP_PX = 12;
const REPLY_PX = 56;
/** The system's back gesture starts at the edge of the screen. */
const EDGE_PX = 20;

interface Props {
  class: string;
  onSwipe: (() => void) | undefined;
  children: ComponentChildren;
}

export function SwipeRow({ onSwipe, children, ...attributes }: Props): JSX.Element {
  const [pull, start] = [useSignal(0), useRef<{ x: number; y: number; isSwipe?: boolean }>(null)];
  const sign = document.dir === "rtl" ? -1 : 1;
  const cancel = (): void => void ([start.current, pull.value] = [null, 0]);
  const begin = ({ touches, target }: TouchEvent): void => {
    const { clientX: x, clientY: y } = touches[0]!;
    cancel();
    // A slider and a zoomed page need the movement themselves.
    const isFree = touches.length === 1 && !(target as Element).closest("input") && (visualViewport?.scale ?? 1) < 1.01;
    if (onSwipe && isFree && x > EDGE_PX && x < innerWidth - EDGE_PX) start.current = { x, y };
  };
  const follow = (event: TouchEvent): void => {
    if (!start.current) return;
    const { touches } = event;
    const [along, across] = [sign * (touches[0]!.clientX - start.current.x), Math.abs(touches[0]!.clientY - start.current.y)];
    if (Math.hypot(along, across) > SLOP_PX) start.current.isSwipe ??= along > 2 * across;
    if (!start.current.isSwipe) return;
    // The browser could take the same movement for "Back".
    if (event.cancelable) event.preventDefault();
    pull.value = Math.max(0, Math.min(along, REPLY_PX));
  };
  const end = (): void => {
    if (pull.value >= REPLY_PX) onSwipe?.();
    cancel();
  };
  return (
    <li {...attributes} style={{ translate: pull.value ? `${sign * pull.value}px` : undefined }} onTouchStart={begin} onTouchMove={follow} onTouchEnd={end} onTouchCancel={cancel}>
      {children}
      {pull.value > 0 && <Icon shape={Reply} class={`pulled mirrored ${pull.value >= REPLY_PX ? "accent" : "soft"}`} />}
    </li>
  );
}
