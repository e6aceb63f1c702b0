//! Checks that a message gets as far as its chat's status promises.

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_api::protocol::{ChatView, Severity};
use tortalk_engine::Engine;
use tortalk_mesh::DeliveryState;
use tortalk_model::{MessageId, MonoMillis};

use super::check;
use crate::device::driver::SimDriver;
use crate::device::internal_error;
use crate::violation::CheckResult;

/// Within this time, a failed link or relay is noticed and ends the promise.
const KEPT_WITHIN: Duration = Duration::from_secs(180);

/// The messages that wait in spite of a good status, and since when.
#[derive(Default)]
pub(super) struct Promises(BTreeMap<MessageId, MonoMillis>);

impl Promises {
    pub(super) fn check(&mut self, engine: &Engine<SimDriver>, views: &[ChatView]) -> CheckResult {
        let (before, now) = (core::mem::take(&mut self.0), engine.driver().now.mono);
        for last in engine.core().store().newest().map_err(|e| internal_error(&e))? {
            let Some(state) = last.state.filter(|state| !state.is_final()) else { continue };
            let identity = last.contact.to_string();
            let view = views
                .iter()
                .find(|one| one.identity == identity && one.status.severity == Severity::Good);
            let is_kept = |view: &&ChatView| {
                matches!(&*view.status.text.id, "view-through-relay" | "view-through-page")
                    && state == DeliveryState::AtRelay
            };
            if let Some(view) = view.filter(|view| !is_kept(view)) {
                let since = before.get(&last.message_id).copied().unwrap_or(now);
                check(now.since(since) < KEPT_WITHIN, "a promise is broken", (state, view))?;
                self.0.insert(last.message_id, since);
            }
        }
        Ok(())
    }
}
