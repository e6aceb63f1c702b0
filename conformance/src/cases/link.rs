//! Deviations during the link handshake (`spec/link.md` sections 4.1 to 4.3).

use crate::case::{CaseFuture, Row};
use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::{Deviation, InitiatorProgress, ReadError};
use crate::people::Person;
use crate::verdict::Verdict;

/// The expected reaction to a deviation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expect {
    /// Closes without sending a byte.
    CloseUnanswered,
    /// Closes after message 2, without sending another byte.
    CloseAfterSecond,
    /// Closes, with or without sending message 2.
    Close,
    /// Continues, because the deviation is allowed.
    Accept,
}

/// A case in which the initiator deviates.
#[derive(Debug)]
#[allow(missing_docs)] // as in Case
pub struct HandshakeCase {
    pub id: &'static str,
    pub req: &'static str,
    pub about: &'static str,
    pub deviation: Deviation,
    pub expect: Expect,
}

impl Row for HandshakeCase {
    fn run<'a>(&'static self, ctx: &'a mut Ctx) -> CaseFuture<'a> {
        Box::pin(run(ctx, self))
    }
}

/// Runs a case: first the valid control, then the deviation, then a fresh connection.
pub async fn run(ctx: &mut Ctx, fault: &HandshakeCase) -> Verdict {
    match run_checks(ctx, fault).await {
        Ok(()) => Verdict::Pass,
        Err(verdict) => verdict,
    }
}

async fn run_checks(ctx: &mut Ctx, fault: &HandshakeCase) -> Result<(), Verdict> {
    let person = Person::stranger(&mut ctx.fresh);
    ctx.link(&person).await?;
    let mut plan = ctx.plan(&person);
    plan.deviation = Some(fault.deviation);
    let reached = ctx.dial(&plan).await?;
    let fail = |text: String| Err(Verdict::Fail(text));
    match (fault.expect, reached) {
        (Expect::Accept, InitiatorProgress::Up(mut link)) => {
            link.ping().await.map_err(|ended| {
                unserved_verdict(&format!("the link came up and then: {ended}"), &ended)
            })?
        }
        (
            Expect::Accept,
            InitiatorProgress::First(ended, _) | InitiatorProgress::Second(ended, _),
        ) => {
            return Err(unserved_verdict(&format!("the input is valid, but: {ended}"), &ended));
        }
        (_, InitiatorProgress::Up(_)) => return fail("the target let the link come up".to_owned()),
        (_, InitiatorProgress::First(ReadError::TimedOut, 0)) => {
            let text = "the target neither answered nor closed the connection";
            return Err(Verdict::Inconclusive(text.to_owned()));
        }
        (_, InitiatorProgress::Second(ReadError::TimedOut, 0)) => {
            let text = "the target neither sent its Auth nor closed the connection";
            return Err(Verdict::Inconclusive(text.to_owned()));
        }
        (
            Expect::CloseUnanswered | Expect::Close,
            InitiatorProgress::First(ReadError::Closed, 0),
        ) => {}
        (
            Expect::CloseAfterSecond | Expect::Close,
            InitiatorProgress::Second(ReadError::Closed, 0),
        ) => {}
        (_, InitiatorProgress::First(ended, bytes)) => {
            return fail(format!("before message 2, after {bytes} bytes: {ended}"));
        }
        (_, InitiatorProgress::Second(ended, bytes)) => {
            return fail(format!("after message 2 and {bytes} bytes more: {ended}"));
        }
    }
    ctx.still_serves().await
}

const fn case_row(
    id: &'static str,
    req: &'static str,
    deviation: Deviation,
    expect: Expect,
    about: &'static str,
) -> HandshakeCase {
    HandshakeCase { id, req, about, deviation, expect }
}

use Deviation as D;
use Expect::{Accept, Close, CloseAfterSecond, CloseUnanswered};

/// The cases of this module.
#[rustfmt::skip] // a table
pub const CASES: &[HandshakeCase] = &[
    case_row("link.length-0", "LNK-15", D::LengthZero, CloseUnanswered,
        "A message 1 of length 0. The target closes without sending anything."),
    case_row("link.length-513", "LNK-15", D::LengthTooLong, CloseUnanswered,
        "A length prefix of 513 and no body. The target closes without waiting for it."),
    case_row("link.length-513-whole", "LNK-15", D::MessageTooLong, CloseUnanswered,
        "A message 1 of 513 bytes, otherwise valid. The target closes without sending anything."),
    case_row("link.http", "LNK-07", D::Http, CloseUnanswered,
        "The first line of an HTTP request. The target closes without sending anything."),
    case_row("link.first-late", "LNK-07", D::FirstLate, Accept,
        "Message 1 in two halves. The target sends nothing in between; then the link comes up."),
    case_row("link.byte-by-byte", "LNK-19", D::ByteByByte, Accept,
        "Message 1 and Auth arrive byte by byte. The link comes up."),
    case_row("link.length-512", "LNK-15", D::MessageLongest, Accept,
        "A message 1 of 512 bytes, the maximum. The link comes up."),
    case_row("link.auth-late", "LNK-09", D::AuthLate, Accept,
        "Our Auth is delayed. The target sends nothing before it; then the link comes up."),
    case_row("link.budget-exact", "LNK-40", D::AuthPadded, Accept,
        "An Auth with an unknown field; 2,048 bytes in all. The link comes up."),
    case_row("link.record-other-key", "LNK-26", D::RecordOtherKey, CloseAfterSecond,
        "The first record is sealed with the target's sending key. The target closes without \
         sending anything."),
    case_row("link.share-short", "LNK-19", D::ShareShort, CloseUnanswered,
        "A message 1 of 31 bytes. The target closes without sending anything."),
    case_row("link.share-high-bit", "LNK-17", D::ShareHighBit, CloseUnanswered,
        "A share whose highest bit is set. The target closes without sending anything."),
    case_row("link.share-not-reduced", "LNK-17", D::ShareNotReduced, CloseUnanswered,
        "A share of 2^255 - 10. The target closes without sending anything."),
    case_row("link.share-zero", "LNK-18", D::ShareZero, CloseUnanswered,
        "An all-zero share. The target closes without sending anything."),
    case_row("link.share-one", "LNK-18", D::ShareOne, CloseUnanswered,
        "The share 1, of low order. The target closes without sending anything."),
    case_row("link.share-order-8", "LNK-18", D::ShareOrderEight, CloseUnanswered,
        "A share of order 8. The target closes without sending anything."),
    case_row("link.share-other-order-8", "LNK-18", D::ShareOtherOrderEight, CloseUnanswered,
        "The other share of order 8. The target closes without sending anything."),
    case_row("link.share-minus-one", "LNK-18", D::ShareMinusOne, CloseUnanswered,
        "The share 2^255 - 20, of low order. The target closes without sending anything."),
    case_row("link.versions-absent", "LNK-21", D::VersionsAbsent, CloseUnanswered,
        "A message 1 without a version list. The target closes without sending anything."),
    case_row("link.versions-none", "LNK-21", D::VersionsNone, CloseUnanswered,
        "A version list of length 0. The target closes without sending anything."),
    case_row("link.versions-cut-off", "LNK-21", D::VersionsCutOff, CloseUnanswered,
        "A version list that announces two and has one. The target closes without sending \
         anything."),
    case_row("link.versions-17", "LNK-21", D::VersionsTooMany, CloseUnanswered,
        "A version list of 17. The target closes without sending anything."),
    case_row("link.versions-16", "LNK-21", D::VersionsSixteen, Accept,
        "A version list of 16, the maximum. The link comes up."),
    case_row("link.versions-later", "LNK-22", D::VersionsLater, Accept,
        "Versions 9, 1 and 7, with trailing bytes. The link comes up with version 1."),
    case_row("link.auth-later-bytes", "LNK-02", D::VersionsLater, Accept,
        "Trailing bytes after our version list. Both signatures cover them as sent."),
    case_row("link.versions-not-common", "LNK-23", D::VersionsNotCommon, Close,
        "Versions 0xff02 and 0. The target closes, with or without its message 2."),
    case_row("link.versions-not-common-said", "LNK-24", D::VersionsNotCommon, CloseAfterSecond,
        "Versions 0xff02 and 0. The target sends its message 2 before it closes."),
    case_row("link.record-flipped", "LNK-26", D::RecordFlipped, CloseAfterSecond,
        "One bit of the first record is flipped. The target closes without sending anything."),
    case_row("link.record-empty", "LNK-25", D::RecordEmpty, CloseAfterSecond,
        "A first record without plaintext. The target closes without sending anything."),
    case_row("link.budget", "LNK-16", D::Budget, CloseAfterSecond,
        "A record length that would total 2,049 bytes. The target closes without waiting for the \
         body."),
    case_row("link.budget-whole", "LNK-16", D::AuthTooLong, CloseAfterSecond,
        "A valid Auth that totals 2,049 bytes. The target closes without sending anything."),
    case_row("link.auth-missing", "LNK-27", D::AuthMissing, CloseAfterSecond,
        "A Ping instead of Auth. The target closes without sending anything."),
    case_row("link.auth-after-unknown", "LNK-27", D::AuthAfterUnknown, CloseAfterSecond,
        "A skippable frame instead of Auth. The target closes without sending anything."),
    case_row("link.auth-and-more", "LNK-27", D::AuthAndMore, CloseAfterSecond,
        "Auth and a Ping in the first record. The target closes without sending anything."),
    case_row("link.auth-split", "LNK-27", D::AuthSplit, CloseAfterSecond,
        "Auth split over two records. The target closes without sending anything."),
    case_row("link.auth-identity-short", "LNK-39", D::AuthIdentityShort, CloseAfterSecond,
        "An identity of 31 bytes. The target closes without sending anything."),
    case_row("link.auth-device-long", "LNK-39", D::AuthDeviceLong, CloseAfterSecond,
        "A device id of 9 bytes. The target closes without sending anything."),
    case_row("link.auth-signature-short", "LNK-39", D::AuthSignatureShort, CloseAfterSecond,
        "A signature of 63 bytes. The target closes without sending anything."),
    case_row("link.auth-identity-small-order", "LNK-28", D::AuthIdentitySmallOrder,
        CloseAfterSecond,
        "An identity of small order. The target closes without sending anything."),
    case_row("link.auth-identity-not-canonical", "LNK-28", D::AuthIdentityNotCanonical,
        CloseAfterSecond,
        "An identity that is not canonically encoded. The target closes without sending anything."),
    case_row("link.auth-signature-flipped", "LNK-29", D::AuthSignatureFlipped, CloseAfterSecond,
        "One bit of the signature is flipped. The target closes without sending anything."),
    case_row("link.auth-signature-malleable", "CNV-12", D::AuthSignatureMalleable, CloseAfterSecond,
        "L is added to the signature's S. The target closes without sending anything."),
    case_row("link.auth-other-role", "IDN-05", D::AuthOtherRole, CloseAfterSecond,
        "The signature is made for the responder role. The target closes without sending \
         anything."),
    case_row("link.auth-other-hash", "IDN-03", D::AuthOtherHash, CloseAfterSecond,
        "The signature is over another handshake. The target closes without sending anything."),
    case_row("link.auth-other-own-list", "LNK-02", D::AuthOtherOwnList, CloseAfterSecond,
        "The signature is over a different copy of our version list. The target closes without \
         sending anything."),
    case_row("link.auth-other-peer-list", "LNK-02", D::AuthOtherPeerList, CloseAfterSecond,
        "The signature is over a different copy of the target's version list. The target closes \
         without sending anything."),
    case_row("link.auth-other-device", "LNK-29", D::AuthOtherDevice, CloseAfterSecond,
        "The signature is for another device. The target closes without sending anything."),
    case_row("link.auth-other-instance", "LNK-29", D::AuthOtherInstance, CloseAfterSecond,
        "The signature is for another instance. The target closes without sending anything."),
    case_row("link.auth-other-signer", "LNK-09", D::AuthOtherSigner, CloseAfterSecond,
        "A key other than the claimed identity signs. The target closes without its Auth."),
    case_row("link.auth-other-label", "IDN-02", D::AuthOtherLabel, CloseAfterSecond,
        "The signature was made under another label. The target closes without sending anything."),
    case_row("link.auth-version", "LNK-30", D::AuthVersion, CloseAfterSecond,
        "Auth names version 2, which only one side offered. The target closes without sending \
         anything."),
    case_row("link.early", "LNK-32", D::Early, CloseAfterSecond,
        "A record follows Auth at once. The target closes without its Auth."),
];
