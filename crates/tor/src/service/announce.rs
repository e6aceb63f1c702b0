//! An ephemeral onion service, which Tor removes when its control connection closes.

use std::fmt::Write as _;

use data_encoding::{BASE32_NOPAD, BASE64};
use sha2::{Digest as _, Sha512};
use zeroize::{Zeroize as _, Zeroizing};

use super::{CLIENTS_MAX, Service, ServiceState};
use crate::PortAddress;
use crate::control::message::Message;
use crate::control::{Control, ControlError};
use crate::onion_name;

/// The length of the expanded secret key that Tor expects.
const EXPANDED_BYTES: usize = 64;
/// An upper bound on the directories to which Tor uploads a service's two descriptors.
const HSDIRS_MAX: usize = 64;

/// The service currently registered with Tor, if any.
#[derive(Debug, Default)]
pub(crate) struct PublishedService {
    /// The onion address without `.onion`.
    name: Option<String>,
    /// The directories to which the current descriptor was sent; `None` if any upload counts. Tor
    /// keeps reporting uploads of the previous descriptor, under the same name, for a while.
    sent_to: Option<Vec<String>>,
    is_stored: bool,
    search: DescriptorLookup,
}

/// A lookup of our own descriptor, as a client would perform it.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
enum DescriptorLookup {
    #[default]
    None,
    /// The fetch was requested.
    Started,
    /// The number of directories queried that have not yet answered.
    Pending(u32),
}

impl PublishedService {
    /// Tracks a persistent service that Tor manages itself.
    pub(crate) fn persistent(name: &str) -> Self {
        Self { name: Some(name.trim_end_matches(".onion").to_owned()), ..Self::default() }
    }

    /// Replaces the previous service with this one. Open streams are kept.
    pub(crate) async fn offer(
        &mut self,
        control: &Control,
        service: Option<&Service>,
    ) -> Result<(), ControlError> {
        let before = self.name.take();
        if let Some(name) = &before {
            match control.command(format!("DEL_ONION {name}")).await {
                // It is already gone.
                Ok(_) | Err(ControlError::Refused { code: 552, .. }) => {}
                Err(error) => return Err(error),
            }
        }
        *self = Self { sent_to: before.map(|_| Vec::new()), ..Self::default() };
        let Some(service) = service else { return Ok(()) };
        let clients = clients(service);
        // A service without clients would be open to everyone.
        if clients.is_empty() {
            return Ok(());
        }
        self.add(control, service, &clients).await
    }

    /// Adds a service, which is open to everyone if it has no clients.
    pub(super) async fn add(
        &mut self,
        control: &Control,
        service: &Service,
        clients: &[&[u8; 32]],
    ) -> Result<(), ControlError> {
        let answer = control.command(command(service, clients)?).await?;
        self.name = answer.value("ServiceID").map(str::to_owned);
        Ok(())
    }

    /// Has Tor fetch the service's descriptor as a client would. Returns `false` if there is
    /// nothing to find.
    pub(crate) async fn find(&mut self, control: &Control) -> Result<bool, ControlError> {
        let Some(name) = &self.name else { return Ok(false) };
        self.search = DescriptorLookup::Started;
        match control.command(format!("HSFETCH {name}")).await {
            Err(ControlError::Refused { .. }) => Ok(false),
            other => other.map(|_| true),
        }
    }

    /// Handles a descriptor event such as `HS_DESC UPLOADED NAME …`. Returns true if the pending
    /// lookup succeeded.
    pub(crate) fn on_event(&mut self, event: &Message) -> bool {
        let mut words = event.last().split(' ');
        let (Some("HS_DESC"), Some(what), Some(name)) = (words.next(), words.next(), words.next())
        else {
            return false;
        };
        if self.name.as_deref() != Some(name) {
            return false;
        }
        // Skip the authorisation type that follows the name.
        let place = words.nth(1).unwrap_or_default();
        match (what, self.search) {
            ("UPLOAD", _) => {
                if let Some(places) = &mut self.sent_to
                    && places.len() < HSDIRS_MAX
                {
                    places.push(place.to_owned());
                }
            }
            ("UPLOADED", _) => {
                let counts = |places: &Vec<String>| places.iter().any(|sent| sent == place);
                self.is_stored |= self.sent_to.as_ref().is_none_or(counts);
            }
            ("REQUESTED", DescriptorLookup::Started) => self.search = DescriptorLookup::Pending(1),
            ("REQUESTED", DescriptorLookup::Pending(asked)) => {
                self.search = DescriptorLookup::Pending(asked + 1)
            }
            ("FAILED", DescriptorLookup::Pending(asked)) => {
                self.search = DescriptorLookup::Pending(asked.saturating_sub(1));
            }
            ("RECEIVED", DescriptorLookup::Started | DescriptorLookup::Pending(_)) => {
                self.search = DescriptorLookup::None;
                return true;
            }
            _ => {}
        }
        false
    }

    /// Returns true if all queried directories have failed. Poll this periodically rather than per
    /// event, because Tor queries the next one immediately.
    pub(crate) fn has_lookup_failed(&mut self) -> bool {
        let is_over = self.search == DescriptorLookup::Pending(0);
        if is_over {
            self.search = DescriptorLookup::None;
        }
        is_over
    }

    pub(crate) fn state(&self) -> ServiceState {
        let Some(name) = &self.name else { return ServiceState::None };
        if !self.is_stored {
            return ServiceState::Announcing;
        }
        match onion_name::to_key(&format!("{name}.onion")) {
            Some(public) => ServiceState::Up { public },
            None => ServiceState::None,
        }
    }
}

/// Returns the service's valid client keys.
fn clients(service: &Service) -> Vec<&[u8; 32]> {
    let mut clients = Vec::new();
    for client in &service.clients {
        // An all-zero key makes Tor exit.
        // req: TOR-61
        if *client == [0; 32] {
            continue;
        }
        clients.push(client);
    }
    clients.truncate(CLIENTS_MAX);
    clients
}

/// Builds the `ADD_ONION` command. Tor keeps the key only in memory.
fn command(service: &Service, clients: &[&[u8; 32]]) -> Result<Zeroizing<String>, ControlError> {
    let target = match &service.target {
        PortAddress::Tcp(address) => address.to_string(),
        PortAddress::Unix(path) => format!("unix:{}", path.display()),
    };
    // This command does not support quoting.
    if !target.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'"') {
        let said = "the socket path of an onion service must not contain spaces".into();
        return Err(ControlError::Refused { code: 512, said });
    }
    let key = expanded(&service.seed);
    // Allocate once, so that reallocation leaves no copy of the secret.
    let mut command =
        Zeroizing::new(String::with_capacity(256 + target.len() + clients.len() * 80));
    command.push_str("ADD_ONION ED25519-V3:");
    // req: TOR-45
    BASE64.encode_append(&*key, &mut command);
    let auth = if clients.is_empty() { "" } else { "V3Auth," };
    write!(command, " Flags={auth}DiscardPK Port={},{target}", service.port)
        .expect("a String takes everything");
    for client in clients {
        command.push_str(" ClientAuthV3=");
        BASE32_NOPAD.encode_append(*client, &mut command);
    }
    Ok(command)
}

/// Expands a seed into the secret scalar and the nonce prefix (RFC 8032, 5.1.5).
pub(crate) fn expanded(seed: &[u8; 32]) -> Zeroizing<[u8; EXPANDED_BYTES]> {
    let mut hash = Sha512::digest(seed);
    let mut key = Zeroizing::new([0; EXPANDED_BYTES]);
    key.copy_from_slice(&hash);
    hash.as_mut_slice().zeroize();
    key[0] &= 0b1111_1000;
    key[31] &= 0b0011_1111;
    key[31] |= 0b0100_0000;
    key
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_for_the_previous_descriptor_are_ignored() {
        let name = "a".repeat(56);
        let heard = |announced: &mut PublishedService, what: &str, place: &str| {
            let line = format!("HS_DESC {what} {name} UNKNOWN ${place} id");
            announced.on_event(&Message { code: 650, lines: vec![line] });
            announced.is_stored
        };
        let mut renewed = PublishedService {
            name: Some(name.clone()),
            sent_to: Some(Vec::new()),
            ..PublishedService::default()
        };
        assert!(!heard(&mut renewed, "UPLOADED", "A"));
        assert!(!heard(&mut renewed, "UPLOAD", "B"));
        assert!(!heard(&mut renewed, "UPLOADED", "A"));
        assert!(heard(&mut renewed, "UPLOADED", "B"));
        // The upload began before we subscribed to events.
        assert!(heard(&mut PublishedService::persistent(&name), "UPLOADED", "A"));
    }
}
