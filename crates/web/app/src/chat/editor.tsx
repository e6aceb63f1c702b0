// The large preview of a picture that waits to be sent, and its editor. Each step changes the
// attachment at once, so that no way of leaving the editor can bring a covered face back.

import { signal, useSignal } from "@preact/signals";
import { Check, Circle, Pencil, Undo } from "lucide";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../i18n";
import { call } from "../node";
import { crop, draw, edited, pixelsOf, sizeOf } from "../pictures";
import { isCanvasReadable } from "../platform";
import { Icon, IconButton } from "../ui/icon";
import { closeSheet, openSheet, showToast } from "../ui/overlays";
import { type Point, useZoom } from "./zoom";

const PREVIEW_SIDE = 480;
/** The widths of the brush on the screen. */
const BRUSHES = [32, 72, 12];
/** A shorter drag is a slip, not a crop. */
const CROP_MIN_PX = 16;
/** The distance that a wheel scrolls to double the size. */
const WHEEL_PX = 300;

/** In the pixels of the picture that the earlier steps have left. Without a brush, it crops. */
type Step = { points: Point[]; brush?: number };

/** Counts the changes of `edited`. */
const revision = signal(0);

function box(canvas: HTMLCanvasElement, points: Point[]): [number, number, number, number] {
  const span = (axis: 0 | 1): Point => {
    const ends = [points[0]![axis], points.at(-1)![axis]].map((at) => Math.round(Math.max(0, Math.min(sizeOf(canvas)[axis], at))));
    return [Math.min(...ends), Math.max(...ends) - Math.min(...ends)];
  };
  const [[x, width], [y, height]] = [span(0), span(1)];
  return [x, y, width, height];
}

function cover(canvas: HTMLCanvasElement, points: Point[], lineWidth: number): void {
  const context = Object.assign(canvas.getContext("2d")!, { lineWidth, lineCap: "round", lineJoin: "round", strokeStyle: "#000" });
  context.beginPath();
  // A line without a length would not be drawn, and a tap has to cover a spot.
  context.moveTo(points[0]![0] + 0.01, points[0]![1]);
  for (const point of points) context.lineTo(...point);
  context.stroke();
}

function apply(before: HTMLCanvasElement, { points, brush }: Step): HTMLCanvasElement {
  if (!brush) return crop(before, box(before, points));
  cover(before, points, brush);
  return before;
}

function showOn(canvas: HTMLCanvasElement, picture: HTMLCanvasElement): CanvasRenderingContext2D {
  const context = Object.assign(canvas, { width: picture.width, height: picture.height }).getContext("2d")!;
  context.drawImage(picture, 0, 0);
  return context;
}

/** The middle of the fingers on the screen, and the distance between them. */
function spread(fingers: Map<number, Point>): { middle: Point; distance: number } {
  const [[x, y], [otherX, otherY] = [x, y]] = [...fingers.values()] as [Point, Point?];
  return { middle: [(x + otherX) / 2, (y + otherY) / 2], distance: Math.max(1, Math.hypot(x - otherX, y - otherY)) };
}

function Editor({ file, original }: { file: File; original: HTMLCanvasElement }): JSX.Element {
  const [element, drag, wasEdited] = [useRef<HTMLCanvasElement>(null), useRef<Point[]>([]), useRef(edited.has(file))];
  const [steps, isCropping, brush] = [useSignal<Step[]>([]), useSignal(false), useSignal(0)];
  const [zoom, fingers] = [useZoom(element), useRef(new Map<number, Point>()).current];
  const current = (): HTMLCanvasElement => edited.get(file) ?? original;
  useLayoutEffect(() => void showOn(element.current!, current()), [steps.value]);
  const commit = (all: Step[]): void => {
    if (all.length > 0 || wasEdited.current) edited.set(file, all.reduce(apply, draw(original, Infinity, false)));
    else edited.delete(file);
    [steps.value, revision.value] = [all, revision.value + 1];
  };
  const scale = (): number => element.current!.width / element.current!.getBoundingClientRect().width;
  const follow = (event: PointerEvent): void => {
    const canvas = element.current!;
    const { left, top } = canvas.getBoundingClientRect();
    drag.current.push([(event.clientX - left) * scale(), (event.clientY - top) * scale()]);
    if (!isCropping.value) return cover(canvas, drag.current.slice(-2), BRUSHES[brush.value]! * scale());
    const context = Object.assign(showOn(canvas, current()), { fillStyle: "rgb(0 0 0 / 60%)" });
    context.rect(0, 0, canvas.width, canvas.height);
    context.rect(...box(canvas, drag.current));
    context.fill("evenodd");
  };
  const finish = (): void => {
    const points = drag.current.splice(0);
    if (points.length === 0) return;
    const isSlip = isCropping.value && Math.min(...box(current(), points).slice(2)) < Math.max(1, CROP_MIN_PX * scale());
    commit([...steps.value, ...(isSlip ? [] : [{ points, brush: isCropping.value ? undefined : BRUSHES[brush.value]! * scale() }])]);
  };
  // What a crop leaves is shown whole.
  useLayoutEffect(() => void zoom.change(0, [0, 0]), sizeOf(current()));
  const undo = (): void => {
    drag.current = [];
    commit(steps.value.slice(0, -1));
  };
  const press = (event: PointerEvent): void => {
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, [event.clientX, event.clientY]);
    if (fingers.size === 1 && event.button === 0) return follow(event);
    // The first finger of a pinch has not meant to draw.
    drag.current = [];
    showOn(element.current!, current());
  };
  const move = (event: PointerEvent): void => {
    if (!fingers.has(event.pointerId)) return;
    const before = spread(fingers);
    fingers.set(event.pointerId, [event.clientX, event.clientY]);
    const after = spread(fingers);
    if (drag.current.length > 0) follow(event);
    else zoom.change(after.distance / before.distance, before.middle, after.middle);
  };
  const release = ({ pointerId }: PointerEvent): void => {
    fingers.delete(pointerId);
    finish();
  };
  const onWheel = (event: WheelEvent): void => {
    event.preventDefault();
    // A touchpad's pinch arrives as small steps with Ctrl, and some wheels count in lines.
    const distance = event.deltaY * (event.deltaMode ? 30 : event.ctrlKey ? 3 : 1);
    zoom.change(2 ** (-distance / WHEEL_PX), [event.clientX, event.clientY]);
  };
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { key, code, ctrlKey, metaKey, shiftKey, altKey } = event;
      // A keyboard without Latin letters has the shortcut in its usual place.
      const isUndo = (ctrlKey || metaKey) && !shiftKey && (/^[a-z]$/i.test(key) ? key.toLowerCase() === "z" : code === "KeyZ");
      if (isUndo) undo();
      if (isUndo || (!altKey && zoom.onKey(key))) event.preventDefault();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });
  return (
    <>
      <p class="hint center">{t(isCropping.value ? "files-edit-crop-means" : "files-edit-cover-means")} {t("web-zoom")}</p>
      <div class="stage drawing" onPointerDown={press} onPointerMove={move} onPointerUp={release} onPointerCancel={release} onWheel={onWheel}>
        <canvas ref={element} role="img" aria-label={t("files-picture")} style={{ transform: zoom.transform }} />
      </div>
      <div class="bar">
        <IconButton shape={Undo} class="mirrored" label={t("files-edit-undo")} onClick={undo} />
        <IconButton shape={Circle} class={`brush-${brush.value}`} label={t("files-edit-brush")} onClick={() => (brush.value = (brush.value + 1) % BRUSHES.length)} />
        <div class="tabs">
          <button type="button" aria-pressed={!isCropping.value} onClick={() => (isCropping.value = false)}>{t("files-edit-cover")}</button>
          <button type="button" aria-pressed={isCropping.value} onClick={() => (isCropping.value = true)}>{t("files-edit-crop")}</button>
        </div>
        <IconButton shape={Check} label={t("files-edit-done")} onClick={closeSheet} />
      </div>
    </>
  );
}

async function edit(file: File): Promise<void> {
  const pixels = await pixelsOf(file);
  const [width, height] = sizeOf(pixels);
  const original = draw(pixels, await call("picture_side", { width, height }), false);
  openSheet(t("files-edit"), <Editor file={file} original={original} />, "viewer");
}

/** Pictures are decoded in turn, because each takes up to 200 MiB. */
let turn: Promise<unknown> = Promise.resolve();

export function Preview({ file, isLocked }: { file: File; isLocked: boolean }): JSX.Element {
  const element = useRef<HTMLCanvasElement>(null);
  void revision.value;
  useEffect(() => {
    const paint = async (): Promise<unknown> => element.current && showOn(element.current, draw(await pixelsOf(file), PREVIEW_SIDE));
    turn = turn.then(paint).catch(() => {});
  }, [file, edited.get(file)]);
  return (
    <button type="button" class="preview" disabled={isLocked} aria-label={`${t("files-edit")}: ${file.name}`} onClick={() => (isCanvasReadable() ? edit(file).catch(() => showToast(t("files-undecodable"))) : showToast(t("web-no-canvas")))}>
      <canvas ref={element} />
      <span class="play"><Icon shape={Pencil} /></span>
    </button>
  );
}
