//! The configured relays: their addresses and key pinning.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use tokio::task::AbortHandle;
use tortalk_api::protocol::RelayState;
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::RelayKey;
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::ReconnectBackoff;
use tortalk_settings::{HostPort, RelayUrl, Settings};
use tortalk_tor::onion_name;

use super::{RelayContext, RelayTlsPolicy, Relays, TlsPolicies, pin};
use crate::event::{EventSender, NetEvent};

/// A configured relay.
#[derive(Debug, Clone)]
pub struct OwnRelay {
    /// The URL as written in the settings.
    pub url: RelayUrl,
    /// Its host and port.
    pub authority: Authority,
    /// The pinned key; `None` until the relay has presented one.
    pub key: Option<RelayKey>,
    /// The reason there is no key.
    pub trouble: Option<RelayDown>,
    /// The state last reported to subscribers, if any.
    pub told: Option<RelayState>,
}

impl OwnRelay {
    /// Returns the address for the state machine, or `None` while the key is unknown.
    pub fn address(&self) -> Option<RelayAddress> {
        let (host, port) = (self.authority.host().clone(), self.authority.port());
        RelayAddress::new(host, port, self.key?).ok()
    }
}

/// Returns the configured relays in order.
pub fn own_relays(settings: &Settings) -> Vec<OwnRelay> {
    let relays = settings.all_relays().into_iter();
    let own = relays.filter_map(|relay| {
        let authority = authority(&relay.url.at)?;
        let pinned = relay.key.map(tortalk_keys::relay_from_bytes);
        // An invalid key can match no relay.
        let trouble = matches!(pinned, Some(Err(_))).then_some(RelayDown::OtherKey);
        let key = pinned.and_then(Result::ok);
        Some(OwnRelay { url: relay.url, authority, key, trouble, told: None })
    });
    own.collect()
}

/// Returns true if any relay is reachable only through Tor.
pub fn has_onion(relays: &[OwnRelay]) -> bool {
    relays.iter().any(|own| matches!(own.authority.host(), RelayHost::Onion(_)))
}

/// Returns the relays' TLS policies from the settings.
pub(crate) fn tls_policies(settings: &Settings) -> TlsPolicies {
    let relays = settings.all_relays().into_iter();
    let told = relays.filter_map(|relay| {
        let onion = relay.onion.as_ref().and_then(authority);
        let authority = authority(&relay.url.at)?;
        Some(RelayTlsPolicy {
            authority,
            scheme: relay.url.scheme,
            insecure: relay.insecure,
            onion,
        })
    });
    TlsPolicies::new(told.collect())
}

/// A task that fetches a relay's key. Aborted on drop.
pub(super) struct Pinning {
    url: RelayUrl,
    task: AbortHandle,
}

impl Drop for Pinning {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Relays {
    /// Fetches the keys of the user's relays that have none, and cancels all other fetches.
    pub fn pin(&mut self, own: &[OwnRelay], settings_file: &Path) {
        let lacking: Vec<&OwnRelay> = own.iter().filter(|own| own.key.is_none()).collect();
        self.pinning.retain(|pinning| lacking.iter().any(|own| own.url == pinning.url));
        for own in lacking {
            // An initial error means that the configured key is invalid.
            let asked = self.pinning.iter().any(|pinning| pinning.url == own.url);
            if asked || own.trouble.is_some() {
                continue;
            }
            let (common, to_engine) = (Arc::clone(&self.common), self.to_engine.clone());
            let asking = pin_own(common, own.clone(), settings_file.to_owned(), to_engine);
            let task = self.runtime.spawn(asking).abort_handle();
            self.pinning.push(Pinning { url: own.url.clone(), task });
        }
    }

    /// Applies changed TLS policies for the user's relays.
    pub fn update_tls_policies(&self, settings: &Settings) {
        self.common.tls_policies.replace(tls_policies(settings));
    }
}

impl RelayContext {
    /// Saves the onion address of one of the user's relays in the settings.
    pub(super) fn save_onion(&self, relay: &Authority, onion: &Authority) {
        let (Some(url), RelayHost::Onion(public)) = (self.tls_policies.url_of(relay), onion.host())
        else {
            return;
        };
        let at = HostPort { host: onion_name::of_key(public), port: onion.port() };
        let file = self.settings_file.clone();
        tokio::task::spawn_blocking(move || {
            if let Err(error) = tortalk_settings::keep_onion(&file, &url, &at) {
                tracing::warn!("cannot save a relay's onion address: {error}");
            }
        });
    }
}

/// Retries until the relay has presented its key, then saves the key in the settings and notifies
/// the engine.
async fn pin_own(
    common: Arc<RelayContext>,
    own: OwnRelay,
    settings_file: PathBuf,
    to_engine: EventSender,
) {
    let OwnRelay { url, authority, .. } = own;
    let mut waits = ReconnectBackoff::new(&common.timeouts.timing());
    let mut told = None;
    loop {
        let through_tor = common.dialler.is_through_tor(&authority);
        let mut path_changed = common.dialler.path_changed(&authority, through_tor);
        let learned = tokio::select! {
            learned = pin::fetch_key(&common, &authority) => learned,
            () = &mut path_changed => continue,
        };
        let outcome = learned.as_ref().map(|_| ()).map_err(|why| *why);
        if let Ok(address) = &learned {
            let (url, key) = (url.clone(), *address.key().as_bytes());
            let file = settings_file.clone();
            let writing = move || tortalk_settings::pin_relay(&file, &url, &key);
            match tokio::task::spawn_blocking(writing).await {
                Ok(Ok(_)) => {}
                // The next start would then trust on first use again.
                Ok(Err(error)) => tracing::warn!("cannot save a relay's key: {error}"),
                Err(_) => tracing::error!("a task of the node panicked: please report it"),
            }
        }
        if told.replace(outcome) != Some(outcome) {
            let authority = authority.clone();
            if to_engine.send(NetEvent::OwnRelay { authority, learned }).await.is_err() {
                return;
            }
        }
        let Err(why) = outcome else { return };
        tokio::select! {
            () = tokio::time::sleep(waits.next_delay(&mut OsEntropy)) => {}
            () = common.connectivity_recovered(), if through_tor => {}
            () = common.portal_passed(&authority, true, why) => {}
            () = path_changed => waits = ReconnectBackoff::new(&common.timeouts.timing()),
        }
    }
}

fn is_onion(at: &HostPort) -> bool {
    at.host.ends_with(".onion")
}

/// Converts a configured relay address. Returns `None` if it is not valid in a card.
pub fn authority(at: &HostPort) -> Option<Authority> {
    let host = if is_onion(at) {
        RelayHost::Onion(onion_name::to_key(&at.host)?)
    } else {
        RelayHost::Name(at.host.clone())
    };
    Authority::new(host, at.port).ok()
}
