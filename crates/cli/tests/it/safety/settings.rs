//! Tor settings that cannot take effect: nothing connects, or the user is told.

use std::io::ErrorKind;
use std::net::TcpListener;
use std::process::Stdio;
use std::{fs, io};

use serde_json::json;

use crate::common::{Home, Outcome, Profile, RunningNode, wait_until};

const BRIDGES: &str = "[tor]\nbridges = [\"127.0.0.1:1\"]\n";
const CONFLICT: &str = "`bridges` in settings.toml cannot be applied to the Tor that `tor_socks` \
                        names, so that Tor is not used: remove `tor_socks`, or move the setting to \
                        that Tor's own configuration";

/// A port for `tor_socks` that shows whether anything connected to it.
struct SocksPort(TcpListener);

impl SocksPort {
    fn new() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        Self(listener)
    }

    fn setting(&self) -> String {
        format!("[server]\ntor_socks = \"socks5h://{}\"\n", self.0.local_addr().unwrap())
    }

    #[track_caller]
    fn assert_unused(&self) {
        assert_eq!(self.0.accept().err().map(|error| error.kind()), Some(ErrorKind::WouldBlock));
    }
}

#[track_caller]
fn safety_on_is_refused(profile: &Profile<'_>) {
    let line = format!("Safety is on, and no message leaves this computer: {CONFLICT}");
    profile.run(&["safety", "on", "--wait", "20"]).fails(7, &line);
}

#[track_caller]
fn doctor_fails_with(profile: &Profile<'_>, start: &str) -> Outcome {
    let doctor = profile.run(&["doctor"]);
    assert!(doctor.code == Some(1) && doctor.stdout.starts_with(start), "{}", doctor.stdout);
    doctor
}

// req: TOR-64, TOR-65
#[test]
fn bridges_with_tor_socks_connect_nowhere_and_every_view_says_why() {
    let home = Home::new();
    let profile = home.profile("p");
    let socks = SocksPort::new();
    profile.settings(&format!("{}{BRIDGES}", socks.setting()));
    let reported_once = || {
        assert_eq!(doctor_fails_with(&profile, CONFLICT).stdout.matches("ERROR").count(), 1);
        for command in ["safety", "status"] {
            let said = profile.run(&[command]).ok().stdout;
            assert_eq!(said.matches(CONFLICT).count(), 1, "{said}");
            let issue = &profile.json(&[command])[0]["setting_issues"][0];
            assert_eq!(*issue, json!({"key": "tor", "severity": "error", "message": CONFLICT}));
        }
    };
    reported_once();
    let mut node = profile.start();
    safety_on_is_refused(&profile);
    reported_once();
    let tor = &profile.json(&["safety"])[0]["tor"];
    assert_eq!(*tor, json!({"state": "missing", "missing": "settings", "said": CONFLICT}));
    socks.assert_unused();

    // Correcting the file is enough: the port is tried now, and is closed.
    profile.settings(&socks.setting());
    drop(socks);
    let outcome = profile.run(&["safety", "on", "--wait", "20"]);
    assert!(outcome.stderr.contains("nothing is listening at 127.0.0.1:"), "{outcome:?}");
    assert_eq!(node.stop(), Some(0));
}

// req: TOR-64
#[test]
fn bridges_added_after_the_start_apply_when_safety_is_switched_on() {
    for through_the_node in [true, false] {
        let home = Home::new();
        let profile = home.profile("p");
        let socks = SocksPort::new();
        profile.settings(&socks.setting());
        let mut node = profile.start();
        if through_the_node {
            let set = json!({"do": "set", "key": "tor.bridges", "value": ["127.0.0.1:1"]});
            assert_eq!(node.request(set)["ok"]["restart"], false);
        } else {
            profile.settings(&format!("{}{BRIDGES}", socks.setting()));
        }
        safety_on_is_refused(&profile);
        assert_eq!(node.stop(), Some(0));
        socks.assert_unused();
    }
}

// req: TOR-64
#[test]
fn a_change_to_a_running_tor_needs_no_restart_once_that_tor_has_stopped() {
    let home = Home::new();
    let profile = home.profile("p");
    let socks = SocksPort::new();
    profile.settings(&socks.setting());
    let mut node = profile.start();
    node.request(json!({"do": "set_safety", "on": true}));
    let mut connections = Vec::new();
    wait_until("a connection to the SOCKS port", || {
        connections.extend(socks.0.accept());
        !connections.is_empty()
    });
    let set = json!({"do": "set", "key": "tor.bridges", "value": ["127.0.0.1:1"]});
    assert_eq!(node.request(set)["ok"]["restart"], true);
    node.request(json!({"do": "set_safety", "on": false}));
    wait_until("no restart", || node.request(json!({"do": "settings"}))["ok"]["restart"] == false);
    safety_on_is_refused(&profile);
    assert_eq!(node.stop(), Some(0));
}

// req: TOR-65
#[test]
fn a_peer_on_an_absent_interface_is_reported() -> io::Result<()> {
    let home = Home::new();
    let (profile, log) = (home.profile("p"), home.path().join("log"));
    profile.settings("peers = [\"[fe80::1%absent0]:45454\"]\n");
    let mut command = profile.command(&["run", "--json"]);
    command.stderr(Stdio::from(fs::File::create(&log)?));
    let mut node = RunningNode::start(command);
    let line = "]:45454 in `peers` has no usable address now";
    wait_until("the warning", || fs::read_to_string(&log).is_ok_and(|log| log.contains(line)));
    assert_eq!(node.stop(), Some(0));
    Ok(())
}

// req: TOR-65
#[test]
fn a_host_name_as_control_port_is_reported_at_start_and_by_doctor() -> io::Result<()> {
    let home = Home::new();
    let profile = home.profile("p");
    let socks = SocksPort::new();
    profile.settings(&format!("{}[tor]\ncontrol = \"tor.invalid:9051\"\n", socks.setting()));
    let line = "`control` under [tor] is the host name tor.invalid:9051";
    doctor_fails_with(&profile, line);
    let log = home.path().join("log");
    let mut command = profile.command(&["run", "--json"]);
    command.stderr(Stdio::from(fs::File::create(&log)?));
    assert_eq!(RunningNode::start(command).stop(), Some(0));
    let log = fs::read_to_string(log)?;
    assert!(log.contains(line) && log.contains("while Safety is off"), "{log}");
    Ok(())
}

// req: TOR-65
#[test]
fn doctor_reports_a_file_that_the_running_node_has_not_applied() {
    let home = Home::new();
    let profile = home.profile("p");
    let mut node = profile.start();
    profile.settings("[server]\nsafety_mode = true\n");
    doctor_fails_with(&profile, "settings.toml differs from the settings in use: restart torTalk");
    assert_eq!(node.stop(), Some(0));
}

// req: TOR-65
#[test]
fn saving_data_without_a_relay_is_reported_as_unused() {
    let home = Home::new();
    let profile = home.profile("p");
    let issue = |relay: &str| {
        profile.settings(&format!("[tor]\nsave_data = true\n{relay}"));
        profile.json(&["safety"])[0]["setting_issues"][0]["key"].clone()
    };
    assert_eq!(issue(""), "tor.save_data");
    assert_eq!(issue("[server]\nurl = \"http://127.0.0.1:1\"\n"), json!(null));
}

#[test]
fn safety_that_could_not_be_saved_is_reported_as_on_and_is_saved_at_the_stop() {
    let home = Home::new();
    let profile = home.profile("p");
    let socks = SocksPort::new();
    profile.settings(&socks.setting());
    let mut node = profile.start();
    profile.settings("not TOML");
    let refused = profile.run(&["safety", "on"]);
    assert!(refused.stderr.contains("applies only until torTalk stops"), "{refused:?}");
    profile.settings(&socks.setting());
    drop(socks);
    wait_until("Safety", || profile.json(&["safety"])[0]["on"] == true);
    for command in ["safety", "doctor"] {
        let said = profile.run(&[command]).stdout;
        assert!(!said.contains("Safety is off") && !said.contains("differs from"), "{said}");
    }
    assert_eq!(node.stop(), Some(0));
    assert_eq!(profile.json(&["safety"])[0]["on"], true);
}

#[test]
fn safety_is_saved_as_soon_as_that_is_possible_and_survives_a_crash() {
    let home = Home::new();
    let profile = home.profile("p");
    let socks = SocksPort::new();
    let valid = socks.setting();
    profile.settings(&valid);
    let mut node = profile.start();
    profile.settings("not TOML");
    profile.run(&["safety", "on"]);
    node.event("settings_unsaved");
    drop(socks);
    let doctor_warns = || profile.run(&["doctor"]).stdout.contains("cannot be saved yet");
    assert!(doctor_warns());
    profile.settings(&valid);
    node.event("settings_saved");
    assert!(!doctor_warns());
    node.signal(rustix::process::Signal::KILL);
    node.wait();
    assert_eq!(profile.json(&["safety"])[0]["on"], true);
}
