//! Cases for pull proofs and the stream requests that follow them (`spec/relay.md`, section 4).

use tonic::Code;

use super::{
    CaseResult, check, deposit_three, expect_code, expect_deposit, on_status, plain, registered,
    stamped,
};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, Owner, ProofDefect};
use crate::stack::relay::Authority;
use crate::stack::v1::pull_request::Step;
use crate::stack::v1::pull_response::Step as Answer;
use crate::stack::v1::{self, DepositRefusal, PullEndReason};
use crate::verdict::Verdict;

/// The point at which a modified proof is signed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Signed {
    /// Before the change, so the signature is invalid.
    Before,
    /// After the change, so the signature is valid.
    After,
}

fn proof(proof: v1::PullProof) -> v1::PullRequest {
    v1::PullRequest { step: Some(Step::Proof(proof)) }
}

async fn submit_proof(
    ctx: &mut Ctx,
    client: &mut Client,
    owner: &Owner,
    signed: Signed,
    change: fn(&mut v1::PullProof),
) -> Result<crate::relay_client::PullStream, tonic::Status> {
    let rng = &mut ctx.fresh;
    client
        .pull_first(|client, challenge| {
            let challenge = &challenge.challenge;
            let mut made = client.proof(owner, ProofDefect::None, challenge, rng);
            change(&mut made);
            if signed == Signed::After {
                made.signature = client.sign(owner, challenge, &made);
            }
            proof(made)
        })
        .await
}

/// Changes one field of a proof and expects a refusal.
async fn refused(
    ctx: &mut Ctx,
    signed: Signed,
    change: fn(&mut v1::PullProof),
    code: Code,
) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    expect_code(submit_proof(ctx, &mut client, &owner, signed, change).await, code)?;
    Client::connect(ctx).await.map(drop)
}

/// Sends a validly signed proof with a non-zero consumer.
async fn consumer(ctx: &mut Ctx) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    let owner = Owner::new(&mut ctx.fresh);
    let other = |proof: &mut v1::PullProof| proof.consumer = vec![7; 8];
    let opened = submit_proof(ctx, &mut client, &owner, Signed::After, other).await;
    opened.map(drop).map_err(on_status("a proof with a consumer"))
}

/// Replays a proof from another stream.
async fn replayed(ctx: &mut Ctx) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    let owner = Owner::new(&mut ctx.fresh);
    let rng = &mut ctx.fresh;
    let mut kept = None;
    let first = client.pull_first(|client, challenge| {
        let made = client.proof(&owner, ProofDefect::None, &challenge.challenge, rng);
        proof(kept.insert(made).clone())
    });
    first.await.map_err(on_status("a valid proof"))?;
    let kept = kept.ok_or_else(|| Verdict::Error("no proof was made".to_owned()))?;
    let again = client.pull_first(|_, _| proof(kept)).await;
    expect_code(again, Code::Unauthenticated)?;
    Client::connect(ctx).await.map(drop)
}

/// Sends a second proof on an open stream.
async fn second_proof(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let rng = &mut ctx.fresh;
    let mut kept = None;
    let first = client.pull_first(|client, challenge| {
        let made = client.proof(&owner, ProofDefect::None, &challenge.challenge, rng);
        proof(kept.insert(made).clone())
    });
    let mut pulling = first.await.map_err(on_status("a valid proof"))?;
    pulling.send(v1::PullRequest { step: kept.map(Step::Proof) }).await;
    expect_code(pulling.next().await, Code::InvalidArgument)?;
    Client::connect(ctx).await.map(drop)
}

/// A proof without a deposit key keeps the registered one.
async fn key_kept(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let mut requests = Vec::new();
    for _ in 0..64 {
        requests.push(plain(&owner.envelope(ctx.now(), &mut ctx.fresh).0));
    }
    client.deposit(requests).await.1.map_err(on_status("64 unstamped envelopes"))?;
    let without = |proof: &mut v1::PullProof| proof.deposit_key.clear();
    let opened = submit_proof(ctx, &mut client, &owner, Signed::After, without).await;
    opened.map_err(on_status("a proof without a deposit key"))?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let no_room = DepositResult::Refused(DepositRefusal::NoRoom as i32);
    expect_deposit(&mut client, plain(&envelope), no_room).await?;
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await
}

/// A failed proof does not end the owner's existing stream.
async fn not_superseded(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    let other = client.pull(&owner, ProofDefect::Signature, &mut ctx.fresh).await;
    expect_code(other, Code::Unauthenticated)?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
    check(got.envelope == envelope.bytes(), || "another envelope".to_owned())
}

/// Two owners pull concurrently.
async fn two_owners(ctx: &mut Ctx) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    let owners = [Owner::new(&mut ctx.fresh), Owner::new(&mut ctx.fresh)];
    let mut streams = Vec::new();
    for owner in &owners {
        let pulling = client.pull(owner, ProofDefect::None, &mut ctx.fresh).await;
        streams.push(pulling.map_err(on_status("a valid proof"))?);
    }
    let mut expected = [Vec::new(), Vec::new()];
    for _ in 0..4 {
        for (owner, expected) in owners.iter().zip(&mut expected) {
            let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
            expect_deposit(&mut client, stamped(owner, &envelope), DepositResult::Stored).await?;
            expected.push(envelope.bytes());
        }
    }
    for (pulling, expected) in streams.iter_mut().zip(&expected) {
        for bytes in expected {
            let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
            check(&got.envelope == bytes, || {
                "another mailbox's envelope, or a different order".to_owned()
            })?;
        }
    }
    Ok(())
}

/// Queues 70 envelopes of the largest class, of which 62 fit into 4 MiB.
async fn window_bytes(ctx: &mut Ctx) -> CaseResult {
    const ALL: usize = 70;
    const WINDOW_BYTES: usize = 4 << 20;
    let (mut client, owner) = registered(ctx).await?;
    let (mut requests, mut length) = (Vec::new(), 0);
    for _ in 0..ALL {
        let (mut envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
        envelope.sealed.resize(1_136 + 65_536, 7);
        length = envelope.bytes().len();
        requests.push(stamped(&owner, &envelope));
    }
    client.deposit(requests).await.1.map_err(on_status("deposits"))?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    let fits = WINDOW_BYTES / length;
    let (mut came, mut last) = (0, 0);
    // Envelopes arrive back to back, so the first timeout reveals the window. A relay may stop
    // early by one maximum-size envelope.
    let soon = std::time::Duration::from_millis(300);
    loop {
        let patience = if came + 1 < fits { ctx.deadline } else { soon };
        match tokio::time::timeout(patience, pulling.envelope()).await {
            Ok(got) => last = got.map_err(on_status("an envelope of the window"))?.seq,
            Err(_) => break,
        }
        came += 1;
        check(came <= fits, || format!("{came} envelopes of {length} bytes are in flight"))?;
    }
    check(came + 1 >= fits, || format!("only {came} of {fits} envelopes arrived"))?;
    pulling.ack(&pulling.epoch.clone(), last).await;
    for _ in came..ALL {
        pulling.envelope().await.map_err(on_status("an envelope after the acknowledgement"))?;
    }
    Ok(())
}

/// Sends an acknowledgement that is lower than the previous one.
async fn ack_less(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner, sent) = deposit_three(ctx).await?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    let mut seqs = Vec::new();
    for _ in 0..3 {
        seqs.push(pulling.envelope().await.map_err(on_status("an envelope"))?.seq);
    }
    let epoch = pulling.epoch.clone();
    for up_to in [seqs[1], seqs[0], 0] {
        pulling.ack(&epoch, up_to).await;
    }
    let end = pulling.close().await.map_err(on_status("a smaller acknowledgement"))?;
    check(end == Some(PullEndReason::Closed as i32), || format!("ended with {end:?}"))?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let got = pulling
        .map_err(on_status("a valid proof"))?
        .envelope()
        .await
        .map_err(on_status("the third"))?;
    check(got.envelope == sent[2], || "an acknowledged envelope arrived again".to_owned())
}

/// An envelope that was sent only on another stream cannot be acknowledged on this one.
async fn ack_not_sent_here(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner, _) = deposit_three(ctx).await?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    let mut last = 0;
    for _ in 0..3 {
        last = pulling.envelope().await.map_err(on_status("an envelope"))?.seq;
    }
    pulling.ack(&pulling.epoch.clone(), last).await;
    pulling.close().await.map_err(on_status("closing"))?;
    // The mailbox is empty and nothing is sent, so even the previously valid acknowledgement is too
    // high.
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    pulling.ack(&pulling.epoch.clone(), last).await;
    expect_code(pulling.next().await, Code::InvalidArgument)?;
    Client::connect(ctx).await.map(drop)
}

/// Sends an acknowledgement whose epoch has the wrong length.
async fn ack_short_epoch(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner, _) = deposit_three(ctx).await?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    let seq = pulling.envelope().await.map_err(on_status("an envelope"))?.seq;
    pulling.ack(&pulling.epoch[..15], seq).await;
    loop {
        match pulling.next().await {
            Ok(Some(Answer::Envelope(_))) => {}
            ended => {
                expect_code(ended, Code::InvalidArgument)?;
                return Client::connect(ctx).await.map(drop);
            }
        }
    }
}

/// Resetting a stream acknowledges nothing.
async fn reset(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner, sent) = deposit_three(ctx).await?;
    for _ in 0..2 {
        let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
        let mut pulling = pulling.map_err(on_status("a valid proof"))?;
        let got = pulling.envelope().await.map_err(on_status("an envelope"))?;
        check(got.envelope == sent[0], || "an unacknowledged envelope is gone".into())?;
    }
    Ok(())
}

use Code::{FailedPrecondition, InvalidArgument, Unauthenticated};
use Signed::{After, Before};

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-pull.other-nonce", "RLY-03",
        "A client nonce that differs from the signed one. UNAUTHENTICATED.",
        refused, Before, |p: &mut v1::PullProof| p.client_nonce[5] ^= 1, Unauthenticated),
    script!("relay-pull.other-consumer", "RLY-03",
        "A consumer that differs from the signed one. UNAUTHENTICATED.",
        refused, Before, |p: &mut v1::PullProof| p.consumer = vec![7; 8], Unauthenticated),
    script!("relay-pull.other-deposit-key", "RLY-03",
        "A deposit key that differs from the signed one. UNAUTHENTICATED.",
        refused, Before, |p: &mut v1::PullProof| p.deposit_key[5] ^= 1, Unauthenticated),
    script!("relay-pull.no-deposit-key", "RLY-03",
        "A deposit key is signed but omitted. UNAUTHENTICATED.",
        refused, Before, |p: &mut v1::PullProof| p.deposit_key.clear(), Unauthenticated),
    script!("relay-pull.consumer", "RLY-03",
        "A consumer that is not zero, and signed. The stream is opened.", consumer),
    script!("relay-pull.replayed", "RLY-03",
        "The proof of an earlier stream, byte for byte. UNAUTHENTICATED.", replayed),
    script!("relay-pull.second-proof", "RLY-27",
        "The same proof twice on one stream. INVALID_ARGUMENT.", second_proof),
    script!("relay-pull.short-consumer", "RLY-29",
        "A consumer of 7 bytes. INVALID_ARGUMENT.",
        refused, After, |p: &mut v1::PullProof| p.consumer.truncate(7), InvalidArgument),
    script!("relay-pull.short-deposit-key", "RLY-29",
        "A deposit key of 31 bytes. INVALID_ARGUMENT.",
        refused, After, |p: &mut v1::PullProof| p.deposit_key.truncate(31), InvalidArgument),
    script!("relay-pull.short-signature", "RLY-29",
        "A signature of 63 bytes. INVALID_ARGUMENT.",
        refused, Before, |p: &mut v1::PullProof| p.signature.truncate(63), InvalidArgument),
    script!("relay-pull.length-first", "RLY-29",
        "A nonce of 31 bytes and another authority. INVALID_ARGUMENT, which is checked first.",
        refused, After, |p: &mut v1::PullProof| {
            p.client_nonce.truncate(31);
            p.authority = Authority::host("elsewhere.example", 443).bytes();
        }, InvalidArgument),
    script!("relay-pull.authority-first", "RLY-30",
        "Another authority and a bad signature. FAILED_PRECONDITION, which is checked first.",
        refused, Before, |p: &mut v1::PullProof| {
            p.authority = Authority::host("elsewhere.example", 443).bytes();
        }, FailedPrecondition),
    script!("relay-pull.authority-port", "RLY-30",
        "A proof for another port, signed. FAILED_PRECONDITION.",
        refused, After, |p: &mut v1::PullProof| {
            if let Some(last) = p.authority.last_mut() { *last ^= 1; }
        }, FailedPrecondition),
    script!("relay-pull.deposit-key-kept", "RLY-16",
        "A later proof without a deposit key. Stamps from the registered key still count.",
        key_kept),
    script!("relay-pull.not-superseded", "RLY-34",
        "A newer stream whose proof fails. The older one continues.", not_superseded),
    script!("relay-pull.two-owners", "RLY-37",
        "Two mailboxes on one connection. Each stream gets its own envelopes, in order.",
        two_owners),
    script!("relay-pull.window-bytes", "RLY-38",
        "70 envelopes of 66 KiB. No more than 4 MiB arrive before an acknowledgement.",
        window_bytes),
    script!("relay-pull.ack-less", "RLY-42",
        "Acknowledgements of two envelopes, then one, then none. The lower ones are ignored.",
        ack_less),
    script!("relay-pull.ack-elsewhere", "RLY-41",
        "A sequence that only an earlier stream has sent. INVALID_ARGUMENT.", ack_not_sent_here),
    script!("relay-pull.ack-short-epoch", "RLY-41",
        "An epoch of 15 bytes. INVALID_ARGUMENT.", ack_short_epoch),
    script!("relay-pull.reset", "RLY-24",
        "Streams that are reset without an acknowledgement. All envelopes are still stored.",
        reset),
];
