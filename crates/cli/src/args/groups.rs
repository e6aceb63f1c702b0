//! The options of `tortalk groups`.

use clap::{Args, Subcommand};

use super::Wait;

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
        /// Also invite the members of this group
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
    #[command(after_help = examples!("tortalk groups leave Hikers"))]
    Leave(InGroup),
    /// Invite a person, who will see no earlier messages
    #[command(after_help = examples!("tortalk groups add Hikers dave"))]
    Add(OfMember),
    /// Remove a member, or withdraw an invitation
    #[command(after_help = examples!("tortalk groups remove Hikers dave"))]
    Remove(OfMember),
    /// Make a member an admin
    #[command(after_help = examples!("tortalk groups promote Hikers bob"))]
    Promote(OfMember),
    /// Make an admin a plain member
    #[command(after_help = examples!("tortalk groups demote Hikers bob"))]
    Demote(OfMember),
    /// Make a member the owner, and become a plain member
    #[command(after_help = examples!("tortalk groups handover Hikers bob"))]
    Handover(OfMember),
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
