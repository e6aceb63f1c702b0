//! The channel from background threads to the UI, which keeps responses and node events
//! consistently ordered.

use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, mpsc};

use tortalk_node::control::event::EventLine;

use crate::state::News;

/// Maximum attempts for a query that races with events. Under a steady stream of events, further
/// retries would be no fresher.
const ASKED_MAX: usize = 8;

/// Sends events from background threads to the UI.
#[derive(Clone)]
pub struct Tell {
    news: mpsc::Sender<News>,
    wake: Arc<OnceLock<Wake>>,
    /// Number of node events sent so far.
    events: Arc<Mutex<u64>>,
}

type Wake = Box<dyn Fn() + Send + Sync>;

impl Tell {
    /// Creates a sender and the UI's receiver.
    pub fn new() -> (Self, mpsc::Receiver<News>) {
        let (news, heard) = mpsc::channel();
        (Self { news, wake: Arc::default(), events: Arc::default() }, heard)
    }

    /// Sets the callback that wakes the UI after each send.
    pub fn wake_with(&self, wake: impl Fn() + Send + Sync + 'static) {
        // Set only once: there is a single UI.
        let _there_already = self.wake.set(Box::new(wake));
    }

    /// Sends an event to the UI.
    pub fn news(&self, news: News) {
        // The UI may already have exited.
        if self.news.send(news).is_ok()
            && let Some(wake) = self.wake.get()
        {
            wake();
        }
    }

    /// Forwards a node event to the UI.
    pub(super) fn event(&self, event: EventLine) {
        let mut events = self.events();
        *events += 1;
        self.news(News::Event(event));
    }

    /// Runs the query `ask` and sends its result to the UI. Events travel separately, and a
    /// response older than an event that the UI has already applied would undo it, so the query is
    /// retried if an event was sent in the meantime.
    pub(super) async fn standing<A: Future<Output = News>>(&self, ask: impl Fn() -> A) {
        for asked in 1.. {
            let before = *self.events();
            let news = ask().await;
            let events = self.events();
            if *events == before || asked == ASKED_MAX {
                return self.news(news);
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
    use crate::state::Why;

    /// Runs a query whose first `times` attempts race with an event. Returns the number of
    /// attempts, and true if the last item sent is the latest response.
    fn ask_while_overtaken(times: usize) -> (usize, bool) {
        let (tell, heard) = Tell::new();
        let asked = Cell::new(0);
        let ask = || async {
            asked.set(asked.get() + 1);
            if asked.get() <= times {
                tell.event(EventLine { at: 0, event: NodeEvent::Missed { count: 1 } });
            }
            News::Answer(Why::Notes, Ok(Response::Kept { text: Some(asked.get().to_string()) }))
        };
        let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
        runtime.block_on(tell.standing(ask));
        let told: Vec<News> = heard.try_iter().collect();
        let answers = told.iter().filter(|news| matches!(news, News::Answer(..))).count();
        assert_eq!(answers, 1, "the window is told once");
        let last = asked.get().to_string();
        let is_newest = matches!(
            told.last(),
            Some(News::Answer(_, Ok(Response::Kept { text: Some(text) }))) if *text == last
        );
        (asked.get(), is_newest)
    }

    #[test]
    fn an_answer_that_an_event_overtook_is_asked_for_again() {
        assert_eq!(ask_while_overtaken(0), (1, true));
        assert_eq!(ask_while_overtaken(2), (3, true));
        assert_eq!(ask_while_overtaken(usize::MAX), (ASKED_MAX, true), "it ends");
    }
}
