// Arranges a chat's items in rows: albums, folded lines, days, and the runs of one author.

import { formatDay } from "../i18n";
import type { Item } from "../protocol";
import type { Text } from "../views";
import { isNote } from "./bubble";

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
  /** The latest row of each album. */
  const albums = new Map<string | undefined, Row>();
  let time = 0;
  for (const item of items) {
    const [{ view }, row] = [item, rows.at(-1)];
    const first = row?.items[0];
    const album = view.joins_album && albums.get(item.file?.album);
    if (album) {
      album.items.push(item);
      continue;
    }
    // A late message that is shown below newer ones starts no day.
    time = view.arrived ? Math.max(time, view.time) : view.time;
    const day = formatDay(time);
    if (first && folds(first) && folds(item) && row.day === day && !view.gap) row.items.push(item);
    else rows.push({ items: [item], day });
    if (item.file?.album) albums.set(item.file.album, rows.at(-1)!);
  }
  return rows;
}

/** Messages that are missing between the pictures of an album are marked above it. */
export function gapAbove({ items }: Row): Text | undefined {
  return items.find(({ view }) => view.gap)?.view.gap;
}

export function isSameRun(above: Row | undefined, below: Row | undefined): boolean {
  if (!above || !below || above.day !== below.day) return false;
  const [one, other] = [above.items.at(-1)!, below.items[0]!];
  return !isNote(one) && !isNote(other) && !gapAbove(below) && one.view.author.identity === other.view.author.identity && Math.abs(other.view.time - one.view.time) < RUN_PAUSE_MS;
}
