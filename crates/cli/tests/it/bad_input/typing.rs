//! Tests with mistyped or pasted input, and with ports that are in use.

use std::ffi::OsStr;
use std::fs;
use std::net::{Ipv4Addr, TcpListener};
use std::os::unix::ffi::OsStrExt as _;

use super::Row;
use crate::common::{Home, Outcome, Profile};
use crate::doctor::lan::Lan;

fn check_all(profile: &Profile<'_>, rows: &[(&str, &[&str], i32, &str)]) {
    for (what, arguments, code, line) in rows {
        Row { what, arguments, code: *code, line }.check(profile);
    }
}

/// Returns a profile that has been opened before and has one contact.
fn settled(home: &Home) -> Profile<'_> {
    let (profile, bob) = (home.profile("p"), home.profile("bob"));
    profile.add(&bob, "Bob");
    profile
}

#[test]
fn addresses_with_typing_errors() {
    let home = Home::new();
    let profile = settled(&home);
    let address = home.profile("carol").address();
    // One wrong letter in the middle, and two transposed letters.
    let middle = address.len() / 2;
    let other = if &address[middle..=middle] == "a" { "b" } else { "a" };
    let mistyped = format!("{}{other}{}", &address[..middle], &address[middle + 1..]);
    let foreign_letter = format!("{}0{}", &address[..middle], &address[middle + 1..]);
    let cut = &address[..address.len() - 20];
    let doubled = format!("{address}{}", &address[5..]);
    let newer = newer_address();
    let endless = format!("mesh:{}", "a".repeat(5000));
    let sum = "the invite has a typo: its checksum does not match; copy the whole invite again";
    let rows: &[(&str, &[&str], i32, &str)] = &[
        ("checksum", &["contacts", "add", &mistyped], 65, sum),
        ("checksum, in send", &["send", &mistyped, "x"], 65, sum),
        (
            "a letter that none has",
            &["contacts", "add", &foreign_letter],
            65,
            "the invite has a typo: `0` is not a valid character; copy the whole invite again",
        ),
        (
            "cut off",
            &["contacts", "add", cut],
            65,
            "the end of the invite is missing; copy the whole invite again",
        ),
        (
            "more behind it",
            &["contacts", "add", &doubled],
            65,
            "there is extra text after the invite; copy only the invite",
        ),
        (
            "newer",
            &["contacts", "add", &newer],
            65,
            "the invite was created by a newer torTalk (layout 2); update torTalk to use it",
        ),
        (
            "far too long",
            &["contacts", "add", &endless],
            65,
            "too long to be a torTalk invite; copy only the invite",
        ),
        (
            "nothing in it",
            &["contacts", "add", "mesh:"],
            65,
            "the end of the invite is missing; copy the whole invite again",
        ),
        (
            "foreign",
            &["contacts", "add", "https://example.org/bob"],
            65,
            "not a torTalk invite: an invite starts with `mesh:`; copy the whole invite again",
        ),
        (
            "a name",
            &["add", "Carol"],
            65,
            "not a torTalk invite: an invite starts with `mesh:`; copy the whole invite again",
        ),
        (
            "damaged, in brackets",
            &["send", &format!("<{cut}>"), "x"],
            65,
            "the end of the invite is missing; copy the whole invite again",
        ),
        (
            "two",
            &["add", &format!("{address}\n{}", home.profile("dave").address())],
            65,
            "this text contains two different torTalk invites; give only one",
        ),
    ];
    check_all(&profile, rows);
}

#[test]
fn an_address_is_taken_with_what_was_copied_around_it() {
    let home = Home::new();
    let (alice, carol) = (home.profile("alice"), home.profile("carol"));
    let address = carol.address();
    let identity = carol.identity();
    let half = address.len() / 2;
    for (number, pasted) in [
        format!("<{address}>"),
        format!("> {}\n> {}\n> Carol", &address[..half], &address[half..]),
        format!("\u{feff}“{}”.", address.replace(':', "%3A")),
    ]
    .iter()
    .enumerate()
    {
        let name = format!("Carol {number}");
        let added = alice.json(&["add", pasted, "--name", &name]);
        assert_eq!(added[0]["identity"], identity.as_str(), "{pasted}");
        alice.run(&["contacts", "remove", &name]).ok();
    }
}

#[test]
fn arguments_that_are_no_text() {
    let home = Home::new();
    let with = |before: &[&[u8]], arguments: &[&str]| {
        let mut command = home.command(&[]);
        command.args(before.iter().map(|bytes| OsStr::from_bytes(bytes))).args(arguments);
        Outcome::of(command)
    };
    // A path may be anything that the OS accepts.
    let path: &[&[u8]] = &[b"--profile", b"./M\xfcller"];
    for arguments in [&["init"][..], &["status"], &["status", "--json"], &["address"]] {
        with(path, arguments).ok();
    }
    assert!(home.path().join(OsStr::from_bytes(b"M\xfcller/settings.toml")).exists());
    with(&[b"--profile", b"M\xfcller"], &["status"]).fails(
        64,
        "--profile M\u{fffd}ller: not a valid profile name; to give a path, include a slash",
    );
    let help = "is not valid UTF-8: type it again; see `tortalk send --help`";
    with(&[b"send", b"M\xfcller"], &["x"]).fails(64, &format!("`M\u{fffd}ller` {help}"));
    let card = with(&[b"--profile", b"./M\xfcller", b"contacts", b"import", b"\xff"], &[]);
    card.fails(
        65,
        "\u{fffd}: cannot read the file (No such file or directory (os error 2)): check the path \
         and its permissions",
    );
}

/// Returns an otherwise valid invite of layout 2, from the test vectors.
fn newer_address() -> String {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../spec/vectors/invite.json");
    let vectors: serde_json::Value = serde_json::from_slice(&fs::read(file).unwrap()).unwrap();
    let vectors = vectors["vectors"].as_array().unwrap();
    let vector = vectors.iter().find(|vector| vector["id"] == "invite-layout-2").unwrap();
    let hex = vector["input"]["bytes"].as_str().unwrap();
    let bits: String =
        hex.chars().map(|digit| format!("{:04b}", digit.to_digit(16).unwrap())).collect();
    let digits = bits.as_bytes().chunks(5).map(|five| {
        let five = format!("{:0<5}", std::str::from_utf8(five).unwrap());
        let value = u8::from_str_radix(&five, 2).unwrap();
        char::from(b"abcdefghijklmnopqrstuvwxyz234567"[usize::from(value)])
    });
    format!("mesh:{}", digits.collect::<String>())
}

#[test]
fn people_texts_and_files_that_are_not_usable() {
    let home = Home::new();
    let profile = settled(&home);
    let own = profile.address();
    let twin = home.profile("twin").address();
    profile.run(&["contacts", "add", &twin, "--name", "bob"]).ok();
    let bobs: Vec<String> = profile
        .json(&["contacts"])
        .iter()
        .map(|contact| contact["identity"].as_str().unwrap()[..16].to_owned())
        .collect();
    let stranger = home.profile("stranger").address();
    profile.run(&["contacts", "block", &bobs[1]]).ok();
    let large = "x".repeat(70_000);
    let long = "x".repeat(1025);
    fs::write(home.path().join("picture"), b"\x89PNG\xff").unwrap();
    fs::write(home.path().join("text"), b"hello").unwrap();
    let rows: &[(&str, &[&str], i32, &str)] = &[
        (
            "nobody",
            &["send", "Carol", "x"],
            5,
            "no one is named `Carol`: see `tortalk contacts list` for your contacts, or `tortalk \
             nearby` for people nearby",
        ),
        (
            "no contact",
            &["send", &stranger, "x"],
            5,
            "this person is not a contact yet: add them first",
        ),
        ("blocked", &["send", &bobs[1], "x"], 65, "this contact is blocked: unblock them first"),
        (
            "oneself",
            &["contacts", "add", &own],
            65,
            "this is your own identity: use someone else's invite",
        ),
        ("no text", &["send", &bobs[0], ""], 65, "the message is empty: enter some text"),
        (
            "a text that is too large",
            &["send", &bobs[0], &large],
            65,
            "the message is too long (70000 bytes, limit 65320): send it in parts",
        ),
        (
            "too much for a request",
            &["add", &stranger, "--text", &long],
            65,
            "the contact request is too long (1025 bytes, limit 1024): shorten the text",
        ),
        (
            "nobody who asks",
            &["requests", "accept", &stranger],
            5,
            "no contact request from this torTalk number: `tortalk requests list` shows the \
             pending requests",
        ),
        (
            "nobody who asks, to be declined",
            &["requests", "decline", &bobs[0]],
            5,
            "no contact request from this torTalk number: `tortalk requests list` shows the \
             pending requests",
        ),
        (
            "a stranger's own name",
            &["requests", "accept", "Carol"],
            5,
            "no one is named `Carol`: see `tortalk contacts list` for your contacts, or `tortalk \
             nearby` for people nearby",
        ),
        (
            "nobody to be removed",
            &["contacts", "remove", &stranger],
            5,
            "this person is not a contact yet: add them first",
        ),
        (
            "not blocked",
            &["contacts", "unblock", &stranger],
            5,
            "this person is not a contact yet: add them first",
        ),
        (
            "a name that moves the cursor",
            &["contacts", "rename", &bobs[0], "x\x1b[2J"],
            65,
            "the name contains U+001B, an invisible or text-reordering character: choose another \
             name",
        ),
        (
            "no name",
            &["contacts", "rename", &bobs[0], ""],
            65,
            "the contact name is empty: enter a name",
        ),
        (
            "no card, and no text",
            &["contacts", "import", "picture"],
            65,
            "picture: not valid UTF-8: provide a text file",
        ),
        (
            "no card",
            &["contacts", "import", "text"],
            65,
            "the card is incomplete: ask for the file again and import it unchanged",
        ),
        (
            "no file",
            &["contacts", "import", "nothing"],
            65,
            "nothing: cannot read the file (No such file or directory (os error 2)): check the \
             path and its permissions",
        ),
    ];
    check_all(&profile, rows);
}

#[test]
fn a_port_in_use() {
    let home = Home::new();
    let profile = settled(&home);
    let taken = TcpListener::bind((Ipv4Addr::UNSPECIFIED, 0)).unwrap();
    let port = taken.local_addr().unwrap().port();
    profile.settings(&format!("tcp_port = {port}\n"));
    let line = format!(
        "port {port} is in use: choose another in settings.toml, or unset it to use any free port"
    );
    for arguments in [&["run"][..], &["send", "Bob", "x"], &["chat", "Bob"]] {
        Row { what: "a set port", arguments, code: 1, line: &line }.check(&profile);
    }
}

/// Runs on its own host, because other tests' nodes take and release that port here.
#[test]
#[ignore = "needs network namespaces"]
fn a_taken_default_port_is_harmless_unless_configured() {
    let lan = Lan::new();
    let (home, host) = (Home::new(), lan.host(1));
    let [mut first, mut second] = ["a", "b"].map(|name| host.start(&home.profile(name)));
    assert_eq!(first.port, 45_454);
    assert_ne!(second.port, 45_454);
    assert_eq!((first.stop(), second.stop()), (Some(0), Some(0)));
}
