//! The mutants of this repository's programs, which measure the suite's strength, and the cases
//! that must kill them (`mutants/`; run by `cargo xtask mutants`).

use std::collections::BTreeMap;

use crate::case::Case;
use crate::spec::Level;

/// The declarations, one file per spec document.
pub const DECLARED: &[&str] = &[
    include_str!("../mutants/conventions.toml"),
    include_str!("../mutants/identity.toml"),
    include_str!("../mutants/envelope.toml"),
    include_str!("../mutants/seal.toml"),
    include_str!("../mutants/discovery.toml"),
    include_str!("../mutants/link.toml"),
    include_str!("../mutants/gossip.toml"),
    include_str!("../mutants/carrying.toml"),
    include_str!("../mutants/delivery.toml"),
    include_str!("../mutants/actions.toml"),
    include_str!("../mutants/attachments.toml"),
    include_str!("../mutants/groups.toml"),
    include_str!("../mutants/group-delivery.toml"),
    include_str!("../mutants/group-permissions.toml"),
    include_str!("../mutants/group-keys.toml"),
    include_str!("../mutants/avatars.toml"),
    include_str!("../mutants/key-chains.toml"),
    include_str!("../mutants/devices.toml"),
    include_str!("../mutants/wrappers.toml"),
    include_str!("../mutants/errands.toml"),
    include_str!("../mutants/calls.toml"),
    include_str!("../mutants/call-bridges.toml"),
    include_str!("../mutants/thin-links.toml"),
    include_str!("../mutants/contacts.toml"),
    include_str!("../mutants/relay.toml"),
    include_str!("../mutants/relaying.toml"),
    include_str!("../mutants/blobs.toml"),
    include_str!("../mutants/push.toml"),
    include_str!("../mutants/nat.toml"),
    include_str!("../mutants/tor.toml"),
    include_str!("../mutants/invites.toml"),
    include_str!("../mutants/limits.toml"),
    include_str!("../mutants/versioning.toml"),
];

/// A deliberate bug in a program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mutant {
    /// Its name in the code.
    pub name: String,
    /// `node` or `relay`.
    pub target: String,
    /// The cases that must fail.
    pub kills: Vec<String>,
}

/// The mutants for one requirement.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RequirementMutants {
    /// The mutants.
    pub mutants: Vec<Mutant>,
    /// The reason it cannot have a mutant of its own.
    pub none: Option<String>,
}

/// Parses the declarations into each requirement's mutants, by id.
///
/// # Errors
///
/// A one-line description of the problem.
pub fn declared(texts: &[&str]) -> Result<BTreeMap<String, RequirementMutants>, String> {
    let mut all = BTreeMap::<String, RequirementMutants>::new();
    for text in texts {
        let file: toml::Table = text.parse().map_err(|error| format!("mutants: {error}"))?;
        for (req, entries) in &file {
            let wrong = |what: &str| format!("mutants: {req}: {what}");
            let broken = all.entry(req.clone()).or_default();
            for (key, value) in entries.as_table().ok_or_else(|| wrong("is not a table"))? {
                if key == "none" {
                    broken.none = value.as_str().map(str::to_owned);
                    continue;
                }
                for (name, kills) in value.as_table().ok_or_else(|| wrong(key))? {
                    let kills = kills.as_array().ok_or_else(|| wrong(name))?;
                    let kills = kills.iter().filter_map(|kill| Some(kill.as_str()?.to_owned()));
                    let (name, target) = (name.clone(), key.clone());
                    broken.mutants.push(Mutant { name, target, kills: kills.collect() });
                }
            }
        }
    }
    Ok(all)
}

/// Returns the number of mutants.
#[must_use]
pub fn count() -> usize {
    let all = declared(DECLARED).unwrap_or_default();
    all.values().map(|broken| broken.mutants.len()).sum()
}

/// Renders a table of the cases and mutants for each tested MUST, with totals.
#[must_use]
pub fn table(cases: &[Case], declared: &BTreeMap<String, RequirementMutants>) -> String {
    let mut text = String::new();
    let (mut broken, mut excused, mut open) = (0, 0, Vec::new());
    let judged = tested_musts(cases);
    for (req, ids) in &judged {
        let first = ids.first().copied().unwrap_or_default();
        text += &match ids.len() {
            1 => format!("{req}  {first}\n"),
            count => format!("{req}  {first} and {} more\n", count - 1),
        };
        match declared.get(*req) {
            Some(RequirementMutants { mutants, .. }) if !mutants.is_empty() => {
                broken += 1;
                for Mutant { name, kills, .. } in mutants {
                    text += &format!("        {name}: {}\n", kills.join(" "));
                }
            }
            Some(RequirementMutants { none: Some(why), .. }) => {
                excused += 1;
                text += &format!("        none: {why}\n");
            }
            _ => open.push(*req),
        }
    }
    let mutants: usize = declared.values().map(|broken| broken.mutants.len()).sum();
    text += &format!(
        "{} MUSTs have a case: {broken} are violated by {mutants} mutants, {excused} are exempt, \
         {} are open",
        judged.len(),
        open.len()
    );
    if open.is_empty() { text } else { text + &format!("\nopen: {}", open.join(" ")) }
}

/// Returns each tested MUST with its cases.
fn tested_musts(cases: &[Case]) -> BTreeMap<&str, Vec<&str>> {
    let mut judged = BTreeMap::<&str, Vec<&str>>::new();
    for case in cases.iter().filter(|case| case.level() == Level::Must) {
        judged.entry(case.req).or_default().push(case.id);
    }
    judged
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_must_with_a_case_has_a_mutant_or_a_reason() {
        let declared = declared(DECLARED).expect("it is read");
        let cases = crate::cases::all();
        let open: Vec<&str> =
            tested_musts(&cases).into_keys().filter(|req| !declared.contains_key(*req)).collect();
        assert!(open.is_empty(), "break these once, or say why not: {open:?}");
    }

    #[test]
    fn every_mutant_breaks_a_requirement_and_names_cases_that_there_are() {
        let cases = crate::cases::all();
        let declared = declared(DECLARED).expect("it is read");
        for (req, broken) in &declared {
            assert!(crate::spec::requirement(req).is_some(), "{req} is not a requirement");
            assert_ne!(broken.mutants.is_empty(), broken.none.is_none(), "{req}: mutants or none");
            for Mutant { name, target, kills } in &broken.mutants {
                assert!(["node", "relay"].contains(&target.as_str()), "{name}");
                assert!(!kills.is_empty(), "{name} is noticed by nobody");
                for kill in kills {
                    assert!(cases.iter().any(|case| case.id == kill), "{name}: no case {kill}");
                }
            }
        }
    }
}
