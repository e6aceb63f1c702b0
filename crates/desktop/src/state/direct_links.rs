//! Direct links through NATs: their state for each contact, and the user's consent.

use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{
    DirectConsent, DirectLink, DirectReason, DirectState, ErrorKind, Request,
};

use super::{Effect, NoticeScope, Page, PersonId, RequestFailure, RequestTag, State};
use crate::notice_text::NoticeText;

/// Takes the place of a message id in the notification about a request, so that withdrawing it
/// leaves the notification about a later message alone.
const NOTIFICATION_ID: &str = "direct link";

/// A decision about direct links with a contact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DirectLinkAction {
    /// Changes the setting.
    SetConsent(DirectConsent),
    /// Consents to one attempt.
    Connect,
    /// Declines, ends the attempt or closes the link.
    Disconnect,
}

impl State {
    /// Returns the state of direct links with a contact. An older node reports none.
    pub fn direct_link(&self, who: &PersonId) -> Option<DirectLink> {
        let mut link = self.direct_links.get(who)?.clone();
        // The node checks only that the user's card names a relay, where the answer would arrive.
        let is_offered =
            matches!(link.state, DirectState::Idle | DirectState::Suggested | DirectState::Failed);
        if is_offered && self.are_relays_down() {
            (link.state, link.reason) = (DirectState::Unavailable, Some(DirectReason::NoOwnRelay));
        }
        Some(link)
    }

    /// True if a contact's request for a direct link waits for the user's decision.
    pub fn asks_for_direct_link(&self, who: &PersonId) -> bool {
        self.direct_links.get(who).is_some_and(|link| link.state == DirectState::Asked)
    }

    pub(super) fn handle_direct_link_action(
        &mut self,
        contact: PersonId,
        action: DirectLinkAction,
    ) -> Vec<Effect> {
        self.drop_notice(&self.direct_link_notice_scope(&contact));
        let who = contact.selector();
        let request = match action {
            DirectLinkAction::SetConsent(consent) => Request::SetDirectConsent { who, consent },
            DirectLinkAction::Connect => Request::Connect { who },
            DirectLinkAction::Disconnect => Request::Disconnect { who },
        };
        vec![Effect::Request(request, RequestTag::DirectLinkChanged(contact))]
    }

    /// Requests the state that the open page shows: a contact page, or a chat's waiting files.
    pub(super) fn request_direct_link_in_view(&self) -> Option<Effect> {
        match &self.page {
            Page::Contact(who) => Some(request_one(who)),
            Page::Chat(who) if self.direct_links.contains_key(who) => Some(request_one(who)),
            _ => None,
        }
    }

    pub(super) fn on_direct_links(&mut self, links: Vec<DirectLink>) -> Vec<Effect> {
        let links = links.into_iter().map(|link| (PersonId::new(&link.identity), link));
        let before = std::mem::replace(&mut self.direct_links, links.collect());
        let asked = before.into_iter().filter(|(_, link)| link.state == DirectState::Asked);
        let ended = asked.map(|(who, _)| who).filter(|who| !self.asks_for_direct_link(who));
        ended.map(withdraw_notification).collect()
    }

    pub(super) fn on_direct_link(&mut self, link: DirectLink) -> Vec<Effect> {
        let who = PersonId::new(&link.identity);
        let was_asking = self.asks_for_direct_link(&who);
        self.direct_links.insert(who.clone(), link);
        match (was_asking, self.asks_for_direct_link(&who)) {
            (false, true) => self.notify_of_direct_request(who).into_iter().collect(),
            (true, false) => vec![withdraw_notification(who)],
            _ => Vec::new(),
        }
    }

    pub(super) fn on_direct_link_rejected(
        &mut self,
        who: &PersonId,
        refusal: RequestFailure,
    ) -> Vec<Effect> {
        let line = match refusal.kind {
            // The usual text for this kind is about messages.
            ErrorKind::NotAllowed => NoticeText::detailed("direct-refused", refusal.line),
            _ => refusal.into(),
        };
        self.show_error(self.direct_link_notice_scope(who), line);
        vec![request_one(who)]
    }

    /// A chat has one notification. That of an unread message stays, since it leads to the request.
    fn notify_of_direct_request(&self, who: PersonId) -> Option<Effect> {
        let person = self.people.get(&who).filter(|person| person.unread == 0)?;
        self.should_notify(&who).then(|| Effect::NotifyDirectRequest {
            who,
            name: person.name.clone(),
            id: NOTIFICATION_ID,
        })
    }

    fn direct_link_notice_scope(&self, who: &PersonId) -> NoticeScope {
        match &self.page {
            Page::Contact(shown) if shown == who => NoticeScope::Page,
            _ => NoticeScope::Chat(who.clone()),
        }
    }
}

/// True if the event may change whether a direct link is available or needed. The node reports
/// such changes only for the contacts with whom it has dealt with one since it started.
pub(super) const fn may_change_availability(event: &NodeEvent) -> bool {
    matches!(
        event,
        NodeEvent::Contact { .. }
            | NodeEvent::PeerUp { .. }
            | NodeEvent::PeerDown { .. }
            | NodeEvent::Safety(_)
            | NodeEvent::RelayUp { .. }
            | NodeEvent::RelayDown { .. }
            | NodeEvent::RelayAdopted { .. }
            | NodeEvent::ContactRelay {}
    )
}

pub(super) fn request_one(who: &PersonId) -> Effect {
    Effect::Request(Request::DirectLink { who: who.selector() }, RequestTag::DirectLinks)
}

fn withdraw_notification(who: PersonId) -> Effect {
    Effect::ReviseNotification { who, message_id: NOTIFICATION_ID.to_owned(), text: None }
}
