//! Identity changes combined with restores, withdrawn invites, replaced recovery codes and thieves.

use core::time::Duration;
use std::sync::Arc;

use tortalk_keys::IdentitySecret;
use tortalk_keys::acquaintance::Acquaintance;
use tortalk_keys::recovery::Statement;
use tortalk_mesh::{
    Command, CommandError, ContactStatus, DeliveryState, Event, Input, Predecessor, Problem,
};
use tortalk_model::limits::{LINK_TAG_BYTES, LINK_TAGS};

use crate::relay_net::RelayNet;
use crate::relays_first_contact::send_request;
use crate::removal::{remove, renew};
use crate::repair::{SOON, assert_both_can_write, change_keys, problem, withdraw_invites};
use crate::succession::{
    contact, count_events, friends, own_recovery, replace_identity, rotate_identity,
    succession_statement, texts, thief_of,
};
use crate::test_node::TestNode;
use crate::world::World;

const ALICE: usize = 0;
const BOB: usize = 1;

/// Returns Alice, who has a recovery code, and Bob. They are in contact through a relay.
fn remote_friends() -> RelayNet {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[0])], 1);
    net.allows_discards = true;
    net.world.people[ALICE].rekey(|keys, _| keys.recovery = own_recovery(1));
    net.restart(ALICE);
    net.introduce(ALICE, BOB);
    assert_both_can_write(&mut net);
    net
}

/// Changes the keys as `recovery stolen` does, with the code numbered `code`.
fn report_stolen(node: &mut TestNode, code: u8) {
    let old = Arc::clone(&node.keyring);
    let identity = IdentitySecret::from_seed(*old.identity.seed());
    let mailbox = old.contact_mailbox.clone();
    node.predecessors.push(Predecessor::new(identity, mailbox, old.contact_read_key));
    node.rekey(|keys, random| {
        replace_identity(keys, random, code);
        keys.recovery.end = Some(Statement::self_revocation(&old.identity));
    });
}

fn start(world: &mut World, person: usize) {
    world.feed(person, vec![Input::Started, Input::AddressUp]);
}

// req: REQ-42, REQ-54
#[test]
fn a_text_whose_receipt_was_lost_in_a_key_change_appears_once_on_both_sides() {
    for (from, to) in [(ALICE, BOB), (BOB, ALICE)] {
        let mut world = friends();
        let id = world.send(from, to, "once");
        world.run_until(|world| world.people[to].received().contains(&"once".to_owned()));
        assert_ne!(world.state(from, &id), DeliveryState::Delivered);
        rotate_identity(&mut world, ALICE, 1);
        world.connect(ALICE, BOB);
        world.run();
        assert_eq!(world.state(from, &id), DeliveryState::Delivered);
        for (person, with) in [(ALICE, BOB), (BOB, ALICE)] {
            let shown = texts(&world, person, &world.identity(with));
            assert_eq!(shown, ["from alice", "from bob", "once"], "from {from}, at {person}");
        }
    }
}

// req: DLV-43
#[test]
fn texts_appear_once_after_more_key_changes_than_a_card_lists() {
    for restorer in [BOB, ALICE] {
        let mut world = friends();
        let backup = world.people[restorer].copy_store();
        world.restore(restorer, backup);
        world.connect(ALICE, BOB);
        world.run();
        for paper in 1..=6 {
            rotate_identity(&mut world, ALICE, paper);
            world.connect(ALICE, BOB);
            world.run();
            for (person, with) in [(ALICE, BOB), (BOB, ALICE)] {
                let shown = texts(&world, person, &world.identity(with));
                assert_eq!(shown, ["from alice", "from bob"], "change {paper}, at {person}");
            }
        }
    }
}

// req: DLV-39
#[test]
fn texts_that_a_thief_has_confirmed_reach_the_owner() {
    let mut world = friends();
    // From here on, the original plays the thief and the owner has only the copy.
    let backup = world.people[ALICE].copy_store();
    let id = world.send(BOB, ALICE, "intercepted");
    world.run();
    assert_eq!(world.state(BOB, &id), DeliveryState::Delivered);
    world.restore(ALICE, backup);
    rotate_identity(&mut world, ALICE, 1);
    world.connect(ALICE, BOB);
    world.run();
    let shown = texts(&world, ALICE, &world.identity(BOB));
    assert_eq!(shown, ["from alice", "from bob", "intercepted"]);
}

// req: REQ-49
#[test]
fn a_contact_who_has_withdrawn_their_invites_follows_the_successor() {
    let mut net = remote_friends();
    net.go_offline(ALICE);
    net.world.people[BOB].rekey(withdraw_invites);
    net.restart(BOB);
    // Without a forwarding card, only the message to his contact mailbox can tell Bob.
    net.world.people[ALICE].rekey(|keys, random| replace_identity(keys, random, 1));
    net.go_online(ALICE);
    net.advance(SOON);
    assert_eq!(contact(&net.world, BOB, &net.world.identity(ALICE)).name, "alice");
    assert_both_can_write(&mut net);
}

// req: REQ-51, RLC-34, RLC-35
#[test]
fn a_restored_backup_writes_nothing_to_a_stolen_key() {
    let mut net = remote_friends();
    let backup = net.world.people[BOB].copy_store();
    let (old, stolen) =
        (net.world.identity(ALICE), net.world.people[ALICE].keyring.contact_mailbox.public());
    report_stolen(&mut net.world.people[ALICE], 1);
    net.restart(ALICE);
    net.advance(SOON);
    assert_both_can_write(&mut net);

    net.relays[0].deposit_headers.clear();
    net.go_offline(BOB);
    net.world.people[BOB].offline = false;
    net.world.restore(BOB, backup);
    let send = Command::SendText { to: old, text: "secret".into() };
    net.world.command(BOB, send).expect("a contact");
    net.advance(SOON);
    assert!(net.relays[0].deposit_headers.iter().all(|(mailbox, _)| *mailbox != stolen));
    assert!(net.world.people[ALICE].received().contains(&"secret".to_owned()));
    assert_both_can_write(&mut net);
}

/// Restores Bob's backup from before Alice had a recovery code and then made these key changes.
/// He writes to her at once.
fn assert_old_backup_spares_the_stolen_key(codes: &[u8]) {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[0])], 1);
    net.allows_discards = true;
    net.introduce(ALICE, BOB);
    assert_both_can_write(&mut net);
    let backup = net.world.people[BOB].copy_store();
    let (old, stolen) =
        (net.world.identity(ALICE), net.world.people[ALICE].keyring.contact_mailbox.public());
    net.world.people[ALICE].rekey(|keys, _| keys.recovery = own_recovery(1));
    net.restart(ALICE);
    net.advance(SOON);
    for &code in codes {
        report_stolen(&mut net.world.people[ALICE], code);
        net.restart(ALICE);
        net.advance(SOON);
    }

    net.relays[0].deposit_headers.clear();
    net.go_offline(BOB);
    net.world.people[BOB].offline = false;
    net.world.restore(BOB, backup);
    let send = Command::SendText { to: old, text: "secret".into() };
    net.world.command(BOB, send).expect("a contact");
    net.advance(SOON);
    assert!(net.relays[0].deposit_headers.iter().all(|(mailbox, _)| *mailbox != stolen));
    assert_eq!(problem(&net.world, BOB), Some(Problem::KeyDisowned));
}

// req: REQ-51, REQ-52
#[test]
fn a_backup_from_before_the_recovery_code_writes_nothing_to_a_stolen_key() {
    assert_old_backup_spares_the_stolen_key(&[1]);
}

// req: REQ-58
#[test]
fn a_forwarding_card_revokes_a_key_whose_self_revocation_it_has_no_room_for() {
    assert_old_backup_spares_the_stolen_key(&[1, 2]);
}

// req: REQ-58
#[test]
fn the_drop_of_a_stolen_key_cannot_revoke_its_successor() {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[0]), ("thief", &[0])], 1);
    net.allows_discards = true;
    net.world.people[ALICE].rekey(|keys, _| keys.recovery = own_recovery(1));
    net.restart(ALICE);
    net.introduce(ALICE, BOB);
    assert_both_can_write(&mut net);
    let backup = net.world.people[BOB].copy_store();
    report_stolen(&mut net.world.people[ALICE], 1);
    net.restart(ALICE);
    net.advance(SOON);
    assert_both_can_write(&mut net);
    // Without her new contact card, Bob keeps reading the old drop.
    net.go_offline(ALICE);
    net.go_offline(BOB);
    net.world.people[BOB].offline = false;
    net.world.restore(BOB, backup);
    net.advance(SOON);

    // The thief claims to succeed the new key. With two changes, his card outranks Alice's.
    let (alice, stolen) =
        (net.world.identity(ALICE), net.world.people[ALICE].predecessors[0].clone());
    let thief = &mut net.world.people[2];
    thief.predecessors = vec![stolen.clone(), stolen];
    thief.rekey(|keys, _| {
        keys.recovery = own_recovery(66);
        let claim = succession_statement(66, alice, keys);
        keys.recovery.earlier.push(claim);
    });
    net.restart(2);
    net.advance(SOON);
    net.world.send(BOB, ALICE, "unanswered");
    net.advance(Duration::from_secs(2 * 3600));
    assert_eq!(contact(&net.world, BOB, &alice).standing, ContactStatus::Accepted);
}

// req: REQ-55
#[test]
fn a_linked_successor_without_a_proof_is_reported_after_a_restore() {
    let mut world = friends();
    let (backup, old) = (world.people[BOB].copy_store(), world.identity(ALICE));
    rotate_identity(&mut world, ALICE, 1);
    world.connect(ALICE, BOB);
    world.run();
    // Bob has to decide, because Alice has replaced her code and has lost this key.
    rotate_identity(&mut world, ALICE, 7);
    world.connect(ALICE, BOB);
    world.run();
    let accept = Command::AcceptRequest { identity: world.identity(ALICE), name: "new".into() };
    world.command(BOB, accept).expect("a request");
    world.run();

    world.cut_all();
    world.restore(BOB, backup);
    world.connect(ALICE, BOB);
    world.run();
    assert_eq!(world.people[BOB].mesh.requests().count(), 0);
    assert_eq!(contact(&world, BOB, &old).standing, ContactStatus::Accepted);
    assert_eq!(problem(&world, BOB), Some(Problem::UnprovedSuccessor));
    world.cut_all();
    assert_eq!(problem(&world, BOB), None);
}

// req: REQ-52, REQ-55
#[test]
fn a_stolen_key_is_refused_by_a_contact_who_knows_another_recovery_code() {
    let mut world = friends();
    let old = world.identity(ALICE);
    world.cut_all();
    report_stolen(&mut world.people[ALICE], 7);
    start(&mut world, ALICE);
    world.connect(ALICE, BOB);
    world.run();
    let send = Command::SendText { to: old, text: "secret".into() };
    assert!(world.command(BOB, send).is_err());
    let unblock = Command::SetBlocked { identity: old, blocked: false };
    assert_eq!(world.command(BOB, unblock), Err(CommandError::GivenUp));
    assert_eq!(problem(&world, BOB), Some(Problem::KeyDisowned));
    assert_eq!(problem(&world, ALICE), Some(Problem::NewKeyUnconfirmed));
    // The new key is a stranger until Bob decides.
    assert!(world.people[BOB].mesh.contact(&world.identity(ALICE)).is_none());
    assert_eq!(world.people[BOB].mesh.requests().count(), 1);
}

// req: REQ-54
#[test]
fn a_successor_without_a_proof_does_not_repeat_the_old_conversation() {
    let mut world = friends();
    // As a successor himself, Bob asks each new contact for the texts that he may have missed.
    world.people[BOB].rekey(|keys, _| keys.recovery = own_recovery(1));
    world.restart(BOB);
    world.connect(ALICE, BOB);
    world.run();
    rotate_identity(&mut world, BOB, 1);
    world.connect(ALICE, BOB);
    world.run();
    world.cut_all();
    report_stolen(&mut world.people[ALICE], 7);
    start(&mut world, ALICE);
    world.connect(ALICE, BOB);
    world.run();
    let new = world.identity(ALICE);
    let accept = Command::AcceptRequest { identity: new, name: "new".into() };
    world.command(BOB, accept).expect("a request");
    world.run();
    world.send(ALICE, BOB, "again");
    world.run();
    let shown = texts(&world, BOB, &new);
    assert!(shown.contains(&"again".into()) && !shown.contains(&"from alice".into()), "{shown:?}");
}

// req: REQ-52
#[test]
fn a_thief_who_revokes_the_key_does_not_shut_out_its_owner() {
    let mut world = friends();
    world.cut_all();
    let mut thief = TestNode::new("alice", 66);
    let revocation = Statement::self_revocation(&world.people[ALICE].keyring.identity);
    thief.rekey(|keys, _| keys.recovery.end = Some(revocation));
    world.people.push(thief);
    start(&mut world, 2);
    world.connect(2, BOB);
    world.run();
    assert_eq!(problem(&world, BOB), Some(Problem::KeyDisowned));

    world.restart(BOB);
    rotate_identity(&mut world, ALICE, 1);
    world.connect(ALICE, BOB);
    world.run();
    assert_eq!(contact(&world, BOB, &world.identity(ALICE)).standing, ContactStatus::Accepted);
    assert_eq!(count_events(&world, BOB, |event| matches!(event, Event::PlaceClaimed { .. })), 0);
    assert_eq!(problem(&world, BOB), None);
}

// req: REQ-52
#[test]
fn a_stranger_cannot_revoke_a_key_that_they_do_not_have() {
    let mut world = friends();
    let mut stranger = TestNode::new("mallory", 66);
    let mut forged = Statement::self_revocation(&stranger.keyring.identity);
    forged.identity = world.identity(ALICE);
    stranger.rekey(|keys, _| keys.recovery.end = Some(forged));
    world.people.push(stranger);
    start(&mut world, 2);
    world.connect(2, BOB);
    world.run();
    assert_eq!(contact(&world, BOB, &forged.identity).standing, ContactStatus::Accepted);
}

// req: REQ-53
#[test]
fn a_successor_recognises_a_contact_who_knows_only_the_old_key() {
    let mut world = friends();
    world.cut_all();
    let bob = Arc::clone(&world.people[BOB].keyring.identity);
    let as_bob_knows_her = Acquaintance::new(bob, world.identity(ALICE));
    as_bob_knows_her.prepare();
    let shares = [&[1; 32], &[2; 32]];
    let mut tags = [[0; LINK_TAG_BYTES]; LINK_TAGS];
    tags[0] = as_bob_knows_her.tag(shares).expect("it is prepared");
    let is_recognised = |world: &World| {
        let known = world.people[ALICE].acquaintances.as_ref().expect("they are published");
        known.prepare();
        known.recognises_any(&tags, shares)
    };
    report_stolen(&mut world.people[ALICE], 1);
    start(&mut world, ALICE);
    assert!(is_recognised(&world));
    world.connect(ALICE, BOB);
    world.run();
    assert!(!is_recognised(&world), "the old key is not used once he has answered");
}

// req: REQ-46
#[test]
fn exposed_secrets_are_remembered_across_a_restart() {
    let mut world = friends();
    assert!(!world.people[BOB].mesh.are_secrets_exposed());
    rotate_identity(&mut world, ALICE, 1);
    world.connect(ALICE, BOB);
    world.run();
    world.restart(BOB);
    assert!(world.people[BOB].mesh.are_secrets_exposed());
    world.people[BOB].rekey(crate::removal::renew);
    assert!(!world.people[BOB].mesh.are_secrets_exposed());
}

// req: REQ-41
#[test]
fn the_owner_does_not_link_with_their_own_stolen_key() {
    let mut world = friends();
    let thief = thief_of(&world.people[ALICE]);
    rotate_identity(&mut world, ALICE, 1);
    world.people.push(thief);
    start(&mut world, 2);
    world.connect(2, ALICE);
    world.run();
    assert!(world.connections_between(ALICE, 2).is_empty());
}

// req: REQ-55
#[test]
fn a_linked_successor_who_has_not_accepted_us_yet_is_no_problem() {
    let mut world = friends();
    world.cut_all();
    let remove = Command::RemoveContact { identity: world.identity(BOB) };
    world.command(ALICE, remove).expect("a contact");
    rotate_identity(&mut world, ALICE, 1);
    world.connect(ALICE, BOB);
    world.run();
    assert!(contact(&world, BOB, &world.identity(ALICE)).recovery.before.is_some());
    assert_eq!(world.people[ALICE].mesh.requests().count(), 1);
    assert_eq!(problem(&world, BOB), None);
}

// req: RLC-37
#[test]
fn a_waiting_notice_of_theft_is_read_before_anything_is_deposited() {
    let mut net = remote_friends();
    net.go_offline(BOB);
    let stolen = net.world.people[ALICE].keyring.contact_mailbox.public();
    let id = net.world.send(BOB, ALICE, "secret");
    report_stolen(&mut net.world.people[ALICE], 1);
    net.restart(ALICE);
    net.advance(SOON);
    net.relays[0].deposit_headers.clear();
    net.go_online(BOB);
    net.advance(SOON);
    assert!(net.relays[0].deposit_headers.iter().all(|(mailbox, _)| *mailbox != stolen));
    assert_eq!(net.world.state(BOB, &id), DeliveryState::Delivered);
}

// req: RLC-38, REQ-49
#[test]
fn the_successor_of_a_lost_device_notices_that_a_contact_has_restored_a_backup() {
    let mut net = remote_friends();
    let backup = net.world.people[BOB].copy_store();
    net.world.people[ALICE].rekey(|keys, random| replace_identity(keys, random, 1));
    net.restart(ALICE);
    net.advance(SOON);
    assert_both_can_write(&mut net);

    net.world.people[BOB].forget_sealing_keys();
    net.restore(BOB, backup);
    net.world.pace = Duration::from_secs(60);
    net.advance(Duration::from_secs(80 * 60));
    assert_eq!(contact(&net.world, BOB, &net.world.identity(ALICE)).name, "alice");
}

/// Replaces Alice's lost device. She then adds Bob with his invite.
fn recover_with_invite(net: &mut RelayNet) {
    net.world.people[ALICE].rekey(|keys, random| replace_identity(keys, random, 1));
    net.restart(ALICE);
    net.advance(SOON);
    send_request(net, ALICE, BOB, "");
    net.advance(SOON);
    assert_both_can_write(net);
    net.world.pace = Duration::from_secs(60);
}

// req: RLC-38
#[test]
fn the_successor_of_a_lost_device_notices_a_restore_to_a_mailbox_that_it_never_knew() {
    let mut net = remote_friends();
    let backup = net.world.people[BOB].copy_store();
    let keys = Arc::clone(&net.world.people[BOB].keyring);
    // A node remembers three former mailboxes.
    for _ in 0..5 {
        change_keys(&mut net, BOB, renew);
        assert_both_can_write(&mut net);
    }
    recover_with_invite(&mut net);

    net.world.people[BOB].keyring = keys;
    net.world.people[BOB].forget_sealing_keys();
    net.restore(BOB, backup);
    net.advance(Duration::from_secs(80 * 60));
    assert_eq!(contact(&net.world, BOB, &net.world.identity(ALICE)).name, "alice");
    net.world.pace = Duration::from_secs(1);
    assert_both_can_write(&mut net);
}

// req: RLC-38
#[test]
fn a_successor_sends_no_request_to_a_person_who_has_removed_it() {
    let mut net = remote_friends();
    recover_with_invite(&mut net);
    remove(&mut net.world, BOB, ALICE);
    net.world.people[BOB].forget_sealing_keys();
    net.restart(BOB);
    net.world.people[BOB].events.clear();
    net.relays[0].deposit_headers.clear();
    net.advance(Duration::from_secs(3 * 3600));

    let intro = net.world.people[BOB].keyring.intro_mailbox.public();
    assert!(net.relays[0].deposit_headers.iter().any(|(mailbox, _)| *mailbox == intro));
    let events = &net.world.people[BOB].events;
    assert!(!events.iter().any(|event| matches!(event, Event::ContactRequest(_))));
}
