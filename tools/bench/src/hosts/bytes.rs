//! Measures the bytes on the wire for messages between linked users, and the copies of a message
//! whose recipient is offline.
//!
//! All nodes are on one bridge and are mutual contacts. The bridge's counters show what the hosts
//! send, including Ethernet, IP and TCP headers.

use std::time::{Duration, Instant};

use clap::Args;
use serde_json::{Value, json};

use super::super::child::{Child, Profile, Program, own_card, wait_delivered};
use super::super::random::Random;
use super::super::{Build, Problem, argument, namespace, scratch};
use super::{Bridge, Host, Port, Traffic, holders};

#[derive(Args)]
pub(crate) struct Options {
    /// Number of hosts on the bridge, with one node each
    #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u8).range(3..=200))]
    nodes: u8,
    /// Number of messages between linked nodes
    #[arg(long, default_value_t = 1000)]
    messages: usize,
    /// Seconds over which the messages are spread; idle traffic is measured for as long
    #[arg(long, default_value_t = 30)]
    seconds: u64,
    /// Bytes of text per message
    #[arg(long, default_value_t = 40)]
    text: usize,
    /// Number of messages for an offline recipient
    #[arg(long, default_value_t = 45)]
    away: usize,
    /// Seed for choosing senders and recipients
    #[arg(long, default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    build: Build,
}

/// mDNS traffic comes in bursts minutes apart and is unrelated to messages.
const SETTINGS: &str = "[network]\nmdns = false\n";

/// Maximum ratio of wire bytes per delivered message to the size of its envelope plus its
/// receipt's.
const RATIO_MAX: f64 = 1.5;

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let program = options.build.program()?;
    let mut again = vec!["bytes".to_owned()];
    for (name, value) in [
        ("--nodes", options.nodes.to_string()),
        ("--messages", options.messages.to_string()),
        ("--seconds", options.seconds.to_string()),
        ("--text", options.text.to_string()),
        ("--away", options.away.to_string()),
        ("--seed", options.seed.to_string()),
        ("--binary", argument(&program.path)),
    ] {
        again.extend([name.to_owned(), value]);
    }
    namespace::enter(&again, "")?;
    let folder = scratch("bytes")?;
    let mut people = Cluster::start(&program, folder.path(), options.nodes)?;
    people.connect_all()?;
    let wire = people.wire_bytes(options)?;
    let mut random = Random(options.seed);
    let copies =
        options.away == 0 || holders::measure_holders(&mut people, options.away, &mut random)?;
    people.stop()?;
    Ok(wire && copies)
}

/// All nodes on the bridge.
pub(super) struct Cluster {
    pub(super) nodes: Vec<Child>,
    pub(super) profiles: Vec<Profile>,
    ports: Vec<Port>,
    _hosts: Vec<Host>,
    _bridge: Bridge,
}

impl Cluster {
    fn start(program: &Program, dir: &std::path::Path, count: u8) -> Result<Self, Problem> {
        let started = Instant::now();
        let bridge = Bridge::new(1)?;
        let (mut hosts, mut ports) = (Vec::new(), Vec::new());
        for number in 1..=count {
            let mut host = Host::new()?;
            ports.push(host.join(&bridge, number)?);
            hosts.push(host);
        }
        let profiles = (0..count)
            .map(|number| {
                let name = name(number.into());
                program.init(&dir.join(&name), &name, SETTINGS)
            })
            .collect::<Result<Vec<_>, _>>()?;
        let nodes = hosts
            .iter()
            .zip(&profiles)
            .map(|(host, profile)| program.run_under(profile, &host.wrapper()))
            .collect::<Result<Vec<_>, _>>()?;
        println!(
            "{count} nodes running on {count} hosts, {:.1} s",
            started.elapsed().as_secs_f64()
        );
        Ok(Self { nodes, profiles, ports, _hosts: hosts, _bridge: bridge })
    }

    /// Waits until all nodes are linked, then makes them all mutual contacts.
    fn connect_all(&mut self) -> Result<(), Problem> {
        let started = Instant::now();
        let others = self.nodes.len() - 1;
        for node in &mut self.nodes {
            node.poll_until("links to all peers", &json!({"do": "nearby"}), |answer| {
                answer["people"].as_array().filter(|people| people.len() == others).map(|_| ())
            })?;
        }
        println!("all nodes are linked to each other, {:.1} s", started.elapsed().as_secs_f64());
        let cards: Vec<Value> = self.nodes.iter_mut().map(own_card).collect::<Result<_, _>>()?;
        for (of, card) in cards.iter().enumerate() {
            for (to, node) in self.nodes.iter_mut().enumerate() {
                if of != to {
                    node.request(json!({"do": "import", "card": card, "name": name(of)}))?;
                }
            }
        }
        for node in &mut self.nodes {
            node.poll_until("all peers to be contacts", &json!({"do": "status"}), |status| {
                (status["contacts_linked"] == others).then_some(())
            })?;
        }
        println!("all nodes are contacts of each other, {:.1} s", started.elapsed().as_secs_f64());
        Ok(())
    }

    fn wire_bytes(&mut self, options: &Options) -> Result<bool, Problem> {
        let window = Duration::from_secs(options.seconds);
        let (idle, ()) = self.measure(window, |_, _| Ok(()))?;
        let mut random = Random(options.seed);
        let pause = window / u32::try_from(options.messages).unwrap_or(u32::MAX).max(1);
        let (busy, took) = self.measure(window, |people, started| {
            let mut sent = Vec::new();
            for number in 0..options.messages {
                let due = started + pause * u32::try_from(number).unwrap_or(u32::MAX);
                std::thread::sleep(due.saturating_duration_since(Instant::now()));
                sent.push(people.write(&mut random, number, options.text)?);
            }
            for (from, id) in &sent {
                wait_delivered(&mut people.nodes[*from], id)?;
            }
            Ok(started.elapsed())
        })?;
        // Scale the idle traffic to the time the messages took.
        let share = took.max(window).as_secs_f64() / window.as_secs_f64();
        #[expect(clippy::cast_precision_loss, reason = "figures for people")]
        let [all, packets, idle_bytes, idle_packets, count] =
            [busy.bytes, busy.packets, idle.bytes, idle.packets, options.messages as u64]
                .map(|figure| figure as f64);
        let bytes = (all - idle_bytes * share) / count;
        let packets = (packets - idle_packets * share) / count;
        println!(
            "{} messages delivered in {:.1} s: {all:.0} bytes in total; {:.0} bytes when idle \
             for the same time",
            options.messages,
            took.as_secs_f64(),
            idle_bytes * share
        );
        println!("per message: {bytes:.0} bytes on the wire, {packets:.1} packets");
        let (message, receipt) = (envelope(text_body(options.text))?, envelope(RECEIPT_BODY)?);
        let both = f64::from(message + receipt);
        let ratio = bytes / both;
        println!(
            "envelope of a text of {} bytes: {HEADER} + {ENC} + bucket {} + {TAG} = {message}; \
             of a receipt for one message: {HEADER} + {ENC} + bucket {} + {TAG} = {receipt}",
            options.text,
            bucket(text_body(options.text))?,
            bucket(RECEIPT_BODY)?,
        );
        let verdict = if ratio <= RATIO_MAX { "within" } else { "OVER" };
        println!("wire bytes / (message + receipt): {ratio:.2}   limit {RATIO_MAX}   {verdict}");
        println!("{:<33} {:.2}   including idle traffic", "", all / count / both);
        Ok(ratio <= RATIO_MAX)
    }

    /// Measures traffic while `act` runs, and for at least `window`.
    fn measure<T>(
        &mut self,
        window: Duration,
        act: impl FnOnce(&mut Self, Instant) -> Result<T, Problem>,
    ) -> Result<(Traffic, T), Problem> {
        let before = Traffic::from_hosts(&self.ports)?;
        let started = Instant::now();
        let outcome = act(self, started)?;
        std::thread::sleep((started + window).saturating_duration_since(Instant::now()));
        Ok((Traffic::from_hosts(&self.ports)?.since(before), outcome))
    }

    /// Sends a message between two random nodes.
    fn write(
        &mut self,
        random: &mut Random,
        number: usize,
        len: usize,
    ) -> Result<(usize, Value), Problem> {
        let from = random.below(self.nodes.len());
        let to = (from + 1 + random.below(self.nodes.len() - 1)) % self.nodes.len();
        let text = text(number, len);
        let request = json!({"do": "send", "to": name(to), "text": text});
        let queued = self.nodes[from].request(request)?;
        Ok((from, queued["message_id"].clone()))
    }

    fn stop(self) -> Result<(), Problem> {
        for mut node in self.nodes {
            node.post(json!({"do": "stop"}))?;
        }
        Ok(())
    }
}

pub(super) fn name(number: usize) -> String {
    format!("node-{number}")
}

/// Returns a unique text of `len` bytes.
pub(super) fn text(number: usize, len: usize) -> String {
    let mut text = format!("message {number} ");
    text.extend(std::iter::repeat_n('.', len.saturating_sub(text.len())));
    text.truncate(len.max(1));
    text
}

/// spec/envelope.md: everything before `sealed`, including its length field.
const HEADER: u32 = 1 + 2 + 32 + 8 + 8 + 32 + 2 + 4;
/// Suite 1: the encapsulated key and the tag.
const ENC: u32 = 1120;
const TAG: u32 = 16;
/// spec/seal.md: purge key, length, signature, and the signed bytes before the body.
const AROUND_BODY: u32 = 32 + 4 + 64 + 116;
/// A receipt for one message: count, then id, hash and kind.
const RECEIPT_BODY: u32 = 2 + 32 + 32 + 1;

fn text_body(len: usize) -> u32 {
    u32::try_from(len).unwrap_or(u32::MAX)
}

/// Returns the size bucket of a message with a body of `body` bytes.
fn bucket(body: u32) -> Result<u32, Problem> {
    let len = body.saturating_add(AROUND_BODY);
    let bucket = (8..=16).map(|bits| 1 << bits).find(|&bucket| bucket >= len);
    bucket.ok_or_else(|| format!("{body} bytes do not fit in a message"))
}

/// Returns the envelope size of such a message.
pub(super) fn envelope(body: u32) -> Result<u32, Problem> {
    Ok(HEADER + ENC + bucket(body)? + TAG)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn envelopes_are_as_large_as_the_documents_say() {
        assert_eq!(envelope(1), Ok(1481));
        assert_eq!(envelope(40), Ok(1481));
        assert_eq!(envelope(41), Ok(1737));
        assert_eq!(envelope(RECEIPT_BODY), Ok(1737));
        assert!(envelope(65_321).is_err());
    }

    #[test]
    fn texts_have_the_length_that_was_asked_for() {
        assert_eq!(text(7, 40).len(), 40);
        assert_eq!(text(7, 3).len(), 3);
    }
}
