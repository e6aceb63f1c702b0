//! Tests of the storage limits for new mailboxes and for each source address.

use std::path::Path;

use tortalk_model::UnixMillis;
use tortalk_relay::engine::{Batch, Registered, Shares};
use tortalk_relay::rules::config::Quotas;
use tortalk_relay::rules::origin::Origin;
use tortalk_relay::rules::quota::DepositKey;
use tortalk_relay::rules::sync::{Incoming, Outcome};
use tortalk_relay::store::Writer;
use tortalk_relay::store::sqlite::STORE_FILE;
use tortalk_rpc::DepositRefusal;
use tortalk_testkit::contains_bytes;

use crate::contract::{AnyBackend, at, on_each, register, sqlite};
use crate::support::client::{DepositReply, PullStream, SyncStream, deposit};
use crate::support::{Client, ClientRoute, DAY, EnvelopeFactory, Options, Owner, START, TestRelay};

/// Quota cost of the smallest envelope, including overhead.
const COST: u64 = 1481 + 256;
/// Room for 128 envelopes in total: seven stamped ones per mailbox and sixteen per address.
const QUOTAS: Quotas = Quotas { mailbox_bytes: 8 * COST, total_bytes: 128 * COST, mailboxes: 512 };
const FULL: Outcome = Outcome::Refused(DepositRefusal::Full);
const BUSY: Outcome = Outcome::Refused(DepositRefusal::Busy);
const NO_ROOM: Outcome = Outcome::Refused(DepositRefusal::NoRoom);

fn address(last: u8) -> Origin {
    Origin::of_address([192, 0, 2, last].into(), &[])
}

fn circuit(id: u8) -> Origin {
    Origin::from_line(format!("PROXY TCP6 ::{id:x} ::1 1 1\r\n").as_bytes()).expect("a circuit")
}

/// A store with its per-origin usage.
struct SharedStore {
    writer: Box<dyn Writer>,
    shares: Shares,
    quotas: Quotas,
    maker: EnvelopeFactory,
}

impl SharedStore {
    fn new(world: &dyn AnyBackend, quotas: Quotas) -> Self {
        let (shares, maker) = (Shares::default(), EnvelopeFactory::new(1));
        Self { writer: world.writer(), shares, quotas, maker }
    }

    fn at<T>(&mut self, act: impl FnOnce(&mut Batch<'_>, &mut EnvelopeFactory) -> T) -> T {
        let group = self.writer.group().expect("a group");
        let batch = Batch::new(group, START, self.quotas).expect("a batch");
        let mut batch = batch.with_shares(&mut self.shares);
        let done = act(&mut batch, &mut self.maker);
        batch.commit().expect("a commit");
        done
    }

    /// Proves mailbox ownership from the given origin. Returns true if the mailbox is registered.
    fn prove_from(&mut self, owner: u8, from: Origin) -> bool {
        self.at(|batch, _| {
            let (owner, has_place) = (Owner::new(owner), batch.has_slot_for(from));
            let (mailbox, key) = (owner.mailbox(), Some(DepositKey::from_bytes(owner.deposit_key)));
            let registered =
                if has_place { batch.register(&mailbox, key) } else { batch.renew(&mailbox, key) };
            batch.record_origin(&mailbox, from).expect("no fault");
            registered.expect("no fault") != Registered::NoPlace
        })
    }

    /// Fills a mailbox with stamped envelopes and returns how many were accepted.
    fn fill(&mut self, owner: u8) -> usize {
        self.at(|batch, maker| fill(batch, maker, owner))
    }

    fn fetch(&mut self, owner: u8) {
        let mailbox = Owner::new(owner).mailbox();
        self.at(|batch, _| batch.acknowledge(&mailbox, u64::MAX).expect("no fault"));
    }
}

fn fill(batch: &mut Batch<'_>, maker: &mut EnvelopeFactory, owner: u8) -> usize {
    let owner = Owner::new(owner);
    for taken in 0..1_000 {
        match batch.deposit(&maker.stamped(&owner)).expect("no fault") {
            Outcome::Stored => {}
            FULL | BUSY => return taken,
            other => panic!("{other:?}"),
        }
    }
    panic!("there is no end");
}

// req: RLY-19, RLY-79
#[test]
fn the_mailboxes_of_one_address_share_an_eighth() {
    on_each(|world| {
        for (number, from) in [address(1), circuit(1)].into_iter().enumerate() {
            let mut relay = SharedStore::new(world, QUOTAS);
            let first = 10 * (1 + u8::try_from(number).expect("two"));
            assert!((first..first + 5).all(|owner| relay.prove_from(owner, from)));
            let taken: Vec<usize> = (first..first + 5).map(|owner| relay.fill(owner)).collect();
            assert_eq!(taken, [7, 7, 2, 0, 0]);
            // Strangers cannot distinguish it from a nonexistent mailbox.
            let said = relay.at(|batch, maker| {
                let mut say = |owner| batch.deposit(&maker.unstamped(&Owner::new(owner)));
                let said = [say(first + 4), say(99)].map(|said| said.expect("no fault"));
                (said, batch.deposit(&maker.stamped(&Owner::new(first + 4))).expect("no fault"))
            });
            assert_eq!(said, ([NO_ROOM, NO_ROOM], FULL));
            assert!(relay.prove_from(first + 5, address(2)));
            assert_eq!(relay.fill(first + 5), 7, "others have their own");
            relay.fetch(first);
            assert_eq!(relay.fill(first + 4), 7, "what is fetched makes room");
            assert!((first + 6..first + 9).all(|owner| relay.prove_from(owner, Origin::Shared)));
            let taken: Vec<usize> = (first + 6..first + 9).map(|owner| relay.fill(owner)).collect();
            assert_eq!(taken, [7, 7, 7], "behind a shared address are many people");
        }
    });
}

// req: RLY-79
#[test]
fn usage_cannot_move_into_a_full_share() {
    on_each(|world| {
        let mut relay = SharedStore::new(world, QUOTAS);
        for owner in 1..8 {
            assert!(relay.prove_from(owner, address(1 + owner / 4)));
        }
        let taken: Vec<usize> = (1..8).map(|owner| relay.fill(owner)).collect();
        assert_eq!(taken, [7, 7, 2, 7, 7, 2, 0]);
        assert!(relay.prove_from(1, address(2)));
        assert_eq!(relay.fill(3), 0, "it counts as before");
        assert!(relay.prove_from(1, address(3)));
        assert_eq!(relay.fill(3), 5, "its owner has moved");
    });
}

#[test]
fn uncommitted_deposits_are_not_counted() {
    on_each(|world| {
        let mut relay = SharedStore::new(world, QUOTAS);
        assert!((1..4).all(|owner| relay.prove_from(owner, address(1))));
        assert_eq!(relay.fill(1), 7);
        for _ in 0..3 {
            let group = relay.writer.group().expect("a group");
            let batch = Batch::new(group, START, relay.quotas).expect("a batch");
            let mut batch = batch.with_shares(&mut relay.shares);
            assert_eq!(fill(&mut batch, &mut relay.maker, 2), 7);
            assert_eq!(fill(&mut batch, &mut relay.maker, 3), 2);
            batch.acknowledge(&Owner::new(1).mailbox(), u64::MAX).expect("no fault");
            batch.record_origin(&Owner::new(2).mailbox(), address(2)).expect("no fault");
        }
        assert_eq!([relay.fill(2), relay.fill(3)], [7, 2]);
    });
}

// req: RLY-73
#[test]
fn all_circuits_together_leave_a_quarter() {
    on_each(|world| {
        let quotas = Quotas { total_bytes: 32 * COST, ..QUOTAS };
        let mut relay = SharedStore::new(world, quotas);
        assert!((1..6).all(|owner| relay.prove_from(owner, circuit(owner))));
        let taken: Vec<usize> = (1..6).map(|owner| relay.fill(owner)).collect();
        assert_eq!(taken, [7, 7, 7, 3, 0]);
        assert!(relay.prove_from(6, address(1)));
        assert_eq!(relay.fill(6), 7);
    });
}

// req: RLY-80
#[test]
fn unknown_origins_leave_a_quarter_free() {
    on_each(|world| {
        let quotas = Quotas { total_bytes: 16 * COST, ..QUOTAS };
        let mut relay = SharedStore::new(world, quotas);
        assert!((1..4).all(|owner| relay.prove_from(owner, address(owner))));
        assert_eq!(relay.fill(1), 7);
        // Simulate a restart.
        relay.shares = Shares::default();
        assert_eq!(relay.fill(2), 5);
        assert!(relay.prove_from(3, address(3)));
        assert_eq!(relay.fill(3), 4, "whose owner has come has what is left");
    });
}

// req: RLY-81
#[test]
fn one_address_cannot_take_all_mailbox_slots() {
    on_each(|world| {
        let mut relay = SharedStore::new(world, QUOTAS);
        assert!((1..65).all(|owner| relay.prove_from(owner, address(1))));
        assert!(!relay.prove_from(65, address(1)), "an eighth of 512");
        assert!(relay.prove_from(65, address(2)));
        assert!(relay.prove_from(1, address(1)), "who is known stays so");
        assert!(relay.prove_from(66, Origin::Shared));
    });
}

/// Fills a mailbox with large stamped envelopes and returns how many were accepted.
fn fill_with_large(writer: &mut dyn Writer, maker: &mut EnvelopeFactory, now: UnixMillis) -> usize {
    let owner = Owner::new(1);
    at(writer, now, |batch| {
        let mut taken = 0;
        loop {
            let envelope = maker.of_bucket(owner.mailbox(), 65_536);
            let stamp = owner.stamp(&envelope);
            match batch.deposit(&Incoming { envelope, stamp }).expect("no fault") {
                Outcome::Stored => taken += 1,
                FULL => return taken,
                other => panic!("{other:?}"),
            }
        }
    })
}

// req: RLY-78
#[test]
fn a_quota_grows_by_an_eighth_a_day() {
    const MIB: u64 = 1024 * 1024;
    let mib = |days| Quotas::default().after_days(days).mailbox_bytes / MIB;
    let grown: Vec<u64> = [0, 1, 2, 3, 6, 7, 8, u64::MAX].map(mib).to_vec();
    assert_eq!(grown, [8, 8, 12, 16, 28, 32, 32, 32]);
    let small = Quotas { mailbox_bytes: 5 * MIB, ..Quotas::default() };
    assert_eq!(small.after_days(0), small, "two windows have room from the beginning");

    on_each(|world| {
        let (mut writer, mut maker) = (world.writer(), EnvelopeFactory::new(1));
        register(&mut *writer, &Owner::new(1), START);
        // Seven eighths of 8 and 12 MiB, in envelopes of 67 kB.
        assert_eq!(fill_with_large(&mut *writer, &mut maker, START), 109);
        let later = START.saturating_add(DAY * 2);
        register(&mut *writer, &Owner::new(1), later);
        assert_eq!(fill_with_large(&mut *writer, &mut maker, later), 55);
    });
}

// req: RLY-78
#[test]
fn a_clock_that_was_ahead_keeps_no_mailbox_young() {
    on_each(|world| {
        let (mut writer, mut maker) = (world.writer(), EnvelopeFactory::new(1));
        register(&mut *writer, &Owner::new(1), START.saturating_add(DAY * 400));
        register(&mut *writer, &Owner::new(1), START);
        let later = START.saturating_add(DAY * 2);
        assert_eq!(fill_with_large(&mut *writer, &mut maker, later), 164);
    });
}

// req: RLY-78
#[test]
fn mailboxes_without_a_recorded_age_have_the_full_quota() {
    let folder = tempfile::tempdir().expect("a folder");
    let file = rusqlite::Connection::open(folder.path().join(STORE_FILE)).expect("the store");
    file.execute_batch(include_str!("../../migrations/0001.sql")).expect("the first schema");
    file.execute_batch("PRAGMA application_id = 0x746f526c; PRAGMA user_version = 1").expect("ok");
    let (owner, until) = (Owner::new(1), START.0.cast_signed() + 1);
    file.execute(
        "INSERT INTO mailbox VALUES (1, ?1, ?2, ?3, 1, 0, 0, 0, 0, 0, 0, 0)",
        (&owner.mailbox().as_bytes()[..], until, &owner.deposit_key[..]),
    )
    .expect("a mailbox");
    drop(file);
    let (world, mut maker) = (crate::contract::Erased(sqlite(&folder)), EnvelopeFactory::new(1));
    // Seven eighths of 32 MiB.
    assert_eq!(fill_with_large(&mut *world.writer(), &mut maker, START), 438);
}

/// Registers mailboxes and deposits more large envelopes than there is room for.
async fn overfill_mailboxes(test: &TestRelay, client: &mut Client, owners: std::ops::Range<u8>) {
    const EACH: usize = 14;
    let mut maker = EnvelopeFactory::new(owners.start.into());
    for owner in owners.map(Owner::new) {
        PullStream::open(test, client, &owner).await.close().await;
        let mut stream = SyncStream::open(client, test.key).await;
        for _ in 0..EACH {
            let envelope = maker.of_bucket(owner.mailbox(), 65_536);
            stream.send(&envelope, &owner.stamp(&envelope)).await;
        }
        stream.outcomes(EACH).await;
    }
}

// req: RLY-70, RLY-79
#[tokio::test]
async fn an_address_that_fills_as_much_as_it_can_leaves_room_for_others() {
    const MIB: u64 = 1024 * 1024;
    for way in ClientRoute::ALL {
        let options = Options {
            edit: Some(|config| {
                config.quotas.mailbox_bytes = MIB;
                config.quotas.total_bytes = 8 * MIB;
            }),
            way,
            ..Options::default()
        };
        let test = TestRelay::with(options).await;
        let mut greedy = test.client_from(2).await;
        overfill_mailboxes(&test, &mut greedy, 10..22).await;
        let held = test.relay().metrics().held_bytes();
        assert!(held <= MIB && held > MIB * 9 / 10, "{held} bytes");
        let (owner, mut maker) = (Owner::new(1), EnvelopeFactory::new(1));
        crate::support::client::register(&test, &owner).await;
        let envelope = maker.of_bucket(owner.mailbox(), 65_536);
        let said = deposit(&test, &[(envelope.clone(), owner.stamp(&envelope))]).await;
        assert_eq!(said, [(envelope.id(), DepositReply::Stored)]);
        drop(greedy);
        test.stop().await;
    }
}

// req: RLY-67
#[tokio::test]
async fn client_addresses_are_not_written_to_disk() {
    let test = TestRelay::start().await;
    let from = [127, 77, 66, 55];
    let mut client = test.client_at_from(test.port, from.into()).await;
    overfill_mailboxes(&test, &mut client, 1..3).await;
    drop(client);
    let folder = test.stop().await;
    let mut files = 0;
    for entry in std::fs::read_dir(folder.path()).expect("a folder") {
        let path = entry.expect("a name").path();
        if path.is_file() {
            files += 1;
            assert!(!has(&path, &from) && !has(&path, b"127.77.66.55"), "{}", path.display());
        }
    }
    assert!(files > 0, "there is a store");
}

fn has(file: &Path, bytes: &[u8]) -> bool {
    contains_bytes(&std::fs::read(file).expect("a file of ours"), bytes)
}
