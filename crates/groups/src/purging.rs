//! Removing a person together with everything that they have written.

use tortalk_model::IdentityKey;
use tortalk_model::limits::groups::LINK_LIFE;
use tortalk_records::{GroupWrite, Write};

use crate::host::Context;
use crate::{Group, GroupError, GroupId, Groups, Host, Operation, Post, Setting, State, Stored};

/// The newest messages that a purge also deletes one by one.
const DELETIONS_MAX: usize = 256;

impl Groups {
    /// Removes a person, unless they are out already, and erases their content for everybody, under
    /// each of their keys.
    ///
    /// # Errors
    /// As [`Group::check_purge`].
    // req: GRP-48
    pub fn purge(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        person: IdentityKey,
    ) -> Result<(), GroupError> {
        let (cx, group) = &mut self.administered(host, id)?;
        let person = group.present_key(cx, person);
        group.check_purge(&person)?;
        let earlier = group.readers.keys_replaced_by(&person).copied();
        let earlier = Vec::from_iter(earlier.filter(|key| group.check_purge(key).is_ok()));
        [person].into_iter().chain(earlier).try_for_each(|key| group.purge_key(cx, key))
    }
}

impl Group {
    /// Checks that the user may purge a person.
    ///
    /// # Errors
    /// The error with which it would be refused.
    pub fn check_purge(&self, person: &IdentityKey) -> Result<(), GroupError> {
        let is_admitted = self.state.admitted.contains(person);
        let operation = if is_admitted { Operation::Remove(*person) } else { Operation::Merge };
        self.check_operation(&operation)?;
        let is_known = self.peers.contains_key(person) && !self.readers.succeeds(&self.me, person);
        if is_known { Ok(()) } else { Err(GroupError::NoSuchMember) }
    }

    /// Returns true if content with this past is erased by a purge of its author.
    // req: GRP-47
    pub(crate) fn is_purged(&self, author: &IdentityKey, past: &State) -> bool {
        let mut theirs = self.state.purges.iter().filter(|(person, _)| person == author);
        theirs.any(|(_, index)| !past.counts(*index) && self.follows_end(author, *index))
    }

    /// Acts on the purges that have begun to count since the `old` state. Returns their subjects.
    // req: GRP-47
    pub(crate) fn apply_purges(&mut self, cx: &mut Context<'_>, old: &State) -> Vec<IdentityKey> {
        let new = self.state.purges.iter().filter(|(person, index)| {
            !old.counts(*index) && *person != self.me && self.follows_end(person, *index)
        });
        let people = Vec::from_iter(new.map(|(person, _)| *person));
        for person in &people {
            self.end_link_used_by(cx, person);
            // Finding their messages reads the whole conversation.
            let is_repeated = old.purges.iter().any(|(one, _)| one == person)
                && self.entries.values().all(|entry| entry.author != *person);
            if !is_repeated && !self.received_from(person).0.is_empty() {
                self.erase_content_of(cx, person);
            }
        }
        people
    }

    fn purge_key(&mut self, cx: &mut Context<'_>, person: IdentityKey) -> Result<(), GroupError> {
        if self.state.admitted.contains(&person) {
            self.sign_all(cx, [Operation::Remove(person)])?;
        }
        // A program that ignores the field follows these.
        let mut messages = cx.host.messages_touched_by(&self.id, &person);
        messages.retain(|id| match cx.host.message(id) {
            Stored::Found(_, found) => {
                !found.deleted && found.group.is_some_and(|part| part.author == person)
            }
            _ => false,
        });
        for message in messages.into_iter().take(DELETIONS_MAX) {
            self.post(cx, Post::Delete(message))?;
        }
        self.sign_all(cx, [Operation::Set(Setting::Purge(person))])
    }

    /// Returns true if a person is not admitted in the past of the event at this index.
    fn follows_end(&self, person: &IdentityKey, index: usize) -> bool {
        let past = self.log.state_at(&self.log.nodes[index].event.stamp.heads);
        past.is_ok_and(|past| !past.admitted.contains(person))
    }

    fn erase_content_of(&mut self, cx: &mut Context<'_>, person: &IdentityKey) {
        let mut erased = std::collections::BTreeSet::new();
        for id in cx.host.messages_touched_by(&self.id, person) {
            let Stored::Found(_, mut annotations) = cx.host.message(&id) else { continue };
            let Some(part) = &mut annotations.group else { continue };
            if part.author == *person {
                cx.host.write(Write::DeleteMessage(id));
                self.wanted_files.remove(&id);
                erased.insert(id);
            } else {
                part.actions.retain(|action| action.author != *person);
                cx.write(GroupWrite::Annotate(id, annotations, cx.host.now().wall));
            }
        }
        self.drop_entries(cx, |entry| {
            entry.deletion.is_empty() && (entry.author == *person || erased.contains(&entry.target))
        });
    }

    // req: GRP-26
    fn end_link_used_by(&mut self, cx: &mut Context<'_>, person: &IdentityKey) {
        let Some(link) = self.link() else { return };
        let made_at = link.expires_at.0.saturating_sub(LINK_LIFE.as_millis() as u64);
        let has_used = self.log.nodes.iter().any(|node| {
            let (event, admits) = (&node.event, node.operation == Operation::Admit(*person));
            let is_ours = event.author == self.me && event.stamp.is_requested;
            admits && is_ours && made_at <= event.stamp.sent_at.0
        });
        if has_used {
            self.end_link(cx);
            self.close_requests(cx, |_, _| true);
        }
    }
}
