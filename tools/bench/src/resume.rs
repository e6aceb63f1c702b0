//! Interrupts file transfers at random, and checks that each continues where it stopped.
//!
//! The bytes that reach the recipient are counted at its network interfaces, so the result does not
//! depend on what the nodes report. The seed chooses the files and the interruptions; their exact
//! moments also depend on scheduling.

mod network;
mod pair;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use clap::Args;

use super::files::MIB;
use super::random::Random;
use super::relay::RelayBuild;
use super::system::shell;
use super::{Build, Problem, argument, namespace, scratch};
use network::{MBIT, RELAY_IP};
use pair::Pair;

const PIECE: u64 = 64 * 1024;
const CHUNKS_PER_PAGE: u64 = 2048;
/// A link's window is its rate × (2 × minimum round-trip time + 20 ms). This allows for a minimum
/// of 90 ms on a busy host.
const LINK_WINDOW: u64 = MBIT * 1_000_000 / 8 * 200 / 1000;
/// The HTTP/2 window of a download from a relay.
const RELAY_WINDOW: u64 = 4 * MIB;
/// The allowance per file for frame headers, authentication tags, handshakes and messages.
const FRAMING: u64 = 256 * 1024;
const MISSED_FILES_MAX: usize = 2;

#[derive(Args)]
pub(crate) struct Options {
    /// Number of interruptions
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u16).range(1..))]
    interruptions: u16,
    /// Number of pairs of nodes that run in parallel, each with its own relay
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u8).range(1..=32))]
    workers: u8,
    /// Seed for the files and interruptions
    #[arg(long, default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

/// The part of a transfer that is in progress.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Leg {
    Link,
    Upload,
    Download,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    KillSender,
    KillRecipient,
    KillRelay,
    /// One host loses all its networks for some seconds.
    CableOut,
    /// The common network goes away, which leaves the relay.
    ToRelay,
    /// The common network comes back.
    ToLink,
}

impl Leg {
    /// Returns the faults that interrupt this leg. One that is listed twice is twice as likely.
    const fn faults(self) -> &'static [Fault] {
        use Fault::{CableOut, KillRecipient, KillRelay, KillSender, ToLink, ToRelay};
        match self {
            Self::Link => &[KillSender, KillRecipient, CableOut, ToRelay, ToRelay],
            Self::Upload => &[KillSender, KillRelay, CableOut, ToLink],
            Self::Download => &[KillRecipient, KillRelay, CableOut, ToLink],
        }
    }

    /// Returns the bytes that may reach the recipient twice if this leg is interrupted.
    const fn window(self) -> u64 {
        match self {
            Self::Link => LINK_WINDOW,
            Self::Upload => 0,
            Self::Download => RELAY_WINDOW,
        }
    }
}

struct Interruption {
    leg: Leg,
    fault: Fault,
    /// The time from the end of the fault until content flows again.
    stall: Duration,
    /// The bytes that may reach the recipient twice.
    window: u64,
}

impl Interruption {
    const fn new(leg: Leg, fault: Fault) -> Self {
        Self { leg, fault, stall: Duration::ZERO, window: leg.window() }
    }
}

/// A file that has arrived intact.
struct Transfer {
    size: u64,
    is_into_folder: bool,
    interruptions: Vec<Interruption>,
    /// The TCP and UDP payload that reached the recipient meanwhile.
    received: u64,
    /// The part of it that came from the relay.
    relayed: u64,
}

impl Transfer {
    fn excess(&self) -> u64 {
        self.received.saturating_sub(padded_size(self.size))
    }

    fn excess_limit(&self) -> u64 {
        FRAMING + self.interruptions.iter().map(|each| each.window).sum::<u64>()
    }

    fn is_within_limit(&self) -> bool {
        self.excess() <= self.excess_limit()
    }

    fn summary(&self) -> String {
        format!(
            "{:.1} MiB into {}, {:.1} by relay, {} KiB more of at most {}{}: {}",
            self.size as f64 / MIB as f64,
            if self.is_into_folder { "a folder" } else { "the profile" },
            self.relayed as f64 / MIB as f64,
            self.excess() / 1024,
            self.excess_limit() / 1024,
            if self.is_within_limit() { "" } else { ", OVER" },
            describe(&self.interruptions),
        )
    }
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let (program, relay) = (options.build.program()?, options.relay.program()?);
    let mut again = vec!["resume".to_owned()];
    for (name, value) in [
        ("--interruptions", options.interruptions.to_string()),
        ("--workers", options.workers.to_string()),
        ("--seed", options.seed.to_string()),
        ("--binary", argument(&program.path)),
        ("--relay-binary", argument(&relay)),
    ] {
        again.extend([name.to_owned(), value]);
    }
    namespace::enter(&again, "")?;
    shell(&format!("ip addr add {RELAY_IP}/32 dev lo"))?;
    let (folder, started) = (scratch("resume")?, Instant::now());
    let mut seeds = Random(options.seed);
    let results: Vec<_> = std::thread::scope(|scope| {
        let workers: Vec<_> = (0..options.workers)
            .map(|number| {
                let share = (number.into()..options.interruptions).step_by(options.workers.into());
                let (program, relay, random) = (&program, &relay, Random(seeds.next()));
                let dir = folder.path().join(number.to_string());
                scope.spawn(move || {
                    let pair = Pair::start(program, relay, dir, number, random);
                    let transfers = pair.and_then(|pair| run_pair(pair, number, share.len()));
                    transfers.inspect_err(|problem| println!("pair {number} FAILED: {problem}"))
                })
            })
            .collect();
        workers.into_iter().map(|worker| worker.join()).collect()
    });
    let (mut transfers, mut failures) = (Vec::new(), Vec::new());
    for (number, result) in results.into_iter().enumerate() {
        match result.map_err(|_| "a thread has panicked")? {
            Ok(done) => transfers.extend(done),
            Err(problem) => failures.push(format!("pair {number} FAILED: {problem}")),
        }
    }
    let is_within_limits = report(&transfers);
    println!("seed {}, {} s", options.seed, started.elapsed().as_secs());
    failures.iter().for_each(|failure| println!("{failure}"));
    Ok(is_within_limits && failures.is_empty())
}

/// Transfers files until they have been interrupted `count` times.
fn run_pair(mut pair: Pair<'_>, number: u8, mut count: usize) -> Result<Vec<Transfer>, Problem> {
    let (mut transfers, mut missed) = (Vec::new(), 0);
    while count > 0 {
        let is_into_folder = (usize::from(number) + transfers.len()) % 2 == 0;
        let transfer = pair.transfer(is_into_folder, count)?;
        println!("pair {number}: {}", transfer.summary());
        // A busy host can suspend this thread for the whole of a transfer.
        missed += usize::from(transfer.interruptions.is_empty());
        if missed > MISSED_FILES_MAX {
            return Err(format!("{missed} files arrived before they could be interrupted"));
        }
        count -= transfer.interruptions.len();
        transfers.push(transfer);
    }
    Ok(transfers)
}

/// Prints the totals. Returns true if every file is within its limit.
fn report(transfers: &[Transfer]) -> bool {
    let mut stalls: BTreeMap<_, Vec<Duration>> = BTreeMap::new();
    for each in transfers.iter().flat_map(|transfer| &transfer.interruptions) {
        stalls.entry((each.leg, each.fault)).or_default().push(each.stall);
    }
    println!("\nduring    fault           count   longest stall");
    for ((leg, fault), stalls) in &stalls {
        let longest = stalls.iter().max().map_or(0.0, Duration::as_secs_f64);
        let (leg, fault) = (format!("{leg:?}"), format!("{fault:?}"));
        println!("{leg:<10}{fault:<15}{:>6}{longest:>14.1} s", stalls.len());
    }
    let count: usize = stalls.values().map(Vec::len).sum();
    let excess: u64 = transfers.iter().map(Transfer::excess).sum();
    let over = transfers.iter().filter(|transfer| !transfer.is_within_limit()).count();
    println!("{} files arrived intact after {count} interruptions", transfers.len());
    println!(
        "received beyond the padded size: {} KiB per interruption; a window is {} KiB on the link \
         and {} KiB from the relay",
        excess / 1024 / count.max(1) as u64,
        LINK_WINDOW / 1024,
        RELAY_WINDOW / 1024,
    );
    println!("files with more than one window per interruption: {over}");
    over == 0
}

fn describe(interruptions: &[Interruption]) -> String {
    let describe = |each: &Interruption| format!("{:?}/{:?}", each.leg, each.fault);
    interruptions.iter().map(describe).collect::<Vec<_>>().join(" ")
}

/// Returns the bytes of all pieces of a file that is not inline (spec/attachments.md, section 1).
const fn padded_size(size: u64) -> u64 {
    let exponent = size.ilog2();
    let padme = size.next_multiple_of(1 << (exponent - exponent.ilog2() - 1));
    let chunks = padme.div_ceil(PIECE);
    (chunks + chunks.div_ceil(CHUNKS_PER_PAGE)) * PIECE
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_padded_and_pages_added() {
        assert_eq!(padded_size(PIECE), 2 * PIECE);
        assert_eq!(padded_size(20 * MIB), 20 * MIB + PIECE);
        assert_eq!(padded_size(20 * MIB + 1), 20 * MIB + MIB / 2 + PIECE);
        assert_eq!(padded_size(128 * MIB + 1), 132 * MIB + 2 * PIECE);
    }

    #[test]
    fn each_interruption_allows_the_window_of_its_leg() {
        let transfer = |excess| Transfer {
            size: 20 * MIB,
            is_into_folder: true,
            interruptions: [Leg::Link, Leg::Upload, Leg::Download]
                .map(|leg| Interruption::new(leg, Fault::CableOut))
                .into(),
            received: 20 * MIB + PIECE + excess,
            relayed: 0,
        };
        let limit = FRAMING + LINK_WINDOW + RELAY_WINDOW;
        assert!(report(&[transfer(0), transfer(limit)]));
        assert!(!report(&[transfer(0), transfer(limit + 1)]));
    }
}
