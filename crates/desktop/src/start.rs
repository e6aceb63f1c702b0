//! Startup: parses the command line and opens the window.

use std::env;
use std::ffi::OsString;
use std::io::{self, Write as _};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use tortalk_client::profiles;

use crate::app::{App, Options, instance};
use crate::backend::{EventSender, profiles_dir};
use crate::i18n::Translator;
use crate::options::{DEFAULT_PROFILE, Resume};
use crate::relaunch::Handover;
use crate::shell::{Shell, ShellError};
use crate::system::notify;
use crate::system::single_instance;

/// The QUIC and STUN crates are silenced because they log the addresses of peers. No option or
/// environment variable overrides this.
const LOG_FILTER: &str = "warn,quinn=off,quinn_proto=off,quinn_udp=off,stun_types=off";

/// An end-to-end encrypted messenger that works without the internet.
#[derive(Debug, Parser)]
#[command(
    name = "tortalk-desktop",
    version = env!("TORTALK_VERSION"),
    after_help = "For the command-line client, run: tortalk"
)]
struct Args {
    /// Profile name or folder. A value with a slash, such as ./test, is a folder
    #[arg(long, value_name = "NAME", env = "TORTALK_PROFILE", hide_env_values = true)]
    profile: Option<OsString>,
    /// Start in the background
    #[arg(long)]
    hidden: bool,
    /// Continue from the process that has locked or erased the profile
    #[arg(long, hide = true, requires = "profile", value_parser = Handover::parse)]
    relaunched: Option<Handover>,
    /// Invite, or link to a group, to open
    #[arg(value_name = "mesh:…")]
    invite: Option<String>,
}

/// Runs the desktop app.
pub fn run() -> ExitCode {
    tortalk_client::process::write_no_core_dumps();
    let args = Args::parse();
    tracing_subscriber::fmt()
        .with_env_filter(tracing_subscriber::EnvFilter::new(LOG_FILTER))
        .with_writer(io::stderr)
        .init();
    #[cfg(target_os = "linux")]
    crate::system::charset::restart_if_not_utf8();
    let profile = match args.profile.as_deref().map(profiles::folder).transpose() {
        Ok(profile) => profile,
        Err(error) => return fail_visibly(64, &format!("--profile: {error}")),
    };
    if cfg!(target_os = "linux") && !has_display() {
        let line = "no display found: use `tortalk chat` or `tortalk demo` in a terminal";
        return fail(1, line);
    }
    let (invite, hidden) = (args.invite, args.hidden);
    let implied_profile = profiles::all().ok().and_then(|all| {
        let all: Vec<PathBuf> = all.into_iter().map(|profile| profile.dir).collect();
        implied_profile(&all, profiles::folder(DEFAULT_PROFILE).ok()?, hidden)
    });
    let resume = args.relaunched.map(|Handover { is_erased, is_key_linked, .. }| {
        if is_erased { Resume::Erased { is_key_linked } } else { Resume::Locked }
    });
    if let (Some(_), Some(dir)) = (resume, &profile) {
        single_instance::wait_for_predecessor(dir);
    }
    let options =
        Options { profile, implied_profile, invite, hidden, resume, ..Options::default() };
    let (tell, heard) = EventSender::new();
    // While the user has yet to choose, a single instance serves all profiles.
    let folder = options.profile.as_ref().or(options.implied_profile.as_ref());
    let folder = folder.cloned().or_else(|| profiles_dir(None));
    let token = env::var("XDG_ACTIVATION_TOKEN").ok();
    let first = folder
        .map(|folder| {
            instance::claim(&folder, options.invite.clone(), hidden, token.as_deref(), tell.clone())
        })
        .transpose();
    let _guard = match first {
        Ok(Some(single_instance::InstanceRole::Forwarded)) => return ExitCode::SUCCESS,
        Ok(first) => first,
        Err(error) => return fail_visibly(1, &error.to_string()),
    };
    crate::system::private_folder::erase_abandoned();
    #[cfg(windows)]
    if let Err(error) = crate::system::url_scheme::register() {
        tracing::warn!(%error, "could not register for mesh: links");
    }
    let outcome = Shell::connect().and_then(|mut shell| {
        let mut app = App::without_window(options, (tell, heard));
        app.own_process(args.relaunched);
        let outcome = shell.run(&mut app);
        if let Some(relaunch) = app.finish() {
            // After an erasure nothing may delay the end. The next process erases what is left.
            if !relaunch.handover.is_erased {
                crate::system::private_folder::finish_erasing();
            }
            relaunch.run();
        }
        outcome
    });
    crate::system::private_folder::finish_erasing();
    outcome.map_or_else(|error| report(&error), |()| ExitCode::SUCCESS)
}

/// Returns the profile that a start without `--profile` opens, or `None` if the user has to choose.
/// A hidden start, as at login, has no window in which to ask.
fn implied_profile(all: &[PathBuf], default: PathBuf, hidden: bool) -> Option<PathBuf> {
    match all {
        [] => Some(default),
        [only] => Some(only.clone()),
        _ => (hidden && all.contains(&default)).then_some(default),
    }
}

/// Explains the error on standard error and, since a start from a menu has no terminal, in a
/// notification.
fn report(error: &ShellError) -> ExitCode {
    let id = match error {
        ShellError::Display(_) => "system-no-display",
        ShellError::NoOpenGl => "system-no-opengl",
        ShellError::WindowLost => "system-window-lost",
    };
    notify::show_error(&Translator::for_system_language().tr(id));
    let mut line = Translator::for_language("en").tr(id).into_owned();
    if let ShellError::Display(cause) = error {
        // winit puts its own source location before the cause.
        let cause = cause.to_string();
        let cause = cause
            .strip_prefix("os error at ")
            .and_then(|rest| rest.split_once(": "))
            .map_or(&*cause, |(_, cause)| cause);
        line = format!("{line} ({cause})");
    }
    fail(1, &format!("{line}\n`tortalk chat` works in a terminal."))
}

fn has_display() -> bool {
    let set =
        |name: &str| env::var_os(name).is_some_and(|value: std::ffi::OsString| !value.is_empty());
    ["DISPLAY", "WAYLAND_DISPLAY", "WAYLAND_SOCKET"].into_iter().any(set)
}

fn fail(code: u8, line: &str) -> ExitCode {
    // A failure to write to stderr cannot be reported.
    let _nobody_reads = writeln!(io::stderr(), "tortalk-desktop: {line}");
    ExitCode::from(code)
}

/// Like [`fail`]. Outside Linux, a start from a menu would hide the reason, so it is also shown.
fn fail_visibly(code: u8, line: &str) -> ExitCode {
    if cfg!(not(target_os = "linux")) {
        notify::show_error(line);
    }
    fail(code, line)
}

#[cfg(test)]
mod tests {
    use tracing::{Level, enabled};

    use super::*;

    #[test]
    fn crates_that_log_peer_addresses_are_silent() {
        let subscriber = tracing_subscriber::fmt().with_env_filter(LOG_FILTER).finish();
        tracing::subscriber::with_default(subscriber, || {
            assert!(enabled!(target: "tortalk_node::driver", Level::WARN));
            assert!(!enabled!(target: "quinn::endpoint", Level::ERROR));
            assert!(!enabled!(target: "quinn_proto::connection", Level::ERROR));
            assert!(!enabled!(target: "quinn_udp", Level::ERROR));
            assert!(!enabled!(target: "stun_types::message", Level::ERROR));
        });
    }

    #[test]
    fn the_user_chooses_only_among_several_profiles_and_with_a_window() {
        for (all, hidden, expected) in [
            (&[][..], false, Some("default")),
            (&["work"], false, Some("work")),
            (&["default", "work"], false, None),
            (&["default", "work"], true, Some("default")),
            (&["home", "work"], true, None),
        ] {
            let all: Vec<PathBuf> = all.iter().map(PathBuf::from).collect();
            let implied = implied_profile(&all, "default".into(), hidden);
            assert_eq!(implied, expected.map(PathBuf::from), "{all:?}");
        }
    }
}
