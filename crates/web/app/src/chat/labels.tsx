// The words and icons for messages and their states.

import { Ban, Check, CheckCheck, CircleAlert, Clock, Cloud, type IconNode, Users } from "lucide";
import type { JSX } from "preact";
import { formatDuration, t } from "../i18n";
import type { Contact, Item } from "../protocol";
import { conversations } from "../state";
import { Icon } from "../ui/icon";

const STATES: Record<string, [IconNode, string]> = {
  handed: [Users, "talk-with-people"],
  "at relay": [Cloud, "talk-at-relay"],
  delivered: [CheckCheck, "talk-on-device"],
  read: [CheckCheck, "talk-read"],
  "not confirmed": [CircleAlert, "talk-no-word"],
  cancelled: [Ban, "talk-stopped"],
};
const OBSTACLES: Record<string, string> = { old_version: "chat-needs-update", not_accepted: "chat-needs-accept" };

function stateOf({ message: { state, evidence, identity } }: Item): [IconNode, string] {
  // The recipient is not a carrier.
  if (state === "handed" && evidence?.some(({ kind, peer }) => kind === "handed" && peer === identity)) return [Check, "talk-step-reached"];
  return STATES[state ?? ""] ?? [Clock, "talk-waiting"];
}

export function stateLabel(item: Item): string {
  return t(stateOf(item)[1], { name: item.message.name, count: 1 });
}

export function StateIcon({ item }: { item: Item }): JSX.Element | null {
  const { direction, state } = item.message;
  if (direction === "in" || item.kind === "deleted") return null;
  return <Icon shape={stateOf(item)[0]} class={state === "read" ? "accent bold" : ""} label={stateLabel(item)} />;
}

/** Returns one line that stands for a message. */
export function summary({ kind, message: { direction, name, text }, timer_s, file }: Item): string {
  const isOwn = direction === "out";
  if (kind === "timer" && timer_s) return t(isOwn ? "chat-timer-you-set" : "chat-timer-set", { name, time: formatDuration(timer_s) });
  if (kind === "timer") return t(isOwn ? "chat-timer-you-unset" : "chat-timer-unset", { name });
  if (kind === "deleted") return t("chat-deleted");
  if (kind === "request") return text || t(isOwn ? "talk-asked-them" : "talk-asked-me", { name });
  if (file) return text || (file.kind === "picture" ? t("files-picture") : file.kind === "voice" ? t("files-voice") : file.name);
  return text ?? t("talk-newer-version");
}

/** Returns why reactions, edits and timers are not available, if they are not. */
export function whyNoActions({ identity, name }: Contact): string | undefined {
  const support = conversations.value.get(identity)?.actions ?? "";
  return support === "available" ? undefined : t(OBSTACLES[support] ?? "chat-needs-contact", { name });
}
