//! The [`Engine`] type: construction, scheduling and shutdown.

use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::{ActionSupport, Mesh, MeshConfig};
use tortalk_model::entropy::Entropy;
use tortalk_model::{IdentityKey, MonoMillis};
use tortalk_store::{Store, StoreError};
use tortalk_wire::ByeReason;

use crate::files::{ForwardedAlbums, JobTable};
use crate::groups::{Appearances, CatchingUp};
use crate::query_queue::{ClientId, PendingQuery, QueryQueue};
use crate::restore::RestoreState;
use crate::rotation::KeySchedule;
use crate::state::EngineHealth;
use crate::tor_status::TorReplayState;
use crate::views::{Gaps, Places, Reactions, UnreadMentions, ViewChanges};
use crate::{Core, Driver};

/// A node's protocol state machine and store, run by the driver `D`.
///
/// A method returns a [`StoreError`] only if the store is damaged. The driver should then call
/// [`Self::shut_down`]. The engine recovers from all other store failures by itself.
pub struct Engine<D: Driver> {
    pub(crate) core: Core,
    pub(crate) driver: D,
    /// For new keys. The state machine has a source of its own.
    pub(crate) entropy: Box<dyn Entropy + Send>,
    pub(crate) last_request: u64,
    pub(crate) query_queue: QueryQueue<D::Responder>,
    /// A fatal store error detected after the commit, when rollback was no longer possible.
    pub(crate) fatal_error: Option<StoreError>,
    /// Discovery has reported a usable address.
    pub(crate) addresses_up: bool,
    pub(crate) over_tor: TorReplayState,
    pub(crate) key_schedule: KeySchedule,
    pub(crate) restore_state: RestoreState,
    /// Searches waiting for the history texts to be loaded.
    pub(crate) searches: Vec<(ClientId, PendingQuery<D::Responder>)>,
    /// Requests that are answered once the conversation with this party is cleared.
    pub(crate) clears: Vec<(IdentityKey, D::Responder)>,
    /// The fields `actions` and `web` that clients were last told for each conversation.
    pub(crate) reported_support: BTreeMap<IdentityKey, (ActionSupport, bool)>,
    pub(crate) transfers: JobTable,
    pub(crate) calls: crate::calls::Calls,
    pub(crate) forwarded_albums: ForwardedAlbums,
    /// True if an adopted relay was removed, and the state machine still uses it.
    pub(crate) has_removed_relay: bool,
    pub(crate) views: ViewChanges,
    pub(crate) places: Places,
    pub(crate) reactions: Reactions,
    pub(crate) catching_up: CatchingUp,
    pub(crate) gaps: Gaps,
    pub(crate) unread_mentions: UnreadMentions,
}

impl<D: Driver> Engine<D> {
    /// Rotates the keys that are due and builds the state machine, which starts with the first
    /// batch.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn new(store: Store, config: MeshConfig, mut driver: D) -> Result<Self, StoreError> {
        let copied = RestoreState::detect(&store, driver.location())?;
        let (now, mut entropy) = (driver.now(), driver.entropy());
        let mut key_looks = KeySchedule::start(driver.keys(), now, &mut *entropy);
        let keyring = Arc::new(driver.keys().keyring(store.store_id()));
        let mut mesh = Mesh::new(Arc::clone(&keyring), config.clone(), driver.entropy(), &store)?;
        mesh.set_predecessors(driver.keys().predecessors().to_vec());
        mesh.set_web_page(driver.is_web_page());
        mesh.set_push(driver.has_push());
        mesh.set_calls(driver.takes_calls());
        mesh.set_retired_read_keys(driver.keys().retired_read_keys());
        if mesh.are_secrets_exposed() {
            key_looks.secrets_exposed();
        }
        let devices = crate::devices::DeviceState::load(&store, mesh.me())?;
        devices.supply(&mut mesh);
        let groups = crate::groups::load(&store, &keyring, &devices)?;
        let loans = crate::relay_loans::RelayLoans::load(&store)?;
        let (links, state) = (BTreeMap::new(), EngineHealth::new());
        let (contacts, appearances) = (None, Appearances::default());
        Ok(Self {
            core: Core {
                mesh,
                groups,
                devices,
                store,
                keyring,
                config,
                links,
                contacts,
                appearances,
                loans,
                state,
            },
            driver,
            entropy,
            last_request: 0,
            query_queue: QueryQueue::default(),
            fatal_error: None,
            addresses_up: false,
            over_tor: TorReplayState::default(),
            key_schedule: key_looks,
            restore_state: copied,
            searches: Vec::new(),
            clears: Vec::new(),
            reported_support: BTreeMap::new(),
            transfers: JobTable::default(),
            calls: crate::calls::Calls::default(),
            forwarded_albums: ForwardedAlbums::default(),
            has_removed_relay: false,
            views: ViewChanges::default(),
            places: Places::default(),
            reactions: Reactions::default(),
            catching_up: CatchingUp::new(now.mono),
            gaps: Gaps::default(),
            unread_mentions: UnreadMentions::default(),
        })
    }

    /// The state machine and the store.
    pub const fn core(&self) -> &Core {
        &self.core
    }

    /// The driver.
    pub const fn driver(&self) -> &D {
        &self.driver
    }

    /// The driver, for queueing inputs and collecting outputs.
    pub const fn driver_mut(&mut self) -> &mut D {
        &mut self.driver
    }

    /// The driver together with the core, for host code that needs both.
    pub const fn parts_mut(&mut self) -> (&mut D, &mut Core) {
        (&mut self.driver, &mut self.core)
    }

    /// The time at which the engine needs to run again if no input arrives.
    pub fn next_deadline(&self) -> MonoMillis {
        let now = self.driver.now();
        let running = || match self.is_punching_outdated()
            || self.is_pool_outdated()
            || self.are_errands_outdated()
            || self.is_push_outdated()
            || self.is_relay_wait_outdated()
            || self.core.mesh.takes_member_requests()
                != self.driver.group_settings().member_requests
        {
            true => now.mono,
            false => self
                .core
                .mesh
                .next_deadline(now)
                .min(self.groups_deadline(now.mono))
                .min(self.devices_deadline(now.mono)),
        };
        let due = self.core.state.next_try(now.mono).unwrap_or_else(running);
        due.min(self.key_schedule.next)
    }

    /// Does the work that follows a batch: it advances waiting searches, rotates and erases keys,
    /// and starts recovery if the profile turns out to be an older copy.
    ///
    /// # Errors
    /// If the store is damaged.
    pub fn maintain(&mut self) -> Result<(), StoreError> {
        if !self.searches.is_empty() || !self.clears.is_empty() {
            // A client is waiting, so make progress even under load.
            self.do_store_work();
        }
        self.maintain_keys()?;
        if core::mem::take(&mut self.has_removed_relay) {
            self.reset_connections(ByeReason::Unspecified);
            // The relay knows the contact mailbox, which the rebuilt state machine will notice.
            self.key_schedule.secrets_exposed();
        }
        self.check_outdated_copy()?;
        if let Err(error) = self.review_calls() {
            self.on_read_error(error);
        }
        self.announce_view_changes();
        Ok(())
    }

    /// Sets the user's relays whose keys are known, out of `configured` in total. A change of
    /// the known ones rebuilds the state machine, which closes all links.
    pub fn set_relays(&mut self, known: Vec<RelayAddress>, configured: usize) {
        self.core.config.awaits_relays = known.len() < configured;
        if known != self.core.config.relays {
            self.core.config.relays = known;
            self.reset_connections(ByeReason::Unspecified);
        }
    }

    /// Saves the key expiry timers, closes all links and the store, and returns the driver.
    pub fn shut_down(mut self) -> D {
        self.persist_uptime();
        self.close_links(ByeReason::Shutdown);
        self.driver
    }

    /// Rebuilds the keyring after the key set or the store id has changed.
    pub(crate) fn reload_keyring(&mut self) {
        self.core.keyring = Arc::new(self.driver.keys().keyring(self.core.store.store_id()));
        self.core.mesh.set_retired_read_keys(self.driver.keys().retired_read_keys());
    }

    pub(crate) fn is_push_outdated(&self) -> bool {
        self.core.mesh.announces_push() != self.driver.has_push()
    }

    pub(crate) const fn is_relay_wait_outdated(&self) -> bool {
        self.core.mesh.awaits_relays() != self.core.config.awaits_relays
    }

    pub(crate) fn is_pool_outdated(&self) -> bool {
        self.core.mesh.pool_terms() != self.driver.pool_terms()
    }

    pub(crate) fn are_errands_outdated(&self) -> bool {
        *self.core.mesh.errand_terms() != self.driver.errand_terms()
    }
}
