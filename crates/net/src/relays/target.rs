//! A relay as a dial target.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_rpc::Info;
use tortalk_tor::socks::Credentials;

use super::isolation::{LaneState, StreamKey, sample_between};
use super::names::RelayNames;
use super::open::{DialParams, RelayChannel, RelayOpenError, Traffic, open_for};
use super::slots::TorSlot;
use super::{RelayContext, Timeouts};

/// The idle timeout multiplier for our own relays.
const OWN_IDLE_FACTOR: u32 = 5;

pub(super) struct RelayTarget {
    pub(super) address: RelayAddress,
    /// True for one of our own relays.
    pub(super) own: bool,
    names: Mutex<RelayNames>,
}

impl RelayTarget {
    pub(super) fn new(common: &RelayContext, address: RelayAddress, own: bool) -> Self {
        let authority = address.authority();
        let onion = common.tls_policies.onion_of(&authority);
        Self { address, own, names: Mutex::new(RelayNames::new(authority, onion)) }
    }

    fn names(&self) -> MutexGuard<'_, RelayNames> {
        self.names.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Connects without Tor.
    pub(super) async fn open_directly(
        &self,
        common: &RelayContext,
        traffic: Traffic,
    ) -> Result<RelayChannel, RelayOpenError> {
        let (authority, credentials) = (self.address.authority(), Credentials::generate());
        self.open(common, &authority, &credentials, (None, traffic), false).await
    }

    /// Connects through Tor with the credentials in `kept`, which may not have a stream key yet.
    pub(super) async fn open_through_tor(
        &self,
        common: &RelayContext,
        kept: &Mutex<LaneState>,
    ) -> Result<RelayChannel, RelayOpenError> {
        self.open_through_tor_for(common, kept, Traffic::Envelopes).await
    }

    /// Like [`Self::open_through_tor`], for any traffic.
    pub(super) async fn open_through_tor_for(
        &self,
        common: &RelayContext,
        kept: &Mutex<LaneState>,
        traffic: Traffic,
    ) -> Result<RelayChannel, RelayOpenError> {
        let place = if self.own { None } else { Some(common.slots.acquire().await) };
        let lock = || kept.lock().unwrap_or_else(PoisonError::into_inner);
        let circuits = *common.dialler.circuits().borrow();
        let credentials = lock().credentials(&common.tor_timeouts, circuits);
        let dialled = self.names().next(&lock().tries);
        let opened = self.open(common, &dialled, &credentials, (place, traffic), true).await;
        lock().tries.record(&dialled, opened.is_ok());
        opened
    }

    async fn open(
        &self,
        common: &RelayContext,
        dialled: &Authority,
        credentials: &Credentials,
        (place, traffic): (Option<TorSlot>, Traffic),
        through_tor: bool,
    ) -> Result<RelayChannel, RelayOpenError> {
        let (named, pinned) = (self.address.authority(), self.address.key());
        let to =
            DialParams { named: &named, dialled, credentials, through_tor, pinned: Some(&pinned) };
        open_for(common, &to, place, traffic).await
    }

    /// Handles the relay's info received on this stream key's connection.
    pub(super) fn on_info(&self, common: &Arc<RelayContext>, key: StreamKey, info: &Info) {
        let adopted = self.names().advertised(key, info);
        // req: TOR-36
        if let Some(onion) = adopted.filter(|_| self.own) {
            common.save_onion(&self.address.authority(), &onion);
        }
    }

    /// Samples the idle timeout of a Tor connection. Connections to other users' relays time out
    /// before the state machine disconnects the relay, so each closes at a different time.
    pub(super) fn idle_timeout(&self, times: &Timeouts) -> Duration {
        sample_between(times.idle / 2, times.idle) * if self.own { OWN_IDLE_FACTOR } else { 1 }
    }
}
