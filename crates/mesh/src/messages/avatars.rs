//! Sending the user's picture to their contacts (spec/avatars.md). The store applies received ones.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::IdentityKey;
use tortalk_model::limits::FEATURE_AVATARS;
use tortalk_records::SentAvatar;
use tortalk_seal::{Avatar, Body};

use super::actions::next_revision;
use crate::contact_book::ActionSupport;
use crate::delivery::DeliveryState;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::Outcome;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

/// Maximum contacts per step, so that a long list does not hold up other work.
const CONTACTS_PER_STEP: usize = 16;

pub(crate) struct Avatars {
    /// Absent until the user first sets a picture.
    own: Option<Avatar>,
    /// The contacts to check, with true for those who may have lost a delivered picture.
    due: BTreeMap<IdentityKey, bool>,
    /// The contacts who had no valid key when they were checked.
    lacking_key: BTreeSet<IdentityKey>,
}

impl Avatars {
    pub(super) fn load<R: Read>(
        store: &R,
        contacts: &BTreeSet<IdentityKey>,
    ) -> Result<Self, R::Error> {
        let (due, lacking_key) = Default::default();
        let mut avatars = Self { own: store.own_avatar()?, due, lacking_key };
        contacts.iter().for_each(|contact| avatars.review(*contact));
        Ok(avatars)
    }

    /// Schedules the picture for a contact, unless it was sent to them.
    pub(crate) fn review(&mut self, contact: IdentityKey) {
        if self.own.is_some() {
            self.due.entry(contact).or_default();
        }
    }

    /// Schedules the picture for a contact who may have lost it.
    pub(crate) fn repeat(&mut self, contact: IdentityKey) {
        if self.own.is_some() {
            self.due.insert(contact, true);
        }
    }

    /// Schedules the picture if it waits for this contact's key. A clock can make that key valid.
    pub(super) fn retry(&mut self, contact: IdentityKey) {
        if self.lacking_key.remove(&contact) {
            self.review(contact);
        }
    }

    /// Like [`Self::retry`], for all contacts.
    pub(super) fn retry_all(&mut self) {
        core::mem::take(&mut self.lacking_key).into_iter().for_each(|contact| self.review(contact));
    }

    pub(super) fn is_done(&self) -> bool {
        self.due.is_empty()
    }
}

impl Mesh {
    pub(crate) fn set_avatar<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        picture: Vec<u8>,
    ) -> CommandResult {
        let avatars = &mut self.messages.avatars;
        let before = avatars.own.as_ref();
        if before.map_or(&[][..], |own| &own.picture) != picture {
            let revision = next_revision(before.map(|own| own.revision), step.now.wall);
            self.merge_avatar(step, Avatar::new(revision, picture));
        }
        Ok(Outcome::Done)
    }

    /// Makes a picture the user's, unless theirs is newer.
    pub(crate) fn merge_avatar<R: Read>(&mut self, step: &mut Step<'_, R>, new: Avatar) {
        let avatars = &mut self.messages.avatars;
        let rank = |avatar: &Avatar| (avatar.revision, avatar.picture.clone());
        if avatars.own.as_ref().map(rank) < Some(rank(&new)) {
            step.write(Write::PutOwnAvatar(avatars.own.insert(new).clone()));
            self.contact_book.ids().for_each(|contact| avatars.review(contact));
        }
    }

    pub(crate) fn send_avatars<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        for _ in 0..CONTACTS_PER_STEP {
            let Some((to, may_be_lost)) = self.messages.avatars.due.pop_first() else { break };
            self.send_avatar(step, to, may_be_lost)?;
        }
        Ok(())
    }

    // req: AVT-07
    fn send_avatar<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        may_be_lost: bool,
    ) -> Result<(), R::Error> {
        let Some(own) = self.messages.avatars.own.clone() else { return Ok(()) };
        if let Some(sent) = step.store.sent_avatar(&to)?
            && let Some(message) = step.outgoing(&sent.message_id)?
        {
            let is_enough = match DeliveryState::of(&message) {
                DeliveryState::Delivered | DeliveryState::Read => !may_be_lost,
                state => !state.is_final(),
            };
            if is_enough && sent.revision == own.revision && message.contact == to {
                return Ok(());
            }
            // A picture that the user has replaced is neither delivered nor kept.
            self.take_back(step, &message)?;
            step.write(Write::DeleteMessage(sent.message_id));
        }
        // req: AVT-06
        if self.contact_book.is_between_devices(&to)
            || self.contact_book.support(&to, FEATURE_AVATARS) != ActionSupport::Available
        {
            return Ok(());
        }
        let revision = own.revision;
        if !self.can_seal(&to, step.now) {
            self.messages.avatars.lacking_key.insert(to);
        } else if let Some((message_id, _)) = self.compose(step, &to, Body::Avatar(own)) {
            step.write(Write::PutSentAvatar(to, SentAvatar::new(revision, message_id)));
        }
        Ok(())
    }
}
