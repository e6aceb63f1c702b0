//! Blob storage: large encrypted files, kept outside the envelope database and under their own
//! quota, so that they cannot block messages (spec/blobs.md).
//!
//! - `quota`: the limits, and the accounting against them
//! - `storage`: the storage trait
//! - `disk`, `s3`: its implementations
//! - `catalog`: the stored blobs, and every operation on them

mod catalog;
mod disk;
mod quota;
mod s3;
mod storage;

pub(crate) use catalog::{Blob, Catalog, CatalogError};
pub use disk::DiskStorage;
pub(crate) use quota::Account;
pub use quota::BlobQuotas;
pub(crate) use s3::{Bucket, BucketConfig, S3Storage};
pub use storage::{BlobRecord, BlobStorage};

/// The name of the blob directory inside a relay's data directory.
pub const BLOBS_FOLDER: &str = "blobs";
