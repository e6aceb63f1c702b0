//! Resolves the chat's recipient, who may not be a contact yet.

use tortalk_client::views::english;
use tortalk_node::control::protocol::{
    ContactLine, NOTE_TO_SELF, NOTE_TO_SELF_IDENTITY, Request, Response, Severity,
};

use super::Chat;
use super::connection::{NodeConnection, RequestFailure};
use super::sink::ChatSink;
use crate::exit::Failure;
use crate::near::{DISCOVERY_TIMEOUT, retry_until_discovered};
use crate::notices;
use crate::text;

/// Resolves the recipient. A non-contact given by invite or digits is added and sent a contact
/// request.
pub(super) async fn resolve_recipient(
    link: &NodeConnection<'_>,
    sink: &mut ChatSink,
    who: &str,
) -> Result<ContactLine, RequestFailure> {
    crate::linking_code::refuse(who)?;
    if who.trim().eq_ignore_ascii_case(NOTE_TO_SELF) {
        return stand_in(link, NOTE_TO_SELF).await;
    }
    if crate::groups::is_selector(who) {
        let unread = match link.request(Request::Group { group: who.to_owned() }).await? {
            Response::Group(group) => group.unread,
            _ => 0,
        };
        return Ok(ContactLine { unread, ..stand_in(link, who).await? });
    }
    let ask = || link.request(Request::Contact { who: who.to_owned() });
    let is_unknown = |trouble: &RequestFailure| has_kind(trouble, "unknown_who");
    let answer = match retry_until_discovered(who, DISCOVERY_TIMEOUT, is_unknown, ask).await {
        // Names only match contacts, so this is an invite or digits.
        Err(trouble) if has_kind(&trouble, "not_a_contact") => {
            // Only a stranger's view has these warnings.
            if !sink.is_json() {
                let view = link.view(who).await?;
                for notice in
                    view.notices.iter().filter(|notice| notice.severity == Severity::Danger)
                {
                    sink.styled_notice(notices::style(notice), &english(&notice.text))?;
                }
            }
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

/// Describes Note to self or a group as a contact about whom there is nothing to warn.
async fn stand_in(link: &NodeConnection<'_>, who: &str) -> Result<ContactLine, RequestFailure> {
    let request = Request::Conversation { who: who.to_owned() };
    let Response::Conversation { conversation } = link.request_items(request).await? else {
        return Err(Failure::unexpected_response().into());
    };
    Ok(ContactLine {
        identity: conversation.identity,
        name: conversation.name,
        standing: "accepted".to_owned(),
        verified: true,
        has_card: true,
        relays: 0,
        linked: false,
        unread: 0,
        missing: 0,
        identity_before: None,
        added_at: 0,
        wanted_name: None,
    })
}

fn has_kind(trouble: &RequestFailure, kind: &str) -> bool {
    matches!(trouble, RequestFailure::Failed(failure) if failure.kind == kind)
}

impl Chat<'_, '_> {
    /// Shows the contact's presence, and a note if they have not accepted us yet.
    pub(super) fn show_presence(&mut self) -> Result<(), Failure> {
        let name = text::one_line(&self.contact.name);
        let here = match self.contact.linked {
            _ if self.contact.identity == NOTE_TO_SELF_IDENTITY => "stays in this profile",
            _ if self.is_group => "is a group",
            true => "is online",
            false => "is offline",
        };
        self.sink.notice(&format!("{name} {here}. Type /help for help."))?;
        if self.contact.has_card || self.contact.standing != "accepted" {
            return Ok(());
        }
        let line =
            format!("{name} has not accepted you yet. Your messages will be sent once they do.");
        self.sink.notice(&line)
    }

    /// Continues the chat with the contact's new identity.
    pub(super) async fn on_contact_moved(
        &mut self,
        identity: String,
    ) -> Result<(), RequestFailure> {
        self.contact.identity_before =
            Some(std::mem::replace(&mut self.contact.identity, identity));

        // Messages under the new identity may have arrived already.
        self.catch_up().await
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
