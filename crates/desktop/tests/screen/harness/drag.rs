//! The source side of XDND, the X11 protocol for drag and drop, as a file manager speaks it.

use std::path::Path;

use x11rb::connection::Connection as _;
use x11rb::protocol::Event;
use x11rb::protocol::xproto::{
    ClientMessageEvent, ConnectionExt as _, CreateWindowAux, EventMask, PropMode,
    SELECTION_NOTIFY_EVENT, SelectionNotifyEvent, WindowClass,
};
use x11rb::rust_connection::RustConnection;
use x11rb::wrapper::ConnectionExt as _;
use x11rb::{CURRENT_TIME, NONE};

use super::{App, Desktop, wait_until};

const XDND_VERSION: u32 = 5;

/// Files that are held over the app's window.
pub(crate) struct Drag {
    x11: RustConnection,
    source: u32,
    target: u32,
    uris: String,
}

impl Drag {
    /// Drags files to the middle of the window, and waits until the app has read their list.
    #[track_caller]
    pub(crate) fn start(desktop: &Desktop, app: &App<'_>, paths: &[&Path]) -> Self {
        let display = desktop.run("printenv", &["DISPLAY"]).expect("an X11 session");
        let (x11, screen) = x11rb::connect(Some(display.trim())).expect("the server runs");
        let (root, source) = (x11.setup().roots[screen].root, x11.generate_id().expect("an id"));
        let (class, options) = (WindowClass::INPUT_ONLY, CreateWindowAux::new());
        x11.create_window(0, source, root, 0, 0, 1, 1, 0, class, 0, &options).expect("a window");
        let target = app.window().expect("the app has a window");
        let target = u32::from_str_radix(target.trim_start_matches("0x"), 16).expect("a window id");
        let drag = Self { x11, source, target, uris: uri_list(paths) };
        let selection = drag.atom("XdndSelection");
        drag.x11.set_selection_owner(source, selection, CURRENT_TIME).expect("it is sent");
        drag.send("XdndEnter", [XDND_VERSION << 24, drag.atom("text/uri-list"), NONE, NONE]);
        let (x, y) = app.geometry().center();
        let position = ((x << 16) | y).unsigned_abs();
        drag.send("XdndPosition", [0, position, CURRENT_TIME, drag.atom("XdndActionCopy")]);
        wait_until("the app to ask for the files", || {
            matches!(drag.serve(), Some(Event::SelectionRequest(_)))
        });
        drag
    }

    /// Releases the files.
    pub(crate) fn release(&self) {
        self.send("XdndDrop", [0, CURRENT_TIME, 0, 0]);
    }

    /// Releases the files, and waits until the app has accepted them.
    #[track_caller]
    pub(crate) fn drop_files(self) {
        self.release();
        let finished = self.atom("XdndFinished");
        wait_until("the end of the drop", || match self.serve() {
            Some(Event::ClientMessage(message)) => message.type_ == finished,
            _ => false,
        });
    }

    /// Returns the next event, having answered it if it asks for the files.
    fn serve(&self) -> Option<Event> {
        let event = self.x11.poll_for_event().expect("the server runs")?;
        if let Event::SelectionRequest(asked) = &event {
            let (requestor, property, target) = (asked.requestor, asked.property, asked.target);
            let uris = self.uris.as_bytes();
            self.x11
                .change_property8(PropMode::REPLACE, requestor, property, target, uris)
                .expect("it is sent");
            let (time, selection) = (asked.time, asked.selection);
            let response_type = SELECTION_NOTIFY_EVENT;
            let answer = SelectionNotifyEvent {
                response_type,
                sequence: 0,
                time,
                requestor,
                selection,
                target,
                property,
            };
            self.x11.send_event(false, requestor, EventMask::NO_EVENT, answer).expect("it is sent");
            self.x11.flush().expect("the server runs");
        }
        Some(event)
    }

    fn send(&self, name: &str, [a, b, c, d]: [u32; 4]) {
        let message =
            ClientMessageEvent::new(32, self.target, self.atom(name), [self.source, a, b, c, d]);
        self.x11.send_event(false, self.target, EventMask::NO_EVENT, message).expect("it is sent");
        self.x11.flush().expect("the server runs");
    }

    fn atom(&self, name: &str) -> u32 {
        let cookie = self.x11.intern_atom(false, name.as_bytes()).expect("it is sent");
        cookie.reply().expect("an atom").atom
    }
}

/// Formats paths as `text/uri-list`.
pub(crate) fn uri_list(paths: &[&Path]) -> String {
    let uri =
        |path: &&Path| format!("file://{}\r\n", path.display().to_string().replace(' ', "%20"));
    paths.iter().map(uri).collect()
}
