//! Generates a profile with thousands of contacts and a long history, for
//! `cargo xtask show weight`.
//!
//! Usage: `large_profile FOLDER CONTACTS MESSAGES [HOST PORT KEY]`. The optional arguments name a
//! relay that hosts every contact's mailbox. All data is written through the store's API. As in
//! real use, a few contacts account for most messages. Every fifth incoming message is unread, and
//! every tenth contact has an undelivered message.

use std::error::Error;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use tortalk_keys::card::{
    Card, CardDraft, ContactPart, MailboxKind, MailboxSigner, SealingKeyEntry,
};
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_keys::{IdentitySecret, MailboxSecret, relay_from_bytes};
use tortalk_mesh::{Contact, ContactStatus, Evidence, IncomingMessage, OutgoingMessage, Write};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::{
    ChainId, DeviceId, IdentityKey, MessageId, Nonce, SignedHash, UnixMillis, hash,
};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{self, Argon2Cost, NewProfile};
use tortalk_seal::{Body, BodyType, Draft, ReceiptKind, SealingSecret, SignedMessage};
use tortalk_store::Store;
use tortalk_testkit::Seeded;

type BoxError = Box<dyn Error>;

const HOUR: u64 = 3_600_000;
const YEAR: u64 = 365 * 24 * HOUR;
/// Messages per transaction.
const BATCH_SIZE: u32 = 10_000;
const WORDS: [&str; 24] = [
    "harbour", "lantern", "river", "tomorrow", "evening", "train", "bread", "window", "letter",
    "garden", "bicycle", "winter", "music", "kitchen", "mountain", "paper", "coffee", "street",
    "morning", "island", "market", "bridge", "yellow", "quiet",
];

fn main() -> Result<(), BoxError> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let (dir, contacts, messages, relay) = match &arguments[..] {
        [dir, contacts, messages] => (dir, contacts, messages, None),
        [dir, contacts, messages, host, port, key] => {
            let key = data_encoding::HEXLOWER_PERMISSIVE.decode(key.as_bytes())?;
            let key = key.try_into().map_err(|_| "a relay's key is 32 bytes")?;
            let host = RelayHost::Name(host.clone());
            let relay = RelayAddress::new(host, port.parse()?, relay_from_bytes(key)?)?;
            (dir, contacts, messages, Some(relay))
        }
        _ => return Err("usage: large_profile FOLDER CONTACTS MESSAGES [HOST PORT KEY]".into()),
    };
    let now = u64::try_from(SystemTime::now().duration_since(UNIX_EPOCH)?.as_millis())?;
    let new = NewProfile {
        dir: Path::new(dir),
        name: "alice",
        passphrase: None,
        cost: Argon2Cost::DEFAULT,
        person: None,
    };
    let profile = profile::create(&new, UnixMillis(now), &mut OsEntropy)?;
    let mut store = Store::open(profile.store_path(), profile.key().clone(), Box::new(OsEntropy))?;
    let mut people = Vec::new();
    store.begin()?;
    for n in 0..contacts.parse::<u64>()? {
        let person = Person::new(n, now, relay.as_ref());
        store.apply(&[Write::PutContact(Box::new(person.contact.clone()))])?;
        people.push(person);
    }
    store.commit()?;
    let messages: u32 = messages.parse()?;
    for first in (0..messages).step_by(BATCH_SIZE as usize) {
        store.begin()?;
        for n in first..messages.min(first + BATCH_SIZE) {
            let written_at = now - YEAR + YEAR / u64::from(messages) * u64::from(n);
            let write = message(n, UnixMillis(written_at), &mut people);
            store.apply(&[write])?;
        }
        store.commit()?;
    }
    store.begin()?;
    for person in people.iter_mut().step_by(10) {
        store.apply(&[queued_message(person, UnixMillis(now))])?;
    }
    store.commit()?;
    Ok(())
}

/// A contact and the state shared by all messages of the conversation.
struct Person {
    contact: Contact,
    signed: SignedMessage,
    message_count: u64,
}

impl Person {
    fn new(n: u64, now: u64, relay: Option<&RelayAddress>) -> Self {
        let mut random = Seeded::new(n);
        let identity = IdentitySecret::from_seed(random.bytes());
        let [intro, mailbox] = [(); 2].map(|()| MailboxSecret::from_seed(random.bytes()));
        let sealing = SealingSecret::from_seed(random.bytes());
        let device_id = DeviceId::from_bytes(random.bytes());
        let draft = CardDraft {
            device_id,
            seq: now,
            name: format!("person {n}"),
            sealing_keys: vec![SealingKeyEntry {
                device_id,
                not_before: UnixMillis(now - HOUR),
                not_after: UnixMillis(now + 27 * 24 * HOUR),
                public: Box::new(sealing.public().as_bytes().try_into().expect("its length")),
            }],
            contact: Some(ContactPart {
                deposit_key: random.bytes(),
                read_key: random.bytes(),
                relays: relay.cloned().into_iter().collect(),
                onion: None,
            }),
            features: Vec::new(),
            ext: Vec::new(),
        };
        let signer = |kind, secret| MailboxSigner { kind, device_id, secret };
        let mailboxes =
            [signer(MailboxKind::Intro, &intro), signer(MailboxKind::Contact, &mailbox)];
        let card = Card::sign(draft, &identity, &mailboxes).expect("a well-formed card");
        let draft = Draft {
            audience: identity.public(),
            device_id,
            nonce: Nonce::from_bytes(random.bytes()),
            sent_at: UnixMillis(now - YEAR),
            chain_id: ChainId::from_bytes(random.bytes()),
            counter: 1,
            body: Body::Text(text(&mut random)),
        };
        let contact = Contact {
            identity: identity.public(),
            name: format!("person {n}"),
            standing: ContactStatus::Accepted,
            verified: false,
            card: Some(card.as_bytes().to_vec()),
            invite: None,
            store_id: None,
            chain_id: ChainId::from_bytes(random.bytes()),
            next_counter: 1 << 32,
            requested: None,
            their_chain: None,
            asking: None,
            recovery: tortalk_mesh::Recovery::default(),
            added_at: UnixMillis(now - YEAR),
        };
        let signed = SignedMessage::sign(&identity, draft).expect("a text that fits");
        Self { contact, signed, message_count: 0 }
    }
}

fn text(random: &mut Seeded) -> String {
    let [count, words @ ..] = random.bytes::<33>();
    let words = words.iter().take(3 + usize::from(count % 30));
    words.map(|word| WORDS[usize::from(*word) % WORDS.len()]).collect::<Vec<_>>().join(" ")
}

/// Builds the `n`th message, already delivered.
fn message(n: u32, written_at: UnixMillis, people: &mut [Person]) -> Write {
    let mut random = Seeded::new(u64::from(n) ^ 1 << 40);
    let drawn = f64::from(u32::from_be_bytes(random.bytes())) / f64::from(u32::MAX);
    let whose = (drawn.powi(3) * people.len() as f64) as usize;
    let whose = whose.min(people.len() - 1);
    let person = &mut people[whose];
    person.message_count += 1;
    let (contact, text) = (person.contact.identity, text(&mut random));
    let message_id = MessageId::from_bytes(hash::labelled(b"message", &[&n.to_be_bytes()]));
    if n.is_multiple_of(2) {
        let evidence = vec![
            Evidence::Handed { peer: contact, at: written_at },
            Evidence::Receipt {
                kind: ReceiptKind::Delivered,
                at: written_at,
                proof: [person.signed.bytes(), person.signed.signature().as_bytes()]
                    .concat()
                    .into(),
            },
        ];
        return Write::PutOutgoing(Box::new(OutgoingMessage {
            evidence,
            ..outgoing(message_id, contact, person, text, written_at)
        }));
    }
    Write::PutIncoming(Box::new(IncomingMessage {
        message_id,
        contact,
        signed_hash: SignedHash::from_bytes(*message_id.as_bytes()),
        sent_at: written_at,
        received_at: written_at,
        chain_id: person.contact.chain_id,
        counter: person.message_count,
        body: Body::Text(text),
        receipt_at: Some(written_at),
        read: !n.is_multiple_of(5),
    }))
}

/// Builds a queued message that has not been sealed to the recipient's key yet.
fn queued_message(person: &mut Person, now: UnixMillis) -> Write {
    let message_id = MessageId::from_bytes(*person.contact.identity.as_bytes());
    person.message_count += 1;
    let text = "are you there?".to_owned();
    Write::PutOutgoing(Box::new(OutgoingMessage {
        next_try: Some(now.saturating_add(core::time::Duration::from_secs(6 * 3600))),
        ..outgoing(message_id, person.contact.identity, person, text, now)
    }))
}

fn outgoing(
    message_id: MessageId,
    contact: IdentityKey,
    person: &Person,
    text: String,
    written_at: UnixMillis,
) -> OutgoingMessage {
    OutgoingMessage {
        message_id,
        contact,
        signed: person.signed.bytes().to_vec(),
        signature: *person.signed.signature().as_bytes(),
        body_type: BodyType::TEXT,
        counter: person.message_count,
        text,
        written_at,
        envelope_id: None,
        attempts: 0,
        next_try: None,
        evidence: Vec::new(),
    }
}
