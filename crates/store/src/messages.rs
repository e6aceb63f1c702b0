//! Lookup and decryption of message and envelope rows.

use rusqlite::Params;
use tortalk_model::{EnvelopeId, MailboxKey, MessageId, PurgeHash, PurgeKey, UnixMillis};
use tortalk_records::{Annotations, HeldEnvelope, IncomingMessage, OutgoingMessage, Party};
use tortalk_seal::{Body, BodyType, Content, stored_fields};
use zeroize::Zeroizing;

use crate::db::Db;
use crate::error::StoreError;
use crate::evidence::Proofs;
use crate::ids::{BY_ID, Tag};
use crate::rows::{self, IncomingFixed, IncomingState, OutgoingFixed, OutgoingState, Plaintext};
use crate::sealed_column::{ColumnAad, Table};

/// The direction of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Direction {
    /// Received.
    Incoming = 0,
    /// Sent.
    Outgoing = 1,
}

impl Direction {
    pub(crate) const fn of_column(column: i64) -> rusqlite::Result<Self> {
        match column {
            0 => Ok(Self::Incoming),
            1 => Ok(Self::Outgoing),
            other => Err(rusqlite::Error::IntegralValueOutOfRange(2, other)),
        }
    }

    pub(crate) const fn author(self) -> Party {
        match self {
            Self::Incoming => Party::Them,
            Self::Outgoing => Party::Us,
        }
    }
}

/// A raw row of `message`.
pub(crate) struct MessageRow {
    pub(crate) row: i64,
    pub(crate) conversation: i64,
    pub(crate) direction: Direction,
    shown: i64,
    pub(crate) number: Option<i64>,
    /// The nonce, followed by the column.
    pub(crate) sealed: Vec<u8>,
    pub(crate) position: Option<i64>,
}

/// Builds a query that selects the columns of [`MessageRow`].
macro_rules! message_columns {
    ($rest:literal) => {
        concat!(
            "SELECT message.id, message.conversation, direction, shown, number, place,
                (SELECT bytes FROM nonce WHERE nonce.message = message.id), message.sealed
            FROM message ",
            $rest
        )
    };
}
pub(crate) use message_columns;

impl MessageRow {
    /// Reads the columns of `message_columns!`.
    pub(crate) fn from_row(row: &rusqlite::Row<'_>) -> rusqlite::Result<Self> {
        let nonce = row.get_ref(6)?.as_blob_or_null()?.unwrap_or_default();
        Ok(Self {
            row: row.get(0)?,
            conversation: row.get(1)?,
            direction: Direction::of_column(row.get(2)?)?,
            shown: row.get(3)?,
            number: row.get(4)?,
            position: row.get(5)?,
            sealed: [nonce, row.get_ref(7)?.as_blob()?].concat(),
        })
    }

    pub(crate) const fn is_shown(&self) -> bool {
        self.shown == 1
    }

    pub(crate) fn aad(&self) -> ColumnAad {
        message_aad(self.row, self.conversation, self.direction, self.shown, self.number)
    }

    pub(crate) fn open(&self, db: &Db) -> Result<OpenedRow, StoreError> {
        self.aad().open(&db.key, &self.sealed, |bytes| {
            let (id, annotations, fixed) = rows::read_message(bytes)?;
            let fixed = match self.direction {
                Direction::Incoming => Fixed::Incoming(rows::read_incoming(fixed)?),
                Direction::Outgoing => Fixed::Outgoing(rows::read_outgoing(fixed)?),
            };
            Ok(OpenedRow { id, annotations, fixed })
        })
    }

    pub(crate) fn id(&self, db: &Db) -> Result<MessageId, StoreError> {
        self.aad().open(&db.key, &self.sealed, |bytes| Ok(rows::read_message(bytes)?.0))
    }

    /// Returns the visible and searchable text.
    pub(crate) fn text(&self, db: &Db) -> Result<Zeroizing<String>, StoreError> {
        Ok(self.open(db)?.text())
    }
}

/// The sealed part of a row of `message`.
pub(crate) struct OpenedRow {
    pub(crate) id: MessageId,
    pub(crate) annotations: Annotations,
    pub(crate) fixed: Fixed,
}

/// A message as it was written or received.
pub(crate) enum Fixed {
    Incoming(IncomingFixed),
    Outgoing(OutgoingFixed),
}

impl OpenedRow {
    pub(crate) fn plaintext(&self) -> Result<Plaintext, StoreError> {
        let fixed = match &self.fixed {
            Fixed::Incoming(fixed) => rows::incoming(fixed)?,
            Fixed::Outgoing(fixed) => rows::outgoing(fixed),
        };
        Ok(rows::message(&self.id, &self.annotations, &fixed))
    }

    pub(crate) const fn body_type(&self) -> BodyType {
        match &self.fixed {
            Fixed::Incoming(fixed) => fixed.body.body_type(),
            Fixed::Outgoing(fixed) => fixed.body_type,
        }
    }

    /// Returns the body. That of an outgoing request lacks its card.
    pub(crate) fn body(&self) -> Body {
        match &self.fixed {
            Fixed::Incoming(fixed) => fixed.body.clone(),
            Fixed::Outgoing(fixed) => match fixed.body_type {
                BodyType::TEXT => Body::Text(fixed.text.clone()),
                BodyType::CONTACT_REQUEST => {
                    Body::ContactRequest { card: Vec::new(), text: fixed.text.clone() }
                }
                _ => stored_fields(&fixed.signed)
                    .map_or_else(|| Body::Text(fixed.text.clone()), |fields| fields.body),
            },
        }
    }

    /// Returns the content before any action. An earlier version may have shown a body that is now
    /// known to be an action.
    pub(crate) fn original_content(&self) -> Content {
        let content = match &self.fixed {
            Fixed::Incoming(fixed) => fixed.body.content(),
            Fixed::Outgoing(_) => self.body().content(),
        };
        content.unwrap_or(Content::Unsupported)
    }

    pub(crate) fn content(&self) -> Content {
        self.annotations.applied_to(self.original_content())
    }

    pub(crate) fn text(&self) -> Zeroizing<String> {
        Zeroizing::new(match self.content() {
            Content::Text { text, .. } | Content::Request(text) => text,
            Content::File(manifest) => {
                let (_, name) = tortalk_files::name::split_album(&manifest.name);
                format!("{name}\n{}", manifest.caption)
            }
            Content::TimerChange(_) | Content::Deleted | Content::Unsupported | Content::Call => {
                String::new()
            }
        })
    }

    /// Returns when it was written or received, by our clock.
    pub(crate) const fn stored_at(&self) -> UnixMillis {
        match &self.fixed {
            Fixed::Incoming(fixed) => fixed.received_at,
            Fixed::Outgoing(fixed) => fixed.written_at,
        }
    }

    /// Leaves an empty text, with the times and the position that order the message.
    pub(crate) fn erase_body(&mut self) {
        match &mut self.fixed {
            Fixed::Incoming(fixed) => fixed.body = Body::Text(String::new()),
            Fixed::Outgoing(fixed) => {
                (fixed.body_type, fixed.text) = (BodyType::TEXT, String::new());
                (fixed.signed, fixed.signature, fixed.key) = (Vec::new(), [0; 64], None);
            }
        }
    }
}

impl Db {
    pub(crate) fn next_message_row(&self) -> Result<i64, StoreError> {
        self.next_id("SELECT ifnull(max(message), 0) + 1 FROM nonce")
    }

    pub(crate) fn message_at(&self, row: i64) -> Result<Option<MessageRow>, StoreError> {
        self.row(message_columns!("WHERE id = ?1"), [row], MessageRow::from_row)
    }

    /// Returns a visible message that must exist.
    pub(crate) fn visible_message(&self, row: i64) -> Result<MessageRow, StoreError> {
        self.message_at(row)?.ok_or_else(|| Table::Message.damaged(row))
    }

    /// Returns a message's row id and its conversation.
    pub(crate) fn message_row(
        &self,
        id: &MessageId,
        direction: Direction,
    ) -> Result<Option<(i64, i64)>, StoreError> {
        self.row(
            "SELECT id, conversation FROM message
             WHERE id = (SELECT message FROM message_id WHERE tag = ?1 AND kind = ?2)",
            (self.ids.message(id), direction as i64),
            |row| Ok((row.get(0)?, row.get(1)?)),
        )
    }

    pub(crate) fn message(
        &self,
        id: &MessageId,
        direction: Direction,
    ) -> Result<Option<MessageRow>, StoreError> {
        self.row(BY_ID, (self.ids.message(id), direction as i64), MessageRow::from_row)
    }

    /// Returns a message of either direction, preferring an outgoing one.
    pub(crate) fn any_message(&self, id: &MessageId) -> Result<Option<MessageRow>, StoreError> {
        let tag = self.ids.message(id);
        let find = |direction| self.row(BY_ID, (tag, direction as i64), MessageRow::from_row);
        find(Direction::Outgoing)?.map_or_else(|| find(Direction::Incoming), |row| Ok(Some(row)))
    }

    /// Runs a query for `message_columns!` and returns the ids of its rows.
    pub(crate) fn message_ids(
        &self,
        query: &'static str,
        params: impl Params,
    ) -> Result<Vec<MessageId>, StoreError> {
        let mut ids = Vec::new();
        self.for_each_row(query, params, |row| {
            ids.push(MessageRow::from_row(row).map_err(crate::error::sql)?.id(self)?);
            Ok(core::ops::ControlFlow::Continue(()))
        })?;
        Ok(ids)
    }

    pub(crate) fn outgoing_of(
        &self,
        row: &MessageRow,
        proofs: Proofs,
    ) -> Result<OutgoingMessage, StoreError> {
        let OpenedRow { id, fixed: Fixed::Outgoing(fixed), .. } = row.open(self)? else {
            return Err(Table::Message.damaged(row.row));
        };
        self.outgoing_with(row, id, fixed, proofs)
    }

    pub(crate) fn outgoing_with(
        &self,
        row: &MessageRow,
        message_id: MessageId,
        fixed: OutgoingFixed,
        proofs: Proofs,
    ) -> Result<OutgoingMessage, StoreError> {
        let state = self.outgoing_state(row.row)?;
        Ok(OutgoingMessage {
            message_id,
            contact: self.identity(row.conversation)?,
            signed: fixed.signed,
            signature: fixed.signature,
            body_type: fixed.body_type,
            counter: fixed.counter,
            text: fixed.text,
            written_at: fixed.written_at,
            envelope_id: state.envelope_id,
            attempts: state.attempts,
            next_try: state.next_try,
            evidence: self.evidence_for(row.row, proofs)?,
        })
    }

    pub(crate) fn incoming_of(&self, row: &MessageRow) -> Result<IncomingMessage, StoreError> {
        let OpenedRow { id, fixed: Fixed::Incoming(fixed), .. } = row.open(self)? else {
            return Err(Table::Message.damaged(row.row));
        };
        self.incoming_with(row, id, fixed)
    }

    pub(crate) fn incoming_with(
        &self,
        row: &MessageRow,
        message_id: MessageId,
        fixed: IncomingFixed,
    ) -> Result<IncomingMessage, StoreError> {
        let (_, state) = self.incoming_state(row.row)?;
        Ok(IncomingMessage {
            message_id,
            contact: self.identity(row.conversation)?,
            signed_hash: fixed.signed_hash,
            sent_at: fixed.sent_at,
            received_at: fixed.received_at,
            chain_id: fixed.chain_id,
            counter: fixed.counter,
            body: fixed.body,
            receipt_at: state.receipt_at,
            read: state.read,
        })
    }

    /// Returns the mutable state of an outgoing message, which always exists.
    pub(crate) fn outgoing_state(&self, row: i64) -> Result<OutgoingState, StoreError> {
        let query = "SELECT recipient, retry_at, sealed FROM delivery WHERE message = ?1";
        let (recipient, retry_at, sealed) = self
            .row(query, [row], |row| Ok((row.get(0)?, row.get(1)?, row.get::<_, Vec<u8>>(2)?)))?
            .ok_or_else(|| Table::Delivery.damaged(row))?;
        delivery_aad(row, recipient, retry_at).open(&self.key, &sealed, rows::read_outgoing_state)
    }

    /// Returns an incoming message's sender if it is unread, and its mutable state, which always
    /// exists.
    pub(crate) fn incoming_state(
        &self,
        row: i64,
    ) -> Result<(Option<i64>, IncomingState), StoreError> {
        let (unread_from, sealed) = self
            .row("SELECT unread_from, sealed FROM incoming WHERE message = ?1", [row], |row| {
                Ok((row.get(0)?, row.get::<_, Vec<u8>>(1)?))
            })?
            .ok_or_else(|| Table::Incoming.damaged(row))?;
        let state =
            incoming_aad(row, unread_from).open(&self.key, &sealed, rows::read_incoming_state)?;
        Ok((unread_from, state))
    }

    /// Returns the purge key of a seen envelope, if it is known.
    pub(crate) fn purge_key(&self, tag: &Tag) -> Result<Option<PurgeKey>, StoreError> {
        let query = "SELECT sealed FROM seen WHERE tag = ?1";
        let sealed: Option<Vec<u8>> = self.row(query, [tag], |row| row.get(0))?.flatten();
        sealed.map(|sealed| seen_aad(tag).open(&self.key, &sealed, rows::read_seen)).transpose()
    }

    pub(crate) fn envelope_row(&self, id: &EnvelopeId) -> Result<Option<i64>, StoreError> {
        self.row("SELECT id FROM envelope WHERE envelope_id = ?1", [id.as_bytes()], |row| {
            row.get(0)
        })
    }

    pub(crate) fn mailbox_tag(&self, mailbox: &MailboxKey) -> [u8; 16] {
        self.key.tag("store/mailbox", mailbox.as_bytes())
    }

    pub(crate) fn purge_tag(&self, hash: &PurgeHash) -> [u8; 16] {
        self.key.tag("store/purge", hash.as_bytes())
    }

    pub(crate) fn held(&self, id: &EnvelopeId) -> Result<Option<HeldEnvelope>, StoreError> {
        let found = self.row(
            "SELECT id, person, carried, spreads, size, mailbox, purge, forget_at, sealed
             FROM envelope WHERE envelope_id = ?1",
            [id.as_bytes()],
            |row| Ok((EnvelopeColumns::from_row(row)?, row.get::<_, Vec<u8>>(8)?)),
        )?;
        let Some((columns, sealed)) = found else { return Ok(None) };
        let contact = self.identity(columns.person)?;
        columns
            .aad(id)
            .open(&self.key, &sealed, |bytes| rows::read_envelope(contact, id, bytes))
            .map(Some)
    }
}

pub(crate) fn message_aad(
    row: i64,
    conversation: i64,
    direction: Direction,
    shown: i64,
    number: Option<i64>,
) -> ColumnAad {
    ColumnAad::new(Table::Message, row)
        .number(conversation)
        .number(direction as i64)
        .number(shown)
        .nullable(number)
}

pub(crate) fn delivery_aad(row: i64, recipient: i64, retry_at: Option<i64>) -> ColumnAad {
    ColumnAad::new(Table::Delivery, row).number(recipient).nullable(retry_at)
}

pub(crate) fn incoming_aad(row: i64, unread_from: Option<i64>) -> ColumnAad {
    ColumnAad::new(Table::Incoming, row).nullable(unread_from)
}

/// The plaintext columns of `envelope` in table order, except the envelope id. `pending` is omitted
/// because it is derived from the `handed` table.
pub(crate) struct EnvelopeColumns {
    pub(crate) row: i64,
    pub(crate) person: i64,
    pub(crate) carried: i64,
    pub(crate) spreads: i64,
    pub(crate) size: i64,
    pub(crate) mailbox: [u8; 16],
    pub(crate) purge: [u8; 16],
    pub(crate) forget_at: Option<i64>,
}

impl EnvelopeColumns {
    fn from_row(row: &rusqlite::Row<'_>) -> rusqlite::Result<Self> {
        Ok(Self {
            row: row.get(0)?,
            person: row.get(1)?,
            carried: row.get(2)?,
            spreads: row.get(3)?,
            size: row.get(4)?,
            mailbox: row.get(5)?,
            purge: row.get(6)?,
            forget_at: row.get(7)?,
        })
    }

    pub(crate) fn aad(&self, envelope_id: &EnvelopeId) -> ColumnAad {
        ColumnAad::new(Table::Envelope, self.row)
            .bytes(envelope_id.as_bytes())
            .number(self.person)
            .number(self.carried)
            .number(self.spreads)
            .number(self.size)
            .bytes(&self.mailbox)
            .bytes(&self.purge)
            .nullable(self.forget_at)
    }
}

/// Builds a `seen` row's associated data. `until` is omitted because it only increases.
pub(crate) fn seen_aad(tag: &Tag) -> ColumnAad {
    ColumnAad::new(Table::Seen, 0).bytes(tag)
}

pub(crate) fn unopened_aad(row: i64, envelope_id: &EnvelopeId, forget_at: i64) -> ColumnAad {
    ColumnAad::new(Table::Unopened, row).bytes(envelope_id.as_bytes()).number(forget_at)
}
