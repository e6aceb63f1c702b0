//! A relay whose allow-list has only the suite's own push service.

use std::time::Duration;

use data_encoding::HEXLOWER;
use serde_json::{Value, json};
use tonic::Status;

use crate::cases::relay::{good_deposit, on_status};
use crate::ctx::Ctx;
use crate::mock_push::MockPush;
use crate::mock_relay::Signer;
use crate::relay_client::{Client, Owner, ProofDefect, PullStream};
use crate::stack::v1::{self, PushResult, SetPush, pull_request, pull_response};
use crate::target::SpawnedTarget;
use crate::verdict::{CaseResult, Verdict, check};

/// The point of the scalar whose 32 bytes are all 1.
const PUBLIC_KEY: &str = "046ff03b949241ce1dadd43519e6960e0a85b41a69a05c328103aa2bce1594ca16\
                          3c4f753a55bf01dc53f6c0b0c7eee78b40c6ff7d25a96e2282b989cef71c144a";
/// The delay of PSH-04.
pub(super) const DELAY: Duration = Duration::from_secs(5);
/// The time by which a push may be later than that of a later envelope.
const SKEW: Duration = Duration::from_secs(2);

pub(super) struct Scene {
    pub(super) target: SpawnedTarget,
    pub(super) client: Client,
    pub(super) service: MockPush,
    /// A service whose certificate the relay trusts too, but which is not on its allow-list.
    pub(super) unlisted: MockPush,
}

impl Scene {
    pub(super) async fn new(ctx: &mut Ctx) -> Result<Self, Verdict> {
        Self::with_settings(ctx, json!({})).await
    }

    pub(super) async fn with_settings(ctx: &mut Ctx, mut settings: Value) -> Result<Self, Verdict> {
        if !Client::connect(ctx).await?.lists("push").await? {
            return Err(Verdict::Unsupported("the relay does not list push".to_owned()));
        }
        let broken = |error| Verdict::Error(format!("cannot start a push service: {error}"));
        let signer = Signer::new().map_err(broken)?;
        let service = MockPush::start(&signer, ctx.log.clone()).await.map_err(broken)?;
        let unlisted = MockPush::start(&signer, ctx.log.clone()).await.map_err(broken)?;
        settings["trusts"] = json!(ctx.program()?.file(&signer.pem()).map_err(broken)?);
        settings["push_hosts"] = json!([service.address.to_string()]);
        let target = ctx.own_target(&settings).await?;
        Ok(Self { target, client: Client::connect(ctx).await?, service, unlisted })
    }

    /// Returns a valid subscription whose pushes are answered with this status.
    pub(super) fn subscription(&self, name: &str, status: u16) -> SetPush {
        subscription(&self.service.endpoint(name, status))
    }

    /// Registers a new mailbox with a `SetPush`, which must have this result.
    pub(super) async fn subscribe(
        &mut self,
        ctx: &mut Ctx,
        message: SetPush,
        expected: PushResult,
    ) -> Result<(Owner, PullStream), Verdict> {
        let owner = Owner::new(&mut ctx.fresh);
        let opened = open(ctx, &mut self.client, &owner, message).await;
        let mut stream = opened.map_err(on_status("a SetPush and a proof"))?;
        expect_result(&mut stream, expected).await?;
        Ok((owner, stream))
    }

    /// Registers a new mailbox whose pushes succeed.
    pub(super) async fn subscriber(
        &mut self,
        ctx: &mut Ctx,
        name: &str,
    ) -> Result<(Owner, PullStream), Verdict> {
        self.subscribe(ctx, self.subscription(name, 201), PushResult::Accepted).await
    }

    /// Waits until this name has had `count` pushes, of which the last is due after `wait`.
    pub(super) async fn wait_for(
        &self,
        ctx: &Ctx,
        (name, count): (&str, usize),
        wait: Duration,
    ) -> CaseResult {
        let has_come = self.service.wait_for(name, count, wait + 2 * ctx.deadline).await;
        check(has_come, || format!("push {count} for the subscription `{name}` does not arrive"))
    }

    /// Checks the number of pushes for each name, after that of a later envelope has arrived.
    pub(super) async fn expect_pushes(
        &mut self,
        ctx: &mut Ctx,
        expected: &[(&str, usize)],
    ) -> CaseResult {
        let (marker, _stream) = self.subscriber(ctx, "marker").await?;
        good_deposit(ctx, &mut self.client, &marker).await?;
        self.wait_for(ctx, ("marker", 1), DELAY).await?;
        let until = std::time::Instant::now() + SKEW;
        for &(name, count) in expected {
            self.wait_for(ctx, (name, count), Duration::ZERO).await?;
            let left = until.saturating_duration_since(std::time::Instant::now());
            let has_more = self.service.wait_for(name, count + 1, left).await;
            check(!has_more, || {
                format!("the subscription `{name}` gets more than {count} pushes")
            })?;
        }
        Ok(())
    }
}

pub(super) fn subscription(endpoint: &str) -> SetPush {
    SetPush {
        endpoint: endpoint.into(),
        private_key: vec![1; 32],
        public_key: HEXLOWER.decode(PUBLIC_KEY.as_bytes()).expect("a constant"),
        payload: (0..=255).collect(),
        ..SetPush::default()
    }
}

pub(super) fn request(message: SetPush) -> v1::PullRequest {
    v1::PullRequest { step: Some(pull_request::Step::SetPush(message)) }
}

/// Opens a `Pull` with a `SetPush` before its proof.
pub(super) async fn open(
    ctx: &mut Ctx,
    client: &mut Client,
    owner: &Owner,
    message: SetPush,
) -> Result<PullStream, Status> {
    let requests = |client: &Client, asked: &v1::PullChallenge| {
        let proof = client.proof(owner, ProofDefect::None, &asked.challenge, &mut ctx.fresh);
        vec![request(message), v1::PullRequest { step: Some(pull_request::Step::Proof(proof)) }]
    };
    client.pull_with(requests).await
}

/// Returns the result in the next message, which must be a `PushStatus`.
pub(super) async fn result(stream: &mut PullStream) -> Result<PushResult, Status> {
    match stream.next().await? {
        Some(pull_response::Step::Push(status)) => Ok(status.result()),
        other => Err(Status::unknown(format!("{other:?} instead of a PushStatus"))),
    }
}

pub(super) async fn expect_result(stream: &mut PullStream, expected: PushResult) -> CaseResult {
    let found = result(stream).await.map_err(on_status("no PushStatus"))?;
    check(found == expected, || format!("expected {expected:?}, got {found:?}"))
}
