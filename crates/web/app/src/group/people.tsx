// Lists of people: one that is shortened, and one to choose from.

import { type Signal, useSignal } from "@preact/signals";
import { X } from "lucide";
import type { JSX } from "preact";
import { words } from "../chat/view";
import { t } from "../i18n";
import { Icon } from "../ui/icon";
import type { MemberLine, Text } from "../views";
import { Identity, Name, Portrait, isLookAlike } from "./face";

/** Returns the first people and every look-alike, and the function that shows the others, if there are any. */
export function useShortList(people: MemberLine[], length: number): [MemberLine[], (() => void) | undefined] {
  const showsAll = useSignal(false);
  const short = people.filter((person, at) => at < length || isLookAlike(person));
  // The button would take as much room as one more person.
  return showsAll.value || people.length - short.length < 2 ? [people, undefined] : [short, () => void (showsAll.value = true)];
}

export function matches(name: string, query: string): boolean {
  return name.toLocaleLowerCase().includes(query.trim().toLocaleLowerCase());
}

function isRole({ id }: Text): boolean {
  return id.includes("-role-");
}

/** The content of a member's row: problems below the name, and the role at the end. */
export function MemberSummary({ member }: { member: MemberLine }): JSX.Element {
  return (
    <>
      <Identity person={member}>{member.labels.filter((label) => !isRole(label)).map((label) => <small key={label.id}>{words(label)}</small>)}</Identity>
      <small class="end">{member.labels.filter(isRole).map(words)}</small>
    </>
  );
}

/** `chosen` holds identities. */
export function PeoplePicker({ people, chosen }: { people: MemberLine[]; chosen: Signal<string[]> }): JSX.Element {
  const query = useSignal("");
  const found = people.filter(({ name }) => matches(name, query.value));
  const toggle = ({ identity }: MemberLine): void => {
    chosen.value = chosen.value.includes(identity) ? chosen.value.filter((other) => other !== identity) : [...chosen.value, identity];
    query.value = "";
  };
  const takeFirst = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" || event.isComposing || !query.value) return;
    event.preventDefault();
    if (found[0]) toggle(found[0]);
  };
  return (
    <>
      <div class="chips">
        {chosen.value.flatMap((identity) => people.filter((person) => person.identity === identity)).map((person) => (
          <button key={person.identity} type="button" onClick={() => toggle(person)}>
            <Portrait person={person} size="tiny" />
            <Name person={person} />
            <Icon shape={X} label={t("people-remove-go", { name: person.name })} />
          </button>
        ))}
        <input type="search" dir={query.value ? "auto" : undefined} aria-label={t("view-group-add-people")} placeholder={t("view-group-add-people")} value={query.value} onInput={(event) => (query.value = event.currentTarget.value)} onKeyDown={takeFirst} />
      </div>
      <div class="people">
        {found.map((person) => (
          <label key={person.identity} class="option">
            <Identity person={person} />
            <input type="checkbox" class="tick" checked={chosen.value.includes(person.identity)} onChange={() => toggle(person)} />
          </label>
        ))}
      </div>
    </>
  );
}
