//! What links and relays bring, and to which part each of it goes. It has no state.
//!
//! - `from_peers`, `from_relays`: all that they say
//! - `receiving`, `fetched`: an envelope from the one and from the other
//! - `requests`: what is in it, where its sender is no contact

mod fetched;
mod from_peers;
mod from_relays;
mod receiving;
mod requests;
