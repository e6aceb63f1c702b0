//! The decision on a received envelope.

use tortalk_wire::{AckResult, RefusalReason};

/// The decision on a received envelope, before it is acknowledged.
pub(crate) struct Verdict {
    pub(crate) result: AckResult,
    pub(crate) retry_after_s: u32,
}

impl Verdict {
    pub(crate) const STORED: Self = Self { result: AckResult::Stored, retry_after_s: 0 };
    pub(crate) const DUPLICATE: Self = Self { result: AckResult::Duplicate, retry_after_s: 0 };

    pub(crate) const fn is_refusal(&self) -> bool {
        matches!(self.result, AckResult::Refused(_))
    }

    pub(crate) const fn refused(reason: RefusalReason) -> Self {
        Self::refused_for(reason, 0)
    }

    pub(crate) const fn refused_for(reason: RefusalReason, retry_after_s: u32) -> Self {
        Self { result: AckResult::Refused(reason), retry_after_s }
    }
}
