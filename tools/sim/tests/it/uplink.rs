//! Sending through neighbours, also with hostile uplinks and hostile neighbours.

use std::collections::BTreeSet;

use tortalk_api::protocol::{GroupAction, Request, Response, UplinkLine, UplinkState};
use tortalk_errands::Errand;
use tortalk_keys::relay::RelayHost;
use tortalk_mesh::DeliveryState;
use tortalk_mesh::errand_io::{UplinkDial, UplinkTerms};
use tortalk_sim::Violation;
use tortalk_sim::plan::{Incident, RelayLoss};
use tortalk_sim::time::{DAY, HOUR, MINUTE, SECOND};
use tortalk_sim::uplink::{Conduct, Stage};

const BEN: usize = 0;
const SISTER: usize = 1;
const UPLINKS: [usize; 3] = [2, 3, 4];
const UPLINK: usize = UPLINKS[0];
/// A stranger without internet.
const NEIGHBOUR: usize = 5;
const VISIT_MS: u64 = 20 * SECOND;
const MINED_BYTES_PER_DAY: usize = 4 * 1024 * 1024;

type Step<T = ()> = Result<T, Violation>;

/// Ben has lost the internet and sends through neighbours. His sister is abroad.
fn shutdown() -> Step<Stage> {
    let mut stage = Stage::new(1, NEIGHBOUR + 1, &[(BEN, SISTER)])?;
    [BEN, NEIGHBOUR].into_iter().for_each(|device| stage.cut_off(device));
    UPLINKS.into_iter().for_each(|device| stage.share_internet(device, None));
    stage.cause(Incident::UseNeighbours { device: BEN, is_on: true })?;
    Ok(stage)
}

fn write(stage: &mut Stage, from: usize) -> Step {
    stage.write(from, BEN + SISTER - from, 16)?;
    stage.part_after(VISIT_MS)
}

/// Ben meets an uplink, his sister goes online, and he meets the uplink again.
fn exchange(stage: &mut Stage, uplink: usize) -> Step {
    let meetings = [&[BEN, uplink][..], &[SISTER], &[BEN, uplink]];
    meetings.into_iter().try_for_each(|devices| stage.meet(devices, VISIT_MS))
}

fn states(stage: &Stage) -> Vec<DeliveryState> {
    stage.messages().iter().map(|message| message.state).collect()
}

fn arrived(stage: &Stage) -> usize {
    stage.messages().iter().filter(|message| message.arrived.is_some()).count()
}

fn count_errands(stage: &mut Stage, device: usize) -> Step<usize> {
    Ok(stage.pool(device)?.iter().filter_map(Errand::unwrap).count())
}

fn pool_bytes(stage: &mut Stage, device: usize) -> Step<usize> {
    Ok(stage.pool(device)?.iter().map(|wrapper| wrapper.head().size()).sum())
}

fn dialled_hosts(stage: &Stage) -> BTreeSet<RelayHost> {
    stage.dialled().iter().map(|one| one.relay.host().clone()).collect()
}

/// Lets the neighbour bring the uplink one errand for each host.
fn bring_errands(stage: &mut Stage, hosts: &[String]) -> Step {
    assert_eq!(stage.plant_errands(NEIGHBOUR, hosts)?, hosts.len());
    stage.meet(&[NEIGHBOUR, UPLINK], VISIT_MS)?;
    assert!(count_errands(stage, UPLINK)? >= hosts.len());
    Ok(())
}

// req: ERD-17, ERD-18
#[test]
fn texts_and_receipts_cross_a_stranger_and_an_uplink_that_restart_between_all_hops() -> Step {
    let mut stage = shutdown()?;
    write(&mut stage, BEN)?;
    write(&mut stage, SISTER)?;
    for _ in 0..2 {
        for devices in
            [&[BEN, NEIGHBOUR][..], &[NEIGHBOUR, UPLINK], &[SISTER], &[NEIGHBOUR, UPLINK]]
        {
            stage.meet(devices, VISIT_MS)?;
        }
    }
    assert_eq!(states(&stage), [DeliveryState::Delivered; 2]);
    Ok(())
}

// req: ERD-16, ERD-20
#[test]
fn errands_are_made_and_run_only_with_the_switches_on() -> Step {
    let mut stage = shutdown()?;
    stage.cause(Incident::UseNeighbours { device: BEN, is_on: false })?;
    write(&mut stage, BEN)?;
    assert_eq!(count_errands(&mut stage, BEN)?, 0);

    stage.cause(Incident::UseNeighbours { device: BEN, is_on: true })?;
    stage.cause(Incident::ShareInternet { device: UPLINK, is_on: false })?;
    exchange(&mut stage, UPLINK)?;
    assert!(count_errands(&mut stage, UPLINK)? > 0 && stage.dialled().is_empty());

    stage.cause(Incident::ShareInternet { device: UPLINK, is_on: true })?;
    exchange(&mut stage, UPLINK)?;
    assert_eq!(states(&stage), [DeliveryState::Delivered]);
    Ok(())
}

// req: ERD-16
#[test]
fn a_user_whose_relays_work_makes_no_errands() -> Step {
    let mut stage = shutdown()?;
    stage.cause(Incident::UseNeighbours { device: SISTER, is_on: true })?;
    write(&mut stage, SISTER)?;
    assert_eq!(states(&stage), [DeliveryState::AtRelay]);
    assert_eq!(count_errands(&mut stage, SISTER)?, 0);
    Ok(())
}

// req: ERD-28
#[test]
fn three_uplinks_and_replays_leave_one_copy() -> Step {
    let mut stage = shutdown()?;
    write(&mut stage, SISTER)?;
    write(&mut stage, BEN)?;
    let before = stage.queued_for(SISTER);
    // The uplinks get the errands before any has an answer.
    (0..2).try_for_each(|relay| stage.cause(Incident::Relay { relay, is_up: false }))?;
    stage.meet(&[&[BEN][..], &UPLINKS].concat(), VISIT_MS)?;
    (0..2).try_for_each(|relay| stage.cause(Incident::Relay { relay, is_up: true }))?;
    for uplink in UPLINKS {
        stage.meet(&[uplink], VISIT_MS)?;
        stage.replay_errands()?;
        assert!(stage.usage(uplink)?.answers >= 3, "a registration, an envelope and a receipt");
    }
    assert_eq!(stage.queued_for(SISTER), before + 1);
    stage.meet(&UPLINKS, VISIT_MS)?;
    let pool = stage.pool(UPLINK)?;
    let contents = BTreeSet::from_iter(pool.iter().map(|wrapper| wrapper.ciphertext()));
    assert_eq!(contents.len(), pool.len());

    let mined = stage.usage(UPLINK)?.mined_bytes;
    stage.meet(&[UPLINK], VISIT_MS)?;
    assert_eq!(stage.usage(UPLINK)?.mined_bytes, mined, "a restart mines nothing again");
    exchange(&mut stage, UPLINK)?;
    assert_eq!(arrived(&stage), 2);
    Ok(())
}

// req: ERD-19
#[test]
fn a_lost_answer_and_a_restored_relay_delete_nothing_unseen() -> Step {
    let mut stage = shutdown()?;
    stage.set_conduct(UPLINKS[1], Conduct::Drops);
    let backed_up_at = stage.now();
    write(&mut stage, SISTER)?;
    exchange(&mut stage, UPLINK)?;
    write(&mut stage, SISTER)?;
    // His next fetch lists the first text, and the answer with the second is lost.
    stage.wait(5 * HOUR)?;
    stage.meet(&[BEN, UPLINKS[1]], VISIT_MS)?;
    assert_eq!((arrived(&stage), stage.messages()[0].at_relay), (1, false));
    assert!(stage.messages()[1].at_relay);
    exchange(&mut stage, UPLINK)?;
    assert_eq!(arrived(&stage), 2);

    // The restored relay gives the next text a sequence number that Ben has seen.
    let what = RelayLoss::Since(stage.now().since(backed_up_at));
    stage.cause(Incident::RelayLoses { relay: 0, what })?;
    write(&mut stage, SISTER)?;
    stage.replay_errands()?;
    assert!(stage.messages()[2].at_relay);
    exchange(&mut stage, UPLINK)?;
    assert_eq!(arrived(&stage), 3);
    Ok(())
}

// req: ERD-18
#[test]
fn a_hostile_uplink_changes_the_state_of_no_message() -> Step {
    let mut stage = shutdown()?;
    write(&mut stage, BEN)?;
    exchange(&mut stage, UPLINK)?;
    for conduct in [Conduct::Forges, Conduct::Replays, Conduct::Drops] {
        write(&mut stage, BEN)?;
        let (before, calls) = (states(&stage), stage.dialled().len());
        stage.set_conduct(UPLINKS[1], conduct);
        exchange(&mut stage, UPLINKS[1])?;
        assert!(stage.dialled().len() > calls);
        assert_eq!(states(&stage), before, "{conduct:?}");
    }
    exchange(&mut stage, UPLINK)?;
    assert_eq!(states(&stage), [DeliveryState::Delivered; 4]);
    Ok(())
}

// req: ERD-22
#[test]
fn no_private_address_is_dialled() -> Step {
    let mut stage = shutdown()?;
    let private =
        ["10.0.0.1", "127.0.0.1", "192.168.1.1", "router", "printer.local", "a.localhost"];
    let hosts = Vec::from_iter(private.into_iter().chain(["junk.example"]).map(String::from));
    bring_errands(&mut stage, &hosts)?;
    assert_eq!(dialled_hosts(&stage), [RelayHost::Name("junk.example".to_owned())].into());
    Ok(())
}

// req: ERD-21
#[test]
fn only_listed_relays_are_dialled() -> Step {
    let mut stage = shutdown()?;
    let listed = stage.relay(1).authority();
    let dial = UplinkDial::Listed(vec![listed]);
    stage.share_internet(UPLINK, Some(UplinkTerms::new(100_000_000, dial)));
    bring_errands(&mut stage, &["junk.example".to_owned()])?;
    write(&mut stage, BEN)?;
    exchange(&mut stage, UPLINK)?;
    assert_eq!(
        (arrived(&stage), dialled_hosts(&stage)),
        (1, [stage.relay(1).host().clone()].into())
    );
    Ok(())
}

fn shown(stage: &mut Stage) -> Step<UplinkLine> {
    let Response::Routes(routes) = stage.command(UPLINK, Request::Routes)? else { panic!() };
    Ok(routes.uplink.expect("an uplink"))
}

#[test]
fn the_owner_is_told_of_unlisted_relays_and_of_a_lost_internet() -> Step {
    let mut stage = shutdown()?;
    let dial = UplinkDial::Listed(vec![stage.relay(1).authority()]);
    stage.share_internet(UPLINK, Some(UplinkTerms::new(100_000_000, dial)));
    bring_errands(&mut stage, &["junk.example".to_owned()])?;
    stage.gather(&[BEN, UPLINK])?;
    stage.write(BEN, SISTER, 16)?;
    stage.wait(MINUTE)?;
    let line = shown(&mut stage)?;
    assert_eq!((line.state, line.errands > 0), (UplinkState::Unlisted, true));
    stage.cut_off(UPLINK);
    stage.write(BEN, SISTER, 16)?;
    stage.wait(2 * MINUTE)?;
    assert_eq!(shown(&mut stage)?.state, UplinkState::Unreachable);
    Ok(())
}

#[test]
fn the_use_that_is_shown_never_exceeds_the_traffic() -> Step {
    let mut stage = shutdown()?;
    stage.gather(&[BEN, UPLINK])?;
    stage.write(BEN, SISTER, 16)?;
    for _ in 0..1000 {
        stage.wait(20)?;
        let traffic: u64 = stage.dialled().iter().map(|one| one.bytes).sum();
        assert!(shown(&mut stage)?.used_bytes <= traffic);
    }
    assert!(shown(&mut stage)?.used_bytes > 0);
    Ok(())
}

// req: ERD-21
#[test]
fn nothing_is_dialled_outside_tor() -> Step {
    let mut stage = shutdown()?;
    stage.share_internet(UPLINK, Some(UplinkTerms::new(100_000_000, UplinkDial::Tor)));
    write(&mut stage, BEN)?;
    exchange(&mut stage, UPLINK)?;
    assert!(stage.dialled().is_empty(), "Tor does not work yet");
    stage.use_tor(UPLINK);
    exchange(&mut stage, UPLINK)?;
    assert_eq!(states(&stage), [DeliveryState::Delivered]);
    assert!(stage.dialled().iter().all(|one| one.is_through_tor));
    Ok(())
}

// req: ERD-23
#[test]
fn few_new_addresses_are_dialled_per_hour() -> Step {
    let mut stage = shutdown()?;
    // Without a server there, no other limit applies.
    stage.cut_off(UPLINK);
    bring_errands(&mut stage, &Vec::from_iter((0..100).map(|it| format!("junk{it}.example"))))?;
    assert_eq!(dialled_hosts(&stage).len(), 30);
    Ok(())
}

/// Runs the uplink for the rest of the day under a flood of errands, and restarts it every 2 h.
fn flood_for_a_day(daily_bytes: u64) -> Step<Stage> {
    let mut stage = shutdown()?;
    stage.share_internet(UPLINK, Some(UplinkTerms::new(daily_bytes, UplinkDial::Any)));
    stage.wait(DAY - stage.now().wall().0 % DAY)?;
    bring_errands(
        &mut stage,
        &Vec::from_iter((0..60).map(|it| format!("junk{}.example", it % 6))),
    )?;
    for _ in 0..11 {
        stage.wait(2 * HOUR)?;
        stage.meet(&[UPLINK], MINUTE)?;
    }
    Ok(stage)
}

// req: ERD-24
#[test]
fn a_flood_and_restarts_do_not_exceed_the_daily_traffic() -> Step {
    let stage = flood_for_a_day(1_000_000)?;
    let used: u64 = stage.dialled().iter().map(|one| one.bytes).sum();
    assert!((500_000..=1_000_000).contains(&used), "{used}");
    Ok(())
}

// req: ERD-25
#[test]
fn a_server_that_answers_with_junk_buys_a_limited_amount_of_mining() -> Step {
    let mut stage = flood_for_a_day(100_000_000)?;
    let pool = stage.pool(UPLINK)?;
    let junk = pool.iter().filter(|wrapper| Errand::unwrap(wrapper).is_none());
    let mined: usize = junk.map(|wrapper| wrapper.head().size()).sum();
    assert!((MINED_BYTES_PER_DAY / 2..=MINED_BYTES_PER_DAY).contains(&mined), "{mined}");
    assert_eq!(shown(&mut stage)?.state, UplinkState::Limited);
    Ok(())
}

// req: ERD-25
#[test]
fn answers_that_outbid_a_full_pool_count_with_their_work() -> Step {
    let mut stage = shutdown()?;
    stage.cause(Incident::Carry { device: UPLINK, pool_kib: Some(128) })?;
    stage.wait(DAY - stage.now().wall().0 % DAY)?;
    // The first answers fill the pool, and the others have to outbid them.
    stage.plant_errands(UPLINK, &["junk.example".to_owned()])?;
    stage.meet(&[UPLINK], 2 * MINUTE)?;
    let usage = stage.usage(UPLINK)?;
    assert!(usage.mined_bytes > usage.answers * 2048, "{usage:?}");
    assert!(usage.mined_bytes < MINED_BYTES_PER_DAY as u64 * 26 / 100, "{usage:?}");
    Ok(())
}

// req: ERD-26
#[test]
fn a_server_that_answers_with_junk_starves_no_other_relay() -> Step {
    let mut stage = shutdown()?;
    bring_errands(&mut stage, &vec!["junk.example".to_owned(); 40])?;
    stage.meet(&[UPLINK], 2 * MINUTE)?;
    write(&mut stage, BEN)?;
    stage.meet(&[BEN, UPLINK], 15 * MINUTE)?;
    assert_eq!(states(&stage), [DeliveryState::AtRelay]);
    Ok(())
}

// req: ERD-27
#[test]
fn an_answer_beyond_the_room_is_not_mined() -> Step {
    let mut stage = shutdown()?;
    for _ in 0..24 {
        stage.write(SISTER, BEN, 16)?;
    }
    stage.part_after(VISIT_MS)?;
    stage.set_conduct(UPLINK, Conduct::Forges);
    // So small a limit leaves each batch a room of 32 KiB, which the forged receipts exceed.
    stage.share_internet(UPLINK, Some(UplinkTerms::new(1_000_000, UplinkDial::Any)));
    stage.meet(&[BEN, UPLINK], VISIT_MS)?;
    let (mined, batches) = (stage.usage(UPLINK)?.mined_bytes, stage.dialled().len() as u64);
    assert!((1..=batches * 32 * 1024).contains(&mined), "{mined} in {batches} batches");
    Ok(())
}

// req: ERD-25
#[test]
fn a_full_mailbox_does_not_swamp_the_pool() -> Step {
    let mut stage = shutdown()?;
    for _ in 0..100 {
        stage.write(SISTER, BEN, 30_000)?;
    }
    write(&mut stage, SISTER)?;
    stage.wait(DAY - stage.now().wall().0 % DAY)?;
    stage.meet(&[BEN, UPLINK], 2 * MINUTE)?;
    assert!(pool_bytes(&mut stage, UPLINK)? < MINED_BYTES_PER_DAY / 3);
    assert!(stage.messages()[100].arrived.is_some(), "the short text overtakes the long ones");
    for _ in 0..6 {
        stage.wait(6 * HOUR)?;
        stage.meet(&[BEN, UPLINK], 2 * MINUTE)?;
    }
    assert_eq!(arrived(&stage), 101);
    Ok(())
}

fn texts_in(stage: &mut Stage, user: usize, chat: &str) -> Step<Vec<String>> {
    let (with, limit) = (Some(chat.to_owned()), Some(100));
    let request =
        Request::Timeline { with, before: None, below: None, after: None, limit, search: None };
    let Response::Timeline { items } = stage.command(user, request)? else { panic!("no timeline") };
    Ok(items.into_iter().filter_map(|item| item.message.text).collect())
}

// req: ERD-16
#[test]
fn both_directions_and_a_first_group_work_after_90_silent_days() -> Step {
    let mut stage = shutdown()?;
    for _ in 0..30 {
        exchange(&mut stage, UPLINK)?;
        stage.wait(3 * DAY)?;
    }
    write(&mut stage, BEN)?;
    write(&mut stage, SISTER)?;
    (0..2).try_for_each(|_| exchange(&mut stage, UPLINK))?;
    assert_eq!(states(&stage), [DeliveryState::Delivered; 2]);

    let (name, people) = ("family".to_owned(), vec![stage.identity(BEN)]);
    let created = stage.command(SISTER, Request::GroupCreate { name, people, from: None })?;
    let Response::Group(line) = created else { panic!("no group") };
    let group = format!("group:{}", line.identity);
    stage.part_after(VISIT_MS)?;
    exchange(&mut stage, UPLINK)?;
    let action = GroupAction::Accept;
    stage.command(BEN, Request::GroupChange { group: group.clone(), action, who: None })?;
    exchange(&mut stage, UPLINK)?;
    for user in [BEN, SISTER] {
        stage.command(user, Request::Send { to: group.clone(), text: format!("from {user}") })?;
        stage.part_after(VISIT_MS)?;
    }
    exchange(&mut stage, UPLINK)?;
    for user in [BEN, SISTER] {
        let text = format!("from {}", BEN + SISTER - user);
        assert!(texts_in(&mut stage, user, &group)?.contains(&text), "{text}");
    }
    Ok(())
}
