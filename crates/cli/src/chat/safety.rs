//! Warns in the chat when Safety blocks outgoing traffic.

use tortalk_client::strings;
use tortalk_node::control::protocol::{Request, Response, Safety};

use super::Chat;
use super::connection::RequestFailure;
use crate::exit::Failure;

/// The prompt prefix while Tor is not working.
const MARK: &str = "[waiting for Tor] ";

impl Chat<'_, '_> {
    /// Queries the Safety status. Older nodes do not support this.
    pub(super) async fn check_safety(&mut self) -> Result<(), RequestFailure> {
        match self.link.request(Request::Safety).await {
            Ok(Response::Safety(safety)) => Ok(self.on_safety(&safety)?),
            Err(RequestFailure::Failed(failure)) if failure.kind != "bad_request" => {
                Err(failure.into())
            }
            Err(RequestFailure::Disconnected) => Err(RequestFailure::Disconnected),
            _ => Ok(()),
        }
    }

    /// Reports a change of status, and prefixes the prompt while the warning applies.
    pub(super) fn on_safety(&mut self, safety: &Safety) -> Result<(), Failure> {
        let kept = strings::safety::warning(safety);
        if kept == self.safety_warning {
            return Ok(());
        }
        // req: TOR-53
        let (line, mark) = match &kept {
            Some(kept) => (kept.clone(), MARK),
            None => (format!("Safety is {}", strings::safety::headline(safety)), ""),
        };
        self.safety_warning = kept;
        self.sink.notice(&line)?;
        self.sink.draw(|screen| screen.mark(mark))
    }
}
