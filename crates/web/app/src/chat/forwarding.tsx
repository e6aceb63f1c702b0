// Chooses the chats to which messages are forwarded.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { Refusal, describe } from "../errors";
import { t } from "../i18n";
import { call } from "../node";
import type { Contact, Item } from "../protocol";
import { NOTES, chats, contactOf } from "../state";
import { Form, Switch } from "../ui/layout";
import { closeSheet, openSheet, showToast } from "../ui/overlays";
import { useQuery } from "../ui/query";
import { isGone } from "./deletion";

export function forward(items: Item[], onDone?: () => void): void {
  openSheet(t("chat-forward-title", { count: items.length }), <Recipients items={items} onDone={onDone} />);
}

function writableChats(): Contact[] {
  const writable = [...chats.value.values()].filter(({ standing, can_write }) => standing === "accepted" && can_write);
  return writable.flatMap(({ identity }) => contactOf(identity) ?? []);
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
        <div class="choices">
          {all.filter(({ name }) => name.toLocaleLowerCase().includes(query.value.trim().toLocaleLowerCase())).map((chat) => (
            <Switch key={chat.identity} label={chat.name} detail={chat.identity === NOTES ? undefined : chat.identity.slice(0, 8)} isOn={chosen.value.includes(chat)} onChange={(isOn) => (chosen.value = isOn ? [...chosen.value, chat] : chosen.value.filter((other) => other !== chat))} />
          ))}
        </div>
        {names && <p class="soft">{t("chat-forward-to", { names })}</p>}
        {items.some(({ file }) => file) && <p class="soft">{t("chat-forward-unchanged")}</p>}
      </Form>
      <button type="button" class="button wide" autofocus onClick={closeSheet}>{t("cancel")}</button>
    </>
  );
}
