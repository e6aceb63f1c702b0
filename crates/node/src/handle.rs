//! How the rest of a program talks to a node that runs inside it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use tokio::sync::{broadcast, mpsc, oneshot, watch};
use tortalk_engine::Asker;
pub(crate) use tortalk_net::Phase;
pub(crate) use tortalk_net::clock::unix_now;
use tortalk_net::links::Links;

use crate::control::event::{EventLine, NodeEvent};
use crate::control::protocol::{Dialled, ErrorKind, Request, RequestError, Response};
use crate::discovery::interfaces::meant_by;
use crate::driver::DriverEvent;

/// Events kept for a listener that is slow.
pub(crate) const EVENTS_KEPT: usize = 1024;

/// A handle on a running node; any number of them, from any task.
#[derive(Clone)]
pub struct Handle {
    pub(crate) shared: Arc<Shared>,
    asker: Asker,
}

/// What all handles of one node have in common.
pub(crate) struct Shared {
    pub(crate) to_engine: mpsc::Sender<DriverEvent>,
    pub(crate) events: broadcast::Sender<EventLine>,
    pub(crate) phase: watch::Sender<Phase>,
    pub(crate) ready: NodeEvent,
    pub(crate) links: Option<Arc<Links>>,
    pub(crate) askers: AtomicU64,
}

impl Handle {
    pub(crate) fn new(shared: Shared) -> Self {
        Self { shared: Arc::new(shared), asker: Asker::new(0) }
    }

    /// A handle for somebody else: questions of the two are answered in turn, however
    /// many one of them has.
    #[must_use]
    pub fn for_another(&self) -> Self {
        let asker = Asker::new(self.shared.askers.fetch_add(1, Ordering::Relaxed) + 1);
        Self { shared: Arc::clone(&self.shared), asker }
    }

    /// Asks for something and waits for the answer.
    ///
    /// # Errors
    /// The node's reason; nothing has changed then.
    pub async fn request(&self, request: Request) -> Result<Response, RequestError> {
        self.submit(request).await.outcome().await
    }

    /// Hands a request in; its place among others is decided when this returns.
    pub async fn submit(&self, request: Request) -> Pending {
        match request {
            Request::Events => Pending::ready(Ok(Response::Done {})),
            Request::Stop => {
                self.stop();
                Pending::ready(Ok(Response::Done {}))
            }
            Request::Dial { address } => self.dial(&address),
            request => {
                let (answer, answered) = oneshot::channel();
                let input = DriverEvent::Request(self.asker, Box::new(request), answer);
                // An engine that is gone drops the sender, and that is the answer.
                let _stopped = self.shared.to_engine.send(input).await;
                Pending(answered)
            }
        }
    }

    /// Events from now on, `ready` first.
    pub fn events(&self) -> Events {
        Events::new(self.shared.ready.clone(), self.shared.events.subscribe())
    }

    /// Lets the node end: links are told, what is queued for them is sent.
    /// [`crate::Node::wait`] returns when that is done.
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

    /// Whether the node has stopped.
    pub fn has_stopped(&self) -> bool {
        *self.shared.phase.borrow() == Phase::Stopped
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
        let meant = links.outlet().meant_by(host, port).unwrap_or_default();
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

/// An IP address, which may have an interface behind it, and a port.
fn split_address(text: &str) -> Option<(&str, u16)> {
    let (host, port) = match text.strip_prefix('[') {
        Some(rest) => rest.split_once("]:").filter(|(host, _)| host.contains(':'))?,
        None => text.split_once(':')?,
    };
    // A name means no address, on whatever networks this machine is.
    meant_by(host, 0, &[])?;
    Some((host, port.parse().ok()?))
}

/// A request that was handed in.
#[derive(Debug)]
#[must_use = "this holds the response to the request"]
pub struct Pending(oneshot::Receiver<Result<Response, RequestError>>);

impl Pending {
    /// Waits for the answer.
    ///
    /// # Errors
    /// The node's reason.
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

/// The events of a node, one after the other.
#[derive(Debug)]
pub struct Events {
    first: Option<EventLine>,
    rest: broadcast::Receiver<EventLine>,
}

impl Events {
    /// `ready`, then what comes.
    pub(crate) fn new(ready: NodeEvent, rest: broadcast::Receiver<EventLine>) -> Self {
        Self { first: Some(EventLine { at: unix_now(), event: ready }), rest }
    }

    /// The next event; `None` when the node is gone. Whoever is too slow gets
    /// [`NodeEvent::Missed`] in place of what was left out. Nothing is lost when
    /// the future is dropped.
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
    fn who_is_dialled_by_hand_has_an_ip_address_and_a_port() {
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
