//! Pools, floods and the shared stick.

use core::time::Duration;

use tortalk_engine::EngineInput;
use tortalk_engine::files::FileInput;
use tortalk_engine::files::Reply;
use tortalk_engine::files::bundle::BundleQuery;
use tortalk_mesh::{PoolTerms, Write};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::wrapper::{Head, Wrapper};
use tortalk_records::{PoolEntry, PoolWrite};

use super::World;
use crate::device::{PendingCommand, internal_error};
use crate::violation::Violation;

/// Real proofs of work would take days. Ranking and outbidding work alike at any level.
const WORK_MIN: u64 = 16;

impl World {
    pub(super) fn switch_pool(&mut self, device: usize, pool_kib: Option<usize>) {
        self.devices[device].pool = pool_kib.map(|kib| {
            let mut terms = PoolTerms::default();
            (terms.work_min, terms.bytes_max) = (WORK_MIN, kib * 1024);
            terms
        });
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
            let mut wrapper = Wrapper::parse(bytes).ok()?;
            wrapper.mine(WORK_MIN * effort, u64::MAX);
            Some(PoolWrite::Put(
                PoolEntry::new(wrapper.id(), *wrapper.head(), wrapper.work(), 0),
                wrapper,
            ))
        });
        let writes = Vec::from_iter(
            [PoolWrite::Clear].into_iter().chain(junk).map(|write| Write::Pool(Box::new(write))),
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
        let others =
            self.stick.iter().filter(|(author, _)| **author != device).flat_map(|(_, all)| all);
        let opened = Vec::from_iter(
            others.filter_map(|wrapper| keys.iter().find_map(|key| key.open(wrapper))),
        );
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
