//! Tests of the stored consent to direct links.

use rusqlite::Connection;
use tortalk_model::IdentityKey;
use tortalk_records::{Consent, Read as _, Write};
use tortalk_store::Store;
use tortalk_store::vault::ProfileKey;

use crate::damage::{flip, salvaged};
use crate::world::{World, contact, entropy, person};

fn put(n: u8, consent: Consent) -> Write {
    Write::PutConsent { contact: person(n), consent }
}

fn add(n: u8) -> Write {
    Write::PutContact(Box::new(contact(n, "someone")))
}

/// Returns a store with the consents of [`both`].
fn filled() -> World {
    let mut world = World::new();
    world.write(&[add(1), add(2), put(1, Consent::Always), put(2, Consent::Never)]);
    world
}

fn both() -> [(IdentityKey, Consent); 2] {
    [(person(1), Consent::Always), (person(2), Consent::Never)]
}

#[test]
fn a_consent_is_stored_until_it_is_the_default() {
    let mut world = filled().reopen();
    assert_eq!(world.store.consents().unwrap(), both());
    world.write(&[put(1, Consent::Ask), put(2, Consent::Always), add(2)]);
    assert_eq!(world.reopen().store.consents().unwrap(), [(person(2), Consent::Always)]);
}

#[test]
fn a_contact_who_is_removed_and_added_again_has_no_consent() {
    let mut world = filled();
    world.write(&[Write::DropContact(person(1))]);
    world.write(&[add(1)]);
    assert_eq!(world.reopen().store.consents().unwrap(), both()[1..]);
}

#[test]
fn a_copy_under_another_key_keeps_the_consents() {
    let mut world = filled();
    let (path, key) = (world.dir.path().join("copy.sqlite"), ProfileKey::from_bytes([7; 32]));
    world.store.copy_with_key(&path, key.clone(), &mut |_, _| {}).unwrap();
    assert_eq!(Store::open(&path, key, entropy()).unwrap().consents().unwrap(), both());
}

#[test]
fn a_repair_keeps_the_consents_that_open() {
    assert_eq!(salvaged(filled(), |_| {}).1.store.consents().unwrap(), both());
    for (table, row) in
        [("meta", "name = 'consent 1'"), ("person", "id = 1"), ("contact", "id = 1")]
    {
        let (_, world) = salvaged(filled(), |connection| flip(connection, table, row));
        assert_eq!(world.store.consents().unwrap(), both()[1..], "{table}");
    }
}

#[test]
fn a_consent_does_not_open_as_that_of_another_contact() {
    let copy = |connection: &Connection| {
        let update = "UPDATE meta SET sealed = (SELECT sealed FROM meta WHERE name = 'consent 1') \
                      WHERE name = 'consent 2'";
        assert_eq!(connection.execute(update, []), Ok(1));
    };
    assert_eq!(salvaged(filled(), copy).1.store.consents().unwrap(), both()[..1]);
}
