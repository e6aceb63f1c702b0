//! The features that a target declares (`spec/annex-targets.md`, section 6).

use std::collections::BTreeMap;

use toml::{Table, Value};

use crate::case::Case;
use crate::role::Role;
use crate::spec;

/// The feature groups. All but `links` may be absent.
pub const GROUPS: &[&str] = &[
    "links",
    "discovery",
    "mdns",
    "gossip",
    "carrying",
    "wrappers",
    "requests",
    "relays",
    "tor",
    "relay",
    "blobs",
    "websocket",
    "stun",
    "push",
    "errands",
    "call-bridges",
];

/// A features file. Without one, a target is assumed to implement everything.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Features {
    /// The target's role.
    pub role: Option<Role>,
    /// Groups of cases that are not run.
    pub absent: Vec<String>,
    /// Requirements that it does not meet, each with its reason.
    pub unmet: BTreeMap<String, String>,
    /// Limits that are lower than the spec's.
    pub limits: BTreeMap<String, u64>,
}

impl Features {
    /// Parses a features file.
    ///
    /// # Errors
    ///
    /// A one-line description of the problem.
    pub fn read(text: &str) -> Result<Self, String> {
        let table: Table = text.parse().map_err(|error: toml::de::Error| error.to_string())?;
        let mut features = Self::default();
        let mut ids = Vec::new();
        for (name, value) in &table {
            match name.as_str() {
                "role" => features.role = Some(role(value)?),
                "absent" => features.absent = groups(value)?,
                "keeps_not" => ids = texts(name, value)?,
                "limits" => features.limits = limits(value)?,
                "reasons" => {}
                _ => return Err(format!("unknown key {name}")),
            }
        }
        let reasons = table.get("reasons").and_then(Value::as_table).cloned().unwrap_or_default();
        for id in ids {
            if spec::requirement(&id).is_none() {
                return Err(format!("keeps_not: there is no requirement {id}"));
            }
            let reason = reasons.get(&id).and_then(Value::as_str).unwrap_or_default().trim();
            if reason.is_empty() {
                return Err(format!("keeps_not: {id} has no reason; add it to `reasons`"));
            }
            features.unmet.insert(id, reason.to_owned());
        }
        match reasons.keys().find(|id| !features.unmet.contains_key(*id)) {
            Some(id) => Err(format!("reasons: {id} is not in keeps_not")),
            None => Ok(features),
        }
    }

    /// Returns a group that the case needs and the target lacks, if any.
    #[must_use]
    pub fn lacks(&self, case: &Case) -> Option<&str> {
        let needed = groups_of(case);
        self.absent.iter().map(String::as_str).find(|absent| needed.contains(absent))
    }
}

/// Returns the optional groups that a case needs: those it exercises, and that of its requirement's
/// document.
#[must_use]
pub fn groups_of(case: &Case) -> Vec<&'static str> {
    if case.id.starts_with("relay-websocket.") {
        return vec!["relay", "websocket"];
    }
    if case.id.starts_with("relay-stun.") {
        return vec!["relay", "stun"];
    }
    if case.id.starts_with("push.") {
        return vec!["relay", "push"];
    }
    if case.id.starts_with("errand.") {
        return vec!["relay", "errands"];
    }
    if case.id.starts_with("call-bridge.") {
        return vec!["relay", "call-bridges"];
    }
    if case.role == Role::Relay {
        return if case.req.starts_with("BLB-") { vec!["relay", "blobs"] } else { vec!["relay"] };
    }
    let area = case.id.split('.').next().unwrap_or_default();
    let document = spec::requirement(case.req).map_or("", |found| found.document);
    let mut groups = match area {
        "link" | "record" | "frame" | "attack" => Vec::new(),
        // The target dials a beacon of the suite.
        "dialled" | "discovery" => vec!["discovery"],
        "mdns" => vec!["mdns"],
        "carry" => vec!["carrying"],
        "request" | "ask" | "contacts" | "device" => vec!["requests"],
        "relays" | "nat" => vec!["relays"],
        // Traffic through Tor goes to a relay.
        "tor" => vec!["tor", "relays"],
        _ => vec!["gossip"],
    };
    groups.extend(match document {
        "discovery.md" => Some("discovery"),
        "carrying.md" => Some("carrying"),
        "wrappers.md" => Some("wrappers"),
        "contacts.md" | "recovery.md" => Some("requests"),
        "relaying.md" => Some("relays"),
        "tor.md" => Some("tor"),
        "gossip.md" | "delivery.md" | "actions.md" | "attachments.md" | "groups.md"
        | "history.md" | "clocks.md" | "restores.md" | "group-keys.md" | "group-delivery.md"
        | "group-files.md" | "group-links.md" | "group-settings.md" => Some("gossip"),
        _ => None,
    });
    groups.extend(case.needs);
    if groups.iter().any(|group| ["carrying", "requests", "relays", "tor"].contains(group)) {
        groups.push("gossip");
    }
    groups
}

fn role(value: &Value) -> Result<Role, String> {
    match value.as_str() {
        Some("node") => Ok(Role::Node),
        Some("relay") => Ok(Role::Relay),
        _ => Err("role: \"node\" or \"relay\"".to_owned()),
    }
}

fn texts(name: &str, value: &Value) -> Result<Vec<String>, String> {
    let wrong = || format!("{name}: expected a list of strings");
    let list = value.as_array().ok_or_else(wrong)?;
    list.iter().map(|text| text.as_str().map(str::to_owned).ok_or_else(wrong)).collect()
}

fn groups(value: &Value) -> Result<Vec<String>, String> {
    let names = texts("absent", value)?;
    match names.iter().find(|name| !GROUPS.contains(&name.as_str()) || *name == "links") {
        Some(name) if name == "links" => Err("absent: links cannot be absent".to_owned()),
        Some(name) => Err(format!("absent: there is no group {name}; {}", GROUPS.join(", "))),
        None => Ok(names),
    }
}

fn limits(value: &Value) -> Result<BTreeMap<String, u64>, String> {
    let table = value.as_table().ok_or("limits: expected a table of numbers")?;
    let number = |name: &String, value: &Value| {
        let number = value.as_integer().and_then(|n| u64::try_from(n).ok());
        number.map(|n| (name.clone(), n)).ok_or_else(|| format!("limits: {name} is not a number"))
    };
    table.iter().map(|(name, value)| number(name, value)).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::cases;

    #[test]
    fn the_annex_has_a_good_example() {
        let annex = include_str!("../../spec/annex-targets.md");
        let (_, after) = annex.split_once("```toml\n").expect("it has an example");
        let (example, _) = after.split_once("```").expect("which ends");
        let features = Features::read(example).expect("it can be read");
        assert_eq!(features.role, Some(Role::Node));
        assert!(features.unmet.contains_key("LNK-12"));
        assert_eq!(features.limits.get("mailbox_bytes"), Some(&1_048_576));
        for group in GROUPS {
            assert!(annex.contains(&format!("`{group}`")), "{group}");
        }
    }

    #[test]
    fn wrong_files_are_refused_with_the_line_that_is_wrong() {
        let wrong = |text: &str| Features::read(text).expect_err(text);
        assert!(wrong("absent = [\"no-such-5f0c\"]").contains("no-such-5f0c"));
        assert!(wrong("absent = [\"links\"]").contains("cannot be absent"));
        assert!(wrong("keeps_not = [\"LNK-12\"]").contains("no reason"));
        assert!(wrong("keeps_not = [\"ZZZ-12\"]").contains("ZZZ-12"));
        assert!(wrong("reasons = { LNK-12 = \"so\" }").contains("keeps_not"));
        assert!(wrong("more = 1").contains("more"));
        assert!(wrong("role = \"both\"").contains("role"));
    }

    /// Returns the ids of the cases that are skipped when this group is absent.
    fn without(group: &str) -> BTreeSet<&'static str> {
        let absent = vec![group.to_owned()];
        let features = Features { absent, ..Features::default() };
        let left_out = cases::all().into_iter().filter(|case| features.lacks(case).is_some());
        left_out.map(|case| case.id).collect()
    }

    #[test]
    fn an_absent_group_leaves_out_all_that_needs_it_and_nothing_else() {
        let areas = |group| -> BTreeSet<&'static str> {
            without(group).into_iter().filter_map(|id| id.split('.').next()).collect()
        };
        assert_eq!(areas("blobs"), ["blob"].into());
        assert_eq!(areas("stun"), ["relay-stun"].into());
        assert_eq!(areas("errands"), ["errand"].into());
        assert_eq!(areas("tor"), ["nat", "tor"].into());
        assert_eq!(areas("relays"), ["call", "file", "nat", "relays", "request", "tor"].into());
        assert_eq!(areas("discovery"), ["dialled", "discovery", "gossip", "link"].into());
        assert_eq!(areas("carrying"), ["ask", "carry", "gossip", "origin", "request"].into());
        let [relays, carrying, gossip, relay] =
            ["relays", "carrying", "gossip", "relay"].map(without);
        for case in cases::all() {
            let id = case.id;
            let with_relays = id.starts_with("relays.") || id.starts_with("tor.");
            assert!(!with_relays || (relays.contains(id) && gossip.contains(id)), "{id}");
            assert!(!id.starts_with("carry.") || carrying.contains(id), "{id}");
            assert!(!id.starts_with("link.") || !gossip.contains(id), "{id}");
            assert_eq!(case.role == Role::Relay, relay.contains(id), "{id}");
        }
    }
}
