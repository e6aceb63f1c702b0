//! Choosing the key, the mailbox and the expiry of an envelope, and sealing it.

use core::time::Duration;

use tortalk_keys::card::{Card, MailboxKind};
use tortalk_keys::stamp;
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::envelope::{Urgency, key_id};
use tortalk_model::limits::nat::REQUEST_LIFE;
use tortalk_model::limits::reach::TTL_OFF_GRID;
use tortalk_model::limits::{ENVELOPE_LIFE_MAX, FEATURE_DEVICES, TTL_AGAIN};
use tortalk_model::{IdentityKey, KeyId, MailboxKey, Now, PurgeKey, UnixMillis};
use tortalk_seal::capsule::{Capsule, Payload};
use tortalk_seal::{Body, BodyType, DeviceBody, SignedMessage, seal_bell, seal_marked};

use super::destination::Destination;
use super::precompute::Precomputed;
use crate::clocks::CLOCK_ERROR_MAX;
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{HeldEnvelope, OutgoingMessage, Purpose};

/// A request to a member mailbox notifies only at first, because it is repeated even after it was
/// declined.
const REQUEST_NEWS_FOR: Duration = Duration::from_secs(1800);

/// The contents of an envelope.
enum Contents<'a> {
    Message(&'a SignedMessage),
    Capsule(Capsule<'a>),
    Bell(&'a SignedMessage, PurgeKey),
}

impl Mesh {
    /// Seals to a contact's newest valid key, if there is one.
    pub(crate) fn seal_to_contact<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
        signed: &SignedMessage,
        purpose: Purpose,
    ) -> Option<HeldEnvelope> {
        self.seal_payload(step, to, Payload::Plain(signed), purpose, None)
    }

    /// Seals to a contact's newest valid key. If `clock` is given, the expiry is based on that
    /// third party's time.
    pub(super) fn seal_payload<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
        payload: Payload<'_>,
        purpose: Purpose,
        clock: Option<UnixMillis>,
    ) -> Option<HeldEnvelope> {
        let their_now = self.their_now(to, step.now);
        let (audience, body_type) = match payload {
            Payload::Plain(signed) | Payload::Chained(signed, _) => {
                (signed.fields().audience, signed.fields().body.body_type())
            }
            // A stale notice takes the route of a receipt.
            _ => (*to, BodyType::RECEIPT),
        };
        if self.waits_for_own_relay(to, body_type) || self.contact_book.bars_type(to, body_type) {
            return None;
        }
        // A message addressed to the contact's former identity would not open for the new one.
        if audience != *to {
            return None;
        }
        let contents = match (self.prekey_for(step, to, payload), payload) {
            (None, Payload::Plain(signed)) => Contents::Message(signed),
            (prekey, _) => {
                Contents::Capsule(Capsule::new(&self.keyring.identity, *to, &prekey?, payload)?)
            }
        };
        let destination = Destination::find((&self.contact_book, &self.links), to, body_type)?;
        let is_news = self.is_news(destination, payload, step.now.wall);
        let newest = destination.keys().iter().max_by_key(|key| key.not_before);
        let has_ended = newest.is_some_and(|key| key.not_after <= their_now);
        let held = seal_to_card(
            destination,
            (their_now, clock),
            (contents, body_type, is_news),
            purpose,
            &mut self.messages.precomputed,
            &mut *self.entropy,
        );
        // They may by now have a key that is erased sooner than the one we had left.
        if has_ended {
            self.relays.fetch_card_when_due(*to);
        }
        let mut held = held?;
        // req: GSP-53
        if !held.is_for_stranger() && !self.has_working_relay(to) {
            held.ttl += TTL_OFF_GRID - TTL_AGAIN;
        }
        Some(held)
    }

    /// Returns true if an envelope may cause a push.
    fn is_news(&self, to: Destination<'_>, payload: Payload<'_>, now: UnixMillis) -> bool {
        let (Payload::Plain(signed) | Payload::Chained(signed, _)) = payload else { return false };
        let fields = signed.fields();
        match (&fields.body, to) {
            // req: REQ-62
            (_, Destination::Member(_)) => now <= fields.sent_at.saturating_add(REQUEST_NEWS_FOR),
            (Body::Device(body), _) => body.has(DeviceBody::NEWS),
            // The copy from the device that has written it was the news.
            // req: DEV-27
            (_, Destination::Card(card, _))
                if fields.device_id != self.keyring.device_id
                    && card.has_feature(FEATURE_DEVICES)
                    && !self.devices_of(&self.me()).is_empty() =>
            {
                false
            }
            (Body::ContactAccept { .. }, _) => !self.is_own_device(&fields.audience),
            (body, _) => body.body_type().properties().shown,
        }
    }

    /// Seals a bell with its purge key.
    pub(super) fn seal_bell_to<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        to: &IdentityKey,
        signed: &SignedMessage,
        key: PurgeKey,
    ) -> Option<HeldEnvelope> {
        let their_now = self.their_now(to, step.now);
        seal_to_card(
            Destination::find((&self.contact_book, &self.links), to, BodyType::DEVICE)?,
            (their_now, None),
            (Contents::Bell(signed, key), BodyType::DEVICE, true),
            Purpose::Receipt,
            &mut self.messages.precomputed,
            &mut *self.entropy,
        )
    }

    /// Seals to the card of a user who is not a contact yet, or of a device that is none any more.
    pub(crate) fn seal_to_stranger<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        (card, mailbox): (&Card, MailboxKind),
        signed: &SignedMessage,
        purpose: Purpose,
    ) -> Option<HeldEnvelope> {
        let their_now = self.their_now(&card.identity(), step.now);
        let destination = Destination::Card(card, mailbox);
        let is_news = self.is_news(destination, Payload::Plain(signed), step.now.wall);
        seal_to_card(
            destination,
            (their_now, None),
            (Contents::Message(signed), signed.fields().body.body_type(), is_news),
            purpose,
            &mut self.messages.precomputed,
            &mut *self.entropy,
        )
    }

    /// Returns true if the recipient now has a newer key or a different mailbox than the envelope
    /// uses.
    pub(super) fn is_outdated(&self, now: Now, held: &HeldEnvelope, body_type: BodyType) -> bool {
        let header = held.envelope.header();
        self.has_newer_destination(now, &held.contact, (header.mailbox, header.key_id), body_type)
    }

    /// Like [`Self::is_outdated`], for an envelope with this mailbox and key.
    pub(super) fn has_newer_destination(
        &self,
        now: Now,
        to: &IdentityKey,
        (used_mailbox, used_key): (MailboxKey, KeyId),
        body_type: BodyType,
    ) -> bool {
        let Some(destination) = self.destination(to, body_type) else { return false };
        let mailbox = destination.mailbox();
        let newest = destination.newest_key(self.their_now(to, now));
        let mut keys = destination.keys().iter();
        let used = keys.find(|entry| key_id(&entry.public[..]) == used_key);
        // Compare start times: a day key expires before the long-lived key without being older.
        newest.is_some_and(|newest| {
            mailbox != used_mailbox || used.is_none_or(|used| used.not_before < newest.not_before)
        })
    }

    /// Returns true if the recipient now has a different mailbox than the envelope uses.
    pub(super) fn is_misaddressed(&self, held: &HeldEnvelope, body_type: BodyType) -> bool {
        self.destination(&held.contact, body_type)
            .is_some_and(|destination| destination.mailbox() != held.envelope.header().mailbox)
    }

    /// Returns true if we know a currently valid sealing key for this contact.
    pub(crate) fn can_seal(&self, contact: &IdentityKey, now: Now) -> bool {
        self.can_seal_body(contact, BodyType::TEXT, now)
    }

    /// Returns true if a body of this type can be sealed to this contact now.
    pub(super) fn can_seal_body(
        &self,
        contact: &IdentityKey,
        body_type: BodyType,
        now: Now,
    ) -> bool {
        let their_now = self.their_now(contact, now);
        let destination = self.destination(contact, body_type);
        destination.is_some_and(|destination| destination.newest_key(their_now).is_some())
            && !self.waits_for_own_relay(contact, body_type)
    }

    /// Returns when, by our clock, the recipient's card gets a valid key, if it has none now. Their
    /// clock may have been ahead when they made it.
    pub(super) fn first_key_at(&self, now: Now, message: &OutgoingMessage) -> Option<UnixMillis> {
        let destination = self.destination(&message.contact, message.body_type)?;
        let their_now = self.their_now(&message.contact, now);
        // Unless their clock is known, a key can be used that much earlier (RLC-40).
        let starts = destination.keys().iter().map(|key| key.not_before);
        let starts = starts.flat_map(|start| [start.saturating_sub(CLOCK_ERROR_MAX), start]);
        let start = starts.filter(|start| *start > their_now).min()?;
        let at = now.wall.saturating_add(Duration::from_millis(start.0 - their_now.0));
        destination.newest_key(their_now).is_none().then_some(at)
    }

    fn destination(&self, to: &IdentityKey, body_type: BodyType) -> Option<Destination<'_>> {
        Destination::find((&self.contact_book, &self.links), to, body_type)
    }

    /// Returns true for a first request or a reintroduction that could not be answered yet.
    // req: REQ-30
    fn waits_for_own_relay(&self, to: &IdentityKey, body_type: BodyType) -> bool {
        let known = self.contact_book.get(to);
        body_type == BodyType::CONTACT_REQUEST
            && known.is_some_and(|known| known.card.is_none() || known.repair.reintroducing)
            && self.lacks_answer_route(to)
    }
}

/// Seals a message for a mailbox. `their_now` is the recipient's time. If `clock` is given, the
/// expiry is based on it instead.
fn seal_to_card(
    destination: Destination<'_>,
    (their_now, clock): (UnixMillis, Option<UnixMillis>),
    (contents, body_type, is_news): (Contents<'_>, BodyType, bool),
    purpose: Purpose,
    ahead: &mut Precomputed,
    entropy: &mut dyn Entropy,
) -> Option<HeldEnvelope> {
    // req: GSP-22, SEA-40
    let entry = destination.newest_key(their_now)?;
    let key = ahead.take(&entry.public[..], entropy)?;
    let mailbox = destination.mailbox();
    // One hour less than the maximum lifetime, because expiries are rounded up.
    // req: ENV-11, SEA-41
    let life = ENVELOPE_LIFE_MAX.saturating_sub(Duration::from_secs(3600));
    let latest = entry.not_after.saturating_add(life);
    // req: NAT-06
    let life = if body_type == BodyType::SIGNAL { REQUEST_LIFE } else { life };
    let expires_at = clock.unwrap_or(their_now).saturating_add(life).min(latest);
    // req: PSH-11
    let urgency = if destination.has_push() && !is_news { Urgency::Quiet } else { Urgency::Normal };
    let sealed = match contents {
        Contents::Message(signed) => {
            seal_marked(signed, (mailbox, urgency), key, expires_at, entropy)
        }
        Contents::Capsule(capsule) => capsule.seal((mailbox, urgency), key, expires_at, entropy),
        Contents::Bell(signed, purge_key) => seal_bell(signed, mailbox, key, expires_at, purge_key),
    };
    let [random] = entropy::array::<1>(entropy);
    let (stamp, ttl) = match destination.deposit_key() {
        // req: GSP-17
        Some(key) => (stamp(&key, &sealed.envelope.id()).to_vec(), 2 + (random & 1)),
        // req: REQ-04, REQ-05
        None => (Vec::new(), 0),
    };
    Some(HeldEnvelope {
        stamp,
        envelope: sealed.envelope,
        contact: destination.owner(),
        purpose,
        ttl,
        purge_key: Some(sealed.purge_key),
    })
}
