//! The questions that the transfer service asks an engine about a bundle.

use std::sync::mpsc;

use tortalk_engine::EngineInput;
use tortalk_engine::files::bundle::BundleQuery;
use tortalk_engine::files::{FileInput, Reply};

use super::{Device, PendingCommand};

impl Device {
    /// Queues a question. The answer is there once the device has run.
    pub(crate) fn ask_about_bundle<T: Send + 'static>(
        &mut self,
        query: impl FnOnce(Reply<T>) -> BundleQuery,
    ) -> mpsc::Receiver<T> {
        let (answer, answered) = mpsc::channel();
        let reply: Reply<T> =
            Box::new(move |result| result.into_iter().for_each(|value| drop(answer.send(value))));
        self.submit_input(PendingCommand::Other, |_| {
            EngineInput::File(FileInput::Bundle(query(reply)))
        });
        answered
    }
}
