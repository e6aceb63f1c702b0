//! The joins and packets of calls, which bypass the engine.

use tortalk_api::protocol::CallRoute;
use tortalk_call::Route;
use tortalk_model::IdentityKey;
use tortalk_wire::Frame;

use super::{DialTarget, Wire};
use crate::world::World;

impl World {
    /// Returns a device's links that both ends have admitted, with their peers and kinds.
    pub(in crate::world) fn call_links(&self, device: usize) -> Vec<(u64, IdentityKey, CallRoute)> {
        let links = self.devices[device].peers.keys().filter_map(|link| {
            let cable = self.cables.get(&link.0).filter(|cable| cable.ends[0].up)?;
            let kind = match cable.to {
                DialTarget::Address(_) => CallRoute::Local,
                DialTarget::Punched(_) => CallRoute::Direct,
                DialTarget::Onion(_) => CallRoute::Tor,
                DialTarget::Invite(_) | DialTarget::Pool(_) => return None,
            };
            Some((link.0, cable.ends[self.side_of(device, link.0)?].peer?.identity, kind))
        });
        links.collect()
    }

    pub(in crate::world) fn send_call_data(&mut self, device: usize, id: u64, data: Vec<u8>) {
        let Some(side) = self.side_of(device, id) else { return };
        let now = self.devices[device].now(self.now).mono;
        match self.cables.get_mut(&id).map(|cable| &mut cable.ends[side].wire) {
            Some(Wire::Bytes(connection)) => {
                connection.send_call_data(data, now);
                self.flush(id, side);
            }
            _ => self.transmit_frames(id, side, Vec::from_iter(data.try_into().map(Frame::Call))),
        }
    }

    pub(super) fn deliver_call_data(&mut self, id: u64, side: usize, data: &[u8]) {
        if let Some(ends) = self.cables.get(&id).map(|cable| &cable.ends) {
            self.receive_call_data(ends[1 - side].device, ends[side].device, Route::Link(id), data);
        }
    }
}
