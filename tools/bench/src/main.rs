//! Benchmarks and demonstrations of torTalk's claims: `cargo xtask show …`.
//!
//! They run the real program in real processes on real files. They are not tests with a time limit:
//! each prints its measurements next to their limits. The exit code is 1 if a guarantee is broken,
//! 2 if the run fails, and 3 if only a performance target is missed.
#![forbid(unsafe_code)]

mod child;
mod crashes;
mod discovery;
mod disk;
mod distance;
mod files;
mod groups;
mod hosts;
mod key_chains;
mod kill;
mod large_profile;
mod latency;
mod namespace;
#[path = "../../xtask/src/parallel.rs"]
mod parallel;
mod random;
mod relay;
mod repo;
mod resume;
mod simulation;
mod syncs;
mod system;
mod table;
mod transfer;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, Parser};

/// The exit code for a missed performance target, which `.ci/full` reports without failing.
const TARGET_MISSED: u8 = 3;

/// A human-readable error message.
type Problem = String;

/// Run a benchmark or demonstration of one of torTalk's claims
#[derive(Parser)]
#[command(bin_name = "cargo xtask show")]
enum Show {
    /// Kill -9 at random moments and check for lost or duplicated messages
    Kill(kill::Options),
    /// Measure the latency from Enter to "delivered", compared with the disk's sync time
    Latency(latency::Options),
    /// Measure the cost of each event for a node with thousands of contacts and a million messages
    Weight(large_profile::Options),
    /// Measure groups: 200 members at a relay, a full room, a chain of members and a shared file
    Groups(groups::Options),
    /// Measure the time from startup to the first authenticated link, by beacon or mDNS only
    Discovery(discovery::Options),
    /// Check under strace that every write is synced before it is acknowledged
    Syncs(syncs::Options),
    /// Measure the CPU time of a disappearing message, compared with a lasting one
    KeyChains(key_chains::Options),
    /// Simulate power loss at every point; each store must open intact with all acknowledged data
    Crashes(crashes::Options),
    /// Run scenarios over one relay: first contact by invite, 20 and 40 days offline, a reinstall
    Distance,
    /// Store and forward between two networks, with sender and recipient never online together
    Carried(hosts::store_and_forward::Options),
    /// Measure Safety mode: startup, messages over Tor and recovery after a process is killed
    Safety(hosts::safety::Options),
    /// Measure how long messages stall after a network change with Safety on
    Roaming(hosts::roaming::Options),
    /// Measure the traffic of an idle node with Safety on, with and without `save_data`
    Idle(hosts::idle::Options),
    /// Check that packets go only to Tor with Safety on, and to no contact without consent
    Leaks(hosts::leaks::Options),
    /// Open direct links through each kind of NAT, and check transfers, privacy and speed
    Nat(hosts::nat::Options),
    /// Measure bytes on the wire per delivered message, and copies while a recipient is offline
    Bytes(hosts::bytes::Options),
    /// Measure files and texts on a slow, lossy link, and the traffic of idle nodes
    Thin(hosts::thin::Options),
    /// Measure the delay, intelligibility and traffic of voice calls beside Chromium's WebRTC
    #[cfg(target_os = "linux")]
    Calls(hosts::voice::Options),
    /// Measure file transfers beside scp, rsync and curl
    Transfer(transfer::Options),
    /// Interrupt file transfers at random and check that each continues where it stopped
    Resume(resume::Options),
    /// Simulate delivery rate, latency, copies and bytes for LAN, village and relay scenarios
    Simulation(simulation::Options),
}

#[derive(Args, Clone)]
pub(crate) struct Build {
    /// Use this binary instead of building one
    #[arg(long, value_name = "PATH")]
    binary: Option<PathBuf>,
}

fn main() -> ExitCode {
    run(&Show::parse()).unwrap_or_else(|problem| {
        eprintln!("show: {problem}");
        ExitCode::from(2)
    })
}

fn run(show: &Show) -> Result<ExitCode, Problem> {
    let holds = match show {
        Show::Kill(options) => kill::run(options)?,
        Show::Latency(options) => latency::run(options)?,
        Show::Weight(options) => large_profile::run(options)?,
        Show::Groups(options) => groups::run(options)?,
        Show::Discovery(options) => discovery::run(options)?,
        Show::KeyChains(options) => key_chains::run(options)?,
        Show::Syncs(options) => syncs::run(options)?,
        Show::Simulation(options) => simulation::run(options)?,
        Show::Crashes(options) => crashes::run(options)?,
        Show::Distance => distance::run()?,
        Show::Carried(options) => hosts::store_and_forward::run(options)?,
        Show::Safety(options) => hosts::safety::run(options)?,
        Show::Roaming(options) => hosts::roaming::run(options)?,
        Show::Idle(options) => hosts::idle::run(options)?,
        Show::Leaks(options) => hosts::leaks::run(options)?,
        Show::Nat(options) => hosts::nat::run(options)?,
        Show::Bytes(options) => hosts::bytes::run(options)?,
        Show::Thin(options) => hosts::thin::run(options)?,
        #[cfg(target_os = "linux")]
        Show::Calls(options) => hosts::voice::run(options)?,
        Show::Transfer(options) => transfer::run(options)?,
        Show::Resume(options) => resume::run(options)?,
    };
    Ok(match show {
        _ if holds => ExitCode::SUCCESS,
        Show::Latency(_)
        | Show::KeyChains(_)
        | Show::Weight(_)
        | Show::Groups(_)
        | Show::Discovery(_)
        | Show::Roaming(_)
        | Show::Idle(_)
        | Show::Transfer(_) => TARGET_MISSED.into(),
        #[cfg(target_os = "linux")]
        Show::Calls(_) => TARGET_MISSED.into(),
        Show::Nat(options) if options.measures_only_speed() => TARGET_MISSED.into(),
        Show::Thin(options) if options.measures_only_targets() => TARGET_MISSED.into(),
        _ => ExitCode::FAILURE,
    })
}

/// Creates a temporary directory on the repository's disk. `/tmp` may be in memory, where syncs are
/// meaningless.
fn scratch(name: &str) -> Result<tempfile::TempDir, Problem> {
    let target = repo::root().join("target");
    std::fs::create_dir_all(&target).map_err(|error| format!("{}: {error}", target.display()))?;
    tempfile::Builder::new()
        .prefix(&format!("{name}-"))
        .tempdir_in(&target)
        .map_err(|error| format!("{}: {error}", target.display()))
}

impl Build {
    /// Builds the program in release mode, unless a binary was given.
    fn program(&self) -> Result<child::Program, Problem> {
        let built = || build("tortalk");
        Ok(child::Program { path: self.binary.clone().map_or_else(built, Ok)? })
    }
}

/// Builds a program in release mode and keeps a copy of it.
fn build(binary: &str) -> Result<PathBuf, Problem> {
    let mut cargo = repo::cargo();
    cargo.args(["build", "--release", "--locked", "--bin", binary]);
    let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    if !status.success() {
        return Err("the binary does not compile".to_owned());
    }
    // The next build writes to the same path, possibly a different binary.
    let built = repo::target().join("release").join(binary);
    let kept = repo::target().join("show");
    let path = kept.join(binary);
    let copied = std::fs::create_dir_all(&kept).and_then(|()| std::fs::copy(&built, &path));
    copied.map_err(|error| format!("{}: {error}", built.display()))?;
    Ok(path)
}

/// Returns true if `cargo xtask mutants` has selected a mutant for the child processes, so that
/// timeouts can be short.
fn is_mutant_active() -> bool {
    std::env::var_os("TORTALK_FAULT").is_some()
}

/// Formats a path as an argument for re-executing this program.
fn argument(path: &Path) -> String {
    path.display().to_string()
}
