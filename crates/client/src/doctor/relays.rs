//! Reports the relay states of the running node.

use tortalk_node::Settings;
use tortalk_node::control::protocol::{RelayLine, RelayState, Unreached};

use super::node::NodeSnapshot;
use super::{Check, Finding, FindingText, Findings, Value, Verdict, says};
use crate::strings;

pub(super) fn check(settings: &Settings, node: Option<&NodeSnapshot>, found: &mut Findings) {
    let Some(node) = node else {
        if !settings.all_relays().is_empty() {
            let said = says!(
                "relays-unknown",
                "relay status is available only while torTalk is running: `tortalk run`"
            );
            found.note(Check::Relay, said);
        }
        return;
    };
    if let Some(page) = &node.login_page {
        let said = says!(
            "captive-portal",
            "this network redirects web traffic to {page}, probably its login page: log in with a \
             web browser",
            page = &**page,
        );
        found.wrong(Check::Interfaces, said);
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
}

/// Returns the id of the finding about a relay in this state. Clients key their texts by it.
pub const fn finding_id(state: RelayState, reason: Option<Unreached>) -> &'static str {
    match (state, reason) {
        (RelayState::Up, _) => "relay-up",
        (_, Some(Unreached::CaptivePortal)) => "relay-captive-portal",
        (RelayState::Connecting, _) => "relay-connecting",
        (_, Some(Unreached::PrivateAddress)) => "relay-private-address",
        (RelayState::NotPrivate | RelayState::Safety, Some(reason)) => {
            tls_finding_id(state, reason)
        }
        (RelayState::Unreachable | RelayState::Full, Some(reason))
            if let Some(id) = refusal_id(reason) =>
        {
            id
        }
        (RelayState::OtherKey, _) => "relay-other-key",
        (RelayState::NotARelay, _) => "relay-no-relay",
        (RelayState::NotPrivate, _) => "relay-not-private",
        (RelayState::NoTor, _) => "relay-no-tor",
        (RelayState::Safety, _) => "relay-safety",
        (RelayState::Full, _) => "relay-full",
        (RelayState::Unreachable, Some(Unreached::Refused)) => "relay-refused",
        (RelayState::Unreachable, Some(Unreached::TimedOut)) => "relay-silent",
        (RelayState::Unreachable, Some(Unreached::NoRoute)) => "relay-no-way",
        (RelayState::Unreachable, Some(Unreached::NoAddress)) => "relay-no-address",
        (RelayState::Unreachable, Some(Unreached::NotDialled)) => "relay-not-dialled",
        (RelayState::Unreachable, Some(Unreached::Standby)) => "relay-standby",
        _ => "relay-unreachable",
    }
}

/// Returns the finding id for the reason that a relay gave for refusing this node.
const fn refusal_id(reason: Unreached) -> Option<&'static str> {
    Some(match reason {
        Unreached::AddressLimit => "relay-address-limit",
        Unreached::Overloaded => "relay-overloaded",
        Unreached::InviteRequired => "relay-invite-required",
        Unreached::InviteInvalid => "relay-invite-invalid",
        Unreached::RegistrationClosed => "relay-closed",
        _ => return None,
    })
}

/// Returns the finding id for a relay that was rejected for lack of valid TLS.
const fn tls_finding_id(state: RelayState, reason: Unreached) -> &'static str {
    match reason {
        Unreached::Clock => "relay-clock",
        Unreached::NoAuthorities => "relay-no-authorities",
        // The user has allowed the relay's own faults, so only Safety keeps it unused.
        _ if matches!(state, RelayState::Safety) => "relay-safety",
        Unreached::Expired => "relay-expired",
        Unreached::NotYetValid => "relay-not-yet-valid",
        Unreached::OtherName => "relay-other-name",
        Unreached::UnknownIssuer => "relay-unknown-issuer",
        Unreached::NoTls => "relay-no-tls",
        Unreached::OtherTls => "relay-other-tls",
        Unreached::InTheClear => "relay-in-the-clear",
        _ => finding_id(state, None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_relay_that_names_its_reason_for_refusing_is_not_called_full() {
        let id = |reason| finding_id(RelayState::Full, reason);
        assert_eq!(id(Some(Unreached::InviteRequired)), "relay-invite-required");
        assert_eq!(id(Some(Unreached::RegistrationClosed)), "relay-closed");
        assert_eq!(id(None), "relay-full");
    }
}
