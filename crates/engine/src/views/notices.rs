//! Notices about a contact's key and conduct. An event's notice is stored in the transaction that
//! causes it, so that it does not depend on an open client.

use core::mem::discriminant;
use std::collections::BTreeMap;
use tortalk_files::Role;
use tortalk_keys::relay::RelayAddress;

use tortalk_api::protocol::{ChatAction, ChatId, Notice, Severity, Text};
use tortalk_mesh::{Contact, ContactStatus, Event, NOTE_TO_SELF, Read as _};
use tortalk_model::IdentityKey;
use tortalk_store::{ChatState, StoreError, StoredNotice};

use crate::batch::Batch;
use crate::contacts::current_contact;
use crate::render::relays_of;
use crate::{Driver, Engine, hex};

/// The note from which released clients read the contacts whose recovery code was used twice.
pub(crate) const CLAIMED_NOTE: &str = "tortalk.claimed";

/// The most claimants that are remembered for a contact. A forgotten one only warns again.
const CLAIMANTS_MAX: usize = 64;

impl<D: Driver> Engine<D> {
    // req: DLV-34, REQ-43
    pub(crate) fn store_notices(
        &mut self,
        batch: &mut Batch<D>,
        events: &[Event],
    ) -> Result<(), StoreError> {
        for event in events {
            let (contact, notice) = match event {
                Event::SentAgain { contact, count } => (contact, StoredNotice::Resent(*count)),
                Event::DeviceLinked { contact } => (contact, StoredNotice::DeviceLinked),
                Event::DeviceUnlinked { contact } => (contact, StoredNotice::DeviceUnlinked),
                Event::TooMuch { contact } => (contact, StoredNotice::Throttled),
                Event::NameTaken { identity, name, wanted } => (
                    identity,
                    StoredNotice::NameTaken { wanted: wanted.clone(), given: name.clone() },
                ),
                Event::ContactMoved { identity, before, .. } => {
                    self.merge_drafts(batch, before, identity)?;
                    continue;
                }
                Event::RelayAdopted { relay } => {
                    self.note_adoption(batch, relay)?;
                    continue;
                }
                Event::PlaceClaimed { identity, by } => {
                    self.change_chat(batch, identity, |state| add_claim(state, *by))?;
                    continue;
                }
                _ => continue,
            };
            self.change_chat(batch, contact, |state| add(state, notice))?;
        }
        Ok(())
    }

    // req: REQ-29
    fn note_adoption(
        &mut self,
        batch: &mut Batch<D>,
        relay: &RelayAddress,
    ) -> Result<(), StoreError> {
        let contacts =
            self.core.store.contacts()?.into_iter().filter(|one| relays_of(one).contains(relay));
        let Some(inviter) = contacts.max_by_key(|one| (one.card.is_none(), one.added_at)) else {
            return Ok(());
        };
        self.tie_to_request(batch, relay, &inviter)?;
        self.change_chat(batch, &inviter.identity, |state| add(state, StoredNotice::RelayAdopted))
    }

    pub(super) fn transfer_notices(&self, contact: &Contact) -> Vec<Notice> {
        let all =
            [(Role::Sender, "view-file-no-room"), (Role::Recipient, "view-file-no-room-here")];
        let waiting = all
            .into_iter()
            .filter(|(role, _)| self.transfers.waits_for_room(&contact.identity, *role));
        waiting
            .map(|(_, id)| {
                Notice::new(Severity::Warning, Text::new(id).with("name", &*contact.name))
                    .with_detail("view-file-no-room-advice")
            })
            .collect()
    }

    /// Ends the warning about a second claim, because the user has compared the safety number.
    pub(crate) fn settle_claim(
        &mut self,
        batch: &mut Batch<D>,
        contact: &IdentityKey,
    ) -> Result<(), StoreError> {
        // The number of a former identity says nothing about its successor.
        if !self
            .current_contact(contact)
            .is_some_and(|one| one.identity == *contact && one.verified)
        {
            return Ok(());
        }
        self.change_chat(batch, contact, |state| {
            state.notices.retain(|(_, notice)| *notice != StoredNotice::Claimed)
        })
    }

    /// Takes over the warnings in the notes of earlier versions. A chat that has had a notice is
    /// left alone, so a dismissed one returns only with an old backup.
    pub(crate) fn import_noted_warnings(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let noted = self.driver.noted_warnings();
        let parse = |digits: &String| hex::decode(digits).map(IdentityKey::from_bytes);
        let mut states = BTreeMap::<IdentityKey, ChatState>::new();
        let resent = noted.resent.iter().map(|(who, count)| (who, StoredNotice::Resent(*count)));
        for (who, notice) in
            resent.chain(noted.claimed.iter().map(|who| (who, StoredNotice::Claimed)))
        {
            if let Some(contact) = parse(who).and_then(|who| self.current_contact(&who)) {
                add(states.entry(contact.identity).or_default(), notice);
            }
        }
        // The note does not say whom a claimant has claimed to succeed.
        if !noted.claimants.is_empty() {
            let claimants = noted.claimants.iter().filter_map(parse).take(CLAIMANTS_MAX);
            let ended =
                self.core.contacts()?.all().iter().filter(|one| one.recovery.ended.is_some());
            let ended: Vec<_> = ended.map(|contact| contact.identity).collect();
            for contact in ended.iter().filter_map(|former| self.current_contact(former)) {
                states.entry(contact.identity).or_default().claimants = claimants.clone().collect();
            }
        }
        for (contact, imported) in states {
            self.change_chat(batch, &contact, |state| {
                if state.last_notice == 0 {
                    (state.last_notice, state.notices) = (imported.last_notice, imported.notices);
                    state.claimants = imported.claimants;
                }
            })?;
        }
        Ok(())
    }

    /// Returns the text of [`CLAIMED_NOTE`]: one identity per line.
    pub(crate) fn claimed_note(&mut self) -> Result<Option<String>, StoreError> {
        let mut lines = Vec::new();
        for (contact, state) in self.core.store.chat_states()? {
            if state.notices.iter().any(|(_, notice)| *notice == StoredNotice::Claimed)
                && self.has_listed_contact(&contact)?
            {
                lines.push(contact.to_string());
            }
        }
        lines.sort_unstable();
        Ok((!lines.is_empty()).then(|| lines.join("\n")))
    }

    pub(super) fn contact_notices(&self, contact: &Contact) -> Result<Vec<Notice>, StoreError> {
        let text = |id| Text::new(id).with("name", &*contact.name);
        let is_accepted = contact.standing == ContactStatus::Accepted;
        let is_revoked = contact.recovery.ended.is_some();
        let mut has_moved = is_accepted && contact.recovery.before.is_some() && !contact.verified;
        let mut notices = Vec::new();
        for (id, stored) in self.core.store.chat_state(&contact.identity)?.notices {
            let mut notice = match &stored {
                StoredNotice::Resent(count) => {
                    Notice::new(Severity::Danger, text("view-resent").with("count", *count))
                }
                StoredNotice::Claimed if !is_revoked => {
                    // The recovery code confirms nothing once two people have it.
                    has_moved = false;
                    Notice::new(Severity::Danger, text("view-claimed"))
                        .with_action(ChatAction::Verify)
                }
                StoredNotice::RelayAdopted if !self.core.store.adopted_relays()?.is_empty() => {
                    Notice::new(Severity::Neutral, Text::new("view-relay-adopted"))
                }
                StoredNotice::DeviceLinked if is_accepted => {
                    Notice::new(Severity::Neutral, text("view-device-linked-by"))
                }
                StoredNotice::DeviceUnlinked if is_accepted => {
                    Notice::new(Severity::Neutral, text("view-device-unlinked-by"))
                }
                StoredNotice::Throttled if is_accepted => {
                    Notice::new(Severity::Warning, text("view-throttled"))
                        .with_action(ChatAction::Block)
                }
                StoredNotice::NameTaken { wanted, given } if *given == contact.name => Notice::new(
                    Severity::Neutral,
                    text("view-name-taken").with("wanted", &**wanted),
                ),
                _ => continue,
            };
            notice.id = is_dismissible(&stored).then_some(id);
            notices.push(notice);
        }
        if has_moved {
            notices.push(
                Notice::new(Severity::Warning, text("view-key-changed"))
                    .with_action(ChatAction::Verify),
            );
        }
        Ok(notices)
    }

    /// Changes the state of the chat with the contact who has or had this identity.
    pub(super) fn change_chat(
        &mut self,
        batch: &mut Batch<D>,
        identity: &IdentityKey,
        change: impl FnOnce(&mut ChatState),
    ) -> Result<(), StoreError> {
        let contact = self.current_contact(identity).map(|contact| contact.identity);
        let party = contact.or_else(|| {
            (*identity == NOTE_TO_SELF || self.core.groups.get(identity).is_some())
                .then_some(*identity)
        });
        party.map_or(Ok(()), |party| self.change_chat_state(batch, &party, change))
    }

    pub(super) fn change_chat_state(
        &mut self,
        batch: &mut Batch<D>,
        party: &IdentityKey,
        change: impl FnOnce(&mut ChatState),
    ) -> Result<(), StoreError> {
        let before = self.core.store.chat_state(party)?;
        let mut state = before.clone();
        change(&mut state);
        if state == before {
            return Ok(());
        }
        match self.core.store.chat_number(party)? {
            Some(number) => self.views.invalidate(ChatId::new(number)),
            None => self.views.invalidate_all(),
        }
        self.begin(batch)?;
        self.core.store.put_chat_state(party, &state)
    }

    /// Asks the state machine, because the cache lags behind it within a step.
    pub(crate) fn current_contact(&self, identity: &IdentityKey) -> Option<&Contact> {
        current_contact(*identity, |one| self.core.mesh.contact(one))
    }
}

/// Only a comparison of the safety number settles a claim.
pub(super) fn is_dismissible(notice: &StoredNotice) -> bool {
    *notice != StoredNotice::Claimed
}

/// Merges a notice with the earlier one of its kind. A changed notice gets a new id, so that a
/// dismissal removes only what the user has seen.
fn add(state: &mut ChatState, mut notice: StoredNotice) {
    for (_, earlier) in &state.notices {
        match (&mut notice, earlier) {
            (StoredNotice::Resent(count), StoredNotice::Resent(before)) => {
                *count = count.saturating_add(*before)
            }
            (notice, earlier) if notice == earlier => return,
            _ => {}
        }
    }
    state.notices.retain(|(_, earlier)| discriminant(earlier) != discriminant(&notice));
    state.last_notice += 1;
    state.notices.push((state.last_notice, notice));
}

/// Claimants repeat their claim after each restart, which must not bring back a settled warning.
fn add_claim(state: &mut ChatState, claimant: IdentityKey) {
    if !state.claimants.contains(&claimant) {
        state.claimants.insert(0, claimant);
        state.claimants.truncate(CLAIMANTS_MAX);
        add(state, StoredNotice::Claimed);
    }
}
