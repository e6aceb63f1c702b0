//! Delivery through friends alone, with real key rotation.

use tortalk_sim::TraceRetention;
use tortalk_sim::slow_routes::{Courier, History};
use tortalk_sim::travels::{Tally, Travels};

fn assert_all_confirmed(travels: &Travels) {
    let mut tally = Tally::default();
    travels.run(1, &mut tally).unwrap_or_else(|violation| panic!("{violation}"));
    assert_eq!([tally.arrived, tally.confirmed], [travels.texts.len() as u64; 2], "{tally}");
}

/// Person 2 visits persons 0 and 1 on consecutive days, every five days.
fn visits(days: usize, is_travelling: impl Fn(usize) -> bool) -> Travels {
    let places = (0..days).map(|day| vec![0, 1, if is_travelling(day) { day % 5 } else { 9 }]);
    Travels { contacts: vec![(0, 1), (0, 2), (1, 2)], places: places.collect(), texts: Vec::new() }
}

/// Each day one pair of neighbours in the chain meets, from one end to the other and back.
fn chain(carriers: usize, days: usize) -> Travels {
    let last = carriers + 1;
    let meetings = (0..carriers).chain((1..=carriers).rev()).cycle().take(days);
    let places = meetings
        .map(|left| (0..=last).map(|person| person - usize::from(person == left + 1)).collect());
    Travels {
        contacts: (0..last).map(|a| (a, a + 1)).chain([(0, last)]).collect(),
        places: places.collect(),
        texts: Vec::new(),
    }
}

#[test]
fn a_visiting_friend_carries_for_90_days() {
    let texts = (0..90).step_by(5).map(|day| (day, day % 2, 1 - day % 2)).collect();
    assert_all_confirmed(&Travels { texts, ..visits(97, |_| true) });
}

#[test]
fn carrying_resumes_after_60_silent_days() {
    assert_all_confirmed(&Travels {
        texts: vec![(0, 0, 1), (69, 0, 1), (69, 1, 0)],
        ..visits(87, |day| !(10..70).contains(&day))
    });
}

// req: CAR-38
#[test]
fn a_friend_who_arrives_after_other_contacts_gets_a_copy() {
    for others in [3, 12] {
        let mut travels = visits(11, |_| true);
        travels.contacts.extend((3..3 + others).map(|other| (0, other)));
        travels.places.iter_mut().for_each(|places| places.resize(3 + others, 0));
        assert_all_confirmed(&Travels { texts: vec![(4, 0, 1); 10], ..travels });
    }
}

// req: GSP-53
#[test]
fn texts_and_receipts_cross_up_to_five_carriers() {
    for carriers in 3..=5 {
        assert_all_confirmed(&Travels {
            texts: vec![(0, 0, carriers + 1); 20],
            ..chain(carriers, 2 * carriers + 1)
        });
    }
}

// req: CAR-39
#[test]
#[ignore = "slow: a long simulation"]
fn keys_cross_a_chain_for_90_days() {
    assert_all_confirmed(&Travels { texts: vec![(42, 0, 4), (84, 0, 4)], ..chain(3, 91) });
}

// req: WRP-27
#[test]
fn texts_reach_a_restored_profile_by_stick_alone() {
    // Person 1 loses four days, and the sealing keys of those days.
    let plan = History { seed: 4, courier: Courier::Stick, has_rollback: true }.plan(false);
    let outcome = tortalk_sim::run(&plan, TraceRetention::Last);
    assert!(outcome.violation.is_none(), "{:?}", outcome.violation);
    let missing = outcome.messages.iter().filter(|text| text.arrived.is_none() && !text.was_lost);
    assert_eq!((outcome.messages.len(), missing.count()), (15, 0), "{:?}", outcome.messages);
}
