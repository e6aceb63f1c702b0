//! The gateway: it lends a node's local network to the web app on phones (spec/web.md).
//!
//! A browser can neither send beacons nor open TCP connections. The gateway serves the page, sends
//! beacons for each phone, and passes byte streams between a phone's WebSocket and the nodes that
//! discovery has found.
//!
//! - `supervisor`: chooses the address, and follows the networks and Safety
//! - `hub`: the phones and discovered nodes of one address
//! - `phone`: one phone's WebSocket
//! - `stream`: one byte stream
//!
//! It never holds a phone's keys, reads a link's content or connects to anything but a node.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod hub;
mod network_name;
mod phone;
mod stream;
mod supervisor;

pub use supervisor::{Gateway, GatewayOptions, LocalNode};
pub use tortalk_webserver::{Downloads, Site, SiteError};
