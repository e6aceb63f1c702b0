//! Measures groups with one process per member. Everybody joins by the creator's link.

use std::fs;
use std::time::{Duration, Instant};

use clap::Args;
use serde_json::{Value, json};

use super::child::{Child, LOOPBACK, Profile, Program, exchange_cards, wait_registered};
use super::relay::{Relay, RelayBuild};
use super::system::poll;
use super::table::{ms, percentile, print_against_limit};
use super::{Build, Problem, files, scratch};

const HOST: &str = "127.0.0.1";
const GROUP: &str = "group:all";
const NO_DISCOVERY: &str = "[network]\ninterfaces = [\"lo\"]\nbeacons = false\nmdns = false\n";
/// All members share this machine's cores while they join.
const JOIN_TIMEOUT: Duration = Duration::from_secs(1800);
const FILE_BYTES: u64 = 20 << 20;
const TEXT_BYTES_MAX: u64 = 500_000;

#[derive(Args)]
pub(crate) struct Options {
    /// Number of members in the large group
    #[arg(long, default_value_t = 200)]
    members: usize,
    /// Texts per measurement
    #[arg(long, default_value_t = 9)]
    times: usize,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

/// Running nodes, of which the first has created the group.
struct Members {
    nodes: Vec<Child>,
    profiles: Vec<Profile>,
    folder: tempfile::TempDir,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let (program, folder) = (options.build.program()?, scratch("groups")?);
    let mut relay = Relay::init(
        &options.relay.program()?,
        &folder.path().join("relay"),
        &format!("{HOST}:45891"),
        Vec::new(),
    )?;
    relay.start()?;
    Ok(room(&program, options)?
        & chain(&program, options)?
        & backlog(&program)?
        & shared_file(&program, &relay)?
        & large(&program, &relay, options)?)
}

fn room(program: &Program, options: &Options) -> Result<bool, Problem> {
    let mut all = Members::start(program, 10, LOOPBACK)?;
    all.join()?;
    Ok(print_against_limit(
        "a text to 10 on a LAN",
        all.time_texts(options.times)?,
        Duration::from_millis(200),
    ))
}

fn chain(program: &Program, options: &Options) -> Result<bool, Problem> {
    let mut all = Members::start(program, 5, NO_DISCOVERY)?;
    for at in 1..all.nodes.len() {
        let ([.., before], [next, ..]) = all.nodes.split_at_mut(at) else { continue };
        exchange_cards((before, "before"), (next, "next"))?;
        let port = before.request(json!({"do": "status"}))?["port"].take();
        next.request(json!({"do": "add_peer", "address": format!("{HOST}:{port}")}))?;
    }
    let link = all.link()?;
    for at in 1..all.nodes.len() {
        all.nodes[at].request(json!({"do": "group_join", "link": link}))?;
        wait_for_members(&mut all.nodes[0], at + 1)?;
    }
    Ok(print_against_limit(
        "each of 3 forwarders",
        all.time_texts(options.times)? / 3,
        Duration::from_secs(2),
    ))
}

fn backlog(program: &Program) -> Result<bool, Problem> {
    let (mut all, mut samples) = (Members::start(program, 2, LOOPBACK)?, Vec::new());
    all.join()?;
    for _ in 0..3 {
        all.nodes.remove(1).stop()?;
        let sent = (0..1000).map(|_| send(&mut all.nodes[0])).collect::<Result<Vec<_>, _>>()?;
        let mut reader = program.run(&all.profiles[1])?;
        reader.wait_for("the link", |line| line["event"] == "peer_up")?;
        let began = Instant::now();
        sent.iter().try_for_each(|id| wait_for_item(&mut reader, id))?;
        samples.push(began.elapsed());
        all.nodes.push(reader);
    }
    Ok(print_against_limit(
        "catching up on 1,000 texts",
        percentile(&samples, 50),
        Duration::from_secs(3),
    ))
}

fn shared_file(program: &Program, relay: &Relay) -> Result<bool, Problem> {
    let mut all = Members::at_relay(program, 20, relay)?;
    let path = all.folder.path().join("file");
    files::create_random(&path, FILE_BYTES)?;
    let id =
        all.nodes[0].request(json!({"do": "send_file", "to": GROUP, "path": path}))?["message_id"]
            .take();
    for node in &mut all.nodes[1..] {
        wait_for_item(node, &id)?;
        node.request(json!({"do": "start_file", "message_id": id}))?;
        node.wait_for("the file", |line| line["item"]["file"]["state"] == "complete")?;
    }
    let ratio = relay.counter("blob_bytes_uploaded_total")? as f64 / FILE_BYTES as f64;
    println!("{:<28} {ratio:>12.3}", "uploads of 20 MiB for 20");
    Ok(ratio < 1.1)
}

fn large(program: &Program, relay: &Relay, options: &Options) -> Result<bool, Problem> {
    let began = Instant::now();
    let mut all = Members::at_relay(program, options.members, relay)?;
    println!(
        "{:<28} {:>12}",
        format!("{} start and join at once", options.members),
        ms(began.elapsed())
    );
    // The readers would compete with the author for the cores.
    all.nodes.truncate(1);
    let (author, mut cpu, mut times, mut sizes) =
        (&mut all.nodes[0], Vec::new(), Vec::new(), Vec::new());
    for _ in 0..options.times {
        author.poll_until("a quiet group", &json!({"do": "group", "group": GROUP}), |line| {
            (line["waiting"] == 0).then_some(())
        })?;
        let (stored, bytes) =
            (relay.counter("envelopes_stored_total")?, relay.counter("held_bytes")?);
        let (before, began) = (cpu_time(author)?, Instant::now());
        let id = send(author)?;
        poll("the deposits", || {
            Ok(relay.counter("envelopes_stored_total")? + 1 >= stored + options.members as u64)
        })?;
        times.push(began.elapsed());
        author.poll_until(
            "the relay's receipts",
            &json!({"do": "item", "message_id": id}),
            |line| {
                line["item"]["readers"]
                    .as_array()?
                    .iter()
                    .all(|one| one["label"]["id"] == "view-group-sent-to")
                    .then_some(())
            },
        )?;
        cpu.push(cpu_time(author)?.saturating_sub(before));
        sizes.push(relay.counter("held_bytes")?.saturating_sub(bytes));
        author.drain();
    }
    sizes.sort_unstable();
    let size = sizes.get(sizes.len() / 2).copied().unwrap_or_default();
    println!("{:<28} {size:>12}   limit {TEXT_BYTES_MAX:>12}", "a text: bytes at the relay");
    Ok(print_against_limit(
        "a text: author's CPU",
        percentile(&cpu, 50),
        Duration::from_millis(200),
    ) & print_against_limit(
        "a text: at the relay for all",
        percentile(&times, 50),
        Duration::from_secs(5),
    ) & (size <= TEXT_BYTES_MAX))
}

impl Members {
    fn start(program: &Program, count: usize, settings: &str) -> Result<Self, Problem> {
        let folder = scratch("members")?;
        let init = |number: usize| {
            program.init(&folder.path().join(number.to_string()), "member", settings)
        };
        let profiles = (0..count).map(init).collect::<Result<Vec<_>, _>>()?;
        Ok(Self {
            nodes: profiles.iter().map(|one| program.run(one)).collect::<Result<_, _>>()?,
            profiles,
            folder,
        })
    }

    fn at_relay(program: &Program, count: usize, relay: &Relay) -> Result<Self, Problem> {
        let mut all = Self::start(program, count, &format!("{NO_DISCOVERY}{}", relay.settings()))?;
        all.nodes.iter_mut().try_for_each(|node| wait_registered(node, HOST))?;
        all.join().map(|()| all)
    }

    fn link(&mut self) -> Result<Value, Problem> {
        let owner = &mut self.nodes[0];
        owner.request(json!({"do": "group_create", "name": "all"}))?;
        owner.request(json!({"do": "group_change", "group": GROUP, "action": "open_link"}))?;
        Ok(owner.request(json!({"do": "group", "group": GROUP}))?["link"]["address"].take())
    }

    fn join(&mut self) -> Result<(), Problem> {
        let (link, count) = (self.link()?, self.nodes.len());
        for node in &mut self.nodes[1..] {
            node.request(json!({"do": "group_join", "link": link}))?;
        }
        let (began, mut complete) = (Instant::now(), vec![false; count]);
        // Every output is read in turn, because each event lists all members.
        while complete.contains(&false) {
            for (node, is_complete) in self.nodes.iter_mut().zip(&mut complete) {
                *is_complete |= node.drain().iter().any(|line| has_members(line, count));
            }
            if began.elapsed() > JOIN_TIMEOUT {
                return Err("timed out waiting for the joins".to_owned());
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        Ok(())
    }

    /// Returns the median time until all have a text.
    fn time_texts(&mut self, times: usize) -> Result<Duration, Problem> {
        let mut samples = Vec::new();
        for _ in 0..times {
            let (began, id) = (Instant::now(), send(&mut self.nodes[0])?);
            self.nodes.iter_mut().try_for_each(|node| wait_for_item(node, &id))?;
            samples.push(began.elapsed());
        }
        Ok(percentile(&samples, 50))
    }
}

fn has_members(line: &Value, count: usize) -> bool {
    line["group"]["members"]
        .as_array()
        .is_some_and(|all| all.iter().filter(|one| one["role"] != "invited").count() == count)
}

fn wait_for_members(node: &mut Child, count: usize) -> Result<(), Problem> {
    node.wait_for("a join", |line| has_members(line, count)).map(drop)
}

fn send(node: &mut Child) -> Result<Value, Problem> {
    node.drain();
    let request = json!({"do": "send", "to": GROUP, "text": "Is the bridge open?"});
    Ok(node.request(request)?["message_id"].take())
}

fn wait_for_item(node: &mut Child, id: &Value) -> Result<(), Problem> {
    node.wait_for("a message", |line| line["item"]["message"]["message_id"] == *id).map(drop)
}

/// Returns the CPU time of all of a node's threads.
fn cpu_time(node: &Child) -> Result<Duration, Problem> {
    let threads =
        fs::read_dir(format!("/proc/{}/task", node.pid())).map_err(|error| error.to_string())?;
    let of = |thread: fs::DirEntry| {
        fs::read_to_string(thread.path().join("schedstat"))
            .ok()?
            .split(' ')
            .next()?
            .parse::<u64>()
            .ok()
    };
    Ok(Duration::from_nanos(threads.flatten().filter_map(of).sum()))
}
