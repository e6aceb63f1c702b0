//! Pools, floods and the shared stick.

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_engine::EngineInput;
use tortalk_engine::files::FileInput;
use tortalk_engine::files::Reply;
use tortalk_engine::files::bundle::BundleQuery;
use tortalk_mesh::{PoolTerms, Write};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::wrapper::{Head, Wrapper};
use tortalk_records::{PoolEntry, PoolWrite};

use super::{SimEvent, World};
use crate::device::{PendingCommand, internal_error};
use crate::time::{MINUTE, Moment};
use crate::violation::Violation;

/// Real proofs of work would take days. Ranking and outbidding work alike at any level.
const WORK_MIN: u64 = 16;
const BUSY_WAIT_MAX_MS: u64 = MINUTE;
const BUSY_POLL_INTERVAL_MS: u64 = 250;

impl World {
    pub(super) fn switch_pool(&mut self, device: usize, pool_kib: Option<usize>) {
        self.devices[device].pool = pool_kib.map(|kib| {
            let mut terms = PoolTerms::default();
            (terms.work_min, terms.bytes_max) = (WORK_MIN, kib * 1024);
            terms
        });
        if pool_kib.is_none() {
            self.devices[device].errands = Default::default();
        }
        self.wake_soon(device);
    }

    pub(super) fn flood_pool(&mut self, device: usize, effort: u64) -> Result<(), Violation> {
        let expires_at = self.now.wall().saturating_add(Duration::from_secs(72 * 3600));
        let count = self.devices[device].pool.map_or(0, |terms| terms.bytes_max / Wrapper::LEN_MIN);
        let junk = (0..count).filter_map(|_| {
            let mut nonce = [0; 16];
            self.net.fill(&mut nonce);
            let mut bytes = Head::new(0, expires_at, nonce, nonce)?.as_bytes().to_vec();
            bytes.resize(Wrapper::LEN_MIN, 0);
            Wrapper::parse(bytes).ok()
        });
        let junk = Vec::from_iter(junk);
        self.replace_pool(device, junk, effort)
    }

    /// Mines these wrappers, and makes them the pool of a device that is off.
    pub(super) fn replace_pool(
        &mut self,
        device: usize,
        all: Vec<Wrapper>,
        effort: u64,
    ) -> Result<(), Violation> {
        let puts = all.into_iter().map(|mut wrapper| {
            wrapper.mine(WORK_MIN * effort, u64::MAX);
            PoolWrite::Put(
                PoolEntry::new(wrapper.id(), *wrapper.head(), wrapper.work(), 0),
                wrapper,
            )
        });
        let writes = Vec::from_iter(
            [PoolWrite::Clear].into_iter().chain(puts).map(|write| Write::Pool(Box::new(write))),
        );
        self.on_device(device, |device| {
            let mut store = device.open_store()?;
            let written =
                store.begin().and_then(|()| store.apply(&writes)).and_then(|()| store.commit());
            written.map_err(|error| internal_error(&error))
        })
    }

    /// Takes and leaves messages as the transfer service does. A crash on the way leaves nothing.
    pub(super) fn use_stick(&mut self, device: usize) -> Result<(), Violation> {
        let Some((keys, _)) = self.ask_about_bundle(device, BundleQuery::Keys)? else {
            return Ok(());
        };
        let of_others = |files: &BTreeMap<usize, Vec<Wrapper>>| {
            let others = files.iter().filter(|(author, _)| **author != device);
            Vec::from_iter(others.flat_map(|(_, all)| all).cloned())
        };
        let (bundled, pooled) = (of_others(&self.stick), of_others(&self.stick_pools));
        let open = |wrapper| keys.iter().find_map(|key| key.open(wrapper));
        let opened = Vec::from_iter(bundled.iter().chain(&pooled).filter_map(open));
        if self.devices[device].pool.is_some() {
            self.devices[device].submit_input(PendingCommand::Other, |answer| {
                EngineInput::File(FileInput::Pooled(pooled, answer))
            });
        }
        self.record_trace(format_args!("n{device} opens {} wrappers on the stick", opened.len()));
        self.devices[device].submit_input(PendingCommand::Other, |answer| {
            EngineInput::File(FileInput::Unwrapped(opened, answer))
        });
        self.wake(device)?;
        let Some(waiting) = self.ask_about_bundle(device, BundleQuery::Waiting)? else {
            return Ok(());
        };
        let wrappers =
            self.ask_about_bundle(device, |reply| BundleQuery::Wrappers(waiting.envelopes, reply))?;
        self.stick.extend(wrappers.map(|wrappers| (device, [waiting.cards, wrappers].concat())));
        self.leave_pool(device, self.now + BUSY_WAIT_MAX_MS)
    }

    pub(super) fn leave_pool(&mut self, device: usize, deadline: Moment) -> Result<(), Violation> {
        if self.devices[device].pool.is_none() {
            return Ok(());
        }
        match self.ask_about_bundle(device, BundleQuery::Pool)?.flatten() {
            Some(listing) if listing.is_busy && self.now < deadline => {
                let at = self.now + BUSY_POLL_INTERVAL_MS;
                self.queue.add(at, SimEvent::LeavePool(device, deadline));
            }
            Some(listing) => {
                let all =
                    self.ask_about_bundle(device, |reply| BundleQuery::Pooled(listing.ids, reply))?;
                self.stick_pools.extend(all.map(|all| (device, all)));
            }
            None => {}
        }
        Ok(())
    }

    fn ask_about_bundle<T: Send + 'static>(
        &mut self,
        device: usize,
        query: impl FnOnce(Reply<T>) -> BundleQuery,
    ) -> Result<Option<T>, Violation> {
        let answered = self.devices[device].ask_about_bundle(query);
        self.wake(device)?;
        Ok(answered.try_recv().ok())
    }
}
