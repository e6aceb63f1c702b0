//! Our own wrappers: what is due for the pool, its proof of work, and what goes into a bundle.

use core::ops::RangeInclusive;
use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use tortalk_keys::card::CardKind;
use tortalk_model::entropy::array;
use tortalk_model::limits::ENVELOPE_LIFE_MAX;
use tortalk_model::limits::pool::{OWN_BYTES_MAX, WRAPPER_AHEAD_MAX, WRAPPER_LIFE};
use tortalk_model::wrapper::Wrapper;
use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis, Now, UnixMillis};
use tortalk_records::PacketRoute;
use tortalk_seal::wrapping::{Contents, ReadKey};

use super::errands::{Task, Topic};
use super::index::is_keepable;
use super::{Pool, Pooling};
use crate::contact_book::KINDS;
use crate::rate_limit::TokenBucket;
use crate::step::Step;
use crate::{HeldEnvelope, Mesh, Purpose, Read};

pub(super) const HOUR: Duration = Duration::from_secs(3600);
/// Maximum own envelopes that are considered, oldest first.
const PENDING_MAX: usize = 4096;
/// A wrapper's life is shortened by up to this many hours, so that a new one does not stand out.
pub(super) const JITTER_HOURS: u8 = 12;
/// A waiting envelope is wrapped again when its wrapper has less than this left.
pub(super) const RENEW_WITHIN: Duration = Duration::from_secs(24 * 3600);
/// Carriers keep a wrapper whose author's clock is wrong by less than this.
const CLOCK_TOLERANCE: Duration = Duration::from_secs(24 * 3600);
/// Nothing confirms a receipt, and a repeated message brings a new one. So it is wrapped once.
const RECEIPT_AGE_MAX: Duration = Duration::from_secs(30 * 3600);
/// A group makes new packets for what is unconfirmed, after a day and after a week.
const PACKET_AGE_MAX: Duration = Duration::from_secs(5 * 24 * 3600);
/// The hashes in one step of mining, which takes about 2 ms.
const TRIES_PER_STEP: u64 = 8192;

pub(super) struct OwnWrappers {
    /// The envelopes of the last review, so that the next one need not read them again.
    pending: BTreeMap<EnvelopeId, Pending>,
    due: VecDeque<(Subject, Dating)>,
    job: Option<Job>,
    /// When each mark was mined, by expiry. A wrapper that a full pool drops is not remade at once.
    made_at: BTreeMap<(u64, UnixMillis), MonoMillis>,
    /// The contacts who have written through a wrapper, and so may not reach their relay.
    wrapping_contacts: std::collections::BTreeSet<IdentityKey>,
    budget: TokenBucket,
}

impl Default for OwnWrappers {
    fn default() -> Self {
        let (pending, due, job, made_at, wrapping_contacts) = Default::default();
        Self {
            pending,
            due,
            job,
            made_at,
            wrapping_contacts,
            budget: TokenBucket::per(HOUR, OWN_BYTES_MAX),
        }
    }
}

#[derive(Clone, Copy)]
struct Pending {
    to: IdentityKey,
    is_message: bool,
    len: usize,
    /// The end of the hour in which it was sealed, by the recipient's clock.
    sealed_at: UnixMillis,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    Envelope(EnvelopeId),
    Card(CardKind),
    Errand(Task),
    /// A relay's answer to a neighbour.
    Answer,
}

/// The clock by which a wrapper expires.
#[derive(Clone, Copy)]
enum Dating {
    Own,
    Recipient(IdentityKey),
}

struct Job {
    subject: Subject,
    wrapper: Wrapper,
    mark: u64,
    work: u64,
    is_mined: bool,
}

impl OwnWrappers {
    pub(super) fn is_mined(&self) -> bool {
        self.job.as_ref().is_some_and(|job| job.is_mined)
    }

    pub(super) fn waiting(&self) -> usize {
        self.due.len() + self.job.iter().filter(|job| job.subject != Subject::Answer).count()
    }

    /// What is due without a job waits for the next hour's budget.
    pub(super) const fn is_working(&self) -> bool {
        self.job.is_some()
    }

    /// Returns the least age of an envelope of the last review, by its recipient's clock.
    pub(super) fn age_of(&self, id: &EnvelopeId, their_now: UnixMillis) -> Option<Duration> {
        Some(Duration::from_millis(their_now.0.saturating_sub(self.pending.get(id)?.sealed_at.0)))
    }

    pub(super) fn has_written_through_pool(&self, contact: &IdentityKey) -> bool {
        self.wrapping_contacts.contains(contact)
    }
}

impl Pending {
    fn of(held: &HeldEnvelope) -> Self {
        let sealed_at = held.envelope.header().expires_at.saturating_sub(ENVELOPE_LIFE_MAX - HOUR);
        let is_message = matches!(held.purpose, Purpose::Message(_));
        Self { to: held.contact, is_message, len: held.envelope.as_bytes().len(), sealed_at }
    }
}

impl Pool {
    /// Returns true if a wrapper with this mark has enough life left for a carrier at `time`.
    pub(super) fn has_wrapper(&self, mark: u64, time: UnixMillis) -> bool {
        let wanted = time.saturating_add(RENEW_WITHIN)..=time.saturating_add(WRAPPER_AHEAD_MAX);
        self.expiries(mark).any(|at| wanted.contains(&at))
    }

    pub(super) fn newest_expiry(&self, mark: u64) -> Option<UnixMillis> {
        self.expiries(mark).max()
    }

    /// Returns the expiries of the wrappers with this mark that are held, being mined or just made.
    fn expiries(&self, mark: u64) -> impl Iterator<Item = UnixMillis> {
        let held = self.index.marked(mark).map(|held| held.entry.head.expires_at());
        let job = self.own.job.iter().filter(move |job| job.mark == mark);
        let made = self.own.made_at.range((mark, UnixMillis(0))..=(mark, UnixMillis(u64::MAX)));
        held.chain(job.map(|job| job.wrapper.head().expires_at())).chain(made.map(|(at, _)| at.1))
    }
}

impl Pooling {
    pub(crate) fn record_wrapping_contact(&mut self, contact: IdentityKey) {
        if let Some(pool) = &mut self.pool {
            pool.own.wrapping_contacts.insert(contact);
        }
    }
}

impl Mesh {
    /// Returns true if [`Self::mine`] has work.
    pub fn is_mining(&self) -> bool {
        self.pool
            .pool
            .as_ref()
            .and_then(|pool| pool.own.job.as_ref())
            .is_some_and(|job| !job.is_mined)
    }

    /// Works on a proof for about 2 ms. The driver calls it while it is idle.
    pub fn mine(&mut self) {
        if let Some(job) = self.pool.pool.as_mut().and_then(|pool| pool.own.job.as_mut()) {
            job.is_mined = job.is_mined || job.wrapper.mine(job.work, TRIES_PER_STEP);
        }
    }

    /// Returns true unless messages wait for a tick to be sealed.
    pub fn is_sealing_done(&self) -> bool {
        self.messages.is_review_done()
    }

    /// Returns the envelopes that wait for their recipients, oldest first.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn waiting_envelopes<R: Read>(store: &R) -> Result<Vec<EnvelopeId>, R::Error> {
        store.own_pending(usize::MAX)
    }

    /// Wraps one of those for a bundle, if it still waits and its recipient's read key is known.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn bundle_envelope<R: Read>(
        &mut self,
        id: &EnvelopeId,
        store: &R,
    ) -> Result<Option<Wrapper>, R::Error> {
        let parts = store.envelope(id)?.and_then(|held| self.envelope_parts(held));
        Ok(parts.map(|parts| self.wrap_for_bundle(parts)))
    }

    /// Wraps our cards for a bundle.
    pub fn bundle_cards(&mut self) -> Vec<Wrapper> {
        let parts = KINDS.map(|kind| self.card_parts(kind));
        parts.into_iter().flatten().map(|parts| self.wrap_for_bundle(parts)).collect()
    }

    /// Lists what has no wrapper with enough life left. Small envelopes come first.
    // req: WRP-07
    pub(super) fn review_own_wrappers<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let Some(pool) = &mut self.pool.pool else { return Ok(()) };
        pool.own.made_at.retain(|_, at| step.now.mono.since(*at) < HOUR);
        let Some(pool) = &self.pool.pool else { return Ok(()) };
        let (now, mut pending, mut due) = (step.now, BTreeMap::new(), Vec::new());
        for id in step.store.own_pending(PENDING_MAX)? {
            let known = match pool.own.pending.get(&id) {
                Some(known) => Some(*known),
                None => step.envelope(&id)?.as_ref().map(Pending::of),
            };
            let Some(known) = known else { continue };
            let may_lack_relay = pool.own.wrapping_contacts.contains(&known.to);
            if self.needs_wrapper(step, (id, known), may_lack_relay) {
                let datings = [Dating::Own].into_iter().chain(self.second_dating(known.to, now));
                due.extend(datings.map(|dating| (known.len, (Subject::Envelope(id), dating))));
            }
            pending.insert(id, known);
        }
        self.pool.pool.iter_mut().for_each(|pool| pool.own.pending = core::mem::take(&mut pending));
        self.review_errands(step);
        let Some(pool) = &self.pool.pool else { return Ok(()) };
        let is_due = |&(subject, dating): &(Subject, Dating)| {
            self.mark_of(subject)
                .is_some_and(|mark| !pool.has_wrapper(mark, self.time_by(dating, now)))
        };
        due.extend(KINDS.map(|kind| (usize::MAX, (Subject::Card(kind), Dating::Own))));
        due.retain(|(_, task)| is_due(task));
        due.extend(self.due_errands(pool, now).into_iter().map(|task| {
            let len = match task.topic {
                Topic::Deposit(id) => pool.own.pending.get(&id).map_or(0, |known| known.len),
                _ => 0,
            };
            (len, (Subject::Errand(task), Dating::Own))
        }));
        due.sort_by_key(|(len, _)| *len);
        if let Some(pool) = &mut self.pool.pool {
            pool.own.due = due.into_iter().map(|(_, task)| task).collect();
        }
        Ok(())
    }

    /// Puts a mined wrapper into the pool, and begins the next.
    pub(super) fn advance_own_wrappers<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let Some(pool) = &mut self.pool.pool else { return Ok(()) };
        if let Some(Job { subject, wrapper, mark, .. }) = pool.own.job.take_if(|job| job.is_mined) {
            let head = *wrapper.head();
            pool.own.made_at.insert((mark, head.expires_at()), step.now.mono);
            if pool.admit(step, (wrapper, mark), None, None) && subject == Subject::Answer {
                pool.errands.on_mined(&head);
            }
        }
        while let Some(own) = self.pool.pool.as_mut().map(|pool| &mut pool.own)
            && own.job.is_none()
            && let Some(task) = own.due.pop_front()
        {
            if !self.begin_job(step, task)? {
                break;
            }
        }
        self.begin_answer(step)
    }

    /// Mines what the uplink has brought, once the user's own wrappers are made.
    fn begin_answer<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        let idle = self.pool.pool.as_mut().filter(|pool| pool.own.job.is_none());
        let Some(Pool { index, own, uplink: Some(uplink), .. }) = idle else { return Ok(()) };
        match uplink.next_answer(step, index)? {
            Some((wrapper, work)) => {
                let (subject, mark) =
                    (Subject::Answer, u64::from_be_bytes(array(&mut *self.entropy)));
                own.job = Some(Job { subject, wrapper, mark, work, is_mined: false });
            }
            None => uplink.mark_finished(step, (index, &self.keyring)),
        }
        Ok(())
    }

    /// Takes back what no peer has fetched, since the envelope is cancelled, replaced or delivered.
    /// Dropping a wrapper that others have would mark this node as its author.
    // req: WRP-08
    pub(super) fn withdraw_wrappers<R: Read>(&mut self, step: &mut Step<'_, R>, id: EnvelopeId) {
        let mark = self.keyring.author_mark(id.as_bytes());
        self.withdraw_marked(step, mark..=mark);
        self.withdraw_marked(step, self.errand_marks(Topic::Deposit(id)));
    }

    pub(super) fn withdraw_marked<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        marks: RangeInclusive<u64>,
    ) {
        let Some(pool) = &mut self.pool.pool else { return };
        pool.own.job.take_if(|job| marks.contains(&job.mark));
        let kept = pool.index.marked_within(marks).filter(|held| !held.is_given);
        for entry in Vec::from_iter(kept.map(|held| held.entry)) {
            pool.own.made_at.remove(&(entry.mark, entry.head.expires_at()));
            pool.index.remove(step, entry.id);
        }
    }

    fn needs_wrapper<R: Read>(
        &self,
        step: &Step<'_, R>,
        (id, known): (EnvelopeId, Pending),
        may_lack_relay: bool,
    ) -> bool {
        let their_now = self.their_now(&known.to, step.now);
        let is_younger = |age| their_now < known.sealed_at.saturating_add(age);
        if self.contact_book.members.held.contains_key(&id) {
            return is_younger(PACKET_AGE_MAX)
                && self.packet_route(&known.to, step.now) == PacketRoute::Deferred;
        }
        let lacks_relay = may_lack_relay || !self.has_working_relay(&known.to);
        self.links.open_ids_for(&known.to).is_empty()
            && match known.is_message {
                true => lacks_relay || !is_younger(HOUR),
                false => lacks_relay && is_younger(RECEIPT_AGE_MAX),
            }
    }

    /// Of two clocks that differ, either may be the one that the carriers agree with.
    // req: WRP-28
    fn second_dating(&self, to: IdentityKey, now: Now) -> Option<Dating> {
        let theirs = self.their_now(&to, now);
        let lives = [WRAPPER_LIFE - HOUR * u32::from(JITTER_HOURS), WRAPPER_LIFE];
        (Duration::from_millis(theirs.0.abs_diff(now.wall.0)) > CLOCK_TOLERANCE
            && lives.iter().all(|life| is_keepable(theirs.saturating_add(*life), now)))
        .then_some(Dating::Recipient(to))
    }

    fn time_by(&self, dating: Dating, now: Now) -> UnixMillis {
        match dating {
            Dating::Own => now.wall,
            Dating::Recipient(to) => self.their_now(&to, now),
        }
    }

    /// Returns false if the hour's budget is used up. The next review tries again.
    fn begin_job<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        (subject, dating): (Subject, Dating),
    ) -> Result<bool, R::Error> {
        let time = self.time_by(dating, step.now);
        let wrapper = match subject {
            Subject::Envelope(id) => {
                let parts = step.envelope(&id)?.and_then(|held| self.envelope_parts(held));
                parts.map(|parts| self.wrap_for_pool(parts, time))
            }
            Subject::Card(kind) => {
                self.card_parts(kind).map(|parts| self.wrap_for_pool(parts, time))
            }
            Subject::Errand(task) => self.wrap_errand(step, task)?,
            Subject::Answer => None,
        };
        let (Some(wrapper), Some(mark), Some(pool)) =
            (wrapper, self.mark_of(subject), &mut self.pool.pool)
        else {
            return Ok(true);
        };
        let work = pool.index.work_needed();
        let cost = wrapper.head().size() as u64 * work / pool.index.terms.work_min.max(1);
        // req: WRP-09
        if !pool.own.budget.take_many(cost, step.now.mono) {
            pool.own.due.push_front((subject, dating));
            return Ok(false);
        }
        pool.own.job = Some(Job { subject, wrapper, mark, work, is_mined: false });
        Ok(true)
    }

    /// A card's mark ignores its daily key, or every node would add a wrapper each day.
    fn mark_of(&self, subject: Subject) -> Option<u64> {
        Some(match subject {
            Subject::Envelope(id) => self.keyring.author_mark(id.as_bytes()),
            Subject::Errand(task) => self.errand_mark(task),
            Subject::Answer => return None,
            Subject::Card(kind) => {
                let card = self.published_card(kind)?;
                let key = card.sealing_keys().iter().max_by_key(|key| key.not_after)?;
                let mailbox = card.contact_mailbox().unwrap_or_else(|| card.intro_mailbox());
                self.keyring.author_mark(&[mailbox.as_bytes(), &key.public[..]].concat())
            }
        })
    }

    fn published_card(&self, kind: CardKind) -> Option<&tortalk_keys::card::Card> {
        let has_readers = kind == CardKind::Intro || self.contact_book.ids().next().is_some();
        self.contact_book.own_card(kind).filter(|_| has_readers)
    }

    fn card_parts(&self, kind: CardKind) -> Option<(ReadKey, Contents)> {
        let keys = &self.keyring;
        let key =
            if kind == CardKind::Intro { &keys.intro_read_key } else { &keys.contact_read_key };
        Some((ReadKey::new(key), Contents::Card(Box::new(self.published_card(kind)?.clone()))))
    }

    fn envelope_parts(&self, held: HeldEnvelope) -> Option<(ReadKey, Contents)> {
        let key = self.read_key_of(&held.contact, held.envelope.header().mailbox)?;
        Some((key, Contents::Envelope(Box::new(held.envelope))))
    }

    fn wrap_for_pool(&mut self, (key, contents): (ReadKey, Contents), time: UnixMillis) -> Wrapper {
        let [random] = array(&mut *self.entropy);
        let life = WRAPPER_LIFE - HOUR * u32::from(random % JITTER_HOURS);
        key.wrap(&contents, time.saturating_add(life), &mut *self.entropy)
    }

    fn wrap_for_bundle(&mut self, (key, contents): (ReadKey, Contents)) -> Wrapper {
        key.wrap(&contents, UnixMillis(0), &mut *self.entropy).with_checksum()
    }
}
