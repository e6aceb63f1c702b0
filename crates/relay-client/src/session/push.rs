//! The subscription on one `Pull` stream.

use core::time::Duration;

use prost::Message as _;
use tortalk_mesh_io::relay_io::RelayDown;
use tortalk_model::MonoMillis;
use tortalk_rpc::v1::{self, PushResult, SetPush};

use crate::{CallId, Transport};

const RETRY_AFTER: Duration = Duration::from_secs(60);

#[derive(Default)]
pub(super) struct StreamPush {
    /// The subscription that the relay has, or will have. A stream starts without one.
    sent: Option<SetPush>,
    unanswered: usize,
    pub(super) result: Option<PushResult>,
    pub(super) wants_test: bool,
    pub(super) retry_at: Option<MonoMillis>,
}

impl StreamPush {
    /// Sends `SetPush` if the relay does not have `wanted`.
    pub(super) fn update(
        &mut self,
        call: CallId,
        wanted: Option<&SetPush>,
        now: MonoMillis,
        transport: &mut dyn Transport,
    ) {
        let test = core::mem::take(&mut self.wants_test);
        let is_due = self.retry_at.take_if(|at| *at <= now).is_some();
        if test || is_due || self.sent.as_ref() != wanted {
            (self.sent, self.result) = (wanted.cloned(), None);
            self.unanswered += 1;
            let message = SetPush { test, ..self.sent.clone().unwrap_or_default() };
            let request = v1::PullRequest { step: Some(v1::pull_request::Step::SetPush(message)) };
            transport.send(call, request.encode_to_vec());
        }
    }

    /// Fails for an answer that was not asked for.
    pub(super) fn on_answer(
        &mut self,
        result: PushResult,
        now: MonoMillis,
    ) -> Result<(), RelayDown> {
        let unanswered = self.unanswered.checked_sub(1).ok_or(RelayDown::Protocol)?;
        (self.unanswered, self.result) = (unanswered, (unanswered == 0).then_some(result));
        self.retry_at = matches!(result, PushResult::Failed | PushResult::Unspecified)
            .then(|| now + RETRY_AFTER);
        Ok(())
    }
}
