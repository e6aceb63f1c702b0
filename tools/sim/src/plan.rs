//! The input of a simulation: users, networks and a schedule of incidents. A plan is a value: the
//! same plan produces the same trace.

use crate::life::{LifeStep, Route};
use crate::time::Moment;

/// The complete description of a simulation.
#[derive(Debug, Clone)]
pub struct Plan {
    /// Seed for all randomness.
    pub seed: u64,
    /// The users, with one device each.
    pub people: Vec<Person>,
    /// Number of relays.
    pub relays: usize,
    /// Mutual contacts at the start.
    pub friends: Vec<Friends>,
    /// The connection model.
    pub wire: WireKind,
    /// Range of packet latency, in milliseconds.
    pub latency_ms: (u64, u64),
    /// Range of the time a device takes to commit its input, in milliseconds.
    pub commit_ms: (u64, u64),
    /// Beacon loss rate per receiver, in thousandths.
    pub beacons_lost: u64,
    /// Incidents, in chronological order.
    pub incidents: Vec<(Moment, Incident)>,
    /// Time at which all failures end and all devices meet.
    pub heal_at: Moment,
    /// Deadline for delivering everything. The simulation ends at the first check that finds
    /// everything delivered.
    pub converged_by: Moment,
    /// The phase that follows the failures.
    pub then: FinalPhase,
    /// Handling of message stalls.
    pub waits: StallPolicy,
}

/// The phase that follows the injected failures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FinalPhase {
    /// None: the simulation stops when the failures would end. Used for measurements.
    Measure,
    /// Everything must be delivered. Then all devices stay off until every envelope has expired,
    /// and none may remain.
    Expire,
    /// The users undo what keeps them apart and must be able to talk over this route. Only such a
    /// plan runs its [`Incident::Life`] events.
    Reunite(Route),
}

/// Handling of stalls: time in which a message does not move although a route is available.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StallPolicy {
    /// Not measured, because measuring is slow.
    Ignored,
    /// Measured, and exceeding the limit is a violation.
    Enforced,
}

/// One user with one device.
#[derive(Debug, Clone, Default)]
pub struct Person {
    /// Initial network, or `None` for offline.
    pub place: Option<usize>,
    /// Initial clock offset, in milliseconds.
    pub clock_offset_ms: i64,
    /// Clock drift, in parts per million.
    pub drift: i64,
    /// The device's Byzantine behaviour as a carrier, if any.
    pub lie: Option<Misbehaviour>,
    /// True if read receipts are enabled.
    pub read_receipts: bool,
    /// Indices of the configured relays.
    pub relays: Vec<usize>,
    /// True if the user has an onion service and can reach others' from any network.
    pub tor: bool,
}

/// Byzantine behaviour of a carrier.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Misbehaviour {
    /// Replies `STORED` but discards the envelope.
    Forgets,
    /// Never forwards what it carries.
    Withholds,
    /// Corrupts one byte of what it forwards.
    Corrupts,
    /// Replays what it has forwarded.
    Replays,
    /// Sends junk envelopes.
    Junk,
}

/// Two users who have added each other.
#[derive(Debug, Clone, Copy)]
pub struct Friends {
    /// The first user.
    pub a: usize,
    /// The second user.
    pub b: usize,
    /// The time at which they exchange cards.
    pub cards: Cards,
}

/// The time at which two users exchange cards.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cards {
    /// At the start, as files.
    Exchanged,
    /// When they meet.
    Later,
}

/// The connection model.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WireKind {
    /// Frames are passed whole, and peers are identified without a handshake.
    Frames,
    /// Bytes are passed through the real link state machines.
    Bytes,
}

/// A scheduled event in a plan.
#[derive(Debug, Clone)]
pub enum Incident {
    /// A user switches carrying for everyone.
    Carry {
        /// The device.
        device: usize,
        /// The size of its pool in KiB, or `None` for off.
        pool_kib: Option<usize>,
    },
    /// A user switches sending through neighbours.
    UseNeighbours {
        /// The device.
        device: usize,
        /// The new setting.
        is_on: bool,
    },
    /// A user switches sharing their internet.
    ShareInternet {
        /// The device.
        device: usize,
        /// The new setting.
        is_on: bool,
    },
    /// A device turns into a carrier that offers wrappers and never gives them.
    Withhold {
        /// The device.
        device: usize,
    },
    /// A device that is off fills its own pool with junk, which it then passes on.
    Flood {
        /// The device.
        device: usize,
        /// The work of each wrapper, as a multiple of the least.
        effort: u64,
    },
    /// A user exchanges with the one stick that everybody shares.
    Stick {
        /// The device.
        device: usize,
    },
    /// A user sends a text to a contact.
    Write {
        /// The sender.
        from: usize,
        /// The recipient.
        to: usize,
        /// Approximate length of the text, in bytes.
        len: usize,
    },
    /// A device moves to another network or goes offline.
    Move {
        /// The device.
        device: usize,
        /// The new network, or `None` for offline.
        place: Option<usize>,
    },
    /// A process crashes and later restarts.
    Crash {
        /// The device.
        device: usize,
        /// The point at which it crashes.
        point: CrashPoint,
        /// Downtime, in milliseconds.
        gone_ms: u64,
    },
    /// After some significant commits of any device, the next device to make one crashes at its
    /// following one.
    CrashLater {
        /// The number of commits that pass.
        commits: u64,
        /// The point at which it crashes.
        point: CrashPoint,
    },
    /// An adversary starts to record envelopes and to copy profiles.
    Eavesdrop,
    /// A user sets the longest timer.
    Timer {
        /// The user.
        who: usize,
        /// The contact.
        with: usize,
    },
    /// A disk fills up or recovers.
    Disk {
        /// The device.
        device: usize,
        /// True if commits fail from now on.
        full: bool,
    },
    /// A clock is set.
    Clock {
        /// The device.
        device: usize,
        /// New offset from true time, in milliseconds.
        offset_ms: i64,
    },
    /// A clock's drift changes.
    Drift {
        /// The device.
        device: usize,
        /// New drift, in parts per million.
        drift: i64,
    },
    /// A one-way network partition starts or ends.
    Partition {
        /// The sending device.
        from: usize,
        /// The receiving device. The reverse direction is unaffected.
        to: usize,
        /// True if packets are blocked from now on.
        stands: bool,
    },
    /// An existing connection breaks after some more packets.
    Cut {
        /// Index of the connection, modulo the number of connections.
        nth: u64,
        /// Number of packets that still get through.
        after: u32,
    },
    /// A user blocks or unblocks a contact.
    Block {
        /// The user.
        who: usize,
        /// The contact.
        whom: usize,
        /// True to block, false to unblock.
        blocked: bool,
    },
    /// A user cancels one of their undelivered messages.
    Cancel {
        /// The user's device.
        device: usize,
    },
    /// A relay stops, or restarts with the data on its disk.
    Relay {
        /// The relay.
        relay: usize,
        /// True if it is up from now on.
        is_up: bool,
    },
    /// A relay loses data and keeps running.
    RelayLoses {
        /// The relay.
        relay: usize,
        /// The data that is lost.
        what: RelayLoss,
    },
    /// A relay starts or stops signing receipts for envelopes it does not store.
    RelayLies {
        /// The relay.
        relay: usize,
        /// True if it lies from now on.
        lies: bool,
    },
    /// A user reads their newest message.
    Read {
        /// The user's device.
        device: usize,
    },
    /// A device gets a new address in the same network.
    NewAddress {
        /// The device.
        device: usize,
    },
    /// A device is suspended and loses its network meanwhile.
    Sleep {
        /// The device.
        device: usize,
        /// Duration, in milliseconds.
        ms: u64,
        /// True if its monotonic clock keeps running during the suspend.
        counted: bool,
    },
    /// A device starts or stops silently dropping envelopes received on links. It handles all other
    /// frames, so its links stay up.
    DropEnvelopes {
        /// The device.
        device: usize,
        /// True if it drops envelopes from now on.
        swallows: bool,
    },
    /// A profile is backed up. Its process stops for a second.
    Backup {
        /// The device.
        device: usize,
    },
    /// A profile is restored from its backup. Its process stops for a second.
    Restore {
        /// The device.
        device: usize,
    },
    /// A user changes the passphrase, which re-encrypts the store under a new key. The
    /// process is off for a second.
    ChangeStorageKey {
        /// The user's device.
        device: usize,
    },
    /// A life event or an action. It may take a while, and delays those that follow.
    Life(LifeStep),
    /// A relay's clock is set.
    RelayClock {
        /// The relay.
        relay: usize,
        /// New offset from true time, in milliseconds.
        offset_ms: i64,
    },
}

/// The kind of data loss at a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RelayLoss {
    /// Everything. The relay starts a new epoch.
    All,
    /// This many of its latest changes, which were never synced. The epoch stays the same.
    Last(usize),
    /// The changes of the last so many milliseconds, as when a backup is restored. The relay starts
    /// a new epoch.
    Since(u64),
}

/// The point at which a process crashes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CrashPoint {
    /// Before its next significant commit, which is lost.
    BeforeCommit,
    /// After such a commit, before any of its output is sent.
    BeforeOutput,
    /// After half of such a commit's output is sent.
    MidOutput,
    /// Immediately, with nothing in flight.
    Idle,
}
