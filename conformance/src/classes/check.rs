//! Checks the classes against the documents, the vectors and the cases.

use super::{Class, cases, listing, names_requirement, names_vector, requirements};
use crate::case::Case;
use crate::role::Role;
use crate::spec::PAGES;
use crate::vectors::Vector;

const CORE: &str = "core";

/// Returns one line for each error in the classes.
#[must_use]
pub fn check(classes: &[Class], cases: &[Case], vectors: &[Vector]) -> Vec<String> {
    let mut errors = Vec::new();
    for (at, class) in classes.iter().enumerate() {
        let found = check_names(class, &classes[..at], vectors);
        errors.extend(found.into_iter().map(|text| format!("{}: {text}", class.name)));
    }
    check_requirements(classes, &mut errors);
    check_vectors(classes, vectors, &mut errors);
    check_cases(classes, cases, &mut errors);
    let table = listing::table(classes);
    if !PAGES.iter().any(|(name, text)| *name == "classes.md" && text.contains(&table)) {
        errors.push(format!("classes.md must have this table:\n{table}"));
    }
    errors
}

/// Checks that all which a class names exists.
fn check_names(class: &Class, earlier: &[Class], vectors: &[Vector]) -> Vec<String> {
    let mut errors = Vec::new();
    if earlier.iter().any(|other| other.name == class.name) {
        errors.push("the name is used twice".to_owned());
    }
    // The order also rules out cycles.
    for name in &class.needs {
        if !earlier.iter().any(|other| other.name == *name && other.role == class.role) {
            errors.push(format!("needs {name}, which is no earlier class of the same role"));
        }
    }
    for name in &class.documents {
        if !PAGES.iter().any(|(page, _)| page == name) {
            errors.push(format!("there is no document {name}"));
        }
    }
    for range in class.also.iter().chain(&class.without) {
        if !requirements().iter().any(|found| names_requirement(range, &found.id)) {
            errors.push(format!("there is no requirement {range}"));
        }
    }
    for pattern in class.vectors.iter().chain(&class.without_vectors) {
        if !vectors.iter().any(|vector| names_vector(pattern, vector.object, &vector.id)) {
            errors.push(format!("there is no vector {pattern}"));
        }
    }
    errors
}

fn check_requirements(classes: &[Class], errors: &mut Vec<String>) {
    for found in requirements() {
        let count = |role: Role| {
            classes.iter().filter(|it| it.role == role && it.has_requirement(&found.id)).count()
        };
        match [Role::Node, Role::Relay].map(count) {
            [0, 0] => errors.push(format!("{} of {} is in no class", found.id, found.document)),
            [0 | 1, 0 | 1] => {}
            _ => errors.push(format!("{} is in two classes of one role", found.id)),
        }
    }
}

fn check_vectors(classes: &[Class], vectors: &[Vector], errors: &mut Vec<String>) {
    for Vector { object, id, req, .. } in vectors {
        let owners = Vec::from_iter(classes.iter().filter(|class| class.has_vector(object, id)));
        if owners.is_empty() {
            errors.push(format!("the vector {object}.json:{id} is in no class"));
        }
        let Some(core) = owners.iter().find(|class| class.name == CORE) else { continue };
        for other in req.iter().filter(|req| !core.has_requirement(req)) {
            errors.push(format!("the vector {object}.json:{id} is in the Core but cites {other}"));
        }
    }
}

fn check_cases(classes: &[Class], all: &[Case], errors: &mut Vec<String>) {
    for case in all {
        let (Case { id, req, role, .. }, used) = (case, cases::used_by(case));
        match cases::of_requirement(classes, case) {
            None => errors.push(format!("{id}: no class for a {} has {req}", role.name())),
            Some(class) if class.name == CORE && used.is_empty() => {
                errors.push(format!("{id}: list its class in conformance/src/classes/cases.rs"));
            }
            Some(_) => {}
        }
        for name in used {
            if !classes.iter().any(|class| class.name == name && class.role == *role) {
                errors.push(format!("{id}: there is no class {name} for a {}", role.name()));
            }
        }
    }
    errors.extend(cases::unused_patterns(all).map(|id| format!("there is no case {id}")));
}
