//! The members from whom a group's file can be fetched, and when to ask for more.

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_mesh::LinkId;
use tortalk_model::{IdentityKey, MonoMillis};

use super::Failure;
use super::task::{Conditions, Task};
use crate::files::{Route, TransferEvent};

/// Without a linked member, the author gets this long to announce an upload unasked.
const ASK_AFTER: Duration = Duration::from_secs(30);
/// The delay doubles, and asking ends after about a week.
const ASKS_MAX: u32 = 15;
/// A member who has failed this often is not tried before the next regular question.
const FAILURES_MAX: u8 = 3;

#[derive(Default)]
pub(super) struct Holders {
    /// True if a linked member waits for this node to get the file.
    pub(super) is_awaited: bool,
    /// In the order in which they are tried.
    offering: Vec<IdentityKey>,
    /// The source of the running attempt.
    current: Option<IdentityKey>,
    failures: BTreeMap<IdentityKey, u8>,
    /// True if the members were asked after the last source had ended.
    are_asked: bool,
    ask_at: Option<MonoMillis>,
    asks: u32,
}

impl Holders {
    pub(super) fn new(author: IdentityKey) -> Self {
        Self { offering: vec![author], ..Self::default() }
    }

    pub(super) fn restart(&mut self) {
        (self.are_asked, self.ask_at, self.asks) = (false, None, 0);
        self.failures.clear();
    }

    pub(super) fn add(&mut self, member: IdentityKey) {
        if !self.offering.contains(&member) && self.failures.get(&member) < Some(&FAILURES_MAX) {
            self.offering.push(member);
        }
    }

    pub(super) fn links(&self, route: &Route) -> impl Iterator<Item = LinkId> {
        self.current.iter().chain(&self.offering).filter_map(|member| *route.members.get(member)?)
    }

    pub(super) fn on_started(&mut self, route: &Route, link: Option<LinkId>) {
        self.current = self
            .offering
            .iter()
            .copied()
            .find(|one| link.is_some() && route.members.get(one) == Some(&link));
    }

    /// Returns true if the failure was that of a member, whom the next one replaces at once.
    pub(super) fn on_failure(&mut self, failure: Failure, now: MonoMillis) -> bool {
        let source = self.current.take();
        self.are_asked &= source.is_none();
        if failure == Failure::Incomplete {
            self.ask_at = Some(now);
        }
        let Some(member) =
            source.filter(|_| matches!(failure, Failure::Stopped(_) | Failure::BadData))
        else {
            return false;
        };
        self.offering.retain(|other| *other != member);
        *self.failures.entry(member).or_default() += 1;
        true
    }

    /// Asks the members if that is due. Returns the time of the next question.
    pub(super) fn ask(
        &mut self,
        task: &mut Task,
        conditions: &Conditions<'_>,
    ) -> Option<MonoMillis> {
        let (now, has_link) =
            (conditions.now, conditions.route.members.values().any(Option::is_some));
        let is_regular = *self.ask_at.get_or_insert(now + ASK_AFTER) <= now && self.asks < ASKS_MAX;
        if is_regular {
            self.ask_at = Some(now + ASK_AFTER * (1 << self.asks));
            self.asks += 1;
            self.failures.clear();
        }
        if is_regular || has_link && !self.are_asked {
            self.are_asked = true;
            task.commit(TransferEvent::Missing(Vec::new()));
        }
        self.ask_at.filter(|_| self.asks < ASKS_MAX)
    }
}
