//! Sending requests to the node, and reporting their responses to the UI.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use tortalk_client::older_node::Adapter;
use tortalk_client::session::{Session, SessionError};
use tortalk_node::control::event::EventLine;
use tortalk_node::control::protocol::{ErrorKind, Request, Response};

use super::EventSender;
use crate::state::{BackendEvent, RequestFailure, RequestTag};

/// The longest pause between two refreshes of a view, and the pause after a failed one.
const PAUSE_MAX: Duration = Duration::from_secs(1);

/// The requests of one session.
pub(super) struct Requester {
    adapter: Adapter,
    sender: EventSender,
    list: Pacer,
    range: Pacer,
}

impl Requester {
    pub(super) fn new(adapter: Adapter, sender: EventSender) -> Self {
        Self { adapter, sender, list: Pacer::new(), range: Pacer::new() }
    }

    pub(super) fn forward_event(&self, event: EventLine) {
        let implied = self.adapter.observe(&event);
        [event].into_iter().chain(implied).for_each(|event| self.sender.send_node_event(event));
    }

    pub(super) async fn request_and_report(
        &self,
        session: &Session,
        request: Request,
        why: RequestTag,
    ) {
        let send =
            |request| async { self.adapter.request(session, request).await.map_err(failure) };
        let (why, outcome) = match why {
            RequestTag::ChatList => (why, self.list.run(send(request)).await),
            RequestTag::Page { is_refresh: true, .. } => (why, self.range.run(send(request)).await),
            RequestTag::SaveNotesAfter(earlier) => {
                // One draft that is refused does not hold up the others.
                let mut outcome = Ok(Response::Done {});
                for request in earlier.into_iter().chain([request]) {
                    if outcome.is_ok() || !matches!(request, Request::Keep { .. }) {
                        outcome = outcome.and(send(request).await);
                    }
                }
                (RequestTag::SaveNotes, outcome)
            }
            _ if is_snapshot_query(&request) => {
                let ask =
                    || async { BackendEvent::Response(why.clone(), send(request.clone()).await) };
                return self.sender.send_snapshot(ask).await;
            }
            _ => (why, send(request).await),
        };
        // A long conversation causes many mark-as-read requests; report only the failures.
        if !matches!((&why, &outcome), (RequestTag::Read(_), Ok(_))) {
            self.sender.send(BackendEvent::Response(why, outcome));
        }
    }
}

/// Sends a request that a background job needs.
pub(super) async fn send_request(
    session: &Session,
    request: Request,
) -> Result<Response, RequestFailure> {
    session.request(request).await.map_err(failure)
}

/// Spaces the refreshes of a view, so that they take at most a third of a busy node's time.
struct Pacer(Mutex<Instant>);

impl Pacer {
    fn new() -> Self {
        Self(Mutex::new(Instant::now()))
    }

    async fn run<T, E>(&self, fetch: impl Future<Output = Result<T, E>>) -> Result<T, E> {
        let pause = self.next().saturating_duration_since(Instant::now());
        if !pause.is_zero() {
            tokio::time::sleep(pause).await;
        }
        let began = Instant::now();
        let outcome = fetch.await;
        let pause = if outcome.is_ok() { PAUSE_MAX.min(2 * began.elapsed()) } else { PAUSE_MAX };
        *self.next() = Instant::now() + pause;
        outcome
    }

    fn next(&self) -> MutexGuard<'_, Instant> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn failure(error: SessionError) -> RequestFailure {
    RequestFailure { kind: error.kind().unwrap_or(ErrorKind::Other), line: error.to_string() }
}

/// True if the response is not fetched again after `views_changed`, and an event can overtake it.
const fn is_snapshot_query(request: &Request) -> bool {
    matches!(
        request,
        Request::Status
            | Request::CurrentCall
            | Request::DirectLinks
            | Request::DirectLink { .. }
            | Request::RelayOperators
            | Request::UnsavedSettings
            | Request::Files { .. }
    )
}
