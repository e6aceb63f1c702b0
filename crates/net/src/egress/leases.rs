//! Registry of direct connections.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use tokio::sync::watch;

use super::Egress;

/// The endpoints of a direct connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Endpoints {
    /// A query to the system resolver.
    Resolver,
    /// A wildcard listener.
    Listener,
    /// The UDP sockets of an attempt at a direct link, or of the link.
    Punch,
    Addresses {
        /// `None` until the OS has chosen the source address.
        local: Option<IpAddr>,
        remote: SocketAddr,
    },
}

/// All active leases.
#[derive(Debug)]
pub(super) struct Leases(watch::Sender<Entries>);

#[derive(Debug, Default)]
struct Entries {
    last: u64,
    open: BTreeMap<u64, Endpoints>,
}

impl Default for Leases {
    fn default() -> Self {
        Self(watch::channel(Entries::default()).0)
    }
}

impl Leases {
    /// Waits until no lease matches the predicate.
    pub(super) async fn wait_until_none(&self, is_meant: impl Fn(&Endpoints) -> bool) {
        let mut entries = self.0.subscribe();
        let none = |entries: &Entries| !entries.open.values().any(&is_meant);
        let _sender_is_ours = entries.wait_for(none).await;
    }
}

/// The registration of a direct connection, released on drop. The holder must close the socket
/// first.
pub(crate) struct Lease {
    egress: Arc<Egress>,
    number: u64,
    ends: Endpoints,
}

impl Lease {
    pub(super) fn new(outlet: Arc<Egress>, ends: Endpoints) -> Self {
        let mut number = 0;
        outlet.leases.0.send_modify(|entries| {
            entries.last += 1;
            number = entries.last;
            entries.open.insert(number, ends.clone());
        });
        Self { egress: outlet, number, ends }
    }

    pub(super) const fn endpoints(&self) -> &Endpoints {
        &self.ends
    }

    /// Returns another lease for the same connection, unless the rules forbid it by now.
    pub(super) fn renew(&self) -> Option<Self> {
        self.egress.lease(self.ends.clone())
    }

    /// Records the source address chosen by the OS.
    pub(super) fn set_local_ip(&mut self, ip: IpAddr) {
        if let Endpoints::Addresses { local, .. } = &mut self.ends {
            *local = Some(ip);
        }
        let (number, ends) = (self.number, self.ends.clone());
        self.egress.leases.0.send_modify(|entries| {
            entries.open.insert(number, ends);
        });
    }

    /// Waits until the rules no longer allow the connection.
    // req: TOR-12
    pub(crate) async fn revoked(&self) {
        let mut strict = self.egress.strict.subscribe();
        let Some(mut usable) = self.egress.usable() else {
            let _outlet_is_ours = strict.wait_for(|_| !self.egress.allows(&self.ends)).await;
            return;
        };
        while self.egress.allows(&self.ends) {
            tokio::select! {
                _ = strict.changed() => {}
                changed = usable.changed() => {
                    if changed.is_err() {
                        // Discovery has stopped, so the node is shutting down.
                        let _outlet_is_ours = strict.changed().await;
                    }
                }
            }
        }
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        let number = self.number;
        self.egress.leases.0.send_modify(|entries| {
            entries.open.remove(&number);
        });
    }
}
