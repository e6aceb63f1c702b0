//! A private desktop session for one test, and the means to drive and observe the app in it.
//!
//! ```ignore
//! let desktop = Desktop::new();
//! let alice = desktop.profile("Alice");
//! let bob = alice.add_contact("Bob");
//! let app = desktop.launch(&alice);
//! app.click("Bob");
//! app.wait_for_focus("Message Bob");
//! app.type_text("Hello\n");
//! bob.wait_for_message("Hello");
//! ```

mod accessibility;
mod app;
mod desktop;
mod drag;
mod login;
mod nodes;
mod process;
mod services;

use std::fmt::Debug;
use std::thread;
use std::time::{Duration, Instant};

pub(crate) use accessibility::{Rect, Widget};
pub(crate) use app::{App, Button};
pub(crate) use desktop::{Desktop, Selection};
pub(crate) use drag::{Drag, uri_list};
pub(crate) use login::LoginManager;
pub(crate) use nodes::{Peer, Profile};
pub(crate) use services::{Notifications, TrayHost};

/// Limit for every wait; long enough for two busy cores.
const TIMEOUT: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Polls until `probe` returns a value.
#[track_caller]
pub(crate) fn wait_for<T>(what: &str, probe: impl FnMut() -> Option<T>) -> T {
    let Some(value) = poll(probe) else { panic!("timed out waiting for {what}") };
    value
}

/// Polls until `condition` is true.
#[track_caller]
pub(crate) fn wait_until(what: &str, mut condition: impl FnMut() -> bool) {
    wait_for(what, || condition().then_some(()));
}

/// Polls until `read` returns `expected`; a failure shows the last value.
#[track_caller]
pub(crate) fn wait_eq<T: Debug + PartialEq<E>, E: Debug>(mut read: impl FnMut() -> T, expected: E) {
    if poll(|| (read() == expected).then_some(())).is_none() {
        assert_eq!(read(), expected);
    }
}

fn poll<T>(mut probe: impl FnMut() -> Option<T>) -> Option<T> {
    let start = Instant::now();
    loop {
        let value = probe();
        if value.is_some() || start.elapsed() > TIMEOUT {
            return value;
        }
        thread::sleep(POLL_INTERVAL);
    }
}
