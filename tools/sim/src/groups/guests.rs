//! Histories of people without a relay, who use the link of a stranger's group.

use tortalk_api::protocol::GroupAction::{
    Approve, Close, Leave, Link, OpenLink, Reject, Remove, Withdraw,
};

use super::{Act, History, Network};
use crate::plan::CrashPoint;
use crate::rng::SimRng;
use crate::time::{HOUR, MINUTE, SECOND};

impl History {
    /// Starts a history in which 1 and 2 have the creator's link. Their contacts 3 and 4, each on
    /// the same network as them, never see it.
    pub fn guests() -> Self {
        Self {
            contacts: vec![(1, 3), (2, 4)],
            steps: vec![(0, Act::Change(Link), 0), (0, Act::Wait(MINUTE), 0)],
            ..Self::star(Network::Guests, 5, 1)
        }
    }

    /// Draws a history in which the guests come and go, and write to their contacts meanwhile.
    pub fn random_guests(seed: u64) -> Self {
        let (mut dice, mut history) = (SimRng::branch(seed, 86), Self { seed, ..Self::guests() });
        for remaining in (0..dice.between(15..=30)).rev() {
            let guest = 1 + dice.index(2);
            let (contact, anybody) = (guest + 2, dice.index(3));
            let point = *dice.pick(&[CrashPoint::BeforeCommit, CrashPoint::BeforeOutput]);
            history.steps.push(match dice.below(20) {
                0..4 => (guest, Act::Ask, 0),
                4..7 => (0, Act::Change(*dice.pick(&[Approve, Approve, Reject, Remove])), guest),
                7 => (0, Act::Change(*dice.pick(&[Link, OpenLink])), 0),
                8 => (guest, Act::Change(*dice.pick(&[Withdraw, Leave])), 0),
                9 => (guest, *dice.pick(&[Act::Discard, Act::NewInvite]), 0),
                10..12 => (anybody, Act::Write, 0),
                12..15 => (contact, Act::Tell, guest),
                15 => (guest, Act::OtherGroup, contact),
                16..18 => (contact, Act::Move, dice.index(3)),
                // These end the check or the group, so they come late.
                18 if remaining < 5 => (guest, Act::KeepRelay, 0),
                19 if remaining < 5 => (0, Act::Change(Close), 0),
                _ => (guest, Act::Crash(point, SECOND), 0),
            });
            history.steps.push((0, Act::Wait(*dice.pick(&[5, 3 * SECOND, MINUTE, HOUR])), 0));
        }
        history
    }
}
