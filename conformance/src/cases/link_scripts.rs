//! Cases for the frames that the target sends, link shutdown and link limits (`spec/link.md`
//! sections 3 and 4.4 to 4.5, `spec/limits.md` sections 1 and 2).

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpSocket, TcpStream};
use tokio::time::{Instant, sleep, timeout};

use super::{Script, script};
use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::{Deviation, InitiatorProgress, Link, ReadError, dial_over};
use crate::people::Person;
use crate::session::{Session, hello, introduce};
use crate::stack::envelope::envelope_id;
use crate::stack::frame::{Frame, raw};
use crate::stack::link::with_length;
use crate::stack::noise::{Handshake, version_list, versions_in};
use crate::stack::v1::{self, AckResult, ByeReason};
use crate::verdict::{CaseResult, Verdict, check};

fn on_link_end(what: &str) -> impl Fn(ReadError) -> Verdict {
    move |ended| unserved_verdict(&format!("{what}: {ended}"), &ended)
}

async fn stranger(ctx: &mut Ctx) -> Result<Box<Link>, Verdict> {
    let person = Person::stranger(&mut ctx.fresh);
    ctx.link(&person).await
}

async fn own_versions(ctx: &mut Ctx) -> CaseResult {
    let link = stranger(ctx).await?;
    let mut versions = versions_in(&link.peer_list).map_err(|r| Verdict::Fail(r.to_string()))?;
    let count = versions.len();
    versions.sort_unstable();
    versions.dedup();
    check(versions.contains(&1) && versions.len() == count, || {
        format!("the target's version list is {versions:?}, {count} entries")
    })?;
    if !versions.contains(&0xff02) {
        return Ok(());
    }
    // With only that experimental version in common, a target that speaks it waits for our Auth.
    let person = Person::stranger(&mut ctx.fresh);
    let mut plan = ctx.plan(&person);
    plan.deviation = Some(Deviation::VersionsNotCommon);
    let reached = ctx.dial(&plan).await?;
    check(
        !matches!(
            reached,
            InitiatorProgress::First(ReadError::Closed, _)
                | InitiatorProgress::Second(ReadError::Closed, _)
        ),
        || "the target offers version 0xff02 but does not speak it".to_owned(),
    )
}

async fn highest_version(ctx: &mut Ctx) -> CaseResult {
    let person = Person::stranger(&mut ctx.fresh);
    let mut plan = ctx.plan(&person);
    plan.deviation = Some(Deviation::VersionsLater);
    match ctx.dial(&plan).await? {
        // The signature check has already confirmed version 1.
        InitiatorProgress::Up(mut link) => link.ping().await.map_err(on_link_end("no pong")),
        InitiatorProgress::First(ended, _) | InitiatorProgress::Second(ended, _) => {
            Err(on_link_end("no link")(ended))
        }
    }
}

async fn first_record(ctx: &mut Ctx) -> CaseResult {
    // Any other first record would have failed the suite's handshake.
    let mut link = stranger(ctx).await?;
    check(link.auth.is_some(), || "no Auth".to_owned())?;
    link.ping().await.map_err(on_link_end("no pong"))
}

async fn first_record_dialled(ctx: &mut Ctx) -> CaseResult {
    let host = super::dialled::host(ctx).await?;
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = super::dialled::dialled_link(ctx, &host, &person).await?;
    link.ping().await.map_err(on_link_end("no pong"))
}

/// Opens a contact's link and waits for all of the target's initial frames.
async fn introduced(ctx: &mut Ctx) -> Result<Session, Verdict> {
    let mut session = Session::open(ctx, Person::contact(0)).await?;
    session.link.ping().await.map_err(on_link_end("no pong"))?;
    Ok(session)
}

async fn records(ctx: &mut Ctx) -> CaseResult {
    // The suite's reader fails on empty records and on frames with a wrong length.
    let session = introduced(ctx).await?;
    let frames = session.link.skipped_frames.len();
    check(frames > 0, || "the target sends nothing on a contact's link".to_owned())
}

async fn short_records(ctx: &mut Ctx) -> CaseResult {
    let session = introduced(ctx).await?;
    let longest = session.link.longest;
    check(longest <= 16_384, || format!("{longest} bytes of plaintext in one record"))
}

/// Sends a frame that ends the link, and returns the link with its final frames.
async fn ended_by(ctx: &mut Ctx, plain: &[u8]) -> Result<Box<Link>, Verdict> {
    let mut link = stranger(ctx).await?;
    link.ping().await.map_err(on_link_end("no pong"))?;
    link.skipped_frames.clear();
    link.send_plain(plain, "input that ends a link").await;
    match link.to_end().await {
        ReadError::Closed => Ok(link),
        ended => Err(on_link_end("the link does not end")(ended)),
    }
}

fn is_bye(frame: &Frame) -> bool {
    matches!(frame, Frame::Bye(_))
}

async fn nothing_after_bye(ctx: &mut Ctx) -> CaseResult {
    // Ping before and after the violation; replies to the later pings would be frames after Bye.
    let ping = Frame::Ping(v1::Ping { nonce: 7 }).bytes();
    let plain = [ping.clone(), raw(0x8fff, b"later"), ping.repeat(20)].concat();
    let link = ended_by(ctx, &plain).await?;
    let bye = link.skipped_frames.iter().position(is_bye);
    let Some(at) = bye else {
        return Err(Verdict::Inconclusive("the target sends no Bye (LNK-43)".to_owned()));
    };
    check(at + 1 == link.skipped_frames.len(), || "a frame arrives after its Bye".to_owned())
}

async fn bye_has_reason(ctx: &mut Ctx) -> CaseResult {
    let link = ended_by(ctx, &raw(0x8fff, b"later")).await?;
    let last = link.skipped_frames.last();
    let said = matches!(last, Some(Frame::Bye(b)) if b.reason == ByeReason::Protocol as i32);
    check(said, || format!("the target's last frame is {}", last.map_or("none", Frame::name)))
}

async fn bye_unknown(ctx: &mut Ctx) -> CaseResult {
    for reason in [0, 77] {
        let link = ended_by(ctx, &Frame::Bye(v1::Bye { reason }).bytes()).await?;
        let blamed = link
            .skipped_frames
            .iter()
            .any(|frame| matches!(frame, Frame::Bye(b) if b.reason == ByeReason::Protocol as i32));
        check(!blamed, || format!("Bye with the reason {reason} is treated as a violation"))?;
    }
    ctx.still_serves().await
}

async fn refusal_unknown(ctx: &mut Ctx) -> CaseResult {
    let mut link = stranger(ctx).await?;
    let result = AckResult::Refused as i32;
    let ack = v1::Ack { id: vec![7; 32], result, reason: 77, ..v1::Ack::default() };
    link.send(&Frame::Ack(ack)).await;
    link.ping().await.map_err(on_link_end("after a refusal with an unknown reason"))?;
    link.ping().await.map_err(on_link_end("after a refusal with an unknown reason"))
}

async fn after_bye(ctx: &mut Ctx) -> CaseResult {
    let mut session = introduced(ctx).await?;
    let letter = session.draft(ctx.now(), &mut ctx.fresh)?;
    let envelope = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    let bye = Frame::Bye(v1::Bye { reason: 0 }).bytes();
    let msg = v1::Msg { ttl: 0, stamp: Vec::new(), envelope: envelope.clone() };
    let both = [bye, Frame::Msg(msg).bytes()].concat();
    session.link.send_plain(&both, "Bye, followed by an envelope").await;
    let ended = session.link.to_end().await;
    check(ended == ReadError::Closed, || format!("after our Bye: {ended}"))?;
    let id = envelope_id(&envelope);
    let acked =
        session.link.skipped_frames.iter().any(|f| matches!(f, Frame::Ack(ack) if ack.id == id));
    check(!acked, || "data after our Bye was acknowledged".to_owned())?;
    let mut again = introduced(ctx).await?;
    let ack = again.hand_over(&envelope).await.map_err(on_link_end("no Ack"))?;
    check(ack.result == AckResult::Stored as i32, || "data after our Bye was processed".to_owned())
}

async fn nonces(ctx: &mut Ctx) -> CaseResult {
    let mut link = stranger(ctx).await?;
    for nonce in [0, 1, 127, 128, u64::from(u32::MAX) + 1, u64::MAX] {
        link.send(&Frame::Ping(v1::Ping { nonce })).await;
        let pong = |f: &Frame| if let Frame::Pong(p) = f { Some(p.nonce) } else { None };
        let said =
            link.expect(pong).await.map_err(on_link_end(&format!("no Pong of {nonce:#x}")))?;
        check(said == nonce, || format!("a Pong of {said:#x} for a Ping of {nonce:#x}"))?;
    }
    Ok(())
}

/// Splits frames of each class into two records, at each of their first 24 and last 8 bytes.
async fn cut_frames(ctx: &mut Ctx) -> CaseResult {
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&person).await?;
    let frames = [
        Frame::Ping(v1::Ping { nonce: u64::MAX }).bytes(),
        Frame::Hello(hello(&person, ctx.now())).bytes(),
        Frame::Pull(v1::Pull {}).bytes(),
        Frame::Have(v1::Have { ids: vec![vec![7; 32]; 3] }).bytes(),
        Frame::Msg(v1::Msg { ttl: 1, stamp: vec![1; 16], envelope: vec![9; 300] }).bytes(),
        raw(0x0fff, b"not known"),
    ];
    for frame in frames {
        let length = frame.len();
        // Malformed envelopes count towards a limit, so send only a few.
        let few = if length > 300 { 3 } else { 24 };
        for at in (1..length).filter(|at| *at <= few || (few > 3 && *at + 8 >= length)) {
            link.send_plain(&frame[..at], "the first part of a frame").await;
            link.send_plain(&frame[at..], "the second part").await;
        }
        link.ping().await.map_err(on_link_end("after split frames"))?;
    }
    Ok(())
}

/// Sends each byte of a record in its own packet, then many frames in one record.
async fn cut_stream(ctx: &mut Ctx) -> CaseResult {
    let mut link = stranger(ctx).await?;
    link.each_byte = true;
    link.ping().await.map_err(on_link_end("bytes that come one by one"))?;
    link.each_byte = false;
    let many = Frame::Ping(v1::Ping { nonce: 5 }).bytes().repeat(500);
    link.send_plain(&many, "500 pings in one record").await;
    link.ping().await.map_err(on_link_end("500 frames in one record"))
}

/// Proxies a dial of the target to `other` until one side closes or the deadline passes. Returns
/// the bytes sent by the initiator, and by the responder after its message 2.
///
/// # Errors
///
/// If the target does not dial, or `other` cannot be reached.
pub(super) async fn proxy_dial(
    ctx: &mut Ctx,
    other: SocketAddr,
) -> Result<(usize, usize), Verdict> {
    let host = super::dialled::host(ctx).await?;
    let Some(mut dialled) = host.solicit_dial(ctx.deadline).await else {
        return Err(Verdict::Inconclusive("the target dialled no beacon".to_owned()));
    };
    let mut back = TcpStream::connect(other)
        .await
        .map_err(|error| Verdict::Fail(format!("cannot connect: {error}")))?;
    let (mut one, mut two) = ([0; 4096], [0; 4096]);
    let (mut forth, mut answer) = (0, Vec::new());
    let until = Instant::now() + ctx.deadline;
    loop {
        let (read, from_initiator) = tokio::select! {
            read = dialled.read(&mut one) => (read.unwrap_or(0), true),
            read = back.read(&mut two) => (read.unwrap_or(0), false),
            () = tokio::time::sleep_until(until) => (0, false),
        };
        if read == 0 {
            let second =
                answer.first_chunk().map_or(0, |len| 2 + usize::from(u16::from_be_bytes(*len)));
            return Ok((forth, answer.len().saturating_sub(second)));
        }
        // A failed write shows up as a closed connection.
        if from_initiator {
            forth += read;
            let _gone = back.write_all(&one[..read]).await;
        } else {
            answer.extend_from_slice(&two[..read]);
            let _gone = dialled.write_all(&two[..read]).await;
        }
    }
}

/// Makes the target dial itself through the suite.
async fn dials_itself(ctx: &mut Ctx) -> CaseResult {
    let (forth, auth) = proxy_dial(ctx, ctx.target).await?;
    check(forth > 37, || "the handshake did not reach Auth".to_owned())?;
    check(auth == 0, || format!("the target answers itself with an Auth of {auth} bytes"))?;
    ctx.still_serves().await
}

/// Returns how long a connection stays open while one byte of `say` is sent per second.
async fn lifetime(ctx: &mut Ctx, say: &[u8]) -> Result<Duration, Verdict> {
    let refused = |error: std::io::Error| Verdict::Fail(format!("cannot connect: {error}"));
    let mut stream = TcpStream::connect(ctx.target).await.map_err(refused)?;
    let began = Instant::now();
    let mut buffer = [0; 512];
    for at in 0..9 {
        if let Some(byte) = say.get(at) {
            // A closed connection is detected by the read.
            let _gone = stream.write_all(&[*byte]).await;
        }
        let until = Duration::from_secs(1);
        match timeout(until, stream.read(&mut buffer)).await {
            Ok(Ok(0) | Err(_)) => return Ok(began.elapsed()),
            Ok(Ok(_)) => return Err(Verdict::Fail("the target sends data".to_owned())),
            Err(_) => {}
        }
    }
    Err(Verdict::Fail("the connection is still open after 9 s".to_owned()))
}

/// Completes the handshake but sends no `Auth`.
async fn five_seconds_halfway(ctx: &mut Ctx) -> CaseResult {
    let began = Instant::now();
    let stream = half_open_connection(ctx, Ipv4Addr::UNSPECIFIED).await?;
    let mut stream = stream.ok_or_else(|| Verdict::Fail("no message 2".to_owned()))?;
    match timeout(Duration::from_secs(9), stream.read(&mut [0; 64])).await {
        Ok(Ok(0) | Err(_)) => after_five_seconds(ctx, began.elapsed()).await,
        Ok(Ok(_)) => Err(Verdict::Fail("the target sends data".to_owned())),
        Err(_) => Err(Verdict::Fail("the connection is still open after 9 s".to_owned())),
    }
}

async fn five_seconds(ctx: &mut Ctx, say: &[u8]) -> CaseResult {
    let lived = lifetime(ctx, say).await?;
    after_five_seconds(ctx, lived).await
}

async fn after_five_seconds(ctx: &mut Ctx, lived: Duration) -> CaseResult {
    let fine = (Duration::from_millis(4_000)..Duration::from_millis(6_500)).contains(&lived);
    check(fine, || format!("the connection is closed after {lived:?}"))?;
    ctx.still_serves().await
}

async fn pinged(ctx: &mut Ctx) -> CaseResult {
    let mut link = stranger(ctx).await?;
    link.ping().await.map_err(on_link_end("no pong"))?;
    let silent = Instant::now();
    link.deadline = Duration::from_secs(18);
    let end = Instant::now() + link.deadline;
    while link.pings_answered() == 0 && Instant::now() < end {
        // Its pings are answered while waiting for another frame.
        link.deadline = Duration::from_millis(500);
        match link.expect(|_| None::<()>).await {
            Ok(()) | Err(ReadError::TimedOut) => {}
            Err(ended) => return Err(on_link_end("the link ends")(ended)),
        }
    }
    let after = silent.elapsed();
    let fine = (Duration::from_secs(14)..Duration::from_secs(17)).contains(&after);
    check(link.pings_answered() > 0 && fine, || {
        format!("the target's Ping arrives after {after:?}")
    })
}

/// Occasional bytes of an incomplete record do not count as liveness.
async fn dead(ctx: &mut Ctx) -> CaseResult {
    let mut link = stranger(ctx).await?;
    link.ping().await.map_err(on_link_end("no pong"))?;
    let silent = Instant::now();
    let record = link.record(&[0; 100]);
    for byte in record.iter().take(10) {
        link.write(&[*byte], "a byte of a record").await;
        sleep(Duration::from_secs(4)).await;
    }
    link.deadline = Duration::from_secs(10);
    let ended = link.to_end_unanswered().await;
    let after = silent.elapsed();
    check(ended == ReadError::Closed, || format!("after {after:?}: {ended}"))?;
    let fine = (Duration::from_secs(43)..Duration::from_secs(48)).contains(&after);
    check(fine, || format!("the link ends after {after:?}"))
}

/// Opens a connection from `from` that receives message 2 and then stays silent.
async fn half_open_connection(ctx: &mut Ctx, from: Ipv4Addr) -> Result<Option<TcpStream>, Verdict> {
    let lacking =
        |e: std::io::Error| Verdict::NotTested(format!("no such address on this host: {e}"));
    let socket = TcpSocket::new_v4().map_err(lacking)?;
    socket.bind((from, 0).into()).map_err(lacking)?;
    let Ok(mut stream) = socket.connect(ctx.target).await else { return Ok(None) };
    let first = Handshake::new(ctx.fresh.array()).write_first(&version_list(&[1]));
    if stream.write_all(&with_length(&first)).await.is_err() {
        return Ok(None);
    }
    let second = async {
        let length = stream.read_u16().await?;
        stream.read_exact(&mut vec![0; length.into()]).await
    };
    let is_answered = matches!(timeout(ctx.deadline, second).await, Ok(Ok(_)));
    Ok(is_answered.then_some(stream))
}

/// Returns how many connections remain open once they have settled.
async fn count_open(streams: &mut Vec<TcpStream>, most: usize) -> usize {
    let until = Instant::now() + Duration::from_secs(2);
    loop {
        streams.retain(|stream| {
            stream.try_read(&mut [0; 64]).is_err_and(|e| e.kind() == std::io::ErrorKind::WouldBlock)
        });
        if streams.len() <= most || Instant::now() > until {
            return streams.len();
        }
        sleep(Duration::from_millis(20)).await;
    }
}

async fn half_open(ctx: &mut Ctx, addresses: u8, each: usize, most: usize) -> CaseResult {
    if !ctx.target.ip().is_loopback() {
        return Err(Verdict::NotTested("the target is not on loopback".to_owned()));
    }
    let mut streams = Vec::new();
    for last in 0..addresses {
        for _ in 0..each {
            streams.extend(half_open_connection(ctx, Ipv4Addr::new(127, 0, 9, last + 1)).await?);
        }
    }
    check(!streams.is_empty(), || "no connection gets a message 2".to_owned())?;
    let open = count_open(&mut streams, most).await;
    check(open <= most, || format!("{open} connections are open, unauthenticated"))?;
    drop(streams);
    ctx.still_serves().await
}

/// Opens a link as the given device of `person`.
async fn linked_from(ctx: &mut Ctx, person: &Person, device: u8) -> Option<Box<Link>> {
    let mut plan = ctx.plan(person);
    plan.device_id[0] ^= device;
    let stream = TcpStream::connect(ctx.target).await.ok()?;
    match dial_over(stream, &plan, &mut ctx.fresh, ctx.deadline, &ctx.log).await {
        InitiatorProgress::Up(link) => Some(link),
        InitiatorProgress::First(..) | InitiatorProgress::Second(..) => None,
    }
}

/// Counts the links that answer a ping, until at most `most` do or the target has had time to close
/// the others. It may first let them wait for 5 s (LIM-12).
async fn count_kept(links: &mut Vec<Link>, most: usize, deadline: Duration) -> usize {
    let until = Instant::now() + Duration::from_secs(5) + deadline;
    loop {
        let is_last = Instant::now() > until;
        for mut link in std::mem::take(links) {
            if link.ping().await.is_ok() {
                links.push(link);
            }
        }
        if links.len() <= most || is_last {
            return links.len();
        }
        sleep(Duration::from_millis(500)).await;
    }
}

/// Opens `tried` concurrent links, of which `most` may stay up. They come from strangers or from
/// one person's devices.
async fn concurrent_links(ctx: &mut Ctx, one: Option<&str>, tried: u8, most: usize) -> CaseResult {
    let mut links = Vec::new();
    for number in 0..tried {
        let person = one.map_or_else(|| Person::stranger(&mut ctx.fresh), Person::published);
        links.extend(linked_from(ctx, &person, number).await.map(|link| *link));
    }
    let alive = count_kept(&mut links, most, ctx.deadline).await;
    check((1..=most).contains(&alive), || format!("{alive} of {tried} links are up"))?;
    // A contact is still served.
    let other = Person::published(if one == Some("ada") { "ben" } else { "ada" });
    let mut link = ctx.link(&other).await?;
    introduce(&mut link, &other, 1, ctx.now()).await;
    link.ping().await.map_err(on_link_end("a contact meanwhile"))?;
    drop(links);
    // So is a stranger, as soon as a slot is free.
    for _ in 0..50 {
        if ctx.still_serves().await.is_ok() {
            return Ok(());
        }
        sleep(Duration::from_millis(50)).await;
    }
    ctx.still_serves().await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("link.versions-own", "LNK-06",
        "The target's version list contains 1, no duplicates, and 2 only if it speaks it.",
        own_versions),
    script!("link.version-highest", "LNK-04",
        "Versions 9, 1 and 7. The target's Auth names 1, the only one in common.",
        highest_version),
    script!("link.first-record", "LNK-08",
        "The target's first record is its Auth and nothing else.", first_record),
    script!("dialled.first-record", "LNK-08",
        "The target dials. Its first record is its Auth and nothing else.", first_record_dialled),
    script!("link.itself", "LNK-31",
        "The suite connects the target's dial back to the target. It does not answer itself.",
        dials_itself).exclusive_target().needs(&["discovery"]),
    script!("record.sent", "LNK-11",
        "On a contact's link, the target sends no record without plaintext.", records),
    script!("record.sent-short", "LNK-12",
        "On a contact's link, the target's records have at most 16,384 bytes.", short_records),
    script!("frame.sent", "LNK-13",
        "On a contact's link, the target's frame lengths count exactly the type and body.",
        records),
    script!("frame.last-word", "LNK-14",
        "A ping, a violation and more pings. Nothing follows the target's Bye.", nothing_after_bye),
    script!("frame.bye-said", "LNK-43",
        "An unknown critical type. Bye{PROTOCOL} is the last frame.", bye_has_reason),
    script!("frame.bye-unknown", "LNK-41",
        "Bye with an unknown reason. The link ends as with one without a reason.",
        bye_unknown),
    script!("frame.refusal-unknown", "LNK-41",
        "A refusal for an unknown reason. The link continues.", refusal_unknown),
    script!("frame.after-bye", "LNK-44",
        "A message directly after our Bye. The link ends, and the message is not stored.",
        after_bye),
    script!("frame.nonces", "LNK-47",
        "Pings with the smallest and largest nonces. Each Pong echoes its nonce.", nonces),
    script!("frame.cut", "LNK-34",
        "Frames of each class, split over two records at every offset. They are reassembled.",
        cut_frames),
    script!("record.cut", "LNK-26",
        "A record that arrives byte by byte, and one with 500 frames. Both are read.", cut_stream),
    script!("link.five-seconds", "LNK-45",
        "An idle connection. It is closed after 5 s.", five_seconds, &[]).slow(),
    script!("link.five-seconds-halfway", "LNK-45",
        "A handshake followed by silence. The connection is closed after 5 s.",
        five_seconds_halfway).slow(),
    script!("link.five-seconds-drip", "LIM-01",
        "A connection that sends one byte per second. It is closed after 5 s.",
        five_seconds, &[0, 35, 1, 2, 3, 4, 5, 6, 7]).slow(),
    script!("link.silent", "LIM-03",
        "A connection with an incomplete first message. The target closes without sending \
         anything.",
        five_seconds, &[2, 0]).slow(),
    script!("link.pinged", "LNK-46",
        "An idle link. The target sends a Ping after 15 s.", pinged).slow(),
    script!("link.dead", "LNK-49",
        "A link on which half a record arrives, byte by byte. It ends after 45 s.", dead).slow(),
    script!("link.half-open-8", "LIM-02",
        "20 handshakes from one address that stop halfway. At most 8 stay open.",
        half_open, 1, 20, 8).exclusive_target(),
    script!("link.half-open-64", "LIM-02",
        "80 handshakes from ten addresses that stop halfway. At most 64 stay open.",
        half_open, 10, 8, 64).exclusive_target(),
    script!("link.strangers-64", "LIM-05",
        "70 strangers at once. At most 64 get a link; a contact still gets one.",
        concurrent_links, None, 70, 64).exclusive_target(),
    script!("link.devices-8", "LIM-10",
        "11 devices of one contact at once. At most 8 have a link.",
        concurrent_links, Some("ada"), 11, 8).exclusive_target(),
];
