//! Classifies the statuses with which calls end.

use tortalk_api::protocol::Unreached;
use tortalk_mesh_io::relay_io::RelayDown;
use tortalk_rpc::admission::RefusalReason;

/// The gRPC status codes that a client tells apart.
#[allow(missing_docs, reason = "gRPC defines them")]
pub mod code {
    pub const OK: u8 = 0;
    pub const INVALID_ARGUMENT: u8 = 3;
    pub const DEADLINE_EXCEEDED: u8 = 4;
    pub const NOT_FOUND: u8 = 5;
    pub const PERMISSION_DENIED: u8 = 7;
    pub const RESOURCE_EXHAUSTED: u8 = 8;
    pub const FAILED_PRECONDITION: u8 = 9;
    pub const OUT_OF_RANGE: u8 = 11;
    pub const UNIMPLEMENTED: u8 = 12;
    pub const INTERNAL: u8 = 13;
    pub const UNAVAILABLE: u8 = 14;
    pub const UNAUTHENTICATED: u8 = 16;
}

/// The status of a call. A driver reports a failure of the connection as `UNAVAILABLE`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Status {
    pub(crate) code: u8,
    pub(crate) reason: Option<RefusalReason>,
}

impl Status {
    /// Creates a status from its [`code`] and the reason in its metadata.
    pub const fn new(code: u8, reason: Option<RefusalReason>) -> Self {
        Self { code, reason }
    }

    /// Classifies the failure of `GetInfo`, when the server may speak any protocol.
    pub const fn failure_before_proof(self) -> RelayDown {
        match self.code {
            code::UNAVAILABLE | code::RESOURCE_EXHAUSTED | code::DEADLINE_EXCEEDED => {
                RelayDown::Unreachable
            }
            _ => RelayDown::Protocol,
        }
    }

    /// Classifies a status that ends the connection to a relay that has proved its key.
    pub(crate) const fn failure(self) -> RelayDown {
        match self.code {
            code::INTERNAL
            | code::INVALID_ARGUMENT
            | code::FAILED_PRECONDITION
            | code::UNAUTHENTICATED
            | code::UNIMPLEMENTED
            | code::OUT_OF_RANGE
            | code::PERMISSION_DENIED => RelayDown::Protocol,
            _ => RelayDown::Unreachable,
        }
    }
}

/// Returns the reason to show for a refused call, if there is one.
pub const fn explain(reason: RefusalReason) -> Option<Unreached> {
    Some(match reason {
        RefusalReason::AddressLimit => Unreached::AddressLimit,
        RefusalReason::Overloaded => Unreached::Overloaded,
        RefusalReason::InviteRequired => Unreached::InviteRequired,
        RefusalReason::InviteInvalid => Unreached::InviteInvalid,
        RefusalReason::Closed => Unreached::RegistrationClosed,
        _ => return None,
    })
}
