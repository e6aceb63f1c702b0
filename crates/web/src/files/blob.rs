//! Calls of a relay's blob service (spec/blobs.md). Each has its own WebSocket, so that a transfer
//! never delays messages.

use std::collections::VecDeque;
use std::sync::Arc;

use tortalk_engine::files::scheduler::{Failure, Feedback};
use tortalk_engine::files::{FileJob, blob_expiry};
use tortalk_files::PieceCipher;
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::{MailboxKey, RelayKey, UnixMillis};
use tortalk_relay_client::{code, decode};
use tortalk_rpc::blobs::{
    BlobId, BlobOpen, BlobRefusal, DropToken, GetAnswer, GetBlob, Piece, PieceSet, PutAnswer,
    PutStep, WriteToken,
};
use tortalk_rpc::v1;

use super::pieces::{BATCH_PIECES, Load, Loader, Lost};
use super::{Ending, Report};
use crate::SocketId;
use crate::io::Io;
use crate::relays::channel::{Channel, ChannelEvent};
use crate::settings::SettingsFile;

/// Maximum pieces under way. A browser's WebSocket has no backpressure in either direction.
const WINDOW_PIECES: u32 = 128;

const fn from_status(status: u8) -> Failure {
    match status {
        code::NOT_FOUND => Failure::Incomplete,
        code::UNIMPLEMENTED => Failure::NoService,
        _ => Failure::Unreachable,
    }
}

const fn from_down(_: RelayDown) -> Failure {
    Failure::Unreachable
}

fn connect(io: &Io, relay: &RelayAddress, settings: &SettingsFile) -> Result<Channel, Failure> {
    Channel::open(io, relay.authority(), Some(relay.key()), settings).map_err(from_down)
}

pub(super) struct BlobGet {
    channel: Channel,
    id: BlobId,
    cipher: PieceCipher,
    count: u32,
    /// The end of the pieces that the current call asks for.
    asked_until: u32,
}

impl BlobGet {
    pub(super) fn start(
        io: &Io,
        job: &FileJob,
        (relay, id): (&RelayAddress, [u8; 32]),
        settings: &SettingsFile,
    ) -> Result<Self, Failure> {
        Ok(Self {
            channel: connect(io, relay, settings)?,
            id: BlobId::from_bytes(id),
            cipher: PieceCipher::new(job.contents.key().blob_key(&relay.key())),
            count: job.record.layout.pieces(),
            asked_until: 0,
        })
    }

    pub(super) fn is_silent(&self) -> bool {
        self.channel.is_silent()
    }

    /// Returns the piece `next`, decrypted, if the message has it.
    pub(super) fn on_message(
        &mut self,
        socket: SocketId,
        message: Option<&[u8]>,
        next: u32,
    ) -> Result<Option<Vec<u8>>, Failure> {
        match self.channel.on_message(socket, message).map_err(from_down)? {
            Some(ChannelEvent::Message(_, bytes)) => {
                match decode::<v1::GetBlobResponse, _>(bytes).map_err(from_down)? {
                    GetAnswer::Piece(piece) if piece.index() == next => {
                        let piece = self.cipher.open(next, piece.into_data().into());
                        return piece.map(Some).ok_or(Failure::BadData);
                    }
                    GetAnswer::Piece(_) => return Err(Failure::Incomplete),
                    _ => {}
                }
            }
            Some(ChannelEvent::Status(_, code::OK)) if next < self.asked_until => {
                return Err(Failure::Incomplete);
            }
            Some(ChannelEvent::Up(_) | ChannelEvent::Status(_, code::OK)) if next < self.count => {
                self.asked_until = self.count.min(next + WINDOW_PIECES);
                let wanted = PieceSet::from_ranges(core::iter::once(next..self.asked_until));
                self.channel.call(
                    "BlobService/GetBlob",
                    &v1::GetBlobRequest::from(GetBlob::new(self.id, wanted)),
                );
            }
            Some(ChannelEvent::Status(_, status)) if status != code::OK => {
                return Err(from_status(status));
            }
            _ => {}
        }
        Ok(None)
    }
}

pub(super) struct BlobPut {
    channel: Channel,
    job: Arc<FileJob>,
    relay: RelayKey,
    open: BlobOpen,
    call: u32,
    /// The granted expiry, once the blob is open.
    expires: Option<UnixMillis>,
    unread: VecDeque<u32>,
    load: Option<Load>,
    /// The pieces that needed no upload, that have been sent, and that the relay has stored.
    skipped: u32,
    sent: u32,
    stored: u32,
    is_finishing: bool,
}

impl BlobPut {
    pub(super) fn start(
        io: &Io,
        job: &Arc<FileJob>,
        (address, (mailbox, deposit_key)): (&RelayAddress, (MailboxKey, [u8; 32])),
        settings: &SettingsFile,
    ) -> Result<Self, Failure> {
        let relay = address.key();
        let token = WriteToken::from_bytes(job.write_token(&relay));
        let drop_hash = DropToken::from_bytes(job.drop_token(&relay)).hash();
        let expires = blob_expiry(io.now().wall);
        let mut open =
            BlobOpen::new(mailbox, token, drop_hash, job.record.layout.pieces(), expires);
        open.stamp = open.compute_stamp(&relay, &deposit_key);
        Ok(Self {
            channel: connect(io, address, settings)?,
            job: Arc::clone(job),
            relay,
            open,
            call: 0,
            expires: None,
            unread: VecDeque::new(),
            load: None,
            skipped: 0,
            sent: 0,
            stored: 0,
            is_finishing: false,
        })
    }

    pub(super) fn on_message(
        &mut self,
        socket: SocketId,
        message: Option<&[u8]>,
        report: Report<'_>,
    ) -> Ending {
        let answer = match self.channel.on_message(socket, message).map_err(from_down)? {
            None => return Ok(None),
            Some(ChannelEvent::Up(_)) => {
                self.call = self.channel.start("BlobService/PutBlob");
                self.send(PutStep::Open(self.open.clone()));
                return Ok(None);
            }
            Some(ChannelEvent::Status(_, status)) => return Err(from_status(status)),
            Some(ChannelEvent::Message(_, bytes)) => {
                decode::<v1::PutBlobResponse, _>(bytes).map_err(from_down)?
            }
        };
        match (answer, self.expires) {
            (PutAnswer::Opened { held, expires }, None) => {
                self.unread = self
                    .job
                    .wanted_pieces()
                    .into_iter()
                    .flatten()
                    .filter(|i| !held.contains(*i))
                    .collect();
                (self.skipped, self.expires) =
                    (self.open.count - self.unread.len() as u32, Some(expires));
            }
            (PutAnswer::Stored(count), Some(_)) if count <= self.sent => self.stored = count,
            (PutAnswer::Finished(count), Some(expires))
                if self.is_finishing && count == self.sent =>
            {
                let id = self.open.write_token.blob_id();
                return Ok(Some(Feedback::Uploaded(*id.as_bytes(), expires)));
            }
            (PutAnswer::Refused(BlobRefusal::TooLarge(pieces)), _) => {
                return Err(Failure::TooLarge(pieces));
            }
            (PutAnswer::Refused(BlobRefusal::Full), _) => {
                return Err(Failure::RelayFull);
            }
            _ => return Err(Failure::Refused),
        }
        report(Feedback::Moved(self.skipped + self.stored));
        Ok(None)
    }

    /// Sends the pieces that have been read.
    pub(super) fn feed(&mut self, loader: &mut Loader, report: Report<'_>) -> Result<(), Failure> {
        if self.channel.is_silent() {
            return Err(Failure::Unreachable);
        }
        if self.expires.is_none() {
            return Ok(());
        }
        if let Some(pieces) = self.load.as_ref().and_then(Load::take) {
            let cipher = PieceCipher::new(self.job.contents.key().blob_key(&self.relay));
            for (index, mut piece) in pieces.map_err(|Lost| Failure::Changed)? {
                cipher.seal(index, &mut piece);
                self.send(PutStep::Piece(
                    Piece::new(index, piece.into()).map_err(|_| Failure::Changed)?,
                ));
                self.sent += 1;
                report(Feedback::Sent);
            }
            self.load = None;
        }
        if self.load.is_none() && self.sent - self.stored < WINDOW_PIECES && !self.is_finishing {
            if let Some(first) = self.unread.pop_front() {
                let mut end = first + 1;
                while end - first < BATCH_PIECES
                    && self.unread.pop_front_if(|next| *next == end).is_some()
                {
                    end += 1;
                }
                self.load = Some(loader.load(&self.job.contents, &self.job.record, first..end));
            } else {
                self.is_finishing = true;
                self.send(PutStep::Finish);
                self.channel.end(self.call);
            }
        }
        Ok(())
    }

    fn send(&self, step: PutStep) {
        self.channel.send(self.call, &v1::PutBlobRequest::from(step));
    }
}

/// One attempt to free a blob's space.
pub(super) struct BlobDrop {
    channel: Channel,
    token: DropToken,
}

impl BlobDrop {
    pub(super) fn start(
        io: &Io,
        job: &FileJob,
        relay: &RelayAddress,
        settings: &SettingsFile,
    ) -> Result<Self, Failure> {
        let token = DropToken::from_bytes(job.drop_token(&relay.key()));
        Ok(Self { channel: connect(io, relay, settings)?, token })
    }

    pub(super) fn is_silent(&self) -> bool {
        self.channel.is_silent()
    }

    pub(super) fn on_message(&mut self, socket: SocketId, message: Option<&[u8]>) -> Ending {
        let event = self.channel.on_message(socket, message).map_err(from_down)?;
        if let Some(ChannelEvent::Up(_)) = event {
            self.channel.call("BlobService/DropBlob", &v1::DropBlobRequest::from(&self.token));
        }
        match event {
            Some(ChannelEvent::Status(_, code::OK)) => Ok(Some(Feedback::Done)),
            Some(ChannelEvent::Status(_, status)) => Err(from_status(status)),
            _ => Ok(None),
        }
    }
}
