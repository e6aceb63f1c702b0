//! The pool on a stick, by which one courier joins two neighbourhoods.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::sticks::{MIB, assert_has_file, files_on, pair, queue, send_file, troubled};
use super::{bundle, carry, texts_in};
use crate::common::disk::Disk;
use crate::common::{Home, Profile, wait_until};
use crate::released_build::{NEWEST, import_cards, released_program};

const TEXT: &str = "across the river";

fn new_stick(home: &Home, name: &str) -> PathBuf {
    let stick = home.path().join(name);
    fs::create_dir(&stick).unwrap();
    stick
}

fn carrier<'h>(home: &'h Home, name: &str) -> Profile<'h> {
    let profile = home.profile(name);
    carry(&profile, None);
    profile
}

/// Returns a stranger whose pool holds a text from Ana to `ben`.
fn mailbox_computer<'h>(home: &'h Home, ben: &Profile<'_>) -> Profile<'h> {
    let (ana, mia, stick) = (carrier(home, "Ana"), carrier(home, "Mia"), new_stick(home, "first"));
    import_cards(&ana, ben);
    queue(&ana, &["Ben", TEXT]);
    let (of_ana, of_mia) = (bundle(&ana, &stick), bundle(&mia, &stick));
    assert_eq!(of_ana["pool"]["is_unfinished"].as_bool(), Some(false), "{of_ana}");
    assert_eq!(
        (count(&of_mia, "taken"), &of_mia["messages_taken"]),
        (count(&of_ana, "left"), &json!(0))
    );
    mia
}

fn count(report: &Value, field: &str) -> u64 {
    report["pool"][field].as_u64().unwrap_or_else(|| panic!("{report}"))
}

fn only_pool(stick: &Path) -> PathBuf {
    let [pool] = files_on(stick, "pool").try_into().unwrap();
    pool
}

// req: WRP-41, WRP-43
#[test]
#[ignore = "slow: proofs of work"]
fn a_stick_joins_the_mailbox_computers_of_two_neighbourhoods() {
    let home = Home::new();
    let (ben, noa, stick) = (home.profile("Ben"), carrier(&home, "Noa"), new_stick(&home, "stick"));
    let mia = mailbox_computer(&home, &ben);
    let left = count(&bundle(&mia, &stick), "left");
    let of_mia = only_pool(&stick);

    let first = bundle(&noa, &stick);
    assert_eq!((count(&first, "taken"), &first["messages_taken"]), (left, &json!(0)), "{first}");
    let before = files_on(&stick, "pool");
    assert_eq!(count(&bundle(&noa, &stick), "taken"), 0);
    let after = files_on(&stick, "pool");
    assert!(after.len() == 2 && after != before && after.contains(&of_mia), "{before:?} {after:?}");
    assert_eq!(count(&bundle(&mia, &stick), "taken"), count(&first, "left") - left);
    assert!(files_on(&stick, "pool").len() == 2 && !of_mia.exists());

    let of_noa = noa.start();
    carry(&ben, Some(&of_noa));
    let _of_ben = ben.start();
    wait_until("the text", || texts_in(&ben, "Ana") == [TEXT]);

    mia.settings("");
    assert!(bundle(&mia, &stick)["pool"].is_null());
    assert_eq!(files_on(&stick, "pool").len(), 1, "a node that has stopped carrying leaves none");
}

// req: WRP-42, WRP-43
#[test]
#[ignore = "slow: proofs of work"]
fn a_damaged_pool_is_used_as_far_as_it_is_intact() {
    let home = Home::new();
    let (ben, noa, stick) = (home.profile("Ben"), carrier(&home, "Noa"), new_stick(&home, "stick"));
    let left = count(&bundle(&mailbox_computer(&home, &ben), &stick), "left");
    let pool = only_pool(&stick);
    let intact = fs::read(&pool).unwrap();
    assert!(left >= 3, "the text and two cards");

    // The first wrapper is changed, and the last is cut off.
    let mut damaged = intact[..intact.len() - 100].to_vec();
    damaged[500] ^= 1;
    fs::write(&pool, damaged).unwrap();
    let report = troubled(&noa, &stick);
    let name = format!("tortalk-bundle/{}", pool.file_name().unwrap().display());
    assert_eq!((count(&report, "taken"), &report["damaged"]), (left - 2, &json!([name])));

    // Ben does not carry, and still finds his text.
    fs::write(&pool, intact).unwrap();
    assert!(bundle(&ben, &stick)["pool"].is_null());
    assert_eq!(texts_in(&ben, "Ana"), [TEXT]);
}

// req: WRP-41
#[test]
#[ignore = "mounting needs root"]
fn a_stick_without_room_for_the_pool_keeps_messages_and_files() {
    let (home, disk) = (Home::new(), Disk::new("size=10m"));
    let stick = disk.path();
    let (ana, ben) = pair(&home, stick);
    carry(&ana, None);
    let content = send_file(&home, &ana, "Ben", 2 * MIB);
    assert!(count(&bundle(&ana, stick), "left") > 0);

    // What is free now is reserved for messages.
    let ballast = fs::File::options().write(true).open(disk.fill()).unwrap();
    ballast.set_len(ballast.metadata().unwrap().len() - MIB as u64).unwrap();
    queue(&ana, &["Ben", TEXT]);
    let said = ana.run(&["--json", "bundle", stick.to_str().unwrap()]).stdout;
    let report: Value = serde_json::from_str(&said).unwrap();
    assert_eq!(report["pool"]["failure"], "the drive has too little free space", "{report}");
    assert_eq!((count(&report, "left"), &report["files_left"]), (0, &json!(1)), "{report}");
    assert!(report["failure"].is_null(), "{report}");
    assert!(files_on(stick, "pool").is_empty() && files_on(stick, "partial").is_empty());

    bundle(&ben, stick);
    assert_eq!(texts_in(&ben, "Ana").pop().unwrap(), TEXT);
    assert_has_file(&home, &ben, "Ana", &content);
}

// req: WRP-23
#[test]
#[ignore = "slow: needs a build of the released commit"]
fn the_released_program_ignores_a_pool_and_takes_the_messages_beside_it() {
    let home = Home::new();
    let (ana, stick) = (carrier(&home, "Ana"), new_stick(&home, "stick"));
    let ben = home.folder("Ben").run_by(&released_program(NEWEST, "tortalk"));
    ben.run(&["init", "--name", "Ben"]).ok();
    import_cards(&ana, &ben);
    queue(&ana, &["Ben", TEXT]);
    bundle(&ana, &stick);
    let pool = only_pool(&stick);
    let written = fs::read(&pool).unwrap();

    bundle(&ben, &stick);
    assert_eq!(texts_in(&ben, "Ana"), [TEXT]);
    assert!(only_pool(&stick) == pool && fs::read(&pool).unwrap() == written);
}
