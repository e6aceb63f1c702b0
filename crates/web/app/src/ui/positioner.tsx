// Chooses the part of a picture that becomes an avatar.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../i18n";
import { Form } from "./layout";
import { closeSheet } from "./overlays";

const SIDE = 640;
const ZOOM_MAX = 4;
/** The part of the shown square by which an arrow key moves the picture. */
const KEY_STEP = 0.05;
const ARROWS: Record<string, [number, number]> = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

export function Positioner({ picture, onDone }: { picture: HTMLCanvasElement; onDone: (square: HTMLCanvasElement) => Promise<unknown> }): JSX.Element {
  const [canvas, pointer] = [useRef<HTMLCanvasElement>(null), useRef<PointerEvent | undefined>(undefined)];
  const [zoom, centre] = [useSignal(1), useSignal([picture.width / 2, picture.height / 2])];
  const side = Math.min(picture.width, picture.height) / zoom.value;
  const within = (at: number, length: number): number => Math.min(Math.max(at, side / 2), length - side / 2);
  const current = (): [number, number] => [within(centre.value[0]!, picture.width), within(centre.value[1]!, picture.height)];
  const [x, y] = current();
  useLayoutEffect(() => Object.assign(canvas.current!.getContext("2d")!, { imageSmoothingQuality: "high" }).drawImage(picture, x - side / 2, y - side / 2, side, side, 0, 0, SIDE, SIDE), [x, y, side]);
  /** Moves the picture by parts of the shown square. */
  const move = (right: number, down: number): void => void (centre.value = [current()[0] - right * side, current()[1] - down * side]);
  const drag = (event: PointerEvent): void => {
    const [last, width] = [pointer.current, canvas.current!.clientWidth];
    if (last?.pointerId !== event.pointerId) return;
    pointer.current = event;
    move((event.clientX - last.clientX) / width, (event.clientY - last.clientY) / width);
  };
  const press = (event: KeyboardEvent): void => {
    const arrow = ARROWS[event.key];
    if (!arrow) return;
    event.preventDefault();
    move(arrow[0] * KEY_STEP, arrow[1] * KEY_STEP);
  };
  return (
    <Form submit={t("settings-save")} onSubmit={() => onDone(canvas.current!)} onCancel={closeSheet}>
      <h2>{t("web-avatar-position")}</h2>
      <canvas ref={canvas} class="positioner" width={SIDE} height={SIDE} tabIndex={0} role="img" aria-label={t("web-avatar-position")} onKeyDown={press} onPointerMove={drag}
        onPointerDown={(event) => event.currentTarget.setPointerCapture((pointer.current = event).pointerId)} onLostPointerCapture={() => (pointer.current = undefined)} />
      <input type="range" min={1} max={ZOOM_MAX} step={0.05} value={zoom.value} aria-label={t("web-avatar-zoom")} onInput={(event) => (zoom.value = event.currentTarget.valueAsNumber)} />
    </Form>
  );
}
