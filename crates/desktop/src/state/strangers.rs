//! The contact requests and the users nearby.

use tortalk_node::control::protocol::{NearbyLine, Request, RequestedLine};

use super::{Effect, NearbyPeer, Page, PersonId, RequestTag, State};

const REQUEST_FACES: Effect = Effect::Request(Request::Strangers, RequestTag::Nearby);

impl State {
    pub(super) fn on_requests(&mut self, requests: Vec<RequestedLine>) -> Vec<Effect> {
        let mut effects = self.notify_of_requests(&requests);
        let before = std::mem::replace(&mut self.requests, requests);
        for who in before.iter().map(|request| PersonId::new(&request.identity)) {
            if !self.has_request_from(&who) {
                if self.page == Page::Request(who.clone()) {
                    self.page = Page::Empty;
                }
                effects.push(Effect::WithdrawNotification(who));
            }
        }
        effects.extend((!self.requests.is_empty()).then_some(REQUEST_FACES));
        if let Page::Hello(who) = &self.page
            && self.has_request_from(who)
        {
            self.page = Page::Request(who.clone());
        }
        effects
    }

    pub(super) fn on_nearby(&mut self, people: &[NearbyLine]) -> Option<Effect> {
        let strangers = people.iter().filter(|line| line.contact.is_none());
        self.nearby =
            strangers.map(NearbyPeer::from_line).map(|one| (one.id.clone(), one)).collect();
        (!self.nearby.is_empty()).then_some(REQUEST_FACES)
    }

    /// Keeps a new contact from being listed twice until the lists of strangers have followed.
    pub(super) fn forget_stranger(&mut self, who: &PersonId) -> Option<Effect> {
        self.nearby.remove(who);
        let request = self.requests.extract_if(.., |one| one.identity == who.as_str()).next();
        // The notification about a request names no message.
        let message_id = String::new();
        request.map(|_| Effect::ReviseNotification { who: who.clone(), message_id, text: None })
    }

    pub(super) fn has_request_from(&self, who: &PersonId) -> bool {
        self.requests.iter().any(|request| request.identity == who.as_str())
    }
}
