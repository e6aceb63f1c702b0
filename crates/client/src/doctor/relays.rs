//! Reports the relay states of the running node.

use tortalk_node::Settings;
use tortalk_node::control::protocol::{
    RelayLine, RelayOperator, RelayState, Routes, Unreached, UplinkState,
};

use super::node::NodeSnapshot;
use super::{Check, Finding, FindingText, Findings, Value, Verdict, says};
use crate::strings;

pub(super) fn check(settings: &Settings, node: Option<&NodeSnapshot>, found: &mut Findings) {
    let Some(node) = node else {
        if !settings.all_relays().is_empty() {
            found.note(Check::Relay, says!("relays-unknown"));
        }
        return;
    };
    if let Some(page) = &node.login_page {
        found.wrong(Check::Interfaces, says!("captive-portal", page = &**page));
    }
    for RelayLine { url, state, reason, adopted } in &node.status.relays {
        // The Safety check has reported this, even if no dial has failed yet.
        let reported = |f: &Finding| f.id == "local-relay" && f.values["url"] == (&**url).into();
        if found.0.iter().any(reported) {
            continue;
        }
        let shown = if *adopted { &format!("{url} (from an invite)") } else { url };
        let verdict = match state {
            RelayState::Up => Verdict::Good,
            // This is the user's choice.
            RelayState::Unreachable
                if matches!(reason, Some(Unreached::NotDialled | Unreached::Standby)) =>
            {
                Verdict::Note
            }
            RelayState::Unreachable
            | RelayState::OtherKey
            | RelayState::NotARelay
            | RelayState::NotPrivate
            | RelayState::NoTor
            | RelayState::Safety
            | RelayState::Full => Verdict::Wrong,
            _ => Verdict::Note,
        };
        let said = FindingText {
            id: finding_id(*state, *reason),
            line: format!("relay {shown} {}", strings::relay(*state, *reason)),
            values: [("url", Value::from(&**url))].into(),
        };
        found.add(Check::Relay, verdict, said);
    }
    for RelayOperator { url, moved_to, .. } in &node.relay_operators {
        let Some(new) = moved_to else { continue };
        let configured = node.status.relays.iter().find(|own| own.url == *url && !own.adopted);
        let advice = strings::relay_moved(new, configured.map(|own| &*own.url));
        let said = says!("moved-relay", url = &**url, new = &**new, advice = &*advice);
        found.note(Check::Relay, said);
    }
    if let Some(routes) = &node.routes {
        check_neighbours(routes, found);
    }
}

/// Reports on sending through neighbours and on sharing the internet.
fn check_neighbours(routes: &Routes, found: &mut Findings) {
    match &routes.errands {
        None if routes.cut_off => found.note(Check::Relay, says!("errands-offer")),
        Some(errands) if errands.in_use && errands.answered => {
            found.good(Check::Relay, says!("errands-answered"));
        }
        Some(errands) if errands.in_use => found.note(Check::Relay, says!("errands-unanswered")),
        _ => {}
    }
    for url in routes.errands.iter().flat_map(|errands| &errands.old_relays) {
        found.note(Check::Relay, says!("errands-old-relay", url = &**url));
    }
    match routes.uplink.map(|uplink| uplink.state) {
        Some(UplinkState::NoTor) => found.wrong(Check::Relay, says!("uplink-no-tor")),
        Some(UplinkState::Limited) => found.note(Check::Relay, says!("uplink-limited")),
        Some(UplinkState::Unreachable) => found.note(Check::Relay, says!("uplink-unreachable")),
        Some(UplinkState::Unlisted) => found.note(Check::Relay, says!("uplink-unlisted")),
        Some(_) => found.good(Check::Relay, says!("uplink-on")),
        None => {}
    }
}

/// Returns the id of the finding about a relay in this state. Clients key their texts by it.
pub const fn finding_id(state: RelayState, reason: Option<Unreached>) -> &'static str {
    state.text_id(reason)
}
