// The parts of the JSON protocol (docs/json.md) that the page uses, and the requests and events
// that only its worker has.

import type { ChatSummary, ChatView, Draft, EmojiCompletion, FileCategory, FileType, GroupAction, GroupLinkLine, GroupRole, JoinLine, MediaSection, MemberLine, MessageView, ProtectionLine, ReaderLine, Text } from "./views";

export interface Pool {
  wrappers: number;
  bytes: number;
  neighbours: number;
}

export interface Failure {
  kind: string;
  message: string;
}

export interface Contact {
  identity: string;
  name: string;
  standing: string;
  verified: boolean;
  has_card: boolean;
  relays: number;
  linked: boolean;
  unread: number;
  missing: number;
}

export interface Message {
  row: number;
  message_id: string;
  identity: string;
  name: string;
  text?: string | null;
  sent_at: number;
  stored_at: number;
  read?: boolean | null;
}

export interface Attachment {
  name: string;
  size: number;
  kind: string;
  category: FileCategory;
  album?: string;
  width?: number;
  height?: number;
  duration_ms?: number;
  has_preview?: boolean;
  large_preview?: boolean;
  state: string;
  done: number;
  stored_bytes: number;
  readable: boolean;
}

export interface Item {
  message: Message;
  kind: string;
  reply_to?: { message_id: string; text?: string | null; plain_text?: string; file_name?: string | null; file?: Attachment } | null;
  edited?: boolean;
  timer_s?: number | null;
  view: MessageView;
  readers?: ReaderLine[];
  protection?: ProtectionLine;
  file?: Attachment | null;
}

export interface Conversation {
  identity: string;
  name: string;
  last?: Item | null;
  final_item?: Item | null;
  pinned: boolean;
  archived: boolean;
  deleted: boolean;
  timer_s: number;
  actions: string;
  web?: boolean;
}

export interface Group {
  identity: string;
  name: string;
  role: GroupRole;
  announcements: boolean;
  can_write: boolean;
  actions: GroupAction[];
  members: MemberLine[];
  link?: GroupLinkLine;
  link_actions: GroupAction[];
  requests: MemberLine[];
  unread: number;
  conversation: Conversation;
}

export interface ContactRequest {
  identity: string;
  own_name: string;
  text: string;
}

export interface Neighbour {
  identity: string;
  own_name?: string | null;
  contact?: string | null;
  wants_contact: boolean;
}

export interface Status {
  version: string;
  name: string;
  identity: string;
  visibility: string;
  elsewhere?: string | null;
  relays: Relay[];
}

export interface Relay {
  url: string;
  state: string;
  reason?: string | null;
  adopted?: boolean;
}

export interface PushRelay {
  url: string;
  state: "waiting" | "accepted" | "sent" | "unsupported" | "forbidden" | "gone" | "failed";
}

export interface PushState {
  endpoint: string;
  language: string;
  requests: boolean;
  /** True if a relay or a mailbox that the user has given up may still have the subscription. */
  is_exposed: boolean;
  relays: PushRelay[];
}

export interface Step {
  label: Text;
  at?: number | null;
}

export interface RecoverySheet {
  code: string;
  address: string;
}

export interface Invite {
  address: string;
  relays?: string[];
}

export interface Media {
  kind: string;
  remove_location?: boolean;
  media_type: string;
  width?: number;
  height?: number;
  preview?: string;
  large_preview?: string;
  duration_ms?: number;
  album?: string;
  timer_s?: number;
}

/** A JPEG quality in per cent, or `null` for PNG. */
export type Quality = number | null;

export interface PreviewPlan {
  bytes_max: number;
  attempts: [side: number, quality: Quality][];
}

type Who = { who: string };
type Target = { message_id: string };
type Done = unknown;
export type ProfileState = "Empty" | "Unprotected" | "Protected";

/** The requests that the worker answers itself, each with its arguments and its result. */
export interface WorkerRequests {
  open: [{ takeOver: boolean }, ProfileState];
  gateway: [{ url: string; secret: string }, Done];
  create: [{ name: string }, Done];
  unlock: [{ passphrase: string }, Done];
  set_passphrase: [{ passphrase: string }, Done];
  back_up: [{ passphrase: string }, { content: Blob; lost: string }];
  better_passphrase: [{ typed: string }, string | undefined];
  file_bytes_max: [object, number];
  picture_side: [{ width: number; height: number }, number];
  plan_picture: [{ type: string; isOpaque: boolean }, { name: string; quality: Quality; small: PreviewPlan; large: PreviewPlan }];
  is_photo: [{ pngBytes: number; jpegBytes: number }, boolean];
  /** A part is bytes or the path of a file. A folder that is too large has none. */
  pack_folder: [{ files: Map<string, Blob>; withHidden: boolean }, { hidden: string | null; parts?: (number[] | string)[] } | null];
  lost_files: [object, string];
  restore: [{ file: Blob; passphrase: string; withoutTor: boolean; send?: string[] }, ProfileState];
  erase: [object, Done];
  is_empty: [object, boolean];
  /** Starts the engine again, which then publishes a changed recovery code. */
  restart: [object, Done];
  free_file: [Target, Done];
  downloads_automatically: [object, boolean];
  strip_picture: [{ file: Blob }, Blob | undefined];
  voice_format: [object, { rate: number; seconds_max: number }];
  encode_voice: [{ samples: Int16Array }, { content: Blob; waveform: Blob } | undefined];
  delivery_steps: [{ message: Message; isAccepted: boolean }, Step[]];
  export: [{ chat: object }, { text: string; copies: string[]; missing: number } | null];
  set_push: [{ setting: object | null }, Done];
  push_state: [object, PushState | null];
  test_push: [object, Done];
  has_recovery: [object, boolean];
  draft_recovery: [object, RecoverySheet];
  set_recovery: [{ code: string }, Done];
  claim_identity: [{ address: string; code: string }, Done];
  wake: [object, Done];
}

export interface Requests extends WorkerRequests {
  status: [object, Omit<Status, "relays"> & Partial<Status>];
  address: [object, Invite];
  renew_address: [object, Invite];
  relay_operators: [object, { operators: { url: string; contact?: string | null; terms?: string | null }[] }];
  contact: [Who, { contact: Contact }];
  conversation: [Who, { conversation: Conversation }];
  forward: [Target & { to: string }, Target];
  files: [{ with: string; before?: number; limit: number }, { items: Item[] }];
  all_storage: [object, { conversations: { identity: string; name: string; files: number; bytes: number }[] }];
  contacts: [object, { contacts: Contact[] }];
  conversations: [object, { conversations: Conversation[] }];
  requests: [object, { requests: ContactRequest[] }];
  nearby: [object, { people: Neighbour[] }];
  chat_list: [object, { chats: ChatSummary[] }];
  groups: [object, { groups: Group[]; requested: JoinLine[]; invitable: MemberLine[] }];
  group_link: [{ link: string }, JoinLine];
  group_join: [{ link: string }, Done];
  pin: [{ who: string; yes: boolean }, object];
  archive: [{ who: string; yes: boolean }, object];
  group_create: [{ name: string; people: string[] }, Group];
  group_change: [{ group: string; action: GroupAction; who?: string }, Done];
  group_set: [{ group: string; name?: string; announcements?: boolean }, Done];
  delete_conversation: [Who, Done];
  set_draft: [Who & { draft: Draft }, Done];
  set_muted: [Who & { yes: boolean }, Done];
  chat_view: [Who, ChatView];
  dismiss_notice: [Who & { notice: number }, Done];
  routes: [object, { nearby_incomplete: boolean; pool: Pool | null; invite_page?: string | null }];
  add: [{ address: string; name?: string; text?: string }, { contact: Contact }];
  accept: [Who, { contact: Contact }];
  decline: [Who, Done];
  block: [Who, Done];
  unblock: [Who, Done];
  remove: [Who, Done];
  rename: [Who & { name: string }, Done];
  verify: [Who & { yes: boolean }, Done];
  safety_number: [Who, { number: string }];
  set_timer: [Who & { seconds: number }, Done];
  clear_conversation: [Who, Done];
  timeline: [{ with?: string; before?: number; below?: number; limit: number; search?: string }, { items: Item[] }];
  item: [Target, { item: Item }];
  album: [Target, { items: Item[] }];
  item_at: [{ with: string; at: number }, { item: Item }];
  media: [{ with: string; section: MediaSection; before?: number; limit: number }, { items: Item[] }];
  identify_file: [{ data: string }, { file_type?: FileType }];
  avatar: [Who, { data: string }];
  set_avatar: [{ group?: string; data: string }, Done];
  complete_emoji: [{ text: string }, EmojiCompletion];
  send: [{ to: string; text: string }, Target];
  reply: [Target & { text: string }, Target];
  edit: [Target & { text: string }, Done];
  react: [Target & { emoji: string }, Done];
  cancel: [Target, Done];
  delete: [Target, Done];
  delete_for_everyone: [Target, Done];
  mark_read: [Target, Done];
  stage_file: [{ stage?: number; data: string }, { stage: number }];
  send_file: [{ to: string; stage: number; name: string; caption: string; reply_to?: string; media: Media }, Target];
  read_file: [Target & { offset: number; preview: boolean }, { data: string }];
  start_file: [Target, Done];
  pause_file: [Target, Done];
  cancel_file: [Target, Done];
  remove_file: [Target, Done];
  set_name: [{ name: string }, Done];
  visibility: [{ value: string }, Done];
  settings: [object, { read_receipts: boolean }];
  set: [{ key: string; value: boolean }, Done];
  add_relay: [{ url: string; insecure: boolean }, Done];
  remove_relay: [{ url: string }, Done];
  keep: [{ key: string; text: string }, Done];
  kept: [{ key: string }, { text?: string | null }];
}

export interface Answer {
  id: number;
  ok?: unknown;
  error?: Failure;
}

export type StoreState = "works" | "fails" | "no_room_for_files";

export type NodeEvent =
  | { event: "gateway"; state: "up" | "down" | "refused" | "outdated" | "full"; host: string | null }
  | { event: "store"; state: StoreState }
  // The worker has stopped: another tab has taken over, the storage was erased, or the engine failed.
  | { event: "halted"; error: Failure }
  | { event: "views_changed" }
  | { event: "received"; message: Message }
  | { event: "message_deleted" | "group_item_deleted"; message_id: string }
  | { event: "message_changed" | "group_item"; item: Item }
  // Any other event only causes a refresh.
  | { event: "" };
