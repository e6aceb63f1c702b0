//! The target's role, and the suite's level of control over it.

/// The kind of target.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// Speaks the link protocol.
    Node,
    /// Serves `tortalk.v1.RelayService`.
    Relay,
}

/// The suite's level of control over the target.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Profile {
    /// Only connect to its port.
    Wire,
    /// Also start, kill, stop and restart it.
    Managed,
    /// Also use its control channel.
    Shim,
}

impl Role {
    /// Returns its command-line name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Node => "node",
            Self::Relay => "relay",
        }
    }
}

impl Profile {
    /// Returns its command-line name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Wire => "wire",
            Self::Managed => "managed",
            Self::Shim => "shim",
        }
    }
}
