//! Strings about direct links through NATs.

use tortalk_node::control::protocol::{DirectConsent, DirectLink, DirectReason, DirectState, Nat};

use crate::text;

/// Returns the sentence that precedes every consent.
pub fn exposure(name: &str) -> String {
    format!("{} will see your IP address and approximate location.", text::one_line(name))
}

/// Returns the setting as the user types it.
pub const fn consent(consent: DirectConsent) -> &'static str {
    match consent {
        DirectConsent::Never => "never",
        DirectConsent::Ask => "ask",
        DirectConsent::Always => "always",
    }
}

/// Describes the state as a phrase that follows the contact's name and a colon.
pub fn state(link: &DirectLink) -> String {
    let who = argument(link);
    let consent = format!(
        "which shows them your IP address: accept with `tortalk connect {who}`, or decline with \
         `tortalk disconnect {who}`"
    );
    match link.state {
        DirectState::Unavailable => format!("no direct link possible: {}", reason(link)),
        DirectState::Suggested => {
            format!("a large file may need a direct link or be faster over one, {consent}")
        }
        DirectState::Asked => format!("asks for a direct link, {consent}"),
        DirectState::Waiting => "waiting for their side to agree to a direct link".to_owned(),
        DirectState::Connecting => "opening a direct link".to_owned(),
        DirectState::Up => "direct link over the internet is up".to_owned(),
        DirectState::Linked => "already linked on the local network or through Tor".to_owned(),
        DirectState::Failed => {
            format!("no direct link, so relays are used: {}", reason(link))
        }
        _ => "no direct link".to_owned(),
    }
}

/// Says what prevents or would open the link that a file waits for. `None` if one is up or pending.
pub fn remedy(link: &DirectLink) -> Option<String> {
    let connect = format!("`tortalk connect {}` asks for a direct link", argument(link));
    match link.state {
        DirectState::Unavailable | DirectState::Asked => Some(state(link)),
        DirectState::Idle | DirectState::Suggested => Some(connect),
        DirectState::Failed => Some(format!("{connect}; the last one failed: {}", reason(link))),
        _ => None,
    }
}

/// Names the contact in a command line, by their number if a shell could misread the name.
pub fn argument(link: &DirectLink) -> &str {
    let is_plain =
        link.name.starts_with(char::is_alphabetic) && link.name.chars().all(char::is_alphanumeric);
    if is_plain { &link.name } else { link.identity.get(..16).unwrap_or(&link.identity) }
}

/// Returns true if the state is more than the absence of a direct link.
pub const fn is_noteworthy(link: &DirectLink) -> bool {
    use DirectState::{Asked, Connecting, Failed, Suggested, Up, Waiting};
    matches!(link.state, Suggested | Asked | Waiting | Connecting | Up | Failed)
}

fn reason(link: &DirectLink) -> String {
    match link.reason {
        Some(DirectReason::Safety) => "Safety is on",
        Some(DirectReason::Offline) => "torTalk is not running",
        Some(DirectReason::Never) => "your setting for this contact is `never`",
        Some(DirectReason::NotAccepted) => "you have not both accepted each other",
        Some(DirectReason::OldVersion) => "they use an older torTalk or the web app",
        Some(DirectReason::NoOwnRelay) => {
            "it is arranged through relays, and you have no working one"
        }
        Some(DirectReason::NoPeerRelay) => "it is arranged through relays, and they have none",
        Some(DirectReason::NoAnswer) => "they are offline or have not agreed",
        Some(DirectReason::Busy) => "too many other attempts were running",
        Some(DirectReason::NoPath) => {
            let (own, theirs) = (nat(link.own_nat), nat(link.their_nat));
            return format!(
                "the routers allowed no connection (your side: {own}; their side: {theirs})"
            );
        }
        _ => "the cause is unknown",
    }
    .to_owned()
}

/// Describes one side's NAT.
pub const fn nat(nat: Option<Nat>) -> &'static str {
    match nat {
        Some(Nat::None) => "no NAT",
        Some(Nat::Cone) => "cone NAT",
        Some(Nat::Symmetric) => "symmetric NAT",
        Some(Nat::NoResponse) => "no reply to STUN, so UDP may be blocked",
        Some(Nat::NoServer) => "no STUN server, or one that sees only a private address",
        Some(_) => "NAT of an unknown kind",
        None => "not known",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_commands_in_a_request_can_be_pasted() {
        for (name, who) in [("Zoë", "Zoë"), ("Anna Weber", "5f0c2a91"), ("a;b", "5f0c2a91")] {
            let mut link = DirectLink::default();
            (link.name, link.identity) = (name.to_owned(), "5f0c2a91".to_owned());
            link.state = DirectState::Asked;
            assert!(state(&link).contains(&format!("`tortalk connect {who}`")), "{name}");
        }
    }
}
