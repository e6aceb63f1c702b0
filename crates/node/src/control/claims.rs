//! The note in which a node lists the contacts whose recovery code was used twice.
//!
//! [`NodeEvent::PlaceClaimed`] reaches only the clients that are connected at that moment. The note
//! lets later ones warn too. It has one identity per line.

use std::collections::BTreeSet;

use super::event::NodeEvent;
use super::protocol::{Request, Response};
use crate::entropy::OsEntropy;
use crate::profile::{NoteError, Profile};

const NOTE: &str = "tortalk.claimed";

/// Returns the request that reads the note.
pub fn request() -> Request {
    Request::Kept { key: NOTE.to_owned() }
}

/// Returns the identities in the response to [`request`].
pub fn identities(response: &Response) -> BTreeSet<String> {
    match response {
        Response::Kept { text } => parse(text.as_deref()),
        _ => BTreeSet::new(),
    }
}

/// Updates the note for an event. An entry follows its contact to a new key, so that a thief who
/// claimed first cannot clear it with another key change.
pub(crate) fn record(profile: &Profile, event: &NodeEvent) -> Result<(), NoteError> {
    let (old, new) = match event {
        NodeEvent::PlaceClaimed { identity, .. } => (None, Some(identity)),
        NodeEvent::ContactMoved { before, identity, .. } => (Some(before), Some(identity)),
        NodeEvent::ContactRemoved { identity } => (Some(identity), None),
        _ => return Ok(()),
    };
    let mut claimed = parse(profile.note(NOTE)?.as_deref());
    if old.is_some_and(|old| !claimed.remove(old)) {
        return Ok(());
    }
    claimed.extend(new.cloned());
    profile.keep_note(NOTE, &Vec::from_iter(claimed).join("\n"), &mut OsEntropy)
}

fn parse(text: Option<&str>) -> BTreeSet<String> {
    text.unwrap_or_default().lines().map(str::to_owned).collect()
}
