//! Disappearing messages.

use core::time::Duration;

use tortalk_keys::card::{Card, CardDraft, MailboxKind, MailboxSigner};
use tortalk_mesh::{ActionSupport, Command, CommandError, Input, OwnCardBytes, Read as _, Write};
use tortalk_model::limits::FEATURE_ACTIONS;
use tortalk_model::{ChainId, MessageId};
use tortalk_seal::{Body, BodyType, ResendRequest, TimerSetting};

use crate::actions::{ALICE, BOB, HOUR, assert_both_show, has_gap, run, shown};
use crate::puppet::{Harness, Puppet, handed, msg};
use crate::repair::SOON;
use crate::world::World;

const SECOND: Duration = Duration::from_secs(1);
const NOTICE: &str = "TimerChange(300 s)";

fn set_timer(world: &mut World, person: usize, seconds: u32) {
    let contact = world.identity(1 - person);
    run(world, person, Command::SetTimer { contact, seconds });
}

fn lifetimes(world: &World) -> [Option<u32>; 2] {
    [ALICE, BOB].map(|person| {
        let conversation = world.people[person].store.conversation(&world.identity(1 - person));
        conversation.expect("readable").lifetime()
    })
}

/// Returns a pair with a timer of five minutes, and a text that has just reached Bob.
fn with_timed_text() -> (World, MessageId) {
    let mut world = World::pair();
    set_timer(&mut world, BOB, 300);
    let id = world.send(ALICE, BOB, "secret");
    world.run();
    (world, id)
}

// req: ACT-17, ACT-18
#[test]
fn a_message_disappears_after_delivery_for_its_sender_and_after_reading_for_its_recipient() {
    let (mut world, id) = with_timed_text();
    world.advance(299 * SECOND);
    run(&mut world, ALICE, Command::Edit { target: id, text: "top secret".into() });
    assert_both_show(&world, &[NOTICE, "top secret (edited)"]);
    world.advance(SECOND);
    assert_eq!(shown(&world.people[ALICE]), [NOTICE], "an edit does not extend the time");

    // Neither time nor a change of the timer affects an unread message.
    set_timer(&mut world, BOB, 0);
    world.advance(HOUR);
    run(&mut world, BOB, Command::MarkRead { message_id: id });
    world.advance(200 * SECOND);
    world.restart(BOB);
    world.advance(99 * SECOND);
    assert_eq!(shown(&world.people[BOB]).len(), 3);
    world.advance(SECOND);
    assert_both_show(&world, &[NOTICE, "TimerChange(0 s)"]);
}

// req: ACT-18
#[test]
fn an_undelivered_message_waits_and_a_cancelled_one_disappears() {
    let mut world = World::pair();
    set_timer(&mut world, ALICE, 300);
    world.cut_all();
    let [_, cancelled] = ["waiting", "cancelled"].map(|text| world.send(ALICE, BOB, text));
    run(&mut world, ALICE, Command::Cancel { message_id: cancelled });
    world.advance(HOUR);
    assert_eq!(shown(&world.people[ALICE]), [NOTICE, "waiting"]);
}

// req: ACT-18
#[test]
fn setting_the_clock_back_does_not_extend_a_timer() {
    for restart in [false, true] {
        let (mut world, _) = with_timed_text();
        world.advance(100 * SECOND);
        world.people[ALICE].clock_offset_ms = -24 * 3_600_000;
        if restart {
            world.restart(ALICE);
        }
        world.feed(ALICE, vec![Input::Tick]);
        // After a restart, only the whole lifetime is known to be an upper bound.
        world.advance(if restart { 299 } else { 199 } * SECOND);
        assert_eq!(shown(&world.people[ALICE]).len(), 2);
        world.advance(SECOND);
        assert_eq!(shown(&world.people[ALICE]), [NOTICE]);
    }
}

// req: ACT-16
#[test]
fn crossing_changes_end_in_the_same_timer() {
    for (alice, bob, delay, expected) in
        [(60, 300, 0, Some(60)), (0, 300, 0, Some(300)), (60, 300, 1, Some(300)), (60, 0, 1, None)]
    {
        let mut world = World::pair();
        set_timer(&mut world, ALICE, 3_600);
        world.cut_all();
        world.advance(SECOND);
        set_timer(&mut world, ALICE, alice);
        world.advance(delay * SECOND);
        set_timer(&mut world, BOB, bob);
        world.connect(ALICE, BOB);
        world.run();
        assert_eq!(lifetimes(&world), [expected; 2], "{alice} and {bob}");
    }
}

// req: ACT-19
#[test]
fn an_old_backup_gets_the_timer_back() {
    let mut world = World::pair();
    let backup = world.people[BOB].copy_store();
    set_timer(&mut world, BOB, 300);
    world.restore(BOB, backup);
    assert_eq!(lifetimes(&world), [Some(300), None]);
    world.connect(ALICE, BOB);
    world.run();
    world.advance(SOON);
    assert_eq!(lifetimes(&world), [Some(300); 2]);
}

// req: ACT-19
#[test]
fn a_timer_from_a_contact_who_has_restored_is_repeated_to_them() {
    for has_restored in [false, true] {
        let mut puppet = Puppet::new(1);
        puppet.features = vec![0, 1 << (FEATURE_ACTIONS - 8)];
        let (mut stage, link) = Harness::with_contact(&puppet);
        let all = ResendRequest { chain_id: ChainId::from_bytes([3; 8]), from: 1, to: u64::MAX };
        let (request, timer) = (Body::ResendRequest(all), TimerSetting::new(1, 60));
        let mut actions = Vec::new();
        for body in has_restored.then_some(request).into_iter().chain([Body::TimerChange(timer)]) {
            let message = puppet.message(stage.person.identity(), body);
            actions = stage.frame(link, msg(&puppet.seal(&stage.person, &message)));
        }
        let mut bodies = handed(&actions).into_iter().map(|(msg, _)| puppet.open(&msg));
        assert_eq!(bodies.any(|body| body == Body::TimerState(timer)), has_restored);
    }
}

#[test]
fn expired_messages_are_not_missing_after_a_restore() {
    let mut world = World::pair();
    set_timer(&mut world, ALICE, 300);
    let backup = world.people[BOB].copy_store();
    world.send(ALICE, BOB, "expired");
    world.run();
    world.advance(HOUR);
    world.restore(BOB, backup);
    world.send(ALICE, BOB, "new");
    world.connect(ALICE, BOB);
    world.run();
    world.advance(SOON);
    assert_eq!(shown(&world.people[BOB]), [NOTICE, "new"]);
    assert!(!has_gap(&world.people[BOB]));
}

// req: ACT-21
#[test]
fn no_text_goes_to_an_older_program_while_the_timer_is_on() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    let timer = Body::TimerChange(TimerSetting::new(1, 60));
    let timer = puppet.message(stage.person.identity(), timer);
    stage.hand_over(link, puppet.seal(&stage.person, &timer).as_bytes());
    let to = puppet.identity.public();
    let mut run = |command| stage.person.command(command, stage.now).0.map(drop);
    let send = || Command::SendText { to, text: "secret".into() };
    assert_eq!(run(send()), Err(CommandError::TimerNotSupported));
    assert_eq!(run(Command::SetTimer { contact: to, seconds: 29 }), Err(CommandError::BadTimer));
    assert_eq!(run(Command::SetTimer { contact: to, seconds: 0 }), Ok(()));
    assert_eq!(run(send()), Ok(()));
}

// req: ACT-22
#[test]
fn an_upgrade_sends_the_new_card_to_contacts_who_are_not_linked() {
    let mut world = World::pair();
    world.cut_all();
    let alice = &mut world.people[ALICE];
    let (intro, contact) = alice.store.own_cards().expect("readable").expect("signed");
    let (card, keys) = (Card::parse(&contact).expect("valid"), &alice.keyring);
    let draft = CardDraft {
        device_id: keys.device_id,
        seq: card.seq(),
        name: card.name().to_owned(),
        sealing_keys: card.sealing_keys().to_vec(),
        contact: card.contact().cloned(),
        features: Vec::new(),
        ext: card.ext().to_vec(),
    };
    let signer = |kind, secret| MailboxSigner { kind, device_id: keys.device_id, secret };
    let mailboxes = [
        signer(MailboxKind::Intro, &keys.intro_mailbox),
        signer(MailboxKind::Contact, &keys.contact_mailbox),
    ];
    let contact = Card::sign(draft, &keys.identity, &mailboxes).expect("valid").into_bytes();
    alice.store.begin().expect("a transaction");
    alice.store.apply(&[Write::PutOwnCards(OwnCardBytes { intro, contact })]).expect("a write");
    alice.store.commit().expect("a commit");

    world.restart(ALICE);
    let store = &world.people[ALICE].store;
    let pending = store.unfinished(None).expect("readable").into_iter();
    let types: Vec<_> =
        pending.filter_map(|id| Some(store.outgoing(&id).ok()??.body_type)).collect();
    assert_eq!(types, [BodyType::CARD]);
    let support = world.people[ALICE].mesh.action_support(&world.identity(BOB));
    assert_eq!(support, ActionSupport::Available);
}
