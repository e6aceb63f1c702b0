// The node's state as the screens show it. Every event refreshes it.

import { batch, computed, signal } from "@preact/signals";
import { coalesced } from "./coalesced";
import { t } from "./i18n";
import { replace, route } from "./navigation";
import { call, onEvent } from "./node";
import type { Contact, ContactRequest, Errands, Group, Move, Neighbour, Pool, PushState, Status, StoreState } from "./protocol";
import type { ChatSummary, DevicesView, Face, GroupRelay, JoinLine, MemberLine, RelayOperator } from "./views";

/** The identity of "Note to self". */
export const NOTES = "0".repeat(64);

export const status = signal<Status | undefined>(undefined);
/** By id. */
export const groups = signal(new Map<string, Group>());
export const joinRequests = signal<JoinLine[]>([]);
export const invitable = signal<MemberLine[]>([]);
export const requests = signal<ContactRequest[]>([]);
/** The names and marks of the people who ask or are nearby, by identity. */
export const strangers = signal<Record<string, Face>>({});
export const nearby = signal<Neighbour[]>([]);
/** In the order of the list, by identity. */
export const chats = signal(new Map<string, ChatSummary>());
export const contacts = computed(() => [...chats.value.values()].flatMap(({ contact }) => contact ?? []));
/** True if the nearby list may lack people. */
export const isCrowded = signal(false);
/** What is carried for everyone, if that is switched on. */
export const pool = signal<Pool | null>(null);
/** The state of sending through neighbours, if that is switched on. */
export const errands = signal<Errands | null>(null);
/** `none` if no gateway serves this page. */
export const gateway = signal<"none" | "connecting" | "up" | "down" | "refused" | "outdated" | "full">("none");
/** The identity of the gateway's owner. */
export const host = signal<string | null>(null);
export const store = signal<StoreState>("works");
/** True once the browser has promised not to evict the storage. */
export const isPersistent = signal(false);
/** Null while notifications are off. */
export const push = signal<PushState | null>(null);
export const operators = signal<RelayOperator[]>([]);
/** The relays from links, which serve only their groups. */
export const groupRelays = signal<GroupRelay[]>([]);
export const devices = signal<DevicesView | undefined>(undefined);
export const role = computed(() => devices.value?.role ?? "main");

/** Returns the id of the text that says where a deletion applies. `alone` is for one device. */
export function deletionText(alone: string): string {
  return devices.value?.devices.some((device) => !device.is_this) ? "devices-deletes-on-all" : alone;
}

export const move = signal<Move | null>(null);
export const hasPassphrase = signal(false);
export const isOnline = computed(() => gateway.value === "up" || !!status.value?.relays.some(({ state }) => state === "up") || groupRelays.value.some(({ relay }) => relay.state === "up"));

export function nameOf({ identity, conversation }: ChatSummary): string {
  return identity === NOTES ? t("chat-note-to-self") : conversation.name;
}

/** Returns the other party of any chat, in the shape of a contact. */
export function contactOf(identity: string): Contact | undefined {
  const chat = chats.value.get(identity);
  return chat && (chat.contact ?? { identity, name: nameOf(chat), unread: chat.unread, standing: "accepted", verified: false, has_card: false, relays: 0, linked: false, missing: 0 });
}

/** Selects a chat by its id, which outlasts a change of the contact's key. */
export function selectorOf(identity: string): string {
  return identity === NOTES ? "@self" : `@chat:${chats.value.get(identity)?.id}`;
}

export const refresh: () => Promise<void> = coalesced(async () => {
  const [ownStatus, list, asking, around, routes, memberships, pushState, relays, { faces }, ownDevices] = await Promise.all([call("status"), call("chat_list"), call("requests"), call("nearby"), call("routes"), call("groups"), call("push_state"), call("relay_operators"), call("strangers"), call("devices")]);
  batch(() => {
    status.value = { relays: [], ...ownStatus };
    groups.value = new Map(memberships.groups.map((group) => [group.identity, group]));
    joinRequests.value = memberships.requested;
    invitable.value = memberships.invitable;
    requests.value = asking.requests;
    strangers.value = faces;
    nearby.value = around.people;
    // A chat keeps its id when the contact's key changes.
    const shown = route.value;
    const open = "who" in shown && list.chats.find(({ id }) => id && id === chats.value.get(shown.who)?.id);
    if (open && open.identity !== shown.who) replace({ ...shown, who: open.identity });
    chats.value = new Map(list.chats.map((chat) => [chat.identity, chat]));
    isCrowded.value = routes.nearby_incomplete;
    pool.value = routes.pool;
    errands.value = routes.errands ?? null;
    groupRelays.value = routes.group_relays ?? [];
    operators.value = relays.operators;
    push.value = pushState;
    devices.value = ownDevices;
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
  if (!status.value || event.event === "halted") return;
  timer ??= setTimeout(() => {
    timer = undefined;
    void refresh();
  }, REFRESH_DELAY_MS);
});
