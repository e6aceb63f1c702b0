//! The CPU time of a message with a timer against one without.
//!
//! Both have a key of their own. Release `5a8ccff2` chains only the former, so with its `--binary`
//! the difference includes the cost of the chains.

use std::time::Duration;

use clap::Args;
use serde_json::json;

use super::child::{Child, LOOPBACK, befriend, wait_delivered};
use super::table::{ms, percentile};
use super::{Build, Problem, scratch};

const ROUNDS: usize = 7;
const RATIO_MAX: f64 = 1.1;

#[derive(Args)]
pub(crate) struct Options {
    /// Number of messages in each round
    #[arg(long, default_value_t = 300, value_parser = clap::value_parser!(u32).range(1..))]
    messages: u32,
    #[command(flatten)]
    build: Build,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let (program, folder) = (options.build.program()?, scratch("key-chains")?);
    let alice = program.init(&folder.path().join("alice"), "alice", LOOPBACK)?;
    let bob = program.init(&folder.path().join("bob"), "bob", LOOPBACK)?;
    let (mut a, mut b) = (program.run(&alice)?, program.run(&bob)?);
    befriend((&mut a, &alice), (&mut b, &bob))?;
    let (mut plain, mut timed) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        for (seconds, samples) in [(0, &mut plain), (3600, &mut timed)] {
            a.request(json!({"do": "set_timer", "who": "other", "seconds": seconds}))?;
            let before = cpu_time(&a)? + cpu_time(&b)?;
            // Each receipt brings a new prekey, so this is the most expensive pattern.
            for _ in 0..options.messages {
                let queued = a.request(json!({"do": "send", "to": "other", "text": "hello"}))?;
                wait_delivered(&mut a, &queued["message_id"])?;
            }
            samples.push((cpu_time(&a)? + cpu_time(&b)?).saturating_sub(before) / options.messages);
            drop((a.drain(), b.drain()));
        }
    }
    let (plain, timed) = (percentile(&plain, 50), percentile(&timed, 50));
    let ratio = timed.div_duration_f64(plain);
    println!("CPU time of both nodes per message, median of {ROUNDS} rounds");
    println!("without a timer {}, with one {}", ms(plain), ms(timed));
    println!("ratio {ratio:.2} (target {RATIO_MAX})");
    Ok(ratio <= RATIO_MAX)
}

/// Sums the threads' scheduler times, which are finer than the ticks in `stat`.
fn cpu_time(node: &Child) -> Result<Duration, Problem> {
    let tasks = format!("/proc/{}/task", node.pid());
    let threads = std::fs::read_dir(&tasks).map_err(|error| format!("{tasks}: {error}"))?;
    let times = threads.flatten().filter_map(|thread| {
        let line = std::fs::read_to_string(thread.path().join("schedstat")).ok()?;
        line.split(' ').next()?.parse().ok().map(Duration::from_nanos)
    });
    times.reduce(|sum, time| sum + time).ok_or_else(|| format!("{tasks} has no scheduler times"))
}
