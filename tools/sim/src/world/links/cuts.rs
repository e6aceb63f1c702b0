//! Connections that break in the middle of a packet.

use super::Packet;
use crate::world::World;

impl World {
    /// Makes the `nth` connection break after `after` more packets.
    pub(in crate::world) fn cut(&mut self, nth: u64, after: u32) {
        let count = self.cables.len() as u64;
        let Some(nth) = nth.checked_rem(count) else { return };
        let nth = usize::try_from(nth).unwrap_or(0);
        if let Some(cable) = self.cables.values_mut().nth(nth) {
            cable.cut_after.get_or_insert(after);
        }
    }
}

/// Truncates a packet to the half that gets through on a breaking connection.
pub(super) fn halve(packet: &mut Packet) {
    match packet {
        Packet::Frames(frames) => frames.truncate(frames.len() / 2),
        Packet::Bytes(bytes) => bytes.truncate(bytes.len() / 2),
        Packet::Hello(_) | Packet::Welcome(_) | Packet::Fin => {}
    }
}
