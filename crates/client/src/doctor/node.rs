//! Checks if a node is running and, if none responds, which process holds the profile.

use std::path::Path;
use std::time::{Duration, Instant};

use tokio::time::timeout;
use tortalk_node::LockError;
use tortalk_node::control::client::{Client, ClientError};
use tortalk_node::control::protocol::{
    Diagnosis, DirectLink, Elsewhere, ErrorKind, PhonesLine, RelayOperator, Request, Response,
    Routes, Safety, Status,
};
use tortalk_node::profile::{self, OpenError};

use super::{Check, Findings, holder, says};
use crate::session::{Session, SessionError};
use crate::strings;

/// The response timeout, which allows for a node that is busy with disk I/O.
const ANSWER_MAX: Duration = Duration::from_secs(5);
/// A starting node or a short command may hold the profile this long without responding.
const IN_USE_FOR: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The process found on the profile.
pub(super) enum NodePresence {
    /// A node that responds.
    Running(Box<(Session, NodeSnapshot)>),
    /// A process that holds the profile but does not respond.
    Silent,
    /// No process.
    None,
}

/// A running node's reported state.
pub(super) struct NodeSnapshot {
    pub(super) status: Status,
    /// `None` from a node of an older version.
    pub(super) diagnosis: Option<Diagnosis>,
    /// Also `None` from an older node.
    pub(super) safety: Option<Safety>,
    /// The settings file differs from the settings in use.
    pub(super) needs_restart: bool,
    /// A changed setting is in effect but could not be written yet.
    pub(super) has_unsaved_settings: bool,
    /// The login page of a captive portal that blocks a relay.
    pub(super) login_page: Option<String>,
    /// Empty for an older node.
    pub(super) relay_operators: Vec<RelayOperator>,
    /// Off for an older node.
    pub(super) phones: PhonesLine,
    /// Empty for an older node.
    pub(super) direct_links: Vec<DirectLink>,
    /// The least offset of the clocks of the strangers who carry, if they differ from ours.
    pub(super) carriers_offset_ms: Option<i64>,
    /// `None` from an older node.
    pub(super) routes: Option<Routes>,
}

pub(super) async fn check(dir: &Path, found: &mut Findings) -> NodePresence {
    let mut began = Instant::now();
    loop {
        let asking = async {
            let session = Session::Running(Client::connect(dir).await?);
            let running = query_node(&session).await?;
            Ok((session, running))
        };
        match timeout(ANSWER_MAX, asking).await {
            Ok(Ok(running)) => {
                report_node(&running.1, found);
                return NodePresence::Running(Box::new(running));
            }
            Ok(Err(SessionError::Client(ClientError::NotRunning))) => {}
            Ok(Err(error)) => {
                found.wrong(Check::Node, says!("node-fails", error = error.to_string()));
                return NodePresence::None;
            }
            Err(_) => {
                report_unresponsive(holder_of(dir).flatten(), found);
                return NodePresence::Silent;
            }
        }
        match holder_of(dir) {
            Some(_) if profile::migration_progress(dir).is_some() => {
                tokio::time::sleep(POLL_INTERVAL).await;
                began = Instant::now();
            }
            Some(_) if began.elapsed() < IN_USE_FOR => tokio::time::sleep(POLL_INTERVAL).await,
            Some(pid) => {
                report_unresponsive(pid, found);
                return NodePresence::Silent;
            }
            None => {
                found.note(Check::Node, says!("node-off"));
                return NodePresence::None;
            }
        }
    }
}

/// Returns the state of a session's node, if it responds.
pub(super) async fn check_session(session: &Session, found: &mut Findings) -> Option<NodeSnapshot> {
    match timeout(ANSWER_MAX, query_node(session)).await {
        Ok(Ok(running)) => {
            report_node(&running, found);
            return Some(running);
        }
        Ok(Err(error)) => {
            found.wrong(Check::Node, says!("node-fails", error = error.to_string()));
        }
        Err(_) => {
            found.wrong(Check::Node, says!("node-silent"));
        }
    }
    None
}

async fn query_node(session: &Session) -> Result<NodeSnapshot, SessionError> {
    let Response::Status(status) = session.request(Request::Status).await? else {
        return Err(ClientError::Answer.into());
    };
    let diagnosis = match session.request(Request::Diagnose).await {
        Ok(Response::Diagnosis(diagnosis)) => Some(*diagnosis),
        Ok(_) => return Err(ClientError::Answer.into()),
        Err(error) if error.kind() == Some(ErrorKind::BadRequest) => None,
        Err(error) => return Err(error),
    };
    let safety = session.safety().await?;
    // A file with an error is reported separately, and older nodes do not know the request.
    let settings = session.request(Request::Settings).await;
    let needs_restart = matches!(settings, Ok(Response::Settings(line)) if line.restart);
    let unsaved = session.request(Request::UnsavedSettings).await;
    let has_unsaved_settings = matches!(unsaved, Ok(Response::UnsavedSettings { unsaved: true }));
    let login_page = match session.request(Request::LoginPage).await {
        Ok(Response::LoginPage { url }) => url,
        _ => None,
    };
    let relay_operators = match session.request(Request::RelayOperators).await {
        Ok(Response::RelayOperators { operators }) => operators,
        _ => Vec::new(),
    };
    let phones = match session.request(Request::Phones).await {
        Ok(Response::Phones(line)) => *line,
        _ => PhonesLine::default(),
    };
    let routes = match session.request(Request::Routes).await {
        Ok(Response::Routes(routes)) => Some(routes),
        _ => None,
    };
    let carriers_offset_ms = routes.as_ref().and_then(|routes| routes.pool?.clock_offset_ms);
    let (status, direct_links) = (*status, session.direct_links().await?);
    Ok(NodeSnapshot {
        status,
        diagnosis,
        safety,
        needs_restart,
        has_unsaved_settings,
        login_page,
        relay_operators,
        phones,
        direct_links,
        carriers_offset_ms,
        routes,
    })
}

fn report_node(running: &NodeSnapshot, found: &mut Findings) {
    let status = &running.status;
    let pid = u64::from(status.pid);
    found.good(Check::Node, says!("node-runs", pid = pid));
    if running.diagnosis.is_none() || running.safety.is_none() {
        found.note(Check::Node, says!("node-older"));
    }
    if let Some(how) = status.elsewhere {
        let line = strings::elsewhere(how);
        let said = match how {
            Elsewhere::Card => says!("copies-before", error = line),
            _ => says!("copies", error = line),
        };
        found.wrong(Check::Copies, said);
    }
    if running.has_unsaved_settings {
        found.wrong(Check::Node, says!("settings-unsaved"));
    }
    match &status.store_failed {
        Some(failed) => {
            found.wrong(Check::Store, says!("store-fails", error = &**failed));
        }
        None => found.good(Check::Store, says!("store-works")),
    }
}

/// Returns `Some` if the profile is locked, with the holder's pid if known.
fn holder_of(dir: &Path) -> Option<Option<u32>> {
    match profile::open(dir, None) {
        Err(OpenError::Lock(LockError::InUse { pid, .. })) => Some(pid),
        _ => None,
    }
}

fn report_unresponsive(pid: Option<u32>, found: &mut Findings) {
    let who = pid.map_or_else(|| "another process".to_owned(), holder::process);
    found.wrong(Check::Process, says!("profile-in-use", who = who));
}
