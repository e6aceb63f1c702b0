//! Queue of contacts to dial over Tor.
//!
//! Thousands of contacts may have something pending, so each is re-evaluated only when it changes
//! or becomes due, not on every input.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::{IdentityKey, MonoMillis};

/// Contacts to dial as soon as allowed.
#[derive(Default)]
pub(super) struct DialQueue {
    people: BTreeMap<IdentityKey, QueuedDial>,
    /// Contacts that have changed since their dial was scheduled.
    changed: BTreeSet<IdentityKey>,
    /// Contacts to dial later, ordered by time.
    later: BTreeSet<(MonoMillis, IdentityKey)>,
    /// Contacts to dial as soon as a dial slot is free.
    due: BTreeSet<IdentityKey>,
    /// Contacts with something pending that is not in the store yet.
    unstored: BTreeSet<IdentityKey>,
}

#[derive(Default)]
struct QueuedDial {
    /// Remaining attempts to make even if nothing is pending.
    tries: u8,
    /// The contact's key in `later`, if it is scheduled.
    from: Option<MonoMillis>,
}

impl DialQueue {
    /// Queues a contact, with `tries` attempts even if nothing is pending.
    pub(super) fn add(&mut self, contact: IdentityKey, tries: u8) {
        let person = self.people.entry(contact).or_default();
        person.tries = person.tries.max(tries);
        self.changed.insert(contact);
    }

    /// Records that something is pending for `contact` but will not be in the store until the next
    /// commit.
    pub(super) fn mark_unstored(&mut self, contact: IdentityKey) {
        self.unstored.insert(contact);
    }

    /// Records that everything pending is now in the store.
    pub(super) fn clear_unstored(&mut self) {
        self.unstored.clear();
    }

    /// Marks `contact` as changed if it is queued.
    pub(super) fn mark_changed(&mut self, contact: &IdentityKey) {
        if self.people.contains_key(contact) {
            self.changed.insert(*contact);
        }
    }

    /// Takes the changed contacts. The caller must remove or reschedule each.
    pub(super) fn take_changed(&mut self) -> BTreeSet<IdentityKey> {
        core::mem::take(&mut self.changed)
    }

    pub(super) fn forget(&mut self, contact: &IdentityKey) {
        self.schedule(contact, None);
        self.people.remove(contact);
        self.changed.remove(contact);
        self.unstored.remove(contact);
    }

    /// Schedules a dial for `from`. With `None`, the contact is parked until it changes.
    pub(super) fn schedule(&mut self, contact: &IdentityKey, from: Option<MonoMillis>) {
        let Some(person) = self.people.get_mut(contact) else { return };
        if let Some(before) = core::mem::replace(&mut person.from, from) {
            self.later.remove(&(before, *contact));
        }
        self.due.remove(contact);
        self.later.extend(from.map(|from| (from, *contact)));
    }

    /// Returns the next contact that is due.
    pub(super) fn next(&mut self, now: MonoMillis) -> Option<IdentityKey> {
        while let Some(&(_, contact)) = self.later.first().filter(|(from, _)| *from <= now) {
            self.later.pop_first();
            self.due.insert(contact);
        }
        self.due.first().copied()
    }

    /// Returns true if the contact must be dialled regardless of what the store holds.
    pub(super) fn must_dial(&self, contact: &IdentityKey) -> bool {
        self.unstored.contains(contact)
            || self.people.get(contact).is_some_and(|person| person.tries > 0)
    }

    /// Records that a dial to `contact` has started.
    pub(super) fn dialled(&mut self, contact: &IdentityKey) {
        self.schedule(contact, None);
        if let Some(person) = self.people.get_mut(contact) {
            person.tries = person.tries.saturating_sub(1);
        }
    }

    /// Returns when there is next work to do, assuming a free dial slot.
    pub(super) fn deadline(&self) -> Option<MonoMillis> {
        if self.changed.is_empty() && self.due.is_empty() {
            self.later.first().map(|(from, _)| *from)
        } else {
            Some(MonoMillis(0))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn who(number: u8) -> IdentityKey {
        IdentityKey::from_bytes([number; 32])
    }

    #[test]
    fn contacts_are_reevaluated_when_changed_or_due() {
        let mut wanted = DialQueue::default();
        (1..=3).for_each(|number| wanted.add(who(number), 0));
        assert_eq!(wanted.deadline(), Some(MonoMillis(0)));
        assert_eq!(wanted.take_changed().len(), 3);
        wanted.schedule(&who(1), Some(MonoMillis(20)));
        wanted.schedule(&who(2), Some(MonoMillis(10)));
        wanted.schedule(&who(3), None);
        assert_eq!((wanted.next(MonoMillis(9)), wanted.deadline()), (None, Some(MonoMillis(10))));
        assert_eq!(wanted.next(MonoMillis(10)), Some(who(2)));
        // No dial slot was free, and by now another contact is due.
        assert_eq!(wanted.next(MonoMillis(20)), Some(who(1)));
        wanted.dialled(&who(1));
        assert_eq!(wanted.next(MonoMillis(20)), Some(who(2)));
        wanted.forget(&who(2));
        assert_eq!((wanted.next(MonoMillis(99)), wanted.deadline()), (None, None));
        (1..=3).for_each(|number| wanted.mark_changed(&who(number)));
        assert_eq!(wanted.take_changed(), BTreeSet::from([who(1), who(3)]));
    }
}
