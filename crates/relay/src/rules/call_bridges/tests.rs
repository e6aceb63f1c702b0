use std::net::IpAddr;

use BridgeSide::{Callee, Caller};

use super::*;

const START: MonoMillis = MonoMillis(0);

fn request(mailbox: u8, token: u8, side: BridgeSide) -> BridgeOpen {
    BridgeOpen::new(MailboxKey::from_bytes([mailbox; 32]), [token; 32], side, [0; 16])
}

fn table() -> BridgeTable {
    BridgeTable::new(BridgeConfig::default())
}

fn join(table: &mut BridgeTable, token: u8, side: BridgeSide, at: u64) -> StreamId {
    table.join(&request(1, token, side), Origin::Shared, MonoMillis(at)).expect("there is room")
}

fn data(byte: u8, len: usize) -> BridgeData {
    vec![byte; len].try_into().expect("a valid length")
}

/// Returns the first byte of each message that waits.
fn drain(table: &mut BridgeTable, stream: StreamId) -> Vec<u8> {
    std::iter::from_fn(|| table.receive(stream)).map(|data| data[0]).collect()
}

fn endings(table: &mut BridgeTable) -> Vec<(StreamId, StreamEvent)> {
    let events = std::iter::from_fn(|| table.next_event());
    events.filter(|(_, event)| *event != StreamEvent::Readable).collect()
}

// req: BRG-09
#[test]
fn a_side_gets_its_rate_even_across_streams() {
    let mut table = table();
    let callee = join(&mut table, 1, Callee, 0);
    let mut passed = |len, at| {
        let caller = join(&mut table, 1, Caller, at);
        let mut passes = || {
            table.send(caller, data(1, len), MonoMillis(at));
            table.receive(callee).is_some()
        };
        (0..1_000).filter(|_| passes()).count()
    };
    assert_eq!(passed(1_024, 0), 16);
    assert_eq!(passed(1_024, 0), 0);
    assert_eq!(passed(1_024, 500), 8);
    assert_eq!(passed(1, 60_000), 256, "a pause saves up one burst");
    assert_eq!(table.counts().dropped, 4_000 - 16 - 8 - 256);
    assert_eq!(table.counts().bytes, 24 * 1_024 + 256);
}

// req: BRG-10
#[test]
fn only_the_newest_messages_wait() {
    let mut table = table();
    let caller = join(&mut table, 1, Caller, 0);
    (0..30).for_each(|byte| table.send(caller, data(byte, 87), START));
    let callee = join(&mut table, 1, Callee, 0);
    assert_eq!(drain(&mut table, callee), Vec::from_iter(5..30));
}

// req: BRG-07
#[test]
fn a_replaced_stream_has_no_further_effect() {
    let mut table = table();
    let [callee, old, new] = [Callee, Caller, Caller].map(|side| join(&mut table, 1, side, 0));
    assert_eq!(endings(&mut table), [(old, StreamEvent::Replaced)]);
    table.send(old, data(1, 1), START);
    table.send(callee, data(2, 1), START);
    assert_eq!(drain(&mut table, old), [0; 0]);
    table.leave(old, START);
    assert_eq!((drain(&mut table, callee), drain(&mut table, new)), (vec![], vec![2]));
    assert_eq!(table.counts().paired, 1);
}

// req: BRG-08
#[test]
fn last_messages_wait_five_seconds_without_any_stream() {
    for (late_by, expected) in [(4_999, vec![7]), (5_000, vec![])] {
        let mut table = table();
        let caller = join(&mut table, 1, Caller, 0);
        table.send(caller, data(7, 27), START);
        table.leave(caller, START);
        table.expire(MonoMillis(late_by));
        let callee = join(&mut table, 1, Callee, late_by);
        assert_eq!(drain(&mut table, callee), expected);
        table.leave(callee, MonoMillis(late_by));
        assert_eq!(table.counts().open, 0, "an empty bridge goes at once");
    }
}

// req: BRG-11
#[test]
fn a_fifth_bridge_evicts_only_an_unpaired_one() {
    let mut table = table();
    let callers = [1, 2, 3, 4].map(|token| join(&mut table, token, Caller, token.into()));
    join(&mut table, 1, Callee, 1);
    table.join(&request(2, 9, Caller), Origin::Shared, START).expect("another mailbox");
    assert_eq!(endings(&mut table), []);
    join(&mut table, 5, Caller, 5);
    assert_eq!(endings(&mut table), [(callers[1], StreamEvent::Evicted)]);
    for token in [3, 4, 5] {
        join(&mut table, token, Callee, 6);
    }
    let refused = table.join(&request(1, 6, Caller), Origin::Shared, MonoMillis(7));
    assert_eq!((refused, endings(&mut table)), (Err(BridgeLimit::Mailbox), vec![]));
}

// req: BRG-12
#[test]
fn only_traffic_between_both_sides_keeps_a_bridge() {
    let mut table = table();
    let lone = join(&mut table, 1, Caller, 0);
    let [caller, callee] = [Caller, Callee].map(|side| join(&mut table, 2, side, 0));
    for stream in [lone, caller] {
        table.send(stream, data(1, 27), MonoMillis(80_000));
    }
    let mut ended_at = |now| {
        table.expire(MonoMillis(now));
        Vec::from_iter(endings(&mut table).into_iter().map(|(stream, _)| stream))
    };
    assert_eq!(ended_at(89_999), []);
    assert_eq!(ended_at(90_000), [lone]);
    assert_eq!(ended_at(169_999), []);
    assert_eq!(ended_at(170_000), [caller, callee]);
    assert_eq!((table.counts().open, table.counts().paired), (0, 0));
}

// req: BRG-13
#[test]
fn limits_refuse_new_bridges_but_never_a_second_side() {
    let mut table = BridgeTable::new(BridgeConfig { max: 2, max_per_source: 1, port: None });
    let mut join = |token, side, last: u8| {
        let origin = Origin::Address(IpAddr::from([192, 0, 2, last]).into());
        table.join(&request(token, token, side), origin, START).err()
    };
    assert_eq!(join(1, Caller, 1), None);
    assert_eq!(join(2, Caller, 1), Some(BridgeLimit::Source));
    assert_eq!(join(2, Caller, 2), None);
    assert_eq!(join(3, Caller, 3), Some(BridgeLimit::Total));
    assert_eq!([join(2, Callee, 1), join(1, Caller, 3)], [None, None]);
    table.expire(MonoMillis(90_000));
    let origin = Origin::Address(IpAddr::from([192, 0, 2, 1]).into());
    table.join(&request(3, 3, Caller), origin, MonoMillis(90_000)).expect("its place is free");
}
