//! The contacts' problems, as far as the chat list and the dialogs depend on them.

use tortalk_node::control::protocol::{ContactProblem, ProblemKind, Request};

use super::{Effect, Person, PersonId, RequestTag, State};

pub(super) const fn request() -> Effect {
    Effect::Request(Request::Problems, RequestTag::Problems)
}

impl State {
    /// True for a contact whose key is revoked. The node reports them as blocked, but their chat
    /// stays listed, so that its warning is seen, and they cannot be unblocked.
    pub fn is_revoked(&self, person: &Person) -> bool {
        person.is_blocked() && self.problem_of(&person.id).is_some_and(ProblemKind::is_revocation)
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
        self.problems =
            problems.iter().map(|one| (PersonId::new(&one.identity), one.kind)).collect();
    }

    /// Keeps the chat listed, which would otherwise vanish as a blocked one.
    pub(super) fn on_revoked(&mut self, who: PersonId) {
        self.problems.insert(who, ProblemKind::KeyRevoked);
    }
}
