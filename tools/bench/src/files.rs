//! Test files and the requests that transfer them.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::child::Child;
use super::system::output;
use super::{Problem, argument};

pub(crate) const MIB: u64 = 1024 * 1024;
/// A larger file is never downloaded automatically, so the recipient can choose its destination.
pub(crate) const AUTOMATIC_MIB_MAX: u64 = 16;
/// The longest time without any progress in an undisturbed transfer.
const STALL_TIMEOUT: Duration = Duration::from_secs(90);
/// The time allowed for reading and hashing a file of up to 64 GiB.
const HASH_TIMEOUT: Duration = Duration::from_secs(900);

/// Writes a file of incompressible data and syncs it, so that no measurement pays for that.
pub(crate) fn create_random(path: &Path, bytes: u64) -> Result<(), Problem> {
    let written = || {
        let mut file = File::create(path)?;
        std::io::copy(&mut File::open("/dev/urandom")?.take(bytes), &mut file)?;
        file.sync_all()
    };
    written().map_err(|error| format!("{}: {error}", path.display()))
}

pub(crate) fn create_dir(path: &Path) -> Result<(), Problem> {
    std::fs::create_dir_all(path).map_err(|error| format!("{}: {error}", path.display()))
}

pub(crate) fn write(path: &Path, content: impl AsRef<[u8]>) -> Result<(), Problem> {
    std::fs::write(path, content).map_err(|error| format!("{}: {error}", path.display()))
}

/// Checks that `copy` equals `source` byte for byte, and removes it.
pub(crate) fn verify_and_remove(source: &Path, copy: &Path) -> Result<(), Problem> {
    output(Command::new("cmp").arg(source).arg(copy))
        .map_err(|why| format!("the copy is not intact: {why}"))?;
    std::fs::remove_file(copy).map_err(|error| format!("{}: {error}", copy.display()))
}

/// Sends a file to the contact `other` and returns the message id.
pub(crate) fn send(sender: &mut Child, path: &Path) -> Result<Value, Problem> {
    let id = sender.post(json!({"do": "send_file", "to": "other", "path": argument(path)}))?;
    let answer = sender.wait_within(HASH_TIMEOUT, "send_file", |line| line["id"] == id)?;
    let message = answer["ok"].get("message_id").cloned();
    message.ok_or_else(|| format!("the node refused the file: {}", answer["error"]["message"]))
}

/// Waits for a file's message and starts the download, into `folder` or else into the profile.
pub(crate) fn accept(
    recipient: &mut Child,
    message: &Value,
    folder: Option<&Path>,
) -> Result<(), Problem> {
    wait_until(recipient, message, "the file's message", |_| true)?;
    let to = folder.map(argument);
    recipient.request(json!({"do": "start_file", "message_id": message, "to": to})).map(|_| ())
}

/// Returns the message id and the file, if `line` is an event about a message with a file.
pub(crate) fn file_in_event(line: &Value) -> Option<(&Value, &Value)> {
    let item = line.get("item").filter(|_| line["event"] == "message_changed")?;
    Some((&item["message"]["message_id"], item.get("file")?))
}

/// Waits for an event that reports a message's file in `state`.
pub(crate) fn wait_for_state(
    node: &mut Child,
    message: &Value,
    state: &str,
) -> Result<(), Problem> {
    wait_until(node, message, &format!("the state {state}"), |file| file["state"] == state)
}

fn wait_until(
    node: &mut Child,
    message: &Value,
    what: &str,
    fits: impl Fn(&Value) -> bool,
) -> Result<(), Problem> {
    let (mut last, mut deadline) = (Value::Null, Instant::now() + STALL_TIMEOUT);
    loop {
        let left = deadline.saturating_duration_since(Instant::now());
        let is_ours = |line: &Value| file_in_event(line).is_some_and(|(id, _)| id == message);
        let event = node.wait_within(left, what, is_ours);
        let event = event.map_err(|why| format!("{why}; last seen: {last}"))?;
        let file = &event["item"]["file"];
        if fits(file) {
            return Ok(());
        }
        if file["done"] != last["done"] {
            deadline = Instant::now() + STALL_TIMEOUT;
        }
        last = file.clone();
    }
}
