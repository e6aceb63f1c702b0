//! Repeatedly kills processes with SIGKILL at random points of a conversation.
//!
//! A round sends a few messages, kills one process after a random delay, restarts it, and waits
//! until everything is delivered. It counts only if at least one message was unconfirmed at the
//! kill. Every message that the sender reported as "queued" must be in the recipient's history
//! exactly once, and the sender must learn of the delivery.

mod conversation;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::{Args, ValueEnum};

use super::child::Program;
use super::random::Random;
use super::relay::RelayBuild;
use super::{Build, Problem, scratch};
use conversation::{Conversation, RoundFailures, Step, Victim};

#[derive(Args)]
pub(crate) struct Options {
    /// Path between sender and recipient
    #[arg(long, value_enum, default_value = "link")]
    path: DeliveryPath,
    /// Number of counted rounds
    #[arg(long, default_value_t = 1000)]
    rounds: usize,
    /// Messages per round
    #[arg(long, default_value_t = 6)]
    messages: usize,
    /// Number of parallel conversations, each with its own processes
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=16))]
    workers: u8,
    /// Seed for choosing which process to kill and when
    #[arg(long, default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

/// The route between sender and recipient.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum DeliveryPath {
    /// A direct link
    Link,
    /// A mutual contact; sender and recipient never link
    Carrier,
    /// A relay; no nodes link
    Relay,
}

/// A round that takes longer than this has stalled, and is reported.
const SLOW: Duration = Duration::from_secs(5);
/// A mutant run stops after this many counted rounds once it has failed.
const MUTANT_ROUNDS: usize = 10;

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let program = options.build.program()?;
    let relay = match options.path {
        DeliveryPath::Link | DeliveryPath::Carrier => None,
        DeliveryPath::Relay => Some(options.relay.program()?),
    };
    let folder = scratch("kill")?;
    let started = Instant::now();
    let tallies: Vec<Result<Tally, Problem>> = std::thread::scope(|scope| {
        let workers: Vec<_> = (0..usize::from(options.workers))
            .map(|worker| {
                let dir = folder.path().join(worker.to_string());
                let (program, relay) = (program.clone(), relay.clone());
                scope.spawn(move || work(options, worker, program, relay, &dir))
            })
            .collect();
        let crashed = |_| Err("a worker crashed".to_owned());
        workers.into_iter().map(|worker| worker.join().unwrap_or_else(crashed)).collect()
    });
    let mut all = Tally::default();
    for tally in tallies {
        all.add(tally?);
    }
    all.print(started.elapsed());
    Ok(all.round == RoundFailures::default())
}

/// Runs one conversation to completion.
fn work(
    options: &Options,
    worker: usize,
    program: Program,
    relay: Option<PathBuf>,
    dir: &Path,
) -> Result<Tally, Problem> {
    let workers = usize::from(options.workers);
    let rounds = options.rounds / workers + usize::from(worker < options.rounds % workers);
    let broken = crate::is_mutant_active();
    let mut talk = Conversation::start(program, options.path, relay, dir)?;
    let mut random = Random(options.seed + ((worker as u64) << 32));
    // Kill times range from before a round's first byte to after its last receipt.
    let undisturbed = talk.undisturbed(options.messages)? * 5 / 4;
    let longest = u64::try_from(undisturbed.as_micros()).unwrap_or(u64::MAX);
    let mut tally = Tally::default();
    while tally.counted < rounds {
        let victim = talk.victims()[random.below(talk.victims().len())];
        let number = tally.counted + tally.idle;
        let texts: Vec<String> =
            (0..options.messages).map(|i| format!("round {number} message {i}")).collect();
        talk.send(&texts)?;
        std::thread::sleep(Duration::from_micros(random.next() % longest));
        talk.kill(victim)?;
        let steps = texts.iter().filter_map(|text| talk.step(text));
        let least = steps.min().unwrap_or(Step::Requested);
        tally.record_round(victim, least);
        talk.restart(victim)?;
        let settling = Instant::now();
        let round = talk.settle(&texts)?;
        tally.settled(settling.elapsed());
        if round.has_failure() || settling.elapsed() > SLOW {
            let RoundFailures { lost, duplicated: doubled, unconfirmed } = round;
            let seconds = settling.elapsed().as_secs_f64();
            let (who, least) = (victim.label(), least.label());
            println!(
                "round {number}, {who} killed, least advanced: {least}: settled after \
                 {seconds:.1} s, {lost} lost, {doubled} duplicated, {unconfirmed} never confirmed"
            );
        }
        tally.round.add(round);
        if broken && tally.round.has_failure() && tally.counted >= MUTANT_ROUNDS.min(rounds) {
            break; // Detected.
        }
    }
    talk.check_links()?;
    tally.messages = talk.messages();
    Ok(tally)
}

/// Accumulated results of many rounds.
#[derive(Default)]
struct Tally {
    by_step: BTreeMap<(Victim, Step), usize>,
    counted: usize,
    idle: usize,
    messages: usize,
    round: RoundFailures,
    slow: usize,
    slowest: Duration,
}

impl Tally {
    /// Records the time from a kill until everything was delivered.
    fn settled(&mut self, took: Duration) {
        self.slow += usize::from(took > SLOW);
        self.slowest = self.slowest.max(took);
    }

    /// Records a round under the progress of its least advanced message.
    fn record_round(&mut self, victim: Victim, least: Step) {
        if least < Step::Delivered {
            self.counted += 1;
            *self.by_step.entry((victim, least)).or_default() += 1;
        } else {
            self.idle += 1;
        }
    }

    fn add(&mut self, other: Self) {
        for (key, rounds) in other.by_step {
            *self.by_step.entry(key).or_default() += rounds;
        }
        self.counted += other.counted;
        self.idle += other.idle;
        self.messages += other.messages;
        self.round.add(other.round);
        self.slow += other.slow;
        self.slowest = self.slowest.max(other.slowest);
    }

    fn print(&self, took: Duration) {
        println!("killed       least advanced message was        rounds");
        for ((who, step), rounds) in &self.by_step {
            println!("{:<12} {:<32} {rounds:>6}", who.label(), step.label());
        }
        let seconds = took.as_secs();
        println!("{} rounds counted, {} all confirmed, {seconds} s", self.counted, self.idle);
        println!(
            "all delivered within {:.1} s; slower than {} s: {} rounds",
            self.slowest.as_secs_f64(),
            SLOW.as_secs(),
            self.slow
        );
        let RoundFailures { lost, duplicated: doubled, unconfirmed } = self.round;
        println!(
            "{lost} lost, {doubled} duplicated, {unconfirmed} never confirmed of {} messages",
            self.messages
        );
    }
}
