//! The user's dealings with one member: writing to them privately, blocking them, and finding them
//! by name.

use std::collections::BTreeSet;

use tortalk_api::protocol::{ErrorKind, GroupAction, Notice, Severity, Text};
use tortalk_groups::{Group, Standing};
use tortalk_mesh::{Command, CommandError, ContactStatus};
use tortalk_model::IdentityKey;

use crate::conversations::refused;
use crate::requests::{PlanError, PostCommit, command_error};
use crate::resolve::{self, ResolveError};
use crate::{Batch, Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Returns false if the action is neither `message` nor `block`.
    pub(super) fn act_on_member(
        &mut self,
        batch: &mut Batch<D>,
        group: &str,
        action: GroupAction,
        who: Option<&str>,
    ) -> Result<bool, PlanError> {
        let (GroupAction::Message | GroupAction::Block, Some(who)) = (action, who) else {
            return Ok(false);
        };
        let id = self.resolve_group(group)?;
        let person = self.resolve_member(&id, who)?;
        let person = self.current_contact(&person).map_or(person, |contact| contact.identity);
        let planned = match action {
            GroupAction::Block => self.plan_block(person)?,
            _ => match self.plan_message(&id, person)? {
                Some(command) => (command, PostCommit::Answer).into(),
                None => return Ok(true),
            },
        };
        self.run_unawaited(batch, planned).map(|()| true)
    }

    /// Finds the one person in the user's groups who is shown under this name. `unknown` is the
    /// error if there is none.
    pub(crate) fn resolve_in_groups(
        &self,
        who: &str,
        unknown: ResolveError,
    ) -> Result<IdentityKey, PlanError> {
        let mut found = BTreeSet::new();
        // Anybody can send an invitation to a group whose members have any names.
        for group in self.core.groups.iter().filter(|group| group.standing() == Standing::Member) {
            match self.resolve_member(&group.id(), who) {
                Ok(person) => found.extend([person]),
                Err(PlanError::Refused(error)) if error.kind == ErrorKind::UnknownWho => {}
                Err(error) => return Err(error),
            }
        }
        // A blocked stranger's record has no name, and they may have left since.
        let wanted = tortalk_textnorm::name(who);
        let blocked = self.core.groups.cards().values().filter(|card| {
            let contact = self.core.mesh.contact(&card.identity);
            contact.is_some_and(|contact| contact.standing == ContactStatus::Unwanted)
                && !wanted.is_empty()
                && tortalk_textnorm::name(&card.details.name) == wanted
        });
        found.extend(blocked.map(|card| card.identity));
        match Vec::from_iter(found)[..] {
            [person] => Ok(person),
            [] => Err(unknown.into()),
            ref several => Err(resolve::ambiguous(who.trim(), several).into()),
        }
    }

    /// Names a group that a stranger shares with the user. The smallest says the most about them.
    // req: REQ-68
    pub(crate) fn shared_group_notice(&self, stranger: &IdentityKey) -> Option<Notice> {
        let shared = self.core.groups.iter().filter(|group| self.are_fellows(group, stranger));
        let group = shared.min_by_key(|group| group.state().members.len())?;
        let text = Text::new("view-group-request-via")
            .with("name", self.member_name(stranger))
            .with("title", &*group.state().name);
        Some(Notice::new(Severity::Neutral, text))
    }

    /// Returns `None` for a person whom the user can already write to.
    fn plan_message(
        &self,
        group: &IdentityKey,
        identity: IdentityKey,
    ) -> Result<Option<Command>, PlanError> {
        let is_fellow =
            self.core.groups.get(group).is_some_and(|group| self.are_fellows(group, &identity));
        let error = match self.core.mesh.check_recipient(&identity) {
            Ok(()) => return Ok(None),
            _ if self.is_me(&identity) => CommandError::Yourself,
            _ if self.core.groups.is_retired(&identity) => CommandError::GivenUp,
            // Adding them would lift the block.
            Err(CommandError::NotAContact) if self.core.mesh.contact(&identity).is_some() => {
                CommandError::Blocked
            }
            Err(CommandError::NotAContact) if is_fellow => {
                let (name, text) = Default::default();
                return Ok(Some(Command::AddContact { identity, name, invite: None, text }));
            }
            Err(CommandError::NotAContact) => {
                let reason = "a request goes through a group only if both of you are its members";
                return Err(refused(ErrorKind::GroupRefused, reason));
            }
            Err(error) => error,
        };
        Err(PlanError::Refused(command_error(&error)))
    }

    fn are_fellows(&self, group: &Group, person: &IdentityKey) -> bool {
        group.standing() == Standing::Member
            && group.state().members.contains(person)
            && !self.is_me(person)
            && !self.core.groups.is_retired(person)
    }
}
