//! Calls between two real nodes. None of them opens a sound device; `screen::calls` does that.

use tortalk_client::profiles;
use tortalk_client::session::{Reach, Session};
use tortalk_node::control::protocol::{Request, Response};

use crate::failures::friends;
use crate::other_clients::request;
use crate::support::TestPeer;

fn current_call(peer: &TestPeer) -> u64 {
    match peer.request(Request::CurrentCall) {
        Response::Call { call: Some(call) } => call.id,
        other => panic!("no call: {other:?}"),
    }
}

#[test]
fn an_incoming_call_is_declined_and_another_is_missed() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = friends(home.path(), "alice");
    // Otherwise it would ring on the developer's speakers.
    request(&home.path().join("alice"), Request::SetMuted { who: "Bob".into(), yes: true });

    bob.request(Request::Call { who: "Alice".into() });
    alice.wait_for("Incoming call: Bob");
    assert!(!alice.app().state().is_ringing());
    alice.click("Decline");
    bob.wait_for_event(&["\"state\":\"ended\"", "declined"]);
    alice.wait_for(" · Declined");

    bob.request(Request::Call { who: "Alice".into() });
    alice.wait_for("Incoming call: Bob");
    bob.request(Request::HangUp { call: current_call(&bob) });
    alice.wait_for("Call back");
    alice.wait_for("Bob, Missed call");
    assert!(!alice.shows("Incoming call: Bob") && !alice.shows("dited"));
}

#[test]
fn the_bar_controls_the_call_of_another_client() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = friends(home.path(), "alice");
    bob.request(Request::TakeCalls);
    let (runtime, dir) =
        (tokio::runtime::Runtime::new().expect("threads"), home.path().join("alice"));
    let _cli = runtime.block_on(async {
        let session = Session::open(&dir, Reach::Profile, profiles::given(None)).await;
        let session = session.expect("the app's node");
        session.request(Request::Call { who: "Bob".into() }).await.expect("it is placed");
        session
    });
    alice.wait_for("Bob, Ringing…, On this network");
    bob.wait_for_event(&["\"state\":\"incoming\""]);
    bob.request(Request::Answer { call: current_call(&bob) });
    alice.until("the answer", |alice| {
        alice.app().state().call().is_some_and(|it| it.since.is_some())
    });
    assert_eq!(alice.app().state().own_call(), None);
    alice.click("Mute");
    bob.wait_for_event(&["view-call-peer-muted"]);
    alice.wait_for("Unmute");
    alice.click("End");
    bob.wait_for_event(&["\"state\":\"ended\"", "answered"]);
    alice.wait_for_absence("Call in progress");
    alice.wait_for("Bob, Outgoing call");
}
