//! Precomputation of the next message's encapsulation (half the cost of sealing) during idle time.

use tortalk_model::entropy::Entropy;
use tortalk_seal::{Encapsulation, SealError, SealingPublic};

use crate::mesh::Mesh;

/// The key last sealed to and an encapsulation for it. The next message probably has the same
/// recipient.
#[derive(Default)]
pub(crate) struct Precomputed {
    last: Option<SealingPublic>,
    made: Option<Encapsulation>,
}

impl Precomputed {
    /// Returns a single-use encapsulation to `key`, or `None` if the key is invalid.
    pub(crate) fn take(&mut self, key: &[u8], entropy: &mut dyn Entropy) -> Option<Encapsulation> {
        if self.last.as_ref().is_none_or(|last| last.as_bytes() != key) {
            self.last = Some(SealingPublic::from_bytes(key).ok()?);
            self.made = None;
        }
        match self.made.take() {
            Some(made) => Some(made),
            None => self.make(entropy)?.ok(),
        }
    }

    fn make(&self, entropy: &mut dyn Entropy) -> Option<Result<Encapsulation, SealError>> {
        self.last.as_ref().map(|to| Encapsulation::new(to, entropy))
    }
}

impl Mesh {
    /// Returns true if [`Mesh::work_ahead`] has work to do.
    pub const fn has_work_ahead(&self) -> bool {
        self.messages.precomputed.last.is_some() && self.messages.precomputed.made.is_none()
    }

    /// Precomputes the encapsulation for the next message. This is optional, takes a fraction of a
    /// millisecond and has no observable effect.
    pub fn work_ahead(&mut self) {
        match self.messages.precomputed.make(&mut *self.entropy) {
            Some(Ok(made)) => self.messages.precomputed.made = Some(made),
            // The key is unusable.
            Some(Err(_)) | None => self.messages.precomputed.last = None,
        }
    }
}
