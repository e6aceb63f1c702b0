//! Native file dialogs.

use std::ffi::OsString;
use std::path::PathBuf;

/// Dialog options: title, file filters, initial directory and name, and parent window.
pub use rfd::FileDialog as Dialog;

use super::{Unsupported, default_app, spawn_named};

/// The result of a file dialog.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Picked {
    /// The user chose this file.
    File(PathBuf),
    /// The user cancelled the dialog.
    Cancelled,
    /// This desktop has no file dialog. A text field for a path can replace it.
    Unsupported,
}

/// Asks the user for an existing file. `then` is called on another thread.
pub fn open(dialog: Dialog, then: impl FnOnce(Picked) + Send + 'static) {
    pick(move || dialog.pick_file(), then);
}

/// Asks the user for a folder. `then` is called on another thread.
pub fn open_folder(dialog: Dialog, then: impl FnOnce(Picked) + Send + 'static) {
    pick(move || dialog.pick_folder(), then);
}

/// Asks the user for any number of files. `then` is called on another thread.
pub fn open_many(
    dialog: Dialog,
    then: impl FnOnce(Result<Vec<PathBuf>, Unsupported>) + Send + 'static,
) {
    spawn_named("files", move || {
        then(is_available().then(|| dialog.pick_files().unwrap_or_default()).ok_or(Unsupported));
    });
}

/// Asks the user where to save a file, including confirmation to overwrite. `then` is called on
/// another thread.
pub fn save(dialog: Dialog, then: impl FnOnce(Picked) + Send + 'static) {
    pick(move || dialog.save_file(), then);
}

/// Opens a directory, file or URL in its default application. `then` is called on another thread,
/// with true if there is one.
pub fn show(target: OsString, then: impl FnOnce(bool) + Send + 'static) {
    spawn_named("show", move || then(default_app::open(target.as_ref())));
}

fn pick(
    ask: impl FnOnce() -> Option<PathBuf> + Send + 'static,
    then: impl FnOnce(Picked) + Send + 'static,
) {
    spawn_named("files", move || {
        let picked = if is_available() {
            ask().map_or(Picked::Cancelled, Picked::File)
        } else {
            Picked::Unsupported
        };
        then(picked);
    });
}

/// True if a file dialog is available. This is checked first, because a missing dialog gives the
/// same result as a cancelled one.
#[cfg(target_os = "linux")]
fn is_available() -> bool {
    use std::process::{Command, Stdio};
    if zbus::block_on(super::portal::has_interface("org.freedesktop.portal.FileChooser")) {
        return true;
    }
    // `rfd` falls back to zenity if there is no portal.
    let mut zenity = Command::new("zenity");
    zenity.arg("--version").stdout(Stdio::null()).stderr(Stdio::null());
    zenity.status().is_ok_and(|status| status.success())
}

#[cfg(not(target_os = "linux"))]
const fn is_available() -> bool {
    true
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use std::collections::HashMap;
    use std::sync::mpsc;
    use std::time::Duration;

    use zbus::Connection;
    use zbus::message::Header;
    use zbus::{OwnedObjectPath, OwnedVariant, Variant};

    use super::*;
    use crate::system::{portal, test};

    struct MockFileChooser;

    type PortalOptions = HashMap<String, OwnedVariant>;

    #[zbus::interface(name = "org.freedesktop.portal.FileChooser")]
    impl MockFileChooser {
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
            options: PortalOptions,
        ) -> OwnedObjectPath {
            let files = HashMap::from([("uris", Variant::from(vec!["file:///tmp/a%20b.png"]))]);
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
    #[ignore = "needs D-Bus"]
    fn a_closed_dialog_is_not_a_missing_one() {
        if !test::has_bus(concat!(module_path!(), "::a_closed_dialog_is_not_a_missing_one")) {
            return;
        }
        assert_eq!(picked("Open"), Picked::Unsupported);
        let _bus = portal::tests::serve(MockFileChooser);
        assert_eq!(picked("Open"), Picked::File("/tmp/a b.png".into()));
        assert_eq!(picked("no"), Picked::Cancelled);
    }
}
