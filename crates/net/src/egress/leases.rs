//! Which direct connections there are.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use tokio::sync::watch;

use super::Outlet;

/// What a direct connection is between.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Ends {
    /// A question to the system's resolver.
    Resolver,
    /// A socket that listens on every interface there is.
    Listener,
    Addresses {
        /// `None` while the system has not chosen one.
        local: Option<IpAddr>,
        remote: SocketAddr,
    },
}

/// All of them.
#[derive(Debug)]
pub(super) struct Leases(watch::Sender<Entries>);

#[derive(Debug, Default)]
struct Entries {
    last: u64,
    open: BTreeMap<u64, Ends>,
}

impl Default for Leases {
    fn default() -> Self {
        Self(watch::channel(Entries::default()).0)
    }
}

impl Leases {
    /// Returns when there is none like this.
    pub(super) async fn wait_until_none(&self, is_meant: impl Fn(&Ends) -> bool) {
        let mut entries = self.0.subscribe();
        let none = |entries: &Entries| !entries.open.values().any(&is_meant);
        let _sender_is_ours = entries.wait_for(none).await;
    }
}

/// A place among the direct connections, given back when dropped. Whoever holds it lets go
/// of the socket first.
pub(crate) struct Lease {
    outlet: Arc<Outlet>,
    number: u64,
    ends: Ends,
}

impl Lease {
    pub(super) fn new(outlet: Arc<Outlet>, ends: Ends) -> Self {
        let mut number = 0;
        outlet.leases.0.send_modify(|entries| {
            entries.last += 1;
            number = entries.last;
            entries.open.insert(number, ends.clone());
        });
        Self { outlet, number, ends }
    }

    pub(super) const fn ends(&self) -> &Ends {
        &self.ends
    }

    /// The system has chosen this address for it.
    pub(super) fn is_from(&mut self, ip: IpAddr) {
        if let Ends::Addresses { local, .. } = &mut self.ends {
            *local = Some(ip);
        }
        let (number, ends) = (self.number, self.ends.clone());
        self.outlet.leases.0.send_modify(|entries| {
            entries.open.insert(number, ends);
        });
    }

    /// Returns when the rules do not let the connection be any more.
    // req: TOR-12
    pub(crate) async fn revoked(&self) {
        let mut strict = self.outlet.strict.subscribe();
        let Some(mut usable) = self.outlet.usable() else {
            let _outlet_is_ours = strict.wait_for(|_| !self.outlet.allows(&self.ends)).await;
            return;
        };
        while self.outlet.allows(&self.ends) {
            tokio::select! {
                _ = strict.changed() => {}
                changed = usable.changed() => {
                    if changed.is_err() {
                        // Discovery has ended, and with it the node.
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
        self.outlet.leases.0.send_modify(|entries| {
            entries.open.remove(&number);
        });
    }
}
