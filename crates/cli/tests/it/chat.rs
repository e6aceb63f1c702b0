//! Tests for `tortalk chat`, on a terminal and piped.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use rustix::process::Signal;
use serde_json::{Value, json};
use tortalk_testkit::contains_bytes;

use crate::common::{ChildGuard, Home, TIMEOUT, linked, strangers, two_contacts, wait_for_exit};

/// A piped chat process whose output is read concurrently.
pub(crate) struct Chat {
    child: ChildGuard,
    typed: ChildStdin,
    lines: Receiver<String>,
}

impl Chat {
    pub(crate) fn start(command: Command) -> Self {
        Self::start_showing(command, "Type /help")
    }

    /// Starts any command that prints lines, and waits for its first expected one.
    pub(crate) fn start_showing(mut command: Command, first: &str) -> Self {
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.spawn().unwrap();
        let shown = BufReader::new(child.stdout.take().unwrap()).lines();
        let (sender, lines) = channel();
        std::thread::spawn(move || {
            shown.map_while(Result::ok).try_for_each(|line| sender.send(line))
        });
        let typed = child.stdin.take().unwrap();
        let chat = Self { child: ChildGuard(child), typed, lines };
        chat.shows(first);
        chat
    }

    fn types(&mut self, line: &str) {
        writeln!(self.typed, "{line}").unwrap();
    }

    /// Returns the output up to the line that contains `text`.
    #[track_caller]
    pub(crate) fn shows(&self, text: &str) -> String {
        let mut seen = String::new();
        while !seen.contains(text) {
            let line = self.lines.recv_timeout(TIMEOUT);
            seen += &line.unwrap_or_else(|_| panic!("no {text:?} in {seen:?}"));
            seen.push('\n');
        }
        seen
    }

    /// Closes its stdin and returns the exit code.
    #[track_caller]
    fn ends(self) -> Option<i32> {
        let Self { mut child, typed, lines } = self;
        drop(typed);
        let code = wait_for_exit(&mut child.0);
        drop(lines);
        code
    }
}

#[test]
fn a_chat_continues_when_its_shared_node_exits() {
    let home = Home::new();
    let (alice, _bob, mut of_bob) = two_contacts(&home);
    let mut first = Chat::start(alice.command(&["chat", "Bob"]));
    let mut second = Chat::start(alice.command(&["chat", "Bob"]));
    second.types("one");
    second.shows("[On Bob's device] one");
    first.types("/quit");
    assert_eq!(first.ends(), Some(0));
    second.types("two");
    assert_eq!(of_bob.event("received")["message"]["text"], "one");
    assert_eq!(of_bob.event("received")["message"]["text"], "two");
    second.shows("[On Bob's device] two");
    assert_eq!(second.ends(), Some(0));
    assert_eq!(of_bob.stop(), Some(0));
    assert_eq!(alice.json(&["history"]).len(), 2);
}

#[test]
fn two_who_have_sent_each_other_their_addresses_need_nothing_else() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = strangers(&home);
    let mut chat = Chat::start(alice.command(&["chat", &bob.address()]));
    chat.shows("has not accepted you yet. Your messages will be sent once they do.");
    chat.types("hello");
    let mut answer = Chat::start(bob.command(&["chat", &alice.address()]));
    chat.shows("has accepted you");
    chat.shows("device] hello");
    answer.shows(": hello");
    answer.types("hello yourself");
    chat.shows(": hello yourself");
    // A third user sends a request, and this chat may be the only client to show it.
    let carol = home.profile("carol");
    carol.dials(&of_bob);
    let mut of_carol = carol.start();
    carol.run(&["add", &bob.identity()[..8]]).ok();
    answer.shows(&format!(
        "sent you a contact request: accept it with `tortalk add {}`",
        &carol.identity()[..16]
    ));
    assert_eq!((chat.ends(), answer.ends()), (Some(0), Some(0)));
    assert_eq!((of_bob.stop(), of_carol.stop()), (Some(0), Some(0)));
}

#[test]
fn one_that_cannot_start_a_node_says_so_and_keeps_what_is_typed() {
    let home = Home::new();
    let (alice, _bob, mut of_bob) = two_contacts(&home);
    std::fs::write(home.path().join("secret"), "correct horse\n").unwrap();
    alice.set_cheap_passphrase("correct horse");
    let run = ["run", "--json", "--passphrase-file", "secret"];
    let mut of_alice = alice.start_with(&run);
    let mut chat = Chat::start(alice.command(&["chat", "Bob"]));
    assert_eq!(of_alice.stop(), Some(0));
    chat.shows("this profile has a passphrase: start it with `tortalk run`");
    chat.types("still here");
    chat.shows("Will be sent when torTalk is running again: still here");
    let mut of_alice = alice.start_with(&run);
    chat.shows("[On Bob's device] still here");
    assert_eq!(of_bob.event("received")["message"]["text"], "still here");
    assert_eq!((chat.ends(), of_alice.stop(), of_bob.stop()), (Some(0), Some(0), Some(0)));
}

#[test]
fn one_that_starts_a_node_reads_the_passphrase_as_any_command_does() {
    let home = Home::new();
    let (alice, _bob, mut of_bob) = two_contacts(&home);
    // A passphrase in which an editor's byte-order mark was treated as a character.
    let marked = "\u{feff}correct horse\n";
    std::fs::write(home.path().join("secret"), marked).unwrap();
    alice.set_cheap_passphrase(marked.trim_end());
    let mut of_alice = alice.start_with(&["run", "--json", "--passphrase-file", "secret"]);
    let mut chat = Chat::start(alice.command(&["chat", "Bob", "--passphrase-file", "secret"]));
    chat.types("by the node of another");
    chat.shows("[On Bob's device] by the node of another");
    assert_eq!(of_alice.stop(), Some(0));
    chat.types("by one of its own");
    chat.shows("[On Bob's device] by one of its own");
    for text in ["by the node of another", "by one of its own"] {
        assert_eq!(of_bob.event("received")["message"]["text"], text);
    }
    assert_eq!((chat.ends(), of_bob.stop()), (Some(0), Some(0)));
}

#[test]
fn it_delivers_lines_before_it_ends() {
    let home = Home::new();
    let (alice, bob, mut node) = two_contacts(&home);
    bob.run(&["send", "Alice", "before", "--wait", "0"]).ok();
    let said = alice.run_with_input(&["chat", "Bob"], b"one\n\n//two\n/help\n").ok().stdout;
    for part in [
        "you → Bob: one  [",
        "you → Bob: /two  [",
        "[On Bob's device] one\n",
        "Press Enter to send",
    ] {
        assert!(said.contains(part), "{part}: {said}");
    }
    assert_eq!(node.event("received")["message"]["text"], "one");
    assert_eq!(node.event("received")["message"]["text"], "/two");
    // Shown messages are marked as read.
    alice.run(&["chat", "Bob"]).ok();
    assert_eq!(alice.json(&["status"])[0]["unread"], 0);
    assert_eq!(node.stop(), Some(0));
    assert_eq!(alice.run(&["chat", "nobody"]).code, Some(5));
}

#[test]
fn every_line_of_a_file_is_sent_or_named() {
    let home = Home::new();
    let (alice, _bob, mut node) = two_contacts(&home);
    let input = [
        "\u{feff}one\r\n/etc/hosts\n".as_bytes(),
        &[b'x'; 70_000],
        b"\nM\xfcller\n",
        &[b'y'; 200_000],
        b"\n\n// a comment\nlast",
    ]
    .concat();
    let too_long = |bytes: u32| {
        format!("the message is too long ({bytes} bytes, limit 65320): send it in parts")
    };
    let done = alice.run_with_input(&["chat", "Bob"], &input);
    done.fails(65, &format!("lines 3, 4 and 5 were not sent: {}", too_long(70_000)));
    for line in [
        format!("Line 3 was not sent: {}", too_long(70_000)),
        "Line 4 was not sent: the input is not valid UTF-8".to_owned(),
        format!("Line 5 was not sent: {}", too_long(200_000)),
    ] {
        assert!(done.stdout.contains(&line), "{line}: {}", done.stdout);
    }
    for text in ["one", "/etc/hosts", "/ a comment", "last"] {
        assert_eq!(node.event("received")["message"]["text"], text);
    }
    // JSON output reports the same.
    let done = alice.run_with_input(&["chat", "Bob", "--json"], b"more\n\xff\n");
    assert_eq!(done.code, Some(65));
    let lines = done.stdout.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    let refused: Vec<Value> = lines.filter(|line| !line["line"].is_null()).collect();
    assert_eq!(refused.len(), 1);
    assert_eq!(
        (&refused[0]["line"], &refused[0]["error"]["kind"]),
        (&json!(2), &json!("unusable"))
    );
    // UTF-16 input is rejected rather than sent with a NUL after each letter.
    let done = alice.run_with_input(&["chat", "Bob"], b"\xff\xfea\0\n\0b\0\n\0");
    done.fails(
        65,
        "the input is not valid UTF-8: convert it to UTF-8; nothing was sent from line 1 onwards",
    );
    // Stopping before the last line is reported too.
    let mut chat = Chat::start(alice.command(&["chat", "Bob"]));
    chat.types(&"x".repeat(70_000));
    chat.shows("Line 1 was not sent");
    let pid = rustix::process::Pid::from_child(&chat.child.0);
    rustix::process::kill_process(pid, Signal::TERM).unwrap();
    assert_eq!(wait_for_exit(&mut chat.child.0), Some(65));
    assert_eq!(node.stop(), Some(0));
}

#[test]
fn it_shows_each_of_many_texts_that_come_at_once() {
    const TEXTS: usize = 600;
    let home = Home::new();
    let (alice, bob, mut of_alice, mut of_bob) = linked(&home);
    let mut command = alice.command(&["chat", "Bob", "--json"]);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut chat = command.spawn().unwrap();
    let pid = rustix::process::Pid::from_child(&chat);
    let mut typed = chat.stdin.take().unwrap();
    let mut shown = BufReader::new(chat.stdout.take().unwrap()).lines();
    writeln!(typed, "first").unwrap();
    assert!(shown.next().unwrap().unwrap().contains("first"));

    // It is suspended while they arrive, and has a request to make when it resumes.
    rustix::process::kill_process(pid, Signal::STOP).unwrap();
    writeln!(typed, "second").unwrap();
    let texts: Vec<String> = (0..TEXTS).map(|number| format!("text {number}.")).collect();
    for text in &texts {
        of_bob.request(json!({"do": "send", "to": "Alice", "text": text}));
    }
    let mut left = TEXTS;
    of_alice.line("all texts", |line| {
        left -= usize::from(line["event"] == "received");
        left == 0
    });
    rustix::process::kill_process(pid, Signal::CONT).unwrap();

    let (sender, lines) = std::sync::mpsc::channel();
    std::thread::spawn(move || shown.map_while(Result::ok).try_for_each(|line| sender.send(line)));
    let mut said = Vec::new();
    while said.len() < TEXTS {
        let line = lines.recv_timeout(TIMEOUT).expect("all texts are shown");
        let line: Value = serde_json::from_str(&line).unwrap();
        if line["direction"] == "in" {
            said.push(line["text"].as_str().unwrap().to_owned());
        }
    }
    writeln!(typed, "/quit").unwrap();
    assert_eq!(wait_for_exit(&mut chat), Some(0));
    said.extend(lines.iter().filter(|line| line.contains("\"in\"")));
    said.sort_unstable();
    let mut texts = texts;
    texts.sort_unstable();
    assert_eq!(said, texts, "each once");
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));
    assert_eq!(bob.json(&["history", "--limit", "1000"]).len(), TEXTS + 2);
}

#[test]
fn a_stored_notice_is_shown_until_it_is_dismissed() {
    let home = Home::new();
    let (alice, bob, _node) = two_contacts(&home);
    let note = json!({ "resend_warnings": { bob.identity(): 3 } }).to_string();
    let profile = tortalk_node::profile::open(&alice.dir, None).unwrap();
    profile.keep_note("window", &note, &mut tortalk_node::entropy::OsEntropy).unwrap();
    drop(profile);
    let warns = || alice.run(&["chat", "Bob"]).stdout.contains("Bob requested 3 messages");
    assert!(warns());
    let (mut terminal, mut child) = Terminal::run(alice.command(&["chat", "Bob"]));
    terminal.shows("Bob requested 3");
    terminal.types(b"/dismiss\r");
    terminal.shows("Dismissed");
    terminal.types(b"/quit\r");
    assert_eq!(wait_for_exit(&mut child), Some(0));
    assert!(!warns());
}

#[test]
fn it_draws_states_in_their_place() {
    let home = Home::new();
    let (alice, _bob, mut of_alice, mut node) = linked(&home);

    let (mut terminal, mut child) = Terminal::run(alice.command(&["chat", "Bob"]));
    terminal.shows("> ");
    terminal.types("hellp\x7fo wörld\r".as_bytes());
    terminal.shows("hello wörld  [On Bob's device]");
    // Messages sent from another client appear here too.
    alice.run(&["send", "Bob", "from elsewhere"]).ok();
    terminal.shows("from elsewhere  [");
    terminal.types(b"/quit\r");
    assert_eq!(wait_for_exit(&mut child), Some(0));
    // The state was redrawn in place: the cursor moved back up to its row.
    assert!(terminal.seen.contains("\x1b[1A\x1b[J"), "{:?}", terminal.seen);
    assert_eq!(node.event("received")["message"]["text"], "hello wörld");
    let after = rustix::termios::tcgetattr(&terminal.ours).unwrap();
    assert_eq!(terminal.before.local_modes, after.local_modes);
    assert_eq!((of_alice.stop(), node.stop()), (Some(0), Some(0)));
}

#[test]
fn a_line_is_edited_while_messages_come_and_nothing_of_it_is_lost() {
    let home = Home::new();
    let (alice, _bob, mut of_alice, mut node) = linked(&home);
    let (mut terminal, mut child) = Terminal::run(alice.command(&["chat", "Bob"]));
    terminal.shows("> ");

    terminal.types("wörd\x1b[D".as_bytes());
    terminal.shows("> wör\x1b7d\x1b8");
    node.request(json!({"do": "send", "to": "Alice", "text": "meanwhile"}));
    // The terminal adds another carriage return to the line ending.
    terminal.shows("meanwhile\r\r\n> wör\x1b7d\x1b8");
    terminal.types(b"l\x01hello \r");
    assert_eq!(node.event("received")["message"]["text"], "hello wörld");

    // An unknown command needs confirmation.
    terminal.types(b"/etc/hosts\r");
    terminal.shows("/etc/hosts is not a command: press Enter again to send it as a message");
    terminal.types(b"\r");
    assert_eq!(node.event("received")["message"]["text"], "/etc/hosts");

    // An earlier line can be recalled, as can one cleared by Ctrl-C.
    terminal.types(b"\x1b[A\x1b[A, again\r");
    assert_eq!(node.event("received")["message"]["text"], "hello wörld, again");
    terminal.types(b"never sent");
    terminal.types(b"\x03");
    terminal.shows("Press Ctrl-C again to exit");
    terminal.seen.clear();
    terminal.types(b"\x1b[A");
    terminal.shows("> never sent");
    terminal.types(b"\x15\x03");
    assert_eq!(wait_for_exit(&mut child), Some(0));
    assert_eq!((of_alice.stop(), node.stop()), (Some(0), Some(0)));
    // It was never written to disk.
    for (file, bytes) in alice.files() {
        assert!(!contains_bytes(&bytes, b"never sent"), "{}", file.display());
    }
}

#[test]
fn quitting_keeps_a_node_that_other_clients_cannot_replace() {
    let home = Home::new();
    let (alice, _bob, mut of_bob) = two_contacts(&home);
    std::fs::write(home.path().join("secret"), "correct horse\n").unwrap();
    alice.set_cheap_passphrase("correct horse");
    let (mut first, mut child) =
        Terminal::run(alice.command(&["chat", "Bob", "--passphrase-file", "secret"]));
    first.shows("> ");
    let mut second = Chat::start(alice.command(&["chat", "Bob"]));
    first.types(b"/quit\r");
    first.shows("another client is using this torTalk process");
    second.types("still here");
    second.shows("[On Bob's device] still here");
    assert_eq!(of_bob.event("received")["message"]["text"], "still here");
    assert_eq!((second.ends(), wait_for_exit(&mut child)), (Some(0), Some(0)));
    assert_eq!(of_bob.stop(), Some(0));
}

/// The master side of a pseudo-terminal.
pub(crate) struct Terminal {
    ours: std::fs::File,
    before: rustix::termios::Termios,
    pub(crate) seen: String,
}

impl Terminal {
    /// Starts a process on it.
    pub(crate) fn run(mut command: Command) -> (Self, Child) {
        use rustix::pty::{OpenptFlags, grantpt, ptsname, unlockpt};
        let ours = rustix::pty::openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
        grantpt(&ours).unwrap();
        unlockpt(&ours).unwrap();
        let name = ptsname(&ours, Vec::new()).unwrap();
        let theirs = || {
            let name = name.to_str().unwrap();
            std::fs::OpenOptions::new().read(true).write(true).open(name).unwrap()
        };
        let size = rustix::termios::Winsize { ws_row: 24, ws_col: 80, ws_xpixel: 0, ws_ypixel: 0 };
        rustix::termios::tcsetwinsize(&ours, size).unwrap();
        let before = rustix::termios::tcgetattr(&ours).unwrap();
        command.args(["--color", "never"]).env("TERM", "xterm");
        command.stdin(theirs()).stdout(theirs()).stderr(theirs());
        let child = command.spawn().unwrap();
        (Self { ours: ours.into(), before, seen: String::new() }, child)
    }

    pub(crate) fn types(&mut self, keys: &[u8]) {
        self.ours.write_all(keys).unwrap();
    }

    pub(crate) fn shows(&mut self, text: &str) {
        use rustix::event::{PollFd, PollFlags, Timespec, poll};
        let until = std::time::Instant::now() + TIMEOUT;
        while !self.seen.contains(text) {
            assert!(std::time::Instant::now() < until, "no {text:?} in {:?}", self.seen);
            let second = Timespec::try_from(Duration::from_secs(1)).unwrap();
            let mut fds = [PollFd::new(&self.ours, PollFlags::IN)];
            if poll(&mut fds, Some(&second)).unwrap() == 0 {
                continue;
            }
            let mut bytes = [0; 4096];
            let read = self.ours.read(&mut bytes).unwrap();
            // No test looks for a character that is split across reads.
            self.seen.push_str(&String::from_utf8_lossy(&bytes[..read]));
        }
    }
}
