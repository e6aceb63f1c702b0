// Arranges a chat's items in rows: albums, folded lines, days, and the runs of one author.

import { formatDay } from "../i18n";
import type { Item } from "../protocol";
import { isNote } from "./bubble";

/** A longer album continues in another bubble, so that one fits the screen. */
const TILES_MAX = 15;
const RUN_PAUSE_MS = 5 * 60_000;

export interface Row {
  /** One message, the pictures of an album, or lines that are folded. */
  items: Item[];
  day: string;
}

/** `unfolded` has the ids of the lines that the user has asked to see. */
export function toRows(items: Item[], unfolded: string[]): Row[] {
  const folds = ({ message, view }: Item): boolean => view.line?.folds !== undefined && !unfolded.includes(message.message_id);
  const rows: Row[] = [];
  let time = 0;
  for (const item of items) {
    const [{ view }, row] = [item, rows.at(-1)];
    const first = row?.items[0];
    if (first && view.tile && row.items.length < TILES_MAX && first.file?.album === item.file!.album && !view.gap) {
      row.items.push(item);
      continue;
    }
    // A late message that is shown below newer ones starts no day.
    time = view.arrived ? Math.max(time, view.time) : view.time;
    const day = formatDay(time);
    if (first && folds(first) && folds(item) && row.day === day && !view.gap) row.items.push(item);
    else rows.push({ items: [item], day });
  }
  return rows;
}

export function isSameRun(above: Row | undefined, below: Row | undefined): boolean {
  if (!above || !below || above.day !== below.day) return false;
  const [one, other] = [above.items.at(-1)!, below.items[0]!];
  return !isNote(one) && !isNote(other) && !other.view.gap && one.view.author.identity === other.view.author.identity && Math.abs(other.view.time - one.view.time) < RUN_PAUSE_MS;
}
