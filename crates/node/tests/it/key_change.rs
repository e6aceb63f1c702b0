//! A scheduled change of the profile key.

use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{self, Argon2Cost, NewProfile, Passphrase};
use tortalk_node::{Network, Node, NodeOptions, StoreError, UnixMillis};
use tortalk_store::Store;

#[tokio::test]
#[expect(deprecated, reason = "released programs call it")]
async fn set_passphrase_changes_the_key_before_a_node_starts() {
    let parent = tortalk_testkit::folder_in_memory();
    let (dir, cost) = (parent.path().join("alice"), Argon2Cost::MIN);
    let new = NewProfile { dir: &dir, name: "Alice", passphrase: None, cost, person: None };
    let profile = profile::create(&new, UnixMillis(1_790_000_000_000), &mut OsEntropy).unwrap();
    let (path, old_key) = (profile.store_path().to_owned(), profile.key().clone());
    let passphrase = Passphrase::new("new".to_owned());
    profile.set_passphrase(passphrase.as_ref(), cost, &mut OsEntropy).unwrap();

    let options = NodeOptions { network: Network::Off, ..NodeOptions::default() };
    Node::start(profile, options).await.unwrap().stop().await.unwrap();

    let store = Store::open(&path, old_key, Box::new(OsEntropy));
    assert!(matches!(store, Err(StoreError::WrongKey { .. })));
    assert_eq!(profile::needs_passphrase(&dir), Ok(true));
}
