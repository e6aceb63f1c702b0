//! The invite that the user shares, and the cards for invites in messages.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::Text;

/// The best invite that the profile can offer now.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct InviteView {
    /// The text to share and to show as a QR code. It is a web link if a relay serves the web app.
    pub link: String,
    /// The same invite as `mesh:…`.
    pub address: String,
    /// The symbol of its line.
    pub reach: InviteReach,
    /// The line that says where it works now.
    pub line: Text,
    /// The id of its Tor invite, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tor_invite: Option<String>,
    /// True if it has no route from afar, so that a relay or Tor should be offered.
    pub can_reach_further: bool,
}

impl fmt::Debug for InviteView {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "InviteView({:?})", self.reach)
    }
}

/// The places from which an invite works.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum InviteReach {
    /// Also from far away.
    Far,
    /// From far away once Tor has started.
    TorStarting,
    /// From far away once a relay is connected.
    RelayDown,
    /// Only on a local network.
    Nearby,
    /// From nowhere.
    Nowhere,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// The card that is shown in place of an invite or a group's link. It needs no network access.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LinkCard {
    /// The person's identity, or the group's id.
    pub identity: String,
    /// The small line: the kind of link, and its validity.
    pub label: Text,
    /// The large line: the name, or words in place of an unknown one.
    pub title: Text,
    /// The name, for the picture's initial. Empty if it is unknown.
    pub name: String,
    /// The hue in degrees of the colour that is shown in place of a picture.
    pub hue: u16,
    /// The words for a list or a notification.
    pub summary: Text,
    /// The effect of its button.
    pub action: CardAction,
    /// The label of its button, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub button: Option<Text>,
}

/// The effect of a card's button. None of them sends anything.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CardAction {
    /// Ask whether to add the person.
    AddContact,
    /// Ask whether to join the group.
    ViewGroup,
    /// Open the chat with `identity`.
    OpenChat,
    /// It has no button, or one of a newer node.
    #[default]
    #[serde(other)]
    Other,
}
