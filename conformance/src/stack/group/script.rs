//! The scripts in which vectors describe the events of a group. Their files explain the format.

use super::formats::ADMIN_DELETION;
use super::membership::{ADMIT, HANDOVER};
use crate::stack::body::kind;
use crate::stack::bytes::{Reader, join};
use crate::stack::seal::{Signed, signed_hash};
use crate::stack::{StackResult, decode};

/// One event of a script.
pub(crate) struct Step {
    /// The author's number.
    pub(crate) author: u8,
    pub(crate) signed: Signed,
    pub(crate) hash: [u8; 32],
}

/// Builds the events of a script, for people with these identities.
pub(crate) fn expand(
    script: &[u8],
    identity: impl Fn(u8) -> [u8; 32],
    sent_at: u64,
) -> StackResult<Vec<Step>> {
    let (mut reader, mut steps) = (Reader::new(script), Vec::<Step>::new());
    while reader.end().is_err() {
        let earlier = |number: u8| steps.get(usize::from(number)).ok_or_else(|| decode("no event"));
        let (author, heads) = (reader.u8()?, counted(&mut reader)?);
        let (flags, chain, counter) = (reader.u8()?, reader.u8()?, counted(&mut reader)?);
        let (body_type, rest, fill) = (reader.u16()?, counted(&mut reader)?, reader.u16()?);
        let after = |number| match number {
            0 => Ok([0; 32]),
            _ => earlier(number).map(|step| step.signed.message_id()),
        };
        let rest = match (body_type, rest) {
            (kind::GROUP, &[op @ ADMIT..=HANDOVER, one]) => join(&[&[op], &identity(one)]),
            (kind::GROUP, _) | (_, []) => rest.to_vec(),
            (kind::REACTION, [number, rest @ ..]) => join(&[&after(*number)?.repeat(2), rest]),
            (ADMIN_DELETION, [number, one, rest @ ..]) => {
                join(&[&after(*number)?, &identity(*one), rest])
            }
            (_, [number, rest @ ..]) => join(&[&after(*number)?, rest]),
        };
        let mut body = vec![heads.len() as u8];
        for head in heads {
            body.extend_from_slice(&earlier(*head)?.hash);
        }
        let signed = Signed {
            layout: 1,
            audience_kind: 1,
            audience: steps.first().map_or([0; 32], |create| create.hash),
            sender: identity(author),
            device_id: [flags; 8],
            nonce: (steps.len() as u128).to_be_bytes(),
            sent_at,
            chain_id: [chain; 8],
            counter: counter.iter().fold(0, |sum, byte| sum << 8 | u64::from(*byte)),
            body_type,
            body: join(&[&body, &rest, &vec![b'a'; fill.into()]]),
        };
        steps.push(Step { author, hash: signed_hash(&signed.bytes()), signed });
    }
    Ok(steps)
}

fn counted<'a>(reader: &mut Reader<'a>) -> StackResult<&'a [u8]> {
    let length = reader.u8()?;
    reader.take(length.into())
}
