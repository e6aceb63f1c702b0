//! Applying the state machine's writes.

use tortalk_model::limits::{EXPIRY_TOLERANCE, PROOF_KEPT};
use tortalk_model::{Envelope, EnvelopeId, IdentityKey, MessageId, PurgeKey, UnixMillis};
use tortalk_records::{
    Contact, ContactRequest, ContactStatus, HeldEnvelope, Purpose, RepairState, Retirement, Write,
};

use crate::error::StoreError;
use crate::messages::{EnvelopeColumns, seen_aad, unopened_aad};
use crate::reads::column_of_limit;
use crate::rows;
use crate::sealed_column::{ColumnAad, Table};
use crate::stale_rows::StaleTable;
use crate::store::{
    ADOPTED, CARD_OWED, CARDS, EXPOSED, INVITES, KNOWN_UNTIL, PARTINGS, RELAY_EPOCHS, RELAYS,
    RESTORED, Store,
};

impl Store {
    /// Applies writes in order to the open transaction.
    ///
    /// Inserting a message that already exists has no effect, and neither has a write about a
    /// missing message or envelope.
    ///
    /// # Errors
    ///
    /// [`StoreError::NoTransaction`] without a preceding [`Store::begin`]. After any other error
    /// the transaction can only be rolled back.
    pub fn apply(&mut self, writes: &[Write]) -> Result<(), StoreError> {
        self.change(|store| writes.iter().try_for_each(|write| store.apply_one(write)))
    }

    pub(crate) fn apply_one(&mut self, write: &Write) -> Result<(), StoreError> {
        match write {
            Write::PutContact(contact) => self.put_contact(contact),
            Write::DropContact(identity) => self.drop_contact(identity),
            Write::TakePlace { heir, of } => self.swap_identities(heir, of),
            Write::PutRequest(request) => self.put_request(request),
            Write::DropRequest(identity) => {
                self.changes.push(crate::Change::RequestDropped(*identity));
                self.drop_request(identity)
            }
            Write::Declined { message_id, until } => self.decline(message_id, *until),
            Write::PutOwnCards(cards) => {
                self.put_meta(CARDS, &rows::cards(&cards.intro, &cards.contact))
            }
            Write::PutOutgoing(message) => self.put_outgoing(message),
            Write::PutEnvelope(held) => self.put_envelope(held),
            Write::SealedIn { message_id, envelope_id } => {
                self.change_outgoing(message_id, |state| state.envelope_id = Some(*envelope_id))
            }
            Write::SetTtl { envelope_id, ttl } => self.set_ttl(envelope_id, *ttl),
            Write::DropEnvelope(id) => self.drop_envelope(id),
            Write::HandedOver { peer, envelope_id } => self.mark_handed_over(peer, envelope_id),
            Write::LeftAtRelay(id) => self.mark_at_relay(id),
            Write::LeaveAgain { contact } => self.clear_at_relay(contact),
            Write::ForgetHandedOver { peer } => self.forget_handed_over(peer),
            Write::HandOverAgain { peer, envelope_id } => self.hand_over_again(peer, envelope_id),
            Write::AddEvidence { message_id, evidence } => self.add_evidence(message_id, evidence),
            Write::NotAtRelay { message_id, relay } => self.drop_relay_evidence(message_id, *relay),
            Write::NextTry { message_id, attempts, at } => {
                self.change_outgoing(message_id, |state| {
                    state.attempts = *attempts;
                    state.next_try = *at;
                })
            }
            Write::PutIncoming(message) => self.put_incoming(message),
            Write::ReceiptMade { message_id, kind: _, at } => {
                self.change_incoming(message_id, |state| state.receipt_at = Some(*at))
            }
            Write::Seen { envelope_id, until, purge_key } => {
                self.put_seen(envelope_id, *until, purge_key.as_ref())
            }
            Write::OwePurge { peer, envelope_id } => self.owe_purge(peer, envelope_id),
            Write::PurgeTold { peer, envelope_id } => self.drop_owed_purge(peer, envelope_id),
            Write::MarkRead(message_id) => {
                self.changes.push(crate::Change::Read(*message_id));
                self.change_incoming(message_id, |state| state.read = true)
            }
            Write::Expire { before } => self.expire(*before),
            Write::PutOwnRelays(relays) => self.put_meta(RELAYS, &rows::own_relays(relays)?),
            Write::PutAdoptedRelays(relays) => {
                self.put_meta(ADOPTED, &rows::adopted_relays(relays)?)
            }
            Write::PutRelayLives(lives) => self.put_meta(RELAY_EPOCHS, &rows::relay_epochs(lives)?),
            Write::KeyKnownUntil(until) => self.put_meta(KNOWN_UNTIL, &rows::time(*until)),
            Write::CardOwed(owed) => self.put_meta(CARD_OWED, &rows::card_owed(*owed)),
            Write::PutUnopened { envelope, until } => self.put_unopened(envelope, *until),
            Write::DropUnopened(id) => self.drop_unopened(id),
            Write::ReplaceOutgoing(message) => self.replace_outgoing(message),
            Write::PutRepairState { contact, state } => self.put_contact_meta(contact, state),
            Write::PutConsent { contact, consent } => self.put_contact_meta(contact, consent),
            Write::PutOffGridState { contact, state } => self.put_contact_meta(contact, state),
            Write::PutOpenInvites(invites) => self.put_list(INVITES, &rows::open_invites(invites)),
            Write::PutPartings(all) => self.put_list(PARTINGS, &rows::partings(all)),
            Write::Group(write) => self.apply_to_group(write),
            Write::Pool(write) => self.apply_to_pool(write),
            Write::KeyChain(write) => self.apply_to_key_chains(write),
            Write::Device(write) => self.apply_to_devices(write),
            Write::MailboxExposed(mailbox) => self.put_meta(EXPOSED, &rows::mailbox(mailbox)),
            Write::RestoredAt(at) => self.put_meta(RESTORED, &rows::time(*at)),
            Write::PutAction { action, targets } => self.put_action(action, targets),
            Write::AdoptActions { message_id, earlier_ids } => {
                self.adopt_earlier_actions(message_id, earlier_ids)
            }
            Write::PutAlias { message_id, alias } => self.put_alias(message_id, alias),
            Write::ApplyOwnAction { action, target } => self.apply_own_action(action, target),
            Write::DeleteMessage(id) => self.delete_message(id),
            Write::ClearConversation(contact) => self.clear_conversation(contact),
            Write::SetPlacement { contact, placement } => self.set_placement(contact, *placement),
            Write::MergeTimer { contact, timer } => self.merge_timer(contact, *timer),
            Write::PutOwnAvatar(avatar) => self.put_avatar(&tortalk_records::NOTE_TO_SELF, avatar),
            Write::PutSentAvatar(to, sent) => self.put_sent_avatar(to, *sent),
            Write::StartTimer { message_id, at } => self.start_timer(message_id, *at),
            Write::CorrectTimers { by, now } => self.correct_timers(*by, *now),
        }
    }

    /// Replaces a row of `meta` from which entries are removed when they end.
    pub(crate) fn put_list(&mut self, name: &str, plaintext: &[u8]) -> Result<(), StoreError> {
        let before = crate::store::meta(&self.db, name)?.map_or(0, |sealed| sealed.len());
        if before > plaintext.len() + crate::vault::SEALED_OVERHEAD {
            self.mark_erased(StaleTable::Meta);
        }
        self.put_meta(name, plaintext)
    }

    fn put_contact(&mut self, contact: &Contact) -> Result<(), StoreError> {
        let person = self.db.intern_person(&contact.identity, &mut *self.entropy)?;
        let known = "SELECT id, sealed FROM contact WHERE person = ?1";
        let known: Option<(i64, Vec<u8>)> =
            self.db.row(known, [person], |row| Ok((row.get(0)?, row.get(1)?)))?;
        let id = match known {
            Some((id, _)) => id,
            None => self.db.next_id("SELECT ifnull(max(id), 0) + 1 FROM contact")?,
        };
        let place = ColumnAad::new(Table::Contact, id).number(person);
        let sealed = place.seal(&self.db.key, &mut *self.entropy, &rows::contact(contact));
        // Most writes change only a counter, so the old value is seldom decrypted.
        if let Some((_, old)) = known.filter(|(_, old)| old.len() != sealed.len()) {
            let read = |bytes: &[u8]| rows::read_contact(contact.identity, bytes);
            let greeting = place.open(&self.db.key, &old, read).ok().and_then(|old| old.asking);
            if greeting.as_ref().is_some_and(|text| !text.is_empty()) && greeting != contact.asking
            {
                self.mark_erased(StaleTable::Contact);
            }
        }
        // A contact whose key was revoked keeps a row when they are removed.
        if contact.standing == ContactStatus::Unwanted
            && contact.recovery.ended.is_some_and(|end| !matches!(end, Retirement::Moved(_)))
        {
            self.mark_erased(StaleTable::Contact);
            self.drop_avatar(&contact.identity)?;
            self.drop_draft(&contact.identity)?;
        }
        self.db.execute(
            "INSERT INTO contact (id, person, sealed) VALUES (?1, ?2, ?3)
             ON CONFLICT (id) DO UPDATE SET sealed = excluded.sealed",
            (id, person, sealed),
        )?;
        Ok(())
    }

    fn drop_contact(&mut self, identity: &IdentityKey) -> Result<(), StoreError> {
        self.put_contact_meta(identity, &RepairState::default())?;
        self.replace_chat_state(identity, &crate::ChatState::default())?;
        self.drop_avatar(identity)?;
        self.put_contact_meta(identity, &tortalk_records::Consent::default())?;
        self.put_contact_meta(identity, &tortalk_records::OffGridState::default())?;
        let Some(person) = self.db.person(identity)? else { return Ok(()) };
        self.db.execute("DELETE FROM contact WHERE person = ?1", [person])?;
        self.mark_erased(StaleTable::Contact);
        // Only the user removes contacts, so large tables need not wait.
        self.is_rewrite_due = true;
        self.erase_key_chains(Some(person))
    }

    /// Swaps the identities of two `person` rows, so every row that referenced `of` now references
    /// its successor `heir`, and vice versa.
    fn swap_identities(&mut self, heir: &IdentityKey, of: &IdentityKey) -> Result<(), StoreError> {
        let (before, after) = (self.db.person(of)?, self.db.person(heir)?);
        if before == after {
            return Ok(());
        }
        if let Some(after) = after {
            // Tags must stay unique, even between statements.
            self.db.execute("UPDATE person SET tag = zeroblob(1) WHERE id = ?1", [after])?;
        }
        for (number, identity) in [(before, heir), (after, of)] {
            if let Some(number) = number {
                self.erase_key_chains(Some(number))?;
                self.db.reassign_person(number, identity, &mut *self.entropy)?;
            }
        }
        self.db.clear_caches();
        // Without a conversation row there are no messages, and the update changes nothing.
        let Some(conversation) = before else { return Ok(()) };
        let next = self.db.next_message_row()?;
        self.change_conversation(conversation, |stored| stored.key_changed_at = Some(next))
    }

    fn put_request(&mut self, request: &ContactRequest) -> Result<(), StoreError> {
        let person = self.db.intern_person(&request.identity, &mut *self.entropy)?;
        let known =
            self.db.row("SELECT id FROM request WHERE person = ?1", [person], |row| row.get(0))?;
        let id = match known {
            Some(id) => {
                self.mark_erased(StaleTable::Request);
                id
            }
            None => self.db.next_id("SELECT ifnull(max(id), 0) + 1 FROM request")?,
        };
        let place = ColumnAad::new(Table::Request, id).number(person);
        let sealed = place.seal(&self.db.key, &mut *self.entropy, &rows::request(request));
        self.db.execute(
            "INSERT INTO request (id, person, sealed) VALUES (?1, ?2, ?3)
             ON CONFLICT (id) DO UPDATE SET sealed = excluded.sealed",
            (id, person, sealed),
        )?;
        Ok(())
    }

    fn drop_request(&mut self, identity: &IdentityKey) -> Result<(), StoreError> {
        let Some(person) = self.db.person(identity)? else { return Ok(()) };
        if self.db.execute("DELETE FROM request WHERE person = ?1", [person])? > 0 {
            self.mark_erased(StaleTable::Request);
        }
        Ok(())
    }

    fn decline(&self, id: &MessageId, until: UnixMillis) -> Result<(), StoreError> {
        self.db.execute(
            "INSERT INTO declined (tag, until) VALUES (?1, ?2)
             ON CONFLICT (tag) DO UPDATE SET until = max(until, excluded.until)",
            (self.db.ids.message(id), column_of_time(until)),
        )?;
        Ok(())
    }

    /// Inserts or updates an envelope. An update keeps its position in the order and the record of
    /// who has stored it.
    fn put_envelope(&mut self, held: &HeldEnvelope) -> Result<(), StoreError> {
        let person = self.db.intern_person(&held.contact, &mut *self.entropy)?;
        let envelope_id = held.envelope.id();
        let id = match self.db.envelope_row(&envelope_id)? {
            Some(id) => id,
            None => self.db.next_id("SELECT ifnull(max(id), 0) + 1 FROM envelope")?,
        };
        let forget_at = match held.purpose {
            // The state machine drops it when it reseals the message.
            Purpose::Message(_) => None,
            Purpose::Receipt | Purpose::Carried => {
                Some(column_of_time(held.envelope.header().expires_at))
            }
        };
        let header = held.envelope.header();
        let columns = EnvelopeColumns {
            row: id,
            person,
            carried: i64::from(held.purpose == Purpose::Carried),
            spreads: i64::from(held.ttl > 0),
            size: column_of_limit(held.envelope.as_bytes().len()),
            mailbox: self.db.mailbox_tag(&header.mailbox),
            purge: self.db.purge_tag(&header.purge_hash),
            forget_at,
        };
        let place = columns.aad(&envelope_id);
        let sealed = place.seal(&self.db.key, &mut *self.entropy, &rows::envelope(held));
        let EnvelopeColumns { carried, spreads, size, mailbox, purge, .. } = columns;
        self.db.execute(
            "INSERT INTO envelope (id, envelope_id, person, carried, spreads, size, mailbox,
                purge, forget_at, sealed, pending)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?4 = 0 AND
                NOT EXISTS (SELECT 1 FROM handed WHERE envelope = ?1 AND peer = ?3))
             ON CONFLICT (id) DO UPDATE SET person = excluded.person,
                carried = excluded.carried, pending = excluded.pending,
                spreads = excluded.spreads, size = excluded.size,
                mailbox = excluded.mailbox, purge = excluded.purge,
                forget_at = excluded.forget_at, sealed = excluded.sealed",
            (
                id,
                envelope_id.as_bytes(),
                person,
                carried,
                spreads,
                size,
                mailbox,
                purge,
                forget_at,
                sealed,
            ),
        )?;
        Ok(())
    }

    fn set_ttl(&mut self, id: &EnvelopeId, ttl: u8) -> Result<(), StoreError> {
        match self.db.held(id)? {
            Some(held) if held.ttl != ttl => self.put_envelope(&HeldEnvelope { ttl, ..held }),
            _ => Ok(()),
        }
    }

    pub(crate) fn drop_envelope(&self, id: &EnvelopeId) -> Result<(), StoreError> {
        self.db.execute("DELETE FROM envelope WHERE envelope_id = ?1", [id.as_bytes()])?;
        Ok(())
    }

    fn mark_handed_over(&mut self, peer: &IdentityKey, id: &EnvelopeId) -> Result<(), StoreError> {
        let Some(envelope) = self.db.envelope_row(id)? else { return Ok(()) };
        let peer = self.db.intern_person(peer, &mut *self.entropy)?;
        self.db.execute(
            "INSERT INTO handed (envelope, peer) VALUES (?1, ?2) ON CONFLICT DO NOTHING",
            (envelope, peer),
        )?;
        self.db.execute(
            "UPDATE envelope SET pending = 0 WHERE id = ?1 AND person = ?2",
            (envelope, peer),
        )?;
        Ok(())
    }

    fn mark_at_relay(&self, id: &EnvelopeId) -> Result<(), StoreError> {
        let left = "UPDATE envelope SET at_relay = 1 WHERE envelope_id = ?1";
        self.db.execute(left, [id.as_bytes()])?;
        Ok(())
    }

    fn clear_at_relay(&self, contact: &IdentityKey) -> Result<(), StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(()) };
        let again = "UPDATE envelope SET at_relay = 0 WHERE person = ?1 AND carried = 0";
        self.db.execute(again, [person])?;
        Ok(())
    }

    fn hand_over_again(&self, peer: &IdentityKey, id: &EnvelopeId) -> Result<(), StoreError> {
        let Some(envelope) = self.db.envelope_row(id)? else { return Ok(()) };
        let Some(peer) = self.db.person(peer)? else { return Ok(()) };
        self.db
            .execute("DELETE FROM handed WHERE envelope = ?1 AND peer = ?2", (envelope, peer))?;
        self.db.execute(
            "UPDATE envelope SET pending = 1 WHERE id = ?1 AND person = ?2 AND carried = 0",
            (envelope, peer),
        )?;
        Ok(())
    }

    fn forget_handed_over(&self, peer: &IdentityKey) -> Result<(), StoreError> {
        let Some(peer) = self.db.person(peer)? else { return Ok(()) };
        self.db.execute("DELETE FROM handed WHERE peer = ?1", [peer])?;
        self.db.execute(
            "UPDATE envelope SET pending = 1 WHERE person = ?1 AND pending = 0 AND carried = 0",
            [peer],
        )?;
        Ok(())
    }

    fn put_seen(
        &mut self,
        id: &EnvelopeId,
        until: UnixMillis,
        purge_key: Option<&PurgeKey>,
    ) -> Result<(), StoreError> {
        let tag = self.db.ids.envelope(id);
        let sealed = purge_key
            .map(|key| seen_aad(&tag).seal(&self.db.key, &mut *self.entropy, &rows::seen(key)));
        self.db.execute(
            "INSERT INTO seen (tag, until, sealed) VALUES (?1, ?2, ?3)
             ON CONFLICT (tag) DO UPDATE SET until = max(until, excluded.until),
                sealed = ifnull(excluded.sealed, sealed)",
            (tag, column_of_time(until), sealed),
        )?;
        Ok(())
    }

    fn owe_purge(&mut self, peer: &IdentityKey, id: &EnvelopeId) -> Result<(), StoreError> {
        let peer = self.db.intern_person(peer, &mut *self.entropy)?;
        self.db.execute(
            "INSERT INTO owed (peer, envelope_id, seen)
             SELECT ?1, ?2, tag FROM seen WHERE tag = ?3
             ON CONFLICT DO NOTHING",
            (peer, id.as_bytes(), self.db.ids.envelope(id)),
        )?;
        Ok(())
    }

    fn drop_owed_purge(&self, peer: &IdentityKey, id: &EnvelopeId) -> Result<(), StoreError> {
        let Some(peer) = self.db.person(peer)? else { return Ok(()) };
        self.db.execute(
            "DELETE FROM owed WHERE peer = ?1 AND envelope_id = ?2",
            (peer, id.as_bytes()),
        )?;
        Ok(())
    }

    fn expire(&mut self, before: UnixMillis) -> Result<(), StoreError> {
        // There may be many, so delete them as background work.
        let now = before.saturating_add(EXPIRY_TOLERANCE);
        self.old_proofs = Some(now.saturating_sub(PROOF_KEPT));
        let before = column_of_time(before);
        self.db.execute("DELETE FROM seen WHERE until < ?1", [before])?;
        self.db.execute("DELETE FROM declined WHERE until < ?1", [before])?;
        self.db.execute("DELETE FROM envelope WHERE forget_at < ?1", [before])?;
        if self.db.execute("DELETE FROM unopened WHERE forget_at < ?1", [before])? > 0 {
            self.mark_erased(StaleTable::Unopened);
        }
        self.is_rewrite_due |= self.waiting_tables()? != 0;
        self.expire_waiting_actions(before)
    }

    /// Stores an envelope that cannot be opened, unless it is already stored.
    fn put_unopened(&mut self, envelope: &Envelope, until: UnixMillis) -> Result<(), StoreError> {
        let envelope_id = envelope.id();
        let known = "SELECT 1 FROM unopened WHERE envelope_id = ?1";
        if self.db.row(known, [envelope_id.as_bytes()], |_| Ok(()))?.is_some() {
            return Ok(());
        }
        let id = self.db.next_id("SELECT ifnull(max(id), 0) + 1 FROM unopened")?;
        let forget_at = column_of_time(until);
        let place = unopened_aad(id, &envelope_id, forget_at);
        let sealed = place.seal(&self.db.key, &mut *self.entropy, &rows::unopened(envelope));
        self.db.execute(
            "INSERT INTO unopened (id, envelope_id, forget_at, sealed) VALUES (?1, ?2, ?3, ?4)",
            (id, envelope_id.as_bytes(), forget_at, sealed),
        )?;
        Ok(())
    }

    fn drop_unopened(&mut self, id: &EnvelopeId) -> Result<(), StoreError> {
        self.db.execute("DELETE FROM unopened WHERE envelope_id = ?1", [id.as_bytes()])?;
        self.mark_stale(StaleTable::Unopened);
        Ok(())
    }
}

/// Converts a time for a plaintext column, saturating after the year 292,000,000.
pub(crate) fn column_of_time(time: UnixMillis) -> i64 {
    i64::try_from(time.0).unwrap_or(i64::MAX)
}
