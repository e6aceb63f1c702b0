//! The user's dealings with one member: writing to them privately, and blocking them.

use tortalk_api::protocol::{ErrorKind, GroupAction, Notice, Severity, Text};
use tortalk_groups::{Group, Standing};
use tortalk_mesh::{Command, CommandError};
use tortalk_model::IdentityKey;

use crate::conversations::refused;
use crate::requests::{PlanError, PostCommit, command_error};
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
                let (name, text) = (self.name_for_new_contact(&identity), String::new());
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
