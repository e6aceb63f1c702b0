//! A store that this process writes to: its state, its journal and its background thread.
//!
//! Locks are taken in the order indexer, turn, state. Only the holder of the turn changes the
//! state, so a group can keep reading it without blocking any reader.

use std::collections::BTreeMap;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{
    Arc, Condvar, Mutex, MutexGuard, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard, Weak,
};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use tortalk_sqlite::SqliteError;

use super::disk::Disk;
use super::frame::Draft;
use super::group::Cursors;
use super::indexer::Indexer;
use super::journal::Appender;
use super::segment_files::SegmentFiles;
use super::space::{Space, TAIL_WEIGHT};
use super::state::State;
use super::{SqliteBackend, io_fault, recovery};
use crate::store::StoreError;

/// A frame is indexed after this long at the latest, and its records are then erased.
const TAIL_AGE_MAX: Duration = Duration::from_secs(30);
const UPKEEP_INTERVAL: Duration = Duration::from_secs(1);

/// The stores of this process. An entry without a handle is being closed.
static STORES: Mutex<BTreeMap<PathBuf, Weak<Handle>>> = Mutex::new(BTreeMap::new());
static CLOSED: Condvar = Condvar::new();

/// The owner of an open store, which all writers of one directory share.
pub(super) struct Handle {
    pub(super) store: Arc<OpenStore>,
    key: PathBuf,
    /// Keeps the writers of other processes away.
    lock: File,
}

impl Handle {
    pub(super) fn open(backend: &SqliteBackend) -> Result<Arc<Self>, StoreError> {
        let files = SegmentFiles::beside(&backend.path);
        let key = files.folder().canonicalize().map_err(io_fault)?;
        let is_closing = |stores: &mut BTreeMap<PathBuf, Weak<Self>>| {
            stores.get(&key).is_some_and(|handle| handle.strong_count() == 0)
        };
        let mut stores = lock(&STORES);
        while let Some(handle) = stores.get(&key) {
            if let Some(handle) = handle.upgrade() {
                return Ok(handle);
            }
            stores = CLOSED.wait_while(stores, is_closing).unwrap_or_else(PoisonError::into_inner);
        }
        let lock = files.lock_for_writing().map_err(io_fault)?;
        let store = OpenStore::open(backend, files)?;
        let handle = Arc::new(Self { store, key: key.clone(), lock });
        stores.insert(key, Arc::downgrade(&handle));
        Ok(handle)
    }

    /// Returns the store of this directory, if this process writes to it.
    pub(super) fn find(folder: &Path) -> Option<Arc<Self>> {
        let key = folder.canonicalize().ok()?;
        lock(&STORES).get(&key)?.upgrade()
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        let _reported = lock(&self.store.thread).take().map(JoinHandle::join);
        // After a failure, the next start replays the journal.
        let _failed = self.store.checkpoint();
        // Closing is not enough while a freshly forked child holds a copy of the descriptor.
        let _released_when_closed = self.lock.unlock();
        lock(&STORES).remove(&self.key);
        CLOSED.notify_all();
    }
}

/// The right to write the journal and to change the state.
pub(super) struct Turn {
    appender: Appender,
    /// The limit for all mailboxes together, as last named by a group.
    pub(super) quota: u64,
    pub(super) cursors: Cursors,
    /// The time of the tail's first frame.
    tail_since: Option<Instant>,
    /// The time of the last upkeep, and the number of frames then.
    upkeep: (Instant, u64),
}

pub(super) struct OpenStore {
    pub(super) files: SegmentFiles,
    indexer: Mutex<Indexer>,
    turn: Mutex<Turn>,
    state: RwLock<State>,
    this: Weak<Self>,
    thread: Mutex<Option<JoinHandle<()>>>,
    is_erasure_due: AtomicBool,
    /// The result of the background thread's last round.
    background: Mutex<Result<(), StoreError>>,
}

impl OpenStore {
    fn open(backend: &SqliteBackend, files: SegmentFiles) -> Result<Arc<Self>, StoreError> {
        let mut connection = backend.connect()?;
        let (state, appender) = recovery::recover(&mut connection, &files)?;
        let turn = Turn {
            appender,
            quota: u64::MAX,
            cursors: Cursors::START,
            tail_since: Some(Instant::now()),
            upkeep: (Instant::now(), 0),
        };
        let indexer = Mutex::new(Indexer::new(connection, &backend.path)?);
        let store = Arc::new_cyclic(|this| Self {
            indexer,
            files,
            turn: Mutex::new(turn),
            state: RwLock::new(state),
            this: Weak::clone(this),
            thread: Mutex::new(None),
            is_erasure_due: AtomicBool::new(false),
            background: Mutex::new(Ok(())),
        });
        store.indexer().index(&store)?;
        Ok(store)
    }

    pub(super) const fn state(&self) -> &RwLock<State> {
        &self.state
    }

    pub(super) fn turn(&self) -> MutexGuard<'_, Turn> {
        lock(&self.turn)
    }

    pub(super) fn read(&self) -> RwLockReadGuard<'_, State> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn write(&self, _: &mut Turn) -> RwLockWriteGuard<'_, State> {
        self.state.write().unwrap_or_else(PoisonError::into_inner)
    }

    /// Makes a group durable, and then visible.
    pub(super) fn commit(
        &self,
        turn: &mut Turn,
        draft: Draft,
        disk: Disk,
    ) -> Result<(), StoreError> {
        let (frame, bytes) = draft.finish().ok_or(SqliteError::Full)?;
        let segment_bytes = Space::new(&self.read(), disk, turn.quota).segment_bytes();
        turn.appender.append(frame.start, &bytes, segment_bytes).map_err(io_fault)?;
        turn.tail_since.get_or_insert_with(Instant::now);
        let mut state = self.write(turn);
        if frame.payload().len > 0 {
            state.recent.push(frame.start, bytes);
        }
        state.apply(frame);
        if state.checkpoint.is_none() && Space::new(&state, disk, turn.quota).is_checkpoint_due() {
            drop(state);
            self.start_checkpoint(turn);
            self.wake();
        }
        Ok(())
    }

    /// Waits for the previous checkpoint if the tail has outgrown its memory.
    pub(super) fn limit_tail(&self) -> Result<(), StoreError> {
        if self.read().tail.weight() >= TAIL_WEIGHT + TAIL_WEIGHT / 4 {
            self.indexer().index(self)?;
            self.start_checkpoint(&mut self.turn());
            self.wake();
        }
        Ok(())
    }

    /// Indexes every frame, and erases everything that is deleted.
    pub(super) fn checkpoint(&self) -> Result<(), StoreError> {
        let mut indexer = self.indexer();
        let earlier = indexer.index(self);
        self.start_checkpoint(&mut self.turn());
        let indexed = earlier.and_then(|()| indexer.index(self));
        indexer.eraser.collect(self);
        // Erasure frees space, also for a checkpoint that has failed.
        let erased = indexer.erase(self);
        indexed.and(erased)
    }

    pub(super) fn is_upkeep_overdue(&self) -> bool {
        self.turn().upkeep.0.elapsed() >= UPKEEP_INTERVAL
    }

    /// Starts the indexing and erasure that are due. Call it about once a second.
    pub(super) fn keep_up(&self) -> Result<(), StoreError> {
        match self.try_keep_up() {
            // Groups report the lack of room, and go on as long as the journal has some.
            Err(StoreError::Fault(SqliteError::Full)) => Ok(()),
            result => result,
        }
    }

    fn try_keep_up(&self) -> Result<(), StoreError> {
        let disk = Disk::below(self.files.folder());
        let mut turn = self.turn();
        let state = self.read();
        let space = Space::new(&state, disk, turn.quota);
        let (is_full, reserve, frames) =
            (space.is_full(), space.journal_reserve(), state.end.number);
        let has_closed_segment = state.indexed.segment != state.end.segment;
        let needs_dead_segments = space.needs_dead_segments();
        drop(state);
        turn.appender.reserve(reserve);
        let (_, previous) = std::mem::replace(&mut turn.upkeep, (Instant::now(), frames));
        self.write(&mut turn).recent.drop_before(previous);
        let has_evicted = turn.cursors.has_evicted();
        if has_evicted || turn.tail_since.is_some_and(|since| since.elapsed() >= TAIL_AGE_MAX) {
            self.start_checkpoint(&mut turn);
        }
        if self.read().checkpoint.is_none() {
            turn.cursors.resume_eviction();
        }
        drop(turn);
        // Senders are refused until this is done, or would be before a background thread finishes.
        if needs_dead_segments || is_full && (has_closed_segment || has_evicted) {
            return self.checkpoint();
        }
        let is_indexing = self.read().checkpoint.is_some();
        let indexer = self.indexer.try_lock().ok().filter(|_| !is_indexing);
        match indexer.filter(|indexer| is_full || indexer.eraser.is_brief()) {
            Some(mut indexer) => {
                *lock(&self.background) = Ok(());
                indexer.erase(self).and_then(|()| indexer.check_lock())
            }
            None => {
                self.is_erasure_due.store(true, Ordering::Relaxed);
                self.wake();
                lock(&self.background).clone()
            }
        }
    }

    fn start_checkpoint(&self, turn: &mut Turn) {
        let mut state = self.write(turn);
        if state.checkpoint.is_none() {
            state.start_checkpoint();
            turn.tail_since = None;
        }
    }

    /// Starts the background thread unless it runs. The next upkeep repeats a call that is missed.
    fn wake(&self) {
        let mut thread = lock(&self.thread);
        let is_idle = thread.as_ref().is_none_or(JoinHandle::is_finished);
        let Some(store) = self.this.upgrade().filter(|_| is_idle) else { return };
        let builder = std::thread::Builder::new().name("indexer".to_owned());
        *thread = builder.spawn(move || *lock(&store.background) = store.work()).ok();
    }

    fn work(&self) -> Result<(), StoreError> {
        loop {
            let mut indexer = self.indexer();
            let mut result = indexer.index(self);
            if self.is_erasure_due.swap(false, Ordering::Relaxed) {
                let erased = indexer.erase(self);
                result = result.and(erased);
            }
            if result.is_err() || self.read().checkpoint.is_none() {
                return result;
            }
        }
    }

    fn indexer(&self) -> MutexGuard<'_, Indexer> {
        lock(&self.indexer)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
