//! A headless test window, and a peer to talk to.

use std::fs;
use std::path::Path;
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use eframe::egui::{Event, Key, Modifiers, Vec2, ViewportCommand};
use egui_kittest::kittest::NodeT as _;
use egui_kittest::{Harness, Node as Seen};
use tortalk_client::profiles;
use tortalk_client::session::{Reach, Session};
use tortalk_desktop::app::{App, Options};
use tortalk_desktop::backend::EventSender;
use tortalk_desktop::state::{Action, BackendEvent, Page, Unsent};
use tortalk_node::control::protocol::{Request, Response, TimelineItem};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{Argon2Cost, Passphrase, Profile};

/// Timeout for waits; long enough for a busy host.
const TIMEOUT: Duration = Duration::from_secs(30);
/// Polling interval.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Settings that restrict a node to loopback and to explicitly named peers.
const ISOLATED_SETTINGS: &str = "[network]\ninterfaces = [\"lo\"]\nbeacons = false\nmdns = false\n";

/// Writes the settings of a profile, which need not exist yet, so that it dials `peer`.
pub(crate) fn settings(dir: &Path, peer: Option<u16>) {
    fs::create_dir_all(dir).expect("a folder");
    let peers = peer.map(|port| format!("peers = [\"127.0.0.1:{port}\"]\n")).unwrap_or_default();
    fs::write(dir.join("settings.toml"), format!("{ISOLATED_SETTINGS}{peers}")).expect("a file");
}

/// Sets a passphrase with the lowest Argon2 cost. With the default, parallel tests that unlock
/// several times in one wait come close to the timeout.
pub(crate) fn protect(profile: Profile, passphrase: Option<&Passphrase>) {
    let done = profile.replace_passphrase(passphrase, Argon2Cost::MIN, &mut OsEntropy, &mut |_| {});
    done.expect("a disk");
}

/// A test window. Its node stops with it.
pub(crate) struct Window(Harness<'static, Option<App>>, EventSender);

impl Window {
    /// Opens a window on a profile, which need not exist.
    pub(crate) fn open(home: &Path, profile: &str) -> Self {
        let options = Options {
            profile: Some(home.join(profile)),
            folder: Some(home.to_owned()),
            worker: tortalk_media::Worker::with_program(env!("CARGO_BIN_EXE_tortalk-desktop")),
            ..Options::default()
        };
        // The tests expect English, whatever the host's locale.
        fs::write(home.join("window.toml"), "language = \"en\"\n").expect("a file");
        let told = EventSender::new();
        let tell = told.0.clone();
        let mut start = Some((options, told));
        let frame = move |ui: &mut eframe::egui::Ui, app: &mut Option<App>| {
            let ctx = ui.ctx().clone();
            // The app needs the window's context, which comes with the first frame.
            let app = app.get_or_insert_with(|| {
                let (options, told) = start.take().expect("there is one app");
                App::new(&ctx, options, told)
            });
            app.process_events(&ctx);
            app.paint(ui);
        };
        let builder = Harness::builder().with_size(Vec2::new(1280.0, 860.0));
        Self(builder.build_ui_state(frame, None), tell)
    }

    /// Goes through the first start, and leaves the profile unprotected.
    #[track_caller]
    pub(crate) fn start_as(&mut self, name: &str) {
        self.write("Your name", name);
        self.click("Start");
        self.click("No protection");
    }

    /// Runs frames until a condition is true.
    #[track_caller]
    pub(crate) fn until(&mut self, what: &str, holds: impl Fn(&Self) -> bool) {
        self.until_within(TIMEOUT, what, holds);
    }

    /// Like [`Self::until`], with another timeout.
    #[track_caller]
    pub(crate) fn until_within(
        &mut self,
        timeout: Duration,
        what: &str,
        holds: impl Fn(&Self) -> bool,
    ) {
        let began = Instant::now();
        loop {
            self.0.step();
            if holds(self) {
                return;
            }
            assert!(began.elapsed() < timeout, "no {what}; there is: {:#?}", self.labels());
            thread::sleep(POLL_INTERVAL);
        }
    }

    /// True if the last frame has asked the window system to close the window.
    pub(crate) fn is_closing(&self) -> bool {
        let mut viewports = self.0.output().viewport_output.values();
        viewports.any(|viewport| viewport.commands.contains(&ViewportCommand::Close))
    }

    /// Returns all accessible names.
    fn labels(&self) -> Vec<String> {
        let all = self.0.root().children_recursive();
        all.map(|node| accessible_name(&node)).filter(|label| !label.is_empty()).collect()
    }

    /// True if a text is visible, alone or within a longer one.
    pub(crate) fn shows(&self, text: &str) -> bool {
        self.named(text).is_some()
    }

    /// Waits for a text.
    #[track_caller]
    pub(crate) fn wait_for(&mut self, text: &str) {
        self.until(text, |window| window.shows(text));
    }

    /// Waits for a widget with this name and clicks it.
    #[track_caller]
    pub(crate) fn click(&mut self, name: &str) {
        self.until(name, |window| window.named(name).is_some() && !window.awaits_warnings());
        // Let a widget that has just appeared settle in position.
        self.0.run_steps(4);
        self.named(name).expect("it was there just now").click();
        self.0.step();
    }

    /// A stranger's page adds nobody until the warnings about them have loaded.
    fn awaits_warnings(&self) -> bool {
        let state = self.app().state();
        matches!(&state.page, Page::Hello(who) | Page::Request(who) if state.view_of(who).is_none())
    }

    /// Clicks the last widget whose name contains a text.
    #[track_caller]
    pub(crate) fn click_last(&mut self, text: &str) {
        self.0.run_steps(4);
        let name = self.labels().into_iter().rfind(|name| name.contains(text));
        self.click(&name.expect("it is shown"));
    }

    /// Waits until no widget's name contains a text.
    #[track_caller]
    pub(crate) fn wait_for_absence(&mut self, text: &str) {
        self.until(&format!("end of {text}"), |window| !window.shows(text));
    }

    /// Opens the context menu of a widget and chooses a row.
    #[track_caller]
    pub(crate) fn choose(&mut self, widget: &str, row: &str) {
        self.open_menu(widget);
        self.click(row);
    }

    /// Waits for a widget and right-clicks it.
    #[track_caller]
    pub(crate) fn open_menu(&mut self, widget: &str) {
        self.wait_for(widget);
        self.0.run_steps(4);
        self.named(widget).expect("it was there just now").click_secondary();
        self.0.run_steps(4);
    }

    /// Waits for a widget and moves the pointer over it.
    #[track_caller]
    pub(crate) fn hover(&mut self, widget: &str) {
        self.wait_for(widget);
        self.0.run_steps(4);
        self.named(widget).expect("it was there just now").hover();
        self.0.run_steps(2);
    }

    /// Drags between two points, which are given as shares of a widget's size.
    #[track_caller]
    pub(crate) fn drag(&mut self, widget: &str, from: [f32; 2], to: [f32; 2]) {
        self.wait_for(widget);
        self.0.run_steps(4);
        let rect = self.named(widget).expect("it was there just now").rect();
        let [from, to] = [from, to].map(|share| rect.lerp_inside(share));
        self.0.hover_at(from);
        self.0.drag_at(from);
        self.0.run_steps(2);
        self.0.hover_at(to);
        self.0.run_steps(2);
        self.0.drop_at(to);
        self.0.run_steps(4);
    }

    /// Returns the height of a widget.
    #[track_caller]
    pub(crate) fn height_of(&mut self, widget: &str) -> f32 {
        self.wait_for(widget);
        self.named(widget).expect("it was there just now").rect().height()
    }

    /// True if the widget with this name is disabled.
    #[track_caller]
    pub(crate) fn is_disabled(&self, name: &str) -> bool {
        self.named(name).expect("it is shown").accesskit_node().is_disabled()
    }

    /// Types into the focused field.
    pub(crate) fn type_text(&mut self, text: &str) {
        self.0.run_steps(4);
        self.0.event(Event::Text(text.to_owned()));
        self.0.run_steps(4);
    }

    /// Waits for a field of this name, and types into it.
    #[track_caller]
    pub(crate) fn write(&mut self, field: &str, text: &str) {
        self.until(field, |window| window.named(field).is_some());
        self.named(field).expect("it was there just now").focus();
        self.0.step();
        self.named(field).expect("it stays").type_text(text);
        // Text waits in the input queue until the focus has settled.
        self.0.run_steps(4);
    }

    /// Pastes into the focused field.
    pub(crate) fn paste(&mut self, text: &str) {
        self.0.run_steps(4);
        self.0.event(Event::Paste(text.to_owned()));
        self.0.run_steps(4);
    }

    /// Sends an input event.
    pub(crate) fn send_input(&mut self, event: Event) {
        self.0.run_steps(4);
        self.0.event(event);
        self.0.run_steps(4);
    }

    /// Activates a widget as a screen reader does, even if it is scrolled out of view.
    #[track_caller]
    pub(crate) fn activate(&mut self, name: &str) {
        self.wait_for(name);
        self.named(name).expect("it was there just now").click_accesskit();
        self.0.run_steps(4);
    }

    /// Returns the number of textures that hold pictures.
    pub(crate) fn picture_textures(&self) -> usize {
        let textures = self.0.ctx.tex_manager();
        textures.read().allocated().filter(|(_, texture)| texture.name == "picture").count()
    }

    /// True if the focused widget's name contains `name`.
    pub(crate) fn has_focus(&self, name: &str) -> bool {
        let mut all = self.0.root().children_recursive();
        all.any(|node| node.is_focused() && accessible_name(&node).contains(name))
    }

    /// Presses a key.
    pub(crate) fn press(&mut self, modifiers: Modifiers, key: Key) {
        self.0.key_press_modifiers(modifiers, key);
        self.0.run_steps(4);
    }

    /// Returns the app.
    pub(crate) fn app(&self) -> &App {
        self.0.state().as_ref().expect("it came with the first frame")
    }

    /// Retries an unsent message.
    pub(crate) fn retry_unsent(&mut self, unsent: Unsent) {
        let text = unsent.text.clone();
        self.act(Action::RetryUnsent(unsent, text));
    }

    /// Dispatches an action directly, without its button.
    pub(crate) fn act(&mut self, action: Action) {
        let ctx = self.0.ctx.clone();
        self.0.state_mut().as_mut().expect("it is open").dispatch(&ctx, action);
    }

    /// Injects a backend event.
    pub(crate) fn inject_event(&mut self, news: BackendEvent) {
        self.queue_event(news);
        self.0.step();
    }

    /// Like [`Self::inject_event`], for the next frame.
    pub(crate) fn queue_event(&self, news: BackendEvent) {
        self.1.send(news);
    }

    /// True if animations are enabled.
    pub(crate) fn animates(&self) -> bool {
        self.0.ctx.global_style().animation_time > 0.0
    }

    /// Closes the window as the user would.
    pub(crate) fn close(mut self) {
        self.0.state_mut().take().expect("it was open").close();
    }

    /// Finds the widget with exactly this name, or else one whose name contains it.
    fn named(&self, name: &str) -> Option<Seen<'_>> {
        let all = || self.0.root().children_recursive();
        all()
            .find(|node| accessible_name(node) == name)
            .or_else(|| all().find(|node| accessible_name(node).contains(name)))
    }
}

/// Returns a widget's accessible name without bidi isolation marks.
fn accessible_name(node: &Seen<'_>) -> String {
    let node = node.accesskit_node();
    let text = node.label().or_else(|| node.value()).unwrap_or_default();
    text.replace(['\u{2068}', '\u{2069}'], "")
}

/// A peer with a node and no window.
pub(crate) struct TestPeer {
    runtime: tokio::runtime::Runtime,
    session: Option<Session>,
    heard: mpsc::Receiver<String>,
}

impl TestPeer {
    /// Starts the peer's node, which dials `peer`.
    pub(crate) fn start(home: &Path, name: &str, peer: Option<u16>) -> Self {
        let dir = home.join(name);
        settings(&dir, peer);
        let profile = profiles::create(&dir, name, None).expect("a new profile");
        let runtime = tokio::runtime::Runtime::new().expect("threads");
        let (tell, heard) = mpsc::channel();
        let session = runtime.block_on(async {
            let session = Session::start(profile, Reach::Network).await.expect("a node");
            let mut events = session.events().await.expect("events");
            tokio::spawn(async move {
                while let Some(line) = events.next().await {
                    let text = String::from_utf8(line.to_line()).expect("JSON");
                    if tell.send(text).is_err() {
                        break;
                    }
                }
            });
            session
        });
        Self { runtime, session: Some(session), heard }
    }

    /// Sends a request to the peer's node.
    #[track_caller]
    pub(crate) fn request(&self, request: Request) -> Response {
        let session = self.session.as_ref().expect("it runs");
        self.runtime.block_on(session.request(request)).expect("their node does it")
    }

    /// Returns the peer's messages, newest first.
    pub(crate) fn timeline(&self) -> Vec<TimelineItem> {
        let (with, before, below, after, limit, search) = Default::default();
        match self.request(Request::Timeline { with, before, below, after, limit, search }) {
            Response::Timeline { items } => items,
            other => panic!("not a timeline: {other:?}"),
        }
    }

    /// Sends a text to Alice and returns its id.
    pub(crate) fn send(&self, text: &str) -> String {
        match self.request(Request::Send { to: "Alice".into(), text: text.into() }) {
            Response::Queued(queued) => queued.message_id,
            other => panic!("not queued: {other:?}"),
        }
    }

    /// Stops the node from running until the result is dropped, as SIGSTOP does to a process.
    pub(crate) fn suspend(&self) -> impl Sized + use<> {
        let workers = self.runtime.metrics().num_workers();
        let (blocked, wait) = mpsc::channel();
        let block = |_| {
            let ((resume, resumed), blocked) = (mpsc::channel::<()>(), blocked.clone());
            self.runtime.spawn(async move {
                blocked.send(()).expect("the test waits");
                let _dropped = resumed.recv();
            });
            wait.recv_timeout(TIMEOUT).expect("a free worker");
            resume
        };
        (0..workers).map(block).collect::<Vec<_>>()
    }

    /// Returns the port that the peer's node listens on.
    pub(crate) fn port(&self) -> u16 {
        let Response::Status(status) = self.request(Request::Status) else { panic!("no status") };
        status.port
    }

    /// Waits for an event from the peer's node that contains all of these strings.
    #[track_caller]
    pub(crate) fn wait_for_event(&self, parts: &[&str]) -> String {
        let until = Instant::now() + TIMEOUT;
        loop {
            let left = until.saturating_duration_since(Instant::now());
            let line = self.heard.recv_timeout(left);
            let line = line.unwrap_or_else(|_| panic!("nothing with {parts:?} was heard"));
            if parts.iter().all(|part| line.contains(part)) {
                return line;
            }
        }
    }
}

impl Drop for TestPeer {
    fn drop(&mut self) {
        if let Some(session) = self.session.take() {
            // The test has already ended, so an error is irrelevant.
            let _ended = self.runtime.block_on(session.close());
        }
    }
}
