//! The exchange with a drive: taking what is there for this profile, and leaving what waits
//! (spec/wrappers.md, section 5).
//!
//! - `envelopes`: wrapping the envelopes that wait, in batches
//! - `folder`: the files of a bundle, and writing one so that a pulled drive loses nothing
//! - `leaving`: writing what waits, and deleting what does not
//! - `pieces`: the parts that hold a file's pieces
//! - `pool`: the wrappers that are carried for everyone
//! - `times`: the constant time of the files

mod envelopes;
mod folder;
mod leaving;
mod pieces;
mod pool;
mod times;

use std::io::{self, BufReader};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use tortalk_api::protocol::{BundleLine, ErrorKind, RequestError, Response};
use tortalk_engine::files::bundle::{BundleQuery, ReadKey, Unwrapped};
use tortalk_engine::files::{FileInput, Reply};
use tortalk_mesh::Keyring;
use tortalk_model::limits::pool::{POOL_BYTES_MAX, WORK_MIN};
use tortalk_model::wrapper::{PackReader, Wrapper};
use tortalk_records::FileStatus;

use crate::Transfers;
use crate::context::lock;
use crate::disk;
use folder::{BundleFolder, Kind, Name};

/// The wrappers that are in memory at once.
const BATCH_WRAPPERS: usize = 64;

#[derive(Default)]
pub(crate) struct Bundles {
    /// Held for a whole exchange.
    turn: tokio::sync::Mutex<()>,
    current: Mutex<std::sync::Weak<BundleFolder>>,
}

impl Bundles {
    /// Returns the folder of the running exchange.
    pub(crate) fn current(&self) -> Option<Arc<BundleFolder>> {
        lock(&self.current).upgrade()
    }
}

impl Transfers {
    pub(crate) async fn exchange_bundle(&self, path: PathBuf) -> Result<Response, RequestError> {
        let _turn = self.bundles.turn.lock().await;
        // This starts the state machine, whose keys are asked for next.
        self.hand_in(Vec::new()).await?;
        let (keys, keyring) = self.ask(BundleQuery::Keys).await?;
        let shown = path.display().to_string();
        let folder =
            self.context.blocking(move || BundleFolder::open(&path)).await.map_err(|error| {
                RequestError::new(
                    ErrorKind::FileFailed,
                    format!("cannot use {shown}: {}", folder::describe(&error)),
                )
            })?;
        let folder = Arc::new(folder);
        *lock(&self.bundles.current) = Arc::downgrade(&folder);

        let exchanged = self.take_and_leave(&folder, (keys.into(), keyring)).await;
        // Reading has changed times too, even if the exchange has failed.
        self.context.blocking(move || folder.reset_times()).await;
        Ok(Response::Bundle(Box::new(exchanged?)))
    }

    async fn take_and_leave(
        &self,
        folder: &Arc<BundleFolder>,
        (keys, keyring): (Arc<[ReadKey]>, Arc<Keyring>),
    ) -> Result<BundleLine, RequestError> {
        let mut line = BundleLine::default();
        let held_before = self.pooled_ids().await?;
        for name in folder.names().filter(|name| !name.is_of(&keyring)) {
            let reader = match name.kind {
                Kind::Messages => PackReader::default(),
                Kind::Pool => PackReader::of_pool(WORK_MIN),
                _ => continue,
            };
            let keeps_wrappers = name.kind == Kind::Pool && held_before.is_some();
            line.messages_taken +=
                self.take_messages(folder, name, (reader, keeps_wrappers), &keys).await?;
        }
        if let Some(before) = held_before {
            line.pool = Some(self.finish_taking_pools(&before).await?);
        }
        self.take_files(folder, &mut line).await?;
        self.hand_in(Vec::new()).await?;
        self.leave(folder, keyring, &mut line).await?;
        line.damaged = folder.damaged();
        Ok(line)
    }

    async fn ask<T: Send + 'static>(
        &self,
        query: impl FnOnce(Reply<T>) -> BundleQuery,
    ) -> Result<T, RequestError> {
        self.context.look_up(|reply| FileInput::Bundle(query(reply))).await
    }

    async fn hand_in(&self, all: Vec<Unwrapped>) -> Result<(), RequestError> {
        self.context.request(|answer| FileInput::Unwrapped(all, answer)).await.map(drop)
    }

    /// Returns the number of envelopes that were new.
    async fn take_messages(
        &self,
        folder: &BundleFolder,
        name: Name,
        (reader, keeps_wrappers): (PackReader, bool),
        keys: &Arc<[ReadKey]>,
    ) -> Result<u64, RequestError> {
        let path = folder.path_of(name);
        let Ok(file) = self.context.blocking(move || disk::open_regular(&path)).await else {
            folder.record_damage(name);
            return Ok(0);
        };
        let (mut pack, mut taken) = (Pack::new(file, name.kind, reader), 0);
        while !pack.has_ended {
            let keys = Arc::clone(keys);
            let (wrappers, opened);
            ((wrappers, opened), pack) =
                self.context.blocking(move || (pack.read_next(&keys), pack)).await;
            let ids = Vec::from_iter(opened.iter().filter_map(|one| Some(one.envelope()?.id())));
            if keeps_wrappers && !wrappers.is_empty() {
                self.hand_to_pool(wrappers).await?;
            }
            if !opened.is_empty() {
                let before = self.ask(|reply| BundleQuery::Seen(ids.clone(), reply)).await?;
                self.hand_in(opened).await?;
                taken +=
                    self.ask(|reply| BundleQuery::Seen(ids, reply)).await?.saturating_sub(before);
            }
        }
        if !pack.reader.is_whole() {
            folder.record_damage(name);
        }
        Ok(taken as u64)
    }

    async fn take_files(
        &self,
        folder: &BundleFolder,
        line: &mut BundleLine,
    ) -> Result<(), RequestError> {
        let mut downloads = self.downloads();
        downloads.retain(|job| {
            job.record.status != FileStatus::Complete
                && folder.has(Kind::Pieces, job.contents.key().bundle_name())
        });
        let names = Vec::from_iter(downloads.iter().map(|job| job.record.name));
        self.download_from_drive(&names).await;
        for status in self.ask(|reply| BundleQuery::Statuses(names, reply)).await? {
            match status {
                FileStatus::Complete => line.files_taken += 1,
                FileStatus::Active => line.files_incomplete += 1,
                FileStatus::Undecided | FileStatus::Paused => line.files_undecided += 1,
                FileStatus::Cancelled | FileStatus::Lost | FileStatus::Removed => {}
            }
        }
        Ok(())
    }
}

/// A file of wrappers that is being read.
struct Pack {
    file: BufReader<io::Take<std::fs::File>>,
    reader: PackReader,
    has_ended: bool,
}

impl Pack {
    fn new(file: std::fs::File, kind: Kind, reader: PackReader) -> Self {
        let bytes_max =
            if kind == Kind::Pool { POOL_BYTES_MAX + Wrapper::LEN_MAX } else { usize::MAX };
        let file =
            BufReader::with_capacity(Wrapper::LEN_MAX, io::Read::take(file, bytes_max as u64));
        Self { file, reader, has_ended: false }
    }

    /// Reads on for a bounded time. Returns the wrappers, and what the keys open of them. A read
    /// error ends the file.
    fn read_next(&mut self, keys: &[ReadKey]) -> (Vec<Wrapper>, Vec<Unwrapped>) {
        use io::BufRead as _;
        let (mut all, mut opened) = (Vec::new(), Vec::new());
        for _ in 0..BATCH_WRAPPERS {
            let bytes = self.file.fill_buf().unwrap_or_default();
            let len = bytes.len();
            self.has_ended = len == 0;
            let wrappers =
                if self.has_ended { self.reader.finish() } else { self.reader.push(bytes) };
            self.file.consume(len);
            opened.extend(
                wrappers.iter().filter_map(|one| keys.iter().find_map(|key| key.open(one))),
            );
            all.extend(wrappers);
            if self.has_ended || opened.len() >= BATCH_WRAPPERS {
                break;
            }
        }
        (all, opened)
    }
}
