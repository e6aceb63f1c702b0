//! Messages as they are displayed: with their latest text, reactions, quote and timer.

use tortalk_model::MessageId;
use tortalk_records::{Annotations, Attachment, DeliveryState, Protection};
use tortalk_seal::{Body, BodyType, Content};

use crate::actions::OWN_ON;
use crate::error::StoreError;
use crate::evidence::Proofs;
use crate::history::{HistoryEntry, is_late};
use crate::ids::{ID_PREFIX_BYTES, Lookup};
use crate::messages::{Direction, Fixed, MessageRow, message_columns};
use crate::sealed_column::Table;
use crate::store::Store;
use crate::timers::MessageTimer;

const TARGET_OF: &str =
    message_columns!("WHERE id = (SELECT target FROM relation WHERE message = ?1)");

/// A message with the effects of all actions on it.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct TimelineEntry {
    /// The message. Its body is a text, a request, or unknown for any other content.
    pub message: HistoryEntry,
    /// The content to display.
    pub content: Content,
    /// The edit and the reactions.
    pub annotations: Annotations,
    /// The target of a reply, if it is in the conversation.
    pub quote: Option<Quoted>,
    /// The timer of a disappearing message.
    pub timer: Option<MessageTimer>,
    /// The state of our latest action on it that has not been delivered.
    pub action_state: Option<DeliveryState>,
    /// The state of its file. Absent for a file that an earlier version has stored.
    pub attachment: Option<Attachment>,
    /// The protection of an outgoing message, unless it waits for a key of its own.
    pub protection: Option<Protection>,
}

/// The target of a reply.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quoted {
    /// Its local id, which differs from the one in the reply if it was signed again.
    pub message_id: MessageId,
    /// Its row.
    pub row: u64,
    /// Its direction.
    pub direction: Direction,
    /// Its current content.
    pub content: Content,
}

impl Store {
    /// Returns a visible message by id.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn timeline_entry(&self, id: &MessageId) -> Result<Option<TimelineEntry>, StoreError> {
        let found = self.db.any_message(id)?.filter(MessageRow::is_shown);
        found.map(|row| self.entry(&row)).transpose()
    }

    /// Returns the visible message that one of our actions changes.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn target_of(&self, action: &MessageId) -> Result<Option<TimelineEntry>, StoreError> {
        let Some((row, _)) = self.db.message_row(action, Direction::Outgoing)? else {
            return Ok(None);
        };
        self.db.row(TARGET_OF, [row], MessageRow::from_row)?.map(|row| self.entry(&row)).transpose()
    }

    /// Returns the ids of the visible messages that start with these bytes.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn ids_with_prefix(
        &self,
        prefix: [u8; ID_PREFIX_BYTES],
    ) -> Result<Vec<MessageId>, StoreError> {
        self.db.ids_with_prefix(prefix)
    }

    pub(crate) fn entry(&self, row: &MessageRow) -> Result<TimelineEntry, StoreError> {
        if row.is_shown() && row.position.is_none() {
            return Err(Table::Message.damaged(row.row));
        }
        let opened = row.open(&self.db)?;
        let (content, body_type) = (opened.content(), opened.body_type());
        let annotations = opened.annotations;
        let mut protection = None;
        let message = match opened.fixed {
            Fixed::Outgoing(fixed) => {
                let waits = fixed.protection == Protection::Chain && fixed.key.is_none();
                protection = (!waits).then_some(fixed.protection);
                let message = self.db.outgoing_with(row, opened.id, fixed, Proofs::Omitted)?;
                HistoryEntry {
                    row: row.row.cast_unsigned(),
                    direction: row.direction,
                    contact: message.contact,
                    message_id: opened.id,
                    state: Some(DeliveryState::of(&message)),
                    body: match body_type {
                        BodyType::CONTACT_REQUEST => {
                            Body::ContactRequest { card: Vec::new(), text: message.text }
                        }
                        _ => Body::Text(message.text),
                    },
                    sent_at: message.written_at,
                    late: false,
                    at: message.written_at,
                    evidence: message.evidence,
                    read: true,
                }
            }
            Fixed::Incoming(fixed) => {
                let message = self.db.incoming_with(row, opened.id, fixed)?;
                HistoryEntry {
                    row: row.row.cast_unsigned(),
                    direction: row.direction,
                    contact: message.contact,
                    message_id: opened.id,
                    state: None,
                    late: is_late(&message),
                    body: message.body,
                    sent_at: message.sent_at,
                    at: message.received_at,
                    evidence: Vec::new(),
                    read: message.read,
                }
            }
        };
        let is_acted_on = annotations != Annotations::default();
        let has_timer = body_type == BodyType::TIMED || annotations.deleted;
        Ok(TimelineEntry {
            message: if row.is_shown() { with_content(message, &content) } else { message },
            quote: self.quote(row.conversation, &content)?,
            timer: if has_timer { self.db.timer(row.row)? } else { None },
            action_state: if is_acted_on { self.action_state(row.row)? } else { None },
            attachment: match content {
                Content::File(_) => self.db.attachment(row.row)?,
                _ => None,
            },
            content,
            annotations,
            protection,
        })
    }

    fn quote(&self, conversation: i64, content: &Content) -> Result<Option<Quoted>, StoreError> {
        let Some(target) = &content.reply_to() else { return Ok(None) };
        let Lookup::Found(row) = self.db.target(conversation, target)? else { return Ok(None) };
        let opened = row.open(&self.db)?;
        Ok(Some(Quoted {
            message_id: opened.id,
            row: row.row.cast_unsigned(),
            direction: row.direction,
            content: opened.content(),
        }))
    }

    fn action_state(&self, target: i64) -> Result<Option<DeliveryState>, StoreError> {
        use DeliveryState::{Delivered, Read, Saved};
        for action in self.db.rows(OWN_ON, [target], MessageRow::from_row)?.iter().rev() {
            let state = DeliveryState::of(&self.db.outgoing_of(action, Proofs::Omitted)?);
            if !matches!(state, Delivered | Read | Saved) {
                return Ok(Some(state));
            }
        }
        Ok(None)
    }
}

/// Gives a visible message the body that stands for its content in a plain history.
fn with_content(message: HistoryEntry, content: &Content) -> HistoryEntry {
    let unknown = |body_type| Body::Unknown { body_type, bytes: Vec::new() };
    let body = match content {
        Content::Text { text, .. } => Body::Text(text.clone()),
        Content::Request(_) | Content::Unsupported => message.body,
        Content::TimerChange(_) => unknown(BodyType::TIMER_CHANGE),
        Content::File(_) => unknown(BodyType::FILE),
        Content::Call => unknown(BodyType::CALL),
        Content::Deleted => unknown(BodyType::DELETE),
    };
    HistoryEntry { body, ..message }
}
