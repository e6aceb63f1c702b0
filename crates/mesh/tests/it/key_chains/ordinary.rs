//! Key chains in chats without a timer.

use tortalk_mesh::{Command, DeliveryState, Input, Read as _};
use tortalk_model::{ChainId, MessageId};
use tortalk_records::Protection;
use tortalk_seal::capsule::{Payload, Slot};
use tortalk_seal::key_chain::ReceivingChains;
use tortalk_seal::{
    Body, BodyType, ReceiptEntry, ReceiptKind, ResendRequest, SealingSecret, TimerSetting, Unsealed,
};

use super::{Chat, only_capsule, only_type};
use crate::relay_net::RelayNet;
use crate::test_node::{START_MS, TestNode};
use crate::world::World;

impl Chat {
    fn untimed() -> Self {
        let mut chat = Self::after(Body::TimerState(TimerSetting::new(0, 0)));
        chat.send_prekey();
        chat
    }

    fn user_does(&mut self, command: Command) -> Vec<Unsealed> {
        let (result, actions) = self.stage.person.command(command, self.stage.now);
        result.expect("a valid command");
        self.read(&actions)
    }

    fn user_writes_chained(&mut self) -> Slot {
        let capsule = only_capsule(&self.user_writes());
        assert!(self.opens(&capsule));
        *capsule.slot().expect("chained")
    }

    fn send_body(&mut self, body: Body) -> Vec<Unsealed> {
        let message = self.puppet.message(self.stage.person.identity(), body);
        self.send(Payload::Plain(&message))
    }

    fn confirm(&mut self, Slot { message_id, signed_hash, .. }: Slot) {
        let kind = ReceiptKind::Delivered;
        self.send_body(Body::Receipt(vec![ReceiptEntry { message_id, signed_hash, kind }]));
    }

    fn request_resend(&mut self, to: u64) -> Vec<Unsealed> {
        let chain_id = ChainId::from_bytes([0; 8]);
        self.send_body(Body::ResendRequest(ResendRequest { chain_id, from: 1, to }))
    }

    fn unlink(&mut self) {
        self.stage.feed(Input::LinkDown { link: self.link });
    }
}

/// Returns what the delivery details say of a message that has been sealed.
#[track_caller]
fn has_own_key(node: &TestNode, id: &MessageId) -> bool {
    let (protection, key) = node.store.protection(id).expect("readable");
    assert_eq!(protection, if key.is_some() { Protection::Chain } else { Protection::Seal });
    key.is_some()
}

fn unchained_texts(all: &[Unsealed]) -> Vec<MessageId> {
    let texts = all.iter().filter_map(|it| match it {
        Unsealed::Message(it) if it.body().body_type() == BodyType::TEXT => Some(it.message_id()),
        _ => None,
    });
    texts.collect()
}

// req: KCH-21
#[test]
fn a_text_and_its_actions_are_chained_in_one_envelope_each() {
    let mut chat = Chat::untimed();
    let target = chat.user_writes_chained().message_id;
    for command in [
        Command::Reply { target, text: "yes".into() },
        Command::Edit { target, text: "top secret".into() },
        Command::React { target, emoji: "👍".into() },
        Command::DeleteForEveryone { message_id: target },
    ] {
        assert!(has_own_key(&chat.stage.person, &target));
        let capsule = only_capsule(&chat.user_does(command));
        assert!(chat.opens(&capsule));
    }
    assert!(chat.stage.person.store.protection(&target).expect("readable").1.is_none());
}

// req: KCH-22
#[test]
fn a_text_neither_waits_nor_asks_for_a_prekey() {
    let mut chat = Chat::after(Body::TimerState(TimerSetting::new(0, 0)));
    assert_eq!(only_type(&chat.user_writes()), BodyType::TEXT);
}

// req: KCH-21
#[test]
fn without_a_fast_route_only_edits_and_deletions_are_chained() {
    let mut chat = Chat::untimed();
    let target = chat.user_writes_chained().message_id;
    chat.unlink();
    chat.user_writes();
    let newest = chat.stage.person.store.newest().expect("readable").remove(0);
    assert_eq!(newest.state, Some(DeliveryState::Queued));
    assert!(!has_own_key(&chat.stage.person, &newest.message_id));
    for command in [
        Command::Edit { target, text: "top secret".into() },
        Command::DeleteForEveryone { message_id: target },
    ] {
        chat.user_does(command);
        let [action] = chat.stage.person.store.own_actions_on(&target).expect("readable")[..]
        else {
            panic!("one action")
        };
        assert!(has_own_key(&chat.stage.person, &action));
    }
}

// req: KCH-21
#[test]
fn relays_chain_a_text_until_they_fail_and_add_no_envelope() {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    let send = |net: &mut RelayNet| {
        let before = net.relays[0].deposits.len();
        let id = net.world.send(0, 1, "hello");
        net.run();
        (has_own_key(&net.world.people[0], &id), net.relays[0].deposits.len() - before)
    };
    send(&mut net);
    for _ in 0..3 {
        assert_eq!(send(&mut net), (true, 2), "the text and its receipt");
    }
    net.relays[0].behaviour.unreachable = true;
    net.restart(0);
    assert_eq!(send(&mut net), (false, 0));
}

// req: KCH-20
#[test]
fn an_edit_that_is_too_large_weakens_its_target() {
    let mut chat = Chat::untimed();
    let target = chat.user_writes_chained().message_id;
    let sent = chat.user_does(Command::Edit { target, text: "x".repeat(65_100) });
    assert_eq!(only_type(&sent), BodyType::EDIT);
    assert!(!has_own_key(&chat.stage.person, &target));
}

// req: KCH-16
#[test]
fn a_stale_text_gets_a_new_key() {
    let mut chat = Chat::untimed();
    let slot = *only_capsule(&chat.user_writes()).slot().expect("chained");
    chat.receiving = ReceivingChains::default();
    let again = only_capsule(&chat.send(Payload::Stale(&[slot])));
    assert!(chat.opens(&again));
}

// req: KCH-23, KCH-24
#[test]
fn a_confirmed_text_loses_its_key_only_once_it_is_stale() {
    let mut chat = Chat::untimed();
    let slot = chat.user_writes_chained();
    chat.confirm(slot);
    let answer = chat.request_resend(1);
    assert!(
        answer.iter().any(|it| matches!(it, Unsealed::Capsule(it) if it.slot() == Some(&slot)))
    );
    assert!(unchained_texts(&answer).is_empty());
    assert!(has_own_key(&chat.stage.person, &slot.message_id));

    assert_eq!(unchained_texts(&chat.send(Payload::Stale(&[slot; 2]))), [slot.message_id]);
    assert!(!has_own_key(&chat.stage.person, &slot.message_id));
    assert!(chat.send(Payload::Stale(&[slot])).is_empty());
}

#[test]
fn a_resent_text_that_is_confirmed_again_is_no_longer_missing() {
    // The contact also reads cancellation notices.
    let mut chat = Chat::with_features(Body::TimerState(TimerSetting::new(0, 0)), [0x20, 0x81]);
    chat.send_prekey();
    let slot @ Slot { message_id, signed_hash, .. } = chat.user_writes_chained();
    chat.confirm(slot);
    chat.request_resend(1);
    let entry = ReceiptEntry { message_id, signed_hash, kind: ReceiptKind::Delivered };
    let answer = chat.send_body(Body::Receipt(vec![entry]));
    let [Unsealed::Message(notice)] = &answer[..] else { panic!("no single notice") };
    assert!(matches!(notice.body(), Body::Cancellation { counters, .. } if counters == &[1]));
    assert!(chat.send_body(Body::Receipt(vec![entry])).is_empty());
}

#[test]
fn a_stale_notice_brings_no_confirmed_timed_text() {
    let mut chat = Chat::new();
    let slot = chat.user_writes_chained();
    chat.confirm(slot);
    assert!(chat.send(Payload::Stale(&[slot])).is_empty());
}

// req: KCH-20, KCH-24
#[test]
fn a_restored_contact_gets_texts_without_another_round_trip() {
    let mut chat = Chat::untimed();
    let slots = [chat.user_writes_chained(), chat.user_writes_chained()];
    chat.confirm(slots[0]);
    let ids = slots.map(|slot| slot.message_id);
    assert_eq!(unchained_texts(&chat.request_resend(u64::MAX)), ids);
    assert!(!ids.iter().any(|id| has_own_key(&chat.stage.person, id)));
    chat.user_writes_chained();
}

// req: KCH-25
#[test]
fn a_request_with_an_earlier_prekey_ends_the_chain() {
    let mut chat = Chat::untimed();
    let older_copy = chat.receiving.clone();
    for _ in 0..2 {
        let slot = chat.user_writes_chained();
        chat.confirm(slot);
    }
    chat.receiving = older_copy;
    chat.request_resend(u64::MAX);
    assert_eq!(only_type(&chat.user_writes()), BodyType::TEXT);
    chat.send_prekey();
    chat.user_writes_chained();
}

// req: KCH-25
#[test]
fn a_copy_of_a_profile_does_not_go_on_with_its_chain() {
    let mut world = World::pair();
    world.send(0, 1, "its receipt brings a prekey");
    world.run();
    let copy = world.people[0].copy_store();
    let spent = world.send(0, 1, "uses it up");
    world.run();
    assert!(has_own_key(&world.people[0], &spent));
    world.restore(0, copy);
    assert!(world.people[0].mesh.lacks_prekey(&world.identity(1)));
}

// req: KCH-24
#[test]
fn a_card_with_only_new_keys_unchains_what_is_unconfirmed() {
    let mut chat = Chat::untimed();
    let slots = [chat.user_writes_chained(), chat.user_writes_chained()];
    chat.confirm(slots[0]);
    chat.puppet.sealing = SealingSecret::from_seed([7; 32]);
    let actions = chat.stage.frame(chat.link, chat.puppet.card_frame(START_MS + 1));
    assert_eq!(unchained_texts(&chat.read(&actions)), [slots[1].message_id]);
    assert_eq!(slots.map(|slot| has_own_key(&chat.stage.person, &slot.message_id)), [true, false]);
}

// req: KCH-10
#[test]
fn the_deletion_of_a_timed_text_still_waits_for_a_prekey() {
    let mut chat = Chat::without_prekey();
    chat.user_writes();
    let target = chat.stage.person.store.newest().expect("readable").remove(0).message_id;
    chat.user_does(Command::DeleteForEveryone { message_id: target });
    // A card makes the node review what waits.
    chat.stage.frame(chat.link, chat.puppet.card_frame(START_MS + 1));
    let deletion = chat.stage.person.store.own_actions_on(&target).expect("readable")[0];
    let (protection, key) = chat.stage.person.store.protection(&deletion).expect("readable");
    assert!(protection == Protection::Chain && key.is_none());
}
