//! Benchmarks the relay against a plain queue table in PostgreSQL with the same durability.
//!
//! `cargo run --release -p tortalk-relay --example throughput`
//!
//! Each round measures both on a fresh copy of an aged store, one directly after the other, so that
//! a temporarily slow disk affects both. Each is a process of its own behind loopback TCP, and
//! shares the CPUs with the clients in this process. `docs/development/benchmarks.md` describes the
//! workloads.

use std::error::Error;
use std::time::Duration;

use clap::{Parser, ValueEnum as _};
use tokio::task::LocalSet;
use tortalk_relay::env::Clock;
use tortalk_relay::program::{self, Options, Run};
use tortalk_testkit::postgres::Postgres;

mod load;
mod postgres;
mod relay;
mod scale;
mod store;
mod workload;

use load::{Load, Workload};
use postgres::QueueTable;
use relay::{RelayProcess, Security};
use store::Template;

type Failure = Box<dyn Error + Send + Sync>;

/// The relay's speed as a ratio to PostgreSQL's
#[derive(Parser)]
enum Arguments {
    /// Compare the relay with a queue table (the default)
    Compare(Comparison),
    /// Measure the memory for this many people online
    Online { people: usize },
    /// Be the relay under test
    #[command(hide = true)]
    Serve(Box<Serve>),
}

#[derive(clap::Args)]
struct Comparison {
    #[arg(long, default_value_t = 3)]
    rounds: usize,
    /// The length of one run
    #[arg(long, default_value_t = 60)]
    seconds: u64,
    /// Envelopes that wait in the store at the start of a run
    #[arg(long, default_value_t = 1_000_000)]
    stored: usize,
    /// Envelopes per second in the paced workload
    #[arg(long, default_value_t = 2_000, value_parser = clap::value_parser!(u32).range(1..))]
    rate: u32,
    /// Run only these workloads
    #[arg(long, value_delimiter = ',')]
    only: Vec<Workload>,
    /// Let the relay use PostgreSQL as its store
    #[arg(long)]
    on_postgres: bool,
    /// Compare with a relay whose mailboxes are empty, instead of the table
    #[arg(long)]
    against_empty: bool,
}

#[derive(clap::Args)]
struct Serve {
    #[command(flatten)]
    run: Run,
    #[command(flatten)]
    options: Options,
}

fn main() -> Result<(), Failure> {
    let mut arguments: Vec<_> = std::env::args().collect();
    if arguments.get(1).is_none_or(|first| first.starts_with("--") && first != "--help") {
        arguments.insert(1, "compare".to_owned());
    }
    match Arguments::parse_from(arguments) {
        Arguments::Compare(comparison) => compare(&comparison),
        Arguments::Online { people } => block_on(scale::online(people)),
        Arguments::Serve(serve) => {
            let served = program::serve(&serve.run, &serve.options, Clock::system(), |_| Ok(()));
            served.map_err(|error| error.to_string().into())
        }
    }
}

/// Runs clients on one thread. Their connections close when this returns.
fn block_on<T>(clients: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    LocalSet::new().block_on(&runtime, clients)
}

fn compare(options: &Comparison) -> Result<(), Failure> {
    let server = Postgres::start(0, postgres::SETTINGS);
    let load = Load { time: Duration::from_secs(options.seconds), rate: options.rate };
    let template = |stored| Template::new(stored, options.on_postgres.then_some(&server));
    let aged = template(options.stored)?;
    let empty = options.against_empty.then(|| template(0)).transpose()?;
    if empty.is_none() {
        block_on(QueueTable::fill(&server, options.stored))?;
    }
    let run_relay = |template: &Template, workload| {
        let (folder, store) = template.copy(&server)?;
        let security = if workload == Workload::Paced { Security::Tls } else { Security::Plain };
        let relay = RelayProcess::start(folder, store, security)?;
        let measured = block_on(load.run(&relay, workload))?;
        Ok::<_, Failure>((measured.value, relay.costs(measured.envelopes)))
    };
    let run_table = |workload| {
        let table = QueueTable::copy(&server)?;
        let measured = block_on(load.run(&table, workload))?;
        QueueTable::remove(&server);
        Ok::<_, Failure>(measured.value)
    };
    let is_chosen =
        |workload: &&Workload| options.only.is_empty() || options.only.contains(workload);
    println!("workload      relay       peer  ratio  range         the relay's costs");
    for &workload in Workload::value_variants().iter().filter(is_chosen) {
        let mut rounds = Vec::new();
        for _ in 0..options.rounds {
            let peer = match &empty {
                Some(empty) => run_relay(empty, workload)?.0,
                None => run_table(workload)?,
            };
            let (relay, costs) = run_relay(&aged, workload)?;
            rounds.push((relay / peer, relay, peer, costs));
        }
        rounds.sort_by(|a, b| a.0.total_cmp(&b.0));
        let (Some((low, ..)), Some((high, ..))) = (rounds.first(), rounds.last()) else { break };
        let ((ratio, relay, peer, costs), name) =
            (&rounds[rounds.len() / 2], format!("{workload:?}"));
        println!("{name:9} {relay:9.0} {peer:10.0} {ratio:6.2}  {low:.2} to {high:.2}  {costs}");
    }
    Ok(())
}
