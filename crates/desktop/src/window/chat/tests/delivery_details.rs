use super::node::evidence;
use eframe::egui::{PointerButton, vec2};

use super::*;

fn sent(state: &str, steps: Vec<tortalk_node::control::protocol::EvidenceLine>) -> Window {
    let mut message = message_line("out", "Hi", 10);
    message.state = Some(state.into());
    message.peers = (state == "handed").then_some(steps.len() as u32);
    message.evidence = steps;
    open_chat(FakeNode::with([message]))
}

fn assert_shows(window: &Window, all: &[&str]) {
    for words in all {
        assert!(place(window, words).is_some(), "{words}");
    }
}

#[test]
fn details_list_past_and_next_steps() {
    let mut window = sent(
        "delivered",
        vec![
            evidence("handed", Some("Carol"), 9),
            evidence("handed", None, 8),
            evidence("at_relay", None, 7),
            evidence("delivered", Some(node::BOB), 2),
        ],
    );
    click(&mut window, "On \u{2068}Bob");
    let time = time(NOW - 9 * 60_000);
    assert_shows(
        &window,
        &[
            "You wrote it",
            &format!("Handed to \u{2068}Carol\u{2069} for delivery, {time}"),
            "Handed to someone nearby for delivery",
            "Stored at the relay (signed confirmation)",
            "No read receipt",
            "Encrypted with a key of its own",
        ],
    );
    press(&mut window, Modifiers::NONE, Key::Escape);
    assert_eq!(place(&window, "You wrote it"), None);
    assert_eq!(window.state().state.views.delivery, None);
}

#[test]
fn every_state_is_said_in_words() {
    for (state, kind, note, next) in [
        ("queued", None, "Waiting for", "No one has confirmed taking it yet"),
        ("waiting for key", None, "Waiting for", "reachable again"),
        ("handed", Some("handed"), "With someone", "Waiting for one of them"),
        ("at relay", Some("at_relay"), "At the relay", "to pick it up"),
        ("delivered", Some("delivered"), "On \u{2068}Bob", "No read receipt"),
        ("read", Some("read"), "has read it", "has read it"),
        ("not confirmed", Some("gave_up"), "No word from", "in 90 days"),
        ("cancelled", Some("cancelled"), "Stopped", "Sending was stopped"),
    ] {
        let steps = kind.map(|kind| evidence(kind, None, 1)).into_iter().collect();
        let mut window = sent(state, steps);
        click(&mut window, note);
        assert_shows(&window, &["Delivery details", next]);
    }
}

#[test]
fn a_message_can_be_cancelled_and_resent() {
    let mut window = sent("handed", vec![evidence("handed", Some("Carol"), 9)]);
    click(&mut window, "With \u{2068}Carol");
    assert_shows(&window, &["Waiting for \u{2068}Carol\u{2069} to pass it on", "may still arrive"]);
    assert_shows(&window, &["if they are contacts"]);
    click(&mut window, "Cancel sending");
    assert_eq!(window.state().node.messages[0].state.as_deref(), Some("cancelled"));
    click(&mut window, "Send again");
    assert_eq!(window.state().node.messages.len(), 2);
    assert_eq!(place(&window, "Delivery details"), None);
}

#[test]
fn resending_warns_if_the_message_would_last_longer() {
    for (timer_s, warns) in [(0, true), (3600, true), (300, false), (30, false)] {
        let mut window = sent("handed", vec![evidence("handed", Some("Carol"), 9)]);
        click(&mut window, "With \u{2068}Carol");
        click(&mut window, "Cancel sending");
        let state = &mut window.state_mut().state;
        state.thread.messages[0].timer_s = Some(300);
        state.people.get_mut(&bob_id()).expect("Bob").chat.timer_s = timer_s;
        window.run();
        assert_eq!(place(&window, "The timer has changed").is_some(), warns, "{timer_s}");
    }
}

#[test]
fn many_carriers_are_counted() {
    let names = ["Ann", "Ben", "Cleo", "Dan", "Eve"];
    let steps = names.iter().map(|name| evidence("handed", Some(name), 5)).collect();
    let mut window = sent("handed", steps);
    click(&mut window, "With \u{2068}Ann\u{2069} and \u{2068}4\u{2069} others");
    assert_shows(
        &window,
        &["Cleo\u{2069} for delivery", "2\u{2069} others for delivery", "Waiting for one of them"],
    );
    assert_eq!(place(&window, "Dan\u{2069} for delivery"), None);
}

#[test]
fn a_double_click_on_cancel_does_not_send_again() {
    let mut window = sent("handed", vec![evidence("handed", Some("Carol"), 9)]);
    click(&mut window, "With \u{2068}Carol");
    // The button that replaces it is one row further down, so they overlap at the bottom.
    let pos = place(&window, "Cancel sending").expect("shown").center_bottom() - vec2(0.0, 2.0);
    window.hover_at(pos);
    window.run();
    for pressed in [true, false, true, false] {
        let (button, modifiers) = (PointerButton::Primary, Modifiers::NONE);
        window.event(Event::PointerButton { pos, button, pressed, modifiers });
        // The popup takes a few frames to move after its content has changed.
        window.run_steps(if pressed { 1 } else { 4 });
    }
    assert!(place(&window, "Send again").is_some_and(|button| button.contains(pos)));
    assert_eq!(window.state().node.messages.len(), 1);
}

#[test]
fn a_message_that_the_recipient_took_does_not_wait_at_the_relay() {
    let mut taken = evidence("handed", None, 2);
    taken.peer = Some(node::BOB.into());
    let mut window = sent("at relay", vec![taken, evidence("at_relay", None, 1)]);
    click(&mut window, "At the relay");
    assert_shows(&window, &["device took it", "has not confirmed it yet"]);
    assert_eq!(place(&window, "to pick it up"), None);
}

#[test]
fn a_request_does_not_wait_for_its_own_acceptance_or_to_be_picked_up() {
    for (state, next) in [("waiting for key", "is reachable again"), ("at relay", "not confirmed")]
    {
        let mut request = message_line("out", "Hello", 0);
        (request.request, request.state) = (true, Some(state.into()));
        let steps = tortalk_client::strings::steps(&request, "Bob", false);
        let said = steps.last().expect("a step").said.to_string();
        assert!(said.contains(next), "{said}");
    }
}

#[test]
fn no_next_step_is_promised_for_a_blocked_contact() {
    let mut window = sent("at relay", vec![evidence("at_relay", None, 1)]);
    click(&mut window, "At the relay");
    assert_shows(&window, &["to pick it up"]);
    window.state_mut().state.people.get_mut(&bob_id()).expect("Bob").blocked = true;
    window.run();
    assert_shows(&window, &["Stored at the relay"]);
    assert_eq!(place(&window, "to pick it up"), None);
}
