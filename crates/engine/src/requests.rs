//! Translates mutating requests into state machine commands.

use std::sync::Arc;

use data_encoding::BASE64;
use tortalk_api::protocol::{
    ContactLine, ErrorKind, Queued, Request, RequestClass, RequestError, Response, Visible,
};
use tortalk_keys::invite::Invite;
use tortalk_mesh::{
    Command, CommandError, ContactStatus, Input, Outcome, Read as _, RequestId, Visibility,
};
use tortalk_model::{IdentityKey, MessageId};
use tortalk_store::StoreError;

use crate::input_text::message_text;
use crate::query_queue::ClientId;
use crate::render::api_state;
use crate::resolve::{self, ResolveError};
use crate::{Batch, Driver, Engine};

/// The action to run after a command has succeeded and is committed.
#[derive(Debug)]
pub(crate) enum PostCommit<C> {
    Answer,
    /// Apply the user's new name.
    Named(String),
    /// Apply the new visibility.
    Visible(Visibility),
    /// Write this change to the settings file. Includes the resulting settings.
    Changed(C),
    /// Rebuild the state machine without a removed relay, and answer with the settings.
    RelayRemoved,
    /// Answer with this message.
    Item(MessageId),
    /// Answer with the conversation with this party.
    Conversation(IdentityKey),
    /// Answer once the conversation with this party is cleared.
    Cleared(IdentityKey),
    /// Answer with the state of direct links with this contact.
    DirectLink(IdentityKey),
    /// Tell the driver that this contact was verified.
    Verified(IdentityKey),
    /// Answer with this group.
    Group(IdentityKey),
    /// Answer with the best invite. True if the user has asked for Tor in it.
    Invite(bool),
}

/// A command and its follow-up actions.
pub(crate) struct PlannedCommand<C> {
    command: Command,
    post_commit: PostCommit<C>,
    /// True if the state machine needs the profile's new secrets directly after the command.
    rekeyed: bool,
}

impl<C> From<(Command, PostCommit<C>)> for PlannedCommand<C> {
    fn from((command, then): (Command, PostCommit<C>)) -> Self {
        Self { command, post_commit: then, rekeyed: false }
    }
}

/// The reason a request could not be translated into a command.
pub(crate) enum PlanError {
    Refused(RequestError),
    Store(StoreError),
}

impl From<StoreError> for PlanError {
    fn from(error: StoreError) -> Self {
        Self::Store(error)
    }
}

impl From<ResolveError> for PlanError {
    fn from(error: ResolveError) -> Self {
        let kind = match error {
            ResolveError::Unknown(_)
            | ResolveError::UnknownDigits(_)
            | ResolveError::FewDigits(_) => ErrorKind::UnknownWho,
            ResolveError::Ambiguous { .. } => ErrorKind::AmbiguousWho,
            ResolveError::Address(_) => ErrorKind::BadAddress,
        };
        Self::Refused(RequestError::new(kind, error.to_string()))
    }
}

impl<D: Driver> Engine<D> {
    /// Adds a request to the batch.
    pub(crate) fn handle_request(
        &mut self,
        batch: &mut Batch<D>,
        asker: ClientId,
        request: Request,
        responder: D::Responder,
    ) -> Result<(), StoreError> {
        if request.class() == RequestClass::Query {
            self.query_queue.add(asker, (request, responder));
            return Ok(());
        }
        if let Err(PlanError::Refused(error)) = self.check_role(&request) {
            batch.refused.push((error, responder));
            return Ok(());
        }
        if let Request::OpenDeviceLink
        | Request::CancelDeviceLink
        | Request::ConfirmDeviceLink { .. }
        | Request::LinkDevice { .. }
        | Request::Unlink { .. } = request
        {
            let result = self.change_devices(batch, &request);
            match result {
                Err(PlanError::Refused(error)) => batch.refused.push((error, responder)),
                Ok(()) => batch.deferred.push((Request::Devices, responder)),
                Err(PlanError::Store(error)) => {
                    batch.confirmations.push(responder);
                    return Err(error);
                }
            }
            return Ok(());
        }
        if let Request::Call { who } = &request {
            match self.place_call(batch, asker, who) {
                Ok(placed) => batch.call = Some((placed, responder)),
                Err(PlanError::Refused(error)) => batch.refused.push((error, responder)),
                Err(PlanError::Store(error)) => {
                    batch.confirmations.push(responder);
                    return Err(error);
                }
            }
            return Ok(());
        }
        if let Request::DismissNotice { who, .. }
        | Request::SetDraft { who, .. }
        | Request::SetMuted { who, .. } = &request
        {
            match self.change_chat_on_request(batch, who, &request) {
                Ok(()) => batch.confirmations.push(responder),
                Err(PlanError::Refused(error)) => batch.refused.push((error, responder)),
                Err(PlanError::Store(error)) => {
                    batch.confirmations.push(responder);
                    return Err(error);
                }
            }
            return Ok(());
        }
        if matches!(
            request,
            Request::GroupCreate { .. }
                | Request::GroupChange { .. }
                | Request::GroupSet { .. }
                | Request::GroupDescribe { .. }
                | Request::GroupPin { .. }
                | Request::GroupContinue { .. }
                | Request::GroupJoin { .. }
                | Request::SetAvatar { group: Some(_), .. }
        ) {
            return self.handle_group_request(batch, &request, responder);
        }
        let Some(responder) = self.handle_loan_request(batch, &request, responder)? else {
            return Ok(());
        };
        let Some(responder) = self.handle_file_request(batch, &request, responder)? else {
            return Ok(());
        };
        match self.plan(&request) {
            Ok(None) => batch.deferred.push((request, responder)),
            Ok(Some(PlannedCommand { command, post_commit: then, rekeyed })) => {
                let id = self.next_request_id();
                let verified =
                    if let PostCommit::Verified(contact) = then { Some(contact) } else { None };
                // Register the responder before anything can fail.
                batch.commands.insert(id, (then, responder));
                self.wake(batch)?;
                let draft = self.draft_ended_by(&command)?;
                if !self.run_in_group(batch, id, &command)? {
                    self.step(batch, Input::Command(id, command))?;
                }
                if let (Some(draft), Some(Ok(_))) = (draft, batch.outcome_of(id)) {
                    self.end_draft(batch, draft)?;
                }
                if let (Request::Add { address, text, .. }, Some(Ok(_))) =
                    (&request, batch.outcome_of(id))
                {
                    self.ask_named_device(batch, address, text)?;
                }
                if let Some(contact) = verified {
                    self.settle_claim(batch, &contact)?;
                }
                if rekeyed {
                    self.supply_keyring(batch)?;
                }
            }
            Err(PlanError::Refused(error)) => batch.refused.push((error, responder)),
            Err(PlanError::Store(error)) => {
                batch.deferred.push((request, responder));
                return Err(error);
            }
        }
        Ok(())
    }

    /// Runs a command as part of a request that has its own response.
    pub(crate) fn run_unawaited(
        &mut self,
        batch: &mut Batch<D>,
        planned: PlannedCommand<D::SettingsChange>,
    ) -> Result<(), PlanError> {
        let id = self.next_request_id();
        self.step(batch, Input::Command(id, planned.command))?;
        if planned.rekeyed {
            self.supply_keyring(batch)?;
        }
        match batch.outcome_of(id) {
            Some(Err(error)) => Err(PlanError::Refused(command_error(&error))),
            _ => Ok(()),
        }
    }

    fn supply_keyring(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        self.step(batch, Input::KeyringChanged(Arc::clone(&self.core.keyring)))
    }

    pub(crate) const fn next_request_id(&mut self) -> RequestId {
        self.last_request += 1;
        RequestId(self.last_request)
    }

    /// Returns the command for a request, or `None` if the state machine is not involved.
    fn plan(
        &mut self,
        request: &Request,
    ) -> Result<Option<PlannedCommand<D::SettingsChange>>, PlanError> {
        let command = match request {
            Request::Add { address, name, text } => {
                let identity =
                    self.try_resolve_identity(address)?.map_err(ResolveError::of_address)?;
                if Invite::find(address).is_ok_and(|invite| invite.service().is_some()) {
                    self.apply_implied_consent()?;
                }
                let invite = resolve::full_invite(address);
                let name = self.name_or_default(&identity, name);
                Command::AddContact { identity, name, invite, text: text.clone() }
            }
            Request::OpenInvite => self.plan_open_invite()?,
            Request::Invite { tor } => {
                let command = self.plan_invite(*tor)?;
                return Ok(command.map(|command| (command, PostCommit::Invite(*tor)).into()));
            }
            Request::CloseInvite { invite } => self.plan_close_invite(invite)?,
            Request::Accept { who, name } => {
                let identity = self.resolve_identity(who)?;
                Command::AcceptRequest { identity, name: self.name_or_default(&identity, name) }
            }
            Request::Decline { who } => {
                Command::DeclineRequest { identity: self.resolve_identity(who)? }
            }
            Request::Import { card, name } => {
                Command::ImportCard { card: decode_card(card)?, name: name.clone() }
            }
            Request::Rename { who, name } => {
                Command::Rename { identity: self.resolve_identity(who)?, name: name.clone() }
            }
            Request::Block { who } => {
                let identity = self.resolve_identity(who)?;
                return self.plan_block(identity).map(Some);
            }
            Request::Unblock { who } => {
                Command::SetBlocked { identity: self.resolve_identity(who)?, blocked: false }
            }
            Request::Verify { who, yes } => {
                let identity = self.resolve_identity(who)?;
                let then = if *yes { PostCommit::Verified(identity) } else { PostCommit::Answer };
                return Ok(Some((Command::SetVerified { identity, verified: *yes }, then).into()));
            }
            Request::Send { to, text } => {
                Command::SendText { to: self.resolve_conversation(to)?, text: message_text(text) }
            }
            Request::Greet { to, text } => {
                Command::Greet { to: self.resolve_conversation(to)?, text: message_text(text) }
            }
            Request::Cancel { id } => Command::Cancel { message_id: self.resolve_message(id)? },
            Request::MarkRead { id } => Command::MarkRead { message_id: self.resolve_message(id)? },
            Request::SetAvatar { data, .. } => {
                Command::SetAvatar { picture: crate::avatars::picture_of(data)? }
            }
            Request::SetName { name } => {
                let name = name.trim().to_owned();
                let command = Command::SetOwnName { name: name.clone() };
                return Ok(Some((command, PostCommit::Named(name)).into()));
            }
            Request::Visibility { value } => {
                let value = visibility(*value);
                return Ok(Some(
                    (Command::SetVisibility(value), PostCommit::Visible(value)).into(),
                ));
            }
            Request::Remove { who } => {
                let identity = self.resolve_identity(who)?;
                return self.plan_removal(identity).map(Some);
            }
            Request::RemoveRelay { url } if let Some(key) = self.adopted_relay(url)? => {
                let command = Command::RemoveAdoptedRelay(key);
                return Ok(Some((command, PostCommit::RelayRemoved).into()));
            }
            Request::Set { .. }
            | Request::AddRelay { .. }
            | Request::RemoveRelay { .. }
            | Request::AddPeer { .. }
            | Request::RemovePeer { .. } => {
                let planned = self.driver.plan_change(request).map_err(PlanError::Refused)?;
                return Ok(
                    planned.map(|(command, change)| (command, PostCommit::Changed(change)).into())
                );
            }
            Request::SetDirectConsent { who, .. }
            | Request::Connect { who }
            | Request::Disconnect { who } => {
                return Ok(Some(self.plan_direct_change(request, who)?.into()));
            }
            _ => return Ok(self.plan_conversation_change(request)?.map(Into::into)),
        };
        Ok(Some((command, PostCommit::Answer).into()))
    }

    fn name_or_default(&self, person: &IdentityKey, typed: &str) -> String {
        if typed.trim().is_empty() { self.name_for_new_contact(person) } else { typed.to_owned() }
    }

    pub(crate) fn plan_block(
        &mut self,
        identity: IdentityKey,
    ) -> Result<PlannedCommand<D::SettingsChange>, PlanError> {
        self.plan_revocation(identity, Command::SetBlocked { identity, blocked: true }, "blocked")
    }

    pub(crate) fn plan_removal(
        &mut self,
        identity: IdentityKey,
    ) -> Result<PlannedCommand<D::SettingsChange>, PlanError> {
        self.plan_revocation(identity, Command::RemoveContact { identity }, "removed")
    }

    /// Plans removing or blocking a contact. The contact secrets they know are first rotated on
    /// disk. If the command then fails, the rotation was merely unnecessary.
    // req: REQ-26
    fn plan_revocation(
        &mut self,
        identity: IdentityKey,
        command: Command,
        parted: &str,
    ) -> Result<PlannedCommand<D::SettingsChange>, PlanError> {
        let standing = self.core.contact(&identity)?.map(|contact| contact.standing);
        // Only an accepted contact knows the current secrets. A stranger never had them, and a
        // blocked contact has outdated ones.
        if standing != Some(ContactStatus::Accepted) {
            return Ok((command, PostCommit::Answer).into());
        }
        let now = self.driver.now().wall;
        self.driver.keys().renew_contact_secrets(now, &mut *self.entropy).map_err(|error| {
            let message = format!("no one was {parted}: {error}");
            PlanError::Refused(RequestError::new(ErrorKind::KeysFailed, message))
        })?;
        self.reload_keyring();
        Ok(PlannedCommand { command, post_commit: PostCommit::Answer, rekeyed: true })
    }

    /// Resolves a name, address or identity prefix to an identity.
    pub(crate) fn resolve_identity(&mut self, who: &str) -> Result<IdentityKey, PlanError> {
        Ok(self.try_resolve_identity(who)??)
    }

    fn try_resolve_identity(
        &mut self,
        who: &str,
    ) -> Result<Result<IdentityKey, ResolveError>, StoreError> {
        let mut others: Vec<IdentityKey> =
            self.core.nearby().into_iter().map(|person| person.identity).collect();
        others.extend(self.core.store.requests()?.iter().map(|request| request.identity));
        others.extend(self.core.groups.cards().keys());
        let found = match resolve::resolve(who, self.core.contacts()?, &others) {
            Err(ResolveError::Unknown(_)) => self.resolve_fellow(who),
            found => found,
        };
        let is_group = found.as_ref().is_ok_and(|found| self.core.groups.get(found).is_some());
        Ok(if is_group { Err(ResolveError::Unknown(who.to_owned())) } else { found })
    }

    /// Converts a command's outcome to a response. The command is already committed, so a read
    /// error must not make it appear to have failed.
    pub(crate) fn finish_command(
        &mut self,
        then: PostCommit<D::SettingsChange>,
        outcome: Result<Outcome, CommandError>,
    ) -> Result<Response, RequestError> {
        let outcome = outcome.map_err(|error| command_error(&error))?;
        let kept = match then {
            PostCommit::Answer | PostCommit::Cleared(_) => Ok(()),
            PostCommit::Item(id) => {
                let item = self.item(&id).map_err(|error| self.unreadable_result(error))?;
                // Its timer may have ended in the same transaction.
                let item = item.ok_or_else(|| command_error(&CommandError::NoSuchMessage))?;
                return Ok(Response::Item { item: Box::new(item) });
            }
            PostCommit::Conversation(party) => {
                let line = self.conversation_line(&party);
                let conversation = line.map_err(|error| self.unreadable_result(error))?;
                return Ok(Response::Conversation { conversation });
            }
            PostCommit::Group(id) => {
                let line = self.group_line(&id).map_err(|error| self.unreadable_result(error))?;
                return Ok(line.map_or(Response::Done {}, Response::Group));
            }
            PostCommit::Invite(tor) => {
                return self.invite_view(tor).map_err(|error| self.unreadable_result(error));
            }
            PostCommit::DirectLink(contact) => {
                let link = self.direct_link(&contact);
                let link = link.map_err(|error| self.unreadable_result(error))?;
                return Ok(Response::DirectLink { link });
            }
            PostCommit::Verified(contact) => {
                self.driver.on_verified(&contact);
                Ok(())
            }
            PostCommit::Named(name) => {
                self.core.config.name.clone_from(&name);
                self.driver.save_name(name)
            }
            PostCommit::Visible(visibility) => {
                self.core.config.visibility = visibility;
                self.driver.save_visibility(visibility)
            }
            PostCommit::RelayRemoved => {
                self.has_removed_relay = true;
                let settings = self.driver.handle_request(&mut self.core, &Request::Settings);
                return Ok(settings.unwrap_or(Response::Done {}));
            }
            PostCommit::Changed(change) => {
                return self.driver.finish_settings_change(&mut self.core, change);
            }
        };
        kept?;
        Ok(match outcome {
            Outcome::Done => Response::Done {},
            Outcome::Invite(open) => Response::TorInvite(
                self.tor_invite(&open).map_err(|error| self.unreadable_result(error))?,
            ),
            Outcome::Queued { message_id, state } => Response::Queued(Queued {
                message_id: message_id.to_string(),
                state: api_state(state).to_string(),
            }),
            Outcome::Contact(identity) => self.contact_response(&identity, None),
            Outcome::ContactOfOtherName { identity, wanted } => {
                self.contact_response(&identity, Some(wanted))
            }
        })
    }

    pub(crate) fn unreadable_result(&mut self, error: StoreError) -> RequestError {
        let message = format!("the change was saved, but the database cannot be read: {error}");
        self.on_read_error(error);
        RequestError::new(ErrorKind::StoreFailed, message)
    }

    /// Builds a response with the contact's current state, and the requested name if it was taken.
    fn contact_response(
        &mut self,
        identity: &IdentityKey,
        wanted_name: Option<String>,
    ) -> Response {
        match self.best_effort_contact_line(identity) {
            Some(contact) => Response::Contact { contact: ContactLine { wanted_name, ..contact } },
            None => Response::Done {},
        }
    }
}

fn decode_card(base64: &str) -> Result<Vec<u8>, PlanError> {
    let compact: Vec<u8> = base64.bytes().filter(|byte| !byte.is_ascii_whitespace()).collect();
    BASE64.decode(&compact).map_err(|_| {
        let message = "the card is incomplete: ask for the file again and import it unchanged";
        PlanError::Refused(RequestError::new(ErrorKind::BadCard, message))
    })
}

const fn visibility(value: Visible) -> Visibility {
    match value {
        Visible::Everyone => Visibility::Everyone,
        Visible::Contacts => Visibility::Contacts,
        Visible::Nobody => Visibility::Nobody,
    }
}

pub(crate) const fn visible(value: Visibility) -> Visible {
    match value {
        Visibility::Everyone => Visible::Everyone,
        Visibility::Contacts => Visible::Contacts,
        Visibility::Nobody => Visible::Nobody,
    }
}

/// Converts a command error, appending a remedy if its message lacks one.
pub(crate) fn command_error(error: &CommandError) -> RequestError {
    let (kind, what_to_do) = match error {
        CommandError::NotAContact => (ErrorKind::NotAContact, ""),
        CommandError::Yourself => (ErrorKind::Yourself, ": use someone else's invite"),
        CommandError::Blocked | CommandError::GivenUp => (ErrorKind::Blocked, ""),
        CommandError::TextTooLong { .. } => (ErrorKind::TextTooLong, ""),
        CommandError::TextEmpty => (ErrorKind::TextEmpty, ": enter some text"),
        CommandError::Name(_) => (ErrorKind::BadName, ": choose another name"),
        CommandError::NameEmpty => (ErrorKind::BadName, ""),
        CommandError::Card(_) => (ErrorKind::BadCard, ": ask for the file again"),
        CommandError::CardOutdated => (ErrorKind::CardOutdated, ": there is nothing to do"),
        CommandError::NoSuchRequest => {
            (ErrorKind::NoSuchRequest, ": `tortalk requests list` shows the pending requests")
        }
        CommandError::RequestTooLong { .. } => (ErrorKind::TextTooLong, ""),
        CommandError::NoSuchMessage => (ErrorKind::NoSuchMessage, ": `history` shows the ids"),
        CommandError::NotOwnMessage
        | CommandError::NotAText
        | CommandError::NotEditable
        | CommandError::TooOld
        | CommandError::Cancelled
        | CommandError::UnderWay
        | CommandError::NoRecipient
        | CommandError::TooManyInvites
        | CommandError::Invisible
        | CommandError::TimerLocked => (ErrorKind::NotAllowed, ""),
        CommandError::OldVersion | CommandError::NotAccepted | CommandError::TimerNotSupported => {
            (ErrorKind::Unsupported, "")
        }
        CommandError::Direct(_) | CommandError::TooManyAttempts => (ErrorKind::NotAllowed, ""),
        CommandError::BadEmoji => (ErrorKind::BadEmoji, ""),
        CommandError::BadTimer => (ErrorKind::BadTimer, ""),
        _ => (ErrorKind::Other, ""),
    };
    RequestError::new(kind, format!("{error}{what_to_do}"))
}
