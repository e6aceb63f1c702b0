//! What is due for a device, and what it has not confirmed.

use std::collections::BTreeMap;

use tortalk_devices::{Carrier, Devices, Key, Outbox};
use tortalk_model::limits::devices::DEVICE_WINDOW_BYTES;
use tortalk_model::{IdentityKey, MessageId};

const PHONE: IdentityKey = IdentityKey::from_bytes([1; 32]);
const TABLET: IdentityKey = IdentityKey::from_bytes([2; 32]);

const fn id(number: u8) -> MessageId {
    MessageId::from_bytes([number; 32])
}

const fn record(number: u8) -> Key {
    Key::Record(id(number))
}

fn due(outbox: &Outbox) -> Vec<Key> {
    outbox.due(&PHONE).collect()
}

/// Marks a record for the phone, and sends it in the message with the same number.
fn send(outbox: &mut Outbox, number: u8, cost: usize) {
    outbox.mark(PHONE, record(number), |_| {});
    outbox.sent(PHONE, record(number), &[Carrier::new([number; 32], false, cost)]);
}

// req: DEV-13
#[test]
fn news_overtakes_history_and_is_due_once() {
    let mut outbox = Devices::load(&[]).outbox;
    outbox.mark(PHONE, record(1), |mark| mark.is_history = true);
    for number in [3, 2, 3] {
        outbox.mark(PHONE, record(number), |_| {});
    }
    assert_eq!(due(&outbox), [record(3), record(2), record(1)]);
    assert_eq!((outbox.count(&PHONE), outbox.count(&TABLET)), (3, 0));
}

// req: DEV-13
#[test]
fn a_receipt_clears_only_the_marks_that_have_not_changed() {
    let mut outbox = Devices::load(&[]).outbox;
    send(&mut outbox, 1, 10);
    send(&mut outbox, 2, 10);
    outbox.mark(PHONE, record(2), |_| {});
    outbox.land(&[1; 32], |_| false);
    outbox.land(&[2; 32], |_| false);
    assert_eq!((due(&outbox), outbox.count(&PHONE)), (vec![record(2)], 1));
}

// req: DEV-13
#[test]
fn the_things_of_a_lost_message_are_due_again() {
    let mut outbox = Devices::load(&[]).outbox;
    send(&mut outbox, 1, 10);
    assert_eq!(due(&outbox), []);
    outbox.land(&[1; 32], |_| true);
    assert_eq!(due(&outbox), [record(1)]);
}

// req: DEV-15
#[test]
fn a_full_window_stops_one_device_until_it_confirms() {
    let mut outbox = Devices::load(&[]).outbox;
    send(&mut outbox, 1, DEVICE_WINDOW_BYTES - 1);
    assert!(outbox.has_room(&PHONE));
    send(&mut outbox, 2, 1);
    assert!(!outbox.has_room(&PHONE) && outbox.has_room(&TABLET));
    outbox.land(&[2; 32], |_| false);
    assert!(outbox.has_room(&PHONE));
}

// req: DEV-13, DEV-15
#[test]
fn the_order_and_the_window_survive_a_restart() {
    let mut before = Devices::load(&[]);
    send(&mut before.outbox, 9, DEVICE_WINDOW_BYTES);
    before.outbox.mark(PHONE, record(3), |_| {});
    before.outbox.mark(PHONE, record(2), |_| {});
    let mut outbox = Devices::load(&before.take_changes()).outbox;
    outbox.mark(PHONE, record(1), |_| {});
    assert_eq!(due(&outbox), [record(3), record(2), record(1)]);
    assert!(!outbox.has_room(&PHONE));
    outbox.land(&[9; 32], |_| false);
    assert!(outbox.has_room(&PHONE));
}

// req: DEV-23
#[test]
fn every_mark_with_a_text_is_found_by_its_message() {
    let mut outbox = Devices::load(&[]).outbox;
    let (copy, edit) = (Key::Copy((id(2), id(2))), Key::Copy((id(2), id(8))));
    for key in [record(1), record(2), record(3), edit, Key::Copy((id(3), id(3))), Key::Seen(id(2))]
    {
        outbox.mark(PHONE, key, |_| {});
    }
    outbox.mark(TABLET, copy, |_| {});
    assert_eq!(outbox.with_content(id(2)), [(record(2), PHONE), (copy, TABLET), (edit, PHONE)]);
}

// req: DEV-36
#[test]
fn nothing_stays_stored_for_a_device_that_is_forgotten() {
    let mut devices = Devices::load(&[]);
    send(&mut devices.outbox, 1, 10);
    devices.outbox.mark(TABLET, record(1), |_| {});
    let mut stored = BTreeMap::from_iter(devices.take_changes());
    let carriers = devices.outbox.forget(&PHONE);
    assert_eq!(Vec::from_iter(carriers), [Carrier::new([1; 32], false, 10)]);
    stored.extend(devices.take_changes());
    stored.retain(|_, value| !value.is_empty());
    assert_eq!(Devices::load(&Vec::from_iter(stored)).outbox.devices(), [TABLET]);
}
