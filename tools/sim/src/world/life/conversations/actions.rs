//! Performs actions through a node's requests, and records them in the model.

use tortalk_api::protocol::{
    ActionSupport, ContentKind, ConversationLine, DeliveryState, NOTE_TO_SELF_IDENTITY, Request,
    Response, TimelineItem,
};
use tortalk_mesh::Placement;

use super::{Message, Removal, forwarded, pair};
use crate::actions::{Action, EDIT_MARK, unedited};
use crate::life::LifeStep;
use crate::violation::{Invariant, Violation};
use crate::world::World;

pub(super) const TIMER_ON_S: u32 = 120;
const TIMER_CHANGED_S: u32 = 30;
/// The timers that both sides set at once. The shorter one is last, because it wins (ACT-16).
const TIMERS_AT_ONCE_S: [u32; 2] = [2_419_200, 300];
/// The first of 256 emoji. Each reaction has its own, so that an outdated one is noticed.
const FIRST_EMOJI: u32 = 0x1f400;

/// A message as a user sees it.
#[derive(Clone)]
pub(super) struct Shown {
    pub(super) name: String,
    pub(super) item: TimelineItem,
}

impl Shown {
    pub(super) fn reaction(&self, direction: &str) -> Option<&str> {
        let found = self.item.reactions.iter().find(|one| one.direction == direction);
        found.map(|reaction| reaction.emoji.as_str())
    }

    pub(super) fn id(&self) -> String {
        self.item.message.message_id.clone()
    }
}

impl World {
    /// Performs an action if the conversation allows it, and then lets both sides write.
    pub(in crate::world::life) fn act(
        &mut self,
        step: LifeStep,
        action: Action,
    ) -> Result<(), Violation> {
        let LifeStep { actor, contact, .. } = step;
        self.ensure_running(actor)?;
        match action {
            Action::Note => self.write_target(actor, actor)?,
            Action::Forward => self.forward(step)?,
            Action::TimerOn => self.set_timer(actor, contact, TIMER_ON_S)?,
            Action::TimerChange | Action::TimerOff => {
                if self.conversation(actor, contact)?.is_some_and(|line| line.timer_s == 0) {
                    self.set_timer(actor, contact, TIMER_ON_S)?;
                    self.converse()?;
                }
                let seconds = if action == Action::TimerOff { 0 } else { TIMER_CHANGED_S };
                self.set_timer(actor, contact, seconds)?;
            }
            Action::TimerBoth => {
                self.set_timer(actor, contact, TIMERS_AT_ONCE_S[0])?;
                if self.devices[contact].is_on() && contact != actor {
                    self.set_timer(contact, actor, TIMERS_AT_ONCE_S[1])?;
                }
            }
            Action::Read => self.read_all(actor, contact)?,
            Action::Clear | Action::DeleteConversation | Action::Pin | Action::Archive => {
                self.change_conversation(actor, contact, action)?;
            }
            Action::RemoveWithHistory => {
                if contact != actor {
                    self.remove_contact(actor, contact)?;
                }
                self.change_conversation(actor, contact, Action::DeleteConversation)?;
            }
            Action::EditNew | Action::DeleteNew | Action::RetractNew => {
                self.write_target(actor, contact)?;
                self.act_on_message(LifeStep { target: None, ..step }, action)?;
            }
            Action::Reply
            | Action::React
            | Action::ReactOwn
            | Action::Unreact
            | Action::Edit
            | Action::DeleteOwn
            | Action::DeleteTheirs
            | Action::Retract => self.act_on_message(step, action)?,
        }
        self.check_views_under_way()?;
        for (from, to) in [(contact, actor), (actor, contact)] {
            let text = if from == to { None } else { self.write_text(from, to)? };
            // The next action then meets a timed message.
            let model = &mut self.life.model;
            if matches!(action, Action::TimerOn | Action::TimerChange | Action::TimerBoth) {
                model.targets.extend(text.map(|(name, _)| name));
            }
        }
        Ok(())
    }

    /// Records a text that a device is about to write, with the timer that its user sees.
    pub(in crate::world::life) fn model_text(
        &mut self,
        device: usize,
        to: usize,
        name: &str,
    ) -> Result<(), Violation> {
        if self.life.model.is_active() {
            let timer_s = self.conversation(device, to)?.map(|line| line.timer_s);
            let (from, lifetime) = (self.devices[device].user, timer_s.filter(|s| *s != 0));
            let message =
                Message { from, to, text: name.to_owned(), lifetime, ..Message::default() };
            self.life.model.messages.insert(name.to_owned(), message);
        }
        Ok(())
    }

    /// Returns the conversation that a running device's user opens to talk to `contact`.
    pub(super) fn conversation(
        &mut self,
        device: usize,
        contact: usize,
    ) -> Result<Option<ConversationLine>, Violation> {
        let user = self.devices[device].user;
        let former = || self.life.model.profile(user).identities.get(&contact).copied();
        let who = match self.entry(device, contact).map(|entry| entry.identity).or_else(former) {
            _ if contact == user => NOTE_TO_SELF_IDENTITY.to_owned(),
            Some(identity) => identity.to_string(),
            None => return Ok(None),
        };
        match self.command(device, Request::Conversation { who })? {
            Response::Conversation { conversation } => Ok(Some(*conversation)),
            other => Err(self.unexpected(device, &other)),
        }
    }

    pub(super) fn read_all(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        for shown in self.texts_shown(user)? {
            let is_theirs = self.life.model.messages[&shown.name].from == contact;
            if is_theirs && shown.item.message.read == Some(false) {
                self.record_timer_start(user, &shown.name);
                self.command(user, Request::MarkRead { id: shown.id() })?;
            }
        }
        Ok(())
    }

    fn act_on_message(&mut self, step: LifeStep, action: Action) -> Result<(), Violation> {
        let LifeStep { actor, contact, .. } = step;
        let Some(line) = self.conversation(actor, contact)? else { return Ok(()) };
        let is_local =
            matches!(action, Action::DeleteOwn | Action::DeleteTheirs | Action::DeleteNew)
                || (matches!(action, Action::Retract | Action::RetractNew) && contact == actor);
        if !is_local && line.actions != ActionSupport::Available {
            let mut shown = self.texts_shown(actor)?;
            shown.retain(|one| one.item.message.identity == line.identity);
            return shown.iter().take(3).try_for_each(|one| self.try_unavailable(actor, &one.id()));
        }
        let is_edit = matches!(action, Action::Edit | Action::EditNew);
        let is_on_theirs = matches!(
            action,
            Action::Reply | Action::React | Action::Unreact | Action::DeleteTheirs
        );
        let direction = if is_on_theirs && contact != actor { "in" } else { "out" };
        let mut candidates = self.texts_shown(actor)?;
        candidates.retain(|Shown { item, .. }| {
            let message = &item.message;
            (message.identity == line.identity && message.direction == direction)
                && (is_local || item.kind == ContentKind::Text || item.file.is_some())
                && !(is_edit && message.delivery_state() == Some(DeliveryState::Cancelled))
        });
        let Some(target) = self.choose(step, &candidates) else { return Ok(()) };
        let (name, id) = (&target.name, target.id());
        self.record_trace(format_args!("n{actor} chooses {name}"));
        let request = match action {
            _ if is_local => {
                self.record_removed(actor, name, Removal::Erased);
                Request::Delete { id }
            }
            _ if is_edit => self.edit(actor, &target),
            Action::Retract | Action::RetractNew => {
                self.record_removed(actor, name, Removal::Marker);
                let change = self.life.model.new_change(actor, ());
                self.life.model.message_mut(name).deletions.push(change);
                Request::DeleteForEveryone { id }
            }
            Action::Reply => {
                let text = self.next_text();
                if self.record_text(actor, contact, &text)?.is_none() {
                    return Ok(());
                }
                self.life.model.message_mut(&text).reply_to = Some(name.clone());
                Request::Reply { id, text }
            }
            Action::Unreact if target.reaction("out").is_some() => self.react(actor, &target, ""),
            _ => {
                let offset = u32::try_from(self.life.model.changes % 256).expect("it is small");
                let emoji = char::from_u32(FIRST_EMOJI + offset).expect("it is no surrogate");
                self.react(actor, &target, &emoji.to_string())
            }
        };
        self.command(actor, request)?;
        if action == Action::Unreact && target.reaction("out").is_none() {
            self.pause()?;
            // The target may have been deleted meanwhile.
            let is_it = |shown: &Shown| shown.name == *name && shown.reaction("out").is_some();
            if self.texts_shown(actor)?.iter().any(is_it) {
                return self.act_on_message(LifeStep { target: None, ..step }, action);
            }
        }
        Ok(())
    }

    /// Records a reaction, and returns its request.
    fn react(&mut self, user: usize, target: &Shown, emoji: &str) -> Request {
        let change = self.life.model.new_change(user, emoji.to_owned());
        self.life.model.message_mut(&target.name).reactions.push(change);
        Request::React { id: target.id(), emoji: emoji.to_owned() }
    }

    /// Chooses a target among messages that are ordered newest first.
    pub(super) fn choose(&mut self, step: LifeStep, candidates: &[Shown]) -> Option<Shown> {
        let targets = &mut self.life.model.targets;
        let find = |name: &String| candidates.iter().find(|shown| shown.name == *name);
        let chosen = match step.target {
            Some(random) => {
                candidates.get(usize::try_from(random.checked_rem(candidates.len() as u64)?).ok()?)
            }
            None => targets.iter().rev().find_map(find).or_else(|| candidates.last()),
        }?;
        targets.push(chosen.name.clone());
        Some(chosen.clone())
    }

    /// Records an edit, and returns its request.
    fn edit(&mut self, user: usize, target: &Shown) -> Request {
        let model = &mut self.life.model;
        let original = unedited(&model.messages[&target.name].text);
        let text = format!("{original}{EDIT_MARK}{}", model.changes);
        let change = model.new_change(user, text.clone());
        model.message_mut(&target.name).edits.push(change);
        Request::Edit { id: target.id(), text }
    }

    /// Cancels a text that was just written. In a run with actions, the user edits it first.
    // req: ACT-12
    pub(in crate::world::life) fn cancel_text(
        &mut self,
        (user, contact): (usize, usize),
        (name, id): (&str, String),
    ) -> Result<(), Violation> {
        let is_available = |line: ConversationLine| line.actions == ActionSupport::Available;
        if !self.life.model.is_active()
            || !self.conversation(user, contact)?.is_some_and(is_available)
        {
            return self.command(user, Request::Cancel { id }).map(drop);
        }
        let find = |all: Vec<Shown>| all.into_iter().find(|shown| shown.name == name);
        if let Some(target) = find(self.texts_shown(user)?) {
            let edit = self.edit(user, &target);
            self.command(user, edit)?;
        }
        self.command(user, Request::Cancel { id })?;
        self.life.model.message_mut(name).withdraw_actions(user);
        match find(self.texts_shown(user)?).and_then(|shown| shown.item.action_state) {
            Some(DeliveryState::Cancelled) => Ok(()),
            state => {
                let seen = format!("the edit of the cancelled {name} is {state:?}");
                Err(self.violation(user, Invariant::Erasure, seen))
            }
        }
    }

    /// Writes a text that becomes the target of the next action.
    fn write_target(&mut self, user: usize, to: usize) -> Result<(), Violation> {
        let written = self.write_text(user, to)?;
        self.life.model.targets.extend(written.map(|(name, _)| name));
        Ok(())
    }

    fn forward(&mut self, step: LifeStep) -> Result<(), Violation> {
        let LifeStep { actor, contact, .. } = step;
        let mut candidates = self.texts_shown(actor)?;
        let messages = &self.life.model.messages;
        // A copy is recognised by its text together with its sender and recipient.
        candidates.retain(|Shown { name, item }| {
            item.message.text.as_deref().map(unedited) == Some(name)
                && !messages.contains_key(&forwarded(name))
                && messages[name].to != contact
                && item.file.is_none()
        });
        let Some(source) = self.choose(step, &candidates) else { return Ok(()) };
        let name = forwarded(&source.name);
        let Some(to) = self.record_text(actor, contact, &name)? else { return Ok(()) };
        self.life.model.message_mut(&name).text =
            source.item.message.text.clone().unwrap_or_default();
        self.command(actor, Request::Forward { id: source.id(), to }).map(drop)
    }

    pub(super) fn set_timer(
        &mut self,
        user: usize,
        contact: usize,
        seconds: u32,
    ) -> Result<(), Violation> {
        self.ensure_running(user)?;
        let Some(line) = self.conversation(user, contact)? else { return Ok(()) };
        if line.actions != ActionSupport::Available || line.timer_s == seconds {
            return Ok(());
        }
        let change = self.life.model.new_change(user, seconds);
        self.life.model.timers.entry(pair(user, contact)).or_default().push(change);
        match self.command(user, Request::SetTimer { who: line.identity, seconds })? {
            Response::Conversation { conversation } if conversation.timer_s == seconds => Ok(()),
            other => Err(self.unexpected(user, &other)),
        }
    }

    fn change_conversation(
        &mut self,
        user: usize,
        contact: usize,
        action: Action,
    ) -> Result<(), Violation> {
        let Some(line) = self.conversation(user, contact)? else { return Ok(()) };
        let who = line.identity;
        if matches!(action, Action::Clear | Action::DeleteConversation) {
            for shown in self.texts_shown(user)? {
                if shown.item.message.identity == who {
                    self.record_removed(user, &shown.name, Removal::Erased);
                }
            }
        }
        let (request, placement) = match action {
            Action::Pin if line.pinned => (Request::Pin { who, yes: false }, Placement::Listed),
            Action::Pin => (Request::Pin { who, yes: true }, Placement::Pinned),
            Action::Archive if line.archived => {
                (Request::Archive { who, yes: false }, Placement::Listed)
            }
            Action::Archive => (Request::Archive { who, yes: true }, Placement::Archived),
            Action::DeleteConversation => (Request::DeleteConversation { who }, Placement::Deleted),
            _ => return self.command(user, Request::ClearConversation { who }).map(drop),
        };
        self.command(user, request)?;
        self.life.model.users[user].profile.placements.insert(contact, placement);
        Ok(())
    }
}
