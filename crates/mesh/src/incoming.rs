//! Stateless dispatch of input from links and relays to the other components.
//!
//! - `from_peers`, `from_relays`: all input from links and from relays
//! - `receiving`, `fetched`: envelopes from links and from relays
//! - `wrapped`: envelopes and cards from pools and bundles
//! - `capsules`: chained messages and stale notices, from any of these
//! - `requests`: messages from senders who are not contacts
//! - `early_requests`: requests from people who are not yet known to be fellow members

mod actions;
mod answered;
mod capsules;
mod devices;
mod early_requests;
mod fetched;
mod from_invites;
mod from_peers;
mod from_relays;
mod receiving;
mod requests;
mod wrapped;

pub use devices::LINK_REQUEST_MARK;
pub(crate) use early_requests::EarlyRequests;
