//! The note that lists the contacts whose recovery code was used twice, one identity per line.
//!
//! The engine answers for it from its stored notices. Earlier versions kept it in a file.

use std::collections::BTreeSet;

use super::protocol::{Request, Response};

pub(crate) const NOTE: &str = "tortalk.claimed";

/// Returns the request that reads the note.
pub fn request() -> Request {
    Request::Kept { key: NOTE.to_owned() }
}

/// Returns the identities in the response to [`request`].
pub fn identities(response: &Response) -> BTreeSet<String> {
    match response {
        Response::Kept { text: Some(text) } => text.lines().map(str::to_owned).collect(),
        _ => BTreeSet::new(),
    }
}
