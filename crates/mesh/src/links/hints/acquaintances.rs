//! The set of users who can recognise us on a link before identifying themselves. They are also the
//! only ones to whom we identify ourselves on a dial triggered by a hint (spec/discovery.md,
//! "Visibility").
//!
//! The driver receives the set ([`crate::Ready::acquaintances`]) and passes it to its links. It is
//! maintained by observing the state machine's writes, so code that changes contacts need not
//! update it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use tortalk_keys::acquaintance::{Acquaintance, Acquaintances};
use tortalk_model::IdentityKey;
use tortalk_model::limits::LINK_TAGS;

use crate::input::Visibility;
use crate::links::Links;
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

/// Number of most recently linked contacts that get a tag on every link.
const RECENT_MAX: usize = 32;

/// Accepted contacts and our own identity, which is included so that clones of this profile are
/// found.
#[derive(Default)]
pub(crate) struct AcquaintanceCache {
    people: BTreeMap<IdentityKey, Arc<Acquaintance>>,
    /// Pair secrets of our earlier identities with contacts who have not answered the current one.
    former: BTreeMap<IdentityKey, Vec<Arc<Acquaintance>>>,
    /// Users linked in this run, most recent last.
    recent: VecDeque<IdentityKey>,
    /// True if the driver has the current set.
    is_published: bool,
}

impl Links {
    /// Records that a link to `identity` came up.
    pub(in crate::links) fn record_recent_link(&mut self, identity: IdentityKey) {
        let AcquaintanceCache { people, recent: lately, is_published: is_told, .. } =
            &mut self.acquainted;
        if !people.contains_key(&identity) {
            return;
        }
        let before = lately.iter().position(|one| *one == identity);
        // If everyone fits into the tag slots, the set need not change.
        if before.and_then(|at| lately.remove(at)).is_none() && people.len() > LINK_TAGS {
            *is_told = false;
        }
        lately.push_back(identity);
        if lately.len() > RECENT_MAX {
            lately.pop_front();
        }
    }

    /// Marks the set as changed, so that it is sent to the driver again.
    pub(in crate::links) const fn invalidate_acquaintances(&mut self) {
        self.acquainted.is_published = false;
    }
}

impl Mesh {
    /// Initialises the set from the stored contacts.
    pub(crate) fn load_acquaintances(&mut self) {
        let contacts = self.contact_book.addressees().collect::<Vec<_>>();
        contacts.into_iter().chain([self.me()]).for_each(|one| self.update_acquaintance(one));
    }

    /// Updates the set for contacts added or removed by this step's writes.
    pub(crate) fn track_acquaintance_writes<R: Read>(&mut self, step: &Step<'_, R>) {
        for write in &step.ready.writes {
            match write {
                Write::PutContact(contact) => self.update_acquaintance(contact.identity),
                Write::DropContact(identity) => self.update_acquaintance(*identity),
                _ => {}
            }
        }
    }

    /// Lets a contact who still knows us by an earlier identity recognise us.
    // req: REQ-53
    fn update_former_acquaintance(&mut self, identity: IdentityKey) {
        let is_unaware = !self.predecessors.is_empty()
            && self.contact_book.is_accepted(&identity)
            && self.contact_book.get(&identity).is_some_and(|known| known.ask_by.is_some());
        let former = &mut self.links.acquainted.former;
        if is_unaware == former.contains_key(&identity) {
            return;
        }
        if is_unaware {
            let keys = self.predecessors.iter().map(|earlier| Arc::clone(&earlier.identity));
            former.insert(
                identity,
                keys.map(|me| Arc::new(Acquaintance::new(me, identity))).collect(),
            );
        } else {
            former.remove(&identity);
        }
        self.links.acquainted.is_published = false;
    }

    pub(crate) fn update_acquaintance(&mut self, identity: IdentityKey) {
        self.update_former_acquaintance(identity);
        let is_one = identity == self.me() || self.contact_book.may_link(&identity);
        let people = &mut self.links.acquainted.people;
        if is_one == people.contains_key(&identity) {
            return;
        }
        if is_one {
            let me = Arc::clone(&self.keyring.identity);
            people.insert(identity, Arc::new(Acquaintance::new(me, identity)));
        } else {
            people.remove(&identity);
        }
        self.links.acquainted.is_published = false;
    }

    /// Sends the set to the driver if it has changed.
    pub(crate) fn emit_acquaintances<R: Read>(&mut self, step: &mut Step<'_, R>) {
        if core::mem::replace(&mut self.links.acquainted.is_published, true) {
            return;
        }
        // req: LNK-52
        let is_hidden = self.config.visibility == Visibility::Nobody;
        let all = if is_hidden {
            Acquaintances::default()
        } else {
            let (me, lately) = (self.me(), &self.links.acquainted.recent);
            let (mut first, mut others) = (Vec::new(), Vec::new());
            for (identity, one) in &self.links.acquainted.people {
                let is_first = *identity == me || lately.contains(identity);
                if is_first { &mut first } else { &mut others }.push(Arc::clone(one));
            }
            others.extend(self.links.acquainted.former.values().flatten().cloned());
            Acquaintances::new(first, others).with_statements(&self.keyring.recovery.earlier)
        };
        step.ready.acquaintances = Some(Arc::new(all));
    }
}
