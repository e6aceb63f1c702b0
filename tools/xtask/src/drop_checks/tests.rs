use super::*;

const CODE: &str = "\
fn parse() {
    // req: ENV-01
    if a == 1 || (b && f(|x| { x })) {
        return;
    }
    // req: ENV-02
    // Because of this.
    if let Some(x) = y
        && x > 3 // why
    {
        return;
    }
    // req: ENV-03
    let z = if q { 1 } else { 2 };
    // req: ENV-01
    if e {
        return;
    }
    // req: ENV-04
    (if g { 1 } else { 2 });
}
#[cfg(test)]
mod tests {
    // req: ENV-01, ENV-02, ENV-03, ENV-04
    #[test]
    fn all() {}
}
";

fn tree() -> Tree {
    Tree::of(&[("crates/a/src/lib.rs", CODE)])
}

#[test]
fn only_ifs_below_their_tag_are_checks() {
    let found = candidates(&tree());
    let places: Vec<_> =
        found.iter().map(|(id, c)| format!("{id} {}", format_sites(&c.sites))).collect();
    assert_eq!(places, ["ENV-01 a/src/lib.rs:2, a/src/lib.rs:15", "ENV-02 a/src/lib.rs:6"]);
    assert_eq!(names(&found.values().next().expect("two").tests), "a: tests::all");
}

#[test]
fn every_site_of_a_check_is_disabled() {
    let found = candidates(&tree());
    let without = |id: &str| {
        let candidate = &found[&id.parse::<Id>().expect("an id")];
        let checks = candidate.sites.iter().map(|site| (site, "false".to_owned()));
        sites::guard_checks(CODE, &Vec::from_iter(checks))
    };
    let first = without("ENV-01");
    assert!(first.contains("if false && (a == 1 || (b && f(|x| { x }))) {"), "{first}");
    assert!(first.contains("if false && (e) {"), "{first}");
    assert!(first.contains("if let Some(x) = y\n"), "{first}");
    let second = without("ENV-02");
    assert!(second.contains("if false && let Some(x) = y\n        && x > 3 // why\n    {"));
    assert!(second.contains("if e {"), "{second}");
}

#[test]
fn sampling_depends_only_on_the_seed() {
    let drawn = |seed| {
        let mut items: Vec<u32> = (0..50).collect();
        shuffle(&mut items, seed);
        items
    };
    assert_eq!(drawn(7), drawn(7));
    assert_ne!(drawn(7), drawn(8));
    let mut sorted = drawn(7);
    sorted.sort_unstable();
    assert_eq!(sorted, (0..50).collect::<Vec<_>>());
}

/// A one-crate workspace with four checks: one with a good test, one whose test misses it, one with
/// a `let` binding, and one whose test always fails.
const LIBRARY: &str = "\
//! A crate.
pub const fn half(x: u32) -> Option<u32> {
    // req: ABC-01
    if x % 2 == 1 {
        return None;
    }
    // req: ABC-02
    if x > 100 {
        return None;
    }
    // req: ABC-04
    if x == 0 {
        return None;
    }
    Some(x / 2)
}
pub fn one(x: bool) -> u32 {
    let y;
    // req: ABC-03
    if let z = x && z {
        y = 1;
    } else {
        return 0;
    }
    y
}
#[cfg(test)]
mod tests {
    use super::*;
    // req: ABC-01, ABC-02, ABC-03
    #[test]
    fn odd_numbers_have_no_half() {
        assert_eq!(half(3), None);
        assert_eq!(one(true), 1);
    }
    // req: ABC-04
    #[test]
    fn wrong() {
        assert_eq!(half(2), None);
    }
}
";

#[test]
fn test_that_misses_its_check_is_reported() {
    judge_library(1);
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "mounting needs root"]
fn parallel_runs_have_their_own_switches() {
    judge_library(4);
}

fn judge_library(jobs: usize) {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let manifest = "[package]\nname = \"tortalk-a\"\nversion = \"0.1.0\"\nedition = \"2024\"\n";
    let lock = "version = 4\n\n[[package]]\nname = \"tortalk-a\"\nversion = \"0.1.0\"\n";
    for (path, text) in [
        ("Cargo.toml", "[workspace]\nresolver = \"3\"\nmembers = [\"crates/*\"]\n"),
        ("Cargo.lock", lock),
        ("crates/a/Cargo.toml", manifest),
        ("crates/a/src/lib.rs", LIBRARY),
    ] {
        let path = folder.path().join(path);
        std::fs::create_dir_all(path.parent().expect("has a folder")).expect("created");
        std::fs::write(path, text).expect("written");
    }
    let tree = Tree::load(folder.path()).expect("readable");
    let found = candidates(&tree);
    let scratch = Scratch::prepare(folder.path(), &tree, checks(&found), jobs > 1);
    let scratch = scratch.expect("copied");
    let none = Test { package: "a".into(), target: Target::Library, name: Some("none".into()) };
    assert!(matches!(scratch.run(None, &none), Ok(TestRun::Missing)));
    let verdicts = in_parallel(&Vec::from_iter(&found), jobs, |(id, candidate)| {
        let verdict = judge(&scratch, id, candidate).expect("the test runs");
        let (noticed, _, text) = verdict.describe(&candidate.tests);
        (noticed, text)
    });
    let expected = [
        (true, "fails without the check"),
        (false, "PASSES WITHOUT IT"),
        (true, "fails without the check"),
        (false, "fails even with the check"),
    ];
    assert_eq!(verdicts, expected);
    std::fs::write(folder.path().join("crates/a/src/lib.rs"), "fn broken(").expect("written");
    let broken = Scratch::prepare(folder.path(), &tree, std::iter::empty(), false);
    assert!(broken.is_err_and(|why| why.contains("unclosed delimiter")));
}
