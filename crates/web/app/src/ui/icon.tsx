import type { IconNode } from "lucide";
import { type JSX, h } from "preact";

interface Props {
  shape: IconNode;
  /** The text for a screen reader, unless the icon is decoration. */
  label?: string;
  class?: string;
}

export function Icon({ shape, label, class: extra = "" }: Props): JSX.Element {
  return (
    <svg class={`icon ${extra}`} viewBox="0 0 24 24" role={label ? "img" : undefined} aria-label={label} aria-hidden={!label}>
      {shape.map(([tag, attributes]) => h(tag, attributes as object))}
    </svg>
  );
}

export function IconButton({ shape, label, class: extra, onClick }: Props & { label: string; onClick: () => void }): JSX.Element {
  return (
    <button type="button" class="round" aria-label={label} title={label} onClick={onClick}>
      <Icon shape={shape} class={extra} />
    </button>
  );
}
