//! Tests of the mailboxes that each connection shows to a relay without Tor.

use std::io::{self, Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use tortalk_keys::card::Card;

use crate::common::{Home, Profile};
use crate::relays::TestRelay;
use crate::released_build::import_cards;

/// The bytes that clients have sent, for each connection.
type Recording = Arc<Mutex<Vec<Vec<u8>>>>;

// req: RLC-42
#[test]
fn no_connection_joins_the_intro_mailbox_the_contact_mailbox_and_a_deposit() {
    let (home, recording) = (Home::new(), Recording::default());
    let relay = TestRelay::with_front(|relay| record(relay, Arc::clone(&recording)));
    let [alice, bob] = ["alice", "bob"].map(|name| home.profile(name));
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url()]).ok();
    }
    import_cards(&alice, &bob);
    let _nodes = (alice.start(), bob.start());
    alice.run(&["send", "bob", "hello"]).ok();
    bob.run(&["send", "alice", "hello again"]).ok();

    let mailboxes = [&alice, &bob].map(mailboxes_of);
    let mut named = Vec::new();
    for sent in recording.lock().unwrap().iter() {
        let is_named = |mailbox: &&[u8; 32]| sent.windows(32).any(|bytes| bytes == *mailbox);
        let here = Vec::from_iter(mailboxes.as_flattened().iter().filter(is_named));
        assert!(here.len() <= 1, "one connection names {} mailboxes", here.len());
        named.extend(here);
    }
    assert!(mailboxes.as_flattened().iter().all(|mailbox| named.contains(&mailbox)));
}

fn mailboxes_of(profile: &Profile<'_>) -> [[u8; 32]; 2] {
    let exported = profile.json(&["contacts", "export-card"]).remove(0);
    let bytes = data_encoding::BASE64.decode(exported["card"].as_str().unwrap().as_bytes());
    let card = Card::parse(&bytes.unwrap()).unwrap();
    [card.intro_mailbox(), card.contact_mailbox().unwrap()].map(|mailbox| *mailbox.as_bytes())
}

/// Starts a proxy for `relay`, and returns its address.
fn record(relay: SocketAddr, recording: Recording) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    thread::spawn(move || {
        for (number, client) in listener.incoming().enumerate() {
            let (mut client, mut server) = (client.unwrap(), TcpStream::connect(relay).unwrap());
            let (mut from, mut to) = (server.try_clone().unwrap(), client.try_clone().unwrap());
            thread::spawn(move || io::copy(&mut from, &mut to));
            recording.lock().unwrap().push(Vec::new());
            let recording = Arc::clone(&recording);
            thread::spawn(move || {
                let mut buffer = [0; 4096];
                while let Ok(read @ 1..) = client.read(&mut buffer) {
                    recording.lock().unwrap()[number].extend(&buffer[..read]);
                    server.write_all(&buffer[..read])?;
                }
                server.shutdown(Shutdown::Both)
            });
        }
    });
    address
}
