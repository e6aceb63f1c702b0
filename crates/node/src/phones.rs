//! Switches the gateway for phones, and remembers its secret and its last address.

use std::sync::OnceLock;

use data_encoding::HEXLOWER;
use tokio::sync::{Mutex, watch};
use tortalk_gateway::{Gateway, GatewayOptions, LocalNode, Site};
use tortalk_model::entropy;
use tortalk_wire::gateway::SECRET_BYTES;

use crate::Handle;
use crate::control::event::{EventLine, NodeEvent};
use crate::control::protocol::{
    ErrorKind, PhonesLine, PhonesState, Request, RequestError, Response,
};
use crate::entropy::OsEntropy;
use crate::handle::unix_now;

/// The note with the secret, so that phones reconnect after a restart without a new scan. It
/// also names the identity, because a thief of the previous one knows that identity's secret.
const SECRET_NOTE: &str = "node.phones.secret";
/// The note with the network to which the secret belongs.
const NETWORK_NOTE: &str = "node.phones.network";
/// The note with the last address at which a phone has joined.
const ADDRESS_NOTE: &str = "node.phones.address";

/// A node's gateway.
#[derive(Default)]
pub(crate) struct Phones {
    /// Unset without a network.
    pub(crate) node: OnceLock<LocalNode>,
    running: Mutex<Option<Running>>,
}

struct Running {
    gateway: Gateway,
    interface: Option<String>,
    /// The address to which phones last connected before the current one.
    known_address: watch::Receiver<Option<String>>,
}

impl Running {
    /// Returns true if a restart for this interface would change nothing but disconnect the phones.
    fn serves(&self, interface: Option<&str>) -> bool {
        if self.gateway.status().borrow().state == PhonesState::OtherNetwork {
            return false;
        }
        self.interface.as_deref() == interface
            || (interface.is_some()
                && self.gateway.status().borrow().interface.as_deref() == interface)
    }
}

impl Handle {
    pub(crate) async fn phones(&self) -> Result<Response, RequestError> {
        Ok(status(self.shared.phones.running.lock().await.as_ref()))
    }

    pub(crate) async fn set_phones(
        &self,
        on: bool,
        interface: Option<String>,
        renew: bool,
    ) -> Result<Response, RequestError> {
        let mut running = self.shared.phones.running.lock().await;
        if on && !renew && running.as_ref().is_some_and(|now| now.serves(interface.as_deref())) {
            return Ok(status(running.as_ref()));
        }
        // Everything that can fail comes before the running gateway is stopped.
        let parts = if on { Some(self.gateway_parts().await?) } else { None };
        let secret =
            if on || renew { self.gateway_secret(renew).await? } else { [0; SECRET_BYTES] };
        let home = self.note(NETWORK_NOTE).await?;
        if let Some(before) = running.take() {
            before.gateway.stop().await;
        }
        if let Some((node, site)) = parts {
            let (known, known_address) =
                watch::channel(self.note(ADDRESS_NOTE).await.ok().flatten());
            let mut options = GatewayOptions::new(site, secret, interface.clone());
            if let Some(home) = home {
                options = options.with_home(&home, entropy::array(&mut OsEntropy));
            }
            let gateway = Gateway::start(node, options).await;
            let first = gateway.status().borrow().clone();
            self.remember_network(&first).await;
            tokio::spawn(self.clone().follow_gateway(gateway.status(), known));
            *running = Some(Running { gateway, interface, known_address });
        }
        self.emit_phones();
        Ok(status(running.as_ref()))
    }

    async fn gateway_parts(&self) -> Result<(LocalNode, Site), RequestError> {
        let node = self.shared.phones.node.get().cloned().ok_or_else(|| {
            let message = "this request needs the network: start torTalk with `tortalk run`";
            RequestError::new(ErrorKind::Offline, message)
        })?;
        let site = tokio::task::spawn_blocking(Site::find).await.map_err(|error| error.to_string());
        let site = site.and_then(|site| site.map_err(|error| error.to_string()));
        let site = site.map_err(|message| RequestError::new(ErrorKind::NoWebApp, message))?;
        Ok((node, site.with_downloads(self.shared.packages.clone())))
    }

    async fn own_identity(&self) -> Result<String, RequestError> {
        match self.ask_engine(Request::Status).await.outcome().await? {
            Response::Status(status) => Ok(status.identity),
            _ => Err(RequestError::new(ErrorKind::Other, "unexpected response to status")),
        }
    }

    /// Stores the network that is served, after the secret that it has been given.
    async fn remember_network(&self, line: &PhonesLine) {
        let secret = line.url.as_ref().and_then(|url| url.split_once('#'));
        let Some((network, (_, secret))) = line.network.clone().zip(secret) else { return };
        let stored = async {
            if self.note(NETWORK_NOTE).await?.as_ref() == Some(&network) {
                return Ok(());
            }
            self.keep_note(SECRET_NOTE, format!("{secret} {}", self.own_identity().await?)).await?;
            self.keep_note(NETWORK_NOTE, network).await
        };
        if let Err(error) = stored.await
            && error.kind != ErrorKind::Stopping
        {
            tracing::warn!("cannot save the network for phones: {error}");
        }
    }

    async fn gateway_secret(&self, renew: bool) -> Result<[u8; SECRET_BYTES], RequestError> {
        let identity = self.own_identity().await?;
        let stored = if renew { None } else { self.note(SECRET_NOTE).await? };
        if let Some(secret) = stored.and_then(|note| decode_secret(&note, &identity)) {
            return Ok(secret);
        }
        let secret = entropy::array(&mut OsEntropy);
        self.keep_note(SECRET_NOTE, encode_secret(&secret, &identity)).await?;
        Ok(secret)
    }

    /// Emits an event for each change, and records the addresses at which phones join.
    async fn follow_gateway(
        self,
        mut status: watch::Receiver<PhonesLine>,
        known: watch::Sender<Option<String>>,
    ) {
        let mut used: Option<String> = None;
        while status.changed().await.is_ok() {
            let line = status.borrow_and_update().clone();
            let (address, phones) = (line.address.clone(), line.phones);
            if used != address
                && let Some(left) = used.take()
            {
                known.send_replace(Some(left));
            }
            self.emit_phones();
            self.remember_network(&line).await;
            if let Some(address) = address.filter(|_| phones > 0 && used.is_none()) {
                used = Some(address.clone());
                if let Err(error) = self.keep_note(ADDRESS_NOTE, address).await {
                    tracing::warn!("cannot save the address for phones: {error}");
                }
            }
        }
    }

    async fn note(&self, key: &str) -> Result<Option<String>, RequestError> {
        match self.ask_engine(Request::Kept { key: key.to_owned() }).await.outcome().await? {
            Response::Kept { text } => Ok(text),
            _ => Ok(None),
        }
    }

    async fn keep_note(&self, key: &str, text: String) -> Result<(), RequestError> {
        let request = Request::Keep { key: key.to_owned(), text };
        self.ask_engine(request).await.outcome().await.map(drop)
    }

    fn emit_phones(&self) {
        // Having no subscribers is not an error.
        let _subscribers =
            self.shared.events.send(EventLine { at: unix_now(), event: NodeEvent::Phones {} });
    }
}

fn encode_secret(secret: &[u8; SECRET_BYTES], identity: &str) -> String {
    format!("{} {identity}", HEXLOWER.encode(secret))
}

/// Returns the secret in a note, unless it was generated for another identity.
fn decode_secret(note: &str, identity: &str) -> Option<[u8; SECRET_BYTES]> {
    let (secret, _) = note.split_once(' ').filter(|(_, owner)| *owner == identity)?;
    HEXLOWER.decode(secret.as_bytes()).ok()?.try_into().ok()
}

fn status(running: Option<&Running>) -> Response {
    let line = running.map(|running| {
        let mut line = running.gateway.status().borrow().clone();
        let known = running.known_address.borrow().clone();
        line.previous_address =
            known.filter(|known| line.address.as_ref().is_some_and(|now| now != known));
        line
    });
    Response::Phones(Box::new(line.unwrap_or_default()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_secret_does_not_outlast_its_identity() {
        let note = encode_secret(&[7; SECRET_BYTES], "a11ce");
        assert_eq!(decode_secret(&note, "a11ce"), Some([7; SECRET_BYTES]));
        assert_eq!(decode_secret(&note, "5ucce550"), None);
    }
}
