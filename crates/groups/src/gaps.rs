//! Telling a member that messages have passed their time without reaching them.

use tortalk_model::IdentityKey;
use tortalk_model::limits::groups::STATUS_ENTRIES_MAX;

use crate::host::Context;
use crate::notes::Note;
use crate::peer::DAY;
use crate::readers::Past;
use crate::{Group, Item, Line, LineKind};

/// The messages that are named at once. One is enough for the line.
const NAMED_MAX: usize = 4;

impl Group {
    /// Stops passing on the content whose time is over, and remembers the last message of each
    /// chain among it.
    pub(crate) fn expire_entries(&mut self, cx: &mut Context<'_>) {
        let now = cx.shared.clock;
        let mut last = std::collections::BTreeMap::new();
        for ((chain, number), entry) in &self.entries {
            if entry.until <= now
                && entry.id == entry.target
                && !entry.is_timed
                && self.meta.received.contains((*chain, *number))
                && self.lapsed.get(chain).is_none_or(|(known, _)| known < number)
            {
                // A newcomer has not missed what was never addressed to them.
                let addressed = |past: &Past| Past { is_history: false, ..past.clone() };
                last.extend(entry.pasts.first().map(|past| (*chain, (*number, addressed(past)))));
            }
        }
        for (chain, message) in last {
            self.lapsed.insert(chain, message);
            self.save_lapsed(cx, chain);
        }
        self.drop_entries(cx, |entry| entry.until <= now);
    }

    /// Tells a member which of those they have not confirmed, of one author or of all.
    // req: GRP-33
    pub(crate) fn report_lapsed(&mut self, to: &IdentityKey, author: Option<IdentityKey>) {
        let Some(peer) = self.peers.get(to).filter(|_| !self.lapsed.is_empty()) else { return };
        let chains =
            self.meta.chains.iter().filter(|(_, one)| author.is_none_or(|own| own == *one));
        let missed = chains.filter_map(|(chain, _)| {
            let (number, past) = self.lapsed.get(chain)?;
            let slot = (*chain, *number);
            (!peer.confirmed.content.contains(slot) && self.reads(to, slot, past)).then_some(slot)
        });
        for slot in Vec::from_iter(missed.take(NAMED_MAX)) {
            self.tell(to, Note::Lapsed(slot));
        }
    }

    /// Marks the gap in the conversation. Every member may report it, and a hostile one without
    /// end, so there is at most one line a day.
    // req: GRP-34
    pub(crate) fn receive_lapsed(
        &mut self,
        cx: &mut Context<'_>,
        sender: IdentityKey,
        items: &[Item],
    ) {
        if !self.is_member(&sender) || !self.is_member(&self.me) {
            return;
        }
        let all = items.iter().filter_map(|item| match item {
            Item::Lapsed(chain, number) => Some((*chain, *number)),
            _ => None,
        });
        for slot in all.take(NAMED_MAX) {
            if self.meta.received.contains(slot) || self.meta.gaps.contains(slot) {
                continue;
            }
            self.meta.gaps.insert_range((slot.0, 0), slot.1);
            self.meta.gaps.truncate(STATUS_ENTRIES_MAX);
            if self.meta.next_gap_line <= cx.shared.clock {
                self.meta.next_gap_line = cx.shared.clock + DAY;
                self.show_line(cx, sender, &Line::new(LineKind::Gap, self.me));
            }
        }
    }
}
