//! Changes that another client, such as the CLI, makes while the app is open.

use std::path::Path;

use serde_json::json;
use tortalk_client::profiles;
use tortalk_client::session::{Reach, Session, SessionError};
use tortalk_desktop::state::{Action, Page, PersonId, PlatformCommand};
use tortalk_node::control::protocol::{Draft, Request, Response};

use crate::failures::friends;
use crate::support::{TestPeer, Window, settings};

/// Sends a request to the app's node through its control socket.
pub(crate) fn request(dir: &Path, request: Request) -> Response {
    try_request(dir, request).expect("it is accepted")
}

fn try_request(dir: &Path, request: Request) -> Result<Response, SessionError> {
    tokio::runtime::Runtime::new().expect("a runtime").block_on(async {
        let session = Session::open(dir, Reach::Profile, profiles::given(None)).await;
        session.expect("the app's node").request(request).await
    })
}

#[test]
fn the_open_settings_page_follows_changes() {
    let home = tempfile::tempdir().expect("a folder");
    let ((mut alice, _bob), dir) = (friends(home.path(), "alice"), home.path().join("alice"));
    alice.act(Action::Navigate(Page::Settings));
    alice.wait_for("but not that you read it");
    request(&dir, Request::Set { key: "messages.read_receipts".into(), value: json!(true) });
    alice.wait_for("Contacts see when you have read their messages");

    let silent = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
    let url = format!("http://{}", silent.local_addr().expect("it is bound"));
    let listed = |alice: &Window| alice.app().state().settings.as_ref().map(|all| all.relays.len());
    request(&dir, Request::AddRelay { url: url.clone(), insecure: false });
    alice.until("the relay", |alice| listed(alice) == Some(1));
    request(&dir, Request::RemoveRelay { url });
    alice.until("its removal", |alice| listed(alice) == Some(0));
}

#[test]
fn the_dialog_follows_an_invite_that_another_client_replaces() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = friends(home.path(), "alice");
    alice.act(Action::OpenDialog(tortalk_desktop::state::Dialog::Add));
    alice.wait_for("Enlarge QR code");
    let renewed = request(&home.path().join("alice"), Request::RenewAddress);
    let Response::Address(renewed) = renewed else { panic!("{renewed:?}") };
    alice.until("the new invite", |alice| {
        alice.app().state().own_invite().is_some_and(|invite| invite.link == renewed.address)
    });
}

#[test]
fn an_invite_that_the_app_replaces_is_replaced_for_all_clients() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = friends(home.path(), "alice");
    let current = || match request(&home.path().join("alice"), Request::Address) {
        Response::Address(own) => own.address,
        other => panic!("{other:?}"),
    };
    let old = current();
    alice.act(Action::Navigate(Page::Settings));
    alice.click("Replace your invite");
    alice.wait_for("Your contacts and chats stay");
    assert_eq!(current(), old);
    alice.click("Replace invite");
    alice.wait_for("Enlarge QR code");
    assert_ne!(current(), old);
    assert_eq!(alice.app().state().own_invite().map(|invite| invite.link.clone()), Some(current()));
}

#[test]
fn a_chat_is_marked_as_read_from_the_list_without_opening_it() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = friends(home.path(), "alice");
    alice.act(Action::Navigate(Page::Empty));
    let unread =
        || match request(&home.path().join("alice"), Request::Contact { who: "Bob".into() }) {
            Response::Contact { contact } => contact.unread,
            other => panic!("{other:?}"),
        };
    // More than one page.
    (0..230).for_each(|number| drop(bob.send(&format!("number {number}"))));
    alice.wait_for("number 229");
    alice.close();
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("number 229");
    assert!(unread() >= 230);
    alice.choose("Bob", "Mark as read");
    alice.until("all to be read", |alice| alice.app().state().unread() == 0 && unread() == 0);
}

#[test]
fn a_second_claim_to_a_contact_is_shown_after_a_restart_until_the_next_verification() {
    let home = tempfile::tempdir().expect("a folder");
    let ((alice, _bob), dir) = (friends(home.path(), "alice"), home.path().join("alice"));
    let verify = || request(&dir, Request::Verify { who: "Bob".into(), yes: true });
    verify();
    let text = alice.app().state().chats()[0].id.as_str().to_owned();
    request(&dir, Request::Keep { key: "tortalk.claimed".into(), text });
    alice.close();
    let mut alice = Window::open(home.path(), "alice");
    alice.click("Bob");
    alice.wait_for("Someone else also claims to be Bob");
    verify();
    alice.wait_for_absence("Someone else also claims to be Bob");
}

#[cfg(unix)]
#[test]
fn the_app_takes_over_from_a_node_that_stops_as_the_app_connects() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    drop(profiles::create(&dir, "Alice", None).expect("a profile"));
    let socket = dir.join(tortalk_node::control::SOCKET_FILE);
    let stopping = std::os::unix::net::UnixListener::bind(&socket).expect("a socket");
    std::thread::spawn(move || {
        let _connection = stopping.accept();
        std::fs::remove_file(socket)
    });
    Window::open(home.path(), "alice").wait_for("No contacts yet");
}

fn open_notes(window: &mut Window) -> PersonId {
    window.wait_for("Note to self");
    window.click("Note to self");
    window.until("the chat", |window| window.app().state().open_chat().is_some());
    window.app().state().open_chat().expect("it is open").clone()
}

#[test]
fn a_draft_for_a_suspended_node_is_reported_and_quitting_waits_for_it() {
    const QUESTION: &str = "Quit without saving?";
    let home = tempfile::tempdir().expect("a folder");
    let node = TestPeer::start(home.path(), "alice", None);
    let mut alice = Window::open(home.path(), "alice");
    let chat = open_notes(&mut alice);
    let kept = || match node.request(Request::ChatList) {
        Response::ChatList { mut chats } => chats.remove(0).draft.unwrap_or_default().text,
        other => panic!("not a list: {other:?}"),
    };
    alice.act(Action::Draft(chat.clone(), "half".into()));
    alice.until("the saved draft", |_| kept().contains("half"));

    let suspended = node.suspend();
    alice.act(Action::Draft(chat, "half a thought".into()));
    // Before the node counts as overdue.
    alice.act(Action::Platform(PlatformCommand::Quit));
    alice.wait_for(QUESTION);
    alice.click("Cancel");
    alice.wait_for_absence(QUESTION);
    alice.wait_for("is not responding");

    alice.act(Action::Platform(PlatformCommand::Quit));
    alice.wait_for(QUESTION);
    drop(suspended);
    alice.until("the window to close", Window::is_closing);
    assert!(kept().contains("half a thought"));
    alice.wait_for_absence("is not responding");
}

#[test]
fn quitting_waits_for_a_text_that_was_sent_to_a_suspended_node() {
    let home = tempfile::tempdir().expect("a folder");
    let node = TestPeer::start(home.path(), "alice", None);
    let mut alice = Window::open(home.path(), "alice");
    let chat = open_notes(&mut alice);

    let suspended = node.suspend();
    alice.act(Action::Send(chat, "buy milk".into()));
    alice.act(Action::Platform(PlatformCommand::Quit));
    alice.wait_for("Quit without saving?");
    alice.click("Cancel");
    alice.wait_for("is not responding");
    drop(suspended);
    alice.wait_for("buy milk");
    alice.wait_for_absence("is not responding");
}

#[test]
fn a_change_of_a_group_stays_between_the_texts_around_it() {
    let home = tempfile::tempdir().expect("a folder");
    let node = TestPeer::start(home.path(), "alice", None);
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("No contacts yet");
    alice.act(Action::Group(Request::GroupCreate {
        name: "Hikers".into(),
        people: Vec::new(),
        from: None,
    }));
    alice.until("the group", |alice| alice.app().state().open_chat().is_some());
    let group = alice.app().state().open_chat().expect("it is open").clone();

    let suspended = node.suspend();
    let rename = json!({ "do": "group_set", "group": group.as_str(), "name": "Climbers" });
    alice.act(Action::Send(group.clone(), "one".into()));
    alice.act(Action::Send(group.clone(), "two".into()));
    alice.act(Action::Group(serde_json::from_value(rename).expect("a request")));
    alice.act(Action::Send(group, "three".into()));
    drop(suspended);
    alice.wait_for("Climbers");
    alice.until("the texts around the change", |alice| {
        let items = alice.app().state().thread.messages.iter().rev().take(4);
        let texts = items.map(|item| item.message.text.as_deref());
        texts.eq([Some("three"), None, Some("two"), Some("one")])
    });
}

#[test]
fn a_setting_that_was_unsaved_before_the_app_connected_is_reported() {
    let home = tempfile::tempdir().expect("a folder");
    let (_node, dir) = (TestPeer::start(home.path(), "alice", None), home.path().join("alice"));
    std::fs::write(dir.join("settings.toml"), "not TOML").expect("the folder is writable");
    assert!(try_request(&dir, Request::SetName { name: "Alicia".into() }).is_err());
    Window::open(home.path(), "alice").wait_for("A changed setting cannot be saved yet");
}

#[test]
fn an_earlier_releases_warning_about_resends_stays_until_it_is_dismissed() {
    let home = tempfile::tempdir().expect("a folder");
    let ((alice, _bob), dir) = (friends(home.path(), "alice"), home.path().join("alice"));
    let bob = alice.app().state().chats()[0].id.clone();
    alice.close();
    let note = format!("{{\"resend_warnings\":{{\"{}\":3}}}}", bob.as_str());
    let profile = tortalk_node::profile::open(&dir, None).expect("a profile");
    profile.keep_note("window", &note, &mut tortalk_node::entropy::OsEntropy).expect("a note");
    drop(profile);
    for is_shown in [true, false] {
        let mut alice = Window::open(home.path(), "alice");
        alice.click("Bob");
        alice.until("the view", |alice| alice.app().state().view_of(&bob).is_some());
        if is_shown {
            alice.wait_for("Bob requested 3 messages");
            alice.click("Close");
        }
        alice.until("no notice", |alice| {
            alice.app().state().view_of(&bob).is_some_and(|view| view.notices.is_empty())
        });
        alice.close();
    }
}

#[test]
fn an_earlier_releases_draft_and_mute_move_to_the_engine_and_follow_other_clients() {
    let home = tempfile::tempdir().expect("a folder");
    let ((alice, _bob), dir) = (friends(home.path(), "alice"), home.path().join("alice"));
    let bob = alice.app().state().chats()[0].id.clone();
    alice.close();
    let note = json!({ "drafts": { bob.as_str(): "half a thought" }, "muted": [bob.as_str()] });
    let profile = tortalk_node::profile::open(&dir, None).expect("a profile");
    profile
        .keep_note("window", &note.to_string(), &mut tortalk_node::entropy::OsEntropy)
        .expect("a note");
    drop(profile);

    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("half a thought");
    let note = || json!(request(&dir, Request::Kept { key: "window".into() })).to_string();
    alice.until("the note to give them up", |_| !note().contains(bob.as_str()));
    let chat = json!(request(&dir, Request::ChatList))["chats"][0].take();
    assert_eq!((&chat["draft"]["text"], &chat["muted"]), (&json!("half a thought"), &json!(true)));

    request(&dir, Request::SetMuted { who: "Bob".into(), yes: false });
    request(
        &dir,
        Request::SetDraft { who: "Bob".into(), draft: Draft::new("another".into(), None) },
    );
    alice.wait_for("Draft: another");
    assert!(!alice.app().state().notes.is_muted(&bob));
}
