//! The names of members, with their marks.

use tortalk_api::protocol::{ContactLine, Text};

use super::hikers::{GROUP, Hikers};
use super::*;

impl Hikers {
    fn digits(&self, user: usize) -> String {
        format!("{} {}", &self.id(user)[..4], &self.id(user)[4..8])
    }

    fn contact(&mut self, user: usize, request: Request) -> ContactLine {
        match self.ask(user, request) {
            Response::Contact { contact } => contact,
            other => panic!("{other:?}"),
        }
    }

    fn selected(&self, user: usize, who: &str) -> Option<String> {
        let engine = &self.users[user].engine;
        let group = engine.resolve_group(GROUP).ok()?;
        engine.resolve_member(&group, who).ok().map(|one| one.to_string())
    }
}

#[test]
fn a_stranger_has_a_tilde_and_a_look_alike_a_warning() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Dana", "~\u{410}lice", "B0b", "you"]);
    hikers.call(1, 0, "Mum");
    assert_eq!([0, 1, 2].map(|one| hikers.member(1, one).name), ["Mum", "Bob", "~Dana"]);
    assert!(hikers.member(1, 0).face.unwrap().is_contact);
    assert_eq!(hikers.member(1, 2).face.unwrap().warning, None);
    for (user, name, warning) in [
        (3, "~\u{410}lice", Text::new("view-group-not-contact").with("name", "Mum")),
        (4, "~B0b", Text::new("view-group-not-you")),
        (5, "~you", Text::new("view-group-not-you")),
    ] {
        let id = hikers.send(user, "hello");
        let author = hikers.item(1, &id).view.unwrap().author;
        assert_eq!(author.name, format!("{name} {}", hikers.digits(user)));
        let face = author.face.unwrap();
        assert_eq!((&*face.name, face.warning, face.digits), (name, Some(warning), None));
    }
}

#[test]
fn the_marks_follow_changes_of_names() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Sam", "Dana"]);
    assert_eq!(hikers.member(1, 2).name, "~Sam");
    hikers.ask(3, Request::SetName { name: "SAM".into() });
    assert_eq!(hikers.member(1, 2).name, format!("~Sam {}", hikers.digits(2)));
    assert_eq!(hikers.member(1, 3).face.unwrap().digits, Some(hikers.digits(3)));
    hikers.ask(3, Request::SetName { name: "Dana".into() });
    assert_eq!(hikers.member(1, 2).name, "~Sam");
    hikers.call(1, 0, "Sam");
    assert!(hikers.member(1, 2).face.unwrap().warning.is_some());
    hikers.call(1, 0, "Alice");
    assert_eq!(hikers.member(1, 2).name, "~Sam");
}

#[test]
fn a_person_has_one_hue_everywhere() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Dana"]);
    let hue = hikers.member(1, 2).face.unwrap().hue;
    hikers.call(1, 2, "Dee");
    for user in [0, 1] {
        let (chats, dana) = (hikers.users[user].engine.chat_list().unwrap(), hikers.id(2));
        assert_eq!(chats.iter().find(|chat| chat.identity == dana).unwrap().hue, Some(hue));
        assert_eq!(hikers.member(user, 2).face.unwrap().hue, hue);
    }
}

#[test]
fn a_selector_may_omit_the_marks() {
    let hikers = Hikers::new(&["Alice", "Bob", "Dana", "Alice", "Sam", "Sam"]);
    let (released, digits) = (format!("“Dana” {:.8}", hikers.id(2)), hikers.digits(5));
    for (who, user) in [
        ("dana", 2),
        ("~Dana", 2),
        (&released, 2),
        ("Alice", 0),
        ("~Alice", 3),
        (&format!("~Alice {}", hikers.digits(3)), 3),
        (&format!("~Sam {digits}"), 5),
        (&format!("sam {}", digits.replace(' ', "")), 5),
        (&hikers.id(4)[..8], 4),
    ] {
        assert_eq!(hikers.selected(1, who), Some(hikers.id(user)), "{who}");
    }
    for who in ["Sam", "~Sam", &format!("Dana {digits}")] {
        assert_eq!(hikers.selected(1, who), None, "{who}");
    }
}

#[test]
fn blocking_a_member_keeps_their_name() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Dana"]);
    assert_eq!(hikers.contact(1, Request::Block { who: "dana".into() }).name, "~Dana");
    assert_eq!(hikers.member(1, 2).name, "~Dana");
    let (chats, dana) = (hikers.users[1].engine.chat_list().unwrap(), hikers.id(2));
    let chat = chats.into_iter().find(|chat| chat.identity == dana).unwrap();
    assert_eq!([chat.conversation.name, chat.contact.unwrap().name], ["~Dana"; 2]);
    hikers.ask(1, Request::Unblock { who: "~Dana".into() });
    assert_eq!(hikers.users[1].engine.contact_lines().unwrap().len(), 1);
}

#[test]
fn adding_a_member_keeps_their_name_unless_a_contact_has_it() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Dana", "\u{410}lice", "Bob"]);
    let add = |address| Request::Add { address, name: String::new(), text: String::new() };
    assert_eq!(hikers.contact(1, add(hikers.id(2))).name, "Dana");
    assert_eq!(hikers.member(1, 2).name, "Dana");
    let twin = hikers.contact(1, add(hikers.id(3)));
    assert_eq!((&*twin.name, twin.wanted_name.as_deref()), ("Alice (2)", Some("Alice")));
    assert_eq!(hikers.contact(1, add(hikers.id(4))).name, format!("Bob {}", hikers.digits(4)));
}

#[test]
fn the_bare_name_of_a_renamed_contact_never_selects_their_look_alike() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Alice"]);
    hikers.call(1, 0, "Mum");
    let create = |who: &str| Request::GroupCreate {
        name: "Family".into(),
        people: vec![who.into()],
        from: None,
    };
    assert_eq!(hikers.users[1].ask(create("alice")).unwrap_err().kind, ErrorKind::UnknownWho);
    hikers.ask(1, create("~Alice"));
}

#[test]
fn writing_to_one_of_two_look_alikes_does_not_give_them_the_plain_name() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Sam", "Sam"]);
    let (group, action) = ("Hikers".to_owned(), tortalk_api::protocol::GroupAction::Message);
    hikers.ask(1, Request::GroupChange { group, action, who: Some(hikers.id(3)) });
    assert_eq!(hikers.member(1, 3).name, format!("Sam {}", hikers.digits(3)));
}
