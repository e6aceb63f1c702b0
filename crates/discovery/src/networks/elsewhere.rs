//! Fallback for platforms on which gateways are not queried.
//!
//! Networks are identified only by their prefixes, and stay trusted only while their interface is
//! up.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Once;

use super::NetworkInfo;

/// Returns the network state of these interfaces.
pub(crate) fn query_networks(indices: &BTreeSet<u32>) -> io::Result<BTreeMap<u32, NetworkInfo>> {
    static SAID: Once = Once::new();
    SAID.call_once(|| {
        tracing::info!(
            "this system identifies networks only by their addresses, so a network is no longer \
             trusted once its interface goes down"
        );
    });
    Ok(indices.iter().map(|&index| (index, NetworkInfo::default())).collect())
}

/// This platform has no change notifications.
#[derive(Debug)]
pub(crate) enum Changes {}

impl Changes {
    pub(crate) fn start() -> io::Result<Self> {
        Err(io::ErrorKind::Unsupported.into())
    }

    pub(crate) async fn next(&mut self) -> io::Result<()> {
        match *self {}
    }
}
