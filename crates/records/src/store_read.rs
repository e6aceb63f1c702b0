//! The store's read interface.

use tortalk_keys::relay::RelayAddress;
use tortalk_model::wrapper::{Wrapper, WrapperId};
use tortalk_model::{
    ChainId, Envelope, EnvelopeId, IdentityKey, MailboxKey, MessageId, PurgeHash, PurgeKey,
    UnixMillis,
};
use tortalk_seal::TimerSetting;
use tortalk_seal::key_chain::MessageKey;

use crate::store_write::{
    CardOwed, Contact, HeldEnvelope, IncomingMessage, OutgoingMessage, RegisteredMailbox,
};
use crate::{Annotations, ContactRequest, Conversation, RelayEpoch, RepairState, WaitingActions};

/// Totals of the envelopes carried for one giver.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Carried {
    /// The peer that handed them over.
    pub giver: IdentityKey,
    /// Number of envelopes.
    pub envelopes: u64,
    /// Their total size in bytes.
    pub bytes: u64,
}

/// Store queries used by the state machine.
///
/// A reader sees all writes applied so far, committed or not: the driver applies a `Ready`'s writes
/// before it passes in the next input.
pub trait Read {
    /// The read error, which the state machine propagates without acting.
    type Error: core::error::Error;

    /// Returns all contacts in the order they were added.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn contacts(&self) -> Result<Vec<Contact>, Self::Error>;

    /// Returns the devices with which this node exchanges device messages, which
    /// [`Self::contacts`] omits.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn device_peers(&self) -> Result<Vec<crate::DevicePeer>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns all pending contact requests, in order of first arrival.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn requests(&self) -> Result<Vec<ContactRequest>, Self::Error>;

    /// Returns true if the request was declined and that record has not expired.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn declined(&self, id: &MessageId) -> Result<bool, Self::Error>;

    /// Returns our last signed intro card and contact card.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    #[expect(clippy::type_complexity, reason = "both or none; a type would say no more")]
    fn own_cards(&self) -> Result<Option<(Vec<u8>, Vec<u8>)>, Self::Error>;

    /// Returns an outgoing message with its evidence.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn outgoing(&self, id: &MessageId) -> Result<Option<OutgoingMessage>, Self::Error>;

    /// Returns up to `limit` outgoing messages without a receipt whose retry is due, earliest
    /// first.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn due(&self, now: UnixMillis, limit: usize) -> Result<Vec<MessageId>, Self::Error>;

    /// Returns the outgoing messages that have a retry scheduled, to one contact or to all, in the
    /// order they were written.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn unfinished(&self, contact: Option<&IdentityKey>) -> Result<Vec<MessageId>, Self::Error>;

    /// Returns up to 1,024 outgoing messages to a contact with counters in `from..=to` in any
    /// chain, lowest first.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn written(
        &self,
        contact: &IdentityKey,
        from: u64,
        to: u64,
    ) -> Result<Vec<MessageId>, Self::Error>;

    /// Returns the earliest scheduled retry.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn next_due(&self) -> Result<Option<UnixMillis>, Self::Error>;

    /// Returns a held envelope.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn envelope(&self, id: &EnvelopeId) -> Result<Option<HeldEnvelope>, Self::Error>;

    /// Returns up to `limit` envelopes held for a contact who has not stored them yet, in creation
    /// order, starting after `after`.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn pending_for(
        &self,
        contact: &IdentityKey,
        after: Option<EnvelopeId>,
        limit: usize,
    ) -> Result<Vec<EnvelopeId>, Self::Error>;

    /// Returns true if the envelope is held for any purpose.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn holds(&self, id: &EnvelopeId) -> Result<bool, Self::Error>;

    /// Returns true if a relay has stored this held envelope.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn is_left_at_relay(&self, id: &EnvelopeId) -> Result<bool, Self::Error>;

    /// Returns up to `limit` held envelopes that may still be copied, in arrival order, starting
    /// after `after`. Excludes those that `peer` has stored, gave us or is the recipient of.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn to_spread(
        &self,
        peer: &IdentityKey,
        after: Option<EnvelopeId>,
        limit: usize,
    ) -> Result<Vec<EnvelopeId>, Self::Error>;

    /// Returns up to `limit` envelopes carried for a mailbox that `peer` has not stored, in arrival
    /// order, starting after `after`.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn carried_for(
        &self,
        mailbox: &MailboxKey,
        peer: &IdentityKey,
        after: Option<EnvelopeId>,
        limit: usize,
    ) -> Result<Vec<EnvelopeId>, Self::Error>;

    /// Returns the totals of carried envelopes per giver.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn carried(&self) -> Result<Vec<Carried>, Self::Error>;

    /// Returns the held envelopes with this purge hash.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn purged_by(&self, hash: &PurgeHash) -> Result<Vec<EnvelopeId>, Self::Error>;

    /// Returns the peers that have acknowledged storing a held envelope.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn handed_to(&self, id: &EnvelopeId) -> Result<Vec<IdentityKey>, Self::Error>;

    /// Returns the purge key of a processed envelope, if it is known.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn purge_key(&self, id: &EnvelopeId) -> Result<Option<PurgeKey>, Self::Error>;

    /// Returns up to `limit` purge keys owed to this contact, with their envelope ids, ordered by
    /// id.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn owed_purges(
        &self,
        peer: &IdentityKey,
        limit: usize,
    ) -> Result<Vec<(EnvelopeId, PurgeKey)>, Self::Error>;

    /// Returns true if the envelope has been processed before.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn seen(&self, id: &EnvelopeId) -> Result<bool, Self::Error>;

    /// Returns an incoming message, unless it was deleted.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn incoming(&self, id: &MessageId) -> Result<Option<IncomingMessage>, Self::Error>;

    /// Returns the counters of the stored, user-visible messages in one of a contact's chains, in
    /// any order. Considers only the conversation's latest 1,024 messages.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn heard(&self, contact: &IdentityKey, chain_id: &ChainId) -> Result<Vec<u64>, Self::Error>;

    /// Returns the relay registrations of our mailboxes.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn own_relays(&self) -> Result<Vec<RegisteredMailbox>, Self::Error>;

    /// Returns each relay's epoch as of its last connection.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn relay_lives(&self) -> Result<Vec<RelayEpoch>, Self::Error>;

    /// Returns the value last written by [`crate::Write::KeyKnownUntil`].
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn key_known_until(&self) -> Result<Option<UnixMillis>, Self::Error>;

    /// Returns the value last written by [`crate::Write::CardOwed`].
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn card_owed(&self) -> Result<Option<CardOwed>, Self::Error>;

    /// Returns the relays adopted from an invite because the user configured none.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn adopted_relays(&self) -> Result<Vec<RelayAddress>, Self::Error>;

    /// Returns the ids of envelopes for us that could not be opened, in arrival order.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn unopened(&self) -> Result<Vec<EnvelopeId>, Self::Error>;

    /// Returns one unopened envelope.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn unopened_envelope(&self, id: &EnvelopeId) -> Result<Option<Envelope>, Self::Error>;

    /// Returns the outgoing messages among the latest `limit` visible messages of a conversation,
    /// newest first.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn latest_written(
        &self,
        _contact: &IdentityKey,
        _limit: usize,
    ) -> Result<Vec<MessageId>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the repair states that differ from the default.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn repair_states(&self) -> Result<Vec<(IdentityKey, RepairState)>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the consents to direct links that differ from the default.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn consents(&self) -> Result<Vec<(IdentityKey, crate::Consent)>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the states for delivery without a relay that differ from the default.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn off_grid_states(&self) -> Result<Vec<(IdentityKey, crate::OffGridState)>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the key chains with all contacts.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn key_chains(&self) -> Result<Vec<(IdentityKey, crate::KeyChains)>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns an outgoing message's protection and key.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn protection(
        &self,
        _id: &MessageId,
    ) -> Result<(crate::Protection, Option<MessageKey>), Self::Error> {
        Ok((crate::Protection::Seal, None))
    }

    /// Returns the value last written by [`crate::Write::PutPartings`].
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn partings(&self) -> Result<Vec<crate::Parting>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the open Tor invites, oldest first.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn open_invites(&self) -> Result<Vec<crate::OpenInvite>, Self::Error> {
        Ok(Vec::new())
    }

    /// Like [`Self::to_spread`], for our own envelopes with `ttl` 0 that neither their recipient
    /// nor a relay has stored.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn to_spread_late(
        &self,
        _peer: &IdentityKey,
        _after: Option<EnvelopeId>,
        _limit: usize,
    ) -> Result<Vec<EnvelopeId>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns up to `limit` of our own envelopes that their recipients have not stored, in
    /// creation order.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn own_pending(&self, _limit: usize) -> Result<Vec<EnvelopeId>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the entries of the pool, in any order.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn pool(&self) -> Result<Vec<crate::PoolEntry>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns a wrapper in the pool, unless it is missing or damaged.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn pooled(&self, _id: WrapperId) -> Result<Option<Wrapper>, Self::Error> {
        Ok(None)
    }

    /// Returns the last [`crate::PoolWrite::Usage`].
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn uplink_usage(&self) -> Result<crate::UplinkUsage, Self::Error> {
        Ok(crate::UplinkUsage::default())
    }

    /// Returns the value last written by [`crate::Write::MailboxExposed`].
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn exposed_mailbox(&self) -> Result<Option<MailboxKey>, Self::Error> {
        Ok(None)
    }

    /// Returns the value last written by [`crate::Write::RestoredAt`].
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn restored_at(&self) -> Result<Option<UnixMillis>, Self::Error> {
        Ok(None)
    }

    /// Returns the settings of the conversation with this party.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn conversation(&self, _contact: &IdentityKey) -> Result<Conversation, Self::Error> {
        Ok(Conversation::default())
    }

    /// Returns the timers of the conversations in which one was ever set.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn timers(&self) -> Result<Vec<(IdentityKey, TimerSetting)>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the user's picture, if they have ever set one.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn own_avatar(&self) -> Result<Option<tortalk_seal::Avatar>, Self::Error> {
        Ok(None)
    }

    /// Returns the last message with the user's picture to a contact.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn sent_avatar(&self, _to: &IdentityKey) -> Result<Option<crate::SentAvatar>, Self::Error> {
        Ok(None)
    }

    /// Returns the effect of the actions on a stored message.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn annotations(&self, _id: &MessageId) -> Result<Annotations, Self::Error> {
        Ok(Annotations::default())
    }

    /// Returns true if only the id of this message is left, because it was deleted or is an action
    /// that was applied.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn is_deleted(&self, _id: &MessageId) -> Result<bool, Self::Error> {
        Ok(false)
    }

    /// Returns true if a message has or had this id, locally or on the wire.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn is_known(&self, _id: &MessageId) -> Result<bool, Self::Error> {
        Ok(false)
    }

    /// Returns the first `limit` results of [`Read::unfinished`] for a contact. A store should
    /// answer without reading the others, because this is asked after each new message.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn oldest_unfinished(
        &self,
        contact: &IdentityKey,
        limit: usize,
    ) -> Result<Vec<MessageId>, Self::Error> {
        let mut ids = self.unfinished(Some(contact))?;
        ids.truncate(limit);
        Ok(ids)
    }

    /// Returns our stored actions on a message, oldest first.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn own_actions_on(&self, _target: &MessageId) -> Result<Vec<MessageId>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns our latest `limit` stored actions in a conversation, newest first.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn latest_own_actions(
        &self,
        _contact: &IdentityKey,
        _limit: usize,
    ) -> Result<Vec<MessageId>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the totals of a contact's actions that wait for their targets.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn waiting_actions(&self, _contact: &IdentityKey) -> Result<WaitingActions, Self::Error> {
        Ok(WaitingActions::default())
    }

    /// Returns up to `limit` disappearing messages whose time has ended, earliest first.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn expired(&self, _now: UnixMillis, _limit: usize) -> Result<Vec<MessageId>, Self::Error> {
        Ok(Vec::new())
    }

    /// Returns the earliest end of a running timer.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    fn next_expiry(&self) -> Result<Option<UnixMillis>, Self::Error> {
        Ok(None)
    }
}
