// The sheet of one member.

import { User } from "lucide";
import type { JSX } from "preact";
import { words } from "../chat/view";
import { t } from "../i18n";
import { go } from "../navigation";
import { chats, groups } from "../state";
import { Option, Warning } from "../ui/layout";
import { closeSheet, openSheet } from "../ui/overlays";
import { Name, type Person, Portrait } from "./face";
import { OfferOptions, isDestructive } from "./offers";

export function showMember(group: string, person: Person): void {
  openSheet(person.name, <MemberSheet group={group} known={person} />);
}

/** An author who has left is found too, so that a spammer cannot escape by leaving. */
function MemberSheet({ group, known }: { group: string; known: Person }): JSX.Element {
  const line = groups.value.get(group);
  const member = [...(line?.members ?? []), ...(line?.former ?? [])].find(({ identity }) => identity === known.identity);
  const person = member ?? known;
  const [who, warning, offers] = [person.identity, person.face?.warning, member?.offers ?? []];
  const facts = [...(member?.labels ?? []), ...(member?.origin ? [member.origin] : [])];
  const destructive = offers.filter(isDestructive);
  return (
    <div class="member">
      {/* It takes the focus, so that no action has it when the sheet opens. */}
      <button type="button" class="handle" aria-label={t("close")} onClick={closeSheet} />
      <div class="hero">
        <Portrait person={person} size="large" />
        <h2><Name person={person} /></h2>
        <small>{facts.map(words).join(" · ")}</small>
      </div>
      {warning && <Warning severity="warning"><p>{words(warning)}</p><p>{t("view-group-any-name")}</p></Warning>}
      <OfferOptions group={group} offers={offers.filter(({ action }) => action === "message")} who={who} />
      {chats.value.get(who)?.contact && <Option shape={User} label={t("view-group-view-contact")} onClick={() => go({ screen: "contact", who })} />}
      <OfferOptions group={group} offers={offers.filter((offer) => offer.action !== "message" && !isDestructive(offer))} who={who} />
      {destructive.length > 0 && <hr />}
      <OfferOptions group={group} offers={destructive} who={who} />
    </div>
  );
}
