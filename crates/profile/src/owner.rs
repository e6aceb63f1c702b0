//! Whose linked device a profile is, for the work that is done while no node runs.

use tortalk_devices::Devices;
use tortalk_keys::card::Card;
use tortalk_keys::recovery::{Code, hash_of};
use tortalk_mesh::Read as _;
use tortalk_model::IdentityKey;
use tortalk_records::DevicePeer;
use tortalk_store::{Store, StoreError};

use crate::Profile;

/// The person whose linked device a profile is, was, or has asked to be.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Owner {
    /// Their identity.
    pub identity: IdentityKey,
    /// Their newest contact card, if the profile has one.
    pub card: Option<Card>,
}

impl Owner {
    /// Returns true if this is their recovery code, and `None` without a card to check it against.
    pub fn has_code(&self, code: &Code) -> Option<bool> {
        Some(self.card.as_ref()?.recovery() == Some(hash_of(&code.secret().public())))
    }

    /// Reads the owner from the database of the profile whose identity key is `own`.
    pub(crate) fn read(store: &Store, own: IdentityKey) -> Result<Option<Self>, StoreError> {
        let devices = Devices::load(&store.device_records()?);
        let Some(role) = devices.role.get(&()).filter(|role| role.device == own) else {
            return Ok(None);
        };
        let mut peers = store.device_peers()?.into_iter().map(DevicePeer::into_record);
        let main = peers.find(|peer| peer.identity == role.person);
        let card = main.and_then(|main| Card::parse_trusted(&main.card?).ok());
        Ok(Some(Self { identity: role.person, card }))
    }
}

impl Profile {
    /// Returns the owner of a linked or unlinked device, and `None` for a main device. The database
    /// must not be open.
    ///
    /// # Errors
    ///
    /// As [`Store::open`], or if a row is damaged.
    pub fn owner(&self) -> Result<Option<Owner>, StoreError> {
        Owner::read(&self.open_store(&mut |_| {})?, self.keys.secrets.identity.public())
    }
}
