//! Warns in the chat when Safety blocks outgoing traffic.

use tortalk_client::words;
use tortalk_node::control::protocol::{Request, Response, Safety};

use super::Chat;
use super::link::Trouble;
use crate::exit::Failure;

/// The prompt prefix while Tor is not working.
const MARK: &str = "[waiting for Tor] ";

impl Chat<'_, '_> {
    /// Queries the Safety status. Older nodes do not support this.
    pub(super) async fn look_at_safety(&mut self) -> Result<(), Trouble> {
        match self.link.request(Request::Safety).await {
            Ok(Response::Safety(safety)) => Ok(self.safety(&safety)?),
            Err(Trouble::Failed(failure)) if failure.kind != "bad_request" => Err(failure.into()),
            Err(Trouble::Gone) => Err(Trouble::Gone),
            _ => Ok(()),
        }
    }

    /// Reports a change of status, and prefixes the prompt while the warning applies.
    pub(super) fn safety(&mut self, safety: &Safety) -> Result<(), Failure> {
        let kept = words::safety::warning(safety);
        if kept == self.kept {
            return Ok(());
        }
        // req: TOR-53
        let (line, mark) = match &kept {
            Some(kept) => (kept.clone(), MARK),
            None => (format!("Safety is {}", words::safety::headline(safety)), ""),
        };
        self.kept = kept;
        self.paper.notice(&line)?;
        self.paper.draw(|screen| screen.mark(mark))
    }
}
