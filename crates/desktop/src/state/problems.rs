//! The contacts whom messages may not reach.

use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{ContactProblem, DeliveryState, ProblemKind};
use tortalk_node::textnorm::Appearance;

use super::{ContactNotice, Person, PersonId, State};

/// More warnings would bury the buttons of a request.
const NAMESAKES_MAX: usize = 2;

impl State {
    /// True for a contact whose key is revoked. The node reports them as blocked, but their chat
    /// stays listed, so that its warning is seen, and they cannot be unblocked.
    pub fn is_revoked(&self, person: &Person) -> bool {
        person.is_blocked()
            && (self.problem_of(&person.id).is_some_and(ProblemKind::is_revocation)
                || self.contact_notices.get(&person.id) == Some(&ContactNotice::Revoked))
    }

    /// True for a contact whom the user has blocked and can unblock.
    pub fn is_blocked_by_user(&self, person: &Person) -> bool {
        person.is_blocked() && !self.is_revoked(person)
    }

    /// True if only a key change on either side keeps a contact's card from the user. No request
    /// has to be accepted.
    pub fn awaits_card_after_key_change(&self, person: &Person) -> bool {
        let is_unconfirmed = self.problem_of(&person.id) == Some(ProblemKind::NewKeyUnconfirmed);
        person.awaits_new_card() || is_unconfirmed && !(person.has_card || person.linked)
    }

    /// True unless messages wait for the contact to accept a request.
    pub fn has_accepted(&self, person: &Person) -> bool {
        person.has_card || self.awaits_card_after_key_change(person)
    }

    /// Returns the contacts whom the stranger `id` claims to succeed, or whose name looks alike.
    /// The UI must point them out.
    pub fn namesakes(&self, id: &PersonId) -> Vec<&Person> {
        let name = Appearance::of(self.name_of(id));
        let is_claimed = |person: &Person| self.predecessors.get(id) == Some(&person.id);
        let is_alike = |known: &String| Appearance::of(known).resembles(&name);
        let others = self.people.values().filter(|person| person.id != *id);
        let (claimed, rest): (Vec<_>, Vec<_>) = others.partition(|person| is_claimed(person));
        let (shown_alike, rest): (Vec<_>, Vec<_>) =
            rest.into_iter().partition(|person| is_alike(&person.name));
        // An impostor knows the name that the contact has chosen, not the user's name for them.
        let renamed =
            rest.into_iter().filter(|person| person.chat.own_name.as_ref().is_some_and(is_alike));
        let alike = shown_alike.into_iter().chain(renamed).take(NAMESAKES_MAX);
        claimed.into_iter().chain(alike).collect()
    }

    /// True if the stranger `id` claims to succeed a revoked key whose contact was removed.
    pub fn succeeds_removed_contact(&self, id: &PersonId) -> bool {
        self.predecessors.get(id).is_some_and(|old| {
            !self.people.contains_key(old)
                && self.problem_of(old).is_some_and(ProblemKind::is_revocation)
        })
    }

    /// True if the contact's key is verified and still valid.
    pub fn is_verified(&self, person: &Person) -> bool {
        person.verified && !self.is_revoked(person)
    }

    pub(super) fn on_problems(&mut self, problems: &[ContactProblem]) {
        // The node lists none while it cannot write, and a revoked key would seem merely blocked.
        let is_store_failing =
            self.notice.as_ref().is_some_and(|notice| notice.scope == super::NoticeScope::Store);
        if problems.is_empty() && is_store_failing {
            return;
        }
        (self.problems, self.predecessors) = Default::default();
        for problem in problems {
            let who = PersonId::new(&problem.identity);
            let claims = problem.claimed_by.iter().map(|by| (PersonId::new(by), who.clone()));
            self.predecessors.extend(claims);
            self.problems.insert(who, problem.kind);
        }
    }

    /// Returns true if the event may begin or end a problem that is in view.
    pub(super) fn may_change_problems(&self, event: &NodeEvent) -> bool {
        // A revocation also changes the chat list and the requests.
        let has_revocation = || self.problems.values().any(|problem| problem.is_revocation());
        match event {
            NodeEvent::ContactRevoked { .. }
            | NodeEvent::ContactRequest { .. }
            | NodeEvent::WantsContact { .. }
            | NodeEvent::StoreWorks => return true,
            NodeEvent::PeerDown { identity, .. }
                if self.predecessors.contains_key(&PersonId::new(identity)) =>
            {
                return true;
            }
            NodeEvent::Contact { .. } if has_revocation() => return true,
            _ => {}
        }
        let (super::Page::Chat(who) | super::Page::Contact(who)) = &self.page else { return false };
        match event {
            // A receipt ends a problem, and a message that finds no key begins one.
            NodeEvent::State { identity, state, .. } => {
                let waits = DeliveryState::parse(state) == DeliveryState::WaitingForKey;
                identity == who.as_str() && (waits || self.problem_of(who).is_some())
            }
            // The receipt for a reaction, an edit or a deletion has no `state` event.
            NodeEvent::MessageChanged { item, .. } => {
                item.message.identity == who.as_str() && self.problem_of(who).is_some()
            }
            NodeEvent::Received { message } => {
                message.identity == who.as_str() && self.problem_of(who).is_some()
            }
            NodeEvent::PeerNamed { identity, .. }
            | NodeEvent::PeerUp { identity, .. }
            | NodeEvent::PeerDown { identity, .. } => identity == who.as_str(),
            NodeEvent::Contact { contact } => contact.identity == who.as_str(),
            NodeEvent::RequestRemoved { .. }
            | NodeEvent::ContactRelay {}
            | NodeEvent::Safety(_)
            | NodeEvent::RelayUp { .. }
            | NodeEvent::RelayDown { .. }
            | NodeEvent::Missed { .. } => true,
            _ => false,
        }
    }
}
