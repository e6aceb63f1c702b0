//! Test support: a private session bus, a private display, and handling of tools that may not be
//! installed.

use std::io::{self, BufRead as _, BufReader, ErrorKind, Write as _};
use std::process::{Child, Command, Stdio};

/// Environment variable set in the child process that has the test's environment.
const INSIDE: &str = "TORTALK_TEST_INSIDE";

/// Unwraps the result of starting `program`. Returns `None` if it is not installed, so the test
/// must be skipped. With `CI=true` every test must run, so that is a failure instead.
#[track_caller]
pub(crate) fn unwrap_or_skip<T>(program: &str, outcome: io::Result<T>) -> Option<T> {
    match outcome {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            let is_ci = std::env::var("CI").as_deref() == Ok("true");
            assert!(!is_ci, "{program} is missing: install it");
            let test = std::thread::current().name().unwrap_or("a test").to_owned();
            // The test harness would capture the output of the print macros.
            writeln!(io::stderr(), "skipped {test}: {program} is missing").expect("stderr is open");
            None
        }
        outcome => Some(outcome.unwrap_or_else(|error| panic!("{program}: {error}"))),
    }
}

/// True if this process has a private session bus. Otherwise reruns the test `name` in a process
/// that has one, and the caller should return.
///
/// `name` is `concat!(module_path!(), "::the_test")`.
pub(crate) fn has_bus(name: &str) -> bool {
    if std::env::var_os(INSIDE).is_some() {
        return true;
    }
    let mut again = Command::new("dbus-run-session");
    run_again(again.arg("--").arg(this_program()), name);
    false
}

/// Like [`has_bus`], for an X11 display.
pub(crate) fn has_display(name: &str) -> bool {
    if std::env::var_os(INSIDE).is_some() {
        return true;
    }
    let mut server = Command::new("Xvfb");
    server.args(["-displayfd", "1", "-nolisten", "tcp"]);
    server.stdout(Stdio::piped()).stderr(Stdio::null());
    let Some(mut server) = unwrap_or_skip("Xvfb", server.spawn()).map(Server) else { return false };
    let told = server.0.stdout.take().expect("piped");
    let mut number = String::new();
    BufReader::new(told).read_line(&mut number).expect("it tells its number");
    let mut again = Command::new(this_program());
    again.env("DISPLAY", format!(":{}", number.trim())).env_remove("WAYLAND_DISPLAY");
    run_again(&mut again, name);
    false
}

struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        let _ended = self.0.kill().and_then(|()| self.0.wait());
    }
}

fn this_program() -> std::path::PathBuf {
    std::env::current_exe().expect("tests are a program")
}

fn run_again(program: &mut Command, name: &str) {
    let name = name.split_once("::").expect("with its crate").1;
    let output = program.args(["--exact", name, "--nocapture"]).env(INSIDE, "1").output();
    let called = program.get_program().to_string_lossy().into_owned();
    let Some(output) = unwrap_or_skip(&called, output) else { return };
    let said = String::from_utf8_lossy(&output.stdout);
    let complaints = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && said.contains("1 passed"), "{said}\n{complaints}");
}

#[test]
fn a_missing_tool_fails_tests_only_in_ci() {
    for (program, test) in [
        ("Xvfb", "system::qr::clipboard::tests::pictures_and_files_can_be_copied"),
        ("dbus-run-session", "system::files::tests::a_closed_dialog_is_not_a_missing_one"),
        ("pdftoppm", "system::qr::tests::a_printed_page_can_be_read"),
        (
            "desktop-file-validate",
            "system::autostart::desktop_entry::tests::it_is_on_after_it_was_turned_on",
        ),
    ] {
        let run = |ci: &str| {
            let mut again = Command::new(this_program());
            again.args(["--exact", test]).env("PATH", "/nowhere").env("CI", ci).env_remove(INSIDE);
            // Symbolising a backtrace would take longer than the rest of this test.
            again.env("RUST_BACKTRACE", "0");
            let output = again.output().expect("this program runs");
            let said = [output.stdout, output.stderr].concat();
            (output.status.success(), String::from_utf8_lossy(&said).into_owned())
        };
        let line = format!("{program} is missing");
        let (passed, said) = run("true");
        assert!(!passed && said.contains(&line), "{test}: {said}");
        let (passed, said) = run("");
        assert!(passed && said.contains(&format!("skipped {test}: {line}")), "{test}: {said}");
    }
}
