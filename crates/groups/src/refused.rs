//! Fetching the content that the host had no room for.

use crate::packet::StatusKind;
use crate::{GroupId, Groups};

impl Groups {
    /// Asks members for the content that [`Host::has_room`](crate::Host::has_room) has
    /// refused. Call [`Self::flush`] afterwards.
    // req: GRP-66
    pub fn ask_for_refused(&mut self, id: &GroupId) {
        let Some(group) = self.all.get_mut(id) else { return };
        group.start_exchange();
        // The member whose turn it is may be offline, while a linked one answers at once.
        let mut members = group.peers.iter_mut().filter(|one| group.state.members.contains(one.0));
        if let Some((_, peer)) = members.find(|(_, peer)| peer.link.is_synced) {
            peer.owe(StatusKind::Ask, 0);
        }
    }
}
