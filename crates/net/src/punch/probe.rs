//! UDP hole punching with authenticated probes (spec/nat.md, section 4).

use std::io;
use std::net::SocketAddr;

use tokio::time::{Instant, MissedTickBehavior, interval, sleep_until};
use tortalk_model::entropy;
use tortalk_model::limits::nat::{OPENING_MAX, PROBE_INTERVAL, PROBED_ADDRESSES_MAX, PROBING_MAX};
use tortalk_model::nat::{Endpoint, is_public};
use tortalk_profile::entropy::OsEntropy;
use tortalk_stun::{Probe, ProbeKeys, Transaction};

use crate::egress::Egress;
use crate::egress::udp::PunchSockets;

/// Holds QUIC's first packet, because Windows fails to peek at a longer one.
pub(super) const DATAGRAM_BYTES_MAX: usize = 2048;
/// The bits that mark a QUIC long header. STUN has both clear.
const QUIC_LONG_HEADER: u8 = 0xc0;

pub(super) struct Prober<'a> {
    egress: &'a Egress,
    sockets: &'a PunchSockets,
    keys: ProbeKeys,
    targets: Vec<Target>,
    /// The end of the answerer's probing with a short reach.
    opening_until: Option<Instant>,
}

struct Target {
    address: SocketAddr,
    transaction: Transaction,
    /// True once an authenticated probe has come from it.
    is_heard: bool,
}

/// The datagram that ends a side's probing.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Goal {
    Response,
    QuicHandshake,
}

impl<'a> Prober<'a> {
    pub(super) fn new(
        egress: &'a Egress,
        sockets: &'a PunchSockets,
        own: &Endpoint,
        peer: &Endpoint,
    ) -> Self {
        let keys = ProbeKeys::new(own, peer);
        let mut prober = Self { egress, sockets, keys, targets: Vec::new(), opening_until: None };
        for candidate in &peer.candidates {
            prober.target(*candidate);
        }
        prober
    }

    /// Opens our NAT for the offerer with probes that do not reach theirs. A NAT that saw one early
    /// would record it, and then give the offerer's own probes another port.
    pub(super) async fn open_mappings(&mut self) -> io::Result<()> {
        self.sockets.set_short_reach(true)?;
        self.opening_until = Some(Instant::now() + OPENING_MAX);
        self.send_probes().await;
        Ok(())
    }

    /// Returns the first address with which a probe has made a round trip.
    pub(super) async fn await_response(self) -> io::Result<SocketAddr> {
        self.run(Goal::Response).await
    }

    /// Returns the address from which the offerer starts QUIC. Its packet stays in the socket.
    pub(super) async fn await_handshake(self) -> io::Result<SocketAddr> {
        self.run(Goal::QuicHandshake).await
    }

    async fn run(mut self, goal: Goal) -> io::Result<SocketAddr> {
        let (deadline, mut ticks) = (Instant::now() + PROBING_MAX, interval(PROBE_INTERVAL));
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut buffer = [0; DATAGRAM_BYTES_MAX];
        loop {
            tokio::select! {
                biased;
                () = sleep_until(deadline) => return Err(io::ErrorKind::TimedOut.into()),
                now = ticks.tick() => {
                    if self.opening_until.is_some_and(|until| now >= until) {
                        self.end_opening()?;
                    }
                    self.send_probes().await;
                }
                (len, source) = self.sockets.peek(&mut buffer) => {
                    if self.on_datagram(&buffer[..len], source, goal).await? {
                        return Ok(source);
                    }
                }
            }
        }
    }

    /// Returns true if the datagram is the goal.
    async fn on_datagram(
        &mut self,
        datagram: &[u8],
        source: SocketAddr,
        goal: Goal,
    ) -> io::Result<bool> {
        let known = self.targets.iter().find(|target| target.address == source);
        let is_quic = datagram.first().is_some_and(|byte| *byte >= QUIC_LONG_HEADER);
        if goal == Goal::QuicHandshake && is_quic && known.is_some_and(|target| target.is_heard) {
            return Ok(true);
        }
        let expected = known.map(|target| target.transaction);
        self.sockets.discard(&source).await;
        match self.keys.verify(datagram) {
            Some(Probe::Request(transaction)) => {
                // Behind a symmetric NAT, the peer comes from an address that is no candidate.
                let Some(target) = self.target(source) else { return Ok(false) };
                let (is_first, own) = (!target.is_heard, target.transaction);
                target.is_heard = true;
                self.end_opening()?;
                self.sockets.send(&self.keys.response(transaction, source), source).await;
                if is_first {
                    self.sockets.send(&self.keys.request(own), source).await;
                }
                Ok(false)
            }
            Some(Probe::Response(id)) => Ok(goal == Goal::Response && expected == Some(id)),
            None => Ok(false),
        }
    }

    /// Returns the target with this address, and adds it if it may be probed.
    fn target(&mut self, address: SocketAddr) -> Option<&mut Target> {
        // A public IPv6 address can be on our own network.
        // req: NAT-12
        if !is_public(&address) || self.egress.is_local_address(&address) {
            return None;
        }
        let is_new = self.targets.iter().all(|target| target.address != address);
        if is_new && self.targets.len() < PROBED_ADDRESSES_MAX {
            let transaction = entropy::array(&mut OsEntropy);
            self.targets.push(Target { address, transaction, is_heard: false });
        }
        self.targets.iter_mut().find(|target| target.address == address)
    }

    fn end_opening(&mut self) -> io::Result<()> {
        self.opening_until.take().map_or(Ok(()), |_| self.sockets.set_short_reach(false))
    }

    async fn send_probes(&self) {
        for target in &self.targets {
            self.sockets.send(&self.keys.request(target.transaction), target.address).await;
        }
    }
}
