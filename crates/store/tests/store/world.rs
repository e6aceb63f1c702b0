//! Test fixtures: a temporary database and builders for the values used in writes.

use core::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};

use tempfile::TempDir;
use tortalk_files::{Contents, FileKey, Manifest};
use tortalk_keys::RelaySecret;
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_model::envelope::purge_hash;
use tortalk_model::limits::{SUITE_1, SUITE_1_ENC_BYTES, SUITE_1_TAG_BYTES};
use tortalk_model::{
    ChainId, Envelope, EnvelopeHeader, IdentityKey, KeyId, MailboxKey, MessageId, Nonce, PurgeKey,
    SignedHash, UnixMillis,
};
use tortalk_records::{
    Contact, ContactRequest, ContactStatus, HeldEnvelope, IncomingMessage, OutgoingMessage,
    Purpose, RequestSource, Write,
};
use tortalk_seal::{Body, BodyType};
use tortalk_store::vault::ProfileKey;
use tortalk_store::{Change, Store};
use tortalk_testkit::Seeded;

pub(crate) const HOUR: u64 = 3_600_000;
pub(crate) const KEY: [u8; 32] = [0x5a; 32];

pub(crate) struct World {
    pub(crate) dir: TempDir,
    pub(crate) store: Store,
}

impl World {
    pub(crate) fn new() -> Self {
        let dir = tortalk_testkit::folder_in_memory();
        let path = dir.path().join("store.sqlite");
        let store = Store::create(&path, key(), entropy()).expect("a new database");
        Self { dir, store }
    }

    pub(crate) fn path(&self) -> PathBuf {
        self.dir.path().join("store.sqlite")
    }

    /// Closes the database and opens it again.
    pub(crate) fn reopen(self) -> Self {
        let Self { dir, store } = self;
        drop(store);
        let path = dir.path().join("store.sqlite");
        let store = Store::open(&path, key(), entropy()).expect("the same database");
        Self { dir, store }
    }

    /// Applies writes in a transaction of their own.
    pub(crate) fn write(&mut self, writes: &[Write]) {
        self.store.begin().expect("no transaction is open");
        self.store.apply(writes).expect("writes apply");
        self.store.commit().expect("the disk takes it");
    }

    /// Runs all background work and returns its changes.
    pub(crate) fn finish_work(&mut self) -> Vec<Change> {
        let mut changes = Vec::new();
        while self.store.has_work() {
            self.store.work().expect("background work");
            changes.extend(self.store.take_changes());
        }
        changes
    }
}

pub(crate) fn key() -> ProfileKey {
    ProfileKey::from_bytes(KEY)
}

/// Returns a different stream on each call, so that nonces never repeat under one key.
pub(crate) fn entropy() -> Box<Seeded> {
    static NEXT: AtomicU64 = AtomicU64::new(0);
    Box::new(Seeded::new(NEXT.fetch_add(1, Ordering::Relaxed)))
}

/// Returns pseudo-random bytes that will not occur by chance.
pub(crate) fn bytes32(what: &str, n: u8) -> [u8; 32] {
    tortalk_model::hash::labelled(what.as_bytes(), &[&[n]])
}

pub(crate) fn person(n: u8) -> IdentityKey {
    IdentityKey::from_bytes(bytes32("person", n))
}

pub(crate) fn message_id(n: u8) -> MessageId {
    MessageId::from_bytes(bytes32("message", n))
}

/// Like [`message_id`], for tests with many messages.
pub(crate) fn numbered_id(n: u32) -> MessageId {
    MessageId::from_bytes(tortalk_model::hash::labelled(b"numbered", &[&n.to_be_bytes()]))
}

/// Returns the bytes of all files in a directory.
pub(crate) fn files_of(dir: &Path) -> Vec<u8> {
    let entries = std::fs::read_dir(dir).expect("a folder");
    entries
        .flat_map(|entry| std::fs::read(entry.expect("an entry").path()).expect("a file"))
        .collect()
}

/// Returns the write for incoming message `n`, an action on message `target`.
pub(crate) fn action(n: u8, from: u8, body: Body, target: u8) -> Write {
    Write::PutAction {
        action: Box::new(incoming(n, from, body)),
        targets: vec![message_id(target)],
    }
}

// The store takes the target from the write, not from these bodies.

pub(crate) fn edit(revision: u64, text: &str) -> Body {
    Body::Edit { nonce: Nonce::from_bytes([0; 16]), revision, text: text.into() }
}

pub(crate) fn react(revision: u64, emoji: &str) -> Body {
    Body::Reaction { target: message_id(0), revision, emoji: emoji.into() }
}

pub(crate) fn delete() -> Body {
    let (nonce, chain_id) = (Nonce::from_bytes([0; 16]), ChainId::from_bytes([0; 8]));
    Body::Delete { nonce, chain_id, counter: 0 }
}

/// Returns the manifest of file `n`, which has one page and two chunks.
pub(crate) fn manifest(n: u8) -> Manifest {
    let contents = Contents::with_pages(FileKey::from_bytes([n; 32]), 100_000, vec![[n; 32]]);
    Manifest::new(format!("timetable {n}.pdf"), contents.expect("one page"))
}

pub(crate) fn file(n: u8) -> Body {
    Body::File(manifest(n).into())
}

/// Returns a relay address.
pub(crate) fn address(n: u8) -> RelayAddress {
    let host = RelayHost::Name(format!("relay-of-an-invite-{n}.example"));
    RelayAddress::new(host, 443, RelaySecret::from_seed([n; 32]).public()).expect("well-formed")
}

pub(crate) fn contact(n: u8, name: &str) -> Contact {
    Contact {
        identity: person(n),
        name: name.to_owned(),
        standing: ContactStatus::Accepted,
        verified: false,
        card: None,
        invite: None,
        store_id: None,
        chain_id: ChainId::from_bytes([n; 8]),
        next_counter: 1,
        requested: None,
        their_chain: None,
        asking: None,
        recovery: tortalk_records::Recovery::default(),
        added_at: UnixMillis(1000),
    }
}

pub(crate) fn outgoing(n: u8, to: u8, text: &str) -> OutgoingMessage {
    OutgoingMessage {
        message_id: message_id(n),
        contact: person(to),
        signed: [b"signed ", text.as_bytes()].concat(),
        signature: [n; 64],
        body_type: BodyType::TEXT,
        counter: u64::from(n),
        text: text.to_owned(),
        written_at: UnixMillis(u64::from(n) * 10),
        envelope_id: None,
        attempts: 0,
        next_try: None,
        evidence: Vec::new(),
    }
}

pub(crate) fn request(n: u8, from: u8, text: &str) -> ContactRequest {
    ContactRequest {
        identity: person(from),
        name: format!("person {from}"),
        card: vec![n; 40],
        text: text.to_owned(),
        message_id: message_id(n),
        signed_hash: SignedHash::from_bytes([n; 32]),
        sent_at: UnixMillis(u64::from(n)),
        received_at: UnixMillis(u64::from(n) * 10),
        source: RequestSource::Address(Ipv4Addr::new(192, 0, 2, n).into()),
    }
}

pub(crate) fn incoming(n: u8, from: u8, body: Body) -> IncomingMessage {
    IncomingMessage {
        message_id: message_id(n),
        contact: person(from),
        signed_hash: SignedHash::from_bytes([n; 32]),
        sent_at: UnixMillis((u64::from(n) * 10).saturating_sub(1)),
        received_at: UnixMillis(u64::from(n) * 10),
        chain_id: ChainId::from_bytes([1; 8]),
        counter: u64::from(n),
        body,
        receipt_at: None,
        read: false,
    }
}

/// An envelope that expires in hour `n`.
pub(crate) fn envelope(n: u8) -> Envelope {
    let header = EnvelopeHeader {
        suite: SUITE_1,
        mailbox: MailboxKey::from_bytes(bytes32("mailbox", n)),
        key_id: KeyId::from_bytes([n; 8]),
        expires_at: UnixMillis(u64::from(n) * HOUR),
        purge_hash: purge_hash(&purge_key(n)),
        ext: Vec::new(),
    };
    let sealed = vec![n; SUITE_1_ENC_BYTES + 256 + SUITE_1_TAG_BYTES];
    Envelope::build(&header, &sealed).expect("a well-formed envelope")
}

pub(crate) fn purge_key(n: u8) -> PurgeKey {
    PurgeKey::from_bytes(bytes32("purge", n))
}

/// Returns an envelope that `giver` gave us to carry.
pub(crate) fn carried(n: u8, giver: u8) -> HeldEnvelope {
    HeldEnvelope { purge_key: None, ..held(n, giver, Purpose::Carried) }
}

pub(crate) fn held(n: u8, to: u8, purpose: Purpose) -> HeldEnvelope {
    HeldEnvelope {
        envelope: envelope(n),
        contact: person(to),
        purpose,
        ttl: 2,
        stamp: vec![n; 16],
        purge_key: Some(purge_key(n)),
    }
}
