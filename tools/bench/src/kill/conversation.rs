//! A conversation in which any process may be killed.

use std::collections::BTreeMap;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::super::Problem;
use super::super::child::{
    Child, LOOPBACK, Profile, Program, befriend, exchange_cards, wait_delivered, wait_registered,
};
use super::super::relay::Relay;
use super::super::table::percentile;
use super::DeliveryPath;

/// The maximum backoff for a relay or a carrier is one minute.
const SETTLED_WITHIN: Duration = Duration::from_secs(100);
/// Delivery timeout when running a mutant.
const MUTANT_TIMEOUT: Duration = Duration::from_secs(5);
/// Number of rounds that calibrate the duration of a round without a kill.
const UNDISTURBED_ROUNDS: usize = 5;

/// The process that is killed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Victim {
    Sender,
    Recipient,
    Carrier,
    Relay,
}

/// A message's progress at the time of the kill.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Requested,
    Queued,
    Handed,
    AtRelay,
    Delivered,
}

/// The failures of a round.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct RoundFailures {
    pub(super) lost: usize,
    pub(super) duplicated: usize,
    pub(super) unconfirmed: usize,
}

pub(super) struct Conversation {
    program: Program,
    sender: Person,
    recipient: Person,
    carrier: Option<Person>,
    relay: Option<Relay>,
    /// The state of every submitted text.
    sent: BTreeMap<String, Sent>,
    /// Number of times the recipient's events showed each text.
    shown: BTreeMap<String, u32>,
    /// True if the recipient was ever linked with the sender.
    linked: bool,
}

struct Person {
    profile: Profile,
    node: Option<Child>,
}

struct Sent {
    request: u64,
    message_id: Option<String>,
    step: Step,
}

impl Conversation {
    pub(super) fn start(
        program: Program,
        way: DeliveryPath,
        relay: Option<PathBuf>,
        dir: &Path,
    ) -> Result<Self, Problem> {
        std::fs::create_dir_all(dir).map_err(|error| format!("{}: {error}", dir.display()))?;
        let person = |name: &str, settings: &str| -> Result<Person, Problem> {
            let profile = program.init(&dir.join(name), name, settings)?;
            let node = Some(program.run(&profile)?);
            Ok(Person { profile, node })
        };
        let (mut sender, mut recipient, carrier, relay) = match (way, relay) {
            (DeliveryPath::Link, _) => {
                (person("alice", LOOPBACK)?, person("bob", LOOPBACK)?, None, None)
            }
            (DeliveryPath::Carrier, _) => {
                let [a, b, c] = [free_port()?, free_port()?, free_port()?];
                // The carrier dials too, so a restarted node is linked immediately.
                let carrier = person("carol", &no_discovery_settings(c, &[a, b]))?;
                let sender = person("alice", &no_discovery_settings(a, &[c]))?;
                (sender, person("bob", &no_discovery_settings(b, &[c]))?, Some(carrier), None)
            }
            (DeliveryPath::Relay, None) => return Err("there is no relay".to_owned()),
            (DeliveryPath::Relay, Some(program)) => {
                let listen = format!("127.0.0.1:{}", free_port()?);
                let mut relay = Relay::init(&program, &dir.join("relay"), &listen, Vec::new())?;
                relay.start()?;
                let settings =
                    |port| format!("{}{}", no_discovery_settings(port, &[]), relay.settings());
                let sender = person("alice", &settings(free_port()?))?;
                let recipient = person("bob", &settings(free_port()?))?;
                (sender, recipient, None, Some(relay))
            }
        };
        if way == DeliveryPath::Link
            && let (Some(a), Some(b)) = (&mut sender.node, &mut recipient.node)
        {
            befriend((a, &sender.profile), (b, &recipient.profile))?;
        }
        let linked = false;
        let (sent, shown) = (BTreeMap::new(), BTreeMap::new());
        let mut talk = Self { program, sender, recipient, carrier, relay, sent, shown, linked };
        if way != DeliveryPath::Link {
            talk.exchange_all_cards()?;
        }
        talk.drain()?;
        Ok(talk)
    }

    /// Exchanges all cards and delivers one message each way.
    fn exchange_all_cards(&mut self) -> Result<(), Problem> {
        let (a, b) = (self.sender.node()?, self.recipient.node()?);
        if self.relay.is_some() {
            for node in [&mut *a, &mut *b] {
                wait_registered(node, "127.0.0.1")?;
            }
        }
        exchange_cards((&mut *a, "other"), (&mut *b, "other"))?;
        if let Some(carrier) = &mut self.carrier {
            let c = carrier.node()?;
            exchange_cards((&mut *a, "alice"), (&mut *c, "carrier"))?;
            exchange_cards((&mut *b, "bob"), (&mut *c, "carrier"))?;
        }
        for node in [a, b] {
            let request = json!({"do": "send", "to": "other", "text": "warm-up"});
            let queued = node.request(request)?;
            wait_delivered(node, &queued["message_id"])?;
        }
        Ok(())
    }

    pub(super) fn victims(&self) -> &'static [Victim] {
        match (&self.carrier, &self.relay) {
            (Some(_), _) => &[Victim::Sender, Victim::Recipient, Victim::Carrier],
            // Nodes double their backoff each time a relay goes down within a minute. So kill the
            // nodes more often, which resets their backoff.
            (_, Some(_)) => &[
                Victim::Sender,
                Victim::Recipient,
                Victim::Sender,
                Victim::Recipient,
                Victim::Relay,
            ],
            (None, None) => &[Victim::Sender, Victim::Recipient],
        }
    }

    /// Returns the median duration of a few rounds without a kill.
    pub(super) fn undisturbed(&mut self, messages: usize) -> Result<Duration, Problem> {
        let mut took = Vec::new();
        for round in 0..UNDISTURBED_ROUNDS {
            let texts: Vec<String> =
                (0..messages).map(|i| format!("undisturbed {round} message {i}")).collect();
            let started = Instant::now();
            self.send(&texts)?;
            for _ in &texts {
                self.sender.node()?.wait_for("delivery", |line| line["state"] == "delivered")?;
            }
            took.push(started.elapsed());
            self.drain()?;
        }
        self.sent.clear();
        self.shown.clear();
        Ok(percentile(&took, 50))
    }

    pub(super) fn messages(&self) -> usize {
        self.sent.len()
    }

    pub(super) fn send(&mut self, texts: &[String]) -> Result<(), Problem> {
        for text in texts {
            let request = json!({"do": "send", "to": "other", "text": text});
            let request = self.sender.node()?.post(request)?;
            let sent = Sent { request, message_id: None, step: Step::Requested };
            self.sent.insert(text.clone(), sent);
        }
        Ok(())
    }

    pub(super) fn kill(&mut self, victim: Victim) -> Result<(), Problem> {
        let last_words = match self.person(victim) {
            Some(person) => person.node.take().ok_or("the node is not running")?.kill()?,
            None => {
                self.relay.as_mut().ok_or("there is no relay")?.kill()?;
                Vec::new()
            }
        };
        match victim {
            Victim::Sender => self.on_sender_output(&last_words),
            Victim::Recipient => self.on_recipient_output(&last_words),
            Victim::Carrier | Victim::Relay => {}
        }
        self.drain()
    }

    pub(super) fn restart(&mut self, victim: Victim) -> Result<(), Problem> {
        let program = self.program.clone();
        match self.person(victim) {
            Some(person) => person.node = Some(program.run(&person.profile)?),
            None => self.relay.as_mut().ok_or("there is no relay")?.start()?,
        }
        Ok(())
    }

    const fn person(&mut self, victim: Victim) -> Option<&mut Person> {
        match victim {
            Victim::Sender => Some(&mut self.sender),
            Victim::Recipient => Some(&mut self.recipient),
            Victim::Carrier => self.carrier.as_mut(),
            Victim::Relay => None,
        }
    }

    pub(super) fn step(&self, text: &str) -> Option<Step> {
        self.sent.get(text).map(|sent| sent.step)
    }

    /// Processes the pending output of the running nodes.
    fn drain(&mut self) -> Result<(), Problem> {
        if let Some(node) = &mut self.sender.node {
            let lines = node.drain();
            self.on_sender_output(&lines);
        }
        if let Some(node) = &mut self.recipient.node {
            let lines = node.drain();
            self.on_recipient_output(&lines);
        }
        if let Some(carrier) = &mut self.carrier
            && let Some(node) = &mut carrier.node
        {
            node.drain();
        }
        Ok(())
    }

    fn on_recipient_output(&mut self, lines: &[Value]) {
        for line in lines {
            self.linked |=
                line["event"] == "peer_up" && line["identity"] == self.sender.profile.identity;
            if line["event"] == "received"
                && let Some(text) = line["message"]["text"].as_str()
            {
                *self.shown.entry(text.to_owned()).or_default() += 1;
            }
        }
    }

    fn on_sender_output(&mut self, lines: &[Value]) {
        for line in lines {
            let answered = line["ok"]["message_id"].as_str();
            let sent = self.sent.values_mut().find(|sent| match answered {
                Some(_) => sent.message_id.is_none() && line["id"] == sent.request,
                None => {
                    line["event"] == "state"
                        && sent.message_id.is_some()
                        && line["message_id"].as_str() == sent.message_id.as_deref()
                }
            });
            let Some(sent) = sent else { continue };
            if let Some(id) = answered {
                sent.message_id = Some(id.to_owned());
                sent.step = Step::Queued;
            }
            sent.step = match line["state"].as_str() {
                Some("handed") => sent.step.max(Step::Handed),
                Some("at relay") => sent.step.max(Step::AtRelay),
                Some("delivered") => Step::Delivered,
                _ => sent.step,
            };
        }
    }

    /// Waits until every message of the round that the sender committed is delivered, then compares
    /// both histories.
    pub(super) fn settle(&mut self, texts: &[String]) -> Result<RoundFailures, Problem> {
        let broken = crate::is_mutant_active();
        let patience = if broken { MUTANT_TIMEOUT } else { SETTLED_WITHIN };
        let deadline = Instant::now() + patience;
        let mut outgoing = self.sender.history()?;
        // Only messages in the sender's history can still be delivered.
        while Instant::now() < deadline && !all_delivered(&outgoing, texts) {
            let left = deadline.saturating_duration_since(Instant::now());
            let node = self.sender.node()?;
            // Progress produces a state event; a stuck node is polled again at the deadline.
            let event = node.wait_within(left, "a state", |line| line["event"] == "state").ok();
            if let Some(event) = event {
                self.on_sender_output(&[event]);
            }
            outgoing = self.sender.history()?;
        }
        let incoming = self.recipient.history()?;
        self.drain()?;
        let mut round = RoundFailures::default();
        for text in texts {
            let promised = self.sent.get(text).is_some_and(|sent| sent.message_id.is_some());
            let copies = incoming.iter().filter(|message| message["text"] == **text).count();
            let kept = outgoing.iter().find(|message| message["text"] == **text);
            if (promised || kept.is_some()) && copies == 0 {
                round.lost += 1;
            } else if kept.is_some_and(|message| message["state"] != "delivered") {
                round.unconfirmed += 1;
            }
            let shown = self.shown.get(text).copied().unwrap_or(0);
            if copies > 1 || shown > 1 {
                round.duplicated += 1;
            }
            self.sent.entry(text.clone()).and_modify(|sent| sent.request = 0);
        }
        Ok(round)
    }

    /// Checks that the carrier or relay was not bypassed, which would make the run meaningless.
    pub(super) fn check_links(&self) -> Result<(), Problem> {
        let around = self.linked && (self.carrier.is_some() || self.relay.is_some());
        if around { Err("sender and recipient were linked".to_owned()) } else { Ok(()) }
    }
}

impl Person {
    fn node(&mut self) -> Result<&mut Child, Problem> {
        self.node.as_mut().ok_or_else(|| "the node is not running".to_owned())
    }

    fn history(&mut self) -> Result<Vec<Value>, Problem> {
        let request = json!({"do": "history", "with": "other", "limit": 64});
        let answer = self.node()?.request(request)?;
        Ok(answer["messages"].as_array().cloned().unwrap_or_default())
    }
}

fn all_delivered(outgoing: &[Value], texts: &[String]) -> bool {
    let mut of_round =
        outgoing.iter().filter(|message| texts.iter().any(|text| message["text"] == **text));
    of_round.all(|message| message["state"] == "delivered")
}

/// Returns settings for a node with discovery disabled.
fn no_discovery_settings(port: u16, peers: &[u16]) -> String {
    let peers: Vec<String> = peers.iter().map(|port| format!("\"127.0.0.1:{port}\"")).collect();
    // An empty list is a configuration error.
    let peers =
        if peers.is_empty() { String::new() } else { format!("peers = [{}]\n", peers.join(", ")) };
    format!(
        "[network]\ntcp_port = {port}\ninterfaces = [\"lo\"]\nbeacons = false\nmdns = false\n\
         {peers}"
    )
}

/// Returns a port below the ephemeral range, so that it is still free when its process restarts.
fn free_port() -> Result<u16, Problem> {
    static NEXT: AtomicU16 = AtomicU16::new(20_000);
    loop {
        let port = NEXT.fetch_add(1, Ordering::Relaxed);
        if port >= 32_000 {
            return Err("no free port".to_owned());
        }
        if TcpListener::bind(("0.0.0.0", port)).is_ok() {
            return Ok(port);
        }
    }
}

impl RoundFailures {
    pub(super) const fn has_failure(&self) -> bool {
        self.lost + self.duplicated + self.unconfirmed > 0
    }

    pub(super) const fn add(&mut self, other: Self) {
        self.lost += other.lost;
        self.duplicated += other.duplicated;
        self.unconfirmed += other.unconfirmed;
    }
}

impl Victim {
    pub(super) const fn label(self) -> &'static str {
        match self {
            Self::Sender => "sender",
            Self::Recipient => "recipient",
            Self::Carrier => "carrier",
            Self::Relay => "relay",
        }
    }
}

impl Step {
    pub(super) const fn label(self) -> &'static str {
        match self {
            Self::Requested => "requested, not answered",
            Self::Queued => "queued, not handed over",
            Self::Handed => "handed over, not confirmed",
            Self::AtRelay => "at the relay, not confirmed",
            Self::Delivered => "delivered",
        }
    }
}
