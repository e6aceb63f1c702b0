//! Calls with a real sound server.

use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use tortalk_node::control::protocol::{CallState, CallView, Request, Response};

use crate::harness::{Desktop, Peer, wait_eq, wait_until};

/// The time for which a new card ignores clicks, rounded up.
const CLICK_GUARD: Duration = Duration::from_secs(1);
/// Prints a quarter of a second of what the speaker plays, as numbers.
const LISTEN: &str = "parec -d null.monitor --format=s16le --rate=16000 --channels=1 \
    --latency-msec=50 | head -c 8000 | od -An -v -td2";

fn current_call(peer: &Peer) -> Option<Box<CallView>> {
    let Response::Call { call } = peer.ask(Request::CurrentCall) else { panic!("not a call") };
    call
}

#[test]
#[ignore = "slow: real windows"]
fn a_call_rings_in_the_tray_carries_sound_and_releases_the_microphone() {
    let mut desktop = Desktop::new();
    desktop.start_sound_server();
    let pactl = |args: &[&str]| desktop.run("pactl", args).expect("it answers");
    let streams = |kind| pactl(&["list", "short", kind]).lines().count();
    let is_audible = || {
        let samples = desktop.run("sh", &["-c", LISTEN]).expect("it records");
        samples.split_whitespace().any(|sample| sample.parse().is_ok_and(|it: i32| it.abs() > 200))
    };
    let (tray, notifications) = (desktop.tray(), desktop.notifications());
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.spawn(desktop.app_command(&alice).arg("--hidden"));
    tray.wait_for_icon();
    wait_until("the link", || bob.status().contacts_linked == 1);
    bob.ask(Request::Call { who: alice.status().identity });
    let notification = notifications.wait_for("Bob");
    assert_eq!(
        (&*notification.body, notification.hints.get("sound-name")),
        ("Incoming call", None)
    );
    wait_until("the ringtone", is_audible);
    notifications.click(&notification, None);

    // A speaker's monitor is no microphone, and the call keeps ringing.
    app.wait_for("Incoming call: Bob");
    let shown_at = Instant::now();
    app.focus();
    app.key("ctrl+shift+s");
    app.wait_for("No microphone was found");
    pactl(&["load-module", "module-sine-source"]);
    // A new card ignores clicks, and nothing on the screen tells when that time is over.
    thread::sleep(CLICK_GUARD.saturating_sub(shown_at.elapsed()));
    app.click("Answer");
    app.wait_for("Bob, Call in progress, On this network");
    wait_until("the withdrawal", || notifications.all().iter().all(|one| one.closed));
    wait_until("the end of the ringtone", || !is_audible());

    // Bob records her microphone, and plays it back to her.
    let (call, mut recorded) = (current_call(&bob).expect("they talk").id, Vec::new());
    let receive = || match bob.ask(Request::ReceiveAudio { call }) {
        Response::Audio(audio) => audio.frames,
        other => panic!("no sound: {other:?}"),
    };
    wait_until("a second of sound", || {
        recorded.extend(receive().into_iter().filter(|frame| !frame.data.starts_with("AAAAAAAA")));
        recorded.len() >= 50
    });
    let is_heard = AtomicBool::new(false);
    thread::scope(|scope| {
        scope.spawn(|| {
            // Her frames set the pace, for a minute at most.
            let pace = (0..3000).flat_map(|_| receive()).take(3000);
            for (_, frame) in pace.zip(recorded.iter().cycle()) {
                if is_heard.load(Ordering::Relaxed) {
                    break;
                }
                bob.ask(Request::SendAudio { call, data: frame.data.clone() });
            }
        });
        wait_until("her sound on her speaker", is_audible);
        is_heard.store(true, Ordering::Relaxed);
    });

    app.close_window();
    wait_until("a minimised window", || app.is_minimized());
    assert_eq!(current_call(&bob).map(|call| call.state), Some(CallState::Talking));
    wait_eq(|| streams("source-outputs"), 1);
    bob.ask(Request::HangUp { call });
    wait_eq(|| [streams("source-outputs"), streams("sink-inputs")], [0, 0]);

    // She calls back, and quitting hangs up.
    bob.ask(Request::TakeCalls);
    tray.activate();
    app.click("Bob, Incoming call");
    app.click("Call");
    app.wait_for("Bob, Ringing…");
    assert_eq!(streams("source-outputs"), 1);
    app.quit();
    wait_eq(|| (current_call(&bob), streams("source-outputs")), (None, 0));
}

#[test]
#[ignore = "slow: real windows"]
fn without_a_tray_a_call_brings_the_window_back_minimized() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    app.close_window();
    app.click("Keep running");
    wait_eq(|| app.window(), None);
    wait_until("the link", || bob.status().contacts_linked == 1);
    bob.ask(Request::Call { who: alice.status().identity });
    wait_until("a minimised window", || app.is_minimized());
}
