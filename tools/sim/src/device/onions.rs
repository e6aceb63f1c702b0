//! Simulated onion services. They use the profile's keys, each of which stands for its public key.

use tortalk_keys::relay::OnionAddress;
use tortalk_mesh::Access;
use tortalk_profile::KeySet;

use super::{Device, internal_error};
use crate::rng::SimRng;
use crate::violation::CheckFailure;

/// The port of every service.
const PORT: u16 = 45_454;

/// The onion service and the client keys of a running node.
pub(crate) struct OnionIdentity {
    pub(crate) address: OnionAddress,
    client_keys: Vec<[u8; 32]>,
}

impl OnionIdentity {
    /// Reads the keys from the profile, and generates them at its first start.
    pub(crate) fn load(keys: &mut KeySet) -> Result<Self, CheckFailure> {
        // A stream of its own, so that Tor does not change the rest of a seed's run.
        let seed = keys
            .bare_address()
            .bytes()
            .fold(0, |seed: u64, byte| seed.wrapping_mul(257).wrapping_add(byte.into()));
        let own = keys.onion_keys(&mut SimRng::new(seed)).map_err(|e| internal_error(&e))?;
        let address = OnionAddress { public: *own.service, port: PORT, client_auth: *own.client };
        let client_keys = keys.onion_client_keys().iter().map(|key| **key).collect();
        Ok(Self { address, client_keys })
    }
}

impl Device {
    /// Returns true if it runs the service `public`, and that authorises a key of `client`.
    pub(crate) fn serves(&self, public: &[u8; 32], client: &Self) -> bool {
        let (Some(own), Some(client), Access::Contacts(authorised)) =
            (&self.onion, &client.onion, &self.access)
        else {
            return false;
        };
        self.is_on()
            && own.address.public == *public
            && client.client_keys.iter().any(|key| authorised.contains(key))
    }
}
