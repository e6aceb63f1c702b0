//! Desktop notifications, which follow from the difference between two chat lists.
//!
//! The engine names the one notification that each chat should show. The app only decides whether
//! the user is looking at its subject.

use std::collections::BTreeSet;

use tortalk_node::control::protocol::{ChatStanding, Notification, RequestedLine, TimelineItem};

use super::thread::is_unread;
use super::views::Refresh;
use super::{Effect, Person, PersonId, State};

#[derive(Debug, Default)]
pub(super) struct Notifications {
    /// Unix time in milliseconds. Anything stored earlier is not new to the user.
    pub(super) since: u64,
    /// The chats whose notification is new, and has been neither shown nor dropped.
    pending: BTreeSet<PersonId>,
    /// The contacts whose acceptance was announced, which leaves nothing unread.
    accepted: BTreeSet<PersonId>,
}

/// An event that follows from an invite or a link to a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InviteNews {
    /// Somebody asks to join the user's group.
    JoinRequest,
    /// The user's contact request, or their request to join, was accepted.
    Accepted,
}

impl InviteNews {
    /// Returns the message id of its text, which names nobody.
    pub const fn text_id(self) -> &'static str {
        match self {
            Self::JoinRequest => "notify-join-request",
            Self::Accepted => "notify-accepted",
        }
    }

    fn of(notification: &Notification) -> Option<Self> {
        match &*notification.item.view.as_ref()?.placeholder.as_ref()?.id {
            "view-group-requested" => Some(Self::JoinRequest),
            "view-group-joined-by-link-you" => Some(Self::Accepted),
            _ => None,
        }
    }
}

impl State {
    /// Notifies of new messages that the last frame has left unread. The view marks what it shows
    /// as read, so those are out of view. Call it after that frame's actions are applied.
    pub fn notify_of_unseen(&mut self) -> Vec<Effect> {
        self.take_notifications(true)
    }

    /// Compares a chat's notification with that in the previous list.
    pub(super) fn follow_notification(
        &mut self,
        before: Option<&Person>,
        now: &Person,
    ) -> Option<Effect> {
        let (old, new) = (before.and_then(|one| one.notification.as_deref()), &now.notification);
        if let (Some(old), Some(new)) = (old, new)
            && subject(old) == subject(new)
        {
            let is_revised = new.reaction.is_none() && text(old, now) != text(new, now);
            return is_revised.then(|| revise(&now.id, new, Some(text(new, now))));
        }
        let is_new = new.as_deref().is_some_and(|new| match before {
            Some(before) => is_news(new, before),
            None => new.at >= self.notifications.since,
        });
        if is_new {
            self.notifications.pending.insert(now.id.clone());
        } else {
            self.notifications.pending.remove(&now.id);
        }
        let is_replaced = is_new && self.should_notify(&now.id);
        old.filter(|_| !is_replaced).map(|old| revise(&now.id, old, None))
    }

    /// Announces that a contact has accepted the user's request, unless a message says so too.
    pub(super) fn follow_acceptance(&mut self, before: &Person, now: &Person) -> Option<Effect> {
        let is_news = before.standing == ChatStanding::Pending
            && now.standing == ChatStanding::Accepted
            && now.notification.is_none();
        (is_news && self.should_notify(&now.id)).then(|| {
            self.notifications.accepted.insert(now.id.clone());
            let (who, name, message_id) = (now.id.clone(), now.name.clone(), String::new());
            Effect::NotifyInvite { who, name, news: InviteNews::Accepted, message_id }
        })
    }

    /// Returns the notifications that can be shown now.
    pub(super) fn take_notifications(&mut self, is_after_frame: bool) -> Vec<Effect> {
        if !self.knows_muted() {
            return Vec::new();
        }
        let mut effects = Vec::new();
        for who in std::mem::take(&mut self.notifications.pending) {
            let Some(person) = self.person(&who) else { continue };
            // The node may not have the user's latest mute.
            let is_audible = person.muted || !self.notes.is_muted(&who);
            let Some(new) = person.notification.as_deref().filter(|_| is_audible) else { continue };
            let id = &new.item.message.message_id;
            let loaded = self.thread_of(&who).and_then(|thread| thread.find(id));
            let is_loading = self.views.chat_refresh != Refresh::Idle || !self.thread.is_idle();
            let is_seen = match new.reaction {
                Some(_) => self.is_looking_at(&who),
                None => loaded.is_some_and(|item| !is_unread(item)),
            };
            if is_seen {
                continue;
            }
            if self.is_looking_at(&who) && (!is_after_frame || loaded.is_none() && is_loading) {
                self.notifications.pending.insert(who);
                continue;
            }
            let (name, message_id) = (person.name.clone(), id.clone());
            effects.push(match &new.reaction {
                Some(reaction) => {
                    Effect::NotifyReaction { who, name, emoji: reaction.emoji.clone(), message_id }
                }
                None if let Some(news) = InviteNews::of(new) => {
                    Effect::NotifyInvite { who, name, news, message_id }
                }
                None if is_missed_call(&new.item) => {
                    Effect::NotifyMissedCall { who, name, message_id }
                }
                None => Effect::Notify { who, name, text: text(new, person), message_id },
            });
        }
        effects
    }

    /// Returns the notifications for the contact requests that are new in this list.
    pub(super) fn notify_of_requests(&self, requests: &[RequestedLine]) -> Vec<Effect> {
        // The sender's node repeats a request by itself when its card changes.
        let known = BTreeSet::from_iter(self.requests.iter().map(|one| (&one.identity, &one.text)));
        let new = requests.iter().filter(|one| {
            one.stored_at >= self.notifications.since
                && !known.contains(&(&one.identity, &one.text))
        });
        new.map(|one| Effect::notify_of_request(PersonId::new(&one.identity))).collect()
    }

    /// Withdraws every notification that the profile may have caused.
    pub(super) fn withdraw_notifications(&self) -> Vec<Effect> {
        let requesters = self.requests.iter().map(|request| PersonId::new(&request.identity));
        let senders = self.people.values().filter(|one| {
            one.unread > 0 || one.notification.is_some() || self.asks_for_direct_link(&one.id)
        });
        let senders = senders.map(|person| person.id.clone());
        let accepted = self.notifications.accepted.iter().cloned();
        senders.chain(requesters).chain(accepted).map(Effect::WithdrawNotification).collect()
    }

    /// Returns the state with which to reopen the profile, so that nothing notifies twice.
    pub(super) fn notifications_after_closing(&self) -> Notifications {
        let chats = self.people.values().filter_map(|one| Some(one.notification.as_ref()?.at));
        let known = chats.chain(self.requests.iter().map(|request| request.stored_at));
        let since = known.map(|at| at.saturating_add(1)).fold(self.notifications.since, u64::max);
        Notifications { since, ..Notifications::default() }
    }

    pub(super) fn should_notify(&self, who: &PersonId) -> bool {
        !self.is_looking_at(who) && self.knows_muted() && !self.notes.is_muted(who)
    }

    fn is_looking_at(&self, who: &PersonId) -> bool {
        self.host.is_attended && self.dialog.is_none() && self.open_chat() == Some(who)
    }
}

/// False for an earlier message that has been uncovered, for example by a deletion or by unmuting.
fn is_news(new: &Notification, before: &Person) -> bool {
    // A call has its row from the first ring.
    let has_rung = before
        .chat
        .last
        .as_ref()
        .is_some_and(|last| last.message.row == new.item.message.row && !is_missed_call(last));
    let last = before.chat.last.as_ref().map(|last| &last.message);
    // Several messages can share a millisecond, and the clock can be set back.
    new.reaction.is_some()
        || has_rung && is_missed_call(&new.item)
        || last.is_none_or(|last| new.at > last.stored_at || new.item.message.row > last.row)
}

fn is_missed_call(item: &TimelineItem) -> bool {
    item.view.as_ref().and_then(|view| view.call.as_ref()).is_some_and(|row| row.missed)
}

fn subject(notification: &Notification) -> (&str, Option<&str>) {
    let emoji = notification.reaction.as_ref().map(|reaction| &*reaction.emoji);
    (&notification.item.message.message_id, emoji)
}

fn text(Notification { item, .. }: &Notification, chat: &Person) -> String {
    match (&item.message.text, chat.is_group) {
        (Some(text), true) => format!("{}: {text}", item.view().author.name),
        (None, true) => item.view().author.name.clone(),
        (text, false) => text.clone().unwrap_or_default(),
    }
}

fn revise(who: &PersonId, notification: &Notification, text: Option<String>) -> Effect {
    let message_id = notification.item.message.message_id.clone();
    Effect::ReviseNotification { who: who.clone(), message_id, text }
}
