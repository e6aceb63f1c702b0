//! Passes the state machine's actions on to the attempts at direct links.

use tortalk_mesh::PunchAction;
use tortalk_net::relays::authority;

use super::NodeDriver;

impl NodeDriver {
    pub(super) fn apply_punch(&mut self, action: PunchAction) {
        let (Some(links), Some(relays)) = (&self.context.links, &self.context.relays) else {
            return;
        };
        let mut servers = relays.stun_servers();
        servers.extend(self.extra_settings.stun.iter().filter_map(authority));
        let _runtime = self.context.runtime.enter();
        self.attempts.apply(links, action, servers);
    }
}
