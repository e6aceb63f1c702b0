//! Reports work that the closing of the profile has cut short.

use super::EventSender;
use crate::state::BackendEvent;

/// Sends an event if its task is aborted before [`Self::finish`].
pub(super) struct AbortGuard {
    sender: EventSender,
    event: Option<BackendEvent>,
}

impl AbortGuard {
    pub(super) fn new(sender: &EventSender, on_abort: BackendEvent) -> Self {
        Self { sender: sender.clone(), event: Some(on_abort) }
    }

    /// Reports the work's own result instead.
    pub(super) fn finish(mut self, result: BackendEvent) {
        self.event = Some(result);
    }
}

impl Drop for AbortGuard {
    fn drop(&mut self) {
        if let Some(event) = self.event.take() {
            self.sender.send(event);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_unfinished_work_is_reported_as_cancelled() {
        let (sender, events) = EventSender::new();
        AbortGuard::new(&sender, BackendEvent::SaveCancelled).finish(BackendEvent::ScanFinished);
        drop(AbortGuard::new(&sender, BackendEvent::SaveCancelled));
        let events: Vec<_> = events.try_iter().collect();
        assert!(matches!(events[..], [BackendEvent::ScanFinished, BackendEvent::SaveCancelled]));
    }
}
