//! Tests of these views with keyboard only, in small windows and with long names.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use eframe::egui::{DroppedFile, Event, Key, Modifiers, PointerButton, Rect, Role};
use egui_kittest::Harness;
use egui_kittest::kittest::{NodeT as _, Queryable as _};

use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{ChatStanding, InviteReach, Response};
use tortalk_node::profile::{Count, Salvaged};

use crate::state::{
    Action, BackendEvent, Dialog, Effect, Notice, NoticeScope, Page, PersonId, PlatformCommand,
    ProfileStage, RequestTag, Secret, State,
};
use crate::window::accessibility::*;

mod invites;
mod protection;
mod reconnect;

const USUAL: [f32; 2] = [1280.0, 860.0];
/// The smallest window.
const SMALL: [f32; 2] = [360.0, 480.0];
/// The default window at 200 %.
const DOUBLE: [f32; 2] = [640.0, 430.0];

/// An invite of a different identity than [`INVITE`].
const OTHER_INVITE: &str = "mesh:ad6rojbylkqmow3e7n4m2ybpuhmzd7pl65vrhrmo24bovsbv5h3bq7mkkoea";
/// An invite of `spec/vectors/invite.json` that names a relay.
const INVITE_WITH_RELAY: &str = "mesh:agfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzajzo4hkq\
    7ixl5lkgvdgyngh5tglrwfjdnhog6rf35qploh4tm4uvww23lnnvww23lnnvww23lnnvww23lnnvww23lnnvww23lnnvw\
    wqcainojswyylzfzsxqylnobwgkan37ulsioc2uddvwzh3pdgwal5b3gi7327xnmj4ldwxalvmqnpj6ymols7jmy";
const OTHER_INVITED: &str = "fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618";

fn bob() -> PersonId {
    PersonId::new(BOB)
}

fn stranger() -> PersonId {
    PersonId::new(STRANGER)
}

fn at(stage: ProfileStage) -> State {
    let mut state = State::default();
    state.handle_event(BackendEvent::Stage(stage));
    state
}

fn with(dialog: Dialog) -> State {
    let mut state = populated_state();
    state.handle_action(Action::OpenDialog(dialog));
    put_invite(&mut state, INVITE, InviteReach::Nearby, "view-invite-near");
    state
}

fn on(page: Page) -> State {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(page.clone()));
    if let Page::Hello(who) | Page::Request(who) = page {
        state.handle_event(BackendEvent::Response(
            RequestTag::View(who),
            Ok(Response::ChatView(Box::default())),
        ));
    }
    state
}

#[test]
fn a_request_is_not_accepted_before_its_warnings_are_known() {
    let mut early = populated_state();
    early.handle_action(Action::Navigate(Page::Request(stranger())));
    for (state, is_accepted) in [(early, false), (on(Page::Request(stranger())), true)] {
        let mut window = window(state, "en", USUAL);
        click(&mut window, "Accept");
        assert_eq!(window.state().actions.contains(&Action::Accept(stranger())), is_accepted);
    }
}

fn write(window: &mut Harness<'_, TestWindow>, text: &str) {
    window.event(Event::Text(text.to_owned()));
    window.run();
}

fn press(window: &mut Harness<'_, TestWindow>, key: Key) {
    window.key_press(key);
    window.run();
}

fn click(window: &mut Harness<'_, TestWindow>, label: &str) {
    window.get_by_label(label).scroll_to_me();
    window.run();
    window.get_by_label(label).click();
    window.run();
}

fn shows_text(window: &Harness<'_, TestWindow>, text: &str) -> bool {
    window.query_all_by_label_contains(text).next().is_some()
}

/// Presses Tab until the widget with this name has the focus.
fn tab_to(window: &mut Harness<'_, TestWindow>, label: &str) {
    for _ in 0..40 {
        let focused = window.query_all_by_label(label).any(|node| node.is_focused());
        if focused {
            return;
        }
        press(window, Key::Tab);
    }
    panic!("Tab does not come to {label:?}");
}

#[test]
fn a_success_is_not_presented_as_a_warning() {
    let mut state = populated_state();
    state.handle_action(Action::OpenDialog(Dialog::Add));
    state.handle_event(BackendEvent::Succeeded(NoticeScope::Dialog, "Saved to here".into()));
    let window = window(state, "en", [1280.0, 860.0]);
    assert_eq!(window.get_by_label("Saved to here").accesskit_node().role(), Role::Status);
}

#[test]
fn a_click_beside_the_add_dialog_closes_it_only_while_it_is_empty() {
    for (text, closes) in [("", true), ("mesh:ag", false)] {
        let mut window = window(with(Dialog::Add), "en", USUAL);
        window.run();
        write(&mut window, text);
        for pressed in [true, false] {
            let (pos, button) = ([4.0, 4.0].into(), PointerButton::Primary);
            window.event(Event::PointerButton { pos, button, pressed, modifiers: Modifiers::NONE });
            window.step();
        }
        assert_eq!(window.state().actions.contains(&Action::CloseDialog), closes);
    }
}

#[test]
fn ctrl_q_quits_with_and_without_an_open_profile() {
    for state in [populated_state(), at(ProfileStage::Locked { busy: false, wrong: false })] {
        let mut window = window(state, "en", USUAL);
        window.run();
        window.key_press_modifiers(Modifiers::COMMAND, Key::Q);
        window.run();
        assert_eq!(window.state().actions, [Action::Platform(PlatformCommand::Quit)]);
    }
}

#[test]
fn a_message_does_not_become_a_passphrase_when_a_shared_node_stops() {
    let mut state = on(Page::Chat(bob()));
    state.node.is_shared = true;
    let mut window = window(state, "en", USUAL);
    window.run();
    let locked = ProfileStage::Locked { busy: false, wrong: false };
    window.state_mut().state.handle_event(BackendEvent::Stage(locked));
    window.run();
    assert!(shows_text(&window, "The program that ran this profile has stopped"));
    write(&mut window, "see you");
    press(&mut window, Key::Enter);
    tab_to(&mut window, "Passphrase");
    write(&mut window, "right");
    press(&mut window, Key::Enter);
    let is_unlock = |action: &&Action| matches!(action, Action::Unlock(_));
    let attempts: Vec<_> = window.state().actions.iter().filter(is_unlock).collect();
    assert_eq!(attempts, [&Action::Unlock(Secret::new("right".into()))]);
}

#[test]
fn a_name_error_is_shown_at_the_field() {
    let mut window = window(at(ProfileStage::Welcome { busy: false, trouble: None }), "en", USUAL);
    window.run();
    write(&mut window, &"ß".repeat(33));
    assert!(shows_text(&window, "too long"));
    press(&mut window, Key::Enter);
    assert!(window.state().actions.is_empty());
    let trouble = Some("The disk is full: make room on it.".into());
    window.state_mut().state.stage = ProfileStage::Welcome { busy: false, trouble };
    window.key_press_modifiers(Modifiers::COMMAND, Key::A);
    write(&mut window, "Ada");
    assert!(shows_text(&window, "The disk is full"));
}

#[test]
fn a_passphrase_is_hidden_until_asked_and_gone_when_it_was_tried() {
    let mut window = window(at(ProfileStage::Locked { busy: false, wrong: false }), "en", USUAL);
    window.run();
    write(&mut window, "correct horse");
    // Wait long enough for an undo point to be recorded.
    window.run_steps(10);
    let heard = |window: &Harness<'_, TestWindow>| format!("{:?}", window.kittest_state().root());
    assert!(!heard(&window).contains("horse"));
    press(&mut window, Key::Enter);
    assert_eq!(window.state().actions, [Action::Unlock(Secret::new("correct horse".into()))]);
    window.state_mut().state.stage = ProfileStage::Locked { busy: false, wrong: true };
    window.run();
    assert!(shows_text(&window, "Wrong passphrase"));
    // Undo does not restore the earlier input.
    window.key_press_modifiers(Modifiers::COMMAND, Key::Z);
    press(&mut window, Key::Enter);
    assert_eq!(window.state().actions.len(), 1);
    write(&mut window, "x");
    assert!(!shows_text(&window, "Wrong passphrase"));
}

#[test]
fn the_lock_screen_and_its_erase_dialog_name_the_profile() {
    let mut state = at(ProfileStage::Locked { busy: false, wrong: false });
    state.handle_event(BackendEvent::Opening("/profiles/office".into()));
    let mut window = window(state, "en", USUAL);
    window.run();
    assert!(shows_text(&window, "office") && !shows_text(&window, "/profiles/office"));
    click(&mut window, "I forgot my passphrase");
    assert!(shows_text(&window, "/profiles/office"));
}

#[test]
fn a_broken_profile_offers_retry_and_copy() {
    let mut state = at(ProfileStage::Broken("Another torTalk uses this profile.".into()));
    state.handle_event(BackendEvent::Opening("/profiles/alice".into()));
    let mut window = window(state, "en", SMALL);
    window.run();
    assert!(shows_text(&window, "Another torTalk"));
    click(&mut window, "Copy error details");
    click(&mut window, "Open profile folder");
    click(&mut window, "Try again");
    let folder = PathBuf::from("/profiles/alice");
    let copied = PlatformCommand::Copy("Another torTalk uses this profile.".into());
    let done = [
        Action::Platform(copied),
        Action::Platform(PlatformCommand::Show(folder.clone())),
        Action::ChooseProfile(folder),
    ];
    assert_eq!(window.state().actions, done);
}

#[test]
fn salvage_counts_are_shown_before_the_repair() {
    let contacts = Count { saved: 12, lost: Some(1) };
    let found = Salvaged { contacts, messages: Count { saved: 3402, lost: None }, is_sound: false };
    let mut state = at(ProfileStage::Damaged { busy: false, found });
    state.handle_event(BackendEvent::Opening("/profiles/alice".into()));
    let mut window = window(state, "en", USUAL);
    window.run();
    // Interpolated values are bidi-isolated.
    assert!(shows_text(
        &window,
        "Contacts: \u{2068}12\u{2069} recoverable, \u{2068}≤ 1\u{2069} lost"
    ));
    assert!(shows_text(
        &window,
        "Messages: \u{2068}3402\u{2069} recoverable, \u{2068}an unknown number\u{2069} lost"
    ));
    click(&mut window, "Open profile folder");
    click(&mut window, "Repair and continue");
    click(&mut window, "Try again");
    let folder = PathBuf::from("/profiles/alice");
    let done = [
        Action::Platform(PlatformCommand::Show(folder.clone())),
        Action::Repair,
        Action::ChooseProfile(folder),
    ];
    assert_eq!(window.state().actions, done);
}

#[test]
fn somebody_is_added_by_the_keyboard_alone() {
    let mut window = window(populated_state(), "en", USUAL);
    window.run();
    window.key_press_modifiers(Modifiers::COMMAND, Key::N);
    window.run();
    assert_eq!(window.state().state.dialog, Some(Dialog::New));
    window.event(Event::Paste(format!("Here is mine:\n<{INVITE}>\nSee you")));
    window.run();
    assert_eq!(window.state().state.dialog, Some(Dialog::Add));
    tab_to(&mut window, "Give them a nickname");
    press(&mut window, Key::Enter);
    write(&mut window, "Eve");
    tab_to(&mut window, "Message");
    write(&mut window, "Hi");
    press(&mut window, Key::Enter);
    let add = Action::Add { invite: INVITE.into(), name: "Eve".into(), text: "Hi".into() };
    assert_eq!(window.state().actions.last(), Some(&add));
    // A second Enter sends no duplicate request; after an error the user can retry.
    press(&mut window, Key::Enter);
    let adds = |window: &Harness<'_, TestWindow>| {
        window.state().actions.iter().filter(|done| matches!(done, Action::Add { .. })).count()
    };
    assert_eq!(adds(&window), 1);
    let line = "The store is full: make room.".into();
    window.state_mut().state.notice =
        Some(Notice { scope: NoticeScope::Dialog, line, tone: crate::state::NoticeKind::Problem });
    window.run();
    assert!(shows_text(&window, "The store is full"));
    tab_to(&mut window, "Say hello");
    press(&mut window, Key::Enter);
    assert_eq!(adds(&window), 2);
    press(&mut window, Key::Escape);
    assert_eq!(window.state().state.dialog, None);
    window.key_press_modifiers(Modifiers::COMMAND, Key::N);
    window.run();
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.dialog, Some(Dialog::Add));
    assert!(!shows_text(&window, "Nickname"), "what was typed is over");
}

#[test]
fn an_invalid_invite_is_reported_before_sending() {
    let mut window = window(with(Dialog::Add), "en", USUAL);
    window.run();
    window.event(Event::Paste(INVITE[..90].to_owned()));
    window.run();
    assert!(shows_text(&window, "This invite is incomplete"));
    press(&mut window, Key::Enter);
    assert_eq!(window.state().actions, []);
}

#[test]
fn the_pasted_path_of_a_copied_file_is_scanned() {
    let mut window = window(with(Dialog::Add), "en", USUAL);
    window.run();
    window.event(Event::Paste("file:///tmp/invite.png".to_owned()));
    window.run();
    let scan = Action::Platform(crate::state::PlatformCommand::ReadClipboard);
    assert_eq!(window.state().actions, [scan]);
}

/// Returns a state in which the dialog holds the invite of a contact.
fn with_invite_of_contact() -> State {
    let mut state = populated_state();
    let mut friend = state.people[&bob()].clone();
    friend.id = PersonId::new(INVITED);
    state.people.insert(friend.id.clone(), friend);
    state.handle_event(BackendEvent::Invite(INVITE.into()));
    state
}

#[test]
fn the_invite_of_a_revoked_key_is_not_said_to_be_blocked() {
    let (mut state, who) = (with_invite_of_contact(), PersonId::new(INVITED));
    let revoked = state.people.get_mut(&who).expect("the contact");
    (revoked.blocked, revoked.standing) = (true, ChatStanding::Revoked);
    let mut window = window(state, "en", USUAL);
    window.run();
    assert!(
        shows_text(&window, "Anyone who still uses it") && !shows_text(&window, "have blocked")
    );
}

#[test]
fn a_link_does_not_discard_what_was_typed_for_another_invite() {
    let mut state = with(Dialog::Add);
    state.handle_event(BackendEvent::Invite(INVITE.into()));
    let mut window = window(state, "en", USUAL);
    window.run();
    write(&mut window, "Ferry Ben");
    window.state_mut().state.handle_event(BackendEvent::Invite(OTHER_INVITE.into()));
    window.run();
    assert_eq!(window.get_by_label("Message").value().as_deref(), Some("Ferry Ben"));
    click(&mut window, "Use the invite you just opened");
    press(&mut window, Key::Enter);
    let add = Action::Add { invite: OTHER_INVITE.into(), name: String::new(), text: String::new() };
    assert_eq!(window.state().actions, [add]);
}

#[test]
fn adopting_a_relay_is_announced_before_and_after() {
    for (invite, adopts) in [(INVITE, false), (INVITE_WITH_RELAY, true)] {
        let mut state = with(Dialog::Add);
        state.status = None;
        state.handle_event(BackendEvent::Invite(invite.into()));
        let mut window = window(state, "en", USUAL);
        window.run();
        assert_eq!(shows_text(&window, "so torTalk will try to receive"), adopts);
    }
    let mut state = with(Dialog::Add);
    state.handle_event(BackendEvent::NodeLacksChatState);
    let event = NodeEvent::RelayAdopted { relay: "relay.example".into() };
    state.handle_event(BackendEvent::Node(EventLine { at: 0, event }));
    let added = Ok(Response::Contact { contact: contact(INVITED, "Bob") });
    state.handle_event(BackendEvent::Response(RequestTag::Added, added));
    put_contacts(&mut state, [contact(INVITED, "Bob")]);
    assert!(shows_text(&window(state, "en", USUAL), "tries to use the invite's relay"));
}

#[test]
fn no_relay_is_promised_from_the_invite_of_somebody_who_has_added_us() {
    let mut state = with(Dialog::Add);
    state.status = None;
    let id = PersonId::new(INVITED);
    let peer = crate::state::NearbyPeer { id: id.clone(), name: "Bob".into(), wants_contact: true };
    state.nearby.insert(id, peer);
    state.handle_event(BackendEvent::Invite(INVITE_WITH_RELAY.into()));
    let mut window = window(state, "en", USUAL);
    window.run();
    assert!(shows_text(&window, "They will see your name"));
    assert!(!shows_text(&window, "so torTalk will try to receive"));
}

#[test]
fn a_greeting_is_kept_while_another_person_is_in_view() {
    let dana = PersonId::new(DANA);
    let mut window = window(on(Page::Hello(dana.clone())), "en", USUAL);
    window.run();
    write(&mut window, "We met at noon");
    for who in [stranger(), dana] {
        window.state_mut().state.handle_action(Action::Navigate(Page::Hello(who)));
        window.run();
    }
    press(&mut window, Key::Enter);
    let sent = window.state().actions.last();
    assert!(matches!(sent, Some(Action::Add { text, .. }) if text == "We met at noon"), "{sent:?}");
}

#[test]
fn a_greeting_becomes_the_draft_unless_it_was_sent() {
    let dana = PersonId::new(DANA);
    for (is_sent, draft) in [(false, "We met at noon!"), (true, "!")] {
        let mut window = window(on(Page::Hello(dana.clone())), "en", USUAL);
        window.run();
        write(&mut window, "We met at noon");
        let state = &mut window.state_mut().state;
        assert_eq!(state.notes.draft(&dana), "We met at noon", "it is saved with the drafts");
        let (invite, text) = (DANA.to_owned(), "We met at noon".to_owned());
        let greet = Action::Add { invite, name: String::new(), text };
        let effects =
            state.handle_action(if is_sent { greet } else { Action::Accept(dana.clone()) });
        let [Effect::Request(_, tag)] = &effects[..] else { panic!("{effects:?}") };
        let added = Response::Contact { contact: contact(DANA, "Dana") };
        state.handle_event(BackendEvent::Response(tag.clone(), Ok(added)));
        window.run();
        write(&mut window, "!");
        assert_eq!(window.state().state.notes.draft(&dana), draft);
    }
}

#[test]
fn a_blocked_nearby_user_is_not_said_to_have_left() {
    let mut state = on(Page::Hello(bob()));
    state.people.get_mut(&bob()).expect("Bob").blocked = true;
    let mut window = window(state, "en", USUAL);
    window.run();
    assert!(!shows_text(&window, "no longer nearby"));
    let unblock = window.state().words.tr("people-request-unblock").into_owned();
    click(&mut window, &unblock);
    assert_eq!(window.state().actions, [Action::Unblock(bob())]);
}

#[test]
fn removing_a_contact_does_not_promise_that_they_will_not_know() {
    let mut window = window(with(Dialog::Remove(bob())), "en", USUAL);
    window.run();
    assert!(shows_text(&window, "Their torTalk can tell them that you have removed them"));
}

#[test]
fn the_add_dialog_fits_a_short_window() {
    let mut window = window(with(Dialog::Add), "en", [920.0, 612.0]);
    window.run();
    // The window's and the dialog's margins.
    assert!(window.get_by_label("Copy invite").rect().bottom() <= 612.0 - 16.0 - 24.0);
}

#[test]
fn a_dropped_picture_is_read_wherever_it_falls() {
    #[derive(Debug)]
    struct File(PathBuf);
    impl DroppedFile for File {
        fn path(&self) -> &Path {
            &self.0
        }
        fn bytes(&self) -> Result<Vec<u8>, String> {
            Err("it is not read here".into())
        }
    }
    let mut window = window(populated_state(), "en", SMALL);
    window.run();
    let file = PathBuf::from("/pictures/code.png");
    window.input_mut().dropped_files.push(Arc::new(File(file.clone())));
    window.run();
    let done = [
        Action::OpenDialog(Dialog::Add),
        Action::Platform(PlatformCommand::ReadPictures(vec![file])),
    ];
    assert_eq!(window.state().actions, done);
    window
        .state_mut()
        .state
        .handle_event(BackendEvent::Scanned(vec!["https://example.org".into()]));
    window.run();
    assert!(shows_text(&window, "No invite found in this image"));
    window.state_mut().state.handle_event(BackendEvent::Scanned(vec![INVITE.to_uppercase()]));
    window.run();
    assert!(shows_text(&window, "Add this person?"));
}

#[test]
fn dropped_images_are_listed_and_added_in_turn() {
    let mut window = window(with(Dialog::Add), "en", USUAL);
    let dropped = |name: &str, found: &[&str]| {
        BackendEvent::Dropped(name.into(), Ok(found.iter().map(ToString::to_string).collect()))
    };
    let shown = window.state_mut();
    shown.state.handle_action(Action::Platform(PlatformCommand::ReadPictures(vec![
        "a".into(),
        "b".into(),
    ])));
    shown.state.handle_event(dropped("cat.png", &["https://example.org"]));
    shown
        .state
        .handle_event(BackendEvent::Dropped("note.txt".into(), Err("This is no picture.".into())));
    shown.state.handle_event(dropped("eve.png", &[&INVITE.to_uppercase()]));
    shown.state.handle_event(dropped("finn.png", &[OTHER_INVITE]));
    shown.state.handle_event(BackendEvent::ScanFinished);
    window.run();
    for says in ["cat.png. No invite", "note.txt. This is no picture", "eve.png. Invite found"] {
        assert!(self::shows_text(&window, says), "{says}");
    }
    click(&mut window, "Say hello");
    let adds = |window: &Harness<'_, TestWindow>| {
        let invites = window.state().actions.iter().filter_map(|done| match done {
            Action::Add { invite, .. } => Some(invite.clone()),
            _ => None,
        });
        invites.collect::<Vec<_>>()
    };
    assert_eq!(adds(&window), [INVITE]);
    let added = |identity: &str| {
        let contact = contact(identity, "Eve");
        BackendEvent::Response(RequestTag::Added, Ok(Response::Contact { contact }))
    };
    window.state_mut().state.handle_event(added(INVITED));
    put_contacts(&mut window.state_mut().state, [contact(INVITED, "Eve")]);
    window.run();
    assert!(shows_text(&window, "already a contact"));
    click(&mut window, "Say hello");
    assert_eq!(adds(&window), [INVITE, OTHER_INVITE]);
    window.state_mut().state.handle_event(added(OTHER_INVITED));
    let both = [INVITED, OTHER_INVITED].map(|identity| contact(identity, "Eve"));
    put_contacts(&mut window.state_mut().state, both);
    let state = &window.state().state;
    assert_eq!((&state.dialog, &state.page), (&None, &Page::Chat(PersonId::new(OTHER_INVITED))));
}

#[test]
fn the_camera_is_offered_where_there_is_one() {
    let mut window = window(with(Dialog::Add), "en", USUAL);
    window.run();
    assert!(!shows_text(&window, "Scan QR code"));
    window.state_mut().state.handle_event(BackendEvent::HasCamera(true));
    window.run();
    click(&mut window, "Scan QR code");
    assert_eq!(window.state().actions, [Action::Platform(PlatformCommand::Camera(true))]);
}

#[test]
fn a_result_is_shown_where_the_action_was_taken() {
    for (label, half) in
        [("Copy invite", "Share your invite"), ("Open image", "Enter their invite")]
    {
        let mut window = window(with(Dialog::Add), "en", USUAL);
        window.run();
        click(&mut window, label);
        let shown = window.state_mut();
        shown.state.handle_event(BackendEvent::ScanFinished);
        shown
            .state
            .handle_event(BackendEvent::Failed(NoticeScope::Dialog, "It lies on the desk.".into()));
        window.run();
        let told = window.get_by_label("It lies on the desk.").rect();
        let half = window.get_by_label(half).rect();
        assert!((told.left() - half.left()).abs() < 1.0, "{label}: {told:?}, {half:?}");
    }
}

#[test]
fn mismatched_numbers_clear_verification_and_show_advice() {
    let mut state = with(Dialog::Verify(bob()));
    let number = "40718 25936 81204 63577 19042 77385 50261 94813 36670 08159 72498 61530";
    state.views.safety_number = Some((bob(), number.into()));
    state.people.get_mut(&bob()).expect("a contact").verified = true;
    let mut window = window(state, "en", SMALL);
    window.run();
    assert!(shows_text(&window, number));
    click(&mut window, "Copy");
    let copied = Action::Platform(PlatformCommand::Copy(number.into()));
    assert_eq!(window.state_mut().actions.pop(), Some(copied));
    click(&mut window, "They do not match");
    assert_eq!(window.state().actions, [Action::Verify(bob(), false)]);
    assert!(shows_text(&window, "Check the numbers again"));
    click(&mut window, "Block this contact");
    assert_eq!(window.state().actions.last(), Some(&Action::Block(bob())));
}

#[test]
fn a_request_shows_its_digits_and_can_be_ignored() {
    let mut window = window(on(Page::Request(stranger())), "en", USUAL);
    window.run();
    assert!(shows_text(&window, "5742 a9e5"));

    click(&mut window, "Ignore");
    assert_eq!(window.state().actions, [Action::Ignore(stranger())]);
}

#[test]
fn a_nearby_peer_is_sent_a_greeting() {
    let dana = PersonId::new(DANA);
    let mut window = window(on(Page::Hello(dana.clone())), "en", SMALL);
    window.run();
    // The greeting field has the focus.
    write(&mut window, "Hi");
    press(&mut window, Key::Enter);
    let add = Action::Add { invite: DANA.into(), name: String::new(), text: "Hi".into() };
    assert_eq!(window.state().actions, [Action::Draft(dana, "Hi".into()), add]);
    window.state_mut().state.nearby.clear();
    window.run();
    assert!(shows_text(&window, "They are no longer nearby"));
}

#[test]
fn a_peer_who_accepted_us_is_added_without_a_greeting() {
    let dana = PersonId::new(DANA);
    let mut state = on(Page::Hello(dana.clone()));
    state.nearby.get_mut(&dana).expect("nearby").wants_contact = true;
    let mut window = window(state, "en", SMALL);
    window.run();
    assert!(!shows_text(&window, "Contact request"));
    click(&mut window, "Add contact");
    let add = Action::Add { invite: DANA.into(), name: String::new(), text: String::new() };
    assert_eq!(window.state().actions, [add]);
}

/// Returns a name of maximum length in this script.
fn long(letters: &str) -> String {
    let mut name = String::new();
    for letter in letters.chars().cycle() {
        if name.len() + letter.len_utf8() > 64 {
            return name;
        }
        name.push(letter);
    }
    name
}

/// Asserts that every control is within the window's width.
fn fits(window: &Harness<'_, TestWindow>, what: &str) {
    let width = window.ctx.content_rect().width();
    let modal = window.state().state.dialog.is_some();
    for node in window.root().children_recursive() {
        let role = node.accesskit_node().role();
        if !eframe::egui::accessibility::is_input(role) {
            continue;
        }
        let rect: Rect = node.rect();
        let label = node.accesskit_node().label();
        let inside = rect.left() >= -0.5 && rect.right() <= width + 0.5;
        assert!(inside || modal && rect.width() <= 0.0, "{what}: {label:?} at {rect:?}");
    }
}

#[test]
fn names_of_every_script_fit_into_every_window() {
    let scripts = [
        "Wilhelmina ",
        "Александра",
        "Ελευθερία",
        "محمدعلی",
        "שושנה",
        "क्षितिज",
        "မြန်မာ",
        "กัญญา",
        "美玲",
        "アレクサンドラ",
        "민준",
        "👩🏾‍💻",
        "W",
    ];
    let scenes: [fn() -> State; 6] = [
        || on(Page::Request(stranger())),
        || on(Page::Hello(PersonId::new(DANA))),
        || with(Dialog::Verify(bob())),
        || with(Dialog::Rename(bob())),
        || with(Dialog::Remove(bob())),
        || with(Dialog::Block(bob())),
    ];
    for size in [SMALL, DOUBLE] {
        let mut window = window(populated_state(), "en", size);
        for name in scripts.map(long) {
            for (number, scene) in scenes.iter().enumerate() {
                let mut state = scene();
                state.people.get_mut(&bob()).expect("a contact").name.clone_from(&name);
                state.requests = vec![request_from(&name)];
                let near = state.nearby.get_mut(&PersonId::new(DANA)).expect("nearby");
                near.name.clone_from(&name);
                window.state_mut().state = state;
                window.run_steps(2);
                fits(&window, &format!("{name}, scene {number}, {size:?}"));
            }
        }
    }
}

#[test]
fn every_scene_fits_into_small_windows() {
    let before = [
        ProfileStage::Welcome { busy: false, trouble: Some("x".repeat(400).into()) },
        ProfileStage::Locked { busy: false, wrong: true },
        ProfileStage::Damaged { busy: false, found: Salvaged::default() },
        ProfileStage::Broken("x ".repeat(400).into()),
    ];
    let mut states: Vec<State> = before.map(at).into();
    states.push(with(Dialog::Add));
    let mut scanned = populated_state();
    scanned.handle_event(BackendEvent::Invite(INVITE.into()));
    states.push(scanned);
    let mut window = window(populated_state(), "en", SMALL);
    for (number, state) in states.into_iter().enumerate() {
        window.state_mut().state = state;
        window.run_steps(2);
        fits(&window, &format!("scene {number}"));
    }
}

#[test]
fn a_blocked_peer_can_be_unblocked() {
    let mut window = window(on(Page::Request(stranger())), "en", USUAL);
    window.run();
    click(&mut window, "Block");
    assert_eq!(window.state().actions, [Action::OpenDialog(Dialog::Block(stranger()))]);
    window.get_by_label_contains("Their contact request is deleted");
    window.get_all_by_label("Block").next_back().expect("the dialog's button").click();
    window.run();
    assert_eq!(window.state().actions.last(), Some(&Action::Block(stranger())));
    let shown = window.state_mut();
    shown.state.dialog = None;
    let mut contact = shown.state.people[&bob()].clone();
    (contact.id, contact.blocked) = (stranger(), true);
    shown.state.people.insert(stranger(), contact);
    shown.state.requests.clear();
    window.run();
    click(&mut window, "Unblock");
    assert_eq!(window.state().actions.last(), Some(&Action::Unblock(stranger())));
}
