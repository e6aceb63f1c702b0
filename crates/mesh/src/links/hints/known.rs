//! Who may recognise us on a link before they say who they are, and to whom alone we say who we
//! are where a hint has led us (spec/discovery.md, "Visibility").
//!
//! The driver has the list ([`crate::Ready::acquaintances`]) and hands it to its links. It is
//! found among the machine's own writes, so nobody who changes a contact need know of it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use tortalk_keys::acquaintance::{Acquaintance, Acquaintances};
use tortalk_model::IdentityKey;
use tortalk_model::limits::LINK_TAGS;

use crate::input::Visibility;
use crate::links::Links;
use crate::mesh::Mesh;
use crate::read::Read;
use crate::step::Step;
use crate::write::Write;

/// Contacts who were linked last have a tag on every link, however many others there are.
const LATELY_MAX: usize = 32;

/// Accepted contacts and ourselves: another copy of this profile is to be found, too.
#[derive(Default)]
pub(crate) struct Acquainted {
    people: BTreeMap<IdentityKey, Arc<Acquaintance>>,
    /// Who was linked in this run, the last at the end.
    lately: VecDeque<IdentityKey>,
    /// The driver has the list as it is now.
    is_told: bool,
}

impl Links {
    /// A link with somebody has come up.
    pub(in crate::links) fn linked_lately(&mut self, identity: IdentityKey) {
        let Acquainted { people, lately, is_told } = &mut self.acquainted;
        if !people.contains_key(&identity) {
            return;
        }
        let before = lately.iter().position(|one| *one == identity);
        // Where there are places for all, the list stays as it is.
        if before.and_then(|at| lately.remove(at)).is_none() && people.len() > LINK_TAGS {
            *is_told = false;
        }
        lately.push_back(identity);
        if lately.len() > LATELY_MAX {
            lately.pop_front();
        }
    }

    /// Somebody else may see us now, perhaps.
    pub(in crate::links) const fn look_at_acquaintances(&mut self) {
        self.acquainted.is_told = false;
    }
}

impl Mesh {
    /// Begins with the contacts that the store holds.
    pub(crate) fn get_acquainted(&mut self) {
        let contacts = self.people.ids().collect::<Vec<_>>();
        contacts.into_iter().chain([self.me()]).for_each(|one| self.look_at_acquaintance(one));
    }

    /// Notes who has become a contact by this step, and who is none any more.
    pub(crate) fn follow_for_hints<R: Read>(&mut self, step: &Step<'_, R>) {
        for write in &step.ready.writes {
            match write {
                Write::PutContact(contact) => self.look_at_acquaintance(contact.identity),
                Write::DropContact(identity) => self.look_at_acquaintance(*identity),
                _ => {}
            }
        }
    }

    fn look_at_acquaintance(&mut self, identity: IdentityKey) {
        let is_one = identity == self.me() || self.people.is_accepted(&identity);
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
        self.links.acquainted.is_told = false;
    }

    /// Tells the driver of the list where it is another one.
    pub(crate) fn tell_acquaintances<R: Read>(&mut self, step: &mut Step<'_, R>) {
        if core::mem::replace(&mut self.links.acquainted.is_told, true) {
            return;
        }
        // req: LNK-52
        let is_hidden = self.config.visibility == Visibility::Nobody;
        let all = if is_hidden {
            Acquaintances::default()
        } else {
            let (me, lately) = (self.me(), &self.links.acquainted.lately);
            let (mut first, mut others) = (Vec::new(), Vec::new());
            for (identity, one) in &self.links.acquainted.people {
                let is_first = *identity == me || lately.contains(identity);
                if is_first { &mut first } else { &mut others }.push(Arc::clone(one));
            }
            Acquaintances::new(first, others)
        };
        step.ready.acquaintances = Some(Arc::new(all));
    }
}
