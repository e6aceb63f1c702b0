//! Profiles for the app, and headless nodes for it to talk to.

use std::cell::RefCell;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::time::UNIX_EPOCH;

use tokio::runtime::{Builder, Runtime};
use tortalk_client::profiles::{self, Passphrase};
use tortalk_client::session::{Reach, Session};
use tortalk_node::control::client::Client;
use tortalk_node::control::protocol::{
    FileLine, MessageLine, Request, Response, Status, TimelineItem,
};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{self, Argon2Cost, NewProfile};
use tortalk_node::{Entropy, UnixMillis};

use super::{wait_for, wait_until};

/// Loopback only and no discovery: a node meets only the peers that its test names.
const NETWORK: &str = "[network]\ninterfaces = [\"lo\"]\nbeacons = false\nmdns = false\n";

static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
    Builder::new_multi_thread().worker_threads(2).enable_all().build().expect("a runtime")
});

/// A profile folder for the app.
pub(crate) struct Profile {
    dir: PathBuf,
    peers_dir: PathBuf,
    passphrase: RefCell<Option<String>>,
    peer_addresses: RefCell<Vec<String>>,
}

/// Set-up, before the app starts.
impl Profile {
    pub(super) fn new(dir: PathBuf, peers_dir: PathBuf) -> Self {
        write_settings(&dir, &[]);
        Self { dir, peers_dir, passphrase: RefCell::default(), peer_addresses: RefCell::default() }
    }

    pub(crate) fn dir(&self) -> &Path {
        &self.dir
    }

    /// Creates the identity in an empty profile, as the app's first start does.
    pub(crate) fn create(&self, name: &str, passphrase: Option<&str>) {
        self.passphrase.replace(passphrase.map(str::to_owned));
        let profile = profiles::create(&self.dir, name, self.passphrase().as_ref());
        let profile = profile.expect("a new profile");
        profile.keep_note("window-protection-asked", "yes", &mut OsEntropy).expect("a disk");
    }

    /// Creates the identity with a passphrase that is quick to check. Returns all its keys.
    pub(crate) fn create_and_reveal_keys(&self, name: &str, passphrase: &str) -> Vec<Vec<u8>> {
        self.passphrase.replace(Some(passphrase.to_owned()));
        let (dir, passphrase, cost) = (&self.dir, self.passphrase(), Argon2Cost::MIN);
        let new = NewProfile { dir, name, passphrase: passphrase.as_ref(), cost, person: None };
        let now = UNIX_EPOCH.elapsed().expect("a clock").as_millis();
        let mut keys = KeyRecorder::default();
        profile::create(&new, UnixMillis(now.try_into().expect("a clock")), &mut keys)
            .expect("a new profile");
        keys.0
    }

    /// Makes the app's node connect to this loopback port. Rewrites `settings.toml`.
    pub(crate) fn dial(&self, port: u16) {
        self.peer_addresses.borrow_mut().push(format!("127.0.0.1:{port}"));
        write_settings(&self.dir, &self.peer_addresses.borrow());
    }

    /// Starts a node that the app will list as nearby.
    pub(crate) fn add_stranger(&self, name: &str) -> Peer {
        let peer = Peer::start(&self.peers_dir, name);
        self.dial(peer.status().port);
        peer
    }

    /// Starts a node that is a mutual contact of this profile.
    pub(crate) fn add_contact(&self, name: &str) -> Peer {
        let mut peer = self.add_stranger(name);
        let card = |response| match response {
            Response::OwnCard(own) => own.card,
            other => panic!("not a card: {other:?}"),
        };
        let profile = profiles::open(&self.dir, profiles::given(self.passphrase()));
        let session = Session::start(profile.expect("the profile opens"), Reach::Profile);
        let session = RUNTIME.block_on(session).expect("the app is not running yet");
        let ask = |request| RUNTIME.block_on(session.request(request)).expect("it is accepted");
        ask(Request::Import { card: card(peer.ask(Request::OwnCard)), name: name.to_owned() });
        let own = status(ask(Request::Status));
        peer.ask(Request::Import { card: card(ask(Request::OwnCard)), name: own.name });
        peer.contact = Some(own.identity);
        RUNTIME.block_on(session.close()).expect("the node stops");
        peer
    }

    fn passphrase(&self) -> Option<Passphrase> {
        self.passphrase.borrow().clone().and_then(Passphrase::new)
    }
}

/// Requests to the running app's node, over its control socket.
impl Profile {
    /// Returns `None` if no node is running or it refuses the request.
    pub(crate) fn try_ask(&self, request: Request) -> Option<Response> {
        RUNTIME
            .block_on(async { Client::connect(&self.dir).await.ok()?.request(request).await.ok() })
    }

    /// Waits for the node to run, then sends the request once.
    #[track_caller]
    pub(crate) fn ask(&self, request: Request) -> Response {
        let client =
            wait_for("the app's node", || RUNTIME.block_on(Client::connect(&self.dir)).ok());
        RUNTIME.block_on(client.request(request)).expect("the app's node accepts the request")
    }

    #[track_caller]
    pub(crate) fn status(&self) -> Status {
        status(self.ask(Request::Status))
    }

    /// The messages of all conversations.
    #[track_caller]
    pub(crate) fn history(&self) -> Vec<MessageLine> {
        messages(self.ask(HISTORY))
    }

    /// Waits until the node has stored a message with this text.
    #[track_caller]
    pub(crate) fn wait_for_message(&self, text: &str) -> MessageLine {
        wait_for(&format!("the message {text:?} in the app's node"), || {
            self.history().into_iter().find(|message| message.text.as_deref() == Some(text))
        })
    }
}

/// Randomness that remembers every draw of a key's length. Salts, nonces and ids are shorter.
#[derive(Default)]
struct KeyRecorder(Vec<Vec<u8>>);

impl Entropy for KeyRecorder {
    fn fill(&mut self, out: &mut [u8]) {
        OsEntropy.fill(out);
        self.0.extend(out.as_chunks::<32>().0.iter().map(Vec::from));
    }
}

/// A headless node in the test process. Dropping it takes it offline.
pub(crate) struct Peer {
    session: Option<Session>,
    /// The identity of the profile that added it as a contact.
    contact: Option<String>,
}

impl Peer {
    fn start(parent: &Path, name: &str) -> Self {
        fs::create_dir_all(parent).expect("the folder is writable");
        // Two peers may have the same name.
        let dir = tempfile::tempdir_in(parent).expect("the folder is writable").keep();
        write_settings(&dir, &[]);
        let profile = profiles::create(&dir, name, None).expect("a new profile");
        let session = RUNTIME.block_on(Session::start(profile, Reach::Network));
        Self { session: Some(session.expect("the node starts")), contact: None }
    }

    #[track_caller]
    pub(crate) fn ask(&self, request: Request) -> Response {
        let session = self.session.as_ref().expect("it is taken only on drop");
        RUNTIME.block_on(session.request(request)).expect("the peer accepts the request")
    }

    pub(crate) fn status(&self) -> Status {
        status(self.ask(Request::Status))
    }

    /// Sends a message to the profile whose contact this is. It is queued while the app is off.
    #[track_caller]
    pub(crate) fn send(&self, text: &str) {
        let to = self.contact.clone().expect("the peer was added as a contact");
        self.ask(Request::Send { to, text: text.to_owned() });
    }

    /// Sends a file to the profile whose contact this is.
    #[track_caller]
    pub(crate) fn send_file(&self, path: &Path, caption: &str) {
        let to = self.contact.clone().expect("the peer was added as a contact");
        let (path, caption) = (Some(path.display().to_string()), caption.to_owned());
        let (stage, name, reply_to, media) = Default::default();
        self.ask(Request::SendFile { to, path, stage, name, caption, reply_to, media });
    }

    /// Waits until this node has a file of this name, and returns its description and content.
    #[track_caller]
    pub(crate) fn wait_for_file(&self, name: &str) -> (FileLine, Vec<u8>) {
        let (id, file) = wait_for(&format!("the file {name:?} at the peer"), || {
            let list = Request::Files { with: None, before: None, limit: None };
            let Response::Timeline { items } = self.ask(list) else { panic!("not a list") };
            let mut files =
                items.into_iter().filter_map(|item| Some((item.message.message_id, item.file?)));
            files.find(|(_, file)| file.name == name && file.readable)
        });
        let session = self.session.as_ref().expect("it is taken only on drop");
        let content = RUNTIME.block_on(tortalk_client::files::read(session, &id, usize::MAX));
        (*file, content.expect("it is readable"))
    }

    /// Waits for the message with this text, and returns its current state.
    #[track_caller]
    pub(crate) fn item(&self, text: &str) -> TimelineItem {
        let has_text = |message: &MessageLine| message.text.as_deref() == Some(text);
        let find = || messages(self.ask(HISTORY)).into_iter().find(has_text);
        let id = wait_for(&format!("the message {text:?} at the peer"), find).message_id;
        match self.ask(Request::Item { id }) {
            Response::Item { item } => *item,
            other => panic!("not an item: {other:?}"),
        }
    }

    /// The texts that this node has received, oldest first.
    pub(crate) fn received(&self) -> Vec<String> {
        let mut messages = messages(self.ask(HISTORY));
        messages.sort_by_key(|message| message.row);
        let incoming = messages.into_iter().filter(|message| message.direction == "in");
        incoming.filter_map(|message| message.text).collect()
    }

    #[track_caller]
    pub(crate) fn wait_for_message(&self, text: &str) {
        let has_arrived = || self.received().iter().any(|received| received == text);
        wait_until(&format!("the message {text:?} at the peer"), has_arrived);
    }
}

impl Drop for Peer {
    fn drop(&mut self) {
        if let Some(session) = self.session.take() {
            let _stopped = RUNTIME.block_on(session.close());
        }
    }
}

const HISTORY: Request = Request::History {
    with: None,
    before: None,
    below: None,
    after: None,
    limit: Some(1000),
    search: None,
};

fn write_settings(dir: &Path, peers: &[String]) {
    fs::create_dir_all(dir).expect("the folder is writable");
    let settings = format!("{NETWORK}peers = {peers:?}\n");
    fs::write(dir.join("settings.toml"), settings).expect("the folder is writable");
}

fn status(response: Response) -> Status {
    let Response::Status(status) = response else { panic!("not a status: {response:?}") };
    *status
}

fn messages(response: Response) -> Vec<MessageLine> {
    let Response::History { messages } = response else { panic!("not a history: {response:?}") };
    messages
}
