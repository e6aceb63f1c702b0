//! The commands that act on messages and conversations.

use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};

use super::Attach;

/// The subcommands for messages and conversations.
#[derive(Debug, Subcommand)]
pub(crate) enum ConversationCommand {
    /// List, save, pause, cancel or remove files and pictures
    #[command(after_help = examples!(
        "tortalk files",
        "tortalk files save 3fa9c2d1 --to ~/Downloads",
        "tortalk files cancel 3fa9c2d1",
        "tortalk send Bob --file map.pdf      send a file"
    ))]
    Files {
        #[command(subcommand)]
        command: Option<super::Files>,
    },

    /// React to a message with an emoji
    ///
    /// You have one reaction per message, so a new one replaces the previous one.
    #[command(after_help = examples!(
        "tortalk react 3fa9c2d1 👍",
        "tortalk react 3fa9c2d1 --remove"
    ))]
    React(React),

    /// Change the text of a message that you sent in the last 7 days
    #[command(after_help = examples!("tortalk edit 3fa9c2d1 see you at nine"))]
    Edit(Edit),

    /// Send the text or file of a message to someone else
    #[command(after_help = examples!(
        "tortalk forward 3fa9c2d1 Carol",
        "tortalk forward 3fa9c2d1 @self      keep it in Note to self"
    ))]
    Forward(Forward),

    /// Delete messages from your devices, or for everyone
    ///
    /// A message that has not been delivered yet is no longer sent.
    #[command(after_help = examples!(
        "tortalk delete 3fa9c2d1 91c07be4",
        "tortalk delete 3fa9c2d1 --for-everyone --yes"
    ))]
    Delete(Delete),

    /// Show or set the timer for disappearing messages
    ///
    /// The timer applies to new messages from both of you. It starts for the recipient when they
    /// read a message, and for the sender when it has been delivered.
    #[command(after_help = examples!(
        "tortalk timer Bob          show the setting",
        "tortalk timer Bob 5 min",
        "tortalk timer Bob 4w",
        "tortalk timer Bob off"
    ))]
    Timer(Timer),

    /// Export a conversation as text, JSON or HTML
    ///
    /// The export is not encrypted. Disappearing messages are left out. With --output FILE, the
    /// files that are on this device are copied into the folder FILE.files.
    #[command(after_help = examples!(
        "tortalk export Bob | less",
        "tortalk export Bob --output bob.html",
        "tortalk export Bob --format json | jq '.items | length'"
    ))]
    Export(Export),

    /// List, pin, archive, clear or delete conversations
    #[command(after_help = examples!(
        "tortalk conversations",
        "tortalk conversations pin Bob",
        "tortalk conversations clear Bob"
    ))]
    Conversations {
        #[command(subcommand)]
        command: Option<Conversations>,
    },

    /// Permanently erase this profile: its keys, contacts, messages, files and settings
    ///
    /// The keys are erased first. No passphrase is needed, and torTalk is stopped if it is running.
    /// Backups, saved recovery sheets, exports and your contacts' copies are not affected, and your
    /// contacts are not notified.
    #[command(after_help = examples!(
        "tortalk delete-everything",
        "tortalk --profile work delete-everything --yes"
    ))]
    DeleteEverything(Confirmation),
}

/// The option of commands that send something.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Wait {
    /// How long to wait for delivery (0 to return immediately)
    #[arg(
        long = "wait",
        value_name = "SECONDS",
        default_value_t = 10,
        value_parser = clap::value_parser!(u64).range(..=86_400)
    )]
    pub(crate) seconds: u64,
}

/// The option of commands that destroy something.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Confirmation {
    /// Do not ask for confirmation
    #[arg(long)]
    pub(crate) yes: bool,
}

#[derive(Debug, Args)]
pub(crate) struct React {
    /// The message's id, as shown by `history`
    pub(crate) id: String,

    /// One emoji
    #[arg(required_unless_present = "remove")]
    pub(crate) emoji: Option<String>,

    /// Remove your reaction
    #[arg(long, conflicts_with = "emoji")]
    pub(crate) remove: bool,

    #[command(flatten)]
    pub(crate) wait: Wait,
}

#[derive(Debug, Args)]
pub(crate) struct Edit {
    /// The message's id, as shown by `history`
    pub(crate) id: String,

    /// The new text. Multiple words are joined with spaces; a single `-` reads standard input
    #[arg(required = true)]
    pub(crate) text: Vec<String>,

    #[command(flatten)]
    pub(crate) wait: Wait,
}

#[derive(Debug, Args)]
pub(crate) struct Forward {
    /// The message's id, as shown by `history`
    pub(crate) id: String,

    /// The recipient, or @self
    pub(crate) who: String,

    /// Forward all pictures and videos of the message's album, as one album
    #[arg(long)]
    pub(crate) album: bool,

    #[command(flatten)]
    pub(crate) wait: Wait,
}

#[derive(Debug, Args)]
pub(crate) struct Delete {
    /// The messages' ids, as shown by `history`
    #[arg(required = true, value_name = "ID")]
    pub(crate) ids: Vec<String>,

    /// Also ask the recipient's device to delete them. Only for messages that you sent in the last
    /// 7 days, or any in a group where you are an admin; a marker remains on both sides
    #[arg(long)]
    pub(crate) for_everyone: bool,

    #[command(flatten)]
    pub(crate) confirmation: Confirmation,

    #[command(flatten)]
    pub(crate) wait: Wait,
}

#[derive(Debug, Args)]
pub(crate) struct Timer {
    /// A contact, or @self
    pub(crate) who: String,

    /// From 30 seconds to 4 weeks, such as 30s, 5m, 1h, 1d or 4w; or `off`
    pub(crate) duration: Vec<String>,

    #[command(flatten)]
    pub(crate) wait: Wait,
}

#[derive(Debug, Args)]
pub(crate) struct Export {
    /// A contact, group:NAME or @self
    pub(crate) who: String,

    /// The format [default: by the extension of --output, otherwise text]
    #[arg(long, value_enum)]
    pub(crate) format: Option<ExportFormat>,

    /// The file to create, which only you can read [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    pub(crate) output: Option<PathBuf>,

    /// Overwrite the file if it exists
    #[arg(long, requires = "output")]
    pub(crate) replace: bool,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum ExportFormat {
    Text,
    Json,
    Html,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Conversations {
    /// List the conversations: pinned ones first, then the most recent
    #[command(after_help = examples!("tortalk conversations list --archived"))]
    List {
        /// List the archived conversations instead
        #[arg(long)]
        archived: bool,
    },

    /// Keep a conversation at the top of the list
    #[command(after_help = examples!("tortalk conversations pin Bob"))]
    Pin(Who),

    /// Unpin a conversation
    #[command(after_help = examples!("tortalk conversations unpin Bob"))]
    Unpin(Who),

    /// Hide a conversation from the list until its next message
    #[command(after_help = examples!("tortalk conversations archive Bob"))]
    Archive(Who),

    /// Return an archived conversation to the list
    #[command(after_help = examples!("tortalk conversations unarchive Bob"))]
    Unarchive(Who),

    /// Stop the notifications of a conversation, in every app
    #[command(after_help = examples!("tortalk conversations mute Bob"))]
    Mute(Who),

    /// Unmute a conversation
    #[command(after_help = examples!("tortalk conversations unmute Bob"))]
    Unmute(Who),

    /// Show or replace the unsent text of a conversation
    #[command(after_help = examples!("tortalk conversations draft Bob"))]
    Draft {
        #[command(flatten)]
        chat: Who,
        /// The new text; an empty one removes the draft
        text: Option<String>,
    },

    /// Delete all messages of a conversation from your devices
    #[command(after_help = examples!("tortalk conversations clear Bob --yes"))]
    Clear(Removal),

    /// Clear a conversation and remove it from the list. The contact is kept
    #[command(after_help = examples!("tortalk conversations delete Bob --yes"))]
    Delete(Removal),
}

#[derive(Debug, Args)]
pub(crate) struct Who {
    /// A contact's name, a torTalk number, or @self
    pub(crate) who: String,
}

#[derive(Debug, Args)]
pub(crate) struct Removal {
    /// A contact's name, a torTalk number, or @self
    pub(crate) who: String,

    #[command(flatten)]
    pub(crate) confirmation: Confirmation,
}

#[derive(Debug, Args)]
pub(crate) struct Send {
    /// The recipient
    pub(crate) who: String,

    /// The message. Multiple words are joined with spaces; a single `-` reads standard input
    #[arg(required_unless_present_any = ["files", "folders"])]
    pub(crate) text: Vec<String>,

    #[command(flatten)]
    pub(crate) attach: Attach,

    /// Reply to the message with this id, as shown by `history`
    #[arg(long, value_name = "ID")]
    pub(crate) reply_to: Option<String>,

    #[command(flatten)]
    pub(crate) wait: Wait,
}

#[derive(Debug, Args)]
pub(crate) struct Chat {
    /// The person to chat with
    pub(crate) who: String,
}

#[derive(Debug, Args)]
pub(crate) struct History {
    /// Show only the conversation with this person
    pub(crate) who: Option<String>,

    /// Show only messages that contain all of these words
    #[arg(long, value_name = "WORDS")]
    pub(crate) search: Option<String>,

    /// Show at most the N most recent messages
    #[arg(long, value_name = "N", default_value_t = 50)]
    pub(crate) limit: usize,

    /// Below each sent message, show its delivery steps so far and what it is waiting for
    #[arg(long = "where")]
    pub(crate) steps: bool,

    /// In a group, show each join and invitation on a line of its own
    #[arg(long)]
    pub(crate) unfold: bool,
}
