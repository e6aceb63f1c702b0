//! The commands that take several events: describing, pinning, closing and carrying on.

use std::collections::BTreeSet;

use tortalk_model::limits::groups::GROUPS_MAX;
use tortalk_model::{IdentityKey, MessageId};

use crate::host::Context;
use crate::settings::{DESCRIPTION_BYTES_MAX, PINS_MAX};
use crate::succession::heir_of;
use crate::{Group, GroupError, GroupId, Groups, Host, Operation, Setting, Standing, Stored};

/// With more groups, the user is asked, so that no admin can use up the room for others.
const JOINED_UNASKED_MAX: usize = GROUPS_MAX / 2;

impl Groups {
    /// Sets a group's description.
    ///
    /// # Errors
    /// As [`Group::check_operation`], or if it is too long.
    pub fn describe(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        text: &str,
    ) -> Result<(), GroupError> {
        let (cx, group) = &mut self.administered(host, id)?;
        if text.len() > DESCRIPTION_BYTES_MAX {
            return Err(GroupError::DescriptionTooLong(text.len()));
        }
        if text == group.state.description {
            return Ok(());
        }
        group.sign_all(cx, Setting::describing(text).into_iter().map(Operation::Set))
    }

    /// Pins a message, or unpins it.
    ///
    /// # Errors
    /// As [`Group::check_operation`], if it is no message, or if the most are pinned.
    pub fn pin(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        message: MessageId,
        is_pinned: bool,
    ) -> Result<(), GroupError> {
        let (cx, group) = &mut self.administered(host, id)?;
        let pins = &group.state.pins;
        if pins.iter().any(|(pinned, _)| *pinned == message) == is_pinned {
            return Ok(());
        }
        // `None` if it has never arrived.
        let mut is_here = |message: &MessageId| match cx.host.message(message) {
            Stored::Found(party, found) => Some(
                party == *id
                    && found
                        .group
                        .is_some_and(|part| part.line.is_empty() && !part.event.is_empty()),
            ),
            Stored::Gone => Some(false),
            Stored::Unknown => None,
        };
        if is_pinned && is_here(&message) != Some(true) {
            return Err(GroupError::NotAText);
        }
        // A pin ends with its message, but keeps its place in the state.
        let mut changes = vec![Setting::Pin(message, is_pinned)];
        if is_pinned && pins.len() == PINS_MAX {
            let ended = pins.iter().rfind(|(pinned, by)| {
                !is_here(pinned).unwrap_or_else(|| group.keeps_missing_pin(by))
            });
            changes.insert(0, Setting::Pin(ended.ok_or(GroupError::TooManyPins)?.0, false));
        }
        group.sign_all(cx, changes.into_iter().map(Operation::Set))
    }

    /// Ends a group for everybody.
    ///
    /// # Errors
    /// As [`Group::check_operation`].
    // req: GRP-49
    pub fn close(&mut self, host: &mut dyn Host, id: &GroupId) -> Result<(), GroupError> {
        self.change(host, id, Operation::Set(Setting::Close))?;
        let group = self.all.get_mut(id).ok_or(GroupError::NotAMember)?;
        let state = group.state.clone();
        // These leave a program that ignores the field nobody but the owner who may write.
        let silence = (!state.is_announcement_only).then_some(Operation::Announcements(true));
        let admins = state.admins.iter().copied().map(Operation::Demote);
        let invitees = state.admitted.difference(&state.members).copied().map(Operation::Remove);
        let operations = silence.into_iter().chain(admins).chain(invitees);
        group.sign_all(&mut self.shared.context(host), operations)
    }

    /// Creates a group with the timer of another, which is in force before anybody is invited.
    ///
    /// # Errors
    /// As [`Self::create`].
    pub fn create_from(
        &mut self,
        host: &mut dyn Host,
        old: &GroupId,
        name: &str,
        people: &BTreeSet<IdentityKey>,
    ) -> Result<GroupId, GroupError> {
        let seconds = self.get(old).ok_or(GroupError::NotAMember)?.state.timer_s;
        let timer = Vec::from_iter((seconds > 0).then_some(Operation::Timer(seconds)));
        self.create_with(host, name, timer, people)
    }

    /// Carries a group on in a new one with these people, and returns its id.
    ///
    /// # Errors
    /// As [`Group::check_operation`] and [`Self::create`].
    // req: GRP-50
    pub fn carry_on(
        &mut self,
        host: &mut dyn Host,
        old: &GroupId,
        people: &BTreeSet<IdentityKey>,
    ) -> Result<GroupId, GroupError> {
        let (cx, group) = self.administered(host, old)?;
        let (state, picture) = (group.state.clone(), group.avatar().map(<[u8]>::to_vec));
        let staff = state.admins.iter().chain(&state.owner).filter_map(|one| heir_of(&cx, *one));
        let admins = BTreeSet::from_iter(staff.filter(|one| people.contains(one)));
        let mut settings = Vec::new();
        settings.extend((state.timer_s > 0).then_some(Operation::Timer(state.timer_s)));
        settings.extend(state.is_announcement_only.then_some(Operation::Announcements(true)));
        settings.extend(state.shares_history.then_some(Operation::Set(Setting::History(true))));
        if !state.description.is_empty() {
            let parts = Setting::describing(&state.description);
            settings.extend(parts.into_iter().map(Operation::Set));
        }
        let id = self.create_with(host, &state.name, settings, people)?;
        self.set_avatar(host, &id, &picture.unwrap_or_default())?;
        let (cx, group) = &mut self.administered(host, &id)?;
        group.sign_all(cx, admins.into_iter().map(Operation::Promote))?;
        // A full log is one reason to carry on. The members are then asked like any invitee.
        let _is_optional = self.change(host, old, Operation::Set(Setting::Successor(id)));
        Ok(id)
    }

    /// Returns the group that carries this one on, if the user has it.
    pub fn successor_of(&self, old: &Group) -> Option<&Group> {
        let (id, author) = old.state.successor?;
        let is_theirs = |new: &&Group| {
            new.log.nodes.first().is_some_and(|creation| creation.event.author == author)
        };
        self.get(&id).filter(is_theirs).filter(|new| !new.is_discarded() && id != old.id)
    }

    /// Returns a person's present key, unless their last one was revoked.
    pub fn current_key(&mut self, host: &mut dyn Host, person: IdentityKey) -> Option<IdentityKey> {
        heir_of(&self.shared.context(host), person)
    }

    // req: GRP-51
    pub(crate) fn join_successors(&mut self, host: &mut dyn Host) {
        let is_in =
            |old: &&Group| old.is_member(&self.me) || old.predecessor(&self.shared).is_some();
        let successors = self.iter().filter(is_in).filter_map(|old| self.successor_of(old));
        let unanswered = successors.filter(|new| {
            new.standing() == Standing::Invited && new.attendance(self.me).next().is_none()
        });
        for id in Vec::from_iter(unanswered.map(Group::id)) {
            if self.count(Standing::Member) < JOINED_UNASKED_MAX {
                let _stays_an_invitation = self.change(host, &id, Operation::Join);
            }
        }
    }

    /// Returns a group whose settings the user may change.
    pub(crate) fn administered<'a>(
        &'a mut self,
        host: &'a mut dyn Host,
        id: &GroupId,
    ) -> Result<(Context<'a>, &'a mut Group), GroupError> {
        let group = self.all.get_mut(id).ok_or(GroupError::NotAMember)?;
        group.check_operation(&Operation::Merge)?;
        Ok((self.shared.context(host), group))
    }
}

impl Group {
    /// Returns true if a pin whose message has never arrived must not be replaced. The admin who
    /// has pinned it can unpin it, and without a timer the others probably still see it.
    pub fn keeps_missing_pin(&self, pinned_by: &IdentityKey) -> bool {
        *pinned_by != self.me && self.state.is_staff(pinned_by) && self.state.timer_s == 0
    }

    pub(crate) fn sign_all(
        &mut self,
        cx: &mut Context<'_>,
        operations: impl IntoIterator<Item = Operation>,
    ) -> Result<(), GroupError> {
        operations.into_iter().try_for_each(|operation| self.sign_control(cx, self.me, operation))
    }
}
