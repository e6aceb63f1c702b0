//! Which duplicate links are kept, and which frames are processed on them (`spec/gossip.md`,
//! sections 1 and 2).

use std::path::Path;
use std::time::Duration;
use std::{fs, io};

use serde_json::json;

use super::on_link_end;
use crate::cases::dialled::host;
use crate::cases::link_scripts::proxy_dial;
use crate::cases::{Script, script};
use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::{InitiatorProgress, Link, LinkPlan, ReadError, ResponderProgress, answer};
use crate::people::{BLOCKED, Person};
use crate::session::{Session, hand_over};
use crate::stack::envelope::envelope_id;
use crate::stack::frame::Frame;
use crate::stack::v1::{self, AckResult, ByeReason};
use crate::stage::{
    LinkOptions, connect_contact, connect_contact_with_card, drain, on_link_end as missed,
    send_expect_stored, send_initial_frames, settle, text, wait_and_ack_receipt,
};
use crate::verdict::{CaseResult, Verdict, check};

/// Longer than a losing link may live (section 2).
const LOSING_LINK_TIMEOUT: Duration = Duration::from_millis(5_500);

/// Opens a link with the device and instance given in `plan`.
async fn link_from_plan(ctx: &mut Ctx, plan: &LinkPlan<'_>) -> Result<Box<Link>, Verdict> {
    match ctx.dial(plan).await? {
        InitiatorProgress::Up(link) => Ok(link),
        InitiatorProgress::First(ended, _) | InitiatorProgress::Second(ended, _) => {
            Err(unserved_verdict(&format!("a valid link does not come up: {ended}"), &ended))
        }
    }
}

/// Checks that `loser` is closed as a duplicate link and that `winner` stays up.
async fn expect_loses(loser: &mut Link, winner: &mut Link, why: &str) -> CaseResult {
    loser.deadline = LOSING_LINK_TIMEOUT;
    let ended = loser.to_end().await;
    let reason = loser.skipped_frames.iter().find_map(|frame| match frame {
        Frame::Bye(bye) => Some(bye.reason),
        _ => None,
    });
    if ended == ReadError::TimedOut {
        return Err(Verdict::Fail(format!("{why}: the losing link is still up after 5 s")));
    }
    check(ended == ReadError::Closed && reason == Some(ByeReason::Duplicate as i32), || {
        format!("{why}: expected Bye{{DUPLICATE}}, got {reason:?}, and {ended}")
    })?;
    winner.ping().await.map_err(missed("the link that is kept has no pong"))
}

async fn newer_start(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let mut older = ctx.link(&ada).await?;
    older.ping().await.map_err(missed("no pong"))?;
    let mut newer = ctx.link(&ada).await?;
    expect_loses(&mut older, &mut newer, "another instance_id").await
}

/// Opens second links when the first ones are 5 s old, on four devices. By hash alone, about half
/// of the old links would be kept.
async fn newer_after(ctx: &mut Ctx) -> CaseResult {
    const DEVICES: u8 = 4;
    let ada = Person::contact(0);
    let plans: Vec<LinkPlan<'_>> = (0..DEVICES)
        .map(|number| {
            let mut plan = ctx.plan(&ada);
            plan.device_id[0] ^= number;
            plan
        })
        .collect();
    let mut older = Vec::new();
    for plan in &plans {
        older.push(link_from_plan(ctx, plan).await?);
    }
    // Wait for the links to age.
    tokio::time::sleep(Duration::from_millis(5_200)).await;
    for (plan, older) in plans.iter().zip(&mut older) {
        older.ping().await.map_err(missed("no pong"))?;
        let mut newer = link_from_plan(ctx, plan).await?;
        expect_loses(older, &mut newer, "5 s old").await?;
    }
    Ok(())
}

/// Dials pairs of links until both the first and the second of a pair have been kept.
async fn lower_hash(ctx: &mut Ctx) -> CaseResult {
    const ROUNDS: usize = 16;
    let ada = Person::contact(0);
    let (mut first_kept, mut second_kept) = (0, 0);
    for round in 0..ROUNDS {
        if first_kept > 0 && second_kept > 0 && round >= 4 {
            return Ok(());
        }
        let plan = ctx.plan(&ada);
        let mut one = link_from_plan(ctx, &plan).await?;
        let mut two = link_from_plan(ctx, &plan).await?;
        if one.handshake_hash() < two.handshake_hash() {
            first_kept += 1;
            expect_loses(&mut two, &mut one, "the first has the lower hash").await?;
        } else {
            second_kept += 1;
            expect_loses(&mut one, &mut two, "the second has the lower hash").await?;
        }
    }
    Err(Verdict::Inconclusive(format!("{ROUNDS} pairs of links had the same order")))
}

/// Simultaneous open: each side dials one link. Repeated three times, to rule out a decision by
/// hash. `ours` makes the suite's instance_id the lower or the higher.
async fn simultaneous_open(ctx: &mut Ctx, ours: u8) -> CaseResult {
    for _ in 0..3 {
        simultaneous_open_once(ctx, ours).await?;
    }
    Ok(())
}

async fn simultaneous_open_once(ctx: &mut Ctx, ours: u8) -> CaseResult {
    let ada = Person::contact(0);
    let mut host = host(ctx).await?;
    host.instance_id[..8].fill(ours);
    let Some(stream) = host.solicit_dial(ctx.deadline).await else {
        let text = "the target dialled none of the suite's beacons (DSC-28)";
        return Err(Verdict::Inconclusive(text.to_owned()));
    };
    let mut plan = ctx.plan(&ada);
    plan.instance_id = host.instance_id;
    let mut own = link_from_plan(ctx, &plan).await?;
    let answered = answer(stream, &plan, &mut ctx.fresh, ctx.deadline, &ctx.log).await;
    let mut theirs = match answered {
        ResponderProgress::Up(link) => link,
        // It is already linked with us, and says so before its own Auth.
        ResponderProgress::First(ended)
        | ResponderProgress::Second(ended, _)
        | ResponderProgress::Auth(ended) => {
            return Err(unserved_verdict(
                &format!("a link that the target dials: {ended}"),
                &ended,
            ));
        }
    };
    let instance = own.auth.as_ref().map(|auth| auth.instance_id.clone()).unwrap_or_default();
    if plan.instance_id.as_slice() < instance.as_slice() {
        expect_loses(&mut theirs, &mut own, "ours is the lower instance_id").await
    } else {
        expect_loses(&mut own, &mut theirs, "the target's is the lower instance_id").await
    }
}

async fn blocked(ctx: &mut Ctx) -> CaseResult {
    // A target that has imported the suite's cards has also blocked one person.
    Session::open(ctx, Person::contact(0)).await?;
    let dan = Person::published(BLOCKED);
    let plan = ctx.plan(&dan);
    match ctx.dial(&plan).await? {
        InitiatorProgress::Second(ReadError::Closed, 0) => {}
        InitiatorProgress::Up(_) => return Err(Verdict::Fail("a blocked peer has a link".into())),
        InitiatorProgress::First(ended, bytes) | InitiatorProgress::Second(ended, bytes) => {
            return Err(unserved_verdict(&format!("{ended}, after {bytes} bytes"), &ended));
        }
    }
    ctx.still_serves().await
}

fn copy_all(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let kind = entry.file_type()?;
        let target = to.join(entry.file_name());
        if kind.is_dir() {
            copy_all(&entry.path(), &target)?;
        } else if kind.is_file() {
            fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}

/// Runs two targets with the same identity, from copies of one directory.
async fn same_identity(ctx: &mut Ctx) -> CaseResult {
    let fails = |error: io::Error| Verdict::Fail(format!("cannot start a copy: {error}"));
    let mut two = ctx.own_target(&json!({})).await?;
    let mut one = ctx.own_target(&json!({})).await?;
    one.kill().await.map_err(fails)?;
    two.kill().await.map_err(fails)?;
    fs::remove_dir_all(&two.folder)
        .and_then(|()| copy_all(&one.folder, &two.folder))
        .map_err(|error| Verdict::Error(format!("cannot copy the target's directory: {error}")))?;
    one.start().await.map_err(fails)?;
    two.start().await.map_err(fails)?;
    let stranger = Person::stranger(&mut ctx.fresh);
    let here = ctx.link(&stranger).await?.auth.map(|auth| auth.identity);
    ctx.target = two.address;
    let there = ctx.link(&stranger).await?.auth.map(|auth| auth.identity);
    ctx.target = one.address;
    check(here == there, || {
        "a copy of the target's directory has a different identity".to_owned()
    })?;
    let (forth, auth) = proxy_dial(ctx, two.address).await?;
    check(forth > 37, || "the handshake did not reach Auth".to_owned())?;
    check(auth == 0, || format!("the target answers its own identity: {auth} bytes of Auth"))?;
    ctx.still_serves().await
}

/// Sends a message while the target cannot write to any file.
async fn disk_full(ctx: &mut Ctx) -> CaseResult {
    let lacking =
        |error| Verdict::NotTested(format!("cannot limit the target's file size: {error}"));
    let mut target = ctx.own_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let twin = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &twin.parcel, 0).await?;
    // After this, the target has no pending writes.
    wait_and_ack_receipt(&mut link, &ada, &twin).await?;
    settle(&mut link).await?;
    let letter = text(ctx, &ada, &card)?;
    target.disk_full().map_err(lacking)?;
    link.note("from now on no file can be written");
    link.send(&letter.parcel.frame(0)).await;
    let ended = link.to_end().await;
    let id = letter.parcel.id;
    let acked = |frame: &Frame| match frame {
        Frame::Ack(ack) => ack.id == id && ack.result != AckResult::Refused as i32,
        _ => false,
    };
    check(!link.skipped_frames.iter().any(acked), || {
        "a message that could not be written is acknowledged".to_owned()
    })?;
    check(ended == ReadError::Closed, || format!("the link on which the Ack was due: {ended}"))?;
    // It may have exited or be waiting for its user; committed data must be intact.
    target.restart().await.map_err(|e| Verdict::Fail(format!("cannot start the target: {e}")))?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    send_expect_stored(&mut link, &letter.parcel, 0).await
}

/// Sends a protocol violation that causes a `Bye`, followed by a message in the same record.
async fn violation_then_message(ctx: &mut Ctx) -> Result<(Session, Vec<u8>), Verdict> {
    let mut session = Session::open(ctx, Person::contact(1)).await?;
    let letter = session.draft(ctx.now(), &mut ctx.fresh)?;
    let envelope = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    let msg = v1::Msg { ttl: 0, stamp: Vec::new(), envelope: envelope.clone() };
    let both = [Frame::End(v1::End {}).bytes(), Frame::Msg(msg).bytes()].concat();
    session.link.send_plain(&both, "End without Push, followed by an envelope").await;
    let ended = session.link.to_end().await;
    let bye =
        session.link.skipped_frames.iter().any(
            |frame| matches!(frame, Frame::Bye(bye) if bye.reason == ByeReason::Protocol as i32),
        );
    check(bye, || format!("no Bye{{PROTOCOL}}: {ended}"))?;
    Ok((session, envelope))
}

async fn message_after_violation(ctx: &mut Ctx) -> CaseResult {
    let (session, envelope) = violation_then_message(ctx).await?;
    let id = envelope_id(&envelope);
    let acked =
        session.link.skipped_frames.iter().any(|f| matches!(f, Frame::Ack(ack) if ack.id == id));
    check(!acked, || "an envelope was answered despite the preceding violation".to_owned())?;
    ctx.still_serves().await
}

async fn after_their_bye(ctx: &mut Ctx) -> CaseResult {
    let (_, envelope) = violation_then_message(ctx).await?;
    let mut again = Session::open(ctx, Person::contact(1)).await?;
    let ack = again.hand_over(&envelope).await.map_err(on_link_end("no Ack"))?;
    check(ack.result == AckResult::Stored as i32, || {
        "data after the target's Bye was processed".to_owned()
    })
}

/// Sends a message on the losing link, which reaches the target's buffers after the link has ended.
async fn on_the_losing_link(ctx: &mut Ctx) -> CaseResult {
    let ben = Person::contact(1);
    let session = Session::open(ctx, ben.clone()).await?;
    let mut losing = ctx.link(&ben).await?;
    send_initial_frames(ctx, &mut losing, &ben, &LinkOptions::default()).await;
    // Envelopes left over from earlier cases would keep a losing link up for 5 s.
    drain(&mut losing).await?;
    settle(&mut losing).await?;
    let mut newer = ctx.link(&ben).await?;
    send_initial_frames(ctx, &mut newer, &ben, &LinkOptions::default()).await;
    let letter = session.draft(ctx.now(), &mut ctx.fresh)?;
    let envelope = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    losing.deadline = LOSING_LINK_TIMEOUT;
    losing
        .expect(|frame| matches!(frame, Frame::Bye(_)).then_some(()))
        .await
        .map_err(missed("the losing link ends without a Bye"))?;
    // The target has sent Bye, so it must ignore anything it still reads.
    let msg = v1::Msg { ttl: 0, stamp: Vec::new(), envelope: envelope.clone() };
    losing.send(&Frame::Msg(msg)).await;
    let ended = losing.to_end().await;
    let id = envelope_id(&envelope);
    let acked = losing.skipped_frames.iter().any(|f| matches!(f, Frame::Ack(ack) if ack.id == id));
    check(!acked && ended == ReadError::Closed, || format!("after its Bye: {ended}"))?;
    let ack = hand_over(&mut newer, &envelope).await.map_err(on_link_end("no Ack"))?;
    check(ack.result == AckResult::Stored as i32, || {
        "data after the target's Bye was processed".to_owned()
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("gossip.own-identity", "GSP-03",
        "A second target is started from a copy of the directory. The two do not link with each \
         other.",
        same_identity).managed().needs(&["discovery"]),
    script!("gossip.blocked", "GSP-04",
        "Dan is blocked. His connection is closed without an Auth; Ada gets a link.", blocked),
    script!("link.auth-blocked", "LNK-09",
        "Dan, whom the target's policy refuses, authenticates. The target closes without its \
         Auth.",
        blocked),
    script!("gossip.crossed-lower", "GSP-05",
        "Both sides dialled, ours is the lower instance_id. The link that we dialled is kept.",
        simultaneous_open, 0).needs(&["discovery"]),
    script!("gossip.crossed-higher", "GSP-05",
        "Both sides dialled, our instance_id is higher. The link that the target dialled is kept.",
        simultaneous_open, 0xff).needs(&["discovery"]),
    script!("gossip.lower-hash", "GSP-42",
        "Pairs of links from one instance. The one with the lower handshake hash is kept.",
        lower_hash),
    script!("gossip.newer-start", "GSP-34",
        "Ada links again after a restart. The newer link is kept.", newer_start),
    script!("gossip.newer-after", "GSP-34",
        "Ada's four devices link again after 5 s, without a restart. The newer links are kept.",
        newer_after).slow(),
    script!("gossip.disk-full", "GSP-02",
        "A message arrives while no file can be written. No Ack, and the link ends; later it is \
         STORED.",
        disk_full).managed(),
    script!("gossip.fault-first", "GSP-44",
        "A violation and a message in one record. Bye{PROTOCOL}, and no Ack for the message.",
        message_after_violation),
    script!("gossip.after-fault", "GSP-43",
        "A violation and a message in one record. The message is not stored.", after_their_bye),
    script!("gossip.after-duplicate", "GSP-43",
        "A message on the losing link, after its Bye. It is not stored.", on_the_losing_link),
];
