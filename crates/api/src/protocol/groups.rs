//! Groups and their members.

use serde::{Deserialize, Serialize};

use super::{ConversationLine, Face, GroupOffer, Notice, Text};

/// The start of a `who`, `to` or `with` that selects a group by its name or id.
pub const GROUP_PREFIX: &str = "group:";
/// The `with` of a timeline, a search or a list of files, in private chats and groups alike.
pub const ALL_CHATS: &str = "@all";

/// A group.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct GroupLine {
    /// Its id, which is the `identity` of its messages.
    pub identity: String,
    /// Its name.
    pub name: String,
    /// The user's role.
    pub role: GroupRole,
    /// True if only the owner and admins may write.
    pub announcements: bool,
    /// True if the user may write.
    pub can_write: bool,
    /// The changes that the user may make, apart from those of one member. With `add`, they may
    /// also change the settings.
    pub actions: Vec<GroupAction>,
    /// The user, the owner, admins, contacts, other members, and those who are invited.
    pub members: Vec<MemberLine>,
    /// The user's link, with which others ask to join.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<GroupLinkLine>,
    /// The changes that the user may make to that link.
    pub link_actions: Vec<GroupAction>,
    /// The people whose requests to join wait for the user.
    pub requests: Vec<MemberLine>,
    /// The number of people for whom something has yet to leave this device.
    pub waiting: u32,
    /// Those of them to whom a link or a relay leads.
    pub sending: u32,
    /// True if a linked member or a relay of the user brings its news now.
    pub connected: bool,
    /// Its conversation.
    pub conversation: ConversationLine,
    /// The number of unread messages.
    pub unread: u64,
    /// The people who have written to it and are no longer in it. Their names in the conversation
    /// open their menus too, so that a spammer cannot escape by leaving.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<MemberLine>,
    /// Its description.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
    /// True if newcomers get recent messages.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub shares_history: bool,
    /// True if its owner has ended it.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub closed: bool,
    /// The id of the group that carries it on, if the user has that one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continued_in: Option<String>,
    /// The user's ways into and out of it: accept, decline, leave, hand over and leave, close and
    /// continue. `hand_over_and_leave` takes one of the members who have that action.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub offers: Vec<GroupOffer>,
    /// The facts to know before the first message, such as its timer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub facts: Vec<Text>,
    /// The consequences of deleting its chat.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deletion: Option<Text>,
    /// True if erasing the profile would leave its other members without an owner.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub needs_user: bool,
}

/// The user's link to a group. `Debug` omits it.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct GroupLinkLine {
    /// The text to share.
    pub address: String,
    /// The same as a web link, if one of its relays has said that it serves the web app.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub web_address: Option<String>,
    /// True if it needs no approval.
    pub open: bool,
    /// Its end, in milliseconds since 1970.
    pub expires_at: u64,
    /// The words for who can use it.
    pub labels: Vec<Text>,
}

impl core::fmt::Debug for GroupLinkLine {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("GroupLinkLine")
    }
}

/// The user's request to join a group.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JoinLine {
    /// The group's id.
    pub identity: String,
    /// The name that the link states.
    pub name: String,
    /// Its progress.
    pub state: JoinState,
    /// The words for that.
    pub label: Text,
    /// The reason that it has no route to the admin, and the remedies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notice: Option<Notice>,
}

/// The progress of a request to join.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum JoinState {
    /// It has not left.
    Waiting,
    /// It was given to contacts, who pass it on if they are members.
    WithContacts,
    /// The admin or their relay has taken it.
    Sent,
    /// It is no longer repeated.
    Ended,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// A person in a group.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MemberLine {
    /// Their identity.
    pub identity: String,
    /// Their name with its marks, as plain text.
    pub name: String,
    /// True for the user.
    pub is_me: bool,
    /// Their role.
    pub role: GroupRole,
    /// The words for their role, and for anything that is wrong.
    pub labels: Vec<Text>,
    /// The changes that the user may make to their place in the group.
    pub actions: Vec<GroupAction>,
    /// Their name and picture. An older node omits it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub face: Option<Face>,
    /// Their menu, with those changes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub offers: Vec<GroupOffer>,
    /// The words for how they came in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub origin: Option<Text>,
}

/// A person's place in a group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum GroupRole {
    /// They choose the admins, and can do all that those can.
    Owner,
    /// They add and remove plain members, and change the settings.
    Admin,
    /// They have joined.
    Member,
    /// They have not answered their invitation.
    Invited,
    /// They have left or were removed.
    Out,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// A change of a person's place in a group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum GroupAction {
    /// Accept the invitation.
    Accept,
    /// Decline the invitation.
    Decline,
    /// Leave.
    Leave,
    /// Invite a person.
    Add,
    /// Remove a member, or withdraw an invitation.
    Remove,
    /// Make a member an admin.
    Promote,
    /// Make an admin a plain member.
    Demote,
    /// Make a member the owner.
    Handover,
    /// Create a link that needs approval, or make the existing one need it.
    Link,
    /// The same for a link that needs no approval.
    OpenLink,
    /// End the link, and drop its requests.
    RevokeLink,
    /// Admit a person who has asked to join.
    Approve,
    /// Drop their request.
    Reject,
    /// Stop asking to join.
    Withdraw,
    /// Send a member a contact request, unless they are a contact. Their chat can then be opened.
    Message,
    /// Block a member.
    Block,
    /// Remove a person with all their messages, and end the link that they have used.
    Purge,
    /// Make a member the owner, and leave.
    HandOverAndLeave,
    /// End the group for everybody.
    Close,
    /// Offered for `group_continue`.
    Continue,
    /// Give newcomers the messages that are written from now on.
    ShareHistory,
    /// Stop that.
    StopSharingHistory,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

impl GroupAction {
    /// Returns the label of its button. `name` is the other person's, if it has one.
    pub fn label(self, name: &str) -> Text {
        let id = match self {
            Self::Accept => "view-group-action-accept",
            Self::Decline => "view-group-action-decline",
            Self::Leave => "view-group-action-leave",
            Self::Add => "view-group-action-add",
            Self::Remove => "view-group-action-remove",
            Self::Promote => "view-group-action-promote",
            Self::Demote => "view-group-action-demote",
            Self::Handover => "view-group-action-handover",
            Self::Link => "view-group-action-link",
            Self::OpenLink => "view-group-action-open-link",
            Self::RevokeLink => "view-group-action-revoke-link",
            Self::Approve => "view-group-action-approve",
            Self::Reject => "view-group-action-reject",
            Self::Withdraw => "view-group-action-withdraw",
            Self::Message => "view-group-offer-message",
            Self::Block => "view-group-offer-block",
            Self::Purge => "view-group-offer-purge",
            Self::HandOverAndLeave => "view-group-successor-button",
            Self::Close => "view-group-offer-close",
            Self::Continue => "view-group-offer-continue",
            Self::ShareHistory | Self::StopSharingHistory => "view-group-history",
            Self::Other => "view-group-needs-update",
        };
        Text::new(id).with("name", name)
    }
}

/// The delivery of a message to one member.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ReaderLine {
    /// Their identity.
    pub identity: String,
    /// True if they have signed for it.
    pub confirmed: bool,

    /// The words for it, with their name.
    pub label: Text,
}
