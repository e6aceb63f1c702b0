//! The invite of somebody whom the user has added before.

use super::*;

fn with_pending_request() -> Harness<'static, TestWindow> {
    let mut state = with_invite_of_contact();
    let invited = state.people.get_mut(&PersonId::new(INVITED)).expect("the contact");
    (invited.has_card, invited.standing) = (false, ChatStanding::Pending);
    let mut window = window(state, "en", USUAL);
    window.run();
    window
}

#[test]
fn someone_who_has_not_accepted_is_not_called_a_contact() {
    let mut window = with_pending_request();
    assert!(shows_text(&window, "already added") && !shows_text(&window, "already a contact"));

    // Their acceptance removes the field for a greeting, but not its text.
    tab_to(&mut window, "Message");
    write(&mut window, "It is Ann");
    let who = PersonId::new(INVITED);
    window.state_mut().state.people.get_mut(&who).expect("the contact").has_card = true;
    window.run();
    assert_eq!(window.state().state.notes.draft(&who), "It is Ann");
}

#[test]
fn reconnect_adds_the_invite_of_a_contact_again_without_renaming_them() {
    let mut window = window(with_invite_of_contact(), "en", USUAL);
    window.run();
    click(&mut window, "Reconnect");
    assert_eq!(
        window.state().actions,
        [Action::Reconnect { invite: INVITE.into(), text: String::new() }]
    );
    let added = Ok(Response::Contact { contact: contact(INVITED, "Bob") });
    window.state_mut().state.handle_event(BackendEvent::Response(RequestTag::Reconnected, added));
    window.run();
    assert!(shows_text(&window, "The invite was saved"));
}

#[test]
fn an_invite_of_somebody_known_leads_to_the_conversation() {
    let mut window = window(with_invite_of_contact(), "en", USUAL);
    window.run();
    click(&mut window, "Open chat");
    assert_eq!(window.state().state.page, Page::Chat(PersonId::new(INVITED)));
    assert_eq!(window.state().state.dialog, None);
}

#[test]
fn opening_the_chat_keeps_the_greeting_as_its_draft() {
    let (mut window, who) = (with_pending_request(), PersonId::new(INVITED));
    tab_to(&mut window, "Message");
    write(&mut window, "It is Ann");
    click(&mut window, "Open chat");
    assert_eq!(window.state().state.notes.draft(&who), "It is Ann");
    assert_eq!(window.state().state.page, Page::Chat(who));
}

#[test]
fn enter_uses_the_invite_while_the_request_is_pending() {
    let mut window = with_pending_request();
    press(&mut window, Key::Enter);
    let reconnect = Action::Reconnect { invite: INVITE.into(), text: String::new() };
    assert_eq!(window.state().actions, [reconnect]);
}
