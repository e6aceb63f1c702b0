//! Which envelopes a fetch deletes and copies, and which answers an uplink gets (spec/errands.md).

use std::collections::BTreeSet;

use tortalk_errands::{Answer, Fetch, ListedId, ReplyKey, SignedDrop};
use tortalk_model::limits::errands::ANSWERS_BYTES_MAX;
use tortalk_model::limits::relay::CARD_LIFE;
use tortalk_model::wrapper::Wrapper;
use tortalk_model::{Envelope, UnixMillis};
use tortalk_rpc::v1::RunErrandResponse;

use crate::store::{Queued, StoredCard};

/// The oldest envelopes of the mailbox of a fetch.
pub struct Fetched(Vec<(Position, Envelope)>);

/// An envelope's place in its mailbox, and whether a fetch lists it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Position {
    pub(crate) seq: u64,
    pub(crate) is_listed: bool,
}

impl Fetched {
    /// Compares the envelopes that were read with the list of the fetch.
    pub fn new(fetch: &Fetch, queued: Vec<Queued>) -> Self {
        let listed = BTreeSet::from_iter(fetch.listed().iter().copied());
        let place = |Queued { seq, envelope }| {
            let envelope = Envelope::parse(envelope.into_vec()).ok()?;
            let is_listed = listed.contains(&ListedId::from(envelope.id()));
            Some((Position { seq, is_listed }, envelope))
        };
        // Nothing after a damaged envelope counts, since the cursor must not pass that one.
        Self(queued.into_iter().map_while(place).collect())
    }

    /// Returns the positions, in ascending order.
    pub fn positions(&self) -> Vec<Position> {
        self.0.iter().map(|(position, _)| *position).collect()
    }

    /// Returns the registration, and the envelopes with these ascending sequence numbers.
    // req: ERD-13
    pub fn into_answers(self, copied: &[u64], drop: Option<SignedDrop>) -> Vec<Answer> {
        let envelopes = self.0.into_iter().filter(|(at, _)| copied.binary_search(&at.seq).is_ok());
        let envelopes = envelopes.map(|(_, envelope)| Answer::Envelope(Box::new(envelope)));
        let registered = Answer::Registered { drop_seq: drop.map_or(0, |drop| drop.seq) };
        [registered].into_iter().chain(envelopes).collect()
    }
}

/// Returns the contents of a drop, unless they have expired.
pub fn current_drop(stored: Option<StoredCard>, now: UnixMillis) -> Option<SignedDrop> {
    let card = stored.filter(|stored| stored.put_at.saturating_add(CARD_LIFE) > now)?.card;
    Some(SignedDrop::new(card.seq, card.signature, card.blob.into_vec()))
}

/// Wraps the answers, and returns the smallest that the caller lacks and has room for.
// req: ERD-14
pub fn respond(
    answers: &[Answer],
    (key, now): (&ReplyKey, UnixMillis),
    (room, known): (usize, &[u64]),
) -> RunErrandResponse {
    let mut wrappers = Vec::from_iter(answers.iter().map(|answer| answer.wrap(key, now)));
    wrappers.retain(|wrapper| !known.contains(&wrapper.fingerprint()));
    wrappers.sort_by_key(|wrapper| wrapper.head().size());
    let (mut response, mut room) = (RunErrandResponse::default(), room.min(ANSWERS_BYTES_MAX));
    for bytes in wrappers.iter().map(Wrapper::as_bytes) {
        let Some(left) = room.checked_sub(bytes.len()) else { break };
        response.answers.push(bytes.to_vec());
        room = left;
    }
    response.has_more = response.answers.len() < wrappers.len();
    if matches!(answers.first(), Some(Answer::Registered { .. })) {
        response.slot = key.slot();
    }
    response
}
