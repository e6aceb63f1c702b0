//! A crash must leave no memory contents on disk.

use std::fs;
use std::io::Read as _;
use std::os::unix::process::ExitStatusExt as _;
use std::process::Stdio;

use rustix::process::{Pid, Resource, Rlimit, Signal, getrlimit, kill_process, setrlimit};

use crate::common::Home;

#[test]
fn a_crash_writes_no_keys_to_the_disk() {
    // Simulate a system that is configured to dump everything.
    let usual = getrlimit(Resource::Core);
    let maximum = usual.maximum;
    setrlimit(Resource::Core, Rlimit { current: maximum, maximum }).unwrap();
    let home = Home::new();
    let mut node = home.profile("alice").command(&["run"]).stdout(Stdio::piped()).spawn().unwrap();
    setrlimit(Resource::Core, usual).unwrap();
    // Its first output means that the profile is open.
    node.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
    let limits = fs::read_to_string(format!("/proc/{}/limits", node.id())).unwrap();
    let limit = limits.lines().find(|line| line.starts_with("Max core file size")).unwrap();
    // With a limit of 0, a system may still write a dump.
    let expected = if maximum == Some(0) { "0" } else { "1" };
    assert_eq!(limit.split_whitespace().nth(4), Some(expected), "{limit}");
    kill_process(Pid::from_child(&node), Signal::ABORT).unwrap();
    assert!(!node.wait().unwrap().core_dumped(), "its memory was kept");
}
