// Generated from crates/api/src by that crate's tests.
// docs/reference/json.md has the meanings.

/** Each request with its fields and its response. */
export interface EngineRequests {
  status: [object, Status];
  diagnose: [object, Diagnosis];
  login_page: [object, { url?: string }];
  relay_operators: [object, { operators: RelayOperator[] }];
  unsaved_settings: [object, { unsaved: boolean }];
  address: [object, Address];
  own_card: [object, OwnCard];
  contacts: [object, { contacts: ContactLine[] }];
  contact: [{ who: string }, { contact: ContactLine }];
  requests: [object, { requests: RequestedLine[] }];
  safety_number: [{ who: string }, SafetyNumber];
  contact_relays: [{ who: string }, { relays: ContactRelay[] }];
  successor: [{ who: string }, { contact: ContactLine }];
  problems: [object, { problems: ContactProblem[] }];
  delays: [{ who?: string }, { delays: ChatDelay[] }];
  nearby: [object, { people: NearbyLine[] }];
  strangers: [object, { faces: Record<string, Face> }];
  chats: [object, { chats: ChatLine[] }];
  history: [{ with?: string; before?: number; below?: number; after?: number; limit?: number; search?: string }, { messages: MessageLine[] }];
  message: [{ message_id: string }, { message: MessageLine }];
  kept: [{ key: string }, { text?: string }];
  settings: [object, SettingsLine];
  setting_values: [object, { values: Record<string, unknown> }];
  safety: [object, Safety];
  conversations: [object, { conversations: ConversationLine[] }];
  conversation: [{ who: string }, { conversation: ConversationLine }];
  timeline: [{ with?: string; before?: number; below?: number; after?: number; limit?: number; search?: string }, { items: TimelineItem[] }];
  item: [{ message_id: string }, { item: TimelineItem }];
  files: [{ with?: string; before?: number; limit?: number }, { items: TimelineItem[] }];
  storage: [object, { conversations: StorageLine[] }];
  direct_links: [object, { links: DirectLink[] }];
  direct_link: [{ who: string }, { link: DirectLink }];
  routes: [object, Routes];
  chat_view: [{ who: string }, ChatView];
  chat_list: [object, { chats: ChatSummary[] }];
  groups: [object, { groups: GroupLine[]; requested: JoinLine[]; invitable: MemberLine[] }];
  group: [{ group: string }, GroupLine];
  catch_up: [{ group: string }, { wait_ms: number }];
  group_link: [{ link: string }, JoinLine];
  all_storage: [object, { conversations: StorageLine[] }];
  media: [{ with: string; section: MediaSection; before?: number; limit?: number }, { items: TimelineItem[] }];
  album: [{ message_id: string }, { items: TimelineItem[] }];
  item_at: [{ with: string; at: number }, { item: TimelineItem }];
  identify_file: [{ data: string }, { file_type?: FileType }];
  avatar: [{ who: string }, { data: string }];
  complete_emoji: [{ text: string }, EmojiCompletion];
  complete_mention: [{ group: string; text: string; cursor: number }, MentionCompletion];
  devices: [object, DevicesView];
  current_call: [object, { call: CallView | null }];
  renew_address: [object, Address];
  add: [{ address: string; name?: string; text?: string }, { contact: ContactLine }];
  accept: [{ who: string; name?: string }, { contact: ContactLine }];
  decline: [{ who: string }, object];
  import: [{ card: string; name?: string }, { contact: ContactLine }];
  rename: [{ who: string; name: string }, { contact: ContactLine }];
  block: [{ who: string }, { contact: ContactLine }];
  unblock: [{ who: string }, { contact: ContactLine } | object];
  remove: [{ who: string }, object];
  verify: [{ who: string; yes: boolean }, { contact: ContactLine }];
  send: [{ to: string; text: string }, Queued];
  greet: [{ to: string; text: string }, Queued];
  cancel: [{ message_id: string }, object];
  mark_read: [{ message_id: string }, object];
  set_name: [{ name: string }, object];
  visibility: [{ value: Visible }, object];
  keep: [{ key: string; text: string }, object];
  set: [{ key: string; value: unknown }, SettingsLine];
  add_relay: [{ url: string; insecure?: boolean }, SettingsLine];
  remove_relay: [{ url: string }, SettingsLine];
  keep_relay: [{ url: string }, object];
  set_safety: [{ on: boolean }, Safety];
  new_circuits: [object, Safety];
  trust: [{ interface: string; yes: boolean }, Safety];
  reply: [{ message_id: string; text: string }, Queued];
  forward: [{ message_id: string; to: string }, Queued];
  react: [{ message_id: string; emoji: string }, { item: TimelineItem }];
  edit: [{ message_id: string; text: string }, { item: TimelineItem }];
  delete: [{ message_id: string }, object];
  delete_for_everyone: [{ message_id: string }, { item: TimelineItem }];
  set_timer: [{ who: string; seconds: number }, { conversation: ConversationLine }];
  pin: [{ who: string; yes: boolean }, { conversation: ConversationLine }];
  archive: [{ who: string; yes: boolean }, { conversation: ConversationLine }];
  clear_conversation: [{ who: string }, object];
  delete_conversation: [{ who: string }, object];
  start_file: [{ message_id: string; to?: string }, { item: TimelineItem }];
  pause_file: [{ message_id: string }, { item: TimelineItem }];
  cancel_file: [{ message_id: string }, { item: TimelineItem }];
  remove_file: [{ message_id: string }, { item: TimelineItem }];
  set_direct_consent: [{ who: string; consent: DirectConsent }, { link: DirectLink }];
  connect: [{ who: string }, { link: DirectLink }];
  disconnect: [{ who: string }, { link: DirectLink }];
  open_invite: [object, TorInvite];
  invite: [{ tor?: boolean }, InviteView];
  close_invite: [{ invite: string }, object];
  add_peer: [{ address: string }, SettingsLine];
  remove_peer: [{ address: string }, SettingsLine];
  dismiss_notice: [{ who: string; notice: number }, object];
  set_draft: [{ who: string; draft: Draft }, object];
  set_muted: [{ who: string; yes: boolean }, object];
  open_device_link: [object, DevicesView];
  cancel_device_link: [object, DevicesView];
  confirm_device_link: [{ digits: string; replace?: string }, DevicesView];
  link_device: [{ code: string; name?: string; without_tor?: boolean }, DevicesView];
  unlink: [{ device: string }, DevicesView];
  group_create: [{ name: string; people?: string[]; from?: string }, GroupLine | object];
  group_change: [{ group: string; action: GroupAction; who?: string }, object];
  group_set: [{ group: string; name?: string; announcements?: boolean }, object];
  group_describe: [{ group: string; description: string }, object];
  group_pin: [{ message_id: string; pinned: boolean }, object];
  group_continue: [{ group: string }, GroupLine];
  group_join: [{ link: string }, object];
  set_avatar: [{ group?: string; data: string }, object];
  call: [{ who: string }, { call: CallView | null }];
  file_limits: [{ who: string }, FileLimits];
  stage_file: [{ stage?: number; data: string }, { stage: number }];
  send_file: [{ to: string; path?: string; stage?: number; name?: string; caption?: string; reply_to?: string; media?: FileMedia }, Queued];
  save_file: [{ message_id: string; to: string; name?: string }, { path: string }];
  read_file: [{ message_id: string; offset?: number; preview?: boolean }, { data: string }];
  bundle: [{ folder: string }, BundleLine];
  try_again: [object, object];
  dial: [{ address: string }, Dialled];
  events: [object, object];
  stop: [object, object];
  phones: [object, PhonesLine];
  set_phones: [{ on: boolean; interface?: string; renew?: boolean }, PhonesLine];
  packages: [{ copy_to?: string }, { packages: PackageLine[] }];
  take_calls: [object, object];
  answer: [{ call: number }, object];
  hang_up: [{ call: number }, object];
  mute: [{ call: number; yes: boolean }, object];
  send_audio: [{ call: number; data: string }, object];
  receive_audio: [{ call: number }, CallAudio];
}

export type EngineEvent =
  | { event: "ready"; port: number; identity: string; instance: string }
  | { event: "received"; message: MessageLine }
  | { event: "state"; message_id: string; identity: string; name: string; state: string; peers?: number }
  | { event: "peer_up"; identity: string; contact?: string }
  | { event: "peer_down"; identity: string; contact?: string }
  | { event: "peer_named"; identity: string; own_name: string }
  | { event: "name_taken"; identity: string; name: string; wanted: string }
  | { event: "wants_contact"; identity: string; own_name: string }
  | { event: "contact_request"; request: RequestedLine }
  | { event: "contact"; contact: ContactLine }
  | { event: "contact_moved"; identity: string; name: string; before: string }
  | { event: "contact_revoked"; identity: string; name: string }
  | { event: "place_claimed"; identity: string; name: string; by: string }
  | { event: "gap"; identity: string; name: string; missing: number }
  | { event: "sent_again"; identity: string; name: string; count: number }
  | { event: "too_much"; identity: string; name: string }
  | { event: "contact_removed"; identity: string }
  | { event: "clock_differs"; identity: string; name: string; offset_ms: number }
  | { event: "relay_adopted"; relay: string }
  | { event: "relay_up"; url: string }
  | { event: "relay_down"; url: string; state: RelayState; reason?: Unreached }
  | { event: "request_removed"; identity: string }
  | { event: "contact_relay" }
  | { event: "relay_clock_differs"; url?: string; offset_ms: number }
  | { event: "profile_elsewhere"; how?: Elsewhere }
  | { event: "safety" } & Safety
  | { event: "store_failed"; message: string }
  | { event: "store_works" }
  | { event: "missed"; count: number }
  | { event: "stopped" }
  | { event: "message_changed"; change: MessageChange; item: TimelineItem }
  | { event: "message_deleted"; identity: string; message_id: string }
  | { event: "conversation"; conversation: ConversationLine }
  | { event: "conversation_cleared"; identity: string }
  | { event: "phones" }
  | { event: "direct_link"; link: DirectLink }
  | { event: "settings_unsaved" }
  | { event: "settings_saved" }
  | { event: "views_changed"; chats?: number[] }
  | { event: "group"; identity: string; group?: GroupLine }
  | { event: "group_item"; change: MessageChange; item: TimelineItem }
  | { event: "devices" }
  | { event: "contact_devices"; identity: string; name: string; linked: boolean }
  | { event: "group_item_deleted"; identity: string; message_id?: string }
  | { event: "call"; call: CallView };

export type ActionSupport = "available" | "old_version" | "not_accepted" | "not_a_contact" | "other";

export interface Address {
  address: string;
  bare: string;
  identity: string;
  relays?: string[];
  lacks?: string[];
}

export interface AudioFrame {
  number: number;
  data: string;
}

export interface Author {
  identity: string;
  name: string;
  is_me: boolean;
  face?: Face;
}

export interface BeaconLine {
  interface: string;
  ip_version: number;
  sent: number;
  failed: number;
  heard: number;
  heard_ms_ago?: number;
}

export interface BundleLine {
  messages_taken: number;
  files_taken: number;
  files_incomplete: number;
  files_undecided: number;
  messages_left: number;
  files_left: number;
  files_not_left: number;
  awaited: string[];
  damaged: string[];
  failure: string | null;
  pool?: BundlePool;
}

export interface BundlePool {
  taken: number;
  left: number;
  is_unfinished: boolean;
  failure: string | null;
}

export interface CallAudio {
  frames: AudioFrame[];
  path: number;
}

export interface CallButton {
  obstacle?: Text;
}

export type CallOutcome = "missed" | "not_reached" | "no_answer" | "cancelled" | "unavailable" | "busy" | "no_bridge" | "crossed" | "elsewhere" | "declined" | "answered" | "lost" | "other";

export interface CallResult {
  outcome: CallOutcome;
  seconds: number;
}

export type CallRoute = "local" | "direct" | "relay" | "tor" | "other";

export interface CallRow {
  title: Text;
  detail?: Text;
  missed?: boolean;
  result?: CallResult;
}

export type CallState = "calling" | "ringing" | "incoming" | "connecting" | "talking" | "reconnecting" | "ended" | "other";

export interface CallView {
  id: number;
  identity: string;
  name: string;
  chat?: number;
  state: CallState;
  status?: Text;
  detail?: Text;
  route?: CallRoute;
  since?: number;
  muted?: boolean;
  silent?: boolean;
  offers_direct?: boolean;
  result?: CallResult;
}

export type CardAction = "add_contact" | "view_group" | "open_chat" | "other";

export interface CarriedLine {
  envelopes: number;
  bytes: number;
}

export type ChatAction = "verify" | "block" | "exchange_invites" | "use_tor" | "show_tor" | "add_relay" | "show_relays" | "change_visibility" | "carry_for_everyone" | "use_drive" | "trust_network" | "open_successor" | "show_group" | "try_again" | "network_settings" | "set_clock" | "how_to_fix" | "keep_relay" | "send_through_neighbours" | "other";

export interface ChatDelay {
  identity: string;
  name: string;
  is_group: boolean;
  notice: Notice;
  problem?: ProblemKind;
  reason?: NoRouteReason;
}

export interface ChatLine {
  identity: string;
  last: MessageLine;
}

export type ChatStanding = "accepted" | "pending" | "blocked" | "revoked" | "other";

export interface ChatStatus {
  severity: Severity;
  text: Text;
}

export interface ChatSummary {
  id?: number;
  identity: string;
  standing: ChatStanding;
  unread: number;
  muted: boolean;
  draft?: Draft;
  is_group?: boolean;
  avatar?: string;
  hue?: number;
  conversation: ConversationLine;
  contact?: ContactLine;
  can_write: boolean;
  hidden?: boolean;
  notification?: Notification;
  mentioned?: boolean;
}

export interface ChatView {
  id?: number;
  identity: string;
  status: ChatStatus;
  notices: Notice[];
  valid_until?: number;
  pins?: PinLine[];
  waiting?: Waiting;
  face?: Face;
  call?: CallButton;
}

export interface ClockLine {
  whose: string;
  relay: boolean;
  offset_ms: number;
}

export interface Confirmation {
  title: Text;
  text: Text;
  button: Text;
}

export interface ContactLine {
  identity: string;
  name: string;
  standing: string;
  verified: boolean;
  has_card: boolean;
  relays: number;
  linked: boolean;
  unread: number;
  missing: number;
  identity_before?: string;
  added_at: number;
  wanted_name?: string;
}

export interface ContactProblem {
  identity: string;
  name: string;
  kind: ProblemKind;
  claimed_by?: string[];
}

export interface ContactRelay {
  address: string;
  state?: RelayState;
  reason?: Unreached;
}

export type ContentKind = "text" | "request" | "timer" | "deleted" | "unsupported" | "file" | "notice" | "call" | "other";

export interface ConversationLine {
  identity: string;
  name: string;
  last?: TimelineItem;
  final_item?: TimelineItem;
  pinned: boolean;
  archived: boolean;
  deleted: boolean;
  timer_s: number;
  actions: ActionSupport;
  web?: boolean;
  own_name?: string;
  request_ended?: boolean;
}

export interface Delivery {
  icon: DeliveryIcon;
  label: Text;
  confirmed: number;
  recipients: number;
}

export type DeliveryIcon = "waiting" | "carried" | "sent" | "at_relay" | "delivered" | "read" | "failed" | "other";

export type DeliveryState = "queued" | "waiting for key" | "handed" | "at relay" | "delivered" | "read" | "not confirmed" | "cancelled" | "saved" | "other";

export interface DeviceLine {
  id: string;
  name: string;
  label: Text;
  is_main: boolean;
  is_this: boolean;
  is_page: boolean;
  linked_at?: number;
  synced_at?: number;
  waiting: number;
  can_unlink: boolean;
}

export interface DeviceOffer {
  link: string;
  code: string;
  expires_at: number;
  asking: string[];
  tries_left: number;
}

export type DeviceRole = "main" | "linking" | "linked" | "unlinked" | "other";

export interface DevicesView {
  role: DeviceRole;
  devices: DeviceLine[];
  offer?: DeviceOffer;
  digits?: string;
  cannot_link?: Text;
  can_be_linked: boolean;
  notices: Notice[];
}

export interface Diagnosis {
  beacons: BeaconLine[];
  neighbours: NeighbourLine[];
  crowded: boolean;
  links: LinkLine[];
  dials: DialLine[];
  accepted: number;
  clocks: ClockLine[];
}

export interface DialLine {
  address: string;
  outcome: DialOutcome;
  ms_ago: number;
  failed: number;
}

export type DialOutcome = "linked" | "answered" | "refused" | "timed_out" | "no_route" | "forbidden" | "other";

export interface Dialled {
  address: string;
  identity: string;
}

export type DirectConsent = "never" | "ask" | "always";

export interface DirectLink {
  identity: string;
  name: string;
  consent: DirectConsent;
  state: DirectState;
  reason?: DirectReason;
  own_nat?: Nat;
  their_nat?: Nat;
  withdrawing?: boolean;
}

export type DirectReason = "safety" | "offline" | "never" | "not_accepted" | "old_version" | "no_own_relay" | "no_peer_relay" | "no_answer" | "no_path" | "busy" | "other";

export type DirectState = "idle" | "unavailable" | "suggested" | "asked" | "waiting" | "connecting" | "up" | "linked" | "failed" | "other";

export interface Draft {
  text: string;
  reply_to?: string;
}

export type Elsewhere = "link" | "relay" | "card" | "other";

export interface EmojiChoice {
  emoji: string;
  name: string;
}

export interface EmojiCompletion {
  typed: number;
  choices: EmojiChoice[];
  closed: boolean;
}

export interface ErrandLine {
  in_use: boolean;
  waiting: number;
  answered: boolean;
  old_relays?: string[];
}

export type ErrorKind = "bad_request" | "too_long" | "unknown_who" | "ambiguous_who" | "bad_address" | "not_a_contact" | "yourself" | "blocked" | "text_too_long" | "text_empty" | "bad_name" | "bad_card" | "card_outdated" | "no_such_message" | "no_such_request" | "not_reached" | "offline" | "no_such_network" | "store_failed" | "keys_failed" | "settings_failed" | "bad_setting" | "note_failed" | "stopping" | "busy" | "ambiguous_message" | "not_allowed" | "unsupported" | "bad_emoji" | "bad_timer" | "file_too_large" | "file_failed" | "no_file" | "no_web_app" | "location_remains" | "group_refused" | "bad_picture" | "timer_changed" | "main_device_only" | "unlinked" | "wrong_digits" | "bad_code" | "needs_consent" | "no_call_support" | "no_call_route" | "in_call" | "no_such_call" | "other";

export interface EvidenceLine {
  kind: string;
  at: number;
  peer?: string;
  name?: string;
}

export interface Face {
  name: string;
  digits?: string;
  warning?: Text;
  hue: number;
  is_contact?: boolean;
  verified?: boolean;
}

export type FileCategory = "picture" | "video" | "audio" | "document" | "archive" | "other";

export type FileKind = "picture" | "animation" | "voice" | "file";

export interface FileLimits {
  max_bytes: number;
  inline_bytes: number;
  caption_bytes: number;
  old_version: boolean;
  linked: boolean;
  relay_bytes?: number;
  copied_bytes?: number;
}

export interface FileLine {
  name: string;
  size: number;
  kind: FileKind;
  category: FileCategory;
  album?: string;
  media_type: string;
  width: number;
  height: number;
  duration_ms: number;
  has_preview: boolean;
  large_preview?: boolean;
  inline: boolean;
  state: FileState;
  waiting_for?: FileWait;
  limit?: number;
  route?: FileRoute;
  done: number;
  bytes_per_s?: number;
  readable: boolean;
  sent_elsewhere?: boolean;
  stored_bytes: number;
  path?: string;
}

export interface FileMedia {
  kind?: FileKind;
  media_type?: string;
  width?: number;
  height?: number;
  duration_ms?: number;
  preview?: string;
  large_preview?: string;
  remove_location?: boolean;
  folder?: boolean;
  with_hidden?: boolean;
  album?: string;
  timer_s?: number;
}

export type FileRoute = "link" | "relay" | "drive" | "other";

export type FileState = "available" | "waiting" | "transferring" | "paused" | "at_relay" | "complete" | "declined" | "cancelled" | "gone" | "removed" | "shared" | "other";

export interface FileType {
  category: FileCategory;
  extension: string;
  media_type: string;
}

export type FileWait = "turn" | "link" | "upload" | "recipient" | "peer_paused" | "peer_disk_full" | "old_version" | "contact" | "relay_limit" | "relay_full" | "relay" | "not_offered" | "bad_data" | "disk_full" | "disk_error" | "member" | "device" | "other";

export type GroupAction = "accept" | "decline" | "leave" | "add" | "remove" | "promote" | "demote" | "handover" | "link" | "open_link" | "revoke_link" | "approve" | "reject" | "withdraw" | "message" | "block" | "purge" | "hand_over_and_leave" | "close" | "continue" | "share_history" | "stop_sharing_history" | "other";

export interface GroupLine {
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
  waiting: number;
  sending: number;
  connected: boolean;
  conversation: ConversationLine;
  unread: number;
  former?: MemberLine[];
  description?: string;
  shares_history?: boolean;
  closed?: boolean;
  continued_in?: string;
  offers?: GroupOffer[];
  facts?: Text[];
  deletion?: Text;
  needs_user?: boolean;
}

export interface GroupLinkLine {
  address: string;
  web_address?: string;
  open: boolean;
  expires_at: number;
  labels: Text[];
}

export interface GroupOffer {
  action: GroupAction;
  label: Text;
  hint?: Text;
  confirmation?: Confirmation;
}

export interface GroupRelay {
  relay: RelayLine;
  groups: string[];
  can_keep: boolean;
}

export type GroupRole = "owner" | "admin" | "member" | "invited" | "out" | "other";

export type HeldUp = "clock" | "no_network" | "blocked" | "transport" | "unproved" | "stalled" | "other";

export type InviteReach = "far" | "tor_starting" | "relay_down" | "nearby" | "nowhere" | "other";

export interface InviteView {
  link: string;
  address: string;
  reach: InviteReach;
  line: Text;
  tor_invite?: string;
  can_reach_further: boolean;
}

export interface JoinLine {
  identity: string;
  name: string;
  state: JoinState;
  label: Text;
  notice?: Notice;
}

export type JoinState = "waiting" | "with_contacts" | "sent" | "ended" | "other";

export type LineTopic = "joined" | "invited" | "left" | "role" | "key" | "timer" | "gap" | "other";

export interface LineView {
  topic: LineTopic;
  folds?: string;
}

export interface LinkCard {
  identity: string;
  label: Text;
  title: Text;
  name: string;
  hue: number;
  summary: Text;
  action: CardAction;
  button?: Text;
}

export interface LinkLine {
  address: string;
  instance: string;
  dialled: boolean;
  up_ms: number;
}

export type MediaSection = "pictures" | "files" | "links";

export interface MemberLine {
  identity: string;
  name: string;
  is_me: boolean;
  role: GroupRole;
  labels: Text[];
  actions: GroupAction[];
  face?: Face;
  offers?: GroupOffer[];
  origin?: Text;
}

export interface MentionChoice {
  identity: string;
  face: Face;
  text: string;
}

export interface MentionCompletion {
  start: number;
  choices: MentionChoice[];
  mentions: MentionRange[];
}

export interface MentionRange {
  start: number;
  end: number;
}

export type MessageAction = "reply" | "react" | "edit" | "forward" | "cancel" | "resend" | "delete" | "delete_for_everyone" | "download" | "resume" | "retry" | "pause" | "cancel_file" | "remove_file" | "pin" | "unpin" | "other";

export type MessageChange = "added" | "edited" | "reacted" | "own_reaction" | "deleted" | "timer_started" | "read" | "action_state" | "file" | "delivery" | "other";

export interface MessageLine {
  row: number;
  under?: number;
  message_id: string;
  direction: string;
  identity: string;
  name: string;
  request?: boolean;
  text?: string;
  sent_at: number;
  stored_at: number;
  late?: boolean;
  state?: string;
  peers?: number;
  read?: boolean;
  evidence?: EvidenceLine[];
}

export interface MessageOffer {
  action: MessageAction;
  disabled?: Text;
  until?: number;
}

export interface MessageView {
  author: Author;
  quoted?: Author;
  placeholder?: Text;
  reactions: ReactionView[];
  delivery?: Delivery;
  change?: ChatStatus;
  transfer?: Text;
  actions: MessageOffer[];
  spans?: Span[];
  large_emoji?: boolean;
  tile?: boolean;
  joins_album?: boolean;
  time: number;
  arrived?: number;
  notifies?: boolean;
  line?: LineView;
  gap?: Text;
  call?: CallRow;
}

export type MissingTor = "not_installed" | "not_tor" | "not_running" | "does_not_start" | "folder_in_use" | "settings" | "too_old" | "other";

export type Nat = "none" | "cone" | "symmetric" | "no_response" | "no_server" | "unknown";

export interface NearbyLine {
  identity: string;
  own_name?: string;
  contact?: string;
  wants_contact: boolean;
}

export interface NeighbourLine {
  instance: string;
  addresses: string[];
  heard_ms_ago: number;
  linked: boolean;
}

export interface NetworkLine {
  interface: string;
  identity: string;
  trusted: boolean;
}

export interface NoRoute {
  identity: string;
  name: string;
  reason: NoRouteReason;
}

export type NoRouteReason = "local_invite" | "invite_expired" | "needs_tor" | "no_relay" | "no_address" | "tor_not_ready" | "invite_silent" | "offline" | "no_way_back" | "invisible" | "relay_full" | "other";

export interface Notice {
  id?: number;
  severity: Severity;
  text: Text;
  details: Text[];
  actions: Offer[];
  topic?: NoticeTopic;
}

export type NoticeTopic = "internet" | "relay" | "clock" | "other";

export interface Notification {
  item: TimelineItem;
  reaction?: ReactionView;
  at: number;
}

export interface Offer {
  action: ChatAction;
  label: Text;
}

export type OnionServiceState = "none" | "announcing" | "up" | "other";

export interface OwnCard {
  card: string;
}

export interface PackageLine {
  name: string;
  size: number;
  sha256: string;
}

export interface PhonesLine {
  state: PhonesState;
  url?: string;
  address?: string;
  interface?: string;
  other_interfaces?: string[];
  previous_address?: string;
  phones: number;
  reached: boolean;
  network?: string;
}

export type PhonesState = "off" | "on" | "no_network" | "untrusted" | "no_port" | "other_network" | "other";

export interface PinLine {
  label: Text;
  item: TimelineItem;
}

export interface PoolLine {
  wrappers: number;
  bytes: number;
  neighbours: number;
  preparing: number;
  clock_offset_ms?: number;
}

export type ProblemKind = "key_disowned" | "unproved_successor" | "not_accepted" | "relays_unreachable" | "new_key_unconfirmed" | "no_key" | "unanswered" | "no_onion_address" | "key_revoked" | "other";

export type ProtectionKind = "own_key" | "sealing_key" | "too_large" | "old_program" | "daily_key" | "other";

export interface ProtectionLine {
  kind: ProtectionKind;
  label: Text;
}

export interface Queued {
  message_id: string;
  state: string;
}

export interface Quote {
  message_id: string;
  row?: number;
  direction?: string;
  text?: string;
  file_name?: string;
  file?: FileLine;
  plain_text?: string;
}

export interface ReactionLine {
  direction: string;
  emoji: string;
}

export interface ReactionView {
  emoji: string;
  authors: Author[];
}

export interface ReaderLine {
  identity: string;
  confirmed: boolean;
  label: Text;
}

export interface RelayLine {
  url: string;
  state: RelayState;
  reason?: Unreached;
  adopted: boolean;
}

export interface RelayOperator {
  url: string;
  contact?: string;
  terms?: string;
  moved_to?: string;
}

export interface RelaySetting {
  url: string;
  key?: string;
  insecure: boolean;
}

export type RelayState = "connecting" | "up" | "unreachable" | "other_key" | "not_a_relay" | "not_private" | "no_tor" | "safety" | "full" | "other";

export interface RequestError {
  kind: ErrorKind;
  message: string;
}

export interface RequestedLine {
  identity: string;
  own_name: string;
  text: string;
  sent_at: number;
  stored_at: number;
  from: string;
}

export interface Routes {
  tor: TorConsent;
  has_relay: boolean;
  invites: TorInvite[];
  waiting: NoRoute[];
  addresses: string[];
  nearby_incomplete: boolean;
  pool: PoolLine | null;
  invite_page?: string;
  group_relays?: GroupRelay[];
  cut_off?: boolean;
  errands?: ErrandLine;
  uplink?: UplinkLine;
}

export interface Safety {
  on: boolean;
  switching: boolean;
  tor: TorLine;
  ways: WayLine[];
  networks: NetworkLine[];
  onion_service: OnionServiceState;
  last_error?: string;
}

export interface SafetyNumber {
  number: string;
  identity: string;
  verified: boolean;
}

export interface SettingsLine {
  tcp_port?: number;
  interfaces?: string[];
  interfaces_here: string[];
  beacons: boolean;
  mdns: boolean;
  peers: string[];
  visibility: Visible;
  carry: boolean;
  read_receipts: boolean;
  request_receipts: boolean;
  safety_mode: boolean;
  tor_socks?: string;
  bridges: string[];
  relays: RelaySetting[];
  restart: boolean;
}

export type Severity = "good" | "neutral" | "warning" | "danger" | "other";

export interface Span {
  text: string;
  bold?: boolean;
  italic?: boolean;
  strike?: boolean;
  code?: boolean;
  link?: string;
  invite?: boolean;
  card?: LinkCard;
  mention?: string;
  mentions_me?: boolean;
}

export interface Status {
  version: string;
  pid: number;
  name: string;
  identity: string;
  instance: string;
  port: number;
  visibility: Visible;
  profile: string;
  started_at: number;
  now: number;
  contacts: number;
  contacts_linked: number;
  strangers_linked: number;
  unread: number;
  carried: CarriedLine;
  waiting: number;
  store_failed?: string;
  elsewhere?: Elsewhere;
  recovery?: boolean;
  relays?: RelayLine[];
}

export interface StorageLine {
  identity: string;
  name: string;
  files: number;
  bytes: number;
}

export interface Text {
  id: string;
  args: Record<string, string | number>;
}

export interface TimelineItem {
  message: MessageLine;
  kind: ContentKind;
  reply_to?: Quote;
  edited?: boolean;
  reactions?: ReactionLine[];
  timer_s?: number;
  expires_at?: number;
  changeable_until?: number;
  action_state?: DeliveryState;
  file?: FileLine;
  view: MessageView;
  author?: string;
  mentions_me?: boolean;
  readers?: ReaderLine[];
  protection?: ProtectionLine;
}

export type TorConsent = "unavailable" | "unasked" | "off" | "implied" | "on" | "other";

export interface TorInvite {
  id: string;
  address: string;
  expires_at: number;
  online: boolean;
}

export interface TorLine {
  state: TorState;
  percent?: number;
  which?: WhichTor;
  socks?: string;
  control?: boolean;
  held_up?: HeldUp;
  clock_ahead_s?: number;
  transport?: string;
  missing?: MissingTor;
  said?: string;
}

export type TorState = "off" | "looking" | "starting" | "working" | "missing" | "other";

export type Unreached = "refused" | "timed_out" | "no_route" | "no_address" | "not_dialled" | "no_tor" | "clock" | "expired" | "not_yet_valid" | "other_name" | "unknown_issuer" | "no_tls" | "other_tls" | "in_the_clear" | "no_authorities" | "private_address" | "captive_portal" | "address_limit" | "overloaded" | "invite_required" | "invite_invalid" | "registration_closed" | "standby" | "other";

export interface UplinkLine {
  state: UplinkState;
  used_bytes: number;
  daily_bytes: number;
  errands: number;
  answers: number;
  waiting: number;
}

export type UplinkState = "ready" | "limited" | "no_tor" | "unreachable" | "unlisted" | "other";

export type Visible = "everyone" | "contacts" | "nobody";

export interface Waiting {
  title: Text;
  text: Text;
}

export type Way = "onion" | "tor" | "network" | "direct" | "none" | "other";

export interface WayLine {
  what: WayTo;
  name: string;
  way: Way;
  up: boolean;
}

export type WayTo = "relay" | "contact" | "neighbour" | "other_relay" | "other";

export type WhichTor = "private" | "running" | "other";
