//! The errand service (`spec/errands.md`). The suite is both the author and the uplink.
//!
//! A case is `unsupported` for a relay that does not list `errands`.

use serde_json::json;
use tonic::{Code, Status};

use super::drops::put_result;
use super::{expect_code, expect_deposit, on_status, plain, stamped};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::Direction;
use crate::relay_client::{Client, DepositResult, Owner, ProofDefect, PullStream, pace};
use crate::stack::crypto::public;
use crate::stack::envelope::{Envelope, HOUR_MS, envelope_id};
use crate::stack::errand::{self, ANSWER_LIFE_HOURS, Answer, Header};
use crate::stack::relay::sign_drop;
use crate::stack::v1::{self, PutCardResult, RunErrandRequest, RunErrandResponse};
use crate::verdict::{CaseResult, Verdict, check};

/// The most bytes of answers in a response.
const ANSWERS_BYTES_MAX: u32 = 131_072;
/// The first answer to a fetch of a mailbox without a drop.
const REGISTERED: Answer = Answer::Registered { drop_seq: 0 };
const BLOB: &[u8] = &[7; 2048];

/// The owner of a mailbox, and the header of that owner's errands.
struct Author {
    client: Client,
    owner: Owner,
    header: Header,
}

impl Author {
    async fn new(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let mut author = Self::connect(ctx).await?;
        if !author.client.lists("errands").await? {
            return Err(not_listed());
        }
        Ok(author)
    }

    async fn connect(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let client = Client::connect(ctx).await?;
        let header = Header {
            authority: client.authority.clone(),
            relay: client.relay_key,
            expiry_hours: hours(ctx) + 24,
            reply_key: ctx.fresh.array(),
        };
        Ok(Self { client, owner: Owner::new(&mut ctx.fresh), header })
    }

    /// Returns an author whose mailbox a fetch has registered.
    async fn registered(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let mut author = Self::new(ctx).await?;
        author.expect_copies(ctx, &[], &[]).await?;
        Ok(author)
    }

    fn fetch(&self, listed: &[&Envelope]) -> Vec<u8> {
        let ids = Vec::from_iter(listed.iter().map(|envelope| envelope_id(&envelope.bytes())));
        self.header.fetch(&self.owner.seed, &self.owner.deposit_key, &ids)
    }

    fn deposit(&self, envelope: &Envelope) -> Vec<u8> {
        let v1::SyncRequest { stamp, envelope } = stamped(&self.owner, envelope);
        errand::deposit(&stamp, &envelope)
    }

    /// Returns a call with all the room that there is.
    fn seal(&self, ctx: &mut Ctx, request: &[u8]) -> RunErrandRequest {
        let sealed = self.header.seal(&self.client.relay_key, &ctx.fresh.array(), request);
        let errand = sealed.expect("the relay has signed with this key");
        RunErrandRequest { errand, room: u32::MAX, known: Vec::new() }
    }

    async fn call(
        &mut self,
        ctx: &Ctx,
        call: RunErrandRequest,
    ) -> Result<RunErrandResponse, Status> {
        pace(&self.client).await;
        ctx.log.add(Direction::Sent, "an errand", &call.errand);
        Ok(self.client.errands.run_errand(call).await?.into_inner())
    }

    async fn run(&mut self, ctx: &mut Ctx, request: &[u8]) -> Result<RunErrandResponse, Verdict> {
        let call = self.seal(ctx, request);
        self.call(ctx, call).await.map_err(on_status("a valid errand"))
    }

    fn open(&self, response: &RunErrandResponse) -> Result<Vec<Answer>, Verdict> {
        check(!response.again, || "the errand has not taken effect".to_owned())?;
        let answers = response.answers.iter().map(|bytes| self.header.open(bytes));
        answers.collect::<Result<_, _>>().map_err(|error| Verdict::Fail(error.to_string()))
    }

    /// Runs an errand, whose answers must be these in any order.
    async fn expect(&mut self, ctx: &mut Ctx, request: &[u8], expected: &[Answer]) -> CaseResult {
        let response = self.run(ctx, request).await?;
        let found = self.open(&response)?;
        let missing = expected.iter().filter(|answer| !found.contains(answer)).count();
        check(missing == 0 && found.len() == expected.len(), || {
            format!("{} answers instead of {}; {missing} are missing", found.len(), expected.len())
        })
    }

    async fn expect_copies(
        &mut self,
        ctx: &mut Ctx,
        listed: &[&Envelope],
        copied: &[&Envelope],
    ) -> CaseResult {
        let copies = copied.iter().map(|envelope| Answer::Envelope(envelope.bytes()));
        self.expect(ctx, &self.fetch(listed), &Vec::from_iter(copies.chain([REGISTERED]))).await
    }

    /// Stores stamped envelopes with plaintexts of these sizes, without an errand.
    async fn store<const N: usize>(
        &mut self,
        ctx: &mut Ctx,
        sizes: [usize; N],
    ) -> Result<[Envelope; N], Verdict> {
        let envelopes = sizes.map(|size| {
            let (mut envelope, _) = self.owner.envelope(ctx.now(), &mut ctx.fresh);
            envelope.sealed.resize(envelope.sealed.len() - 256 + size, 0);
            envelope
        });
        for envelope in &envelopes {
            let request = stamped(&self.owner, envelope);
            expect_deposit(&mut self.client, request, DepositResult::Stored).await?;
        }
        Ok(envelopes)
    }

    /// Opens a `Pull`, on which these envelopes must arrive first.
    async fn pull(&mut self, ctx: &mut Ctx, queued: &[&Envelope]) -> Result<PullStream, Verdict> {
        let stream = self.client.pull(&self.owner, ProofDefect::None, &mut ctx.fresh).await;
        let mut stream = stream.map_err(on_status("a valid proof"))?;
        for envelope in queued {
            expect_pulled(&mut stream, envelope).await?;
        }
        Ok(stream)
    }
}

fn not_listed() -> Verdict {
    Verdict::Unsupported("the relay does not list errands".to_owned())
}

fn hours(ctx: &Ctx) -> u32 {
    (ctx.now() / HOUR_MS) as u32
}

async fn expect_pulled(stream: &mut PullStream, envelope: &Envelope) -> CaseResult {
    let found = stream.envelope().await.map_err(on_status("a stored envelope"))?;
    check(found.envelope == envelope.bytes(), || "the Pull has another envelope".to_owned())
}

async fn announced(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::connect(ctx).await?;
    let call = author.seal(ctx, &errand::get(&author.owner.mailbox()));
    match (author.call(ctx, call).await, author.client.lists("errands").await?) {
        (Ok(_), true) => Ok(()),
        (Ok(_), false) => Err(Verdict::Fail("it runs errands but does not list them".to_owned())),
        (Err(status), true) => Err(on_status("it lists errands but does not run one")(status)),
        (Err(_), false) => Err(not_listed()),
    }
}

/// Sends a fetch with a wrong header, for which it is correctly signed and encrypted.
async fn wrong_header(ctx: &mut Ctx, change: fn(&mut Header)) -> CaseResult {
    let mut author = Author::new(ctx).await?;
    let valid = author.header.clone();
    change(&mut author.header);
    let call = author.seal(ctx, &author.fetch(&[]));
    expect_code(author.call(ctx, call).await, Code::InvalidArgument)?;
    author.header = Header { expiry_hours: hours(ctx) + 239, ..valid };
    author.expect_copies(ctx, &[], &[]).await
}

/// Changes a valid call.
async fn wrong_call(ctx: &mut Ctx, change: fn(&mut RunErrandRequest)) -> CaseResult {
    let mut author = Author::new(ctx).await?;
    let mut valid = author.seal(ctx, &errand::get(&author.owner.mailbox()));
    valid.known = vec![7; 256];
    let mut wrong = valid.clone();
    change(&mut wrong);
    expect_code(author.call(ctx, wrong).await, Code::InvalidArgument)?;
    author.call(ctx, valid).await.map(drop).map_err(on_status("a valid errand"))
}

/// Sends a wrong request about a mailbox with one envelope, which must have no effect.
async fn wrong_request(ctx: &mut Ctx, make: fn(&Author, &Envelope) -> Vec<u8>) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    let [envelope] = author.store(ctx, [256]).await?;
    let call = author.seal(ctx, &make(&author, &envelope));
    expect_code(author.call(ctx, call).await, Code::InvalidArgument)?;
    author.expect_copies(ctx, &[], &[&envelope]).await
}

/// Returns a fetch that lists the envelope, and is signed for another header.
fn signed_for(author: &Author, envelope: &Envelope, change: fn(&mut Header)) -> Vec<u8> {
    let (mut header, Owner { seed, deposit_key }) = (author.header.clone(), &author.owner);
    change(&mut header);
    header.fetch(seed, deposit_key, &[envelope_id(&envelope.bytes())])
}

fn flip_last(mut bytes: Vec<u8>) -> Vec<u8> {
    *bytes.last_mut().expect("a request is not empty") ^= 1;
    bytes
}

async fn rate(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let mut author = Author::registered(ctx).await?;
    for _ in 0..400 {
        let call = RunErrandRequest { errand: vec![7], ..RunErrandRequest::default() };
        match author.client.errands.run_errand(call).await {
            Err(status) if status.code() == Code::InvalidArgument => {}
            other => return expect_code(other, Code::ResourceExhausted),
        }
    }
    Err(Verdict::Fail("400 errands at once were all examined".to_owned()))
}

async fn deposited(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    let (envelope, _) = author.owner.envelope(ctx.now(), &mut ctx.fresh);
    let response = author.run(ctx, &author.deposit(&envelope)).await?;
    let is_receipt = matches!(author.open(&response)?[..], [Answer::Stored { id, .. }]
        if id == envelope_id(&envelope.bytes()));
    check(is_receipt, || "the answer is no receipt for the envelope".to_owned())?;
    let repeated = author.run(ctx, &author.deposit(&envelope)).await?;
    check(repeated == response, || "the repeated deposit has another answer".to_owned())?;
    author.expect_copies(ctx, &[], &[&envelope]).await?;
    author.pull(ctx, &[&envelope]).await.map(drop)
}

/// Sends a request before and after its mailbox is registered.
async fn too_early(ctx: &mut Ctx, make: fn(&Author, &Envelope) -> Vec<u8>) -> CaseResult {
    let mut author = Author::new(ctx).await?;
    let request = make(&author, &author.owner.envelope(ctx.now(), &mut ctx.fresh).0);
    let response = author.run(ctx, &request).await?;
    check(response.again && response.answers.is_empty(), || {
        format!("again is {}, with {} answers", response.again, response.answers.len())
    })?;
    author.expect_copies(ctx, &[], &[]).await?;
    let response = author.run(ctx, &request).await?;
    author.open(&response).map(drop)
}

async fn put_and_get(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    let (seed, mailbox) = (author.owner.seed, author.owner.mailbox());
    author.expect(ctx, &errand::get(&mailbox), &[]).await?;
    for seq in [5, 4] {
        author.expect(ctx, &errand::put(&seed, seq, BLOB), &[]).await?;
    }
    let signature = sign_drop(&seed, &mailbox, 5, BLOB);
    let stored = Answer::Drop { seq: 5, signature, blob: BLOB.to_vec() };
    author.expect(ctx, &errand::get(&mailbox), &[stored]).await?;
    put_result(&mut author.client, &author.owner, 4, PutCardResult::Old).await?;
    author.expect(ctx, &author.fetch(&[]), &[Answer::Registered { drop_seq: 5 }]).await
}

async fn answer_form(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    author.store(ctx, [256; 3]).await?;
    let response = author.run(ctx, &author.fetch(&[])).await?;
    check(author.open(&response)?.len() == 4, || "not four answers".to_owned())?;
    // One hour more on each side allows for the two clocks.
    let current = hours(ctx) + 24..=hours(ctx) + ANSWER_LIFE_HOURS + 1;
    for answer in &response.answers {
        let is_current = errand::expiry_hours(answer).is_ok_and(|hour| current.contains(&hour));
        check(is_current, || "an answer belongs to another period".to_owned())?;
    }
    Ok(())
}

async fn registers(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    let [envelope] = author.store(ctx, [256]).await?;
    author.expect_copies(ctx, &[], &[&envelope]).await
}

async fn open_stream(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    let [first] = author.store(ctx, [256]).await?;
    let mut stream = author.pull(ctx, &[&first]).await?;
    author.expect_copies(ctx, &[&first], &[]).await?;
    let [second] = author.store(ctx, [256]).await?;
    expect_pulled(&mut stream, &second).await
}

async fn deletes_listed(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    let [a, b, c, d] = author.store(ctx, [256; 4]).await?;
    let (unknown, _) = author.owner.envelope(ctx.now(), &mut ctx.fresh);
    author.expect_copies(ctx, &[&c, &unknown, &a], &[&b, &d]).await?;
    author.expect_copies(ctx, &[], &[&b, &d]).await?;
    author.pull(ctx, &[&b, &d]).await.map(drop)
}

async fn other_mailbox(ctx: &mut Ctx) -> CaseResult {
    let (mut author, mut other) = (Author::registered(ctx).await?, Author::registered(ctx).await?);
    let [envelope] = other.store(ctx, [256]).await?;
    author.expect_copies(ctx, &[&envelope], &[]).await?;
    other.expect_copies(ctx, &[], &[&envelope]).await
}

async fn only_stamped(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    let (unstamped, _) = author.owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut author.client, plain(&unstamped), DepositResult::Stored).await?;
    let [envelope] = author.store(ctx, [256]).await?;
    author.expect_copies(ctx, &[], &[&envelope]).await?;
    author.pull(ctx, &[&unstamped, &envelope]).await.map(drop)
}

async fn room(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    author.store(ctx, [65_536, 4096, 65_536, 256]).await?;
    let sizes = [2048, 2048, 6144, 67_584];
    for (room, count) in [(0, 0), (10_239, 2), (10_240, 3), (ANSWERS_BYTES_MAX, 4), (u32::MAX, 4)] {
        let call = RunErrandRequest { room, ..author.seal(ctx, &author.fetch(&[])) };
        let response = author.call(ctx, call).await.map_err(on_status("a fetch"))?;
        let found = Vec::from_iter(response.answers.iter().map(Vec::len));
        check(found == sizes[..count], || format!("room for {room} bytes yields {found:?}"))?;
        check(response.has_more, || format!("no has_more with room for {room} bytes"))?;
    }
    Ok(())
}

async fn known(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::registered(ctx).await?;
    let [envelope] = author.store(ctx, [4096]).await?;
    let mut call = RunErrandRequest { room: 2048, ..author.seal(ctx, &author.fetch(&[])) };
    for expected in [vec![REGISTERED], vec![Answer::Envelope(envelope.bytes())], Vec::new()] {
        let response = author.call(ctx, call.clone()).await.map_err(on_status("a fetch"))?;
        let count = call.known.len();
        check(author.open(&response)? == expected && response.has_more == (count == 0), || {
            format!("wrong answers or has_more for a caller who knows {count} of 2")
        })?;
        call.known.extend(response.answers.iter().map(|answer| errand::fingerprint(answer)));
        call.room = 6144;
    }
    Ok(())
}

async fn slot(ctx: &mut Ctx) -> CaseResult {
    let mut author = Author::new(ctx).await?;
    let get = errand::get(&author.owner.mailbox());
    for (request, expected) in [(author.fetch(&[]), author.header.slot()), (get, 0)] {
        let found = author.run(ctx, &request).await?.slot;
        check(found == expected, || format!("expected slot {expected}, got {found}"))?;
    }
    Ok(())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("errand.answer-form", "ERD-05",
        "A fetch of three envelopes. Each answer has the derived nonce and expiry, and a trailer \
         of zeros.",
        answer_form),
    script!("errand.other-relay", "ERD-06",
        "A fetch that names another relay key. INVALID_ARGUMENT.",
        wrong_header, |header| header.relay = public(&[7; 32])),
    script!("errand.expired", "ERD-06",
        "A fetch that expired two hours ago. INVALID_ARGUMENT.",
        wrong_header, |header| header.expiry_hours -= 26),
    script!("errand.expiry-ahead", "ERD-06",
        "A fetch that expires in 243 hours. INVALID_ARGUMENT; with 239 hours, it is answered.",
        wrong_header, |header| header.expiry_hours += 219),
    script!("errand.damaged", "ERD-06",
        "One bit of the ciphertext is flipped. INVALID_ARGUMENT.",
        wrong_call, |call| call.errand = flip_last(call.errand.clone())),
    script!("errand.expiry-changed", "ERD-06",
        "A carrier changes the expiry by an hour. INVALID_ARGUMENT.",
        wrong_call, |call| {
            let at = usize::from(call.errand[0]) + 4;
            call.errand[at] ^= 1;
        }),
    script!("errand.known-257", "ERD-06",
        "257 known answers. INVALID_ARGUMENT; with 256, the errand is run.",
        wrong_call, |call| call.known.push(7)),
    script!("errand.operation-5", "ERD-07",
        "An unknown operation. INVALID_ARGUMENT.",
        wrong_request, |author, _| [&[5], &author.owner.mailbox()[..]].concat()),
    script!("errand.trailing-byte", "ERD-07",
        "A byte follows the signature of a fetch. INVALID_ARGUMENT, and nothing is deleted.",
        wrong_request, |author, envelope| [author.fetch(&[envelope]), vec![0]].concat()),
    script!("errand.stamp-15", "ERD-07",
        "A deposit with a stamp of 15 bytes. INVALID_ARGUMENT.",
        wrong_request, |_, envelope| errand::deposit(&[7; 15], &envelope.bytes())),
    script!("errand.put-signature", "ERD-08",
        "A drop whose signature is over another blob. INVALID_ARGUMENT, and the drop stays empty.",
        wrong_request, |author, _| flip_last(errand::put(&author.owner.seed, 5, BLOB))),
    script!("errand.fetch-signature", "ERD-08",
        "One bit of a fetch's signature is flipped. INVALID_ARGUMENT, and nothing is deleted.",
        wrong_request, |author, envelope| flip_last(author.fetch(&[envelope]))),
    script!("errand.fetch-reply-key", "ERD-08",
        "A fetch that is signed for another reply key. INVALID_ARGUMENT.",
        wrong_request, |author, envelope| signed_for(author, envelope, |it| it.reply_key[0] ^= 1)),
    script!("errand.fetch-expiry", "ERD-08",
        "A fetch that is signed for an earlier expiry. INVALID_ARGUMENT.",
        wrong_request, |author, envelope| signed_for(author, envelope, |it| it.expiry_hours -= 1)),
    script!("errand.fetch-relay", "ERD-08",
        "A fetch that is signed for another relay. INVALID_ARGUMENT.",
        wrong_request, |author, envelope| signed_for(author, envelope, |it| it.relay[0] ^= 1)),
    script!("errand.rate", "ERD-09",
        "A burst of 400 malformed errands. RESOURCE_EXHAUSTED.", rate).managed(),
    script!("errand.deposit", "ERD-10",
        "The same envelope in two errands. It is stored once, and both have the same signed \
         receipt.",
        deposited),
    script!("errand.deposit-unregistered", "ERD-10",
        "A deposit for an unknown mailbox. `again` without an answer, until a fetch registers it.",
        too_early, Author::deposit),
    script!("errand.put-unregistered", "ERD-30",
        "A drop of an unknown mailbox. `again`, until a fetch registers it.",
        too_early, |author, _| errand::put(&author.owner.seed, 5, BLOB)),
    script!("errand.put-and-get", "ERD-30",
        "A drop, and an older one. A get returns the first, and a fetch has its sequence.",
        put_and_get),
    script!("errand.registers", "ERD-11",
        "A fetch of a new mailbox. An envelope for it is then stored, and counts as stamped.",
        registers),
    script!("errand.open-stream", "ERD-11",
        "A fetch while the owner has a Pull open. The next envelope arrives on that stream.",
        open_stream),
    script!("errand.deletes-listed", "ERD-12",
        "A fetch lists the first and third of four envelopes, and an unknown one. The second and \
         fourth remain.",
        deletes_listed),
    script!("errand.other-mailbox", "ERD-12",
        "A fetch lists an envelope of another mailbox. It remains.", other_mailbox),
    script!("errand.only-stamped", "ERD-13",
        "An unstamped and a stamped envelope. A fetch copies the second, and a Pull gets both.",
        only_stamped),
    script!("errand.room", "ERD-14",
        "Four envelopes, the largest first, and five values of `room`. The smallest answers come, \
         within `room` and 131,072 bytes.",
        room),
    script!("errand.known", "ERD-14",
        "A fetch three times, with the answers so far as `known`. Each answer comes once.", known),
    script!("errand.slot", "ERD-14",
        "A fetch has the slot of its reply key, and a get has none.", slot),
    script!("errand.announced", "ERD-15",
        "A relay that runs an errand lists `errands` in `tortalk-features`, and no other does.",
        announced),
];
