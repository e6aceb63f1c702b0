//! A node's use of relays (spec/relaying.md).
//!
//! Our own relays host our mailboxes: we register and pull them there and upload our cards (`own`,
//! `fetching`, `unopened`). At contacts' relays we deposit envelopes and fetch their cards
//! (`leaving`, `answers`, `reading`). `lives` detects relays that have lost their data,
//! `connections` decides which relays to connect to, and `purging` tells them what to delete.
//!
//! Events, such as an envelope being held or dropped, only update the state in `Relays`. Once
//! before each commit, `serve_relays` examines that state and emits the actions.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use tortalk_keys::relay::RelayAddress;
use tortalk_model::limits::relay::OWN_RELAYS_MAX;
use tortalk_model::{
    EnvelopeId, Epoch, IdentityKey, MailboxKey, MonoMillis, PurgeKey, RelayKey, UnixMillis,
};

use crate::clocks::PeerClock;
use crate::mesh::Mesh;
use crate::read::Read;
use crate::ready::Event;
use crate::relay::RelayDown;
use crate::step::Step;
use crate::write::{Purpose, RegisteredMailbox};

mod answers;
mod clock;
mod connections;
mod fetching;
mod leaving;
mod lives;
mod own;
mod purging;
mod reading;
mod unopened;

pub(crate) use answers::Refusal;
pub use clock::ClockOwner;
pub(crate) use fetching::Fate;
use fetching::Fetching;
use leaving::{Leaving, Unread};
use lives::Lives;
pub(crate) use own::Registration;
use reading::Readings;
use unopened::Unopened;

/// In-memory state of all relays.
pub(crate) struct Relays {
    /// Our own relays: the configured ones in order, then the adopted ones.
    own: Vec<RelayKey>,
    /// Number of own relays that come from the settings.
    set: usize,
    /// Relays adopted from an invite while the user had configured none.
    adopted: Vec<RelayAddress>,
    /// Our mailbox registrations, mirroring the store.
    registered: BTreeSet<RegisteredMailbox>,
    /// Our own relays, and other users' relays while they are in use.
    known: BTreeMap<RelayKey, Relay>,
    /// Envelopes to deposit, in creation order.
    leaving: Leaving,
    /// Contacts for whom the store may hold envelopes that are not in `leaving`.
    unread: Unread,
    reading: Readings,
    unopened: Unopened,
    /// Each relay's epoch as of its last connection.
    lives: Lives,
    /// Contacts that have changed since the last pass and may have different relays.
    others: BTreeSet<IdentityKey>,
    /// True if anything has changed since the last pass.
    changed: bool,
    /// The next timer deadline.
    next: MonoMillis,
}

/// State of one relay.
struct Relay {
    address: RelayAddress,
    /// Alternative addresses, since contacts may disagree on where the relay is.
    elsewhere: VecDeque<RelayAddress>,
    own: bool,
    /// When the driver was told to connect.
    asked: Option<MonoMillis>,
    /// Its clock, while it is up.
    up: Option<PeerClock>,
    /// True if the driver has reported a failure since it was told to connect.
    failed: bool,
    /// True if the last connection used Tor. Initially inferred from other relays.
    through_tor: bool,
    /// When the relay was last needed.
    needed_at: MonoMillis,
    /// When it last got one of the connection slots for other users' relays.
    had_place_at: MonoMillis,
    /// The streams of our own mailboxes.
    fetching: BTreeMap<MailboxKey, Fetching>,
    /// Deposits awaiting an answer.
    unanswered: BTreeMap<EnvelopeId, Left>,
    /// Flow-control windows. Over Tor there is one per contact, so that one mailbox's traffic
    /// neither blocks nor reveals another's. Otherwise there is a single one.
    windows: BTreeMap<Option<IdentityKey>, Window>,
    /// Number of deposits made in this run.
    left: u64,
    /// Purge keys to send.
    purges: Vec<(MailboxKey, PurgeKey)>,
    /// Earliest time for the next purge call.
    purge_from: MonoMillis,
    /// True after an epoch change: contacts must be notified once our mailbox is registered again.
    begins_anew: bool,
    /// True if it has no free mailbox for us.
    full: bool,
    /// Earliest time to act on another report that the relay holds newer cards of ours.
    old_again_from: MonoMillis,
}

/// Count and size of unanswered deposits.
#[derive(Default)]
struct Window {
    count: usize,
    bytes: usize,
}

/// A deposit in flight to a relay.
#[derive(Clone, Copy)]
pub(crate) struct Left {
    /// The held envelope that was deposited, or that it was resealed from.
    of: EnvelopeId,
    pub(crate) contact: IdentityKey,
    pub(crate) purpose: Purpose,
    len: usize,
    /// Its position among the deposits on this connection.
    number: u64,
    /// When it was sent, or when the relay last answered an earlier deposit.
    since: MonoMillis,
    /// True if it was resealed for this relay's clock.
    pub(crate) resealed: bool,
}

impl Relay {
    const fn new(address: RelayAddress, own: bool) -> Self {
        Self {
            address,
            elsewhere: VecDeque::new(),
            own,
            asked: None,
            up: None,
            failed: false,
            through_tor: false,
            needed_at: MonoMillis(0),
            had_place_at: MonoMillis(0),
            fetching: BTreeMap::new(),
            unanswered: BTreeMap::new(),
            windows: BTreeMap::new(),
            left: 0,
            purges: Vec::new(),
            purge_from: MonoMillis(0),
            begins_anew: false,
            full: false,
            old_again_from: MonoMillis(0),
        }
    }

    /// Clears the per-connection state.
    fn lose(&mut self) {
        self.up = None;
        self.full = false;
        self.fetching.clear();
        self.unanswered.clear();
        self.windows.clear();
    }
}

impl Relays {
    /// Removes an envelope that is no longer held.
    pub(crate) fn forget_envelope(&mut self, id: &EnvelopeId) {
        self.leaving.forget(id);
    }

    /// Marks a contact as changed.
    pub(crate) fn note_other(&mut self, contact: IdentityKey) {
        self.others.insert(contact);
    }

    pub(crate) fn load<R: Read>(configured: &[RelayAddress], store: &R) -> Result<Self, R::Error> {
        let adopted = store.adopted_relays()?;
        let mut own = Vec::new();
        let mut known = BTreeMap::new();
        // req: RLC-01
        for address in configured.iter().chain(&adopted) {
            if own.len() < OWN_RELAYS_MAX && !own.contains(&address.key()) {
                own.push(address.key());
                known.insert(address.key(), Relay::new(address.clone(), true));
            }
        }
        let is_set = |key: &&RelayKey| configured.iter().any(|address| address.key() == **key);
        Ok(Self {
            set: own.iter().filter(is_set).count(),
            own,
            adopted,
            registered: store.own_relays()?.into_iter().collect(),
            known,
            leaving: Leaving::default(),
            unread: Unread::default(),
            reading: Readings::default(),
            unopened: Unopened::default(),
            lives: Lives::load(store.relay_lives()?),
            others: BTreeSet::new(),
            changed: true,
            next: MonoMillis(u64::MAX),
        })
    }

    /// Returns when [`Mesh::serve_relays`] next has work to do.
    pub(crate) const fn deadline(&self, now: MonoMillis) -> MonoMillis {
        if self.changed { now } else { self.next }
    }

    /// Marks the state as changed, so that the next pass runs.
    pub(crate) const fn look_again(&mut self) {
        self.changed = true;
    }

    /// Schedules a pass no later than `at`.
    fn wake(&mut self, at: MonoMillis) {
        self.next = self.next.min(at);
    }

    /// Returns true if we have a relay of our own.
    pub(crate) const fn has_own(&self) -> bool {
        !self.own.is_empty()
    }

    /// Returns true if `relay` is one of ours.
    pub(crate) fn is_own(&self, relay: &RelayKey) -> bool {
        self.own.contains(relay)
    }

    /// Returns the relay's state if it is up.
    fn up(&mut self, relay: &RelayKey) -> Option<&mut Relay> {
        self.known.get_mut(relay).filter(|relay| relay.up.is_some())
    }

    pub(crate) fn relay_down<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        why: RelayDown,
    ) {
        let Some(known) = self.known.get_mut(&relay) else { return };
        known.lose();
        known.failed = true;
        known.try_elsewhere(step, relay);
        self.leaving.lost(&relay);
        step.ready.events.push(Event::RelayDown { relay, why });
    }
}

impl Mesh {
    /// Initialises the per-run state from the store.
    pub(crate) fn start_relays<R: Read>(&mut self, step: &Step<'_, R>) -> Result<(), R::Error> {
        for contact in self.people.ids() {
            self.relays.unread.add(contact);
        }
        self.relays.unopened = Unopened::load(step.store.unopened()?);
        Ok(())
    }

    /// Handles a new relay connection, with the relay's time and epoch.
    pub(crate) fn relay_up<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        (epoch, now): (Epoch, UnixMillis),
        through_tor: bool,
    ) -> Result<(), R::Error> {
        let Some(known) = self.relays.known.get_mut(&relay) else { return Ok(()) };
        known.lose();
        known.up = Some(PeerClock { said: now, at: step.now.mono });
        (known.failed, known.through_tor) = (false, through_tor);
        self.relays.leaving.lost(&relay);
        self.note_life(step, relay, epoch, now)?;
        step.ready.events.push(Event::RelayUp { relay });
        Ok(())
    }

    /// Examines all relay state and emits the actions that are due. Runs late in [`Mesh::settle`],
    /// after everything that can change what is needed.
    pub(crate) fn serve_relays<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        let now = step.now.mono;
        self.follow_contacts(step)?;
        if !self.relays.changed && now < self.relays.next {
            return Ok(());
        }
        self.relays.changed = false;
        self.relays.next = MonoMillis(u64::MAX);
        self.relays.wake_for_budget(now);
        self.relays.let_silent_relays_go(step);
        self.fetch_own_mailboxes(step);
        self.put_own_cards(step);
        let mut wanted = BTreeSet::new();
        self.find_what_to_leave(step)?;
        self.leave_what_is_due(step, &mut wanted)?;
        self.read_drops(step, &mut wanted);
        self.relays.connect_relays(step, &wanted);
        self.relays.purge_at_relays(step);
        self.relays.acknowledge_fetched(step);
        Ok(())
    }
}
