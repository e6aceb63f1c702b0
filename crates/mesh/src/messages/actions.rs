//! Writing replies, reactions and edits (spec/actions.md, section 3).

use tortalk_model::limits::{BODY_BYTES_MAX, CHANGEABLE_FOR, EMOJI_BYTES_MAX};
use tortalk_model::message_id::message_id;
use tortalk_model::{IdentityKey, MessageId, Nonce, UnixMillis};
use tortalk_records::{Annotations, NOTE_TO_SELF, Revised};
use tortalk_seal::{Body, BodyType, Content, stored_fields};

use super::MessageAction;
use super::chaining::Chaining;
use crate::contact_book::ActionSupport;
use crate::delivery::DeliveryState;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{OutgoingMessage, Write};

/// The bytes of an edit that precede its text.
const EDIT_HEADER_BYTES: usize = Nonce::LEN + size_of::<u64>();

/// A visible message that the user acts on.
pub(super) struct Target {
    /// The id under which it is stored.
    pub(super) id: MessageId,
    pub(super) contact: IdentityKey,
    /// Its current content.
    pub(super) content: Content,
    annotations: Annotations,
    is_timed: bool,
    /// True if we have sent it with a key of its own.
    is_chained: bool,
    /// The message, if we wrote it.
    pub(super) ours: Option<OutgoingMessage>,
}

impl Target {
    pub(super) fn load<R: Read>(
        step: &Step<'_, R>,
        id: MessageId,
    ) -> Result<Option<Self>, R::Error> {
        let ours = step.outgoing(&id)?;
        let (contact, body) = match &ours {
            Some(message) => (message.contact, stored_fields(&message.signed).map(|it| it.body)),
            None => match step.incoming(&id)? {
                Some(message) => (message.contact, Some(message.body)),
                None => return Ok(None),
            },
        };
        let is_timed = body.as_ref().and_then(Body::lifetime).is_some();
        // The marker of a deleted message has no signed bytes.
        let content = body.map_or(Some(Content::Deleted), |body| body.content());
        let annotations = step.store.annotations(&id)?;
        let content = content.map(|content| annotations.applied_to(content));
        let is_chained = step.protection(&id)?.1.is_some();
        let target =
            |content| Self { id, contact, content, annotations, is_timed, is_chained, ours };
        Ok(content.map(target))
    }

    pub(super) fn check(&self, mesh: &Mesh, action: MessageAction) -> Result<(), CommandError> {
        mesh.check_action(
            action,
            &self.contact,
            &self.content,
            self.ours.as_ref().map(DeliveryState::of),
        )
    }

    /// Returns the id by which the contact knows it, which changes when it is signed again.
    pub(super) fn wire_id(&self) -> MessageId {
        let fields = self.ours.as_ref().and_then(|message| stored_fields(&message.signed));
        fields.map_or(self.id, |fields| message_id(&fields.sender, &fields.audience, &fields.nonce))
    }

    /// Returns the message and its nonce if the user may still edit it or delete it for everyone.
    pub(super) fn changeable(
        &self,
        now: UnixMillis,
    ) -> Result<(&OutgoingMessage, Nonce), CommandError> {
        let message = self.ours.as_ref().ok_or(CommandError::NotOwnMessage)?;
        let nonce = stored_fields(&message.signed).ok_or(CommandError::NotAText)?.nonce;
        if changeable_until(&message.contact, message.written_at).is_some_and(|until| now > until) {
            return Err(CommandError::TooOld);
        }
        Ok((message, nonce))
    }
}

/// Returns the time until which a text can be edited or deleted for everyone, or `None` if there is
/// no limit: for a note to self, and for a text whose age is unknown because the clock was not set.
pub fn changeable_until(contact: &IdentityKey, written_at: UnixMillis) -> Option<UnixMillis> {
    (*contact != NOTE_TO_SELF && !written_at.is_unset())
        .then(|| written_at.saturating_add(CHANGEABLE_FOR))
}

/// Returns the revision for a new action or timer, given the highest known one.
pub(super) fn next_revision(highest: Option<u64>, now: UnixMillis) -> u64 {
    highest.map_or(0, |highest| highest.saturating_add(1)).max(now.0)
}

impl Mesh {
    pub(crate) fn reply<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        target: MessageId,
        text: String,
    ) -> Result<CommandResult, R::Error> {
        Ok(match Target::load(step, target)? {
            None => Err(CommandError::NoSuchMessage),
            Some(target) if let Err(error) = target.check(self, MessageAction::Reply) => Err(error),
            Some(target) => self.send_reply(step, target.contact, text, Some(target.wire_id())),
        })
    }

    pub(crate) fn react<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        target: MessageId,
        emoji: String,
    ) -> Result<CommandResult, R::Error> {
        self.act(step, target, MessageAction::React, |target, now| {
            if !emoji.is_empty() && !is_emoji(&emoji) {
                return Err(CommandError::BadEmoji);
            }

            let before = target.annotations.own_reaction.as_ref();
            if before.map_or("", |before| &before.text) == emoji {
                return Ok(None);
            }
            let revision = next_revision(before.map(revision), now);
            Ok(Some(Body::Reaction { target: target.wire_id(), revision, emoji }))
        })
    }

    pub(crate) fn edit<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        target: MessageId,
        text: String,
    ) -> Result<CommandResult, R::Error> {
        self.act(step, target, MessageAction::Edit, |target, now| {
            let (_, nonce) = target.changeable(now)?;
            let limit = match target.content {
                Content::File(_) => tortalk_model::limits::files::CAPTION_BYTES_MAX,
                _ => BODY_BYTES_MAX - EDIT_HEADER_BYTES,
            };
            check_text(&text, limit)?;
            if target.content.text() == Some(&text) {
                return Ok(None);
            }
            let revision = next_revision(target.annotations.edit.as_ref().map(revision), now);
            Ok(Some(Body::Edit { nonce, revision, text }))
        })
    }

    /// Sends and applies the action that `make` returns, in place of our earlier one of that type.
    /// `make` returns `None` if the action would change nothing.
    fn act<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        target: MessageId,
        action: MessageAction,
        make: impl FnOnce(&Target, UnixMillis) -> Result<Option<Body>, CommandError>,
    ) -> Result<CommandResult, R::Error> {
        let Some(target) = Target::load(step, target)? else {
            return Ok(Err(CommandError::NoSuchMessage));
        };
        let body = match target.check(self, action).and_then(|()| make(&target, step.now.wall)) {
            Ok(Some(body)) => body,
            Ok(None) => return Ok(Ok(Outcome::Done)),
            Err(error) => return Ok(Err(error)),
        };
        let replaced = body.body_type();
        self.withdraw_actions(step, &target.id, |body_type| body_type == replaced)?;
        self.send_action(step, &target, body);
        Ok(Ok(Outcome::Done))
    }

    pub(super) fn send_action<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        target: &Target,
        body: Body,
    ) {
        // An edit or a deletion has the target's nonce, with which its hash confirms a guess.
        let chaining = match body {
            _ if target.is_timed => Chaining::Always,
            Body::Edit { .. } | Body::Delete { .. } if target.is_chained => Chaining::IfReady,
            _ => Chaining::OnFastRoute,
        };
        if let Some((action, _)) = self.compose_or_save(step, &target.contact, body, chaining) {
            step.write(Write::ApplyOwnAction { action, target: target.id });
        }
    }

    /// Stops and deletes those of our actions on a message whose type is selected.
    pub(super) fn withdraw_actions<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        target: &MessageId,
        is_selected: impl Fn(BodyType) -> bool,
    ) -> Result<(), R::Error> {
        for id in step.store.own_actions_on(target)? {
            if let Some(action) = step.outgoing(&id)?.filter(|action| is_selected(action.body_type))
            {
                self.take_back(step, &action)?;
                step.write(Write::DeleteMessage(id));
            }
        }
        Ok(())
    }

    /// Returns the availability of reactions, edits, deletion for everyone and timers in the
    /// conversation with this party.
    pub fn action_support(&self, contact: &IdentityKey) -> ActionSupport {
        self.contact_book.action_support(contact)
    }

    // req: ACT-20
    pub(super) fn check_support(&self, contact: &IdentityKey) -> Result<(), CommandError> {
        self.check_recipient(contact)?;
        match self.action_support(contact) {
            ActionSupport::Available => Ok(()),
            ActionSupport::OldVersion => Err(CommandError::OldVersion),
            ActionSupport::NotAccepted => Err(CommandError::NotAccepted),
            ActionSupport::NotAContact => Err(CommandError::NotAContact),
        }
    }
}

pub(super) const fn check_text(text: &str, limit: usize) -> Result<(), CommandError> {
    match text.len() {
        0 => Err(CommandError::TextEmpty),
        len if len > limit => Err(CommandError::TextTooLong { len, limit }),
        _ => Ok(()),
    }
}

const fn revision(revised: &Revised) -> u64 {
    revised.revision
}

/// Returns true if the text fits and has only characters from the blocks that emoji use. Whole
/// blocks are allowed, so that emoji from later versions of Unicode work too.
fn is_emoji(text: &str) -> bool {
    let is_symbol = |c| {
        matches!(c, '©' | '®' | '‼' | '⁉' | '™' | 'ℹ' | '〰' | '〽' | '㊗' | '㊙' | '\u{20e3}')
            || matches!(c, '\u{2190}'..='\u{2bff}' | '\u{1f000}'..='\u{1faff}')
    };
    // Keycap bases, the joiner, variation selectors and the tags of regional flags.
    let is_part = |c| {
        matches!(c, '0'..='9' | '#' | '*' | '\u{200d}' | '\u{fe0e}' | '\u{fe0f}')
            || matches!(c, '\u{e0020}'..='\u{e007f}')
    };
    text.len() <= EMOJI_BYTES_MAX
        && text.chars().any(is_symbol)
        && text.chars().all(|c| is_symbol(c) || is_part(c))
}
