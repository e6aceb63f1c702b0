//! Two real windows on screens of their own, driven by keyboard and mouse alone.
#![forbid(unsafe_code)]

use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use tortalk_node::control::client::Client;
use tortalk_node::control::protocol::{Request, Response};

const PATIENCE: Duration = Duration::from_secs(60);

/// A window on a screen that nobody sees.
struct Window {
    screen: Child,
    display: String,
    program: Child,
    dir: PathBuf,
}

impl Window {
    fn open(home: &Path, name: &str) -> Self {
        let dir = home.join(name);
        fs::create_dir_all(&dir).expect("a folder");
        let settings = "[network]\ninterfaces = [\"lo\"]\nmdns = false\n";
        fs::write(dir.join("settings.toml"), settings).expect("a file");
        let mut xvfb = Command::new("Xvfb");
        xvfb.args(["-displayfd", "1", "-screen", "0", "1280x860x24", "-nolisten", "tcp"]);
        let mut screen =
            xvfb.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("Xvfb is installed");
        let mut said = screen.stdout.take().expect("it is piped");
        let (mut number, mut byte) = (String::new(), [0]);
        while said.read(&mut byte).is_ok_and(|read| read == 1) && byte != *b"\n" {
            number.push(char::from(byte[0]));
        }
        let display = format!(":{number}");
        let mut program = Command::new(env!("CARGO_BIN_EXE_tortalk-desktop"));
        program
            .arg("--profile")
            .arg(&dir)
            .env("DISPLAY", &display)
            .env_remove("WAYLAND_DISPLAY")
            .env("LIBGL_ALWAYS_SOFTWARE", "1")
            .env("LANG", "C.UTF-8")
            .env("HOME", home)
            .env("XDG_DATA_HOME", home.join("data"));
        let program = program.spawn().expect("the program starts");
        let window = Self { screen, display, program, dir };
        window.until("the window", |window| window.does(&["search", "--name", "torTalk"]));
        window.does(&["search", "--name", "torTalk", "windowfocus", "--sync"]);
        window
    }

    fn does(&self, arguments: &[&str]) -> bool {
        let mut xdotool = Command::new("xdotool");
        xdotool.args(arguments).env("DISPLAY", &self.display).stdout(Stdio::null());
        xdotool.stderr(Stdio::null()).status().expect("xdotool is installed").success()
    }

    fn write(&self, text: &str) {
        assert!(self.does(&["type", "--delay", "40", text]));
        assert!(self.does(&["key", "Return"]));
    }

    fn click(&self, x: u32, y: u32) {
        assert!(self.does(&["mousemove", &x.to_string(), &y.to_string(), "click", "1"]));
    }

    #[track_caller]
    fn until(&self, what: &str, holds: impl Fn(&Self) -> bool) {
        let began = Instant::now();
        while !holds(self) {
            assert!(began.elapsed() < PATIENCE, "{what} does not come about");
            thread::sleep(Duration::from_millis(200));
        }
    }

    /// What the window's own node answers.
    fn ask(&self, request: Request) -> Option<Response> {
        let runtime = tokio::runtime::Runtime::new().expect("threads");
        runtime
            .block_on(async { Client::connect(&self.dir).await.ok()?.request(request).await.ok() })
    }

    fn has(&self, text: &str, state: Option<&str>) -> bool {
        let request = Request::History {
            with: None,
            before: None,
            below: None,
            after: None,
            limit: None,
            search: None,
        };
        let Some(Response::History { messages }) = self.ask(request) else { return false };
        messages.iter().any(|message| {
            message.text.as_deref() == Some(text) && message.state.as_deref() == state
        })
    }
}

impl Drop for Window {
    fn drop(&mut self) {
        for child in [&mut self.program, &mut self.screen] {
            // One that has ended already is what is wanted.
            let _ended = child.kill();
            let _ended = child.wait();
        }
    }
}

#[test]
#[ignore = "slow: real windows, with Xvfb and xdotool"]
fn two_windows_find_each_other_and_talk() {
    let home = tempfile::tempdir().expect("a folder");
    let alice = Window::open(home.path(), "alice");
    let bob = Window::open(home.path(), "bob");
    let limits = fs::read_to_string(format!("/proc/{}/limits", bob.program.id()));
    let limits = limits.expect("it runs");
    let limit = limits.lines().find(|line| line.starts_with("Max core file size"));
    let limit = limit.and_then(|line| line.split_whitespace().nth(4));
    assert!(matches!(limit, Some("0" | "1")), "a crash would write down its keys: {limit:?}");
    for (window, name) in [(&alice, "Alice"), (&bob, "Bob")] {
        // What is typed before there is a field is lost.
        window.until("a profile", |window| {
            window.does(&["search", "--name", "torTalk", "windowfocus"]);
            window.does(&["key", "ctrl+a"]);
            window.write(name);
            thread::sleep(Duration::from_secs(1));
            window.ask(Request::Status).is_some()
        });
    }
    let near = |window: &Window| {
        let answer = window.ask(Request::Nearby);
        matches!(answer, Some(Response::Nearby { people }) if people.len() == 1)
    };
    alice.until("Bob nearby", near);
    thread::sleep(Duration::from_secs(1));
    // The first row of "Nearby", then "Say hello" below the field.
    alice.click(160, 120);
    thread::sleep(Duration::from_secs(1));
    alice.click(800, 386);
    let asked = |window: &Window| {
        let answer = window.ask(Request::Requests);
        matches!(answer, Some(Response::Requests { requests }) if requests.len() == 1)
    };
    bob.until("the hello", asked);
    thread::sleep(Duration::from_secs(1));
    // Who asks stands first; "Accept" is the main button.
    bob.click(160, 96);
    thread::sleep(Duration::from_secs(1));
    bob.click(656, 369);
    alice.until("the answer", |window| {
        matches!(window.ask(Request::Contacts), Some(Response::Contacts { contacts })
            if contacts.iter().any(|contact| contact.has_card))
    });
    thread::sleep(Duration::from_secs(1));
    alice.click(800, 820);
    alice.write("Is the bridge open?");
    bob.until("the message", |window| window.has("Is the bridge open?", None));
    alice.until("the receipt", |window| window.has("Is the bridge open?", Some("delivered")));
}
