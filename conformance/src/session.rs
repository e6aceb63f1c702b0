//! A link on which the suite acts as an accepted contact of a node.

use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::{Link, ReadError};
use crate::people::Person;
use crate::stack::card::Card;
use crate::stack::crypto::{Rng, public};
use crate::stack::envelope::{Envelope, HOUR_MS, envelope_id, key_id, purge_hash};
use crate::stack::frame::Frame;
use crate::stack::proofs::sign_mailbox;
use crate::stack::seal::{self, Encapsulation, Signed};
use crate::stack::{StackResult, v1};
use crate::verdict::Verdict;

/// A session with the target, as one of its contacts.
#[derive(Debug)]
pub struct Session {
    /// The contact that the suite acts as.
    pub person: Person,
    /// The link.
    pub link: Box<Link>,
    /// The target's contact card.
    pub card: Card,
}

/// Formats an `Ack`'s result and reason.
#[must_use]
pub fn describe_ack(ack: &v1::Ack) -> String {
    let result = v1::AckResult::try_from(ack.result).map_or("?", |r| r.as_str_name());
    let reason = v1::RefusalReason::try_from(ack.reason).map_or("?", |r| r.as_str_name());
    format!("{result} {reason}")
}

/// Sends the initial frames of a link: proofs, `Hello`, `Pull` and our card.
pub async fn introduce(link: &mut Link, person: &Person, kind: u8, now: u64) {
    let hash = link.handshake_hash();
    let role = link.role;
    let proof = |seed: &[u8; 32]| v1::MailboxProof {
        mailbox: public(seed).to_vec(),
        signature: sign_mailbox(seed, role, &hash).to_vec(),
    };
    let mut proofs = vec![proof(&person.intro_seed)];
    if kind == 1 {
        proofs.push(proof(&person.contact_seed));
    }
    link.send(&Frame::Mailboxes(v1::Mailboxes { proofs })).await;
    link.send(&Frame::Hello(hello(person, now))).await;
    link.send(&Frame::Card(v1::Card { card: person.card_bytes(kind, now) })).await;
    link.send(&Frame::Pull(v1::Pull {})).await;
}

/// Returns a valid `Hello` from a peer that has no card of the target.
#[must_use]
pub fn hello(person: &Person, now: u64) -> v1::Hello {
    v1::Hello {
        features: Vec::new(),
        store_id: person.read_key[..16].to_vec(),
        now,
        your_card_seq: 0,
        my_card_seq: now,
        unacked_max: 256,
    }
}

/// Returns the target's next card of the given kind, parsed and verified.
///
/// # Errors
///
/// If none arrives.
pub async fn expect_card(link: &mut Link, kind: u8) -> Result<Card, ReadError> {
    link.expect(|frame| match frame {
        Frame::Card(card) => Card::read(&card.card).ok().filter(|card| card.kind == kind),
        _ => None,
    })
    .await
}

impl Session {
    /// Opens a session as a contact of the target.
    ///
    /// # Errors
    ///
    /// `not-tested` if the target sends no contact card, which means that it has not accepted the
    /// suite's contacts.
    pub async fn open(ctx: &mut Ctx, person: Person) -> Result<Self, Verdict> {
        let mut link = ctx.link(&person).await?;
        introduce(&mut link, &person, 1, ctx.now()).await;
        let card = match expect_card(&mut link, 1).await {
            Ok(card) => card,
            Err(ReadError::TimedOut) => return Err(Verdict::lacks_contact(&person.name)),
            Err(ended) => {
                return Err(unserved_verdict(&format!("no contact card arrived: {ended}"), &ended));
            }
        };
        let proved = link.auth.as_ref().map(|auth| auth.identity.as_slice());
        if proved != Some(&card.identity) {
            return Err(Verdict::Fail(
                "GSP-11: the target presents another identity's card".into(),
            ));
        }
        Ok(Self { person, link, card })
    }

    /// Returns a valid message to the target.
    ///
    /// # Errors
    ///
    /// A verdict if its card has no currently valid key.
    pub fn draft(&self, now: u64, rng: &mut Rng) -> Result<MessageDraft, Verdict> {
        MessageDraft::new(&self.person, &self.card, now, rng).ok_or_else(|| {
            Verdict::Fail("the target's card has no currently valid sealing key".into())
        })
    }

    /// Sends an envelope and waits for the `Ack` with its id (ENV-07).
    ///
    /// # Errors
    ///
    /// If none arrives.
    pub async fn hand_over(&mut self, envelope: &[u8]) -> Result<v1::Ack, ReadError> {
        hand_over(&mut self.link, envelope).await
    }
}

/// Sends an envelope on any link and waits for its `Ack`.
///
/// # Errors
///
/// If no `Ack` with its id arrives.
pub async fn hand_over(link: &mut Link, envelope: &[u8]) -> Result<v1::Ack, ReadError> {
    let id = envelope_id(envelope);
    let message = v1::Msg { ttl: 0, stamp: Vec::new(), envelope: envelope.to_vec() };
    link.send(&Frame::Msg(message)).await;
    link.expect(|frame| match frame {
        Frame::Ack(ack) if ack.id == id => Some(ack.clone()),
        _ => None,
    })
    .await
}

/// A message before sealing. Every field can be modified to make it invalid.
#[derive(Debug, Clone)]
pub struct MessageDraft {
    /// The envelope header; `sealed` is filled in last.
    pub envelope: Envelope,
    /// The sealing key.
    pub public: Vec<u8>,
    /// Randomness for the encapsulation.
    pub eseed: [u8; 64],
    /// An X25519 share to use instead of the one derived from `eseed`.
    pub share: Option<[u8; 32]>,
    /// The key that lets holders purge it.
    pub purge_key: [u8; 32],
    /// The fields to sign.
    pub signed: Signed,
    /// Seed of the signing key.
    pub signer_seed: [u8; 32],
}

impl MessageDraft {
    /// Creates a text to the owner of `card`, for their contact mailbox, or their intro mailbox if
    /// there is none.
    #[must_use]
    pub fn new(from: &Person, card: &Card, now: u64, rng: &mut Rng) -> Option<Self> {
        let key = card.sealing_at(now)?;
        let purge_key = rng.array();
        let last = key.not_after + 14 * 24 * HOUR_MS;
        let expires_at = (now + 7 * 24 * HOUR_MS).min(last).div_ceil(HOUR_MS) * HOUR_MS;
        Some(Self {
            envelope: Envelope {
                layout: 1,
                suite: 1,
                mailbox: card.mailbox(1).or_else(|| card.mailbox(0))?,
                key_id: key_id(&key.public),
                expires_at,
                purge_hash: purge_hash(&purge_key),
                ext: Vec::new(),
                sealed: Vec::new(),
            },
            public: key.public.clone(),
            eseed: rng.array(),
            share: None,
            purge_key,
            signed: Signed {
                layout: 1,
                audience_kind: 0,
                audience: card.identity,
                sender: from.identity(),
                device_id: from.device_id,
                nonce: rng.array(),
                sent_at: now,
                // Use a new chain for each message, so that none appears to be missing.
                chain_id: rng.array(),
                counter: 1,
                body_type: 1,
                body: b"from the conformance suite".to_vec(),
            },
            signer_seed: from.identity_seed,
        })
    }

    /// Sets a body that is not part of a chain.
    pub fn set_unchained(&mut self, body_type: u16, body: Vec<u8>) {
        self.signed.chain_id = [0; 8];
        self.signed.counter = 0;
        self.signed.body_type = body_type;
        self.signed.body = body;
    }

    /// Seals the message after applying `change` to its plaintext, and returns the envelope.
    ///
    /// # Errors
    ///
    /// If the sealing key is invalid.
    pub fn seal(&self, change: impl FnOnce(&mut Vec<u8>)) -> StackResult<Vec<u8>> {
        let signed = self.signed.bytes();
        let signature = seal::sign_message(&self.signer_seed, &signed);
        let mut plain = seal::plaintext(&self.purge_key, &signed, &signature);
        change(&mut plain);
        let encapsulation = match &self.share {
            Some(share) => Encapsulation::with_share(&self.public, &self.eseed, share)?,
            None => Encapsulation::new(&self.public, &self.eseed)?,
        };
        let body = encapsulation.seal(&seal::info(&self.envelope.header()), &[], &plain);
        let mut envelope = self.envelope.clone();
        envelope.sealed = [encapsulation.enc.as_slice(), &body].concat();
        Ok(envelope.bytes())
    }
}
