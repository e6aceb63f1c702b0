//! Previews of links, the names of strangers, a relay that moves, and the positioning of a picture.

use eframe::egui::{Color32, Key};
use tortalk_desktop::picture::{Frames, Pixels};
use tortalk_desktop::state::files::{FileCommand, FileEvent};
use tortalk_desktop::state::{
    Action, BackendEvent, Dialog, Effect, GroupDialog, GroupPicture, PersonId, RequestTag, State,
};
use tortalk_node::control::protocol::{
    Face, LinkCard, RelayOperator, Request, Response, Span, Text,
};

use crate::fixtures::{self, populated_state};
use crate::view::{click, open, shows_text};

#[test]
fn the_list_shows_a_link_in_words() {
    let (mut state, mut chats) = (populated_state(), fixtures::chats());
    let last =
        chats.iter_mut().find_map(|chat| chat.conversation.last.as_mut()).expect("a message");
    let (mut card, mut link, mut view) =
        (LinkCard::default(), Span::default(), last.view().into_owned());
    card.summary = Text::new("view-card-group-of").with("name", "Choir");
    (link.text, link.card) = ("mesh:…".into(), Some(Box::new(card)));
    view.spans = vec![link];
    (last.message.text, last.view) = (Some("mesh:agfiry65".into()), Some(Box::new(view)));
    fixtures::put_chats(&mut state, chats);
    let window = open(state);
    assert!(shows_text(&window, "Link to Choir") && !shows_text(&window, "mesh:"));
}

#[test]
fn strangers_are_listed_with_the_engines_marks() {
    let mut state = fixtures::empty();
    let people = [("aa", "Tomás", None), ("bb", "Sam", Some("bb00 1111")), ("cc", "Bob", None)];
    let near = people.map(|(digits, name, _)| fixtures::near(digits, Some(name), false));
    fixtures::put_near(&mut state, near.into());
    let faces = people.map(|(who, name, digits)| {
        let mut face = Face::default();
        (face.name, face.digits) = (format!("~{name}"), digits.map(str::to_owned));
        face.warning = (name == "Bob").then(|| Text::new("view-namesake").with("name", name));
        (fixtures::id(who).as_str().to_owned(), face)
    });
    let faces = Ok(Response::Strangers { faces: faces.into() });
    state.handle_event(BackendEvent::Response(RequestTag::Nearby, faces));
    let window = open(state);
    for row in ["~Tomás, connected", "~Sam bb00 1111, connected", "~Bob (This may not be your"] {
        assert!(shows_text(&window, row), "{row}");
    }
}

#[test]
fn a_relay_that_moves_is_announced_until_the_user_follows() {
    const NEW: &str = "https://new.example";
    let (mut state, mut operator) = (populated_state(), RelayOperator::default());
    (operator.url, operator.moved_to) = (state.relays()[0].url.clone(), Some(NEW.into()));
    let operators = Ok(Response::RelayOperators { operators: vec![operator] });
    state.handle_event(BackendEvent::Response(RequestTag::SettingsPoll, operators));
    let mut window = open(state);
    assert!(shows_text(&window, "is moving to https://new.example"));
    click(&mut window, "Use the new address");
    let (follow, state) = (window.state().actions.last().cloned(), &mut populated_state());
    let first = state.handle_action(follow.expect("the button acts")).remove(0);
    let add = Request::AddRelay { url: NEW.into(), insecure: false };
    assert_eq!(first, Effect::Request(add, RequestTag::RouteStep));
    let added = BackendEvent::Response(RequestTag::RouteStep, Ok(Response::Done {}));
    let remove = Request::RemoveRelay { url: state.relays()[0].url.clone() };
    assert_eq!(state.handle_event(added), [Effect::Request(remove, RequestTag::RouteStep)]);

    let (state, mut status) = (&mut window.state_mut().state, fixtures::status());
    let mut added = status.relays[0].clone();
    added.url = NEW.into();
    status.relays.push(added);
    fixtures::put_status(state, status);
    assert_eq!(state.relay_move(), None);
    fixtures::put_status(state, fixtures::status());
    assert!(state.relay_move().is_some());
    state.handle_action(Action::DismissRelayMove(NEW.into()));
    assert_eq!(state.relay_move(), None);
}

/// Chooses a wide picture, whose left third is red.
fn choose_picture(state: &mut State, of: PersonId) {
    state.handle_action(FileCommand::ChooseAvatar(of).into());
    let dots = (0..300 * 100).map(|at| if at % 300 < 100 { Color32::RED } else { Color32::BLUE });
    let picture = Frames::still(Pixels::new([300, 100], dots.collect()));
    state.handle_event(BackendEvent::File(FileEvent::AvatarPreview(Some(picture))));
}

#[test]
fn the_own_picture_is_moved_and_zoomed_before_it_is_set() {
    let mut state = populated_state();
    choose_picture(&mut state, PersonId::note_to_self());
    let mut window = open(state);
    (0..40).for_each(|_| window.key_press(Key::ArrowRight));
    window.run();
    click(&mut window, "Zoom in");
    click(&mut window, "Use picture");
    let Some(Action::FinishPositioning(Some(square))) = window.state().actions.last() else {
        panic!("{:?}", window.state().actions)
    };
    let pixels = &square.0[0].0;
    assert_eq!(pixels.resolution(), [80, 80]);
    assert!(pixels.pixels().iter().all(|dot| *dot == Color32::RED));

    let (square, state) = (square.clone(), &mut populated_state());
    choose_picture(state, PersonId::note_to_self());
    let effects = state.handle_action(Action::FinishPositioning(Some(square.clone())));
    assert_eq!(effects, [Effect::SetAvatar(PersonId::note_to_self(), square)]);
    assert_eq!(state.dialog, None);
}

#[test]
fn a_groups_picture_is_positioned_within_its_dialog() {
    let mut state = populated_state();
    choose_picture(&mut state, GroupPicture::owner());
    assert_eq!(state.dialog, None, "it must not become the user's own");
    state.handle_action(Action::OpenDialog(Dialog::Group(GroupDialog::Create)));
    choose_picture(&mut state, GroupPicture::owner());
    let mut window = open(state);
    click(&mut window, "Use picture");
    assert!(shows_text(&window, "Create group"));
    let kept = window.state().state.group_picture().expect("it waits for the group");
    assert_eq!(kept.frames.0[0].0.resolution(), [100, 100]);
}
