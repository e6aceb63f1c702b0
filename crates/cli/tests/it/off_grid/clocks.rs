//! A wrong clock among strangers who carry.

use std::time::{Duration, Instant};

use serde_json::json;

use super::{carry, texts_in};
use crate::common::fake_clock::{self, build_fake_clock};
use crate::common::{Home, wait_until};
use crate::doctor::table::first_line;
use crate::groups::{GROUP, join, wait_for_text};
use crate::released_build::import_cards;

const DAY_S: i64 = 24 * 3600;

// req: WRP-16
#[test]
#[ignore = "slow: proofs of work"]
fn a_stranger_carries_for_a_clock_that_is_two_days_ahead() {
    let home = Home::new();
    let [ana, ben, stranger] = ["Ana", "Ben", "Cy"].map(|name| home.profile(name));
    import_cards(&ana, &ben);
    carry(&stranger, None);
    let of_stranger = stranger.start();
    [&ana, &ben].into_iter().for_each(|side| carry(side, Some(&of_stranger)));
    let _nodes = (fake_clock::start(&ana, &build_fake_clock(home.path()), 2 * DAY_S), ben.start());
    ana.send("Ben", "from the future");
    assert_eq!(texts_in(&ben, "Ana").pop().unwrap(), "from the future");
    let created = Instant::now();
    ana.run(&["groups", "create", "Hikers", "Ben", "--wait", "0"]).ok();
    join(&ben);
    for (from, to, text) in [(&ben, &ana, "hello"), (&ana, &ben, "welcome")] {
        from.run(&["send", GROUP, text, "--wait", "0"]).ok();
        wait_for_text(to, text);
    }
    // Each of the three crossings would take a minute if packets waited for the regular review.
    assert!(created.elapsed() < Duration::from_secs(110), "{:?}", created.elapsed());
}

// req: WRP-29
#[test]
#[ignore = "slow: proofs of work"]
fn doctor_names_a_clock_that_carriers_disagree_with() {
    let home = Home::new();
    let (library, stranger) = (build_fake_clock(home.path()), home.profile("Cy"));
    carry(&stranger, None);
    let of_stranger = stranger.start();
    for (days, way) in [(-4, "behind"), (11, "ahead of")] {
        let user = home.folder(way);
        fake_clock::run(&user, &library, days * DAY_S, &["init"]).ok();
        carry(&user, Some(&of_stranger));
        let mut node = fake_clock::start(&user, &library, days * DAY_S);
        wait_until("the exchange", || {
            node.request(json!({"do": "routes"}))["ok"]["pool"]["clock_offset_ms"].is_i64()
        });
        let line = first_line("clock skew, among strangers", &[("span", "|"), ("way", way)]);
        let said = fake_clock::run(&user, &library, days * DAY_S, &["doctor"]).stdout;
        assert!(line.split('|').all(|part| said.contains(part)), "{said}");
    }
}
