//! The methods for voice calls. Unlike the others, they may be called while a commit is pending.

use core::time::Duration;

use tortalk_api::protocol::{AnswerLine, RequestLine};

use crate::{Output, Page, SocketId};

impl Page {
    /// Says that the browser can record and play sound. It applies from the next start of the
    /// profile.
    pub const fn enable_calls(&mut self) {
        self.takes_calls = true;
    }

    /// Handles one line of the JSON protocol with a request of the class `Call`. It is ignored
    /// while the page is locked.
    pub fn call_request(&mut self, line: &[u8]) {
        let Some(engine) = &mut self.engine else { return };
        let calls = &mut engine.driver_mut().calls;
        match RequestLine::parse(line) {
            Ok(RequestLine { id, request }) => calls.request(&request, id),
            Err((id, error)) => {
                calls.io.output(Output::Line(AnswerLine { id, outcome: Err(error) }.to_line()));
            }
        }
    }

    /// Handles a message of a WebSocket of [`Self::step_calls`], or with `None` its end.
    pub fn on_call_message(&mut self, socket: SocketId, message: Option<&[u8]>) {
        if let Some(engine) = &mut self.engine {
            let driver = engine.driver_mut();
            driver.calls.on_message(socket, message, &driver.settings);
        }
    }

    /// Returns the outputs of calls, which are performed at once, and the time until more are due.
    /// The worker calls it after each of the two methods above, and after [`Self::mark_stored`].
    /// The ids of these sockets are distinct only from each other.
    pub fn step_calls(&mut self) -> (Vec<Output>, Option<Duration>) {
        let Some(engine) = &mut self.engine else { return (Vec::new(), None) };
        let driver = engine.driver_mut();
        // req: WEB-12
        if !self.awaits_commit.get() {
            driver.calls.release_orders();
        }
        let delay = driver.calls.poll(&driver.settings);
        (driver.calls.io.take().1, delay)
    }

    /// Returns true if a call has work for [`Self::step`].
    pub fn has_call_inputs(&self) -> bool {
        self.engine.as_ref().is_some_and(|engine| engine.driver().calls.needs_step())
    }
}
