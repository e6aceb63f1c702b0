//! Consent to direct links through NATs, and the attempts that a large transfer starts.

use std::collections::BTreeSet;

use tortalk_mesh::punch_io::{DirectFailure, DirectObstacle, DirectState};
use tortalk_mesh::{Command, CommandError, Consent, Input, PunchAction, PunchInput, Read as _};
use tortalk_model::InstanceId;
use tortalk_model::nat::SignalKind::{Answer, Offer, Ready, Request};
use tortalk_model::nat::{Endpoint, NatKind, Signal, SignalKind};
use tortalk_wire::ByeReason;

use crate::puppet::closed;
use crate::signalling::{BOB, PUBLIC, Signalling, endpoint, session};
use crate::succession::{friends, rotate_identity};

fn want_link(rig: &mut Signalling) {
    rig.drive(PunchInput::Wanted(BTreeSet::from([rig.identity(BOB)])));
}

// req: NAT-01
#[test]
fn a_request_waits_for_the_user() {
    let mut rig = Signalling::new();
    rig.signal(BOB, session(1), Request);
    rig.signal(BOB, session(1), Offer(endpoint(&[PUBLIC])));
    rig.assert_silent();
    assert_eq!(rig.state(BOB), DirectState::Asked);

    rig.connect(BOB).unwrap();
    assert_eq!(rig.take_signals(BOB), [Signal::new(session(1), Ready)]);
    assert_eq!(rig.take_actions(), []);
    rig.signal(BOB, session(1), Offer(endpoint(&[PUBLIC])));
    let (contact, offer) = (rig.identity(BOB), Some(endpoint(&[PUBLIC])));
    assert_eq!(rig.take_actions(), [PunchAction::Start { contact, session: session(1), offer }]);
}

fn withdrawal() -> SignalKind {
    Answer(Box::new(Endpoint::new([0; 32], [0; 32], NatKind::UNKNOWN, Vec::new())))
}

// req: NAT-29
#[test]
fn the_contact_is_told_of_a_withdrawn_request() {
    type Ending = fn(&mut Signalling);
    let endings: [(&str, Ending); 3] = [
        ("disconnect", |rig| drop(rig.disconnect(BOB))),
        ("never", |rig| drop(rig.set_consent(BOB, Consent::Never))),
        ("uplink", |rig| drop(rig.drive(PunchInput::NetworkChanged))),
    ];
    for (name, end) in endings {
        let mut rig = Signalling::new();
        rig.connect(BOB).unwrap();
        let session = rig.take_request(BOB);
        end(&mut rig);
        assert_eq!(rig.take_signals(BOB), [Signal::new(session, withdrawal())], "{name}");
    }
}

// req: NAT-02
#[test]
fn safety_stops_a_withdrawal_that_has_not_left() {
    let mut rig = Signalling::new();
    rig.connect(BOB).unwrap();
    rig.take_request(BOB);
    rig.net.relays[0].behaviour.unreachable = true;
    rig.net.break_connections(0);
    rig.disconnect(BOB);
    rig.drive(PunchInput::Allowed(false));
    rig.net.relays[0].behaviour.unreachable = false;
    rig.net.connect_again();
    rig.wait(5);
    assert_eq!(rig.take_signals(BOB), []);
}

// req: NAT-30
#[test]
fn a_withdrawn_request_is_no_longer_shown() {
    let mut rig = Signalling::new();
    rig.signal(BOB, session(1), Request);
    rig.signal(BOB, session(2), withdrawal());
    assert_eq!(rig.state(BOB), DirectState::Asked, "another session");
    rig.signal(BOB, session(1), withdrawal());
    assert_eq!(rig.state(BOB), DirectState::Idle);
    rig.assert_silent();
}

// req: NAT-01
#[test]
fn a_single_consent_covers_one_attempt() {
    let mut rig = Signalling::new();
    rig.probe();
    rig.signal(BOB, session(2), Request);
    assert_eq!(rig.take_actions(), [PunchAction::Stop(rig.identity(BOB))]);
    rig.assert_silent();
    assert_eq!(rig.state(BOB), DirectState::Asked);
}

// req: NAT-01
#[test]
fn further_requests_do_not_prolong_a_single_consent() {
    let mut rig = Signalling::new();
    rig.signal(BOB, session(1), Request);
    rig.connect(BOB).unwrap();
    rig.wait(9 * 60);
    rig.signal(BOB, session(2), Request);
    assert_eq!(rig.take_signals(BOB).last(), Some(&Signal::new(session(2), Ready)));
    rig.wait(60);
    rig.signal(BOB, session(2), Offer(endpoint(&[PUBLIC])));
    rig.assert_silent();
    assert_eq!(rig.state(BOB), DirectState::Failed(DirectFailure::NoAnswer));
}

// req: NAT-01, NAT-24
#[test]
fn no_address_is_sent_after_the_consent_has_ended() {
    type Ending = fn(&mut Signalling);
    let endings: [(&str, Ending); 8] = [
        ("disconnect", |rig| drop(rig.disconnect(BOB))),
        ("never", |rig| drop(rig.set_consent(BOB, Consent::Never))),
        ("ask", |rig| drop(rig.set_consent(BOB, Consent::Ask))),
        ("safety", |rig| drop(rig.drive(PunchInput::Allowed(false)))),
        ("network", |rig| drop(rig.feed(Input::Renamed(InstanceId::from_bytes([9; 16]))))),
        ("uplink", |rig| drop(rig.drive(PunchInput::NetworkChanged))),
        ("block", |rig| {
            rig.command(Command::SetBlocked { identity: rig.identity(BOB), blocked: true })
                .unwrap();
        }),
        ("remove", |rig| {
            rig.command(Command::RemoveContact { identity: rig.identity(BOB) }).unwrap();
        }),
    ];
    for (name, end) in endings {
        let mut rig = Signalling::new();
        rig.set_consent(BOB, Consent::Always);
        rig.connect(BOB).unwrap();
        let session = rig.take_request(BOB);
        rig.signal(BOB, session, Ready);
        rig.take_actions();

        // The offer is queued while the relay is unreachable.
        rig.net.relays[0].behaviour.unreachable = true;
        rig.net.break_connections(0);
        rig.gathered(BOB, session, &[PUBLIC]);
        end(&mut rig);
        rig.net.relays[0].behaviour.unreachable = false;
        rig.net.connect_again();
        rig.wait(5);
        assert_eq!(rig.take_actions(), [PunchAction::Stop(rig.identity(BOB))], "{name}");
        assert_eq!(rig.take_signals(BOB), [], "{name}");
    }
}

// req: NAT-01
#[test]
fn a_restart_keeps_the_setting_and_ends_the_attempt() {
    let mut rig = Signalling::new();
    rig.set_consent(BOB, Consent::Always);
    let old = rig.offer();
    rig.net.restart(0);
    rig.drive(PunchInput::Allowed(true));
    rig.signal(BOB, old, Answer(endpoint(&[PUBLIC])));
    rig.assert_silent();
    rig.signal(BOB, session(1), Request);
    assert_eq!(rig.take_signals(BOB), [Signal::new(session(1), Ready)]);
}

// req: NAT-01
#[test]
fn after_a_disconnect_even_always_asks() {
    let mut rig = Signalling::new();
    rig.set_consent(BOB, Consent::Always);
    let link = rig.punch();
    assert_eq!(closed(&rig.disconnect(BOB), link), Some(ByeReason::Policy));
    rig.feed(Input::LinkDown { link });
    rig.signal(BOB, session(1), Request);
    rig.assert_silent();
    assert_eq!(rig.state(BOB), DirectState::Asked);
}

// req: NAT-02
#[test]
fn with_safety_on_no_signal_is_sent_or_obeyed() {
    let mut rig = Signalling::new();
    rig.set_consent(BOB, Consent::Always);
    rig.drive(PunchInput::Allowed(false));
    assert_eq!(rig.connect(BOB), Err(CommandError::Direct(DirectObstacle::Disabled)));
    rig.signal(BOB, session(1), Request);
    rig.signal(BOB, session(1), Offer(endpoint(&[PUBLIC])));
    want_link(&mut rig);
    rig.wait(10);
    rig.assert_silent();
    // The request has not been kept for later.
    rig.drive(PunchInput::Allowed(true));
    rig.assert_silent();
    assert_eq!(rig.state(BOB), DirectState::Idle);
}

// req: NAT-03
#[test]
fn a_refusal_looks_like_absence() {
    let mut rig = Signalling::new();
    rig.take_mail(BOB);
    rig.signal(BOB, session(1), Request);
    rig.disconnect(BOB);
    assert_eq!(rig.state(BOB), DirectState::Idle);
    rig.set_consent(BOB, Consent::Never);
    rig.signal(BOB, session(2), Request);
    assert_eq!(rig.state(BOB), DirectState::Unavailable(DirectObstacle::Never));
    // Safety refuses in spite of a standing consent.
    rig.drive(PunchInput::Allowed(false));
    rig.set_consent(BOB, Consent::Always);
    rig.wait(120);
    rig.signal(BOB, session(3), Request);
    rig.wait(120);
    assert_eq!(rig.take_mail(BOB).len(), 0);
}

// req: NAT-18
#[test]
fn safety_and_never_close_a_punched_link() {
    let mut rig = Signalling::new();
    let link = rig.punch();
    assert_eq!(closed(&rig.set_consent(BOB, Consent::Ask), link), None);
    assert_eq!(closed(&rig.set_consent(BOB, Consent::Never), link), Some(ByeReason::Policy));

    let mut rig = Signalling::new();
    let link = rig.punch();
    assert_eq!(closed(&rig.drive(PunchInput::Allowed(false)), link), Some(ByeReason::Policy));
}

// req: NAT-19
#[test]
fn a_successor_inherits_never_but_not_always() {
    for (before, after) in [(Consent::Always, Consent::Ask), (Consent::Never, Consent::Never)] {
        let mut world = friends();
        let set = Command::SetConsent { contact: world.identity(0), consent: before };
        world.command(1, set).unwrap();
        rotate_identity(&mut world, 0, 1);
        world.connect(0, 1);
        world.run();
        let successor = world.identity(0);
        assert!(world.people[1].mesh.contact(&successor).is_some());
        assert_eq!(world.people[1].mesh.direct_status(&successor).consent, after);
        world.restart(1);
        assert_eq!(world.people[1].mesh.direct_status(&successor).consent, after);
        assert!(world.people[1].store.consents().unwrap().iter().all(|one| one.1 == after));
    }
}

#[test]
fn never_for_a_new_identity_survives_the_proof_of_its_succession() {
    let mut world = friends();
    rotate_identity(&mut world, 0, 1);
    let (identity, name, text) = (world.identity(0), "new".to_owned(), String::new());
    world.command(1, Command::AddContact { identity, name, invite: None, text }).unwrap();
    world.command(1, Command::SetConsent { contact: identity, consent: Consent::Never }).unwrap();
    world.connect(0, 1);
    world.run();
    assert!(world.people[1].mesh.contact(&identity).unwrap().recovery.before.is_some());
    assert_eq!(world.people[1].mesh.direct_status(&identity).consent, Consent::Never);
}

#[test]
fn with_always_a_transfer_starts_attempts_with_a_backoff() {
    let mut rig = Signalling::new();
    rig.set_consent(BOB, Consent::Always);
    want_link(&mut rig);
    for delay in [2, 60, 120, 240] {
        rig.wait(delay - 1);
        assert_eq!(rig.take_signals(BOB), [], "before {delay} s");
        rig.wait(1);
        let session = rig.take_request(BOB);
        rig.signal(BOB, session, Ready);
        rig.drive(PunchInput::Failed { contact: rig.identity(BOB), session });
        assert_eq!(rig.state(BOB), DirectState::Failed(DirectFailure::NoPath));
    }
    rig.drive(PunchInput::Wanted(BTreeSet::new()));
    rig.wait(3600);
    assert_eq!(rig.take_signals(BOB), []);
}

#[test]
fn a_transfer_replaces_a_link_that_breaks() {
    let mut rig = Signalling::new();
    rig.set_consent(BOB, Consent::Always);
    let link = rig.punch();
    want_link(&mut rig);
    rig.wait(5);
    rig.assert_silent();
    rig.feed(Input::LinkDown { link });
    rig.wait(2);
    rig.take_request(BOB);
    assert_eq!(rig.state(BOB), DirectState::Waiting);
}

// req: NAT-01
#[test]
fn with_ask_a_transfer_only_suggests_a_link() {
    let mut rig = Signalling::new();
    want_link(&mut rig);
    rig.wait(2);
    assert_eq!(rig.state(BOB), DirectState::Suggested);
    rig.drive(PunchInput::Wanted(BTreeSet::new()));
    assert_eq!(rig.state(BOB), DirectState::Idle);

    want_link(&mut rig);
    rig.wait(2);
    rig.disconnect(BOB);
    rig.wait(600);
    assert_eq!(rig.state(BOB), DirectState::Idle, "a declined suggestion is not repeated");
    rig.assert_silent();
}

#[test]
fn a_failure_suppresses_the_suggestion_only_for_its_own_transfer() {
    let mut rig = Signalling::new();
    want_link(&mut rig);
    rig.offer();
    rig.wait(300);
    assert_eq!(rig.state(BOB), DirectState::Failed(DirectFailure::NoAnswer));
    rig.drive(PunchInput::Wanted(BTreeSet::new()));
    want_link(&mut rig);
    rig.wait(2);
    assert_eq!(rig.state(BOB), DirectState::Suggested);
}

#[test]
fn an_attempt_ends_with_its_transfer_unless_the_user_has_started_it() {
    for (is_commanded, state) in [(false, DirectState::Idle), (true, DirectState::Waiting)] {
        let mut rig = Signalling::new();
        rig.set_consent(BOB, Consent::Always);
        want_link(&mut rig);
        rig.wait(2);
        if is_commanded {
            rig.connect(BOB).unwrap();
        }
        let session = rig.take_request(BOB);
        rig.drive(PunchInput::Wanted(BTreeSet::new()));
        assert_eq!(rig.state(BOB), state);
        rig.signal(BOB, session, Ready);
        assert_eq!(rig.take_actions().len(), usize::from(is_commanded));
    }
}
