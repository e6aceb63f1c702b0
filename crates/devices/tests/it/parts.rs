//! Splitting large items, and the bounds on the parts that wait.

use tortalk_devices::{Devices, Item, Part, Parts};
use tortalk_model::limits::ENVELOPE_LIFE_MAX;
use tortalk_model::limits::devices::{DEVICE_ITEMS_BYTES_MAX, ITEM_PARTS_MAX};
use tortalk_model::{IdentityKey, UnixMillis};

const PHONE: IdentityKey = IdentityKey::from_bytes([1; 32]);
const TABLET: IdentityKey = IdentityKey::from_bytes([2; 32]);
const NOW: UnixMillis = UnixMillis(1_000);

/// Returns bytes that are too large for one message, and their two parts.
fn two_parts(fill: u8) -> (Vec<u8>, [Part; 2]) {
    let whole = vec![fill; DEVICE_ITEMS_BYTES_MAX + 1];
    let parts = Parts::split(&whole).into_iter().map(|bytes| {
        assert!(bytes.len() <= DEVICE_ITEMS_BYTES_MAX);
        let Some(Some(Item::Part(part))) = Item::parse_all(&bytes).pop() else { panic!("no part") };
        part
    });
    let parts = Vec::from_iter(parts).try_into().ok().expect("two parts");
    (whole, parts)
}

// req: DEV-14
#[test]
fn a_whole_is_assembled_across_a_restart_and_only_once() {
    let (whole, [first, second]) = two_parts(1);
    let mut before = Devices::load(&[]);
    assert_eq!(before.parts.add(PHONE, second, NOW), None);
    let mut parts = Devices::load(&before.take_changes()).parts;
    assert_eq!(parts.add(PHONE, first.clone(), NOW), Some(whole));
    assert_eq!(parts.add(PHONE, first, NOW), None);
}

// req: DEV-14
#[test]
fn the_parts_of_two_senders_do_not_combine() {
    let (mut parts, (_, [first, second])) = (Devices::load(&[]).parts, two_parts(1));
    assert_eq!(parts.add(PHONE, first, NOW), None);
    assert_eq!(parts.add(TABLET, second, NOW), None);
}

#[test]
fn a_part_is_erased_when_the_rest_cannot_arrive() {
    let (mut parts, (_, [first, second])) = (Devices::load(&[]).parts, two_parts(1));
    parts.add(PHONE, first, NOW);
    assert_eq!(parts.add(PHONE, second, NOW.saturating_add(ENVELOPE_LIFE_MAX)), None);
}

#[test]
fn a_flood_of_parts_evicts_only_its_senders_oldest() {
    let (mut parts, (whole, [first, second])) = (Devices::load(&[]).parts, two_parts(0));
    parts.add(PHONE, first.clone(), NOW);
    parts.add(TABLET, first, NOW);
    let later = UnixMillis(NOW.0 + 1);
    for fill in 1..=64 {
        let (_, [unfinished, _]) = two_parts(fill);
        parts.add(PHONE, unfinished, later);
    }
    assert_eq!(parts.add(PHONE, second.clone(), later), None);
    assert_eq!(parts.add(TABLET, second, later), Some(whole));
}

#[test]
fn an_item_that_needs_too_many_parts_has_none() {
    let parts_of = |messages| Parts::split(&vec![0; messages * DEVICE_ITEMS_BYTES_MAX]).len();
    assert_eq!((parts_of(ITEM_PARTS_MAX - 1), parts_of(ITEM_PARTS_MAX)), (ITEM_PARTS_MAX, 0));
}
