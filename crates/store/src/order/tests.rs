use core::convert::Infallible;
use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use super::*;

const MINUTE: i64 = 60_000;
const DAY: i64 = 1_440 * MINUTE;
const YEAR: i64 = 365 * DAY;
/// Start time of the tests, by a correct clock.
const BEGIN: i64 = 1_790_000_000_000;

/// A conversation as seen by one of its two users.
#[derive(Default)]
struct View {
    messages: Vec<OrderedMessage>,
    receipts: BTreeMap<i64, ReceiptTimes>,
}

impl View {
    fn write(&mut self, row: i64, at: UnixMillis) {
        self.messages.push(OrderedMessage { row, by: Author::Us(at) });
    }

    fn receive(&mut self, row: i64, theirs: IncomingOrder) {
        let place = |said: &[OrderedMessage], is_whole| {
            let receipt_for = |row| Ok::<_, Infallible>(self.receipts.get(&row).copied());
            let Ok(at) = insertion_index(
                &theirs,
                ConversationTail { messages: said, is_whole },
                receipt_for,
            );
            at
        };
        let at = place(&self.messages, true).expect("there is nothing else to know");
        // Any tail of the conversation gives the same position, or reports that it is insufficient.
        for above in 0..=self.messages.len() {
            let from_end = place(&self.messages[above..], false);
            assert!(from_end.is_none_or(|place| place > 0 && above + place == at), "{above}");
        }
        self.messages.insert(at, OrderedMessage { row, by: Author::Them(theirs) });
    }

    fn rows(&self) -> Vec<i64> {
        self.messages.iter().map(|one| one.row).collect()
    }
}

fn at(ms: i64) -> UnixMillis {
    UnixMillis((BEGIN + ms).cast_unsigned())
}

fn theirs(counter: u64, sent_at: i64, received_at: i64) -> IncomingOrder {
    let chain_id = ChainId::from_bytes([1; 8]);
    IncomingOrder { chain_id, counter, sent_at: at(sent_at), received_at: at(received_at) }
}

/// Returns a receipt from a clock that is off by `offset`, with one second of latency each way.
fn receipt(written: i64, offset: i64) -> ReceiptTimes {
    ReceiptTimes { made_at: at(written + 1_000 + offset), received_at: at(written + 2_000) }
}

// req: DLV-26
#[test]
fn late_message_is_placed_by_its_counter() {
    let mut view = View::default();
    view.receive(1, theirs(1, 0, 0));
    view.receive(3, theirs(3, 3, 3));
    view.receive(4, theirs(4, 4, 4));
    // Regardless of its timestamp.
    for (row, counter, sent_at) in [(2, 2, YEAR), (5, 5, -YEAR)] {
        view.receive(row, theirs(counter, sent_at, 9));
    }
    assert_eq!(view.rows(), [1, 2, 3, 4, 5]);
}

// req: DLV-27
#[test]
fn reply_follows_its_cause_regardless_of_clocks() {
    for offset in [-YEAR, -3 * MINUTE, 0, 3 * MINUTE, YEAR] {
        let mut view = View::default();
        for (row, written) in [(1, 0), (2, DAY), (3, 2 * DAY)] {
            view.write(row, at(written));
            view.receipts.insert(row, receipt(written, offset));
        }
        // Written an hour after the second message arrived, and a week in transit.
        view.receive(9, theirs(1, DAY + 60 * MINUTE + offset, 8 * DAY));
        assert_eq!(view.rows(), [1, 2, 9, 3], "{offset}");
    }
}

// req: DLV-27
#[test]
fn reply_follows_its_cause_after_a_clock_jump() {
    let mut view = View::default();
    view.write(1, at(YEAR));
    view.receipts.insert(1, receipt(0, 0));
    view.receive(2, theirs(1, MINUTE, MINUTE + 1_000));
    assert_eq!(view.rows(), [1, 2]);
}

// req: DLV-28
#[test]
fn crossing_messages_are_ordered_by_time_of_writing() {
    for offset in [-YEAR, -120 * MINUTE, 0, 120 * MINUTE, YEAR] {
        let mut view = View::default();
        view.write(1, at(0));
        view.receipts.insert(1, receipt(0, offset));
        // The two are disconnected for a day and each write hourly.
        (1..=4).for_each(|hour| view.write(10 * hour, at(hour * 60 * MINUTE)));
        for hour in 1..=4_u8 {
            let sent_at = (i64::from(hour) * 60 + 30) * MINUTE + offset;
            view.receive(i64::from(hour) * 10 + 5, theirs(hour.into(), sent_at, DAY));
        }
        assert_eq!(view.rows(), [1, 10, 15, 20, 25, 30, 35, 40, 45], "{offset}");
    }
}

// req: DLV-28
#[test]
fn one_wrong_time_of_ours_moves_nothing_far() {
    for wrong in [-YEAR, 60 * DAY] {
        let mut view = View::default();
        for (row, written) in [(1, 0), (2, DAY), (3, 2 * DAY + wrong), (4, 3 * DAY), (5, 4 * DAY)] {
            view.write(row, at(written));
        }
        view.receive(9, theirs(1, DAY + 60 * MINUTE, 5 * DAY));
        let rows = view.rows();
        let place = rows.iter().position(|row| *row == 9);
        assert!(matches!(place, Some(2 | 3)), "{wrong}: {rows:?}");
    }
}

// req: DLV-28
#[test]
fn implausible_clock_falls_back_to_arrival_order() {
    let mut view = View::default();
    view.write(1, at(0));
    view.write(2, at(MINUTE));
    // Their clock is a year behind, and no receipt has revealed the offset.
    view.receive(3, theirs(1, -YEAR, 2 * MINUTE));
    view.write(4, at(3 * MINUTE));
    view.receive(5, theirs(2, -YEAR + 2 * MINUTE, 4 * MINUTE));
    assert_eq!(view.rows(), [1, 2, 3, 4, 5]);
}

/// A message in a scenario: its author, time of writing and transit time.
type Letter = (bool, i64, i64);

/// Replays a scenario's writes and deliveries in order, as seen by one of the two users. `offsets`
/// are their clock errors.
fn replay(letters: &[Letter], me: bool, offsets: [i64; 2]) -> View {
    let clock = |who: bool| offsets[usize::from(who)];
    let mut happens = Vec::new();
    let mut written = 0;
    for (row, (who, pause, delay)) in (1..).zip(letters) {
        written += pause + 1;
        if *who == me {
            happens.push((written, row, 0, written));
            // The receipt takes as long as the message did.
            happens.push((written + 2 * delay, row, 1, written + delay));
        } else {
            happens.push((written + delay, row, 2, written));
        }
    }
    happens.sort_unstable();
    let mut view = View::default();
    for (now, row, what, then) in happens {
        let here = at(now + clock(me));
        let there = at(then + clock(!me));
        match what {
            0 => view.write(row, here),
            1 => {
                view.receipts.insert(row, ReceiptTimes { made_at: there, received_at: here });
            }
            _ => {
                let counter = row.cast_unsigned();
                let chain_id = ChainId::from_bytes([2; 8]);
                view.receive(
                    row,
                    IncomingOrder { chain_id, counter, sent_at: there, received_at: here },
                );
            }
        }
    }
    view
}

fn letters() -> impl Strategy<Value = Vec<Letter>> {
    let delay = prop_oneof![0..1_000_i64, 0..30 * DAY];
    prop::collection::vec((any::<bool>(), 0..6 * 60 * MINUTE, delay), 1..40)
}

/// Runs a property test with a deterministic RNG.
fn check<S: Strategy>(strategy: &S, test: impl Fn(S::Value) -> Result<(), TestCaseError>) {
    let config = Config { cases: 500, failure_persistence: None, ..Config::default() };
    let rng = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    TestRunner::new_with_rng(config, rng).run(strategy, test).unwrap_or_else(|e| panic!("{e}"));
}

// req: DLV-28
#[test]
fn with_right_clocks_both_read_in_the_order_of_writing_after_any_delay() {
    check(&letters(), |letters| {
        let order: Vec<i64> = (1..).take(letters.len()).collect();
        for me in [false, true] {
            prop_assert_eq!(&replay(&letters, me, [0, 0]).rows(), &order);
        }
        Ok(())
    });
}

// req: DLV-25, DLV-26, DLV-27
#[test]
fn order_is_causal_with_any_clocks() {
    let clock = || prop::sample::select(vec![-YEAR, -DAY, -3 * MINUTE, 0, 60 * MINUTE, 60 * DAY]);
    check(&(letters(), clock(), clock()), |(letters, one, other)| {
        let mut when = 0;
        let mut times = Vec::new();
        for (who, pause, delay) in &letters {
            when += pause + 1;
            times.push((*who, when, when + delay));
        }
        for me in [false, true] {
            let view = replay(&letters, me, [one, other]);
            let rows = view.rows();
            let place = |row: usize| rows.iter().position(|at| *at == row as i64 + 1);
            for (above, (who, _, came)) in times.iter().enumerate() {
                for (below, (writer, written, _)) in times.iter().enumerate().skip(above) {
                    // An author knows their own messages and those received before writing.
                    let knows = if who == writer { below > above } else { came < written };
                    // What they had received from us is revealed by a receipt, which must arrive
                    // before this message and all their later ones.
                    let receipt = 2 * came - times[above].1;
                    let later = times[below..].iter().filter(|(of, ..)| of == writer);
                    let shown =
                        later.fold(true, |shown, (.., arrived)| shown && receipt < *arrived);
                    if knows && (shown || *who != me || *writer == me) {
                        prop_assert!(place(above) < place(below), "{above} {below} {rows:?}");
                    }
                }
            }
        }
        Ok(())
    });
}
