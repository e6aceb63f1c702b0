//! The target as initiator: it receives a beacon from the suite and dials (`spec/link.md` sections
//! 3 to 4.3, `spec/discovery.md` section 5.2).

use tokio::time::Instant;

use crate::case::{CaseFuture, Row};
use crate::ctx::{Ctx, unserved_verdict};
use crate::nearby::Host;
use crate::peer::{
    Deviation, HANDSHAKE_ATTEMPTS, Link, LinkPlan, ReadError, ResponderProgress, answer,
};
use crate::people::Person;
use crate::verdict::{CaseResult, Verdict, check, verdict};

/// The expected reaction to a deviation by the responder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expect {
    /// Closes after message 2, without sending its `Auth`.
    CloseAfterSecond,
    /// Closes after our first record, without sending another byte.
    CloseAfterAuth,
    /// Continues, because the deviation is allowed.
    Accept,
}

/// A case in which the responder deviates.
#[derive(Debug)]
#[allow(missing_docs)] // as in Case
pub struct ResponderCase {
    pub id: &'static str,
    pub req: &'static str,
    pub about: &'static str,
    pub deviation: Deviation,
    pub expect: Expect,
}

impl Row for ResponderCase {
    fn run<'a>(&'static self, ctx: &'a mut Ctx) -> CaseFuture<'a> {
        Box::pin(run(ctx, self))
    }
}

/// Runs a case: first the valid control, then the deviation, then another honest link.
pub async fn run(ctx: &mut Ctx, fault: &ResponderCase) -> Verdict {
    verdict(run_checks(ctx, fault).await)
}

async fn run_checks(ctx: &mut Ctx, fault: &ResponderCase) -> CaseResult {
    honest(ctx, "the valid control").await?;
    let host = host(ctx).await?;
    let person = Person::stranger(&mut ctx.fresh);
    let answered = answer_dial(ctx, &host, &person, Some(fault.deviation)).await?;
    let fail = |text: String| Err(Verdict::Fail(text));
    match (fault.expect, answered) {
        (Expect::Accept, ResponderProgress::Up(mut link)) => {
            link.ping().await.map_err(|ended| {
                unserved_verdict(&format!("the link came up and then: {ended}"), &ended)
            })?
        }
        (Expect::Accept, ResponderProgress::Second(ended, _) | ResponderProgress::Auth(ended)) => {
            return Err(unserved_verdict(&format!("the input is valid, but: {ended}"), &ended));
        }
        (_, ResponderProgress::First(ended)) => {
            return Err(unserved_verdict(&format!("no message 1: {ended}"), &ended));
        }
        (_, ResponderProgress::Up(_)) => {
            return fail("the target continues after our Auth".to_owned());
        }
        (
            _,
            ResponderProgress::Second(ReadError::TimedOut, 0)
            | ResponderProgress::Auth(ReadError::TimedOut),
        ) => {
            let text = "the target neither continued nor closed the connection";
            return Err(Verdict::Inconclusive(text.to_owned()));
        }
        (Expect::CloseAfterSecond, ResponderProgress::Second(ReadError::Closed, 0)) => {}
        (Expect::CloseAfterAuth, ResponderProgress::Auth(ReadError::Closed)) => {}
        (_, ResponderProgress::Second(ended, bytes)) => {
            return fail(format!("after message 2 and {bytes} bytes from the target: {ended}"));
        }
        (_, ResponderProgress::Auth(ended)) => {
            return fail(format!("the target sent its Auth; then: {ended}"));
        }
    }
    honest(ctx, "afterwards").await
}

/// Opens a listener for the target to dial.
///
/// # Errors
///
/// `not-tested` if the system cannot provide one.
pub async fn host(ctx: &mut Ctx) -> Result<Host, Verdict> {
    Host::open(ctx.target, &mut ctx.fresh, &ctx.log)
        .await
        .map_err(|error| Verdict::NotTested(format!("the suite cannot act as a LAN peer: {error}")))
}

/// Makes the target dial a host, and answers.
///
/// # Errors
///
/// If the target does not dial.
pub async fn answer_dial(
    ctx: &mut Ctx,
    host: &Host,
    person: &Person,
    deviation: Option<Deviation>,
) -> Result<ResponderProgress, Verdict> {
    let plan = LinkPlan { deviation, ..ctx.plan(person) };
    answered(ctx, host, plan).await
}

/// The same, with a recognition tag for the identity `tag_for`.
///
/// # Errors
///
/// If the target does not dial.
pub async fn answer_dial_with_tag(
    ctx: &mut Ctx,
    host: &Host,
    person: &Person,
    tag_for: Option<[u8; 32]>,
) -> Result<ResponderProgress, Verdict> {
    let plan = LinkPlan { tag_for, ..ctx.plan(person) };
    answered(ctx, host, plan).await
}

async fn answered(
    ctx: &mut Ctx,
    host: &Host,
    plan: LinkPlan<'_>,
) -> Result<ResponderProgress, Verdict> {
    let plan = LinkPlan { instance_id: host.instance_id, ..plan };
    let mut attempts_left = HANDSHAKE_ATTEMPTS;
    loop {
        let Some(stream) = host.solicit_dial(ctx.deadline).await else {
            let text = "the target dialled none of the suite's beacons (DSC-28): check that UDP \
                        reaches it";
            return Err(Verdict::Inconclusive(text.to_owned()));
        };
        let began = Instant::now();
        let mut progress = answer(stream, &plan, &mut ctx.fresh, ctx.deadline, &ctx.log).await;
        let is_late = match &mut progress {
            ResponderProgress::Up(_) => false,
            ResponderProgress::First(ended)
            | ResponderProgress::Second(ended, _)
            | ResponderProgress::Auth(ended) => ended.discard_late_close(began),
        };
        attempts_left -= 1;
        if !is_late || attempts_left == 0 {
            return Ok(progress);
        }
    }
}

/// Establishes an honest link that the target dials.
///
/// # Errors
///
/// A verdict that says how far the handshake got.
pub async fn dialled_link(
    ctx: &mut Ctx,
    host: &Host,
    person: &Person,
) -> Result<Box<Link>, Verdict> {
    match answer_dial(ctx, host, person, None).await? {
        ResponderProgress::Up(link) => Ok(link),
        ResponderProgress::First(ended)
        | ResponderProgress::Second(ended, _)
        | ResponderProgress::Auth(ended) => Err(unserved_verdict(
            &format!("a link that the target dials does not come up: {ended}"),
            &ended,
        )),
    }
}

async fn honest(ctx: &mut Ctx, what: &str) -> CaseResult {
    ctx.log.add(crate::peer::Direction::Note, format!("{what}: a valid link"), &[]);
    let host = host(ctx).await?;
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = dialled_link(ctx, &host, &person).await?;
    let pinged = link.ping().await;
    pinged.map_err(|ended| {
        unserved_verdict(&format!("{what}: a dialled link has no pong: {ended}"), &ended)
    })?;
    check(link.auth.is_some(), || "no Auth".to_owned())
}

const fn case_row(
    id: &'static str,
    req: &'static str,
    deviation: Deviation,
    expect: Expect,
    about: &'static str,
) -> ResponderCase {
    ResponderCase { id, req, about, deviation, expect }
}

use Deviation as D;
use Expect::{Accept, CloseAfterAuth, CloseAfterSecond};

/// The cases of this module.
#[rustfmt::skip] // a table
pub const CASES: &[ResponderCase] = &[
    case_row("dialled.length-0", "LNK-15", D::LengthZero, CloseAfterSecond,
        "A message 2 of length 0. The target closes without its Auth."),
    case_row("dialled.length-513", "LNK-15", D::LengthTooLong, CloseAfterSecond,
        "A length prefix of 513 and no body. The target closes without waiting for it."),
    case_row("dialled.length-513-whole", "LNK-15", D::MessageTooLong, CloseAfterSecond,
        "A message 2 of 513 bytes, otherwise valid. The target closes without its Auth."),
    case_row("dialled.length-512", "LNK-15", D::MessageLongest, Accept,
        "A message 2 of 512 bytes, the maximum. The link comes up."),
    case_row("dialled.banner", "LNK-20", D::Banner, CloseAfterSecond,
        "An SMTP greeting. The target closes without sending anything more."),
    case_row("dialled.share-short", "LNK-19", D::ShareShort, CloseAfterSecond,
        "A message 2 of 31 bytes. The target closes without its Auth."),
    case_row("dialled.share-high-bit", "LNK-17", D::ShareHighBit, CloseAfterSecond,
        "A share whose highest bit is set. The target closes without its Auth."),
    case_row("dialled.share-not-reduced", "LNK-17", D::ShareNotReduced, CloseAfterSecond,
        "A share of 2^255 - 10. The target closes without its Auth."),
    case_row("dialled.share-zero", "LNK-18", D::ShareZero, CloseAfterSecond,
        "An all-zero share, with the payload sealed under the resulting key. The target closes \
         without its Auth."),
    case_row("dialled.share-one", "LNK-18", D::ShareOne, CloseAfterSecond,
        "The share 1, of low order. The target closes without its Auth."),
    case_row("dialled.share-order-8", "LNK-18", D::ShareOrderEight, CloseAfterSecond,
        "A share of order 8. The target closes without its Auth."),
    case_row("dialled.share-other-order-8", "LNK-18", D::ShareOtherOrderEight, CloseAfterSecond,
        "The other share of order 8. The target closes without its Auth."),
    case_row("dialled.share-minus-one", "LNK-18", D::ShareMinusOne, CloseAfterSecond,
        "The share 2^255 - 20, of low order. The target closes without its Auth."),
    case_row("dialled.share-other", "LNK-19", D::ShareOther, CloseAfterSecond,
        "A share that differs from the one used to seal the payload. The target closes without \
         its Auth."),
    case_row("dialled.payload-flipped", "LNK-19", D::PayloadFlipped, CloseAfterSecond,
        "One bit of the sealed payload is flipped. The target closes without its Auth."),
    case_row("dialled.tag-flipped", "LNK-19", D::TagFlipped, CloseAfterSecond,
        "One bit of the payload's tag is flipped. The target closes without its Auth."),
    case_row("dialled.reflected", "LNK-19", D::Reflected, CloseAfterSecond,
        "Message 1 is reflected. The target closes without its Auth."),
    case_row("dialled.prologue", "LNK-01", D::OtherPrologue, CloseAfterSecond,
        "A message 2 made with another prologue. The target closes without its Auth."),
    case_row("dialled.versions-absent", "LNK-21", D::VersionsAbsent, CloseAfterSecond,
        "A message 2 without a version list. The target closes without its Auth."),
    case_row("dialled.versions-none", "LNK-21", D::VersionsNone, CloseAfterSecond,
        "A version list of length 0. The target closes without its Auth."),
    case_row("dialled.versions-cut-off", "LNK-21", D::VersionsCutOff, CloseAfterSecond,
        "A version list that announces two and has one. The target closes without its Auth."),
    case_row("dialled.versions-17", "LNK-21", D::VersionsTooMany, CloseAfterSecond,
        "A version list of 17. The target closes without its Auth."),
    case_row("dialled.hybrid", "LNK-53", D::Hybrid, Accept,
        "Versions 1 and 2. The link comes up, with hybrid keys if the target offers version 2."),
    case_row("dialled.hybrid-short", "LNK-54", D::HybridShort, CloseAfterAuth,
        "A ciphertext that lacks a byte, then an Auth under the old keys. The target closes."),
    case_row("dialled.versions-16", "LNK-21", D::VersionsSixteen, Accept,
        "A version list of 16, the maximum. The link comes up."),
    case_row("dialled.versions-later", "LNK-22", D::VersionsLater, Accept,
        "Versions 9, 1 and 7, with trailing bytes. The link comes up with version 1."),
    case_row("dialled.versions-not-common", "LNK-23", D::VersionsNotCommon, CloseAfterSecond,
        "Versions 0xff02 and 0. The target closes without its Auth."),
    case_row("dialled.byte-by-byte", "LNK-19", D::ByteByByte, Accept,
        "Message 2 and Auth arrive byte by byte. The link comes up."),
    case_row("dialled.auth-late", "LNK-10", D::AuthLate, Accept,
        "Our Auth is delayed. The target sends only its own Auth before it; then the link comes \
         up."),
    case_row("dialled.budget", "LNK-16", D::Budget, CloseAfterAuth,
        "A record length that would total 2,049 bytes. The target closes without waiting for the \
         body."),
    case_row("dialled.budget-whole", "LNK-16", D::AuthTooLong, CloseAfterAuth,
        "A valid Auth that totals 2,049 bytes. The target closes without sending anything more."),
    case_row("dialled.budget-exact", "LNK-40", D::AuthPadded, Accept,
        "An Auth with an unknown field; 2,048 bytes in all. The link comes up."),
    case_row("dialled.record-flipped", "LNK-26", D::RecordFlipped, CloseAfterAuth,
        "One bit of the first record is flipped. The target closes without sending anything more."),
    case_row("dialled.record-other-key", "LNK-26", D::RecordOtherKey, CloseAfterAuth,
        "The first record is sealed with the target's sending key. The target closes without \
         sending anything more."),
    case_row("dialled.record-empty", "LNK-25", D::RecordEmpty, CloseAfterAuth,
        "A first record without plaintext. The target closes without sending anything more."),
    case_row("dialled.auth-missing", "LNK-27", D::AuthMissing, CloseAfterAuth,
        "A Ping instead of Auth. The target closes without sending anything more."),
    case_row("dialled.auth-after-unknown", "LNK-27", D::AuthAfterUnknown, CloseAfterAuth,
        "A skippable frame instead of Auth. The target closes."),
    case_row("dialled.auth-and-more", "LNK-27", D::AuthAndMore, CloseAfterAuth,
        "Auth and a Ping in the first record. The target closes without sending anything more."),
    case_row("dialled.auth-split", "LNK-27", D::AuthSplit, CloseAfterAuth,
        "Auth split over two records. The target closes without sending anything more."),
    case_row("dialled.auth-identity-short", "LNK-39", D::AuthIdentityShort, CloseAfterAuth,
        "An identity of 31 bytes. The target closes without sending anything more."),
    case_row("dialled.auth-device-long", "LNK-39", D::AuthDeviceLong, CloseAfterAuth,
        "A device id of 9 bytes. The target closes without sending anything more."),
    case_row("dialled.auth-signature-short", "LNK-39", D::AuthSignatureShort, CloseAfterAuth,
        "A signature of 63 bytes. The target closes without sending anything more."),
    case_row("dialled.auth-identity-small-order", "LNK-28", D::AuthIdentitySmallOrder,
        CloseAfterAuth,
        "An identity of small order. The target closes without sending anything more."),
    case_row("dialled.auth-identity-not-canonical", "LNK-28", D::AuthIdentityNotCanonical,
        CloseAfterAuth,
        "An identity that is not canonically encoded. The target closes without sending anything \
         more."),
    case_row("dialled.auth-signature-flipped", "LNK-29", D::AuthSignatureFlipped, CloseAfterAuth,
        "One bit of the signature is flipped. The target closes without sending anything more."),
    case_row("dialled.auth-signature-malleable", "CNV-12", D::AuthSignatureMalleable,
        CloseAfterAuth,
        "L is added to the signature's S. The target closes without sending anything more."),
    case_row("dialled.auth-other-role", "IDN-05", D::AuthOtherRole, CloseAfterAuth,
        "The signature is made for the initiator role. The target closes without sending \
         anything more."),
    case_row("dialled.auth-other-hash", "IDN-03", D::AuthOtherHash, CloseAfterAuth,
        "The signature is over another handshake. The target closes without sending anything \
         more."),
    case_row("dialled.auth-other-own-list", "LNK-29", D::AuthOtherOwnList, CloseAfterAuth,
        "The signature is over a different copy of our version list. The target closes."),
    case_row("dialled.auth-other-peer-list", "LNK-29", D::AuthOtherPeerList, CloseAfterAuth,
        "The signature is over a different copy of the target's version list. The target closes."),
    case_row("dialled.auth-other-device", "LNK-29", D::AuthOtherDevice, CloseAfterAuth,
        "The signature is for another device. The target closes without sending anything more."),
    case_row("dialled.auth-other-instance", "LNK-29", D::AuthOtherInstance, CloseAfterAuth,
        "The signature is for another instance. The target closes without sending anything more."),
    case_row("dialled.auth-other-signer", "LNK-29", D::AuthOtherSigner, CloseAfterAuth,
        "A key other than the claimed identity signs. The target closes without sending anything \
         more."),
    case_row("dialled.auth-other-label", "IDN-02", D::AuthOtherLabel, CloseAfterAuth,
        "The signature was made under another label. The target closes without sending anything \
         more."),
    case_row("dialled.auth-version", "LNK-30", D::AuthVersion, CloseAfterAuth,
        "Auth names version 2, which only one side offered. The target closes without sending \
         anything more."),
];
