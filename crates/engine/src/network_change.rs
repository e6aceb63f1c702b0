//! What follows when this machine is on other networks.

use tortalk_mesh::Input;
use tortalk_model::InstanceId;
use tortalk_store::StoreError;

use crate::{Batch, Driver, Engine};

impl<D: Driver> Engine<D> {
    /// This node is called otherwise from now on, so that nobody who has seen it elsewhere knows
    /// it again. Links that are up, over Tor or within this machine, go on as they are.
    // req: DSC-40
    pub(crate) fn rename(
        &mut self,
        batch: &mut Batch<D>,
        instance_id: InstanceId,
    ) -> Result<(), StoreError> {
        // For a machine that is built anew, too.
        self.core.config.instance_id = instance_id;
        if self.is_broken() { Ok(()) } else { self.step(batch, Input::Renamed(instance_id)) }
    }
}
