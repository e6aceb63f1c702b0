// The loaded part of a chat's pictures, files or links.

import { signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { coalesced } from "../coalesced";
import { call, onEvent } from "../node";
import type { Item, NodeEvent } from "../protocol";
import type { MediaSection } from "../views";
import { hasContent } from "./deletion";

const PAGE = 60;

export class Gallery {
  /** Newest first. `undefined` until the first load. */
  readonly items = signal<Item[] | undefined>(undefined);
  readonly isComplete = signal(false);

  constructor(
    private readonly who: string,
    private readonly section: MediaSection,
  ) {}

  readonly extend = coalesced(async () => {
    const before = this.items.value?.at(-1)?.message.row;
    if (before === undefined || this.isComplete.value) return;
    const page = await this.read(before);
    if (before !== this.items.value?.at(-1)?.message.row) return;
    // A page of long texts is cut short, so only an empty one proves the end.
    this.isComplete.value = page.length === 0;
    this.items.value = [...this.items.value, ...page];
  });

  readonly reloadNewest = coalesced(async () => {
    const page = await this.read(undefined);
    const [known, oldest] = [this.items.value ?? [], page.at(-1)?.message.row ?? 0];
    // Without an overlap, there may be a gap between the page and the known items.
    const isJoined = page.length > 0 && (known[0]?.message.row ?? 0) >= oldest;
    const items = [...page, ...(isJoined ? known.filter(({ message }) => message.row < oldest) : [])];
    if (!isJoined) this.isComplete.value = page.length === 0;
    if (JSON.stringify(page) !== JSON.stringify(known.slice(0, page.length)) || items.length !== this.items.value?.length) this.items.value = items;
  });

  /** Events reach the items below the newest page. */
  apply(event: NodeEvent): void {
    const changed = "item" in event ? event.item : undefined;
    const id = changed?.message.message_id ?? (event.event.endsWith("_deleted") && "message_id" in event && event.message_id);
    const isIt = (item: Item): boolean => item.message.message_id === id;
    if (this.items.value?.some(isIt)) this.items.value = this.items.value.flatMap((item) => (!isIt(item) ? [item] : changed && hasContent(changed) ? [changed] : []));
    void this.reloadNewest();
  }

  private async read(before: number | undefined): Promise<Item[]> {
    return (await call("media", { with: this.who, section: this.section, before, limit: PAGE })).items;
  }
}

export function useGallery(who: string, section: MediaSection): Gallery {
  const gallery = useMemo(() => new Gallery(who, section), [who, section]);
  useEffect(() => {
    void gallery.reloadNewest();
    return onEvent((event) => gallery.apply(event));
  }, [gallery]);
  return gallery;
}
