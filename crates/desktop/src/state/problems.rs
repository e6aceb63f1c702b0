//! The contacts whom messages may not reach.

use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{DeliveryState, ProblemKind};

use super::{ContactNotice, Person, State};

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

    /// Returns true if the event may begin or end a problem that is in view.
    pub(super) fn may_change_problems(&self, event: &NodeEvent) -> bool {
        // A revocation changes the chat list too.
        let has_revocation = || self.problems.values().any(|problem| problem.is_revocation());
        match event {
            NodeEvent::ContactRevoked { .. } => return true,
            NodeEvent::Contact { .. } if has_revocation() => return true,
            _ => {}
        }
        let Some(who) = self.open_chat() else { return false };
        match event {
            // A receipt ends a problem, and a message that finds no key begins one.
            NodeEvent::State { identity, state, .. } => {
                let waits = DeliveryState::parse(state) == DeliveryState::WaitingForKey;
                identity == who.as_str() && (waits || self.problem_of(who).is_some())
            }
            NodeEvent::PeerNamed { identity, .. }
            | NodeEvent::PeerUp { identity, .. }
            | NodeEvent::PeerDown { identity, .. } => identity == who.as_str(),
            NodeEvent::Contact { contact } => contact.identity == who.as_str(),
            NodeEvent::ContactRequest { .. }
            | NodeEvent::ContactRelay {}
            | NodeEvent::Safety(_)
            | NodeEvent::RelayUp { .. }
            | NodeEvent::RelayDown { .. }
            | NodeEvent::Missed { .. } => true,
            _ => false,
        }
    }
}
