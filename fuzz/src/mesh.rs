//! One state machine under arbitrary events from its user, clock, disk and peers. The peers obey no
//! rule, except that they cannot forge each other's keys.

mod actions;
mod harness;
mod inputs;
mod puppet;

use arbitrary::{Arbitrary, Unstructured};

pub use actions::actions;
use harness::Harness;

/// Maximum events per run; more would cost more time than they add coverage.
const EVENTS_MAX: usize = 96;

/// An event for the state machine.
#[derive(Debug, Arbitrary)]
pub(crate) enum FuzzEvent {
    /// A peer links, optionally introducing itself.
    Link {
        who: u8,
        dialled: bool,
        introduced: bool,
    },
    /// A link ends; from 128 upwards, because of a protocol violation by the peer.
    Unlink {
        link: u8,
    },
    Say {
        link: u8,
        what: PeerFrame,
    },
    UserCommand {
        who: u8,
        what: UserCommand,
    },
    Wait {
        ms: Time,
    },
    /// The wall clock jumps by this many half hours.
    Clock {
        half_hours: i16,
    },
    Heard {
        who: u8,
    },
    Dialled {
        who: u8,
        reached: bool,
    },
    AddressUp,
    /// The process restarts.
    Restart,
    /// The next commit fails.
    DiskFull,
    Relay {
        what: RelayEvent,
    },
}

#[derive(Debug, Clone, Copy, Arbitrary)]
pub(crate) enum Time {
    Now,
    Milliseconds(u8),
    Seconds(u8),
    Minutes(u8),
    Hours(u8),
}

/// A frame from a peer.
#[derive(Debug, Arbitrary)]
pub(crate) enum PeerFrame {
    Proofs {
        own: bool,
    },
    Hello {
        half_hours: i16,
        unacked: u16,
        seen_seq: u8,
        own_seq: u8,
        store: u8,
    },
    Card {
        seq: u8,
        contact: bool,
        of: u8,
        relays: bool,
    },
    Pull,
    Push {
        count: u32,
    },
    End,
    Bye {
        reason: u8,
    },
    /// An envelope for us that contains a message.
    Message {
        body: PeerMessage,
        from: u8,
        intro: bool,
        ttl: u8,
        days: u8,
        spoilt: bool,
    },
    /// A replay of an earlier envelope from any peer.
    Again {
        nth: u8,
        ttl: u8,
    },
    /// An envelope for another peer, or for an unknown mailbox.
    Carried {
        to: u8,
        ttl: u8,
        days: u8,
        salt: u8,
    },
    Ack {
        nth: u8,
        result: u8,
        retry_s: u16,
        half_hours: i16,
    },
    Have {
        nths: [u8; 3],
    },
    Want {
        nths: [u8; 3],
    },
    Purge {
        nths: [u8; 3],
    },
    /// Any body for any type.
    Raw {
        kind: u8,
        body: Vec<u8>,
    },
}

/// The body of a peer's message.
#[derive(Debug, Arbitrary)]
pub(crate) enum PeerMessage {
    Text { counter: u8, chain: u8, salt: u8 },
    Receipt { nth: u8, read: bool, right: bool },
    Request { len: u16, seq: u8 },
    Accept { seq: u8, of: u8 },
    Card { seq: u8, of: u8 },
    Resend { from: u64, to: u64, own: bool },
    Unknown { kind: u16, bytes: Vec<u8> },
}

/// A user command.
#[derive(Debug, Arbitrary)]
pub(crate) enum UserCommand {
    Write { len: u16 },
    Add { invite: bool, len: u8 },
    Accept,
    Decline,
    Import { seq: u8 },
    Rename { name: String },
    Block { blocked: bool },
    Verify { verified: bool },
    Remove,
    OwnName { name: String },
    Visibility { nth: u8 },
    Read { nth: u8 },
    Cancel { nth: u8 },
}

/// A relay's response, or a change of its connection.
#[derive(Debug, Arbitrary)]
pub(crate) enum RelayEvent {
    Up { half_hours: i16, epoch: u8 },
    Down { why: u8 },
    Challenged { own: bool },
    Opened { own: bool, days: u8 },
    Pulled { seq: u8, nth: u8 },
    Ended { why: u8 },
    Stored { nth: u8, genuine: bool, days: u8 },
    Refused { nth: u8, reason: u8, retry_s: u32, half_hours: i16 },
    CardPut { result: u8, seq: u64 },
    CardFound { of: u8, seq: u8, genuine: bool },
}

/// Checks that nothing accepted is lost, each message is shown once, no state is ahead of its
/// evidence, nothing is forwarded at TTL 0, tables are bounded, and all output is backed by the
/// store.
pub fn events(bytes: &[u8]) {
    let mut unstructured = Unstructured::new(bytes);
    let mut stage = Harness::new();
    for _ in 0..EVENTS_MAX {
        if unstructured.is_empty() {
            break;
        }
        let Ok(happening) = FuzzEvent::arbitrary(&mut unstructured) else { break };
        stage.happen(happening);
    }
    stage.end();
}
