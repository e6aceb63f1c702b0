//! Configured relays.

use std::net::SocketAddr;
use std::time::Duration;

use tempfile::TempDir;
use tortalk_keys::RelaySecret;
use tortalk_keys::invite::Invite;
use tortalk_keys::relay::RelayAddress;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{
    RelayLine, RelayState, Request, Response, Unreached, WayLine, WayTo,
};
use tortalk_node::{SETTINGS_FILE, Settings};
use tortalk_relay::authority_text::authority_of;
use tortalk_relay::blobs::{BlobQuotas, DiskStorage};
use tortalk_relay::env::{Clock, OsEntropy, SharedEntropy};
use tortalk_relay::rules::config::Config;
use tortalk_relay::server::{bind, serve};
use tortalk_relay::service::{Environment, Relay};
use tortalk_relay::store::sqlite::SqliteBackend;

use crate::support::{DEADLINE, Person, Room, Running};

const SECRET: [u8; 32] = [0x77; 32];

async fn relay() -> (SocketAddr, TempDir) {
    relay_with(None).await
}

/// Starts a relay, which has a blob service if quotas are given.
pub(crate) async fn relay_with(blobs: Option<BlobQuotas>) -> (SocketAddr, TempDir) {
    configured_relay(blobs, |_| {}).await
}

async fn configured_relay(
    blobs: Option<BlobQuotas>,
    configure: impl FnOnce(&mut Config),
) -> (SocketAddr, TempDir) {
    relay_on(bind("127.0.0.1:0".parse().unwrap()).await.unwrap(), blobs, configure)
}

pub(crate) fn relay_on(
    listener: tokio::net::TcpListener,
    blobs: Option<BlobQuotas>,
    configure: impl FnOnce(&mut Config),
) -> (SocketAddr, TempDir) {
    let folder = tempfile::tempdir().unwrap();
    let address = listener.local_addr().unwrap();
    let backend = SqliteBackend::open(folder.path(), &mut OsEntropy).unwrap();
    let environment =
        Environment { clock: Clock::system(), entropy: SharedEntropy::new(OsEntropy) };
    let mut config = Config::new(vec![authority_of(address).unwrap()]);
    configure(&mut config);
    let secret = RelaySecret::from_seed(SECRET);
    let (relay, _thread) = Relay::start(&backend, config, secret, environment).unwrap();
    if let Some(quotas) = blobs {
        relay.enable_blobs(DiskStorage::new(folder.path().join("blobs")), quotas).unwrap();
    }
    tokio::spawn(serve(relay, listener, None, Duration::ZERO, std::future::pending()));
    (address, folder)
}

async fn until(running: &Running, wanted: impl Fn(&[RelayLine]) -> bool) -> Vec<RelayLine> {
    let looking = async {
        loop {
            let relays = running.status().await.relays;
            if wanted(&relays) {
                return relays;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(DEADLINE, looking).await.expect("the state that is waited for")
}

#[tokio::test(flavor = "multi_thread")]
async fn the_key_that_a_relay_shows_first_is_pinned_in_the_settings() {
    let (address, _folder) = relay().await;
    let nobody = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let dead = nobody.local_addr().unwrap();
    drop(nobody);
    let person = Person::new("alice");
    let file = person.dir.join(SETTINGS_FILE);
    let text = format!(
        "{}\n[[relays]]\nurl = \"http://{address}\"\n[[relays]]\nurl = \"http://{dead}\"\n",
        std::fs::read_to_string(&file).unwrap()
    );
    std::fs::write(&file, &text).unwrap();
    let running = person.start_with(Room::new(), |_| {}).await;
    let relays = until(&running, |relays| relays[1].state == RelayState::Unreachable).await;
    assert_eq!(relays[0].url, format!("http://{address}"));
    let key = *RelaySecret::from_seed(SECRET).public().as_bytes();
    let pinned = async {
        while Settings::load(&file).unwrap().relays[0].key != Some(key) {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(DEADLINE, pinned).await.expect("the key in the settings");
    assert_eq!(Settings::load(&file).unwrap().relays[1].key, None);
    // The state machine now uses it: it comes up, and appears in invites once the mailboxes are
    // registered there.
    until(&running, |relays| relays[0].state == RelayState::Up).await;
    let began = std::time::Instant::now();
    running.stop().await;
    // A node that waited for a relay's connection or call to time out would take longer.
    assert!(began.elapsed() < Duration::from_secs(10), "{:?}", began.elapsed());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_relay_with_another_key_than_the_pinned_one_is_said_to_have_it() {
    let (address, _folder) = relay().await;
    let person = Person::new("alice");
    let key = RelaySecret::from_seed([1; 32]).public().to_string();
    let settings = format!("[[relays]]\nurl = \"http://{address}\"\nkey = \"{key}\"\n");
    std::fs::write(person.dir.join(SETTINGS_FILE), settings).unwrap();
    let running = person.start_with(Room::new(), |_| {}).await;
    until(&running, |relays| relays[0].state == RelayState::OtherKey).await;
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_second_address_of_a_relay_is_used_if_the_first_fails() {
    let (address, _folder) = relay().await;
    let (person, key) = (Person::new("alice"), RelaySecret::from_seed(SECRET).public());
    let dead: SocketAddr = "127.0.0.1:1".parse().unwrap();
    let entry = |at| format!("[[relays]]\nurl = \"http://{at}\"\nkey = \"{key}\"\n");
    std::fs::write(person.dir.join(SETTINGS_FILE), entry(dead) + &entry(address)).unwrap();
    let running = person.start_with(Room::new(), |_| {}).await;
    let is_refused = |relay: &RelayLine| relay.reason == Some(Unreached::Refused);
    let relays = until(&running, |relays| is_refused(&relays[0])).await;
    assert_eq!(relays[1].reason, Some(Unreached::Standby));
    let relays = until(&running, |relays| relays[1].state == RelayState::Up).await;
    assert_eq!(relays[0].reason, Some(Unreached::Standby));
    let invite = invite_with_a_relay(&running).await;
    let Ok(Invite::Full { relays, .. }) = Invite::parse_text(&invite) else { panic!("full") };
    assert_eq!(relays[0].authority(), authority_of(dead).unwrap());
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_relay_is_named_in_the_invite_when_the_mailbox_is_registered_there() {
    let (address, _folder) = relay().await;
    let person = Person::new("alice");
    let settings = format!("[[relays]]\nurl = \"http://{address}\"\n");
    std::fs::write(person.dir.join(SETTINGS_FILE), settings).unwrap();
    let running = person.start_with(Room::new(), |_| {}).await;
    let invite = invite_with_a_relay(&running).await;
    let Ok(Invite::Full { relays, .. }) = Invite::parse_text(&invite) else { panic!("full") };
    let named: Vec<_> = relays.iter().map(RelayAddress::authority).collect();
    assert_eq!(named, [authority_of(address).unwrap()]);
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_state_of_a_contacts_relay_is_reported_once_it_was_tried() {
    let (address, _folder) = relay().await;
    let (alice, bob) = (Person::new("alice"), Person::new("bob"));
    let settings = format!("[[relays]]\nurl = \"http://{address}\"\n");
    std::fs::write(alice.dir.join(SETTINGS_FILE), settings).unwrap();
    let alice = alice.start_quiet().await;
    let card = card_with_a_relay(&alice).await;
    alice.stop().await;

    let mut bob = bob.start_quiet().await;
    bob.ask(Request::Import { card, name: "Alice".into() }).await.unwrap();
    bob.send("Alice", "hello").await;
    bob.until("the relay", |event| matches!(event, NodeEvent::ContactRelay {})).await;
    let answer = bob.ask(Request::ContactRelays { who: "Alice".into() }).await;
    let Ok(Response::ContactRelays { relays }) = answer else { panic!("{answer:?}") };
    let relays: Vec<_> = relays.into_iter().map(|relay| (relay.address, relay.state)).collect();
    assert_eq!(relays, [(address.to_string(), Some(RelayState::Up))]);
    let is_listed = |line: &WayLine| line.what == WayTo::OtherRelay && line.name == relays[0].0;
    let listed = async {
        while !matches!(bob.ask(Request::Safety).await,
            Ok(Response::Safety(safety)) if safety.ways.iter().any(is_listed))
        {}
    };
    tokio::time::timeout(DEADLINE, listed).await.expect("the connection in the list of routes");
    bob.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_relay_without_a_mailbox_for_us_still_works_for_a_contact() {
    let (address, _folder) = configured_relay(None, |config| config.quotas.mailboxes = 2).await;
    let (alice, bob) = (Person::new("alice"), Person::new("bob"));
    let settings = format!("[[relays]]\nurl = \"http://{address}\"\n");
    std::fs::write(alice.dir.join(SETTINGS_FILE), settings).unwrap();
    let alice = alice.start_quiet().await;
    card_with_a_relay(&alice).await;
    let address = invite_with_a_relay(&alice).await;
    alice.stop().await;

    let bob = bob.start_quiet().await;
    bob.ask(Request::Add { address, name: "Alice".into(), text: String::new() }).await.unwrap();
    until(&bob, |own| own.iter().any(|relay| relay.state == RelayState::Full)).await;
    let answer = bob.ask(Request::ContactRelays { who: "Alice".into() }).await;
    let Ok(Response::ContactRelays { relays }) = answer else { panic!("{answer:?}") };
    assert_eq!((relays[0].state, relays[0].reason), (Some(RelayState::Up), None));
    bob.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_relay_of_an_invite_is_reported_until_a_card_arrives() {
    let (address, _folder) = relay().await;
    let (alice, bob) = (Person::new("alice"), Person::new("bob"));
    let settings = format!("[[relays]]\nurl = \"http://{address}\"\n");
    std::fs::write(alice.dir.join(SETTINGS_FILE), settings).unwrap();
    let alice = alice.start_quiet().await;
    invite_with_a_relay(&alice).await;
    let Ok(Response::Address(invite)) = alice.ask(Request::Address).await else { panic!("none") };
    alice.stop().await;

    let bob = bob.start_quiet().await;
    let add = Request::Add { address: invite.address, name: "Alice".into(), text: String::new() };
    bob.ask(add).await.unwrap();
    let answer = bob.ask(Request::ContactRelays { who: "Alice".into() }).await;
    let Ok(Response::ContactRelays { relays }) = answer else { panic!("{answer:?}") };
    assert_eq!(relays.into_iter().map(|relay| relay.address).collect::<Vec<_>>(), invite.relays);
    bob.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn relays_that_are_added_and_removed_while_the_node_runs_are_used_and_left() {
    let (address, _folder) = relay().await;
    let person = Person::new("alice");
    let file = person.dir.join(SETTINGS_FILE);
    let before = std::fs::read_to_string(&file).unwrap();
    let running = person.start_with(Room::new(), |_| {}).await;
    assert!(running.status().await.relays.is_empty());
    let url = format!("http://{address}");
    let nobody = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let dead = format!("http://{}", nobody.local_addr().unwrap());
    drop(nobody);

    for url in [&url, &dead] {
        let added = running.ask(Request::AddRelay { url: url.clone(), insecure: false }).await;
        let Ok(Response::Settings(line)) = added else { panic!("{added:?}") };
        assert_eq!((&line.relays.last().unwrap().url, line.restart), (url, false));
    }
    let relays = until(&running, |relays| {
        relays[0].state == RelayState::Up && relays[1].state == RelayState::Unreachable
    })
    .await;
    assert_eq!(relays[1].url, dead);
    // The card and invites are updated too.
    let invite = invite_with_a_relay(&running).await;
    let settings = running.ask(Request::Settings).await;
    let Ok(Response::Settings(line)) = settings else { panic!("{settings:?}") };
    let key = RelaySecret::from_seed(SECRET).public().to_string();
    assert_eq!((line.relays[0].key.as_ref(), line.restart), (Some(&key), false));

    for url in [dead, url] {
        let removed = running.ask(Request::RemoveRelay { url }).await;
        assert!(matches!(removed, Ok(Response::Settings(_))), "{removed:?}");
    }
    until(&running, <[_]>::is_empty).await;
    let Ok(Invite::Full { relays, .. }) = Invite::parse_text(&running.address().await) else {
        panic!("full")
    };
    assert!(relays.is_empty() && running.address().await != invite);
    assert_eq!(std::fs::read_to_string(&file).unwrap(), before);
    running.stop().await;
}

// req: REQ-29
#[tokio::test(flavor = "multi_thread")]
async fn a_user_without_a_relay_adopts_the_one_in_an_invite() {
    let (address, _folder) = relay().await;
    let (alice, bob) = (Person::new("alice"), Person::new("bob"));
    let settings = format!("[[relays]]\nurl = \"http://{address}\"\n");
    std::fs::write(bob.dir.join(SETTINGS_FILE), settings).unwrap();
    // Separate rooms, so that they cannot discover each other.
    let mut bob = bob.start_with(Room::new(), |_| {}).await;
    until(&bob, |relays| relays[0].state == RelayState::Up).await;
    let invite = invite_with_a_relay(&bob).await;
    let mut alice = alice.start_with(Room::new(), |_| {}).await;
    assert!(alice.status().await.relays.is_empty());
    let add = Request::Add { address: invite, name: "bob".into(), text: "from far away".into() };
    assert!(matches!(alice.ask(add).await, Ok(Response::Contact { .. })));
    let relays = until(&alice, |relays| relays.iter().any(|r| r.state == RelayState::Up)).await;
    assert_eq!((relays.len(), relays[0].adopted), (1, true));
    assert_eq!(relays[0].url, address.to_string());
    let told = |event: &NodeEvent| matches!(event, NodeEvent::RelayAdopted { .. });
    alice.until("the relay is told of", told).await;
    let asks = |event: &NodeEvent| match event {
        NodeEvent::ContactRequest { request } => request.text == "from far away",
        _ => false,
    };
    bob.until("the request", asks).await;
    let who = alice.status().await.identity;
    let accept = Request::Accept { who, name: "alice".into() };
    assert!(matches!(bob.ask(accept).await, Ok(Response::Contact { .. })));
    alice.until_contact_has_card().await;
    let id = alice.send("bob", "there you are").await;
    bob.until_received("there you are").await;
    alice.until_delivered(&id).await;
    assert!(alice.nearby().await.is_empty() && bob.nearby().await.is_empty());
    let removed = alice.ask(Request::RemoveRelay { url: address.to_string() }).await;
    assert!(matches!(removed, Ok(Response::Settings(_))), "{removed:?}");
    assert!(alice.status().await.relays.is_empty());
    let Ok(Response::Address(own)) = alice.ask(Request::Address).await else { panic!("no invite") };
    assert!(own.relays.is_empty(), "the invite no longer names it");
    alice.stop().await;
    bob.stop().await;
}

// req: REQ-48
#[tokio::test(flavor = "multi_thread")]
async fn an_adopted_relay_is_listed_once_whatever_keys_invites_give_for_it() {
    let (address, _folder) = relay().await;
    let bob = Person::new("bob");
    let settings = format!("[[relays]]\nurl = \"http://{address}\"\n");
    std::fs::write(bob.dir.join(SETTINGS_FILE), settings).unwrap();
    let bob = bob.start_with(Room::new(), |_| {}).await;
    let right = invite_with_a_relay(&bob).await;
    let mut wrong = Invite::parse_text(&right).unwrap();
    let Invite::Full { relays, .. } = &mut wrong else { panic!("a bare invite") };
    let (at, key) = (relays[0].authority(), RelaySecret::from_seed([1; 32]).public());
    *relays = vec![RelayAddress::new(at.host().clone(), at.port(), key).unwrap()];
    let wrong = wrong.to_text();
    for (invites, first_state) in
        [([&wrong, &right], RelayState::OtherKey), ([&right, &wrong], RelayState::Up)]
    {
        let person = Person::new("alice");
        let alice = person.start_with(Room::new(), |_| {}).await;
        for (invite, state) in invites.into_iter().zip([first_state, RelayState::Up]) {
            let (address, name, text) = (invite.clone(), "bob".into(), String::new());
            alice.ask(Request::Add { address, name, text }).await.unwrap();
            let relays = until(&alice, |relays| relays.iter().any(|r| r.state == state)).await;
            assert_eq!(relays.len(), 1, "{relays:?}");
        }
        alice.ask(Request::RemoveRelay { url: address.to_string() }).await.unwrap();
        assert!(alice.status().await.relays.is_empty());
        alice.stop().await;
    }
    bob.stop().await;
}

/// Returns a node's contact card once it includes a relay, which can be later than in its invite.
pub(crate) async fn card_with_a_relay(running: &Running) -> String {
    let named = async {
        loop {
            let answer = running.ask(Request::OwnCard).await;
            let Ok(Response::OwnCard(own)) = answer else { panic!("{answer:?}") };
            let bytes = data_encoding::BASE64.decode(own.card.as_bytes()).unwrap();
            let card = tortalk_keys::card::Card::parse(&bytes).unwrap();
            if card.contact().is_some_and(|part| !part.relays.is_empty()) {
                return own.card;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(DEADLINE, named).await.expect("a relay in the card")
}

/// Returns a node's address once it includes a relay.
pub(crate) async fn invite_with_a_relay(running: &Running) -> String {
    let named = async {
        loop {
            let address = running.address().await;
            if let Ok(Invite::Full { relays, .. }) = Invite::parse_text(&address)
                && !relays.is_empty()
            {
                return address;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(DEADLINE, named).await.expect("a relay in the invite")
}
