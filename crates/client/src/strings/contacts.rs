//! Notices about a contact's key, and about contacts whom messages may not reach.

use tortalk_node::control::protocol::ContactProblem;

use crate::text;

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
    crate::views::notice_line(&problem.kind.notice(&problem.name))
}
