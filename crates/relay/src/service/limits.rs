//! Applies the rate and stream limits to calls.

use std::sync::{MutexGuard, PoisonError};

use tonic::{Request, Status};
use tortalk_model::MonoMillis;

use super::Shared;
use super::peer::Peer;
use super::slots::{SourceSlot, SourceSlots};
use crate::metrics::add;
use crate::rules::access::{Forwarding, forwarded_client};
use crate::rules::config::Bounds;
use crate::rules::limit::Limit;
use crate::rules::origin::Origin;
use crate::rules::rate::RateLimiter;

pub(super) struct RateLimiters {
    calls: RateLimiter,
    mailboxes: RateLimiter,
}

impl RateLimiters {
    pub(super) const fn new(bounds: &Bounds, now: MonoMillis) -> Self {
        Self {
            calls: RateLimiter::new(bounds.calls_per_source, bounds.calls, now),
            mailboxes: RateLimiter::new(bounds.mailboxes_per_source, bounds.mailboxes, now),
        }
    }
}

impl Shared {
    /// Returns the caller. Behind a proxy that names no client, it is the proxy itself.
    pub(super) fn peer_of<T>(&self, request: &Request<T>) -> Peer {
        let (peer, sources) = (Peer::of(request), &self.access.sources);
        let Forwarding::Header(name) = &sources.forwarding else { return peer };
        let values = request.metadata().as_ref().get_all(name);
        let values = values.iter().map(hyper::header::HeaderValue::as_bytes);
        match forwarded_client(values, &sources.proxies).filter(|_| peer.is_proxy()) {
            Some(client) => {
                peer.with_origin(sources.origin_of(client, &self.bounds.shared_sources))
            }
            None => peer,
        }
    }

    /// Charges a call against the rate limits, or refuses it.
    pub(super) fn admit(&self, peer: &Peer, calls: u32) -> Result<(), Status> {
        peer.refusal().map_or(Ok(()), |limit| Err(limit.status()))?;
        let now = self.environment.clock.now().mono;
        let admitted = self.meters().calls.take(peer.origin(), calls, now);
        // req: RLY-61
        if !admitted {
            add(&self.metrics.calls_limited, 1);
            let is_own = self.meters().calls.is_source_empty(peer.origin(), calls, now);
            return Err(self
                .hit(if is_own { Limit::CallsPerSource } else { Limit::Calls })
                .status());
        }
        Ok(())
    }

    /// True if the rate limits allow this origin another new mailbox.
    pub(super) fn admit_mailbox(&self, origin: Origin) -> bool {
        let now = self.environment.clock.now().mono;
        self.meters().mailboxes.take(origin, 1, now)
    }

    /// Returns the limit for which [`Self::admit_mailbox`] has just failed.
    pub(super) fn mailbox_rate_limit(&self, origin: Origin) -> Limit {
        let now = self.environment.clock.now().mono;
        let is_own = self.meters().mailboxes.is_source_empty(origin, 1, now);
        if is_own { Limit::NewMailboxesPerSource } else { Limit::NewMailboxes }
    }

    pub(super) fn refund_mailbox(&self, origin: Origin) {
        self.meters().mailboxes.give_back(origin, 1);
    }

    /// Takes a slot, or refuses the call under the global or the per-address limit.
    pub(super) fn take_slot(
        &self,
        slots: &SourceSlots,
        origin: Origin,
        [all, per_source]: [Limit; 2],
    ) -> Result<SourceSlot, Status> {
        let limit = || if slots.is_source_full(origin) { per_source } else { all };
        slots.take(origin).ok_or_else(|| self.hit(limit()).status())
    }

    /// Counts and logs a limit that was reached.
    pub(super) fn hit(&self, limit: Limit) -> Limit {
        self.metrics.hit(limit, self.environment.clock.now().mono);
        limit
    }

    fn meters(&self) -> MutexGuard<'_, RateLimiters> {
        self.meters.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
