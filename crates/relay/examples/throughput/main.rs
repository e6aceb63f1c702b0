//! Benchmarks the relay against a plain queue table in PostgreSQL with the same durability.
//!
//! `cargo run --release -p tortalk-relay --example throughput`
//!
//! Each round measures both on an empty store, one directly after the other, so that a temporarily
//! slow disk affects both. Each is a process of its own behind loopback TCP, and shares the CPUs
//! with the clients in this process. `docs/relay-capacity.md` describes the workloads.

use std::error::Error;
use std::time::{Duration, Instant};

use clap::{Parser, ValueEnum};
use futures_util::future::{try_join, try_join_all};
use tortalk_relay::env::Clock;
use tortalk_relay::program::{self, Options, Run};
use tortalk_testkit::postgres::Postgres;

mod postgres;
mod relay;
mod scale;
mod workload;

use postgres::QueueTable;
use relay::RelayProcess;
use workload::{Item, MAILBOXES, Queue};

type Failure = Box<dyn Error + Send + Sync>;

/// The relay's speed as a ratio to PostgreSQL's
#[derive(Parser)]
enum Arguments {
    /// Compare the relay with a queue table (the default)
    Compare(Comparison),
    /// Measure the memory for this many people online
    Online { people: usize },
    /// Compare a store with this many envelopes, ten per mailbox, with an empty one
    Large { envelopes: usize },
    /// Be the relay under test
    #[command(hide = true)]
    Serve(Box<Serve>),
}

#[derive(clap::Args)]
struct Comparison {
    #[arg(long, default_value_t = 3)]
    rounds: usize,
    /// Envelopes in the longest workload
    #[arg(long, default_value_t = 192_000)]
    count: usize,
    /// Run only these workloads
    #[arg(long, value_delimiter = ',')]
    only: Vec<Workload>,
    /// Let the relay use PostgreSQL as its store
    #[arg(long)]
    on_postgres: bool,
}

#[derive(clap::Args)]
struct Serve {
    #[command(flatten)]
    run: Run,
    #[command(flatten)]
    options: Options,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Workload {
    /// Accepted per second, from 8 senders with 256 envelopes in flight each
    Streams,
    /// Accepted per second, from 64 senders with one in flight each
    Senders,
    /// Fetched and durably acknowledged per second
    Pull,
    /// Accepted, fetched, acknowledged and deleted per second, all at once
    Life,
    /// Median microseconds until a single envelope is accepted
    Latency,
}

fn main() -> Result<(), Failure> {
    let mut arguments: Vec<_> = std::env::args().collect();
    if arguments.get(1).is_none_or(|first| first.starts_with("--") && first != "--help") {
        arguments.insert(1, "compare".to_owned());
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    match Arguments::parse_from(arguments) {
        Arguments::Compare(comparison) => runtime.block_on(compare(&comparison)),
        Arguments::Online { people } => runtime.block_on(scale::online(people)),
        Arguments::Large { envelopes } => runtime.block_on(scale::large(envelopes)),
        Arguments::Serve(serve) => {
            let served = program::serve(&serve.run, &serve.options, Clock::system(), |_| Ok(()));
            served.map_err(|error| error.to_string().into())
        }
    }
}

async fn compare(options: &Comparison) -> Result<(), Failure> {
    let server = Postgres::start(0, postgres::SETTINGS);
    let items = workload::items(options.count, &workload::mailboxes());
    let is_chosen =
        |workload: &&Workload| options.only.is_empty() || options.only.contains(workload);
    println!("workload      relay  PostgreSQL  ratio  range");
    for &workload in Workload::value_variants().iter().filter(is_chosen) {
        let mut rounds = Vec::new();
        for _ in 0..options.rounds {
            let table = measure(&QueueTable::create(&server).await?, workload, &items).await?;
            let store = QueueTable::reset(&server);
            let relay = RelayProcess::start_empty(options.on_postgres.then_some(store)).await?;
            rounds.push((measure(&relay, workload, &items).await?, table));
        }
        rounds.sort_by(|a, b| (a.0 / a.1).total_cmp(&(b.0 / b.1)));
        let [low, ratio, high] =
            [0, rounds.len() / 2, rounds.len() - 1].map(|round| rounds[round].0 / rounds[round].1);
        let ((relay, table), name) = (rounds[rounds.len() / 2], format!("{workload:?}"));
        println!("{name:9} {relay:9.0} {table:11.0} {ratio:6.2}  {low:.2} to {high:.2}");
    }
    Ok(())
}

async fn measure(queue: &impl Queue, workload: Workload, items: &[Item]) -> Result<f64, Failure> {
    let part = |divisor: usize| &items[..items.len() / divisor / 64 * 64];
    match workload {
        Workload::Streams => rate(queue, part(2), (8, 256), 0).await,
        Workload::Senders => rate(queue, part(8), (64, 1), 0).await,
        Workload::Pull => {
            rate(queue, part(2), (8, 256), 0).await?;
            rate(queue, &[], (0, 0), part(2).len()).await
        }
        Workload::Life => rate(queue, part(1), (8, 256), part(1).len()).await,
        Workload::Latency => {
            let (mut sender, mut times) = (queue.sender().await?, Vec::new());
            for item in &items[..items.len().min(400)] {
                tokio::time::sleep(Duration::from_millis(2)).await;
                let started = Instant::now();
                queue.send(&mut sender, vec![item], 1).await?;
                times.push(started.elapsed());
            }
            times.sort_unstable();
            Ok(times[times.len() / 2].as_secs_f64() * 1e6)
        }
    }
}

/// Sends `items` and fetches `fetched` envelopes at the same time. Returns envelopes per second.
async fn rate<Q: Queue>(
    queue: &Q,
    items: &[Item],
    (senders, window): (usize, usize),
    fetched: usize,
) -> Result<f64, Failure> {
    let mut connections = try_join_all((0..senders).map(|_| queue.sender())).await?;
    let owners = if fetched > 0 { MAILBOXES } else { 0 };
    let owners = try_join_all((0..owners).map(|_| queue.receiver())).await?;
    let started = Instant::now();
    let sending = connections.iter_mut().enumerate().map(|(number, sender)| {
        queue.send(sender, items.iter().skip(number).step_by(senders).collect(), window)
    });
    let owners = owners.into_iter().enumerate();
    let fetching =
        owners.map(|(owner, receiver)| queue.fetch(receiver, owner, fetched / MAILBOXES));
    try_join(try_join_all(sending), try_join_all(fetching)).await?;
    Ok(items.len().max(fetched) as f64 / started.elapsed().as_secs_f64())
}
