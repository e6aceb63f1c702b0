//! The requests that a linked device refuses, or leaves to its main device.

use tortalk_api::protocol::{ErrorKind, GroupAction, Request};
use tortalk_devices::{Command, Key};
use tortalk_groups::{GroupError, Operation, Setting};
use tortalk_model::IdentityKey;
use tortalk_model::limits::devices::WAITING_COMMANDS_MAX;
use tortalk_store::StoreError;

use crate::conversations::refused;
use crate::requests::PlanError;
use crate::{Batch, Driver, Engine};

pub(crate) fn main_only() -> PlanError {
    refused(ErrorKind::MainDeviceOnly, "only your main device can do this")
}

impl<D: Driver> Engine<D> {
    /// Checks that this device can write for its user.
    pub(crate) fn check_linked(&self) -> Result<(), PlanError> {
        let message = match self.core.devices.role() {
            Some(role) if role.has_ended => {
                "this device was unlinked: it can only be read and erased"
            }
            Some(role) if role.digits.is_some() => {
                "this device is not linked yet: enter its digits on the main one"
            }
            _ => return Ok(()),
        };
        Err(refused(ErrorKind::Unlinked, message))
    }

    /// Checks that this device's role allows a command.
    pub(crate) fn check_role(&self, request: &Request) -> Result<(), PlanError> {
        match request {
            _ if !self.is_linked_device() => Ok(()),
            // Nothing of these leaves the device once it is unlinked.
            Request::MarkRead { .. }
            | Request::Delete { .. }
            | Request::ClearConversation { .. }
            | Request::DeleteConversation { .. }
            | Request::RemoveFile { .. }
            | Request::Pin { .. }
            | Request::Archive { .. }
            | Request::SetMuted { .. }
            | Request::SetDraft { .. }
            | Request::DismissNotice { .. }
            | Request::Keep { .. }
            | Request::Set { .. }
            | Request::Visibility { .. }
            | Request::SetSafety { .. }
            | Request::NewCircuits
            | Request::Trust { .. }
            | Request::AddRelay { .. }
            | Request::RemoveRelay { .. }
            | Request::AddPeer { .. }
            | Request::RemovePeer { .. }
            | Request::LinkDevice { .. }
            | Request::CancelDeviceLink => Ok(()),
            Request::RenewAddress
            | Request::OpenInvite
            | Request::Connect { .. }
            | Request::SetDirectConsent { .. }
            | Request::GroupContinue { .. }
            | Request::GroupCreate { from: Some(_), .. } => {
                self.check_linked().and_then(|()| Err(main_only()))
            }
            _ => self.check_linked(),
        }
    }

    /// Leaves a request to the main device, unless it is one that becomes an operation or acts on
    /// a contact. Returns true if it does.
    // req: DEV-30
    pub(crate) fn forward_group_request(&mut self, request: &Request) -> Result<bool, PlanError> {
        use GroupAction::{
            Approve, Close, Continue, Link, OpenLink, Purge, Reject, RevokeLink, Withdraw,
        };
        let (action, group, people, text) = match request {
            _ if !self.is_linked_device() => return Ok(false),
            Request::GroupCreate { name, people, .. } => {
                tortalk_keys::name::check(name.trim()).map_err(GroupError::Name)?;
                if name.trim().is_empty() {
                    return Err(GroupError::NameEmpty.into());
                }
                let people = people.iter().map(|who| self.resolve_invitee(who));
                ("create", None, people.collect::<Result<_, _>>()?, name.clone())
            }
            Request::GroupJoin { link } => {
                let link = tortalk_keys::invite::GroupLink::find(link);
                let link =
                    link.map_err(|error| refused(ErrorKind::BadAddress, &error.to_string()))?;
                ("join", None, Vec::new(), link.to_text())
            }
            Request::GroupDescribe { group, description } => {
                ("describe", Some(self.administered(group)?), Vec::new(), description.clone())
            }
            Request::SetAvatar { group: Some(group), data } => {
                crate::avatars::picture_of(data)?;
                ("picture", Some(self.administered(group)?), Vec::new(), data.clone())
            }
            Request::GroupPin { message_id, pinned } => {
                let message = self.resolve_entry(message_id)?.message;
                let group = self.administered(&message.contact.to_string())?;
                (
                    if *pinned { "pin" } else { "unpin" },
                    Some(group),
                    Vec::new(),
                    message.message_id.to_string(),
                )
            }
            Request::GroupChange { group, action: Purge, who: Some(who) } => {
                let group = self.administered(group)?;
                ("purge", Some(group), vec![self.resolve_author(&group, who)?], String::new())
            }
            Request::GroupChange {
                action:
                    Link | OpenLink | RevokeLink | Approve | Reject | Withdraw | Close | Continue,
                ..
            } => return Err(main_only()),
            _ => return Ok(false),
        };
        self.forward(action, group, people, text).map(|()| true)
    }

    fn administered(&mut self, group: &str) -> Result<IdentityKey, PlanError> {
        let id = self.resolve_group(group)?;
        self.core
            .groups
            .get(&id)
            .ok_or(GroupError::NotAMember)?
            .check_operation(&Operation::Merge)?;
        Ok(id)
    }

    // req: DEV-30
    pub(crate) fn forward_operation(
        &mut self,
        id: &IdentityKey,
        operation: &Operation,
    ) -> Result<(), PlanError> {
        let switch = |on: &bool| if *on { "on" } else { "off" }.to_owned();
        let (action, text) = match operation {
            Operation::Join => ("accept", String::new()),
            Operation::Leave => ("leave", String::new()),
            Operation::Admit(_) => ("add", String::new()),
            Operation::Remove(_) => ("remove", String::new()),
            Operation::Rename(name) => ("rename", name.clone()),
            Operation::Timer(seconds) => ("timer", seconds.to_string()),
            Operation::Announcements(on) => ("announcements", switch(on)),
            Operation::Set(Setting::History(on)) => ("history", switch(on)),
            _ => return Err(main_only()),
        };
        self.core.groups.get(id).ok_or(GroupError::NotAMember)?.check_operation(operation)?;
        self.forward(action, Some(*id), operation.target().into_iter().collect(), text)
    }

    fn forward(
        &mut self,
        action: &str,
        group: Option<IdentityKey>,
        people: Vec<IdentityKey>,
        text: String,
    ) -> Result<(), PlanError> {
        let Some(role) = self.core.devices.stored.role.edit(&()) else { return Ok(()) };
        let mut command = Command::default();
        (command.action, command.group, command.people, command.text) =
            (action.to_owned(), group, people, text);
        // Nothing shows its effect yet, so the user may well ask again.
        command.number = role.commands.last().map_or(0, |last| last.number);
        if role.commands.last() == Some(&command) {
            return Ok(());
        }
        if role.commands.len() >= WAITING_COMMANDS_MAX {
            let message =
                format!("{WAITING_COMMANDS_MAX} changes wait for your main device: start it first");
            return Err(refused(ErrorKind::MainDeviceOnly, &message));
        }
        role.last_command += 1;
        command.number = role.last_command;
        role.commands.push(command);
        role.own.refusal.clear();
        self.core.devices.has_changed = true;
        self.mark_for_main(Key::Commands(()));
        Ok(())
    }

    /// Runs a linked device's commands, once and in order.
    // req: DEV-30
    pub(super) fn run_commands(
        &mut self,
        batch: &mut Batch<D>,
        device: IdentityKey,
        commands: &[Command],
    ) -> Result<(), StoreError> {
        // The device has none of their effects.
        self.core.devices.source = None;
        let applied =
            self.core.devices.stored.linked.get(&device).map_or(u64::MAX, |it| it.applied);
        let (mut last, mut refusal) = (applied, String::new());
        for command in commands.iter().take(WAITING_COMMANDS_MAX).filter(|one| applied < one.number)
        {
            match self.run_command(batch, command) {
                Ok(()) => {}
                Err(PlanError::Refused(error)) => refusal = error.message,
                Err(PlanError::Store(error)) => return Err(error),
            }
            last = command.number;
        }
        if let Some(linked) =
            self.core.devices.stored.linked.edit(&device).filter(|_| last > applied)
        {
            (linked.applied, linked.refusal) = (last, refusal);
            // The effects go first, so that nothing seems done before it shows.
            self.follow_group_news(batch)?;
            self.announce_linked();
        }
        Ok(())
    }

    fn run_command(&mut self, batch: &mut Batch<D>, command: &Command) -> Result<(), PlanError> {
        let Command { action, group: id, people, text, .. } = command;
        let unknown = || refused(ErrorKind::BadRequest, "update torTalk on the main device");
        let (group, text) = (id.map(|id| id.to_string()).unwrap_or_default(), text.clone());
        let who = people.first().map(ToString::to_string);
        let request = match action.as_str() {
            "create" => {
                let people = people.iter().map(ToString::to_string).collect();
                Request::GroupCreate { name: text, people, from: None }
            }
            "join" => Request::GroupJoin { link: text },
            "describe" => Request::GroupDescribe { group, description: text },
            "picture" => Request::SetAvatar { group: Some(group), data: text },
            "pin" | "unpin" => Request::GroupPin { message_id: text, pinned: action == "pin" },
            "purge" => Request::GroupChange { group, action: GroupAction::Purge, who },
            "add" => Request::GroupChange { group, action: GroupAction::Add, who },
            action => {
                let operation = match (action, people.first()) {
                    ("accept", _) => Operation::Join,
                    ("leave", _) => Operation::Leave,
                    ("remove", Some(person)) => Operation::Remove(*person),
                    ("rename", _) => Operation::Rename(text),
                    ("timer", _) => Operation::Timer(text.parse().map_err(|_| unknown())?),
                    ("announcements", _) => Operation::Announcements(text == "on"),
                    ("history", _) => Operation::Set(Setting::History(text == "on")),
                    _ => return Err(unknown()),
                };
                return self.operate(batch, &id.ok_or_else(unknown)?, operation);
            }
        };
        self.change_group(batch, &request).map(drop)
    }
}
