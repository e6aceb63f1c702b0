//! Names that released versions exported.

use crate::Discovery;
use crate::interfaces::Usable;

/// The former name of [`Use`](crate::Use).
#[deprecated(note = "renamed to `Use`")]
pub type BeaconUse = crate::Use;

impl Discovery {
    /// The former name of [`Self::rotate_mdns_peer_id`].
    #[deprecated(note = "renamed to `rotate_mdns_peer_id`")]
    pub fn begin_anew(&mut self) {
        self.rotate_mdns_peer_id();
    }
}

impl Usable {
    /// The former name of [`Self::previous_lists_released`].
    #[deprecated(note = "renamed to `previous_lists_released`")]
    pub async fn others_gone(&self) {
        self.previous_lists_released().await;
    }
}
