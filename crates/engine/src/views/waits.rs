//! How long messages have waited, and where a contact request is.

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_api::protocol::Waiting;
use tortalk_groups::{Event, Group, Progress};
use tortalk_mesh::{Contact, DeliveryState, Read as _};
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_records::{Evidence, OutgoingMessage};
use tortalk_seal::BodyType;
use tortalk_store::StoreError;

use super::facts::{EXAMINED_MAX, Facts};
use crate::{Driver, Engine};

/// A message waits this long before the chat warns, because a route is often only being set up.
pub(super) const WARNING_AFTER: Duration = Duration::from_secs(10);
/// A message waits this long before the chat remarks on a delay that is probably normal.
pub(super) const REMARK_AFTER: Duration = Duration::from_secs(600);

/// The latest entries of a group among which the oldest waiting one is sought.
const GROUP_ENTRIES_MAX: usize = 16;

/// The ages of the oldest messages that wait in a chat.
#[derive(Clone, Copy, Default)]
pub(super) struct Wait {
    pub(super) now: u64,
    /// The time of the oldest that has reached neither a relay nor its recipient.
    pub(super) unsent: Option<UnixMillis>,
    /// The time of the oldest that its recipient has not confirmed.
    pub(super) unconfirmed: Option<UnixMillis>,
}

/// The furthest place that the user's unanswered request is known to have reached.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RequestPlace {
    #[default]
    Unsent,
    /// The recipient's device, but no relay.
    Device,
    Relay,
    /// A relay, while later messages wait for the acceptance.
    RelayBeforeOthers,
}

impl Wait {
    /// A message from the future shows that the clock was set back, so its age is unknown.
    pub(super) fn exceeds(self, since: Option<UnixMillis>, time: Duration) -> bool {
        since.is_some_and(|at| self.now < at.0 || at.saturating_add(time).0 <= self.now)
    }

    /// Returns the coming times at which [`Self::exceeds`] changes.
    pub(super) fn deadlines(self) -> impl Iterator<Item = UnixMillis> {
        let starts = self.unsent.into_iter().chain(self.unconfirmed);
        let times = [Duration::ZERO, WARNING_AFTER, REMARK_AFTER];
        let all = starts.flat_map(move |at| times.map(|time| at.saturating_add(time)));
        all.filter(move |at| at.0 > self.now)
    }
}

impl<D: Driver> Engine<D> {
    /// `queued_at` is the time of the newest message if it has not left. Older ones may hide it.
    pub(super) fn wait_for(
        &self,
        contact: &Contact,
        queued_at: Option<UnixMillis>,
    ) -> Result<Wait, StoreError> {
        let is_deferred =
            contact.card.is_none() && (contact.requested.is_none() || contact.asking.is_some());
        let mut unsent = Vec::from_iter(queued_at);
        unsent.extend(is_deferred.then_some(contact.added_at));
        let mut unconfirmed = unsent.clone();
        for id in self.core.store.oldest_unfinished(&contact.identity, EXAMINED_MAX)? {
            let Some(message) = self.core.store.outgoing(&id)? else { continue };
            if message.counter > 0 || message.body_type == BodyType::CONTACT_REQUEST {
                unconfirmed.push(message.written_at);
                unsent.extend(
                    (place_of(&message) == RequestPlace::Unsent).then_some(message.written_at),
                );
            }
        }
        let (unsent, unconfirmed) = (unsent.into_iter().min(), unconfirmed.into_iter().min());
        Ok(Wait { now: self.driver.now().wall.0, unsent, unconfirmed })
    }

    /// Returns the wait of the user's content for these people. If none is recent, it is long.
    pub(super) fn wait_in(
        &self,
        group: &Group,
        readers: &BTreeSet<IdentityKey>,
    ) -> Result<Wait, StoreError> {
        let (mut row, mut oldest, mut newest_own) = (None, None, None);
        for _ in 0..GROUP_ENTRIES_MAX {
            let Some(entry) = self.core.store.entry_stored_before(&group.id(), row)? else { break };
            row = Some(entry.message.row);
            let Some(part) = entry.annotations.group.filter(|part| part.is_own) else { continue };
            // An invitation has a line, but no readers.
            newest_own = newest_own.or(Some(entry.message.at));
            let progress = Event::parse(&part.event).map(|event| group.progress(&event));
            let mut progress = progress.into_iter().flatten();
            if progress.any(|(to, one)| one == Progress::Waiting && readers.contains(&to)) {
                oldest = Some(entry.message.at);
            }
        }
        let since = oldest.or(newest_own).or(Some(UnixMillis(0)));
        Ok(Wait { now: self.driver.now().wall.0, unsent: since, unconfirmed: since })
    }

    pub(super) fn request_place(&self, contact: &Contact) -> Result<RequestPlace, StoreError> {
        let is_open = contact.card.is_none() && contact.asking.is_none();
        let Some(id) = contact.requested.filter(|_| is_open) else {
            return Ok(RequestPlace::Unsent);
        };
        let store = &self.core.store;
        let place = store.outgoing(&id)?.as_ref().map(place_of).unwrap_or_default();
        let mut has_others = false;
        for other in store.oldest_unfinished(&contact.identity, EXAMINED_MAX)? {
            has_others |= store.outgoing(&other)?.is_some_and(|message| message.counter > 0);
        }
        Ok(match place {
            RequestPlace::Relay if has_others => RequestPlace::RelayBeforeOthers,
            place => place,
        })
    }
}

impl Facts {
    /// Returns the panel about a request that is under way.
    // req: INV-17
    pub(super) fn waiting(&self) -> Option<Waiting> {
        let is_stopped = self.is_blocked
            || self.is_unasked
            || self.has_no_shared_route()
            || self.member_obstacle().is_some();
        if self.has_card || self.has_moved || self.awaits_new_card() || is_stopped {
            return None;
        }
        let id = match (self.request, self.is_web_page) {
            (RequestPlace::Unsent, true) => "view-waiting-keep-open",
            (RequestPlace::Unsent, false) => "view-waiting-unsent",
            (RequestPlace::Device, _) => "view-waiting-on-device",
            (RequestPlace::Relay, true) => "view-waiting-can-close",
            (RequestPlace::RelayBeforeOthers, true) => "view-waiting-more",
            (_, false) => "view-waiting-at-relay",
        };
        let mut waiting = Waiting::default();
        (waiting.title, waiting.text) = (self.text("view-waiting-title"), self.text(id));
        Some(waiting)
    }
}

fn place_of(message: &OutgoingMessage) -> RequestPlace {
    let places = message.evidence.iter().map(|evidence| match evidence {
        Evidence::AtRelay { .. } => RequestPlace::Relay,
        Evidence::Handed { peer, .. } if *peer == message.contact => RequestPlace::Device,
        _ if matches!(DeliveryState::of(message), DeliveryState::Delivered) => RequestPlace::Device,
        _ => RequestPlace::Unsent,
    });
    places.max().unwrap_or_default()
}
