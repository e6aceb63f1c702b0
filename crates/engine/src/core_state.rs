//! The engine state that a driver may read while the engine calls it.

use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_keys::link_auth::Role;
use tortalk_mesh::{
    BorrowedRelay, ClockOwner, Contact, Keyring, LinkId, Mesh, MeshConfig, Nearby, Transport,
};
use tortalk_model::{IdentityKey, InstanceId, MonoMillis, Now};
use tortalk_store::{Store, StoreError};

use crate::contacts::ContactCache;
use crate::groups::Appearances;
use crate::relay_loans::RelayLoans;
use crate::render::stranger_name;
use crate::state::EngineHealth;

/// The state machine, the store and the tables that the engine keeps beside them.
pub struct Core {
    pub(crate) mesh: Mesh,
    pub(crate) groups: tortalk_groups::Groups,
    pub(crate) devices: crate::devices::DeviceState,
    pub(crate) store: Store,
    pub(crate) keyring: Arc<Keyring>,
    pub(crate) config: MeshConfig,
    /// Every link between its `LinkUp` and its `LinkDown`.
    pub(crate) links: BTreeMap<LinkId, LinkPeer>,
    /// Loaded lazily.
    pub(crate) contacts: Option<ContactCache>,
    pub(crate) appearances: Appearances,
    pub(crate) loans: RelayLoans,
    pub(crate) state: EngineHealth,
}

/// The peer and transport of a link.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct LinkPeer {
    /// The transport.
    pub way: Transport,
    /// The peer's identity.
    pub identity: IdentityKey,
    /// The peer's instance id.
    pub instance_id: InstanceId,
    /// This node's role in the handshake.
    pub role: Role,
    /// When the link came up.
    pub since: MonoMillis,
}

impl Core {
    /// The protocol state machine.
    pub const fn mesh(&self) -> &Mesh {
        &self.mesh
    }

    /// The groups.
    pub const fn groups(&self) -> &tortalk_groups::Groups {
        &self.groups
    }

    /// The relays from links, which serve only their groups and are not the user's own.
    pub fn group_relays(&self) -> impl Iterator<Item = &BorrowedRelay> {
        self.mesh.borrowed_relays()
    }

    /// The profile's database.
    pub const fn store(&self) -> &Store {
        &self.store
    }

    /// The current secrets. A new `Arc` replaces them after each key change.
    pub const fn keyring(&self) -> &Arc<Keyring> {
        &self.keyring
    }

    /// The configuration with which the state machine is rebuilt.
    pub const fn config(&self) -> &MeshConfig {
        &self.config
    }

    /// Changes [`Self::config`]. The running state machine needs the matching command as well.
    pub const fn config_mut(&mut self) -> &mut MeshConfig {
        &mut self.config
    }

    /// The links that are up.
    pub fn links(&self) -> impl Iterator<Item = &LinkPeer> {
        self.links
            .values()
            .filter(|link| !matches!(link.way, Transport::Invite | Transport::Pool(_)))
    }

    /// The message of the last store failure, until a commit succeeds again.
    pub fn store_error(&self) -> Option<&str> {
        self.state.failure()
    }

    /// The clock offsets of connected contacts and relays, in milliseconds. Empty while the state
    /// machine waits to be rebuilt.
    pub fn clock_offsets(&self, now: Now) -> Vec<(ClockOwner, i64)> {
        if self.state.is_stale() { Vec::new() } else { self.mesh.clocks(now) }
    }

    /// Returns a contact's local name, a member's marked name, or else a prefix of the identity.
    pub fn name_of(&mut self, identity: &IdentityKey) -> Result<String, StoreError> {
        if let Some(group) = self.groups.get(identity) {
            return Ok(group.state().name.clone());
        }
        if let Some(name) = self.fellow_name(identity) {
            return Ok(name);
        }
        let name = self.contact(identity)?.map(|contact| contact.name.clone());
        Ok(name.unwrap_or_else(|| stranger_name(identity)))
    }

    /// The name of a contact, or `None` for a stranger.
    pub fn contact_name(&mut self, identity: &IdentityKey) -> Result<Option<String>, StoreError> {
        Ok(self.contact(identity)?.map(|contact| contact.name.clone()))
    }

    /// Returns the linked peers, or none while the state machine is stale.
    pub(crate) fn nearby(&self) -> Vec<Nearby> {
        if self.state.is_stale() { Vec::new() } else { self.mesh.nearby() }
    }

    pub(crate) fn contacts(&mut self) -> Result<&ContactCache, StoreError> {
        if self.contacts.is_none() {
            self.contacts = Some(ContactCache::new(tortalk_mesh::Read::contacts(&self.store)?));
        }
        Ok(self.contacts.get_or_insert_default())
    }

    pub(crate) fn contact(
        &mut self,
        identity: &IdentityKey,
    ) -> Result<Option<&Contact>, StoreError> {
        Ok(self.contacts()?.get(identity))
    }
}
