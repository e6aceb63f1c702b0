//! The connections that a node without Tor keeps apart at one relay.

use std::collections::VecDeque;

use tortalk_mesh_io::relay_io::RelayAction;
use tortalk_model::MailboxKey;

/// A replaced intro mailbox is remembered until its stream has long been stopped.
const INTRO_MAILBOXES_MAX: usize = 4;

/// The purpose of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Lane {
    /// The intro mailbox, which every invite names beside the identity.
    Intro,
    /// The node's other mailboxes.
    Mailboxes,
    /// Deposits, purges and the reading of cards.
    Outgoing,
}

impl Lane {
    /// Returns true if this lane may take the connection with which the relay came up. That saves
    /// a handshake, for which messages should not wait behind contact requests.
    pub const fn takes_first_connection(self) -> bool {
        !matches!(self, Self::Intro)
    }
}

/// Assigns each action to its lane.
#[derive(Debug, Default)]
pub struct LaneRouter {
    /// The newest first.
    intro_mailboxes: VecDeque<MailboxKey>,
}

impl LaneRouter {
    /// Names the node's current intro mailbox.
    pub fn set_intro_mailbox(&mut self, mailbox: MailboxKey) {
        if !self.intro_mailboxes.contains(&mailbox) {
            self.intro_mailboxes.truncate(INTRO_MAILBOXES_MAX - 1);
            self.intro_mailboxes.push_front(mailbox);
        }
    }

    /// Returns the lane on which `action` is executed.
    // req: RLC-42
    pub fn lane(&self, action: &RelayAction) -> Lane {
        let mailbox = match action {
            RelayAction::Pull { mailbox, .. }
            | RelayAction::Ack { mailbox, .. }
            | RelayAction::StopPull { mailbox, .. }
            | RelayAction::PutCard { mailbox, .. } => mailbox,
            RelayAction::Prove { proof, .. } => &proof.mailbox,
            RelayAction::Connect { .. }
            | RelayAction::Disconnect(_)
            | RelayAction::Deposit { .. }
            | RelayAction::GetCard { .. }
            | RelayAction::Purge { .. } => return Lane::Outgoing,
        };
        if self.intro_mailboxes.contains(mailbox) { Lane::Intro } else { Lane::Mailboxes }
    }
}
