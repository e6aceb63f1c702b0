// The reactions to a message.

import type { JSX } from "preact";
import { t } from "../i18n";
import type { Item } from "../protocol";

export function Reactions({ item: { view: { reactions } } }: { item: Item }): JSX.Element | null {
  if (reactions.length === 0) return null;
  return (
    <p class="reactions">
      {reactions.flatMap(({ authors, emoji }) => authors.map(({ identity, name, is_me }) => (
        <bdi key={identity} role="img" aria-label={t(is_me ? "chat-reacted-you" : "chat-reacted", { name, emoji })}>{emoji}</bdi>
      )))}
    </p>
  );
}
