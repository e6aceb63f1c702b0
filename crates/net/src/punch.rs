//! Direct links through NATs (spec/nat.md). The state machine starts an attempt once both users
//! have consented. Its task learns this host's addresses (`gather`), opens a path (`probe`), and
//! runs a link in one QUIC stream on it (`quic`, `tls`), for as long as the `route` stays.

mod gather;
mod probe;
mod quic;
mod route;
#[cfg(test)]
mod tests;
mod tls;

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use tokio::sync::oneshot;
use tortalk_api::protocol::{DirectLink, DirectState};
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::Authority;
use tortalk_mesh::{Input, PunchAction, PunchInput};
use tortalk_model::nat::Endpoint;
use tortalk_model::{IdentityKey, SessionId, entropy};
use tortalk_profile::entropy::OsEntropy;

use crate::egress::Lease;
use crate::egress::udp::PunchSockets;
use crate::links::Links;
use probe::Prober;
use quic::Quic;
pub(crate) use quic::QuicStream;
use route::Route;
use tls::Certificate;

/// The running attempts, at most one per contact. Dropping it ends them.
#[derive(Default)]
pub struct Attempts {
    running: BTreeMap<IdentityKey, Handle>,
    /// The route on which the user has consented, by the contact's identity.
    consented: BTreeMap<String, Route>,
}

struct Handle {
    answer: Option<oneshot::Sender<Box<Endpoint>>>,
    /// Dropped to end the attempt.
    _running: oneshot::Sender<()>,
}

/// The other side's endpoint.
enum Peer {
    Offered(Box<Endpoint>),
    WillAnswer(oneshot::Receiver<Box<Endpoint>>),
}

impl Attempts {
    /// Records the route at the start of an attempt, which may then wait an hour for the contact.
    pub fn observe(&mut self, links: &Links, link: &DirectLink) {
        if !matches!(link.state, DirectState::Waiting | DirectState::Connecting) {
            self.consented.remove(&link.identity);
        } else if let Some(lease) = links.egress().lease_punch() {
            self.consented.entry(link.identity.clone()).or_insert_with(|| Route::current(&lease));
        }
    }

    /// Executes an action of the state machine without blocking. Requires a tokio runtime.
    pub fn apply(&mut self, links: &Arc<Links>, action: PunchAction, stun_servers: Vec<Authority>) {
        match action {
            PunchAction::Start { contact, session, offer } => {
                let ((answer, answered), (running, stopped)) =
                    (oneshot::channel(), oneshot::channel());
                self.running.insert(contact, Handle { answer: Some(answer), _running: running });
                let (links, route) = (Arc::clone(links), self.consented.get(&contact.to_string()));
                let attempt =
                    Attempt { links, contact, session, stun_servers, route: route.copied() };
                let peer = offer.map_or(Peer::WillAnswer(answered), Peer::Offered);
                tokio::spawn(attempt.run(peer, stopped));
            }
            PunchAction::Answered { contact, answer } => {
                if let Some(waiting) =
                    self.running.get_mut(&contact).and_then(|task| task.answer.take())
                {
                    let _ended = waiting.send(answer);
                }
            }
            PunchAction::Stop(contact) => drop(self.running.remove(&contact)),
        }
    }
}

struct Attempt {
    links: Arc<Links>,
    contact: IdentityKey,
    session: SessionId,
    stun_servers: Vec<Authority>,
    route: Option<Route>,
}

impl Attempt {
    /// Runs the attempt, and then keeps the QUIC endpoint for as long as the link needs it.
    async fn run(self, peer: Peer, stopped: oneshot::Receiver<()>) {
        let (links, contact, session) = (&self.links, self.contact, self.session);
        let (egress, mut quic, mut is_linked) = (links.egress(), Quic::default(), false);
        if let (Some(lease), Some(_token)) = (egress.lease_punch(), links.token()) {
            let role = match peer {
                Peer::Offered(_) => Role::Responder,
                Peer::WillAnswer(_) => Role::Initiator,
            };
            let route = self.route.unwrap_or_else(|| Route::current(&lease));
            let linking = async {
                let connected = tokio::select! {
                    biased;
                    // req: NAT-18
                    () = lease.revoked() => Err(io::ErrorKind::PermissionDenied.into()),
                    _ = stopped => Err(io::ErrorKind::Interrupted.into()),
                    () = links.stopping() => Err(io::ErrorKind::Interrupted.into()),
                    connected = self.connect(peer, &lease, &mut quic) => connected,
                };
                match (connected, egress.lease_punch()) {
                    (Ok((stream, released)), Some(link_lease)) => {
                        links.start_punched(stream, link_lease, role);
                        is_linked = true;
                        // The link drops the stream when its own lease is revoked.
                        let _dropped = released.await;
                    }
                    (Ok(_), None) => {}
                    (Err(error), _) => tracing::info!(cause = %error.kind(), "no direct link"),
                }
            };
            // req: NAT-24
            let has_moved = tokio::select! {
                biased;
                () = route.changed(&lease) => true,
                () = linking => false,
            };
            if has_moved {
                // Even a close would show the peer the new address.
                quic.abandon().await;
                drop(lease);
                return self.report(PunchInput::NetworkChanged).await;
            }
            quic.close().await;
        }
        if !is_linked {
            self.report(PunchInput::Failed { contact, session }).await;
        }
    }

    async fn connect(
        &self,
        peer: Peer,
        lease: &Lease,
        quic: &mut Quic,
    ) -> io::Result<(QuicStream, oneshot::Receiver<()>)> {
        let (egress, contact, session) = (self.links.egress(), self.contact, self.session);
        let (sockets, certificate) = (PunchSockets::bind(lease).await?, Certificate::generate()?);
        let gathered = gather::gather(egress, lease, &sockets, &self.stun_servers).await;
        let (secret, candidates) = (entropy::array(&mut OsEntropy), gathered.candidates.clone());
        let own = Box::new(Endpoint::new(secret, certificate.hash(), gathered.nat, candidates));
        let report = self.report(PunchInput::Gathered { contact, session, endpoint: own.clone() });
        match peer {
            Peer::WillAnswer(answered) => {
                report.await;
                let answer = tokio::select! {
                    answer = answered => answer.map_err(|_| io::ErrorKind::Interrupted)?,
                    never = gathered.keep_mapping(&sockets) => match never {},
                };
                let path = Prober::new(egress, &sockets, &own, &answer).await_response().await?;
                quic.connect(sockets, path, certificate.client(answer.certificate_hash)?).await
            }
            Peer::Offered(offer) => {
                let mut prober = Prober::new(egress, &sockets, &own, &offer);
                // req: NAT-13
                prober.open_mappings().await?;
                report.await;
                let path = prober.await_handshake().await?;
                quic.accept(sockets, path, certificate.server(offer.certificate_hash)?).await
            }
        }
    }

    async fn report(&self, input: PunchInput) {
        self.links.send_to_engine(Input::Punch(input)).await;
    }
}
