//! The options of `tortalk groups`.

use clap::{Args, Subcommand};

use super::{Confirmation, Wait};

/// Create and manage groups
///
/// Other commands take `group:NAME` in place of a contact.
#[derive(Debug, Args)]
#[command(after_help = examples!("tortalk groups", "tortalk groups create Hikers bob carol"))]
pub(crate) struct Groups {
    #[command(subcommand)]
    pub(crate) command: Option<GroupsCommand>,
}

#[derive(Debug, Subcommand)]
pub(crate) enum GroupsCommand {
    /// List your groups and invitations (default)
    #[command(after_help = examples!("tortalk groups list"))]
    List,
    /// Create a group, and invite contacts or members of your other groups
    #[command(after_help = examples!("tortalk groups create Hikers bob carol"))]
    Create {
        /// Its name
        name: String,
        /// The people to invite
        #[arg(value_name = "PERSON")]
        people: Vec<String>,
        /// Also invite the members of this group, and take its timer
        #[arg(long, value_name = "GROUP")]
        from: Option<String>,
        #[command(flatten)]
        wait: Wait,
    },
    /// Show a group's members and settings
    #[command(after_help = examples!("tortalk groups show Hikers"))]
    Show {
        /// The group's name or id
        group: String,
    },
    /// Accept an invitation. Members learn your name and your relays
    #[command(after_help = examples!("tortalk groups accept Hikers"))]
    Accept(InGroup),
    /// Decline an invitation
    #[command(after_help = examples!("tortalk groups decline Hikers"))]
    Decline(InGroup),
    /// Leave a group; its messages are kept
    ///
    /// An owner has to hand the group over, or close it.
    #[command(after_help = examples!(
        "tortalk groups leave Hikers",
        "tortalk groups leave Hikers --hand-over bob"
    ))]
    Leave {
        #[command(flatten)]
        target: InGroup,
        /// Make this member the owner first
        #[arg(long, value_name = "PERSON")]
        hand_over: Option<String>,
        #[command(flatten)]
        confirmation: Confirmation,
    },
    /// End a group that you own, for everybody; its messages are kept
    #[command(after_help = examples!("tortalk groups close Hikers"))]
    Close {
        #[command(flatten)]
        target: InGroup,
        #[command(flatten)]
        confirmation: Confirmation,
    },
    /// Carry a group on in a new one that you own, after its owner was lost
    ///
    /// The new group has the same name, picture, description, timer, admins and members. Only an
    /// admin can do this.
    #[command(after_help = examples!("tortalk groups continue Hikers"))]
    Continue {
        #[command(flatten)]
        target: InGroup,
        #[command(flatten)]
        confirmation: Confirmation,
    },
    /// Invite a person, who gets earlier messages only if history is on
    #[command(after_help = examples!("tortalk groups add Hikers dave"))]
    Add(OfMember),
    /// Remove a member, or withdraw an invitation
    #[command(after_help = examples!("tortalk groups remove Hikers dave"))]
    Remove {
        #[command(flatten)]
        member: OfMember,
        #[command(flatten)]
        confirmation: Confirmation,
    },
    /// Remove a spammer, delete all their messages, and end the link that they used
    #[command(after_help = examples!("tortalk groups purge Hikers mallory"))]
    Purge {
        #[command(flatten)]
        member: OfMember,
        #[command(flatten)]
        confirmation: Confirmation,
    },
    /// Send a member a contact request, to write to them privately
    #[command(after_help = examples!("tortalk groups message Hikers dave"))]
    Message(OfMember),
    /// Block a member, in all groups and in private
    #[command(after_help = examples!("tortalk groups block Hikers mallory"))]
    Block {
        /// The group's name or id
        group: String,
        /// The person's name or torTalk number
        person: String,
    },
    /// Make a member an admin
    #[command(after_help = examples!("tortalk groups promote Hikers bob"))]
    Promote(OfMember),
    /// Make an admin a plain member
    #[command(after_help = examples!("tortalk groups demote Hikers bob"))]
    Demote(OfMember),
    /// Make a member the owner, and become a plain member
    #[command(after_help = examples!("tortalk groups handover Hikers bob"))]
    Handover {
        #[command(flatten)]
        member: OfMember,
        #[command(flatten)]
        confirmation: Confirmation,
    },
    /// Change a group's name, or who may write
    #[command(after_help = examples!("tortalk groups set Hikers --announcements on"))]
    Set {
        #[command(flatten)]
        target: InGroup,
        /// The new name
        #[arg(long, required_unless_present = "announcements")]
        name: Option<String>,
        /// Let only the owner and the admins write
        #[arg(long, value_parser = ["on", "off"])]
        announcements: Option<String>,
    },
    /// Set or remove a group's description
    #[command(after_help = examples!(
        "tortalk groups describe Hikers \"Sundays at nine, by the bridge\"",
        "tortalk groups describe Hikers --remove"
    ))]
    Describe {
        #[command(flatten)]
        target: InGroup,
        /// The description (at most 2,000 bytes), or `-` to read it from standard input
        #[arg(required_unless_present = "remove")]
        text: Vec<String>,
        /// Remove the description
        #[arg(long, conflicts_with = "text")]
        remove: bool,
    },
    /// Pin a message for every member (at most three)
    ///
    /// `tortalk conversations pin group:NAME` pins the group in your own list instead.
    #[command(after_help = examples!("tortalk groups pin 3fa85c10"))]
    Pin(OfMessage),
    /// Unpin a message
    #[command(after_help = examples!("tortalk groups unpin 3fa85c10"))]
    Unpin(OfMessage),
    /// Choose whether people who join get earlier messages
    ///
    /// They get what was written in the last 30 days while this was on, except disappearing
    /// messages. Every member sees the change.
    #[command(after_help = examples!("tortalk groups history Hikers on"))]
    History {
        #[command(flatten)]
        target: InGroup,
        /// The new state
        #[arg(value_parser = ["on", "off"])]
        switch: String,
    },
    /// Show your link to a group, which is created if you have none
    #[command(after_help = examples!("tortalk groups link Hikers --qr"))]
    Link(GroupLink),
    /// Ask to join the group of a link. Members learn your name and your relays
    ///
    /// If you have no relay, you use the link's, for this group only. If its admin is out of reach,
    /// your connected contacts get the request, to pass it on.
    #[command(after_help = examples!("tortalk groups join -"))]
    Join {
        /// The link, or `-` to read it from standard input
        #[arg(required = true)]
        link: Vec<String>,
        #[command(flatten)]
        wait: Wait,
    },
    /// Stop asking to join a group
    #[command(after_help = examples!("tortalk groups withdraw Hikers"))]
    Withdraw {
        /// The group's name or id
        group: String,
    },
    /// List or answer the requests that your link has brought
    #[command(after_help = examples!("tortalk groups requests Hikers accept dave"))]
    Requests {
        #[command(flatten)]
        target: InGroup,
        /// The answer. A declined person is not told
        #[arg(value_parser = ["accept", "decline"], requires = "person")]
        answer: Option<String>,
        /// The person's name or torTalk number
        person: Option<String>,
    },
}

#[derive(Debug, Args)]
pub(crate) struct GroupLink {
    /// The group's name or id
    pub(crate) group: String,
    /// Admit people without approval, unless they were removed before
    #[arg(long, group = "mode")]
    pub(crate) open: bool,
    /// Make an open link need approval again
    #[arg(long, group = "mode")]
    pub(crate) approval: bool,
    /// Print a link that opens the web app of your relay, for people without torTalk
    #[arg(long, conflicts_with = "revoke")]
    pub(crate) web: bool,
    /// End the link, and drop its requests
    #[arg(long, group = "mode")]
    pub(crate) revoke: bool,
    /// Also show the link as a QR code
    #[arg(long, conflicts_with = "revoke")]
    pub(crate) qr: bool,
}

#[derive(Debug, Args)]
pub(crate) struct InGroup {
    /// The group's name or id
    #[arg(value_name = "GROUP")]
    pub(crate) selector: String,
    #[command(flatten)]
    pub(crate) wait: Wait,
}

#[derive(Debug, Args)]
pub(crate) struct OfMember {
    #[command(flatten)]
    pub(crate) target: InGroup,
    /// The person's name or torTalk number
    pub(crate) person: String,
}

#[derive(Debug, Args)]
pub(crate) struct OfMessage {
    /// The message's id, as shown by `history`
    pub(crate) id: String,
    #[command(flatten)]
    pub(crate) wait: Wait,
}
