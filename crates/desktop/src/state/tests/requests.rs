//! Tests of incoming contact requests.

use super::*;

#[test]
fn a_repeated_request_notifies_only_if_its_text_is_new() {
    let mut state = open();
    for (stored_at, text, notifies) in [(1, "hi", true), (2, "hi", false), (3, "it is me", true)] {
        let (identity, own_name, from) = ("5742a9e5".into(), "Dave".into(), "relay".into());
        let request =
            RequestedLine { identity, own_name, text: text.into(), sent_at: 1, stored_at, from };
        let effects = state.handle_event(event(NodeEvent::ContactRequest { request }));
        let notification = Effect::notify_of_request(PersonId::new("5742a9e5"));
        assert_eq!(effects.contains(&notification), notifies, "{text} at {stored_at}");
    }
}
