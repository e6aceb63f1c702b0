//! All groups of a node, and the entry points.

mod inputs;
mod invitations;
mod people;
mod relays;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_keys::member_card::MemberCard;
use tortalk_keys::recovery::Statement;
use tortalk_model::limits::groups::{ADMITTED_MAX, GROUPS_MAX};
use tortalk_model::{IdentityKey, KeyId, MessageId, MonoMillis, RecoveryHash};

use crate::commands::check_name;
use crate::host::Context;
use crate::peer::{DAY, Peer, SECOND};
use crate::{Group, GroupError, GroupId, Host, Operation, Post, Standing};

/// The packets per commit, so that a large group does not hold up other work.
const PACKETS_PER_FLUSH: usize = 32;
/// The most that one step of the wall clock counts, so that a wrong date expires nothing.
const CLOCK_STEP_MAX: u64 = 7 * DAY;
/// The most by which a stored time was read later than the stored clock.
pub(crate) const STORED_CLOCK_LAG_MAX: u64 = SECOND;
/// After a pause this long, packets may have expired on their way.
const ABSENCE: u64 = 12 * DAY;

/// The groups of one user. Each method that takes a [`Host`] must be followed by [`Self::flush`]
/// in the same transaction.
pub struct Groups {
    pub(crate) all: BTreeMap<GroupId, Group>,
    pub(crate) applications: BTreeMap<GroupId, crate::Application>,
    pub(crate) me: IdentityKey,
    pub(crate) shared: Shared,
}

/// The state that groups share.
#[derive(Default)]
pub(crate) struct Shared {
    /// Milliseconds that never go back, and go on between runs.
    pub(crate) clock: u64,
    /// The wall clock at that time, and the monotonic one if that was in this run.
    pub(crate) read_at: (u64, Option<MonoMillis>),
    pub(crate) saved_clock: Option<u64>,
    /// The newest member cards, including ours.
    pub(crate) cards: BTreeMap<IdentityKey, Arc<MemberCard>>,
    pub(crate) pins: BTreeMap<IdentityKey, RecoveryHash>,
    pub(crate) statements: BTreeMap<IdentityKey, Statement>,
    /// Our earlier identities, oldest first.
    pub(crate) former: Vec<IdentityKey>,
    /// An older card of ours than this does not lead to us.
    pub(crate) urgent_seq: u64,
    /// The same for other people.
    pub(crate) rerouted: BTreeMap<IdentityKey, u64>,
    /// True if packets may have expired, or have arrived after their key was erased.
    pub(crate) was_absent: bool,
    /// Our daily key at the last flush.
    pub(crate) daily_key: Option<KeyId>,
    /// The earliest time to answer another card from a copy of this profile.
    pub(crate) outranks_from: u64,
    pub(crate) has_renewed_chain: bool,
    pub(crate) has_new_people: bool,
    pub(crate) changes: Changes,
    pub(crate) file_news: Vec<(MessageId, crate::FileNews)>,
    pub(crate) revision: u64,
    /// True on a linked device.
    pub(crate) is_replica: bool,
    pub(crate) device_news: Vec<crate::DeviceNews>,
}

/// The changes that the store's own do not show.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Changes {
    /// Groups that are new, have changed or are gone.
    pub groups: BTreeSet<GroupId>,
    /// Messages whose delivery has made progress.
    pub messages: BTreeSet<MessageId>,
}

impl Shared {
    pub(crate) fn card_seq(&self, person: &IdentityKey) -> u64 {
        if self.statements.contains_key(person) {
            u64::MAX
        } else {
            self.cards.get(person).map_or(0, |card| card.seq)
        }
    }

    pub(crate) fn context<'a>(&'a mut self, host: &'a mut dyn Host) -> Context<'a> {
        let (now, (wall, mono)) = (host.now(), self.read_at);
        // The last run may have been ahead of the stored clock.
        let running = mono.map_or(STORED_CLOCK_LAG_MAX, |then| now.mono.0.saturating_sub(then.0));
        // The monotonic clock stands still between runs, and perhaps during a suspend.
        let pause = now.wall.0.saturating_sub(wall);
        let dated = pause.min(CLOCK_STEP_MAX);
        self.was_absent |= wall > 0 && pause >= ABSENCE;
        let is_dated = dated > running + mono.map_or(0, |_| SECOND);
        self.clock += if is_dated { dated } else { running };
        self.read_at = (now.wall.0, Some(now.mono));
        Context { host, shared: self }
    }
}

impl Groups {
    /// Creates the state of a user who has no groups.
    pub fn new(me: IdentityKey) -> Self {
        Self { all: BTreeMap::new(), applications: BTreeMap::new(), me, shared: Shared::default() }
    }

    /// Returns a group, even if it [is discarded](Group::is_discarded).
    pub fn get(&self, id: &GroupId) -> Option<&Group> {
        self.all.get(id).filter(|group| group.is_kept)
    }

    /// Returns the groups that the user sees.
    pub fn iter(&self) -> impl Iterator<Item = &Group> {
        self.all.values().filter(|group| group.is_kept && !group.meta.is_discarded)
    }

    /// Creates a group, and returns its id.
    ///
    /// # Errors
    /// If the name is invalid or a limit is reached.
    pub fn create(
        &mut self,
        host: &mut dyn Host,
        name: &str,
        people: &BTreeSet<IdentityKey>,
    ) -> Result<GroupId, GroupError> {
        self.create_with(host, name, Vec::new(), people)
    }

    /// The settings come first, so that they are in the past of every invitation.
    pub(crate) fn create_with(
        &mut self,
        host: &mut dyn Host,
        name: &str,
        settings: Vec<Operation>,
        people: &BTreeSet<IdentityKey>,
    ) -> Result<GroupId, GroupError> {
        check_name(name)?;
        self.check_count()?;
        if people.len() >= ADMITTED_MAX {
            return Err(GroupError::Full);
        }
        let (cx, mut group) =
            (&mut self.shared.context(host), Group::new(GroupId::from_bytes([0; 32]), self.me));
        group.is_kept = true;
        group.sign_control(cx, self.me, Operation::Create(name.to_owned()))?;
        group.sign_all(cx, settings)?;
        for person in people.iter().filter(|person| **person != self.me) {
            group.sign_control(cx, self.me, Operation::Admit(*person))?;
        }
        Ok(self.all.entry(group.id).or_insert(group).id)
    }

    /// Changes a group's members or settings.
    ///
    /// # Errors
    /// As [`Group::check_operation`], or if a limit is reached.
    pub fn change(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        operation: Operation,
    ) -> Result<(), GroupError> {
        let room = if operation == Operation::Join { self.check_count() } else { Ok(()) };
        let group = self.all.get_mut(id).ok_or(GroupError::NotAMember)?;
        if group.check_operation(&operation)? {
            room?;
            group.sign_control(&mut self.shared.context(host), self.me, operation)?;
        }
        Ok(())
    }

    /// Writes to a group, and returns the event's id.
    ///
    /// # Errors
    /// As [`Group::check_post`], or if the text is empty or too long.
    pub fn post(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        post: Post,
    ) -> Result<MessageId, GroupError> {
        self.all
            .get_mut(id)
            .ok_or(GroupError::NotAMember)?
            .post(&mut self.shared.context(host), post)
    }

    /// Signs the events that follow from the inputs so far. [`Self::needs_card`] may change.
    pub fn keep_up(&mut self, host: &mut dyn Host) {
        if self.shared.is_replica {
            let cx = &mut self.shared.context(host);
            return self.all.values_mut().for_each(|group| group.erase_old_avatar(cx));
        }
        self.review_applications(host);
        self.join_successors(host);
        self.accept_applicants_as_contacts(host);
        let cx = &mut self.shared.context(host);
        // A new card makes every author send again, and one member is asked for the rest.
        // req: GRP-35
        if core::mem::take(&mut cx.shared.was_absent) {
            (cx.shared.urgent_seq, cx.shared.saved_clock) = (u64::MAX, None);
            self.all.values_mut().for_each(Group::start_exchange);
        }
        for group in self.all.values_mut() {
            group.review_link(cx);
            if group.needs_upkeep {
                group.keep_up(cx);
            }
        }
    }

    /// Sends the packets that are due, and stores what has changed.
    pub fn flush(&mut self, host: &mut dyn Host) {
        let (cx, mut budget) = (&mut self.shared.context(host), PACKETS_PER_FLUSH);
        if cx.shared.is_replica {
            return self.all.values_mut().for_each(|group| group.save(cx));
        }
        let daily_key = cx.host.daily_key().map(|(_, key)| key.key_id());
        let has_new_key = core::mem::replace(&mut cx.shared.daily_key, daily_key) != daily_key;
        for group in self.all.values_mut() {
            if has_new_key {
                group.supply_daily_key(cx.shared.clock);
            }
            if group.due() <= cx.shared.clock {
                group.flush(cx, &mut budget);
            }
            group.save(cx);
        }
        for application in self.applications.values_mut() {
            if application.due <= cx.shared.clock {
                application.flush(cx, &self.me);
            }
        }
        let is_done =
            |peer: &Peer| peer.due != Some(0) && (peer.retry.is_none() || peer.is_given_up());
        let ended = Vec::from_iter(self.all.extract_if(.., |_, group| {
            group.meta.is_discarded && group.peers.values().all(is_done)
        }));
        if !ended.is_empty() {
            ended.into_iter().for_each(|(_, group)| group.erase(cx));
            self.erase_strangers(host);
        }
    }

    /// Makes the next [`Self::flush`] pack everything that waits, because a bundle is leaving.
    pub fn stop_gathering(&mut self) {
        let peers = self.all.values_mut().flat_map(|group| group.peers.values_mut());
        peers.for_each(|peer| peer.stop_gathering(self.shared.clock));
    }

    /// Returns the time at which [`Self::keep_up`] and [`Self::flush`] have work.
    pub fn deadline(&self) -> MonoMillis {
        let due = self
            .all
            .values()
            .map(Group::due)
            .chain(self.applications().map(|one| one.due))
            .min()
            .filter(|_| !self.shared.is_replica)
            .unwrap_or(u64::MAX);
        MonoMillis(
            self.shared
                .read_at
                .1
                .map_or(0, |at| at.0)
                .saturating_add(due.saturating_sub(self.shared.clock)),
        )
    }

    /// Returns a number that grows when members, their cards or their standing as contacts change.
    pub const fn revision(&self) -> u64 {
        self.shared.revision
    }

    /// Returns the changes that [`Self::take_changes`] will.
    pub const fn changes(&self) -> &Changes {
        &self.shared.changes
    }

    /// Returns the changes since the last call.
    pub fn take_changes(&mut self) -> Changes {
        core::mem::take(&mut self.shared.changes)
    }

    pub(crate) fn count(&self, standing: Standing) -> usize {
        // A group that has ended must not keep the user out of others.
        let has_ended = |group: &Group| standing == Standing::Member && group.state.is_closed;
        self.iter().filter(|group| group.standing() == standing && !has_ended(group)).count()
    }

    pub(crate) fn check_count(&self) -> Result<(), GroupError> {
        if self.count(Standing::Member) < GROUPS_MAX {
            Ok(())
        } else {
            Err(GroupError::TooManyGroups)
        }
    }
}
