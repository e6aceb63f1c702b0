//! The `SetPush` messages of one `Pull` stream, and their answers.

use std::collections::VecDeque;

use tokio::sync::oneshot;
use tonic::Status;
use tortalk_model::MailboxKey;
use tortalk_rpc::v1::{self, PushResult};

use crate::push::{Change, Push};

/// Maximum `SetPush` messages on one stream. Opening another is subject to the rate limit.
const CHANGES_MAX: u8 = 16;

#[derive(Default)]
pub(super) struct PushChanges {
    count: u8,
    unanswered: VecDeque<oneshot::Receiver<PushResult>>,
}

impl PushChanges {
    /// Submits a change for a mailbox that the stream has proved.
    // req: PSH-18
    pub(super) fn submit(
        &mut self,
        push: Option<&Push>,
        mailbox: MailboxKey,
        message: &v1::SetPush,
    ) -> Result<(), Status> {
        if self.count == CHANGES_MAX {
            return Err(Status::resource_exhausted("too many subscriptions on one stream"));
        }
        let (Some(push), Some(change)) = (push, Change::parse(message)) else {
            return Err(Status::invalid_argument("unexpected or malformed subscription"));
        };
        self.count += 1;
        self.unanswered.push_back(push.submit(mailbox, change));
        Ok(())
    }

    /// Completes with the next answer, and never without one. Cancel safe.
    pub(super) async fn answer(&mut self) -> v1::PullResponse {
        let Some(next) = self.unanswered.front_mut() else { return std::future::pending().await };
        let result = next.await.unwrap_or(PushResult::Failed).into();
        self.unanswered.pop_front();
        v1::PullResponse { step: Some(v1::pull_response::Step::Push(v1::PushStatus { result })) }
    }
}

/// Returns the request's `SetPush`, if it is one.
pub(super) const fn subscription_in(request: &v1::PullRequest) -> Option<&v1::SetPush> {
    match &request.step {
        Some(v1::pull_request::Step::SetPush(message)) => Some(message),
        _ => None,
    }
}
