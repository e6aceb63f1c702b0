//! Notices about a contact's key, and about contacts whom messages may not reach.

use tortalk_node::control::protocol::{ContactProblem, ProblemKind};

use crate::text;

/// The remedy for most problems.
const EXCHANGE: &str = "exchange fresh invites (`tortalk address`, then `tortalk contacts add`)";

/// Returns the notice for a contact who has a new key that the user has not verified.
pub fn key_changed(name: &str) -> String {
    format!(
        "{} has a new key, confirmed with their recovery code: check the safety number with \
         `tortalk contacts verify`",
        text::one_line(name)
    )
}

/// Returns the warning for a contact whose recovery code was used by two identities.
pub fn claimed(name: &str) -> String {
    let name = text::one_line(name);
    format!(
        "Someone else also claims to be {name}, using their recovery code: compare the safety \
         number with {name} in person or by phone (`tortalk contacts verify`)"
    )
}

/// Describes a problem and its remedy in one line.
pub fn problem(problem: &ContactProblem) -> String {
    let name = text::one_line(&problem.name);
    match problem.kind {
        ProblemKind::KeyDisowned => format!(
            "{name}'s key was reported stolen, and no new key is proved to be theirs: ask them in \
             person or by phone before you accept a request in their name"
        ),
        ProblemKind::KeyRevoked => {
            format!("{name}'s key is revoked: you can still read the conversation, but not write")
        }
        ProblemKind::UnprovedSuccessor => format!(
            "someone claims to be {name} with a new key, without proof: ask {name} in person or \
             by phone, and remove the old contact if it is true"
        ),
        ProblemKind::NotAccepted => format!(
            "{name} is online but does not have you as a contact: ask them to add you again"
        ),
        ProblemKind::RelaysUnreachable => {
            format!(
                "no relay of {name} can be used: it may be down for now, an onion relay needs \
                 `tortalk tor on`, and an unencrypted relay is used only if you add it yourself; \
                 if a relay is gone for good, {EXCHANGE}"
            )
        }
        ProblemKind::NoOnionAddress => format!(
            "{name} cannot be reached through Tor, because you do not have their onion address and \
             they have no usable relay: ask them to update torTalk, and to send you an invite \
             from `tortalk address --tor` or with a relay"
        ),
        ProblemKind::NewKeyUnconfirmed => format!(
            "{name} has not confirmed your new key yet and may still write to the old one: if \
             they have been online, ask them to accept your request, or {EXCHANGE}; with Safety \
             on, both need a relay or a network that you both trust"
        ),
        ProblemKind::NoKey => format!(
            "no current key of {name} is known, so messages are waiting for one: if they have been \
             online, check this computer's clock, and if it is correct, {EXCHANGE}"
        ),
        ProblemKind::Unanswered => format!(
            "{name} has not answered for more than a day: if they have been online, {EXCHANGE}"
        ),
        _ => format!("messages may not reach {name}: {EXCHANGE}"),
    }
}
