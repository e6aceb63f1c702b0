//! A model of the users' conversations, for runs with [actions](crate::actions).
//!
//! It knows what the users did and in which order, and nothing about revisions, tombstones or
//! resending. `actions` performs the actions, `observer` follows the nodes' commits and events, and
//! `checks` compares the model with the responses to the users' requests. `files` adds attachments.

mod actions;
mod checks;
mod files;
mod observer;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_mesh::Placement;
use tortalk_model::{IdentityKey, MessageId};

use crate::life::{Event, LifeEvent, LifeStep};
use crate::time::{Moment, SECOND};

/// The expected state of all conversations. Messages have the names of `Life::texts`.
#[derive(Default)]
pub(super) struct Model {
    /// The last time at which a user got pieces of a message's file.
    pieces_arrived: BTreeMap<(usize, String), Moment>,
    messages: BTreeMap<String, Message>,
    /// The name of the message with each id. A message that was signed again has several ids.
    names: BTreeMap<String, String>,
    /// The changes of each conversation's timer, by [`pair`].
    timers: BTreeMap<(usize, usize), Vec<Change<u32>>>,
    users: Vec<UserState>,
    /// The number of changes so far.
    changes: usize,
    /// The number of the change that each edit and reaction carries.
    carried_changes: BTreeMap<MessageId, usize>,
    /// The messages that were acted on, latest last.
    targets: Vec<String>,
    /// The pairs of which one has had two conversations with the other, because a new identity was
    /// accepted without proof. An action does not reach a message in the other conversation.
    split: BTreeSet<(usize, usize)>,
    /// The users who lose a device after an earlier identity change. Their new device knows only
    /// the identity on the recovery sheet, so it cannot compute all earlier ids of a text (ACT-23).
    forgetful: BTreeSet<usize>,
}

/// A text with all that the users did to it.
#[derive(Default)]
struct Message {
    from: usize,
    /// The recipient, or `from` for a note to self.
    to: usize,
    text: String,
    file: Option<files::File>,
    reply_to: Option<String>,
    /// The timer that its writer saw, in seconds.
    lifetime: Option<u32>,
    /// True if the two sides may know it by different ids.
    is_signed_again: bool,
    edits: Vec<Change<String>>,
    /// The reactions of both users. An empty one removes the earlier one.
    reactions: Vec<Change<String>>,
    deletions: Vec<Change<()>>,
}

/// An edit, reaction, deletion for everyone or change of the timer.
struct Change<T> {
    /// Its position among all changes.
    number: usize,
    author: usize,
    value: T,
    /// False if its author has ended its delivery.
    is_owed: bool,
}

#[derive(Default)]
struct UserState {
    profile: Profile,
    backup: Profile,
    clock: ClockHistory,
}

/// The part of a user's state that a backup copies.
#[derive(Default, Clone)]
struct Profile {
    /// The messages that were stored, including those that were removed since.
    stored: BTreeSet<String>,
    removed: BTreeMap<String, Removal>,
    /// The numbers of the user's own changes.
    changes: BTreeSet<usize>,
    /// The time at which each timed message was read or its delivery ended.
    timers_started: BTreeMap<String, Moment>,
    /// The identity under which each contact's conversation is stored.
    identities: BTreeMap<usize, IdentityKey>,
    placements: BTreeMap<usize, Placement>,
}

/// The way in which a text was removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Removal {
    /// A marker has replaced it.
    Marker,
    /// Nothing is left.
    Erased,
}

/// The changes of a device's wall clock, as far as its node has seen them.
#[derive(Default)]
struct ClockHistory {
    offset_ms: i64,
    is_unset: bool,
    changed_at: Option<Moment>,
    /// True if the node has seen the change only in its latest run, whose commit a crash can lose.
    is_change_new: bool,
    /// The last change whose size the node cannot know: it was stopped, or the clock was not set.
    unknown_change_at: Moment,
    node_started_at: Moment,
}

/// The progress of delivery that a check may assume.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Delivery {
    /// The other side's changes may be under way.
    UnderWay,
    /// All owed changes have arrived.
    Complete,
}

impl Model {
    pub(super) fn new<'a>(users: usize, steps: impl Iterator<Item = &'a LifeStep>) -> Self {
        use LifeEvent::{Lost, LostThief, LostWrongCode, Stolen, StolenThief, StolenWrongCode};
        let (mut changed, mut forgetful) = (BTreeSet::new(), BTreeSet::new());
        for step in steps {
            let is_loss = match step.event {
                Event::Life(Lost | LostThief | LostWrongCode) => true,
                Event::Life(Stolen | StolenThief | StolenWrongCode) => false,
                _ => continue,
            };
            if !changed.insert(step.actor) && is_loss {
                forgetful.insert(step.actor);
            }
        }
        let users = (0..users).map(|_| UserState::default()).collect();
        Self { users, forgetful, ..Self::default() }
    }

    /// Returns true if the run has actions. Otherwise the model stays empty.
    pub(in crate::world) const fn is_active(&self) -> bool {
        !self.users.is_empty()
    }

    /// Returns the name of the message with this id.
    pub(super) fn name_of(&self, id: &str) -> Option<&String> {
        self.names.get(id)
    }

    /// Returns true if a user's node has deleted this text.
    pub(super) fn is_removed(&self, user: usize, name: &str) -> bool {
        self.users.get(user).is_some_and(|state| state.profile.removed.contains_key(name))
    }

    /// Records that a user has ended all delivery to a contact (REQ-25). The timer is still owed,
    /// because a node repeats it when the two are contacts again (ACT-19).
    pub(super) fn end_delivery(&mut self, user: usize, contact: usize) {
        for message in self.messages.values_mut().filter(|m| m.pair() == pair(user, contact)) {
            message.withdraw_actions(user);
            withdraw(&mut message.deletions, user);
        }
    }

    /// Records that a user has lost their profile.
    pub(super) fn lose_profile(&mut self, user: usize) {
        if let Some(state) = self.users.get_mut(user) {
            (state.profile, state.backup) = Default::default();
        }
    }

    /// Records a backup, which has no timed messages.
    fn back_up(&mut self, user: usize) {
        let mut backup = self.profile(user).clone();
        let timed = backup.stored.iter().filter(|name| self.messages[*name].lifetime.is_some());
        backup.removed.extend(timed.map(|name| (name.clone(), Removal::Erased)));
        self.users[user].backup = backup;
    }

    fn profile(&self, user: usize) -> &Profile {
        &self.users[user].profile
    }

    fn message_mut(&mut self, name: &str) -> &mut Message {
        self.messages.get_mut(name).expect("a name is recorded together with its message")
    }

    fn new_change<T>(&mut self, author: usize, value: T) -> Change<T> {
        self.changes += 1;
        self.users[author].profile.changes.insert(self.changes);
        Change { number: self.changes, author, value, is_owed: true }
    }

    /// Returns true if a change's author has not lost it with a restore or a device.
    fn is_kept<T>(&self, change: &Change<T>) -> bool {
        self.profile(change.author).changes.contains(&change.number)
    }

    /// Returns true if `viewer` must have a change.
    fn is_known<T>(&self, change: &Change<T>, viewer: usize, delivery: Delivery) -> bool {
        self.is_kept(change)
            && (change.author == viewer || (change.is_owed && delivery == Delivery::Complete))
    }

    /// Returns the values that `viewer` may see after one author's edits or reactions, where `None`
    /// is the initial value.
    fn allowed<'a>(
        &self,
        changes: impl Iterator<Item = &'a Change<String>>,
        viewer: usize,
        delivery: Delivery,
    ) -> Vec<Option<&'a str>> {
        let (mut allowed, mut lost) = (vec![None], Vec::new());
        for change in changes {
            let value = Some(change.value.as_str());
            if self.is_known(change, viewer, delivery) {
                allowed = vec![value];
            } else if change.author != viewer {
                allowed.push(value);
            }
            // With a wrong clock, an author cannot outrank a change that they no longer know.
            if change.author != viewer && !self.is_kept(change) && self.had_wrong_clock() {
                lost.push(value);
            }
        }
        allowed.extend(lost);
        allowed
    }

    /// Returns the timers that `viewer` may see. The latest change wins if all clocks were right.
    fn allowed_timers(&self, viewer: usize, contact: usize, delivery: Delivery) -> Vec<u32> {
        let changes = self.timers.get(&pair(viewer, contact)).map_or(&[][..], Vec::as_slice);
        let latest = changes.iter().rposition(|change| self.is_known(change, viewer, delivery));
        let latest = latest.filter(|_| !self.split.contains(&pair(viewer, contact)));
        let first = latest.filter(|_| !self.had_wrong_clock()).unwrap_or(0);
        let values = changes[first..].iter().map(|change| change.value);
        values.chain(latest.is_none().then_some(0)).collect()
    }

    /// Returns true if a node has seen a wrong clock. It is false in a run without actions.
    pub(super) fn had_wrong_clock(&self) -> bool {
        self.users.iter().any(|user| user.clock.changed_at.is_some())
    }

    /// Returns the earliest and latest time at which a user's node may delete a timed message, or
    /// `None` if its timer has not started.
    fn expiry(&self, user: usize, name: &str) -> Option<(Moment, Moment)> {
        let lifetime_ms = u64::from(self.messages[name].lifetime?) * SECOND;
        let started = *self.profile(user).timers_started.get(name)?;
        let (clock, end) = (&self.users[user].clock, started + lifetime_ms);
        let (earliest, latest) = match clock.changed_at.filter(|changed| *changed >= started) {
            None => (end, end),
            // The node waits for the clock to be corrected.
            Some(_) if clock.is_unset => (started, Moment(u64::MAX)),
            Some(_) => (started, end.max(clock.unknown_change_at + lifetime_ms)),
        };
        let arrived = self.pieces_arrived.get(&(user, name.to_owned()));
        let latest = arrived.map_or(latest, |at| latest.max(*at + lifetime_ms));
        Some((earliest, latest.max(clock.node_started_at) + EXPIRY_DELAY_MAX_MS))
    }

    fn is_split(&self, name: &str) -> bool {
        self.split.contains(&self.messages[name].pair())
    }
}

/// Time for a node to notice that a timer has ended.
const EXPIRY_DELAY_MAX_MS: u64 = SECOND;

impl Message {
    fn pair(&self) -> (usize, usize) {
        pair(self.from, self.to)
    }

    /// Records that a user's edits and reactions are no longer delivered (ACT-12).
    fn withdraw_actions(&mut self, user: usize) {
        withdraw(&mut self.edits, user);
        withdraw(&mut self.reactions, user);
    }
}

impl Profile {
    fn shows_text(&self, name: &str) -> bool {
        self.stored.contains(name) && !self.removed.contains_key(name)
    }
}

/// Identifies the conversation of two users, or a user's notes to self.
fn pair(one: usize, other: usize) -> (usize, usize) {
    (one.min(other), one.max(other))
}

/// Returns the name of the forwarded copy of a message. Each is forwarded at most once.
fn forwarded(name: &str) -> String {
    format!("{name} forwarded")
}

fn withdraw<T>(changes: &mut [Change<T>], author: usize) {
    for change in changes {
        change.is_owed &= change.author != author;
    }
}
