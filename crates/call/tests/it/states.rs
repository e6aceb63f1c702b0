//! Ringing, answering and ending.

use tortalk_api::protocol::CallOutcome::{
    Answered, Busy, Cancelled, Crossed, Declined, Elsewhere, Lost, Missed, NoAnswer, NotReached,
    Unavailable,
};
use tortalk_api::protocol::CallState::{Ended, Incoming, Reconnecting, Ringing, Talking};
use tortalk_api::protocol::{CallResult, ErrorKind, Request};
use tortalk_call::packet::Packet;
use tortalk_call::{Order, Reach, outcome};
use tortalk_model::MonoMillis;

use crate::world::{ADA, BEN, CLEO, CLIENT, PHONE, World};

const SIGNAL_BYTES: usize = 27;
const SOUND_BYTES: usize = 87;
const JOIN_BYTES: usize = 1185;

type Ending<'a> = &'a dyn Fn(&mut World);

// req: CAL-07
#[test]
fn no_sound_leaves_before_the_answer() {
    let mut world = World::linked();
    (world.devices[ADA].voice, world.devices[BEN].voice) = (Some(0xee), Some(0xee));
    world.ring(ADA, &[BEN]);
    world.run(5_000);
    assert_eq!([world.state(ADA), world.state(BEN)], [Some(Ringing), Some(Incoming)]);
    let mut sent = world.devices.iter().flat_map(|device| &device.sent);
    assert!(sent.all(|(.., len)| [SIGNAL_BYTES, JOIN_BYTES].contains(len)));

    (world.devices[ADA].voice, world.devices[BEN].voice) = (Some(0xaa), Some(0xbb));
    world.act(BEN, |call| Request::Answer { call });
    world.run(1_100);
    for (device, voice) in [(ADA, 0xbb), (BEN, 0xaa)] {
        let heard = &world.devices[device].heard;
        assert!(heard.len() >= 50 && heard.iter().all(|byte| *byte == voice), "{heard:?}");
    }
}

// req: CAL-07, CAL-08
#[test]
fn size_and_rate_do_not_show_muting_or_a_lost_microphone() {
    let mut world = World::linked();
    world.talk();
    let mut second = |change: &dyn Fn(&mut World)| {
        change(&mut world);
        world.run(1_200);
        (world.devices[ADA].sent, world.devices[BEN].heard) = Default::default();
        world.run(1_000);
        assert_eq!(
            Vec::from_iter(world.devices[ADA].sent.iter().map(|one| one.2)),
            [SOUND_BYTES; 50]
        );
        let mut heard = world.devices[BEN].heard.clone();
        heard.dedup();
        (heard, world.shown(BEN).unwrap().their_flags)
    };
    let mute = |yes| move |world: &mut World| world.act(ADA, |call| Request::Mute { call, yes });
    assert_eq!(second(&mute(true)), (vec![0], Packet::MUTED));
    assert_eq!(second(&mute(false)), (vec![0xaa], 0));
    assert_eq!(second(&|world| world.devices[ADA].voice = None), (vec![], Packet::NO_MICROPHONE));
    assert_eq!(second(&|world| world.devices[ADA].voice = Some(0xab)), (vec![0xab], 0));
}

// req: CAL-09
#[test]
fn an_old_or_cancelled_offer_never_rings() {
    for delay in [0, 1_000, 5_000] {
        let mut world = World::linked();
        let offer = world.place(ADA, &[BEN]);
        world.act(ADA, |call| Request::HangUp { call });
        world.run(delay);
        world.deliver(&offer, BEN);
        world.run(10_100);
        assert_eq!((world.outcomes(ADA), world.outcomes(BEN)), (vec![Cancelled], vec![Missed]));
        assert_eq!(world.state(BEN), None);
    }
}

#[test]
fn stale_offers_do_not_displace_the_live_one() {
    let mut world = World::linked();
    let stale = [ADA, CLEO, ADA, CLEO, ADA].map(|from| {
        let offer = world.place(from, &[BEN]);
        world.act(from, |call| Request::HangUp { call });
        offer
    });
    world.run(3_000);
    let live = world.place(ADA, &[BEN]);
    stale[..4].iter().chain([&live, &stale[4]]).for_each(|offer| world.deliver(offer, BEN));
    world.run(500);
    assert_eq!(world.shown(BEN).map(|it| (it.message, it.state)), Some((live.0, Incoming)));
}

#[test]
fn a_caller_stops_waiting_for_a_device_that_has_vanished() {
    for (uses_tor, limit) in [(false, 15_000), (true, 30_000)] {
        let mut world = World::linked();
        let (offer, mut reach) = (world.ring(ADA, &[BEN]), world.reach(&[BEN], None));
        reach.uses_tor = uses_tor;
        world.order(ADA, Order::Reach(offer.0, reach));
        world.link_delay = None;
        world.run(limit - 1_000);
        assert_eq!(world.outcomes(ADA), []);
        world.run(2_000);
        assert_eq!(world.outcomes(ADA), [NoAnswer]);
    }
}

// req: CAL-11
#[test]
fn each_ending_gives_both_sides_its_outcome() {
    let hang_up =
        |device| move |world: &mut World| world.act(device, |call| Request::HangUp { call });
    let exit = |device: usize| {
        move |world: &mut World| {
            world.devices[device].board.remove_client(CLIENT, MonoMillis(world.now))
        }
    };
    let cases: [(Ending<'_>, _, _); 6] = [
        (&hang_up(ADA), Cancelled, Missed),
        (&hang_up(BEN), Declined, Declined),
        (&exit(ADA), Cancelled, Missed),
        (&exit(BEN), NoAnswer, Missed),
        (&|world| world.run(60_000), NoAnswer, Missed),
        (
            &|world| {
                world.link_delay = None;
                hang_up(BEN)(world);
                world.run(1_500);
                world.link_delay = Some(10);
            },
            Declined,
            Declined,
        ),
    ];
    for (end, caller, callee) in cases {
        let mut world = World::linked();
        world.ring(ADA, &[BEN]);
        end(&mut world);
        world.run(600);
        assert_eq!((world.outcomes(ADA), world.outcomes(BEN)), (vec![caller], vec![callee]));
        assert!(world.devices.iter().all(|device| device.board.deadline().is_none()));
    }
}

#[test]
fn a_device_that_cannot_ring_says_so_at_once() {
    let mut world = World::linked();
    world.devices[BEN].board.remove_client(CLIENT, MonoMillis(0));
    world.ring(ADA, &[BEN]);
    assert_eq!((world.outcomes(ADA), world.outcomes(BEN)), (vec![Unavailable], vec![Missed]));

    let mut world = World::linked();
    world.talk();
    world.ring(CLEO, &[BEN]);
    assert_eq!((world.outcomes(CLEO), world.outcomes(BEN)), (vec![Busy], vec![Missed]));
    assert_eq!(world.state(BEN), Some(Talking));
}

#[test]
fn silence_ends_every_state() {
    let mut world = World::linked();
    world.place(ADA, &[BEN]);
    world.run(60_100);
    assert_eq!(world.outcomes(ADA), [NotReached]);

    let mut world = World::linked();
    world.talk();
    world.run(7_000);
    world.link_delay = None;
    world.run(2_200);
    assert_eq!([world.state(ADA), world.state(BEN)], [Some(Reconnecting); 2]);
    world.run(28_000);
    for device in [ADA, BEN] {
        assert_eq!(world.shown(device).unwrap().result, Some(CallResult::new(Lost, 7)));
    }
}

// req: CAL-10
#[test]
fn of_two_devices_that_answer_only_the_first_talks() {
    let mut world = World::linked();
    for (device, voice) in [(ADA, 0xaa), (BEN, 0xbb), (PHONE, 0xcc)] {
        world.devices[device].voice = Some(voice);
    }
    world.ring(ADA, &[BEN, PHONE]);
    world.act(PHONE, |call| Request::Answer { call });
    world.act(BEN, |call| Request::Answer { call });
    world.run(1_000);
    assert_eq!([world.state(ADA), world.state(PHONE)], [Some(Talking); 2]);
    assert_eq!((world.outcomes(BEN), &world.devices[BEN].heard), (vec![Elsewhere], &vec![]));
    assert!(world.devices[ADA].heard.iter().all(|byte| *byte == 0xcc));
    assert!(world.devices[PHONE].heard.contains(&0xaa));
}

// req: CAL-12
#[test]
fn crossing_calls_become_one_without_ringing() {
    for (first, second) in [(ADA, BEN), (BEN, ADA)] {
        for delay in [0, 10, 30, 1_000] {
            let mut world = World::linked();
            let (one, other) = (world.place(first, &[second]), world.place(second, &[first]));
            let numbers = [ADA, BEN].map(|device| world.shown(device).unwrap().number);
            world.deliver(&one, second);
            world.run(delay);
            world.deliver(&other, first);
            world.run(12_000);
            for (device, number) in [ADA, BEN].into_iter().zip(numbers) {
                let shown = world.devices[device].statuses.iter().filter(|it| it.is_shown);
                assert!(
                    shown
                        .clone()
                        .all(|it| it.number == number && ![Incoming, Ended].contains(&it.state))
                );
                assert_eq!(
                    (world.state(device), world.outcomes(device)),
                    (Some(Talking), vec![Crossed])
                );
            }
        }
    }
}

#[test]
fn a_call_that_is_placed_as_another_begins_to_ring_ends_the_ringing() {
    for (caller, state, outcome) in [(ADA, Talking, Crossed), (CLEO, Ringing, Missed)] {
        let mut world = World::linked();
        world.ring(caller, &[BEN]);
        let ringing = world.shown(BEN).unwrap().number;
        let placed = world.ring(BEN, &[ADA]);
        let statuses = &world.devices[BEN].statuses;
        assert!(
            statuses.iter().any(|it| (it.number, it.state, it.is_shown) == (ringing, Ended, true))
        );
        let shown = world.shown(BEN).unwrap();
        assert_eq!((shown.number, shown.state), (placed.0.as_bytes()[0].into(), state));
        assert_eq!(world.outcomes(BEN), [outcome]);
    }
}

// req: CAL-12
#[test]
fn a_device_that_has_lost_its_call_can_call_again() {
    let mut world = World::linked();
    world.talk();
    world.devices[ADA] = World::linked().devices.remove(ADA);
    world.ring(ADA, &[BEN]);
    world.run(2_000);
    assert_eq!((world.state(BEN), world.outcomes(BEN)), (Some(Incoming), vec![Lost]));
}

// req: CAL-13
#[test]
fn a_device_that_stops_being_valid_is_hung_up_on() {
    let mut world = World::linked();
    let offer = world.talk();
    world.order(BEN, Order::Reach(offer.0, Reach::default()));
    world.devices[BEN].heard.clear();
    world.run(200);
    assert_eq!((world.outcomes(ADA), world.outcomes(BEN)), (vec![Answered], vec![Answered]));
    assert!(world.devices[BEN].heard.is_empty());
}

#[test]
fn only_the_client_that_has_the_call_gets_its_sound() {
    let mut world = World::linked();
    world.talk();
    let (call, now) = (world.shown(ADA).unwrap().number, MonoMillis(world.now));
    let mut error = |client, request| {
        let board = &mut world.devices[ADA].board;
        board.request(client, &request, (), now);
        board.poll(now).responses.pop().and_then(|(_, result)| result.err()).map(|error| error.kind)
    };
    let sound = |data: &str| Request::SendAudio { call, data: data.into() };
    assert_eq!(error(2, Request::ReceiveAudio { call }), Some(ErrorKind::NoSuchCall));
    assert_eq!(error(2, sound(&"A".repeat(80))), Some(ErrorKind::NoSuchCall));
    assert_eq!(error(2, Request::Answer { call }), Some(ErrorKind::InCall));
    assert_eq!(error(2, Request::Mute { call, yes: true }), None);
    for bad in [String::new(), "no base64".into(), "A".repeat(76), "A".repeat(80 * 17)] {
        assert_eq!(error(CLIENT, sound(&bad)), Some(ErrorKind::BadRequest));
    }
}

#[test]
fn the_greatest_revision_is_the_truest_outcome() {
    let rising =
        [(Missed, 0), (Elsewhere, 0), (Declined, 0), (Answered, 0), (Answered, 90), (Lost, 1)];
    let rising = rising.map(|(outcome, seconds)| CallResult::new(outcome, seconds));
    let revisions = rising.map(outcome::to_revision);
    assert!(revisions.is_sorted());
    assert_eq!((revisions[4], revisions.map(outcome::from_revision)), (11 << 32 | 90, rising));
}
