//! Key chains, against a scripted contact.

mod ordinary;

use core::time::Duration;

use tortalk_mesh::{Command, DeliveryState, LinkAction, LinkId, Read as _};
use tortalk_model::envelope::Urgency;
use tortalk_model::{Envelope, UnixMillis};
use tortalk_records::Protection;
use tortalk_seal::capsule::{Capsule, Payload, ReceivedCapsule};
use tortalk_seal::key_chain::{ReceivingChains, SendingChain};
use tortalk_seal::{Body, BodyType, Encapsulation, SealingSecret, TimerSetting, Unsealed, unseal};
use tortalk_testkit::Seeded;
use tortalk_wire::{AckResult, Frame, RefusalReason};

use crate::puppet::{Harness, Puppet, ack, frames, handed, msg, refused};
use crate::test_node::{START_MS, WEEK_MS};

/// A node, usually with a timer, and its linked contact.
struct Chat {
    stage: Harness,
    link: LinkId,
    puppet: Puppet,
    sending: SendingChain,
    receiving: ReceivingChains,
    random: Seeded,
    /// The node's acknowledgement of the last capsule.
    answer: Option<AckResult>,
}

impl Chat {
    /// The contact has the node's prekey, but has sent none.
    fn without_prekey() -> Self {
        Self::after(Body::TimerChange(TimerSetting::new(1, 3600)))
    }

    /// The same after this message about the timer.
    fn after(timer: Body) -> Self {
        Self::with_features(timer, [0, 0x81])
    }

    fn with_features(timer: Body, features: [u8; 2]) -> Self {
        let mut puppet = Puppet::new(1);
        puppet.features = features.to_vec();
        let (mut stage, link) = Harness::with_contact(&puppet);
        let timer = puppet.message(stage.person.identity(), timer);
        let actions = stage.frame(link, msg(&puppet.seal(&stage.person, &timer)));
        let (sending, receiving) = Default::default();
        let mut chat =
            Self { stage, link, puppet, sending, receiving, random: Seeded::new(2), answer: None };
        let [Unsealed::Message(receipt)] = &chat.read(&actions)[..] else { panic!("one receipt") };
        chat.sending.adopt(receipt.prekey().expect("it is in a capsule"), &[]);
        chat
    }

    fn new() -> Self {
        let mut chat = Self::without_prekey();
        chat.send_prekey();
        chat
    }

    fn read(&self, actions: &[LinkAction]) -> Vec<Unsealed> {
        let all = handed(actions).into_iter().map(|(msg, _)| {
            let envelope = Envelope::parse(msg.envelope.to_vec()).expect("an envelope");
            unseal(&envelope, &self.puppet.sealing, &self.puppet.identity.public()).expect("valid")
        });
        all.collect()
    }

    /// Sends a capsule, and returns what the node hands over in response.
    fn send(&mut self, payload: Payload<'_>) -> Vec<Unsealed> {
        let envelope = self.seal(payload);
        self.deliver(&envelope)
    }

    fn seal(&mut self, payload: Payload<'_>) -> Envelope {
        let (node, random) = (&self.stage.person, &mut self.random);
        let prekey = self.receiving.ensure_prekey(UnixMillis(0), random);
        let capsule = Capsule::new(&self.puppet.identity, node.identity(), &prekey, payload);
        let ahead =
            Encapsulation::new(node.keyring.sealing[0].secret.public(), random).expect("a key");
        let to = (node.keyring.contact_mailbox.public(), Urgency::Normal);
        let sealed =
            capsule.expect("it fits").seal(to, ahead, UnixMillis(START_MS + WEEK_MS), random);
        sealed.envelope
    }

    fn deliver(&mut self, envelope: &Envelope) -> Vec<Unsealed> {
        let actions = self.stage.frame(self.link, msg(envelope));
        self.answer = frames(&actions).find_map(|frame| match frame {
            Frame::Ack(ack) => Some(ack.result),
            _ => None,
        });
        self.read(&actions)
    }

    fn send_prekey(&mut self) -> Vec<Unsealed> {
        let state = self
            .puppet
            .message(self.stage.person.identity(), Body::TimerState(TimerSetting::new(0, 0)));
        self.send(Payload::Plain(&state))
    }

    fn user_writes(&mut self) -> Vec<Unsealed> {
        let actions = self.stage.send_text(&self.puppet, "secret");
        self.read(&actions)
    }

    fn opens(&mut self, capsule: &ReceivedCapsule) -> bool {
        capsule.open(&mut self.receiving).expect("valid").is_some()
    }
}

#[track_caller]
fn only_capsule(all: &[Unsealed]) -> ReceivedCapsule {
    let [Unsealed::Capsule(capsule)] = all else { panic!("not one capsule: {all:?}") };
    (**capsule).clone()
}

#[track_caller]
fn only_type(all: &[Unsealed]) -> BodyType {
    let [Unsealed::Message(opened)] = all else { panic!("not one message: {all:?}") };
    opened.body().body_type()
}

// req: KCH-10, KCH-28
#[test]
fn texts_wait_for_a_prekey_and_one_card_asks_for_it() {
    let mut chat = Chat::without_prekey();
    let sent = chat.user_writes();
    assert_eq!(only_type(&sent), BodyType::CARD);
    assert!(matches!(&sent[0], Unsealed::Message(card) if card.prekey().is_none()));
    assert!(chat.user_writes().is_empty());
    chat.stage.wait(Duration::from_secs(2 * 24 * 3600));
    let newest = chat.stage.person.store.newest().expect("readable").remove(0);
    assert_eq!(newest.state, Some(DeliveryState::WaitingForKey));
    chat.link = chat.stage.introduce(&chat.puppet);
    let released = chat.send_prekey();
    let opened = released.iter().filter(|it| matches!(it, Unsealed::Capsule(it) if chat.opens(it)));
    assert_eq!(opened.count(), 2);
}

// req: KCH-07, KCH-08, KCH-09
#[test]
fn a_chain_goes_on_until_a_newer_prekey_arrives() {
    let mut chat = Chat::new();
    let first = only_capsule(&chat.user_writes());
    chat.send_prekey();
    let second = only_capsule(&chat.user_writes());
    assert!(chat.opens(&second) && chat.opens(&first));
    chat.send_prekey();
    let third = only_capsule(&chat.user_writes());
    assert!(chat.opens(&third));
    assert_eq!([first, second, third].map(|it| it.slot().expect("chained").index), [0, 1, 0]);
}

#[test]
fn actions_on_a_timed_text_are_chained_after_the_timer_is_off() {
    let mut chat = Chat::new();
    let target = only_capsule(&chat.user_writes()).slot().expect("chained").message_id;
    let off = Command::SetTimer { contact: chat.puppet.identity.public(), seconds: 0 };
    chat.stage.person.command(off, chat.stage.now).0.expect("a valid timer");
    let untimed = only_capsule(&chat.user_writes());
    let untimed = untimed.open(&mut chat.receiving).expect("valid").expect("its key");
    assert_eq!(untimed.body().body_type(), BodyType::TEXT);
    for command in [
        Command::Edit { target, text: "top secret".into() },
        Command::React { target, emoji: "👍".into() },
        Command::DeleteForEveryone { message_id: target },
    ] {
        let (_, actions) = chat.stage.person.command(command, chat.stage.now);
        assert!(chat.opens(&only_capsule(&chat.read(&actions))));
    }
    assert!(chat.stage.person.store.protection(&target).expect("readable").1.is_none());
}

// req: KCH-11
#[test]
fn a_resealed_text_keeps_its_slot() {
    let mut chat = Chat::new();
    let actions = chat.stage.send_text(&chat.puppet, "secret");
    let first = only_capsule(&chat.read(&actions));
    chat.puppet.sealing = SealingSecret::from_seed([7; 32]);
    chat.stage.frame(chat.link, chat.puppet.card_frame(START_MS + 1));
    let actions =
        chat.stage.frame(chat.link, ack(handed(&actions)[0].1, refused(RefusalReason::UnknownKey)));
    assert_eq!(only_capsule(&chat.read(&actions)).slot(), first.slot());
}

// req: KCH-08, KCH-16
#[test]
fn a_stale_text_is_encrypted_again_once() {
    let mut chat = Chat::new();
    let slot = *only_capsule(&chat.user_writes()).slot().expect("chained");
    chat.receiving = ReceivingChains::default();
    let again = only_capsule(&chat.send(Payload::Stale(&[slot; 2])));
    assert!(chat.opens(&again));
    assert!(chat.send(Payload::Stale(&[slot])).is_empty());
}

// req: KCH-12, KCH-14, KCH-15
#[test]
fn a_deleted_text_is_confirmed_again_and_another_with_its_index_is_stale() {
    let mut chat = Chat::new();
    let [start, text, other] = ["a", "b", "c"].map(|it| chat.puppet.text(&chat.stage.person, it));
    chat.sending.take_key(&start, &mut chat.random);
    let [key, repeated] = [&text, &other]
        .map(|it| chat.sending.clone().take_key(it, &mut chat.random).expect("a chain"));
    assert_eq!(only_type(&chat.send(Payload::Chained(&text, &key))), BodyType::RECEIPT);
    let delete = Command::Delete { message_id: text.message_id() };
    chat.stage.person.command(delete, chat.stage.now).0.expect("it is stored");
    assert_eq!(only_type(&chat.send(Payload::Chained(&text, &key))), BodyType::RECEIPT);
    let notice = only_capsule(&chat.send(Payload::Chained(&other, &repeated)));
    assert_eq!(notice.stale_slots(), [*repeated.slot()]);
    assert_eq!(chat.stage.person.received(), ["b"]);
}

// req: KCH-26
#[test]
fn the_receipt_for_a_text_without_a_capsule_has_a_prekey() {
    let mut chat = Chat::without_prekey();
    let text = chat.puppet.text(&chat.stage.person, "hello");
    let envelope = chat.puppet.seal(&chat.stage.person, &text);
    let sent = chat.deliver(&envelope);
    assert_eq!(only_type(&sent), BodyType::RECEIPT);
    assert!(matches!(&sent[0], Unsealed::Message(receipt) if receipt.prekey().is_some()));
}

// req: KCH-29
#[test]
fn a_stale_notice_counts_once_and_gets_no_receipt() {
    let mut chat = Chat::new();
    let slot = *only_capsule(&chat.user_writes()).slot().expect("chained");
    let notice = chat.seal(Payload::Stale(&[slot]));
    assert!(only_capsule(&chat.deliver(&notice)).slot().is_some());
    assert_eq!(chat.answer, Some(AckResult::Stored));
    assert!(chat.deliver(&notice).is_empty());
    assert_eq!(chat.answer, Some(AckResult::Duplicate));
}

// req: GSP-26
#[test]
fn a_strangers_capsule_is_refused_like_a_text() {
    let mut chat = Chat::new();
    let slot = *only_capsule(&chat.user_writes()).slot().expect("chained");
    chat.puppet = Puppet::new(9);
    assert!(chat.send(Payload::Stale(&[slot])).is_empty());
    assert_eq!(chat.answer, Some(refused(RefusalReason::NotForMe)));
}

// req: KCH-19, KCH-20
#[test]
fn a_contact_who_loses_the_feature_gets_no_capsule() {
    let mut chat = Chat::new();
    let id = only_capsule(&chat.user_writes()).slot().expect("chained").message_id;
    let contact = chat.puppet.identity.public();
    assert!(!chat.stage.person.mesh.lacks_key_chains(&contact));
    chat.puppet.features = vec![0, 0x01];
    let actions = chat.stage.frame(chat.link, chat.puppet.card_frame(START_MS + 1));
    let sent = [chat.read(&actions), chat.send_prekey()].concat().into_iter().map(|it| match it {
        Unsealed::Message(opened) if opened.prekey().is_none() => opened.message_id(),
        other => panic!("a capsule: {other:?}"),
    });
    assert!(Vec::from_iter(sent).contains(&id));
    assert_eq!(
        chat.stage.person.store.protection(&id).expect("readable").0,
        Protection::OldProgram
    );
    assert!(chat.stage.person.mesh.lacks_key_chains(&contact));
}
