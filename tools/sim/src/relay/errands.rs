//! The errand call, in the order of the real service.

use tortalk_errands::{Answer, Errand, Fetch, Opened, Request, SignedDrop};
use tortalk_mesh::errand_io::ErrandReply;
use tortalk_mesh::relay_io::{CardDrop, CardPutResult};
use tortalk_model::limits::errands::{FETCHED_BYTES_MAX, FETCHED_MAX, KNOWN_ANSWERS_MAX};
use tortalk_model::{MailboxKey, UnixMillis};
use tortalk_relay::engine::Registered;
use tortalk_relay::rules::errand::{Fetched, current_drop, respond};
use tortalk_relay::rules::quota::{DepositKey, check_expiry};
use tortalk_relay::rules::sync::{Incoming, Outcome};
use tortalk_relay::store::Reader as _;

use super::{Answers, Relay, StoreOp, StoreOpResult};
use crate::device::internal_error;
use crate::violation::CheckFailure;

impl Relay {
    /// Runs an errand. What that causes on other connections is added to `pushes`.
    pub(crate) fn run_errand(
        &mut self,
        (errand, known): &(Vec<u8>, Vec<u64>),
        room: usize,
        now: UnixMillis,
        pushes: &mut Answers,
    ) -> Result<ErrandReply, CheckFailure> {
        let (clock, mut reply) = (self.clock(now), ErrandReply::default());
        let errand = Errand::parse(errand.clone()).filter(|_| known.len() <= KNOWN_ANSWERS_MAX);
        let Some(Opened { reply_key, request, .. }) =
            errand.and_then(|errand| errand.open(&self.secret, clock))
        else {
            reply.is_invalid = true;
            return Ok(reply);
        };
        let answers = match request {
            Request::Deposit(envelope, stamp) if check_expiry(&envelope, clock).is_ok() => {
                let (id, mailbox) = (envelope.id(), envelope.header().mailbox);
                let stamp = stamp.map_or_else(Vec::new, Vec::from);
                let deposit = StoreOp::Deposit(Box::new(Incoming { envelope: *envelope, stamp }));
                let is_stored = matches!(
                    self.apply(now, deposit)?,
                    StoreOpResult::Deposited(Outcome::Stored | Outcome::Duplicate)
                );
                self.committed.extend(is_stored.then_some(id));
                pushes.extend(self.push(mailbox)?);
                is_stored.then(|| vec![Answer::stored(&self.secret, &reply_key, id, clock)])
            }
            Request::Put(mailbox, SignedDrop { seq, signature, blob, .. }) => {
                let result = self.put_card(mailbox, CardDrop { seq, blob, signature }, now)?;
                (result != Some(CardPutResult::Unregistered)).then(Vec::new)
            }
            Request::Get(mailbox) => {
                Some(Vec::from_iter(self.read_drop(&mailbox, now)?.map(Answer::Drop)))
            }
            Request::Fetch(fetch) => self.fetch(&fetch, now)?,
            _ => {
                reply.is_invalid = true;
                return Ok(reply);
            }
        };
        reply.again = answers.is_none();
        let response = respond(&answers.unwrap_or_default(), (&reply_key, clock), (room, known));
        (reply.answers, reply.slot, reply.has_more) =
            (response.answers, response.slot, response.has_more);
        Ok(reply)
    }

    /// Returns the number of envelopes in a mailbox.
    pub(crate) fn count_queued(&self, mailbox: &MailboxKey) -> usize {
        self.backend.clone().queued(mailbox, 0, usize::MAX, usize::MAX).map_or(0, |all| all.len())
    }

    fn read_drop(
        &mut self,
        mailbox: &MailboxKey,
        now: UnixMillis,
    ) -> Result<Option<SignedDrop>, CheckFailure> {
        let stored = self.backend.card(mailbox).map_err(|e| internal_error(&e))?;
        Ok(current_drop(stored, self.clock(now)))
    }

    /// Returns `None` if there is no place for the mailbox.
    fn fetch(
        &mut self,
        fetch: &Fetch,
        now: UnixMillis,
    ) -> Result<Option<Vec<Answer>>, CheckFailure> {
        let mailbox = fetch.mailbox();
        let queued = self.backend.queued(&mailbox, 0, FETCHED_MAX, FETCHED_BYTES_MAX);
        let fetched = Fetched::new(fetch, queued.map_err(|e| internal_error(&e))?);
        let deposit_key = fetch.deposit_key().copied().map(DepositKey::from_bytes);
        let registered = self.apply(now, StoreOp::Register(mailbox, deposit_key))?;
        if matches!(registered, StoreOpResult::Registered(Registered::NoPlace)) {
            return Ok(None);
        }
        let copied = match self.apply(now, StoreOp::Fetch(mailbox, fetched.positions()))? {
            StoreOpResult::Copied(copied) => copied,
            _ => Vec::new(),
        };
        Ok(Some(fetched.into_answers(&copied, self.read_drop(&mailbox, now)?)))
    }
}
