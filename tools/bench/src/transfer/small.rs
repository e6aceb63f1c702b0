//! Many small files, sent without a pause as those of a folder are.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::super::child::Child;
use super::super::random::Random;
use super::super::{Problem, argument, files};
use super::pair::Pair;
use super::{Setup, Target};

/// The files that have arrived.
#[derive(Default)]
struct Arrivals {
    messages: BTreeSet<String>,
    times: Vec<Instant>,
}

pub(super) fn run(setup: &Setup, count: u32, kib: u32) -> Result<bool, Problem> {
    println!("{count} files of {kib} KiB on loopback, into the profile");
    let (count, sources) = (count as usize, setup.path("sources"));
    files::create_dir(&sources)?;
    files::create_dir(&setup.downloads())?;
    let names: Vec<String> = (0..count).map(|number| format!("{number}.bin")).collect();
    let mut random = Random(1);
    for name in &names {
        let content: Vec<u8> = (0..kib * 128).flat_map(|_| random.next().to_le_bytes()).collect();
        files::write(&sources.join(name), content)?;
    }
    let Pair { mut sender, mut recipient, .. } = Pair::start(setup, None)?;

    let (mut messages, mut arrivals) = (Vec::new(), Arrivals::default());
    let started = Instant::now();
    for name in &names {
        messages.push(files::send(&mut sender, &sources.join(name))?);
        sender.drain();
        for line in recipient.drain() {
            arrivals.record(&mut recipient, &line)?;
        }
    }
    while arrivals.times.len() < count {
        let what = format!("{} more files", count - arrivals.times.len());
        let line = recipient.wait_for(&what, |_| true)?;
        arrivals.record(&mut recipient, &line)?;
    }

    for (name, message) in names.iter().zip(&messages) {
        let to = argument(&setup.downloads());
        recipient.request(json!({"do": "save_file", "message_id": message, "to": to}))?;
        recipient.drain();
        files::verify_and_remove(&sources.join(name), &setup.downloads().join(name))?;
    }
    let fifth = count / 5;
    let ends = [0, 1, 2, 3, 4].map(|part| arrivals.times[count - 1 - (4 - part) * fifth]);
    let start = if count % 5 == 0 { started } else { arrivals.times[count % 5 - 1] };
    let starts = std::iter::once(start).chain(ends);
    let parts: Vec<Duration> = starts.zip(ends).map(|(start, end)| end - start).collect();
    let seconds: Vec<_> = parts.iter().map(|part| format!("{:.2}", part.as_secs_f64())).collect();
    println!("seconds for each {fifth}: {}; all copies are intact", seconds.join(", "));
    let ratio = parts[4].div_duration_f64(parts[0]);
    Ok(Target::AtMost(1.25).check(&format!("time of the last {fifth} against the first"), ratio))
}

impl Arrivals {
    fn record(&mut self, recipient: &mut Child, line: &Value) -> Result<(), Problem> {
        let Some((message, file)) = files::file_in_event(line) else { return Ok(()) };
        if file["state"] == "available" {
            // The daily limit for automatic downloads is used up.
            recipient.post(json!({"do": "start_file", "message_id": message}))?;
        } else if file["state"] == "complete" && self.messages.insert(message.to_string()) {
            self.times.push(Instant::now());
        }
        Ok(())
    }
}
