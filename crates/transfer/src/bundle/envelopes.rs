//! Wraps the envelopes that wait, in batches.
//!
//! The engine keeps running while a slow drive is written, and may replace a listed envelope, such
//! as a group's packet with a fuller one. The replacement then holds the messages of both.

use std::collections::BTreeSet;

use tortalk_api::protocol::RequestError;
use tortalk_engine::files::bundle::BundleQuery;
use tortalk_model::EnvelopeId;
use tortalk_model::wrapper::Wrapper;

use super::BATCH_WRAPPERS;
use crate::Transfers;

/// Bounds the exchange of a node that replaces its envelopes without pause.
const RELISTINGS_MAX: usize = 8;

pub(super) struct EnvelopeQueue<'a> {
    ids: &'a mut Vec<EnvelopeId>,
    next: usize,
    /// True if an envelope was not wrapped since the last listing.
    has_missed: bool,
    relistings: usize,
}

impl<'a> EnvelopeQueue<'a> {
    /// Replacements are appended to `ids`.
    pub(super) const fn new(ids: &'a mut Vec<EnvelopeId>) -> Self {
        Self { ids, next: 0, has_missed: false, relistings: 0 }
    }

    pub(super) async fn next_batch(
        &mut self,
        transfers: &Transfers,
    ) -> Result<Option<Vec<Wrapper>>, RequestError> {
        if self.next == self.ids.len() && self.has_missed && self.relistings < RELISTINGS_MAX {
            (self.has_missed, self.relistings) = (false, self.relistings + 1);
            let listed = BTreeSet::from_iter(self.ids.iter().copied());
            let current = transfers.ask(BundleQuery::Envelopes).await?;
            self.ids.extend(current.into_iter().filter(|id| !listed.contains(id)));
        }
        let Some(ids) = self.ids[self.next..].chunks(BATCH_WRAPPERS).next() else {
            return Ok(None);
        };
        let wrappers = transfers.ask(|reply| BundleQuery::Wrappers(ids.to_vec(), reply)).await?;
        self.has_missed |= wrappers.len() < ids.len();
        self.next += ids.len();
        Ok(Some(wrappers))
    }
}

#[cfg(test)]
mod tests {
    use tortalk_engine::files::FileInput;
    use tortalk_model::UnixMillis;
    use tortalk_model::wrapper::Head;
    use tortalk_net::clock::Clock;

    use super::*;

    fn id(number: u8) -> EnvelopeId {
        EnvelopeId::from_bytes([number; 32])
    }

    fn wrapper(id: &EnvelopeId) -> Wrapper {
        let head = Head::new(0, UnixMillis(0), [id.as_bytes()[0]; 16], [0; 16]).unwrap();
        let mut bytes = head.as_bytes().to_vec();
        bytes.resize(head.size(), 0);
        Wrapper::parse(bytes).unwrap()
    }

    /// Wraps the envelopes 0 and 1 with an engine that replaces the last one so many times, each
    /// just before it is wrapped. Returns the numbers of the wrapped envelopes.
    async fn wrap_all(replacements: u8) -> Vec<u8> {
        let profile = tempfile::tempdir().unwrap();
        let (transfers, mut inputs) = Transfers::new(profile.path().to_owned(), Clock::system());
        tokio::spawn(async move {
            let mut last = 1;
            while let Some(FileInput::Bundle(query)) = inputs.recv().await {
                match query {
                    BundleQuery::Envelopes(reply) => reply(Ok(vec![id(0), id(last)])),
                    BundleQuery::Wrappers(ids, reply) => {
                        last += u8::from(last <= replacements);
                        let waiting = ids.iter().filter(|one| [id(0), id(last)].contains(one));
                        reply(Ok(waiting.map(wrapper).collect()));
                    }
                    _ => unreachable!(),
                }
            }
        });
        let (mut ids, mut numbers) = (vec![id(0), id(1)], Vec::new());
        let mut queue = EnvelopeQueue::new(&mut ids);
        while let Some(batch) = queue.next_batch(&transfers).await.unwrap() {
            numbers.extend(batch.iter().map(|one| one.head().nonce()[0]));
        }
        numbers
    }

    #[tokio::test]
    async fn an_envelope_replaced_during_the_exchange_is_left_too() {
        assert_eq!(wrap_all(0).await, [0, 1]);
        assert_eq!(wrap_all(2).await, [0, 3]);
    }

    #[tokio::test]
    async fn endless_replacements_do_not_hold_the_drive() {
        assert_eq!(wrap_all(200).await, [0]);
    }
}
