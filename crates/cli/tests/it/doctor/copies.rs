//! One profile on two hosts.

use std::fs;
use std::path::Path;

use super::lan::Lan;
use super::people::Person;
use super::table::first_line;
use crate::common::{Home, Profile};

fn copy(from: &Path, to: &Path) {
    fs::create_dir(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let to = to.join(path.file_name().unwrap());
        if path.is_dir() {
            copy(&path, &to);
        } else {
            fs::copy(&path, &to).unwrap();
        }
    }
}

#[test]
#[ignore = "needs network namespaces"]
fn profile_in_use_in_two_places() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    let dir = home.path().join("copy");
    copy(&alice.profile.dir, &dir);
    let other = Person { host: lan.host(2), profile: Profile::of(&home, dir) };
    let mut node = alice.start();
    alice.is_healthy();
    // The same copy restarting after a crash does not count as another.
    node.signal(rustix::process::Signal::KILL);
    assert_eq!(node.wait(), None);
    let node = alice.start();
    alice.is_healthy();

    let mut of_other = other.start();
    assert_eq!(node.event("profile_elsewhere")["how"], "link");
    let line = first_line("profile in use in two places", &[]);
    alice.wait_for_finding(&line);
    other.wait_for_finding(&line);
    let status = alice.host.run(&alice.profile, &["status"]).ok().stdout;
    assert!(status.starts_with(&format!("copies      {line}\n")), "{status}");

    assert_eq!(of_other.stop(), Some(0));
    drop(node);
    let _node = alice.start();
    alice.is_healthy();
}
