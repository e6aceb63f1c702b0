//! The HTTP/1.1 server that a gateway and a relay share: the web app's files, and one WebSocket.
//!
//! It never opens a socket, reads a file after [`Site::load`], or interprets a WebSocket message.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod downloads;
mod http;
mod site;
mod socket;

pub use downloads::Downloads;
pub use http::{Policy, serve};
pub use hyper::body::Bytes;
pub use site::{Site, SiteError};
pub use socket::WebSocket;
