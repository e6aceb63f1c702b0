//! The `tortalk-desktop` binary.
#![forbid(unsafe_code)]

#[cfg(fuzzing)]
compile_error!("the desktop app must not be built with cfg(fuzzing)");

use std::process::ExitCode;

fn main() -> ExitCode {
    tortalk_desktop::run()
}
