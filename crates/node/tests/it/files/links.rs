//! Transfers on a link.

use serde_json::json;
use tortalk_node::control::protocol::{FileState, FileWait};

use super::{Cable, KIB, MIB, Pair, content, names, stored, until};

// req: ATT-13, ATT-14, ATT-33, ATT-35
#[tokio::test(flavor = "multi_thread")]
async fn sizes_around_each_boundary_arrive_intact() {
    let (pair, mut sent) = (Pair::linked().await, Vec::new());
    for boundary in [1, 56 * KIB, 64 * KIB, 128 * KIB, 4 * MIB] {
        for size in boundary - 1..=boundary + 1 {
            sent.push(pair.send(size).await);
        }
    }
    for (id, bytes) in sent {
        pair.expect_received(&id, &bytes).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: writes 1 GiB"]
async fn sizes_around_a_page_and_the_limit_for_copies_arrive_intact() {
    let pair = Pair::linked().await;
    for size in [64 * MIB, 64 * MIB + 1, 128 * MIB, 128 * MIB + 1] {
        let (id, bytes) = pair.send(size).await;
        pair.bob.until_state(&id, FileState::Available).await;
        pair.bob.run(json!({"do": "start_file", "message_id": id, "to": pair.inbox.path()})).await;
        let path = pair.bob.until_state(&id, FileState::Complete).await.path.unwrap();
        assert!(std::fs::read(&path).unwrap() == bytes, "{size}");
        let source = pair.alice.until_state(&id, FileState::Complete).await.path;
        assert_eq!(source.is_some(), size > 64 * MIB);
        [path.into(), pair.source(size)]
            .iter()
            .for_each(|path| std::fs::remove_file(path).unwrap());
    }
}

// req: ATT-08, ATT-14
#[tokio::test(flavor = "multi_thread")]
async fn a_file_over_the_automatic_limit_waits_for_the_user() {
    let pair = Pair::linked().await;
    let (large, bytes) = pair.send(16 * MIB + 1).await;
    let (small, small_bytes) = pair.send(MIB).await;
    pair.expect_received(&small, &small_bytes).await;
    assert_eq!(pair.bob.file(&large).await.unwrap().state, FileState::Available);
    assert_eq!(pair.alice.file(&large).await.unwrap().waiting_for, Some(FileWait::Recipient));
    assert_eq!(stored(&pair.people[1]), 1);
    pair.bob.act("start_file", &large).await;
    pair.expect_received(&large, &bytes).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_download_resumes_after_a_cut_and_a_restart() {
    const SIZE: usize = 16 * MIB;
    let mut pair = Pair::unlinked().await;
    let ((id, bytes), mut passed) = (pair.send(SIZE).await, 0);
    for restart in [false, true] {
        let cable = Cable::plug_in(&pair, 6 * MIB).await;
        cable.until_blocked().await;
        passed += cable.pull_out().await;
        assert!(pair.bob.until_waiting(&id, FileWait::Link).await.done > 0);
        if restart {
            pair = pair.restart_bob().await;
        }
    }
    let cable = Cable::plug_in(&pair, usize::MAX).await;
    pair.expect_received(&id, &bytes).await;
    passed += cable.pull_out().await;
    // Starting again even once would add 6 MiB.
    assert!((SIZE..SIZE + 5 * MIB).contains(&passed), "{passed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn either_side_can_pause_and_resume() {
    let pair = Pair::unlinked().await;
    let (id, bytes) = pair.send(16 * MIB).await;
    let cable = Cable::plug_in(&pair, MIB).await;
    cable.until_blocked().await;
    pair.bob.act("pause_file", &id).await;
    pair.alice.until_waiting(&id, FileWait::PeerPaused).await;
    pair.alice.act("pause_file", &id).await;
    cable.open();
    pair.bob.act("start_file", &id).await;
    assert!(pair.bob.until_waiting(&id, FileWait::PeerPaused).await.done < 16 * MIB as u64);
    pair.alice.act("start_file", &id).await;
    pair.expect_received(&id, &bytes).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn cancelling_on_either_side_removes_the_partial_download() {
    for (sender_cancels, state) in [(true, FileState::Cancelled), (false, FileState::Declined)] {
        let pair = Pair::unlinked().await;
        let (id, bytes) = pair.send(17 * MIB).await;
        let cable = Cable::plug_in(&pair, MIB).await;
        pair.bob.until_state(&id, FileState::Available).await;
        pair.bob.run(json!({"do": "start_file", "message_id": id, "to": pair.inbox.path()})).await;
        cable.until_blocked().await;
        assert!(names(pair.inbox.path())[0].ends_with(".part"));
        let canceller = if sender_cancels { &pair.alice } else { &pair.bob };
        canceller.act("cancel_file", &id).await;
        cable.open();
        pair.alice.until_state(&id, state).await;
        pair.bob.until_state(&id, state).await;
        let is_clean = || names(pair.inbox.path()).is_empty() && stored(&pair.people[1]) == 0;
        until("the partial download to go", is_clean).await;

        if sender_cancels {
            pair.alice.act("start_file", &id).await;
            pair.bob.until_state(&id, FileState::Available).await;
        }
        pair.bob.act("start_file", &id).await;
        pair.expect_received(&id, &bytes).await;
    }
}

// req: ATT-03
#[tokio::test(flavor = "multi_thread")]
async fn a_source_that_changes_or_disappears_is_not_sent_until_it_is_back() {
    const SIZE: usize = 65 * MIB;
    let pair = Pair::linked().await;
    let (id, bytes) = pair.send(SIZE).await;
    let mut changed = bytes.clone();
    changed[MIB] ^= 1;
    std::fs::write(pair.source(SIZE), changed).unwrap();
    pair.bob.until_state(&id, FileState::Available).await;
    pair.bob.act("start_file", &id).await;
    pair.alice.until_state(&id, FileState::Gone).await;
    pair.bob.until_state(&id, FileState::Gone).await;

    std::fs::remove_file(pair.source(SIZE)).unwrap();
    pair.alice.act("start_file", &id).await;
    pair.alice.until_state(&id, FileState::Gone).await;

    std::fs::write(pair.source(SIZE), content(SIZE)).unwrap();
    pair.alice.act("start_file", &id).await;
    pair.expect_received(&id, &bytes).await;
}

// req: ATT-32
#[tokio::test(flavor = "multi_thread")]
async fn a_removed_file_can_be_fetched_again_and_forwarded() {
    let pair = Pair::linked().await;
    let (id, bytes) = pair.send(MIB).await;
    pair.expect_received(&id, &bytes).await;
    pair.bob.act("remove_file", &id).await;
    until("the copy to go", || stored(&pair.people[1]) == 0).await;
    assert!(!pair.bob.until_state(&id, FileState::Removed).await.readable);
    pair.bob.act("start_file", &id).await;
    pair.expect_received(&id, &bytes).await;

    let back = pair.bob.queue(json!({"do": "forward", "message_id": id, "to": "alice"})).await;
    pair.bob.act("delete", &id).await;
    assert_eq!(pair.alice.until_state(&back, FileState::Complete).await.name, "1048576.bin");
    assert!(pair.alice.content(&back).await == bytes);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_file_that_both_have_removed_is_gone_and_not_cancelled() {
    let pair = Pair::linked().await;
    let (id, bytes) = pair.send(MIB).await;
    pair.expect_received(&id, &bytes).await;
    pair.alice.act("remove_file", &id).await;
    pair.bob.act("remove_file", &id).await;
    pair.bob.act("start_file", &id).await;
    pair.bob.until_state(&id, FileState::Gone).await;
    pair.alice.until_state(&id, FileState::Removed).await;
}

// req: ATT-22
#[tokio::test(flavor = "multi_thread")]
async fn a_sender_that_lost_the_last_report_gets_it_again() {
    let mut pair = Pair::unlinked().await;
    let (id, bytes) = pair.send(MIB).await;
    pair.alice.stop().await;
    let profile = tortalk_node::profile::open(&pair.people[0].dir, None).unwrap();
    let (database, copy) = (profile.settings().storage.path.clone(), pair.outbox.path().join("db"));
    drop(profile);
    std::fs::copy(&database, &copy).unwrap();
    pair.alice = pair.people[0].start_quiet().await;
    pair.alice.dial(&pair.bob).await;
    pair.expect_received(&id, &bytes).await;

    pair.alice.stop().await;
    std::fs::copy(&copy, &database).unwrap();
    pair.alice = pair.people[0].start_quiet().await;
    pair.alice.dial(&pair.bob).await;
    pair.alice.until_waiting(&id, FileWait::Recipient).await;
    pair.alice.act("start_file", &id).await;
    pair.alice.until_state(&id, FileState::Complete).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: 5,000 files"]
async fn thousands_of_small_files_all_arrive() {
    let (pair, mut sent) = (Pair::linked().await, Vec::new());
    for number in 0..5000 {
        // Every 50th is too large to travel inside its message.
        sent.push(pair.send(number + if number % 50 == 0 { 64 * KIB } else { 0 }).await);
    }
    for (id, bytes) in sent {
        pair.expect_received(&id, &bytes).await;
    }
}
