//! The desktop's own dialogs for files.

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// Title, kinds of files, first folder and name, and the window that it belongs to.
pub use rfd::FileDialog as Dialog;

use super::{aside, portal, print};

/// What somebody chose.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Picked {
    /// This file.
    File(PathBuf),
    /// None: the dialog was closed.
    Nothing,
    /// This desktop has no such dialog. A field for a path does the same.
    NotHere,
}

/// Asks for a file that is there. `then` is called on another thread.
pub fn open(dialog: Dialog, then: impl FnOnce(Picked) + Send + 'static) {
    pick(move || dialog.pick_file(), then);
}

/// Asks where a file shall be. Whether another one may be replaced has been asked
/// then, too. `then` is called on another thread.
pub fn save(dialog: Dialog, then: impl FnOnce(Picked) + Send + 'static) {
    pick(move || dialog.save_file(), then);
}

/// Opens a folder, a file or a URL in the default program for it. `then` is
/// called on another thread with whether there is one.
pub fn show(target: OsString, then: impl FnOnce(bool) + Send + 'static) {
    aside("show", move || {
        then(matches!(print::open(target.as_ref(), print::OPENER), print::Printed::Opened(_)));
    });
}

fn pick(
    ask: impl FnOnce() -> Option<PathBuf> + Send + 'static,
    then: impl FnOnce(Picked) + Send + 'static,
) {
    aside("files", move || {
        let picked =
            if is_here() { ask().map_or(Picked::Nothing, Picked::File) } else { Picked::NotHere };
        then(picked);
    });
}

/// The dialog says "nothing" for a closed one and for none at all, so it is
/// looked for before.
fn is_here() -> bool {
    if cfg!(not(target_os = "linux")) {
        return true;
    }
    if zbus::block_on(portal::has("org.freedesktop.portal.FileChooser")) {
        return true;
    }
    // What `rfd` takes where there is no portal.
    let mut zenity = Command::new("zenity");
    zenity.arg("--version").stdout(Stdio::null()).stderr(Stdio::null());
    zenity.status().is_ok_and(|status| status.success())
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;
    use std::sync::mpsc;
    use std::time::Duration;

    use zbus::Connection;
    use zbus::message::Header;
    use zbus::zvariant::{OwnedObjectPath, OwnedValue, Value};

    use super::*;
    use crate::system::test;

    struct Chooser;

    type Given = HashMap<String, OwnedValue>;

    #[zbus::interface(name = "org.freedesktop.portal.FileChooser")]
    impl Chooser {
        #[zbus(property, name = "version")]
        fn version(&self) -> u32 {
            4
        }

        async fn open_file(
            &self,
            #[zbus(connection)] bus: &Connection,
            #[zbus(header)] header: Header<'_>,
            _window: String,
            title: String,
            options: Given,
        ) -> OwnedObjectPath {
            let files = HashMap::from([("uris", Value::from(vec!["file:///tmp/a%20b.png"]))]);
            let answer = (u32::from(title == "no"), files);
            portal::tests::answer(bus, &header, &options, answer).await
        }
    }

    fn picked(title: &str) -> Picked {
        let (picks, picked) = mpsc::channel();
        open(Dialog::new().set_title(title), move |pick| {
            picks.send(pick).expect("the test listens")
        });
        picked.recv_timeout(Duration::from_secs(10)).expect("it comes")
    }

    #[test]
    fn a_closed_dialog_is_not_a_missing_one() {
        if !test::has_bus(concat!(module_path!(), "::a_closed_dialog_is_not_a_missing_one")) {
            return;
        }
        assert_eq!(picked("Open"), Picked::NotHere);
        let _bus = portal::tests::serve(Chooser);
        assert_eq!(picked("Open"), Picked::File("/tmp/a b.png".into()));
        assert_eq!(picked("no"), Picked::Nothing);
    }
}
