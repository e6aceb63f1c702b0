// The menu of a group's chat.

import { Eraser, type IconNode, LogOut, MessageCircle, Trash2, Users } from "lucide";
import type { JSX } from "preact";
import { discardUnsent } from "../chat/outbox";
import { words } from "../chat/view";
import { t } from "../i18n";
import { back, go } from "../navigation";
import { call } from "../node";
import type { Group } from "../protocol";
import { ListOptions, clearChat, erasureDetails, erasureLines } from "../screens/contact";
import { FindOptions } from "../screens/media";
import { selectorOf } from "../state";
import { Option } from "../ui/layout";
import { closeSheet, confirm, openSheet } from "../ui/overlays";
import { OfferOptions, takeOffer } from "./offers";

export function showGroupMenu(group: Group): void {
  openSheet(t("web-more"), <Menu group={group} />);
}

function Menu({ group }: { group: Group }): JSX.Element {
  const who = group.identity;
  return (
    <>
      <Option shape={Users} label={t("view-group-details")} onClick={() => go({ screen: "contact", who })} />
      <FindOptions who={who} />
      <ListOptions who={who} />
      <hr />
      <Option shape={Eraser} label={t("chat-clear-menu")} onClick={() => clearChat(group)} />
      <Option shape={Trash2} label={t("chat-delete-menu")} onClick={() => confirmDeletion(group)} />
      <OfferOptions group={who} offers={group.offers?.filter(({ action }) => action === "leave" || action === "hand_over_and_leave")} />
      <button type="button" class="button wide" onClick={closeSheet}>{t("close")}</button>
    </>
  );
}

/** What becomes of the membership, by the engine's sentence. */
const MEMBERSHIP: Record<string, [IconNode, string]> = {
  "view-group-delete-member": [MessageCircle, "chat-stays-member"],
  "view-group-delete-ended": [LogOut, "chat-group-forgotten"],
};

function confirmDeletion(group: Group): void {
  const { identity: who, name, deletion, offers = [] } = group;
  const erase = async (): Promise<void> => {
    discardUnsent(selectorOf(who));
    await call("delete_conversation", { who });
    back();
  };
  const choices: Record<string, () => Promise<unknown>> = { [t("chat-delete-chat-go")]: erase };
  for (const offer of offers) {
    if (offer.action === "leave") choices[t("view-group-delete-and-leave")] = () => call("group_change", { group: who, action: "leave" }).then(erase);
    if (offer.action === "hand_over_and_leave") choices[words(offer.label)] = async () => takeOffer(who, offer);
  }
  const [shape, id] = MEMBERSHIP[deletion?.id ?? ""] ?? [MessageCircle, deletion?.id];
  // The last member has not left, although the group ends too.
  const membership: [IconNode, string][] = id && (shape !== LogOut || group.role === "out") ? [[shape, t(id)]] : [];
  confirm(t("chat-delete-chat-title", { name }), [...erasureLines(group), ...membership], choices, erasureDetails(group));
}
