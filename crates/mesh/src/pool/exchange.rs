//! The exchange on one pool link (spec/wrappers.md, section 3).
//!
//! Each end pulls from the other, one request at a time. A request has to echo a number from the
//! last answer, so a peer that does not read cannot make us queue more than one frame.

use core::net::{IpAddr, SocketAddr};
use core::time::Duration;
use std::collections::VecDeque;

use tortalk_model::MonoMillis;
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::limits::pool::{POOL_OFFER_IDS_MAX, POOL_WANT_IDS_MAX, TRAFFIC_BYTES_MAX};
use tortalk_model::wrapper::{Wrapper, WrapperId};
use tortalk_seal::wrapping::Unwrapped;
use tortalk_wire::{ByeReason, Frame, PoolFrame};

use super::Pool;
use super::clock::Expiries;
use super::index::Index;
use crate::step::Step;
use crate::{LinkAction, LinkId, Mesh, Read};

/// Maximum ids that wait in each direction: twice as many as a pool holds.
const QUEUED_MAX: usize = 32_768;
/// Maximum size of the wrappers in one frame, which leaves room for the offers.
const GIVEN_BYTES_MAX: usize = 112 * 1024;
/// The least that a frame counts towards the limit on traffic.
const FRAME_COST_MIN: usize = 8 * 1024;
/// The cost of opening an envelope, under the same limit.
const OPENING_COST: usize = 32 * 1024;

pub(super) struct Exchange {
    pub(super) address: SocketAddr,
    pub(super) is_dialled: bool,
    pub(super) since: MonoMillis,
    salt: [u8; 32],
    /// Nothing is sent before this time.
    ready_at: MonoMillis,
    /// The peer's unanswered request.
    wanted: Option<Vec<WrapperId>>,
    /// The token of our last answer.
    token: u64,
    /// `None` until the peer's summary has arrived.
    to_offer: Option<VecDeque<WrapperId>>,
    /// Our unanswered request.
    asked: Option<Vec<WrapperId>>,
    /// The token of the peer's last answer, or `None` before the first.
    their_token: Option<u64>,
    to_fetch: VecDeque<WrapperId>,
    expiries: Expiries,
}

impl Exchange {
    pub(super) fn new(
        address: SocketAddr,
        is_dialled: bool,
        handshake_hash: &[u8; 64],
        since: MonoMillis,
    ) -> Self {
        Self {
            address,
            is_dialled,
            since,
            salt: *handshake_hash.first_chunk().expect("32 of 64"),
            ready_at: since,
            wanted: None,
            token: 0,
            to_offer: None,
            asked: None,
            their_token: None,
            to_fetch: VecDeque::new(),
            expiries: Expiries::default(),
        }
    }

    pub(super) fn deadline(&self) -> Option<MonoMillis> {
        (self.asked.is_none() || self.has_answer()).then_some(self.ready_at)
    }

    /// A request for nothing stays open until there is something to offer.
    fn has_answer(&self) -> bool {
        let has_offers = self.to_offer.as_ref().is_some_and(|ids| !ids.is_empty());
        self.wanted.as_ref().is_some_and(|ids| has_offers || !ids.is_empty())
    }

    /// Each link gets an equal share, so a flood on one does not slow the others.
    // req: WRP-19
    fn charge(&mut self, bytes: usize, links: usize, now: MonoMillis) {
        let cost = (bytes.max(FRAME_COST_MIN) * links.max(2)) as u64;
        self.ready_at = self.ready_at.max(now)
            + Duration::from_millis((cost * 1000).div_ceil(TRAFFIC_BYTES_MAX));
    }

    /// Returns `None` if the request violates a rule.
    fn on_want(
        &mut self,
        index: &Index,
        token: u64,
        ids: Vec<WrapperId>,
        summary: &[u64],
        now: MonoMillis,
    ) -> Option<()> {
        // req: WRP-14
        if self.wanted.is_some()
            || token != self.token
            || self.to_offer.is_some() != summary.is_empty()
        {
            return None;
        }
        if !summary.is_empty() {
            let own = index.summary(&self.salt);
            // Starting elsewhere on each link keeps a newcomer from fetching everything twice.
            let buckets = (0..=u8::MAX).map(|bucket| bucket.wrapping_add(self.salt[0]));
            let (equal, differing): (Vec<_>, Vec<_>) = buckets.partition(|&bucket| {
                own.get(usize::from(bucket)) == summary.get(usize::from(bucket))
            });
            let ids_in = |buckets: Vec<u8>| buckets.into_iter().flat_map(|one| index.bucket(one));
            ids_in(equal).for_each(|id| _ = self.note_shared(index, id, now));
            self.to_offer = Some(ids_in(differing).collect());
        }
        self.wanted = Some(ids);
        Some(())
    }

    /// Notes that the peer has a wrapper. Returns true if we have it too.
    fn note_shared(&mut self, index: &Index, id: WrapperId, now: MonoMillis) -> bool {
        index.expiry_of(id).inspect(|expiry| self.expiries.note(*expiry, now)).is_some()
    }

    /// Returns the wrappers of an answer, or `None` if it violates a rule.
    fn on_give(
        &mut self,
        work_min: u64,
        answered: usize,
        wrappers: Vec<Vec<u8>>,
    ) -> Option<Vec<Wrapper>> {
        let mut asked = self.asked.take()?;
        // req: WRP-15
        if answered > asked.len() {
            return None;
        }
        asked.drain(answered..).rev().for_each(|id| self.to_fetch.push_front(id));
        let mut asked = asked.into_iter();
        let check = |bytes| {
            let wrapper = Wrapper::parse(bytes).ok()?;
            let id = wrapper.id();
            // req: WRP-15
            if !asked.any(|wanted| wanted == id) || wrapper.work() < work_min {
                return None;
            }
            Some(wrapper)
        };
        wrappers.into_iter().map(check).collect()
    }

    /// Another link may be fetching the same wrapper. Waiting for it would let its peer hold the
    /// wrapper back.
    // req: WRP-20
    fn next_request(&mut self, index: &Index, now: MonoMillis) -> PoolFrame {
        let mut ids = Vec::new();
        while ids.len() < POOL_WANT_IDS_MAX
            && let Some(id) = self.to_fetch.pop_front()
        {
            ids.extend((!self.note_shared(index, id, now)).then_some(id));
        }
        self.asked = Some(ids.clone());
        let summary =
            if self.their_token.is_none() { index.summary(&self.salt) } else { Vec::new() };
        PoolFrame::Want { token: self.their_token.unwrap_or(0), ids, summary }
    }

    /// Returns the answer to the peer's request, and its size.
    fn next_answer<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        index: &mut Index,
        token: u64,
    ) -> Result<(PoolFrame, usize), R::Error> {
        let (mut wrappers, mut answered, mut bytes) = (Vec::new(), 0, 0);
        for id in self.wanted.take().unwrap_or_default() {
            if let Some(held) = index.get_mut(id) {
                if bytes + held.entry.head.size() > GIVEN_BYTES_MAX {
                    break;
                }
                (held.is_given, bytes) = (true, bytes + held.entry.head.size());
                match step.store.pooled(id)? {
                    Some(wrapper) => wrappers.push(wrapper.as_bytes().to_vec()),
                    None => index.remove(step, id),
                }
            }
            answered += 1;
        }
        let queued = self.to_offer.get_or_insert_default();
        let offers = Vec::from_iter(queued.drain(..queued.len().min(POOL_OFFER_IDS_MAX)));
        bytes += size_of_val(&offers[..]);
        self.token = token;
        Ok((PoolFrame::Give { token, answered, wrappers, offers }, bytes))
    }
}

impl Pool {
    /// Keeps a wrapper if the rules allow it, and then offers it on every link but the one that
    /// brought it. Returns true if so. `sender` is `None` for an own one.
    pub(super) fn admit<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (wrapper, mark): (Wrapper, u64),
        sender: Option<IpAddr>,
        from: Option<LinkId>,
    ) -> bool {
        let (id, head) = (wrapper.id(), *wrapper.head());
        if !self.index.admit(step, (wrapper, mark), sender) {
            return false;
        }
        self.uplink.iter_mut().for_each(|uplink| uplink.on_wrapper(id, &head));
        let others = self.links.iter_mut().filter(|(link, _)| Some(**link) != from);
        for queued in others.filter_map(|(_, link)| link.to_offer.as_mut()) {
            let is_full = queued.len() >= QUEUED_MAX;
            queued.pop_front_if(|_| is_full);
            queued.push_back(id);
        }
        true
    }

    pub(super) fn serve_links<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        entropy: &mut dyn Entropy,
    ) -> Result<(), R::Error> {
        let (now, count) = (step.now.mono, self.links.len());
        for (id, link) in self.links.iter_mut().filter(|(_, link)| link.ready_at <= now) {
            if link.asked.is_none() {
                step.ready
                    .links
                    .push(LinkAction::Send(*id, Frame::Pool(link.next_request(&self.index, now))));
            }
            if link.has_answer() {
                let token = u64::from_be_bytes(array(entropy));
                let (frame, bytes) = link.next_answer(step, &mut self.index, token)?;
                step.ready.links.push(LinkAction::Send(*id, Frame::Pool(frame)));
                link.charge(bytes, count, now);
            }
        }
        Ok(())
    }
}

impl Mesh {
    /// Handles a frame of a pool link. Returns the contents of the wrappers that our keys open.
    pub(crate) fn exchange<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        frame: PoolFrame,
    ) -> Vec<Unwrapped> {
        self.try_exchange(step, id, frame).unwrap_or_else(|| {
            self.pool.pool.as_mut().and_then(|pool| pool.links.remove(&id));
            step.ready.links.push(LinkAction::Close(id, ByeReason::Protocol));
            Vec::new()
        })
    }

    fn try_exchange<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        frame: PoolFrame,
    ) -> Option<Vec<Unwrapped>> {
        let (own_keys, pool) = (self.own_read_keys(), self.pool.pool.as_mut()?);
        let (count, now) = (pool.links.len(), step.now.mono);
        let link = pool.links.get_mut(&id)?;
        let (wrappers, offers) = match frame {
            PoolFrame::Want { token, ids, summary } => {
                return link.on_want(&pool.index, token, ids, &summary, now).map(|()| Vec::new());
            }
            PoolFrame::Give { token, answered, wrappers, offers } => {
                link.their_token = Some(token);
                (link.on_give(pool.index.terms.work_min, answered, wrappers)?, offers)
            }
            _ => return None,
        };
        let mut bytes = size_of_val(&offers[..]);
        let has_offered_all = offers.len() < POOL_OFFER_IDS_MAX;
        for id in offers {
            if !link.note_shared(&pool.index, id, now) {
                link.to_fetch.push_back(id);
            }
        }
        link.to_fetch.truncate(QUEUED_MAX);
        wrappers.iter().for_each(|one| link.expiries.note(one.head().expires_at(), now));
        if has_offered_all && link.to_fetch.is_empty() {
            pool.clocks.record(link.address.ip(), &link.expiries, step.now);
        }
        let (from, mut unwrapped) = (link.address.ip(), Vec::new());
        for wrapper in wrappers {
            let wrapper_id = wrapper.id();
            bytes += wrapper.head().size();
            if pool.index.contains(wrapper_id) {
                continue;
            }
            // Opening a wrapper and keeping it are independent decisions.
            // req: WRP-21
            let keys = own_keys.iter().chain(pool.cards.keys()).chain(pool.errands.keys());
            let opened = { keys }.find_map(|key| key.open(&wrapper));
            let mark = u64::from_be_bytes(array(&mut *self.entropy));
            if !pool.admit(step, (wrapper, mark), Some(from), Some(id)) {
                // It can be sent again and again. A longer pause for ours alone would reveal them.
                bytes += OPENING_COST;
            }
            unwrapped.extend(opened);
        }
        pool.links.get_mut(&id)?.charge(bytes, count, now);
        Some(unwrapped)
    }
}
