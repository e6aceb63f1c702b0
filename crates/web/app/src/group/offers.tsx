// Draws and performs the actions that the engine offers for a group and for its members.

import { useSignal } from "@preact/signals";
import { Ban, Check, CircleOff, Crown, Eraser, type IconNode, LogOut, MessageCircle, RefreshCw, Star, StarOff, UserMinus, X } from "lucide";
import type { JSX } from "preact";
import { words } from "../chat/view";
import { t } from "../i18n";
import { go } from "../navigation";
import { call } from "../node";
import type { Group } from "../protocol";
import { groups, refresh } from "../state";
import { Option } from "../ui/layout";
import { act, closeSheet, confirm, openSheet } from "../ui/overlays";
import type { Confirmation, GroupAction, GroupOffer, MemberLine } from "../views";
import { MemberSummary, useShortList } from "./people";

const CANDIDATES_SHOWN = 3;

/** An offer that is not listed here is left out. */
const ICONS: Partial<Record<GroupAction, IconNode>> = {
  accept: Check,
  decline: X,
  approve: Check,
  reject: X,
  message: MessageCircle,
  promote: Star,
  demote: StarOff,
  handover: Crown,
  block: Ban,
  remove: UserMinus,
  purge: Eraser,
  leave: LogOut,
  hand_over_and_leave: LogOut,
  close: CircleOff,
  continue: RefreshCw,
};
const DESTRUCTIVE = new Set<GroupAction>(["decline", "block", "remove", "purge", "leave", "hand_over_and_leave", "close"]);
const AGREEING = new Set<GroupAction>(["accept", "approve"]);

export function isDestructive({ action }: GroupOffer): boolean {
  return DESTRUCTIVE.has(action);
}

async function perform(group: string, action: GroupAction, who?: string): Promise<void> {
  const successor = action === "continue" ? await call("group_continue", { group }) : void (await call("group_change", { group, action, who }));
  const chat = action === "message" ? who : successor?.identity;
  if (!chat) return;
  await refresh();
  go({ screen: "chat", who: chat });
}

/** Performs an offer, after its question if it has one. `who` is the member whose offer it is. */
export function takeOffer(group: string, { action, confirmation }: GroupOffer, who?: string): void {
  if (!confirmation) return void act(() => perform(group, action, who));
  const { title, text, button } = confirmation;
  if (action === "hand_over_and_leave") openSheet(words(title), <OwnerChoice id={group} question={confirmation} />);
  else confirm(words(title), [words(text)], { [words(button)]: () => perform(group, action, who) });
}

function OwnerChoice({ id, question: { title, text, button } }: { id: string; question: Confirmation }): JSX.Element {
  const { members = [], offers = [] } = groups.value.get(id) ?? {};
  const candidates = members.filter(({ actions }) => actions.includes("handover"));
  // The choice is fixed, so that a change of the list cannot select somebody else.
  const [chosen, [shown, showAll]] = [useSignal(candidates[0]?.identity), useShortList(candidates, CANDIDATES_SHOWN)];
  const close = offers.find(({ action }) => action === "close");
  return (
    <div class="stack">
      <h2>{words(title)}</h2>
      <p class="soft">{words(text)}</p>
      <div class="people" role="radiogroup" aria-label={words(title)}>
        {shown.map((member) => (
          <label key={member.identity} class="option">
            <MemberSummary member={member} />
            <input type="radio" class="tick" name="owner" checked={chosen.value === member.identity} onChange={() => (chosen.value = member.identity)} />
          </label>
        ))}
      </div>
      <div class="switch">
        {showAll && <button type="button" class="link" onClick={showAll}>{t("view-group-show-all")}</button>}
        {close && <button type="button" class="link bad" onClick={() => takeOffer(id, close)}>{words(close.label)}</button>}
      </div>
      <div class="pair">
        <button type="button" class="button" autofocus onClick={closeSheet}>{t("cancel")}</button>
        <button type="button" class="button danger" disabled={!shown.some(({ identity }) => identity === chosen.value)} onClick={() => act(() => perform(id, "hand_over_and_leave", chosen.value))}>{words(button)}</button>
      </div>
    </div>
  );
}

export function OfferOptions({ group, offers = [], who }: { group: string; offers?: GroupOffer[]; who?: string }): JSX.Element {
  return <>{offers.map((offer) => ICONS[offer.action] && <Option key={offer.action} shape={ICONS[offer.action]!} label={words(offer.label)} detail={offer.hint && words(offer.hint)} isDanger={isDestructive(offer)} onClick={() => takeOffer(group, offer, who)} />)}</>;
}

/** The answers to an invitation, or to the request of `applicant`. The agreeing one comes last. */
export function Answers({ group, applicant }: { group: Group; applicant?: MemberLine }): JSX.Element {
  const offers = ((applicant ?? group).offers ?? []).filter(({ action }) => ICONS[action]).toSorted((one, other) => Number(AGREEING.has(one.action)) - Number(AGREEING.has(other.action)));
  return (
    <div class={applicant ? "answers" : "pair"} role="group" aria-label={(applicant ?? group).name}>
      {offers.map((offer) => <button key={offer.action} type="button" class={`button ${AGREEING.has(offer.action) ? "primary" : ""}`} onClick={() => takeOffer(group.identity, offer, applicant?.identity)}>{words(offer.label)}</button>)}
    </div>
  );
}
