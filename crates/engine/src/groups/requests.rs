//! The requests that change a group or write to it.

use std::collections::BTreeSet;

use tortalk_api::protocol::{ErrorKind, GroupAction, Request};
use tortalk_groups::{GroupError, Operation, Post, Setting, Standing};
use tortalk_mesh::{Answer, Command, CommandError, Outcome, RequestId};
use tortalk_model::IdentityKey;
use tortalk_store::StoreError;

use crate::conversations::refused;
use crate::requests::{PlanError, PostCommit, command_error};
use crate::{Batch, Driver, Engine};

impl From<GroupError> for PlanError {
    fn from(error: GroupError) -> Self {
        let kind = match error {
            GroupError::Name(_) | GroupError::NameEmpty => ErrorKind::BadName,
            GroupError::BadTimer => ErrorKind::BadTimer,
            GroupError::BadEmoji => ErrorKind::BadEmoji,
            GroupError::TextEmpty => ErrorKind::TextEmpty,
            GroupError::TextTooLong(_)
            | GroupError::CaptionTooLong(_)
            | GroupError::DescriptionTooLong(_) => ErrorKind::TextTooLong,
            _ => ErrorKind::GroupRefused,
        };
        refused(kind, &error.to_string())
    }
}

impl<D: Driver> Engine<D> {
    /// Handles a command that creates or changes a group.
    pub(crate) fn handle_group_request(
        &mut self,
        batch: &mut Batch<D>,
        request: &Request,
        responder: D::Responder,
    ) -> Result<(), StoreError> {
        let (id, result) = (self.next_request_id(), self.change_group(batch, request));
        let created = result.as_ref().ok().copied().flatten();
        batch
            .commands
            .insert(id, (created.map_or(PostCommit::Answer, PostCommit::Group), responder));
        answer(batch, id, result.map(|_| Outcome::Done))
    }

    /// Runs and answers a command if it writes to a group. Returns false for any other.
    pub(crate) fn run_in_group(
        &mut self,
        batch: &mut Batch<D>,
        id: RequestId,
        command: &Command,
    ) -> Result<bool, StoreError> {
        let party = match command {
            _ if self.core.groups.iter().next().is_none() => None,
            Command::SendText { to, .. } | Command::SetTimer { contact: to, .. } => Some(*to),
            Command::Reply { target, .. }
            | Command::React { target, .. }
            | Command::Edit { target, .. }
            | Command::DeleteForEveryone { message_id: target }
            | Command::Cancel { message_id: target } => {
                self.core.store.message(target)?.map(|entry| entry.contact)
            }
            _ => None,
        };
        let Some(group) = party.filter(|party| self.core.groups.get(party).is_some()) else {
            return Ok(false);
        };
        let result = self.write_to_group(batch, &group, command);
        answer(batch, id, result).map(|()| true)
    }

    fn write_to_group(
        &mut self,
        batch: &mut Batch<D>,
        group: &IdentityKey,
        command: &Command,
    ) -> Result<Outcome, PlanError> {
        let post = match command {
            Command::SendText { text, .. } => Post::Text(self.encode_mentions(group, text), None),
            Command::Reply { target, text } => {
                Post::Text(self.encode_mentions(group, text), Some(*target))
            }
            Command::Edit { target, text } => {
                Post::Edit(*target, self.encode_mentions(group, text))
            }
            Command::React { target, emoji } => Post::React(*target, emoji.clone()),
            Command::DeleteForEveryone { message_id } => Post::Delete(*message_id),
            Command::SetTimer { seconds, .. } => {
                return self
                    .operate(batch, group, Operation::Timer(*seconds))
                    .map(|()| Outcome::Done);
            }
            _ => {
                return Err(refused(
                    ErrorKind::GroupRefused,
                    "any member may pass this message on: delete it for everyone instead",
                ));
            }
        };
        let message_id =
            self.with_groups(batch, |groups, host| groups.post(host, group, post))??;
        Ok(Outcome::Queued { message_id, state: tortalk_mesh::DeliveryState::Queued })
    }

    /// Returns the id of the group if it is new.
    pub(crate) fn change_group(
        &mut self,
        batch: &mut Batch<D>,
        request: &Request,
    ) -> Result<Option<IdentityKey>, PlanError> {
        self.wake(batch)?;
        if self.forward_group_request(request)? {
            return Ok(None);
        }
        match request {
            Request::GroupCreate { name, people, from } => {
                let mut invited = people
                    .iter()
                    .map(|who| self.resolve_invitee(who))
                    .collect::<Result<BTreeSet<_>, _>>()?;
                let name = name.trim();
                let id = match from.as_deref().map(|from| self.resolve_group(from)).transpose()? {
                    Some(old) => {
                        invited.extend(self.members_to_invite(batch, &old)?);
                        self.with_groups(batch, |groups, host| {
                            groups.create_from(host, &old, name, &invited)
                        })
                    }
                    None => {
                        self.with_groups(batch, |groups, host| groups.create(host, name, &invited))
                    }
                };
                return Ok(Some(id??));
            }
            Request::GroupContinue { group } => return self.carry_on(batch, group).map(Some),
            Request::GroupDescribe { group, description } => {
                let (id, text) = (self.resolve_group(group)?, description.replace("\r\n", "\n"));
                self.with_groups(batch, |groups, host| groups.describe(host, &id, text.trim()))??;
            }
            Request::GroupPin { message_id, pinned } => self.pin(batch, message_id, *pinned)?,
            Request::GroupChange { group, action: GroupAction::Close, who: None } => {
                let id = self.resolve_group(group)?;
                self.with_groups(batch, |groups, host| groups.close(host, &id))??;
            }
            Request::GroupChange { group, action: GroupAction::Purge, who: Some(who) } => {
                let id = self.resolve_group(group)?;
                let person = self.resolve_author(&id, who)?;
                self.with_groups(batch, |groups, host| groups.purge(host, &id, person))??;
            }
            Request::GroupJoin { link } => self.ask_to_join(batch, link)?,
            Request::GroupChange { group, action, who } => {
                if self.change_admission(batch, group, *action, who.as_deref())?
                    || self.act_on_member(batch, group, *action, who.as_deref())?
                {
                    return Ok(None);
                }
                let id = match action {
                    GroupAction::Accept | GroupAction::Decline => {
                        self.resolve_group_as(group, Standing::Invited)?
                    }
                    _ => self.resolve_group(group)?,
                };
                let is_invited = self
                    .core
                    .groups
                    .get(&id)
                    .is_some_and(|group| group.standing() == Standing::Invited);
                let person = match (action, who) {
                    (GroupAction::Decline, _) if !is_invited => {
                        return Err(refused(
                            ErrorKind::GroupRefused,
                            "you have no invitation to this group",
                        ));
                    }
                    (GroupAction::Add, Some(who)) => Some(self.resolve_invitee(who)?),
                    (_, Some(who)) => Some(self.resolve_member(&id, who)?),
                    (_, None) => None,
                };
                let operation = operation_of(*action, person).ok_or_else(|| {
                    refused(ErrorKind::BadRequest, "`action` is unknown, or does not go with `who`")
                })?;
                self.operate(batch, &id, operation)?;
                if *action == GroupAction::HandOverAndLeave {
                    self.operate(batch, &id, Operation::Leave)?;
                }
            }
            Request::SetAvatar { group: Some(group), data } => {
                let (id, picture) = (self.resolve_group(group)?, crate::avatars::picture_of(data)?);
                self.with_groups(batch, |groups, host| groups.set_avatar(host, &id, &picture))??;
            }
            Request::GroupSet { group, name, announcements } => {
                let (id, rename) = (
                    self.resolve_group(group)?,
                    name.iter().map(|name| Operation::Rename(name.trim().to_owned())),
                );
                for operation in rename.chain(announcements.map(Operation::Announcements)) {
                    self.operate(batch, &id, operation)?;
                }
            }
            _ => {}
        }
        Ok(None)
    }

    pub(crate) fn operate(
        &mut self,
        batch: &mut Batch<D>,
        id: &IdentityKey,
        operation: Operation,
    ) -> Result<(), PlanError> {
        if self.is_linked_device() {
            return self.forward_operation(id, &operation);
        }
        Ok(self.with_groups(batch, |groups, host| groups.change(host, id, operation))??)
    }

    fn carry_on(&mut self, batch: &mut Batch<D>, group: &str) -> Result<IdentityKey, PlanError> {
        let old = self.resolve_group(group)?;
        let mut people = self.members_to_invite(batch, &old)?;
        // Somebody else may hold the lost owner's key.
        let owner = self.core.groups.get(&old).and_then(|group| group.state().owner);
        people.retain(|person| Some(*person) != owner);
        Ok(self.with_groups(batch, |groups, host| groups.carry_on(host, &old, &people))??)
    }

    /// Returns the present keys of a group's other members, as far as they can be invited.
    fn members_to_invite(
        &mut self,
        batch: &mut Batch<D>,
        id: &IdentityKey,
    ) -> Result<BTreeSet<IdentityKey>, StoreError> {
        let members = self.core.groups.get(id).map(|group| group.state().members.clone());
        let members = members.unwrap_or_default();
        let mut people = self.with_groups(batch, |groups, host| {
            BTreeSet::from_iter(members.iter().filter_map(|one| groups.current_key(host, *one)))
        })?;
        // A new key that no admin could admit is no fellow member, but has sent its card.
        let is_heir = |one: &IdentityKey| {
            !members.contains(one)
                && !self.is_me(one)
                && self.core.mesh.contact(one).is_none()
                && self.core.groups.cards().contains_key(one)
        };
        people.retain(|one| self.check_invitee(one).is_ok() || is_heir(one));
        Ok(people)
    }

    pub(crate) fn resolve_invitee(&mut self, who: &str) -> Result<IdentityKey, PlanError> {
        let person = self.resolve_identity(who)?;
        self.check_invitee(&person).map(|()| person)
    }

    /// A contact with an older program is listed, so that choosing them says what is missing.
    pub(super) fn invitable(&mut self) -> Result<BTreeSet<IdentityKey>, StoreError> {
        let mut all =
            BTreeSet::from_iter(self.core.contacts()?.all().iter().map(|one| one.identity));
        all.retain(|one| self.core.mesh.file_peer(one).is_some_and(|peer| peer.card.is_some()));
        all.extend(self.core.groups.cards().keys().filter(|one| self.check_invitee(one).is_ok()));
        Ok(all)
    }

    // req: GRP-12
    fn check_invitee(&self, person: &IdentityKey) -> Result<(), PlanError> {
        let (mesh, groups) = (&self.core.mesh, &self.core.groups);
        let error = match mesh.check_recipient(person) {
            _ if *person == mesh.person() => CommandError::Yourself,
            _ if groups.is_retired(person) => CommandError::GivenUp,
            Ok(()) if groups.is_fellow(person) => return Ok(()),
            Err(_) if groups.is_fellow(person) && mesh.contact(person).is_none() => return Ok(()),
            Err(error) => error,
            Ok(()) => {
                let reason = match mesh.file_peer(person).and_then(|peer| peer.card) {
                    Some(card) if card.has_feature(tortalk_model::limits::FEATURE_GROUPS) => {
                        return Ok(());
                    }
                    Some(_) => "needs a newer version of torTalk for groups",
                    None => "has not accepted you yet",
                };
                return Err(refused(
                    ErrorKind::GroupRefused,
                    &format!("{} {reason}", self.member_name(person)),
                ));
            }
        };
        Err(PlanError::Refused(command_error(&error)))
    }
}

pub(super) const fn operation_of(
    action: GroupAction,
    person: Option<IdentityKey>,
) -> Option<Operation> {
    Some(match (action, person) {
        (GroupAction::Accept, None) => Operation::Join,
        (GroupAction::Decline | GroupAction::Leave, None) => Operation::Leave,
        (GroupAction::Add, Some(one)) => Operation::Admit(one),
        (GroupAction::Remove, Some(one)) => Operation::Remove(one),
        (GroupAction::Promote, Some(one)) => Operation::Promote(one),
        (GroupAction::Demote, Some(one)) => Operation::Demote(one),
        (GroupAction::Handover | GroupAction::HandOverAndLeave, Some(one)) => {
            Operation::Handover(one)
        }
        (GroupAction::ShareHistory, None) => Operation::Set(Setting::History(true)),
        (GroupAction::StopSharingHistory, None) => Operation::Set(Setting::History(false)),
        _ => return None,
    })
}

/// Answers a command of the batch in the state machine's stead.
pub(crate) fn answer<D: Driver>(
    batch: &mut Batch<D>,
    request: RequestId,
    result: Result<Outcome, PlanError>,
) -> Result<(), StoreError> {
    match result {
        Ok(outcome) => batch.ready.answers.push(Answer { request, outcome: Ok(outcome) }),
        Err(PlanError::Refused(error)) => batch
            .refused
            .extend(batch.commands.remove(&request).map(|(_, responder)| (error, responder))),
        Err(PlanError::Store(error)) => return Err(error),
    }
    Ok(())
}
