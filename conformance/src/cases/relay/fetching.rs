//! `Pull` (`spec/relay.md`, section 4): registration, order, windows.

use std::time::Duration;

use serde_json::json;
use tonic::Code;

use super::{
    CaseResult, check, deposit_three, expect_code, expect_deposit, good_deposit, on_status,
    registered, stamped,
};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, Owner, ProofDefect, pace};
use crate::stack::envelope::HOUR_MS;
use crate::stack::v1::pull_response::Step;
use crate::stack::v1::{self, PullEndReason};
use crate::verdict::Verdict;

/// Two streams get different challenges and the same epoch.
async fn challenges(ctx: &mut Ctx) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    let mut seen: Vec<v1::PullChallenge> = Vec::new();
    for _ in 0..2 {
        pace(&client).await;
        let requests = tokio_stream::pending::<v1::PullRequest>();
        let answers = client.calls.pull(requests).await.map_err(on_status("Pull"))?;
        let first = answers.into_inner().message().await.map_err(on_status("a challenge"))?;
        let Some(Step::Challenge(challenge)) = first.and_then(|first| first.step) else {
            return Err(Verdict::Fail("the stream does not begin with a challenge".to_owned()));
        };
        seen.push(challenge);
    }
    check(seen[0].challenge != seen[1].challenge, || {
        "two streams got the same challenge".to_owned()
    })?;
    check(seen.iter().all(|c| c.challenge.len() == 32 && c.epoch == seen[0].epoch), || {
        "not 32 bytes, or another epoch".to_owned()
    })
}

/// Opens a stream and sends no proof.
async fn no_proof(ctx: &mut Ctx) -> CaseResult {
    ctx.deadline = Duration::from_secs(40);
    let mut client = Client::connect(ctx).await?;
    pace(&client).await;
    let requests = tokio_stream::pending::<v1::PullRequest>();
    let mut answers = client.calls.pull(requests).await.map_err(on_status("Pull"))?.into_inner();
    answers.message().await.map_err(on_status("a challenge"))?;
    let end = tokio::time::timeout(ctx.deadline, answers.message()).await;
    let silent = |_| Verdict::Fail("the stream is open after 40 s".to_owned());
    expect_code(end.map_err(silent)?, Code::DeadlineExceeded)?;
    registered(ctx).await.map(drop)
}

/// Tests a relay that is limited to two mailboxes.
async fn mailboxes(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({ "mailboxes": 2 })).await?;
    let (mut client, first) = registered(ctx).await?;
    registered(ctx).await?;
    let third = Owner::new(&mut ctx.fresh);
    let refused = client.pull(&third, ProofDefect::None, &mut ctx.fresh).await;
    expect_code(refused, Code::ResourceExhausted)?;
    let known = client.pull(&first, ProofDefect::None, &mut ctx.fresh).await;
    known.map_err(on_status("a mailbox that is registered"))?;
    good_deposit(ctx, &mut client, &first).await
}

/// Exceeds the hourly limit of new mailboxes per address.
async fn new_mailboxes(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut client, first) = registered(ctx).await?;
    for _ in 0..128 {
        let owner = Owner::new(&mut ctx.fresh);
        match client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await {
            Ok(_) => {}
            Err(status) => {
                expect_code(Err::<(), _>(status), Code::ResourceExhausted)?;
                let known = client.pull(&first, ProofDefect::None, &mut ctx.fresh).await;
                return known.map(drop).map_err(on_status("a mailbox that is registered"));
            }
        }
    }
    Err(Verdict::Fail("128 new mailboxes from one address were registered".to_owned()))
}

/// Several clients deposit concurrently while the owner is pulling.
async fn concurrent(ctx: &mut Ctx) -> CaseResult {
    const STREAMS: usize = 4;
    const EACH: usize = 16;
    let (mut client, owner) = registered(ctx).await?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    let mut expected = std::collections::BTreeSet::new();
    let mut depositing = tokio::task::JoinSet::new();
    for _ in 0..STREAMS {
        let mut requests = Vec::new();
        for _ in 0..EACH {
            let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
            expected.insert(envelope.bytes());
            requests.push(stamped(&owner, &envelope));
        }
        let mut client = client.clone();
        // Deposit sequentially, to cause many commits while the owner is pulling.
        depositing.spawn(async move {
            for request in requests {
                client.deposit(vec![request]).await.1?;
            }
            Ok::<_, tonic::Status>(())
        });
    }
    let mut last = 0;
    for _ in 0..STREAMS * EACH {
        let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
        check(got.seq > last, || format!("sequence {} after {last}", got.seq))?;
        check(expected.remove(&got.envelope), || "duplicated, or never deposited".to_owned())?;
        last = got.seq;
    }
    while let Some(deposited) = depositing.join_next().await {
        deposited.map_err(|e| Verdict::Error(e.to_string()))?.map_err(on_status("a deposit"))?;
    }
    Ok(())
}

/// Sequence numbers are never reused, even after the mailbox was empty.
async fn sequences(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let mut last = 0;
    for _ in 0..3 {
        good_deposit(ctx, &mut client, &owner).await?;
        let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
        let mut pulling = pulling.map_err(on_status("a valid proof"))?;
        let got = pulling.envelope().await.map_err(on_status("an envelope"))?;
        check(got.seq > last, || format!("sequence {} after {last}", got.seq))?;
        last = got.seq;
        pulling.ack(&pulling.epoch.clone(), last).await;
        pulling.close().await.map_err(on_status("closing"))?;
    }
    Ok(())
}

/// Queues 260 envelopes, of which 256 may be in flight.
async fn window(ctx: &mut Ctx) -> CaseResult {
    const ALL: usize = 260;
    const WINDOW: usize = 256;
    let (mut client, owner) = registered(ctx).await?;
    let mut requests = Vec::new();
    for _ in 0..ALL {
        requests.push(stamped(&owner, &owner.envelope(ctx.now(), &mut ctx.fresh).0));
    }
    client.deposit(requests).await.1.map_err(on_status("deposits"))?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    let mut last = 0;
    for _ in 0..WINDOW {
        last = pulling.envelope().await.map_err(on_status("an envelope of the window"))?.seq;
    }
    // A deposit wakes the stream, and a call is answered after that. A relay that exceeds the
    // window would do so now.
    good_deposit(ctx, &mut client, &owner).await?;
    let authority = client.authority.clone();
    client.info(&[7; 32], &authority).await.map_err(on_status("GetInfo"))?;
    let more = tokio::time::timeout(Duration::from_millis(300), pulling.next()).await;
    check(more.is_err(), || "more than 256 are unacknowledged".to_owned())?;
    pulling.ack(&pulling.epoch.clone(), last).await;
    for _ in WINDOW..=ALL {
        pulling.envelope().await.map_err(on_status("an envelope after the acknowledgement"))?;
    }
    Ok(())
}

/// A new mailbox and an emptied one are indistinguishable.
async fn empty(ctx: &mut Ctx) -> CaseResult {
    let (mut client, emptied, _) = deposit_three(ctx).await?;
    let pulling = client.pull(&emptied, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    for _ in 0..3 {
        let got = pulling.envelope().await.map_err(on_status("an envelope"))?;
        pulling.ack(&pulling.epoch.clone(), got.seq).await;
    }
    pulling.close().await.map_err(on_status("closing"))?;
    let unknown = Owner::new(&mut ctx.fresh);
    let mut until = Vec::new();
    for who in [&emptied, &unknown] {
        let pulling = client.pull(who, ProofDefect::None, &mut ctx.fresh).await;
        let mut pulling = pulling.map_err(on_status("a valid proof"))?;
        until.push(pulling.registered_until);
        // Nothing may precede the first live envelope.
        let (live, _) = who.envelope(ctx.now(), &mut ctx.fresh);
        expect_deposit(&mut client, stamped(who, &live), DepositResult::Stored).await?;
        let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
        check(got.envelope == live.bytes(), || "something arrived before it".to_owned())?;
        let end = pulling.close().await.map_err(on_status("closing"))?;
        check(end == Some(PullEndReason::Closed as i32), || format!("ended with {end:?}"))?;
    }
    check(until[0].abs_diff(until[1]) < HOUR_MS, || format!("registered until {until:?}"))
}

/// A client that reads none of its queued envelopes.
async fn takes_nothing(ctx: &mut Ctx) -> CaseResult {
    const COUNT: usize = 64;
    let (mut client, owner) = registered(ctx).await?;
    // 4 MiB: the limit for unacknowledged data, and more than the flow-control windows hold.
    for _ in 0..COUNT {
        let (mut envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
        envelope.sealed.resize(1_136 + 65_536, 7);
        expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    }
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    tokio::time::sleep(Duration::from_secs(65)).await;
    for _ in 0..=COUNT {
        match pulling.next().await {
            Ok(Some(Step::Envelope(_))) => {}
            Ok(other) => return Err(Verdict::Fail(format!("{other:?} after 65 s"))),
            Err(status) => {
                expect_code(Err::<(), _>(status), Code::DeadlineExceeded)?;
                return good_deposit(ctx, &mut client, &owner).await;
            }
        }
    }
    Err(Verdict::Fail("a stream that was not read for 65 s is still open".to_owned()))
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-pull.challenges", "RLY-27",
        "Two streams. Each begins with its own 32-byte challenge.", challenges),
    script!("relay-pull.no-proof", "RLY-28",
        "No proof for 40 s. DEADLINE_EXCEEDED.", no_proof).slow(),
    script!("relay-pull.mailboxes", "RLY-32",
        "A third mailbox when the limit is two. RESOURCE_EXHAUSTED; the first is still served.",
        mailboxes).managed(),
    script!("relay-limits.new-mailboxes", "RLY-62",
        "128 new mailboxes from one address. Eventually RESOURCE_EXHAUSTED; the first is still \
         served.",
        new_mailboxes).managed().slow(),
    script!("relay-pull.concurrent", "RLY-35",
        "Four streams deposit while the owner pulls. Sequences increase, and none is missing.",
        concurrent),
    script!("relay-pull.sequences", "RLY-36",
        "Stored and acknowledged, three times. Each sequence is larger than the last.",
        sequences),
    script!("relay-pull.window", "RLY-38",
        "260 envelopes. 256 arrive, and the rest follow the acknowledgement.", window),
    script!("relay-pull.empty", "RLY-39",
        "A mailbox that was emptied and one that is new. Both streams look the same.", empty),
    script!("relay-pull.takes-nothing", "RLY-63",
        "An owner who reads nothing for 65 s. DEADLINE_EXCEEDED.", takes_nothing).slow(),
];
