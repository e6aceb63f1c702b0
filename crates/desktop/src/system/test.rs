//! Test support: a private session bus and a private display.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

/// Environment variable set in the child process that has the test's environment.
const INSIDE: &str = "TORTALK_TEST_INSIDE";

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
    let mut server = Server(server.spawn().expect("Xvfb is installed"));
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
    let output =
        program.args(["--exact", name, "--ignored", "--nocapture"]).env(INSIDE, "1").output();
    let output = output.unwrap_or_else(|error| panic!("{:?}: {error}", program.get_program()));
    let said = String::from_utf8_lossy(&output.stdout);
    let complaints = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && said.contains("1 passed"), "{said}\n{complaints}");
}
