//! Stores the pieces of attachments and moves them (spec/attachments.md).
//!
//! The engine owns each file's record and gives [`Transfers`] a job for each pending transfer. The
//! engine's scheduler makes the decisions, and a task performs each attempt that it starts.
//! Disk access and hashing run on tokio's blocking threads, so a slow disk delays requests for
//! pieces and never a link.
//!
//! - `service`, `context`, `task`: the scheduler's driver, and what its tasks share
//! - `download`, `upload`: the recipient's and the sender's task
//! - `link`: requesting and serving pieces on one link
//! - `disk`: the encrypted files in the profile, and copies outside it
//! - `requests`: sending, saving and reading a file for a client
//! - `bundle`: the exchange with a drive
//!
//! This crate never touches the database, sends a message or opens a socket, and never logs a
//! file's name.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod bundle;
mod context;
mod disk;
mod download;
mod link;

mod requests;
mod service;
mod task;
mod upload;

pub use context::{EngineRequest, ResponseSender};
pub use disk::FolderListing;
pub use requests::Submitted;
pub use service::Transfers;
pub use tortalk_archive::is_hidden;
pub use tortalk_engine::files::budget::AutoDownload;
pub use tortalk_engine::files::scheduler::LinkScope;
