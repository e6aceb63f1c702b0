//! Reads what a front end would show, and compares it with the record.

use std::collections::BTreeMap;

use tortalk_api::protocol::{
    ChatStanding, Delivery, DeliveryIcon, GroupLine, GroupRole, Notice, Request, Response,
    TimelineItem,
};

use super::record::{Change, Item, ItemId, Kind, Users};
use super::{Step, Stop, Trial};
use crate::Invariant;
use crate::actions::unedited;
use crate::delivery::{Chat, Situation};

/// The notices which say that messages wait until the other side has answered to a new key.
const AWAITS_ANSWER: [&str; 2] = ["view-contact-unconfirmed", "view-awaits-new-key"];

/// A user's screen when they last looked.
#[derive(Default)]
pub(super) struct Screen {
    /// The selector of the chat, if it is listed.
    pub(super) chat: Option<String>,
    pub(super) can_write: bool,
    /// A contact is a member, and one who has not accepted yet is invited.
    pub(super) roles: BTreeMap<usize, GroupRole>,
    /// The users who ask to be a contact or to join.
    pub(super) applicants: Users,
    /// The messages, by their original text.
    pub(super) messages: BTreeMap<String, TimelineItem>,
    /// The ids of the calls that are shown as missed.
    missed_calls: Vec<String>,
    /// The group, and the one that carries it on.
    pub(super) line: Option<Box<GroupLine>>,
    pub(super) successor: Option<Box<GroupLine>>,
    /// The pinned messages, by their original text.
    pub(super) pins: Vec<String>,
    /// Beside a group: the user's contacts, and those who ask to be one.
    pub(super) contacts: BTreeMap<usize, GroupRole>,
    requests: Users,
    /// The device's commits at that time. Without a new one, nothing here has changed.
    commits: u64,
}

impl Trial {
    /// Reads a running user's screen, and records what has reached them.
    pub(super) fn look(&mut self, user: usize) -> Step {
        self.note_excuse(user)?;
        if self.screens[user].commits == self.world.devices[user].commits {
            return Ok(());
        }
        let mut screen = match self.cell.chat {
            Chat::Private => self.read_contact(user)?,
            Chat::Group => self.read_group(user)?,
        };
        if let with @ Some(_) = screen.chat.clone() {
            let (before, below, after, search) = (None, None, None, None);
            let request =
                Request::Timeline { with, before, below, after, limit: Some(200), search };
            let Response::Timeline { items } = self.command(user, request)? else { return Ok(()) };
            for item in items {
                if item.view().call.as_ref().is_some_and(|row| row.missed) {
                    screen.missed_calls.push(item.message.message_id.clone());
                }
                let Some(text) = item.message.text.as_deref().map(unedited) else { continue };
                let (text, is_written) = (text.to_owned(), Kind::Message(text.to_owned()));
                if self.record.find(&is_written).is_some()
                    && screen.messages.insert(text.clone(), item).is_some()
                {
                    self.note_failure(user, Invariant::OnceOnly, format!("{text} is shown twice"));
                }
            }
        }
        screen.commits = self.world.devices[user].commits;
        self.screens[user] = screen;
        self.check_pins(user);
        for id in self.record.ids() {
            // A message that is absent does not show when its deletion has arrived.
            let is_evident = match &self.record.item(id).kind {
                Kind::Deletion(_)
                | Kind::Removal(_)
                | Kind::Change(Change::Purge(_) | Change::History(false))
                | Kind::Change(Change::Pin(_, false)) => !self.is_timed,
                Kind::Change(Change::Pin(text, _)) => {
                    !self.is_timed || self.screens[user].pins.contains(text)
                }
                kind => kind.is_visible(),
            };
            if is_evident && self.shows(user, id) {
                self.witness(user, id);
            }
        }
        Ok(())
    }

    fn witness(&mut self, user: usize, id: ItemId) {
        let item = self.record.item_mut(id);
        if item.outsiders.contains(&user) {
            let seen = format!("{} is shown to an outsider", self.record.describe(id));
            self.note_failure(user, Invariant::Safety, seen);
        } else if item.readers.contains(&user) || item.kind.is_content() {
            item.witnesses.insert(user);
            self.record.arrive(id, user);
        }
    }

    fn read_contact(&mut self, user: usize) -> Step<Screen> {
        let mut screen = Screen::default();
        if let Response::ChatList { chats } = self.command(user, Request::ChatList)? {
            for chat in chats {
                let role = match chat.standing {
                    ChatStanding::Accepted => GroupRole::Member,
                    ChatStanding::Pending => GroupRole::Invited,
                    ChatStanding::Blocked => GroupRole::Out,
                    _ => continue,
                };
                let Some(other) = self.identities.get(&chat.identity) else { continue };
                screen.roles.insert(*other, role);
                (screen.chat, screen.can_write) = (Some(chat.identity), role != GroupRole::Out);
            }
        }
        if let Response::Requests { requests } = self.command(user, Request::Requests)? {
            screen
                .applicants
                .extend(requests.iter().filter_map(|one| self.identities.get(&one.identity)));
        }
        Ok(screen)
    }

    fn read_group(&mut self, user: usize) -> Step<Screen> {
        let mut screen = Screen::default();
        let Some(group) = self.group.clone() else { return Ok(screen) };
        let Ok(Response::Group(line)) = self.request(user, Request::Group { group })? else {
            return Ok(screen);
        };
        let user_of = |identity: &String| self.identities.get(identity).copied();
        screen.roles.extend(
            line.members.iter().filter_map(|one| Some((user_of(&one.identity)?, one.role))),
        );
        screen.applicants.extend(line.requests.iter().filter_map(|one| user_of(&one.identity)));
        (screen.chat, screen.can_write) = (self.group.clone(), line.can_write);
        if let Some(group) = line.continued_in.as_ref().map(|id| format!("group:{id}"))
            && let Response::Group(successor) = self.command(user, Request::Group { group })?
        {
            screen.successor = Some(successor);
        }
        screen.line = Some(line);
        if self.record.changes().any(|change| matches!(change, Change::Pin(..)))
            && let Response::ChatView(view) =
                self.command(user, Request::ChatView { who: self.selector() })?
        {
            let texts = view.pins.iter().map(|pin| pin.item.message.text.as_deref());
            screen.pins.extend(texts.map(|text| unedited(text.unwrap_or_default()).to_owned()));
        }
        if self.record.find(&Kind::PrivateRequest).is_some() {
            let private = self.read_contact(user)?;
            (screen.contacts, screen.requests) = (private.roles, private.applicants);
        }
        Ok(screen)
    }

    /// Returns the notices in a running user's chat.
    pub(super) fn notices(&mut self, user: usize) -> Step<Vec<Notice>> {
        let Some(who) = self.screens[user].chat.clone() else { return Ok(Vec::new()) };
        Ok(match self.request(user, Request::ChatView { who })? {
            Ok(Response::ChatView(view)) => view.notices,
            _ => Vec::new(),
        })
    }

    /// Applies the one exception to promptness: after a key change, a contact's messages wait for
    /// the other side's answer, for as long as the chat says so.
    fn note_excuse(&mut self, user: usize) -> Step {
        if (self.cell.chat, self.cell.situation) == (Chat::Private, Situation::KeyChange) {
            self.record.told.remove(&user);
            if self.notices(user)?.iter().any(|notice| AWAITS_ANSWER.contains(&&*notice.text.id)) {
                self.record.told.insert(user);
            }
        }
        Ok(())
    }

    /// Returns true if a user's screen is as it must be once the item has arrived.
    pub(super) fn shows(&self, user: usize, id: ItemId) -> bool {
        let (screen, Item { kind, author, .. }) = (&self.screens[user], self.record.item(id));
        let is_listed = |one: &usize| screen.roles.get(one).is_some_and(|r| *r != GroupRole::Out);
        match kind {
            Kind::Address | Kind::Answer => true,
            Kind::ContactRequest | Kind::JoinRequest => {
                screen.applicants.contains(author) || is_listed(author)
            }
            Kind::Invitation(invitees) if invitees.contains(&user) => is_listed(&user),
            Kind::Invitation(invitees) => invitees.iter().all(is_listed),
            Kind::Acceptance => is_listed(author) && screen.roles[author] != GroupRole::Invited,
            Kind::Removal(removed) => !is_listed(removed),
            Kind::Message(text) | Kind::History(text) => screen.messages.contains_key(text),
            Kind::Call(offer) => screen.missed_calls.contains(offer),
            Kind::Edit(text) => screen.messages.get(text).is_some_and(|item| item.edited),
            Kind::Deletion(text) => !screen.messages.contains_key(text),
            Kind::Change(change) => self.shows_change(user, change),
            Kind::PrivateRequest => screen.requests.contains(author),
        }
    }

    /// Checks that these users have what could have reached them, and that their counts are true.
    pub(super) fn compare(&mut self, present: &[usize]) -> Step {
        let mut late = None;
        for (id, user) in self.record.ids().flat_map(|id| present.iter().map(move |u| (id, *u))) {
            let Item { author, readers, holders, witnesses, kind, .. } = self.record.item(id);
            // A later event may have changed the list of members again.
            let is_past =
                !kind.is_content() && !matches!(kind, Kind::Change(_)) && witnesses.contains(&user);
            if *author == user {
                self.check_count(id);
            } else if readers.contains(&user)
                && holders.contains(&user)
                && !is_past
                && !self.shows(user, id)
            {
                late = late.or(Some(Stop::Late(id, user)));
                self.record.item_mut(id).holders.remove(&user);
            }
        }
        late.filter(|_| self.is_timed).map_or(Ok(()), Err)
    }

    fn check_count(&mut self, id: ItemId) {
        let Some(Delivery { confirmed, recipients, .. }) = self.delivery_of(id) else { return };
        let Item { author, readers, outsiders, late_readers, witnesses, .. } = self.record.item(id);
        // It may be on the device of one who hides it, or who has been removed since.
        let others = self.users().filter(|user| user != author && !late_readers.contains(user));
        let have = others.filter(|user| witnesses.contains(user) || self.is_hiding(*user, *author));
        // Those who will refuse it still count.
        let readers = self.refused.get(&id).unwrap_or(readers);
        let known = readers.iter().filter(|reader| self.record.knows_invitation(*author, **reader));
        let (have, least) = (have.count(), known.count());
        let most = self.people - 1 - outsiders.len() - late_readers.len();
        if confirmed as usize > have || !(least..=most.max(1)).contains(&(recipients as usize)) {
            let seen = format!(
                "{} is said to be on {confirmed} of {recipients} devices, but is on {have} of {}",
                self.record.describe(id),
                readers.len()
            );
            self.note_failure(*author, Invariant::Truthful, seen);
        }
    }

    /// Returns true if a member may have blocked the author. They still pass the message on.
    fn is_hiding(&self, user: usize, author: usize) -> bool {
        self.cell.chat == Chat::Group && self.blocked == Some((user, author))
    }

    /// Returns the delivery that its author sees, for a message that is owed to somebody.
    fn delivery_of(&self, id: ItemId) -> Option<Delivery> {
        let Item { kind: Kind::Message(text), author, readers, .. } = self.record.item(id) else {
            return None;
        };
        let is_owed = !readers.is_empty() || self.refused.contains_key(&id);
        let item = self.screens[*author].messages.get(text).filter(|_| is_owed)?;
        // A linked device does not count the members of a group.
        let is_linked = self.world.devices[*author].acts_for.is_some();
        item.view().delivery.clone().filter(|one| !is_linked || one.recipients > 0)
    }

    /// Checks that each author comes to see that a message has reached everybody, or never will.
    pub(super) fn check_confirmations(&mut self) -> Step {
        let unconfirmed = |trial: &Self| {
            trial.record.ids().find_map(|id| {
                let Delivery { confirmed, recipients, icon, .. } = trial.delivery_of(id)?;
                let is_short = match trial.refused.contains_key(&id) {
                    true => confirmed < recipients && icon != DeliveryIcon::Failed,
                    false => {
                        (confirmed as usize) < trial.record.item(id).readers.len()
                            || confirmed < recipients && trial.blocked.is_none()
                    }
                };
                is_short.then_some((id, confirmed, recipients))
            })
        };
        self.wait_patiently(|trial| unconfirmed(trial).is_none())?;
        if let Some((id, confirmed, recipients)) = unconfirmed(self) {
            let what = self.record.describe(id);
            let seen = format!("{what} stays on {confirmed} of {recipients}, with no reason given");
            self.note_failure(self.record.item(id).author, Invariant::Truthful, seen);
        }
        Ok(())
    }
}
