//! Incidents that affect a whole device or profile: suspend, backup and restore.

use tortalk_mesh::Read as _;

use super::{SimEvent, World};
use crate::device::SealingKeys;
use crate::time::{Moment, SECOND};
use crate::violation::Violation;

/// Downtime of a process while its profile is backed up or restored.
const OFF_MS: u64 = SECOND;

impl World {
    /// Suspends a device. Its links stay up until a running peer times out, which the device
    /// notices on resume.
    pub(super) fn sleep(&mut self, device: usize, ms: u64, counted: bool) {
        if !self.devices[device].is_on() || self.devices[device].asleep {
            return;
        }
        self.devices[device].asleep = true;
        self.on_topology_change();
        self.lose_calls(device);
        self.queue.add(self.now + ms, SimEvent::WakeUp { device, ms, counted });
    }

    pub(super) fn wake_up(&mut self, device: usize, ms: u64, counted: bool) {
        let one = &mut self.devices[device];
        if !counted {
            one.clock.skip(ms);
        }
        // It may have been restarted meanwhile.
        if !core::mem::take(&mut one.asleep) {
            return;
        }
        one.deadline = Moment(u64::MAX);
        self.routes_dirty = true;
        self.record_trace(format_args!("n{device} wakes up"));
        self.on_topology_change();
        self.check_all_timeouts(device);
        self.address_up(device);
        self.wake_soon(device);
    }

    pub(super) fn back_up_profile(&mut self, device: usize) -> Result<(), Violation> {
        self.switch_off(device);
        let at = self.now;
        self.devices[device]
            .back_up(SealingKeys::Included)
            .map_err(|broken| broken.into_violation(at, Some(device)))
    }

    /// Restores a backup, and records in the ledger that later data is lost.
    pub(super) fn restore_profile(&mut self, device: usize) -> Result<(), Violation> {
        self.switch_off(device);
        let at = self.now;
        let by = |broken: crate::violation::CheckFailure| broken.into_violation(at, Some(device));
        if !self.devices[device].restore_backup().map_err(by)? {
            return Ok(());
        }
        let store = self.devices[device].open_store().map_err(by)?;
        self.ledger.record_restore(device, |id| matches!(store.incoming(id), Ok(Some(_))));
        Ok(())
    }

    pub(super) fn change_storage_key(&mut self, device: usize) -> Result<(), Violation> {
        self.switch_off(device);
        let at = self.now;
        self.devices[device]
            .change_passphrase()
            .map_err(|broken| broken.into_violation(at, Some(device)))
    }

    pub(super) fn switch_off(&mut self, device: usize) {
        if self.devices[device].is_on() {
            self.crash(device, OFF_MS);
        }
    }
}
