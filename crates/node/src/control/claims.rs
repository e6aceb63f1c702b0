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

pub(crate) const NOTE: &str = "tortalk.claimed";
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

/// The node's access to the note.
#[derive(Debug, Default)]
pub(crate) struct Claims {
    /// Entries that could not be written. Clients take a claim that is not listed for a settled
    /// one, so these are listed all the same.
    unsaved: BTreeSet<String>,
}

impl Claims {
    /// Returns the note's text, including the unsaved entries.
    pub(crate) fn text(&self, profile: &Profile) -> Result<Option<String>, NoteError> {
        if self.unsaved.is_empty() {
            return profile.note(NOTE);
        }
        Ok(Some(join(self.listed(profile))))
    }

    /// Updates the note for an event. An entry follows its contact to a new key, so that a thief
    /// who claimed first cannot clear it with another key change.
    pub(crate) fn record(&mut self, profile: &Profile, event: &NodeEvent) -> Result<(), NoteError> {
        match event {
            NodeEvent::PlaceClaimed { identity, by, .. } => {
                let mut claimants = read(profile, CLAIMANTS_NOTE).unwrap_or_default();
                if !claimants.insert(by.clone()) {
                    return Ok(());
                }
                self.replace(profile, None, Some(identity))?;
                write(profile, CLAIMANTS_NOTE, claimants)
            }
            NodeEvent::ContactMoved { before, identity, .. } => {
                self.replace(profile, Some(before), Some(identity))
            }
            // This settles nothing, so the claim counts again if the contact is added again.
            NodeEvent::ContactRemoved { identity } if self.listed(profile).contains(identity) => {
                self.settle(profile, identity)?;
                write(profile, CLAIMANTS_NOTE, BTreeSet::new())
            }
            _ => Ok(()),
        }
    }

    /// Removes a contact from the note.
    pub(crate) fn settle(&mut self, profile: &Profile, identity: &str) -> Result<(), NoteError> {
        self.replace(profile, Some(identity), None)
    }

    /// Tries again to write the unsaved entries.
    pub(crate) fn retry(&mut self, profile: &Profile) -> Result<(), NoteError> {
        if self.unsaved.is_empty() { Ok(()) } else { self.replace(profile, None, None) }
    }

    fn listed(&self, profile: &Profile) -> BTreeSet<String> {
        &read(profile, NOTE).unwrap_or_default() | &self.unsaved
    }

    /// Lists `new` instead of `old`. Changes nothing if `old` is given and is not listed.
    fn replace(
        &mut self,
        profile: &Profile,
        old: Option<&str>,
        new: Option<&str>,
    ) -> Result<(), NoteError> {
        let mut stored = read(profile, NOTE);
        if let Some(old) = old {
            let was_stored = stored.as_mut().is_ok_and(|stored| stored.remove(old));
            if !self.unsaved.remove(old) && !was_stored {
                return stored.map(drop);
            }
        }
        self.unsaved.extend(new.map(str::to_owned));
        write(profile, NOTE, &stored? | &self.unsaved)?;
        self.unsaved.clear();
        Ok(())
    }
}

fn read(profile: &Profile, note: &str) -> Result<BTreeSet<String>, NoteError> {
    Ok(parse(profile.note(note)?.as_deref()))
}

fn write(profile: &Profile, note: &str, identities: BTreeSet<String>) -> Result<(), NoteError> {
    profile.keep_note(note, &join(identities), &mut OsEntropy)
}

fn join(identities: BTreeSet<String>) -> String {
    Vec::from_iter(identities).join("\n")
}

fn parse(text: Option<&str>) -> BTreeSet<String> {
    text.unwrap_or_default().lines().map(str::to_owned).collect()
}
