//! Following key changes and restores (spec/group-delivery.md, section 6).

use std::collections::BTreeSet;

use tortalk_model::IdentityKey;
use tortalk_records::{ContactStatus, Retirement, Write};

use crate::groups::Shared;
use crate::host::Context;
use crate::log::Node;
use crate::packet::StatusKind;
use crate::peer::LinkState;
use crate::sets::Ranges;
use crate::{Group, Operation, Stored};
use crate::{Line, LineKind};

/// The key changes that are followed at once.
pub(crate) const SUCCESSIONS_MAX: usize = 8;
/// The members whom a restored node asks at once. Each answers with all that it lacks.
const ASKED_AFTER_RESTORE_MAX: usize = 3;
/// A node signs the removal of a key and the admission of its successor within this time.
const REPLACEMENT_MS: u64 = 1000;

impl Group {
    /// Returns our earlier identity if it is a member, whose place we are still to take.
    pub(crate) fn predecessor(&self, shared: &Shared) -> Option<IdentityKey> {
        shared.former.iter().copied().find(|former| self.is_member(former))
    }

    /// Signs the events that follow from a key change, or from an admin's departure.
    // req: GRP-16
    pub(crate) fn keep_up(&mut self, cx: &mut Context<'_>) {
        self.date_readers(cx);
        let me = self.me;
        if let Some(owner) = self.state.owner.filter(|owner| cx.shared.former.contains(owner)) {
            self.sign_allowed(cx, owner, [Operation::Admit(me), Operation::Handover(me)]);
        }
        let was_in =
            cx.shared.former.iter().any(|former| self.attendance(*former).any(|joins| joins));
        if was_in && self.attendance(me).next().is_none() && self.takes_a_place(cx.shared) {
            self.sign_allowed(cx, me, [Operation::Join]);
        }
        if self.is_member(&me) && self.state.is_staff(&me) {
            for person in Vec::from_iter(self.state.admitted.union(&self.state.admins).copied()) {
                if !self.state.admitted.contains(&person) {
                    self.sign_allowed(cx, me, [Operation::Demote(person)]);
                } else if self.state.owner == Some(person) {
                    // Nobody can remove an owner's lost key, but its successor still belongs.
                    let heir = heir_of(cx, person).filter(|heir| !self.names(heir));
                    self.sign_allowed(cx, me, heir.map(Operation::Admit));
                } else if cx.retirement(&person).is_some()
                    && self.state.allows(&me, &Operation::Remove(person))
                {
                    let heir = heir_of(cx, person).filter(|heir| !self.peers.contains_key(heir));
                    let rank = heir
                        .filter(|_| self.state.admins.contains(&person))
                        .map(Operation::Promote);
                    self.sign_allowed(
                        cx,
                        me,
                        [Operation::Remove(person)]
                            .into_iter()
                            .chain(heir.map(Operation::Admit))
                            .chain(rank),
                    );
                }
            }
        }
        self.withhold_history_of_retired_keys(cx);
        self.review_requests(cx);
        self.review_avatar(cx);
        // An invitation that has ended leaves nothing to keep.
        if self.is_kept && !was_in && !self.has_ever_joined() && !self.state.admitted.contains(&me)
        {
            self.discard(cx);
        }
        self.needs_upkeep = false;
    }

    /// A newcomer cannot verify the change of a key whose card they never had. They would take its
    /// messages for a stranger's, and refuse the successor's edits.
    // req: GRP-07
    fn withhold_history_of_retired_keys(&mut self, cx: &mut Context<'_>) {
        if !self.meta.chains.iter().any(|(_, author)| self.readers.is_retired(author)) {
            return;
        }
        let retired = self.entries.values().filter(|entry| self.readers.is_retired(&entry.author));
        let ids = BTreeSet::from_iter(retired.map(|entry| entry.id));
        let mut changed = Vec::new();
        for (slot, entry) in &mut self.entries {
            let is_history = entry.pasts.iter().any(|past| past.is_history);
            if is_history && (ids.contains(&entry.id) || ids.contains(&entry.target)) {
                entry.pasts.iter_mut().for_each(|past| past.is_history = false);
                changed.push(*slot);
            }
        }
        if !changed.is_empty() {
            changed.into_iter().for_each(|slot| self.save_entry(cx, slot));
            self.peers.values_mut().for_each(|peer| peer.withdraw(cx));
        }
    }

    /// Returns true if our admission continues a membership, and so is no new invitation.
    fn takes_a_place(&self, shared: &Shared) -> bool {
        let mut admissions =
            self.log.nodes.iter().filter(|node| node.operation == Operation::Admit(self.me));
        self.predecessor(shared).is_some()
            || admissions.any(|admission| {
                self.replaced_by(admission).is_some_and(|removal| {
                    let is_earlier =
                        |node: &&Node| removal.follows(node) && node.index != removal.index;
                    let theirs =
                        || self.log.nodes.iter().filter(|node| node.subject == removal.subject);
                    let ends = || {
                        theirs().filter(|node| {
                            node.operation == Operation::Leave
                                || matches!(node.operation, Operation::Remove(_))
                                    && is_earlier(node)
                        })
                    };
                    shared.former.contains(&removal.subject)
                        && theirs().any(|join| {
                            matches!(join.operation, Operation::Join | Operation::Create(_))
                                && ends().all(|end| join.follows(end))
                        })
                })
            })
    }

    /// Returns the removal that was signed together with an admission.
    pub(crate) fn replaced_by(&self, admission: &Node) -> Option<&Node> {
        let stamp = &admission.event.stamp;
        self.log.node(stamp.heads.first()?).filter(|before| {
            matches!(before.operation, Operation::Remove(_))
                && before.event.stamp.sent_at.0.abs_diff(stamp.sent_at.0) < REPLACEMENT_MS
        })
    }

    /// Leaves one line for a key change, which takes up to five events.
    pub(crate) fn describe_succession(&self, cx: &Context<'_>, node: &Node, lines: &mut Vec<Line>) {
        lines.retain_mut(|line| {
            let subject = line.subject;
            if line.kind == LineKind::Removed {
                line.kind = match cx.retirement(&subject) {
                    Some(Retirement::Moved(_)) => LineKind::Succeeded,
                    Some(Retirement::Revoked) => LineKind::KeyRetired,
                    None => line.kind,
                };
                // The statement has had its own line.
                return !cx.shared.statements.contains_key(&subject);
            }
            let Some((admit, old)) = self.succession_to(cx, &subject) else { return true };
            match line.kind {
                LineKind::Invited => node.index != admit.index,
                LineKind::Promoted => {
                    !node.event.stamp.heads.contains(&admit.event.hash)
                        || self.replaced_by(admit).is_none()
                        || node.event.stamp.sent_at.0.abs_diff(admit.event.stamp.sent_at.0)
                            >= REPLACEMENT_MS
                }
                LineKind::Owner => node.event.author != old,
                LineKind::Joined if self.attendance(subject).count() == 1 => {
                    line.kind = LineKind::Succeeded;
                    subject == self.me
                }
                _ => true,
            }
        });
    }

    /// Blocks a key that has joined in the place of a blocked one. A statement alone is not enough,
    /// because it can name anybody.
    // req: GRP-54
    pub(crate) fn inherit_block(&self, cx: &mut Context<'_>, heir: &IdentityKey) {
        let is_new = cx.host.contact(heir).is_none() && *heir != self.me && self.is_member(heir);
        let old = self.succession_to(cx, heir).filter(|_| is_new);
        let old = old.and_then(|(_, old)| cx.host.contact(&old));
        if old.is_some_and(|old| {
            old.standing != ContactStatus::Accepted && old.recovery.ended.is_none()
        }) {
            cx.host.block(*heir);
        }
    }

    /// Returns the key that has joined in the place of this one, or else this one.
    pub(crate) fn present_key(&self, cx: &Context<'_>, person: IdentityKey) -> IdentityKey {
        let has_replaced =
            |heir: &IdentityKey| self.has_joined(heir) && self.succession_to(cx, heir).is_some();
        heir_of(cx, person).filter(has_replaced).unwrap_or(person)
    }

    /// Returns a person's admission and their earlier key, if they take that member's place.
    fn succession_to(
        &self,
        cx: &Context<'_>,
        person: &IdentityKey,
    ) -> Option<(&Node, IdentityKey)> {
        let admit = self.admission_of(person)?;
        let heads = &self.replaced_by(admit).unwrap_or(admit).event.stamp.heads;
        // A past has no joins, so it says only who was admitted.
        let past = self.log.state_at(heads).ok()?;
        let is_replaced = |old: &&IdentityKey| {
            *old != person && heir_of(cx, **old) == Some(*person) && self.has_joined(old)
        };
        Some((admit, *past.admitted.iter().find(is_replaced)?))
    }

    pub(crate) fn discard(&mut self, cx: &mut Context<'_>) {
        if !core::mem::replace(&mut self.meta.is_discarded, true) {
            cx.host.write(Write::ClearConversation(self.id));
            self.report_change(cx.shared);
        }
    }

    /// Forgets what only the other copy of the profile can know, and asks for what is missing.
    // req: GRP-17
    pub(crate) fn start_as_copy(&mut self, cx: &mut Context<'_>) {
        // The user may have revoked it since.
        self.end_link(cx);
        let mut lost = Ranges::default();
        for (slot, entry) in &self.entries {
            if matches!(cx.host.message(&entry.target), Stored::Unknown) {
                lost.insert(*slot);
            }
        }
        self.meta.received = self.meta.received.minus(&lost);
        self.meta.chain_id = [0; 8];
        self.start_exchange();
        for peer in self.peers.values_mut() {
            peer.rewind(cx);
            peer.link = LinkState::default();
        }
        // A single member may be the last to come online, which costs days by carrier or stick.
        let mut members = Vec::from_iter(self.state.members.iter().filter(|one| **one != self.me));
        members.sort_by_key(|one| !cx.is_contact(one));
        for member in members.into_iter().take(ASKED_AFTER_RESTORE_MAX) {
            self.peers.entry(*member).or_default().owe(StatusKind::Ask, 0);
        }
    }

    fn sign_allowed(
        &mut self,
        cx: &mut Context<'_>,
        author: IdentityKey,
        operations: impl IntoIterator<Item = Operation>,
    ) {
        for operation in operations {
            if self.is_kept
                && self.state.allows(&author, &operation)
                && self.sign_control(cx, author, operation).is_err()
            {
                return;
            }
        }
    }
}

/// Returns the current identity of a person, unless the last one was revoked.
pub(crate) fn heir_of(cx: &Context<'_>, mut person: IdentityKey) -> Option<IdentityKey> {
    for _ in 0..SUCCESSIONS_MAX {
        match cx.retirement(&person) {
            None => return Some(person),
            Some(Retirement::Moved(heir)) => person = heir,
            Some(Retirement::Revoked) => break,
        }
    }
    None
}
