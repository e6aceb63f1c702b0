//! Invalidation. It is coarse, because a needless fetch costs little and a missed one shows a
//! false status.

use std::collections::BTreeSet;

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::ChatId;
use tortalk_mesh::{Input, LinkAction, Ready};
use tortalk_model::UnixMillis;

use crate::{Driver, Engine};

/// The views that have become outdated since the last event.
#[derive(Default)]
pub(crate) struct ViewChanges {
    /// True if a client may hold a current view. Programs that fetch none get no event.
    is_watched: bool,
    all: bool,
    chats: BTreeSet<ChatId>,
    /// The earliest time at which a rendered message changes by itself.
    expiry: Option<UnixMillis>,
    checked_at: Option<UnixMillis>,
    /// Whether neighbours have answered an errand, which a tick can change without any output.
    has_errand_answer: bool,
}

impl ViewChanges {
    pub(crate) const fn record_fetch(&mut self) {
        self.is_watched = true;
    }

    pub(crate) const fn invalidate_all(&mut self) {
        self.all = true;
    }

    pub(super) fn invalidate(&mut self, chat: ChatId) {
        self.chats.insert(chat);
    }

    pub(super) fn invalidate_at(&mut self, time: UnixMillis) {
        self.expiry = Some(self.expiry.map_or(time, |earlier| earlier.min(time)));
    }

    /// The exceptions are the inputs of an idle node, which matter only if they have an output.
    pub(crate) const fn record_input(&mut self, input: &Input) {
        self.all |= !matches!(
            input,
            Input::Tick
                | Input::Heard { .. }
                | Input::Neighbour { .. }
                | Input::Announced { .. }
                | Input::SlowHandshake { .. }
                | Input::Named { .. }
                | Input::Dialled { .. }
        );
    }

    pub(crate) fn record_output(&mut self, ready: &Ready) {
        // A link stops being a route when a tick closes it, before the driver reports its end.
        let closes = |action| matches!(action, &LinkAction::Close(..) | &LinkAction::Drop(_));
        self.all |= ready.links.iter().any(closes)
            || !(ready.writes.is_empty() && ready.events.is_empty() && ready.relays.is_empty());
    }
}

impl<D: Driver> Engine<D> {
    pub(crate) fn announce_view_changes(&mut self) {
        self.announce_closed_gaps();
        let ViewChanges { is_watched, all, chats, expiry, checked_at, has_errand_answer } =
            core::mem::take(&mut self.views);
        let errands = self.core.mesh.errand_status(self.driver.now());
        self.views.has_errand_answer = errands.is_some_and(|status| status.has_answer);
        let all = all || self.views.has_errand_answer != has_errand_answer;
        let now = self.driver.now().wall;
        let has_expired = expiry.is_some_and(|at| at <= now);
        let is_set_back = checked_at.is_some_and(|at| now < at);
        let all = self.driver.take_network_change(&self.core) || all || has_expired || is_set_back;
        (self.views.expiry, self.views.checked_at) = (expiry.filter(|_| !has_expired), Some(now));
        self.views.is_watched = is_watched && !all;
        if is_watched && (all || !chats.is_empty()) {
            self.emit(NodeEvent::ViewsChanged { chats: (!all).then(|| Vec::from_iter(chats)) });
        }
    }
}
