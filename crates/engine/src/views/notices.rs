//! Notices about a contact's key and conduct. An event's notice is stored in the transaction that
//! causes it, so that it does not depend on an open client.

use core::mem::discriminant;
use std::collections::BTreeMap;

use tortalk_api::protocol::{ChatAction, ChatId, Notice, Severity, Text};
use tortalk_mesh::{Contact, ContactStatus, Event};
use tortalk_model::IdentityKey;
use tortalk_store::{ChatState, StoreError, StoredNotice};

use crate::batch::Batch;
use crate::contacts::current_contact;
use crate::{Driver, Engine, QueryError, hex};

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
                Event::TooMuch { contact } => (contact, StoredNotice::Throttled),
                Event::NameTaken { identity, name, wanted } => (
                    identity,
                    StoredNotice::NameTaken { wanted: wanted.clone(), given: name.clone() },
                ),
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

    pub(crate) fn dismiss_notice(
        &mut self,
        batch: &mut Batch<D>,
        who: &str,
        id: u64,
        responder: D::Responder,
    ) -> Result<(), StoreError> {
        let party = match self.resolve_chat(who) {
            Ok((party, _)) => party,
            Err(error) => {
                batch.refused.push((QueryError::from(error).into(), responder));
                return Ok(());
            }
        };
        batch.confirmations.push(responder);
        self.wake(batch)?;
        self.change_chat(batch, &party, |state| {
            state.notices.retain(|(other, notice)| *other != id || !is_dismissible(notice))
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
                    *state = imported;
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
    fn change_chat(
        &mut self,
        batch: &mut Batch<D>,
        identity: &IdentityKey,
        change: impl FnOnce(&mut ChatState),
    ) -> Result<(), StoreError> {
        let Some(contact) = self.current_contact(identity).map(|contact| contact.identity) else {
            return Ok(());
        };
        let before = self.core.store.chat_state(&contact)?;
        let mut state = before.clone();
        change(&mut state);
        if state == before {
            return Ok(());
        }
        if let Some(number) = self.core.store.chat_number(&contact)? {
            self.views.invalidate(ChatId::new(number));
        }
        self.begin(batch)?;
        self.core.store.put_chat_state(&contact, &state)
    }

    /// Asks the state machine, because the cache lags behind it within a step.
    fn current_contact(&self, identity: &IdentityKey) -> Option<&Contact> {
        current_contact(*identity, |one| self.core.mesh.contact(one))
    }
}

/// Only a comparison of the safety number settles a claim.
fn is_dismissible(notice: &StoredNotice) -> bool {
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
