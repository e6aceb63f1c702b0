//! Execution of a plan's incidents, and the healing phase that ends them.

use tortalk_api::protocol::Request;
use tortalk_mesh::{ContactStatus, Input, Read as _};
use tortalk_model::{IdentityKey, MessageId};

use super::{Loss, World};
use crate::device::{Device, Disk, PendingCommand};
use crate::plan::{CrashPoint, Incident, RelayLoss};
use crate::rng::SimRng;
use crate::time::{HOUR, Moment, SECOND};
use crate::violation::Violation;

/// The network in which all devices meet at the end.
const MEETING_PLACE: usize = 0;

impl World {
    pub(super) fn incident(&mut self, incident: Incident) -> Result<(), Violation> {
        self.routes_dirty = true;
        match incident {
            Incident::Write { from, to, len } => self.write(from, to, len),
            Incident::Move { device, place } => self.move_device(device, place),
            Incident::Crash { device, point, gone_ms } => {
                if !self.devices[device].is_on() {
                    return Ok(());
                }
                match point {
                    CrashPoint::Idle => self.crash(device, gone_ms),
                    _ => self.devices[device].crash = Some((point, gone_ms)),
                }
            }
            Incident::CrashLater { commits, point } => self.later_crash = Some((commits, point)),
            Incident::Eavesdrop => self.adversary.dice = Some(SimRng::branch(self.plan.seed, 70)),
            Incident::Timer { who: device, with } => {
                let (who, seconds) = (self.devices[with].identity().to_string(), 28 * 24 * 3600);
                self.submit_command(
                    device,
                    Request::SetTimer { who, seconds },
                    PendingCommand::Other,
                );
            }
            Incident::Carry { device, pool_kib } => self.switch_pool(device, pool_kib),
            Incident::UseNeighbours { device, is_on } => self.use_neighbours(device, is_on),
            Incident::ShareInternet { device, is_on } => {
                self.share_internet(device, is_on.then(super::uplinks::usual_terms));
            }
            Incident::Withhold { device } => self.devices[device].withholds_wrappers = true,
            Incident::Flood { device, effort } => self.flood_pool(device, effort)?,
            Incident::Stick { device } => self.use_stick(device)?,
            Incident::Disk { device, full } => {
                self.devices[device].disk = if full { Disk::Full } else { Disk::Works };
            }
            Incident::Clock { device, offset_ms } => {
                let now = self.now;
                self.devices[device].clock.set(now, offset_ms);
                self.wake_soon(device);
            }
            Incident::Drift { device, drift } => {
                let now = self.now;
                self.devices[device].clock.drift(now, drift);
            }
            Incident::Partition { from, to, stands } => {
                if stands {
                    self.partitions.insert((from, to));
                } else {
                    self.partitions.remove(&(from, to));
                }
                self.on_topology_change();
            }
            Incident::Relay { relay, is_up } => self.switch_relay(relay, is_up),
            Incident::RelayLoses { relay, what } => self.relay_loses(relay, what)?,
            Incident::RelayLies { relay, lies } => {
                self.relays[relay].lies = lies;
                self.relays[relay].has_lied |= lies;
            }
            Incident::Cut { nth, after } => self.cut(nth, after),
            Incident::Block { who, whom, blocked } => self.block(who, whom, blocked),
            Incident::Cancel { device } => self.cancel(device),
            Incident::Read { device } => self.read(device),
            Incident::NewAddress { device } => self.change_address(device),
            Incident::Sleep { device, ms, counted } => self.sleep(device, ms, counted),
            Incident::DropEnvelopes { device, swallows } => {
                self.devices[device].drops_envelopes = swallows
            }
            Incident::Backup { device } => self.back_up_profile(device)?,
            Incident::Restore { device } => self.restore_profile(device)?,
            Incident::ChangeStorageKey { device } => self.change_storage_key(device)?,
            // `run_life` runs these one after another.
            Incident::Life(_) => {}
            Incident::RelayClock { relay, offset_ms } => {
                // As required by RLY-71.
                let before = self.relays[relay].clock_offset_ms;
                self.relays[relay].clock_offset_ms = offset_ms;
                if before.abs_diff(offset_ms) > HOUR {
                    self.drop_relay_clients(relay);
                }
            }
        }
        Ok(())
    }

    /// Counts a significant commit towards an [`Incident::CrashLater`].
    pub(super) fn count_down_crash(&mut self, device: usize) {
        match self.later_crash.take() {
            Some((0, point)) => self.devices[device].crash = Some((point, SECOND)),
            other => self.later_crash = other.map(|(commits, point)| (commits - 1, point)),
        }
    }

    fn write(&mut self, from: usize, to: usize, len: usize) {
        if !self.devices[from].is_on() {
            return;
        }
        let number = self.net.next();
        let mut text = format!("{number:016x} from n{from} to n{to}: ");
        text.extend(core::iter::repeat_n('.', len.saturating_sub(text.len())));
        let request =
            Request::Send { to: self.devices[to].identity().to_string(), text: text.clone() };
        self.submit_command(from, request, PendingCommand::Text { to, text });
    }

    fn submit_command(&mut self, device: usize, request: Request, asked: PendingCommand) {
        if self.devices[device].is_on() {
            self.devices[device].submit(request, asked);
            self.wake_soon(device);
        }
    }

    pub(super) fn move_device(&mut self, device: usize, place: Option<usize>) {
        if self.devices[device].place == place {
            return;
        }
        self.devices[device].place = place;
        self.leave_network(device);
        // Links die with the address they are bound to.
        self.lose_links(device, Loss::Silent);
        self.on_topology_change();
        self.lose_calls(device);
        self.address_up(device);
    }

    /// Gives a device a new address. Its connections die without the peers being notified.
    pub(super) fn change_address(&mut self, device: usize) {
        let lease = &mut self.devices[device].lease;
        *lease = lease.wrapping_add(1);
        self.lose_links(device, Loss::Silent);
        self.lose_calls(device);
        self.address_up(device);
    }

    /// Notifies the state machine and the driver that a network is available again.
    pub(super) fn address_up(&mut self, device: usize) {
        if self.devices[device].network().is_some() {
            self.enqueue_input(device, Input::AddressUp);
            for input in self.devices[device].tor_reconnect_inputs() {
                self.enqueue_input(device, input);
            }
            self.retry_relays_now(device);
        }
    }

    pub(super) fn switch_relay(&mut self, relay: usize, is_up: bool) {
        if is_up {
            self.relays[relay].is_up = self.relays[relay].gone.is_none();
        } else {
            self.relays[relay].stop();
            self.drop_relay_clients(relay);
        }
    }

    fn relay_loses(&mut self, relay: usize, what: RelayLoss) -> Result<(), Violation> {
        let now = self.now;
        self.relays[relay]
            .lose(what, now.wall())
            .map_err(|broken| broken.into_violation(now, None))?;
        self.lose_blobs(relay);
        self.drop_relay_clients(relay);
        Ok(())
    }

    fn block(&mut self, who: usize, whom: usize, blocked: bool) {
        let identity = self.devices[whom].identity();
        self.submit_command(who, blocking(identity, blocked), PendingCommand::Other);
    }

    fn cancel(&mut self, device: usize) {
        let newest = self.ledger.order.iter().rev().find(|id| {
            self.ledger
                .messages
                .get(id)
                .is_some_and(|fate| fate.from == device && fate.accepted && !fate.state.is_final())
        });
        if let Some(&message_id) = newest {
            self.submit_command(
                device,
                Request::Cancel { id: message_id.to_string() },
                PendingCommand::Other,
            );
        }
    }

    fn read(&mut self, device: usize) {
        let newest: Option<MessageId> = self.ledger.order.iter().rev().copied().find(|id| {
            let fate = self.ledger.messages.get(id);
            fate.is_some_and(|fate| fate.to == device && fate.shown > 0)
        });
        if let Some(message_id) = newest {
            self.submit_command(
                device,
                Request::MarkRead { id: message_id.to_string() },
                PendingCommand::Other,
            );
        }
    }

    /// Ends all failures and moves all devices into one network.
    pub(super) fn heal(&mut self) -> Result<(), Violation> {
        self.record_trace(format_args!("healed"));
        self.partitions.clear();
        for relay in &mut self.relays {
            relay.is_up = true;
            relay.lies = false;
        }
        let now: Moment = self.now;
        for device in 0..self.devices.len() {
            let one = &mut self.devices[device];
            one.disk = Disk::Works;
            one.crash = None;
            one.liar = None;
            one.clock.drift(now, 0);
            one.clock.set(now, 0);
            if !self.devices[device].is_on() {
                self.start(device)?;
            }
            self.move_device(device, Some(MEETING_PLACE));
        }
        self.on_topology_change();
        for (who, identity) in self.blocked() {
            self.submit_command(who, blocking(identity, false), PendingCommand::Other);
        }
        Ok(())
    }

    /// Returns the blocked contacts according to each store, because an unblock command may have
    /// been lost with a commit.
    fn blocked(&self) -> Vec<(usize, IdentityKey)> {
        let blocked = |device: &Device| {
            let contacts = device.core()?.store().contacts().ok()?;
            let blocked = contacts.into_iter().filter(|c| c.standing == ContactStatus::Blocked);
            Some(blocked.map(|c| (device.index, c.identity)).collect::<Vec<_>>())
        };
        self.devices.iter().filter_map(blocked).flatten().collect()
    }
}

/// The request that blocks or unblocks a person.
fn blocking(identity: IdentityKey, blocked: bool) -> Request {
    let who = identity.to_string();
    if blocked { Request::Block { who } } else { Request::Unblock { who } }
}
