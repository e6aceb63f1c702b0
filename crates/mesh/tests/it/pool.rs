//! The pool of a node that carries for everyone (spec/wrappers.md), against scripted strangers.

use std::net::SocketAddr;
use std::time::Duration;

use tortalk_keys::card::Card;
use tortalk_keys::link_auth::Role;
use tortalk_mesh::relay::RelayDown;
use tortalk_mesh::{
    Command, DeliveryState, Event, Input, LinkAction, LinkId, Outcome, PoolTerms, Read as _,
    RelayInput, Transport, Visibility, Write,
};
use tortalk_model::limits::pool::ADDRESS_INTAKE_BYTES_MAX;
use tortalk_model::wrapper::{Head, Wrapper, WrapperId};
use tortalk_model::{UnixMillis, entropy};
use tortalk_records::{PoolEntry, PoolWrite};
use tortalk_seal::wrapping::{Contents, ReadKey};
use tortalk_testkit::Seeded;
use tortalk_wire::{ByeReason, Frame, PoolFrame};

use crate::puppet::{HASH, Harness, Puppet, closed, dropped, frames};
use crate::test_node::{START_MS, TestNode};

const HOUR: Duration = Duration::from_secs(3600);
const FULL: usize = 16_384;

fn switch_on(node: &mut Harness, work_min: u64, wrappers: usize) {
    let mut terms = PoolTerms::default();
    (terms.work_min, terms.bytes_max) = (work_min, wrappers * Wrapper::LEN_MIN);
    node.feed(Input::Pool(Some(terms)));
}

fn carrier(work_min: u64, wrappers: usize) -> Harness {
    let mut node = Harness::new();
    switch_on(&mut node, work_min, wrappers);
    node
}

fn junk(seed: u64, hours: i64, work: u64) -> Wrapper {
    let expires_at = UnixMillis(START_MS.saturating_add_signed(hours * 3_600_000));
    let head =
        Head::new(0, expires_at, entropy::array(&mut Seeded::new(seed)), [0; 16]).expect("it fits");
    let mut bytes = head.as_bytes().to_vec();
    bytes.resize(Wrapper::LEN_MIN, 0);
    mined(Wrapper::parse(bytes).expect("it has its size"), work)
}

fn mined(mut wrapper: Wrapper, work: u64) -> Wrapper {
    assert!(wrapper.mine(work, u64::MAX));
    wrapper
}

fn link(node: &mut Harness, host: u8) -> (LinkId, Vec<LinkAction>) {
    let way = Transport::Pool(SocketAddr::from(([192, 0, 2, host], 4000)));
    node.link_by(&Puppet::new(9), Role::Responder, HASH, way)
}

fn give(
    node: &mut Harness,
    link: LinkId,
    wrappers: &[Wrapper],
    offers: Vec<WrapperId>,
) -> Vec<LinkAction> {
    let (answered, wrappers) =
        (wrappers.len(), wrappers.iter().map(|one| one.as_bytes().to_vec()).collect());
    node.frame(link, Frame::Pool(PoolFrame::Give { token: 1, answered, wrappers, offers }))
}

/// Hands over wrappers as an honest peer does.
fn hand_over(node: &mut Harness, link: LinkId, wrappers: &[Wrapper]) {
    for batch in wrappers.chunks(50) {
        give(node, link, &[], batch.iter().map(Wrapper::id).collect());
        node.wait(Duration::from_millis(50));
        assert_eq!(closed(&give(node, link, batch, Vec::new()), link), None);
        node.wait(Duration::from_secs(2));
    }
}

fn held(node: &Harness) -> Vec<PoolEntry> {
    node.person.store.pool().expect("a readable store")
}

fn holds(node: &Harness, wrapper: &Wrapper) -> bool {
    node.person.store.pooled(wrapper.id()).expect("a readable store").is_some()
}

fn finish_mining(node: &mut Harness) {
    node.wait(Duration::from_secs(1));
    while node.person.mesh.is_mining() {
        node.person.mesh.mine();
        node.feed(Input::Tick);
    }
}

/// A node whose contact is absent, and has been sent a text.
fn author(text: &str) -> (Harness, Puppet, tortalk_model::MessageId) {
    let puppet = Puppet::new(1);
    let (mut node, link) = Harness::with_contact(&puppet);
    node.feed(Input::LinkDown { link });
    switch_on(&mut node, 16, 64);
    finish_mining(&mut node);
    let send = Command::SendText { to: puppet.identity.public(), text: text.to_owned() };
    let Ok(Outcome::Queued { message_id, .. }) = node.person.command(send, node.now).0 else {
        panic!("it is refused")
    };
    finish_mining(&mut node);
    (node, puppet, message_id)
}

// req: WRP-18
#[test]
fn one_address_adds_only_its_hourly_share() {
    let share = usize::try_from(ADDRESS_INTAKE_BYTES_MAX).expect("small") / Wrapper::LEN_MIN;
    let mut node = carrier(0, 2 * share);
    let (hostile, _) = link(&mut node, 1);
    let flood = Vec::from_iter((1..=share as u64 * 3 / 2).map(|seed| junk(seed, 48, 0)));
    let start = node.now.mono;
    hand_over(&mut node, hostile, &flood);
    let regained = share as f64 * node.now.mono.since(start).div_duration_f64(HOUR);
    let count = held(&node).len();
    assert!(count >= share && (count - share) as f64 <= regained, "{count} of {}", flood.len());
    let ((other, _), late) = (link(&mut node, 2), junk(0, 48, 0));
    hand_over(&mut node, other, std::slice::from_ref(&late));
    assert!(holds(&node, &late));
}

// req: WRP-17
#[test]
fn a_flood_is_bounded_and_displaces_only_weaker_wrappers() {
    let mut node = carrier(0, FULL);
    let ((honest, _), (hostile, _), (other, _)) =
        (link(&mut node, 1), link(&mut node, 2), link(&mut node, 3));
    let (strong, late) = (junk(0, 48, 1000), junk(1, 48, 1000));
    hand_over(&mut node, honest, std::slice::from_ref(&strong));
    let flood = Vec::from_iter((2..FULL as u64 * 3 / 2).map(|seed| junk(seed, 48, 0)));
    hand_over(&mut node, hostile, &flood);
    assert_eq!(held(&node).len(), FULL);
    assert!(holds(&node, &strong));
    let refused = Vec::from_iter((0..200).map(|seed| junk(100_000 + seed, 48, 50)));
    hand_over(&mut node, other, std::slice::from_ref(&late));
    hand_over(&mut node, hostile, &refused);
    assert!(holds(&node, &late) && held(&node).len() == FULL);
    let copy = node.person.copy_store();
    let files = std::fs::read_dir(copy.path()).expect("a folder").flatten();
    let on_disk: u64 = files.map(|file| file.metadata().expect("a file").len()).sum();
    assert!(on_disk < 75 << 20, "{on_disk}");
    node.feed(Input::Pool(None));
    assert!(held(&node).is_empty());
}

// req: WRP-16
#[test]
fn a_wrapper_is_kept_only_within_its_time_unless_the_clock_is_unset() {
    let wrappers = [-1, 48, 241].map(|hours| junk(1, hours, 0));
    let mut unset =
        Harness::of(TestNode::with_clock("board", 7, 3_600_000 - START_MS.cast_signed()));
    switch_on(&mut unset, 0, 64);
    for (mut node, kept) in [(carrier(0, 64), [false, true, false]), (unset, [true; 3])] {
        let (link, _) = link(&mut node, 1);
        hand_over(&mut node, link, &wrappers);
        assert_eq!(wrappers.each_ref().map(|one| holds(&node, one)), kept);
        node.wait(HOUR * 47);
        assert!(holds(&node, &wrappers[1]));
        node.wait(HOUR * 50);
        assert!(!wrappers.iter().any(|one| holds(&node, one)));
    }
}

// req: WRP-16, WRP-17
#[test]
fn an_early_wrapper_is_kept_only_in_spare_room() {
    let mut node = carrier(0, 2);
    let (link, _) = link(&mut node, 1);
    let [early, later, one, other] =
        [(1, 120, 4096), (2, 240, 4096), (3, 90, 0), (4, 90, 0)].map(|(a, b, c)| junk(a, b, c));
    hand_over(&mut node, link, &[early.clone(), later.clone()]);
    assert!(holds(&node, &early) && holds(&node, &later));
    node.wait(HOUR * 25);
    hand_over(&mut node, link, std::slice::from_ref(&one));
    assert!(holds(&node, &one) && !holds(&node, &later));
    hand_over(&mut node, link, &[other, later.clone()]);
    assert!(holds(&node, &early), "it has become timely, and has the most work");
    assert!(!holds(&node, &later));
}

// req: WRP-07, WRP-28
#[test]
fn a_wrong_clock_still_wraps_texts_and_receipts_for_carriers() {
    for hours in [48, -96] {
        let mut puppet = Puppet::new(1);
        let mut node = Harness::of(TestNode::with_clock("alice", 1, hours * 3_600_000));
        node.add(&puppet);
        let link = node.introduce(&puppet);
        node.feed(Input::LinkDown { link });
        switch_on(&mut node, 16, 64);
        node.send_text(&puppet, "out");
        let message = puppet.text(&node.person, "in");
        let contents = Contents::Envelope(Box::new(puppet.seal(&node.person, &message)));
        let own = ReadKey::new(&node.person.keyring.contact_read_key);
        let wrapper = own.wrap(&contents, UnixMillis(0), &mut Seeded::new(1));
        node.feed(Input::Unwrapped(Vec::from_iter(own.open(&wrapper))));
        (0..5).for_each(|_| finish_mining(&mut node));
        let key = ReadKey::new(&puppet.card(1, true).contact().expect("a contact card").read_key);
        let timely = node.now.wall..node.now.wall.saturating_add(HOUR * 96);
        let is_timely = |entry: &PoolEntry| {
            key.recognises(&entry.head) && timely.contains(&entry.head.expires_at())
        };
        let waiting = node.person.store.own_pending(64).expect("a readable store").len();
        assert!(waiting >= 2, "the text and the receipt");
        assert_eq!(held(&node).into_iter().filter(is_timely).count(), waiting, "{hours}");
    }
}

// req: WRP-07
#[test]
fn correcting_the_clock_replaces_the_wrappers_at_once() {
    for hours in [120, -120] {
        let mut node = Harness::of(TestNode::with_clock("alice", 1, hours * 3_600_000));
        switch_on(&mut node, 16, 64);
        finish_mining(&mut node);
        node.person.clock_offset_ms = 0;
        (0..2).for_each(|_| finish_mining(&mut node));
        let timely = node.now.wall..node.now.wall.saturating_add(HOUR * 96);
        assert!(held(&node).iter().any(|one| timely.contains(&one.head.expires_at())), "{hours}");
    }
}

// req: WRP-29
#[test]
fn the_wrappers_of_most_neighbours_reveal_a_wrong_clock() {
    for (neighbours, expected) in [
        (&[&[25][..]][..], None),
        (&[&[1, 30, 200]], None),
        (&[&[72, 200]], None),
        (&[&[3, 18]], Some(-6)),
        (&[&[-40, 60]], Some(-40)),
        (&[&[100, 160]], Some(28)),
        (&[&[-40], &[60]], None),
        (&[&[100], &[60], &[110]], Some(28)),
    ] {
        let mut node = carrier(0, 64);
        // Expiries are whole hours.
        node.wait(Duration::from_millis(3_600_000 - START_MS % 3_600_000));
        for (host, hours) in (1..).zip(neighbours) {
            let (link, _) = link(&mut node, host);
            let wrappers = Vec::from_iter(hours.iter().map(|left| junk(host.into(), left + 1, 0)));
            hand_over(&mut node, link, &wrappers);
        }
        let offset = node.person.mesh.pool_status().expect("it is on").clock_offset_ms;
        let hours = offset.map(|offset| (offset + 1_800_000).div_euclid(3_600_000));
        assert_eq!(hours, expected, "{neighbours:?}");
    }
}

// req: WRP-14
#[test]
fn a_request_must_follow_the_last_answer() {
    let want = |token, summary: usize| {
        Frame::Pool(PoolFrame::Want { token, ids: Vec::new(), summary: vec![0; summary] })
    };
    for requests in [vec![want(1, 256)], vec![want(0, 0)], vec![want(0, 256), want(0, 0)]] {
        let mut node = carrier(0, 64);
        let (link, _) = link(&mut node, 1);
        let actions =
            requests.into_iter().map(|frame| node.frame(link, frame)).last().expect("one");
        assert_eq!(closed(&actions, link), Some(ByeReason::Protocol));
    }
}

// req: WRP-38, WRP-39
#[test]
fn a_request_for_nothing_is_answered_by_the_next_wrapper() {
    let mut node = carrier(0, 64);
    let (reader, _) = link(&mut node, 1);
    let offers = |actions: Vec<LinkAction>| {
        Vec::from_iter(actions.into_iter().filter_map(|action| match action {
            LinkAction::Send(to, Frame::Pool(PoolFrame::Give { offers, .. })) if to == reader => {
                Some(offers)
            }
            _ => None,
        }))
    };
    let want = PoolFrame::Want { token: 0, ids: Vec::new(), summary: vec![0; 256] };
    let mut actions = node.frame(reader, Frame::Pool(want));
    actions.extend(node.wait(Duration::from_secs(60)));
    assert!(offers(actions).is_empty());
    let ((giver, _), wrapper) = (link(&mut node, 2), junk(1, 48, 0));
    give(&mut node, giver, &[], vec![wrapper.id()]);
    node.wait(Duration::from_secs(1));
    let mut actions = give(&mut node, giver, std::slice::from_ref(&wrapper), Vec::new());
    actions.extend(node.wait(Duration::from_secs(1)));
    assert_eq!(offers(actions), [[wrapper.id()]]);
}

// req: WRP-15
#[test]
fn an_answer_must_have_the_requested_wrapper_with_its_work() {
    let (good, weak) = (junk(1, 48, 4096), junk(2, 48, 0));
    for (offered, given) in [
        (&good, vec![junk(3, 48, 4096)]),
        (&weak, vec![weak.clone()]),
        (&good, vec![good.clone(); 2]),
    ] {
        let mut node = carrier(4096, 64);
        let (link, _) = link(&mut node, 1);
        give(&mut node, link, &[], vec![offered.id()]);
        node.wait(Duration::from_secs(1));
        assert_eq!(
            closed(&give(&mut node, link, &given, Vec::new()), link),
            Some(ByeReason::Protocol)
        );
        assert!(held(&node).is_empty());
    }
}

// req: WRP-12, WRP-19
#[test]
fn links_are_limited_and_need_the_switch_and_visibility() {
    let is_refused = |node: &mut Harness| {
        let (link, actions) = link(node, 1);
        dropped(&actions, link)
    };
    assert!(is_refused(&mut Harness::new()));
    let mut node = carrier(0, 64);
    let (oldest, _) = link(&mut node, 1);
    assert!((0..7).all(|_| !is_refused(&mut node)));
    node.wait(Duration::from_secs(59));
    assert!(is_refused(&mut node));
    node.wait(Duration::from_secs(1));
    let (newest, actions) = link(&mut node, 1);
    assert!(closed(&actions, oldest).is_some() && !dropped(&actions, newest));
    let hide =
        Input::Command(tortalk_mesh::RequestId(1), Command::SetVisibility(Visibility::Nobody));
    assert_eq!(closed(&node.feed(hide), newest), Some(ByeReason::Policy));
    node.feed(Input::Neighbour { address: SocketAddr::from(([192, 0, 2, 7], 4000)) });
    assert!(
        is_refused(&mut node)
            && !node.person.events.iter().any(|event| matches!(event, Event::DialPool(_)))
    );
}

// req: WRP-30
#[test]
fn a_carrier_who_returns_is_dialled_despite_a_dead_link() {
    let (mut node, address) = (carrier(0, 64), SocketAddr::from(([192, 0, 2, 7], 4000)));
    let mut is_dialled = |instance: u8| {
        node.wait(Duration::from_secs(1));
        node.person.events.clear();
        let instance_id = tortalk_model::InstanceId::from_bytes([instance; _]);
        node.feed(Input::Heard { address, instance_id });
        let dials = node.person.events.iter().any(|event| matches!(event, Event::DialPool(_)));
        if dials {
            node.link_by(&Puppet::new(9), Role::Initiator, HASH, Transport::Pool(address));
        }
        dials
    };
    assert_eq!([1, 1, 2, 2, 3, 4].map(&mut is_dialled), [true, false, true, false, true, false]);
}

// req: WRP-04, WRP-21
#[test]
fn a_text_is_delivered_from_any_wrapper_and_under_a_retired_key() {
    let (mut node, mut puppet, _) = author("out");
    let (link, _) = link(&mut node, 1);
    node.person.mesh.set_retired_read_keys(vec![ReadKey::new(&[5; 32])]);
    let own = node.person.keyring.contact_read_key;
    for (text, key, is_expired) in
        [("new", own, false), ("expired", own, true), ("retired", [5; 32], false)]
    {
        let message = puppet.text(&node.person, text);
        let contents = Contents::Envelope(Box::new(puppet.seal(&node.person, &message)));
        let expires_at =
            if is_expired { UnixMillis(0) } else { node.now.wall.saturating_add(HOUR * 9) };
        let wrapper =
            mined(ReadKey::new(&key).wrap(&contents, expires_at, &mut Seeded::new(1)), 16);
        hand_over(&mut node, link, std::slice::from_ref(&wrapper));
        assert_eq!(holds(&node, &wrapper), !is_expired);
    }
    assert_eq!(node.person.received(), ["new", "expired", "retired"]);
}

// req: WRP-06
#[test]
fn a_card_counts_only_under_its_owners_key() {
    let (mut node, puppet, _) = author("out");
    let stored = |node: &Harness| {
        node.person.mesh.contact(&puppet.identity.public()).and_then(|one| one.card.clone())
    };
    let card = puppet.card(START_MS + 1000, true);
    let theirs = card.contact().expect("a contact card").read_key;
    for (key, counts) in [(node.person.keyring.contact_read_key, false), (theirs, true)] {
        let key = ReadKey::new(&key);
        let wrapper =
            key.wrap(&Contents::Card(Box::new(card.clone())), UnixMillis(0), &mut Seeded::new(1));
        node.feed(Input::Unwrapped(Vec::from_iter(key.open(&wrapper))));
        assert_eq!(stored(&node).as_deref() == Some(card.as_bytes()), counts);
    }
}

// req: REQ-51
#[test]
fn after_a_restore_a_pooled_card_counts_once_the_relays_have_failed() {
    for has_failed in [false, true] {
        let (mut node, puppet, _) = author("before");
        puppet.announce_relay(&mut node.person, node.now);
        let copy = node.person.copy_store();
        let copied = node.person.restore(copy, node.now);
        node.person.step(vec![Input::Started, copied], node.now);
        switch_on(&mut node, 16, 64);
        let to = puppet.identity.public();
        let card = node.person.mesh.contact(&to).and_then(|one| one.card.clone()).expect("a card");
        let card = Card::parse(&card).expect("it is valid");
        let part = card.contact().expect("a contact card").clone();
        if has_failed {
            let (relay, why) = (part.relays[0].key(), RelayDown::Unreachable);
            node.feed(Input::Relay(RelayInput::Down { relay, why }));
        }
        let send = Command::SendText { to, text: "after".to_owned() };
        let Ok(Outcome::Queued { message_id, .. }) = node.person.command(send, node.now).0 else {
            panic!("it is refused")
        };
        node.wait(Duration::from_secs(1));
        let (contents, expires_at) = (Contents::Card(Box::new(card)), UnixMillis(0));
        let wrapper = ReadKey::new(&part.read_key).wrap(&contents, expires_at, &mut Seeded::new(1));
        let (link, _) = link(&mut node, 1);
        hand_over(&mut node, link, &[mined(wrapper, 16)]);
        let message = node.person.store.outgoing(&message_id).expect("a readable store");
        let state = DeliveryState::of(&message.expect("it waits"));
        assert_eq!(state != DeliveryState::WaitingForKey, has_failed);
    }
}

// req: WRP-07, WRP-08, WRP-34
#[test]
fn a_waiting_text_is_wrapped_again_until_it_is_cancelled() {
    let (mut node, puppet, message_id) = author("hello");
    let key = ReadKey::new(&puppet.card(1, true).contact().expect("a contact card").read_key);
    let theirs =
        |node: &Harness| held(node).iter().filter(|entry| key.recognises(&entry.head)).count();
    assert_eq!((theirs(&node), held(&node).len()), (1, 3), "the text and our two cards");
    node.person.restart();
    switch_on(&mut node, 16, 64);
    for (hours, count) in [(30, 1), (20, 2)] {
        node.wait(HOUR * hours);
        finish_mining(&mut node);
        assert_eq!(theirs(&node), count);
    }
    node.person.command(Command::Cancel { message_id }, node.now).0.expect("it waits");
    assert_eq!(theirs(&node), 0);
}

// req: WRP-09, WRP-22, WRP-33
#[test]
fn an_author_outbids_a_full_pool_within_its_hourly_budget() {
    let (mut node, puppet, _) = author("hello");
    let (link, _) = link(&mut node, 1);
    hand_over(&mut node, link, &Vec::from_iter((0..100).map(|seed| junk(seed, 48, 16 * 8))));
    let before = held(&node);
    for _ in 0..70 {
        node.send_text(&puppet, "more");
    }
    finish_mining(&mut node);
    let new = Vec::from_iter(held(&node).into_iter().filter(|entry| !before.contains(entry)));
    assert!(new.len() >= 20 && new.iter().all(|entry| entry.work >= 16 * 16), "{}", new.len());
    let waiting = node.person.mesh.pool_status().expect("it is on").preparing;
    assert_eq!(waiting, 7, "2 MiB pay for 63 texts at 16 times the work, after three wrappers");
}

// req: WRP-13, WRP-36, WRP-37, WRP-39
#[test]
fn full_pools_that_differ_by_ten_wrappers_agree_within_64_kib() {
    let wrappers = Vec::from_iter(
        (0..FULL as u64 + 5)
            .map(|seed| junk(seed, 48, u64::from(!(5..FULL as u64).contains(&seed)) * 100)),
    );
    let mut nodes = [&wrappers[..FULL], &wrappers[5..]].map(|wrappers| {
        let mut node = Harness::new();
        let put = |one: &Wrapper| {
            PoolWrite::Put(PoolEntry::new(one.id(), *one.head(), one.work(), 0), one.clone())
        };
        let store = &mut node.person.store;
        let writes = Vec::from_iter(wrappers.iter().map(|one| Write::Pool(Box::new(put(one)))));
        store
            .begin()
            .and_then(|()| store.apply(&writes))
            .and_then(|()| store.commit())
            .expect("a writable store");
        switch_on(&mut node, 0, FULL);
        node
    });
    let ([(id, mut one), (_, mut other)], mut bytes) =
        (nodes.each_mut().map(|node| link(node, 1)), 0);
    for _ in 0..20 {
        let sent = [&other, &one].map(|actions| Vec::from_iter(frames(actions).cloned()));
        bytes += sent.iter().flatten().map(|frame| frame.encode().len()).sum::<usize>();
        [one, other] = [0, 1].map(|to| {
            let mut actions = nodes[to].wait(Duration::from_millis(100));
            actions.extend(sent[to].iter().flat_map(|frame| nodes[to].frame(id, frame.clone())));
            actions
        });
    }
    let [one, other] =
        nodes.each_ref().map(|node| Vec::from_iter(held(node).iter().map(|entry| entry.id)));
    assert!(
        one == other
            && wrappers[..5].iter().chain(&wrappers[FULL..]).all(|new| one.contains(&new.id()))
    );
    let overhead = bytes - 10 * Wrapper::LEN_MIN;
    println!("{overhead} bytes besides the wrappers");
    assert!(overhead <= 64 * 1024, "{overhead}");
}
