//! Null targets implement nothing, or almost nothing. They reveal cases that cannot tell such a
//! target from a correct one.
//!
//! Each is served on loopback, and every wire case runs against it, regardless of the sanity check.
//! The cases that may pass are listed in `null-targets.toml`; a new entry there indicates a weak
//! oracle.

mod serve;

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::Semaphore;
use tokio::task::{LocalSet, spawn_local};
use tokio::time::timeout;

use crate::case::Case;
use crate::ctx::Ctx;
use crate::role::{Profile, Role};
use crate::verdict::Verdict;
use crate::{cases, relay_client, runner};

/// The cases that each null target may pass.
pub const ALLOWED: &str = include_str!("../null-targets.toml");

/// A null target's handling of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Closes it immediately.
    Closes,
    /// Reads everything and sends nothing.
    Silent,
    /// Echoes everything.
    Echoes,
    /// Never accepts it.
    Mute,
    /// Acts as a node of version 2.
    OtherVersion,
    /// Completes the handshake and then accepts everything.
    NodeYes,
    /// Completes the handshake and then closes on any frame.
    NodeNo,
    /// Answers everything with HTTP/1.1 200.
    Http1,
    /// gRPC: OK and an empty message to every call.
    RelayYes,
    /// gRPC: `INVALID_ARGUMENT` to every call.
    RelayNo,
}

/// One null target.
#[derive(Debug)]
pub struct NullTarget {
    /// Its name in `null-targets.toml`.
    pub name: &'static str,
    /// The role it is tested as.
    pub role: Role,
    /// Its behaviour.
    pub kind: Kind,
    /// A description of its behaviour.
    pub about: &'static str,
}

const fn null(name: &'static str, role: Role, kind: Kind, about: &'static str) -> NullTarget {
    NullTarget { name, role, kind, about }
}

/// All null targets.
#[rustfmt::skip] // a table
pub const NULLS: &[NullTarget] = &[
    null("node-closes", Role::Node, Kind::Closes, "closes immediately"),
    null("node-silent", Role::Node, Kind::Silent, "accepts connections and sends nothing"),
    null("node-echoes", Role::Node, Kind::Echoes, "echoes everything"),
    null("node-mute", Role::Node, Kind::Mute, "never accepts"),
    null("node-version-2", Role::Node, Kind::OtherVersion, "speaks another version"),
    null("node-yes", Role::Node, Kind::NodeYes,
        "completes the handshake, claims to store and know everything"),
    null("node-no", Role::Node, Kind::NodeNo, "completes the handshake and closes on any frame"),
    null("relay-closes", Role::Relay, Kind::Closes, "closes immediately"),
    null("relay-silent", Role::Relay, Kind::Silent, "accepts connections and sends nothing"),
    null("relay-echoes", Role::Relay, Kind::Echoes, "echoes everything"),
    null("relay-mute", Role::Relay, Kind::Mute, "never accepts"),
    null("relay-http-1", Role::Relay, Kind::Http1, "speaks another version of HTTP"),
    null("relay-yes", Role::Relay, Kind::RelayYes,
        "answers every call with OK and an empty message"),
    null("relay-no", Role::Relay, Kind::RelayNo, "answers every call with INVALID_ARGUMENT"),
];

/// The results for one null target.
#[derive(Debug)]
pub struct NullTargetResults {
    /// Number of cases run.
    pub cases: usize,
    /// The cases that passed, sorted.
    pub passed: Vec<&'static str>,
    /// Total duration.
    pub took: Duration,
}

/// Parses `null-targets.toml` into the cases that may pass, by target name.
///
/// # Errors
///
/// A one-line description of the problem.
pub fn allowed(text: &str) -> Result<BTreeMap<String, Vec<String>>, String> {
    let table: toml::Table = text.parse().map_err(|error| format!("null-targets.toml: {error}"))?;
    let all = cases::all();
    let mut allowed = BTreeMap::new();
    for (name, value) in &table {
        if !NULLS.iter().any(|null| null.name == name) {
            return Err(format!("null-targets.toml: there is no null target {name}"));
        }
        let list = value.as_array().map(Vec::as_slice).unwrap_or_default();
        let ids: Vec<String> =
            list.iter().filter_map(|id| id.as_str().map(str::to_owned)).collect();
        if let Some(id) = ids.iter().find(|id| !all.iter().any(|case| case.id == **id)) {
            return Err(format!("null-targets.toml: {name}: there is no case {id}"));
        }
        allowed.insert(name.clone(), ids);
    }
    Ok(allowed)
}

/// Serves a null target on loopback until the process exits.
///
/// # Errors
///
/// If no port is free.
pub fn start(kind: Kind) -> io::Result<SocketAddr> {
    serve::start(kind)
}

/// Runs every wire case that is not slow against a null target.
///
/// # Errors
///
/// If no loopback port is free.
pub async fn run(null: &NullTarget) -> io::Result<NullTargetResults> {
    // Targets that respond at all get enough time to do so on a busy host.
    let (deadline, at_once) = match null.kind {
        Kind::NodeYes | Kind::NodeNo | Kind::RelayYes | Kind::RelayNo => (800, 24),
        _ => (150, 64),
    };
    relay_client::disable_pacing();
    let started = Instant::now();
    let target = start(null.kind)?;
    let wanted =
        |case: &Case| case.role == null.role && case.profile == Profile::Wire && !case.slow;
    let chosen: Vec<Case> = cases::all().into_iter().filter(wanted).collect();
    let count = chosen.len();
    let running = run_cases(chosen, target, Duration::from_millis(deadline), at_once);
    let mut passed = LocalSet::new().run_until(running).await;
    passed.sort_unstable();
    Ok(NullTargetResults { cases: count, passed, took: started.elapsed() })
}

/// Runs the cases and returns the ids of those that pass.
async fn run_cases(
    chosen: Vec<Case>,
    target: SocketAddr,
    deadline: Duration,
    at_once: usize,
) -> Vec<&'static str> {
    /// Some cases wait on purpose; one that takes longer than this has not passed.
    const MOST: Duration = Duration::from_secs(12);
    let places = Arc::new(Semaphore::new(at_once));
    let mut handles = Vec::new();
    for case in chosen {
        let places = Arc::clone(&places);
        handles.push(spawn_local(async move {
            let _place = places.acquire().await;
            let mut ctx = Ctx::new(target, 1, deadline, case.id);
            let verdict = timeout(MOST, runner::run_case(&mut ctx, &case)).await;
            (verdict == Ok(Verdict::Pass)).then_some(case.id)
        }));
    }
    let mut passed = Vec::new();
    for handle in handles {
        // A case that panics has not passed.
        passed.extend(handle.await.ok().flatten());
    }
    passed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_names_null_targets_and_cases_that_there_are() {
        let list = allowed(ALLOWED).expect("it can be read");
        assert_eq!(list.len(), NULLS.len(), "one line for each");
        assert!(allowed("no-such = []").is_err());
        assert!(allowed("node-closes = [\"no.such\"]").is_err());
    }
}
