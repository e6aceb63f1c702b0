//! The relay's policy, without sockets, files, clocks or randomness.
//!
//! Time and random bytes are arguments, so that the service and a simulator decide identically.
//! Nothing here depends on gRPC.
//!
//! - [`config`]: the operator's configuration
//! - [`access`]: admission of new mailboxes, exempt networks and trusted proxies
//! - [`quota`]: admission of an envelope to a mailbox, and its sequence number
//! - [`sync`]: accepting a stream of envelopes and responding to it
//! - [`pull`]: an owner's stream: proof, window and acknowledgements
//! - [`info`]: the relay's self-description
//! - [`errand`]: which envelopes a fetch concerns, and which answers an uplink gets
//! - [`call_bridges`]: pairing the two streams of a voice call
//! - [`origin`]: classification of clients for limits
//! - [`rate`], [`connections`]: rate and connection limits for unauthenticated clients

pub mod access;
pub mod call_bridges;
pub mod config;
pub mod connections;
pub mod errand;
pub mod info;
pub(crate) mod limit;
pub mod origin;
pub mod preface;
pub mod pull;
pub mod quota;
pub mod rate;
pub mod sync;
