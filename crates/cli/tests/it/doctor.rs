//! Ten faults, each brought about on a network of this test's own; the first
//! line of `tortalk doctor` has to be the one that docs/doctor.md has for it.
//!
//! Each test begins with the same people on the same network and "everything
//! looks right", and ends so when the fault is taken out again and nothing else
//! is changed. So it is the fault that makes the line.

mod asking;
mod certificates;
mod copies;
mod firewalls;
mod here;
pub(crate) mod lan;
mod networks;
mod people;
mod relays;
mod table;
mod tor;
