//! The signals of NAT traversal, and the admission of punched links.

use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_mesh::punch_io::{DirectFailure, DirectObstacle, DirectState};
use tortalk_mesh::{
    Command, CommandError, Consent, Input, LinkAction, PunchAction, Read as _, Visibility,
};
use tortalk_model::limits::FEATURE_NAT;
use tortalk_model::limits::nat::{ATTEMPTS_MAX, OWN_REQUESTS_MAX, PEER_REQUESTS_MAX};
use tortalk_model::nat::Signal;
use tortalk_model::nat::SignalKind::{Answer, Offer, Ready, Request};
use tortalk_seal::Body;
use tortalk_store::Rows;
use tortalk_wire::{ByeReason, Frame};

use crate::puppet::{Puppet, closed, dropped, handed, msg};
use crate::signalling::{BOB, PUBLIC, Signalling, endpoint, local, punched, session};
use crate::test_node::START_MS;

const HOUR: Duration = Duration::from_secs(3600);
const MIXED: [&str; 4] = ["192.168.1.1:40000", PUBLIC, "[fe80::1]:40000", "11.22.33.44:53"];

fn with_always() -> Signalling {
    let mut rig = Signalling::new();
    rig.set_consent(BOB, Consent::Always);
    rig
}

// req: NAT-05
#[test]
fn a_contact_without_the_feature_bit_gets_no_signal() {
    let mut rig = with_always();
    assert!(rig.alice().mesh.own_contact_card().unwrap().has_feature(FEATURE_NAT));
    rig.import_card(BOB, START_MS + 1, vec![0, 1]);
    assert_eq!(rig.connect(BOB), Err(CommandError::Direct(DirectObstacle::OldVersion)));
    rig.signal(BOB, session(1), Request);
    rig.assert_silent();
}

// req: NAT-06
#[test]
fn a_signal_goes_only_to_the_relay_and_expires_within_two_hours() {
    let mut rig = with_always();
    let (link, _) = rig.link(BOB, Role::Responder, local());
    let bob = &rig.contacts[BOB];
    for frame in [bob.proofs(Role::Initiator), bob.hello(), Frame::Pull] {
        rig.feed(Input::Frame { link, frame });
    }
    // Just after a full hour, rounding adds the most.
    rig.wait(1);
    rig.take_mail(BOB);
    let request = rig.seal(BOB, Signal::new(session(1), Request), rig.now());
    let actions = rig.feed(Input::Frame { link, frame: msg(&request) });
    assert_eq!(handed(&actions).len(), 0);
    let [(envelope, opened)] = &rig.take_mail(BOB)[..] else { panic!("one envelope") };
    assert_eq!(*opened.body(), Body::Signal(Signal::new(session(1), Ready)));
    assert!(envelope.header().expires_at <= rig.now().saturating_add(2 * HOUR));
    assert!(!rig.alice().store.holds(&envelope.id()).unwrap());
}

// req: NAT-07, NAT-26
#[test]
fn a_signal_of_another_session_or_state_is_ignored() {
    let all = || [Ready, Offer(endpoint(&[PUBLIC])), Answer(endpoint(&[PUBLIC]))];
    let mut rig = with_always();
    let expect_only = |rig: &mut Signalling, current, expected: Option<usize>| {
        for (index, kind) in all().into_iter().enumerate() {
            rig.signal(BOB, session(99), kind.clone());
            if Some(index) != expected {
                rig.signal(BOB, current, kind);
            }
        }
        rig.assert_silent();
        if let Some(index) = expected {
            rig.signal(BOB, current, all()[index].clone());
            assert_eq!(rig.take_actions().len(), 1);
        }
    };
    expect_only(&mut rig, session(1), None);

    rig.connect(BOB).unwrap();
    let ours = rig.take_request(BOB);
    expect_only(&mut rig, ours, Some(0));
    expect_only(&mut rig, ours, None);
    rig.gathered(BOB, ours, &[PUBLIC]);
    assert_eq!(rig.take_signals(BOB), [Signal::new(ours, Offer(endpoint(&[PUBLIC])))]);
    expect_only(&mut rig, ours, Some(2));
    expect_only(&mut rig, ours, None);

    let mut rig = with_always();
    rig.signal(BOB, session(1), Request);
    rig.take_signals(BOB);
    expect_only(&mut rig, session(1), Some(1));
    rig.gathered(BOB, session(1), &[PUBLIC]);
    assert_eq!(rig.take_signals(BOB), [Signal::new(session(1), Answer(endpoint(&[PUBLIC])))]);
    expect_only(&mut rig, session(1), None);
}

#[test]
fn each_state_times_out() {
    use DirectFailure::{NoAnswer, NoPath};
    use DirectState::{Failed, Idle};
    let asked: fn(&mut Signalling) = |rig| rig.signal(BOB, session(1), Request);
    let cases = [
        (asked, 3600, Idle, 0),
        (|rig| rig.connect(BOB).unwrap(), 3600, Failed(NoAnswer), 0),
        (|rig| _ = rig.offer(), 60, Failed(NoAnswer), 1),
        (Signalling::probe, 30, Failed(NoPath), 1),
    ];
    for (reach, seconds, end, stops) in cases {
        let mut rig = Signalling::new();
        reach(&mut rig);
        rig.wait(seconds - 1);
        assert_ne!(rig.state(BOB), end);
        rig.wait(1);
        assert_eq!(rig.state(BOB), end);
        assert_eq!(rig.take_actions(), vec![PunchAction::Stop(rig.identity(BOB)); stops]);
    }
}

// req: NAT-08
#[test]
fn an_old_or_repeated_request_is_ignored() {
    let mut rig = with_always();
    let is_answered = |rig: &mut Signalling, number, sent_at| {
        let envelope = rig.seal(BOB, Signal::new(session(number), Request), sent_at);
        rig.deliver(&envelope);
        !rig.take_signals(BOB).is_empty()
    };
    let now = rig.now();
    let (oldest, tick) = (now.saturating_sub(2 * HOUR), Duration::from_millis(1));
    assert!(!is_answered(&mut rig, 1, oldest.saturating_sub(tick)), "too old");
    assert!(is_answered(&mut rig, 1, oldest));
    assert!(!is_answered(&mut rig, 1, now), "the current session");
    assert!(!is_answered(&mut rig, 2, oldest), "not later than the last signal");
    assert!(is_answered(&mut rig, 2, now));

    rig.wait(10);
    rig.link(BOB, Role::Responder, local());
    let linked = rig.now();
    rig.wait(1);
    assert!(!is_answered(&mut rig, 3, linked.saturating_sub(tick)), "before the link");
    assert!(is_answered(&mut rig, 3, linked));
}

// req: NAT-08
#[test]
fn a_declined_request_does_not_return_with_its_envelope() {
    let mut rig = Signalling::new();
    let request = rig.seal(BOB, Signal::new(session(1), Request), rig.now());
    rig.deliver(&request);
    assert_eq!(rig.state(BOB), DirectState::Asked);
    rig.disconnect(BOB);
    rig.deliver(&request);
    assert_eq!(rig.state(BOB), DirectState::Idle);
}

// req: NAT-09
#[test]
fn of_crossing_requests_that_of_the_lower_key_is_kept() {
    let alice = Signalling::new().alice().identity();
    for is_alice_lower in [true, false] {
        let fits = |puppet: &Puppet| (alice < puppet.identity.public()) == is_alice_lower;
        let mut rig = Signalling::with_contacts((1..).map(Puppet::new).find(fits));
        rig.connect(BOB).unwrap();
        let ours = rig.take_request(BOB);
        rig.signal(BOB, session(1), Request);
        let (session, reply) = if is_alice_lower { (ours, Request) } else { (session(1), Ready) };
        assert_eq!(rig.take_signals(BOB), [Signal::new(session, reply)]);
        assert_eq!(rig.state(BOB), DirectState::Waiting);
        rig.signal(BOB, session, if is_alice_lower { Ready } else { Offer(endpoint(&[PUBLIC])) });
        assert_eq!(rig.state(BOB), DirectState::Connecting);
    }
}

// req: NAT-10
#[test]
fn a_signal_gets_no_receipt_and_only_its_envelope_id_is_stored() {
    let mut rig = Signalling::new();
    let (alice, bob) = (rig.alice().identity(), rig.identity(BOB));
    rig.take_mail(BOB);
    let history = rig.alice().store.history(Some(&bob), Rows::ALL, 99).unwrap().len();
    let body = Body::Signal(Signal::new(session(1), Offer(endpoint(&[PUBLIC]))));
    let message = rig.contacts[BOB].message(alice, body);
    let envelope = rig.contacts[BOB].seal(&rig.net.world.people[0], &message);
    rig.deliver(&envelope);
    rig.wait(120);
    assert_eq!(rig.take_mail(BOB).len(), 0);
    let store = &rig.alice().store;
    assert!(store.seen(&envelope.id()).unwrap() && !store.holds(&envelope.id()).unwrap());
    assert!(!store.is_known(&message.message_id()).unwrap());
    assert_eq!(store.history(Some(&bob), Rows::ALL, 99).unwrap().len(), history);
}

// req: NAT-11
#[test]
fn attempts_and_requests_are_rate_limited() {
    let mut rig = Signalling::new();
    for _ in 0..OWN_REQUESTS_MAX {
        rig.connect(BOB).unwrap();
        rig.take_request(BOB);
        rig.disconnect(BOB);
        assert_eq!(rig.take_signals(BOB).len(), 1, "its withdrawal");
    }
    assert_eq!(rig.connect(BOB), Err(CommandError::TooManyAttempts));
    rig.assert_silent();
    rig.wait(60);
    assert_eq!(rig.connect(BOB), Ok(()));

    let mut rig = with_always();
    (0..20).for_each(|number| rig.signal(BOB, session(number), Request));
    assert_eq!(rig.take_signals(BOB).len() as u64, PEER_REQUESTS_MAX);
}

// req: NAT-11
#[test]
fn only_four_attempts_have_sockets() {
    let mut rig = Signalling::with_contacts((1..).map(Puppet::new).take(ATTEMPTS_MAX + 1));
    for who in 0..=ATTEMPTS_MAX {
        rig.set_consent(who, Consent::Always);
        rig.signal(who, session(1), Request);
        rig.signal(who, session(1), Offer(endpoint(&[PUBLIC])));
    }
    assert_eq!(rig.take_actions().len(), ATTEMPTS_MAX);
    assert_eq!(rig.state(ATTEMPTS_MAX), DirectState::Failed(DirectFailure::Busy));
}

// req: NAT-12
#[test]
fn private_candidates_are_neither_sent_nor_probed() {
    let mut rig = with_always();
    let (contact, public) = (rig.identity(BOB), endpoint(&[PUBLIC]));
    rig.signal(BOB, session(1), Request);
    rig.signal(BOB, session(1), Offer(endpoint(&MIXED)));
    let offer = Some(public.clone());
    assert_eq!(rig.take_actions(), [PunchAction::Start { contact, session: session(1), offer }]);
    rig.gathered(BOB, session(1), &MIXED);
    assert_eq!(rig.take_signals(BOB).pop(), Some(Signal::new(session(1), Answer(public.clone()))));

    let mut rig = Signalling::new();
    let session = rig.offer();
    rig.signal(BOB, session, Answer(endpoint(&MIXED)));
    assert_eq!(rig.take_actions(), [PunchAction::Answered { contact, answer: public }]);
}

// req: NAT-16
#[test]
fn a_punched_link_needs_an_attempt_that_probes_for_that_contact() {
    let is_dropped = |rig: &mut Signalling, who| {
        let (link, actions) = rig.link(who, Role::Responder, punched());
        assert_ne!(dropped(&actions, link), actions.contains(&LinkAction::Admit(link)));
        dropped(&actions, link)
    };
    let mut rig = Signalling::with_contacts([1, 2].map(Puppet::new));
    rig.command(Command::SetVisibility(Visibility::Nobody)).unwrap();
    rig.set_consent(1, Consent::Always);
    assert!(is_dropped(&mut rig, BOB), "no attempt");
    let session = rig.offer();
    assert!(is_dropped(&mut rig, BOB), "not probing yet");
    rig.signal(BOB, session, Answer(endpoint(&[PUBLIC])));
    assert!(is_dropped(&mut rig, 1), "another contact");
    assert!(!is_dropped(&mut rig, BOB), "the visibility does not apply");
    assert!(is_dropped(&mut rig, BOB), "the attempt has ended");
}

// req: NAT-17
#[test]
fn a_local_link_is_kept_instead_of_a_punched_one() {
    // GSP-05 would keep the punched link in one of the two roles.
    for (punched_role, local_role) in
        [(Role::Initiator, Role::Responder), (Role::Responder, Role::Initiator)]
    {
        let mut rig = Signalling::new();
        rig.probe();
        let (first, _) = rig.link(BOB, punched_role, punched());
        let (second, actions) = rig.link(BOB, local_role, local());
        let reasons = [first, second].map(|link| closed(&actions, link));
        assert_eq!(reasons, [Some(ByeReason::Duplicate), None]);

        let mut rig = with_always();
        let (first, _) = rig.link(BOB, local_role, local());
        rig.signal(BOB, session(1), Request);
        rig.signal(BOB, session(1), Offer(endpoint(&[PUBLIC])));
        rig.gathered(BOB, session(1), &[PUBLIC]);
        let (second, actions) = rig.link(BOB, punched_role, punched());
        let reasons = [first, second].map(|link| closed(&actions, link));
        assert_eq!(reasons, [None, Some(ByeReason::Duplicate)]);
    }
}
