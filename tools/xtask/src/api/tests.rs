//! Tests of the API check on a small crate, with the real rustdoc and compiler.

use std::collections::BTreeSet;

use super::*;

/// Released code, its replacement, and the item that must be reported, if any.
const CHANGES: &[(&str, &str, &str)] = &[
    ("pub fn removed() {}", "", "removed"),
    ("pub fn retyped(_: Option<u64>) {}", "pub fn retyped(_: u64) {}", "retyped"),
    ("pub fn result() -> u8 { 0 }", "pub fn result() -> u16 { 0 }", "result"),
    ("pub const fn constant() {}", "pub fn constant() {}", "constant"),
    ("pub fn bounded<T>(_: T) {}", "pub fn bounded<T: Copy>(_: T) {}", "bounded"),
    ("pub const LIMIT: u8 = 1;", "pub const LIMIT: u16 = 1;", "LIMIT"),
    (
        "pub struct Grown { pub a: u8 }",
        "pub struct Grown { pub a: u8, pub b: u8 }",
        "Grown (construction)",
    ),
    ("pub struct Field(pub String, u8);", "pub struct Field(pub Box<String>, u8);", "Field.0"),
    ("#[derive(Clone)] pub struct Derived;", "pub struct Derived;", "Derived (impl Clone)"),
    ("pub struct Shared(u8);", "pub struct Shared(std::cell::Cell<u8>);", "Shared (impl Sync)"),
    ("pub enum Shrunk { A, B }", "pub enum Shrunk { A }", "Shrunk::B (construction)"),
    (
        "pub trait Open { fn a(&self); }",
        "pub trait Open { fn a(&self); fn b(&self); }",
        "Open (implementation)",
    ),
    (
        "pub struct S; impl S { pub fn get(&self, _: &u8) -> &str { \"\" } \
         pub async fn run(self) {} }",
        "pub struct S; impl S { pub fn get(&self, _: &u8) -> &str { \"\" } pub fn run(self) {} }",
        "S::run",
    ),
    ("pub enum Extended { A(u8) }", "pub enum Extended { A(u8), B }", ""),
    ("pub fn generic(_: u8) {}", "pub fn generic(_: impl Into<u64>) {}", ""),
    (
        "#[non_exhaustive] pub struct Roomy { pub a: u8 }",
        "#[non_exhaustive] pub struct Roomy { pub a: u8, pub b: u8 }",
        "",
    ),
    (
        "mod inner { pub struct Old(pub u8); } pub use inner::Old; pub fn take(_: Old) {}",
        "pub struct New(pub u8); #[deprecated] pub use New as Old; pub fn take(_: New) {}",
        "",
    ),
];

fn workspace(root: &Path, source: &str) {
    let package = "[package]\nname = \"tortalk-a\"\nversion = \"0.1.0\"\nedition = \"2024\"\n";
    for (path, text) in [
        ("Cargo.toml", "[workspace]\nresolver = \"3\"\nmembers = [\"crates/*\"]\n"),
        ("Cargo.lock", "version = 4\n\n[[package]]\nname = \"tortalk-a\"\nversion = \"0.1.0\"\n"),
        ("crates/a/Cargo.toml", package),
        ("crates/a/src/lib.rs", source),
    ] {
        write(&root.join(path), text).expect("written");
    }
}

#[test]
fn breaking_changes_are_reported_and_compatible_ones_are_not() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let [released, current, work] = ["released", "current", "work"].map(|n| folder.path().join(n));
    workspace(&released, &CHANGES.iter().map(|change| change.0).collect::<String>());
    workspace(&current, &CHANGES.iter().map(|change| change.1).collect::<String>());
    let record = Record::of_workspace(&released, &work).expect("it is documented");
    assert_eq!(record.skipped, [""; 0]);
    let broken = |tree: &Path| -> BTreeSet<String> {
        let libraries = Libraries::build(tree).expect("it compiles");
        let breaks = compare(&record, &libraries, &work).expect("the compiler runs");
        breaks.into_iter().map(|(probe, _)| probe.item.replace("tortalk_a::", "")).collect()
    };
    assert_eq!(broken(&released), BTreeSet::new());
    let expected = CHANGES.iter().map(|change| change.2.to_owned()).filter(|item| !item.is_empty());
    assert_eq!(broken(&current), expected.collect());
}
