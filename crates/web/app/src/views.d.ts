// Generated from crates/api/src/protocol by that crate's tests.

import type { Contact as ContactLine, Conversation as ConversationLine, Item as TimelineItem } from "./protocol";

export interface ChatView {
  id?: number;
  identity: string;
  status: ChatStatus;
  notices: Notice[];
  valid_until?: number;
}

export interface ChatStatus {
  severity: Severity;
  text: Text;
}

export interface Notice {
  id?: number;
  severity: Severity;
  text: Text;
  details: Text[];
  actions: Offer[];
}

export interface Offer {
  action: ChatAction;
  label: Text;
}

export type ChatAction = "verify" | "block" | "exchange_invites" | "use_tor" | "show_tor" | "add_relay" | "show_relays" | "change_visibility" | "carry_for_everyone" | "use_drive" | "trust_network" | "other";

export type Severity = "good" | "neutral" | "warning" | "danger" | "other";

export interface Text {
  id: string;
  args: Record<string, string | number>;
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
  hue?: u16;
  conversation: ConversationLine;
  contact?: ContactLine;
  can_write: boolean;
  hidden?: boolean;
  notification?: Notification;
}

export type ChatStanding = "accepted" | "pending" | "blocked" | "revoked" | "other";

export interface Draft {
  text: string;
  reply_to?: string;
}

export interface Notification {
  item: TimelineItem;
  reaction?: ReactionView;
  at: number;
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
  time: number;
  arrived?: number;
  notifies?: boolean;
}

export interface Author {
  identity: string;
  name: string;
  is_me: boolean;
}

export interface ReactionView {
  emoji: string;
  authors: Author[];
}

export interface Delivery {
  icon: DeliveryIcon;
  label: Text;
  confirmed: number;
  recipients: number;
}

export type DeliveryIcon = "waiting" | "carried" | "sent" | "at_relay" | "delivered" | "read" | "failed" | "other";

export interface MessageOffer {
  action: MessageAction;
  disabled?: Text;
  until?: number;
}

export type MessageAction = "reply" | "react" | "edit" | "forward" | "cancel" | "resend" | "delete" | "delete_for_everyone" | "download" | "resume" | "retry" | "pause" | "cancel_file" | "remove_file" | "other";

export type GroupRole = "owner" | "admin" | "member" | "invited" | "out" | "other";

export type GroupAction = "accept" | "decline" | "leave" | "add" | "remove" | "promote" | "demote" | "handover" | "link" | "open_link" | "revoke_link" | "approve" | "reject" | "withdraw" | "other";

export interface MemberLine {
  identity: string;
  name: string;
  is_me: boolean;
  role: GroupRole;
  labels: Text[];
  actions: GroupAction[];
}

export interface ReaderLine {
  identity: string;
  confirmed: boolean;
  label: Text;
}

export interface ProtectionLine {
  kind: ProtectionKind;
  label: Text;
}

export type ProtectionKind = "own_key" | "sealing_key" | "too_large" | "old_program" | "other";

export interface GroupLinkLine {
  address: string;
  web_address?: string;
  open: boolean;
  expires_at: number;
  labels: Text[];
}

export interface JoinLine {
  identity: string;
  name: string;
  state: JoinState;
  label: Text;
  notice?: Notice;
}

export type JoinState = "waiting" | "with_contacts" | "sent" | "ended" | "other";

export interface Span {
  text: string;
  bold?: boolean;
  italic?: boolean;
  strike?: boolean;
  code?: boolean;
  link?: string;
  invite?: boolean;
}

export interface EmojiCompletion {
  typed: usize;
  choices: EmojiChoice[];
  closed: boolean;
}

export interface EmojiChoice {
  emoji: string;
  name: string;
}

export type MediaSection = "pictures" | "files" | "links";

export type FileCategory = "picture" | "video" | "audio" | "document" | "archive" | "other";

export interface FileType {
  category: FileCategory;
  extension: string;
  media_type: string;
}
