//! The reasons why messages have no route, with their remedies.

use tortalk_node::control::protocol::NoRoute;

/// Describes a missing route and its remedy in one line.
pub fn no_route(waiting: &NoRoute) -> String {
    crate::views::notice_line(&waiting.reason.notice(&waiting.name))
}
