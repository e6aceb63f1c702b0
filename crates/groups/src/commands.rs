//! The user's commands, and the rules that refuse them.

use std::collections::BTreeSet;
use std::sync::Arc;

use tortalk_files::{Manifest, Report};
use tortalk_model::limits::CHANGEABLE_FOR;
use tortalk_model::limits::files::CAPTION_BYTES_MAX;
use tortalk_model::limits::groups::{ADMITTED_MAX, CONTENT_BYTES_MAX, GROUPS_MAX, INVITATIONS_MAX};
use tortalk_model::{ChainId, IdentityKey, MessageId, Nonce, UnixMillis};
use tortalk_records::{Annotations, GroupPart, Revised};
use tortalk_seal::{Body, TimerSetting};

use crate::host::Context;
use crate::packet::StatusKind;
use crate::peer::HOUR;
use crate::settings::{DESCRIPTION_BYTES_MAX, PINS_MAX};
use crate::{Event, Group, Operation, Payload, Setting, Stamp, Standing, Stored};

/// An admin merges the heads before writing if there are more, because every message lists them.
const HEADS_UNMERGED_MAX: usize = 4;
/// The room for a text beside a timer and the target of a reply.
const TEXT_BYTES_MAX: usize = CONTENT_BYTES_MAX - 64;

/// The reason that a command is refused. Nothing was changed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum GroupError {
    /// The user has left or was removed.
    #[error("you are not in this group")]
    NotAMember,
    /// The user is only invited.
    #[error("you have not accepted the invitation to this group")]
    NotAccepted,
    /// The user is a plain member.
    #[error("only the owner and the admins of this group can do that")]
    NotAnAdmin,
    /// The user is not the owner.
    #[error("only the owner of this group can do that")]
    NotTheOwner,
    /// The owner would leave or lose their rank.
    #[error("a group needs its owner: hand it over to another member first, or end the group")]
    OwnerStays,
    /// The person has not joined.
    #[error("this person is not a member of the group")]
    NoSuchMember,
    /// The group has reached its size.
    #[error("a group can have at most {ADMITTED_MAX} people, including those who are invited")]
    Full,
    /// The user has reached the number of groups.
    #[error("you can be in at most {GROUPS_MAX} groups: leave one first")]
    TooManyGroups,
    /// The group has reached its number of control events.
    #[error("this group cannot be changed any more: create a new one with the same people")]
    LogFull,
    /// An operation of a later version is in force.
    #[error("this group uses a feature of a newer torTalk: update to write to it")]
    NeedsUpdate,
    /// The name is invalid.
    #[error("{0}")]
    Name(#[from] tortalk_keys::name::NameError),
    /// The name is empty.
    #[error("the name of the group is empty")]
    NameEmpty,
    /// The timer is outside the limits.
    #[error("the timer must be between 30 seconds and 4 weeks, or off")]
    BadTimer,
    /// The reaction is too long.
    #[error("a reaction must be an emoji of at most 64 bytes")]
    BadEmoji,
    /// The text is empty.
    #[error("the message is empty")]
    TextEmpty,
    /// The text has this many bytes.
    #[error("the message is too long ({0} bytes, limit {TEXT_BYTES_MAX}): send it in parts")]
    TextTooLong(usize),
    /// The target is no text.
    #[error("this is not possible for a notice or a deleted message")]
    NotAText,
    /// The target is another member's.
    #[error("you can only edit your own messages")]
    NotOwnMessage,
    /// The time for a change has passed.
    #[error("a message can be edited or deleted for everyone only for 7 days")]
    TooOld,
    /// The new caption has this many bytes, which are too many.
    #[error("the caption has {0} bytes, and the limit is {CAPTION_BYTES_MAX}: shorten it")]
    CaptionTooLong(usize),
    /// The user is a member.
    #[error("you are in this group already")]
    AlreadyMember,
    /// The link cannot work any more.
    #[error("this link has expired: ask an admin of the group for a new one")]
    LinkExpired,
    /// The user has blocked the link's admin.
    #[error("you have blocked the person who made this link")]
    AdminBlocked,
    /// The user has reached the number of requests.
    #[error("you have {INVITATIONS_MAX} open requests to join groups: withdraw one first")]
    TooManyRequests,
    /// The person has not asked to join.
    #[error("this person has not asked to join")]
    NoSuchRequest,
    /// Members would refuse more from the user for up to this many hours.
    #[error("you have reached the daily limit of this group: you can write again within {0} h")]
    DailyLimit(u64),
    /// The owner has ended the group.
    #[error("this group has ended")]
    Closed,
    /// The description has this many bytes.
    #[error("the description has {0} bytes, and the limit is {DESCRIPTION_BYTES_MAX}: shorten it")]
    DescriptionTooLong(usize),
    /// The most messages are pinned.
    #[error(
        "{PINS_MAX} messages are pinned: unpin one first, or ask the admin who has pinned them"
    )]
    TooManyPins,
}

/// Content that the user writes.
#[non_exhaustive]
pub enum Post {
    /// A text, which may reply to a message.
    Text(String, Option<MessageId>),
    /// A reaction to a message; an empty one removes it.
    React(MessageId, String),
    /// A new text for a message.
    Edit(MessageId, String),
    /// The deletion of a message for everyone.
    Delete(MessageId),
    /// A file, whose manifest is valid and within [`Group::inline_bytes_max`].
    File(Arc<Manifest>),
    /// A report on the file of the user's message.
    Report(MessageId, Report),
}

impl Post {
    fn target(&self) -> Option<MessageId> {
        match self {
            Self::Text(_, target) => *target,
            Self::File(manifest) => manifest.reply_to,
            Self::React(id, _) | Self::Edit(id, _) | Self::Delete(id) | Self::Report(id, _) => {
                Some(*id)
            }
        }
    }
}

impl Group {
    /// Checks a change of the group. Returns false if it would have no effect.
    ///
    /// # Errors
    /// The error with which it would be refused.
    pub fn check_operation(&self, operation: &Operation) -> Result<bool, GroupError> {
        let (state, me) = (&self.state, &self.me);
        let refuse_if = |is_so, error| if is_so { Err(error) } else { Ok(()) };
        // req: GRP-49
        refuse_if(state.is_closed && *operation != Operation::Leave, GroupError::Closed)?;
        if matches!(operation, Operation::Join | Operation::Leave) {
            refuse_if(!state.admitted.contains(me), GroupError::NotAMember)?;
        } else {
            self.check_membership()?;
            refuse_if(!state.is_staff(me), GroupError::NotAnAdmin)?;
        }
        let has_effect = match operation {
            Operation::Join => !self.is_member(me),
            Operation::Leave if state.owner == Some(*me) => return Err(GroupError::OwnerStays),
            Operation::Remove(one) | Operation::Demote(one) if state.owner == Some(*one) => {
                return Err(GroupError::OwnerStays);
            }
            Operation::Admit(one) if state.admitted.contains(one) => false,
            Operation::Admit(_) if state.admitted.len() >= ADMITTED_MAX => {
                return Err(GroupError::Full);
            }
            Operation::Remove(one) if !state.admitted.contains(one) => {
                return Err(GroupError::NoSuchMember);
            }
            Operation::Promote(one) | Operation::Demote(one) | Operation::Handover(one)
                if !self.is_member(one) =>
            {
                return Err(GroupError::NoSuchMember);
            }
            Operation::Promote(one) => !state.is_staff(one),
            Operation::Demote(one) => state.is_staff(one),
            Operation::Handover(one) => state.owner != Some(*one),
            Operation::Rename(name) => check_name(name).map(|()| *name != state.name)?,
            Operation::Timer(seconds) if !TimerSetting::new(0, *seconds).is_valid() => {
                return Err(GroupError::BadTimer);
            }
            Operation::Timer(seconds) => *seconds != state.timer_s,
            Operation::Announcements(on) => *on != state.is_announcement_only,
            Operation::Avatar(hash) => *hash != state.avatar,
            Operation::Set(Setting::History(on)) => *on != state.shares_history,
            Operation::Set(Setting::Close) if state.owner != Some(*me) => {
                return Err(GroupError::NotTheOwner);
            }
            _ => true,
        };
        refuse_if(has_effect && !state.allows(me, operation), GroupError::NotTheOwner)?;
        Ok(has_effect)
    }

    /// Checks that the user may write content, apart from its text. `target` is the message that it
    /// names. Returns the time until which they may, if there is a limit.
    ///
    /// # Errors
    /// The error with which it would be refused.
    pub fn check_post(
        &self,
        post: &Post,
        target: Option<&GroupPart>,
    ) -> Result<Option<UnixMillis>, GroupError> {
        self.check_membership()?;
        // req: GRP-49
        if self.state.is_closed && !matches!(post, Post::Delete(_) | Post::Report(..)) {
            return Err(GroupError::Closed);
        }
        let is_staff = self.state.is_staff(&self.me);
        if !matches!(post, Post::React(..) | Post::Delete(_))
            && self.state.is_announcement_only
            && !is_staff
        {
            return Err(GroupError::NotAnAdmin);
        }
        if post.target().is_none() {
            return Ok(None);
        }
        let target = target.filter(|part| part.line.is_empty() || matches!(post, Post::Delete(_)));
        let event =
            target.and_then(|part| Event::parse(&part.event).ok()).ok_or(GroupError::NotAText)?;
        match post {
            Post::Text(..) | Post::File(_) | Post::React(..) | Post::Report(..) => Ok(None),
            Post::Edit(_, text) if !event.takes_edit(text) => {
                Err(GroupError::CaptionTooLong(text.len()))
            }
            Post::Delete(_) if is_staff => Ok(None),
            _ if self.readers.succeeds(&self.me, &event.author) => Ok(Some(event.stamp.sent_at)
                .filter(|at| !at.is_unset())
                .map(|at| at.saturating_add(CHANGEABLE_FOR))),
            Post::Delete(_) => Err(GroupError::NotAnAdmin),
            Post::Edit(..) => Err(GroupError::NotOwnMessage),
        }
    }

    /// Signs and applies a control event as `author`, who is the user now or earlier.
    pub(crate) fn sign_control(
        &mut self,
        cx: &mut Context<'_>,
        author: IdentityKey,
        operation: Operation,
    ) -> Result<(), GroupError> {
        let (mut stamp, joins) = (self.stamp(cx), operation == Operation::Join);
        stamp.is_requested =
            matches!(&operation, Operation::Admit(one) if self.admission.pending.contains_key(one));
        // Whatever the clocks say, an admission must not seem older than content that is here.
        // req: GRP-29
        if cx.shared.clock < self.meta.newest.1 {
            stamp.sent_at = stamp.sent_at.max(UnixMillis(self.meta.newest.0));
        }
        let secret = cx.host.secret(&author).ok_or(GroupError::NotAMember)?;
        let event = Event::sign(&secret, &stamp, &Payload::Control(operation))
            .map_err(|_| GroupError::LogFull)?;
        self.id = event.group();
        self.accept_control(cx, &event).map_err(|_| GroupError::LogFull)?;
        if let Some(inviter) =
            self.inviter().filter(|_| joins).and_then(|inviter| self.peers.get_mut(&inviter))
        {
            inviter.owe(StatusKind::Ask, 0);
        }
        self.retry_early(cx, BTreeSet::new());
        self.publish(cx);
        Ok(())
    }

    pub(crate) fn post(
        &mut self,
        cx: &mut Context<'_>,
        post: Post,
    ) -> Result<MessageId, GroupError> {
        let reported = post.target().filter(|_| matches!(post, Post::Report(..)));
        let is_limited = !matches!(post, Post::Delete(_) | Post::Report(..));
        let is_history = self.is_for_newcomers(cx, &post);
        let (payload, me, now) = (self.compose(cx, post)?, self.me, cx.shared.clock);
        let until = self.meta.allowance.exhausted_until().unwrap_or(0);
        // req: GRP-19
        if is_limited && now < until {
            return Err(GroupError::DailyLimit((until - now).div_ceil(HOUR)));
        }
        if self.state.is_staff(&me) && self.log.heads().len() > HEADS_UNMERGED_MAX {
            let _is_optional = self.sign_control(cx, me, Operation::Merge);
        }
        let mut stamp = self.stamp(cx);
        stamp.is_history = is_history;
        stamp.after = reported.or_else(|| cx.host.last_message(&self.id)).unwrap_or(stamp.after);
        let event = match cx.shared.is_replica {
            true => self.write_copy(cx, stamp, &payload)?,
            false => self.sign_content(cx, stamp, &payload)?,
        };
        let (id, shown) = (event.id(), self.target_of(cx, &event));
        cx.shared.device_news.push(crate::DeviceNews::Written(event, shown));
        Ok(id)
    }

    /// Stores what the user writes on a linked device. Each copy is a chain of its own.
    fn write_copy(
        &mut self,
        cx: &mut Context<'_>,
        mut stamp: Stamp,
        payload: &Payload,
    ) -> Result<Event, GroupError> {
        (stamp.chain_id, stamp.counter) = (ChainId::from_bytes(cx.random()), 1);
        let event = Event::copy(self.me, &stamp, payload).map_err(|_| GroupError::BadEmoji)?;
        self.accept_unrecorded(cx, &event.author, &event).map_err(|_| GroupError::NotAMember)?;
        self.meta.allowance.charge(&event, cx.shared.clock);
        Ok(event)
    }

    /// Gives content the next number of our chain, signs it and starts its delivery.
    pub(crate) fn sign_content(
        &mut self,
        cx: &mut Context<'_>,
        mut stamp: Stamp,
        payload: &Payload,
    ) -> Result<Event, GroupError> {
        let (me, now) = (self.me, cx.shared.clock);
        let secret = cx.host.secret(&me).ok_or(GroupError::NotAMember)?;
        if self.meta.chain_id == [0; 8] || self.meta.counter == u32::MAX {
            (self.meta.chain_id, self.meta.counter) = (cx.random(), 0);
        }
        (stamp.chain_id, stamp.counter) =
            (ChainId::from_bytes(self.meta.chain_id), self.meta.counter + 1);
        let event = Event::sign(&secret, &stamp, payload).map_err(|_| GroupError::BadEmoji)?;
        self.accept_content(cx, &me, &event).map_err(|_| GroupError::NotAMember)?;
        self.meta.counter += 1;
        self.meta.allowance.charge(&event, now);
        if self.is_over_daily_limit() {
            self.report_change(cx.shared);
        }
        self.publish(cx);
        Ok(event)
    }

    /// An edit or a report goes wherever its message may, or a newcomer would get a stale one.
    // req: GRP-46
    fn is_for_newcomers(&self, cx: &mut Context<'_>, post: &Post) -> bool {
        match post {
            Post::Text(..) | Post::File(_) => self.state.shares_history && self.state.timer_s == 0,
            Post::React(..) => self.state.shares_history,
            Post::Edit(id, _) | Post::Report(id, _) => {
                let Stored::Found(_, found) = cx.host.message(id) else { return false };
                let original = found.group.and_then(|part| Event::parse(&part.event).ok());
                original.is_some_and(|event| event.stamp.is_history)
            }
            Post::Delete(_) => false,
        }
    }

    fn compose(&self, cx: &mut Context<'_>, post: Post) -> Result<Payload, GroupError> {
        let annotations = match post.target().map(|id| cx.host.message(&id)) {
            Some(Stored::Found(party, found)) if party == self.id => found,
            _ => Annotations::default(),
        };
        let (part, now) = (annotations.group.as_deref(), cx.host.now().wall);
        if self.check_post(&post, part)?.is_some_and(|until| until < now) {
            return Err(GroupError::TooOld);
        }
        if let Post::Text(text, _) | Post::Edit(_, text) = &post {
            match text.len() {
                0 => return Err(GroupError::TextEmpty),
                1..=TEXT_BYTES_MAX => {}
                len => return Err(GroupError::TextTooLong(len)),
            }
        }
        let original =
            || part.and_then(|part| Event::parse(&part.event).ok()).ok_or(GroupError::NotAText);
        let after = |last: Option<&Revised>| {
            last.map_or(0, |last| last.revision.saturating_add(1)).max(now.0)
        };
        let timed = |body| match self.state.timer_s {
            0 => body,
            seconds => Body::Timed { seconds, inner: Box::new(body) },
        };
        Ok(Payload::Content(match post {
            Post::Text(text, Some(target)) => timed(Body::Reply { target, text }),
            Post::Text(text, None) => timed(Body::Text(text)),
            Post::File(manifest) => timed(Body::File(manifest)),
            Post::Report(_, report) => Body::FileReport(report),
            Post::React(target, emoji) => {
                let mut own = part
                    .into_iter()
                    .flat_map(|part| &part.actions)
                    .filter(|one| one.author == self.me);
                Body::Reaction {
                    target,
                    revision: after(own.find_map(|one| one.reaction.as_ref())),
                    emoji,
                }
            }
            Post::Edit(_, text) => Body::Edit {
                nonce: original()?.stamp.nonce,
                revision: after(annotations.edit.as_ref()),
                text,
            },
            Post::Delete(_) => match original()? {
                event if event.author == self.me => Body::Delete {
                    nonce: event.stamp.nonce,
                    chain_id: ChainId::from_bytes([0; 8]),
                    counter: 0,
                },
                event => return Ok(Payload::AdminDelete(event.author, event.stamp.nonce)),
            },
        }))
    }

    fn stamp(&self, cx: &mut Context<'_>) -> Stamp {
        Stamp::new(self.id, self.log.heads(), Nonce::from_bytes(cx.random()), cx.host.now().wall)
    }

    fn publish(&mut self, cx: &Context<'_>) {
        for (person, peer) in &mut self.peers {
            if peer.is_given_up() && self.state.members.contains(person) {
                peer.retry = None;
            }
        }
        self.wake_members(0);
        self.record_activity(cx);
    }

    fn check_membership(&self) -> Result<(), GroupError> {
        match self.standing() {
            Standing::Member if self.state.needs_update => Err(GroupError::NeedsUpdate),
            Standing::Member => Ok(()),
            Standing::Invited => Err(GroupError::NotAccepted),
            _ => Err(GroupError::NotAMember),
        }
    }
}

pub(crate) fn check_name(name: &str) -> Result<(), GroupError> {
    if name.is_empty() { Err(GroupError::NameEmpty) } else { Ok(tortalk_keys::name::check(name)?) }
}
