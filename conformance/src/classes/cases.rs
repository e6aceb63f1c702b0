//! The classes that a case uses: that of its requirement, and those of its set-up and its probes.

use super::{Class, Selection, all};
use crate::case::Case;
use crate::glob::matches;

/// The cases that use a class besides that of their requirement and those of [`Case::needs`].
/// A Core case has to match a row too, so that a new kind of case does not get there by default.
#[rustfmt::skip] // a table
const USES: &[(&str, &[&str])] = &[
    ("core", &[
        "attack.*", "body.*", "card.*", "cards.*", "chain.*", "delivery.*", "envelope.*", "frame.*",
        "gossip.*", "limits.*", "link.*", "origin.*", "record.*", "seal.*", "state.*",
    ]),
    ("history", &[
        "action.deleted-cancelled", "action.deleted-not-resent", "action.deletion-counted",
        "action.deletion-resent", "action.older-refused", "timer.state-repeated",
    ]),
    ("clocks", &["cards.own-sequence"]),
    ("discovery", &["dialled.*", "discovery.*"]),
    ("requests", &[
        "ask.*", "cards.own-sequence", "contacts.*", "request.*", "tor.apart", "tor.cut",
        "tor.long-reply", "tor.methods", "tor.names",
    ]),
    ("recovery", &["group.revoked-key", "moved.*", "nat.successor"]),
    ("carrying", &["carry.*", "origin.life-bound"]),
    ("relaying", &["relays.*"]),
    ("actions", &["action.*", "timer.*"]),
    ("attachments", &["file.*", "fragment.*"]),
    ("avatars", &["avatar.*"]),
    ("key-chains", &["key-chain.*"]),
    ("groups", &[
        "ask.member-*", "group.*", "relays.ask-member", "relays.stuck-*", "request.of-invitee",
        "request.of-outsider", "request.of-removed", "request.through-group-off",
    ]),
    ("devices", &["device.*"]),
    ("calls", &["call.*"]),
    ("wrappers", &["bundle.*", "pool.*"]),
    ("nat", &["nat.*", "signal.*"]),
    ("tor", &["tor.*"]),
];

/// Returns the fewest classes whose claim selects the case.
#[must_use]
pub fn of_case(case: &Case) -> Vec<&'static str> {
    let mut used = used_by(case);
    used.extend(of_requirement(all(), case).map(|class| class.name.as_str()));
    used.sort_unstable();
    used.dedup();
    let is_needed_by = |name: &str, other: &str| {
        name != other && Selection::new(&[other]).is_ok_and(|needed| needed.has_class(name))
    };
    let is_implied = |name: &&str| used.iter().any(|other| is_needed_by(name, other));
    used.iter().copied().filter(|name| !is_implied(name)).collect()
}

pub(super) fn of_requirement<'a>(classes: &'a [Class], case: &Case) -> Option<&'a Class> {
    classes.iter().find(|class| class.role == case.role && class.has_requirement(case.req))
}

/// Returns the classes that the case uses apart from its requirement.
pub(super) fn used_by(case: &Case) -> Vec<&'static str> {
    let rows = USES.iter().filter(|(_, ids)| ids.iter().any(|id| matches(id, case.id)));
    rows.map(|(class, _)| *class).chain(case.needs.iter().copied().map(of_feature_group)).collect()
}

/// Returns the patterns of the table that match none of these cases.
pub(super) fn unused_patterns(cases: &[Case]) -> impl Iterator<Item = &'static str> {
    let patterns = USES.iter().flat_map(|(_, ids)| ids.iter().copied());
    patterns.filter(move |id| !cases.iter().any(|case| matches(id, case.id)))
}

/// The groups of a features file have the names of their classes, with these exceptions.
fn of_feature_group(group: &'static str) -> &'static str {
    match group {
        "links" | "gossip" => "core",
        "mdns" => "discovery",
        "relays" => "relaying",
        other => other,
    }
}
