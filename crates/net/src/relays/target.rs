//! A relay as a dial target.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_rpc::Info;
use tortalk_tor::socks::Credentials;

use super::isolation::{Kept, StreamKey, drawn};
use super::names::Names;
use super::open::{NotOpened, Opened, To, open};
use super::slots::Place;
use super::{Common, Times};

/// The idle timeout multiplier for our own relays.
const OWN_IDLE: u32 = 5;

pub(super) struct Target {
    pub(super) address: RelayAddress,
    /// True for one of our own relays.
    pub(super) own: bool,
    names: Mutex<Names>,
}

impl Target {
    pub(super) fn new(common: &Common, address: RelayAddress, own: bool) -> Self {
        let authority = address.authority();
        let onion = common.ways.onion_of(&authority);
        Self { address, own, names: Mutex::new(Names::new(authority, onion)) }
    }

    fn names(&self) -> MutexGuard<'_, Names> {
        self.names.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Connects without Tor.
    pub(super) async fn open_directly(&self, common: &Common) -> Result<Opened, NotOpened> {
        let (authority, credentials) = (self.address.authority(), Credentials::draw());
        self.open(common, &authority, &credentials, None, false).await
    }

    /// Connects through Tor with the credentials in `kept`, which may not have a stream key yet.
    pub(super) async fn open_through_tor(
        &self,
        common: &Common,
        kept: &Mutex<Kept>,
    ) -> Result<Opened, NotOpened> {
        let place = if self.own { None } else { Some(common.places.take().await) };
        let lock = || kept.lock().unwrap_or_else(PoisonError::into_inner);
        let circuits = *common.dialler.circuits().borrow();
        let credentials = lock().credentials(&common.tor_times, circuits);
        let dialled = self.names().next(&lock().tries);
        let opened = self.open(common, &dialled, &credentials, place, true).await;
        lock().tries.note(&dialled, opened.is_ok());
        opened
    }

    async fn open(
        &self,
        common: &Common,
        dialled: &Authority,
        credentials: &Credentials,
        place: Option<Place>,
        through_tor: bool,
    ) -> Result<Opened, NotOpened> {
        let (named, pinned) = (self.address.authority(), self.address.key());
        let to = To { named: &named, dialled, credentials, through_tor, pinned: Some(&pinned) };
        open(common, &to, place).await
    }

    /// Handles the relay's info received on this stream key's connection.
    pub(super) fn is_told(&self, common: &Arc<Common>, key: StreamKey, info: &Info) {
        let adopted = self.names().told(key, info);
        // req: TOR-36
        if let Some(onion) = adopted.filter(|_| self.own) {
            common.keep_onion(&self.address.authority(), &onion);
        }
    }

    /// Samples the idle timeout of a Tor connection. Connections to other users' relays time out
    /// before the state machine disconnects the relay, so each closes at a different time.
    pub(super) fn idle(&self, times: &Times) -> Duration {
        drawn(times.idle / 2, times.idle) * if self.own { OWN_IDLE } else { 1 }
    }
}
