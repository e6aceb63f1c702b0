//! Blob storage in an S3 bucket, which several relay processes can share.
//!
//! ```text
//! records/ID               the record, in the layout of `disk`
//! pieces/ID/FIRST-COUNT    consecutive pieces from one write
//! drops/DROP_HASH/ID       empty; finds the blobs of a drop token
//! ```
//!
//! The listing of a blob's pieces says which are held, so two processes that write at once lose
//! nothing. The record is created first and deleted last, so every leftover has one and expires.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use data_encoding::HEXLOWER;
use tortalk_rpc::blobs::{BlobId, DropHash, PIECE_BYTES, Piece, PieceSet};

use super::disk::{DiskStorage, encode_record};
use super::storage::{BlobRecord, BlobStorage};

mod bucket;

pub(crate) use bucket::{Bucket, BucketConfig};

/// Maximum blobs whose listing is cached for downloads.
const CACHED_LISTINGS_MAX: usize = 1_024;
/// Maximum size of a record.
const RECORD_BYTES_MAX: u64 = 128 * 1024;

/// The ranges of piece indexes in a blob's objects.
type Runs = Arc<[Range<u32>]>;

pub(crate) struct S3Storage {
    bucket: Bucket,
    listings: Mutex<BTreeMap<BlobId, Runs>>,
}

impl S3Storage {
    pub(crate) const fn new(bucket: Bucket) -> Self {
        Self { bucket, listings: Mutex::new(BTreeMap::new()) }
    }

    /// Reads a record, whose `held` may be out of date.
    fn record(&self, id: &BlobId) -> io::Result<Option<BlobRecord>> {
        let bytes = self.bucket.get(&record_key(id), None, RECORD_BYTES_MAX)?;
        bytes.map(|bytes| DiskStorage::read_record(*id, &bytes[..])).transpose()
    }

    fn list_runs(&self, id: &BlobId) -> io::Result<Runs> {
        let parse = |name: &String| {
            let (first, count) = name.split_once('-')?;
            let first: u32 = first.parse().ok()?;
            Some(first..first.checked_add(count.parse().ok()?)?)
        };
        let runs: Runs = self.bucket.list(&pieces_prefix(id))?.iter().filter_map(parse).collect();
        let mut listings = self.listings();
        if listings.len() >= CACHED_LISTINGS_MAX {
            listings.clear();
        }
        listings.insert(*id, Arc::clone(&runs));
        Ok(runs)
    }

    /// Returns the run that has this piece.
    fn run_with(&self, id: &BlobId, index: u32) -> io::Result<Range<u32>> {
        let find = |runs: &Runs| runs.iter().find(|run| run.contains(&index)).cloned();
        let cached = self.listings().get(id).and_then(find);
        cached.map_or_else(|| Ok(find(&self.list_runs(id)?).ok_or(ErrorKind::NotFound)?), Ok)
    }

    fn listings(&self) -> MutexGuard<'_, BTreeMap<BlobId, Runs>> {
        self.listings.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn list_ids(&self, prefix: &str) -> io::Result<Vec<BlobId>> {
        let parse = |name: &String| HEXLOWER.decode(name.as_bytes()).ok()?.try_into().ok();
        Ok(self.bucket.list(prefix)?.iter().filter_map(parse).map(BlobId::from_bytes).collect())
    }
}

impl BlobStorage for S3Storage {
    fn load(&self) -> io::Result<Vec<BlobRecord>> {
        self.list()?.iter().filter_map(|id| self.find(id).transpose()).collect()
    }

    fn create(&self, record: &BlobRecord) -> io::Result<()> {
        self.bucket.put(&record_key(&record.id), &encode_record(record))?;
        self.bucket.put(&drop_key(record), &[])
    }

    // req: BLB-10
    fn write(&self, record: &BlobRecord, pieces: &[Piece]) -> io::Result<()> {
        // Another process may have deleted the blob.
        self.record(&record.id)?.ok_or(ErrorKind::NotFound)?;
        for run in pieces.chunk_by(|a, b| a.index() + 1 == b.index()) {
            let range = run[0].index()..run[0].index() + run.len() as u32;
            let bytes: Vec<&[u8]> = run.iter().map(|piece| piece.data()).collect();
            self.bucket.put(&run_key(&record.id, &range), &bytes.concat())?;
        }
        self.bucket.put(&record_key(&record.id), &encode_record(record))
    }

    fn read(&self, record: &BlobRecord, mut indexes: &[u32]) -> io::Result<Vec<Piece>> {
        let mut pieces = Vec::with_capacity(indexes.len());
        while let Some(&first) = indexes.first() {
            let run = self.run_with(&record.id, first)?;
            let count = indexes.iter().zip(first..run.end).take_while(|(a, b)| *a == b).count();
            let start = u64::from(first - run.start) * PIECE_BYTES as u64;
            let len = (count * PIECE_BYTES) as u64;
            let bytes =
                self.bucket.get(&run_key(&record.id, &run), Some(start..start + len), len)?;
            let bytes = bytes.ok_or(ErrorKind::NotFound)?;
            if bytes.len() as u64 != len {
                return Err(ErrorKind::UnexpectedEof.into());
            }
            let piece = |(index, data): (u32, &[u8])| {
                Piece::new(index, data.to_vec().into()).expect("the length of a piece")
            };
            pieces.extend((first..).zip(bytes.chunks(PIECE_BYTES)).map(piece));
            indexes = &indexes[count..];
        }
        Ok(pieces)
    }

    fn remove(&self, id: &BlobId) -> io::Result<()> {
        for run in self.list_runs(id)?.iter() {
            self.bucket.delete(&run_key(id, run))?;
        }
        self.listings().remove(id);
        self.record(id)?.iter().try_for_each(|record| self.bucket.delete(&drop_key(record)))?;
        self.bucket.delete(&record_key(id))
    }

    fn free_bytes(&self) -> u64 {
        u64::MAX
    }

    fn is_shared(&self) -> bool {
        true
    }

    fn find(&self, id: &BlobId) -> io::Result<Option<BlobRecord>> {
        let Some(mut record) = self.record(id)? else { return Ok(None) };
        let runs = self.list_runs(id)?;
        let fits = |run: &&Range<u32>| run.end <= record.count;
        record.held = PieceSet::from_ranges(runs.iter().filter(fits).cloned());
        Ok(Some(record))
    }

    fn with_drop_hash(&self, hash: &DropHash) -> io::Result<Vec<BlobId>> {
        self.list_ids(&drops_prefix(hash))
    }

    fn list(&self) -> io::Result<Vec<BlobId>> {
        self.list_ids("records/")
    }
}

fn record_key(id: &BlobId) -> String {
    format!("records/{}", HEXLOWER.encode(id.as_bytes()))
}

fn pieces_prefix(id: &BlobId) -> String {
    format!("pieces/{}/", HEXLOWER.encode(id.as_bytes()))
}

fn run_key(id: &BlobId, run: &Range<u32>) -> String {
    format!("{}{}-{}", pieces_prefix(id), run.start, run.len())
}

fn drops_prefix(hash: &DropHash) -> String {
    format!("drops/{}/", HEXLOWER.encode(hash.as_bytes()))
}

fn drop_key(record: &BlobRecord) -> String {
    drops_prefix(&record.drop_hash) + &HEXLOWER.encode(record.id.as_bytes())
}
