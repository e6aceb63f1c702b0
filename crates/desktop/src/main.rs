//! The `tortalk-desktop` binary.
#![forbid(unsafe_code)]
// Windows would otherwise open a console beside the window.
#![windows_subsystem = "windows"]

#[cfg(fuzzing)]
compile_error!("the desktop app must not be built with cfg(fuzzing)");

use std::process::ExitCode;

fn main() -> ExitCode {
    if let Some(code) = tortalk_media::serve_if_worker() {
        return code;
    }
    tortalk_desktop::run()
}
