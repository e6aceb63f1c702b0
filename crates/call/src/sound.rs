//! The frames of a call, which leave at a constant size and rate whatever the client supplies.

use core::time::Duration;
use std::collections::VecDeque;

use tortalk_model::MonoMillis;
use tortalk_model::limits::calls::{CALL_FRAME_BYTES, CALL_FRAME_TIME};

use crate::packet::{Packet, State};

pub(crate) type Frame = [u8; CALL_FRAME_BYTES];

const SILENCE: Frame = [0; CALL_FRAME_BYTES];
/// The lateness of the client's frames after which silence takes their place.
const LATE_MAX: Duration = Duration::from_millis(60);
/// A longer pause of the client is taken for a gap in its recording.
const GAP_MIN: Duration = Duration::from_millis(400);
const NO_MICROPHONE_AFTER: Duration = Duration::from_secs(1);
/// The received frames that wait for the client. A jitter buffer has no use for older ones.
const WAITING_MAX: usize = 50;

/// The sound of a call in which both talk.
pub(crate) struct Sound {
    pub(crate) since: MonoMillis,
    /// Recorded frames that do not fill a packet yet, and the number of the last one sent.
    recorded: Vec<Frame>,
    sent: u32,
    recorded_at: MonoMillis,
    pub(crate) next_filler: MonoMillis,
    pub(crate) received: VecDeque<(u32, Frame)>,
    newest_received: u32,
}

impl Sound {
    pub(crate) fn new(now: MonoMillis) -> Self {
        let (recorded, sent, received, newest_received) = Default::default();
        Self {
            since: now,
            recorded,
            sent,
            recorded_at: now,
            next_filler: now,
            received,
            newest_received,
        }
    }

    pub(crate) fn record(&mut self, frames: &[Frame], now: MonoMillis) {
        let pause = now.since(core::mem::replace(&mut self.recorded_at, now));
        if pause >= GAP_MIN {
            let missed = pause.as_millis() / CALL_FRAME_TIME.as_millis();
            let missed = (missed as u32).saturating_sub(frames.len() as u32);
            self.sent = self.sent.saturating_add(missed + self.recorded.len() as u32);
            self.recorded.clear();
        }
        self.recorded.extend(frames);
    }

    /// Replaces the frames that have not left yet.
    pub(crate) fn silence(&mut self) {
        self.recorded.fill(SILENCE);
    }

    pub(crate) fn lacks_microphone(&self, now: MonoMillis) -> bool {
        now.since(self.recorded_at) >= NO_MICROPHONE_AFTER
    }

    /// Returns the next packet of this many frames, if one is due.
    // req: CAL-08
    pub(crate) fn next_packet(&mut self, count: u8, flags: u8, now: MonoMillis) -> Option<Packet> {
        let interval = CALL_FRAME_TIME * count.into();
        let frames = if self.recorded.len() >= count.into() {
            self.sent = self.sent.saturating_add(count.into());
            self.next_filler = now + interval + LATE_MAX;
            self.recorded.drain(..usize::from(count)).collect()
        } else if now >= self.next_filler {
            // A driver that has slept does not catch up.
            let next = self.next_filler + interval;
            self.next_filler = if next > now { next } else { now + interval };
            vec![SILENCE; count.into()]
        } else {
            return None;
        };
        Some(Packet { newest: self.sent, frames, ..Packet::new(State::Talking, flags) })
    }

    pub(crate) fn receive(&mut self, packet: &Packet) {
        let numbers = (self.newest_received..packet.newest).rev().map(|before| before + 1);
        let new = Vec::from_iter(numbers.zip(packet.frames.iter().rev().copied()));
        self.newest_received = self.newest_received.max(packet.newest);
        self.received.extend(new.into_iter().rev());
        self.received.drain(..self.received.len().saturating_sub(WAITING_MAX));
    }
}
