//! The keys for a node's onion service and for accessing those of its contacts (spec/tor.md,
//! section 7).
//!
//! They are generated when a node first starts, so that its cards name the service before Safety is
//! first turned on (TOR-71). Removing a contact changes neither (TOR-44).
//!
//! ```text
//! plaintext of onion.keys
//!      0   1  layout 1
//!      1  32  Ed25519 seed of the service
//!     33  32  X25519 secret, the client key
//! ```

use tortalk_model::bytes::Writer;
use tortalk_model::entropy::{self, Entropy};
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use super::error::OpenError;
use super::files::FileError;
use super::key_files::{DecodeError, KeyFiles, LAYOUT, ONION, layout, open};

/// The onion service key and client key. They are passed only to Tor.
#[derive(Clone)]
pub struct OnionKeys {
    /// The Ed25519 seed from which the onion address is derived.
    pub service: Zeroizing<[u8; 32]>,
    /// The X25519 secret for client authorisation at contacts' services.
    pub client: Zeroizing<[u8; 32]>,
}

impl OnionKeys {
    /// Reads a profile's keys, if it has any.
    pub(crate) fn read(files: &KeyFiles, key: &ProfileKey) -> Result<Option<Self>, OpenError> {
        files.read_optional(ONION, |bytes| read(bytes, key))
    }

    /// Generates new keys and writes them durably.
    pub(crate) fn generate(
        files: &KeyFiles,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<Self, FileError> {
        let made = Self {
            service: Zeroizing::new(entropy::array(entropy)),
            client: Zeroizing::new(entropy::array(entropy)),
        };
        let writer = Writer::with_capacity(128).u8(LAYOUT).raw(&*made.service).raw(&*made.client);
        // req: TOR-45
        files.write(ONION, &Zeroizing::new(writer.into_vec()), key, entropy)?;
        Ok(made)
    }
}

fn read(bytes: &[u8], key: &ProfileKey) -> Result<OnionKeys, DecodeError> {
    let plaintext = open(bytes, ONION, key)?;
    let mut reader = layout(&plaintext)?;
    let service = Zeroizing::new(reader.array("service")?);
    let client = Zeroizing::new(reader.array("client")?);
    reader.finish()?;
    Ok(OnionKeys { service, client })
}
