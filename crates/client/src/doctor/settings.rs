//! Settings that have no effect, or that the running node has not applied.

use std::path::Path;

use tortalk_node::Settings;
use tortalk_node::audit::{self, Issue, Severity};
use tortalk_node::control::protocol::{Safety, TorState};

use super::node::NodeSnapshot;
use super::{Check, Findings, Verdict, says};

pub(super) fn check(
    settings: &Settings,
    dir: &Path,
    node: Option<&NodeSnapshot>,
    found: &mut Findings,
) {
    let safety = node.and_then(|node| node.safety.as_ref());
    // Safety is on even if the node could not save that.
    let mut in_use = settings.clone();
    in_use.server.safety_mode |= safety.is_some_and(|now| now.on);
    for Issue { severity, message, .. } in audit::check(&in_use, dir, safety.map(|now| &now.tor)) {
        // The node reports the same line as the reason Tor does not work.
        if safety.is_some_and(|now| now.tor.said.as_ref() == Some(&message)) {
            continue;
        }
        if severity == Severity::Error {
            found.wrong(Check::Settings, says!("setting-unusable", error = message));
        } else {
            found.note(Check::Settings, says!("setting-unused", error = message));
        }
    }
    if node.is_some_and(|node| node.needs_restart) {
        let at_risk = safety.is_some_and(|now| may_lack_protection(settings, now));
        let said = says!("settings-restart");
        found.add(Check::Settings, if at_risk { Verdict::Wrong } else { Verdict::Note }, said);
    }
}

/// Returns true if the file asks for Safety or bridges and the node may be running without them.
fn may_lack_protection(settings: &Settings, safety: &Safety) -> bool {
    let lacks_safety = settings.server.safety_mode && !safety.on && !safety.switching;
    let uses_tor = matches!(safety.tor.state, TorState::Starting | TorState::Working);
    lacks_safety || uses_tor && !settings.tor.bridges.is_empty()
}
