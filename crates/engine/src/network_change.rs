//! Handles a move to different networks.

use tortalk_mesh::Input;
use tortalk_model::InstanceId;
use tortalk_store::StoreError;

use crate::{Batch, Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Switches to a new instance id, so that the node cannot be tracked across networks. Existing
    /// links, over Tor or loopback, are unaffected.
    // req: DSC-40
    pub(crate) fn rotate_instance_id(
        &mut self,
        batch: &mut Batch<D>,
        instance_id: InstanceId,
    ) -> Result<(), StoreError> {
        // A rebuilt state machine must use it too.
        self.core.config.instance_id = instance_id;
        if self.is_broken() { Ok(()) } else { self.step(batch, Input::Renamed(instance_id)) }
    }
}
