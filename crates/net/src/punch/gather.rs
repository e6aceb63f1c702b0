//! Learns this host's public addresses and the kind of its NAT.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use tokio::task::JoinSet;
use tokio::time::{Instant, interval, sleep, timeout_at};
use tortalk_keys::relay::Authority;
use tortalk_model::entropy;
use tortalk_model::limits::nat::KEEP_ALIVE;
use tortalk_model::nat::{NatKind, is_public};
use tortalk_profile::entropy::OsEntropy;
use tortalk_stun::Transaction;

use super::probe::DATAGRAM_BYTES_MAX;
use crate::egress::udp::{PunchSockets, source_for};
use crate::egress::{Egress, Lease};

/// Maximum STUN servers that one attempt asks.
const SERVERS_MAX: usize = 4;
const RESOLVE_TIMEOUT: Duration = Duration::from_secs(3);
const RETRANSMIT_INTERVAL: Duration = Duration::from_millis(200);
const RESPONSE_TIMEOUT: Duration = Duration::from_millis(1500);
/// After one response, the others get this long. They only tell the kind of NAT.
const STRAGGLER_TIMEOUT: Duration = Duration::from_millis(250);

pub(super) struct Gathered {
    pub(super) nat: NatKind,
    pub(super) candidates: Vec<SocketAddr>,
    /// The request that yielded the IPv4 candidate.
    query: Option<Query>,
}

#[derive(Clone, Copy)]
struct Query {
    server: SocketAddr,
    transaction: Transaction,
    mapped: Option<SocketAddr>,
}

pub(super) async fn gather(
    egress: &Arc<Egress>,
    lease: &Lease,
    sockets: &PunchSockets,
    servers: &[Authority],
) -> Gathered {
    let new = |server| Query { server, transaction: entropy::array(&mut OsEntropy), mapped: None };
    let mut queries: Vec<Query> = resolve(egress, servers).await.into_iter().map(new).collect();
    ask(sockets, &mut queries).await;
    // A server on the local network sees a private address.
    queries.retain(|query| query.mapped.is_none_or(|mapped| is_public(&mapped)));
    let query = queries.iter().find(|query| query.mapped.is_some()).copied();
    let source = query.and_then(|query| source_for(lease, query.server));
    let mapped = query.and_then(|query| query.mapped);
    let candidates = mapped.into_iter().chain(sockets.ipv6_candidate()).collect();
    Gathered { nat: classify(&queries, source), candidates, query }
}

impl Gathered {
    /// Keeps the NAT from forgetting the candidate while the answer is awaited.
    pub(super) async fn keep_mapping(&self, sockets: &PunchSockets) -> Infallible {
        loop {
            sleep(KEEP_ALIVE).await;
            if let Some(query) = &self.query {
                sockets.send(&tortalk_stun::request(query.transaction), query.server).await;
            }
        }
    }
}

/// Returns one IPv4 address of each server whose name resolves in time.
async fn resolve(egress: &Arc<Egress>, servers: &[Authority]) -> Vec<SocketAddr> {
    let mut lookups = JoinSet::new();
    for server in servers.iter().take(SERVERS_MAX) {
        let (egress, server) = (Arc::clone(egress), server.clone());
        lookups.spawn(async move {
            egress.resolve(&server).await.ok()?.into_iter().find(SocketAddr::is_ipv4)
        });
    }
    let (deadline, mut addresses) = (Instant::now() + RESOLVE_TIMEOUT, Vec::new());
    while let Ok(Some(found)) = timeout_at(deadline, lookups.join_next()).await {
        addresses.extend(found.ok().flatten().filter(|new| !addresses.contains(new)));
    }
    addresses
}

async fn ask(sockets: &PunchSockets, queries: &mut [Query]) {
    let (mut deadline, mut ticks) =
        (Instant::now() + RESPONSE_TIMEOUT, interval(RETRANSMIT_INTERVAL));
    let mut buffer = [0; DATAGRAM_BYTES_MAX];
    while queries.iter().any(|query| query.mapped.is_none()) {
        tokio::select! {
            biased;
            () = tokio::time::sleep_until(deadline) => return,
            _ = ticks.tick() => {
                for query in queries.iter().filter(|query| query.mapped.is_none()) {
                    sockets.send(&tortalk_stun::request(query.transaction), query.server).await;
                }
            }
            (len, source) = sockets.peek(&mut buffer) => {
                sockets.discard(&source).await;
                if let Some((id, mapped)) = tortalk_stun::mapped_address(&buffer[..len])
                    && let Some(query) = queries.iter_mut().find(|query| query.transaction == id)
                    && mapped.is_ipv4()
                {
                    query.mapped = Some(mapped);
                    if is_public(&mapped) {
                        deadline = deadline.min(Instant::now() + STRAGGLER_TIMEOUT);
                    }
                }
            }
        }
    }
}

/// `source` is the local address from which the first response was requested.
fn classify(queries: &[Query], source: Option<SocketAddr>) -> NatKind {
    let mapped: Vec<SocketAddr> = queries.iter().filter_map(|query| query.mapped).collect();
    match mapped.as_slice() {
        [] if queries.is_empty() => NatKind::NO_SERVER,
        [] => NatKind::NO_RESPONSE,
        [first, ..] if source.is_some_and(|source| source.ip() == first.ip()) => NatKind::NONE,
        [_] => NatKind::UNKNOWN,
        [first, rest @ ..] if rest.iter().all(|other| other == first) => NatKind::CONE,
        _ => NatKind::SYMMETRIC,
    }
}
