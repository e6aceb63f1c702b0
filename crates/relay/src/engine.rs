//! Applies the rules to a store, one group commit at a time.
//!
//! A [`Batch`] is one transaction. It takes client operations in the order in which they are to
//! take effect, and returns the outcome of each. All of them are durable once [`Batch::commit`] has
//! returned, and none before.

use std::collections::BTreeMap;

use tortalk_keys::Signature;
use tortalk_keys::relay_proof::card_drop;
use tortalk_model::envelope::purge_hash;
use tortalk_model::limits::relay::REMEMBERED_MAX;
use tortalk_model::{Epoch, MailboxKey, PurgeKey, UnixMillis};
use tortalk_rpc::{DepositRefusal, PutCard, PutCardAnswer, PutCardResult};

use crate::rules::config::Quotas;
use crate::rules::limit::Limit;
use crate::rules::origin::{Origin, onion_share};
use crate::rules::quota::{DepositKey, Mailbox, cost_of};
use crate::rules::sync::{Incoming, Outcome};
use crate::store::{Group, MailboxId, Room, Row, StoreError, StoredCard, Totals};
use shares::Ledger;
use sweep::SWEPT_MAX;

mod admission;
mod fetching;
mod shares;
mod sweep;

pub(crate) use admission::{Admitted, Proof};
pub use shares::Shares;
pub use sweep::Sweep;

/// Maximum number of tombstones per mailbox for purged envelopes above its cursor.
const PURGED_REMEMBERED_MAX: u64 = 1_024;
/// Number of tombstones per mailbox for acknowledged envelopes (RLY-66).
pub(crate) const ACKNOWLEDGED_REMEMBERED: u64 = REMEMBERED_MAX - PURGED_REMEMBERED_MAX;
/// Maximum number of envelopes that one purge key deletes per call.
const PURGED_PER_KEY_MAX: usize = 64;
/// Maximum disk space of a mailbox with its card.
const CARD_BYTES: u64 = 16 * 1024;

/// The outcome of registering a mailbox after a proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Registered {
    /// The mailbox already existed.
    Again(UnixMillis),
    /// The mailbox is new.
    New(UnixMillis),
    /// The mailbox is new, and there is no slot for it (RLY-32).
    NoPlace,
}

/// A mailbox, and the origin of its owner's last proof if that is known.
pub(crate) type FoundMailbox = (Mailbox, Option<Origin>);

/// One transaction and its cached state.
pub struct Batch<'g> {
    group: Box<dyn Group + 'g>,
    now: UnixMillis,
    quotas: Quotas,
    totals: Totals,
    room: Room,
    /// Per-origin usage, if fair shares are enforced.
    shares: Option<Ledger<'g>>,
    /// True if a sweep has deleted anything.
    has_swept: bool,
    /// Net change in the number of envelopes waiting for their owners.
    waiting: i64,
    ids: BTreeMap<MailboxKey, Option<MailboxId>>,
    mailboxes: BTreeMap<MailboxId, Mailbox>,
    fresh: Vec<MailboxKey>,
    /// The limits that have refused something, one entry per refusal.
    limits: Vec<Limit>,
}

impl<'g> Batch<'g> {
    /// Starts a batch on an open group. `now` is the relay's clock.
    ///
    /// # Errors
    ///
    /// [`StoreError`], here and in all other methods. The batch must then be dropped.
    pub fn new(
        mut group: Box<dyn Group + 'g>,
        now: UnixMillis,
        quotas: Quotas,
    ) -> Result<Self, StoreError> {
        let totals = group.totals()?;
        let room = group.room(quotas.total_bytes)?;
        Ok(Self {
            group,
            now,
            quotas,
            totals,
            room,
            shares: None,
            has_swept: false,
            waiting: 0,
            ids: BTreeMap::new(),
            mailboxes: BTreeMap::new(),
            fresh: Vec::new(),
            limits: Vec::new(),
        })
    }

    /// Enforces per-origin fair shares in this batch.
    #[must_use]
    pub fn with_shares(mut self, shares: &'g mut Shares) -> Self {
        self.shares = Some(Ledger::new(shares));
        self
    }

    /// Stores or refuses an envelope (spec/relay.md, 3.1).
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn deposit(&mut self, incoming: &Incoming) -> Result<Outcome, StoreError> {
        let (envelope, now) = (&incoming.envelope, self.now);
        let cost = cost_of(envelope);
        // req: RLY-13, RLY-65
        if self.totals.bytes + cost > self.quotas.total_bytes {
            return Ok(self.refuse(Limit::TotalBytes, DepositRefusal::Busy));
        }
        // req: RLY-77
        if !self.room.has(cost) {
            return Ok(self.refuse(Limit::Disk, DepositRefusal::Busy));
        }
        let key = envelope.header().mailbox;
        let known = self.find(&key)?;
        let registered = known.filter(|id| self.mailbox(*id).is_registered(now));
        // req: RLY-14
        if registered.is_none() {
            return Ok(Outcome::Refused(DepositRefusal::NoRoom));
        }
        let Some(id) = known else { return Ok(Outcome::Refused(DepositRefusal::NoRoom)) };
        let duplicate = self.group.knows(&envelope.id(), &envelope.header().purge_hash)?;
        // req: RLY-15
        if duplicate {
            return Ok(Outcome::Duplicate);
        }
        let (quotas, held) = (self.quotas, self.totals.bytes);
        let shares = self.shares.as_ref();
        let has_share = shares.is_none_or(|shares| shares.has_room(id, cost, held, &quotas))
            && !self.group.is_over_share(id);
        let mailbox = self.mailbox(id);
        let class = mailbox.class_of(envelope, &incoming.stamp);
        // Refuse as for a full mailbox, so that strangers learn nothing about it (RLY-19).
        // req: RLY-79, RLY-80
        if !has_share {
            return Ok(self.refuse(Limit::SourceBytes, class.without_room()));
        }
        // req: RLY-78
        let days = mailbox.days(now);
        let quotas = quotas.after_days(days);
        let seq = match mailbox.take(class, cost, &quotas) {
            Ok(seq) => seq,
            Err(reason) => return Ok(self.refuse(Limit::MailboxBytes, reason)),
        };
        self.group.insert(id, seq, class, cost, envelope)?;
        self.update_share(id);
        self.totals.bytes += cost;
        self.room.take(cost);
        self.waiting += 1;
        self.fresh.push(key);
        Ok(Outcome::Stored)
    }

    /// True if a client from this origin may register a new mailbox. The last slots are reserved
    /// for clients that do not use the onion service.
    pub fn has_slot_for(&self, origin: Origin) -> bool {
        // req: RLY-73
        if matches!(origin, Origin::Circuit(_))
            && self.totals.mailboxes >= onion_share(self.quotas.mailboxes)
        {
            return false;
        }
        // req: RLY-81
        self.shares.as_ref().is_none_or(|shares| shares.has_slot(origin, &self.quotas))
    }

    /// Records that a mailbox's owner has authenticated from `origin`, so that the mailbox counts
    /// towards that origin's share.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn record_origin(&mut self, key: &MailboxKey, origin: Origin) -> Result<(), StoreError> {
        let Some(id) = self.find(key)? else { return Ok(()) };
        let bytes = self.mailbox(id).bytes();
        if let Some(shares) = &mut self.shares {
            shares.record_origin(id, origin, bytes, &self.quotas);
        }
        Ok(())
    }

    /// Looks up a mailbox as it was before this batch, without causing a write.
    pub(crate) fn peek(&mut self, key: &MailboxKey) -> Result<Option<FoundMailbox>, StoreError> {
        let origin_of = |id| self.shares.as_ref().and_then(|shares| shares.origin_of(id));
        Ok(self.group.find(key)?.map(|(id, mailbox)| (mailbox, origin_of(id))))
    }

    /// Registers a mailbox whose owner has authenticated.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn register(
        &mut self,
        key: &MailboxKey,
        deposit_key: Option<DepositKey>,
    ) -> Result<Registered, StoreError> {
        if let again @ Registered::Again(_) = self.renew(key, deposit_key.clone())? {
            return Ok(again);
        }
        // req: RLY-32, RLY-62
        if self.totals.mailboxes >= self.quotas.mailboxes {
            return Ok(Registered::NoPlace);
        }
        if !self.room.has(CARD_BYTES) {
            return Ok(Registered::NoPlace);
        }
        self.room.take(CARD_BYTES);
        let mut mailbox = Mailbox::new(self.totals.first_seq.max(1));
        mailbox.register(self.now, deposit_key);
        let until = mailbox.registered_until;
        let id = self.group.create(key, &mailbox)?;
        self.totals.mailboxes += 1;
        self.ids.insert(*key, Some(id));
        self.mailboxes.insert(id, mailbox);
        Ok(Registered::New(until))
    }

    /// Renews the registration of an existing mailbox. An unknown one gets no slot.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn renew(
        &mut self,
        key: &MailboxKey,
        deposit_key: Option<DepositKey>,
    ) -> Result<Registered, StoreError> {
        let Some(id) = self.find(key)? else { return Ok(Registered::NoPlace) };
        let now = self.now;
        let mailbox = self.mailbox(id);
        mailbox.register(now, deposit_key);
        Ok(Registered::Again(mailbox.registered_until))
    }

    /// Records that the owner has every envelope up to a sequence number that was sent to it.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn acknowledge(&mut self, key: &MailboxKey, up_to: u64) -> Result<(), StoreError> {
        let Some(id) = self.find(key)? else { return Ok(()) };
        let mailbox = self.mailbox(id);
        // Clamp to the issued sequence numbers. Otherwise future envelopes would be lost on
        // arrival.
        let (cursor, up_to) = (mailbox.cursor, up_to.min(mailbox.next_seq - 1));
        if up_to <= cursor {
            return Ok(());
        }
        let sums = self.group.sums(id, cursor, up_to)?;
        let mailbox = self.mailbox(id);
        // req: RLY-42
        mailbox.cursor = up_to;
        mailbox.stamped.remove(sums.stamped);
        mailbox.strangers.remove(sums.strangers);
        mailbox.purged = mailbox.purged.saturating_sub(sums.purged);
        self.update_share(id);
        self.waiting -= (sums.stamped.count + sums.strangers.count).cast_signed();
        self.release(sums.stamped.bytes + sums.strangers.bytes);
        Ok(())
    }

    /// Deletes every stored envelope that these keys purge.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn purge(&mut self, keys: &[PurgeKey]) -> Result<(), StoreError> {
        for key in keys {
            // req: RLY-44
            let rows = self.group.with_purge_hash(&purge_hash(key), PURGED_PER_KEY_MAX)?;
            for row in rows {
                self.delete(row)?;
            }
        }
        Ok(())
    }

    /// Deletes an envelope that has not been acknowledged.
    fn delete(&mut self, row: Row) -> Result<(), StoreError> {
        let mailbox = self.load(row.mailbox)?;
        let Some(class) = row.class.filter(|_| row.seq > mailbox.cursor) else { return Ok(()) };
        let held = mailbox.held_mut(class);
        held.count = held.count.saturating_sub(1);
        held.bytes = held.bytes.saturating_sub(row.cost);
        // req: RLY-66
        if mailbox.purged >= PURGED_REMEMBERED_MAX {
            self.group.forget(row.mailbox, row.seq)?;
        } else {
            mailbox.purged += 1;
            self.group.forget_content(row.mailbox, row.seq)?;
        }
        self.update_share(row.mailbox);
        self.waiting -= 1;
        self.release(row.cost);
        Ok(())
    }

    /// Stores a card in a mailbox's drop. The caller has verified the signature.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn put_card(&mut self, put: &PutCard) -> Result<PutCardAnswer, StoreError> {
        let now = self.now;
        let known = self.find(&put.mailbox)?;
        let registered = known.filter(|id| self.mailbox(*id).is_registered(now));
        // req: RLY-48
        if registered.is_none() {
            return Ok(PutCardAnswer { result: PutCardResult::Unregistered, seq: 0 });
        }
        let Some(id) = known else {
            return Ok(PutCardAnswer { result: PutCardResult::Unregistered, seq: 0 });
        };
        let before = self.group.card(id)?.map(|stored| stored.card);
        let held = before.as_ref().map_or(0, |card| card.seq);
        let newer = before.as_ref().is_none_or(|card| put.card.seq > card.seq);
        let same = before
            .as_ref()
            .is_some_and(|card| card.seq == put.card.seq && card.blob == put.card.blob);
        // req: RLY-49
        if !newer && !same {
            return Ok(PutCardAnswer { result: PutCardResult::Old, seq: held });
        }
        let seq = put.card.seq;
        self.group.put_card(id, &StoredCard { card: put.card.clone(), put_at: now })?;
        Ok(PutCardAnswer { result: PutCardResult::Stored, seq })
    }

    /// Makes the batch durable. Returns the mailboxes that received envelopes, one entry per
    /// envelope.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`]. The batch has then taken effect entirely or not at all.
    pub fn commit(mut self) -> Result<Vec<MailboxKey>, StoreError> {
        self.flush()?;
        // Each deposit sweeps two acknowledged envelopes, so that reclaiming space keeps up with
        // the deposits.
        let share = if self.room.has(CARD_BYTES) { 2 * self.fresh.len() } else { SWEPT_MAX };
        if share > 0 && self.group.sweep_acknowledged(ACKNOWLEDGED_REMEMBERED, share)? > 0 {
            self.has_swept = true;
        }
        // An idle relay writes nothing.
        if self.mailboxes.is_empty() && !self.has_swept {
            return Ok(self.fresh);
        }
        self.group.save_totals(&self.totals)?;
        // req: RLY-22, RLY-33, RLY-50
        self.group.commit()?;
        if let Some(shares) = self.shares {
            shares.commit();
        }
        Ok(self.fresh)
    }

    /// Returns the totals over all mailboxes, including this batch.
    pub const fn totals(&self) -> &Totals {
        &self.totals
    }

    /// Returns the remaining capacity.
    pub const fn room(&self) -> Room {
        self.room
    }

    /// Refuses all new data. Operations that free space still run.
    pub const fn refuse_new_data(&mut self) {
        self.room = Room::NONE;
    }

    /// Returns this batch's net change in the number of waiting envelopes.
    pub const fn waiting(&self) -> i64 {
        self.waiting
    }

    /// True if there is room for this mailbox's card. Replacing a card needs none.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn has_room_for_card(&mut self, mailbox: &MailboxKey) -> Result<bool, StoreError> {
        if self.room.has(CARD_BYTES) {
            return Ok(true);
        }
        let Some(id) = self.find(mailbox)? else { return Ok(true) };
        Ok(self.group.card(id)?.is_some())
    }

    /// Returns true unless the store has another epoch by now.
    pub(crate) fn has_epoch(&self, epoch: Epoch) -> bool {
        self.group.epoch().is_none_or(|current| current == epoch)
    }

    pub(crate) fn take_limits(&mut self) -> Vec<Limit> {
        std::mem::take(&mut self.limits)
    }

    fn refuse(&mut self, limit: Limit, reason: DepositRefusal) -> Outcome {
        self.limits.push(limit);
        Outcome::Refused(reason)
    }

    /// Updates the share after a mailbox's size has changed.
    fn update_share(&mut self, id: MailboxId) {
        if let Some(shares) = &mut self.shares
            && let Some(mailbox) = self.mailboxes.get(&id)
        {
            shares.set_bytes(id, mailbox.bytes());
        }
    }

    const fn release(&mut self, bytes: u64) {
        self.totals.bytes = self.totals.bytes.saturating_sub(bytes);
    }

    fn find(&mut self, key: &MailboxKey) -> Result<Option<MailboxId>, StoreError> {
        if let Some(known) = self.ids.get(key) {
            return Ok(*known);
        }
        let found = self.group.find(key)?;
        let id = found.as_ref().map(|(id, _)| *id);
        self.ids.insert(*key, id);
        if let Some((id, mailbox)) = found {
            // Keep a copy that was loaded by id, which may have been modified since.
            self.mailboxes.entry(id).or_insert(mailbox);
        }
        Ok(id)
    }

    fn load(&mut self, id: MailboxId) -> Result<&mut Mailbox, StoreError> {
        if !self.mailboxes.contains_key(&id) {
            let mailbox = self.group.load(id)?;
            self.mailboxes.insert(id, mailbox);
        }
        Ok(self.mailbox(id))
    }

    fn mailbox(&mut self, id: MailboxId) -> &mut Mailbox {
        self.mailboxes.get_mut(&id).expect("every number that `find` gives is here")
    }

    fn flush(&mut self) -> Result<(), StoreError> {
        for (id, mailbox) in &self.mailboxes {
            self.group.save(*id, mailbox)?;
        }
        Ok(())
    }
}

/// The card drop is not signed by the mailbox key (RLY-47).
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the card is not signed by its mailbox key")]
pub struct CardError;

/// Verifies the signature of a card drop.
///
/// # Errors
///
/// [`CardError`] if the mailbox's owner did not sign it.
pub fn check_card(put: &PutCard) -> Result<(), CardError> {
    let signature = Signature::from_bytes(put.card.signature);
    let verified = card_drop::verify(&put.mailbox, put.card.seq, &put.card.blob, &signature);
    // req: RLY-47
    if verified.is_err() {
        return Err(CardError);
    }
    Ok(())
}
