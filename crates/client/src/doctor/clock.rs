//! Checks the clock. It can be shown to be wrong only against another time source: this program's
//! age, locally stored files and messages, and the clocks of connected peers.

use std::fs;
use std::path::Path;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use tortalk_node::control::protocol::{ClockLine, Unreached};

use super::node::NodeSnapshot;
use super::{Check, FindingText, Findings, Value, says};
use crate::time_format;

const TOLERANCE_MS: u64 = ClockLine::TOLERANCE_MS;

pub(super) fn check(
    dir: &Path,
    latest_message: Option<u64>,
    node: Option<&NodeSnapshot>,
    found: &mut Findings,
) {
    let now = unix_ms(SystemTime::now());
    let clocks = node.and_then(|node| node.diagnosis.as_ref());
    let clocks = clocks.map_or(&[][..], |diagnosis| &diagnosis.clocks);
    // A single peer cannot show whose clock is wrong, but an invalid certificate can.
    let relays = node.map_or(&[][..], |node| &node.status.relays);
    let judged = relays.iter().find(|relay| relay.reason == Some(Unreached::Clock));
    match compare_clocks(clocks) {
        ClockComparison::LocalOff(_) if clocks.len() == 1 && judged.is_some() => {}
        ClockComparison::LocalOff(said) => return found.wrong(Check::Clock, said),
        ClockComparison::PeersOff(all) => {
            all.into_iter().for_each(|said| found.note(Check::Clock, said))
        }
        ClockComparison::InSync | ClockComparison::NoPeers => {}
    }
    if now < ClockLine::EARLIEST_MS {
        let said = says!("clock-long-ago", time = time_format::day_and_time(now));
        return found.wrong(Check::Clock, said);
    }
    if let Some(relay) = judged {
        let said =
            says!("clock-certificate", time = time_format::day_and_time(now), url = &*relay.url);
        return found.wrong(Check::Clock, said);
    }
    // Strangers prove nothing, so any contact or relay overrules them.
    let carriers = node.and_then(|node| node.carriers_offset_ms).filter(|_| clocks.is_empty());
    if let Some(offset_ms) = carriers.filter(|offset| offset.unsigned_abs() > TOLERANCE_MS) {
        return found.wrong(Check::Clock, carriers_finding(offset_ms));
    }
    let newest = latest_message.max(newest_file(dir)).unwrap_or(0);
    let behind = newest.saturating_sub(now);
    if behind > TOLERANCE_MS {
        let said = says!("clock-behind-stored", off_ms = Value::Span(behind));
        return found.wrong(Check::Clock, said);
    }
    let others = clocks.len();
    let time = time_format::day_and_time(now);
    found.good(Check::Clock, says!("clock-right", time = time, others = others));
}

/// The result of comparing our clock with others.
#[derive(Debug, PartialEq, Eq)]
enum ClockComparison {
    NoPeers,
    InSync,
    /// Their clocks are wrong, since most agree with ours.
    PeersOff(Vec<FindingText>),
    /// Ours is wrong, or one of only two is.
    LocalOff(FindingText),
}

fn compare_clocks(clocks: &[ClockLine]) -> ClockComparison {
    let is_off = |clock: &&ClockLine| clock.offset_ms.unsigned_abs() > TOLERANCE_MS;
    let off: Vec<&ClockLine> = clocks.iter().filter(is_off).collect();
    let Some(first) = off.first() else {
        return if clocks.is_empty() { ClockComparison::NoPeers } else { ClockComparison::InSync };
    };
    let offsets = Vec::from_iter(clocks.iter().map(|clock| clock.offset_ms));
    if let Some((offset_ms, count)) = ClockLine::majority(&offsets) {
        let off = Value::Span(offset_ms.unsigned_abs());
        return ClockComparison::LocalOff(if offset_ms > 0 {
            says!("clock-behind", off_ms = off, count = count)
        } else {
            says!("clock-ahead", off_ms = off, count = count)
        });
    }
    if clocks.len() == 1 {
        let (off, owner) = (Value::Span(first.offset_ms.unsigned_abs()), named(first));
        return ClockComparison::LocalOff(if first.offset_ms > 0 {
            says!("clock-behind-one", off_ms = off, whose = &*first.whose, owner = owner)
        } else {
            says!("clock-ahead-one", off_ms = off, whose = &*first.whose, owner = owner)
        });
    }
    ClockComparison::PeersOff(off.into_iter().map(peer_clock_finding).collect())
}

fn carriers_finding(offset_ms: i64) -> FindingText {
    let off = Value::Span(offset_ms.unsigned_abs());
    if offset_ms > 0 {
        says!("clock-behind-carriers", off_ms = off)
    } else {
        says!("clock-ahead-carriers", off_ms = off)
    }
}

fn peer_clock_finding(clock: &ClockLine) -> FindingText {
    let (off, owner) = (Value::Span(clock.offset_ms.unsigned_abs()), named(clock));
    if clock.offset_ms > 0 {
        says!("clock-of-ahead", off_ms = off, whose = &*clock.whose, owner = owner)
    } else {
        says!("clock-of-behind", off_ms = off, whose = &*clock.whose, owner = owner)
    }
}

fn named(clock: &ClockLine) -> String {
    match (clock.relay, clock.whose.as_str()) {
        (true, "") => "another user's relay".to_owned(),
        (true, url) => format!("the relay {url}"),
        (false, name) => name.to_owned(),
    }
}

fn newest_file(dir: &Path) -> Option<u64> {
    let entries = fs::read_dir(dir).ok()?.flatten();
    let times = entries.filter_map(|entry| entry.metadata().ok()?.modified().ok());
    times.map(unix_ms).max()
}

fn unix_ms(time: SystemTime) -> u64 {
    let since = time.duration_since(UNIX_EPOCH).unwrap_or(Duration::ZERO);
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: i64 = 86_400_000;

    fn clock(whose: &str, offset_ms: i64) -> ClockLine {
        ClockLine { whose: whose.to_owned(), relay: whose.contains(':'), offset_ms }
    }

    fn against(clocks: &[ClockLine]) -> String {
        match compare_clocks(clocks) {
            ClockComparison::LocalOff(said) => said.line,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn two_who_agree_are_believed_and_one_is_not() {
        assert_eq!(
            against(&[clock("Bob", 365 * DAY)]),
            "the system clock is 365 days behind the clock of Bob: correct whichever is wrong"
        );
        assert_eq!(
            against(&[clock("http://r:1", -365 * DAY)]),
            "the system clock is 365 days ahead of the clock of the relay http://r:1: correct \
             whichever is wrong"
        );
        assert_eq!(
            against(&[clock("Bob", -3 * DAY), clock("Eve", 9 * DAY), clock("Al", -4 * DAY)]),
            "the system clock is 4 days ahead of 2 other clocks: correct it"
        );
    }

    #[test]
    fn one_among_others_is_off_by_itself() {
        for clocks in [
            &[clock("Bob", -3 * DAY), clock("Eve", 0)][..],
            &[clock("Bob", -3 * DAY), clock("Eve", 9 * DAY)],
            &[clock("Bob", DAY), clock("Eve", DAY), clock("Al", 0), clock("Jo", 1)],
        ] {
            assert!(matches!(compare_clocks(clocks), ClockComparison::PeersOff(_)), "{clocks:?}");
        }
    }

    #[test]
    fn minutes_are_nothing() {
        assert_eq!(
            compare_clocks(&[clock("Bob", 300_000), clock("Eve", -300_000)]),
            ClockComparison::InSync
        );
        assert_eq!(compare_clocks(&[]), ClockComparison::NoPeers);
        assert!(matches!(compare_clocks(&[clock("Bob", i64::MIN)]), ClockComparison::LocalOff(_)));
    }
}
