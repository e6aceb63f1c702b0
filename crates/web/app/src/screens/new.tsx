// The start of anything new: a contact, a group, or a chat with a contact.

import { useSignal } from "@preact/signals";
import { type IconNode, Search, UserPlus, Users } from "lucide";
import type { JSX } from "preact";
import { INVITE, LINK_CODE } from "../fragment";
import { Identity } from "../group/face";
import { matches } from "../group/people";
import { t } from "../i18n";
import { replace } from "../navigation";
import { contacts } from "../state";
import { Icon } from "../ui/icon";
import { Screen } from "../ui/layout";
import { showInvite } from "./invitation";

function Entry({ shape, label, detail, onClick }: { shape: IconNode; label: string; detail: string; onClick: () => void }): JSX.Element {
  return (
    <button type="button" class="option" onClick={onClick}>
      <span class="disc"><Icon shape={shape} /></span>
      <span><strong>{label}</strong><small>{detail}</small></span>
    </button>
  );
}

/** Each choice replaces this screen, so that going back leads to the chats. */
export function New(): JSX.Element {
  const query = useSignal("");
  const found = contacts.value.filter(({ name, standing }) => standing === "accepted" && matches(name, query.value)).toSorted((one, other) => one.name.localeCompare(other.name));
  const onInput = (input: HTMLInputElement): void => {
    if (INVITE.test(input.value) || LINK_CODE.test(input.value)) {
      showInvite(input.value);
      input.value = "";
    }
    query.value = input.value;
  };
  return (
    <Screen title={t("web-new")}>
      <label class="search">
        <Icon shape={Search} />
        <input type="search" dir={query.value ? "auto" : undefined} aria-label={t("web-new-search")} placeholder={t("web-new-search")} value={query.value} onInput={(event) => onInput(event.currentTarget)} />
      </label>
      <div class="entries">
        <Entry shape={UserPlus} label={t("side-add")} detail={t("web-new-contact")} onClick={() => replace({ screen: "add" })} />
        <Entry shape={Users} label={t("view-group-new")} detail={t("view-group-new-hint")} onClick={() => replace({ screen: "new_group" })} />
      </div>
      <section class="people">
        {found.length > 0 && <h2 class="section">{t("web-contacts")}</h2>}
        {found.map((contact) => <button key={contact.identity} type="button" class="option" onClick={() => replace({ screen: "chat", who: contact.identity })}><Identity person={contact} /></button>)}
      </section>
    </Screen>
  );
}
