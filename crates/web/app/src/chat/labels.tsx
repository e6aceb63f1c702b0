// The words and icons for messages and their states.

import { Check, CheckCheck, CircleAlert, Clock, Cloud, type IconNode, Users } from "lucide";
import type { JSX } from "preact";
import { t } from "../i18n";
import type { Attachment, Contact, Item } from "../protocol";
import { chats } from "../state";
import { Icon } from "../ui/icon";
import type { DeliveryIcon, GroupAction, MessageAction } from "../views";
import { words } from "./view";

const ICONS: Partial<Record<DeliveryIcon, IconNode>> = { carried: Users, sent: Check, at_relay: Cloud, delivered: CheckCheck, read: CheckCheck, failed: CircleAlert };
/** In the order of a delivery's progress. */
const PROGRESS = ["failed", "waiting", "carried", "sent", "at_relay", "delivered", "read"];
const OBSTACLES: Record<string, string> = { old_version: "view-needs-update", not_accepted: "view-needs-accept" };

export function actionLabel(action: GroupAction, name = ""): string {
  return words({ id: `view-group-action-${action.replace("_", "-")}`, args: { name } });
}

export function permits({ view }: Item, wanted: MessageAction): boolean {
  return view.actions.some(({ action, disabled, until = Infinity }) => action === wanted && !disabled && Date.now() < until);
}

/** An album is only as far as its slowest picture. */
export function slowestOf(items: Item[]): Item {
  const progress = ({ view: { delivery } }: Item): number => (delivery ? delivery.confirmed * PROGRESS.length + PROGRESS.indexOf(delivery.icon) : 0);
  return items.reduce((one, other) => (progress(other) < progress(one) ? other : one));
}

export function StateIcon({ item: { view: { delivery } } }: { item: Item }): JSX.Element | null {
  if (!delivery) return null;
  return <Icon shape={ICONS[delivery.icon] ?? Clock} class={delivery.icon === "read" ? "accent bold" : ""} label={words(delivery.label)} />;
}

/** Returns a file's name, or its kind if its name is generated. */
export function title({ kind, name }: Attachment): string {
  return kind === "picture" ? t("files-picture") : kind === "voice" ? t("files-voice") : name;
}

/** Returns one line that stands for a message. */
export function summary({ kind, message: { name, text: typed }, file, view }: Item): string {
  const text = view.spans?.map((span) => (span.card ? words(span.card.summary) : span.text)).join("") ?? typed;
  if (view.placeholder) return words(view.placeholder);
  if (kind === "request") return text || t(view.author.is_me ? "talk-asked-them" : "talk-asked-me", { name });
  if (file) return text || title(file);
  return text ?? "";
}

/** Returns why the timer cannot be set, if it cannot. */
export function whyNoActions({ identity, name }: Contact): string | undefined {
  const support = chats.value.get(identity)?.conversation.actions ?? "";
  return support === "available" ? undefined : t(OBSTACLES[support] ?? "view-needs-contact", { name });
}
