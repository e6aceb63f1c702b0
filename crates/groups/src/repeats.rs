//! Noticing that a member asks again for what they have confirmed (spec/group-keys.md, section 5).

use tortalk_model::limits::CARRY_AHEAD_MAX;
use tortalk_model::{IdentityKey, UnixMillis};

use crate::host::Context;
use crate::log::Node;
use crate::peer::DAY;
use crate::sets::{Ranges, Summary};
use crate::{Group, Line, LineKind, Operation};

/// The newest status of a member.
#[derive(Default)]
pub(crate) struct LastStatus {
    /// The `sent_at` of its packet.
    pub(crate) sent_at: u64,
    /// The `seq` that their card had then.
    pub(crate) card_seq: u64,
    /// The earliest time for another line about them, by the groups' clock.
    pub(crate) next_line: u64,
}

impl LastStatus {
    /// Records a status that lists this `seq` of its sender's card. Returns false if a later one
    /// has overtaken it. A restored profile has a new card, and perhaps another clock.
    // req: GKY-14
    pub(crate) fn advance(&mut self, sent_at: UnixMillis, listed_seq: u64, known_seq: u64) -> bool {
        let is_earlier = sent_at.0 < self.sent_at
            && self.sent_at < sent_at.saturating_add(CARRY_AHEAD_MAX).0
            && listed_seq <= self.card_seq;
        if !is_earlier {
            (self.sent_at, self.card_seq) = (sent_at.0, listed_seq.max(known_seq));
        }
        !is_earlier
    }
}

impl Group {
    /// Returns true if a member has written this status before they knew of our join. It then
    /// lists no content but ours.
    // req: GKY-14
    pub(crate) fn is_for_invitee(&self, by: &IdentityKey, listed: &Summary) -> bool {
        let is_ours = |node: &&Node| node.operation == Operation::Join && node.subject == self.me;
        // Only then do we remember what they confirmed before this join.
        let is_back = self.readers.is_successor(&self.me) || self.attendance(self.me).count() > 1;
        let join = self.log.nodes.iter().rfind(is_ours).filter(|_| is_back && self.is_member(by));
        join.zip(self.peers.get(by)).is_some_and(|(join, peer)| {
            !listed.control.contains(join.index) && !peer.confirmed.control.contains(join.index)
        })
    }

    /// Tells the user if a member gets a message again among the content that they no longer list.
    // req: GKY-15
    pub(crate) fn report_repeat(&mut self, cx: &mut Context<'_>, by: IdentityKey, lost: &Ranges) {
        let is_sent_again = self.is_member(&by)
            && self.is_member(&self.me)
            && self.entries_in(lost).any(|(slot, entry)| {
                !entry.is_timed && entry.deletion.is_empty() && self.is_reader(&by, *slot, entry)
            });
        let now = cx.shared.clock;
        if let Some(peer) = self.peers.get_mut(&by)
            && is_sent_again
            && peer.last_status.next_line <= now
        {
            peer.last_status.next_line = now + DAY;
            self.show_line(cx, by, &Line::new(LineKind::FetchedAgain, by));
        }
    }
}
