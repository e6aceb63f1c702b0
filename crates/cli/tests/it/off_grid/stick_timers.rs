//! Disappearing files that need several trips of a stick.

use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use super::bundle;
use super::sticks::{MIB, files_on, pair, queue, send_file};
use crate::common::fake_clock::{self, build_fake_clock};
use crate::common::{Home, Profile};

const HOUR_S: i64 = 3600;
const DAY_S: i64 = 24 * HOUR_S;

/// Ben has read a message with a timer of one hour, and Ana has the receipt.
struct Trip<'h> {
    ana: Profile<'h>,
    ben: Profile<'h>,
    stick: PathBuf,
    clock: PathBuf,
}

impl<'h> Trip<'h> {
    /// Only the first `parts` of 8 MiB of what `send` sends reach Ben.
    fn first(home: &'h Home, parts: usize, send: impl FnOnce(&Profile<'_>)) -> Self {
        let stick = home.path().join("stick");
        let (ana, ben) = pair(home, &stick);
        ana.run(&["timer", "Ben", "1h", "--wait", "0"]).ok();
        send(&ana);
        bundle(&ana, &stick);
        files_on(&stick, "pieces")[parts..].iter().for_each(|part| fs::remove_file(part).unwrap());
        bundle(&ben, &stick);
        let read = ben.json(&["history", "Ana"]).pop().unwrap();
        assert!(read["expires_at"].is_u64(), "{read}");
        bundle(&ana, &stick);
        Self { ana, ben, stick, clock: build_fake_clock(home.path()) }
    }

    fn json(&self, profile: &Profile<'_>, after_s: i64, arguments: &[&str]) -> Vec<Value> {
        let said =
            fake_clock::run(profile, &self.clock, after_s, &[&["--json"], arguments].concat());
        said.ok().stdout.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    fn files_of(&self, profile: &Profile<'_>, after_s: i64) -> Vec<Value> {
        self.json(profile, after_s, &["files", "list"])
    }

    fn exchange(&self, profile: &Profile<'_>, after_s: i64) -> Value {
        self.json(profile, after_s, &["bundle", self.stick.to_str().unwrap()]).remove(0)
    }
}

// req: ACT-18, ATT-24
#[test]
fn a_disappearing_file_outlasts_its_timer_until_the_second_trip() {
    for parts in [0, 1] {
        let (home, mut content) = (Home::new(), Vec::new());
        let trip = Trip::first(&home, parts, |ana| content = send_file(&home, ana, "Ben", 9 * MIB));
        let (ana, ben, later) = (&trip.ana, &trip.ben, 2 * DAY_S);
        let id = trip.files_of(ben, 0).remove(0)["message_id"].take();
        if parts == 0 {
            // Without a part on the stick, only the user starts the download.
            ben.run(&["files", "resume", id.as_str().unwrap()]).ok();
        }
        assert_eq!((trip.files_of(ana, DAY_S).len(), trip.files_of(ben, DAY_S).len()), (0, 1));
        assert_eq!(trip.exchange(ana, later)["files_left"], 1);
        assert_eq!(trip.exchange(ben, later)["files_taken"], 1);

        trip.json(ben, later + HOUR_S / 2, &["files", "save", id.as_str().unwrap(), "--to", "out"]);
        assert!(fs::read(home.path().join("out/large.bin")).unwrap() == content);
        assert!(trip.files_of(ben, later + 2 * HOUR_S).is_empty());
    }
}

// req: ACT-18
#[test]
fn a_stalled_download_keeps_its_message_for_fourteen_days_at_most() {
    let home = Home::new();
    let trip = Trip::first(&home, 1, |ana| send_with_caption(&home, ana));
    assert_eq!(trip.files_of(&trip.ben, 14 * DAY_S - HOUR_S).len(), 1);
    assert!(trip.files_of(&trip.ben, 14 * DAY_S + HOUR_S).is_empty());
}

// req: ACT-18
#[test]
fn a_caption_disappears_in_time_if_no_piece_has_arrived_or_the_download_is_paused() {
    for parts in [0, 1] {
        let home = Home::new();
        let trip = Trip::first(&home, parts, |ana| send_with_caption(&home, ana));
        let id = trip.files_of(&trip.ben, 0).remove(0)["message_id"].take();
        let action = if parts == 0 { "resume" } else { "pause" };
        trip.ben.run(&["files", action, id.as_str().unwrap()]).ok();
        assert!(trip.files_of(&trip.ben, 2 * HOUR_S).is_empty(), "{action}");
    }
}

fn send_with_caption(home: &Home, ana: &Profile<'_>) {
    fs::write(home.path().join("large.bin"), vec![7; 9 * MIB]).unwrap();
    queue(ana, &["Ben", "--file", "large.bin", "the plan"]);
}
