//! The pool on a drive, by which one courier joins two neighbourhoods.

use core::time::Duration;
use std::io::{self, Write as _};
use std::sync::Arc;

use tokio::time::{Instant, sleep};
use tortalk_api::protocol::{BundleLine, BundlePool, RequestError};
use tortalk_engine::files::FileInput;
use tortalk_engine::files::bundle::{BundleQuery, PoolListing};
use tortalk_mesh::Keyring;
use tortalk_model::entropy;
use tortalk_model::wrapper::{Wrapper, WrapperId, pack_head};
use tortalk_profile::entropy::OsEntropy;

use super::BATCH_WRAPPERS;
use super::folder::{BundleFolder, Kind, Name, NewFile, describe};
use super::pieces::RESERVED_BYTES;
use crate::Transfers;

/// The longest that the courier waits for proofs of work and for an uplink's answers.
const BUSY_WAIT_MAX: Duration = Duration::from_secs(60);
const BUSY_POLL_INTERVAL: Duration = Duration::from_millis(250);

impl Transfers {
    /// Returns the ids in the pool, if this node carries for everyone.
    pub(super) async fn pooled_ids(&self) -> Result<Option<Vec<WrapperId>>, RequestError> {
        Ok(self.ask(BundleQuery::Pool).await?.map(|listing| listing.ids))
    }

    pub(super) async fn hand_to_pool(&self, all: Vec<Wrapper>) -> Result<(), RequestError> {
        self.context.request(|answer| FileInput::Pooled(all, answer)).await.map(drop)
    }

    /// Counts the wrappers that the drive has added to a pool with these ids.
    pub(super) async fn finish_taking_pools(
        &self,
        before: &[WrapperId],
    ) -> Result<BundlePool, RequestError> {
        // An uplink polls for a courier who has brought nothing, too.
        self.hand_to_pool(Vec::new()).await?;
        let (ids, mut line) = (self.pooled_ids().await?.unwrap_or_default(), BundlePool::default());
        line.taken = ids.iter().filter(|id| before.binary_search(id).is_err()).count() as u64;
        Ok(line)
    }

    /// Writes the whole pool, or nothing if the drive lacks room for it.
    // req: WRP-41
    pub(super) async fn leave_pool(
        &self,
        folder: &Arc<BundleFolder>,
        keyring: &Keyring,
        line: &mut BundleLine,
    ) -> Result<(), RequestError> {
        let Some(PoolListing { ids, is_busy, .. }) = self.settled_pool().await? else {
            return Ok(());
        };
        let name = Name::new(Kind::Pool, entropy::array(&mut OsEntropy), 0, keyring);
        let writer = Arc::clone(folder);
        let begin = move || {
            let mut file = writer.create(name)?;
            file.write_all(&pack_head(0)).map(|()| file)
        };
        let (mut file, mut left) = (self.context.blocking(begin).await, 0);
        for batch in ids.chunks(BATCH_WRAPPERS) {
            let Ok(open) = file else { break };
            let all = self.ask(|reply| BundleQuery::Pooled(batch.to_vec(), reply)).await?;
            left += all.len() as u64;
            let folder = Arc::clone(folder);
            file = self.context.blocking(move || append(&folder, open, &all)).await;
        }
        let finish = move || {
            let mut file = file?;
            file.overwrite_start(&pack_head(file.written()))?;
            file.finish()
        };
        let (written, pool) =
            (self.context.blocking(finish).await, line.pool.get_or_insert_default());
        pool.is_unfinished = is_busy;
        match written {
            Ok(()) => pool.left = left,
            Err(error) => pool.failure = Some(describe(&error)),
        }
        Ok(())
    }

    async fn settled_pool(&self) -> Result<Option<PoolListing>, RequestError> {
        let deadline = Instant::now() + BUSY_WAIT_MAX;
        loop {
            let listing = self.ask(BundleQuery::Pool).await?;
            if !listing.as_ref().is_some_and(|listing| listing.is_busy)
                || Instant::now() >= deadline
            {
                return Ok(listing);
            }
            sleep(BUSY_POLL_INTERVAL).await;
        }
    }
}

fn append(folder: &BundleFolder, mut file: NewFile, all: &[Wrapper]) -> io::Result<NewFile> {
    let bytes: u64 = all.iter().map(|wrapper| wrapper.as_bytes().len() as u64).sum();
    if folder.free_bytes() < bytes + RESERVED_BYTES {
        return Err(io::ErrorKind::StorageFull.into());
    }
    all.iter().try_for_each(|wrapper| file.write_all(wrapper.as_bytes()))?;
    Ok(file)
}
