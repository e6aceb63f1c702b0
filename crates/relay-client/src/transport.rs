//! The interface between a session and the connection that carries its calls.

use prost::Message;
use tortalk_mesh_io::relay_io::RelayDown;

use crate::Status;

/// The number of a call, unique on its connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallId(pub u32);

/// A connection that carries calls. No method blocks, and a failure appears as a [`Response`] or
/// ends the connection.
pub trait Transport {
    /// Starts a call of a method such as `RelayService/Pull`.
    fn start(&mut self, method: &'static str, invite_code: Option<&str>) -> CallId;

    /// Sends an encoded request.
    fn send(&mut self, call: CallId, request: Vec<u8>);

    /// Half-closes a call. Its responses still arrive.
    fn end(&mut self, call: CallId);

    /// Abandons a call.
    fn cancel(&mut self, call: CallId);
}

/// The next part of the relay's answer to a call.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub enum Response<'a> {
    /// An encoded message.
    Message(&'a [u8]),
    /// The end of the call.
    Status(Status),
}

/// Decodes a response as `Raw`, and validates it.
///
/// # Errors
///
/// [`RelayDown::Protocol`] if the response is malformed.
pub fn decode<Raw: Message + Default, T: TryFrom<Raw>>(bytes: &[u8]) -> Result<T, RelayDown> {
    Raw::decode(bytes).ok().and_then(|raw| raw.try_into().ok()).ok_or(RelayDown::Protocol)
}
