//! Tests for configured relays, in text and JSON output.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::runtime::Runtime;
use tortalk_keys::RelaySecret;
use tortalk_relay::authority_text::authority_of;
use tortalk_relay::blobs::{BlobQuotas, DiskStorage};
use tortalk_relay::env::{Clock, OsEntropy, SharedEntropy};
use tortalk_relay::rules::config::Config;
use tortalk_relay::server::{bind, serve};
use tortalk_relay::service::{Environment, Relay};
use tortalk_relay::store::sqlite::SqliteBackend;
use tortalk_testkit::proxy::NetworkPath;

use crate::common::{Home, ISOLATED_SETTINGS, Profile, TIMEOUT};

const SECRET: [u8; 32] = [0x77; 32];

/// A relay on loopback, stopped on drop.
pub(crate) struct TestRelay {
    runtime: Option<Runtime>,
    address: SocketAddr,
    pub(crate) folder: TempDir,
}

impl TestRelay {
    pub(crate) fn start() -> Self {
        Self::with_secret(SECRET)
    }

    pub(crate) fn with_secret(secret: [u8; 32]) -> Self {
        Self::with(secret, None, |address| address)
    }

    /// Starts a relay that stores files of up to this many pieces of 64 KiB.
    pub(crate) fn with_blobs(blob_pieces: u32) -> Self {
        let mut quotas = BlobQuotas::default();
        quotas.blob_pieces = blob_pieces;
        Self::with(SECRET, Some(quotas), |address| address)
    }

    pub(crate) fn with_blob_quota(pieces: u32) -> Self {
        let mut quotas = BlobQuotas::default();
        (quotas.blob_pieces, quotas.mailbox_pieces) = (pieces, pieces.into());
        Self::with(SECRET, Some(quotas), |address| address)
    }

    /// Starts a relay that is full after a few long texts.
    pub(crate) fn with_little_room() -> Self {
        let small = |config: &mut Config| config.quotas.total_bytes = 300_000;
        Self::configured(SECRET, None, |address| address, small)
    }

    /// Starts a relay with files, at the far end of a network path.
    pub(crate) fn behind(path: NetworkPath) -> Self {
        Self::with(SECRET, Some(BlobQuotas::default()), |address| path.proxy(address))
    }

    pub(crate) fn with_front(front: impl FnOnce(SocketAddr) -> SocketAddr) -> Self {
        Self::with(SECRET, None, front)
    }

    /// `front` returns the address at which clients reach the relay's listener.
    fn with(
        secret: [u8; 32],
        blobs: Option<BlobQuotas>,
        front: impl FnOnce(SocketAddr) -> SocketAddr,
    ) -> Self {
        Self::configured(secret, blobs, front, |_| {})
    }

    fn configured(
        secret: [u8; 32],
        blobs: Option<BlobQuotas>,
        front: impl FnOnce(SocketAddr) -> SocketAddr,
        configure: fn(&mut Config),
    ) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let runtime = Runtime::new().unwrap();
        let address = runtime.block_on(async {
            let listener = bind("127.0.0.1:0".parse().unwrap()).await.unwrap();
            let address = front(listener.local_addr().unwrap());
            let backend = SqliteBackend::open(folder.path(), &mut OsEntropy).unwrap();
            let environment =
                Environment { clock: Clock::system(), entropy: SharedEntropy::new(OsEntropy) };
            let mut config = Config::new(vec![authority_of(address).unwrap()]);
            configure(&mut config);
            let secret = RelaySecret::from_seed(secret);
            let (relay, _thread) = Relay::start(&backend, config, secret, environment).unwrap();
            if let Some(quotas) = blobs {
                relay.enable_blobs(DiskStorage::new(folder.path().join("blobs")), quotas).unwrap();
            }
            tokio::spawn(serve(relay, listener, None, Duration::ZERO, std::future::pending()));
            address
        });
        Self { runtime: Some(runtime), address, folder }
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.address)
    }
}

impl Drop for TestRelay {
    fn drop(&mut self) {
        self.runtime.take().unwrap().shutdown_background();
    }
}

/// Starts a proxy that delays each of a relay's HTTP/2 data frames, so that no two answers arrive
/// together.
fn frame_pacer(relay: SocketAddr) -> SocketAddr {
    const DATA: u8 = 0;
    let pace = |mut from: TcpStream, mut to: TcpStream| -> std::io::Result<()> {
        loop {
            let mut header = [0; 9];
            from.read_exact(&mut header)?;
            if header[3] == DATA {
                std::thread::sleep(Duration::from_millis(200));
            }
            to.write_all(&header)?;
            let length = u32::from_be_bytes([0, header[0], header[1], header[2]]);
            std::io::copy(&mut (&from).take(length.into()), &mut to)?;
        }
    };
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for mut client in listener.incoming().map_while(Result::ok) {
            let mut server = TcpStream::connect(relay).unwrap();
            let (from, to) = (server.try_clone().unwrap(), client.try_clone().unwrap());
            std::thread::spawn(move || pace(from, to));
            std::thread::spawn(move || std::io::copy(&mut client, &mut server));
        }
    });
    address
}

/// Starts a server that answers but is not a relay.
fn non_relay_server() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            std::thread::spawn(move || {
                // Reply only after the request has arrived. Earlier, the connection would just look
                // broken.
                let _asked = stream.read_exact(&mut [0; 100]);
                let _said = stream.write_all(b"HTTP/1.1 400 Bad Request\r\n\r\n");
                let _heard = stream.read_to_end(&mut Vec::new());
            });
        }
    });
    url
}

fn closed_port_url() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    format!("http://{}", listener.local_addr().unwrap())
}

/// Returns the relays' status once it is known for all of them.
#[track_caller]
fn settled(profile: &Profile<'_>) -> Vec<Value> {
    let until = Instant::now() + TIMEOUT;
    loop {
        let relays = profile.json(&["status"])[0]["relays"].as_array().unwrap().clone();
        if relays.iter().all(|relay| relay["state"] != "connecting") {
            return relays;
        }
        assert!(Instant::now() < until, "{relays:?}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// Returns doctor's lines about relays, with normalised whitespace.
fn relay_lines(profile: &Profile<'_>, code: i32) -> Vec<String> {
    let looks = profile.run(&["doctor"]);
    assert_eq!((looks.code, &*looks.stderr), (Some(code), ""), "{}", looks.stdout);
    // The findings are indented below the first line.
    let found = looks.stdout.lines().filter(|line| line.starts_with("  "));
    let lines = found.filter(|line| line[..line.len().min(14)].contains("relay"));
    lines.map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn doctor_and_status_report_each_relay() {
    let home = Home::new();
    let profile = home.profile("p");
    let relay = TestRelay::start();
    let (url, nobody, something_else) = (relay.url(), closed_port_url(), non_relay_server());
    let other = RelaySecret::from_seed([1; 32]).public();
    let replaced = TestRelay::start();
    let other_key = replaced.url();
    profile.settings(&format!(
        "[[relays]]\nurl = \"{url}\"\n[[relays]]\nurl = \"{other_key}\"\nkey = \"{other}\"\n\
         [[relays]]\nurl = \"{nobody}\"\n[[relays]]\nurl = \"{something_else}\"\n"
    ));
    assert_eq!(
        relay_lines(&profile, 0),
        ["note relay relay status is available only while torTalk is running: `tortalk run`"]
    );
    let _node = profile.start();
    let relays = settled(&profile);
    let states: Vec<&Value> = relays.iter().map(|relay| &relay["state"]).collect();
    assert_eq!(states, ["up", "other_key", "unreachable", "not_a_relay"]);
    let words = [
        format!("{url} is up"),
        format!(
            "{other_key} has a different key from the one on record: if its operator confirms the \
             change, remove the relay and add it again"
        ),
        format!(
            "{nobody} is unreachable (connection refused): check that it is running and that its \
             address is correct"
        ),
        format!(
            "{something_else} is not a compatible relay, or does not serve this host name: check \
             its address, and check for updates"
        ),
    ];
    let marks = ["ok", "ERROR", "ERROR", "ERROR"];
    let said: Vec<String> = marks
        .iter()
        .zip(&words)
        .map(|(mark, words)| format!("{mark} relay relay {words}"))
        .collect();
    assert_eq!(relay_lines(&profile, 1), said);
    // The output starts with the first problem.
    assert_eq!(
        profile.run(&["doctor"]).stdout.lines().next(),
        Some(&*format!("relay {}", words[1]))
    );
    let status = profile.run(&["status"]).ok().stdout;
    for words in &words {
        assert!(status.lines().any(|line| line == format!("relay       {words}")), "{status}");
    }
}

#[test]
fn an_address_names_a_relay_or_says_what_keeps_it_out() {
    let home = Home::new();
    let relay = TestRelay::start();
    // Settings that predate the profile, such as ones distributed by an administrator.
    let folder = home.folder("p");
    folder.settings(&format!("[[relays]]\nurl = \"{}\"\n", relay.url()));
    let made = folder.run(&["init"]).ok().stdout;
    let address = folder.run(&["address"]).ok().stdout;
    assert!(made.contains(&address), "{made}");
    let whole = &folder.json(&["address"])[0];
    let at = relay.address.to_string();
    assert_eq!((&whole["relays"], &whole["lacks"]), (&json!([at]), &Value::Null));
    drop(relay);
    assert_eq!(folder.run(&["address"]).ok().stdout, address, "it has a place there");

    let (other, gone) = (home.profile("other"), closed_port_url());
    other.settings(&format!("[[relays]]\nurl = \"{gone}\"\n"));
    let alone = other.run(&["address"]);
    let line = format!(
        "tortalk: relay {gone} is unreachable (connection refused): check that it is running and \
         that its address is correct; until then this invite works only on the local network\n"
    );
    assert_eq!((alone.code, alone.stderr), (Some(0), line));
    assert!(alone.stdout.starts_with("mesh:") && alone.stdout.lines().count() == 1);
    // A bare invite, for the same network, needs no relay.
    other.run(&["address", "--bare"]).ok();
}

// req: REQ-29
#[test]
fn adding_a_contact_says_that_their_relay_is_adopted() {
    let home = Home::new();
    let relay = TestRelay::start();
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    bob.run(&["relays", "add", &relay.url()]).ok();
    for is_first in [true, false] {
        let added = alice.run(&["add", &bob.address()]).ok().stdout;
        assert_eq!(added.contains("so the invite's was added"), is_first, "{added}");
    }
    alice.run(&["relays", "add", &relay.url()]).ok();
    let listed = alice.json(&["relays"]);
    assert!(listed.len() == 1 && listed[0]["adopted"] != true, "{listed:?}");
    alice.run(&["relays", "remove", &relay.url()]).ok();
    assert_eq!(alice.json(&["relays"]), [] as [Value; 0]);
}

#[test]
fn a_relay_is_added_and_left_without_a_file_being_edited() {
    let home = Home::new();
    let relay = TestRelay::start();
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    let mut node = alice.start();
    for profile in [&alice, &bob] {
        let none = "No relays yet. Add one with `tortalk relays add https://relay.example:8443`.\n";
        assert_eq!(profile.run(&["relays"]).ok().stdout, none);
        let added = profile.run(&["relays", "add", &relay.url()]).ok().stdout;
        assert!(added.ends_with(&format!("{}\n", profile.address())), "{added}");
        assert_eq!(profile.json(&["address"])[0]["relays"], json!([relay.address.to_string()]));
    }
    assert_eq!(alice.run(&["relays"]).ok().stdout, format!("{} is up\n", relay.url()));
    assert!(bob.run(&["relays"]).ok().stdout.starts_with(&format!("{}\n", relay.url())));
    assert_eq!(alice.json(&["relays", "list"])[0]["state"], "up");
    // They share no network.
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    let sent = bob.run(&["send", "Alice", "over the relay", "--wait", "25"]).ok().stdout;
    assert_eq!(sent, "On Alice's device\n");
    // The contact request also arrived as a message.
    while node.event("received")["message"]["text"] != "over the relay" {}
    alice.run(&["relays", "remove", &relay.url()]).ok();
    assert_eq!(alice.json(&["relays"]), [] as [Value; 0]);
    assert_ne!(alice.run(&["relays", "add", "relay"]).code, Some(0));
    let plain = alice.run(&["relays", "add", "http://relay.example:8443"]);
    assert!(plain.stderr.contains("--insecure"), "{}", plain.stderr);
    assert_eq!(node.stop(), Some(0));
}

#[test]
fn a_card_names_a_relay_that_was_added_without_a_running_node() {
    let (home, relay) = (Home::new(), TestRelay::with(SECRET, None, frame_pacer));
    // The two mailboxes are registered in either order.
    for name in (0..4).map(|number| format!("p{number}")) {
        let profile = home.profile(&name);
        profile.run(&["relays", "add", &relay.url()]).ok();
        let exported = profile.json(&["contacts", "export-card"]).remove(0);
        let bytes = data_encoding::BASE64.decode(exported["card"].as_str().unwrap().as_bytes());
        let card = tortalk_keys::card::Card::parse(&bytes.unwrap()).unwrap();
        assert_eq!(card.contact().unwrap().relays.len(), 1, "{name}");
    }
}

#[test]
fn a_relay_that_the_invite_has_no_room_for_is_not_said_to_work() {
    let home = Home::new();
    let (relays, profile) = ([TestRelay::start(), TestRelay::start()], home.profile("p"));
    let mut node = profile.start();
    for relay in &relays {
        profile.run(&["relays", "add", &relay.url()]).ok();
    }
    let said = profile.run(&["relays", "add", "http://127.0.0.1:1"]).ok().stdout;
    assert!(said.starts_with("Relay saved."), "{said}");
    assert_eq!(node.stop(), Some(0));
}

#[test]
fn an_insecure_or_misnamed_relay_is_reported() {
    let home = Home::new();
    let profile = home.profile("p");
    let relay = TestRelay::start();
    let secured = relay.url().replace("http:", "https:");
    let named = format!("http://localhost:{}", relay.address.port());
    profile.settings(&format!("[[relays]]\nurl = \"{secured}\"\n[[relays]]\nurl = \"{named}\"\n"));
    let node = profile.start();
    // Its key is unknown, so only its events can report this.
    let down = [node.event("relay_down"), node.event("relay_down")];
    let state_of = |url: &str| &down.iter().find(|down| down["url"] == url).unwrap()["state"];
    assert_eq!(
        (state_of(&secured), state_of(&named)),
        (&"not_private".into(), &"not_a_relay".into())
    );
    assert!(down.iter().any(|down| down["url"] == *secured && down["reason"] == "no_tls"));
    assert_eq!(
        relay_lines(&profile, 1),
        [
            format!(
                "ERROR relay relay {secured} does not use TLS, so the connection could be \
                 intercepted: check the port, and ask the operator for a certificate or an onion \
                 address; on this computer, add it with http://"
            ),
            format!(
                "ERROR relay relay {named} is not a compatible relay, or does not serve this host \
                 name: check its address, and check for updates"
            ),
        ]
    );
}

#[test]
fn events_say_when_a_relay_comes_and_goes() {
    let home = Home::new();
    let profile = home.profile("p");
    let relay = TestRelay::start();
    let url = relay.url();
    profile.settings(&format!("\n[[relays]]  # mine\nurl = \"{url}\"  # here\n\n# the end\n"));
    let mut node = profile.start();
    assert_eq!(node.event("relay_up")["url"], url);
    // Its key was pinned, and the rest of the file is unchanged.
    let key = RelaySecret::from_seed(SECRET).public();
    let now = fs::read_to_string(profile.dir.join("settings.toml")).unwrap();
    let pinned = format!("[[relays]]  # mine\nurl = \"{url}\"  # here\nkey = \"{key}\"\n");
    assert_eq!(now, format!("{}\n{pinned}\n# the end\n", ISOLATED_SETTINGS));
    drop(relay);
    let down = node.event("relay_down");
    assert_eq!((&down["url"], &down["state"]), (&url.into(), &"unreachable".into()));
    assert_eq!(node.stop(), Some(0));
    // A known state is not reported again.
    let rest = node.rest();
    assert!(!rest.iter().any(|line| line["event"] == "relay_down"), "{rest:?}");
}

#[test]
fn a_relay_is_added_and_removed_without_its_scheme() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, address) = (home.folder("alice"), relay.address.to_string());
    alice.run(&["init", "--name", "Alice"]).ok();
    let is_listed = || alice.run(&["relays"]).stdout.contains(&format!("https://{address}"));
    alice.run(&["relays", "add", &address]);
    assert!(is_listed());
    alice.run(&["relays", "remove", &address]).ok();
    assert!(!is_listed());
}

// req: INV-09
#[test]
fn the_chat_and_doctor_say_that_a_contacts_relay_is_full() {
    let small = |config: &mut Config| config.quotas.mailbox_bytes = 100_000;
    let (home, relay) =
        (Home::new(), TestRelay::configured(SECRET, None, |address| address, small));
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    let (mut of_alice, _of_bob) = (alice.start(), bob.start());
    for profile in [&alice, &bob] {
        profile.run(&["relays", "add", &relay.url()]).ok();
    }
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    bob.run(&["send", "Alice", "hello", "--wait", "25"]).ok();
    of_alice.stop();
    let chat = crate::chat::Chat::start_showing(bob.command(&["chat", "Alice"]), "hello");
    for _ in 0..3 {
        bob.run(&["send", "Alice", &"x".repeat(40_000), "--wait", "0"]);
    }
    let reason = "relay of Alice has no room for your message";
    chat.shows(reason);
    assert!(bob.run(&["doctor"]).stdout.contains(reason));
}
