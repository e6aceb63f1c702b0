// The node's state as the screens show it. Every event refreshes it.

import { batch, computed, signal } from "@preact/signals";
import { call, coalesced, onEvent } from "./node";
import type { Contact, ContactRequest, Conversation, Neighbour, Status, StoreState } from "./protocol";

export const status = signal<Status | undefined>(undefined);
export const contacts = signal<Contact[]>([]);
export const conversations = signal(new Map<string, Conversation>());
export const requests = signal<ContactRequest[]>([]);
export const nearby = signal<Neighbour[]>([]);
/** The kind of each contact's problem, by identity. */
export const problems = signal(new Map<string, string>());
/** True if the nearby list may lack people. */
export const isCrowded = signal(false);
/** `none` if no gateway serves this page. */
export const gateway = signal<"none" | "connecting" | "up" | "down" | "refused" | "outdated" | "full">("none");
/** The identity of the gateway's owner. */
export const host = signal<string | null>(null);
export const store = signal<StoreState>("works");
export const hasPassphrase = signal(false);
export const isOnline = computed(() => gateway.value === "up" || !!status.value?.relays.some(({ state }) => state === "up"));

export function contactOf(identity: string): Contact | undefined {
  return contacts.value.find((contact) => contact.identity === identity);
}

export const refresh = coalesced(async () => {
  const all = await Promise.all([call("status"), call("contacts"), call("conversations"), call("requests"), call("nearby"), call("problems"), call("routes")]);
  batch(() => {
    status.value = { relays: [], ...all[0] };
    contacts.value = all[1].contacts;
    conversations.value = new Map(all[2].conversations.map((line) => [line.identity, line]));
    requests.value = all[3].requests;
    nearby.value = all[4].people;
    problems.value = new Map(all[5].problems.map(({ identity, kind }) => [identity, kind]));
    isCrowded.value = all[6].nearby_incomplete;
  });
});

/** Lists can lag by this much, so that a burst of events does not delay the messages in it. */
const REFRESH_DELAY_MS = 60;
let timer: number | undefined;

onEvent((event) => {
  if (event.event === "gateway") {
    gateway.value = event.state;
    host.value = event.host ?? host.value;
  } else if (event.event === "store") {
    store.value = event.state;
    // The engine has restarted without its connections.
    if (gateway.value === "up") gateway.value = "connecting";
  }
  if (!status.value || event.event === "halted" || event.event === "views_changed") return;
  timer ??= setTimeout(() => {
    timer = undefined;
    void refresh();
  }, REFRESH_DELAY_MS);
});
