//! `cargo xtask shots`: captures the documentation's screenshots from the desktop app.

use std::io::Read as _;
use std::path::PathBuf;
use std::process::{Child, Command, ExitCode, Stdio};

use clap::Args;

use crate::repo;

/// Directory in which the documentation expects the screenshots.
const PICTURES: &str = "docs/pictures";

#[derive(Args)]
pub(crate) struct Options {
    /// Write the screenshots to this directory instead
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
}

pub(crate) fn run(options: &Options) -> Result<ExitCode, String> {
    let root = repo::root()?;
    let out = options.out.clone().unwrap_or_else(|| root.join(PICTURES));
    std::fs::create_dir_all(&out).map_err(|error| format!("{}: {error}", out.display()))?;
    let cargo = |arguments: &[&str]| -> Result<(), String> {
        let mut cargo = repo::cargo();
        cargo.current_dir(&root).args(arguments);
        succeeds(&mut cargo)
    };
    cargo(&["build", "--locked", "--workspace", "--example", "shots"])?;
    let screen = Screen::start()?;
    let mut shots = Command::new(root.join("target/debug/examples/shots"));
    shots
        .arg(&out)
        .env("DISPLAY", &screen.name)
        .env_remove("WAYLAND_DISPLAY")
        .env("LIBGL_ALWAYS_SOFTWARE", "1")
        // Show the same times on every host.
        .env("TZ", "UTC0");
    succeeds(&mut shots)?;
    println!("the screenshots are in {}", out.display());
    // Everything in the screenshots must also be accessible to screen readers.
    cargo(&["test", "--locked", "--workspace", "--lib", "window::accessibility"])?;
    Ok(ExitCode::SUCCESS)
}

fn succeeds(command: &mut Command) -> Result<(), String> {
    let name = command.get_program().to_string_lossy().into_owned();
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("{name} exited with {status}")),
        Err(error) => Err(format!("cannot start {name}: {error}")),
    }
}

/// A virtual X display.
struct Screen {
    server: Child,
    name: String,
}

impl Screen {
    fn start() -> Result<Self, String> {
        let mut xvfb = Command::new("Xvfb");
        xvfb.args(["-displayfd", "1", "-screen", "0", "1300x900x24", "-nolisten", "tcp"]);
        xvfb.stdout(Stdio::piped()).stderr(Stdio::null());
        let mut server =
            xvfb.spawn().map_err(|error| format!("cannot start Xvfb ({error}): install it"))?;
        // Xvfb prints its display number once it is ready.
        let mut number = String::new();
        let mut said = server.stdout.take().expect("it is piped");
        let mut byte = [0];
        while said.read(&mut byte).is_ok_and(|read| read == 1) && byte != *b"\n" {
            number.push(char::from(byte[0]));
        }
        let screen = Self { server, name: format!(":{number}") };
        if number.is_empty() { Err("Xvfb reported no display".to_owned()) } else { Ok(screen) }
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        // It may have exited already.
        let _gone = self.server.kill();
        let _gone = self.server.wait();
    }
}
