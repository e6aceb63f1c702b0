//! Reports the direct links that are up, and why the latest attempts failed. It sends nothing,
//! because a STUN query needs consent too.

use tortalk_node::control::protocol::{DirectLink, DirectReason, DirectState, Nat};

use super::finding::FindingText;
use super::{Check, Findings, says};
use crate::text;

pub(super) fn check(links: &[DirectLink], found: &mut Findings) {
    for link in links {
        let name = text::one_line(&link.name);
        if link.state == DirectState::Up {
            found.good(Check::Direct, says!("direct-up", name = name));
        } else if link.reason == Some(DirectReason::NoPath) {
            found.note(Check::Direct, explain(link, name));
        }
    }
}

/// Names the first cause that the user can change, or else the contact's.
fn explain(link: &DirectLink, name: String) -> FindingText {
    match (link.own_nat, link.their_nat) {
        (Some(Nat::NoServer), _) => says!("direct-no-server", name = name),
        (Some(Nat::NoResponse), _) => says!("direct-udp-blocked", name = name),
        (_, Some(Nat::NoServer | Nat::NoResponse)) => says!("direct-peer-no-address", name = name),
        (Some(Nat::Symmetric), _) => says!("direct-symmetric", name = name),
        (_, Some(Nat::Symmetric)) => says!("direct-peer-symmetric", name = name),
        _ => says!("direct-no-path", name = name),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_address_is_blamed_before_a_symmetric_nat() {
        for (own, theirs, id) in [
            (Nat::NoServer, Nat::Symmetric, "direct-no-server"),
            (Nat::NoResponse, Nat::NoResponse, "direct-udp-blocked"),
            (Nat::Symmetric, Nat::NoResponse, "direct-peer-no-address"),
            (Nat::Symmetric, Nat::Symmetric, "direct-symmetric"),
            (Nat::Cone, Nat::Symmetric, "direct-peer-symmetric"),
            (Nat::Cone, Nat::Unknown, "direct-no-path"),
        ] {
            let mut link = DirectLink::default();
            (link.own_nat, link.their_nat) = (Some(own), Some(theirs));
            assert_eq!(explain(&link, "Bob".to_owned()).id, id);
        }
    }
}
