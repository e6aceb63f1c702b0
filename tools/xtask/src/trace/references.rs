//! Checks the ids that documents mention: each exists, and the threat model relies only on enforced
//! requirements.

use super::Trace;
use super::spec::Id;
use crate::repo::Tree;
use crate::report::Report;

const THREATS: &str = "spec/threats.md";
/// Header prefix of the threat model's tables whose rows must cite an id.
const CANNOT: &str = "| cannot |";

/// Checks that every id in a document is in the spec. In the threat model, each must be a MUST that
/// is tested or planned, and each "cannot" must cite one.
pub(super) fn check(trace: &Trace, tree: &Tree, report: &mut Report) {
    for (path, text) in tree.matching("", ".md") {
        let spec = path.starts_with("spec/");
        let mut in_cannot = false;
        for (index, line) in text.lines().enumerate() {
            let named = ids(line);
            for id in &named {
                if let Some(problem) = trace.problem(id, path, spec) {
                    report.error(path, index + 1, problem);
                }
            }
            in_cannot = line.starts_with(CANNOT) || in_cannot && line.starts_with('|');
            let row = in_cannot && !line.starts_with(CANNOT) && !line.starts_with("|--");
            if path == THREATS && row && named.is_empty() {
                report.error(
                    path,
                    index + 1,
                    "a \"cannot\" without an id; cite the requirement that enforces it",
                );
            }
        }
    }
}

impl Trace {
    fn problem(&self, id: &Id, path: &str, spec: bool) -> Option<String> {
        let requirement = self.spec.requirements.get(id);
        let known_area = self.spec.requirements.keys().any(|other| other.same_area(id));
        match requirement {
            // Other documents may use example ids.
            None if !spec && !known_area => None,
            None if self.spec.withdrawn.contains_key(id) => None,
            None => Some(format!("{id} is not in the spec; fix the id")),
            Some(_) if path != THREATS => None,
            Some(r) if !r.keyword.is_must() => {
                Some(format!("{id} is a {}; a \"cannot\" must cite a MUST", r.keyword))
            }
            Some(_) if self.is_tested(id) || self.exceptions.is_planned(id) => None,
            Some(_) => {
                Some(format!("{id} is neither tested nor planned; cite a requirement that is"))
            }
        }
    }
}

/// Returns the ids in a line, including the one that introduces a requirement.
fn ids(line: &str) -> Vec<Id> {
    line.split(|c: char| !c.is_ascii_alphanumeric() && c != '-')
        // SHA-512 and the like are not requirement ids.
        .filter(|word| !word.starts_with("SHA-"))
        .filter_map(|word| word.parse().ok())
        .collect()
}
