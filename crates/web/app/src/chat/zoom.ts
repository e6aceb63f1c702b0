// Zooms and moves an element inside its parent.

import { useSignal } from "@preact/signals";
import type { RefObject } from "preact";

const ZOOM_MAX = 8;
const KEY_FACTOR = 1.5;
const KEY_STEP_PX = 60;

export type Point = [x: number, y: number];

interface Zoom {
  transform: string;
  /** Enlarges by `factor`, and brings what is at `from` on the screen to `to`. */
  change: (factor: number, from: Point, to?: Point) => void;
  /** Returns false for a key that has no effect on the zoom. */
  onKey: (key: string) => boolean;
}

/** The element must be centred in its parent. */
export function useZoom(element: RefObject<HTMLElement | null>): Zoom {
  const view = useSignal({ scale: 1, x: 0, y: 0 });
  const centre = (): Point => {
    const { left, top, width, height } = element.current!.parentElement!.getBoundingClientRect();
    return [left + width / 2, top + height / 2];
  };
  const change = (factor: number, from: Point, to = from): void => {
    const [before, middle, { offsetWidth, offsetHeight }] = [view.value, centre(), element.current!];
    const scale = Math.max(1, Math.min(ZOOM_MAX, before.scale * factor));
    const shift = (axis: 0 | 1, former: number, size: number): number => {
      const wanted = to[axis] - middle[axis] - ((from[axis] - middle[axis] - former) * scale) / before.scale;
      const reach = (size * (scale - 1)) / 2;
      return Math.max(-reach, Math.min(reach, wanted));
    };
    view.value = { scale, x: shift(0, before.x, offsetWidth), y: shift(1, before.y, offsetHeight) };
  };
  const onKey = (key: string): boolean => {
    const factor = { "+": KEY_FACTOR, "=": KEY_FACTOR, "-": 1 / KEY_FACTOR, "0": 0 }[key];
    const [right, down] = { ArrowLeft: [1, 0], ArrowRight: [-1, 0], ArrowUp: [0, 1], ArrowDown: [0, -1] }[key] ?? [];
    if (factor !== undefined) change(factor, centre());
    else if (right !== undefined) change(1, [0, 0], [right * KEY_STEP_PX, down! * KEY_STEP_PX]);
    return (factor ?? right) !== undefined;
  };
  const { scale, x, y } = view.value;
  return { transform: `translate(${x}px, ${y}px) scale(${scale})`, change, onKey };
}
