//! Simulated onion services, whose keys encode the device index.

use tortalk_keys::relay::OnionAddress;
use tortalk_mesh::Access;

use super::Device;

/// The port of every service.
const PORT: u16 = 45_454;

pub(crate) fn service_of(device: usize) -> OnionAddress {
    OnionAddress { public: key(1, device), port: PORT, client_auth: key(2, device) }
}

/// Returns the device whose service has this public key.
pub(crate) fn device_of(public: &[u8; 32]) -> Option<usize> {
    let [_, _, _, _, number @ ..] = public.first_chunk::<8>()?;
    usize::try_from(u32::from_be_bytes(*number)).ok()
}

fn key(kind: u8, device: usize) -> [u8; 32] {
    let mut key = [kind; 32];
    key[4..8].copy_from_slice(&u32::try_from(device).unwrap_or(u32::MAX).to_be_bytes());
    key
}

impl Device {
    /// Returns true if its service authorises the other device.
    pub(crate) fn authorises(&self, other: usize) -> bool {
        let key = service_of(other).client_auth;
        self.tor && matches!(&self.access, Access::Contacts(keys) if keys.contains(&key))
    }
}
