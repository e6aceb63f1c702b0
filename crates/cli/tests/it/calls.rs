//! Calls between real programs. Each side has a PulseAudio server of its own.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::net::UnixListener;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::LazyLock;
use std::sync::mpsc::{Receiver, channel};
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use tortalk_client::call::Phone;
use tortalk_client::profiles::given;
use tortalk_client::session::{Reach, Session};
use tortalk_media::{Audio, Worker};
use tortalk_testkit::proxy::NetworkPath;
use tortalk_testkit::sound_server::SoundServer;
use tortalk_testkit::speech::{intelligibility, level, spoken};
use tortalk_testkit::{hosts, namespace};

use crate::chat::Terminal;
use crate::common::{
    ChildGuard, Home, Outcome, Profile, RunningNode, TIMEOUT, linked, two_contacts, wait_for_exit,
    wait_until,
};
use crate::doctor::lan::Lan;
use crate::doctor::people::Person;
use crate::relays::TestRelay;
use crate::released_build::import_cards;

static SENTENCE: LazyLock<Vec<f32>> =
    LazyLock::new(|| spoken("Meet me at the old bridge at seven and bring the map with you"));
/// Unrelated speech scores below 0.7.
const INTELLIGIBLE: f32 = 0.8;

#[test]
fn a_call_without_sound_says_so_and_sends_no_offer() {
    let home = Home::new();
    let (alice, _bob, _of_bob) = two_contacts(&home);
    for arguments in [&["call", "Bob"][..], &["answer", "--any"], &["call", "--list-devices"]] {
        let mut command = alice.command(arguments);
        command.arg("--json").env("PULSE_SERVER", home.path().join("missing"));
        let outcome = Outcome::of(command);
        assert!(outcome.stderr.contains("need PulseAudio or PipeWire"), "{outcome:?}");
        assert!(outcome.code == Some(1) && outcome.stdout.contains("\"no_sound\""), "{outcome:?}");
    }
    assert!(alice.json(&["history"]).is_empty());
    for unclear in [&["answer"][..], &["call"], &["answer", "Bob", "--any"]] {
        assert_eq!(alice.run(unclear).code, Some(64), "{unclear:?}");
    }
}

#[test]
fn an_older_node_is_named_before_any_device_is_opened() {
    let home = Home::new();
    let alice = home.profile("alice");
    let listener = UnixListener::bind(alice.dir.join("control.sock")).unwrap();
    let refuse_all = |stream: std::os::unix::net::UnixStream| {
        for line in BufReader::new(&stream).lines().map_while(Result::ok) {
            let id = serde_json::from_str::<Value>(&line).unwrap()["id"].take();
            let error = json!({"kind": "bad_request", "message": "unknown request"});
            writeln!(&stream, "{}", json!({"id": id, "error": error})).unwrap();
        }
    };
    std::thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            std::thread::spawn(move || refuse_all(stream));
        }
    });
    let mut command = alice.command(&["call", "Bob"]);
    command.env("PULSE_SERVER", home.path().join("missing"));
    let line = "the running torTalk is too old for calls: restart it with this version";
    Outcome::of(command).fails(1, line);
}

#[test]
fn a_call_reads_as_a_call_in_every_list() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = two_contacts(&home);
    let log = crate::chat::Chat::start_showing(alice.command(&["run"]), "Bob is online");
    // A link is up before the cards have crossed it, and a call needs the callee's.
    wait_until("her card", || bob.json(&["contacts"])[0]["has_card"] == true);
    let placed = of_bob.request(json!({"do": "call", "who": "Alice"}));
    assert!(placed["error"].is_null(), "{placed}");
    let mut seen = log.shows("Missed call");
    assert!(seen.contains("call from Bob"), "{seen}");
    let row = "Outgoing call · Cannot take calls now";
    wait_until("the outcome", || bob.run(&["history"]).stdout.contains(row));
    for (profile, other, words) in [(&alice, "Bob", "Missed call"), (&bob, "Alice", row)] {
        for arguments in
            [&["history"][..], &["conversations"], &["export", other], &["chat", other]]
        {
            let shown = profile.run(arguments).ok().stdout;
            assert!(shown.contains(words), "{arguments:?}: {shown}");
            seen += &shown;
        }
    }
    for wrong in ["edit", "Edit", "newer version", "not confirmed"] {
        assert!(!seen.contains(wrong), "{seen}");
    }
    let row = bob.json(&["history"]).remove(0);
    assert_eq!(
        (&row["kind"], &row["call"]["result"]["outcome"]),
        (&json!("call"), &json!("unavailable"))
    );
}

// req: CAL-07
#[test]
#[ignore = "slow: PulseAudio and network namespaces"]
fn speech_crosses_a_lan_without_internet_unless_it_is_muted() {
    let (home, lan) = (Home::new(), Lan::new());
    let (alice, bob) = (Person::new(&home, &lan, "alice", 1), Person::new(&home, &lan, "bob", 2));
    import_cards(&alice.profile, &bob.profile);
    bob.host.wait_until_up();
    let sounds = [SoundServer::start(), SoundServer::start()];
    // Neither has a node, so each command starts its own.
    let answer = bob.host.command(&bob.profile.command(&["answer", "alice"]));
    let mut callee = Party::waiting(answer, &sounds[1]);
    assert!(sounds[1].microphones_in_use().is_empty());
    let mut call = alice.host.command(&alice.profile.command(&["call", "bob"]));
    call.env("PULSE_SERVER", sounds[0].socket());
    let (mut terminal, caller) = Terminal::run(call);
    let mut caller = ChildGuard(caller);
    terminal.shows("bob: Talking · On this network");
    callee.reaches("talking");
    assert_heard(&sounds[0], "microphone", &sounds[1], "speaker");
    assert_heard(&sounds[1], "microphone", &sounds[0], "speaker");

    terminal.types(b"m");
    callee.shows("view-call-peer-muted");
    let heard = sounds[1].record("speaker", || sounds[0].speak("microphone", &SENTENCE));
    assert!(level(&heard) < -80.0, "{} dB while muted", level(&heard));
    terminal.types(b"m");
    callee.shows("view-call-local");
    assert_heard(&sounds[0], "microphone", &sounds[1], "speaker");

    terminal.types(b"\x03");
    terminal.shows("bob: Call ended · ");
    assert_eq!((wait_for_exit(&mut caller.0), callee.ends("answered")), (Some(0), Some(0)));
    assert!(alice.profile.run(&["history"]).stdout.contains("(Outgoing call · "));
}

#[test]
#[ignore = "slow: PulseAudio and a network with latency"]
fn speech_crosses_a_relay_with_latency() {
    let path = NetworkPath::with_round_trip(Duration::from_millis(100));
    let (home, relay) = (Home::new(), TestRelay::behind(path));
    let [alice, bob] = ["alice", "bob"].map(|name| home.profile(name));
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url()]).ok();
    }
    import_cards(&alice, &bob);
    talk_both_ways(alice.command(&["call", "bob"]), bob.command(&["answer", "--any"]), "relay");
}

#[test]
#[ignore = "slow: PulseAudio, a Tor network and namespaces"]
fn speech_crosses_tor_with_safety_on() {
    if !namespace::is_inside() {
        return namespace::run("calls::speech_crosses_tor_with_safety_on");
    }
    let home = Home::new();
    let program = hosts::unpack(env!("CARGO_BIN_EXE_tortalk"), &home.path().join("unpacked"));
    let [alice, bob] = ["alice", "bob"].map(|name| home.profile(name).run_by(&program));
    for side in [&alice, &bob] {
        fs::write(side.dir.join("settings.toml"), "").unwrap();
        side.run(&["safety", "on"]).ok();
    }
    // The hosts reach nothing but the Tor network.
    hosts::start_tor_for(home.path(), &[&alice.dir, &bob.dir]);
    let hosts = [hosts::Host::start(1, "eth0"), hosts::Host::start(2, "eth0")];
    let start = |host: &hosts::Host, profile: &Profile<'_>| {
        RunningNode::start(host.wrap(&program, &profile.command(&["run", "--json"])))
    };
    let invite = alice.run(&["address", "--tor"]).stdout;
    let of_alice = start(&hosts[0], &alice);
    bob.run(&["add", &invite, "--name", "alice"]).ok();
    let _of_bob = start(&hosts[1], &bob);
    wait_until("the invite is online", || alice.json(&["invites"])[0]["online"] == true);
    of_alice.event("contact_request");
    alice.run(&["requests", "accept", &bob.identity(), "--name", "bob"]).ok();
    bob.run(&["send", "alice", "hello", "--wait", "120"]).ok();
    talk_both_ways(alice.command(&["call", "bob"]), bob.command(&["answer", "alice"]), "tor");
}

#[test]
#[ignore = "slow: PulseAudio"]
fn a_call_outlasts_its_devices() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    let (ours, theirs) = (SoundServer::without_devices(), SoundServer::start());
    let fails_with = |arguments: &[&str], code, words| {
        let mut command = alice.command(arguments);
        command.env("PULSE_SERVER", ours.socket());
        let outcome = Outcome::of(command);
        assert!(outcome.code == Some(code) && outcome.stderr.contains(words), "{outcome:?}");
    };
    fails_with(&["call", "Bob"], 1, "no speaker");
    // Its monitor is now the default source.
    ours.add_speaker("speaker");
    fails_with(&["call", "Bob"], 1, "no microphone");
    fails_with(&["answer", "Bob"], 1, "no microphone");
    let (built_in, headset) = (ours.add_microphone("built_in"), ours.add_microphone("headset"));
    let earphones = ours.add_speaker("earphones");
    ours.control(&["set-default-source", "built_in"]);
    ours.control(&["set-default-sink", "speaker"]);
    fails_with(&["call", "Bob", "--microphone", "studio"], 5, "no microphone matches");
    assert!(bob.json(&["history"]).is_empty());

    let callee = Party::waiting(bob.command(&["answer", "Alice"]), &theirs);
    let call = alice.command(&["call", "Bob", "--microphone", "HEAD", "--speaker", "earphones"]);
    let caller = Party::start(call, &ours);
    caller.reaches("talking");
    assert_eq!([ours.microphones_in_use(), ours.speakers_in_use()], [["headset"], ["earphones"]]);
    ours.unplug(headset);
    ours.unplug(earphones);
    wait_until("the default microphone", || ours.microphones_in_use() == ["built_in"]);
    wait_until("the default speaker", || ours.speakers_in_use() == ["speaker"]);
    assert_heard(&ours, "built_in", &theirs, "speaker");

    ours.unplug(built_in);
    caller.shows("view-call-no-microphone");
    callee.shows("view-call-peer-no-microphone");
    assert!(ours.microphones_in_use().is_empty());
    ours.add_microphone("headset");
    callee.shows("view-call-local");
    ours.add_speaker("other");
    ours.control(&["set-default-sink", "other"]);
    wait_until("the new default", || ours.speakers_in_use() == ["other"]);
    assert_heard(&theirs, "microphone", &ours, "other");
}

#[test]
#[ignore = "slow: PulseAudio"]
fn a_crashed_worker_is_replaced_three_times() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    let sounds = [SoundServer::start(), SoundServer::start()];
    let mut callee = Party::waiting(bob.command(&["answer", "--any"]), &sounds[1]);
    let mut caller = Party::start(alice.command(&["call", "Bob"]), &sounds[0]);
    caller.reaches("talking");
    let mut last = None;
    for crash in 1..=4 {
        wait_until("a new worker", || caller.worker().is_some_and(|new| Some(new) != last));
        last = caller.worker();
        if crash == 4 {
            assert_heard(&sounds[0], "microphone", &sounds[1], "speaker");
            let limits = fs::read_to_string(format!("/proc/{}/limits", last.unwrap())).unwrap();
            assert!(limits.lines().any(|it| it.contains("cpu time") && it.contains(" 43200 ")));
        }
        // One that hangs counts as crashed after its timeout.
        let signal = if crash == 2 { Signal::STOP } else { Signal::KILL };
        kill_process(Pid::from_raw(last.unwrap()).unwrap(), signal).unwrap();
    }
    assert_eq!((caller.ends("answered"), callee.ends("answered")), (Some(1), Some(0)));
}

#[test]
#[ignore = "slow: PulseAudio"]
fn it_rings_without_the_microphone_and_every_ending_is_reported() {
    let home = Home::new();
    let (alice, bob, _of_alice, mut of_bob) = linked(&home);
    let sounds = [SoundServer::start(), SoundServer::start()];
    let call = || Party::start(alice.command(&["call", "Bob"]), &sounds[0]);
    let on_terminal = |arguments: &[&str], first: &str| {
        let mut command = bob.command(arguments);
        command.env("PULSE_SERVER", sounds[1].socket());
        let (mut terminal, child) = Terminal::run(command);
        terminal.shows(first);
        (terminal, ChildGuard(child))
    };
    let is_quiet = |sound: &SoundServer| {
        sound.microphones_in_use().is_empty() && sound.speakers_in_use().is_empty()
    };
    assert_eq!(call().ends("unavailable"), Some(6));

    let (mut chat, chatting) = on_terminal(&["chat", "Alice"], "Missed call");
    let mut caller = call();
    chat.shows("Alice is calling: run `tortalk answer`");
    caller.reaches("ringing");
    for sound in &sounds {
        wait_until("a tone", || level(&sound.record("speaker", || {})) > -40.0);
    }
    assert!(sounds[1].microphones_in_use().is_empty());
    let (mut answer, mut answering) = on_terminal(&["answer"], "Press Y");
    answer.types(b"n");
    assert_eq!(caller.ends("declined"), Some(6));
    wait_until("the end of the ringing", || sounds.iter().all(is_quiet));
    drop(chatting);

    bob.run(&["conversations", "mute", "Alice"]).ok();
    answer.seen.clear();
    let mut caller = call();
    answer.shows("Press Y");
    assert!(level(&sounds[1].record("speaker", || {})) < -80.0);
    caller.signal(Signal::INT);
    assert_eq!(caller.ends("cancelled"), Some(0));
    answer.shows("Alice: Missed call");

    answer.seen.clear();
    let caller = call();
    answer.shows("Press Y");
    answer.types(b"y");
    caller.reaches("talking");
    caller.signal(Signal::KILL);
    answer.shows("Alice: Call ended");
    assert_eq!(wait_for_exit(&mut answering.0), Some(0));

    let mut callee = Party::waiting(bob.command(&["answer", "Alice"]), &sounds[1]);
    let _caller = call();
    callee.reaches("talking");
    of_bob.stop();
    callee.reaches("ended");
    wait_for_exit(&mut callee.child.0);
    assert!(is_quiet(&sounds[1]));
}

/// An exit would release it anyway, so the caller here is the library, as in the desktop app.
#[test]
#[ignore = "slow: PulseAudio"]
fn every_ending_releases_the_microphone_of_a_program_that_stays() {
    let home = Home::new();
    let (alice, bob, _of_bob) = two_contacts(&home);
    let (ours, theirs) = (SoundServer::start(), SoundServer::start());
    let audio = Audio::new(Worker::with_program(env!("CARGO_BIN_EXE_tortalk")));
    let phone = Phone::new(&alice.dir, audio.with_server(ours.socket()));
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let session = runtime.block_on(Session::open(&alice.dir, Reach::Network, given(None))).unwrap();
    let place = |who| runtime.block_on(phone.place(&session, who, TIMEOUT));
    let is_released = || ours.microphones_in_use().is_empty() && ours.speakers_in_use().is_empty();
    assert!(place("Nobody").is_err());
    wait_until("the release after a refusal", is_released);
    let unanswered = place("Bob").unwrap();
    runtime.block_on(unanswered.ended());
    wait_until("the release without an answer", is_released);
    for ending in ["hung up", "dropped", "hung up there", "stopped"] {
        let mut callee = Party::waiting(bob.command(&["answer", "Alice"]), &theirs);
        let mut call = Some(place("Bob").unwrap());
        callee.reaches("talking");
        assert_eq!(ours.microphones_in_use(), ["microphone"]);
        match (ending, &session) {
            ("hung up", _) => runtime.block_on(call.as_ref().unwrap().hang_up()),
            ("dropped", _) => call = None,
            ("stopped", Session::Own(node)) => node.handle().stop(),
            _ => callee.signal(Signal::TERM),
        }
        wait_until(ending, is_released);
        if let Some(call) = call {
            runtime.block_on(call.ended());
        }
        if ending != "stopped" {
            assert_eq!(callee.ends("answered"), Some(0), "{ending}");
        }
    }
}

fn talk_both_ways(call: Command, answer: Command, route: &str) {
    let sounds = [SoundServer::start(), SoundServer::start()];
    let mut callee = Party::waiting(answer, &sounds[1]);
    let mut caller = Party::start(call, &sounds[0]);
    for side in [&caller, &callee] {
        side.line(route, |view| view["state"] == "talking" && view["route"] == route);
    }
    assert_heard(&sounds[0], "microphone", &sounds[1], "speaker");
    assert_heard(&sounds[1], "microphone", &sounds[0], "speaker");
    callee.signal(Signal::INT);
    assert_eq!((caller.ends("answered"), callee.ends("answered")), (Some(0), Some(0)));
}

/// Like a person, it repeats the sentence if a busy host has garbled it.
#[track_caller]
fn assert_heard(from: &SoundServer, microphone: &str, to: &SoundServer, speaker: &str) {
    let mut scores = Vec::new();
    while scores.last().is_none_or(|score| *score < INTELLIGIBLE) {
        assert!(scores.len() < 6, "{microphone} is not heard on {speaker}: {scores:?}");
        let heard = to.record(speaker, || from.speak(microphone, &SENTENCE));
        scores.push(intelligibility(&SENTENCE, &heard));
    }
    eprintln!("intelligibility: {scores:?}");
}

/// A running `call` or `answer` with `--json`.
struct Party {
    child: ChildGuard,
    lines: Receiver<Value>,
}

impl Party {
    fn start(mut command: Command, sound: &SoundServer) -> Self {
        command.arg("--json").env("PULSE_SERVER", sound.socket()).stdout(Stdio::piped());
        let mut child = command.spawn().unwrap();
        let output = BufReader::new(child.stdout.take().unwrap()).lines().map_while(Result::ok);
        let (sender, lines) = channel();
        let mut values = output.map(|line| serde_json::from_str(&line).unwrap());
        std::thread::spawn(move || values.try_for_each(|value| sender.send(value)));
        Self { child: ChildGuard(child), lines }
    }

    fn waiting(command: Command, sound: &SoundServer) -> Self {
        let party = Self::start(command, sound);
        party.reaches("waiting");
        party
    }

    #[track_caller]
    fn line(&self, what: &str, is_wanted: impl Fn(&Value) -> bool) -> Value {
        let (until, mut seen) = (Instant::now() + TIMEOUT, Vec::new());
        loop {
            match self.lines.recv_timeout(until.saturating_duration_since(Instant::now())) {
                Ok(line) if is_wanted(&line) => return line,
                Ok(line) => seen.push(line.to_string()),
                Err(_) => panic!("no {what} in {seen:#?}"),
            }
        }
    }

    #[track_caller]
    fn reaches(&self, state: &str) -> Value {
        self.line(state, |view| view["state"] == state)
    }

    #[track_caller]
    fn shows(&self, detail: &str) {
        self.line(detail, |view| view["detail"]["id"] == detail);
    }

    #[track_caller]
    fn ends(&mut self, outcome: &str) -> Option<i32> {
        assert_eq!(self.reaches("ended")["result"]["outcome"], outcome);
        wait_for_exit(&mut self.child.0)
    }

    fn signal(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.child.0), signal).unwrap();
    }

    /// Returns the id of its only child process.
    fn worker(&self) -> Option<i32> {
        let parent = format!("\nPPid:\t{}\n", self.child.0.id());
        let is_child = |id: &i32| {
            let status = fs::read_to_string(Path::new("/proc").join(id.to_string()).join("status"));
            status.is_ok_and(|status| status.contains(&parent))
        };
        let names = fs::read_dir("/proc").unwrap().map_while(Result::ok).map(|it| it.file_name());
        names.filter_map(|name| name.to_str()?.parse().ok()).find(is_child)
    }
}
