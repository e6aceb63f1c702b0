//! Nodes that link only over Tor: no relay, no neighbours, real Tor processes.

use std::fs;
use std::time::Duration;

use data_encoding::BASE64;
use tortalk_keys::card::Card;
use tortalk_keys::relay::OnionAddress;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{GroupAction, OnionServiceState, Request, Response, Way};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile;
use tortalk_testkit::contains_bytes;
use tortalk_testkit::tor_network::TorNetwork;
use tortalk_tor::socks::{ConnectError, Credentials, Destination};
use tortalk_tor::{Options, PortAddress, Tor, onion_name};

use crate::support::{DEADLINE, Person, Room, Running};

/// The polling interval for conditions that have no event.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Long enough for a fifth dial. After failures, a node waits 20, 40, 80 and 160 s (TOR-49).
const DEADLINE_OVER_TOR: Duration = Duration::from_secs(330);

/// Creates a user whose private Tor joins only the test network.
pub(crate) fn person(name: &'static str, network: &TorNetwork) -> Person {
    let person = Person::new(name);
    let folder = person.dir.join("tor");
    fs::create_dir(&folder).unwrap();
    let private = std::os::unix::fs::PermissionsExt::from_mode(0o700);
    fs::set_permissions(&folder, private).unwrap();
    fs::write(folder.join("torrc.more"), network.torrc()).unwrap();
    person
}

/// Starts a node with Safety on and no discovery, not even on loopback.
pub(crate) async fn start(person: &Person) -> Running {
    let change = |options: &mut tortalk_node::NodeOptions| {
        let settings = options.settings.as_mut().unwrap();
        settings.server.safety_mode = true;
        settings.network.beacons = false;
        settings.network.mdns = false;
    };
    Running { deadline: DEADLINE_OVER_TOR, ..person.start_with(Room::new(), change).await }
}

impl Running {
    async fn own_card(&self) -> Vec<u8> {
        match self.ask(Request::OwnCard).await {
            Ok(Response::OwnCard(card)) => BASE64.decode(card.card.as_bytes()).unwrap(),
            other => panic!("{other:?}"),
        }
    }

    /// Returns the onion address in the node's card, once it is reachable.
    async fn onion(&mut self) -> OnionAddress {
        self.until_onion_up().await;
        let named = async {
            loop {
                let card = Card::parse(&self.own_card().await).unwrap();
                if let Some(onion) = card.contact().unwrap().onion.clone() {
                    return onion;
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        };
        tokio::time::timeout(DEADLINE, named).await.expect("a card that names it")
    }

    /// Waits until Tor has published a descriptor for the current contacts.
    pub(crate) async fn until_onion_up(&mut self) {
        // A service that is already up is republished for them.
        for state in [OnionServiceState::Announcing, OnionServiceState::Up] {
            let is_so = |event: &NodeEvent| match event {
                NodeEvent::Safety(safety) => safety.onion_service == state,
                _ => false,
            };
            self.until(&format!("onion service {state:?}"), is_so).await;
        }
    }

    async fn import(&self, other: &Self) {
        let card = BASE64.encode(&other.own_card().await);
        let import = Request::Import { card, name: other.name.to_owned() };
        let imported = self.ask(import).await;
        assert!(matches!(imported, Ok(Response::Contact { .. })), "{imported:?}");
    }

    async fn until_linked_with(&mut self, other: &str) {
        let is_other = |event: &NodeEvent| match event {
            NodeEvent::PeerUp { contact, .. } => contact.as_deref() == Some(other),
            _ => false,
        };
        self.until(&format!("link with {other}"), is_other).await;
    }

    /// Returns the route to each linked contact.
    async fn routes(&self) -> Vec<(String, Way)> {
        match self.ask(Request::Safety).await {
            Ok(Response::Safety(safety)) => {
                safety.ways.into_iter().map(|way| (way.name, way.way)).collect()
            }
            other => panic!("{other:?}"),
        }
    }
}

/// Exchanges cards, `first` importing first, so that the second node finds itself already
/// authorised.
async fn befriend(first: &mut Running, second: &mut Running) {
    first.import(second).await;
    first.until_onion_up().await;
    second.import(first).await;
    first.until_linked_with(second.name).await;
    second.until_linked_with(first.name).await;
}

/// Starts two nodes with Safety off, makes them contacts over loopback and stops them.
pub(crate) async fn meet_with_safety_off(people: &[Person; 2]) {
    // With ports of their own, the addresses that they remember lead nowhere in the next run.
    let change = |options: &mut tortalk_node::NodeOptions| {
        let network = &mut options.settings.as_mut().unwrap().network;
        (network.beacons, network.tcp_port) = (false, Some(0));
    };
    let mut alice = people[0].start_with(Room::new(), change).await;
    let mut bob = people[1].start_with(Room::new(), change).await;
    alice.add(&bob).await;
    bob.add(&alice).await;
    alice.dial(&bob).await;
    alice.until_contact_has_card().await;
    bob.until_contact_has_card().await;
    alice.stop().await;
    bob.stop().await;
}

// req: TOR-71, TOR-54
#[tokio::test(flavor = "multi_thread")]
async fn the_card_names_the_onion_service_before_tor_has_ever_run() {
    let person = Person::new("alice");
    let mut named = Vec::new();
    for _ in 0..2 {
        let node = person.start_quiet().await;
        let card = Card::parse(&node.own_card().await).unwrap();
        named.push((card.seq(), card.contact().unwrap().onion.clone().expect("an onion service")));
        node.stop().await;
    }
    assert_eq!(named[0], named[1], "a restart signs no new card");
    assert!(!person.dir.join("tor").exists());
}

// req: TOR-71
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn contacts_from_before_safety_reach_each_other_over_tor() {
    let network = TorNetwork::shared();
    let people = ["alice", "bob"].map(|name| person(name, network));
    meet_with_safety_off(&people).await;
    let (mut alice, mut bob) = (start(&people[0]).await, start(&people[1]).await);
    alice.until_onion_up().await;
    bob.until_onion_up().await;
    let id = alice.send("bob", "with Safety on").await;
    alice.until_delivered(&id).await;
    assert_eq!(alice.routes().await, [("bob".to_owned(), Way::Onion)]);
    alice.stop().await;
    bob.stop().await;
}

// req: TOR-41, TOR-45
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn contacts_write_over_tor_without_a_relay() {
    let network = TorNetwork::shared();
    let people = ["alice", "bob"].map(|name| person(name, network));
    let (mut alice, mut bob) = (start(&people[0]).await, start(&people[1]).await);
    alice.onion().await;
    bob.onion().await;
    befriend(&mut alice, &mut bob).await;
    let id = alice.send("bob", "through any router").await;
    bob.until_received("through any router").await;
    alice.until_delivered(&id).await;
    assert_eq!(alice.routes().await, [("bob".to_owned(), Way::Onion)]);
    assert_eq!(bob.routes().await, [("alice".to_owned(), Way::Onion)]);
    alice.stop().await;
    // Tor has no copy of the key on disk, neither as its own file nor inside another.
    let keys =
        profile::open(&people[0].dir, None).unwrap().onion_keys(&mut OsEntropy).unwrap().clone();
    let mut folders = vec![people[0].dir.join("tor")];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
            if entry.file_type().unwrap().is_dir() {
                folders.push(entry.path());
                continue;
            }
            assert!(!entry.file_name().to_string_lossy().contains("secret_key_hs"));
            let bytes = fs::read(entry.path()).unwrap_or_default();
            for key in [&keys.service, &keys.client] {
                assert!(!contains_bytes(&bytes, key.as_slice()));
            }
        }
    }
    bob.stop().await;
}

// req: TOR-40, TOR-44
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn a_removed_contact_is_shut_out_and_the_others_stay_linked() {
    let network = TorNetwork::shared();
    let people = ["alice", "bob", "carol"].map(|name| person(name, network));
    let mut alice = start(&people[0]).await;
    let (mut bob, mut carol) = (start(&people[1]).await, start(&people[2]).await);
    let onion = alice.onion().await;
    bob.onion().await;
    carol.onion().await;
    befriend(&mut alice, &mut bob).await;
    befriend(&mut alice, &mut carol).await;
    let remove = Request::Remove { who: "bob".to_owned() };
    alice.ask(remove).await.unwrap();
    bob.until("end", |event| matches!(event, NodeEvent::PeerDown { .. })).await;
    alice.until_onion_up().await;
    // Carol is unaffected.
    assert_eq!(alice.routes().await, [("carol".to_owned(), Way::Onion)]);
    let id = carol.send("alice", "still here").await;
    carol.until_delivered(&id).await;
    bob.stop().await;
    carol.stop().await;
    // The service keeps its address and accepts only Carol's key.
    let tor = Tor::start(Options {
        socks: Some(PortAddress::Tcp(network.socks())),
        control: Some(PortAddress::Tcp(network.control())),
        ..Options::default()
    });
    let to = Destination { host: onion_name::of_key(&onion.public), port: onion.port };
    let mut reached = Vec::new();
    for person in [&people[1], &people[2]] {
        let mut profile = profile::open(&person.dir, None).unwrap();
        let keys = profile.onion_keys(&mut OsEntropy).unwrap();
        // A circuit can time out on a busy host, which says nothing about authorisation.
        let mut result = Err(ConnectError::TimedOut);
        for _ in 0..3 {
            result = tor.connect_as(&to, &Credentials::generate(), &keys.client).await.map(drop);
            if result != Err(ConnectError::TimedOut) {
                break;
            }
        }
        reached.push(result);
    }
    assert_eq!(reached, [Err(ConnectError::NotAllowed), Ok(())]);
    tor.stop().await;
    alice.stop().await;
}

// req: TOR-44
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn two_who_both_changed_their_contacts_while_apart_find_each_other() {
    let network = TorNetwork::shared();
    let people = ["alice", "bob", "carol", "dave"].map(|name| person(name, network));
    let (mut alice, mut bob) = (start(&people[0]).await, start(&people[1]).await);
    let (mut carol, mut dave) = (start(&people[2]).await, start(&people[3]).await);
    for node in [&mut alice, &mut bob, &mut carol, &mut dave] {
        node.onion().await;
    }
    befriend(&mut alice, &mut bob).await;
    alice.import(&carol).await;
    bob.import(&carol).await;
    // Neither learns of the other's changes.
    let changes = async |node: &Running| {
        node.ask(Request::Remove { who: "carol".to_owned() }).await.unwrap();
        node.import(&dave).await;
    };
    bob.stop().await;
    changes(&alice).await;
    let id = alice.send("bob", "I have another mailbox").await;
    alice.stop().await;
    let mut bob = start(&people[1]).await;
    changes(&bob).await;
    bob.until_onion_up().await;
    let mut alice = start(&people[0]).await;
    bob.until_received("I have another mailbox").await;
    alice.until_delivered(&id).await;
    for node in [alice, bob, carol, dave] {
        node.stop().await;
    }
}

// req: TOR-72
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn a_new_key_reaches_a_contact_over_tor_without_a_relay() {
    let network = TorNetwork::shared();
    let people = ["alice", "bob"].map(|name| person(name, network));
    let open = || profile::open(&people[0].dir, None).unwrap();
    let code = open().make_recovery(&mut OsEntropy).unwrap();
    meet_with_safety_off(&people).await;
    let mut stolen = open();
    let old_client = stolen.onion_keys(&mut OsEntropy).unwrap().client.clone();
    let next = stolen.prepare_successor(&code, "", &mut OsEntropy).unwrap();
    stolen.rotate_identity(next, &mut OsEntropy, &mut |_| {}).unwrap();
    assert_ne!(stolen.onion_keys(&mut OsEntropy).unwrap().client, old_client);
    drop(stolen);

    let mut bob = start(&people[1]).await;
    bob.until_onion_up().await;
    let mut alice = start(&people[0]).await;
    bob.until("the new key", |event| matches!(event, NodeEvent::ContactMoved { .. })).await;
    let id = alice.send("bob", "with a new key").await;
    alice.until_delivered(&id).await;
    assert_eq!(alice.routes().await, [("bob".to_owned(), Way::Onion)]);
    alice.stop().await;
    bob.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn a_group_of_the_creators_contacts_talks_without_a_relay() {
    let (network, names) = (TorNetwork::shared(), ["alice", "bob", "carol", "dave", "erin"]);
    let (people, mut nodes) = (names.map(|name| person(name, network)), Vec::new());
    for person in &people {
        nodes.push(start(person).await);
    }
    let (alice, others) = nodes.split_first_mut().unwrap();
    alice.onion().await;
    alice
        .ask(Request::GroupCreate { name: "Hikers".into(), people: Vec::new(), from: None })
        .await
        .unwrap();
    let change = |action, who| Request::GroupChange { group: "Hikers".into(), action, who };
    for other in &mut *others {
        other.onion().await;
        befriend(alice, other).await;
    }
    for other in &*others {
        alice.ask(change(GroupAction::Add, Some(other.name.to_owned()))).await.unwrap();
    }
    for other in others {
        other.until("the invitation", |event| matches!(event, NodeEvent::Group { .. })).await;
        other.ask(change(GroupAction::Accept, None)).await.unwrap();
    }
    for author in 0..names.len() {
        nodes[author]
            .ask(Request::Send { to: "group:Hikers".into(), text: names[author].into() })
            .await
            .unwrap();
        let is_text = |event: &NodeEvent| match event {
            NodeEvent::GroupItem { item, .. } => {
                item.message.text.as_deref() == Some(names[author])
            }
            _ => false,
        };
        for node in &mut nodes {
            node.until("the text", is_text).await;
        }
    }
    for node in nodes {
        assert!(node.routes().await.iter().all(|(_, way)| *way == Way::Onion));
        node.stop().await;
    }
}

// req: GRP-37
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn a_group_link_admits_a_stranger_who_has_only_tor() {
    let network = TorNetwork::shared();
    let people = ["alice", "bob"].map(|name| person(name, network));
    let (mut alice, mut bob) = (start(&people[0]).await, start(&people[1]).await);
    alice.onion().await;
    bob.onion().await;
    let group = || "Hikers".to_owned();
    alice
        .ask(Request::GroupCreate { name: group(), people: Vec::new(), from: None })
        .await
        .unwrap();
    let open = Request::GroupChange { group: group(), action: GroupAction::OpenLink, who: None };
    alice.ask(open).await.unwrap();
    let Ok(Response::Group(line)) = alice.ask(Request::Group { group: group() }).await else {
        panic!("the group is missing");
    };
    bob.ask(Request::GroupJoin { link: line.link.unwrap().address }).await.unwrap();
    let is_member = |event: &NodeEvent| match event {
        NodeEvent::Group { group: Some(line), .. } => line.can_write,
        _ => false,
    };
    bob.until("the admission", is_member).await;
    bob.ask(Request::Send { to: "group:Hikers".into(), text: "hello".into() }).await.unwrap();
    let is_text = |event: &NodeEvent| match event {
        NodeEvent::GroupItem { item, .. } => item.message.text.as_deref() == Some("hello"),
        _ => false,
    };
    alice.until("the text", is_text).await;
    alice.stop().await;
    bob.stop().await;
}
