use std::path::Path;

use tortalk_model::IdentityKey;
use tortalk_model::limits::{EXPIRY_TOLERANCE, PROOF_KEPT};
use tortalk_records::{OutgoingMessage, Read as _, Write};
use tortalk_seal::{BodyType, ReceiptKind};
use tortalk_testkit::Seeded;

use super::*;
use crate::vault::ProfileKey;

const MESSAGES: u8 = 40;

fn id(n: u8) -> MessageId {
    MessageId::from_bytes([n; 32])
}

fn key() -> ProfileKey {
    ProfileKey::from_bytes([7; 32])
}

fn text(n: u8) -> Write {
    Write::PutOutgoing(Box::new(OutgoingMessage {
        message_id: id(n),
        contact: IdentityKey::from_bytes([6; 32]),
        signed: vec![1; 100],
        signature: [1; 64],
        body_type: BodyType::TEXT,
        counter: u64::from(n),
        text: "text".to_owned(),
        written_at: UnixMillis(1),
        envelope_id: None,
        attempts: 0,
        next_try: None,
        evidence: Vec::new(),
    }))
}

fn receipt() -> Evidence {
    Evidence::Receipt { kind: ReceiptKind::Delivered, at: UnixMillis(2), proof: [3; 2_000].into() }
}

/// Creates a store in which each message has the whole receipt inline, as in earlier versions.
fn create_legacy_store(path: &Path) {
    let mut store = Store::create(path, key(), Box::new(Seeded::new(1))).expect("a store");
    store.begin().expect("a transaction");
    store.apply(&(0..MESSAGES).map(text).collect::<Vec<_>>()).expect("messages");
    for n in 0..MESSAGES {
        let message = i64::from(n) + 1;
        let tag = store.db.evidence_tag(&id(n), &receipt());
        let place = evidence_aad(message, message, &tag, None);
        let sealed = place.seal(&store.db.key, &mut *store.entropy, &rows::evidence(&receipt()));
        let insert = "INSERT INTO evidence (id, message, tag, sealed) VALUES (?1, ?1, ?2, ?3)";
        store.db.execute(insert, (message, tag, sealed)).expect("a row");
    }
    store.commit().expect("a commit");
}

fn count_inline_proofs(store: &Store) -> usize {
    let count = "SELECT count(*) FROM evidence WHERE proof IS NULL";
    let count: Option<i64> = store.db.row(count, [], |row| row.get(0)).expect("readable");
    usize::try_from(count.expect("a number")).expect("a few")
}

#[test]
fn legacy_proofs_are_deduplicated_despite_interruptions() {
    let dir = tempfile::tempdir().expect("a folder");
    let path = dir.path().join("store.sqlite");
    create_legacy_store(&path);
    let mut left = usize::from(MESSAGES);
    // Each process does one batch and exits, losing its in-memory state.
    loop {
        let mut store = Store::open(&path, key(), Box::new(Seeded::new(2))).expect("a store");
        for n in 0..MESSAGES {
            let message = store.outgoing(&id(n)).expect("readable").expect("a message");
            assert_eq!(message.evidence, [receipt()]);
        }
        assert_eq!(count_inline_proofs(&store), left);
        if left == 0 {
            break;
        }
        store.work().expect("a part of it");
        let now = count_inline_proofs(&store);
        assert!(now < left && left - now < usize::from(MESSAGES), "{left} were left, then {now}");
        left = now;
    }
    let store = Store::open(&path, key(), Box::new(Seeded::new(3))).expect("a store");
    let proofs = store.db.row("SELECT count(*) FROM proof", [], |row| row.get::<_, i64>(0));
    assert_eq!(proofs, Ok(Some(1)));
}

// req: DLV-35
#[test]
fn old_proofs_are_deleted_and_their_evidence_kept() {
    let dir = tempfile::tempdir().expect("a folder");
    let path = dir.path().join("store.sqlite");
    let mut store = Store::create(&path, key(), Box::new(Seeded::new(1))).expect("a store");
    let came = |n: u8| UnixMillis(1_000 * u64::from(n));
    let receipt = |n: u8, proof: Vec<u8>| {
        let kind = ReceiptKind::Delivered;
        Evidence::Receipt { kind, at: came(n), proof: proof.into() }
    };
    store.begin().expect("a transaction");
    for n in 0..MESSAGES {
        // Every other message has its own proof; the rest share one.
        let evidence = receipt(n, if n % 2 == 0 { vec![n; 100] } else { vec![3; 2_000] });
        let evidence = Write::AddEvidence { message_id: id(n), evidence };
        store.apply(&[text(n), evidence]).expect("messages");
    }
    store.commit().expect("a commit");
    let bare = |store: &Store| {
        (0..MESSAGES)
            .filter(|n| {
                let message = store.outgoing(&id(*n)).expect("readable").expect("a message");
                assert_eq!(message.evidence.len(), 1);
                message.evidence[0] == receipt(*n, Vec::new())
            })
            .count()
    };
    let kept = u64::try_from(PROOF_KEPT.as_millis()).expect("some days");
    for (until, gone) in [(0, 0), (10, 10), (10, 10), (MESSAGES, usize::from(MESSAGES))] {
        drop(store);
        store = Store::open(&path, key(), Box::new(Seeded::new(2))).expect("a store");
        let now = UnixMillis(came(until).0 + kept);
        store.begin().expect("a transaction");
        let before = now.saturating_sub(EXPIRY_TOLERANCE);
        store.apply(&[Write::Expire { before }]).expect("written");
        store.commit().expect("a commit");
        while store.has_work() {
            store.work().expect("a part of it");
        }
        assert_eq!(bare(&store), gone);
    }
    let proofs = store.db.row("SELECT count(*) FROM proof", [], |row| row.get::<_, i64>(0));
    assert_eq!(proofs, Ok(Some(0)));
}
