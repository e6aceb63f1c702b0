//! Our own errands: what is asked of the relays that we cannot reach (spec/errands.md, section 3).

mod inbox;

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_errands::{Errand, Fetch, ReplyKey, Request, SignedDrop};
use tortalk_keys::relay::RelayAddress;
use tortalk_model::hash::{self, label};
use tortalk_model::limits::pool::WRAPPER_LIFE;
use tortalk_model::wrapper::{Head, Wrapper};
use tortalk_model::{EnvelopeId, IdentityKey, MailboxKey, MonoMillis, Now, RelayKey, UnixMillis};
use tortalk_seal::wrapping::ReadKey;

use super::Pool;
use super::wrapping::{HOUR, JITTER_HOURS};
use crate::errand_io::ErrandStatus;
use crate::step::Step;
use crate::{HeldEnvelope, Mesh, Read};
pub(crate) use inbox::Inbox;

/// Each has a reply key, with which every new wrapper is tried.
const DEPOSITS_MAX: usize = 256;
const GETS_MAX: usize = 16;
/// The age at which an envelope also goes to its recipient's other relays.
const OTHER_RELAYS_AFTER: Duration = Duration::from_secs(24 * 3600);
/// The head start of the pool for a recipient who has written through it, and so is probably near.
const NEAR_FIRST: Duration = Duration::from_secs(6 * 3600);
/// The wait for the other answers of a meeting, one of which may admit a packet's sender.
const EARLY_WAIT: Duration = Duration::from_secs(5);
/// Maximum packets that wait in this way.
const EARLY_MAX: usize = 256;
/// The bits of a mark that tell the relays of one topic apart.
const RELAY_BITS: u64 = 0xffff;

/// The object of an errand.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Topic {
    Fetch(MailboxKey),
    Deposit(EnvelopeId),
    Get(MailboxKey),
    Put(MailboxKey),
}

/// Errands for the same task replace each other, and share a reply key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Task {
    pub(crate) topic: Topic,
    pub(crate) relay: RelayKey,
}

#[derive(Default)]
pub(super) struct OwnErrands {
    wanted: BTreeMap<Task, Wanted>,
    /// The keys with which the wrappers that we already hold have yet to be tried.
    unsearched: Vec<ReadKey>,
    /// The end of each early packet's wait, and the key that finds it again until then.
    early: BTreeMap<EnvelopeId, (MonoMillis, Option<ReadKey>)>,
    answered_at: Option<MonoMillis>,
}

struct Wanted {
    address: RelayAddress,
    key: ReadKey,
    /// False for a mailbox whose relay works. Answers to earlier fetches are still read.
    is_active: bool,
    /// The owner of a drop, if that is a contact.
    contact: Option<IdentityKey>,
    inbox: Inbox,
}

/// A task as a review finds it.
struct Found {
    task: Task,
    address: RelayAddress,
    is_active: bool,
    contact: Option<IdentityKey>,
}

impl Topic {
    fn to_bytes(self) -> Vec<u8> {
        let (operation, subject) = match &self {
            Self::Deposit(id) => (1, id.as_bytes()),
            Self::Put(mailbox) => (2, mailbox.as_bytes()),
            Self::Get(mailbox) => (3, mailbox.as_bytes()),
            Self::Fetch(mailbox) => (4, mailbox.as_bytes()),
        };
        [&[operation][..], subject].concat()
    }
}

impl OwnErrands {
    pub(super) fn keys(&self) -> impl Iterator<Item = &ReadKey> {
        self.wanted.values().map(|wanted| &wanted.key)
    }

    pub(super) const fn is_searching(&self) -> bool {
        !self.unsearched.is_empty()
    }

    pub(super) fn next_search(&mut self) -> Option<ReadKey> {
        self.unsearched.pop()
    }

    pub(super) fn deadline(&self) -> Option<MonoMillis> {
        self.early.values().filter(|(_, key)| key.is_some()).map(|(until, _)| *until).min()
    }

    /// Looks for the early packets whose wait has ended.
    pub(super) fn resume_early(&mut self, now: MonoMillis) {
        let ended = self.early.values_mut().filter(|(until, _)| *until <= now);
        for key in ended.filter_map(|(_, key)| key.take()) {
            if !self.unsearched.contains(&key) {
                self.unsearched.push(key);
            }
        }
        self.early.retain(|_, (until, _)| now < *until + HOUR);
    }

    /// Notes a wrapper that this node has mined as an uplink, which may answer its own errand.
    pub(super) fn on_mined(&mut self, head: &Head) {
        let key = self.keys().find(|key| key.recognises(head)).cloned();
        self.unsearched.extend(key);
    }
}

impl Mesh {
    /// Returns the state of sending through neighbours, if that is switched on.
    pub fn errand_status(&self, now: Now) -> Option<ErrandStatus> {
        let errands = &self.pool.pool.as_ref().filter(|_| self.relays.uses_neighbours)?.errands;
        let mut deposits =
            Vec::from_iter(errands.wanted.keys().filter_map(|task| match task.topic {
                Topic::Deposit(id) => Some(id),
                _ => None,
            }));
        deposits.dedup();
        let mut status = ErrandStatus::default();
        status.is_in_use = errands.wanted.values().any(|wanted| wanted.is_active);
        status.waiting = deposits.len();
        status.has_answer = errands.answered_at.is_some_and(|at| now.mono.since(at) < WRAPPER_LIFE);
        Some(status)
    }

    /// Returns true if all relays of this person, or else our own, have failed, and an uplink would
    /// dial one of them.
    pub fn is_beyond_reach(&self, person: Option<&IdentityKey>) -> bool {
        let relays = person
            .map_or_else(|| self.relays.hosts().into_iter().collect(), |it| self.relay_keys_of(it));
        relays.iter().all(|relay| self.relays.has_failed(relay))
            && relays.iter().any(|relay| self.relays.public_address(relay).is_some())
    }

    /// Returns the task that this reply key belongs to, and the contact whose drop it reads.
    pub(crate) fn on_answer(
        &mut self,
        key: &ReadKey,
        now: MonoMillis,
    ) -> Option<(Task, Option<IdentityKey>)> {
        let errands = &mut self.pool.pool.as_mut()?.errands;
        let (task, wanted) = errands.wanted.iter().find(|(_, wanted)| wanted.key == *key)?;
        errands.answered_at = Some(now);
        let found = (*task, wanted.contact);
        self.pool.review_soon(now);
        Some(found)
    }

    /// Returns true if an answer with a packet is left in the pool, to be read again shortly.
    pub(crate) fn postpone_answer(
        &mut self,
        id: EnvelopeId,
        key: &ReadKey,
        now: MonoMillis,
    ) -> bool {
        let Some(pool) = &mut self.pool.pool else { return false };
        let early = &mut pool.errands.early;
        early.len() < EARLY_MAX
            && now < early.entry(id).or_insert_with(|| (now + EARLY_WAIT, Some(key.clone()))).0
    }

    pub(crate) fn inbox_of(&mut self, task: &Task) -> Option<&mut Inbox> {
        Some(&mut self.pool.pool.as_mut()?.errands.wanted.get_mut(task)?.inbox)
    }

    /// Brings the tasks up to date. It follows the review of the own envelopes.
    pub(super) fn review_errands<R: Read>(&mut self, step: &mut Step<'_, R>) {
        // req: ERD-16
        let found =
            if self.relays.uses_neighbours { self.find_tasks(step.now) } else { Vec::new() };
        let Some(pool) = &mut self.pool.pool else { return };
        let mut before = core::mem::take(&mut pool.errands.wanted);
        let (mut wanted, mut new_keys, mut ended) = (BTreeMap::new(), Vec::new(), Vec::new());
        for Found { task, address, is_active, contact } in found {
            let (key, inbox) = match before.remove(&task) {
                Some(known) => {
                    ended.extend((known.is_active && !is_active).then_some(task));
                    (known.key, known.inbox)
                }
                None => {
                    let key = ReadKey::new(self.reply_key(task).as_bytes());
                    new_keys.push(key.clone());
                    (key, Inbox::default())
                }
            };
            wanted.insert(task, Wanted { address, key, is_active, contact, inbox });
        }
        for task in ended.into_iter().chain(before.into_keys()) {
            let mark = self.errand_mark(task);
            self.withdraw_marked(step, mark..=mark);
        }
        if let Some(errands) = self.pool.pool.as_mut().map(|pool| &mut pool.errands) {
            errands.wanted = wanted;
            errands.unsearched.extend(new_keys);
        }
    }

    /// Returns the tasks that have no errand with enough life left, or only an outdated one.
    pub(super) fn due_errands(&self, pool: &Pool, now: Now) -> Vec<Task> {
        let is_due = |(task, wanted): &(&Task, &Wanted)| {
            let mark = self.errand_mark(**task);
            let age = pool.newest_expiry(mark).map(|expiry| {
                Duration::from_millis(expiry_of(mark, now).0.saturating_sub(expiry.0))
            });
            wanted.is_active
                && (!pool.has_wrapper(mark, now.wall)
                    || age.is_some_and(|age| wanted.inbox.needs_new_list(age)))
        };
        pool.errands.wanted.iter().filter(is_due).map(|(task, _)| *task).collect()
    }

    /// Makes the wrapper of a task's errand, unless the task has ended.
    pub(super) fn wrap_errand<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        task: Task,
    ) -> Result<Option<Wrapper>, R::Error> {
        let wanted = self.pool.pool.as_ref().and_then(|pool| pool.errands.wanted.get(&task));
        let Some(address) = wanted.filter(|it| it.is_active).map(|it| it.address.clone()) else {
            return Ok(None);
        };
        let (key, expires_at) = (self.reply_key(task), expiry_of(self.errand_mark(task), step.now));
        let request = match task.topic {
            Topic::Deposit(id) => {
                step.envelope(&id)?.map(|HeldEnvelope { envelope, stamp, .. }| {
                    Request::Deposit(Box::new(envelope), stamp.try_into().ok())
                })
            }
            Topic::Get(mailbox) => Some(Request::Get(mailbox)),
            Topic::Put(mailbox) => self.seal_own_drop(mailbox).map(|drop| {
                Request::Put(mailbox, SignedDrop::new(drop.seq, drop.signature, drop.blob))
            }),
            Topic::Fetch(mailbox) => {
                let listed = self.inbox_of(&task).map(|inbox| inbox.list(step.now.mono));
                self.mailbox_secret(mailbox).zip(listed).map(|(secret, listed)| {
                    let owner = (secret, self.deposit_key_of(mailbox));
                    Request::Fetch(Fetch::sign(owner, listed, (task.relay, expires_at, &key)))
                })
            }
        };
        let entropy = &mut *self.entropy;
        let errand =
            request.and_then(|it| Errand::seal(&address, expires_at, (&key, &it), entropy));
        Ok(errand.and_then(|errand| errand.wrap(entropy)))
    }

    pub(super) fn errand_mark(&self, task: Task) -> u64 {
        let relay = self
            .keyring
            .author_mark(&[&task.topic.to_bytes(), &task.relay.as_bytes()[..]].concat());
        *self.errand_marks(task.topic).start() | relay & RELAY_BITS
    }

    /// Returns the marks of a topic's errands at all relays.
    pub(super) fn errand_marks(&self, topic: Topic) -> core::ops::RangeInclusive<u64> {
        let mark = self.keyring.author_mark(&topic.to_bytes());
        mark & !RELAY_BITS..=mark | RELAY_BITS
    }

    // req: ERD-17
    fn reply_key(&self, task: Task) -> ReplyKey {
        let parts = [&task.relay.as_bytes()[..], &task.topic.to_bytes()];
        ReplyKey::new(hash::keyed(self.keyring.identity.seed(), label::ERRAND_REPLY, &parts))
    }

    fn find_tasks(&self, now: Now) -> Vec<Found> {
        let Some(pool) = &self.pool.pool else { return Vec::new() };
        let at = |topic, relay: RelayKey| {
            let address = self.relays.public_address(&relay)?.clone();
            let is_active = self.relays.has_failed(&relay);
            Some(Found { task: Task { topic, relay }, address, is_active, contact: None })
        };
        let mut found = Vec::new();
        for (relay, mailbox) in self.hosted_mailboxes(now) {
            let known = pool.errands.wanted.get(&Task { topic: Topic::Fetch(mailbox), relay });
            let is_outdated = self.own_drop_seq(mailbox).is_some_and(|seq| {
                known.is_none_or(|known| known.inbox.is_drop_outdated(seq, now))
            });
            found.extend(at(Topic::Fetch(mailbox), relay));
            found.extend(at(Topic::Put(mailbox), relay).filter(|_| is_outdated));
        }
        let deposits = self.relays.stranded_deposits().flat_map(|(id, to, relays)| {
            let count = self.relays_to_ask(pool, (id, to), now);
            relays.into_iter().filter_map(move |relay| at(Topic::Deposit(id), relay)).take(count)
        });
        found.extend(deposits.take(DEPOSITS_MAX));
        let gets = self.stranded_drops(now).into_iter().map(|(address, mailbox, contact)| {
            let task = Task { topic: Topic::Get(mailbox), relay: address.key() };
            Found { task, address, is_active: true, contact }
        });
        found.extend(gets.take(GETS_MAX));
        found
    }

    /// Returns at how many relays an envelope is to be deposited.
    fn relays_to_ask(&self, pool: &Pool, (id, to): (EnvelopeId, IdentityKey), now: Now) -> usize {
        let Some(age) = pool.own.age_of(&id, self.their_now(&to, now)) else { return 0 };
        let is_near = !self.links.open_ids_for(&to).is_empty()
            || pool.own.has_written_through_pool(&to) && age < NEAR_FIRST;
        // req: GKY-08
        let is_kept = self.contact_book.members.kept_from_relays.contains(&id);
        match is_near || is_kept || !self.contact_book.may_send(&to, &id) {
            true => 0,
            false if age < OTHER_RELAYS_AFTER => 1,
            false => usize::MAX,
        }
    }
}

/// The jitter is fixed for a task, so that a later fetch has a later expiry.
fn expiry_of(mark: u64, now: Now) -> UnixMillis {
    let life = WRAPPER_LIFE - HOUR * (mark % u64::from(JITTER_HOURS)) as u32;
    now.wall.saturating_add(life - HOUR).ceil_to_hour()
}
