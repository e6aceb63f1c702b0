//! The rules applied to a store: everything that one group commit does.
//!
//! A [`Batch`] is one transaction. It is given what clients want, in the order
//! in which they are to take effect, and says what became of each; all of it
//! holds when [`Batch::commit`] has returned, and none of it before.

use std::collections::BTreeMap;

use tortalk_keys::Signature;
use tortalk_keys::relay_proof::card_drop;
use tortalk_model::envelope::purge_hash;
use tortalk_model::limits::relay::REMEMBERED_MAX;
use tortalk_model::{MailboxKey, PurgeKey, UnixMillis};
use tortalk_rpc::{DepositRefusal, PutCard, PutCardAnswer, PutCardResult};

use crate::rules::config::Quotas;
use crate::rules::origin::{Origin, onion_part};
use crate::rules::quota::{DepositKey, Mailbox, cost_of};
use crate::rules::sync::{Incoming, Outcome};
use crate::store::{Group, MailboxId, Room, StoreError, StoredCard, Totals};
use shares::Ledger;
use sweep::SWEPT_MAX;

mod shares;
mod sweep;

pub use shares::Shares;
pub use sweep::Sweep;

/// Purged envelopes of a mailbox, above its cursor, whose ids are remembered.
const PURGED_REMEMBERED_MAX: u64 = 1_024;
/// Acknowledged envelopes of a mailbox whose ids are remembered (RLY-66).
const ACKNOWLEDGED_REMEMBERED: u64 = REMEMBERED_MAX - PURGED_REMEMBERED_MAX;
/// Envelopes that one purge key may forget in one call.
const PURGED_PER_KEY_MAX: usize = 64;
/// What a mailbox with its card takes on the disk at most.
const CARD_BYTES: u64 = 16 * 1024;

/// What became of a proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Registered {
    /// The mailbox was known.
    Again(UnixMillis),
    /// The mailbox is new.
    New(UnixMillis),
    /// The mailbox is new and there is no place for it (RLY-32).
    NoPlace,
}

/// One transaction with what it knows so far.
pub struct Batch<'g> {
    group: Box<dyn Group + 'g>,
    now: UnixMillis,
    quotas: Quotas,
    totals: Totals,
    room: Room,
    /// Who holds how much, where that is told apart.
    shares: Option<Ledger<'g>>,
    /// Whether something was cleared away.
    has_swept: bool,
    /// By how many more envelopes wait for their owners than before.
    waiting: i64,
    ids: BTreeMap<MailboxKey, Option<MailboxId>>,
    mailboxes: BTreeMap<MailboxId, Mailbox>,
    fresh: Vec<MailboxKey>,
}

impl<'g> Batch<'g> {
    /// Begins with an open group. `now` is the relay's clock.
    ///
    /// # Errors
    /// [`StoreError`], here and in all methods: the batch is to be dropped then.
    pub fn begin(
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
        })
    }

    /// The same, in which nobody has more than their share.
    #[must_use]
    pub fn with_shares(mut self, shares: &'g mut Shares) -> Self {
        self.shares = Some(Ledger::new(shares));
        self
    }

    /// Takes an envelope or refuses it (spec/relay.md, 3.1).
    ///
    /// # Errors
    /// As [`Batch::begin`].
    pub fn deposit(&mut self, incoming: &Incoming) -> Result<Outcome, StoreError> {
        let (envelope, now) = (&incoming.envelope, self.now);
        let cost = cost_of(envelope);
        // req: RLY-13, RLY-65
        if self.totals.bytes + cost > self.quotas.total_bytes {
            return Ok(Outcome::Refused(DepositRefusal::Busy));
        }
        // req: RLY-77
        if !self.room.has(cost) {
            return Ok(Outcome::Refused(DepositRefusal::Busy));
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
        let has_share = shares.is_none_or(|shares| shares.has_room(id, cost, held, &quotas));
        let mailbox = self.mailbox(id);
        let class = mailbox.class_of(envelope, &incoming.stamp);
        // Said as of a mailbox that is full: strangers learn nothing of it (RLY-19).
        // req: RLY-79, RLY-80
        if !has_share {
            return Ok(Outcome::Refused(class.without_room()));
        }
        // req: RLY-78
        let days = mailbox.days(now);
        let quotas = quotas.after_days(days);
        let seq = match mailbox.take(class, cost, &quotas) {
            Ok(seq) => seq,
            Err(reason) => return Ok(Outcome::Refused(reason)),
        };
        self.group.insert(id, seq, class, cost, envelope)?;
        self.count_share(id);
        self.totals.bytes += cost;
        self.room.take(cost);
        self.waiting += 1;
        self.fresh.push(key);
        Ok(Outcome::Stored)
    }

    /// Whether a new mailbox may be that of somebody who comes from there. Who comes over the
    /// onion service leaves the last ones to others.
    pub fn has_place_for(&self, origin: Origin) -> bool {
        // req: RLY-73
        if matches!(origin, Origin::Circuit(_))
            && self.totals.mailboxes >= onion_part(self.quotas.mailboxes)
        {
            return false;
        }
        // req: RLY-81
        self.shares.as_ref().is_none_or(|shares| shares.has_place(origin, &self.quotas))
    }

    /// The owner of a mailbox has proved itself from there, so what the mailbox holds is part of
    /// what is held for that address.
    ///
    /// # Errors
    /// As [`Batch::begin`].
    pub fn came_from(&mut self, key: &MailboxKey, origin: Origin) -> Result<(), StoreError> {
        let Some(id) = self.find(key)? else { return Ok(()) };
        let bytes = self.mailbox(id).bytes();
        if let Some(shares) = &mut self.shares {
            shares.came_from(id, origin, bytes, &self.quotas);
        }
        Ok(())
    }

    /// Registers a mailbox whose owner has proved itself.
    ///
    /// # Errors
    /// As [`Batch::begin`].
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

    /// Registers a mailbox again if it is known, and finds no place for it if not.
    ///
    /// # Errors
    /// As [`Batch::begin`].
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

    /// The owner holds everything up to a sequence that was sent to it.
    ///
    /// # Errors
    /// As [`Batch::begin`].
    pub fn acknowledge(&mut self, key: &MailboxKey, up_to: u64) -> Result<(), StoreError> {
        let Some(id) = self.find(key)? else { return Ok(()) };
        let mailbox = self.mailbox(id);
        // What was never given cannot be held, and would be lost when it comes.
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
        self.count_share(id);
        self.waiting -= (sums.stamped.count + sums.strangers.count).cast_signed();
        self.release(sums.stamped.bytes + sums.strangers.bytes);
        Ok(())
    }

    /// Forgets every held envelope that these keys purge.
    ///
    /// # Errors
    /// As [`Batch::begin`].
    pub fn purge(&mut self, keys: &[PurgeKey]) -> Result<(), StoreError> {
        for key in keys {
            // req: RLY-44
            let rows = self.group.with_purge_hash(&purge_hash(key), PURGED_PER_KEY_MAX)?;
            for row in rows {
                let mailbox = self.load(row.mailbox)?;
                let Some(class) = row.class else { continue };
                if row.seq <= mailbox.cursor {
                    continue;
                }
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
                self.count_share(row.mailbox);
                self.waiting -= 1;
                self.release(row.cost);
            }
        }
        Ok(())
    }

    /// Puts a card into a mailbox's drop. The caller has checked the signature.
    ///
    /// # Errors
    /// As [`Batch::begin`].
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

    /// Makes everything durable. Returns the mailboxes that got envelopes, one
    /// entry for each envelope.
    ///
    /// # Errors
    /// As [`Batch::begin`]; then none of it happened.
    pub fn commit(mut self) -> Result<Vec<MailboxKey>, StoreError> {
        self.flush()?;
        // What comes in clears away twice as much, or the bytes of what was
        // acknowledged would wait behind all of it.
        let share = if self.room.has(CARD_BYTES) { 2 * self.fresh.len() } else { SWEPT_MAX };
        if share > 0 && self.group.sweep_acknowledged(ACKNOWLEDGED_REMEMBERED, share)? > 0 {
            self.has_swept = true;
        }
        // A relay that rests writes nothing.
        if self.mailboxes.is_empty() && !self.has_swept {
            return Ok(self.fresh);
        }
        self.group.save_totals(&self.totals)?;
        // req: RLY-22, RLY-33, RLY-50
        self.group.commit()?;
        if let Some(shares) = self.shares {
            shares.keep();
        }
        Ok(self.fresh)
    }

    /// What all mailboxes have together, this batch included.
    pub const fn totals(&self) -> &Totals {
        &self.totals
    }

    /// How much is taken in still.
    pub const fn room(&self) -> Room {
        self.room
    }

    /// Takes nothing new in; what makes room is done.
    pub const fn take_nothing(&mut self) {
        self.room = Room::NONE;
    }

    /// By how many more envelopes wait for their owners than before this batch.
    pub const fn waiting(&self) -> i64 {
        self.waiting
    }

    /// Whether there is room for this mailbox's card. One that takes the place of
    /// another needs none.
    ///
    /// # Errors
    /// As [`Batch::begin`].
    pub fn has_room_for_card(&mut self, mailbox: &MailboxKey) -> Result<bool, StoreError> {
        if self.room.has(CARD_BYTES) {
            return Ok(true);
        }
        let Some(id) = self.find(mailbox)? else { return Ok(true) };
        Ok(self.group.card(id)?.is_some())
    }

    /// After what a mailbox holds has changed.
    fn count_share(&mut self, id: MailboxId) {
        if let Some(shares) = &mut self.shares
            && let Some(mailbox) = self.mailboxes.get(&id)
        {
            shares.holds(id, mailbox.bytes());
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
            // One that was loaded by its number may have changed since.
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

/// The mailbox key did not sign the drop (RLY-47).
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the card is not signed by its mailbox key")]
pub struct CardError;

/// Checks who put a card.
///
/// # Errors
/// [`CardError`] when it was not the mailbox's owner.
pub fn check_card(put: &PutCard) -> Result<(), CardError> {
    let signature = Signature::from_bytes(put.card.signature);
    let verified = card_drop::verify(&put.mailbox, put.card.seq, &put.card.blob, &signature);
    // req: RLY-47
    if verified.is_err() {
        return Err(CardError);
    }
    Ok(())
}
