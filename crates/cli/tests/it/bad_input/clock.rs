//! Tests with a clock that is a year ahead or behind.
//!
//! The binary reads the clock through the C library, which `common::liar` intercepts.

use crate::common::Home;
use crate::common::fake_clock::{build_fake_clock, run, start};

const YEAR_S: i64 = 365 * 24 * 3600;

/// Alice's clock is wrong from some point on. One message goes each way, and both users are warned.
fn both_ways(offset_s: i64, wrong_from_the_beginning: bool) {
    let home = Home::new();
    let liar = build_fake_clock(home.path());
    let (alice, bob) = (home.folder("alice"), home.profile("bob"));
    let first = if wrong_from_the_beginning { offset_s } else { 0 };
    run(&alice, &liar, first, &["init", "--name", "alice"]).ok();
    run(&alice, &liar, first, &["contacts", "add", &bob.address(), "--name", "Bob"]).ok();
    let address = run(&alice, &liar, first, &["address"]).ok().stdout;
    bob.run(&["contacts", "add", address.trim(), "--name", "Alice"]).ok();

    let mut of_bob = bob.start();
    alice.dials(&of_bob);
    let mut of_alice = start(&alice, &liar, offset_s);
    let differs = of_alice.event("clock_differs");
    assert_eq!(differs["name"], "Bob");
    assert!((differs["offset_ms"].as_i64().unwrap() / 1000 + offset_s).abs() < 60, "{differs}");
    of_bob.event("clock_differs");
    assert_eq!(
        run(&alice, &liar, offset_s, &["send", "Bob", "hi"]).ok().stdout,
        "On Bob's device\n"
    );
    assert_eq!(bob.run(&["send", "Alice", "ho"]).ok().stdout, "On Alice's device\n");
    assert_eq!(of_bob.event("received")["message"]["text"], "hi");
    assert_eq!(of_alice.event("received")["message"]["text"], "ho");
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));
    // With the clock correct again, nothing has changed.
    assert_eq!(alice.json(&["history"]).len(), 2);
    assert_eq!(bob.json(&["history"]).len(), 2);
    // A reply is shown below the message that it answers, and notes that one of the times is wrong.
    for (reader, writer) in [(&alice, "Bob"), (&bob, "Alice")] {
        let shown = reader.run(&["history", writer]).ok().stdout;
        let lines: Vec<&str> = shown.lines().collect();
        assert!(lines[0].contains(": hi") && lines[1].contains(": ho"), "{shown}");
        let theirs = format!("  {writer}: ");
        let line = lines.iter().find(|line| line.contains(&theirs)).expect("they wrote");
        assert!(line.contains("[sent ") && line.ends_with(", new]"), "{shown}");
    }
}

#[test]
fn a_year_ahead() {
    both_ways(YEAR_S, false);
}

#[test]
fn a_year_ahead_from_the_beginning() {
    both_ways(YEAR_S, true);
}

#[test]
fn a_year_behind() {
    both_ways(-YEAR_S, false);
}

#[test]
fn a_year_behind_from_the_beginning() {
    both_ways(-YEAR_S, true);
}

#[test]
fn doctor_finds_a_clock_that_is_behind() {
    let home = Home::new();
    let liar = build_fake_clock(home.path());
    let profile = home.profile("p");
    let looks = run(&profile, &liar, -YEAR_S, &["doctor"]);
    let first =
        "the system clock is 365 days behind the newest data in this profile: check the clock";
    // A clock earlier than this program's first day is certainly wrong.
    let doubtless = looks.stdout.contains("the system clock is far in the past (");
    assert_eq!(looks.code, Some(1));
    assert!(doubtless || looks.stdout.lines().next() == Some(first), "{}", looks.stdout);
}
