//! Key rotation and expiry while an engine runs.

use std::path::Path;
use std::sync::Weak;

use tortalk_keys::card::{Card, CardDraft, Items, MailboxKind, MailboxSigner, SealingKeyEntry};
use tortalk_keys::recovery::{Code, Statement, Successor, hash_of};
use tortalk_keys::{IdentitySecret, MailboxSecret};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::limits::{
    SEALING_KEY_LIFE, SEALING_KEY_ROTATION, SEALING_SEED_DUE, SEALING_SEED_KEPT,
};
use tortalk_model::{ChainId, KeyId, MonoMillis, Nonce, Now};
use tortalk_seal::{Body, Draft, Recipient, SealingPublic, SignedMessage, seal};
use tortalk_testkit::secret_search::search;
use tortalk_wire::{AckResult, CardBytes, EnvelopeBytes, Frame, Msg, RefusalReason, StampBytes};

use super::*;

const DAY: Duration = Duration::from_secs(24 * 3600);

/// Seals a text from the contact that [`Bench::add`] adds with this number.
fn envelope(from: u8, to: &Keyring, key: &SealingPublic, text: &str) -> EnvelopeBytes {
    let draft = Draft {
        audience: to.identity.public(),
        device_id: DeviceId::from_bytes([2; 8]),
        nonce: Nonce::from_bytes(OsEntropy.bytes()),
        sent_at: START,
        chain_id: ChainId::from_bytes([3; 8]),
        counter: 1,
        body: Body::Text(text.to_owned()),
    };
    let secret = IdentitySecret::from_seed([from; 32]);
    let message = SignedMessage::sign(&secret, draft).unwrap();
    let recipient = Recipient { mailbox: to.contact_mailbox.public(), key };
    let expires_at = START.saturating_add(DAY).ceil_to_hour();
    let sealed = seal(&message, &recipient, expires_at, &mut OsEntropy).unwrap();
    EnvelopeBytes::from(&sealed.envelope)
}

/// Returns the frames queued for a link, asserting that it was not closed.
fn sent(orders: &mpsc::Receiver<LinkAction>) -> Vec<Frame> {
    let orders = std::iter::from_fn(|| orders.try_recv().ok());
    let frames = orders.map(|order| match order {
        LinkAction::Send(_, frame) => frame,
        other => panic!("the link stays: {other:?}"),
    });
    frames.collect()
}

impl Bench {
    /// Hands an envelope over from a peer and returns the response.
    fn hand_over(
        &mut self,
        link: u64,
        orders: &mpsc::Receiver<LinkAction>,
        envelope: EnvelopeBytes,
    ) -> AckResult {
        while orders.try_recv().is_ok() {}
        let msg = Msg { ttl: 0, stamp: StampBytes::default(), envelope };
        let frames =
            EngineInput::Frames { link: LinkId(link), frames: vec![Frame::Msg(msg)], weight: 1 };
        self.engine.run_batch_with(Some(frames)).unwrap();
        let mut frames = sent(orders).into_iter();
        let ack = frames.find_map(|frame| match frame {
            Frame::Ack(ack) => Some(ack.result),
            _ => None,
        });
        ack.expect("an answer")
    }

    /// Presents an intro card with these items from the peer with this seed.
    fn present_card(&mut self, link: u64, seed: u8, items: &Items) {
        let device_id = DeviceId::from_bytes([2; 8]);
        let wall = START.0;
        let key = SealingKeyEntry {
            device_id,
            not_before: UnixMillis(wall - 1000),
            not_after: UnixMillis(wall).saturating_add(DAY),
            public: Box::new([5; tortalk_model::limits::SUITE_1_PUBLIC_BYTES]),
        };
        let draft = CardDraft {
            device_id,
            seq: wall,
            name: format!("p{seed}"),
            sealing_keys: vec![key],
            contact: None,
            features: Vec::new(),
            ext: items.to_ext(),
        };
        let secret = MailboxSecret::from_seed([seed; 32]);
        let mailbox = MailboxSigner { kind: MailboxKind::Intro, device_id, secret: &secret };
        let card = Card::sign(draft, &IdentitySecret::from_seed([seed; 32]), &[mailbox]).unwrap();
        let card = CardBytes::try_from(card.as_bytes()).unwrap();
        let frames = EngineInput::Frames {
            link: LinkId(link),
            frames: vec![Frame::Card(tortalk_wire::Card { card })],
            weight: 1,
        };
        self.engine.run_batch_with(Some(frames)).unwrap();
    }

    /// Advances the uptime to one millisecond before the oldest seed is erased.
    fn run_out_the_time(&mut self) {
        let wall = START;
        let until = SEALING_SEED_DUE - Duration::from_millis(1);
        self.check_keys(Now { wall, mono: MonoMillis(0) });
        let mut ran = Duration::ZERO;
        while ran < until {
            ran = (ran + Duration::from_secs(300)).min(until);
            self.check_keys(Now { wall, mono: MonoMillis(0) + ran });
        }
        self.check_keys(Now { wall, mono: MonoMillis(0) });
    }

    fn check_keys(&mut self, now: Now) {
        let erased = self.engine.driver.profile.erase_if_due(now, &mut OsEntropy);
        assert!(erased.is_nothing() && erased.trouble.is_none(), "{erased:?}");
    }

    /// Runs the engine's periodic key check.
    fn minute(&mut self) {
        self.engine.key_schedule.next = self.engine.driver.now.mono;
        self.engine.maintain_keys().unwrap();
    }
}

fn key_ids(keyring: &Keyring) -> Vec<KeyId> {
    keyring.sealing.iter().map(|key| key.secret.key_id()).collect()
}

/// Returns the ciphertext in a seed's file.
fn sealed_form(dir: &Path, key_id: KeyId) -> Vec<u8> {
    let path = dir.join("keys").join(format!("sealing-{key_id}.seed"));
    std::fs::read(path).unwrap()[10..].to_vec()
}

// req: SEA-43, SEA-44, GSP-29
#[test]
fn an_erased_seed_is_nowhere_in_the_profile_and_what_was_sealed_to_it_stays_closed() {
    let due_since = SEALING_KEY_LIFE + SEALING_SEED_KEPT + DAY;
    let mut bench = Bench::made_at(START.saturating_sub(due_since));
    let dir = bench.engine.driver.profile.dir().to_owned();
    let keyring = Arc::clone(&bench.engine.core.keyring);
    assert_eq!(keyring.sealing.len(), 4, "the old key is kept, new ones were made");
    let old = &keyring.sealing[0];
    let (seed, key_id) = (*old.secret.seed(), old.secret.key_id());
    let sealed = sealed_form(&dir, key_id);

    // Do some work before and after the seed is erased, so that every file is written.
    let peer = bench.add(7);
    let orders = bench.link_up(1, peer);
    let [early, late] =
        ["early", "late"].map(|text| envelope(7, &keyring, old.secret.public(), text));
    let newer = envelope(7, &keyring, keyring.sealing[1].secret.public(), "newer");
    assert_eq!(bench.hand_over(1, &orders, early), AckResult::Stored);
    for number in 0..20 {
        bench.ask(send(&format!("message {number}"))).unwrap();
    }
    bench.run_out_the_time();
    bench.ask(history()).unwrap();
    assert_eq!(search(&dir, &sealed).len(), 1, "it stays in its file for the whole day");
    assert_eq!(search(&dir, &seed), [], "and is nowhere in clear");

    let before: Weak<Keyring> = Arc::downgrade(&keyring);
    drop(keyring);
    bench.minute();
    assert!(before.upgrade().is_none(), "the machine works with another keyring");
    assert!(!key_ids(&bench.engine.core.keyring).contains(&key_id));
    let answer = bench.hand_over(1, &orders, late);
    assert_eq!(answer, AckResult::Refused(RefusalReason::UnknownKey), "on the same link");
    assert_eq!(bench.hand_over(1, &orders, newer), AckResult::Stored);
    for number in 0..20 {
        bench.ask(send(&format!("another {number}"))).unwrap();
    }
    assert_eq!(bench.ask(history()).map(count), Ok(42));
    assert_eq!(search(&dir, &sealed), []);
    assert_eq!(search(&dir, &seed), []);
}

// req: SEA-38
#[test]
fn a_new_key_closes_no_link_and_is_shown_on_it() {
    let made = START.saturating_sub(SEALING_KEY_ROTATION).saturating_add(DAY);
    let mut bench = Bench::made_at(made);
    let peer = bench.add(7);
    let orders = bench.link_up(1, peer);
    while orders.try_recv().is_ok() {}
    bench.drain_events();
    bench.minute();
    assert!(orders.try_recv().is_err(), "nothing is due");

    let tomorrow = START.saturating_add(DAY);
    bench.engine.driver.profile.rotate_if_due(tomorrow, &mut OsEntropy).unwrap();
    bench.engine.change_keyring().unwrap();
    let newest = *key_ids(&bench.engine.core.keyring).last().unwrap();
    let shown = sent(&orders).into_iter().map(|frame| match frame {
        Frame::Card(card) => {
            let card = Card::parse(card.card.as_slice()).unwrap();
            tortalk_model::envelope::key_id(&card.sealing_keys()[0].public[..])
        }
        other => panic!("a card alone, not {other:?}"),
    });
    assert_eq!(shown.collect::<Vec<_>>(), [newest]);
    assert!(bench.drain_events().is_empty(), "nobody has gone");
}

#[test]
#[ignore = "needs strace"]
fn a_rebuilt_state_machine_has_the_current_keys() {
    let mut bench = Bench::new();
    bench.add(7);
    let disk = inject_failure(DiskFailure::Full);
    bench.ask(send("x")).unwrap_err();
    bench.engine.driver.profile.renew_contact_secrets(START, &mut OsEntropy).unwrap();
    bench.engine.change_keyring().unwrap();
    drop(disk);
    bench.skip_backoff();
    bench.engine.run_batch_with(None).unwrap();
    let card = bench.engine.core.mesh.own_contact_card().expect("a card");
    assert_eq!(card.contact_mailbox(), Some(bench.engine.core.keyring.contact_mailbox.public()));
}

/// The holder of a contact's stolen key knows the contact secrets.
// req: REQ-46
#[test]
fn contacts_get_other_secrets_when_one_of_them_has_another_identity() {
    let mut bench = Bench::new();
    let mailbox = |bench: &Bench| bench.engine.core.keyring.contact_mailbox.public();
    let paper = |of: u8| Code::from_bytes([of; 16]).secret();
    for (contact, heir) in [(7, 17), (8, 18)] {
        let before = bench.add(contact);
        let _orders = bench.link_up(contact.into(), before);
        let hash = hash_of(&paper(contact).public());
        bench.present_card(contact.into(), contact, &Items::default().recovery(&hash));
        bench.engine.maintain_keys().unwrap();
        let known = mailbox(&bench);

        let identity = IdentitySecret::from_seed([heir; 32]).public();
        let moved = Successor { identity, recovery: hash_of(&paper(heir).public()) };
        let moved = Statement::sign(&paper(contact), before, Some(moved));
        let _orders = bench.link_up(heir.into(), identity);
        bench.present_card(heir.into(), heir, &Items::default().earlier(&[moved]));
        let told = bench.drain_events();
        assert!(told.iter().any(|event| matches!(event, NodeEvent::ContactMoved { .. })));
        bench.engine.maintain_keys().unwrap();
        // Renewal happens at most once a day.
        assert_eq!(mailbox(&bench) != known, contact == 7);
    }
}

#[test]
fn every_former_identity_leads_to_the_present_contact() {
    let mut bench = Bench::new();
    let paper = |of: u8| Code::from_bytes([of; 16]).secret();
    let mut all = vec![bench.add(7)];
    let _orders = bench.link_up(7, all[0]);
    bench.present_card(7, 7, &Items::default().recovery(&hash_of(&paper(7).public())));
    for (before, next) in [(7, 17), (17, 27)] {
        let identity = IdentitySecret::from_seed([next; 32]).public();
        let moved = Successor { identity, recovery: hash_of(&paper(next).public()) };
        let moved = Statement::sign(&paper(before), all[all.len() - 1], Some(moved));
        let _orders = bench.link_up(next.into(), identity);
        bench.present_card(next.into(), next, &Items::default().earlier(&[moved]));
        all.push(identity);
    }
    let mut successor = |who: String| bench.ask(Request::Successor { who });
    for who in &all {
        let Ok(Response::Contact { contact }) = successor(who.to_string()) else { panic!("{who}") };
        assert_eq!(contact.identity, all[2].to_string());
    }
    assert!(successor(IdentitySecret::from_seed([9; 32]).public().to_string()).is_err());
}
