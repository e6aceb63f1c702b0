//! Tests of the classes, and of their check with one mistake at a time.

use super::*;

/// Returns the errors after a change to `spec/classes.toml`.
fn errors_after(old: &str, new: &str) -> String {
    assert!(DEFINITIONS.contains(old), "{old}");
    let classes = parse(&DEFINITIONS.replacen(old, new, 1)).expect("it is still well formed");
    check(&classes, &crate::cases::all(), &vectors::published()).join("\n")
}

#[test]
fn the_classes_agree_with_the_specification() {
    assert_eq!(errors_after("", ""), "");
}

#[test]
fn mistakes_in_the_classes_are_reported() {
    for (old, new, expected) in [
        ("documents = [\"web.md\"]", "", "WEB-01 of web.md is in no class"),
        ("[\"web.md\"]", "[\"web.md\", \"link.md\"]", "LNK-01 is in two classes"),
        ("[\"web.md\"]", "[\"webs.md\"]", "there is no document webs.md"),
        ("vectors = [\"avatars.json\"]", "", "the vector avatars.json:"),
        ("\"body.json:signal-*\",", "", "signal-request is in the Core but cites NAT-04"),
        ("name = \"core\"", "name = \"core\"\nneeds = [\"tor\"]", "core: needs tor, which is no"),
        ("\"ENV-01..04\", ", "", "no class for a relay has ENV-04"),
        ("features = [13]", "features = [14]", "classes.md must have this table"),
    ] {
        assert!(errors_after(old, new).contains(expected), "{expected}");
    }
}

#[test]
fn a_claim_includes_the_classes_that_it_needs() {
    let selection = Selection::new(&["group-files"]).expect("it exists");
    let names = Vec::from_iter(selection.classes().iter().map(|class| class.name.as_str()));
    assert_eq!(names, ["core", "actions", "attachments", "groups", "group-files"]);
    assert_eq!(selection.role(None), Ok(Some(Role::Node)));
    assert!(selection.role(Some(Role::Relay)).is_err());
    assert!(Selection::new(&["no-such-5f0c"]).is_err());
}
