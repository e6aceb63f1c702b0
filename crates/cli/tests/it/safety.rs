//! Tests for `tortalk safety`: its output, waiting behaviour and exit codes.

mod circuits;
mod distrust;
mod mock_tor;
mod network_changes;
mod node;
mod real;
mod routes;
mod settings;
mod slow_tor;
mod switching;

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _};
use std::os::fd::{AsFd as _, OwnedFd};
use std::process::Stdio;

use rustix::process::Signal;
use serde_json::{Value, json};

use self::node::{MockNode, off, on, turning};
use crate::common::{Home, Outcome, Profile, wait_for_exit};

fn setting(profile: &Profile<'_>) -> bool {
    let text = fs::read_to_string(profile.dir.join("settings.toml")).unwrap();
    text.lines().any(|line| line == "safety_mode = true")
}

#[test]
fn without_a_node_it_changes_the_setting_for_the_next_start() {
    let home = Home::new();
    let profile = home.profile("p");
    let said = |arguments: &[&str]| profile.run(arguments).ok().stdout;
    assert!(said(&["safety"]).starts_with("Safety      off at the next start"));
    let switched = "Safety will be on when torTalk next starts: `tortalk run`\n";
    assert_eq!(said(&["safety", "on"]), switched);
    assert!(setting(&profile));
    assert!(said(&["safety", "status"]).starts_with("Safety      on at the next start"));
    assert!(said(&["status"]).contains("\nSafety      on\n"));
    let line = &profile.json(&["safety"])[0];
    assert_eq!((&line["on"], &line["running"]), (&json!(true), &json!(false)));
    assert!(said(&["safety", "off"]).starts_with("Safety will be off when torTalk next starts"));
    assert!(!setting(&profile));
    let alone = "this request needs the network: start torTalk with `tortalk run`";
    profile.run(&["safety", "new-circuits"]).fails(1, alone);
}

#[test]
fn what_is_mistyped_is_named() {
    let home = Home::new();
    let profile = home.profile("p");
    for (arguments, part) in [
        (&["safety", "onn"][..], "similar subcommand exists: 'on'"),
        (&["safety", "new-circuit"], "'new-circuits'"),
        (&["safety", "trust"], "<INTERFACE>"),
        (&["safety", "on", "--wait", "soon"], "'soon'"),
        (&["safety", "on", "now"], "'now'"),
    ] {
        let outcome = profile.run(arguments);
        assert_eq!((outcome.code, &*outcome.stdout), (Some(64), ""), "{arguments:?}");
        assert!(outcome.stderr.contains(part), "{}", outcome.stderr);
        assert!(outcome.stderr.ends_with("see `tortalk safety --help`\n"), "{}", outcome.stderr);
    }
    assert!(!setting(&profile));
}

#[test]
fn switching_on_shows_each_step_until_tor_works() {
    let home = Home::new();
    let profile = home.profile("p");
    let steps = [
        turning(),
        on(json!({"state": "looking"})),
        on(json!({"state": "starting", "percent": 14})),
        // No change in the text output.
        on(json!({"state": "starting", "percent": 14, "new": 1})),
        on(json!({"state": "starting", "percent": 90})),
        on(json!({"state": "working", "which": "private"})),
    ];
    let node = MockNode::on(&profile, &steps);
    let said = profile.run(&["safety", "on"]).ok().stdout;
    let lines: Vec<&str> = said.lines().collect();
    assert_eq!(
        lines,
        [
            "Safety is not on yet: closing connections that could reveal your IP address",
            "Safety is on, and no message leaves this computer until Tor is ready (0 %)",
            "Safety is on, and no message leaves this computer until Tor is ready (14 %)",
            "Safety is on, and no message leaves this computer until Tor is ready (90 %)",
            "Safety is on: your IP address is hidden outside the local network",
        ]
    );
    let objects = profile.json(&["safety", "on"]);
    assert_eq!(objects.len(), 5);
    assert_eq!((&objects[0]["on"], &objects[0]["switching"]), (&json!(false), &json!(true)));
    assert_eq!(objects[4]["tor"]["state"], "working");
    drop(node);
}

#[test]
fn switching_on_reports_what_blocks_tor_and_the_remedy() {
    let home = Home::new();
    let profile = home.profile("p");
    let blocked = json!({"state": "starting", "percent": 5, "held_up": "blocked"});
    for (tor, line) in [
        (
            blocked.clone(),
            "Tor cannot connect, possibly because this network blocks it: get bridges from \
             https://bridges.torproject.org (other ones, if you use some already), add them to \
             `bridges` under [tor] in settings.toml, and restart torTalk",
        ),
        (
            json!({"state": "starting", "percent": 14, "held_up": "clock",
                "clock_ahead_s": -10_800}),
            "the system clock is 3 hours slow, and Tor needs the correct time: set the clock",
        ),
        (
            json!({"state": "missing", "missing": "not_running", "socks": "127.0.0.1:1"}),
            "nothing is listening at 127.0.0.1:1, the Tor address in settings.toml: start Tor \
             there, or remove `tor_socks` and restart torTalk",
        ),
    ] {
        let _node = MockNode::on(&profile, &[turning(), on(tor)]);
        let line = format!("Safety is on, and no message leaves this computer: {line}");
        profile.run(&["safety", "on"]).fails(7, &line);
    }
    // JSON output has the state and the error.
    let _node = MockNode::on(&profile, &[on(blocked)]);
    let outcome = profile.run(&["safety", "on", "--json"]);
    let lines: Vec<Value> =
        outcome.stdout.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!((outcome.code, lines.len()), (Some(7), 2));
    assert_eq!((&lines[0]["on"], &lines[1]["error"]["kind"]), (&json!(true), &json!("no_tor")));
}

#[test]
fn switching_on_again_rechecks_tor() {
    let home = Home::new();
    let profile = home.profile("p");
    let missing = on(json!({"state": "missing", "missing": "folder_in_use"}));
    let working = on(json!({"state": "working", "which": "private"}));
    let mut other = missing.clone();
    other["last_error"] = json!("it failed");
    let starting = on(json!({"state": "starting", "percent": 5}));
    let node = MockNode::on(&profile, &[missing.clone(), other, starting, working]);
    let said = profile.run(&["safety", "on"]).ok().stdout;
    assert_eq!(
        said,
        "Safety is on, and no message leaves this computer until Tor is ready (5 %)\nSafety is on: \
         your IP address is hidden outside the local network\n"
    );
    drop(node);
    // This time it has not been fixed.
    let _node = MockNode::on(&profile, &[missing]);
    let line = "Safety is on, and no message leaves this computer: another program is using this \
                profile's Tor: stop it";
    profile.run(&["safety", "on"]).fails(7, line);
}

#[test]
fn not_waiting_leaves_it_switched_on() {
    let home = Home::new();
    let profile = home.profile("p");
    let node = MockNode::on(&profile, &[on(json!({"state": "starting", "percent": 14}))]);
    let stays = "Safety remains on, ";
    let later = ": check the progress with `tortalk safety`";
    let child = {
        let mut command = profile.command(&["safety", "on"]);
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let child = command.spawn().unwrap();
        node.wait_for_request("set_safety");
        // It handles signals from its first line of output on.
        let mut child = child;
        let mut first = [0];
        child.stdout.as_mut().unwrap().read_exact(&mut first).unwrap();
        let pid = rustix::process::Pid::from_child(&child);
        rustix::process::kill_process(pid, Signal::INT).unwrap();
        child
    };
    Outcome::wait_for(child).fails(7, &format!("{stays}waiting was interrupted{later}"));
    let waited = profile.run(&["safety", "on", "--wait", "1"]);
    waited.fails(7, &format!("{stays}timed out after 1 s{later}"));
    let said = profile.run(&["safety", "on", "--wait", "0"]).ok().stdout;
    assert_eq!(
        said,
        "Safety is on, and no message leaves this computer until Tor is ready (14 %)\n"
    );
    let switched = node.asked().into_iter().filter(|request| request["do"] == "set_safety");
    assert!(switched.map(|request| request["on"].clone()).all(|on| on == json!(true)));
}

#[test]
fn an_exiting_or_older_node_is_reported() {
    let home = Home::new();
    let profile = home.profile("p");
    let node = MockNode::on(&profile, &[turning(), Value::Null]);
    let line = "torTalk has stopped; your choice applies when it next starts: `tortalk run`";
    profile.run(&["safety", "on"]).fails(1, line);
    drop(node);
    let _node = MockNode::on(&profile, &[]);
    let line = "the running torTalk is a different version: update the older of the two";
    for arguments in [&["safety"][..], &["safety", "on"], &["safety", "trust", "lo"]] {
        profile.run(arguments).fails(1, line);
    }
}

#[test]
fn everything_that_is_known_is_shown_and_moves_no_cursor() {
    let home = Home::new();
    let profile = home.profile("p");
    let mut safety = on(json!({
        "state": "working", "which": "running", "socks": "127.0.0.1:9050", "control": false
    }));
    safety["ways"] = json!([
        {"what": "relay", "name": "https://relay.example:8443", "way": "tor", "up": true},
        {"what": "relay", "name": "http://a.onion:80", "way": "onion", "up": false},
        {"what": "contact", "name": "Bob\u{1b}[2J", "way": "network", "up": true},
    ]);
    safety["networks"] = json!([
        {"interface": "wlan0", "identity": "00:11:22:33:44:55", "trusted": true},
        {"interface": "eth0", "identity": "192.0.2.0/24", "trusted": false},
        {"interface": "usb0", "identity": "", "trusted": false},
    ]);
    safety["last_error"] = json!("it\nfailed");
    let node = MockNode::on(&profile, &[safety]);
    let said = profile.run(&["safety"]).ok().stdout;
    assert_eq!(
        said,
        "Safety      on: your IP address is hidden outside the local network\n\
         Tor         working, at 127.0.0.1:9050\n\
         relay       https://relay.example:8443 through Tor\n\
         relay       http://a.onion:80 not connected; through Tor, with both ends hidden\n\
         person      Bob\u{fffd}[2J on this computer or the local network\n\
         contacts    can reach you only through relays, because this Tor does not let torTalk \
         create an onion service\n\
         network     wlan0 (00:11:22:33:44:55) is trusted\n\
         network     eth0 (192.0.2.0/24) is not trusted: `tortalk safety trust eth0`\n\
         network     usb0 is not trusted: `tortalk safety trust usb0`\n\
         last error  it\u{fffd}failed\n"
    );
    node.asked();
    let asked = |arguments: &[&str], line: &str| {
        let said = profile.run(arguments).ok().stdout;
        assert_eq!(said, format!("{line}\n"));
        let mut asked = node.asked();
        let only = asked.pop().map(|mut request| {
            request.as_object_mut().unwrap().remove("id");
            request
        });
        assert!(asked.is_empty(), "{asked:?}");
        only.unwrap()
    };
    let line = "The network on eth0 is trusted: you and the people on it can discover each other";
    let trust = |interface, yes| json!({"do": "trust", "interface": interface, "yes": yes});
    assert_eq!(asked(&["safety", "trust", "eth0"], line), trust("eth0", true));
    let line = "The network on wlan0 is not trusted: with Safety on, no one can discover you there";
    assert_eq!(asked(&["safety", "distrust", "wlan0"], line), trust("wlan0", false));
    let line = "Connections will use new Tor circuits from now on";
    assert_eq!(asked(&["safety", "new-circuits"], line), json!({"do": "new_circuits"}));
}

#[test]
fn a_tor_error_is_shown_once_even_with_safety_off() {
    let home = Home::new();
    let profile = home.profile("p");
    let missing = json!({"state": "missing", "missing": "folder_in_use"});
    let line = "another program is using this profile's Tor: stop it\n";
    let mut safety = off();
    safety["tor"] = missing.clone();
    let node = MockNode::on(&profile, &[safety]);
    let said = profile.run(&["safety"]).ok().stdout;
    assert_eq!(
        said,
        format!("Safety      off: relays may see your IP address\nTor         {line}")
    );
    drop(node);
    let _node = MockNode::on(&profile, &[on(missing)]);
    let said = profile.run(&["safety"]).ok().stdout;
    assert_eq!(said, format!("Safety      on, and no message leaves this computer: {line}"));
}

#[test]
fn switching_off_waits_until_it_is_off() {
    let home = Home::new();
    let profile = home.profile("p");
    let mut still = on(json!({"state": "working"}));
    still["switching"] = json!(true);
    let _node = MockNode::on(&profile, &[still, off()]);
    let said = profile.run(&["safety", "off"]).ok().stdout;
    assert_eq!(
        said,
        "Safety is still on, and turning off\nSafety is off: relays may see your IP address\n"
    );
}

/// Returns a 40-column pseudo-terminal and its slave side.
fn terminal() -> (fs::File, OwnedFd) {
    use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
    let outer = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
    grantpt(&outer).unwrap();
    unlockpt(&outer).unwrap();
    let name = ptsname(&outer, Vec::new()).unwrap().into_string().unwrap();
    let inner = fs::OpenOptions::new().read(true).write(true).open(name).unwrap();
    let size = rustix::termios::Winsize { ws_row: 24, ws_col: 40, ws_xpixel: 0, ws_ypixel: 0 };
    rustix::termios::tcsetwinsize(&inner, size).unwrap();
    (outer.into(), inner.into())
}

#[test]
fn on_a_terminal_one_line_changes_in_its_place() {
    let home = Home::new();
    let profile = home.profile("p");
    let steps = [on(json!({"state": "starting", "percent": 14})), on(json!({"state": "working"}))];
    let _node = MockNode::on(&profile, &steps);
    let (mut outer, inner) = terminal();
    let mut command = profile.command(&["safety", "on", "--color", "never"]);
    command.env("TERM", "xterm").stdout(inner.as_fd().try_clone_to_owned().unwrap());
    let mut child = command.spawn().unwrap();
    assert_eq!(wait_for_exit(&mut child), Some(0));
    // The output stays readable as long as one end is open.
    let mut bytes = vec![0; 4096];
    let read = outer.read(&mut bytes).unwrap();
    let said = String::from_utf8(bytes[..read].to_vec()).unwrap();
    assert_eq!(
        said,
        "\r\x1b[KSafety is on, and no message leaves th…\r\x1b[KSafety is on: your IP address \
         is hidde…\r\n"
    );
    drop(inner);
}

// req: TOR-53
#[test]
fn a_sender_is_warned_that_nothing_leaves() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    alice.add(&bob, "Bob");
    // Point `tor_socks` at a closed port, so that no other Tor is tried.
    let nobody = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let server = format!("[server]\nsafety_mode = true\ntor_socks = \"socks5h://{nobody}\"\n");
    alice.settings(&server);
    let said = "Safety is on, and no message leaves this computer";
    let chat = alice.run_with_input(&["chat", "Bob"], b"/help\n").ok().stdout;
    assert!(chat.contains(said), "{chat}");
    let sent = alice.run(&["send", "Bob", "--wait", "1", "hello"]);
    assert!(sent.code == Some(6) && sent.stderr.contains(said), "{}", sent.stderr);
    let mut command = alice.command(&["run"]);
    command.stdout(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let lines = BufReader::new(child.stdout.take().unwrap()).lines().map_while(Result::ok);
    let found = lines.take(2).any(|line| line.contains(said));
    child.kill().unwrap();
    child.wait().unwrap();
    assert!(found, "it is among the first lines");
}
