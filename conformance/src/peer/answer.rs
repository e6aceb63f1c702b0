//! Answers the target's dial, and proceeds as far as the deviation allows.

use std::time::Duration;

use tokio::net::TcpStream;

use super::deviation::Deviation;
use super::dial::{LinkPlan, Lists, read_auth, send_auth, verify_auth};
use super::link::{Link, ReadError};
use super::transcript::Log;
use crate::stack::crypto::{Rng, x25519_public};
use crate::stack::link::with_length;
use crate::stack::noise::{Handshake, Role, common_version, version_list, versions_in};
use crate::stack::seal::Encapsulation;
use crate::stack::{rule, tags};

/// The progress of a link that the target dialled.
#[derive(Debug)]
pub enum ResponderProgress {
    /// The target considers it up, or sent something after our `Auth`.
    Up(Box<Link>),
    /// It ended before the target's message 1 was complete.
    First(ReadError),
    /// It ended between our message 2 and the target's `Auth`, with this many bytes received after
    /// message 2.
    Second(ReadError, usize),
    /// It ended after our first record, without another byte.
    Auth(ReadError),
}

/// Acts as the responder on a connection that the target opened.
pub async fn answer(
    stream: TcpStream,
    plan: &LinkPlan<'_>,
    rng: &mut Rng,
    deadline: Duration,
    log: &Log,
) -> ResponderProgress {
    // A failure here only makes the link slower.
    let _set = stream.set_nodelay(true);
    let mut link = Link::new(stream, Role::Responder, deadline, log.clone());
    let first = match link.read_message().await {
        Ok(first) => first,
        Err(ended) => return ResponderProgress::First(ended),
    };
    let secret = rng.array();
    let mut handshake = match plan.deviation {
        Some(Deviation::OtherPrologue) => Handshake::with_prologue(secret, b"tortalk/v2/link\0"),
        _ => Handshake::new(secret),
    };
    let read = handshake.read_first(&first).and_then(|list| {
        let versions = versions_in(&list)?;
        common_version(&[1], &versions).map(|_| list)
    });
    let theirs = match read {
        Ok(list) => list,
        Err(refused) => return ResponderProgress::First(ReadError::Violation(refused)),
    };
    let mut own = plan.deviation.map_or_else(|| version_list(&[1]), |d| d.payload(48));
    if let Some(target) = plan.tag_for {
        let pair = tags::pair(&plan.person.identity_seed, &target).expect("the target's identity");
        let theirs = first.first_chunk().expect("it was read");
        let tag = tags::tag(&pair, [theirs, &x25519_public(&secret)]);
        // Put the tag at a random position among random ones.
        let place = usize::from(rng.array::<1>()[0]) % tags::COUNT;
        for at in 0..tags::COUNT {
            own.extend(if at == place { tag } else { rng.array() });
        }
    }
    let (message, keys) = match plan.deviation.and_then(Deviation::share) {
        Some(share) => handshake.write_second_as(&share, &own),
        None => handshake.write_second(&own),
    };
    link.peer_list.clone_from(&theirs);
    if matches!(plan.deviation, Some(Deviation::Hybrid | Deviation::HybridShort))
        && versions_in(&theirs).is_ok_and(|versions| versions.contains(&2))
    {
        link.version = 2;
    }
    link.each_byte = plan.deviation == Some(Deviation::ByteByByte);
    if let Some(bytes) = second_bytes(plan.deviation, &message, &first) {
        link.write(&bytes, "message 2").await;
    }
    link.keys = Some(keys);

    let before = link.received;
    let plain = match link.read_record().await {
        Ok(plain) => plain,
        Err(ended) => return ResponderProgress::Second(ended, link.received - before),
    };
    let lists = Lists { own: &own, peer: &theirs };
    let auth = read_auth(&plain).and_then(|auth| {
        verify_auth(&link, &auth, lists)?;
        Ok(auth)
    });
    match auth {
        Ok(auth) => link.auth = Some(auth),
        Err(refused) => {
            let came = link.received - before;
            return ResponderProgress::Second(ReadError::Violation(refused), came);
        }
    }
    if link.version == 2
        && let Err(ended) = encapsulate(&mut link, plan.deviation, rng).await
    {
        return ResponderProgress::Second(ended, link.received - before);
    }
    if link.version == 1 && plan.deviation == Some(Deviation::HybridShort) {
        link.send_plain(&[0; 1119], "a ciphertext, on a link of version 1").await;
    }
    if plan.deviation == Some(Deviation::AuthLate) {
        let rule = rule("LNK-10: a byte before the responder's Auth");
        if let Err(ended) = link.stays_silent(rule).await {
            return ResponderProgress::Second(ended, link.received - before);
        }
    }
    if plan.deviation != Some(Deviation::AuthNever) {
        send_auth(&mut link, plan, lists).await;
    }
    if plan.deviation.is_none_or(Deviation::is_allowed) {
        link.each_byte = false;
        link.note("the link is up");
        return ResponderProgress::Up(Box::new(link));
    }
    match link.read_end().await {
        Ok(_) => ResponderProgress::Up(Box::new(link)),
        Err(ended) => ResponderProgress::Auth(ended),
    }
}

/// Answers the target's X-Wing key.
async fn encapsulate(
    link: &mut Link,
    deviation: Option<Deviation>,
    rng: &mut Rng,
) -> Result<(), ReadError> {
    let public = link.read_record().await?;
    let sent = Encapsulation::new(&public, &rng.array()).map_err(ReadError::Violation)?;
    let is_short = deviation == Some(Deviation::HybridShort);
    link.send_plain(&sent.enc[usize::from(is_short)..], "the X-Wing ciphertext").await;
    link.keys.iter_mut().filter(|_| !is_short).for_each(|keys| keys.mix(&sent.shared));
    Ok(())
}

/// Returns the bytes to send as message 2, or `None` to send nothing.
fn second_bytes(deviation: Option<Deviation>, message: &[u8], first: &[u8]) -> Option<Vec<u8>> {
    let flipped = |at: usize| {
        let mut message = message.to_vec();
        message[at] ^= 1;
        with_length(&message)
    };
    Some(match deviation {
        Some(Deviation::SecondMissing) => return None,
        Some(Deviation::LengthZero) => vec![0, 0],
        Some(Deviation::LengthTooLong) => 513_u16.to_be_bytes().to_vec(),
        Some(Deviation::Banner) => b"220 mail.example ESMTP\r\n".to_vec(),
        Some(Deviation::ShareShort) => with_length(&message[..31]),
        Some(Deviation::ShareHighBit) => {
            let mut message = message.to_vec();
            message[31] |= 0x80;
            with_length(&message)
        }
        Some(Deviation::ShareOther) => flipped(7),
        Some(Deviation::PayloadFlipped) => flipped(33),
        Some(Deviation::TagFlipped) => flipped(message.len() - 1),
        Some(Deviation::Reflected) => with_length(first),
        _ => with_length(message),
    })
}
