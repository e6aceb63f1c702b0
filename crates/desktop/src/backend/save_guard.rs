//! Reports a save that the closing of the profile has cut short.

use super::EventSender;
use crate::state::BackendEvent;

/// Sends [`BackendEvent::SaveCancelled`] if its task is aborted before [`Self::finish`].
pub(super) struct SaveGuard(Option<EventSender>);

impl SaveGuard {
    pub(super) fn new(sender: &EventSender) -> Self {
        Self(Some(sender.clone()))
    }

    /// Reports the save's own result instead.
    pub(super) fn finish(mut self, result: BackendEvent) {
        if let Some(sender) = self.0.take() {
            sender.send(result);
        }
    }
}

impl Drop for SaveGuard {
    fn drop(&mut self) {
        if let Some(sender) = &self.0 {
            sender.send(BackendEvent::SaveCancelled);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_unfinished_save_is_reported_as_cancelled() {
        let (sender, events) = EventSender::new();
        SaveGuard::new(&sender).finish(BackendEvent::ScanFinished);
        drop(SaveGuard::new(&sender));
        let events: Vec<_> = events.try_iter().collect();
        assert!(matches!(events[..], [BackendEvent::ScanFinished, BackendEvent::SaveCancelled]));
    }
}
