//! Carries a session's calls over gRPC. Each call has a task that reads its responses, so a full
//! engine queue pauses only the calls that have something to report.

use std::collections::BTreeMap;
use std::error::Error as _;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::{Notify, mpsc, oneshot};
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_stream::Stream;
use tokio_stream::wrappers::ReceiverStream;
use tonic::client::Grpc;
use tonic::codegen::Bytes;
use tonic::transport::Channel;
use tonic::{Code, Request, Streaming};
use tortalk_mesh::relay_io::{PullEnd, RelayInput};
use tortalk_model::MonoMillis;
use tortalk_model::limits::relay::WINDOW_MAX;
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::{CallId, Event, Refusal, Response, Session, Status, Transport, code};
use tortalk_rpc::EncodedCodec;
use tortalk_rpc::admission::{RefusalReason, set_invite_code};

use super::admission::Admission;
use super::error::RelayTaskError;
use super::open::MESSAGE_BYTES_MAX;
use super::{EngineGone, Reporter};

/// Maximum requests of a call that the relay has not read. An honest relay leaves at most one
/// window of deposits or acknowledgements unread.
const REQUESTS_WAITING_MAX: usize = 2 * WINDOW_MAX;

/// The state that a connection shares with the tasks of its calls.
pub(super) struct Shared {
    session: Mutex<Session>,
    /// The zero of the session's clock.
    began: Instant,
    /// Notified when a response has changed the session.
    pub(super) changed: Notify,
    pub(super) reporter: Reporter,
    admission: Admission,
}

pub(super) struct GrpcCalls {
    shared: Arc<Shared>,
    channel: Channel,
    last_id: u32,
    open: BTreeMap<CallId, OpenCall>,
    pub(super) tasks: JoinSet<Result<CallId, RelayTaskError>>,
    /// True once a request was dropped because the relay does not read.
    pub(super) is_overrun: bool,
}

struct OpenCall {
    /// `None` once the call is half-closed.
    requests: Option<mpsc::Sender<Vec<u8>>>,
    _cancel_on_drop: oneshot::Sender<()>,
}

impl GrpcCalls {
    pub(super) fn new(shared: Arc<Shared>, channel: Channel) -> Self {
        let (open, tasks) = Default::default();
        Self { shared, channel, last_id: 0, open, tasks, is_overrun: false }
    }
}

impl Transport for GrpcCalls {
    fn start(&mut self, method: &'static str, invite_code: Option<&str>) -> CallId {
        self.last_id = self.last_id.wrapping_add(1);
        let id = CallId(self.last_id);
        let (requests, outgoing) = mpsc::channel(REQUESTS_WAITING_MAX);
        let (cancel_on_drop, cancelled) = oneshot::channel();
        self.open
            .insert(id, OpenCall { requests: Some(requests), _cancel_on_drop: cancel_on_drop });
        let mut request = Request::new(ReceiverStream::new(outgoing));
        if let Some(code) = invite_code {
            set_invite_code(request.metadata_mut(), code);
        }
        let opening = open(self.channel.clone(), method, request);
        let shared = Arc::clone(&self.shared);
        self.tasks.spawn(async move { shared.read(id, opening, cancelled).await.map(|()| id) });
        id
    }

    fn send(&mut self, call: CallId, request: Vec<u8>) {
        let Some(requests) = self.open.get(&call).and_then(|call| call.requests.as_ref()) else {
            return;
        };
        // A closed stream reports its error on the response side.
        self.is_overrun |=
            matches!(requests.try_send(request), Err(mpsc::error::TrySendError::Full(_)));
    }

    fn end(&mut self, call: CallId) {
        self.open.entry(call).and_modify(|call| call.requests = None);
    }

    fn cancel(&mut self, call: CallId) {
        self.open.remove(&call);
    }
}

impl Shared {
    pub(super) fn new(session: Session, reporter: Reporter, admission: Admission) -> Self {
        let (session, began) = (Mutex::new(session), Instant::now());
        Self { session, began, changed: Notify::new(), reporter, admission }
    }

    pub(super) fn session(&self) -> MutexGuard<'_, Session> {
        self.session.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn now(&self) -> MonoMillis {
        MonoMillis(0) + self.began.elapsed()
    }

    pub(super) fn next_deadline(&self) -> Option<Instant> {
        self.session().next_deadline().map(|at| self.began + Duration::from_millis(at.0))
    }

    /// Passes a call's responses to the session. A cancellation never interrupts a report.
    async fn read(
        &self,
        call: CallId,
        opening: impl Future<Output = Result<Streaming<Bytes>, tonic::Status>>,
        mut cancelled: oneshot::Receiver<()>,
    ) -> Result<(), RelayTaskError> {
        let mut responses = tokio::select! {
            _ = &mut cancelled => return Ok(()),
            opened = opening => match opened {
                Ok(responses) => responses,
                Err(status) => return self.handle(call, convert_status(&status)).await,
            },
        };
        let end = loop {
            tokio::select! {
                biased;
                _ = &mut cancelled => return Ok(()),
                response = responses.message() => match response {
                    Ok(Some(bytes)) => self.handle(call, Response::Message(&bytes)).await?,
                    Ok(None) => break Response::Status(Status::new(code::OK, None)),
                    Err(status) => break convert_status(&status),
                },
            }
        };
        self.handle(call, end).await
    }

    async fn handle(&self, call: CallId, response: Response<'_>) -> Result<(), RelayTaskError> {
        let events = self.session().on_response(call, response, self.now(), &mut OsEntropy)?;
        self.changed.notify_one();
        for event in events {
            match event {
                Event::Input(input) => {
                    if let RelayInput::PullOpened { mailbox, .. } = input {
                        self.admission.record_registration(mailbox);
                    }
                    self.reporter.send(input).await?;
                }
                Event::Refused(refusal) => self.report_refusal(refusal).await?,
                Event::Purged(keys) => self.reporter.purged(&keys),
                // A node subscribes to no push.
                _ => {}
            }
        }
        Ok(())
    }

    async fn report_refusal(&self, refusal: Refusal) -> Result<(), EngineGone> {
        let code = if refusal.asks_for_code() { self.admission.load_code().await } else { None };
        let ended = self.session().settle_refusal(&refusal, code.as_ref().map(|it| it.as_str()));
        match ended {
            RelayInput::PullEnded { why: PullEnd::CodeWanted, .. } => {
                self.admission.record_undecided();
            }
            _ => self.admission.record_refusal(refusal.mailbox, refusal.reason),
        }
        self.reporter.send(ended).await
    }
}

/// Starts a call and waits for the headers of its response. The relay may delay them until its
/// first message, so requests do not wait for them.
pub(super) async fn open(
    channel: Channel,
    method: &'static str,
    request: Request<impl Stream<Item = Vec<u8>> + Send + 'static>,
) -> Result<Streaming<Bytes>, tonic::Status> {
    let mut grpc = Grpc::new(channel).max_decoding_message_size(MESSAGE_BYTES_MAX);
    grpc.ready().await.map_err(|_| tonic::Status::unavailable("the connection is closed"))?;
    let path = format!("/tortalk.v1.{method}").try_into().expect("a method's name is a path");
    Ok(grpc.streaming(request, path, EncodedCodec::default()).await?.into_inner())
}

pub(super) fn convert_status(status: &tonic::Status) -> Response<'static> {
    // Only an error of the transport has a source.
    let is_broken = status.code() == Code::Internal && status.source().is_some();
    let code = if is_broken { code::UNAVAILABLE } else { status.code() as u8 };
    Response::Status(Status::new(code, RefusalReason::of(status)))
}
