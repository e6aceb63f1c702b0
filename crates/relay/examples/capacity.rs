//! Simulates how mailboxes spread over database clusters, for `docs/development/scaling.md`.
//!
//! `cargo run --release -p tortalk-relay --example capacity`
//!
//! Each mailbox belongs to the cluster whose range has the keyed hash of its key, which amounts to
//! a random one. Its traffic follows a Pareto distribution, and a few mailboxes are far busier.

use clap::Parser;
use tortalk_model::entropy::Entropy as _;
use tortalk_testkit::Seeded;

const DAY_S: f64 = 86_400.0;
/// Only this many users are drawn. Each stands for several, which overstates the imbalance.
const SAMPLE: usize = 2_000_000;
/// The shape of the distribution: a fifth of the users get about 58 % of the traffic.
const PARETO_SHAPE: f64 = 1.5;

/// The number of clusters for a population, and their balance
#[derive(Parser)]
struct Plan {
    #[arg(long, default_value_t = 100e6)]
    users: f64,
    /// Envelopes per user and day, including receipts
    #[arg(long, default_value_t = 100.0)]
    daily: f64,
    /// The busiest hour's rate over the day's mean
    #[arg(long, default_value_t = 3.0)]
    peak: f64,
    /// The envelopes per second that one cluster should carry at the peak
    #[arg(long, default_value_t = 20_000.0)]
    cluster_rate: f64,
    /// The envelopes per day that an ordinary mailbox gets at most
    #[arg(long, default_value_t = 20_000.0)]
    daily_max: f64,
    /// Mailboxes that are fetched and refilled continuously
    #[arg(long, default_value_t = 100)]
    hot: usize,
    /// The envelopes per second of each
    #[arg(long, default_value_t = 500.0)]
    hot_rate: f64,
}

fn main() {
    let (plan, mut random) = (Plan::parse(), Seeded::new(1));
    let mut uniform = || (u64::from_be_bytes(random.bytes()) >> 11) as f64 / (1_u64 << 53) as f64;
    let least = plan.daily * (PARETO_SHAPE - 1.0) / PARETO_SHAPE;
    let weight = plan.users / SAMPLE as f64 * plan.peak / DAY_S;
    // Each mailbox's position in the hash space, and its envelopes per second.
    let mut mailboxes: Vec<(f64, f64)> = (0..SAMPLE)
        .map(|_| {
            let daily = least / (1.0 - uniform()).powf(1.0 / PARETO_SHAPE);
            (uniform(), daily.min(plan.daily_max) * weight)
        })
        .collect();
    mailboxes.extend((0..plan.hot).map(|_| (uniform(), plan.hot_rate)));
    let total: f64 = mailboxes.iter().map(|(_, rate)| rate).sum();
    println!("{total:.0} envelopes per second at the peak\nclusters  busiest/s  over the mean");
    for clusters in (total / plan.cluster_rate).ceil() as usize.. {
        let mut loads = vec![0.0; clusters];
        for (position, rate) in &mailboxes {
            loads[(position * clusters as f64) as usize] += rate;
        }
        let busiest = loads.into_iter().fold(0.0, f64::max);
        println!("{clusters:8}  {busiest:9.0}  {:13.2}", busiest / total * clusters as f64);
        // More ranges cannot split one mailbox.
        if busiest <= plan.cluster_rate || clusters as f64 > 4.0 * total / plan.cluster_rate {
            break;
        }
    }
}
