//! What a node wants of relays (spec/relaying.md).
//!
//! Its own relays keep its mailboxes: they are registered there, fetched, and
//! their cards lie in drops (`own`, `fetching`, `unopened`). At the relays of
//! contacts it leaves what is for them and reads their cards (`leaving`,
//! `answers`, `reading`); `lives` notices when relays have forgotten what they had.
//! `connections` says with which relays the driver is to be connected, and `purging`
//! what they may forget.
//!
//! Whatever happens only changes what is remembered in `Relays`: whoever holds or drops an
//! envelope says so. Once before each commit `serve_relays` goes through all of it and says what
//! is to be done.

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

/// Everything that is remembered about relays in this run.
pub(crate) struct Relays {
    /// The user's own, in the order of the settings, then those that are adopted.
    own: Vec<RelayKey>,
    /// How many of them are of the settings.
    set: usize,
    /// Of an invite, from a time when the user had set none.
    adopted: Vec<RelayAddress>,
    /// Where our mailboxes are registered, as in the store.
    registered: BTreeSet<RegisteredMailbox>,
    /// The own ones, and those of others for as long as they are used.
    known: BTreeMap<RelayKey, Relay>,
    /// What is to be left at relays, in the order in which it was made.
    leaving: Leaving,
    /// Contacts for whom the store may hold what is not in `leaving`.
    unread: Unread,
    reading: Readings,
    unopened: Unopened,
    /// Which databases they had when they were up last.
    lives: Lives,
    /// Contacts who are others since the last look: perhaps their relays are.
    others: BTreeSet<IdentityKey>,
    /// Something has changed since the last look.
    changed: bool,
    /// When there is something to do by time alone.
    next: MonoMillis,
}

/// One relay.
struct Relay {
    address: RelayAddress,
    /// Where else it is said to be: contacts may differ about that.
    elsewhere: VecDeque<RelayAddress>,
    own: bool,
    /// Since when the driver is to be connected with it.
    asked: Option<MonoMillis>,
    /// Its clock, while it is up.
    up: Option<PeerClock>,
    /// The driver has said that it is not reached since it was asked to connect.
    failed: bool,
    /// As it was when it was up last, or as others are.
    through_tor: bool,
    /// When something was last wanted there.
    needed_at: MonoMillis,
    /// When it last got one of the places for relays of others.
    had_place_at: MonoMillis,
    /// The streams of our own mailboxes.
    fetching: BTreeMap<MailboxKey, Fetching>,
    /// Envelopes that were left and not answered.
    unanswered: BTreeMap<EnvelopeId, Left>,
    /// How much that is: for each contact through Tor, where what is for one mailbox is
    /// not to hold up or show anything of another's, and in all otherwise.
    windows: BTreeMap<Option<IdentityKey>, Window>,
    /// How many were left in this run.
    left: u64,
    /// What it may forget.
    purges: Vec<(MailboxKey, PurgeKey)>,
    /// When it may be asked to forget again.
    purge_from: MonoMillis,
    /// It begins anew: contacts are to hear when our mailbox is there again.
    begins_anew: bool,
    /// It has no free mailbox for us.
    full: bool,
    /// When it is believed again that others have put newer cards of ours there.
    old_again_from: MonoMillis,
}

/// Envelopes that were left and not answered.
#[derive(Default)]
struct Window {
    count: usize,
    bytes: usize,
}

/// An envelope on its way to a relay.
#[derive(Clone, Copy)]
pub(crate) struct Left {
    /// The held envelope that it is, or was made instead of.
    of: EnvelopeId,
    pub(crate) contact: IdentityKey,
    pub(crate) purpose: Purpose,
    len: usize,
    /// Its place among all that were left on this connection.
    number: u64,
    /// When it was sent, or the relay last answered one that was sent before it.
    since: MonoMillis,
    /// It was sealed for this relay alone, by its clock.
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

    /// Forgets what hung on the connection.
    fn lose(&mut self) {
        self.up = None;
        self.full = false;
        self.fetching.clear();
        self.unanswered.clear();
        self.windows.clear();
    }
}

impl Relays {
    /// An envelope is not held any more.
    pub(crate) fn forget_envelope(&mut self, id: &EnvelopeId) {
        self.leaving.forget(id);
    }

    /// What is known of a contact has changed.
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

    /// When [`Mesh::serve_relays`] has something to do.
    pub(crate) const fn deadline(&self, now: MonoMillis) -> MonoMillis {
        if self.changed { now } else { self.next }
    }

    /// Something may be possible that was not.
    pub(crate) const fn look_again(&mut self) {
        self.changed = true;
    }

    /// Asks to be woken at `at` at the latest.
    fn wake(&mut self, at: MonoMillis) {
        self.next = self.next.min(at);
    }

    /// Whether we have one.
    pub(crate) const fn has_own(&self) -> bool {
        !self.own.is_empty()
    }

    /// Whether it is one of ours.
    pub(crate) fn is_own(&self, relay: &RelayKey) -> bool {
        self.own.contains(relay)
    }

    /// A relay that is up.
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
    /// Begins with what lasts as long as this run.
    pub(crate) fn start_relays<R: Read>(&mut self, step: &Step<'_, R>) -> Result<(), R::Error> {
        for contact in self.people.ids() {
            self.relays.unread.add(contact);
        }
        self.relays.unopened = Unopened::load(step.store.unopened()?);
        Ok(())
    }

    /// The driver is connected with a relay, which has said its time and its epoch.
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

    /// Goes through everything about relays and says what is to be done. Comes
    /// last in [`Mesh::settle`], after all that may change what is wanted.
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
