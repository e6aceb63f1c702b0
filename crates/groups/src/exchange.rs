//! Comparing statuses with one member at a time, which finds what no author could deliver.

use tortalk_model::IdentityKey;
use tortalk_records::PacketRoute;

use crate::group::Doubt;
use crate::host::Context;
use crate::packet::StatusKind;
use crate::peer::{DAY, HOUR, SECOND};
use crate::{Group, Stored};

/// The wait before each round. The first rounds run only while something is known to be missing.
const WAITS: [u64; 11] = [5 * SECOND, 300 * SECOND, HOUR, HOUR, DAY, DAY, DAY, DAY, DAY, DAY, DAY];
const FIRST_ROUTINE: u8 = 4;

impl Group {
    pub(crate) fn record_activity(&mut self, cx: &Context<'_>) {
        let (at, round) = self.meta.exchange.unwrap_or((cx.shared.clock + DAY, FIRST_ROUTINE));
        self.meta.exchange = Some((at, round.min(FIRST_ROUTINE)));
    }

    /// Asks a member at once, and others in the following hours.
    pub(crate) const fn start_exchange(&mut self) {
        (self.meta.exchange, self.doubt) = (Some((0, 0)), None);
    }

    pub(crate) fn record_doubt(&mut self, cx: &Context<'_>, sender: IdentityKey, doubt: Doubt) {
        let at = cx.shared.clock + WAITS[0];
        self.meta.exchange = Some((self.meta.exchange.map_or(at, |(due, _)| due.min(at)), 0));
        self.doubt = Some((sender, doubt));
    }

    pub(crate) fn is_open(&self, cx: &mut Context<'_>, doubt: Doubt) -> bool {
        match doubt {
            Doubt::Early(hash) => self.early.iter().any(|(_, event)| event.hash == hash),
            Doubt::Gap(slot) => !self.meta.received.contains(slot),
            Doubt::After(id) => matches!(cx.host.message(&id), Stored::Unknown),
            Doubt::Withheld(by) => {
                self.peers.get(&by).is_some_and(|peer| cx.shared.clock < peer.keys.supplies_until)
            }
        }
    }

    pub(crate) fn run_exchange(&mut self, cx: &mut Context<'_>) {
        let now = cx.shared.clock;
        let Some((_, round)) = self.meta.exchange.take_if(|(at, _)| *at <= now) else { return };
        if round < FIRST_ROUTINE && self.doubt.is_some_and(|(_, doubt)| !self.is_open(cx, doubt)) {
            self.doubt = None;
            return self.record_activity(cx);
        }
        // A member who waits for our key has been answered already.
        let answered = self.doubt.and_then(|(by, doubt)| {
            (round < FIRST_ROUTINE && matches!(doubt, Doubt::Withheld(_))).then_some(by)
        });
        let mut chosen = self.doubt.filter(|_| round == 0 && answered.is_none()).map(|(by, _)| by);
        if self.is_member(&self.me) {
            self.meta.exchange =
                WAITS.get(usize::from(round) + 1).map(|wait| (now + wait, round + 1));
            self.meta.turn = self.meta.turn.wrapping_add(chosen.is_none().into());
            // Each node starts after itself, so that all are asked equally often.
            let ring = self
                .state
                .members
                .range(self.me..)
                .skip(1)
                .chain(self.state.members.range(..self.me))
                .filter(|one| Some(**one) != answered);
            let reachable =
                Vec::from_iter(ring.filter(|one| cx.host.route(one) != PacketRoute::Missing));
            chosen = chosen.or_else(|| {
                Some(*reachable[(self.meta.turn as usize).checked_rem(reachable.len())?])
            });
        }
        if let Some(peer) = chosen.and_then(|person| self.peers.get_mut(&person)) {
            peer.owe(StatusKind::Ask, 0);
        }
    }
}
