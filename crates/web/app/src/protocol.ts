// The page's names for the generated types of the JSON protocol, and the requests and events that
// only its worker has.

import type { ContactLine, EngineEvent, EngineRequests, FileMedia, MessageLine, Queued, RelayLine, Status as StatusLine, Text } from "./views";

export type {
  Address as Invite,
  ConversationLine as Conversation,
  ErrandLine as Errands,
  FileLine as Attachment,
  GroupLine as Group,
  MessageLine as Message,
  NearbyLine as Neighbour,
  PoolLine as Pool,
  RelayLine as Relay,
  RequestedLine as ContactRequest,
  TimelineItem as Item,
} from "./views";

/** The page also makes one for "Note to self" and for each group. */
export type Contact = Omit<ContactLine, "added_at">;
export type Status = StatusLine & { relays: RelayLine[] };
export type Media = Omit<FileMedia, "kind"> & { kind: string };

/** An error of the engine, or of the worker, which has more kinds. */
export interface Failure {
  kind: string;
  message: string;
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

/** The person or the group of a link. The name is unverified, and empty while it is unknown. */
export interface LinkTarget {
  identity: string;
  name: string;
  is_group?: boolean;
}

/** What another app has shared with this one. */
export interface Shared {
  text: string;
  files: File[];
}

export interface Step {
  label: Text;
  at?: number | null;
}

export interface RecoverySheet {
  code: string;
  address: string;
}

/** A JPEG quality in per cent, or `null` for PNG. */
export type Quality = number | null;

export interface PreviewPlan {
  bytes_max: number;
  attempts: [side: number, quality: Quality][];
}

/** The move of the profile to a computer. It is stored without encryption. */
export interface Move {
  /** In the first two, the profile is open but makes no connection. In `linking`, it is set aside. */
  step: "stopped" | "saved" | "linking";
  /** The start of the identity: enough to notice a wrong code, and too little to name a person. */
  owner: string;
  hadContacts: boolean;
  hadPassphrase: boolean;
  /** Null if notifications were off. */
  push: { requests: boolean } | null;
}

type Target = { message_id: string };
type Done = unknown;
export type ProfileState = "Empty" | "Unprotected" | "Protected";

/** The requests that the worker answers itself, each with its arguments and its result. */
export interface WorkerRequests {
  open: [{ takeOver: boolean; takesCalls: boolean }, ProfileState];
  gateway: [{ url: string; secret: string }, Done];
  preview: [{ link: string; origin: string }, LinkTarget];
  link_code_owner: [{ code: string }, string];
  move: [object, Move | null];
  /** Entering or leaving `linking` exchanges the profile, and so reloads the page. Null ends the move, and keeps the open profile. */
  set_move: [{ move: Move | null }, Done];
  /** Deletes a profile that was created only to be linked, and reloads the page. */
  discard_profile: [object, Done];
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
  is_empty: [object, boolean];
  /** Starts the engine again, which then publishes a changed recovery code. */
  restart: [object, Done];
  free_file: [Target, Done];
  strip_picture: [{ file: Blob }, Blob | undefined];
  voice_format: [object, { rate: number; seconds_max: number }];
  encode_voice: [{ samples: Int16Array }, { content: Blob; waveform: Blob } | undefined];
  delivery_steps: [{ message: MessageLine; isAccepted: boolean }, Step[]];
  export: [{ chat: object }, { text: string; copies: string[]; missing: number } | null];
  set_push: [{ setting: object | null }, Done];
  push_state: [object, PushState | null];
  test_push: [object, Done];
  has_recovery: [object, boolean];
  draft_recovery: [object, RecoverySheet];
  set_recovery: [{ code: string }, Done];
  claim_identity: [{ address: string; code: string }, Done];
  /** Exchanges a call's sound with the worklet at this port, and is answered when the call has ended. */
  connect_sound: [{ call: number; port: MessagePort }, Done];
  wake: [object, Done];
}

/** The requests whose callers pass a plain string for an enumeration. */
interface LooseRequests {
  visibility: [{ value: string }, Done];
  send_file: [Omit<EngineRequests["send_file"][0], "media"> & { media: Media }, Queued];
}

export type Requests = Omit<EngineRequests, keyof LooseRequests> & LooseRequests & WorkerRequests;

export interface Answer {
  id: number;
  ok?: unknown;
  error?: Failure;
}

export type StoreState = "works" | "fails" | "no_room_for_files";

export type NodeEvent =
  | { event: "gateway"; state: "up" | "down" | "refused" | "outdated" | "full"; host: string | null }
  | { event: "inviter"; identity: string; name: string }
  | { event: "store"; state: StoreState }
  // The worker has stopped: another tab has taken over, the storage was erased, or the engine failed.
  | { event: "halted"; error: Failure }
  | EngineEvent;
