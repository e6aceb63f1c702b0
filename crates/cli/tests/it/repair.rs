//! Takes a damaged profile to a working one by following its error messages.

use std::fs;

use serde_json::{Value, json};

use crate::common::{Home, Profile, linked};

const PAGE: usize = 4096;

/// Returns the error of a command that needs the database.
fn complaint(profile: &Profile<'_>) -> String {
    let outcome = profile.run(&["status"]);
    assert_eq!(outcome.code, Some(3), "{}", outcome.stderr);
    outcome.stderr
}

fn texts(profile: &Profile<'_>, direction: &str) -> Vec<String> {
    let all = profile.json(&["history", "--limit", "500"]);
    let of = |message: &&Value| message["direction"] == direction && message["request"] != true;
    let mut texts: Vec<String> =
        all.iter().filter(of).map(|message| message["text"].as_str().unwrap().to_owned()).collect();
    texts.sort_unstable();
    texts
}

#[test]
fn lost_messages_are_resent_by_their_senders() {
    const TEXTS: usize = 150;
    let home = Home::new();
    let (alice, _bob, mut of_alice, mut of_bob) = linked(&home);
    for number in 0..TEXTS {
        let text = format!("{number:03} {}", "and so on ".repeat(30));
        of_bob.request(json!({"do": "send", "to": "Alice", "text": text}));
    }
    let mut left = TEXTS;
    of_alice.line("all texts", |line| {
        left -= usize::from(line["event"] == "received");
        left == 0
    });
    of_alice.request(json!({"do": "send", "to": "Bob", "text": "mine"}));
    of_alice.line("delivery", |line| line["event"] == "state" && line["state"] == "delivered");
    assert_eq!(of_alice.stop(), Some(0));
    let (sound, identity) = (texts(&alice, "in"), alice.identity());
    assert_eq!(sound.len(), TEXTS);
    let looks = alice.json(&["repair", "--yes"]);
    assert_eq!(looks[0]["state"], "sound", "nothing is done where nothing is damaged");

    // Destroy a page that holds Bob's texts.
    let store = alice.dir.join("store.sqlite");
    let bytes = fs::read(&store).unwrap();
    let found = (bytes.len() / PAGE / 2..bytes.len() / PAGE).find_map(|page| {
        let mut damaged = bytes.clone();
        damaged[page * PAGE..][..PAGE].fill(0);
        fs::write(&store, &damaged).unwrap();
        let found = alice.json(&["repair"]).remove(0);
        let lost = |what: &str| found[what]["lost"].as_u64();
        let fits = lost("contacts") == Some(0) && lost("messages").is_some_and(|lost| lost > 0);
        fits.then_some((damaged, found))
    });
    let (damaged, found) = found.expect("most pages have texts");
    assert_eq!(found["state"], "damaged");
    assert!(complaint(&alice).contains("recover what is readable with `tortalk repair`"));

    // Nothing changes without confirmation.
    let before = alice.files();
    let said = alice.run(&["repair"]).ok().stdout;
    assert!(said.contains("Recoverable: your identity, 1 contact and "), "{said}");
    assert!(
        said.contains("Nothing was changed. To repair the database, run `tortalk repair --yes`"),
        "{said}"
    );
    assert!(alice.files() == before);

    let said = alice.run(&["repair", "--yes"]).ok().stdout;
    let aside = alice.dir.join("store.sqlite.damaged");
    assert!(said.contains(&format!("The damaged file was kept as {}", aside.display())), "{said}");
    assert!(fs::read(&aside).unwrap() == damaged, "and it is as it was");
    assert_eq!(alice.identity(), identity);
    assert_eq!(alice.json(&["contacts", "list"])[0]["name"], "Bob");
    assert!(texts(&alice, "in").len() < TEXTS);

    // From here on, recovery is automatic.
    let mut of_alice = alice.start();
    while texts(&alice, "in").len() < TEXTS {
        of_alice.event("received");
    }
    assert_eq!(texts(&alice, "in"), sound, "each is there once");
    alice.run(&["send", "Bob", "still here"]).ok();
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));
}

#[test]
fn a_profile_without_its_database_goes_on() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    alice.add(&bob, "Bob");
    alice.run(&["send", "Bob", "before", "--wait", "0"]).ok();
    let (store, identity) = (alice.dir.join("store.sqlite"), alice.identity());

    // A database moved aside under the name that repair uses is found.
    fs::rename(&store, alice.dir.join("store.sqlite.damaged")).unwrap();
    assert!(complaint(&alice).contains("continue without it with `tortalk repair`"));
    let found = alice.json(&["repair", "--yes"]).remove(0);
    assert_eq!((&found["state"], &found["contacts"]["saved"]), (&json!("repaired"), &json!(1)));
    assert_eq!(found["messages"]["lost"], Value::Null, "newer messages cannot be counted");
    assert_eq!(alice.json(&["history"])[0]["text"], "before");

    for name in ["store.sqlite", "store.sqlite.damaged"] {
        fs::remove_file(alice.dir.join(name)).unwrap();
    }
    assert!(complaint(&alice).contains("continue without it with `tortalk repair`"));
    alice.run(&["repair", "--yes"]).ok();
    assert_eq!(alice.identity(), identity);
    assert!(alice.json(&["contacts", "list"]).is_empty());
    alice.add(&bob, "Bob");
    alice.run(&["send", "Bob", "after", "--wait", "0"]).ok();
    assert_eq!(alice.json(&["history"])[0]["text"], "after");
}
