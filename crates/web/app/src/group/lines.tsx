// The lines between a group's messages: changes, folded arrivals, and gaps.

import { CircleDashed, type IconNode, Info, KeyRound, Star, Timer, UserMinus, UserPlus, Users } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { words } from "../chat/view";
import { t } from "../i18n";
import type { Item } from "../protocol";
import { Icon } from "../ui/icon";
import type { LineTopic, Text } from "../views";

const ICONS: Record<LineTopic, IconNode> = { joined: Users, invited: UserPlus, left: UserMinus, role: Star, key: KeyRound, timer: Timer, gap: CircleDashed, other: Info };

export function LineContent({ topic, children }: { topic?: LineTopic; children: ComponentChildren }): JSX.Element {
  return <>{topic && <Icon shape={ICONS[topic]} />}{children}</>;
}

/** The words are those of `LineView::fold` in crates/api. */
export function FoldedLines({ items, onShow }: { items: Item[]; onShow: () => void }): JSX.Element {
  const namesOf = (topic: LineTopic): string[] => items.flatMap(({ view: { line } }) => (line?.topic === topic ? [line.folds!] : []));
  const topic = namesOf("joined").length > 0 ? "joined" : "invited";
  const [name = "", ...others] = namesOf(topic);
  return (
    <LineContent topic={topic}>
      {t(topic === "joined" ? "view-group-fold-joined" : "view-group-fold-invited", { name, count: others.length })} · <button type="button" class="link" onClick={onShow}>{t("view-group-fold-show")}</button>
    </LineContent>
  );
}

export function Gap({ text }: { text: Text }): JSX.Element {
  return <li class="note gap"><span><LineContent topic="gap">{words(text)}</LineContent></span></li>;
}
