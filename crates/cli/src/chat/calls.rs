//! Lets calls ring while a chat is open on a terminal.

use tortalk_client::call::{Ringer, take_calls};
use tortalk_node::control::protocol::{CallState, CallView};

use super::Chat;
use crate::exit::Failure;

/// The state of a chat in which calls ring.
#[derive(Default)]
pub(super) struct Ringing {
    ringer: Ringer,
    /// The last call that was announced.
    announced: Option<u64>,
}

impl Chat<'_, '_> {
    /// Starts afresh with the current node. One that is too old for calls has none to announce.
    pub(super) async fn take_calls(&mut self) -> Result<(), Failure> {
        let Some(ringing) = &mut self.ringing else { return Ok(()) };
        *ringing = Ringing::default();
        let Some(session) = self.link.session() else { return Ok(()) };
        take_calls(session).await.ok().flatten().map_or(Ok(()), |call| self.on_call(&call))
    }

    pub(super) fn on_call(&mut self, call: &CallView) -> Result<(), Failure> {
        let Some(Ringing { ringer, announced }) = &mut self.ringing else { return Ok(()) };
        ringer.follow(&self.link.context.phone(), call);
        if call.state != CallState::Incoming || announced.replace(call.id) == Some(call.id) {
            return Ok(());
        }
        let name = &call.name;
        self.sink.notice(&format!("{name} is calling: run `tortalk answer` in another terminal"))
    }
}
