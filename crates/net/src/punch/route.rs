//! Notices that packets to the internet leave by another route, as when a VPN is switched off but
//! keeps its interface. No interface or address changes then, so discovery reports nothing.

use std::net::IpAddr;
use std::time::Duration;

use tokio::time::sleep;

use crate::egress::Lease;
use crate::egress::udp::internet_sources;

const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The source of packets to the internet, for IPv4 and IPv6.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Route([Option<u128>; 2]);

impl Route {
    pub(super) fn current(lease: &Lease) -> Self {
        Self(internet_sources(lease).map(|source| {
            source.map(|ip| match ip {
                IpAddr::V4(ip) => ip.to_bits().into(),
                // Only the prefix, because temporary addresses come and go (RFC 8981).
                IpAddr::V6(ip) => ip.to_bits() >> 64,
            })
        }))
    }

    /// Returns once this is no longer the current route.
    pub(super) async fn changed(self, lease: &Lease) {
        while Self::current(lease) == self {
            sleep(POLL_INTERVAL).await;
        }
    }
}
