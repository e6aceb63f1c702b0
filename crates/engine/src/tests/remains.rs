//! Searches the database's files with the profile key after each kind of deletion.

use std::collections::BTreeMap;

use data_encoding::BASE64;
use tortalk_api::protocol::{Draft, GroupAction};
use tortalk_files::{Contents, FileKey, Manifest};
use tortalk_records::Attachment;
use tortalk_testkit::contains_bytes;

use super::hikers::{GROUP, Hikers};
use super::*;
use crate::files::FileInput;

const ALICE: usize = 0;
const BOB: usize = 1;
const CAROL: usize = 2;
/// The start of every text that a test looks for.
const PLANTED: &str = "planted";

/// Engines whose sealed values are recorded after every request.
struct Audit {
    hikers: Hikers,
    /// The plaintexts with a planted text that each user has ever stored, by nonce.
    seen: Vec<BTreeMap<[u8; 24], Vec<u8>>>,
}

impl Audit {
    fn new(names: &[&str]) -> Self {
        Self { hikers: Hikers::new(names), seen: vec![BTreeMap::new(); names.len()] }
    }

    fn ask(&mut self, user: usize, request: Request) -> Response {
        let response = self.hikers.ask(user, request);
        self.record();
        response
    }

    fn record(&mut self) {
        for (seen, user) in self.seen.iter_mut().zip(&self.hikers.users) {
            seen.extend(planted_values(user));
        }
    }

    fn send(&mut self, user: usize, to: &str, text: &str) -> String {
        match self.ask(user, Request::Send { to: to.into(), text: text.into() }) {
            Response::Queued(queued) => queued.message_id,
            other => panic!("{other:?}"),
        }
    }

    fn draft(&mut self, user: usize, who: &str, text: &str) {
        self.ask(user, Request::SetDraft { who: who.into(), draft: Draft::new(text.into(), None) });
    }

    /// Sets a picture whose pixels are this text, or removes it.
    fn picture(&mut self, user: usize, group: Option<&str>, text: &str) {
        let head = [0xff, 0xd8, 0xff, 0xc0, 0, 7, 8, 0, 9, 0, 9, 0xff, 0xda, 0, 2];
        let jpeg = [&head, text.as_bytes(), &[0xff, 0xd9]].concat();
        let data = if text.is_empty() { String::new() } else { BASE64.encode(&jpeg) };
        self.ask(user, Request::SetAvatar { group: group.map(str::to_owned), data });
    }

    fn change(&mut self, user: usize, action: GroupAction, who: Option<usize>) {
        self.hikers.change(user, action, who);
        self.record();
    }

    fn read_and_wait(&mut self, reader: usize, id: String, time: Duration) {
        self.ask(reader, Request::MarkRead { id });
        self.hikers.users.iter_mut().for_each(|user| user.engine.driver.advance(time));
        self.ask(reader, Request::Pin { who: "@self".into(), yes: true });
    }

    /// Checks that these users have stored a text, and that their files have no nonce, in a row or
    /// anywhere else, with which a copy of it could be decrypted.
    #[track_caller]
    fn assert_gone(&self, users: &[usize], text: &str) {
        for &user in users {
            let mut seen = self.seen[user].clone();
            seen.retain(|_, plaintext| contains_bytes(plaintext, text.as_bytes()));
            assert!(!seen.is_empty(), "user {user} has never stored “{text}”");
            for file in files_of(&self.hikers.users[user]) {
                let is_left = seen.keys().any(|nonce| contains_bytes(&file, nonce));
                assert!(!is_left, "user {user} still has “{text}”");
                assert!(!contains_bytes(&file, PLANTED.as_bytes()));
            }
        }
    }
}

/// Returns the database and its write-ahead log.
fn files_of(user: &Bench) -> [Vec<u8>; 2] {
    let path = user.engine.driver.profile.store_path().display();
    ["", "-wal"].map(|end| std::fs::read(format!("{path}{end}")).unwrap())
}

/// Decrypts the sealed column of every table that has one.
fn planted_values(user: &Bench) -> Vec<([u8; 24], Vec<u8>)> {
    let copy = tortalk_testkit::folder_in_memory();
    for (name, bytes) in ["db", "db-wal"].into_iter().zip(files_of(user)) {
        std::fs::write(copy.path().join(name), bytes).unwrap();
    }
    let db = rusqlite::Connection::open(copy.path().join("db")).unwrap();
    let tables = "SELECT t.name FROM sqlite_schema t, pragma_table_info(t.name) c
        WHERE t.type = 'table' AND c.name = 'sealed'";
    let mut tables = db.prepare(tables).unwrap();
    let mut found = Vec::new();
    for table in tables.query_map([], |row| row.get::<_, String>(0)).unwrap().map(Result::unwrap) {
        let query = match &*table {
            "message" => {
                "SELECT bytes, sealed FROM message JOIN nonce ON nonce.message = id".into()
            }
            _ => format!(
                "SELECT substr(sealed, 1, 24), substr(sealed, 25) FROM {table}
                 WHERE sealed NOT NULL"
            ),
        };
        let purpose: &str = format!("store/{}", table.replace('_', "-")).leak();
        let mut query = db.prepare(&query).unwrap();
        let rows = query.query_map([], |row| Ok((row.get(0)?, row.get::<_, Vec<u8>>(1)?))).unwrap();
        for (nonce, ciphertext) in rows.map(Result::unwrap) {
            // Sealing again applies the same key stream, and needs no associated data.
            let plaintext = user.engine.driver.profile.key().seal(purpose, &[], &ciphertext, nonce);
            if contains_bytes(&plaintext, PLANTED.as_bytes()) {
                found.push((nonce, plaintext));
            }
        }
    }
    found
}

// req: ACT-10
#[test]
fn nothing_remains_of_messages_and_drafts_between_two_people() {
    let mut audit = Audit::new(&["Alice", "Bob"]);
    let id = audit.send(ALICE, "Bob", "planted, deleted here");
    audit.ask(ALICE, Request::Edit { id: id.clone(), text: "planted, deleted here too".into() });
    audit.ask(BOB, Request::Reply { id: id.clone(), text: "a quote".into() });
    for user in [ALICE, BOB] {
        audit.ask(user, Request::Delete { id: id.clone() });
        audit.assert_gone(&[user], "planted, deleted here");
    }
    let id = audit.send(ALICE, "Bob", "planted, deleted everywhere");
    audit.ask(ALICE, Request::DeleteForEveryone { id });
    audit.assert_gone(&[ALICE, BOB], "planted, deleted everywhere");

    audit.draft(ALICE, "Bob", "planted, discarded");
    audit.draft(ALICE, "Bob", "");
    audit.assert_gone(&[ALICE], "planted, discarded");

    audit.draft(ALICE, "Bob", "planted, cleared");
    audit.send(ALICE, "Bob", "planted, cleared");
    audit.draft(BOB, "Alice", "planted, unsent");
    audit.ask(ALICE, Request::ClearConversation { who: "Bob".into() });
    audit.ask(BOB, Request::DeleteConversation { who: "Alice".into() });
    audit.assert_gone(&[ALICE, BOB], "planted, cleared");
    audit.assert_gone(&[BOB], "planted, unsent");

    audit.ask(ALICE, Request::SetTimer { who: "Bob".into(), seconds: 300 });
    let id = audit.send(ALICE, "Bob", "planted, timed");
    audit.read_and_wait(BOB, id, Duration::from_secs(300));
    audit.assert_gone(&[ALICE, BOB], "planted, timed");
}

#[test]
fn nothing_remains_of_pictures_greetings_and_removed_contacts() {
    let mut audit = Audit::new(&["Alice", "Bob", "Carol"]);
    audit.picture(BOB, None, "planted, replaced");
    audit.picture(BOB, None, "planted, Bob's face");
    audit.assert_gone(&[ALICE, BOB], "planted, replaced");

    let (address, text) = (audit.hikers.id(CAROL), "planted, declined".into());
    audit.ask(BOB, Request::Add { address, name: String::new(), text });
    audit.ask(CAROL, Request::Decline { who: audit.hikers.id(BOB) });
    audit.assert_gone(&[CAROL], "planted, declined");

    let address = tortalk_keys::IdentitySecret::from_seed([7; 32]).public().to_string();
    let (name, text) = ("planted, named".into(), "planted, greeted".into());
    audit.ask(ALICE, Request::Add { address: address.clone(), name, text });
    audit.ask(ALICE, Request::Remove { who: address.clone() });
    audit.assert_gone(&[ALICE], "planted, named");
    audit.ask(ALICE, Request::DeleteConversation { who: address });
    audit.assert_gone(&[ALICE], "planted, greeted");

    audit.picture(ALICE, None, "planted, Alice's face");
    audit.draft(ALICE, "Bob", "planted, unsent");
    audit.ask(ALICE, Request::Remove { who: "Bob".into() });
    audit.assert_gone(&[ALICE], "planted, Bob's face");
    audit.assert_gone(&[ALICE], "planted, unsent");
    audit.picture(ALICE, None, "");
    audit.assert_gone(&[ALICE], "planted, Alice's face");
}

// req: ATT-09
#[test]
fn nothing_remains_of_a_files_name_and_path() {
    let mut audit = Audit::new(&["Alice"]);
    let to = audit.hikers.users[ALICE].add(7);
    let contents = Contents::with_pages(FileKey::generate(&mut OsEntropy), 1 << 20, vec![[7; 32]]);
    let (contents, role) = (contents.unwrap(), tortalk_files::Role::Sender);
    let mut record = Attachment::generate(role, contents.layout(), false, &mut OsEntropy);
    record.path = Some("/planted/folder".into());
    let file = Box::new((Manifest::new("planted.pdf".to_owned(), contents), record));
    let (responder, mut answered) = TestResponder::new();
    let input = EngineInput::File(FileInput::Send(to, file, responder));
    audit.hikers.users[ALICE].engine.run_batch_with(Some(input)).unwrap();
    let Ok(Ok(Response::Queued(queued))) = answered.try_recv() else { panic!("not sent") };
    audit.record();
    audit.ask(ALICE, Request::Delete { id: queued.message_id });
    audit.assert_gone(&[ALICE], "planted.pdf");
    audit.assert_gone(&[ALICE], "/planted/folder");
}

// req: GRP-15, GRP-47
#[test]
fn nothing_remains_of_a_groups_messages() {
    let mut audit = Audit::new(&["Alice", "Bob", "Carol"]);
    let id = audit.send(BOB, GROUP, "planted, pinned");
    audit.ask(BOB, Request::Edit { id: id.clone(), text: "planted, pinned and edited".into() });
    audit.ask(ALICE, Request::GroupPin { message_id: id.clone(), pinned: true });
    audit.ask(CAROL, Request::Delete { id: id.clone() });
    audit.assert_gone(&[CAROL], "planted, pinned");
    audit.ask(ALICE, Request::DeleteForEveryone { id });
    audit.assert_gone(&[ALICE, BOB, CAROL], "planted, pinned");

    audit.send(CAROL, GROUP, "planted, purged");
    audit.change(ALICE, GroupAction::Purge, Some(CAROL));
    audit.assert_gone(&[ALICE, BOB], "planted, purged");

    audit.send(ALICE, GROUP, "planted, cleared");
    audit.ask(BOB, Request::ClearConversation { who: GROUP.into() });
    audit.assert_gone(&[BOB], "planted, cleared");

    audit.ask(ALICE, Request::SetTimer { who: GROUP.into(), seconds: 300 });
    let id = audit.send(ALICE, GROUP, "planted, timed");
    audit.read_and_wait(BOB, id, Duration::from_secs(300));
    audit.assert_gone(&[ALICE, BOB], "planted, timed");
}

#[test]
fn nothing_remains_of_a_deleted_group() {
    let mut audit = Audit::new(&["Alice", "Bob"]);
    audit.picture(ALICE, Some(GROUP), "planted, replaced");
    audit.picture(ALICE, Some(GROUP), "planted, picture");
    audit.assert_gone(&[ALICE, BOB], "planted, replaced");

    let description = "planted, description".into();
    audit.ask(ALICE, Request::GroupDescribe { group: GROUP.into(), description });
    audit.send(ALICE, GROUP, "planted, text");
    for name in ["planted, earlier name", "Hikers"] {
        let group = if name == "Hikers" { "group:planted, earlier name" } else { GROUP };
        let (group, name) = (group.into(), Some(name.into()));
        audit.ask(ALICE, Request::GroupSet { group, name, announcements: None });
    }
    for user in [BOB, ALICE] {
        audit.draft(user, GROUP, "planted, draft");
        if user == BOB {
            audit.change(BOB, GroupAction::Leave, None);
        }
        audit.ask(user, Request::DeleteConversation { who: GROUP.into() });
        for what in ["text", "draft", "picture", "description", "earlier name"] {
            audit.assert_gone(&[user], &format!("planted, {what}"));
        }
    }
}
