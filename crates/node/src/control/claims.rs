//! The note in which a node lists the contacts whose recovery code was used twice.
//!
//! [`NodeEvent::PlaceClaimed`] reaches only the clients that are connected at that moment. The note
//! lets later ones warn too, until the user next verifies the contact. It has one identity per
//! line.

use std::collections::BTreeSet;

use super::event::NodeEvent;
use super::protocol::{Request, Response};
use crate::entropy::OsEntropy;
use crate::profile::{NoteError, Profile};

const NOTE: &str = "tortalk.claimed";
/// The claimants that were reported. They repeat their claim after each restart, which must not
/// bring back a warning that the user has settled.
const CLAIMANTS_NOTE: &str = "tortalk.claimants";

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
    match event {
        NodeEvent::PlaceClaimed { identity, by, .. } => {
            let mut claimants = parse(profile.note(CLAIMANTS_NOTE).ok().flatten().as_deref());
            if !claimants.insert(by.clone()) {
                return Ok(());
            }
            replace(profile, None, Some(identity))?;
            write(profile, CLAIMANTS_NOTE, claimants)
        }
        NodeEvent::ContactMoved { before, identity, .. } => {
            replace(profile, Some(before), Some(identity))
        }
        // This settles nothing, so the claim counts again if the contact is added again.
        NodeEvent::ContactRemoved { identity }
            if parse(profile.note(NOTE)?.as_deref()).contains(identity) =>
        {
            settle(profile, identity)?;
            write(profile, CLAIMANTS_NOTE, BTreeSet::new())
        }
        _ => Ok(()),
    }
}

/// Removes a contact from the note.
pub(crate) fn settle(profile: &Profile, identity: &str) -> Result<(), NoteError> {
    replace(profile, Some(identity), None)
}

/// Lists `new` instead of `old`. Changes nothing if `old` is given and is not listed.
fn replace(profile: &Profile, old: Option<&str>, new: Option<&str>) -> Result<(), NoteError> {
    let mut claimed = parse(profile.note(NOTE)?.as_deref());
    if old.is_some_and(|old| !claimed.remove(old)) {
        return Ok(());
    }
    claimed.extend(new.map(str::to_owned));
    write(profile, NOTE, claimed)
}

fn write(profile: &Profile, note: &str, identities: BTreeSet<String>) -> Result<(), NoteError> {
    profile.keep_note(note, &Vec::from_iter(identities).join("\n"), &mut OsEntropy)
}

fn parse(text: Option<&str>) -> BTreeSet<String> {
    text.unwrap_or_default().lines().map(str::to_owned).collect()
}
