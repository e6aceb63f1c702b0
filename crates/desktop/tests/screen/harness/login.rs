//! A stand-in for logind and the screen saver, on the session's own bus.

use std::io::Read as _;
use std::os::unix::net::UnixStream;
use std::sync::mpsc::{self, Receiver, Sender};

use serde::Serialize;
use zbus::{Connection, block_on};
use zbus::{DynamicType, OwnedFd, OwnedObjectPath};

use super::TIMEOUT;

const MANAGER_PATH: &str = "/org/freedesktop/login1";
const SESSION_PATH: &str = "/org/freedesktop/login1/session/_31";

pub(crate) struct LoginManager {
    bus: Connection,
    inhibitors: Receiver<UnixStream>,
}

/// The app's request to delay sleep.
pub(crate) struct Inhibitor(UnixStream);

impl LoginManager {
    pub(super) fn start(bus: Connection) -> Self {
        let (sender, inhibitors) = mpsc::channel();
        block_on(bus.object_server().at(MANAGER_PATH, Manager(sender)))
            .and_then(|_| block_on(bus.request_name("org.freedesktop.login1")))
            .expect("the name is free");
        Self { bus, inhibitors }
    }

    /// Waits for the next request to delay sleep. The app listens to all signals by then.
    #[track_caller]
    pub(crate) fn wait_for_inhibitor(&self) -> Inhibitor {
        Inhibitor(self.inhibitors.recv_timeout(TIMEOUT).expect("the app delays sleep"))
    }

    pub(crate) fn announce_sleep(&self) {
        self.emit(MANAGER_PATH, "org.freedesktop.login1.Manager", "PrepareForSleep", &true);
    }

    pub(crate) fn lock_session(&self) {
        self.emit(SESSION_PATH, "org.freedesktop.login1.Session", "Lock", &());
    }

    pub(crate) fn start_screen_saver(&self) {
        self.emit("/org/gnome/ScreenSaver", "org.gnome.ScreenSaver", "ActiveChanged", &true);
    }

    fn emit(&self, path: &str, interface: &str, name: &str, args: &(impl Serialize + DynamicType)) {
        block_on(self.bus.emit_signal(None::<&str>, path, interface, name, args))
            .expect("the bus is running");
    }
}

impl Inhibitor {
    /// Waits until the computer may sleep.
    #[track_caller]
    pub(crate) fn wait_for_release(mut self) {
        self.0.set_read_timeout(Some(TIMEOUT)).expect("a socket");
        assert_eq!(self.0.read(&mut [0]).expect("the app releases it"), 0);
    }
}

struct Manager(Sender<UnixStream>);

#[zbus::interface(name = "org.freedesktop.login1.Manager")]
impl Manager {
    fn get_session(&self, id: &str) -> OwnedObjectPath {
        assert_eq!(id, "auto");
        SESSION_PATH.try_into().expect("a valid object path")
    }

    fn inhibit(&self, what: &str, who: &str, why: &str, mode: &str) -> OwnedFd {
        assert_eq!((what, mode), ("sleep", "delay"), "{who}: {why}");
        let (ours, theirs) = UnixStream::pair().expect("two sockets");
        let _test_has_ended = self.0.send(ours);
        std::os::fd::OwnedFd::from(theirs).into()
    }
}
