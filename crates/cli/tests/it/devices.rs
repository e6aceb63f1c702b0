//! One person on several devices.

use std::io::{BufRead as _, BufReader, Lines, Write as _};
use std::process::{ChildStdout, Stdio};
use std::time::Duration;

use serde_json::{Value, json};
use tortalk_testkit::proxy::NetworkPath;

use crate::actions::refused;
use crate::chat::Terminal;
use crate::common::{ChildGuard, Home, Profile, RunningNode, wait_for_exit, wait_until};
use crate::groups::{GROUP, join, wait_for_text};
use crate::relays::TestRelay;
use crate::released_build::import_cards;

/// Alice's main device and her contact Bob, both running and connected.
struct Pair<'h> {
    alice: Profile<'h>,
    bob: Profile<'h>,
    of_alice: RunningNode,
    of_bob: RunningNode,
    recovery_code: String,
}

impl<'h> Pair<'h> {
    fn new(home: &'h Home) -> Self {
        let (alice, bob) = (home.folder("alice"), home.profile("bob"));
        let created = alice.json(&["init", "--name", "alice"]).remove(0);
        let recovery_code = created["recovery_code"].as_str().unwrap().to_owned();
        import_cards(&alice, &bob);
        let of_bob = bob.start();
        alice.dials(&of_bob);
        Self { of_alice: alice.start(), alice, bob, of_bob, recovery_code }
    }

    /// Returns a folder without a profile, whose settings dial both.
    fn neighbour(&self, home: &'h Home) -> Profile<'h> {
        let laptop = home.folder("laptop");
        let [main, contact] = [self.of_alice.port, self.of_bob.port];
        laptop.settings(&format!("peers = [\"127.0.0.1:{main}\", \"127.0.0.1:{contact}\"]\n"));
        laptop
    }
}

/// A command with `--json` that a script talks to.
struct Dialogue {
    child: ChildGuard,
    lines: Lines<BufReader<ChildStdout>>,
}

impl Dialogue {
    fn start(profile: &Profile<'_>, arguments: &[&str]) -> Self {
        let mut command = profile.command(&[arguments, &["--json"]].concat());
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let lines = BufReader::new(child.stdout.take().unwrap()).lines();
        Self { child: ChildGuard(child), lines }
    }

    /// Returns the next object. The command's own deadlines bound the wait.
    #[track_caller]
    fn read(&mut self) -> Value {
        serde_json::from_str(&self.lines.next().unwrap().unwrap()).unwrap()
    }

    #[track_caller]
    fn write(&mut self, text: &Value) {
        writeln!(self.child.0.stdin.as_mut().unwrap(), "{}", text.as_str().unwrap()).unwrap();
    }

    /// Returns the last object and the exit code.
    #[track_caller]
    fn end(mut self) -> (Value, Option<i32>) {
        let code = wait_for_exit(&mut self.child.0);
        (self.read(), code)
    }
}

/// Starts both commands. Returns them and the digits, once the main device waits for those.
fn begin(main: &Profile<'_>, new: &Profile<'_>, options: &[&str]) -> (Dialogue, Dialogue, Value) {
    let mut linking = Dialogue::start(main, &[&["devices", "link"], options].concat());
    let joining = [&["devices", "join", "--name", "Laptop"], options].concat();
    let mut joining = Dialogue::start(new, &joining);
    joining.write(&linking.read()["offer"]["link"]);
    let digits = joining.read()["digits"].take();
    assert_eq!(linking.read()["offer"]["asking"], json!(["Laptop"]));
    (linking, joining, digits)
}

/// Links a new profile under the name Laptop, with these options for both commands.
pub(crate) fn link(main: &Profile<'_>, new: &Profile<'_>, options: &[&str]) {
    let (mut linking, joining, digits) = begin(main, new, options);
    linking.write(&digits);
    for (command, role) in [(linking, "main"), (joining, "linked")] {
        let (view, code) = command.end();
        assert_eq!((&view["role"], code), (&json!(role), Some(0)), "{view}");
    }
}

/// Waits until each profile has these texts once, and no others, in its private chats.
#[track_caller]
pub(crate) fn wait_for_texts(profiles: &[&Profile<'_>], expected: &[&str]) {
    for profile in profiles {
        let texts = || Vec::from_iter(profile.texts().into_iter().filter(|text| !text.is_empty()));
        wait_until(&format!("{expected:?} at {:?}", profile.dir), || {
            texts().len() >= expected.len()
        });
        assert_eq!(texts(), expected, "{:?}", profile.dir);
    }
}

pub(crate) fn wait_for_sync(main: &Profile<'_>) {
    wait_until("the sync", || {
        let device = main.json(&["devices"])[0]["devices"][1].take();
        device["waiting"] == 0 && device["synced_at"].is_u64()
    });
}

pub(crate) fn distant_relay() -> TestRelay {
    TestRelay::behind(NetworkPath::with_round_trip(Duration::from_millis(300)))
}

fn with_secret<'a>(arguments: &[&'a str]) -> Vec<&'a str> {
    [arguments, &["--backup-passphrase-file", "secret"]].concat()
}

#[test]
fn a_linked_device_hides_like_the_main_one_and_says_where_it_deletes() {
    let (home, relay) = (Home::new(), distant_relay());
    let (main, laptop) = (home.profile("alice"), home.folder("laptop"));
    main.settings("visibility = \"nobody\"\n");
    main.run(&["relays", "add", &relay.url()]).ok();
    std::fs::write(home.path().join("map"), vec![7; 200_000]).unwrap();
    main.run(&["send", "@self", "--file", "map"]).ok();
    let _main = main.start();
    link(&main, &laptop, &["--wait", "0"]);
    let _laptop = laptop.start();
    assert_eq!(laptop.json(&["status"])[0]["visibility"], "nobody");

    wait_until("the note", || !laptop.json(&["files"]).is_empty());
    let id = laptop.json(&["files"])[0]["message_id"].take();
    laptop.run(&["files", "save", id.as_str().unwrap(), "--to", "saved"]).ok();
    assert_eq!(std::fs::read(home.path().join("saved/map")).unwrap().len(), 200_000);
    let cleared = laptop.run(&["conversations", "clear", "@self", "--yes"]).ok().stdout;
    assert!(cleared.contains("from all your devices"), "{cleared}");
}

// req: DEV-13, DEV-18, DEV-35
#[test]
fn a_linked_device_shares_the_chats_until_it_is_unlinked() {
    let home = Home::new();
    let pair = Pair::new(&home);
    let (alice, bob, laptop) = (&pair.alice, &pair.bob, &pair.neighbour(&home));
    alice.send("bob", "before");
    let number = bob.json(&["contacts", "verify", "alice"]);
    link(alice, laptop, &["--wait", "0"]);
    let of_laptop = laptop.start();
    wait_for_texts(&[laptop], &["before"]);
    assert_eq!(laptop.json(&["status"])[0]["identity"], alice.identity());

    bob.send("alice", "to both");
    wait_for_texts(&[alice, laptop], &["before", "to both"]);
    laptop.send("bob", "from the laptop");
    wait_for_texts(&[alice, bob, laptop], &["before", "to both", "from the laptop"]);
    assert_eq!(bob.json(&["contacts"]).len(), 1);
    let listed = alice.run(&["devices"]).ok().stdout;
    assert!(listed.contains("this device") && listed.contains("last sync"), "{listed}");
    refused(laptop, &["devices", "link"], 3, "main_device_only");

    drop(of_laptop);
    let mut of_laptop = Dialogue::start(laptop, &["run"]);
    assert_eq!(of_laptop.read()["identity"], alice.identity(), "`ready` names the person");
    refused(alice, &["devices", "unlink", "Phone"], 5, "unknown_who");
    alice.run(&["devices", "unlink", "laptop"]).ok();
    wait_until("the unlinking", || laptop.json(&["devices"])[0]["role"] == "unlinked");
    refused(laptop, &["send", "bob", "too late"], 3, "unlinked");
    bob.send("alice", "after");
    wait_for_texts(&[laptop], &["before", "to both", "from the laptop"]);
    assert_eq!(bob.json(&["contacts", "verify", "alice"]), number);
}

// req: DEV-12
#[test]
fn three_wrong_entries_of_the_digits_link_nothing() {
    let home = Home::new();
    let pair = Pair::new(&home);
    let laptop = pair.neighbour(&home);
    let (mut linking, _joining, digits) = begin(&pair.alice, &laptop, &[]);
    assert_eq!(pair.alice.json(&["devices"])[0].get("offer"), None);
    let wrong = json!(if digits == "000000" { "000001" } else { "000000" });
    (0..3).for_each(|_| linking.write(&wrong));
    let (line, code) = linking.end();
    assert_eq!((&line["error"]["kind"], code), (&json!("wrong_digits"), Some(65)));
    assert_eq!(pair.alice.json(&["devices"])[0]["devices"].as_array().unwrap().len(), 1);
}

#[test]
fn a_terminal_warns_before_it_takes_the_digits() {
    let home = Home::new();
    let pair = Pair::new(&home);
    let laptop = pair.neighbour(&home);
    let (mut main, linking) = Terminal::run(pair.alice.command(&["devices", "link", "--wait=0"]));
    let (mut new, joining) = Terminal::run(laptop.command(&["devices", "join", "--wait=0"]));
    let mut children = [linking, joining].map(ChildGuard);
    main.shows("Ctrl-C cancels it");
    assert!(main.seen.contains('█'));
    let code = main.seen.lines().find(|line| line.starts_with("mesh-link:")).unwrap().trim();
    new.shows("Linking code: ");
    new.types(format!("{code}\n").as_bytes());
    main.shows("Six digits: ");
    assert!(main.seen.contains("will read all your chats"), "{}", main.seen);
    new.shows("on your main device: ");
    let digits = laptop.json(&["devices"])[0]["digits"].as_str().unwrap().to_owned();
    new.shows(&digits);
    main.types(format!("{digits}\n").as_bytes());
    assert_eq!(children.each_mut().map(|child| wait_for_exit(&mut child.0)), [Some(0); 2]);
    assert_eq!(laptop.json(&["devices"])[0]["role"], "linked");
}

#[test]
fn a_code_needs_the_passphrase_and_is_no_invite() {
    let home = Home::new();
    let (alice, bob, new) = (home.profile("alice"), home.profile("bob"), home.folder("new"));
    import_cards(&alice, &bob);
    alice.set_cheap_passphrase("right");
    for word in ["right", "wrong"] {
        std::fs::write(home.path().join(word), word).unwrap();
    }
    let mut of_alice = alice.start_with(&["run", "--json", "--passphrase-file", "right"]);
    refused(&alice, &["devices", "link", "--passphrase-file", "wrong"], 4, "passphrase");
    assert_eq!(of_alice.request(json!({ "do": "devices" }))["ok"].get("offer"), None);

    let mut linking = Dialogue::start(&alice, &["devices", "link", "--passphrase-file", "right"]);
    let code = linking.read()["offer"]["code"].as_str().unwrap().to_owned();
    for command in [&["add", &code][..], &["chat", &code], &["groups", "join", &code]] {
        assert!(refused(&bob, command, 65, "bad_address").contains("tortalk devices join"));
    }
    assert!(refused(&bob, &["devices", "join", &code], 3, "profile").contains("empty profile"));
    for wrong in [&bob.address(), &code[..code.len() - 8], "hello"] {
        refused(&new, &["devices", "join", wrong], 65, "bad_code");
    }
    assert_eq!(new.files().len(), 1, "only the settings exist");

    let pid = rustix::process::Pid::from_child(&linking.child.0);
    rustix::process::kill_process(pid, rustix::process::Signal::INT).unwrap();
    assert_eq!(linking.end().1, Some(1));
    assert_eq!(of_alice.request(json!({ "do": "devices" }))["ok"].get("offer"), None);
}

// req: REQ-45
#[test]
fn a_linked_device_succeeds_its_lost_main_device() {
    let home = Home::new();
    let pair = Pair::new(&home);
    let laptop = pair.neighbour(&home);
    let Pair { alice, bob, mut of_alice, of_bob: _of_bob, recovery_code } = pair;
    alice.send("bob", "before");
    link(&alice, &laptop, &["--wait", "0"]);
    let mut of_laptop = laptop.start();
    wait_for_sync(&alice);
    wait_for_texts(&[&laptop], &["before"]);
    assert_eq!((of_alice.stop(), of_laptop.stop()), (Some(0), Some(0)));

    for command in ["new", "stolen"] {
        refused(&laptop, &["recovery", command], 3, "main_device_only");
    }
    let other = home.folder("other").json(&["init"]).remove(0);
    let lost = |invite: &str, code: &str| {
        laptop.run_with_input(&["recovery", "lost", invite], code.as_bytes())
    };
    assert_eq!(lost(&alice.address(), other["recovery_code"].as_str().unwrap()).code, Some(65));
    assert_eq!(lost(&bob.address(), &recovery_code).code, Some(65));
    laptop.run_with_input(&["recovery", "check"], recovery_code.as_bytes()).ok();
    lost(&alice.address(), &recovery_code).ok();

    let _of_laptop = laptop.start();
    let view = laptop.json(&["devices"]).remove(0);
    assert_eq!((&view["role"], view["devices"].as_array().unwrap().len()), (&json!("main"), 1));
    wait_until("the succession", || bob.json(&["contacts"])[0]["identity"] == laptop.identity());
    assert_eq!(bob.json(&["contacts"])[0]["identity_before"], alice.identity());
    laptop.send("bob", "it is me");
    bob.send("alice", "welcome back");
    wait_for_texts(&[&bob, &laptop], &["before", "it is me", "welcome back"]);
}

// req: DEV-37
#[test]
fn a_restore_offers_linking_and_unlinks_all_devices() {
    let home = Home::new();
    let pair = Pair::new(&home);
    let (alice, laptop) = (&pair.alice, &pair.neighbour(&home));
    link(alice, laptop, &["--wait", "0"]);
    std::fs::write(home.path().join("secret"), "several unrelated words here").unwrap();
    assert_eq!(alice.json(&with_secret(&["backup", "main"]))[0].get("linked_device"), None);
    assert_eq!(laptop.json(&with_secret(&["backup", "linked"]))[0]["linked_device"], true);

    let new = home.folder("new");
    let (mut terminal, child) = Terminal::run(new.command(&with_secret(&["restore", "main"])));
    terminal.shows("[y/N]");
    terminal.types(b"y\n");
    terminal.shows("tortalk devices join");
    assert_eq!((wait_for_exit(&mut ChildGuard(child).0), new.files().len()), (Some(0), 1));

    let restored = new.run(&with_secret(&["restore", "main"])).ok().stdout;
    assert!(restored.contains("unlinks all devices"), "{restored}");
    assert_eq!(new.json(&["devices"])[0]["devices"].as_array().unwrap().len(), 1);
    let copy = home.folder("copy");
    assert!(copy.run(&with_secret(&["restore", "linked"])).ok().stdout.contains("only be read"));
    assert_eq!(copy.json(&["devices"])[0]["role"], "unlinked");
    copy.run_with_input(&["recovery", "lost", &alice.address()], pair.recovery_code.as_bytes())
        .ok();
    assert_eq!(copy.json(&["devices"])[0]["role"], "main");
}

// req: DEV-16, DEV-19, DEV-28, DEV-30, DEV-34
#[test]
#[ignore = "slow: a network with latency"]
fn a_linked_device_works_through_a_relay_while_the_main_one_is_off() {
    let (home, relay) = (Home::new(), distant_relay());
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| home.profile(name));
    for user in [&alice, &bob, &carol] {
        user.run(&["relays", "add", &relay.url()]).ok();
    }
    import_cards(&alice, &bob);
    let _nodes = (bob.start(), carol.start());
    alice.send("bob", "before");
    // Neither device runs a node, so the two commands must carry the first sync.
    let laptop = home.folder("laptop");
    link(&alice, &laptop, &[]);
    assert_eq!(laptop.texts(), ["before"]);

    let (mut of_alice, _of_laptop) = (alice.start(), laptop.start());
    laptop.run(&["groups", "create", "Hikers", "bob", "--wait", "100"]).ok();
    join(&bob);
    bob.send(GROUP, "joined");
    wait_until("the group", || !laptop.json(&["groups"]).is_empty());
    wait_for_text(&laptop, "joined");
    wait_for_sync(&alice);
    assert_eq!(of_alice.stop(), Some(0));

    bob.send("alice", "are you there?");
    laptop.send("bob", "on the laptop");
    let texts = ["before", "are you there?", "on the laptop"];
    wait_for_texts(&[&bob, &laptop], &texts);
    for (author, reader, text) in [(&laptop, &bob, "boots"), (&bob, &laptop, "maps")] {
        author.run(&["send", GROUP, text, "--wait", "0"]).ok();
        wait_for_text(reader, text);
    }
    let rename = ["groups", "set", "Hikers", "--name", "Walkers", "--wait", "1"];
    assert!(refused(&laptop, &rename, 6, "not_delivered").contains("main device"));
    carol.run(&["add", &laptop.address(), "--name", "alice"]).ok();
    wait_until("the request", || !laptop.json(&["requests"]).is_empty());
    laptop.run(&["requests", "accept", &carol.identity()]).ok();
    wait_until("the acceptance", || carol.json(&["contacts"])[0]["has_card"] == true);
    assert_eq!(carol.json(&["contacts"])[0]["identity"], alice.identity());

    let _of_alice = alice.start();
    wait_until("the new name", || bob.json(&["groups"])[0]["name"] == "Walkers");
    wait_until("the new contact", || alice.json(&["contacts"]).len() == 2);
    wait_for_sync(&alice);
    wait_for_texts(&[&alice, &bob, &laptop], &texts);
}
