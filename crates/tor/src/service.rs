//! The onion service that an application offers.

pub(crate) mod announce;
pub(crate) mod public;

use std::fmt;

use zeroize::Zeroizing;

use crate::PortAddress;

/// Maximum client keys per service: 300 contacts and the owner. Tor does not publish a descriptor
/// with many more.
pub const CLIENTS_MAX: usize = 301;

/// The desired onion service. It is added again on every new control connection (TOR-46). Replacing
/// it with one that has the same seed updates it in place and keeps open streams.
#[derive(Clone, PartialEq, Eq)]
pub struct Service {
    /// The Ed25519 seed from which the onion address is derived.
    pub seed: Zeroizing<[u8; 32]>,
    /// The service's virtual port.
    pub port: u16,
    /// The target to which Tor forwards connections. A Unix socket's path must not contain spaces.
    pub target: PortAddress,
    /// X25519 public keys of the authorised clients (TOR-40), limited to the first [`CLIENTS_MAX`].
    /// If empty, no service is published.
    pub clients: Vec<[u8; 32]>,
}

impl fmt::Debug for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Service").field("port", &self.port).finish_non_exhaustive()
    }
}

/// An onion service without client authorisation, which anyone who knows its name can reach.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicService(Service);

impl PublicService {
    /// Describes a service; the arguments are the fields of [`Service`].
    pub const fn new(seed: Zeroizing<[u8; 32]>, port: u16, target: PortAddress) -> Self {
        Self(Service { seed, port, target, clients: Vec::new() })
    }
}

/// The state of the onion service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServiceState {
    /// No service is requested, or no Tor is available.
    None,
    /// Its descriptor is being uploaded.
    Announcing,
    /// A descriptor was stored, so clients can find the service.
    Up {
        /// Its public key.
        public: [u8; 32],
    },
}
