//! The encoding of a message's record.

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::{IdentityKey, MessageId, RelayKey};
use tortalk_records::{
    Annotations, GroupAction, GroupPart, IncomingMessage, Original, Progress, Replica, Revised,
};
use tortalk_seal::{Body, BodyType, stored_fields};

use crate::codec::Codec;

impl Codec for Progress {
    fn write(&self, writer: Writer) -> Writer {
        match self {
            Self::Handed(peer) => peer.write(writer.u8(1)),
            Self::AtRelay(relay) => relay.write(writer.u8(2)),
            Self::GaveUp => writer.u8(3),
            Self::Cancelled => writer.u8(4),
            Self::Delivered => writer.u8(5),
            Self::Read => writer.u8(6),
            _ => writer.u8(0),
        }
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        Some(match reader.u8("progress").ok()? {
            0 => Self::Pending,
            1 => Self::Handed(IdentityKey::read(reader)?),
            2 => Self::AtRelay(RelayKey::read(reader)?),
            3 => Self::GaveUp,
            4 => Self::Cancelled,
            5 => Self::Delivered,
            6 => Self::Read,
            _ => return None,
        })
    }
}

impl Codec for Revised {
    fn write(&self, writer: Writer) -> Writer {
        self.text.write(writer.u64(self.revision))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        Some(Self::new(u64::read(reader)?, &String::read(reader)?))
    }
}

impl Codec for GroupAction {
    fn write(&self, writer: Writer) -> Writer {
        self.event.write(self.reaction.write(self.author.write(writer)))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        Some(Self::new(Codec::read(reader)?, Codec::read(reader)?, Codec::read(reader)?))
    }
}

impl Codec for Box<GroupPart> {
    fn write(&self, writer: Writer) -> Writer {
        let writer = self.event.write(self.is_own.write(self.author.write(writer)));
        self.actions.write(self.line.write(writer))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        let mut part =
            GroupPart::new(Codec::read(reader)?, Codec::read(reader)?, Codec::read(reader)?);
        (part.line, part.actions) = Codec::read(reader)?;
        Some(Self::new(part))
    }
}

impl Codec for Annotations {
    fn write(&self, writer: Writer) -> Writer {
        let writer = self.own_reaction.write(self.edit.write(self.deleted.write(writer)));
        self.group.write(self.their_reaction.write(writer))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        let mut all = Self::default();
        (all.deleted, all.edit) = Codec::read(reader)?;
        (all.own_reaction, all.their_reaction) = Codec::read(reader)?;
        all.group = Codec::read(reader)?;
        Some(all)
    }
}

impl Codec for Box<Replica> {
    fn write(&self, writer: Writer) -> Writer {
        let writer = self.message_id.write(self.party.write(writer));
        let writer = match &self.original {
            Original::Ours { signed, written_at, progress } => {
                progress.write(written_at.write(signed.write(true.write(writer))))
            }
            Original::Theirs(message) => write_theirs(message, false.write(writer)),
        };
        self.expires_at.write(self.annotations.write(writer))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        let (party, id) = Codec::read(reader)?;
        let original = if bool::read(reader)? {
            let ((signed, written_at), progress) = Codec::read(reader)?;
            Original::Ours { signed, written_at, progress }
        } else {
            Original::Theirs(Box::new(read_theirs(reader, party, id)?))
        };
        let mut replica = Replica::new(party, id, original);
        (replica.annotations, replica.expires_at) = Codec::read(reader)?;
        is_consistent(&replica).then(|| Self::new(replica))
    }
}

fn is_consistent(replica: &Replica) -> bool {
    let is_shown = |body: &Body| body.body_type().properties().shown;
    match &replica.original {
        Original::Theirs(message) => is_shown(&message.body),
        Original::Ours { .. } if replica.annotations.group.is_some() => false,
        Original::Ours { signed, .. } if replica.annotations.deleted => signed.is_empty(),
        Original::Ours { signed, .. } => stored_fields(signed).is_some_and(|it| is_shown(&it.body)),
    }
}

fn write_theirs(message: &IncomingMessage, writer: Writer) -> Writer {
    let body = match &message.body {
        Body::Unknown { bytes, .. } => bytes.clone(),
        body => body.to_bytes().unwrap_or_default(),
    };
    let writer =
        message.received_at.write(message.sent_at.write(message.signed_hash.write(writer)));
    let writer =
        message.chain_id.write(writer).u64(message.counter).u16(message.body.body_type().0);
    message.read.write(message.receipt_at.write(body.write(writer)))
}

fn read_theirs(
    reader: &mut Reader<'_>,
    contact: IdentityKey,
    message_id: MessageId,
) -> Option<IncomingMessage> {
    Some(IncomingMessage {
        message_id,
        contact,
        signed_hash: Codec::read(reader)?,
        sent_at: Codec::read(reader)?,
        received_at: Codec::read(reader)?,
        chain_id: Codec::read(reader)?,
        counter: Codec::read(reader)?,
        body: Body::from_stored(BodyType(u16::read(reader)?), &<Vec<u8>>::read(reader)?),
        receipt_at: Codec::read(reader)?,
        read: Codec::read(reader)?,
    })
}
