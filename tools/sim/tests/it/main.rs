//! Fixed histories and small samples of the simulator's scenarios.

mod actions;
mod calls;
mod delivery;
mod determinism;
mod direct;
mod files;
mod groups;
mod life;
mod linked;
mod secrecy;
mod town;
mod travels;
mod uplink;
mod ways;
