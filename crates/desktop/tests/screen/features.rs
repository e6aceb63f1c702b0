//! Cargo unifies features across a test build, so a dev-dependency can enable one that the
//! released binary lacks. The other tests would then pass on a program that users do not get.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

/// Crates whose features decide how the app talks to the operating system.
const PLATFORM_CRATES: [&str; 10] = [
    "accesskit_winit",
    "arboard",
    "eframe",
    "egui",
    "egui-winit",
    "glutin",
    "ksni",
    "rfd",
    "winit",
    "zbus",
];

#[test]
fn tests_use_the_features_that_users_get() {
    let released = features(&["--package", "tortalk-desktop", "--edges", "normal"]);
    let tested = features(&["--workspace", "--edges", "normal,dev"]);
    for name in PLATFORM_CRATES {
        assert_eq!(released[name], tested[name], "features of {name}, released and tested");
    }
    for feature in ["accesskit", "clipboard", "wayland", "x11"] {
        assert!(released["eframe"].contains(feature), "eframe lacks the feature {feature}");
    }
}

/// The enabled features of each crate in a dependency tree.
fn features(selection: &[&str]) -> BTreeMap<String, BTreeSet<String>> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(env!("CARGO_MANIFEST_DIR")).args(["tree", "--frozen", "--prefix", "none"]);
    let output = cargo.args(["--format", "{p}|{f}|"]).args(selection).output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let mut crates = BTreeMap::<String, BTreeSet<String>>::new();
    for line in String::from_utf8_lossy(&output.stdout).lines() {
        let (Some(name), Some(list)) = (line.split(' ').next(), line.split('|').nth(1)) else {
            continue;
        };
        crates.entry(name.to_owned()).or_default().extend(list.split(',').map(str::to_owned));
    }
    crates
}
