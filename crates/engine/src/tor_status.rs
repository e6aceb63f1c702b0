//! The status of Tor and of the networks, which is replayed to a rebuilt state machine.

use tortalk_keys::relay::OnionAddress;
use tortalk_mesh::Input;
use tortalk_store::StoreError;

use crate::{Batch, Driver, Engine};

/// Tor state to replay into a rebuilt state machine.
#[derive(Default)]
pub(crate) struct TorReplayState {
    works: bool,
    on_demand: bool,
    own: Option<OnionAddress>,
    networks: Option<[u8; 32]>,
}

impl TorReplayState {
    pub(crate) fn record(&mut self, input: &Input) {
        match input {
            Input::Tor { works } => self.works = *works,
            Input::OnionDialPolicy { on_demand } => self.on_demand = *on_demand,
            Input::OnionUp(own) => self.own = Some(own.clone()),
            Input::Networks(networks) => self.networks = *networks,
            _ => {}
        }
    }
}

impl<D: Driver> Engine<D> {
    /// Replays the Tor state into a newly built state machine.
    pub(crate) fn replay_tor_state(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if let Some(own) = self.over_tor.own.clone() {
            self.step(batch, Input::OnionUp(own))?;
        }
        if self.over_tor.on_demand {
            self.step(batch, Input::OnionDialPolicy { on_demand: true })?;
        }
        if self.over_tor.networks.is_some() {
            self.step(batch, Input::Networks(self.over_tor.networks))?;
        }
        if self.over_tor.works {
            self.step(batch, Input::Tor { works: true })?;
        }
        Ok(())
    }
}
