//! The classes as text: for a terminal, and for `spec/classes.md`.

use super::{Class, of_case, split_id};
use crate::case::Case;
use crate::spec::Level;
use crate::vectors::Vector;

/// Describes a class with all of its requirement ids and vector files.
#[must_use]
pub fn describe(class: &Class, cases: &[Case], vectors: &[Vector]) -> String {
    let musts = class.requirements.iter().filter(|found| found.level == Level::Must).count();
    let files = vectors.chunk_by(|one, next| one.object == next.object).filter_map(|file| {
        let own = file.iter().filter(|one| class.has_vector(one.object, &one.id)).count();
        (own > 0).then(|| format!("{}.json ({own} of {})", file[0].object, file.len()))
    });
    let used = Vec::from_iter(cases.iter().map(of_case).filter(|all| all.contains(&&*class.name)));
    let shared = used.iter().filter(|all| all.len() > 1).count();
    let rows = [
        ("needs", class.needs.join(", ")),
        ("documents", class.documents.join(", ")),
        ("feature bits", feature_bits(class)),
        ("requirements", format!("{} ({musts} MUSTs): {}", class.requirements.len(), ids(class))),
        ("vectors", Vec::from_iter(files).join(", ")),
        ("cases", format!("{}, and {shared} together with other classes", used.len() - shared)),
    ];
    let mut text = format!("{} ({}): {}\n", class.name, class.role.name(), class.about);
    for (name, value) in rows.iter().filter(|(_, value)| !value.is_empty()) {
        text += &format!("  {name:<13}{value}\n");
    }
    text
}

/// Returns the table of `spec/classes.md`.
pub(super) fn table(classes: &[Class]) -> String {
    let mut text = "| class | for a | subject | requirements | needs | feature bits |\n".to_owned();
    text += "|---|---|---|---|---|---|\n";
    for class in classes {
        let Class { name, role, about, documents, also, without, .. } = class;
        let links = Vec::from_iter(documents.iter().map(|name| format!("[{name}]({name})")));
        let sources = match (links.is_empty(), without.is_empty(), also.is_empty()) {
            (true, ..) => also.join(", ").replace("..", " to "),
            (false, true, true) => links.join(", "),
            (false, false, true) => format!("most of {}", links.join(", ")),
            (false, true, false) => format!("{}, and some of other documents", links.join(", ")),
            (false, false, false) => {
                format!("most of {}, and some of other documents", links.join(", "))
            }
        };
        let needs = Vec::from_iter(class.needs.iter().map(|name| format!("`{name}`"))).join(", ");
        let (role, bits) = (role.name(), feature_bits(class));
        text += &format!("| `{name}` | {role} | {about} | {sources} | {needs} | {bits} |\n");
    }
    text
}

fn feature_bits(class: &Class) -> String {
    Vec::from_iter(class.features.iter().map(i64::to_string)).join(", ")
}

/// Lists the ids, with consecutive ones as a range.
fn ids(class: &Class) -> String {
    let all = Vec::from_iter(class.requirements.iter().filter_map(|found| split_id(&found.id)));
    let runs = all.chunk_by(|one, next| (one.0, one.1 + 1) == *next).map(|run| match run {
        [(area, first), .., (_, last)] => format!("{area}-{first:02}..{last:02}"),
        _ => format!("{}-{:02}", run[0].0, run[0].1),
    });
    Vec::from_iter(runs).join(" ")
}
