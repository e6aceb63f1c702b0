//! The limits of voice calls (spec/calls.md).

use core::time::Duration;

/// The body of an offer.
pub const CALL_OFFER_BYTES_MAX: usize = 4096;
/// A join or a packet.
pub const CALL_DATA_BYTES_MAX: usize = 1280;
/// One frame of sound.
pub const CALL_FRAME_BYTES: usize = 60;
/// The sound in one frame.
pub const CALL_FRAME_TIME: Duration = Duration::from_millis(20);
/// The frames in one packet.
pub const CALL_FRAMES_MAX: usize = 16;
/// The counters up to the highest that a receiver remembers.
pub const CALL_REPLAY_WINDOW: u32 = 64;
/// The time for which a call waits for an answer.
pub const CALL_RING_MAX: Duration = Duration::from_secs(60);
/// The time for which an ending is repeated.
pub const CALL_ENDING_TIME: Duration = Duration::from_secs(2);
