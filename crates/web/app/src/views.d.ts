// Generated from crates/api/src/protocol/views.rs by that crate's tests.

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

export type ChatAction = "verify" | "block" | "exchange_invites" | "use_tor" | "show_tor" | "add_relay" | "show_relays" | "change_visibility" | "other";

export type Severity = "good" | "neutral" | "warning" | "danger" | "other";

export interface Text {
  id: string;
  args: Record<string, string | number>;
}
