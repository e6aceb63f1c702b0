//! Tests for each command's effect, output and exit code.

use std::fs;
use std::io::Read as _;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Stdio;

use serde_json::{Value, json};

use crate::common::{Home, Outcome, Profile};

fn keys(value: &Value) -> Vec<&str> {
    let mut keys: Vec<&str> = value.as_object().unwrap().keys().map(String::as_str).collect();
    keys.sort_unstable();
    keys
}

#[test]
fn init_makes_a_profile_for_its_owner_alone() {
    let home = Home::new();
    let profile = home.folder("p");
    let lines = profile.json(&["init", "--name", "Alice"]);
    assert_eq!(lines.len(), 1);
    assert_eq!(keys(&lines[0]), ["address", "identity", "passphrase", "profile", "recovery_code"]);
    assert_eq!(lines[0]["passphrase"], false);
    assert_eq!(lines[0]["profile"], profile.dir.to_str().unwrap());
    assert_eq!(lines[0]["address"], profile.address());
    let mode = fs::metadata(&profile.dir).unwrap().permissions().mode();
    assert_eq!(mode & 0o777, 0o700);
    assert_eq!(profile.json(&["status"])[0]["name"], "Alice");
}

#[test]
fn a_named_profile_is_in_the_platform_directory() {
    let home = Home::new();
    let made = home.run(&["--profile", "second", "init"]).ok();
    assert!(home.path().join("data/torTalk/second/identity.bin").exists(), "{}", made.stdout);
    let mut by_variable = home.command(&["address"]);
    by_variable.env("TORTALK_PROFILE", "second");
    let address = Outcome::of(by_variable).ok().stdout;
    assert!(made.stdout.contains(address.trim()));
    // The file contains the name once, and examples of all other settings.
    let named = home.run(&["--profile", "named", "init", "--name", "Bob"]).ok();
    let settings = home.path().join("data/torTalk/named/settings.toml");
    let settings = fs::read_to_string(settings).expect(&named.stdout);
    let names: Vec<&str> = settings.lines().filter(|line| line.contains("username")).collect();
    assert_eq!(names, ["username = \"Bob\""]);
    assert!(settings.contains("# tcp_port = "), "{settings}");
    // The default profile is a different one, and a name is not a path.
    let default = home.path().join("data/torTalk/default");
    let line = format!("{}: no profile found: create one with `tortalk init`", default.display());
    home.run(&["address"]).fails(3, &line);
    let line = "--profile .work: not a valid profile name; to give a path, include a slash";
    home.run(&["--profile", ".work", "address"]).fails(64, line);
}

#[test]
fn address_as_text_and_as_a_code() {
    let home = Home::new();
    let profile = home.profile("p");
    let address = profile.address();
    assert!(address.starts_with("mesh:") && !address.contains(char::is_whitespace));
    let bare = profile.run(&["address", "--bare"]).ok().stdout;
    assert!(bare.starts_with("mesh:") && bare.len() < address.len());
    let code = profile.run(&["address", "--qr"]).ok().stdout;
    let (last, code) = code.trim_end().rsplit_once('\n').map(|(code, last)| (last, code)).unwrap();
    assert_eq!(last, address);
    let widths: Vec<usize> = code.lines().map(|line| line.chars().count()).collect();
    assert!(widths.iter().all(|width| *width == widths[0]) && widths[0] > 30);
    assert!(code.chars().all(|c| " ▀▄█\n".contains(c)));
    let coloured = profile.run(&["address", "--qr", "--color", "always"]).ok().stdout;
    assert!(coloured.contains("\x1b["));
    assert_eq!(keys(&profile.json(&["address"])[0]), ["address", "bare", "identity"]);
    // A new invite for the same identity.
    let before = profile.run(&["address"]).ok().stdout;
    let renewed = profile.run(&["address", "--new"]).ok().stdout;
    assert_ne!(renewed, before);
    assert_eq!(profile.run(&["address"]).ok().stdout, renewed);
    assert_eq!(profile.run(&["address", "--bare"]).ok().stdout, bare);
}

#[test]
fn a_name_is_one_person_however_it_is_typed() {
    let home = Home::new();
    let [alice, bob, second, jurgen] =
        ["alice", "bob", "second", "jurgen"].map(|p| home.profile(p));
    alice.run(&["contacts", "add", &bob.address(), "--name", "Bob "]).ok();
    alice.run(&["contacts", "add", &jurgen.address(), "--name", "Ju\u{308}rgen"]).ok();
    let said = alice.run(&["contacts", "add", &second.address(), "--name", "BOB"]).ok().stdout;
    assert!(
        said.contains("Another contact is already named BOB, so this one is named BOB (2)"),
        "{said}"
    );
    let renamed = &alice.json(&["contacts", "rename", "bob (2)", "jürgen"])[0];
    assert_eq!(
        (&renamed["name"], &renamed["wanted_name"]),
        (&json!("jürgen (2)"), &json!("jürgen"))
    );
    alice.run(&["send", "JÜRGEN", "the Käse is here", "--wait", "0"]).ok();
    alice.run(&["contacts", "block", " Bob"]).ok();
    let contacts = alice.json(&["contacts"]);
    let names: Vec<&Value> = contacts.iter().map(|contact| &contact["name"]).collect();
    assert_eq!(names, ["Bob", "Ju\u{308}rgen", "jürgen (2)"]);
    assert_eq!(contacts[0]["standing"], "blocked");
    assert!(contacts[0].get("wanted_name").is_none());
    for word in ["käse", "KA\u{308}SE", "kase"] {
        let found = alice.json(&["history", "--search", word]);
        assert_eq!(found.len(), 1, "{word}");
        assert_eq!(found[0]["identity"], jurgen.identity());
    }
    // Joiners shape letters in some scripts; in Latin names they would only be hidden characters.
    alice.run(&["contacts", "rename", "bob", "علی\u{200c}رضا"]).ok();
    alice.run(&["contacts", "unblock", "علیرضا"]).ok();
    let line =
        "the name contains U+200D, an invisible or text-reordering character: choose another name";
    alice.run(&["contacts", "rename", "jürgen", "Bo\u{200d}b"]).fails(65, line);
}

#[test]
fn contacts_from_adding_to_blocking() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    assert_eq!(
        alice.run(&["contacts"]).ok().stdout,
        "No contacts yet. Add one with `tortalk contacts add mesh:… --name Bob`.\n"
    );
    assert_eq!(alice.json(&["contacts"]), [] as [Value; 0]);
    let added = alice.json(&["contacts", "add", &bob.address(), "--name", "Bob"]);
    assert_eq!(
        keys(&added[0]),
        [
            "added_at", "has_card", "identity", "linked", "missing", "name", "relays", "standing",
            "unread", "verified"
        ]
    );
    assert_eq!(added[0]["identity"], bob.identity());
    alice.run(&["contacts", "rename", "bob", "Bobby"]).ok();
    alice.run(&["contacts", "verify", "BOBBY", "--yes"]).ok();
    alice.run(&["contacts", "block", "Bobby"]).ok();
    let line = alice.run(&["contacts", "list"]).ok().stdout;
    assert_eq!(line, format!("Bobby  {}  blocked, verified\n", &bob.identity()[..16]));
    alice.run(&["contacts", "unblock", "Bobby"]).ok();
    alice.run(&["contacts", "verify", "Bobby", "--undo"]).ok();
    let contact = &alice.json(&["contacts"])[0];
    assert_eq!((&contact["standing"], &contact["verified"]), (&json!("accepted"), &json!(false)));

    // Both sides compare the same number.
    bob.add(&alice, "Alice");
    let number = |side: &Profile<'_>, who: &str| {
        side.json(&["contacts", "verify", who])[0]["number"].clone()
    };
    assert_eq!(number(&alice, "Bobby"), number(&bob, "Alice"));
}

#[test]
fn a_card_travels_as_a_file() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    alice.run(&["contacts", "export-card", "alice.card"]).ok();
    let path = home.path().join("alice.card");
    let card = fs::read_to_string(&path).unwrap();
    assert!(card.lines().all(|line| line.len() <= 76));
    bob.run(&["contacts", "import", "alice.card"]).ok();
    let contact = &bob.json(&["contacts"])[0];
    assert_eq!(contact["name"], "alice");
    assert_eq!(contact["has_card"], true);
    // An existing file is not overwritten.
    alice
        .run(&["contacts", "export-card", "alice.card"])
        .fails(65, "alice.card: the file already exists: choose another name");
    // Lines of any length are accepted (spec/identity.md, section 4.5).
    let printed = alice.run(&["contacts", "export-card"]).ok().stdout.replace('\n', "");
    let lines: Vec<&[u8]> = printed.as_bytes().chunks(9).collect();
    let carol = home.profile("carol");
    let import = ["contacts", "import", "-", "--name", "A"];
    carol.run_with_input(&import, &lines.join(&b" \t\r\n"[..])).ok();
    assert_eq!(carol.json(&["contacts"])[0]["identity"], alice.identity());
}

#[test]
fn a_message_to_an_offline_contact_is_queued() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    alice.add(&bob, "Bob");
    let line = "not delivered within 1 s (Waiting for Bob, whose acceptance has not arrived): \
                `tortalk run` will keep trying. \
                The invite of Bob works only on the same network, through \
                people who carry messages, or by stick. Ask for a new invite with Tor or a relay. \
                Exchange invites: `tortalk address` (from afar, `tortalk address --tor`), then \
                `tortalk add`. Carry for everyone: `tortalk carry on`. Use a USB stick: `tortalk \
                bundle FOLDER`.";
    alice.run(&["send", "Bob", "one", "two", "--wait", "1"]).fails(6, line);
    let sent = alice.run_with_input(&["send", "bob", "-", "--wait", "0", "--json"], b"a\nb\n").ok();
    let sent: Value = serde_json::from_str(&sent.stdout).unwrap();
    assert_eq!(keys(&sent), ["message_id", "state"]);
    let history = alice.json(&["history", "Bob"]);
    let texts: Vec<&Value> = history.iter().map(|message| &message["text"]).collect();
    assert_eq!(texts, ["one two", "a\nb"]);
    assert_eq!(history[1]["message_id"], sent["message_id"]);
    assert_eq!(history[0]["direction"], "out");
    assert_eq!(alice.json(&["history", "--search", "TWO"]).len(), 1);
    assert_eq!(alice.json(&["history", "--limit", "1"])[0]["text"], "a\nb");
    let shown = alice.run(&["history"]).ok().stdout;
    assert!(shown.contains("you → Bob: one two  [Waiting for Bob]\n"), "{shown}");
}

#[test]
fn status_with_and_without_a_node() {
    let home = Home::new();
    let alice = home.profile("alice");
    let status = &alice.json(&["status"])[0];
    assert_eq!(
        (&status["running"], &status["port"], &status["pid"]),
        (&json!(false), &Value::Null, &Value::Null)
    );
    let mut node = alice.start();
    let status = &alice.json(&["status"])[0];
    assert_eq!(status["running"], true);
    assert_eq!(status["pid"], node.pid());
    assert_eq!(status["port"], node.port);
    assert_eq!(status["instance"], node.instance);
    assert_eq!(node.stop(), Some(0));
}

#[test]
fn the_passphrase_comes_from_a_file_and_a_running_node_needs_none() {
    let home = Home::new();
    let profile = home.folder("p");
    fs::write(home.path().join("one"), "first one\nrest\n").unwrap();
    fs::write(home.path().join("two"), "second\n").unwrap();
    profile.run(&["init", "--passphrase-file", "one"]).ok();
    assert_eq!(profile.run(&["status"]).code, Some(4));
    profile.has_passphrase("first one");
    profile.run(&["--passphrase-file", "one", "status"]).ok();
    profile.run_with_input(&["--passphrase-file", "-", "status"], b"first one\n").ok();
    // Saved by an editor that prepends a byte-order mark.
    fs::write(home.path().join("marked"), "\u{feff}first one\r\n").unwrap();
    profile.run(&["--passphrase-file", "marked", "status"]).ok();
    let mut by_variable = profile.command(&["status"]);
    by_variable.env("TORTALK_PASSPHRASE_FILE", "one");
    Outcome::of(by_variable).ok();

    let mut node = profile.start_with(&["run", "--json", "--passphrase-file", "one"]);
    profile.run(&["status"]).ok();
    profile
        .run(&["passphrase", "set"])
        .fails(3, "torTalk is running on this profile: stop it, then change the passphrase");
    assert_eq!(node.stop(), Some(0));

    let change = ["passphrase", "set", "--passphrase-file", "one", "--new-passphrase-file", "two"];
    profile.run(&change).ok();
    profile.has_passphrase("second");
    profile.run(&["--passphrase-file", "two", "status"]).ok();
    assert_eq!(profile.run(&["--passphrase-file", "one", "status"]).code, Some(4));
    profile.run(&["passphrase", "remove", "--passphrase-file", "two"]).ok();
    profile.run(&["status"]).ok();
}

#[test]
fn a_passphrase_that_includes_a_bom_still_opens_from_its_file() {
    let home = Home::new();
    let profile = home.profile("p");
    let marked = "\u{feff}\u{feff}first one".as_bytes();
    profile.run_with_input(&["passphrase", "set", "--passphrase-file", "-"], marked).ok();
    profile.has_passphrase("\u{feff}first one");
    fs::write(home.path().join("marked"), "\u{feff}first one\r\n").unwrap();
    profile.run(&["--passphrase-file", "marked", "status"]).ok();
    profile.run(&["passphrase", "remove", "--passphrase-file", "marked"]).ok();
    profile.run(&["status"]).ok();
    // After one was removed, another can be set.
    fs::write(home.path().join("one"), "first one\n").unwrap();
    profile.run(&["passphrase", "set", "--passphrase-file", "one"]).ok();
    assert_eq!(profile.run(&["status"]).code, Some(4));
}

#[test]
fn doctor_says_first_what_is_wrong() {
    let home = Home::new();
    let profile = home.profile("p");
    let looks = profile.run(&["doctor"]).ok().stdout;
    assert_eq!(looks.lines().next(), Some("no problems found"), "{looks}");
    let mut node = profile.start();
    let looks = profile.run(&["doctor"]).ok().stdout;
    assert!(looks.contains(&format!("{} is in use by torTalk", node.port)), "{looks}");
    assert_eq!(node.stop(), Some(0));

    fs::set_permissions(&profile.dir, fs::Permissions::from_mode(0o755)).unwrap();
    let looks = profile.run(&["doctor"]);
    assert_eq!((looks.code, &*looks.stderr), (Some(1), ""));
    let line =
        format!("other users can access the profile folder: chmod 700 '{}'", profile.dir.display());
    assert_eq!(looks.stdout.lines().next(), Some(&*line));

    fs::write(profile.dir.join("settings.toml"), "[network]\nbeacon = true\n").unwrap();
    let looks = profile.run(&["doctor"]);
    assert_eq!(looks.code, Some(1));
    assert_eq!(
        looks.stdout.lines().next(),
        Some("settings.toml line 2: unknown key `beacon` in [network]; did you mean `beacons`?")
    );
    let findings: Value =
        serde_json::from_str(profile.run(&["doctor", "--json"]).stdout.lines().nth(1).unwrap())
            .unwrap();
    assert_eq!(keys(&findings), ["check", "line", "verdict"]);
}

#[test]
fn doctor_hears_its_own_beacons() {
    let home = Home::new();
    let profile = home.profile("p");
    fs::write(
        profile.dir.join("settings.toml"),
        "[network]\ninterfaces = [\"lo\"]\nmdns = false\n",
    )
    .unwrap();
    let looks = profile.run(&["doctor"]).ok().stdout;
    assert!(looks.contains("multicast  this computer receives its own beacons"), "{looks}");
}

#[test]
fn every_command_explains_itself_with_examples() {
    let home = Home::new();
    for command in [
        "init",
        "address",
        "contacts",
        "contacts list",
        "contacts add",
        "contacts import",
        "contacts export-card",
        "contacts verify",
        "contacts rename",
        "contacts block",
        "contacts unblock",
        "nearby",
        "send",
        "chat",
        "history",
        "react",
        "edit",
        "forward",
        "delete",
        "timer",
        "export",
        "files",
        "files save",
        "picture",
        "call",
        "answer",
        "conversations",
        "conversations clear",
        "delete-everything",
        "run",
        "status",
        "devices",
        "devices link",
        "devices join",
        "devices unlink",
        "doctor",
        "demo",
        "backup",
        "restore",
        "passphrase",
        "passphrase set",
        "passphrase remove",
        "manual",
        "completions",
    ] {
        let mut arguments: Vec<&str> = command.split(' ').collect();
        arguments.push("--help");
        let help = home.run(&arguments).ok().stdout;
        assert!(help.contains("Examples:\n  "), "{command}: {help}");
        assert!(help.contains(&format!("tortalk {command}")), "{command}: {help}");
    }
    let help = home.run(&["--help"]).ok().stdout;
    for code in ["0 ", "1 ", "3 ", "4 ", "5 ", "6 ", "64", "65"] {
        assert!(help.contains(&format!("\n  {code}")), "{code}: {help}");
    }
    assert!(home.run(&["completions", "bash"]).ok().stdout.contains("tortalk"));
    assert!(help.contains("\nMessages:\n  chat "), "{help}");
    assert_eq!(home.run(&["help"]).ok().stdout, help);
    assert_eq!(home.run(&["help", "send"]).ok().stdout, home.run(&["send", "--help"]).ok().stdout);
    let version = home.run(&["--version"]).ok().stdout;
    assert!(version.starts_with(concat!("tortalk ", env!("CARGO_PKG_VERSION"), " (")), "{version}");
}

#[test]
fn a_wrong_command_line_is_one_line_and_64() {
    let home = Home::new();
    let table: &[(&[&str], &str)] = &[
        (&[], "missing subcommand: see `tortalk --help`"),
        (
            &["snd"],
            "unrecognized subcommand 'snd'; a similar subcommand exists: 'send': \
             see `tortalk --help`",
        ),
        (
            &["send", "Bob"],
            "the following required arguments were not provided: <TEXT>...: \
             see `tortalk send --help`",
        ),
        (
            &["send", "Bob", "x", "--wait", "soon"],
            "invalid value 'soon' for '--wait <SECONDS>': invalid digit found in string: \
             see `tortalk send --help`",
        ),
        (
            &["run", "--until-eof"],
            "--until-eof requires --json: add --json or remove --until-eof: see `tortalk run \
             --help`",
        ),
    ];
    for (arguments, line) in table {
        home.run(arguments).fails(64, line);
    }
    let outcome = home.run(&["--json", "snd"]);
    let error: Value = serde_json::from_str(&outcome.stdout).unwrap();
    assert_eq!(error["error"]["kind"], "usage");
    assert_eq!(outcome.code, Some(64));
}

#[test]
fn an_error_is_an_object_too_for_programs() {
    let home = Home::new();
    let profile = home.profile("p");
    let outcome = profile.run(&["send", "nobody", "x", "--json"]);
    assert_eq!(outcome.code, Some(5));
    let error: Value = serde_json::from_str(&outcome.stdout).unwrap();
    assert_eq!(error["error"]["kind"], "unknown_who");
    assert_eq!(
        outcome.stderr,
        format!("tortalk: {}\n", error["error"]["message"].as_str().unwrap())
    );
}

#[test]
fn a_closed_stdout_is_not_an_error() {
    let home = Home::new();
    let profile = home.profile("p");
    for arguments in [&["status"][..], &["completions", "zsh"], &["--help"], &["doctor"]] {
        let mut command = profile.command(arguments);
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        command.stdout(writer).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        drop(command);
        let mut said = String::new();
        child.stderr.take().unwrap().read_to_string(&mut said).unwrap();
        assert_eq!((child.wait().unwrap().code(), &*said), (Some(0), ""), "{arguments:?}");
    }
}
