//! The pool on a drive (spec/wrappers.md, section 5).

use core::net::{IpAddr, Ipv4Addr};

use tortalk_model::Now;
use tortalk_model::entropy::array;
use tortalk_model::wrapper::{Wrapper, WrapperId};

use super::REVIEW_DELAY;
use crate::step::Step;
use crate::{Mesh, Read};

/// All drives share the limits of one address, which no neighbour has.
const DRIVE: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);

impl Mesh {
    /// Returns the ids of the wrappers in the pool, in order.
    pub fn pooled_ids(&self) -> Vec<WrapperId> {
        self.pool.pool.iter().flat_map(|pool| pool.index.entries()).map(|entry| entry.id).collect()
    }

    /// Returns a wrapper of the pool for a drive, after which it cannot be withdrawn.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn give_pooled<R: Read>(
        &mut self,
        id: WrapperId,
        store: &R,
    ) -> Result<Option<Wrapper>, R::Error> {
        let held = self.pool.pool.as_mut().and_then(|pool| pool.index.get_mut(id));
        let Some(held) = held else { return Ok(None) };
        held.is_given = true;
        store.pooled(id)
    }

    /// Returns true if the pool is about to get wrappers that this node makes.
    pub fn is_pool_busy(&self, now: Now) -> bool {
        self.pool.pool.as_ref().is_some_and(|pool| {
            pool.own.is_working()
                || pool.next_review <= now.mono + REVIEW_DELAY
                || pool.errands.is_searching()
                || pool.errands.deadline().is_some()
                || self.relays.uses_neighbours && self.relays.is_connecting()
                || pool.uplink.as_ref().is_some_and(super::Uplink::is_busy)
        })
    }

    /// Keeps the wrappers from a drive's pools, which the driver has tried our keys with.
    // req: WRP-43
    pub(crate) fn admit_from_drive<R: Read>(&mut self, step: &mut Step<'_, R>, all: Vec<Wrapper>) {
        let Some(pool) = &mut self.pool.pool else { return };
        let work_min = pool.index.terms.work_min;
        for wrapper in all.into_iter().filter(|wrapper| wrapper.work() >= work_min) {
            let mark = u64::from_be_bytes(array(&mut *self.entropy));
            pool.admit(step, (wrapper, mark), Some(DRIVE), None);
        }
        pool.uplink.iter_mut().for_each(|uplink| uplink.on_visitor(step.now.mono));
    }
}
