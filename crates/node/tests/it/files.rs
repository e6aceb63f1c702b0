//! Attachments between real nodes.

mod care;
mod devices;
mod links;
mod offers;
mod relays;
#[cfg(unix)]
mod tor;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tortalk_model::entropy::Entropy as _;
use tortalk_node::control::protocol::{FileLine, FileState, FileWait, RequestError, Response};
use tortalk_node::profile::attachments;
use tortalk_testkit::Seeded;

use crate::support::{DEADLINE, Person, Running};

const KIB: usize = 1024;
const MIB: usize = 1024 * KIB;

/// Alice sends and Bob receives. They are contacts, and not linked yet.
struct Pair {
    people: [Person; 2],
    alice: Running,
    bob: Running,
    /// For sources.
    outbox: TempDir,
    /// For saved files.
    inbox: TempDir,
}

impl Pair {
    async fn linked() -> Self {
        let pair = Self::unlinked().await;
        pair.alice.dial(&pair.bob).await;
        pair
    }

    async fn unlinked() -> Self {
        let people = [Person::new("alice"), Person::new("bob")];
        let (alice, bob) = (people[0].start_quiet().await, people[1].start_quiet().await);
        Self::of(people, alice, bob).await
    }

    async fn of(people: [Person; 2], alice: Running, bob: Running) -> Self {
        for (from, to) in [(&alice, &bob), (&bob, &alice)] {
            let Response::OwnCard(own) = from.run(json!({"do": "own_card"})).await else {
                panic!()
            };
            to.run(json!({"do": "import", "card": own.card, "name": from.name})).await;
        }
        Self { people, alice, bob, outbox: TempDir::new().unwrap(), inbox: TempDir::new().unwrap() }
    }

    /// Sends a new file of this size. Returns its message and its content.
    async fn send(&self, size: usize) -> (String, Vec<u8>) {
        let (path, bytes) = (self.source(size), content(size));
        std::fs::write(&path, &bytes).unwrap();
        (self.alice.queue(json!({"do": "send_file", "to": "bob", "path": path})).await, bytes)
    }

    fn source(&self, size: usize) -> PathBuf {
        self.outbox.path().join(format!("{size}.bin"))
    }

    /// Waits until both sides show the file as received, and checks Bob's copy.
    async fn expect_received(&self, id: &str, bytes: &[u8]) {
        self.bob.until_state(id, FileState::Complete).await;
        self.alice.until_state(id, FileState::Complete).await;
        assert!(self.bob.content(id).await == bytes, "{} bytes differ", bytes.len());
    }

    async fn restart_bob(mut self) -> Self {
        self.bob.stop().await;
        self.bob = self.people[1].start_quiet().await;
        self
    }
}

impl Running {
    async fn try_run(&self, request: Value) -> Result<Response, RequestError> {
        self.ask(serde_json::from_value(request).unwrap()).await
    }

    async fn run(&self, request: Value) -> Response {
        self.try_run(request.clone()).await.unwrap_or_else(|error| panic!("{request}: {error}"))
    }

    async fn act(&self, action: &str, id: &str) {
        self.run(json!({"do": action, "message_id": id})).await;
    }

    async fn queue(&self, request: Value) -> String {
        let Response::Queued(queued) = self.run(request).await else { panic!("not queued") };
        queued.message_id
    }

    async fn file(&self, id: &str) -> Option<FileLine> {
        match self.try_run(json!({"do": "item", "message_id": id})).await {
            Ok(Response::Item { item }) => item.file.map(|file| *file),
            _ => None,
        }
    }

    async fn until_file(&self, id: &str, wanted: impl Fn(&FileLine) -> bool) -> FileLine {
        let deadline = tokio::time::Instant::now() + self.deadline;
        loop {
            match self.file(id).await {
                Some(file) if wanted(&file) => return file,
                last => assert!(tokio::time::Instant::now() < deadline, "{}: {last:#?}", self.name),
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    async fn until_state(&self, id: &str, state: FileState) -> FileLine {
        self.until_file(id, |file| file.state == state).await
    }

    async fn until_waiting(&self, id: &str, reason: FileWait) -> FileLine {
        self.until_file(id, |file| file.waiting_for == Some(reason)).await
    }

    /// Saves a copy of a file and returns its bytes.
    async fn content(&self, id: &str) -> Vec<u8> {
        let folder = TempDir::new().unwrap();
        let saved =
            self.run(json!({"do": "save_file", "message_id": id, "to": folder.path()})).await;
        let Response::Saved { path } = saved else { panic!("not saved") };
        std::fs::read(path).unwrap()
    }
}

/// A link from Alice to Bob that lets only so many of her bytes through.
struct Cable {
    allowed: watch::Sender<usize>,
    passed: Arc<watch::Sender<usize>>,
    task: JoinHandle<()>,
}

impl Cable {
    async fn plug_in(pair: &Pair, allowed: usize) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let (address, port) = (listener.local_addr().unwrap(), pair.bob.node.port());
        let ((allowed, mut limit), passed) =
            (watch::channel(allowed), Arc::new(watch::channel(0).0));
        let count = Arc::clone(&passed);
        let task = tokio::spawn(async move {
            let (mut from_alice, mut to_alice) = listener.accept().await.unwrap().0.into_split();
            let bob = TcpStream::connect(("127.0.0.1", port)).await.unwrap();
            let (mut from_bob, mut to_bob) = bob.into_split();
            let forward = async {
                let mut buffer = vec![0; 64 * KIB];
                loop {
                    limit.wait_for(|&limit| *count.borrow() < limit).await.ok()?;
                    let read = from_alice.read(&mut buffer).await.ok().filter(|&read| read > 0)?;
                    to_bob.write_all(&buffer[..read]).await.ok()?;
                    count.send_modify(|count| *count += read);
                }
            };
            tokio::select! {
                _ended = tokio::io::copy(&mut from_bob, &mut to_alice) => {}
                None::<()> = forward => {}
            }
        });
        pair.alice.run(json!({"do": "dial", "address": address})).await;
        Self { allowed, passed, task }
    }

    async fn until_blocked(&self) {
        let (mut passed, allowed) = (self.passed.subscribe(), *self.allowed.borrow());
        let blocked = passed.wait_for(|&passed| passed >= allowed);
        tokio::time::timeout(DEADLINE, blocked).await.expect("bytes on the link").unwrap();
    }

    fn open(&self) {
        self.allowed.send_replace(usize::MAX);
    }

    /// Cuts the link, and returns the number of Alice's bytes that reached Bob.
    async fn pull_out(self) -> usize {
        self.task.abort();
        let _aborted = self.task.await;
        *self.passed.borrow()
    }
}

/// Returns bytes in which every piece differs.
fn content(size: usize) -> Vec<u8> {
    let mut block = vec![0; 64 * KIB + 1];
    Seeded::new(size as u64).fill(&mut block);
    let mut bytes = block.repeat(size.div_ceil(block.len()));
    bytes.truncate(size);
    bytes
}

fn stored(person: &Person) -> usize {
    attachments::list(&person.dir).unwrap().len()
}

fn names(folder: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(folder).unwrap();
    let mut names: Vec<_> =
        entries.map(|e| e.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

async fn until(what: &str, is_true: impl Fn() -> bool) {
    let deadline = tokio::time::Instant::now() + DEADLINE;
    while !is_true() {
        assert!(tokio::time::Instant::now() < deadline, "timed out waiting for {what}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}
