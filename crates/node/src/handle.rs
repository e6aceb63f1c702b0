//! The API of an in-process node.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use tokio::sync::{broadcast, mpsc, oneshot, watch};
use tortalk_engine::ClientId;
use tortalk_model::{IdentityKey, InstanceId};
pub(crate) use tortalk_net::Phase;
pub(crate) use tortalk_net::clock::unix_now;
use tortalk_net::links::Links;
use tortalk_transfer::{Submitted, Transfers};

use crate::calls::{Calls, Client};
use crate::control::event::{EventLine, NodeEvent};
use crate::control::protocol::{Dialled, ErrorKind, Request, RequestClass, RequestError, Response};
use crate::discovery::interfaces::expand_ip_literal;
use crate::driver::DriverEvent;
use crate::phones::Phones;

/// Events buffered for a slow subscriber.
pub(crate) const EVENT_BUFFER_LEN: usize = 1024;

/// A cloneable handle to a running node, usable from any task.
#[derive(Clone)]
pub struct Handle {
    pub(crate) shared: Arc<Shared>,
    client: Arc<Client>,
}

/// State shared by all handles of a node.
pub(crate) struct Shared {
    pub(crate) to_engine: mpsc::Sender<DriverEvent>,
    pub(crate) events: broadcast::Sender<EventLine>,
    pub(crate) phase: watch::Sender<Phase>,
    pub(crate) port: u16,
    pub(crate) instance_id: InstanceId,
    pub(crate) person: watch::Receiver<IdentityKey>,
    pub(crate) links: Option<Arc<Links>>,
    pub(crate) transfers: Transfers,
    pub(crate) calls: Calls,
    pub(crate) phones: Phones,
    pub(crate) packages: Arc<crate::packages::Packages>,
    pub(crate) last_client_id: AtomicU64,
}

impl Handle {
    pub(crate) fn new(shared: Shared) -> Self {
        Self { client: shared.calls.client(ClientId::new(0)), shared: Arc::new(shared) }
    }

    /// Returns a handle for a separate client. Queries are answered round-robin across clients,
    /// however many each has queued. A client's call ends when its last handle is dropped.
    #[must_use]
    pub fn for_another(&self) -> Self {
        let asker = ClientId::new(self.shared.last_client_id.fetch_add(1, Ordering::Relaxed) + 1);
        Self { shared: Arc::clone(&self.shared), client: self.shared.calls.client(asker) }
    }

    /// Sends a request and waits for the response.
    ///
    /// # Errors
    ///
    /// The node's reason for rejecting it. Nothing has changed in that case.
    pub async fn request(&self, request: Request) -> Result<Response, RequestError> {
        self.submit(request).await.outcome().await
    }

    /// Submits a request. Its order relative to other requests is fixed when this returns, except
    /// for those that read a file's content first.
    pub async fn submit(&self, request: Request) -> Pending {
        match request {
            Request::Events => Pending::ready(Ok(Response::Done {})),
            Request::Stop => {
                self.stop();
                Pending::ready(Ok(Response::Done {}))
            }
            Request::Dial { address } => self.dial(&address),
            Request::Packages { copy_to } => self.packages(copy_to),
            Request::Phones => Pending::ready(self.phones().await),
            Request::SetPhones { on, interface, renew } => {
                Pending::ready(self.set_phones(on, interface, renew).await)
            }
            request if request.class() == RequestClass::Call => {
                let (answer, answered) = oneshot::channel();
                self.shared.calls.request(self.client.id, &request, answer);
                Pending(answered)
            }
            request => match self.shared.transfers.submit(request).await {
                Submitted::Accepted(answered) => Pending(answered),
                Submitted::Passed(request) => self.ask_engine(request).await,
            },
        }
    }

    pub(crate) async fn ask_engine(&self, request: Request) -> Pending {
        let (answer, answered) = oneshot::channel();
        let input = DriverEvent::Request(self.client.id, Box::new(request), answer);
        // If the engine has stopped, the dropped responder signals the error.
        let _stopped = self.shared.to_engine.send(input).await;
        Pending(answered)
    }

    /// Subscribes to events, starting with `ready`.
    pub fn events(&self) -> Events {
        Events::new(self.ready(), self.shared.events.subscribe())
    }

    pub(crate) fn ready(&self) -> NodeEvent {
        let Shared { port, instance_id, person, .. } = &*self.shared;
        let identity = person.borrow().to_string();
        NodeEvent::Ready { port: *port, identity, instance: instance_id.to_string() }
    }

    /// Starts a graceful shutdown: links are flushed and peers notified. [`crate::Node::wait`]
    /// returns when it is complete.
    pub fn stop(&self) {
        self.shared.phase.send_if_modified(|phase| {
            let running = *phase == Phase::Running;
            if running {
                *phase = Phase::Stopping;
            }
            running
        });
    }

    /// Waits until the node has stopped.
    pub async fn stopped(&self) {
        let mut phase = self.shared.phase.subscribe();
        let _sender_is_ours = phase.wait_for(|&phase| phase == Phase::Stopped).await;
    }

    /// Returns true if the node has stopped.
    pub fn has_stopped(&self) -> bool {
        *self.shared.phase.borrow() == Phase::Stopped
    }

    fn packages(&self, copy_to: Option<String>) -> Pending {
        let (packages, (answer, answered)) =
            (Arc::clone(&self.shared.packages), oneshot::channel());
        tokio::task::spawn_blocking(move || drop(answer.send(packages.answer(copy_to.as_deref()))));
        Pending(answered)
    }

    fn dial(&self, address: &str) -> Pending {
        let Some((host, port)) = split_address(address) else {
            return Pending::ready(Err(RequestError::new(
                ErrorKind::BadAddress,
                "not an IP address with a port: expected a form such as 192.0.2.7:45454 or \
                 [2001:db8::7]:45454",
            )));
        };
        let Some(links) = self.shared.links.clone() else {
            return Pending::ready(Err(RequestError::new(
                ErrorKind::Offline,
                "this request needs the network: start torTalk with `tortalk run`",
            )));
        };
        let meant = links.egress().expand_ip_literal(host, port).unwrap_or_default();
        let mut why = format!(
            "{address}: this computer is not on such a network; a link-local address must be \
             followed by its interface, as in [fe80::7%wlan0]:45454"
        );
        let (answer, answered) = oneshot::channel();
        tokio::spawn(async move {
            for address in meant {
                match links.dial(address).await {
                    Ok(peer) => {
                        let identity = peer.identity.to_string();
                        let dialled = Dialled { address: address.to_string(), identity };
                        let _gave_up = answer.send(Ok(Response::Dialled(dialled)));
                        return;
                    }
                    Err(error) => why = format!("{address}: {error}"),
                }
            }
            let _gave_up = answer.send(Err(RequestError::new(ErrorKind::NotReached, why)));
        });
        Pending(answered)
    }
}

/// Splits into an IP address, with an optional interface suffix, and a port.
fn split_address(text: &str) -> Option<(&str, u16)> {
    let (host, port) = match text.strip_prefix('[') {
        Some(rest) => rest.split_once("]:").filter(|(host, _)| host.contains(':'))?,
        None => text.split_once(':')?,
    };
    // Reject host names. This does not depend on the host's interfaces.
    expand_ip_literal(host, 0, &[])?;
    Some((host, port.parse().ok()?))
}

/// A submitted request.
#[derive(Debug)]
#[must_use = "this holds the response to the request"]
pub struct Pending(oneshot::Receiver<Result<Response, RequestError>>);

impl Pending {
    /// Waits for the response.
    ///
    /// # Errors
    ///
    /// The node's reason for rejecting the request.
    pub async fn outcome(self) -> Result<Response, RequestError> {
        self.0.await.unwrap_or_else(|_| {
            Err(RequestError::new(
                ErrorKind::Stopping,
                "torTalk is shutting down and did not process this request: restart it and try \
                 again",
            ))
        })
    }

    fn ready(outcome: Result<Response, RequestError>) -> Self {
        let (answer, answered) = oneshot::channel();
        answer.send(outcome).expect("the receiver is right here");
        Self(answered)
    }
}

/// A stream of node events.
#[derive(Debug)]
pub struct Events {
    first: Option<EventLine>,
    rest: broadcast::Receiver<EventLine>,
}

impl Events {
    /// Creates a stream that yields `ready`, then the events of `rest`.
    pub(crate) fn new(ready: NodeEvent, rest: broadcast::Receiver<EventLine>) -> Self {
        Self { first: Some(EventLine { at: unix_now(), event: ready }), rest }
    }

    /// Returns the next event, or `None` once the node is gone. A slow subscriber gets
    /// [`NodeEvent::Missed`] in place of the dropped events. Cancel safe.
    pub async fn next(&mut self) -> Option<EventLine> {
        if let Some(first) = self.first.take() {
            return Some(first);
        }
        match self.rest.recv().await {
            Ok(event) => Some(event),
            Err(broadcast::error::RecvError::Lagged(count)) => {
                Some(EventLine { at: unix_now(), event: NodeEvent::Missed { count } })
            }
            Err(broadcast::error::RecvError::Closed) => None,
        }
    }
}

impl core::fmt::Debug for Handle {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_struct("Handle")
            .field("phase", &*self.shared.phase.borrow())
            .finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn manual_dial_requires_an_ip_address_and_a_port() {
        assert_eq!(split_address("192.0.2.7:45454"), Some(("192.0.2.7", 45_454)));
        assert_eq!(split_address("[2001:db8::7]:1"), Some(("2001:db8::7", 1)));
        assert_eq!(split_address("[fe80::7%wlan0]:1"), Some(("fe80::7%wlan0", 1)));
        for no in [
            "192.0.2.7",
            "relay.test:1",
            "[relay.test]:1",
            "[192.0.2.7]:1",
            "2001:db8::7:1",
            "[2001:db8::7%wlan0]:1",
            "192.0.2.7:65536",
        ] {
            assert_eq!(split_address(no), None, "{no}");
        }
    }
}
