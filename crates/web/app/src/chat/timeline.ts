// The loaded part of a conversation.

import { batch, signal } from "@preact/signals";
import { coalesced } from "../coalesced";
import { call } from "../node";
import type { Item } from "../protocol";

const PAGE = 50;
const UNREAD_SHOWN_MAX = 250;
const REQUEST_MAX = 500;
/** The further messages that are loaded at either end, so that an album is whole. */
const ALBUM_EXTRA_MAX = 500;

export class Timeline {
  /** Oldest first. `undefined` until the first load. */
  readonly items = signal<Item[] | undefined>(undefined);
  hasOlder = false;
  hasNewer = false;
  /** Scrolls to the end. The list sets it, and the composer calls it. */
  onSent: () => unknown = () => {};
  /** Scrolls to a message. The list sets it, and the pin bar calls it. */
  onJump: (id: string) => unknown = () => {};
  private above: number;
  private below = PAGE;
  private isExtending = false;

  /** Without an `anchor`, the id of a message to show, it follows the end of the conversation. */
  constructor(
    private readonly who: string,
    unread: number,
    private anchor?: string,
  ) {
    this.above = anchor ? PAGE : PAGE + Math.min(unread, UNREAD_SHOWN_MAX);
  }

  readonly reload = coalesced(async () => {
    const { anchor, above, below } = this;
    // The message may have been deleted.
    const middle = anchor ? (await call("item", { message_id: anchor }).catch(() => undefined))?.item : undefined;
    const older = await this.read("before", middle, above);
    const newer = middle ? await this.read("below", middle, below) : [];
    const loaded = [...older, ...(middle ? [middle] : []), ...newer];
    if (older.length >= above) loaded.unshift(...(await this.albumStarts(loaded)));
    if (newer.length >= below) loaded.push(...(await this.albumEnds(loaded)));
    if (anchor !== this.anchor) return;
    const known = new Map(this.items.value?.map((item) => [JSON.stringify(item), item]));
    // An unchanged item keeps its identity, so that its bubble is not rendered again.
    const items = loaded.map((item) => known.get(JSON.stringify(item)) ?? item);
    batch(() => {
      [this.hasOlder, this.hasNewer, this.isExtending] = [older.length >= above, newer.length >= below, false];
      this.items.value = items;
    });
  });

  /** Loads another page, and lets go of the far end so that the list stays short. */
  extend(end: "older" | "newer"): void {
    const items = this.items.value ?? [];
    if (this.isExtending || !(end === "older" ? this.hasOlder : this.hasNewer)) return;
    this.isExtending = true;
    this.anchor = items.at(end === "older" ? 0 : -1)?.message.message_id;
    [this.above, this.below] = end === "older" ? [PAGE, 3 * PAGE] : [3 * PAGE, PAGE];
    void this.reload();
  }

  /** Loads the surroundings of a message, or without one the end. */
  show(anchor?: string): Promise<void> {
    [this.anchor, this.above, this.below] = [anchor, PAGE, PAGE];
    return this.reload();
  }

  /** Marks the unread messages above the loaded part as read, once the user has reached the end. */
  readonly markOlderRead = coalesced(async () => {
    for (let from = this.items.value?.[0]; from; ) {
      const page = await this.read("before", from, REQUEST_MAX);
      const unread = page.filter(({ message }) => message.read === false);
      await Promise.all(unread.map(({ message: { message_id } }) => call("mark_read", { message_id })));
      from = unread.length > 0 ? page[0] : undefined;
    }
  });

  /** Returns the messages above `loaded`, back to the first picture of each album in it. */
  private async albumStarts(loaded: Item[]): Promise<Item[]> {
    const [headless, found] = [new Set<string | undefined>(), [] as Item[]];
    const note = ({ file, view }: Item): unknown => (view.joins_album ? headless.add(file?.album) : headless.delete(file?.album));
    for (let at = loaded.length - 1; at >= 0; at -= 1) note(loaded[at]!);
    while (headless.size > 0 && found.length < ALBUM_EXTRA_MAX) {
      const page = await this.read("before", found[0] ?? loaded[0], PAGE);
      if (page.length === 0) break;
      for (; page.length > 0 && headless.size > 0; note(found[0]!)) found.unshift(page.pop()!);
    }
    return found;
  }

  /** Returns the messages below `loaded`, up to the last picture of each album in it. */
  private async albumEnds(loaded: Item[]): Promise<Item[]> {
    const [albums, found] = [new Set(loaded.slice(-PAGE).flatMap(({ file }) => file?.album ?? [])), [] as Item[]];
    while (albums.size > 0 && found.length < ALBUM_EXTRA_MAX) {
      const page = await this.read("below", found.at(-1) ?? loaded.at(-1), PAGE);
      const count = page.findLastIndex(({ file, view }) => view.joins_album && albums.has(file!.album!)) + 1;
      if (count === 0) break;
      found.push(...page.slice(0, count));
    }
    return found;
  }

  private async read(side: "before" | "below", from: Item | undefined, count: number): Promise<Item[]> {
    const found: Item[] = [];
    let row = from?.message.row;
    while (found.length < count) {
      const limit = Math.min(REQUEST_MAX, count - found.length);
      const { items } = await call("timeline", { with: this.who, [side]: row, limit });
      // Pages list the newest first.
      const ascending = items.reverse();
      if (side === "before") found.unshift(...ascending);
      else found.push(...ascending);
      row = ascending.at(side === "before" ? 0 : -1)?.message.row;
      if (items.length < limit) break;
    }
    return found;
  }
}
