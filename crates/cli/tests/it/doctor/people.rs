//! Two users on one network: Alice, who runs doctor, and Bob.

use std::fs;
use std::time::{Duration, Instant};

use serde_json::json;

use super::lan::{Host, Lan};
use crate::common::{Home, Outcome, Profile, RunningNode, TIMEOUT};

/// Time for failed dials, silent neighbours and their retries to add up to a finding.
const FINDING_TIMEOUT: Duration = Duration::from_secs(90);

pub(crate) const HEALTHY: &str = "no problems found";

/// A user on a host.
pub(crate) struct Person<'h> {
    pub(crate) host: Host,
    pub(crate) profile: Profile<'h>,
}

impl<'h> Person<'h> {
    /// Creates a user with a new profile's default settings.
    pub(crate) fn new(home: &'h Home, lan: &Lan, name: &str, number: u8) -> Self {
        let profile = home.profile(name);
        let person = Self { host: lan.host(number), profile };
        person.settings("");
        person
    }

    pub(crate) fn settings(&self, text: &str) {
        fs::write(self.profile.dir.join("settings.toml"), text).unwrap();
    }

    pub(crate) fn start(&self) -> RunningNode {
        self.host.start(&self.profile)
    }

    #[track_caller]
    pub(crate) fn doctor(&self) -> Outcome {
        self.host.run(&self.profile, &["doctor"])
    }

    #[track_caller]
    pub(crate) fn is_healthy(&self) {
        assert_first_line(&self.doctor(), HEALTHY);
    }

    /// Waits until doctor reports this line with the matching exit code.
    #[track_caller]
    pub(crate) fn wait_for_finding(&self, line: &str) {
        self.wait_for_any_finding(&[line.to_owned()]);
    }

    /// Waits until doctor reports no problem again, in the same setup.
    #[track_caller]
    pub(crate) fn recovers(&self) {
        self.wait_for_finding(HEALTHY);
    }

    /// Waits until doctor reports one of these lines.
    #[track_caller]
    pub(crate) fn wait_for_any_finding(&self, lines: &[String]) {
        wait_for_first_line(|| self.doctor(), lines);
    }
}

/// Runs `doctor` until its first line is one of these.
#[track_caller]
pub(crate) fn wait_for_first_line(doctor: impl Fn() -> Outcome, lines: &[String]) {
    let until = Instant::now() + FINDING_TIMEOUT;
    loop {
        let looks = doctor();
        let first = looks.stdout.lines().next();
        if let Some(line) = lines.iter().find(|line| first == Some(line)) {
            return assert_first_line(&looks, line);
        }
        assert!(Instant::now() < until, "{lines:?} is not said: {}", looks.stdout);
        // Leave CPU time for the other processes.
        std::thread::sleep(Duration::from_millis(200));
    }
}

/// Asserts the first line, and that the exit code and the other output match it.
#[track_caller]
pub(crate) fn assert_first_line(looks: &Outcome, line: &str) {
    assert_eq!(looks.stdout.lines().next(), Some(line), "{}", looks.stdout);
    let is_healthy = line.starts_with(HEALTHY);
    let code = if is_healthy { 0 } else { 1 };
    assert_eq!((looks.code, &*looks.stderr), (Some(code), ""), "{}", looks.stdout);
    assert_eq!(looks.stdout.contains("  ERROR "), !is_healthy, "{}", looks.stdout);
}

/// Returns Alice and Bob as contacts on one network.
pub(crate) fn alice_and_bob<'h>(home: &'h Home, lan: &Lan) -> (Person<'h>, Person<'h>) {
    let alice = Person::new(home, lan, "alice", 1);
    let bob = Person::new(home, lan, "bob", 2);
    alice.profile.add(&bob.profile, "Bob");
    bob.profile.add(&alice.profile, "Alice");
    (alice, bob)
}

/// Starts both and waits until they are linked.
#[track_caller]
pub(crate) fn meet(alice: &Person<'_>, bob: &Person<'_>) -> (RunningNode, RunningNode) {
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    wait_for_clocks(&mut of_alice, 1);
    wait_for_clocks(&mut of_bob, 1);
    (of_alice, of_bob)
}

/// Waits until `count` contacts are linked and have reported their time. It polls, so events before
/// the subscription are not missed.
#[track_caller]
pub(crate) fn wait_for_clocks(node: &mut RunningNode, count: usize) {
    let until = Instant::now() + TIMEOUT;
    loop {
        let seen = node.request(json!({"do": "diagnose"}));
        if seen["ok"]["clocks"].as_array().unwrap().len() == count {
            return;
        }
        assert!(Instant::now() < until, "{seen}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// Links the two, checks that all is well and stops both.
#[track_caller]
pub(crate) fn meet_and_check_healthy(alice: &Person<'_>, bob: &Person<'_>) {
    let (mut of_alice, mut of_bob) = meet(alice, bob);
    alice.is_healthy();
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));
}
