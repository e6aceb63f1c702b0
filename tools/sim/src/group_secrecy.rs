//! Groups with a timer, watched by an adversary who records what relays get and seizes members.

use crate::groups::{Act, History, Network};
use crate::plan::CrashPoint;
use crate::rng::SimRng;
use crate::time::{DAY, HOUR, MINUTE, SECOND};

/// A node erases a key that is due within this running time.
const SETTLE: Step = (0, Act::Wait(10 * MINUTE), 0);
/// It outlasts every history, so that each text must arrive in the end.
const LONG_TIMER_S: u32 = 28 * 24 * 3600;
const SHORT_TIMER_S: u32 = 3600;

type Step = (usize, Act, usize);

/// Samples two to four rounds in which members write, while one is off or offline for up to five
/// days. Members are seized after each round, and four days after the last.
pub fn history(seed: u64) -> History {
    let mut dice = SimRng::branch(seed, 85);
    let (people, is_long) = (2 + dice.index(2), seed.is_multiple_of(2));
    let mut history = History { seed, ..History::star(Network::Relays, people, people) };
    let timer = Act::Timer(if is_long { LONG_TIMER_S } else { SHORT_TIMER_S });
    let (steps, mut texts) = (&mut history.steps, 0);
    steps.extend([(0, Act::Record, 0), (0, timer, 0), SETTLE]);
    for _ in 0..dice.between(2..=4) {
        let absent = dice.index(people);
        let gone_ms = *dice.pick(&[MINUTE, MINUTE, 13 * HOUR, 62 * HOUR, 5 * DAY]);
        let is_off = dice.chance(500);
        let departure = if is_off { Act::Crash(CrashPoint::Idle, gone_ms) } else { Act::Unplug };
        let before_ms = dice.below(gone_ms - 30 * SECOND);
        steps.extend([(absent, departure, 0), (0, Act::Wait(before_ms), 0)]);
        for author in (0..people).filter(|one| !is_off || *one != absent) {
            steps.push((author, Act::Write, 0));
            steps.extend(dice.chance(300).then_some((author, Act::Edit, author)));
            texts += 1;
        }
        steps.extend([(0, Act::Wait(gone_ms - before_ms), 0), (absent, Act::Move, 10 + absent)]);
        steps.push(SETTLE);
        for author in (0..people).filter(|_| !is_long) {
            steps.extend((0..people).map(|reader| (reader, Act::Read, author)));
        }
        steps.push((dice.index(people), Act::Seize, 0));
    }
    steps.push((0, Act::Wait(4 * DAY), 0));
    steps.extend((0..people).map(|member| (member, Act::Seize, 0)));
    steps.extend((0..people).filter(|_| is_long).map(|one| (one, Act::Counts(people, texts), 0)));
    history
}
