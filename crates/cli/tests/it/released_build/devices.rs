//! The newest release as the contact, fellow member and client of a person with two devices.

use serde_json::Value;

use super::scenarios::released_user;
use super::{NEWEST, import_cards, released_program};
use crate::actions::refused;
use crate::common::{Home, Profile, wait_until};
use crate::devices::{distant_relay, link, wait_for_sync, wait_for_texts};
use crate::groups::{GROUP, join, wait_for_text};

fn group_texts(user: &Profile<'_>) -> Vec<Value> {
    let items = user.json(&["history", GROUP]).into_iter();
    let texts = items.map(|mut item| item["text"].take());
    texts.filter(|text| text == "boots" || text == "maps").collect()
}

// req: DEV-01, DEV-20
#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_released_contact_and_member_notices_only_delay() {
    let (home, relay) = (Home::new(), distant_relay());
    let (alice, bob) = (home.profile("alice"), released_user(&home, NEWEST, "bob"));
    for user in [&alice, &bob] {
        user.run(&["relays", "add", &relay.url()]).ok();
    }
    import_cards(&alice, &bob);
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    alice.run(&["groups", "create", "Hikers", "bob"]).ok();
    join(&bob);
    let number = bob.json(&["contacts", "verify", "alice"]);
    let laptop = home.folder("laptop");
    link(&alice, &laptop, &[]);
    let _of_laptop = laptop.start();
    bob.send("alice", "to both");
    wait_for_texts(&[&alice, &laptop], &["to both"]);
    laptop.send("bob", "at once");
    wait_for_sync(&alice);

    assert_eq!(of_alice.stop(), Some(0));
    let waiting = refused(&laptop, &["send", "bob", "later", "--wait", "1"], 6, "not_delivered");
    assert!(waiting.contains("main device"), "{waiting}");
    laptop.run(&["send", GROUP, "boots", "--wait", "0"]).ok();
    let _of_alice = alice.start();
    wait_for_text(&bob, "boots");
    bob.run(&["send", GROUP, "maps", "--wait", "0"]).ok();
    wait_for_text(&laptop, "maps");
    wait_for_texts(&[&alice, &bob, &laptop], &["to both", "at once", "later"]);
    for user in [&alice, &bob, &laptop] {
        assert_eq!(group_texts(user), ["boots", "maps"]);
    }

    assert_eq!(bob.json(&["history"]).len(), 3, "nothing needs a newer version");
    assert_eq!((bob.json(&["contacts"]).len(), bob.json(&["requests"]).len()), (1, 0));
    assert_eq!(bob.json(&["groups"])[0]["members"].as_array().unwrap().len(), 2);
    assert_eq!(bob.json(&["contacts", "verify", "alice"]), number);
    let update = refused(&Profile::at(&home, "bob"), &["devices"], 1, "failed");
    assert!(update.contains("update it"), "{update}");
    assert_eq!(of_bob.stop(), Some(0));
    assert_eq!(of_bob.rest().iter().filter(|line| line["event"] == "received").count(), 2);
}

// req: DEV-09, DEV-18
#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_released_client_sees_one_person_and_each_message_once() {
    let home = Home::new();
    let (alice, bob, laptop) = (home.profile("alice"), home.profile("bob"), home.folder("laptop"));
    import_cards(&alice, &bob);
    let mut of_bob = bob.start();
    alice.dials(&of_bob);
    let of_alice = alice.start();
    let [main, contact] = [of_alice.port, of_bob.port];
    laptop.settings(&format!("peers = [\"127.0.0.1:{main}\", \"127.0.0.1:{contact}\"]\n"));
    link(&alice, &laptop, &[]);
    let _of_laptop = laptop.start();

    let released = released_program(NEWEST, "tortalk");
    let clients = ["alice", "bob", "laptop"].map(|name| Profile::at(&home, name).run_by(&released));
    let texts = ["from the main device", "from Bob", "from the laptop"];
    for (sent, (client, to)) in clients.iter().zip(["bob", "alice", "bob"]).enumerate() {
        client.send(to, texts[sent]);
        wait_for_texts(&clients.each_ref(), &texts[..=sent]);
    }
    // The main device's own envelope for the laptop's text precedes this one.
    alice.send("bob", "last");
    wait_until("the last text", || laptop.texts().len() == 4);
    for (client, contact) in clients.iter().zip([&bob, &alice, &bob]) {
        assert_eq!(client.json(&["history"]).len(), 4);
        let contacts = client.json(&["contacts"]);
        assert!(contacts.len() == 1 && contacts[0]["identity"] == contact.identity());
        assert_eq!(client.json(&["conversations"]).len(), 1);
        let people = [alice.identity(), bob.identity()];
        let nearby = client.json(&["nearby"]);
        assert!(nearby.iter().all(|one| people.iter().any(|id| one["identity"] == *id)));
    }
    assert_eq!(of_bob.stop(), Some(0));
    let received = of_bob.rest().into_iter().filter(|line| line["event"] == "received");
    let senders = Vec::from_iter(received.map(|mut line| line["message"]["identity"].take()));
    assert_eq!(senders, [alice.identity().as_str(); 3]);
}
