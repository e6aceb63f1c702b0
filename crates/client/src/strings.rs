//! User-facing strings for a node's states and events.

use tortalk_node::control::protocol::{
    DeliveryState, Elsewhere, EvidenceLine, MessageLine, RelayState, Unreached, Visible,
};

use tortalk_wording::carriers;

pub mod contacts;
pub mod direct;
pub mod files;
pub mod phones;
pub mod routes;
pub mod safety;

pub use tortalk_wording::{Sentence, Step, steps};

/// Returns the label for an outgoing message in state `word`. `peers` and `evidence` come from its
/// line, `name` is the recipient's display name, and `identity` is their identity.
pub fn state<'a>(
    word: &str,
    peers: Option<u32>,
    evidence: &'a [EvidenceLine],
    name: &'a str,
    identity: &str,
) -> Sentence<'a> {
    let has = |kind| evidence.iter().any(|line| line.kind == kind);
    match DeliveryState::parse(word) {
        DeliveryState::Handed => {
            let carriers = carriers(evidence);
            // The recipient is not a carrier.
            if carriers.iter().any(|carrier| carrier.peer.as_deref() == Some(identity)) {
                return Sentence::Reached(name);
            }
            let count = carriers.len().max(peers.unwrap_or(1) as usize);
            match carriers.iter().find_map(|carrier| carrier.name.as_deref()) {
                Some(carrier) if count == 1 => Sentence::With(carrier),
                Some(carrier) => Sentence::WithOthers(carrier, count - 1),
                None => Sentence::WithPeople(count),
            }
        }
        DeliveryState::AtRelay => Sentence::AtRelay,
        DeliveryState::Delivered => Sentence::OnDevice(name),
        DeliveryState::Read => Sentence::Read(name),
        DeliveryState::NotConfirmed => Sentence::NoWord(name),
        DeliveryState::Cancelled => Sentence::Stopped,
        DeliveryState::Queued if has("on_drive") => Sentence::OnDrive,
        DeliveryState::Queued if has("in_pool") => Sentence::InPool,
        _ => Sentence::Waiting(name),
    }
}

/// Returns the label for an outgoing message. `name` is the recipient's display name.
pub fn state_of<'a>(message: &'a MessageLine, name: &'a str) -> Sentence<'a> {
    let word = message.state.as_deref().unwrap_or_default();
    state(word, message.peers, &message.evidence, name, &message.identity)
}

/// Returns true if a message has more carriers than its line lists. Only the response to a request
/// for that one message lists them all.
pub fn asks_for_carriers(word: &str, peers: Option<u32>, evidence: &[EvidenceLine]) -> bool {
    DeliveryState::parse(word) == DeliveryState::Handed
        && carriers(evidence).len() < peers.unwrap_or(0) as usize
}

/// Returns the first word of a name, or the whole name if that word is a title or an initial.
pub fn first_name(name: &str) -> &str {
    const TITLES: [&str; 7] = ["dr", "miss", "mr", "mrs", "ms", "prof", "the"];
    let is_name = |word: &&str| {
        !word.ends_with('.') && !TITLES.iter().any(|title| word.eq_ignore_ascii_case(title))
    };
    name.split_whitespace().next().filter(is_name).unwrap_or(name)
}

/// Returns true if a message in this state has been delivered.
pub fn is_delivered(state: &str) -> bool {
    DeliveryState::parse(state).is_delivered()
}

/// Returns true if no more delivery attempts are made in this state. A read receipt may still
/// follow.
pub fn is_final(state: &str) -> bool {
    DeliveryState::parse(state).is_final()
}

/// Describes the number of outgoing envelopes that only this computer has. Omit it for zero,
/// because messages that cannot be sealed yet are not counted.
pub fn waiting(count: u64) -> String {
    format!("Waiting to be sent from this computer: {count} (messages, receipts and key updates).")
}

/// Returns the warning about [`unprotected_copies`](crate::profiles::unprotected_copies).
pub fn unprotected_copy(folder: &std::path::Path) -> String {
    format!(
        "a restore has left an earlier copy of your chats and keys in {}, which opens without a \
         passphrase: delete that folder if you no longer need it",
        folder.display()
    )
}

/// Returns the warning about a copy that a restore has moved aside and that has a passphrase of its
/// own, which no later change reaches.
pub fn copy_with_own_passphrase(folder: &std::path::Path) -> String {
    format!(
        "a restore has left an earlier copy of your chats and keys in {}, which opens with the \
         passphrase that it had then: delete that folder if you no longer need it",
        folder.display()
    )
}

/// Describes the number of messages this computer carries for others.
pub fn carried(count: u64) -> String {
    match count {
        0 => "You are not carrying any messages for others".to_owned(),
        1 => "You are carrying one message for others".to_owned(),
        n => format!("You are carrying {n} messages for others"),
    }
}

/// Describes a node's visibility.
pub const fn visible_to(visible: Visible) -> &'static str {
    match visible {
        Visible::Everyone => "everyone on the network",
        Visible::Contacts => "contacts",
        Visible::Nobody => "nobody",
    }
}

/// Describes a relay's state, with the remedy for a problem. The text follows the relay's address.
pub fn relay(state: RelayState, reason: Option<Unreached>) -> String {
    let words = match state {
        RelayState::Up => "is up",
        RelayState::Connecting => "is connecting",
        _ if reason == Some(Unreached::CaptivePortal) => {
            "is unreachable, and this network seems to require a login: log in with a web browser"
        }
        RelayState::Unreachable if reason == Some(Unreached::NotDialled) => {
            "is reachable only through Tor, which `tortalk tor on` allows"
        }
        RelayState::Unreachable if reason == Some(Unreached::Standby) => {
            "is on standby: another address of the same relay is in use"
        }
        _ if reason == Some(Unreached::PrivateAddress) => {
            "is on a local network, which Tor cannot reach: trust that network and name the \
             relay by its IP address, or use a relay on the internet"
        }
        RelayState::Unreachable | RelayState::Full if let Some(words) = refusal(reason) => words,
        RelayState::Unreachable => {
            let advice = match reason {
                Some(Unreached::NoRoute | Unreached::NoAddress | Unreached::TimedOut) => {
                    "check the internet connection, and then the relay and its address; without \
                     internet, use `tortalk carry on` or `tortalk bundle FOLDER`"
                }
                _ => "check that it is running and that its address is correct",
            };
            let reason = reason.map(unreached).filter(|reason| !reason.is_empty());
            let reason = reason.map(|reason| format!(" ({reason})")).unwrap_or_default();
            return format!("is unreachable{reason}: {advice}");
        }
        RelayState::OtherKey => {
            "has a different key from the one on record: if its operator confirms the change, \
             remove the relay and add it again"
        }
        RelayState::NotARelay => {
            "is not a compatible relay, or does not serve this host name: check its address, and \
             check for updates"
        }
        RelayState::Full => {
            "is not accepting new users, so it cannot store messages for you: use another relay, \
             or ask its operator"
        }
        RelayState::NoTor => "needs Tor, which is not working: nothing was sent",
        RelayState::Safety => {
            return format!("is not used while Safety is on, because it {}", not_private(reason));
        }
        RelayState::NotPrivate => not_private(reason),
        _ => "is in a state that this version does not recognise",
    };
    words.to_owned()
}

/// Describes the reason that a relay gave for refusing this node, with the remedy.
const fn refusal(reason: Option<Unreached>) -> Option<&'static str> {
    Some(match reason {
        Some(Unreached::AddressLimit) => {
            "has too many users from your IP address: wait, or ask its operator to exempt your \
             network"
        }
        Some(Unreached::Overloaded) => "is overloaded: wait, or use another relay",
        Some(Unreached::InviteRequired) => {
            "needs an invite code from its operator: add the relay again as URL#CODE"
        }
        Some(Unreached::InviteInvalid) => {
            "does not accept your invite code, which is mistyped, revoked or used up: ask its \
             operator, and add the relay again as URL#CODE"
        }
        Some(Unreached::RegistrationClosed) => {
            "is closed to new mailboxes: use another relay, or ask its operator"
        }
        _ => return None,
    })
}

/// Describes why a relay's TLS was rejected, with the remedy. The text follows the relay's address
/// and never suggests `insecure`.
const fn not_private(reason: Option<Unreached>) -> &'static str {
    match reason {
        Some(Unreached::Clock) => {
            "has a certificate that appears invalid because the system clock is wrong: correct the \
             clock"
        }
        Some(Unreached::Expired) => {
            "has an expired certificate: check the system clock; if it is correct, ask the \
             operator to renew the certificate"
        }
        Some(Unreached::NotYetValid) => {
            "has a certificate that is not valid yet: ask the operator to check the relay's clock"
        }
        Some(Unreached::OtherName) => {
            "has a certificate for a different host name: enter its address exactly as the \
             operator gave it"
        }
        Some(Unreached::UnknownIssuer) => {
            "has a certificate from an authority that this computer does not trust: ask the \
             operator for a publicly trusted certificate or an onion address"
        }
        Some(Unreached::NoTls) => {
            "does not use TLS, so the connection could be intercepted: check the port, and ask the \
             operator for a certificate or an onion address; on this computer, add it with http://"
        }
        Some(Unreached::OtherTls) => {
            "does not support HTTP/2 over TLS 1.3: ask the operator to enable it in the relay's \
             front end"
        }
        Some(Unreached::InTheClear) => {
            "has an http:// address, so the connection could be intercepted: use https:// if it \
             has a certificate, or ask its operator for an onion address"
        }
        Some(Unreached::NoAuthorities) => {
            "cannot be verified because this computer trusts no certificate authority: install the \
             CA certificates, usually the ca-certificates package"
        }
        _ => "has no valid TLS certificate: nothing was sent; ask the operator",
    }
}

/// Returns the warning for messages resent to a contact who had already confirmed them.
pub fn sent_again(name: &str, count: u64) -> String {
    format!(
        "{name} requested {count} already delivered messages again, and they were resent: this is \
         normal after either of you has changed keys or devices, restored a backup or repaired a \
         database; otherwise their key may be stolen, so ask them through another channel"
    )
}

/// Returns the warning for a contact who exceeds the daily storage limit.
pub fn too_much(name: &str) -> String {
    format!(
        "{name} is sending so much that the rest is delayed to keep your disk from filling up; \
         block {name} to stop it"
    )
}

/// Returns the warning for a profile in use in two places, with the remedy.
pub const fn elsewhere(how: Elsewhere) -> &'static str {
    match how {
        Elsewhere::Card => {
            "others have seen a newer state of this profile: it was used elsewhere, or restored \
             from an older copy. This is expected after a restore or repair; otherwise use it in \
             one place only"
        }
        _ => {
            "this profile is also in use on another computer or from a copy of its folder, and \
             each message reaches only one of the two: stop one of them"
        }
    }
}

/// Describes why a relay is unreachable. Empty if there is no specific reason.
pub const fn unreached(reason: Unreached) -> &'static str {
    match reason {
        Unreached::Refused => "connection refused",
        Unreached::TimedOut => "timed out",
        Unreached::NoRoute => "no route to host",
        Unreached::NoAddress => "host name not found",
        Unreached::NoTor => "Tor is not working",
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_is_given_where_there_is_one() {
        let down = |reason| relay(RelayState::Unreachable, reason);
        let rest = ": check that it is running and that its address is correct";
        assert_eq!(down(None), format!("is unreachable{rest}"));
        assert_eq!(down(Some(Unreached::Other)), format!("is unreachable{rest}"));
        let silent = down(Some(Unreached::TimedOut));
        assert!(silent.starts_with("is unreachable (timed out)") && silent.contains("bundle"));
        // It was not dialled, so it is unknown if it runs.
        assert!(!down(Some(Unreached::NotDialled)).contains("check that it is running"));
    }

    #[test]
    fn a_private_address_is_named_before_the_lack_of_encryption() {
        let said = relay(RelayState::Safety, Some(Unreached::PrivateAddress));
        assert!(said.contains("trust that network"), "{said}");
    }

    #[test]
    fn each_tls_error_has_its_own_text_and_none_suggests_insecure() {
        let reasons = [
            Unreached::Clock,
            Unreached::Expired,
            Unreached::NotYetValid,
            Unreached::OtherName,
            Unreached::UnknownIssuer,
            Unreached::NoTls,
            Unreached::OtherTls,
            Unreached::InTheClear,
            Unreached::NoAuthorities,
            Unreached::Other,
        ];
        let said = reasons.map(|reason| relay(RelayState::NotPrivate, Some(reason)));
        let all: std::collections::BTreeSet<&String> = said.iter().collect();
        assert_eq!(all.len(), reasons.len());
        assert!(said.iter().all(|line| line.contains(": ") && !line.contains("insecure")));
        let with_safety =
            said.map(|line| format!("is not used while Safety is on, because it {line}"));
        assert_eq!(reasons.map(|reason| relay(RelayState::Safety, Some(reason))), with_safety);
    }

    #[test]
    fn an_unknown_state_promises_nothing() {
        assert_eq!(state("odd", Some(2), &[], "Bob", "b"), Sentence::Waiting("Bob"));
        assert!(!is_final("odd") && !is_final("handed") && is_final("read"));
    }

    #[test]
    fn names_of_others_stay_on_their_line() {
        assert_eq!(Sentence::With("a\x1b[1A\nb").to_string(), "With a\u{fffd}[1A\u{fffd}b");
    }

    #[test]
    fn carriers_are_named_where_they_are_known() {
        let took = |peer: &str, name: Option<&str>| EvidenceLine {
            kind: "handed".into(),
            at: 0,
            peer: Some(peer.into()),
            name: name.map(str::to_owned),
        };
        let said = |peers, evidence: &[EvidenceLine]| {
            state("handed", Some(peers), evidence, "Bob", "b").to_string()
        };
        assert_eq!(said(1, &[]), "With someone who may pass it on");
        assert_eq!(said(2, &[]), "With 2 people who may pass it on");
        assert_eq!(said(1, &[took("c", Some("Carol"))]), "With Carol");
        let both = [took("x", None), took("c", Some("Carol"))];
        assert_eq!(said(2, &both), "With Carol and 1 other");
        let himself = [took("c", Some("Carol")), took("b", Some("Bob"))];
        assert_eq!(said(2, &himself), "Bob's device took it");
        assert!(asks_for_carriers("handed", Some(2), &both[..1]));
        assert!(!asks_for_carriers("handed", Some(2), &both));
        assert!(!asks_for_carriers("delivered", None, &[]));
    }
}
