//! User-facing strings for a node's states and events.

use tortalk_node::control::protocol::{
    ContentKind, DeliveryState, Elsewhere, EvidenceLine, MessageLine, RelayState, TimelineItem,
    Unreached, Visible,
};

use tortalk_wording::carriers;

pub(crate) mod catalogue;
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
    let carriers = carriers(evidence);
    let carrier = carriers.iter().find_map(|carrier| carrier.name.as_deref()).unwrap_or_default();
    let count = u32::try_from(carriers.len()).unwrap_or(u32::MAX).max(peers.unwrap_or(1));
    let message = MessageLine {
        direction: "out".to_owned(),
        identity: identity.to_owned(),
        state: Some(word.to_owned()),
        peers: Some(count),
        evidence: evidence.to_vec(),
        row: 0,
        under: None,
        message_id: String::new(),
        name: String::new(),
        request: false,
        text: None,
        sent_at: 0,
        stored_at: 0,
        late: false,
        read: None,
    };
    // The view chooses the label, and the released return type has one phrase for each.
    let delivery = TimelineItem::new(message, ContentKind::Text).view().into_owned().delivery;
    let id = delivery.map(|delivery| delivery.label.id).unwrap_or_default();
    let phrases = [
        Sentence::Read(name),
        Sentence::OnDevice(name),
        Sentence::Reached(name),
        Sentence::AtRelay,
        Sentence::With(carrier),
        Sentence::WithOthers(carrier, count.saturating_sub(1) as usize),
        Sentence::WithPeople(count as usize),
        Sentence::NoWord(name),
        Sentence::Stopped,
        Sentence::OnDrive,
        Sentence::InPool,
    ];
    phrases.into_iter().find(|phrase| phrase.text().id == id).unwrap_or(Sentence::Waiting(name))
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
    catalogue::line("doctor-unprotected-copy", [("folder", folder.to_string_lossy().into())])
}

/// Returns the warning about a copy that a restore has moved aside and that has a passphrase of its
/// own, which no later change reaches.
pub fn copy_with_own_passphrase(folder: &std::path::Path) -> String {
    let folder = folder.to_string_lossy();
    catalogue::line("doctor-copy-with-own-passphrase", [("folder", folder.into())])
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
    // The state of a pending connection has no cause yet.
    let id = state.text_id(reason.filter(|_| state != RelayState::Connecting));
    let (id, cause) = match (state, id) {
        (RelayState::Safety, "relay-safety" | "relay-clock" | "relay-no-authorities") => {
            ("relay-safety", relay(RelayState::NotPrivate, reason))
        }
        (RelayState::Other, "relay-unreachable") => ("relay-unknown", String::new()),
        _ => {
            let cause = reason.map(unreached).filter(|cause| !cause.is_empty());
            (id, cause.map(|cause| format!(" ({cause})")).unwrap_or_default())
        }
    };
    catalogue::line(id, [("cause", cause.into())])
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

/// Says that a relay announces the address `new`, and how to follow it. The text follows the
/// relay's address, which is `configured` unless it is adopted and so ends by itself.
pub fn relay_moved(new: &str, configured: Option<&str>) -> String {
    let then = configured.map(|url| format!(", and then `tortalk relays remove {url}`"));
    let then = then.unwrap_or_default();
    format!("says that it is moving to {new}: run `tortalk relays add {new}`{then}")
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
