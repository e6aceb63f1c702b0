//! Tests against real worker processes, which are this binary. `fixtures/generate.py` makes the
//! input files with other encoders.

// Without the standard harness, Clippy does not recognise these functions as tests.
#![allow(clippy::unwrap_used)]

/// Lists test functions under their module's name.
macro_rules! trials {
    ($($test:ident),* $(,)?) => {
        vec![$(libtest_mimic::Trial::test(
            concat!(module_path!(), "::", stringify!($test)).trim_start_matches("it::"),
            || {
                $test();
                Ok(())
            },
        )),*]
    };
}

mod pictures;
#[cfg_attr(not(target_os = "linux"), expect(dead_code, reason = "used by the Linux tests"))]
mod support;
#[cfg(target_os = "linux")]
mod voice;
#[cfg(target_os = "linux")]
mod worker;

use std::process::ExitCode;

fn main() -> ExitCode {
    if let Some(code) = tortalk_media::serve_if_worker() {
        #[cfg(target_os = "linux")]
        std::env::args().nth(2).inspect(|file| worker::report_abilities(file));
        return code;
    }
    #[cfg(target_os = "linux")]
    let trials = [pictures::trials(), worker::trials(), voice::trials()];
    #[cfg(not(target_os = "linux"))]
    let trials = [pictures::trials()];
    let arguments = libtest_mimic::Arguments::from_args();
    libtest_mimic::run(&arguments, trials.into_iter().flatten().collect()).exit_code()
}
