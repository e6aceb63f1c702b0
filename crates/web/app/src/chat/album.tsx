// The pictures and videos of an album, and what each of them has to say besides.

import { CircleAlert } from "lucide";
import type { JSX } from "preact";
import { t } from "../i18n";
import type { Item } from "../protocol";
import { Icon } from "../ui/icon";
import { stateText } from "./attachment";
import { title } from "./labels";
import { Reactions } from "./reactions";
import { select, selection } from "./selection";
import { Text } from "./text";
import { Thumbnail } from "./thumbnail";
import { words } from "./view";
import { openFile } from "./viewer";

interface Props {
  tiles: Item[];
  /** Opens the actions of one picture. */
  onMore: (item: Item) => void;
}

function failure({ view: { delivery } }: Item): string | undefined {
  return delivery?.icon === "failed" ? words(delivery.label) : undefined;
}

function Tile({ tiles, at, onMore }: Props & { at: number }): JSX.Element {
  const item = tiles[at]!;
  const columns = tiles.length > 4 ? 3 : 2;
  // The first row takes the remainder, so that no row has a hole.
  const inRow = at < tiles.length % columns ? tiles.length % columns : columns;
  const [id, label] = [item.message.message_id, t("files-tile", { file: title(item.file!), number: at + 1, count: tiles.length })];
  const isSelected = selection.value.includes(id);
  return (
    <div data-span={6 / inRow}>
      <button type="button" aria-label={label} inert={selection.value.length > 0} onClick={() => openFile(item, onMore)} onContextMenu={(event) => (event.preventDefault(), onMore(item))}>
        <Thumbnail id={id} file={item.file!} isSharp={inRow === 1} />
      </button>
      {failure(item) && <span class="length failed"><Icon shape={CircleAlert} label={failure(item)} /></span>}
      {/* A reaction to the album goes to its first picture, and stands below the bubble. */}
      {at > 0 && <Reactions item={item} />}
      {selection.value.length > 0 && <label><input type="checkbox" class="tick" aria-label={`${t("chat-select")}: ${label}`} checked={isSelected} onChange={() => select([item], !isSelected)} /></label>}
    </div>
  );
}

export function Album({ tiles, onMore }: Props): JSX.Element {
  // One figure is enough to show that the transfer moves.
  const moving = tiles.find(({ file }) => file!.state === "transferring");
  const states = new Set(tiles.flatMap((item) => (item.file!.state === "transferring" && item !== moving ? [] : (stateText(item, item.file!) ?? []))));
  return (
    <div class="attachment">
      <div class="album">{tiles.map((item, at) => <Tile key={item.message.message_id} tiles={tiles} at={at} onMore={onMore} />)}</div>
      {[...states].map((state) => <small key={state}>{state}</small>)}
    </div>
  );
}

/** The first picture's caption is the album's. Any other stands beside its picture. */
export function Captions({ tiles: [first, ...others] }: { tiles: Item[] }): JSX.Element {
  return (
    <>
      {first!.message.text && <Text item={first!} />}
      {others.map((item) => item.message.text && (
        <div key={item.message.message_id} class="caption">
          <Thumbnail id={item.message.message_id} file={item.file!} />
          <Text item={item} />
        </div>
      ))}
    </>
  );
}
