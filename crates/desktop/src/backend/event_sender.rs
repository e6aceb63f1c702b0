//! The channel from background threads to the UI, which keeps responses and node events
//! consistently ordered.

use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, mpsc};

use tortalk_node::control::event::{EventLine, NodeEvent};

use crate::state::BackendEvent;

/// Maximum attempts for a query that races with events. Under a steady stream of events, further
/// retries would be no fresher.
const QUERY_ATTEMPTS_MAX: usize = 8;

/// Sends events from background threads to the UI.
#[derive(Clone)]
pub struct EventSender {
    send: mpsc::Sender<BackendEvent>,
    wake: Arc<OnceLock<Wake>>,
    /// Number of node events sent so far.
    events: Arc<Mutex<u64>>,
}

type Wake = Box<dyn Fn() + Send + Sync>;

impl EventSender {
    /// Creates a sender and the UI's receiver.
    pub fn new() -> (Self, mpsc::Receiver<BackendEvent>) {
        let (news, heard) = mpsc::channel();
        (Self { send: news, wake: Arc::default(), events: Arc::default() }, heard)
    }

    /// Sets the callback that wakes the UI after each send.
    pub fn set_waker(&self, wake: impl Fn() + Send + Sync + 'static) {
        // Set only once: there is a single UI.
        let _there_already = self.wake.set(Box::new(wake));
    }

    /// Sends an event to the UI.
    pub fn send(&self, news: BackendEvent) {
        // The UI may already have exited.
        if self.send.send(news).is_ok()
            && let Some(wake) = self.wake.get()
        {
            wake();
        }
    }

    /// Forwards a node event to the UI.
    pub(super) fn send_node_event(&self, event: EventLine) {
        let mut events = self.events();
        // That event changes no state, so no response can undo it.
        *events += u64::from(!matches!(event.event, NodeEvent::ViewsChanged { .. }));
        self.send(BackendEvent::Node(event));
    }

    /// Runs the query `ask` and sends its result to the UI. Events travel separately, and a
    /// response older than an event that the UI has already applied would undo it, so the query is
    /// retried if an event was sent in the meantime.
    pub(super) async fn send_snapshot<A: Future<Output = BackendEvent>>(
        &self,
        ask: impl Fn() -> A,
    ) {
        for asked in 1.. {
            let before = *self.events();
            let news = ask().await;
            let events = self.events();
            if *events == before || asked == QUERY_ATTEMPTS_MAX {
                return self.send(news);
            }
        }
    }

    fn events(&self) -> MutexGuard<'_, u64> {
        self.events.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use tortalk_node::control::event::NodeEvent;
    use tortalk_node::control::protocol::Response;

    use super::*;
    use crate::state::RequestTag;

    /// Runs a query whose first `times` attempts race with an event. Returns the number of
    /// attempts, and true if the last item sent is the latest response.
    fn query_racing_with_events(times: usize) -> (usize, bool) {
        let (sender, heard) = EventSender::new();
        let asked = Cell::new(0);
        let ask = || async {
            asked.set(asked.get() + 1);
            if asked.get() <= times {
                sender.send_node_event(EventLine { at: 0, event: NodeEvent::Missed { count: 1 } });
            }
            BackendEvent::Response(
                RequestTag::LoadNotes,
                Ok(Response::Kept { text: Some(asked.get().to_string()) }),
            )
        };
        let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
        runtime.block_on(sender.send_snapshot(ask));
        let told: Vec<BackendEvent> = heard.try_iter().collect();
        let answers = told.iter().filter(|news| matches!(news, BackendEvent::Response(..))).count();
        assert_eq!(answers, 1, "the window is told once");
        let last = asked.get().to_string();
        let is_newest = matches!(
            told.last(),
            Some(BackendEvent::Response(_, Ok(Response::Kept { text: Some(text) })))
                if *text == last
        );
        (asked.get(), is_newest)
    }

    #[test]
    fn a_query_that_races_with_an_event_is_retried() {
        assert_eq!(query_racing_with_events(0), (1, true));
        assert_eq!(query_racing_with_events(2), (3, true));
        assert_eq!(query_racing_with_events(usize::MAX), (QUERY_ATTEMPTS_MAX, true), "it ends");
    }
}
