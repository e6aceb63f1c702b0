//! The connections of an uplink, which take neighbours' errands to relays (spec/errands.md).
//!
//! A stranger has named each server. A batch therefore has a context of its own, without the user's
//! TLS exceptions and invite codes, and a meter that cuts its connection.

mod meter;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use std::{fmt, io};

use tokio::sync::{Notify, watch};
use tokio::task::JoinSet;
use tokio::time::timeout;
use tonic::Code;
use tortalk_keys::relay::Authority;
use tortalk_mesh::Input;
use tortalk_mesh::errand_io::{
    ErrandBatch, ErrandReply, ErrandReport, UplinkAction, UplinkFailure,
};
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::limits::errands::ANSWERS_BYTES_MAX;
use tortalk_rpc::v1::RunErrandRequest;
use tortalk_rpc::v1::errand_service_client::ErrandServiceClient;
use tortalk_tor::socks::Credentials;

use super::dial::{Dialling, Stream, Waiting};
use super::open::{DialParams, RelayOpenError, open};
use super::{Dialler, RelayContext, Timeouts, Tls, TlsPolicies};
use crate::egress::Egress;
use crate::event::{EventSender, NetEvent};
use meter::{Meter, Metered};

/// A batch of the usual size takes this long at 10 kbit/s.
const BATCH_TIMEOUT: Duration = Duration::from_secs(420);
/// Connections close faster than this, unless their network is gone.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);
/// The traffic outside the stream: the name lookup, and the packets that open and close it.
const DIAL_BYTES: u64 = 1500;
/// The same for a circuit.
const TOR_DIAL_BYTES: u64 = 6000;
/// A connection that breaks off may have received this much that is never read.
const UNREAD_BYTES: u64 = 72 * 1024;
/// The same for Tor, whose window for a stream is 500 cells.
const TOR_UNREAD_BYTES: u64 = 256 * 1024;

/// The running batches. Dropping it closes their connections.
pub struct Errands {
    egress: Arc<Egress>,
    to_engine: EventSender,
    runtime: tokio::runtime::Handle,
    batches: JoinSet<()>,
}

impl Errands {
    /// Creates the driver, which connects to nothing yet.
    pub fn new(
        egress: Arc<Egress>,
        to_engine: EventSender,
        runtime: tokio::runtime::Handle,
    ) -> Self {
        Self { egress, to_engine, runtime, batches: JoinSet::new() }
    }

    /// Executes an action of the state machine. Never blocks.
    pub fn apply(&mut self, action: UplinkAction) {
        while self.batches.try_join_next().is_some() {}
        let UplinkAction::Run(batch) = action else { return self.batches.abort_all() };
        let (egress, to_engine) = (Arc::clone(&self.egress), self.to_engine.clone());
        let running = async move {
            let report = Box::new(run(*batch, egress).await);
            let _stopped = to_engine.send(NetEvent::Mesh(Input::Uplink(report))).await;
        };
        self.batches.spawn_on(running, &self.runtime);
    }
}

impl fmt::Debug for Errands {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Errands").finish_non_exhaustive()
    }
}

async fn run(batch: ErrandBatch, egress: Arc<Egress>) -> ErrandReport {
    let (meter, mut report) = (Meter::new(batch.bytes_max), ErrandReport::default());
    let _cut_on_abort = meter.cut_on_drop();
    let through_tor = batch.needs_tor || egress.is_strict();
    // A satellite link needs the patience of Tor.
    let times = Timeouts { ping: BATCH_TIMEOUT, ..Timeouts::THROUGH_TOR };
    let context = RelayContext {
        failure_reasons: super::FailureReasons::default(),
        admissions: Arc::default(),
        portals: super::Portals::default(),
        dialler: Box::new(StrangerDialler { egress, through_tor, meter: Arc::clone(&meter) }),
        tls_policies: TlsPolicies::new(Vec::new()),
        tls: Tls::with_native_roots(),
        timeouts: times,
        tor_timeouts: times,
        slots: super::TorSlots::default(),
        lanes: Default::default(),
        network_recovered: Notify::new(),
        settings_file: PathBuf::new(),
    };
    report.id = batch.id;
    let calls = make_calls(&context, batch, through_tor, &mut report.replies);
    let failure =
        timeout(BATCH_TIMEOUT, calls).await.unwrap_or(Err(UplinkFailure::Unreachable)).err();
    report.failure = if meter.is_forbidden() { Some(UplinkFailure::Unusable) } else { failure };
    report.bytes = meter.total(match report.failure {
        Some(UplinkFailure::Unreachable) if through_tor => TOR_UNREAD_BYTES,
        Some(UplinkFailure::Unreachable) => UNREAD_BYTES,
        _ => 0,
    });
    report
}

async fn make_calls(
    context: &RelayContext,
    batch: ErrandBatch,
    through_tor: bool,
    replies: &mut Vec<ErrandReply>,
) -> Result<(), UplinkFailure> {
    let ErrandBatch { relay, calls, call_room, mut room, .. } = batch;
    let (authority, key, credentials) = (relay.authority(), relay.key(), &Credentials::generate());
    let (named, dialled, pinned) = (&authority, &authority, Some(&key));
    // Only `GetInfo` is sent until the server has proved the relay's key.
    // req: ERD-29
    let opened =
        open(context, &DialParams { named, dialled, pinned, credentials, through_tor }, None).await;
    let opened = opened.map_err(|error| match error {
        RelayOpenError::Down(RelayDown::NoTor) => UplinkFailure::NoTor,
        _ => UplinkFailure::Unreachable,
    })?;
    let mut client = ErrandServiceClient::new(opened.channel)
        .max_decoding_message_size(ANSWERS_BYTES_MAX + 1024);
    for (errand, known) in calls {
        if room < call_room {
            break;
        }
        let mut reply = ErrandReply::default();
        match client.run_errand(RunErrandRequest { errand, room: call_room as u32, known }).await {
            Ok(response) => {
                let response = response.into_inner();
                (reply.again, reply.slot) = (response.again, response.slot);
                (reply.answers, reply.has_more) = (response.answers, response.has_more);
            }
            Err(status) => match status.code() {
                Code::InvalidArgument => reply.is_invalid = true,
                Code::Unimplemented => return Err(UplinkFailure::Unusable),
                Code::ResourceExhausted => return Err(UplinkFailure::Busy),
                _ => return Err(UplinkFailure::Unreachable),
            },
        }
        room = room.saturating_sub(reply.answers.iter().map(Vec::len).sum());
        replies.push(reply);
    }
    drop(client);
    let _either_way = timeout(CLOSE_TIMEOUT, opened.gone).await;
    Ok(())
}

struct StrangerDialler {
    egress: Arc<Egress>,
    through_tor: bool,
    meter: Arc<Meter>,
}

impl Dialler for StrangerDialler {
    fn is_through_tor(&self, _: &Authority) -> bool {
        self.through_tor || self.egress.is_strict()
    }

    fn connect<'a>(
        &'a self,
        _: &'a Authority,
        to: &'a Authority,
        _: &'a Credentials,
    ) -> Dialling<'a> {
        Box::pin(async move {
            if !(self.through_tor && self.egress.lacks_tor_for_uplink()) {
                self.meter.add(if self.through_tor { TOR_DIAL_BYTES } else { DIAL_BYTES });
            }
            let stream = self.egress.connect_for_stranger(to, self.through_tor).await;
            if stream.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied) {
                self.meter.forbid();
            }
            Ok(Box::new(Metered::new(stream?, Arc::clone(&self.meter))) as Stream)
        })
    }

    fn circuits(&self) -> watch::Receiver<u64> {
        self.egress.circuits()
    }

    fn tor_recovered(&self) -> Waiting<'_> {
        Box::pin(self.egress.tor_recovered())
    }
}
