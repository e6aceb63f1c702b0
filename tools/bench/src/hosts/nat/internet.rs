//! This program's own namespace as the internet: it routes between the sites and runs the relay.
//!
//! The addresses look public because a node drops all others. The namespace has no way out.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU16, Ordering};

use crate::Problem;
use crate::child::Program;
use crate::relay::Relay;
use crate::system::{locate, shell};

pub(super) const RELAY_IP: &str = "11.0.0.1";
pub(super) const RELAY_PORT: u16 = 7443;
pub(super) const STUN_PORTS: [u16; 2] = [3478, 3479];
/// Without duplicate address detection, an IPv6 address works at once.
pub(super) const NO_DAD: &str = "echo 0 > /proc/sys/net/ipv6/conf/default/accept_dad";
pub(super) const FORWARD: &str = "echo 1 > /proc/sys/net/ipv4/ip_forward && \
    echo 1 > /proc/sys/net/ipv6/conf/all/forwarding";

pub(crate) struct Internet {
    pub(super) program: Program,
    pub(super) folder: PathBuf,
    pub(super) relay: Relay,
    /// The path of `nft`.
    pub(super) nft: String,
    sites: AtomicU16,
}

impl Internet {
    pub(crate) fn start(program: Program, relay: &Path, folder: &Path) -> Result<Self, Problem> {
        let nft = locate("nft", "nftables")?;
        shell(&format!("{NO_DAD}; {FORWARD}; ip addr add {RELAY_IP}/32 dev lo"))?;
        let stun = STUN_PORTS.map(|port| format!("{RELAY_IP}:{port}")).join(",");
        // A new mailbox has an eighth of its quota.
        let wrapper = vec![
            "env".to_owned(),
            format!("TORTALK_RELAY_STUN_LISTEN={stun}"),
            "TORTALK_RELAY_BLOB_MIB=128".to_owned(),
            "TORTALK_RELAY_BLOB_MAILBOX_MIB=2048".to_owned(),
            "TORTALK_RELAY_BLOB_TOTAL_MIB=32768".to_owned(),
        ];
        let listen = format!("{RELAY_IP}:{RELAY_PORT}");
        let mut relay = Relay::init(relay, &folder.join("nat-relay"), &listen, wrapper)?;
        relay.start()?;
        Ok(Self { program, folder: folder.to_owned(), relay, nft, sites: AtomicU16::new(256) })
    }

    /// Returns an unused site number, from which a site's addresses are derived.
    pub(super) fn next_site(&self) -> u16 {
        self.sites.fetch_add(1, Ordering::Relaxed)
    }
}
