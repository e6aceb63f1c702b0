//! Networks with more strangers than a node links with (spec/limits.md).
//!
//! If every newcomer replaced an idle link, the replaced ones would dial again and compete with the
//! one who has a request. A newcomer is therefore parked until its first frame, which shows whether
//! it has added us.

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_model::limits::reach::EVICTION_INTERVAL;
use tortalk_model::limits::{AUTH_TIMEOUT, STRANGER_LINKS_MAX};
use tortalk_model::{MonoMillis, Now};
use tortalk_wire::{ByeReason, Frame};

use super::Link;
use crate::step::Step;
use crate::{LinkAction, LinkId, Mesh, Read};

/// Maximum links that wait for their first frame.
const PARKED_MAX: usize = 16;
/// Maximum links with fellow members. A small limit could split a full room into cliques.
const MEMBER_LINKS_MAX: usize = 256;
/// The age at which a stranger's link has done its work: cards and any request come first.
const IDLE_AFTER: Duration = Duration::from_secs(30);
/// The time for which a full peer's refusal marks the nearby list as incomplete.
const REFUSAL_SHOWN_FOR: Duration = Duration::from_secs(90);

/// The strangers beyond the limit.
#[derive(Default)]
pub(crate) struct Crowd {
    parked: BTreeMap<LinkId, Link>,
    next_eviction: MonoMillis,
    incomplete_until: MonoMillis,
}

impl Crowd {
    pub(super) fn park(&mut self, link: Link) {
        self.parked.insert(link.id, link);
    }

    pub(crate) fn take(&mut self, id: LinkId) -> Option<Link> {
        self.parked.remove(&id)
    }

    /// Records that a stranger has closed a link by policy before greeting us.
    pub(crate) fn record_refusal(&mut self, now: MonoMillis) {
        self.incomplete_until = now + REFUSAL_SHOWN_FOR;
    }

    pub(crate) fn deadline(&self) -> Option<MonoMillis> {
        self.parked.values().map(|link| link.up_at + AUTH_TIMEOUT).min()
    }

    pub(crate) fn close_overdue<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.mono;
        for (id, _) in self.parked.extract_if(.., |_, link| now >= link.up_at + AUTH_TIMEOUT) {
            step.ready.links.push(LinkAction::Close(id, ByeReason::Policy));
        }
    }
}

impl Mesh {
    /// Returns true if this node or its neighbours have no room for further strangers.
    pub fn is_nearby_incomplete(&self, now: Now) -> bool {
        self.stranger_links().count() >= STRANGER_LINKS_MAX
            || now.mono < self.links.crowd.incomplete_until
    }

    /// Returns true if `link` would exceed the limit on strangers.
    pub(super) fn is_full_for(&self, link: &Link) -> bool {
        if self.is_fellow(link) {
            return self.links.values().filter(|one| self.is_fellow(one)).count()
                >= MEMBER_LINKS_MAX;
        }
        !self.contact_book.is_accepted(&link.peer.identity)
            && self.stranger_links().count() >= STRANGER_LINKS_MAX
    }

    /// Returns true if the peer is no contact, but shares a group with us.
    fn is_fellow(&self, link: &Link) -> bool {
        let peer = &link.peer.identity;
        self.contact_book.members.fellows.contains(peer) && !self.contact_book.is_accepted(peer)
    }

    pub(super) fn may_park(&self, now: MonoMillis) -> bool {
        self.links.crowd.parked.len() < PARKED_MAX && self.replaceable_link(now).is_some()
    }

    /// Takes a parked link into use if its first frame shows that the peer has added us, and closes
    /// it otherwise. Returns true if it is in use.
    // req: LIM-12
    pub(crate) fn unpark<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        mut link: Link,
        first: &Frame,
    ) -> bool {
        link.up_at = step.now.mono;
        // A node proves its contact mailbox only to those whom it has accepted (GSP-07).
        let has_added_us = matches!(first, Frame::Mailboxes(all) if all.proofs().len() > 1);
        if !has_added_us || self.is_fellow(&link) || self.admission_refusal(&link).is_some() {
            step.ready.links.push(LinkAction::Close(link.id, ByeReason::Policy));
            return false;
        }
        if let Some(idle) = self.replaceable_link(link.up_at).filter(|_| self.is_full_for(&link)) {
            self.links.close(step, idle, ByeReason::Policy);
            self.links.crowd.next_eviction = link.up_at + EVICTION_INTERVAL;
        }
        self.establish(step, link);
        true
    }

    /// Returns the oldest idle link of a stranger, preferring those who await no answer.
    fn replaceable_link(&self, now: MonoMillis) -> Option<LinkId> {
        let idle = self.stranger_links().filter(|link| now >= link.up_at + IDLE_AFTER);
        let oldest = idle.min_by_key(|link| (link.proved.len() > 1, link.up_at))?;
        (now >= self.links.crowd.next_eviction).then_some(oldest.id)
    }

    fn stranger_links(&self) -> impl Iterator<Item = &Link> {
        let open = self.links.values().filter(|link| !link.is_closing() && !self.is_fellow(link));
        open.filter(|link| !self.contact_book.is_accepted(&link.peer.identity))
    }
}
