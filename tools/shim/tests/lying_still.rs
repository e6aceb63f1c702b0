//! Regression tests for deliveries that stalled for minutes although both users were online. They
//! use real processes, a real relay and adjusted clocks, and expect delivery to resume immediately.
#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;
use tortalk_relay::env::OsEntropy;
use tortalk_relay::key_file;
use tortalk_relay::store::sqlite::SqliteBackend;

/// Far longer than delivery takes on a busy host, and far shorter than the stalls.
const TEST_TIMEOUT: Duration = Duration::from_secs(60);
const DAY_MS: u64 = 24 * 3600 * 1000;

/// A running node or relay with its control channel.
struct Target {
    child: Child,
    control: BufReader<UnixStream>,
}

impl Target {
    fn start(kind: &str, control: &Path, options: &[&str]) -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_tortalk-shim"));
        command.arg(kind).arg("--control").arg(control).args(options);
        let child = command.stdin(Stdio::null()).stdout(Stdio::null()).spawn().unwrap();
        let stream = wait_for("its control channel", || UnixStream::connect(control).ok());
        Self { child, control: BufReader::new(stream) }
    }

    fn request(&mut self, what: &str, with: Value) -> Value {
        let mut ask = with;
        (ask["id"], ask["do"]) = (1.into(), what.into());
        writeln!(self.control.get_mut(), "{ask}").unwrap();
        let mut line = String::new();
        self.control.read_line(&mut line).unwrap();
        let mut answer: Value = serde_json::from_str(&line).unwrap();
        assert!(answer.get("error").is_none(), "{what}: {answer}");
        answer["ok"].take()
    }

    fn texts_of(&mut self, identity: &str) -> Vec<String> {
        let inbox = self.request("inbox", json!({"identity": identity}));
        let texts = inbox["messages"].as_array().unwrap().iter();
        texts.map(|message| message["text"].as_str().unwrap().to_owned()).collect()
    }

    /// Shuts it down gracefully.
    fn stop(mut self) {
        let pid = rustix::process::Pid::from_child(&self.child);
        rustix::process::kill_process(pid, rustix::process::Signal::TERM).unwrap();
        self.child.wait().unwrap();
    }
}

impl Drop for Target {
    fn drop(&mut self) {
        // It may have been stopped already.
        let _gone = self.child.kill();
        let _waited = self.child.wait();
    }
}

/// Polls until the closure returns a value.
#[track_caller]
fn wait_for<T>(what: &str, mut look: impl FnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + TEST_TIMEOUT;
    loop {
        if let Some(found) = look() {
            return found;
        }
        assert!(Instant::now() < deadline, "{what} did not come in {TEST_TIMEOUT:?}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// A directory with a relay and two users who can reach each other only through it.
struct Fixture {
    dir: TempDir,
    port: u16,
}

impl Fixture {
    fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        key_file::create(&dir.path().join("relay"), &mut OsEntropy).unwrap();
        let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
        for name in ["alice", "bob"] {
            let profile = dir.path().join(name);
            fs::create_dir_all(profile.join("cards")).unwrap();
            fs::write(profile.join("cards/blocked.txt"), "").unwrap();
            let settings = format!(
                "[network]\ninterfaces = [\"lo\"]\nbeacons = false\nmdns = false\n\
                 [[relays]]\nurl = \"http://127.0.0.1:{port}\"\n"
            );
            fs::create_dir_all(profile.join("profile")).unwrap();
            fs::write(profile.join("profile/settings.toml"), settings).unwrap();
        }
        Self { dir, port }
    }

    fn folder(&self) -> PathBuf {
        self.dir.path().join("relay")
    }

    fn relay(&self) -> Target {
        let (folder, listen) = (self.folder(), format!("127.0.0.1:{}", self.port));
        let options = ["--data", folder.to_str().unwrap(), "--listen", &listen];
        Target::start("relay", &self.dir.path().join("relay.sock"), &options)
    }

    fn person(&self, name: &str) -> Target {
        let dir = self.dir.path().join(name);
        let (profile, cards) = (dir.join("profile"), dir.join("cards"));
        let options = ["--profile", profile.to_str().unwrap(), "--cards", cards.to_str().unwrap()];
        Target::start("node", &dir.join("control.sock"), &options)
    }

    /// Returns both users with their identities, once each knows the other's relay.
    fn people(&self) -> [(Target, String); 2] {
        let mut people = ["alice", "bob"].map(|name| {
            let mut person = self.person(name);
            let identity =
                person.request("hello", json!({}))["identity"].as_str().unwrap().to_owned();
            (person, identity)
        });
        let host = "127.0.0.1".bytes().map(|byte| format!("{byte:02x}")).collect::<String>();
        let cards = people.each_mut().map(|(person, _)| {
            wait_for("a card that names the relay", || {
                let card = person.request("card.export", json!({}))["card"].as_str()?.to_owned();
                card.contains(&host).then_some(card)
            })
        });
        people[0].0.request("contacts.import", json!({"card": cards[1]}));
        people[1].0.request("contacts.import", json!({"card": cards[0]}));
        people
    }
}

fn send(from: &mut Target, to: &str, text: &str) -> String {
    let sent = from.request("send", json!({"identity": to, "text": text}));
    sent["message_id"].as_str().unwrap().to_owned()
}

#[track_caller]
fn wait_for_texts(to: &mut Target, from: &str, texts: &[&str]) {
    wait_for("what was written", || (to.texts_of(from) == texts).then_some(()));
}

#[track_caller]
fn wait_for_state(person: &mut Target, message_id: &str, state: &str) {
    let ask = json!({"message_id": message_id});
    wait_for(state, || (person.request("state", ask.clone())["state"] == state).then_some(()));
}

// req: RLC-29
#[test]
fn relay_restored_from_an_older_database() {
    let place = Fixture::new();
    let relay = place.relay();
    let [(mut alice, me), (mut bob, them)] = place.people();
    send(&mut alice, &them, "before");
    wait_for_texts(&mut bob, &me, &["before"]);
    bob.stop();
    relay.stop();
    let (folder, copy) = (place.folder(), place.dir.path().join("copy"));
    copy_files(&folder, &copy);

    let relay = place.relay();
    let lost = send(&mut alice, &them, "since");
    wait_for_state(&mut alice, &lost, "at relay");
    relay.stop();
    fs::remove_dir_all(&folder).unwrap();
    copy_files(&copy, &folder);
    // As `tortalk-relay restored` does.
    let backend = SqliteBackend::open(&folder, &mut OsEntropy).unwrap();
    backend.renew_epoch(&mut OsEntropy).unwrap();
    drop(backend);

    let _relay = place.relay();
    let mut bob = place.person("bob");
    wait_for_texts(&mut bob, &me, &["before", "since"]);
}

fn copy_files(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    fs::set_permissions(to, fs::metadata(from).unwrap().permissions()).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        fs::copy(&path, to.join(path.file_name().unwrap())).unwrap();
    }
}

// req: REQ-34
#[test]
fn user_returns_after_forty_days() {
    let place = Fixture::new();
    let mut relay = place.relay();
    let [(mut alice, me), (bob, them)] = place.people();
    bob.stop();
    send(&mut alice, &them, "on the first day");
    for (days, text) in [(30, Some("on day 30")), (10, None)] {
        for target in [&mut relay, &mut alice] {
            target.request("clock.advance", json!({"ms": days * DAY_MS}));
        }
        if let Some(text) = text {
            send(&mut alice, &them, text);
        }
    }
    let mut bob = place.person("bob");
    bob.request("clock.advance", json!({"ms": 40 * DAY_MS}));
    wait_for_texts(&mut bob, &me, &["on the first day", "on day 30"]);
}

// req: RLY-71
#[test]
fn a_relay_that_began_in_1970_gets_the_right_time() {
    let place = Fixture::new();
    let mut relay = place.relay();
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap();
    let now = u64::try_from(now.as_millis()).unwrap();
    relay.request("clock.set", json!({"unix_ms": 1000}));
    let [(mut alice, me), (mut bob, them)] = place.people();
    send(&mut alice, &them, "in 1970");
    relay.request("clock.set", json!({"unix_ms": now}));
    send(&mut alice, &them, "today");
    wait_for_texts(&mut bob, &me, &["in 1970", "today"]);
}
