use tortalk_model::UnixMillis;

use super::*;

const DAY: u64 = 86_400;

fn names(all: &str) -> Vec<String> {
    all.split(' ').map(str::to_owned).collect()
}

fn at(seconds: u64) -> Now {
    Now { wall: UnixMillis(seconds * 1_000), mono: MonoMillis(seconds * 1_000) }
}

fn issue(schedule: &mut Schedule, names: Vec<String>, now: u64) {
    schedule.install(Issued { from: now, until: now + 90 * DAY, names }, Some(now.to_string()));
    schedule.succeeded(at(now));
}

/// Runs 200 days in which the CA refuses `b` on some. Returns each certificate's day and names, and
/// the number of refusals.
fn run(lapse: std::ops::Range<u64>) -> (Vec<(u64, String)>, u64) {
    let mut schedule = Schedule::new(&names("b a"), State::default());
    let (mut certificates, mut refusals) = (Vec::new(), 0);
    for now in (0..200 * DAY).step_by(600) {
        let Some(mut ordered) = schedule.due(at(now)) else { continue };
        if lapse.contains(&(now / DAY)) && ordered.len() == 2 {
            refusals += 1;
            let Some(others) = schedule.without(&ordered, &names("b"), at(now)) else {
                schedule.failed(&ordered, &String::new().into(), at(now));
                continue;
            };
            ordered = others;
        }
        certificates.push((now / DAY, ordered.join(" ")));
        issue(&mut schedule, ordered, now);
    }
    assert_eq!(schedule.is_failing(), lapse.end > 200);
    (certificates, refusals)
}

#[test]
fn a_lapsed_name_is_left_out_and_tried_daily() {
    let (certificates, refusals) = run(10..999);
    let expected = [(0, "a b"), (75, "a"), (135, "a"), (195, "a")];
    assert_eq!(certificates, expected.map(|(day, names)| (day, names.to_owned())));
    assert!((150..250).contains(&refusals), "{refusals}");
}

#[test]
fn a_name_that_recovers_is_kept_or_comes_back() {
    assert_eq!(run(10..70).0[1], (70, "a b".to_owned()));
    let (day, names) = run(10..100).0.remove(2);
    assert!((100..102).contains(&day) && names == "a b", "{day}: {names}");
}

#[test]
fn a_clock_that_is_ahead_orders_every_other_day() {
    let mut schedule = Schedule::new(&names("a"), State::default());
    let issued = || Issued { from: 0, until: 90 * DAY, names: names("a") };
    schedule.install(issued(), None);
    schedule.succeeded(at(80 * DAY));
    let stored = State::from_json(schedule.state.to_json().as_bytes()).unwrap();
    let mut restarted = Schedule::new(&names("a"), stored);
    restarted.install(issued(), None);
    assert_eq!([81, 82].map(|day| restarted.due(at(day * DAY)).is_some()), [false, true]);
}

#[test]
fn advice_replaces_the_own_schedule_but_never_outlasts_the_certificate() {
    let mut schedule = Schedule::new(&names("a"), State::default());
    issue(&mut schedule, names("a"), 0);
    for (advised, expected) in [(80, 80), (1, 1), (400, 86)] {
        let advice = schedule.outdated_advice(0).unwrap();
        (advice.window, advice.renew_at) = (Some((0, 500 * DAY)), Some(advised * DAY));
        schedule.weigh_advice(0);
        assert_eq!((0..99).find(|day| schedule.due(at(day * DAY)).is_some()), Some(expected));
    }
    assert!(schedule.outdated_advice(91 * DAY).is_none());
}
