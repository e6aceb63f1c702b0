//! Files and pools on a link with a round trip of 600 ms and 5 % loss.

use std::path::Path;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::super::wire::{ADDRESSES, Shape, Tally, Wire};
use super::{CARRYING, Host, MEETING_TIME, Stage, all_at_once, kilobytes, median, report};
use crate::child::{Child, Profile, parent_bound_command};
use crate::system::{Server, output};
use crate::{Problem, argument, files};

const FILE_BYTES: u64 = 200_000;
/// The limit for the file's time and bytes, relative to a plain TCP copy.
const RATIO_MAX: f64 = 1.6;
/// By then the file has filled every queue that it is going to fill.
const TEXT_AFTER: Duration = Duration::from_secs(30);
const TEXT_SECONDS_MAX: f64 = 10.0;
const TEXT: &str = "behind the file";
const POOL_BYTES_MIN: u64 = 110_000;
/// The texts that make such a pool: one wrapper of the largest size, and small ones.
const POOL_TEXTS: [(usize, usize); 2] = [(1, 40_000), (21, 20)];
/// The timeout for a link to come up, and for a transfer.
const TIMEOUT: Duration = Duration::from_secs(420);
/// An unoptimised build on a busy machine needs many minutes.
const MINING_TIMEOUT: Duration = Duration::from_secs(1800);
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// A connection with more traffic than a handshake and a greeting has carried data.
const GREETING_BYTES_MAX: u64 = 24_000;

/// One transfer. What has not arrived in time has the duration [`TIMEOUT`].
struct Transfer {
    time: Duration,
    text_time: Duration,
    tally: Tally,
}

pub(super) fn compare_file(stage: &Stage) -> Result<Vec<bool>, Problem> {
    let rounds = all_at_once(&stage.seeds, |&seed| {
        let shape = Shape::thin(20, seed);
        let tools: [fn(&Stage, Shape) -> _; 2] = [send_file, copy_file];
        let both = all_at_once(&tools, |tool| tool(stage, shape))?;
        println!(
            "file at 20 kbit/s, seed {seed}: {}; the text {:.1?}; plain TCP: {}",
            both[0].describe(),
            both[0].text_time,
            both[1].describe()
        );
        Ok(both)
    })?;
    let time = |tool: usize| median(rounds.iter().map(|both| both[tool].time)).as_secs_f64();
    let size = |tool: usize| kilobytes(median(rounds.iter().map(|both| both[tool].tally.bytes)));
    let text = median(rounds.iter().map(|both| both[0].text_time)).as_secs_f64();
    let times = format!("the file's time, {:.0} s against {:.0} s", time(0), time(1));
    let sizes = format!("the file's traffic, {:.0} kB against {:.0} kB", size(0), size(1));
    Ok(vec![
        report(&times, time(0) / time(1), RATIO_MAX, "×"),
        report(&sizes, size(0) / size(1), RATIO_MAX, "×"),
        report("a text behind the file", text, TEXT_SECONDS_MAX, "s"),
    ])
}

pub(super) fn check_file(stage: &Stage) -> Result<Vec<bool>, Problem> {
    all_at_once(&stage.seeds, |&seed| {
        let transfer = send_file(stage, Shape::thin(10, seed))?;
        let (outcome, text) = (transfer.describe(), transfer.text_time);
        println!("file at 10 kbit/s, seed {seed}: {outcome}; the text {text:.1?}");
        Ok(transfer.is_unbroken() && text < TIMEOUT)
    })
}

/// Lets a stranger fetch a pool. The rounds use copies of one, because its proofs take long.
pub(super) fn check_pool(stage: &Stage) -> Result<Vec<bool>, Problem> {
    let original = fill_pool(stage)?;
    all_at_once(&stage.seeds, |&seed| {
        let (wire, copy) = (Wire::new(Shape::thin(10, seed))?, stage.new_path());
        output(Command::new("cp").arg("-a").arg(&original.dir).arg(&copy))?;
        let mut author = stage.start(&stage.program.load_profile(&copy)?, &wire.hosts[0])?;
        let (stranger, size) = (stage.profile(CARRYING)?, pool_bytes(&mut author)?);
        sleep(MEETING_TIME);
        wire.take_tally();
        let mut stranger = stage.start(&stranger, &wire.hosts[1])?;
        let started = Instant::now();
        // The author goes on adding wrappers.
        while started.elapsed() < TIMEOUT && pool_bytes(&mut stranger)? < size {
            sleep(POLL_INTERVAL);
        }
        let time = started.elapsed().min(TIMEOUT);
        let transfer = Transfer { time, text_time: Duration::ZERO, tally: wire.take_tally() };
        let (kilobytes, outcome) = (kilobytes(size), transfer.describe());
        println!("pool of {kilobytes:.0} kB at 10 kbit/s, seed {seed}: {outcome}");
        Ok(size >= POOL_BYTES_MIN && transfer.is_unbroken())
    })
}

/// Returns a profile whose pool has its texts for an absent contact.
fn fill_pool(stage: &Stage) -> Result<Profile, Problem> {
    let (host, [profile, _absent]) = (Host::new()?, stage.contacts(CARRYING)?);
    let mut author = stage.start(&profile, &host)?;
    for length in POOL_TEXTS.iter().flat_map(|&(count, length)| vec![length; count]) {
        author.request(json!({"do": "send", "to": "other", "text": "x".repeat(length)}))?;
    }
    author.poll_within(
        MINING_TIMEOUT,
        "the proofs of work",
        &json!({"do": "routes"}),
        |routes| {
            sleep(POLL_INTERVAL);
            let pool = &routes["pool"];
            (pool["preparing"] == 0 && pool["bytes"].as_u64()? >= POOL_BYTES_MIN).then_some(())
        },
    )?;
    author.stop()?;
    Ok(profile)
}

fn pool_bytes(node: &mut Child) -> Result<u64, Problem> {
    let routes = node.request(json!({"do": "routes"}))?;
    routes["pool"]["bytes"].as_u64().ok_or_else(|| "the node has no pool".to_owned())
}

impl Transfer {
    /// Returns the number of connections that ended after they had carried data.
    fn breaks(&self) -> usize {
        let all = self.tally.connections.values();
        all.filter(|it| it.has_ended && it.bytes > GREETING_BYTES_MAX).count()
    }

    fn is_unbroken(&self) -> bool {
        self.time < TIMEOUT && self.breaks() == 0
    }

    fn describe(&self) -> String {
        format!(
            "{} {:.0} s, {:.0} kB, {} connections, {} ended with data",
            if self.time < TIMEOUT { "arrived in" } else { "NOT ARRIVED after" },
            self.time.as_secs_f64(),
            kilobytes(self.tally.bytes),
            self.tally.connections.len(),
            self.breaks()
        )
    }
}

/// Sends the file between two contacts who have met on this link, and a text behind it.
fn send_file(stage: &Stage, shape: Shape) -> Result<Transfer, Problem> {
    let (wire, source, profiles) = (Wire::new(shape)?, stage.new_path(), stage.contacts("")?);
    files::create_random(&source, FILE_BYTES)?;
    let mut sender = stage.start(&profiles[0], &wire.hosts[0])?;
    let mut recipient = stage.start(&profiles[1], &wire.hosts[1])?;
    let hello = sender.request(json!({"do": "send", "to": "other", "text": "hello"}))?;
    sender.wait_within(TIMEOUT, "a first text to be delivered", |line| {
        line["message_id"] == hello["message_id"] && line["state"] == "delivered"
    })?;
    wire.take_tally();

    let started = Instant::now();
    let message = files::send(&mut sender, &source)?;
    let (mut time, mut text_time, mut text_sent) = (None, None, None);
    while started.elapsed() < TIMEOUT && (time.is_none() || text_time.is_none()) {
        sleep(POLL_INTERVAL);
        if text_sent.is_none() && started.elapsed() >= TEXT_AFTER {
            text_sent = Some(Instant::now());
            sender.request(json!({"do": "send", "to": "other", "text": TEXT}))?;
        }
        for line in recipient.drain() {
            if line["event"] == "received" && line["message"]["text"] == TEXT {
                text_time = text_sent.map(|at| at.elapsed());
            }
            let file = files::file_in_event(&line).filter(|(id, _)| **id == message);
            if file.is_some_and(|(_, file)| file["state"] == "complete") {
                time.get_or_insert_with(|| started.elapsed());
            }
        }
    }
    let tally = wire.take_tally();
    if time.is_some() {
        verify_received(stage, &mut recipient, &message, &source)?;
    }
    Ok(Transfer { time: time.unwrap_or(TIMEOUT), text_time: text_time.unwrap_or(TIMEOUT), tally })
}

fn verify_received(
    stage: &Stage,
    recipient: &mut Child,
    message: &Value,
    source: &Path,
) -> Result<(), Problem> {
    let folder = stage.new_path();
    files::create_dir(&folder)?;
    let to = argument(&folder);
    recipient.request(json!({"do": "save_file", "message_id": message, "to": to, "name": "a"}))?;
    files::verify_and_remove(source, &folder.join("a"))
}

/// Copies the file over one TCP connection, without encryption or framing.
fn copy_file(stage: &Stage, shape: Shape) -> Result<Transfer, Problem> {
    const PORT: u16 = 9000;
    let (wire, source, copy) = (Wire::new(shape)?, stage.new_path(), stage.new_path());
    files::create_random(&source, FILE_BYTES)?;
    let script = format!(
        "import signal, socket, sys\n\
         peer, _ = socket.create_server(('', {PORT})).accept()\n\
         peer.sendall(open(sys.argv[1], 'rb').read())\n\
         signal.pause()"
    );
    let mut server = parent_bound_command(&wire.hosts[0].wrapper());
    let _server =
        Server::start("python3", server.args(["python3", "-c", &script]).arg(&source), PORT)?;
    wire.take_tally();
    let started = Instant::now();
    wire.hosts[1].shell(&format!(
        "timeout {} bash -c 'head -c {FILE_BYTES} < /dev/tcp/{}/{PORT}' > '{}'",
        TIMEOUT.as_secs(),
        ADDRESSES[0],
        copy.display()
    ))?;
    let (time, mut tally) = (started.elapsed(), wire.take_tally());
    // This connection ends because it is done.
    tally.connections.values_mut().for_each(|connection| connection.has_ended = false);
    files::verify_and_remove(&source, &copy)?;
    Ok(Transfer { time, text_time: Duration::ZERO, tally })
}
