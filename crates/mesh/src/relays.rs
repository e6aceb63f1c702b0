//! A node's use of relays (spec/relaying.md).
//!
//! Our own relays host our mailboxes: we register and pull them there and upload our cards (`own`,
//! `pulls`, `unopened`). At contacts' relays we deposit envelopes and fetch their cards
//! (`deposits`, `answers`, `card_fetches`). `epochs` detects relays that have lost their data,
//! `connections` decides which relays to connect to, and `purging` tells them what to delete.
//! `stranded` lists what waits for relays that cannot be reached.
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
use crate::ready::Event;
use crate::relay_io::RelayDown;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{HeldEnvelope, Purpose, RegisteredMailbox};

mod answers;
mod borrowed;
mod card_fetch;
mod clock;
mod connections;
mod deposit;
mod epochs;
mod member_drops;
pub(crate) mod own;
mod pull;
mod purging;
mod signals;
mod stranded;
mod unopened;

pub(crate) use answers::RelayRefusal;
pub use borrowed::BorrowedRelay;
use card_fetch::CardFetches;
pub use clock::ClockOwner;
use deposit::{DepositQueue, ScanQueue};
use epochs::RelayEpochs;
pub(crate) use own::Registration;
use pull::MailboxPull;
pub(crate) use pull::PullOutcome;
use unopened::Unopened;

/// In-memory state of all relays.
pub(crate) struct Relays {
    /// Our own relays: the configured ones in order, then the adopted ones.
    own: Vec<RelayKey>,
    /// Number of own relays that come from the settings.
    configured_count: usize,
    /// True if relays that have failed are asked through neighbours. The pool sets it.
    pub(crate) uses_neighbours: bool,
    /// Relays adopted from an invite while the user had configured none.
    adopted: Vec<RelayAddress>,
    /// Relays from the links of groups, which host only the member mailbox.
    borrowed: Vec<BorrowedRelay>,
    /// Our mailbox registrations, mirroring the store.
    registered: BTreeSet<RegisteredMailbox>,
    /// Our own relays, and other users' relays while they are in use.
    known: BTreeMap<RelayKey, RelayState>,
    /// Envelopes to deposit, in creation order.
    deposits: DepositQueue,
    /// The latest signal to each contact with whom an attempt at a direct link is under way.
    signals: BTreeMap<IdentityKey, HeldEnvelope>,
    /// Contacts for whom the store may hold envelopes that are not in `deposits`.
    unread: ScanQueue,
    card_fetches: CardFetches,
    /// The latest attempt to read the drop of each member.
    member_fetches: BTreeMap<(IdentityKey, member_drops::DropKind), member_drops::Fetch>,
    unopened: Unopened,
    /// Each relay's epoch as of its last connection.
    epochs: RelayEpochs,
    /// Contacts that have changed since the last pass and may have different relays.
    changed_contacts: BTreeSet<IdentityKey>,
    /// True if anything has changed since the last pass.
    changed: bool,
    /// The next timer deadline.
    next: MonoMillis,
}

/// State of one relay.
struct RelayState {
    /// The address to connect to.
    address: RelayAddress,
    /// The first known address. Our cards name it, so that they do not change with our network.
    first_address: RelayAddress,
    /// Alternative addresses: from the settings for our own relays, otherwise from contacts.
    alternative_addresses: VecDeque<RelayAddress>,
    /// True if it hosts a mailbox of ours.
    own: bool,
    /// When the driver was told to connect.
    connect_requested_at: Option<MonoMillis>,
    /// Its clock, while it is up.
    up: Option<PeerClock>,
    /// True if the driver has reported a failure since it was told to connect.
    failed: bool,
    /// True if the server has had another key since the relay was last up.
    has_other_key: bool,
    /// True if the last connection used Tor. Initially inferred from other relays.
    through_tor: bool,
    /// When the relay was last needed.
    needed_at: MonoMillis,
    /// When it last got one of the connection slots for other users' relays.
    got_slot_at: MonoMillis,
    /// The streams of our own mailboxes.
    pulls: BTreeMap<MailboxKey, MailboxPull>,
    /// Deposits awaiting an answer.
    unanswered: BTreeMap<EnvelopeId, InFlightDeposit>,
    /// Flow-control windows. Over Tor there is one per contact, so that one mailbox's traffic
    /// neither blocks nor reveals another's. Otherwise there is a single one.
    windows: BTreeMap<Option<IdentityKey>, Window>,
    /// Number of deposits made in this run.
    deposit_count: u64,
    /// Purge keys to send.
    purges: Vec<(MailboxKey, PurgeKey)>,
    /// Earliest time for the next purge call.
    purge_from: MonoMillis,
    /// True after an epoch change: contacts must be notified once our mailbox is registered again.
    epoch_changed: bool,
    /// True if it has no free mailbox for us.
    full: bool,
    /// Earliest time to act on another report that the relay holds newer cards of ours.
    next_newer_card_check: MonoMillis,
}

/// Count and size of unanswered deposits.
#[derive(Default)]
struct Window {
    count: usize,
    bytes: usize,
}

/// A deposit in flight to a relay.
#[derive(Clone, Copy)]
pub(crate) struct InFlightDeposit {
    /// The held envelope that was deposited, or that it was resealed from.
    held_id: EnvelopeId,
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

impl RelayState {
    fn new(address: RelayAddress, own: bool) -> Self {
        Self {
            first_address: address.clone(),
            address,
            alternative_addresses: VecDeque::new(),
            own,
            connect_requested_at: None,
            up: None,
            failed: false,
            has_other_key: false,
            through_tor: false,
            needed_at: MonoMillis(0),
            got_slot_at: MonoMillis(0),
            pulls: BTreeMap::new(),
            unanswered: BTreeMap::new(),
            windows: BTreeMap::new(),
            deposit_count: 0,
            purges: Vec::new(),
            purge_from: MonoMillis(0),
            epoch_changed: false,
            full: false,
            next_newer_card_check: MonoMillis(0),
        }
    }

    /// Clears the per-connection state.
    fn reset_connection_state(&mut self) {
        self.up = None;
        self.full = false;
        self.pulls.clear();
        self.unanswered.clear();
        self.windows.clear();
    }
}

impl Relays {
    /// Removes an envelope that is no longer held.
    pub(crate) fn forget_envelope(&mut self, id: &EnvelopeId) {
        self.deposits.forget(id);
    }

    /// Marks a contact as changed.
    pub(crate) fn mark_contact_changed(&mut self, contact: IdentityKey) {
        self.changed_contacts.insert(contact);
    }

    pub(crate) fn load<R: Read>(configured: &[RelayAddress], store: &R) -> Result<Self, R::Error> {
        let adopted = store.adopted_relays()?;
        let mut own = Vec::new();
        let mut known = BTreeMap::new();
        // req: RLC-01
        for address in configured.iter().chain(&adopted) {
            if own.len() < OWN_RELAYS_MAX && !own.contains(&address.key()) {
                own.push(address.key());
                known.insert(address.key(), RelayState::new(address.clone(), true));
            }
        }
        for address in configured {
            if let Some(relay) = known.get_mut(&address.key())
                && relay.address != *address
            {
                relay.alternative_addresses.push_back(address.clone());
            }
        }
        let is_set = |key: &&RelayKey| configured.iter().any(|address| address.key() == **key);
        Ok(Self {
            configured_count: own.iter().filter(is_set).count(),
            uses_neighbours: false,
            own,
            adopted,
            borrowed: Vec::new(),
            registered: store.own_relays()?.into_iter().collect(),
            known,
            deposits: DepositQueue::default(),
            signals: BTreeMap::new(),
            unread: ScanQueue::default(),
            card_fetches: CardFetches::default(),
            member_fetches: BTreeMap::new(),
            unopened: Unopened::default(),
            epochs: RelayEpochs::load(store.relay_lives()?),
            changed_contacts: BTreeSet::new(),
            changed: true,
            next: MonoMillis(u64::MAX),
        })
    }

    /// Returns when [`Mesh::serve_relays`] next has work to do.
    pub(crate) const fn deadline(&self, now: MonoMillis) -> MonoMillis {
        if self.changed { now } else { self.next }
    }

    /// Marks the state as changed, so that the next pass runs.
    pub(crate) const fn mark_changed(&mut self) {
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

    /// Replaces each of our own relays with the address at which we use it.
    pub(crate) fn current_addresses(&self, relays: &[RelayAddress]) -> Vec<RelayAddress> {
        let own = |relay: &RelayAddress| self.known.get(&relay.key()).filter(|known| known.own);
        relays.iter().map(|relay| own(relay).map_or(relay, |own| &own.address).clone()).collect()
    }

    /// Returns true if the last attempt to connect to the relay has failed.
    pub(crate) fn has_failed(&self, relay: &RelayKey) -> bool {
        self.known.get(relay).is_some_and(|known| known.failed)
    }

    /// Returns the relay's state if it is up.
    fn up(&mut self, relay: &RelayKey) -> Option<&mut RelayState> {
        self.known.get_mut(relay).filter(|relay| relay.up.is_some())
    }

    pub(crate) fn on_relay_down<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        why: RelayDown,
    ) {
        let Some(known) = self.known.get_mut(&relay) else { return };
        known.reset_connection_state();
        known.failed = true;
        self.changed = true;
        self.deposits.requeue_in_flight(&relay);
        self.deposits.skip_relay(&relay, step.now.mono);
        step.ready.events.push(Event::RelayDown { relay, why });
    }
}

impl Mesh {
    /// Initialises the per-run state from the store.
    pub(crate) fn start_relays<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        self.drop_configured_from_adopted(step);
        for contact in self.contact_book.addressees() {
            self.relays.unread.add(contact);
        }
        self.relays.unopened = Unopened::load(step.store.unopened()?);
        Ok(())
    }

    /// Handles a new relay connection, with the relay's time and epoch.
    pub(crate) fn on_relay_up<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        (epoch, now): (Epoch, UnixMillis),
        through_tor: bool,
    ) -> Result<(), R::Error> {
        let Some(known) = self.relays.known.get_mut(&relay) else { return Ok(()) };
        known.reset_connection_state();
        known.up = Some(PeerClock { reported: now, at: step.now.mono });
        (known.failed, known.has_other_key, known.through_tor) = (false, false, through_tor);
        if known.own {
            self.relays.retry_unanswered_card_fetches();
        }
        self.relays.deposits.requeue_in_flight(&relay);
        self.record_relay_epoch(step, relay, epoch, now)?;
        step.ready.events.push(Event::RelayUp { relay });
        Ok(())
    }

    /// Examines all relay state and emits the actions that are due. Runs late in [`Mesh::settle`],
    /// after everything that can change what is needed.
    pub(crate) fn serve_relays<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        let now = step.now.mono;
        self.apply_contact_changes(step)?;
        if !self.relays.changed && now < self.relays.next {
            return Ok(());
        }
        self.relays.changed = false;
        self.relays.next = MonoMillis(u64::MAX);
        self.relays.wake_for_rate_limit(now);
        self.relays.disconnect_unresponsive(step);
        self.maintain_pull_streams(step);
        self.put_own_cards(step);
        self.put_member_card(step);
        let mut wanted = BTreeSet::new();
        self.refill_deposit_queue(step)?;
        self.send_due_deposits(step, &mut wanted)?;
        self.run_card_fetches(step, &mut wanted)?;
        self.relays.run_member_fetches(step, &mut wanted);
        self.relays.connect_relays(step, &wanted);
        self.relays.purge_at_relays(step);
        self.relays.acknowledge_pulled(step);
        Ok(())
    }
}
