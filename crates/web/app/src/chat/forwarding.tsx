// Chooses the chats to which messages are forwarded.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { Refusal, describe } from "../errors";
import { t } from "../i18n";
import { call } from "../node";
import type { Contact, Item } from "../protocol";
import { NOTES, chats, contactOf, groups } from "../state";
import { Avatar } from "../ui/avatar";
import { Form } from "../ui/layout";
import { closeSheet, openSheet, showToast } from "../ui/overlays";
import { useQuery } from "../ui/query";
import { isGone } from "./deletion";

const COLLATOR = new Intl.Collator("en", { sensitivity: "base", ignorePunctuation: true });

export function forward(items: Item[], onDone?: () => void): void {
  openSheet(t("chat-forward-title", { count: items.length }), <Recipients items={items} onDone={onDone} />);
}

function writableChats(): Contact[] {
  const writable = [...chats.value.values()].filter(({ standing, can_write }) => standing === "accepted" && can_write);
  return writable.flatMap(({ identity }) => contactOf(identity) ?? []);
}

/** A group is marked as one. Digits are added where that still leaves two chats that read alike. */
function distinction(chat: Contact, all: Contact[]): string {
  const group = groups.value.get(chat.identity);
  const isAlike = (other: Contact): boolean => other !== chat && groups.value.has(other.identity) === !!group && COLLATOR.compare(other.name, chat.name) === 0;
  const digits = chat.identity !== NOTES && all.some(isAlike) && `\u2066${chat.identity.slice(0, 4)} ${chat.identity.slice(4, 8)}\u2069`;
  return [group && t("view-group-members", { count: group.members.filter(({ role }) => role !== "invited").length }), digits].filter(Boolean).join(" · ");
}

async function remaining(items: Item[]): Promise<Item[]> {
  const gone = await Promise.all(items.map(({ message }) => isGone(message.message_id)));
  return items.filter((_, at) => !gone[at]);
}

/** A message that is deleted or disappears meanwhile leaves the count, and does not stop the others. */
function Recipients({ items: selected, onDone }: { items: Item[]; onDone?: () => void }): JSX.Element {
  // The order is fixed, so that a new message cannot move another chat under the user's finger.
  const [all, chosen, query] = [useSignal(writableChats()).value, useSignal<Contact[]>([]), useSignal("")];
  const items = useQuery(() => remaining(selected)) ?? selected;
  const sent = useRef(new Set<string>());
  const names = chosen.value.map(({ name }) => name).join(", ");
  const send = async (): Promise<void> => {
    if (chosen.value.length === 0) throw new Refusal(t("chat-forward-nobody"));
    for (const { identity: to, name } of chosen.value) {
      // Another attempt after a failure repeats nothing.
      for (const message_id of items.map(({ message }) => message.message_id).filter((id) => !sent.current.has(to + id))) {
        await call("forward", { message_id, to }).then(() => sent.current.add(to + message_id)).catch(async (error: unknown) => (await isGone(message_id)) || Promise.reject(new Refusal(`\u2068${name}\u2069: ${describe(error)}`)));
      }
    }
    closeSheet();
    showToast(t(sent.current.size > 0 ? "chat-forwarded" : "error-no-message", { names }));
    onDone?.();
  };
  return (
    <>
      <Form submit={t("chat-forward-go")} onSubmit={send}>
        <h2>{t("chat-forward-title", { count: items.length })}</h2>
        <label class="field">
          {t("chat-forward-search")}
          <input type="search" dir="auto" value={query.value} onInput={(event) => (query.value = event.currentTarget.value)} />
        </label>
        <div class="choices people">
          {all.filter(({ name }) => name.toLocaleLowerCase().includes(query.value.trim().toLocaleLowerCase())).map((chat) => (
            <label key={chat.identity} class="option">
              <Avatar identity={chat.identity} name={chat.name} size="small" />
              <span class="lines">
                <bdi>{chat.name}</bdi>
                <small>{distinction(chat, all)}</small>
              </span>
              <input type="checkbox" class="tick" checked={chosen.value.includes(chat)} onChange={({ currentTarget: { checked } }) => (chosen.value = checked ? [...chosen.value, chat] : chosen.value.filter((other) => other !== chat))} />
            </label>
          ))}
        </div>
        {names && <p class="soft">{t("chat-forward-to", { names })}</p>}
        {items.some(({ file }) => file) && <p class="soft">{t("chat-forward-unchanged")}</p>}
      </Form>
      <button type="button" class="button wide" autofocus onClick={closeSheet}>{t("cancel")}</button>
    </>
  );
}
