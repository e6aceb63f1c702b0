//! The frames of a link that is up.

use std::borrow::Cow;

use tortalk_model::MonoMillis;
use tortalk_model::limits::RECORD_PLAINTEXT_BYTES_SENT;
use tortalk_wire::{FileFrame, FragmentFrame, Frame};

use super::{Link, LinkEvent, Phase};
use crate::error::{LinkError, PeerViolation};
use crate::fragments::{FragmentReceiver, FragmentSender};
use crate::session::Session;

/// A record of this size arrives within the idle timeout at 1 kbit/s.
const SHORT_RECORD_BYTES: usize = 4096;

/// The state of spec/thin-links.md.
#[derive(Default)]
pub(super) struct Pacing {
    /// The time of the last [`Link::pace`], without which none of this is used.
    now: Option<MonoMillis>,
    pub(super) sender: FragmentSender,
    pub(super) receiver: FragmentReceiver,
    /// True once either end has proved a mailbox that it hides from strangers.
    is_between_friends: bool,
    has_sent_piece: bool,
}

impl Pacing {
    // req: THN-07
    pub(super) const fn record_bytes(&self) -> usize {
        let is_short = self.now.is_some() && !self.has_sent_piece;
        if is_short { SHORT_RECORD_BYTES } else { RECORD_PLAINTEXT_BYTES_SENT }
    }

    fn observe(&mut self, frame: &Frame) {
        self.is_between_friends |= matches!(frame, Frame::Mailboxes(all) if all.proofs().len() > 1);
    }
}

impl Link {
    /// Adapts the link to a slow path. The owner calls it before it first receives, and before it
    /// takes output. A link whose owner never does sends whole pieces and regular pings.
    pub fn pace(&mut self, now: MonoMillis) {
        self.pacing.now = Some(now);
        if matches!(self.phase, Phase::Up(_)) && !self.bye_sent {
            self.pacing.receiver.acknowledge(&mut self.frames);
            self.pacing.sender.release(now, &mut self.frames);
        }
    }

    /// Returns the size of the pieces that wait for [`Link::pace`], in bytes.
    pub fn withheld_bytes(&self) -> usize {
        self.pacing.sender.queued_bytes()
    }

    pub(super) fn queue(&mut self, frame: &Frame) {
        let mut frame = Cow::Borrowed(frame);
        if let Some(now) = self.pacing.now.filter(|_| !matches!(*frame, Frame::Ping(_))) {
            self.keepalive.on_sent_content(now);
            self.pacing.observe(&frame);
            if let Frame::File(FileFrame::Want(want)) = &*frame {
                self.pacing.receiver.expect();
                frame = Cow::Owned(FileFrame::Want(want.clone().taking_fragments(true)).into());
            }
        }
        if !self.pacing.sender.queue(&frame) {
            self.pacing.has_sent_piece |= matches!(*frame, Frame::File(FileFrame::Piece { .. }));
            frame.encode_to(&mut self.frames);
        }
    }

    pub(super) fn on_record(
        &mut self,
        mut session: Box<Session>,
        record: &mut [u8],
        now: MonoMillis,
    ) -> Result<(), LinkError> {
        // req: LNK-26
        let mut rest = session.cipher.read(record).ok_or(PeerViolation::Record)?;
        self.keepalive.on_record(now);
        let result = loop {
            match session.decoder.next(&mut rest) {
                Ok(None) => break Ok(()),
                // req: LNK-44
                Ok(Some(frame @ Frame::Bye(_))) => {
                    self.events.push_back(LinkEvent::Frame(frame));
                    return Ok(()); // The phase stays closed.
                }
                Ok(Some(frame)) => match self.on_frame(frame, now) {
                    Ok(()) => {}
                    Err(error) => break Err(error),
                },
                Err(error) => break Err(error.into()),
            }
        };
        if self.pacing.now.is_some() && !session.decoder.is_between_frames() {
            self.keepalive.on_content(now);
        }
        self.phase = Phase::Up(session);
        result
    }

    fn on_frame(&mut self, frame: Frame, now: MonoMillis) -> Result<(), LinkError> {
        let is_keepalive = matches!(frame, Frame::Ping(_) | Frame::Pong(_));
        self.pacing.observe(&frame);
        match self.pacing.now {
            Some(_) if !is_keepalive => self.keepalive.on_content(now),
            // The peer's ping changes nothing, so our first one is always due as LNK-46 says.
            Some(_) if matches!(frame, Frame::Pong(_)) && !self.pacing.is_between_friends => {
                self.keepalive.relax(self.role);
            }
            _ => {}
        }
        match frame {
            Frame::Ping(ping) => self.pong_owed = Some(ping.nonce),
            Frame::Pong(_) => {}
            // req: LNK-33
            Frame::Auth(_) => return Err(PeerViolation::SecondAuth.into()),
            // req: WRP-11
            frame if self.is_pool() != matches!(frame, Frame::Pool(_)) => {
                return Err(PeerViolation::WrongLink.into());
            }
            Frame::Fragment(FragmentFrame::Data(data)) => {
                for answer in self.pacing.receiver.on_data(&data)? {
                    self.on_file_frame(answer)?;
                }
            }
            Frame::Fragment(FragmentFrame::Ack(received)) => {
                self.pacing.sender.on_ack(received, now)?;
            }
            Frame::File(FileFrame::Want(want)) => {
                if want.takes_fragments() && self.pacing.now.is_some() {
                    self.pacing.sender.enable();
                }
                self.on_file_frame(FileFrame::Want(want.taking_fragments(false)))?;
            }
            Frame::File(frame) => self.on_file_frame(frame)?,
            frame => self.events.push_back(LinkEvent::Frame(frame)),
        }
        Ok(())
    }

    fn on_file_frame(&mut self, frame: FileFrame) -> Result<(), PeerViolation> {
        self.file_requests.on_received(&frame)?;
        self.events.push_back(LinkEvent::Frame(Frame::File(frame)));
        Ok(())
    }
}
