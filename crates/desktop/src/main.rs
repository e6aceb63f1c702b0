//! The program `tortalk-desktop`.
#![forbid(unsafe_code)]

#[cfg(fuzzing)]
compile_error!("a program for people is never built with cfg(fuzzing)");

use std::process::ExitCode;

fn main() -> ExitCode {
    tortalk_desktop::run()
}
