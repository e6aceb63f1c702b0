//! Reads what a front end would show on each device, and compares the devices of a person.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use tortalk_api::protocol::{
    ChatStanding, ChatSummary, ContentKind, DevicesView, GROUP_PREFIX, GroupRole, NOTE_TO_SELF,
    NOTE_TO_SELF_IDENTITY, Request, Response, TimelineItem,
};

use super::{Lack, Stage, Step, lack_unless};
use crate::Invariant;
use crate::actions::unedited;

const PAGE: usize = 500;

/// A chat, as its user thinks of it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Chat {
    With(usize),
    /// The chat with an identity that this person has given up.
    Former(usize),
    /// A run has at most one.
    Group,
    Notes,
}

/// The screen of one device.
#[derive(Default)]
pub(super) struct Screen {
    pub(super) chats: BTreeMap<Chat, ChatScreen>,
    /// The people who ask to be a contact.
    pub(super) requests: Vec<usize>,
}

pub(super) struct ChatScreen {
    pub(super) selector: String,
    pub(super) summary: ChatSummary,
    /// The messages that have a text, by their original one.
    pub(super) messages: BTreeMap<String, TimelineItem>,
    pub(super) members: BTreeMap<String, GroupRole>,
}

impl Screen {
    pub(super) fn can_write(&self, chat: Chat) -> bool {
        self.chats.get(&chat).is_some_and(|chat| chat.summary.can_write)
    }

    /// Lists what all devices of a person must show alike.
    fn facts(&self) -> BTreeSet<String> {
        let mut facts = BTreeSet::from_iter(self.requests.iter().map(|n| format!("n{n} asks")));
        for (chat, ChatScreen { summary, messages, members, .. }) in &self.chats {
            let line = &summary.conversation;
            if *chat != Chat::Notes {
                facts.insert(format!(
                    "{chat:?} {:?} {:?} verified={} pinned={} archived={} timer={}",
                    line.name,
                    summary.standing,
                    summary.contact.as_ref().is_some_and(|contact| contact.verified),
                    line.pinned,
                    line.archived,
                    line.timer_s,
                ));
            }
            facts.extend(members.iter().map(|(who, role)| format!("{who:.8} is {role:?}")));
            facts.extend(messages.values().map(|item| {
                let (read, timer) = (item.message.read, item.timer_s);
                format!("{chat:?} {} read={read:?} timer={timer:?}", content_of(item))
            }));
        }
        facts
    }
}

/// Returns what the author and the readers of a message must see alike.
pub(super) fn content_of(item: &TimelineItem) -> String {
    let view = item.view();
    let reactions = view.reactions.iter().map(|one| one.emoji.repeat(one.authors.len()));
    let reactions = BTreeSet::from_iter(reactions);
    format!("{} {reactions:?}", item.message.text.as_deref().unwrap_or_default())
}

impl Stage {
    /// Returns the screen of a device, and starts it if necessary.
    pub(super) fn screen(&mut self, device: usize) -> Step<Rc<Screen>> {
        self.start(device)?;
        if !self.watch().changed.contains(&device)
            && let Some(screen) = self.screens.get(&device)
        {
            return Ok(Rc::clone(screen));
        }
        let mut screen = Screen::default();
        if let Response::Requests { requests } = self.query(device, Request::Requests)? {
            for request in requests {
                screen.requests.push(self.person_named(device, &request.identity)?);
            }
        }
        if let Response::ChatList { chats } = self.query(device, Request::ChatList)? {
            for summary in chats {
                let (chat, shown) = self.read_chat(device, summary)?;
                let is_new = screen.chats.insert(chat, shown).is_none();
                self.ensure(
                    is_new || matches!(chat, Chat::Former(_)),
                    device,
                    "a chat is doubled",
                )?;
            }
        }
        self.watch().changed.remove(&device);
        let screen = Rc::new(screen);
        self.screens.insert(device, Rc::clone(&screen));
        Ok(screen)
    }

    fn read_chat(&mut self, device: usize, summary: ChatSummary) -> Step<(Chat, ChatScreen)> {
        let (identity, mut members) = (summary.identity.clone(), BTreeMap::new());
        let (chat, selector) = if summary.is_group {
            let group = format!("{GROUP_PREFIX}{}", identity.trim_start_matches(GROUP_PREFIX));
            if let Response::Group(line) =
                self.query(device, Request::Group { group: group.clone() })?
            {
                members.extend(line.members.into_iter().map(|one| (one.identity, one.role)));
            }
            (Chat::Group, group)
        } else if [NOTE_TO_SELF, NOTE_TO_SELF_IDENTITY].contains(&identity.as_str()) {
            (Chat::Notes, NOTE_TO_SELF.to_owned())
        } else if summary.standing == ChatStanding::Revoked {
            (Chat::Former(self.person_named(device, &identity)?), identity)
        } else {
            (Chat::With(self.person_named(device, &identity)?), identity)
        };
        let (mut messages, mut before) = (BTreeMap::new(), None);
        loop {
            let (with, limit) = (Some(selector.clone()), Some(PAGE));
            let request =
                Request::Timeline { with, before, below: None, after: None, limit, search: None };
            let Response::Timeline { items } = self.query(device, request)? else { break };
            before = items.last().filter(|_| items.len() == PAGE).map(|item| item.message.row);
            for item in items {
                let is_written = matches!(
                    item.kind,
                    ContentKind::Text | ContentKind::Request | ContentKind::File
                );
                let text = item.message.text.as_deref().filter(|it| is_written && !it.is_empty());
                let Some(text) = text.map(|text| unedited(text).to_owned()) else { continue };
                if messages.insert(text.clone(), item).is_some() {
                    let seen = format!("{text} is shown twice");
                    return Err(self.world.violation(device, Invariant::OnceOnly, seen));
                }
            }
            if before.is_none() {
                break;
            }
        }
        Ok((chat, ChatScreen { selector, summary, messages, members }))
    }

    fn person_named(&self, device: usize, identity: &str) -> Step<usize> {
        self.identities.get(identity).copied().ok_or_else(|| {
            self.world.violation(device, Invariant::Truth, "a device is listed as a person")
        })
    }

    pub(super) fn devices_view(&mut self, device: usize) -> Step<DevicesView> {
        match self.query(device, Request::Devices)? {
            Response::Devices(view) => Ok(*view),
            other => Err(self.world.violation(device, Invariant::Truth, format!("{other:?}"))),
        }
    }

    /// Returns the ids of the notices in a chat.
    pub(super) fn notices(&mut self, device: usize, chat: Chat) -> Step<Vec<String>> {
        let who = self.selector(device, chat)?;
        Ok(match self.query(device, Request::ChatView { who })? {
            Response::ChatView(view) => view.notices.into_iter().map(|one| one.text.id).collect(),
            _ => Vec::new(),
        })
    }

    pub(super) fn selector(&mut self, device: usize, chat: Chat) -> Step<String> {
        match self.screen(device)?.chats.get(&chat) {
            Some(shown) => Ok(shown.selector.clone()),
            None if chat == Chat::Notes => Ok(NOTE_TO_SELF.to_owned()),
            None => Err(self.world.violation(device, Invariant::Truth, format!("no {chat:?}"))),
        }
    }

    /// Finds a text in any chat of a device.
    pub(super) fn find(&mut self, device: usize, text: &str) -> Step<Option<TimelineItem>> {
        Ok(self.screen(device)?.chats.values().find_map(|chat| chat.messages.get(text)).cloned())
    }

    /// Names a running device of these people on which a text is not as expected.
    pub(super) fn lack_of(
        &mut self,
        people: &[usize],
        text: &str,
        is_expected: impl Fn(Option<&TimelineItem>) -> bool,
    ) -> Step<Lack> {
        for device in self.running(people) {
            let item = self.find(device, text)?;
            if !is_expected(item.as_ref()) {
                let state = item.map_or_else(
                    || "missing".to_owned(),
                    |item| format!("{}, {:?}", content_of(&item), item.message.state),
                );
                return Ok(Some((device, format!("{text} is {state}"))));
            }
        }
        Ok(None)
    }

    /// Waits until every running device of these people shows the texts.
    pub(super) fn expect_texts(
        &mut self,
        limit_s: u64,
        what: &'static str,
        people: &[usize],
        texts: &[String],
    ) -> Step {
        self.within(limit_s, what, |stage| {
            for text in texts {
                if let lack @ Some(_) = stage.lack_of(people, text, |item| item.is_some())? {
                    return Ok(lack);
                }
            }
            Ok(None)
        })
    }

    /// Names a difference between a person's main device and a linked one, apart from the facts
    /// that name one of `exempt`.
    pub(super) fn disagreement(&mut self, person: usize, exempt: &[&str]) -> Step<Lack> {
        let main = self.screen(person)?.facts();
        for device in self.devices_of(person).into_iter().skip(1) {
            let facts = self.screen(device)?.facts();
            let only = |these: &BTreeSet<String>, those| {
                let differing = these.difference(those);
                let differing = differing.filter(|it| !exempt.iter().any(|one| it.contains(one)));
                Vec::from_iter(differing.take(2).cloned())
            };
            let (there, here) = (only(&main, &facts), only(&facts, &main));
            if !there.is_empty() || !here.is_empty() {
                return Ok(lack_unless(
                    false,
                    device,
                    format!("{here:?}, but n{person} {there:?}"),
                ));
            }
        }
        Ok(None)
    }

    pub(super) fn expect_agreement(&mut self, limit_s: u64, what: &'static str) -> Step {
        self.within(limit_s, what, |stage| {
            for person in stage.people() {
                if let lack @ Some(_) = stage.disagreement(person, &[])? {
                    return Ok(lack);
                }
            }
            Ok(None)
        })
    }

    /// Checks that no list of a running device has a linked device as a person.
    pub(super) fn check_hidden(&mut self) -> Step {
        for device in self.running(&self.people()) {
            let lists = [Request::Contacts, Request::Requests, Request::ChatList, Request::Groups];
            let others = [Request::Problems, Request::Nearby, Request::Chats, Request::DirectLinks];
            for request in lists.into_iter().chain(others) {
                let response = self.query(device, request)?;
                let result = self.watch().check_no_device(&response);
                self.world.on_device(device, |_| result)?;
            }
        }
        Ok(())
    }
}
