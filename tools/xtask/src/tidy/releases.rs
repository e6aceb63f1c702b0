//! Pages name a release by its number. Only the table of releases, and commands, name its commit.

use crate::repo::Tree;
use crate::report::Report;

const TABLE: &str = "docs/reference/releases.md";
/// The length of git's shortest abbreviation.
const DIGITS_MIN: usize = 7;

pub(super) fn check(tree: &Tree, report: &mut Report) {
    let commits: Vec<_> = tree.text(TABLE).into_iter().flat_map(released_commits).collect();
    for (path, text) in tree.matching("", ".md").filter(|(path, _)| *path != TABLE) {
        let mut is_in_block = false;
        for (line, number) in text.lines().zip(1..) {
            is_in_block ^= line.trim_start().starts_with("```");
            // Every second part is inline code, and that is a command if it has several words.
            let parts = line.split('`').enumerate();
            let mut prose = parts.filter(|(index, part)| index % 2 == 0 || !part.contains(' '));
            let named = prose.find_map(|(_, part)| commits.iter().find(|it| part.contains(**it)));
            if let Some(commit) = named.filter(|_| !is_in_block) {
                report.error(path, number, format!("names {commit}; use its number in {TABLE}"));
            }
        }
    }
}

/// Returns the first digits of each commit in the table's row `commit`.
fn released_commits(page: &str) -> impl Iterator<Item = &str> {
    let rows = page.lines().filter(|line| line.starts_with("| commit |"));
    rows.flat_map(|row| row.split('`').skip(1).step_by(2)).filter_map(|hash| hash.get(..DIGITS_MIN))
}
