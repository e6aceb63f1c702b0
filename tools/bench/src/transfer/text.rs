//! The latency of texts on a link that a transfer fills in the same direction.

use std::time::{Duration, Instant};

use serde_json::json;

use super::super::Problem;
use super::super::child::{Child, wait_delivered};
use super::super::files::{self, MIB};
use super::super::hosts::Traffic;
use super::super::random::Random;
use super::super::system::{QUEUE_MS, output, poll};
use super::super::table::{ms, percentile};
use super::pair::{Lan, Pair};
use super::ssh::Client;
use super::{Setup, Target, in_turn};

const MBIT: u64 = 20;

/// The samples beside one tool.
#[derive(Default)]
struct Samples {
    texts: Vec<Duration>,
    transfers: Vec<Duration>,
}

pub(super) fn run(setup: &Setup) -> Result<bool, Problem> {
    println!("texts while {} MiB pass at {MBIT} Mbit/s, with a queue of {QUEUE_MS} ms", setup.mib);
    let lan = Lan::new(2, MBIT)?;
    let mut pair = Pair::start(setup, Some(&lan))?;
    let sshd = pair.start_sshd()?;
    setup.create_source()?;
    // The texts end well before even the fastest possible transfer does.
    let period = Duration::from_millis(setup.mib * MIB * 8 / MBIT / 1000).mul_f64(0.8);
    let received =
        || Traffic::to_hosts(std::slice::from_ref(&lan.recipient_port)).map(|all| all.bytes);
    let mut random = Random(1);
    let mut samples = [Samples::default(), Samples::default()];
    for round in 0..setup.rounds {
        for (index, client) in in_turn(&[None, Some(Client::Scp)], round) {
            let (before, started) = (received()?, Instant::now());
            let mut write_texts = |sender: &mut Child| {
                poll("the start of the transfer", || Ok(received()? > before + MIB))?;
                sample_texts(sender, period, &mut random)
            };
            let texts = if let Some(client) = client {
                let mut command = pair.ssh_copy(&sshd, client);
                std::thread::scope(|scope| {
                    let copy = scope.spawn(|| output(&mut command));
                    let texts = write_texts(&mut pair.sender);
                    copy.join().map_err(|_| "a thread has panicked")?.and(texts)
                })?
            } else {
                let message = pair.start_transfer()?;
                let texts = write_texts(&mut pair.sender)?;
                pair.finish_transfer(&message).map(|()| texts)?
            };
            samples[index].transfers.push(started.elapsed());
            samples[index].texts.extend(texts);
            files::verify_and_remove(&setup.source(), &setup.copy())?;
        }
    }
    println!("transfer by     Mbit/s   texts         p50         p95");
    for (name, Samples { texts, transfers }) in ["torTalk", "scp"].iter().zip(&samples) {
        let speed = setup.mbit_per_s(percentile(transfers, 50));
        let [p50, p95] = [50, 95].map(|percent| ms(percentile(texts, percent)));
        println!("{name:<12}{speed:>10.1}{:>8}{p50:>12}{p95:>12}", texts.len());
    }
    let [ours, scp] = samples.map(|samples| percentile(&samples.texts, 95));
    Ok(Target::AtMost(1.25).check("text p95 against that beside scp", ours.div_duration_f64(scp)))
}

/// Returns the times from request to "delivered" of texts that are sent for `period`.
fn sample_texts(
    sender: &mut Child,
    period: Duration,
    random: &mut Random,
) -> Result<Vec<Duration>, Problem> {
    let (mut samples, end) = (Vec::new(), Instant::now() + period);
    while Instant::now() < end {
        let started = Instant::now();
        let queued = sender.request(json!({"do": "send", "to": "other", "text": "Got it yet?"}))?;
        wait_delivered(sender, &queued["message_id"])?;
        samples.push(started.elapsed());
        // A fixed pause would put every text at the same phase of the transfer's window.
        std::thread::sleep(Duration::from_millis(50 + random.next() % 100));
    }
    Ok(samples)
}
