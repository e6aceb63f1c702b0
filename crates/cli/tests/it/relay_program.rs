//! The CLI against the real `tortalk-relay`, which a build of the workspace puts beside it.

use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use tortalk_testkit::postgres::{PASSWORD, Postgres};

use crate::common::{Home, Outcome, Profile, wait_until};
use crate::groups::{GROUP, join, wait_for_text};
use crate::released::COMMITS;
use crate::released_build::{NEWEST, import_cards, released_program};

/// A relay process, killed on drop.
pub(crate) struct RelayProcess {
    child: Child,
    pub(crate) url: String,
    data: PathBuf,
}

impl RelayProcess {
    pub(crate) fn start(home: &Home, options: &[&str]) -> Self {
        Self::start_program(&relay_program(), home, options)
    }

    /// Like [`Self::start`], with another build.
    pub(crate) fn start_program(program: &Path, home: &Home, options: &[&str]) -> Self {
        Outcome::of(home.command_of(program, &["init", "--data", "relay"])).ok();
        Self::run(program, home, options)
    }

    /// Runs a relay on the existing folder `relay`.
    pub(crate) fn run(program: &Path, home: &Home, options: &[&str]) -> Self {
        Self::run_at(program, home, "127.0.0.1:0", options)
    }

    /// Kills the relay, and runs it at the same address after `work`.
    pub(crate) fn restart_after(self, home: &Home, work: impl FnOnce()) -> Self {
        let address = self.url.replace("http://", "");
        drop(self);
        work();
        Self::run_at(&relay_program(), home, &address, &[])
    }

    /// Returns a new invite code.
    pub(crate) fn create_invite(&self) -> String {
        let created = Outcome::of(relay_command(&self.data, &["invite", "create"])).ok().stdout;
        created.split_whitespace().last().unwrap().to_owned()
    }

    fn run_at(program: &Path, home: &Home, address: &str, options: &[&str]) -> Self {
        let data = home.path().join("relay");
        let mut run = home.command_of(program, &["run", "--listen", address, "--data", "relay"]);
        let run = run.args(options).env("PGPASSWORD", PASSWORD).stdout(Stdio::piped());
        let mut child = run.spawn().unwrap();
        let mut lines = BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap);
        let line = lines.find(|line| line.starts_with("listening ")).unwrap();
        Self { child, url: line.replace("listening ", "http://"), data }
    }
}

impl Drop for RelayProcess {
    fn drop(&mut self) {
        let _ended = self.child.kill().and_then(|()| self.child.wait());
    }
}

pub(crate) fn relay_program() -> PathBuf {
    Path::new(env!("CARGO_BIN_EXE_tortalk")).with_file_name("tortalk-relay")
}

fn relay_command(data: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(relay_program());
    command.args(arguments).arg("--data").arg(data);
    command
}

fn wait_for_relay(profile: &Profile<'_>, state: &str, reason: Option<&str>) {
    wait_until(state, || {
        let relay = profile.json(&["relays"]).remove(0);
        relay["state"] == state && relay["reason"].as_str() == reason
    });
}

// req: RLY-90
#[test]
#[ignore = "slow: needs the relay's binary"]
fn a_user_is_told_why_a_relay_refuses_and_gets_in_with_a_code() {
    let home = Home::new();
    let options =
        ["--registration", "invite", "--contact", "it@school.example", "--terms", "Be kind"];
    let (relay, alice) = (RelayProcess::start(&home, &options), home.profile("alice"));
    let invites = |action| Outcome::of(relay_command(&relay.data, &["invite", action])).ok().stdout;
    let _node = alice.start();
    let added = alice.run(&["relays", "add", &relay.url]);
    assert!(added.stderr.contains("needs an invite code"), "{}", added.stderr);
    assert!(
        added.stdout.contains("operator: it@school.example\n  terms: Be kind"),
        "{}",
        added.stdout
    );
    wait_for_relay(&alice, "full", Some("invite_required"));
    assert!(alice.run(&["relays"]).ok().stdout.contains("needs an invite code"));
    let mistyped = alice.run(&["relays", "add", &format!("{}#mistyped", relay.url)]);
    assert_eq!(mistyped.code, Some(0), "{}", mistyped.stderr);
    wait_for_relay(&alice, "full", Some("invite_invalid"));

    let code = invites("create").split_whitespace().last().unwrap().to_owned();
    let admitted = alice.run(&["relays", "add", &format!(" {}/#{code} ", relay.url)]);
    // A busy machine may need longer than the command waits.
    assert_eq!(admitted.code, Some(0), "{}", admitted.stderr);
    wait_for_relay(&alice, "up", None);
    wait_until("both mailboxes are counted", || invites("list").contains("  2  "));
    assert_eq!(alice.json(&["relays"]).len(), 1);
    assert!(!alice.run(&["relays"]).ok().stdout.contains(&code));
}

// req: RLY-97
#[test]
#[ignore = "slow: needs the released commit and PostgreSQL"]
fn a_released_relays_code_admits_a_whole_person_on_sqlite_and_postgres() {
    let (postgres, old_relay) = (Postgres::start(1, ""), released_program(NEWEST, "tortalk-relay"));
    for store in ["sqlite".to_owned(), postgres.url("relay")] {
        let (home, options) = (Home::new(), ["--registration", "invite", "--store", &store]);
        let before = RelayProcess::start_program(&old_relay, &home, &options);
        let codes = [(); 2].map(|()| {
            let create = ["invite", "create", "--uses", "2", "--data", "relay", "--store", &store];
            let mut create = home.command_of(&old_relay, &create);
            create.env("PGPASSWORD", PASSWORD);
            Outcome::of(create).ok().stdout.split_whitespace().last().unwrap().to_owned()
        });
        drop(before);
        let relay = RelayProcess::run(&relay_program(), &home, &options);
        let alice = home.profile("alice");
        let bob = home.folder("bob").run_by(&released_program(NEWEST, "tortalk"));
        bob.run(&["init"]).ok();
        let _nodes = (alice.start(), bob.start());
        for (user, code) in [&alice, &bob].into_iter().zip(codes) {
            user.run(&["relays", "add", &format!("{}#{code}", relay.url)]);
            wait_for_relay(user, "up", None);
            user.run(&["address", "--new"]).ok();
        }
        import_cards(&alice, &bob);
        alice.run(&["groups", "create", "Hikers", "bob"]).ok();
        join(&bob);
        for (from, to, text) in [(&bob, &alice, "hello"), (&alice, &bob, "welcome")] {
            from.send(GROUP, text);
            wait_for_text(to, text);
        }
        let list = ["invite", "list", "--store", &store];
        wait_until("four mailboxes each", || {
            let mut list = relay_command(&relay.data, &list);
            list.env("PGPASSWORD", PASSWORD);
            Outcome::of(list).ok().stdout.matches(" 4       64  active").count() == 2
        });
    }
}

#[test]
#[ignore = "slow: needs the relay's binary"]
fn a_relay_with_room_for_one_of_two_mailboxes_is_not_called_added() {
    // The relay takes whichever mailbox comes first.
    for is_running in [true, false] {
        let home = Home::new();
        let relay = RelayProcess::start(&home, &["--mailboxes", "1"]);
        let alice = home.profile("alice");
        let _node = is_running.then(|| alice.start());
        let added = alice.run(&["relays", "add", &relay.url]);
        assert!(added.stdout.contains("Relay saved"), "{}", added.stdout);
        assert!(added.stderr.contains(&relay.url), "{}", added.stderr);
        if is_running {
            wait_until("the refusal", || alice.json(&["relays"])[0]["state"] == "full");
        }
    }
}

#[test]
#[ignore = "slow: needs the relay's binary"]
fn a_code_that_is_corrected_before_the_relay_has_judged_it_is_tried() {
    let home = Home::new();
    let relay = RelayProcess::start(&home, &["--registration", "invite"]);
    let invites = |action| Outcome::of(relay_command(&relay.data, &["invite", action])).ok().stdout;
    let code = invites("create").split_whitespace().last().unwrap().to_owned();
    let alice = home.profile("alice");
    let _node = alice.start();
    std::thread::scope(|scope| {
        // The command waits for the relay's verdict.
        scope.spawn(|| alice.run(&["relays", "add", &format!("{}#mistyped", relay.url)]));
        wait_until("the relay's first answer", || {
            let pinned = std::fs::read_to_string(alice.dir.join("settings.toml"));
            pinned.is_ok_and(|settings| settings.contains("key = "))
        });
        let corrected = alice.run(&["relays", "add", &format!("{}#{code}", relay.url)]);
        assert_eq!(corrected.code, Some(0), "{}", corrected.stderr);
    });
    wait_until("both mailboxes are counted", || invites("list").contains("  2  "));
    wait_for_relay(&alice, "up", None);
}

#[test]
#[ignore = "slow: needs the released commits"]
fn clients_of_the_released_commits_use_both_stores() {
    let programs = COMMITS.map(|commit| released_program(commit, "tortalk"));
    let postgres = Postgres::start(2, "");
    for (number, program) in programs.into_iter().enumerate() {
        postgres.create_database(&format!("relay{number}"));
        for store in ["sqlite".to_owned(), postgres.url(&format!("relay{number}"))] {
            let home = Home::new();
            let relay = RelayProcess::start(&home, &["--store", &store]);
            let [alice, bob] = ["alice", "bob"].map(|name| home.folder(name).run_by(&program));
            let mut without_relay = 0;
            for side in [&alice, &bob] {
                side.run(&["init"]).ok();
                without_relay = side.address().len();
                side.settings(&format!("[[relays]]\nurl = \"{}\"\n", relay.url));
            }
            // Nodes in these tests discover nobody, so everything passes through the relay.
            let (_of_alice, mut of_bob) = (alice.start(), bob.start());
            for side in [&alice, &bob] {
                wait_until("the invite names the relay", || side.address().len() > without_relay);
            }
            alice.add(&bob, "bob");
            bob.add(&alice, "alice");
            for (side, other) in [(&alice, "bob"), (&bob, "alice")] {
                // A card that was not uploaded yet is fetched again when a message waits for it.
                wait_until("the card", || {
                    side.run(&["send", other, "--wait", "0", "hello"]);
                    side.json(&["contacts", "list"])[0]["has_card"] == true
                });
            }
            bob.send("alice", "live");
            of_bob.stop();
            alice.run(&["send", "bob", "--wait", "0", "while you were away"]).ok();
            let state = || alice.json(&["history"]).pop().unwrap()["state"].clone();
            wait_until("the storage receipt", || state().to_string().contains("relay"));
            let _of_bob = bob.start();
            wait_until("the delivery", || state() == "delivered");
            // A contact request is listed with an empty text.
            let mut texts = bob.texts();
            texts.retain(|text| !text.is_empty() && text != "hello");
            assert_eq!(texts, ["live", "while you were away"], "{program:?}, {store}");
        }
    }
}
