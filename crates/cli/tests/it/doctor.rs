//! Ten failures, each induced on a network private to the test. The first line of `tortalk doctor`
//! must be the one that docs/reference/doctor.md lists for it.
//!
//! Each test starts with the same users on the same network and "everything looks right", and ends
//! that way once the failure is removed with nothing else changed. This shows that the failure
//! causes the line.

mod certificates;
mod copies;
mod firewalls;
pub(crate) mod lan;
mod local_host;
mod networks;
pub(crate) mod people;
mod profile_access;
pub(crate) mod relays;
pub(crate) mod table;
mod tor;
