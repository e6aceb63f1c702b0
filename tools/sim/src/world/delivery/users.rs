//! The users' actions. Each is a request to their program, and an entry in the record.

use tortalk_api::protocol::{
    GroupAction, GroupRole, MessageAction, Request, RequestError, Response,
};
use tortalk_engine::EngineInput;
use tortalk_engine::files::FileInput;
use tortalk_files::{Contents, FileKey, Manifest, Role};
use tortalk_records::Attachment;

use super::record::{Kind, Users};
use super::{OWNER, Step, Trial};
use crate::Invariant;
use crate::actions::EDIT_MARK;
use crate::delivery::{Chat, Situation};
use crate::device::PendingCommand;
use crate::time::SECOND;

/// Something that a user wants to do in the chat.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Intent {
    Write,
    /// Send a small file.
    Attach,
    /// Edit their first message.
    Edit,
    /// Delete their first message for everyone.
    Delete,
    React,
    Describe,
    Pin,
    ShareHistory,
}

impl Trial {
    /// Lets these users answer what they see, and follow their intents. Returns true if any did.
    pub(super) fn act(&mut self, present: &[usize]) -> Step<bool> {
        let items_before = self.record.ids().count();
        for &user in present {
            self.look(user)?;
            self.answer(user)?;
            if self.screens[user].can_write {
                for intent in core::mem::take(&mut self.intents[user]) {
                    self.follow(user, intent)?;
                }
            } else if !self.record.members.contains(&user)
                && self.record.find(&Kind::Removal(user)).is_some()
            {
                // They have heard of their removal before they got to write.
                self.intents[user].clear();
            }
        }
        Ok(self.record.ids().count() > items_before)
    }

    fn answer(&mut self, user: usize) -> Step {
        let is_asked = self.record.acceptances.get(&user) == Some(&None);
        let applicant = self.screens[user].applicants.first().copied();
        match (self.cell.chat, applicant) {
            (Chat::Private, Some(other)) if is_asked => {
                let (who, name) = (self.world.identity_text(other), String::new());
                self.command(user, Request::Accept { who, name })?;
                self.record_acceptance(user);
            }
            (Chat::Group, Some(other)) if !self.record.members.contains(&other) => {
                self.invite(other, GroupAction::Approve)?;
            }
            (Chat::Group, _)
                if is_asked && self.screens[user].roles.get(&user) == Some(&GroupRole::Invited) =>
            {
                self.change_group(user, GroupAction::Accept, None)?;
                self.record_acceptance(user);
            }
            // One who has asked to join need not accept.
            (Chat::Group, _) if is_asked && self.screens[user].can_write => {
                self.record_acceptance(user);
            }
            _ => {}
        }
        self.look(user)
    }

    fn record_acceptance(&mut self, user: usize) {
        self.trace(format_args!("n{user} accepts"));
        let id = self.record.add(Kind::Acceptance, user, self.record.members.clone());
        self.record.acceptances.insert(user, Some(id));
    }

    /// Lets the owner invite a user, or approve their request.
    pub(super) fn invite(&mut self, invitee: usize, action: GroupAction) -> Step {
        // No clock could tell the order of two actions at one instant.
        self.wait(SECOND)?;
        self.change_group(OWNER, action, Some(invitee))?;
        self.record_invitation(Users::from([invitee]));
        self.wait(SECOND)
    }

    pub(super) fn record_invitation(&mut self, invitees: Users) {
        self.trace(format_args!("n{OWNER} invites {invitees:?}"));
        self.record.members.extend(&invitees);
        self.record.acceptances.extend(invitees.iter().map(|user| (*user, None)));
        for item in self.record.items_mut() {
            if matches!(item.kind, Kind::Invitation(_) | Kind::Acceptance) {
                item.readers.extend(&invitees);
            }
        }
        self.record.add(Kind::Invitation(invitees.clone()), OWNER, self.record.members.clone());
        self.record_history(&invitees);
    }

    pub(super) fn change_group(
        &mut self,
        user: usize,
        action: GroupAction,
        other: Option<usize>,
    ) -> Step {
        let group = self.selector();
        let who = other.map(|other| self.world.identity_text(other));
        self.command(user, Request::GroupChange { group, action, who }).map(drop)
    }

    fn follow(&mut self, user: usize, intent: Intent) -> Step {
        match intent {
            Intent::Write | Intent::Attach => self.write(user, intent),
            Intent::Edit => self.change_message(user, MessageAction::Edit),
            Intent::Delete => self.change_message(user, MessageAction::DeleteForEveryone),
            Intent::React => self.react(user),
            Intent::Describe => self.describe(),
            Intent::Pin => self.pin(),
            Intent::ShareHistory => self.share_history(true),
        }
    }

    fn write(&mut self, user: usize, intent: Intent) -> Step {
        let text = format!("t{:02}", self.record.ids().count());
        self.look(user)?;
        let is_shared = self.screens[user].line.as_ref().is_some_and(|line| line.shares_history);
        let to = self.screens[user].chat.clone().unwrap_or_default();
        self.trace(format_args!("n{user} writes {text} ({intent:?})"));
        if intent == Intent::Attach {
            self.attach(user, to, &text)?;
        } else {
            self.command(user, Request::Send { to, text: text.clone() })?;
        }
        let members = self.record.members.clone();
        // A removed member can read on until the author has heard of the removal.
        let may_read = |other: &usize| {
            let removal = self.record.find(&Kind::Removal(*other));
            members.contains(other)
                || removal.is_some_and(|id| !self.record.item(id).holders.contains(&user))
        };
        let mut outsiders = Users::from_iter(self.users().filter(|other| !may_read(other)));
        outsiders.remove(&user);
        let mut readers = if members.contains(&user) { members } else { Users::new() };
        readers.retain(|reader| self.absent != Some(*reader));
        if let Some((blocker, blocked)) = self.blocked.filter(|_| self.is_blocking) {
            readers.retain(|to| ![(blocker, blocked), (blocked, blocker)].contains(&(user, *to)));
            outsiders
                .extend((user == blocked && self.cell.chat == Chat::Private).then_some(blocker));
        }
        let cause = self.record.acceptances.get(&user).copied().flatten();
        let id = self.record.add(Kind::Message(text), user, readers);
        let cause = cause.and_then(|acceptance| self.record.item(acceptance).cause);
        let item = self.record.item_mut(id);
        (item.outsiders, item.is_shared, item.cause) = (outsiders, is_shared, cause);
        Ok(())
    }

    /// Sends a file as the transfer service does.
    fn attach(&mut self, user: usize, who: String, caption: &str) -> Step {
        let (answer, answered) = std::sync::mpsc::channel();
        self.world.devices[user].submit_input(PendingCommand::Other, |_| {
            let reply = Box::new(move |recipient| drop(answer.send(recipient)));
            EngineInput::File(FileInput::Recipient { who, reply_to: None, reply })
        });
        self.world.wake(user)?;
        if let Ok(Ok(recipient)) = answered.try_recv() {
            let contents = Contents::with_inline(FileKey::generate(&mut self.dice), vec![7; 2000])
                .expect("the file is small enough to be inline");
            let record =
                Attachment::generate(Role::Sender, contents.layout(), true, &mut self.dice);
            let mut manifest = Manifest::new("file".to_owned(), contents);
            manifest.caption = caption.to_owned();
            self.world.devices[user].submit_input(PendingCommand::Awaited, |responder| {
                let file = Box::new((manifest, record));
                EngineInput::File(FileInput::SendTo(Box::new(recipient), file, responder))
            });
            self.world.wake(user)?;
        }
        match self.world.life.response.take() {
            Some(Ok(_)) => Ok(()),
            other => {
                Err(self.failure(user, Invariant::Complete, format!("no file sent: {other:?}")))
            }
        }
    }

    /// Edits or deletes the user's first message that offers it.
    fn change_message(&mut self, user: usize, action: MessageAction) -> Step {
        let now = self.world.devices[user].now(self.world.now).wall.0;
        // A member who changes their key has written the first message, with the old one.
        let is_heir = (self.cell.chat, self.cell.situation, user)
            == (Chat::Group, Situation::KeyChange, self.actor);
        if let Some((text, item)) = self.screens[user].messages.first_key_value()
            && is_heir
            && item.is_mine()
            && !item.view().permits(action, now)
        {
            let seen = format!("{text} does not offer {action:?} after the key change");
            self.note_failure(user, Invariant::Complete, seen);
        }
        let mut messages = self.screens[user].messages.iter();
        let Some((text, item)) = messages.find(|(_, item)| {
            item.is_mine()
                && item.file.is_none()
                && !item.edited
                && item.view().permits(action, now)
        }) else {
            return Ok(());
        };
        let (text, id) = (text.clone(), item.message.message_id.clone());
        let Some(target) = self.record.find(&Kind::Message(text.clone())) else { return Ok(()) };
        let super::record::Item { readers, cause, .. } = self.record.item(target).clone();
        let kind = if action == MessageAction::Edit {
            self.command(user, Request::Edit { id, text: format!("{text}{EDIT_MARK}edited") })?;
            Kind::Edit(text)
        } else {
            self.command(user, Request::DeleteForEveryone { id })?;
            for id in self.record.find(&Kind::History(text.clone())).into_iter().chain([target]) {
                self.record.item_mut(id).readers.clear();
            }
            Kind::Deletion(text)
        };
        self.trace(format_args!("n{user} makes the {kind:?}"));
        let acceptance = self.record.acceptances.get(&user).copied().flatten();
        let cause = acceptance.and_then(|one| self.record.item(one).cause).or(cause);
        let id = self.record.add(kind, user, readers);
        self.record.item_mut(id).cause = cause;
        self.look(user)
    }

    /// Returns the invite that a user hands out. One who has Tor hands out a Tor invite.
    pub(super) fn show_invite(&mut self, user: usize) -> Step<String> {
        let tor = self.world.devices[user].tor;
        match self.command(user, if tor { Request::Invite { tor } } else { Request::Address })? {
            Response::Address(invite) => Ok(invite.address),
            Response::Invite(invite) => Ok(invite.link),
            other => Err(self.failure(user, Invariant::NoInternalError, format!("{other:?}"))),
        }
    }

    pub(super) fn add_contact(&mut self, user: usize, address: String) -> Step {
        self.command(user, Request::Add { address, name: String::new(), text: String::new() })
            .map(drop)
    }

    /// Runs a request that must succeed.
    pub(super) fn command(&mut self, user: usize, request: Request) -> Step<Response> {
        let refused = |error| format!("a request is refused: {error}");
        self.request(user, request)?
            .map_err(|error| self.failure(user, Invariant::Complete, refused(error)))
    }

    /// Runs a request, and starts the program for it if necessary.
    pub(super) fn request(
        &mut self,
        user: usize,
        request: Request,
    ) -> Step<Result<Response, RequestError>> {
        self.start(user)?;
        self.world.devices[user].submit(request, PendingCommand::Awaited);
        self.world.wake(user)?;
        self.world.life.response.take().ok_or_else(|| {
            self.failure(user, Invariant::NoInternalError, "a request has no answer".to_owned())
        })
    }
}
