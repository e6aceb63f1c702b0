//! The path on which the packets of calls bypass the engine.

/// A connection's way to the switchboard. It is dropped with the link.
pub struct CallPort(pub(super) Box<Deliver>);

type Deliver = dyn FnMut(&[u8]) + Send;

impl CallPort {
    /// Creates a port. `deliver` gets each join and packet of the peer, and must not block.
    pub fn new(deliver: impl FnMut(&[u8]) + Send + 'static) -> Self {
        Self(Box::new(deliver))
    }
}

impl core::fmt::Debug for CallPort {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_struct("CallPort").finish_non_exhaustive()
    }
}
