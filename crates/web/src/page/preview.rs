//! Describes the link with which a page was opened, before it has a profile.

use serde_json::json;
use tortalk_keys::invite::{GroupLink, Invite};

use crate::{Failure, Page};

impl Page {
    /// Returns, as JSON, the person or the group of a link.
    ///
    /// # Errors
    /// `bad_address`.
    pub fn preview(&mut self, text: &str, _origin: &str) -> Result<String, Failure> {
        if let Ok(GroupLink { group, name, .. }) = GroupLink::find(text) {
            let group = json!({ "identity": group.to_string(), "name": name, "is_group": true });
            return Ok(group.to_string());
        }
        let invite = Invite::find(text).map_err(|error| Failure::new("bad_address", error))?;
        Ok(json!({ "identity": invite.identity().to_string(), "name": "" }).to_string())
    }
}
