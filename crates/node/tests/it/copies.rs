//! One profile used in two places, and restored backups.

use std::fs;
use std::path::Path;

use tortalk_model::StoreId;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{Elsewhere, Request, Response};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile;
use tortalk_store::Store;

use crate::support::{Person, Running};

const STORE: [&str; 2] = ["store.sqlite", "store.sqlite-wal"];

async fn until_elsewhere(node: &mut Running, how: Elsewhere) {
    let wanted = NodeEvent::ProfileElsewhere { how: Some(how) };
    node.until("sign of another copy", |event| *event == wanted).await;
    assert_eq!(node.status().await.elsewhere, Some(how));
}

async fn dial(from: &Running, to: &Running) {
    let address = format!("127.0.0.1:{}", to.node.port());
    let _not_reached = from.ask(Request::Dial { address }).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn two_nodes_of_one_profile_notice_each_other_and_one_does_not_notice_itself() {
    let (alice, other) = (Person::new("alice"), Person::new("alice"));
    fs::remove_dir_all(&other.dir).unwrap();
    copy(&alice.dir, &other.dir);
    let mut a = alice.start_quiet().await;
    dial(&a, &a).await;
    assert_eq!(a.status().await.elsewhere, None, "an address of its own");
    a.stop().await;
    a = alice.start_quiet().await;
    assert_eq!(a.status().await.elsewhere, None, "a new start");
    let mut b = other.start_quiet().await;
    dial(&b, &a).await;
    until_elsewhere(&mut a, Elsewhere::Link).await;
    dial(&a, &b).await;
    until_elsewhere(&mut b, Elsewhere::Link).await;
    a.stop().await;
    b.stop().await;
}

/// Only the database files are overwritten, which the location fingerprint does not detect, as when
/// a disk image is restored.
#[tokio::test(flavor = "multi_thread")]
async fn a_contact_reveals_an_undetected_restore() {
    let (alice, bob) = (Person::new("alice"), Person::new("bob"));
    let (mut a, mut b) = (alice.start_quiet().await, bob.start_quiet().await);
    a.add(&b).await;
    b.add(&a).await;
    a.dial(&b).await;
    a.until_contact_has_card().await;
    b.until_contact_has_card().await;
    a.send("bob", "one").await;
    b.until_received("one").await;
    b.stop().await;
    let copied = STORE.map(|name| fs::read(bob.dir.join(name)).ok());

    let mut b = bob.start_quiet().await;
    let named = b.ask(Request::SetName { name: "Bobby".to_owned() }).await;
    assert!(matches!(named, Ok(Response::Done {})), "{named:?}");
    b.dial(&a).await;
    let id = a.send("bob", "two").await;
    b.until_received("two").await;
    a.until_delivered(&id).await;
    b.send("alice", "mine").await;
    a.until_received("mine").await;
    b.stop().await;
    for (name, bytes) in STORE.iter().zip(copied) {
        match bytes {
            Some(bytes) => fs::write(bob.dir.join(name), bytes).unwrap(),
            None => assert!(!bob.dir.join(name).exists()),
        }
    }

    let mut b = bob.start_quiet().await;
    assert_eq!(b.texts().await, ["one"]);
    b.dial(&a).await;
    until_elsewhere(&mut b, Elsewhere::Card).await;
    b.until_received("two").await;
    assert_eq!(b.texts().await, ["one", "two"]);
    a.stop().await;
    b.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_copied_profile_has_a_store_of_its_own_from_its_first_start_on() {
    let (alice, other) = (Person::new("alice"), Person::new("alice"));
    alice.start_quiet().await.stop().await;
    let original = store_id(&alice.dir);
    alice.start_quiet().await.stop().await;
    assert_eq!(store_id(&alice.dir), original);
    fs::remove_dir_all(&other.dir).unwrap();
    copy(&alice.dir, &other.dir);
    other.start_quiet().await.stop().await;
    let of_copy = store_id(&other.dir);
    assert_ne!(of_copy, original);
    other.start_quiet().await.stop().await;
    assert_eq!(store_id(&other.dir), of_copy, "once");
}

fn store_id(dir: &Path) -> StoreId {
    let profile = profile::open(dir, None).unwrap();
    let (path, key) = (profile.store_path(), profile.key().clone());
    Store::open(path, key, Box::new(OsEntropy)).unwrap().store_id()
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let to = to.join(path.file_name().unwrap());
        if path.is_dir() {
            copy(&path, &to);
        } else {
            fs::copy(&path, &to).unwrap();
        }
    }
}
