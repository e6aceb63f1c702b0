//! The scenes of linked devices, each in all its variants.

use tortalk_sim::TraceRetention;
use tortalk_sim::linked::{Scene, run_history};

fn passes_with(name: &str, seeds: impl Fn(&Scene) -> Vec<u64>) {
    let scenes = Scene::matching(name);
    assert!(!scenes.is_empty(), "no scene is named {name}");
    for scene in scenes {
        for seed in seeds(&scene) {
            let (outcome, _) = scene.run(seed, TraceRetention::Last);
            assert_eq!(outcome.violation, None, "--devices {} --seed {seed}", scene.name);
        }
    }
}

fn passes(name: &str) {
    passes_with(name, |scene| (1..=scene.variants).collect());
}

#[test]
fn a_seed_determines_a_history() {
    let hash = |seed| run_history(seed, TraceRetention::Last).trace_hash;
    assert_eq!(hash(1), hash(1));
}

#[test]
fn a_change_just_before_an_unlinking_reaches_every_device() {
    for seed in [200, 724] {
        assert_eq!(run_history(seed, TraceRetention::Last).violation, None, "{seed}");
    }
}

// req: DEV-39
#[test]
fn a_device_learns_of_an_unlinking_that_could_not_reach_it() {
    passes("missed-unlinking");
    assert_eq!(run_history(215, TraceRetention::Last).violation, None);
}

#[test]
fn the_last_sync_is_when_a_device_last_ran() {
    passes("last-sync");
}

// req: DEV-45
#[test]
fn a_new_device_does_not_revive_a_replaced_key() {
    passes("contact-with-new-key");
}

// req: DEV-46
#[test]
fn every_device_shows_who_has_a_groups_text() {
    passes("group-confirmations");
}

// req: DEV-11, DEV-12
#[test]
fn only_the_right_digits_link_a_device() {
    passes("wrong-digits");
}

// req: DEV-13
#[test]
fn a_new_device_gets_the_history_silently() {
    passes("short-history");
    passes("lasting-history");
}

// req: DEV-02, DEV-06, DEV-09, DEV-18
#[test]
fn texts_right_after_linking_arrive_everywhere_once() {
    passes("first-texts");
}

// req: DEV-16, DEV-19, DEV-21, DEV-22, DEV-23, DEV-38
#[test]
fn every_device_follows_what_one_does() {
    passes("later-");
}

// req: DEV-16, DEV-26, DEV-27
#[test]
fn a_closed_page_rings_once_unless_the_user_reads_elsewhere() {
    passes("closed-page");
    passes("open-chat");
    passes("group-rings");
}

// req: DEV-16, DEV-18, DEV-20
#[test]
fn a_phone_writes_while_the_main_device_is_off() {
    passes("write-and-close");
}

#[test]
fn a_device_catches_up_after_sixty_days() {
    passes("sixty-days");
}

// req: DEV-24, DEV-25
#[test]
fn nothing_reveals_a_timed_text_after_its_end() {
    passes("timed");
    passes("ended-record");
}

#[test]
fn people_without_linked_devices_send_nothing_more() {
    passes("bystander");
}

// req: DEV-01, DEV-31, DEV-32, DEV-33, DEV-34
#[test]
fn a_linked_device_makes_new_contacts() {
    passes("phone-");
    passes("main-adds");
}

// req: DEV-04, DEV-20, DEV-28, DEV-29
#[test]
fn groups_work_while_main_devices_are_off() {
    passes("group-of-");
    passes("group-joining");
}

// req: DEV-30
#[test]
fn what_waits_for_the_main_device_says_so() {
    passes("waiting-");
}

// req: DEV-07, DEV-35, DEV-36
#[test]
fn an_unlinked_device_neither_reads_nor_writes() {
    passes("unlinking");
    passes("stolen-phone");
    passes("leaving");
}

#[test]
fn linking_survives_a_crash() {
    passes_with("crash-while-linking", |scene| (0..scene.variants).step_by(20).collect());
}

// req: DEV-37
#[test]
fn a_restore_or_a_key_change_unlinks_every_device() {
    passes("restore");
    passes("key-change");
    // A contact misses the restored card, because they restore too or have blocked its owner.
    for seed in [1051, 1409] {
        assert_eq!(run_history(seed, TraceRetention::Last).violation, None, "{seed}");
    }
}

// req: DEV-08, DEV-17, DEV-29
#[test]
fn a_device_speaks_only_in_copies_of_its_person() {
    passes("foreign-copies");
}

// req: DEV-31
#[test]
fn a_request_needs_an_unexpired_certificate() {
    passes("expired-certificate");
}
