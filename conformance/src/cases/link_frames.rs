//! Invalid records and frames on an established link (`spec/link.md` 4.2 and 4.4, `spec/gossip.md`
//! 3 and 4).

use prost::Message;

use crate::case::{CaseFuture, Row};
use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::{Link, LinkState};
use crate::people::Person;
use crate::session::{hand_over, hello};
use crate::stack::crypto::public;
use crate::stack::frame::{Frame, raw};
use crate::stack::noise::Role;
use crate::stack::proofs::sign_mailbox;
use crate::stack::v1::{self, ByeReason, FrameType};
use crate::verdict::Verdict;

/// Selects the invalid input or its valid control.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InputVariant {
    /// The valid control.
    Good,
    /// The invalid input.
    Bad,
}

/// Context for building a frame.
#[derive(Debug)]
pub struct FrameContext<'a> {
    /// The sender.
    pub person: &'a Person,
    /// The link's handshake hash.
    pub handshake_hash: [u8; 64],
    /// The wall-clock time.
    pub now: u64,
    /// The variant to build.
    pub make: InputVariant,
}

impl FrameContext<'_> {
    fn bad(&self) -> bool {
        self.make == InputVariant::Bad
    }

    /// Returns the value for the current variant.
    fn pick<T>(&self, good: T, bad: T) -> T {
        if self.bad() { bad } else { good }
    }
}

/// The way the target must end the link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExpectedEnd {
    /// It closes.
    Close,
    /// It closes, and should first send `Bye{PROTOCOL}` (LNK-43).
    ByeShould,
    /// It sends `Bye{PROTOCOL}` and closes.
    ByeMust,
    /// It keeps the link, because the input is allowed.
    StaysUp,
}

/// The input to send.
#[derive(Debug, Clone, Copy)]
pub enum FrameInput {
    /// A plaintext, split into as many records as needed.
    Plain(fn(&FrameContext<'_>) -> Vec<u8>),
    /// Raw records, built from pings.
    Records(fn(&mut Link) -> Vec<u8>),
}

/// A case with one invalid frame or record.
#[derive(Debug)]
#[allow(missing_docs)] // as in Case
pub struct FrameCase {
    pub id: &'static str,
    pub req: &'static str,
    pub about: &'static str,
    pub wrong: FrameInput,
    pub end: ExpectedEnd,
}

impl Row for FrameCase {
    fn run<'a>(&'static self, ctx: &'a mut Ctx) -> CaseFuture<'a> {
        Box::pin(run(ctx, self))
    }
}

/// Runs a case: first the valid control, then the invalid input, then a fresh connection.
pub async fn run(ctx: &mut Ctx, fault: &FrameCase) -> Verdict {
    match run_checks(ctx, fault).await {
        Ok(verdict) | Err(verdict) => verdict,
    }
}

async fn run_checks(ctx: &mut Ctx, fault: &FrameCase) -> Result<Verdict, Verdict> {
    match send(ctx, fault, InputVariant::Good).await? {
        LinkState::Alive => {}
        LinkState::Unresponsive => {
            return Err(Verdict::Inconclusive(
                "the valid control was not answered in time".to_owned(),
            ));
        }
        seen => return Err(Verdict::Fail(format!("the valid control is not accepted: {seen:?}"))),
    }
    let seen = send(ctx, fault, InputVariant::Bad).await?;
    let protocol = ByeReason::Protocol as i32;
    let verdict = match (fault.end, seen) {
        (ExpectedEnd::StaysUp, LinkState::Alive) => Verdict::Pass,
        (ExpectedEnd::StaysUp, LinkState::Closed(bye)) => {
            return Err(Verdict::Fail(format!(
                "the input is valid, but the link ended, bye {bye:?}"
            )));
        }
        (_, LinkState::Alive) => return Err(Verdict::Fail("the link continues".to_owned())),
        (_, LinkState::Unresponsive) => {
            let text = "the link neither ended nor continued before the deadline";
            return Err(Verdict::Inconclusive(text.to_owned()));
        }
        (_, LinkState::Violation(refused)) => {
            return Err(Verdict::Fail(format!("the target sent invalid data: {refused}")));
        }
        (ExpectedEnd::ByeShould | ExpectedEnd::ByeMust, LinkState::Closed(Some(bye)))
            if bye == protocol =>
        {
            Verdict::Pass
        }
        (ExpectedEnd::ByeMust, LinkState::Closed(bye)) => {
            return Err(Verdict::Fail(format!("closed with bye {bye:?} instead of PROTOCOL")));
        }
        (ExpectedEnd::ByeShould, LinkState::Closed(bye)) => {
            Verdict::Warn(format!("closed with bye {bye:?} instead of PROTOCOL (LNK-43)"))
        }
        (ExpectedEnd::Close, LinkState::Closed(_)) => Verdict::Pass,
    };
    ctx.still_serves().await?;
    Ok(verdict)
}

async fn send(ctx: &mut Ctx, fault: &FrameCase, make: InputVariant) -> Result<LinkState, Verdict> {
    let person = Person::stranger(&mut ctx.fresh);
    let now = ctx.now();
    let mut link = ctx.link(&person).await?;
    link.ping().await.map_err(|ended| {
        unserved_verdict(&format!("no pong before the violation: {ended}"), &ended)
    })?;
    let desk = FrameContext { person: &person, handshake_hash: link.handshake_hash(), now, make };
    match (fault.wrong, make) {
        (FrameInput::Plain(plain), _) => {
            for chunk in plain(&desk).chunks(16_384) {
                link.send_plain(
                    chunk,
                    if desk.bad() { "the invalid envelope" } else { "the valid control" },
                )
                .await;
            }
        }
        (FrameInput::Records(records), InputVariant::Bad) => {
            let bytes = records(&mut link);
            link.write(&bytes, "the fault, as records").await;
        }
        (FrameInput::Records(_), InputVariant::Good) => {
            let two = [ping(2), ping(3)].concat();
            link.send_plain(&two, "the valid control").await;
        }
    }
    if desk.bad() && fault.end != ExpectedEnd::StaysUp {
        return Ok(link.probe_end().await);
    }
    if matches!(fault.end, ExpectedEnd::ByeMust | ExpectedEnd::StaysUp) {
        // A Pong may come from another layer. This junk envelope is answered by the layer that
        // validates such frames, so its Ack shows that they were processed.
        let answered = hand_over(&mut link, &[9]).await;
        link.note(if answered.is_ok() { "judged" } else { "no Ack for junk" });
    }
    Ok(link.probe().await)
}

fn ping(nonce: u64) -> Vec<u8> {
    Frame::Ping(v1::Ping { nonce }).bytes()
}

fn mailboxes(desk: &FrameContext<'_>, change: fn(&mut v1::Mailboxes)) -> Vec<u8> {
    mailboxes_as(desk, Role::Initiator, change)
}

fn mailboxes_as(desk: &FrameContext<'_>, role: Role, change: fn(&mut v1::Mailboxes)) -> Vec<u8> {
    let seed = &desk.person.intro_seed;
    let signature = sign_mailbox(seed, role, &desk.handshake_hash).to_vec();
    let mailbox = public(seed).to_vec();
    let mut frame = v1::Mailboxes { proofs: vec![v1::MailboxProof { mailbox, signature }] };
    if desk.bad() {
        change(&mut frame);
    }
    Frame::Mailboxes(frame).bytes()
}

fn hello_frame(desk: &FrameContext<'_>, change: fn(&mut v1::Hello)) -> Vec<u8> {
    let mut frame = hello(desk.person, desk.now);
    if desk.bad() {
        change(&mut frame);
    }
    Frame::Hello(frame).bytes()
}

/// Encodes a `Hello`. The "bad" variant, which is still valid, has its fields reversed and one
/// repeated.
fn reversed_hello(desk: &FrameContext<'_>) -> Vec<u8> {
    let whole = hello(desk.person, desk.now);
    if !desk.bad() {
        return whole.encode_to_vec();
    }
    let last_first = [
        v1::Hello { unacked_max: 7, ..v1::Hello::default() },
        v1::Hello { unacked_max: whole.unacked_max, ..v1::Hello::default() },
        v1::Hello { my_card_seq: whole.my_card_seq, ..v1::Hello::default() },
        v1::Hello { now: whole.now, ..v1::Hello::default() },
        v1::Hello { store_id: whole.store_id, ..v1::Hello::default() },
    ];
    last_first.iter().flat_map(Message::encode_to_vec).collect()
}

fn card(desk: &FrameContext<'_>, change: fn(&mut Vec<u8>)) -> Vec<u8> {
    let mut card = desk.person.card_bytes(0, desk.now);
    if desk.bad() {
        change(&mut card);
    }
    Frame::Card(v1::Card { card }).bytes()
}

fn ack(desk: &FrameContext<'_>, change: fn(&mut v1::Ack)) -> Vec<u8> {
    // An Ack for an envelope that was never sent is ignored (GSP-15).
    let mut frame = v1::Ack {
        id: vec![7; 32],
        result: v1::AckResult::Stored as i32,
        reason: 0,
        retry_after_s: 0,
        now: desk.now,
    };
    if desk.bad() {
        change(&mut frame);
    }
    Frame::Ack(frame).bytes()
}

/// Builds a `Have`, `Want` or `Purge`, which share one shape. A stranger's are ignored.
fn ids(desk: &FrameContext<'_>, kind: FrameType, change: fn(&mut Vec<Vec<u8>>)) -> Vec<u8> {
    let mut ids = vec![vec![7; 32]; 256];
    if desk.bad() {
        change(&mut ids);
    }
    raw(kind as u16, &v1::Have { ids }.encode_to_vec())
}

fn msg(desk: &FrameContext<'_>, change: fn(&mut v1::Msg)) -> Vec<u8> {
    // A single malformed envelope is refused without ending the link (GSP-23).
    let mut frame = v1::Msg { ttl: 255, stamp: vec![0; 64], envelope: vec![9] };
    if desk.bad() {
        change(&mut frame);
    }
    Frame::Msg(frame).bytes()
}

const fn plain(
    id: &'static str,
    req: &'static str,
    end: ExpectedEnd,
    about: &'static str,
    make: fn(&FrameContext<'_>) -> Vec<u8>,
) -> FrameCase {
    FrameCase { id, req, about, wrong: FrameInput::Plain(make), end }
}

const fn records(
    id: &'static str,
    req: &'static str,
    about: &'static str,
    make: fn(&mut Link) -> Vec<u8>,
) -> FrameCase {
    FrameCase { id, req, about, wrong: FrameInput::Records(make), end: ExpectedEnd::Close }
}

use ExpectedEnd::{ByeMust, ByeShould, StaysUp};

/// The cases of this module.
#[rustfmt::skip] // a table
pub const CASES: &[FrameCase] = &[
    records("record.flipped", "LNK-26", "One bit of a record is flipped. The link ends.",
        |link| { let mut r = link.record(&ping(2)); r[5] ^= 1; r }),
    records("record.replayed", "LNK-26", "A record is sent twice. The link ends.",
        |link| { let r = link.record(&ping(2)); [r.as_slice(), &r].concat() }),
    records("record.reordered", "LNK-26", "Two records are swapped. The link ends.",
        |link| { let (a, b) = (link.record(&ping(2)), link.record(&ping(3))); [b, a].concat() }),
    records("record.skipped", "LNK-26", "A record is left out. The link ends.",
        |link| { link.record(&ping(2)); link.record(&ping(3)) }),
    records("record.empty", "LNK-25", "A record without plaintext. The link ends.",
        |link| link.record(&[])),
    records("record.short", "LNK-25", "A record with a length prefix of 15. The link ends.",
        |_| vec![0, 15]),
    plain("frame.length-0", "LNK-34", ByeShould, "A frame of length 0. The link ends.",
        |d| d.pick(ping(2), vec![0; 4])),
    plain("frame.length-1", "LNK-34", ByeShould, "A frame of length 1. The link ends.",
        |d| d.pick(ping(2), vec![0, 0, 0, 1, 0])),
    plain("frame.length-131073", "LNK-34", ByeShould,
        "A frame header with length 131,073. The link ends before the body arrives.",
        |d| d.pick(ping(2), vec![0, 2, 0, 1, 0x0f, 0xff])),
    plain("frame.length-131073-whole", "LNK-34", ByeShould,
        "A complete skippable frame of 131,073 bytes. The link ends.",
        |d| raw(0x0fff, &vec![0; d.pick(131_070, 131_071)])),
    plain("frame.length-131072", "LNK-34", StaysUp,
        "A frame of 131,072 bytes, the maximum. The link continues.",
        |_| raw(0x0fff, &[0; 131_070])),
    plain("frame.unknown-critical", "LNK-35", ByeShould,
        "An unknown critical type. The link ends.",
        |d| raw(d.pick(0x0fff, 0x8fff), b"later")),
    plain("frame.unknown-skipped", "LNK-36", StaysUp,
        "An unknown non-critical type. It is skipped.",
        |_| raw(0x0fff, b"later")),
    plain("frame.unknown-too-much", "LNK-37", ByeShould,
        "More than 1 MiB of skippable frames. The link ends; 7/8 of that amount is skipped.",
        |d| raw(0x0fff, &[0; 131_070]).repeat(d.pick(7, 9))),
    plain("frame.body-cut", "LNK-38", ByeShould, "A Ping with a truncated number. The link ends.",
        |d| raw(5, d.pick(&[8, 1], &[8]))),
    plain("frame.unknown-field", "LNK-40", StaysUp, "A Ping with a field 15. It is answered.",
        |d| raw(5, d.pick(&[8, 1], &[8, 1, 0x7a, 1, 0]))),
    plain("frame.field-order", "LNK-38", StaysUp,
        "A Hello with its fields in reverse order. It is accepted.",
        |d| raw(FrameType::Hello as u16, &reversed_hello(d))),
    plain("frame.second-auth", "LNK-33", ByeShould, "A second Auth. The link ends.",
        |d| d.pick(ping(2), Frame::Auth(v1::Auth {
            identity: d.person.identity().to_vec(), device_id: vec![1; 8],
            instance_id: vec![1; 16], version: 1, signature: vec![1; 64], earlier: Vec::new(),
        }).bytes())),
    plain("frame.mailboxes-none", "LNK-39", ByeShould, "Mailboxes without a proof. The link ends.",
        |d| mailboxes(d, |m| m.proofs.clear())),
    plain("frame.mailboxes-17", "LNK-39", ByeShould, "Mailboxes with 17 proofs. The link ends.",
        |d| mailboxes(d, |m| m.proofs = vec![m.proofs[0].clone(); 17])),
    plain("frame.mailbox-short", "LNK-39", ByeShould, "A mailbox of 31 bytes. The link ends.",
        |d| mailboxes(d, |m| m.proofs[0].mailbox.truncate(31))),
    plain("frame.hello-features-257", "LNK-39", ByeShould, "257 bytes of features. The link ends.",
        |d| hello_frame(d, |m| m.features = vec![0; 257])),
    plain("frame.hello-store-short", "LNK-39", ByeShould, "A store id of 15 bytes. The link ends.",
        |d| hello_frame(d, |m| m.store_id.truncate(15))),
    plain("frame.hello-unacked-0", "LNK-39", ByeShould, "unacked_max 0. The link ends.",
        |d| hello_frame(d, |m| m.unacked_max = 0)),
    plain("frame.hello-unacked-65536", "LNK-39", ByeShould, "unacked_max 65,536. The link ends.",
        |d| hello_frame(d, |m| m.unacked_max = 65_536)),
    plain("frame.card-empty", "LNK-39", ByeShould, "A Card without a card. The link ends.",
        |d| card(d, Vec::clear)),
    plain("frame.card-8129", "LNK-39", ByeShould, "A card of 8,129 bytes. The link ends.",
        |d| card(d, |c| c.resize(8129, 0))),
    plain("frame.msg-ttl-256", "LNK-39", ByeShould, "A ttl of 256. The link ends.",
        |d| msg(d, |m| m.ttl = 256)),
    plain("frame.msg-stamp-65", "LNK-39", ByeShould, "A stamp of 65 bytes. The link ends.",
        |d| msg(d, |m| m.stamp.push(0))),
    plain("frame.msg-empty", "LNK-39", ByeShould, "A Msg without an envelope. The link ends.",
        |d| msg(d, |m| m.envelope.clear())),
    plain("frame.msg-67018", "LNK-39", ByeShould, "An envelope of 67,018 bytes. The link ends.",
        |d| msg(d, |m| m.envelope = vec![9; 67_018])),
    plain("frame.ack-id-short", "LNK-39", ByeShould,
        "An Ack with an id of 31 bytes. The link ends.",
        |d| ack(d, |m| m.id.truncate(31))),
    plain("frame.ack-unspecified", "LNK-42", ByeShould, "An Ack without a result. The link ends.",
        |d| ack(d, |m| m.result = 0)),
    plain("frame.ack-unknown", "LNK-42", ByeShould, "An Ack with the result 4. The link ends.",
        |d| ack(d, |m| m.result = 4)),
    plain("frame.ack-reason", "LNK-42", ByeShould, "STORED with a reason. The link ends.",
        |d| ack(d, |m| m.reason = 3)),
    plain("frame.wire-type", "CNV-18", ByeShould,
        "A Hello whose clock arrives as eight bytes instead of a varint. The link ends.",
        |d| { let mut hello = hello(d.person, d.now);
              let clock = std::mem::take(&mut hello.now);
              let mut bytes = hello.encode_to_vec();
              if d.bad() { bytes.push(3 << 3 | 1); bytes.extend(clock.to_le_bytes()); }
              else { bytes.extend(v1::Hello { now: clock, ..v1::Hello::default() }
                  .encode_to_vec()); }
              raw(FrameType::Hello as u16, &bytes) }),
    plain("frame.enum-wide", "CNV-19", StaysUp,
        "An Ack whose result is 2^32 + 1, which is STORED. The link continues.",
        |d| { let result = v1::AckResult::Stored as i32;
              let with = |result| v1::Ack { id: vec![7; 32], result, ..v1::Ack::default() };
              if !d.bad() { return Frame::Ack(with(result)).bytes(); }
              let mut bytes = with(0).encode_to_vec();
              bytes.extend([2 << 3, 0x81, 0x80, 0x80, 0x80, 0x10]);
              raw(FrameType::Ack as u16, &bytes) }),
    plain("frame.have-none", "LNK-39", ByeShould, "A Have without an id. The link ends.",
        |d| ids(d, FrameType::Have, Vec::clear)),
    plain("frame.have-257", "LNK-39", ByeShould, "A Have with 257 ids. The link ends.",
        |d| ids(d, FrameType::Have, |i| i.push(vec![7; 32]))),
    plain("frame.want-short", "LNK-39", ByeShould, "A Want with an id of 31 bytes. The link ends.",
        |d| ids(d, FrameType::Want, |i| i[0].truncate(31))),
    plain("frame.purge-257", "LNK-39", ByeShould, "A Purge with 257 keys. The link ends.",
        |d| ids(d, FrameType::Purge, |i| i.push(vec![7; 32]))),
    plain("gossip.proof-flipped", "GSP-06", ByeMust,
        "One bit of a mailbox proof is flipped. Bye{PROTOCOL}.",
        |d| mailboxes(d, |m| m.proofs[0].signature[3] ^= 1)),
    plain("gossip.proof-other-link", "IDN-04", ByeMust,
        "A mailbox proof of another link. Bye{PROTOCOL}.",
        |d| mailboxes(&FrameContext { handshake_hash: d.pick(d.handshake_hash, [7; 64]), ..*d },
            |_| {})),
    plain("gossip.proof-other-role", "IDN-05", ByeMust,
        "A mailbox proof for the role of the target. Bye{PROTOCOL}.",
        |d| mailboxes_as(d, d.pick(Role::Initiator, Role::Responder), |_| {})),
    plain("gossip.proof-other-mailbox", "GSP-06", ByeMust,
        "A mailbox that another key signed for. Bye{PROTOCOL}.",
        |d| mailboxes(d, |m| m.proofs[0].mailbox = public(&[9; 32]).to_vec())),
    plain("gossip.card-cut", "GSP-11", ByeMust, "A card whose last byte is missing. Bye{PROTOCOL}.",
        |d| card(d, |c| c.truncate(c.len() - 1))),
    plain("gossip.card-flipped", "GSP-11", ByeMust, "One bit of a card is flipped. Bye{PROTOCOL}.",
        |d| card(d, |c| { let last = c.len() - 1; c[last] ^= 1; })),
    plain("gossip.card-of-another", "GSP-11", ByeMust,
        "A valid card of another person. Bye{PROTOCOL}.",
        |d| card(&FrameContext { person: d.pick(d.person, &Person::published("cyr")), ..*d },
            |_| {})),
    plain("gossip.push-twice", "GSP-13", ByeMust,
        "A Push before the End of another. Bye{PROTOCOL}.",
        |d| { let push = Frame::Push(v1::Push { count: 0 }).bytes();
              let end = Frame::End(v1::End {}).bytes();
              [push.clone(), d.pick(end, push)].concat() }),
    plain("gossip.end-alone", "GSP-14", ByeMust, "An End without a Push. Bye{PROTOCOL}.",
        |d| { let push = Frame::Push(v1::Push { count: 0 }).bytes();
              let end = Frame::End(v1::End {}).bytes();
              if d.bad() { end } else { [push, end].concat() } }),
];
