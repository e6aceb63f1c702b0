//! Layouts of replies, actions and timers (spec/actions.md, section 1).

use core::cmp::{Ordering, Reverse};
use core::time::Duration;

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::{EMOJI_BYTES_MAX, TIMER_MAX, TIMER_MIN};
use tortalk_model::{ChainId, MessageId, Nonce, UnixMillis};

use super::{Body, BodyError, BodyType, too_long};

/// Far above any clock in milliseconds.
const REVISION_CEILING: u64 = 1 << 62;

/// A conversation's timer for disappearing messages. Of two settings, the greater one applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct TimerSetting {
    /// The revision, which orders the changes of both sides.
    pub revision: u64,
    /// The lifetime of new messages; 0 if they do not disappear.
    pub seconds: u32,
}

impl TimerSetting {
    /// Creates a setting without validating it.
    pub const fn new(revision: u64, seconds: u32) -> Self {
        Self { revision, seconds }
    }

    /// Limits the revision to a ceiling that rises with the clock, so that a higher one exists.
    // req: ACT-25
    #[must_use]
    pub fn capped(self, now: UnixMillis) -> Self {
        Self { revision: self.revision.min(REVISION_CEILING + now.0.min(REVISION_CEILING)), ..self }
    }

    /// Lowers a revision that an earlier version has stored without that limit.
    #[must_use]
    pub fn unlocked(self) -> Self {
        if self.revision > 2 * REVISION_CEILING { self.capped(UnixMillis(0)) } else { self }
    }

    /// Returns true if the timer is off or within the limits.
    pub fn is_valid(self) -> bool {
        self.seconds == 0 || check_lifetime(self.seconds).is_ok()
    }
}

impl Ord for TimerSetting {
    // req: ACT-16
    fn cmp(&self, other: &Self) -> Ordering {
        // Wrapping makes 0, which is off, the longest time.
        let rank = |timer: &Self| (timer.revision, Reverse(timer.seconds.wrapping_sub(1)));
        rank(self).cmp(&rank(other))
    }
}

impl PartialOrd for TimerSetting {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

pub(super) fn parse_reply(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let target = MessageId::from_bytes(reader.array("message_id")?);
    Ok(Body::Reply { target, text: text(reader.rest())? })
}

pub(super) fn parse_reaction(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let target = MessageId::from_bytes(reader.array("message_id")?);
    let revision = reader.u64("revision")?;
    Ok(Body::Reaction { target, revision, emoji: text(check_emoji(reader.rest())?)? })
}

pub(super) fn parse_edit(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let nonce = Nonce::from_bytes(reader.array("nonce")?);
    let revision = reader.u64("revision")?;
    Ok(Body::Edit { nonce, revision, text: text(reader.rest())? })
}

pub(super) fn parse_delete(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let nonce = Nonce::from_bytes(reader.array("nonce")?);
    let chain_id = ChainId::from_bytes(reader.array("chain_id")?);
    let counter = reader.u64("counter")?;
    reader.finish()?;
    Ok(Body::Delete { nonce, chain_id, counter })
}

pub(super) fn parse_timer(bytes: &[u8]) -> Result<TimerSetting, BodyError> {
    let mut reader = Reader::new(bytes);
    let timer = TimerSetting::new(reader.u64("revision")?, reader.u32("seconds")?);
    reader.finish()?;
    check_timer(timer)
}

pub(super) fn timer_bytes(timer: TimerSetting) -> Result<Vec<u8>, BodyError> {
    Ok(Writer::new().u64(check_timer(timer)?.revision).u32(timer.seconds).into_vec())
}

pub(super) fn parse_timed(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let (seconds, inner_type) = (reader.u32("seconds")?, BodyType(reader.u16("body_type")?));
    check_lifetime(seconds)?;
    // Checked before parsing, so that the nesting is bounded.
    check_inner_type(inner_type)?;
    Ok(Body::Timed { seconds, inner: Box::new(Body::parse(inner_type, reader.rest())?) })
}

pub(super) fn timed_bytes(seconds: u32, inner: &Body) -> Result<Vec<u8>, BodyError> {
    check_lifetime(seconds)?;
    check_inner_type(inner.body_type())?;
    Ok(Writer::new().u32(seconds).u16(inner.body_type().0).raw(&inner.to_bytes()?).into_vec())
}

pub(super) const fn check_emoji(bytes: &[u8]) -> Result<&[u8], BodyError> {
    // req: ACT-02
    if bytes.len() > EMOJI_BYTES_MAX {
        return Err(too_long("emoji", bytes.len(), EMOJI_BYTES_MAX));
    }
    Ok(bytes)
}

fn check_timer(timer: TimerSetting) -> Result<TimerSetting, BodyError> {
    if timer.seconds != 0 {
        check_lifetime(timer.seconds)?;
    }
    Ok(timer)
}

fn check_lifetime(seconds: u32) -> Result<(), BodyError> {
    // req: ACT-03
    if !(TIMER_MIN..=TIMER_MAX).contains(&Duration::from_secs(seconds.into())) {
        return Err(BodyError::Lifetime(seconds));
    }
    Ok(())
}

const fn check_inner_type(inner: BodyType) -> Result<(), BodyError> {
    // req: ACT-04
    if inner.is_known()
        && !matches!(inner, BodyType::TEXT | BodyType::REPLY | BodyType::FILE | BodyType::CALL)
    {
        return Err(BodyError::InnerType(inner));
    }
    Ok(())
}

fn text(bytes: &[u8]) -> Result<String, BodyError> {
    // req: ACT-01
    super::utf8(bytes)
}
