//! Chat views. The engine computes them, and a client draws them without interpreting their texts.

use core::fmt;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

const SELECTOR_PREFIX: &str = "@chat:";

/// A chat's number in its profile. It outlasts a change of the contact's key.
///
/// Its text form, such as `@chat:7`, selects the conversation in a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ChatId(u64);

impl ChatId {
    /// Wraps a number.
    pub const fn new(number: u64) -> Self {
        Self(number)
    }

    /// Returns the number.
    pub const fn number(self) -> u64 {
        self.0
    }

    /// Parses the text form.
    pub fn parse(selector: &str) -> Option<Self> {
        selector.strip_prefix(SELECTOR_PREFIX)?.parse().ok().map(Self)
    }
}

impl fmt::Display for ChatId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{SELECTOR_PREFIX}{}", self.0)
    }
}

/// The status and the notices of a chat, or of a stranger.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ChatView {
    /// The chat, if the profile stores anything about the other party.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<ChatId>,
    /// The other party's current identity.
    pub identity: String,
    /// The line that says whether and how messages arrive.
    pub status: ChatStatus,
    /// The notices, most severe first.
    pub notices: Vec<Notice>,
    /// The time at which the view must be fetched again, even without an event.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub valid_until: Option<u64>,
    /// A group's pinned messages, the latest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pins: Vec<super::PinLine>,
    /// The panel below the messages, while the other party has not accepted the user's request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waiting: Option<Waiting>,
    /// A stranger's name, with the marks that tell look-alikes apart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub face: Option<super::Face>,
    /// The call button, in a chat with an accepted contact.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call: Option<super::CallButton>,
}

/// The progress of the user's contact request.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Waiting {
    /// The heading.
    pub title: Text,
    /// The place of the request, and whether the user may close the app.
    pub text: Text,
}

/// A chat's status line.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ChatStatus {
    /// Its colour.
    pub severity: Severity,
    /// Its words.
    pub text: Text,
}

impl ChatStatus {
    /// Returns a status whose text has no arguments.
    pub fn new(severity: Severity, id: &str) -> Self {
        Self { severity, text: Text::new(id) }
    }
}

/// A warning or a remark about a chat.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Notice {
    /// The number for `dismiss_notice`. Other notices last as long as their cause.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
    /// Its importance.
    pub severity: Severity,
    /// The fact.
    pub text: Text,
    /// Further sentences. Those of a [`Severity::Danger`] are always shown, and others on request.
    pub details: Vec<Text>,
    /// The remedies. The first that a client can perform is the notice's button, and the others
    /// are shown with the details.
    pub actions: Vec<Offer>,
    /// Its symbol, if that is not the one of its severity.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub topic: Option<NoticeTopic>,
}

/// The cause that a notice names.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum NoticeTopic {
    /// This device has no network, or no internet.
    Internet,
    /// A relay does not work.
    Relay,
    /// This device's clock is wrong.
    Clock,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

impl Notice {
    /// Returns a notice without details or actions.
    pub fn new(severity: Severity, text: Text) -> Self {
        Self { severity, text, ..Self::default() }
    }

    /// Adds a sentence, which has the same arguments as the fact.
    #[must_use]
    pub fn with_detail(mut self, id: &str) -> Self {
        self.details.push(Text { id: id.to_owned(), ..self.text.clone() });
        self
    }

    /// Adds a remedy.
    #[must_use]
    pub fn with_action(mut self, action: ChatAction) -> Self {
        let id = match action {
            ChatAction::Verify => "view-action-verify",
            ChatAction::Block => "view-action-block",
            ChatAction::ExchangeInvites => "view-action-invites",
            ChatAction::UseTor => "view-action-use-tor",
            ChatAction::ShowTor => "view-action-show-tor",
            ChatAction::AddRelay => "view-action-add-relay",
            ChatAction::KeepRelay => "view-action-keep-relay",
            ChatAction::ShowRelays => "view-action-show-relays",
            ChatAction::ChangeVisibility => "view-action-visibility",
            ChatAction::CarryForEveryone => "view-action-carry",
            ChatAction::SendThroughNeighbours => "view-action-neighbours",
            ChatAction::UseDrive => "view-action-drive",
            ChatAction::TrustNetwork => "view-action-trust",
            ChatAction::OpenSuccessor => "view-action-open-successor",
            ChatAction::ShowGroup => "view-group-details",
            ChatAction::TryAgain => "view-action-try-again",
            ChatAction::NetworkSettings => "view-action-network-settings",
            ChatAction::SetClock => "view-action-set-clock",
            ChatAction::HowToFix => "view-action-how-to-fix",
            ChatAction::Other => return self,
        };
        self.actions.push(Offer { action, label: Text::new(id) });
        self
    }
}

/// An action with the label of its button.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Offer {
    /// The action.
    pub action: ChatAction,
    /// Its label.
    pub label: Text,
}

/// A screen or a command to which a notice leads. It changes nothing by itself.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ChatAction {
    /// Compare the safety number.
    Verify,
    /// Block the contact.
    Block,
    /// Show the user's invite, and add the contact's.
    ExchangeInvites,
    /// Allow Tor for people who are far away.
    UseTor,
    /// Show why Tor is not connected.
    ShowTor,
    /// Add a relay of one's own.
    AddRelay,
    /// Show the state of the contact's relays.
    ShowRelays,
    /// Change who can see the user.
    ChangeVisibility,
    /// Explain and offer carrying for everyone.
    CarryForEveryone,
    /// Exchange messages with a drive.
    UseDrive,
    /// Choose the local networks that Safety allows.
    TrustNetwork,
    /// Open the group that carries this one on.
    OpenSuccessor,
    /// Show the group's details.
    ShowGroup,
    /// Send `try_again`.
    TryAgain,
    /// Open the system's network settings.
    NetworkSettings,
    /// Open the system's settings for the date and time.
    SetClock,
    /// Show the notice's details.
    HowToFix,
    /// Explain and offer making a group's relay one's own.
    KeepRelay,
    /// Explain and offer sending through neighbours.
    SendThroughNeighbours,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// The importance of a status or a notice.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Severity {
    /// Messages have a working route.
    Good,
    /// Nothing is wrong.
    Neutral,
    /// Messages may not arrive, or something should be checked.
    Warning,
    /// The other party may be an impostor, or the chat has ended.
    Danger,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// A Fluent message of [`view_messages`], with its arguments.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Text {
    /// The message's id.
    pub id: String,
    /// Its arguments, which are strings or integers. A client formats `time`, in seconds,
    /// `limit`, in bytes, and `date`, in milliseconds since 1970.
    pub args: BTreeMap<String, Value>,
}

impl Text {
    /// Returns a message without arguments.
    pub fn new(id: &str) -> Self {
        Self { id: id.to_owned(), args: BTreeMap::new() }
    }

    /// Adds an argument.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.args.insert(name.to_owned(), value.into());
        self
    }
}

/// Returns the Fluent source of every [`Text`] in a language, or else in English.
pub fn view_messages(language: &str) -> &'static str {
    match language {
        "ar" => include_str!("../../locales/ar/views.ftl"),
        "de" => include_str!("../../locales/de/views.ftl"),
        "es" => include_str!("../../locales/es/views.ftl"),
        "fa" => include_str!("../../locales/fa/views.ftl"),
        "my" => include_str!("../../locales/my/views.ftl"),
        "ru" => include_str!("../../locales/ru/views.ftl"),
        "zh" => include_str!("../../locales/zh/views.ftl"),
        _ => include_str!("../../locales/en/views.ftl"),
    }
}
