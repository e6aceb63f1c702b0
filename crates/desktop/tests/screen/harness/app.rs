//! A running `tortalk-desktop` process: its window, input and widgets.

use std::cell::RefCell;
use std::fs::{self, File};
use std::os::unix::fs::FileExt as _;
use std::process::{Command, ExitStatus};
use std::thread;

use rustix::process::Signal;
use tempfile::NamedTempFile;
use tortalk_testkit::contains_bytes;

use super::process::Process;
use super::{Desktop, Rect, Widget, wait_eq, wait_for, wait_until};

/// A mouse button, numbered as in X11.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Button {
    Left = 1,
    Middle = 2,
    Right = 3,
}

/// The app's process, killed on drop. A failing test prints its widgets and its log.
pub(crate) struct App<'a> {
    desktop: &'a Desktop,
    process: RefCell<Process>,
    log: NamedTempFile,
}

/// The process.
impl<'a> App<'a> {
    pub(super) fn spawn(desktop: &'a Desktop, command: &mut Command) -> Self {
        let log = NamedTempFile::new().expect("a temporary file");
        let process = Process::client(command.stderr(log.reopen().expect("the file exists")));
        Self { desktop, process: RefCell::new(process), log }
    }

    pub(crate) fn pid(&self) -> u32 {
        self.process.borrow().id()
    }

    /// Everything written to standard error so far.
    pub(crate) fn stderr(&self) -> String {
        fs::read_to_string(self.log.path()).unwrap_or_default()
    }

    pub(crate) fn is_running(&self) -> bool {
        self.process.borrow_mut().exit_status().is_none()
    }

    #[track_caller]
    pub(crate) fn wait_for_exit(&self) -> ExitStatus {
        wait_for("the app to exit", || self.process.borrow_mut().exit_status())
    }

    /// Sends SIGTERM and waits for a clean exit.
    #[track_caller]
    pub(crate) fn quit(self) {
        self.process.borrow_mut().signal(Signal::TERM);
        assert!(self.wait_for_exit().success());
    }

    /// Ends the app as a crash would.
    #[track_caller]
    pub(crate) fn kill(self) {
        self.process.borrow_mut().signal(Signal::KILL);
        self.wait_for_exit();
    }

    /// Runs `input` between SIGSTOP and SIGCONT, so the app receives its events all at once.
    /// Widgets cannot be read meanwhile.
    #[track_caller]
    pub(crate) fn while_stopped(&self, input: impl FnOnce()) {
        self.process.borrow_mut().signal(Signal::STOP);
        wait_until("the app to stop", || self.status_field("State").starts_with('T'));
        input();
        self.process.borrow_mut().signal(Signal::CONT);
    }

    /// The highest resident memory since the start.
    pub(crate) fn peak_memory_mib(&self) -> u64 {
        let field = self.status_field("VmHWM");
        field.trim_end_matches(" kB").parse::<u64>().expect("a size in kB") / 1024
    }

    /// Dumps the writable memory, and returns those of `secrets` that are in it.
    pub(crate) fn find_in_memory<'s>(&self, secrets: &'s [Vec<u8>]) -> Vec<&'s [u8]> {
        let mut regions = Vec::new();
        self.while_stopped(|| {
            let maps = fs::read_to_string(format!("/proc/{}/maps", self.pid()));
            let memory = File::open(format!("/proc/{}/mem", self.pid())).expect("it is our child");
            for line in maps.expect("the app is running").lines() {
                let (range, rights) = line.split_once(' ').expect("a range of addresses");
                let (start, end) = range.split_once('-').expect("two addresses");
                let [start, end] = [start, end].map(|at| u64::from_str_radix(at, 16).expect("hex"));
                if rights.starts_with("rw") {
                    let mut region = vec![0; usize::try_from(end - start).expect("a size")];
                    memory.read_exact_at(&mut region, start).expect(line);
                    regions.push(region);
                }
            }
        });
        let is_found = |secret: &&[u8]| regions.iter().any(|region| contains_bytes(region, secret));
        secrets.iter().map(Vec::as_slice).filter(is_found).collect()
    }

    fn status_field(&self, key: &str) -> String {
        let status = fs::read_to_string(format!("/proc/{}/status", self.pid()));
        field(&status.expect("the app is running"), key).expect("a known field").to_owned()
    }
}

/// The X11 window.
impl App<'_> {
    /// The id of the window, if the window manager lists one (mapped or minimised).
    pub(crate) fn window(&self) -> Option<String> {
        let pid = self.pid().to_string();
        self.desktop.run("wmctrl", &["-lp"])?.lines().find_map(|line| {
            let columns: Vec<&str> = line.split_whitespace().collect();
            (columns.get(2) == Some(&&*pid)).then(|| columns[0].to_owned())
        })
    }

    /// True if the window is on the screen.
    pub(crate) fn is_mapped(&self) -> bool {
        self.window_info().is_some_and(|info| field(&info, "Map State") == Some("IsViewable"))
    }

    pub(crate) fn is_minimized(&self) -> bool {
        self.window_property("_NET_WM_STATE").contains("_NET_WM_STATE_HIDDEN")
    }

    /// True if the window has the keyboard focus.
    pub(crate) fn is_active(&self) -> bool {
        let pid = self.desktop.run("xdotool", &["getwindowfocus", "getwindowpid"]);
        pid.is_some_and(|pid| pid.trim() == self.pid().to_string())
    }

    /// A property of the window as `xprop` prints it; empty without a window.
    pub(crate) fn window_property(&self, name: &str) -> String {
        let line = self.window().and_then(|id| self.desktop.run("xprop", &["-id", &id, name]));
        let value = line.as_deref().and_then(|line| line.split_once(" = "));
        value.map(|(_, value)| value.trim().to_owned()).unwrap_or_default()
    }

    /// The window's content area on the screen.
    #[track_caller]
    pub(crate) fn geometry(&self) -> Rect {
        let info = wait_for("the window", || self.window_info());
        let number = |key| field(&info, key).and_then(|text| text.parse().ok()).expect("a number");
        Rect {
            x: number("Absolute upper-left X"),
            y: number("Absolute upper-left Y"),
            width: number("Width"),
            height: number("Height"),
        }
    }

    /// Waits for the window, raises it and gives it the keyboard focus.
    #[track_caller]
    pub(crate) fn focus(&self) {
        wait_until("the window to be focused", || {
            assert!(self.is_running(), "the app has exited");
            self.window().is_some_and(|id| self.desktop.run("wmctrl", &["-ia", &id]).is_some())
                && self.is_active()
        });
    }

    /// Asks the window manager to close the window, like the button in the title bar.
    #[track_caller]
    pub(crate) fn close_window(&self) {
        self.wmctrl("-c", &[]);
    }

    /// Runs `wmctrl ACTION WINDOW ARGS…`.
    #[track_caller]
    pub(crate) fn wmctrl(&self, action: &str, args: &[&str]) {
        let id = wait_for("the window", || self.window());
        self.desktop.run("wmctrl", &[&["-i", action, &id], args].concat()).expect("wmctrl works");
    }

    fn window_info(&self) -> Option<String> {
        self.desktop.run("xwininfo", &["-id", &self.window()?])
    }
}

/// Keyboard and mouse. Keys go to the window that has the focus.
impl App<'_> {
    /// Presses keys in xdotool's notation, separated by spaces: `"ctrl+a BackSpace"`.
    #[track_caller]
    pub(crate) fn key(&self, keys: &str) {
        self.xdotool(&[vec!["key"], keys.split(' ').collect()].concat());
    }

    /// Types text; `\n` is Enter. Paste text that a US keyboard cannot type: xdotool remaps a
    /// key for each such character, and a busy app sees the mapping too late.
    #[track_caller]
    pub(crate) fn type_text(&self, text: &str) {
        self.xdotool(&["type", "--", &text.replace('\n', "\r")]);
    }

    /// Waits for a widget (see [`Self::find`]) and clicks its centre.
    #[track_caller]
    pub(crate) fn click(&self, name: &str) {
        self.click_with(Button::Left, name);
    }

    #[track_caller]
    pub(crate) fn click_with(&self, button: Button, name: &str) {
        self.click_at(button, self.bounds(name).center());
    }

    /// Clicks at a position relative to the window.
    #[track_caller]
    pub(crate) fn click_at(&self, button: Button, position: (i32, i32)) {
        self.move_pointer(position);
        self.xdotool(&["click", &(button as u8).to_string()]);
    }

    /// Moves the pointer to a position relative to the window.
    #[track_caller]
    pub(crate) fn move_pointer(&self, (x, y): (i32, i32)) {
        let window = self.geometry();
        self.xdotool(&["mousemove", &(window.x + x).to_string(), &(window.y + y).to_string()]);
    }

    /// Runs xdotool, for drags and other input not covered above.
    #[track_caller]
    pub(crate) fn xdotool(&self, args: &[&str]) {
        assert!(self.desktop.run("xdotool", args).is_some(), "xdotool {args:?} failed");
    }
}

/// The widgets, as a screen reader sees them.
impl App<'_> {
    /// All widgets, including those that are scrolled out of view or behind a dialog.
    pub(crate) fn widgets(&self) -> Vec<Widget> {
        self.desktop.reader.widgets(self.pid()).unwrap_or_default()
    }

    /// The non-empty names of all widgets.
    pub(crate) fn labels(&self) -> Vec<String> {
        let names = self.widgets().into_iter().map(|widget| widget.name);
        names.filter(|name| !name.is_empty()).collect()
    }

    /// Opens "Add contact", which is the first choice of "New".
    pub(crate) fn open_add_contact(&self) {
        self.key("ctrl+n");
        self.wait_for_focus("Search contacts, or paste an invite");
        self.key("Return");
    }

    /// The best match for `name`: equal before prefix before substring, then controls before
    /// plain text, then the first in tree order.
    pub(crate) fn find(&self, name: &str) -> Option<Widget> {
        let matches = self.widgets().into_iter().filter(|widget| widget.name.contains(name));
        matches.min_by_key(|widget| {
            (widget.name != name, !widget.name.starts_with(name), !widget.is_focusable())
        })
    }

    /// True if a widget's name contains `text`. Also false before the first frame, so wait for
    /// another widget before asserting that one is absent.
    pub(crate) fn shows(&self, text: &str) -> bool {
        self.find(text).is_some()
    }

    /// Waits for a widget whose name contains `text`.
    #[track_caller]
    pub(crate) fn wait_for(&self, text: &str) -> Widget {
        wait_for(&format!("{text:?} to be shown"), || self.find(text))
    }

    /// Waits until the window has widgets and none of their names contains `text`.
    #[track_caller]
    pub(crate) fn wait_for_absence(&self, text: &str) {
        wait_until(&format!("{text:?} to disappear"), || {
            let labels = self.labels();
            !labels.is_empty() && !labels.iter().any(|label| label.contains(text))
        });
    }

    /// The widget with the keyboard focus.
    pub(crate) fn focused(&self) -> Option<Widget> {
        self.widgets().into_iter().find(Widget::is_focused)
    }

    /// Waits until a widget whose name contains `name` has the keyboard focus.
    #[track_caller]
    pub(crate) fn wait_for_focus(&self, name: &str) {
        let has_focus = || self.focused().is_some_and(|widget| widget.name.contains(name));
        wait_until(&format!("{name:?} to have the focus"), has_focus);
    }

    /// Waits for the text field whose name contains `name` and returns its content.
    #[track_caller]
    pub(crate) fn value(&self, name: &str) -> String {
        wait_for(&format!("the text field {name:?}"), || {
            let mut fields = self.widgets().into_iter().filter(Widget::is_editable);
            self.desktop.reader.text(&fields.find(|field| field.name.contains(name))?)
        })
    }

    /// Waits until a text field contains exactly `expected`.
    #[track_caller]
    pub(crate) fn wait_for_value(&self, name: &str, expected: &str) {
        wait_eq(|| self.value(name), expected);
    }

    /// Waits until a widget is in view and has stopped moving. Returns its bounds relative to
    /// the window.
    #[track_caller]
    pub(crate) fn bounds(&self, name: &str) -> Rect {
        let reader = &self.desktop.reader;
        let mut previous = None;
        wait_for(&format!("{name:?} to be in view"), || {
            let widget = self.find(name)?;
            let bounds = reader.bounds(&widget)?;
            if !(0..self.geometry().height).contains(&bounds.center().1) {
                reader.scroll_into_view(&widget);
                return None;
            }
            (previous.replace(bounds) == Some(bounds)).then_some(bounds)
        })
    }
}

impl Drop for App<'_> {
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!("widgets: {:#?}\nstderr: {}", self.labels(), self.stderr());
        }
    }
}

/// The value of a `key: value` line.
fn field<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    text.lines().find_map(|line| Some(line.trim().strip_prefix(key)?.strip_prefix(':')?.trim()))
}
