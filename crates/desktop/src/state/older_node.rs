//! The standing of contacts while the running node is too old to have a chat list.

use std::collections::BTreeMap;

use tortalk_node::control::protocol::{ContactProblem, ProblemKind, Request};

use super::{Effect, NoticeScope, Person, PersonId, RequestTag, State};

#[derive(Debug, Default)]
pub(super) struct Problems(BTreeMap<PersonId, ProblemKind>);

impl Problems {
    pub(super) fn is_revoked(&self, who: &PersonId) -> bool {
        self.0.get(who).is_some_and(|kind| kind.is_revocation())
    }

    /// True if only a key change on either side keeps a contact's card from the user.
    pub(super) fn awaits_new_card(&self, person: &Person) -> bool {
        !person.linked
            && (person.moved || self.0.get(&person.id) == Some(&ProblemKind::NewKeyUnconfirmed))
    }

    /// Keeps the chat listed, which would otherwise vanish as a blocked one.
    pub(super) fn on_revoked(&mut self, who: PersonId) {
        self.0.insert(who, ProblemKind::KeyRevoked);
    }
}

impl State {
    pub(super) fn request_problems(&self) -> Option<Effect> {
        (!self.list.is_supported)
            .then_some(Effect::Request(Request::Problems, RequestTag::Problems))
    }

    pub(super) fn on_problems(&mut self, problems: &[ContactProblem]) {
        // The node lists none while it cannot write, and a revoked key would seem merely blocked.
        let is_store_failing =
            self.notice.as_ref().is_some_and(|notice| notice.scope == NoticeScope::Store);
        if !(problems.is_empty() && is_store_failing) {
            self.problems.0 =
                problems.iter().map(|one| (PersonId::new(&one.identity), one.kind)).collect();
        }
    }
}
