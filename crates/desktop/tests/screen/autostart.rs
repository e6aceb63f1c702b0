//! The entries that start profiles at login.

use std::fs;

use crate::harness::{App, Desktop, Profile, wait_eq};

const SWITCH: &str = "Open at login";

/// The `Exec` lines of all entries, sorted.
fn commands(desktop: &Desktop) -> Vec<String> {
    let files = fs::read_dir(desktop.home().join(".config/autostart")).into_iter().flatten();
    let entries = files.flatten().filter_map(|file| fs::read_to_string(file.path()).ok());
    let command = |entry: String| Some(entry.split_once("Exec=")?.1.lines().next()?.to_owned());
    let mut commands: Vec<String> = entries.filter_map(command).collect();
    commands.sort();
    commands
}

fn command_for(profile: &Profile) -> String {
    let program = fs::canonicalize(env!("CARGO_BIN_EXE_tortalk-desktop")).expect("it exists");
    format!(r#""{}" "--hidden" "--profile" "{}""#, program.display(), profile.dir().display())
}

fn open_settings<'a>(desktop: &'a Desktop, profile: &Profile) -> App<'a> {
    let app = desktop.launch(profile);
    app.wait_for("Settings");
    app.key("ctrl+comma");
    app
}

#[test]
#[ignore = "slow: real windows"]
fn each_profile_has_its_own_entry() {
    let desktop = Desktop::new();
    let (alice, work) = (desktop.profile("Alice"), desktop.profile("Work"));
    let (for_alice, for_work) = (command_for(&alice), command_for(&work));
    let app = open_settings(&desktop, &alice);
    app.click(SWITCH);
    wait_eq(|| commands(&desktop), [&*for_alice]);
    app.quit();

    let app = open_settings(&desktop, &work);
    let switch = app.wait_for(SWITCH);
    assert_eq!(commands(&desktop), [&*for_alice]);
    assert!(!switch.is_on(), "this profile does not start at login");
    app.click(SWITCH);
    wait_eq(|| commands(&desktop), [&*for_alice, &*for_work]);
    wait_eq(|| app.wait_for(SWITCH).is_on(), true);
    app.click(SWITCH);
    wait_eq(|| commands(&desktop), [&*for_alice]);
}

#[test]
#[ignore = "slow: real windows"]
fn a_profile_has_one_entry_whether_or_not_the_start_names_it() {
    let desktop = Desktop::new();
    let work = desktop.profile("Work");
    let app = open_settings(&desktop, &work);
    app.click(SWITCH);
    wait_eq(|| commands(&desktop), [command_for(&work)]);
    app.quit();

    let app = desktop.spawn(&mut desktop.command(env!("CARGO_BIN_EXE_tortalk-desktop")));
    app.focus();
    app.wait_for("Settings");
    app.key("ctrl+comma");
    assert!(app.wait_for(SWITCH).is_on());
    app.click(SWITCH);
    wait_eq(|| commands(&desktop).len(), 0);
}

#[test]
#[ignore = "slow: real windows"]
fn the_switch_follows_an_entry_that_the_desktop_disables() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let app = open_settings(&desktop, &alice);
    app.click(SWITCH);
    wait_eq(|| app.wait_for(SWITCH).is_on(), true);
    for file in fs::read_dir(desktop.home().join(".config/autostart")).expect("a folder") {
        let path = file.expect("an entry").path();
        let entry = fs::read_to_string(&path).expect("a file");
        fs::write(path, entry + "Hidden=true\n").expect("a disk");
    }
    wait_eq(|| app.wait_for(SWITCH).is_on(), false);
}
