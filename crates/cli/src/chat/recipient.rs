//! Resolves the chat's recipient, who may not be a contact yet.

use tortalk_node::control::protocol::{ContactLine, Request, Response};

use super::Chat;
use super::connection::{NodeConnection, RequestFailure};
use crate::exit::Failure;
use crate::near::{DISCOVERY_TIMEOUT, retry_until_discovered};
use crate::text;

/// Resolves the recipient. A non-contact given by invite or digits is added and sent a contact
/// request.
pub(super) async fn resolve_recipient(
    link: &NodeConnection<'_>,
    who: &str,
) -> Result<ContactLine, RequestFailure> {
    let ask = || link.request(Request::Contact { who: who.to_owned() });
    let is_unknown = |trouble: &RequestFailure| has_kind(trouble, "unknown_who");
    let answer = match retry_until_discovered(who, DISCOVERY_TIMEOUT, is_unknown, ask).await {
        // Names only match contacts, so this is an invite or digits.
        Err(trouble) if has_kind(&trouble, "not_a_contact") => {
            let (address, name, text) = (who.to_owned(), String::new(), String::new());
            link.request(Request::Add { address, name, text }).await?
        }
        answer => answer?,
    };
    match answer {
        Response::Contact { contact } => Ok(contact),
        _ => Err(Failure::unexpected_response().into()),
    }
}

fn has_kind(trouble: &RequestFailure, kind: &str) -> bool {
    matches!(trouble, RequestFailure::Failed(failure) if failure.kind == kind)
}

impl Chat<'_, '_> {
    /// Shows the contact's presence, and a note if they have not accepted us yet.
    pub(super) fn show_presence(&mut self) -> Result<(), Failure> {
        let name = text::one_line(&self.contact.name);
        let here = if self.contact.linked { "is online" } else { "is offline" };
        self.sink.notice(&format!("{name} {here}. Type /help for help."))?;
        if self.contact.has_card || self.contact.standing != "accepted" {
            return Ok(());
        }
        let line =
            format!("{name} has not accepted you yet. Your messages will be sent once they do.");
        self.sink.notice(&line)
    }

    /// Handles an update of the contact.
    pub(super) fn on_contact_changed(&mut self, contact: ContactLine) -> Result<(), Failure> {
        let accepts = contact.has_card && !self.contact.has_card;
        self.contact = contact;
        if !accepts {
            return Ok(());
        }
        let line = format!("{} has accepted you", text::one_line(&self.contact.name));
        self.sink.notice(&line)
    }
}
