//! Verifies externally that a sync completes between every write and its acknowledgement.
//!
//! Both nodes run under strace. Everything a node sends to its peer (`Ack`, receipts, messages) or
//! prints (responses, events) is a promise about its store. So no output may occur while the
//! write-ahead log has unsynced bytes, and there must be a sync between an input (a send request or
//! an envelope) and the next output. The nodes take turns, and each finishes its work before the
//! other continues. So each output belongs to the preceding input, also under load.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use clap::Args;
use serde_json::json;

use super::child::{Child, LOOPBACK, befriend, wait_delivered};
use super::system::{poll, shell};
use super::{Build, Problem, scratch};

#[derive(Args)]
pub(crate) struct Options {
    /// Number of sequential messages
    #[arg(long, default_value_t = 50)]
    messages: usize,
    /// The chat's timer in seconds, or 0 for none
    #[arg(long, default_value_t = 0)]
    timer: u32,
    #[command(flatten)]
    build: Build,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let program = options.build.program()?;
    let folder = scratch("syncs")?;
    let traces = [folder.path().join("alice.strace"), folder.path().join("bob.strace")];
    let alice = program.init(&folder.path().join("alice"), "alice", LOOPBACK)?;
    let bob = program.init(&folder.path().join("bob"), "bob", LOOPBACK)?;
    let (mut a, mut b) = (program.run(&alice)?, program.run(&bob)?);
    befriend((&mut a, &alice), (&mut b, &bob))?;
    a.request(json!({"do": "set_timer", "who": "other", "seconds": options.timer}))?;
    a.stop()?;
    b.stop()?;
    let mut a = program.run_under(&alice, &strace(&traces[0].display().to_string()))?;
    let mut b = program.run_under(&bob, &strace(&traces[1].display().to_string()))?;
    a.wait_for("the link", |line| line["event"] == "peer_up")?;
    b.wait_for("the link", |line| line["event"] == "peer_up")?;
    // A new link's first frames do not depend on stored data. They are done once a message is
    // through, so checking starts after that.
    let queued = a.request(json!({"do": "send", "to": "other", "text": "before"}))?;
    wait_delivered(&mut a, &queued["message_id"])?;
    let (sender, recipient) = (Traced::of(&a, &traces[0])?, Traced::of(&b, &traces[1])?);
    wait_until_idle(&[sender.node, recipient.node])?;
    for node in [&mut a, &mut b] {
        node.request(json!({"do": MARK}))?;
    }
    for number in 0..options.messages {
        let text = format!("message {number}");
        recipient.pause()?;
        let queued = a.request(json!({"do": "send", "to": "other", "text": text}))?;
        sender.pause()?;
        recipient.resume()?;
        b.wait_for("the message", |line| line["message"]["text"] == *text)?;
        recipient.pause()?;
        sender.resume()?;
        wait_delivered(&mut a, &queued["message_id"])?;
        wait_until_idle(&[sender.node])?;
        recipient.resume()?;
        wait_until_idle(&[sender.node, recipient.node])?;
    }
    a.stop()?;
    b.stop()?;
    let mut holds = true;
    for (who, path) in ["sender", "recipient"].into_iter().zip(&traces) {
        let seen = check_trace(path)?;
        println!(
            "{who:<10} {:>5} inputs, {:>5} log writes, {:>5} syncs, {:>5} promises, {} too early",
            seen.inputs,
            seen.writes,
            seen.syncs,
            seen.promises,
            seen.early.len()
        );
        for line in seen.early.iter().take(3) {
            println!("  early: {line}");
        }
        // Fewer would mean that the trace did not capture the workload.
        let seen_enough = |count: usize| count >= options.messages;
        let enough = [seen.inputs, seen.syncs, seen.promises].into_iter().all(seen_enough);
        if !enough {
            println!("  the trace has too few events for a verdict");
        }
        holds &= seen.early.is_empty() && enough;
    }
    Ok(holds)
}

fn strace(output: &str) -> Vec<&str> {
    let calls = "trace=pwrite64,fdatasync,fsync,write,writev,sendto,sendmsg,read,recvfrom";
    vec!["strace", "-f", "-yy", "-qq", "-s", "48", "-e", calls, "-o", output]
}

/// The process ids of a node and of its strace.
struct Traced {
    node: u32,
    tracer: u32,
}

impl Traced {
    fn of(tracer: &Child, trace: &Path) -> Result<Self, Problem> {
        let text = fs::read_to_string(trace).map_err(|e| format!("{}: {e}", trace.display()))?;
        let node = text.split(' ').next().and_then(|word| word.parse().ok());
        let node = node.ok_or_else(|| format!("{} names no process", trace.display()))?;
        Ok(Self { node, tracer: tracer.pid() })
    }

    /// Lets the node finish its work, and then holds it at its next system call.
    fn pause(&self) -> Result<(), Problem> {
        wait_until_idle(&[self.node])?;
        shell(&format!("kill -STOP {}", self.tracer)).map(drop)
    }

    fn resume(&self) -> Result<(), Problem> {
        shell(&format!("kill -CONT {}", self.tracer)).map(drop)
    }
}

/// Waits until every thread of these processes has slept from one look to the next. An answered
/// request would prove less, because another thread may still have output to write.
fn wait_until_idle(pids: &[u32]) -> Result<(), Problem> {
    let mut last = None;
    poll("idle nodes", || {
        let before = std::mem::replace(&mut last, switches_if_asleep(pids));
        Ok(before.is_some() && before == last)
    })
}

/// Returns each thread's counts of context switches, or `None` unless all threads are asleep.
fn switches_if_asleep(pids: &[u32]) -> Option<Vec<String>> {
    let mut counts = Vec::new();
    for pid in pids {
        for thread in fs::read_dir(format!("/proc/{pid}/task")).ok()? {
            let status = fs::read_to_string(thread.ok()?.path().join("status")).ok()?;
            status.lines().find(|line| line.starts_with("State:\tS"))?;
            counts.extend(status.lines().filter(|line| line.contains("ctxt_")).map(str::to_owned));
        }
    }
    Some(counts)
}

#[derive(Default)]
struct TraceStats {
    inputs: usize,
    writes: usize,
    syncs: usize,
    promises: usize,
    early: Vec<String>,
}

/// A read-only request that marks the start of the checked part of the trace.
const MARK: &str = "nearby";
/// Smaller than the smallest envelope, and larger than anything else sent here.
const ENVELOPE_MIN: i64 = 1000;

/// Analyses one node's trace.
fn check_trace(path: &Path) -> Result<TraceStats, Problem> {
    let trace = fs::read_to_string(path)
        .map_err(|error| format!("{}: {error} (is strace installed?)", path.display()))?;
    let mut judge = TraceChecker::default();
    let mut unfinished: BTreeMap<&str, &str> = BTreeMap::new();
    for line in trace.lines() {
        let (thread, call) = line.split_once(' ').unwrap_or(("", line));
        let call = call.trim_start();
        if let Some(start) = call.strip_suffix("<unfinished ...>") {
            unfinished.insert(thread, start);
            // Output counts from the start of its call, everything else from the end.
            if is_output(start) {
                judge.on_syscall(start, "");
            }
        } else if call.starts_with("<... ") {
            let start = unfinished.remove(thread).unwrap_or_default();
            if !is_output(start) {
                judge.on_syscall(start, call);
            }
        } else {
            judge.on_syscall(call, call);
        }
    }
    Ok(judge.seen)
}

/// Returns true if a call sends data to the peer or to standard output.
fn is_output(call: &str) -> bool {
    let writes = ["write(", "writev(", "sendto(", "sendmsg("];
    let to_peer = call.contains("<TCP") || call.contains("<socket:");
    writes.iter().any(|name| call.starts_with(name))
        && (to_peer || call.starts_with("write(1<pipe:"))
}

#[derive(Default)]
struct TraceChecker {
    /// True once the marker was seen.
    begun: bool,
    /// True while the write-ahead log has unsynced bytes.
    unsynced: bool,
    /// True if an input must be stored before the next output.
    sync_required: bool,
    seen: TraceStats,
}

impl TraceChecker {
    /// Processes a call, given its start and its end with the result.
    fn on_syscall(&mut self, call: &str, end: &str) {
        let result = end.rsplit("= ").next().and_then(|text| text.split(' ').next());
        let result: i64 = result.and_then(|text| text.parse().ok()).unwrap_or(-1);
        let log = call.contains("store.sqlite-wal>");
        if !self.begun {
            self.begun = call.starts_with("read(0<pipe:") && end.contains(MARK);
        } else if call.starts_with("pwrite64(") && log {
            self.seen.writes += 1;
            self.unsynced = true;
        } else if (call.starts_with("fdatasync(") || call.starts_with("fsync(")) && log {
            if result == 0 {
                self.seen.syncs += 1;
                (self.unsynced, self.sync_required) = (false, false);
            }
        } else if is_output(call) {
            self.seen.promises += 1;
            if self.unsynced || self.sync_required {
                self.seen.early.push(call.chars().take(120).collect());
            }
        } else if is_input(call, end, result) {
            self.seen.inputs += 1;
            self.sync_required = true;
        }
    }
}

/// Returns true if a call read a send request, or enough bytes for an envelope.
fn is_input(call: &str, end: &str, result: i64) -> bool {
    // For a call that blocked, the data is printed with its end.
    let request = call.starts_with("read(0<pipe:") && end.contains("send");
    let envelope = call.starts_with("recvfrom(") && call.contains("<TCP") && result > ENVELOPE_MIN;
    request || envelope
}

#[cfg(test)]
mod tests {
    use super::*;

    fn judged(trace: &str) -> TraceStats {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("trace");
        fs::write(&path, [BEGIN, trace].concat()).expect("written");
        check_trace(&path).expect("readable")
    }

    const BEGIN: &str = "6 read(0<pipe:[1]>, \"{\\\"do\\\":\\\"nearby\\\"\", 8192) = 25\n";
    const WRITE: &str = "7 pwrite64(9</p/store.sqlite-wal>, \"\"..., 4096, 0) = 4096\n";
    const SYNC: &str = "7 fdatasync(9</p/store.sqlite-wal>) = 0\n";
    const COMES: &str =
        "8 recvfrom(12<TCP:[127.0.0.1:1->127.0.0.1:2]>, \"\", 65536, 0, NULL, NULL) = 1530\n";
    const SEND: &str = "8 sendto(12<TCP:[127.0.0.1:1->127.0.0.1:2]>, \"\", 90, 0, NULL, 0) = 90\n";

    #[test]
    fn output_after_sync_passes_and_before_fails() {
        let good = judged(&[WRITE, SYNC, SEND].concat());
        assert_eq!((good.writes, good.syncs, good.promises, good.early.len()), (1, 1, 1, 0));
        let bad = judged(&[WRITE, SEND, SYNC].concat());
        assert_eq!(bad.early.len(), 1);
        let too_soon = judged(&[COMES, SEND, WRITE, SYNC].concat());
        assert_eq!(too_soon.early.len(), 1, "nothing was stored in between");
        let in_order = judged(&[COMES, WRITE, SYNC, SEND].concat());
        assert_eq!(in_order.early.len(), 0);
        let failed =
            judged(&[WRITE, "7 fdatasync(9</p/store.sqlite-wal>) = -1 EIO\n", SEND].concat());
        assert_eq!(failed.early.len(), 1);
    }

    #[test]
    fn unfinished_sync_does_not_count() {
        let begun = "7 fdatasync(9</p/store.sqlite-wal> <unfinished ...>\n";
        let ended = "7 <... fdatasync resumed>) = 0\n";
        assert_eq!(judged(&[WRITE, begun, SEND, ended].concat()).early.len(), 1);
        assert_eq!(judged(&[WRITE, begun, ended, SEND].concat()).early.len(), 0);
    }
}
