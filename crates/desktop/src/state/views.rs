//! The engine's views of the chat and the messages on screen. They are replaced, never patched.

use std::collections::BTreeSet;

use tortalk_node::control::protocol::{ChatView, Request, TimelineItem};

use super::{Effect, Page, PersonId, ProfileStage, RequestTag, State, files};

#[derive(Debug, Default)]
pub(super) struct OpenView {
    /// The last response, and the person for whom it was requested.
    latest: Option<(PersonId, ChatView)>,
    is_in_flight: bool,
    /// True if the response in flight may be out of date.
    is_outdated: bool,
    /// The messages whose views were requested since the last change.
    fresh: BTreeSet<String>,
    /// The messages whose request has not been answered.
    awaited: BTreeSet<String>,
}

impl State {
    /// Returns the view of the person on screen, once it has arrived.
    pub fn view_of(&self, who: &PersonId) -> Option<&ChatView> {
        let (of, view) = self.view.latest.as_ref()?;
        (of == who || view.identity == who.as_str()).then_some(view)
    }

    /// Returns the time at which [`Self::request_view`] is due without an event.
    pub(crate) fn view_expiry(&self) -> Option<u64> {
        self.view_of(self.person_on_screen()?)?.valid_until.filter(|_| !self.view.is_in_flight)
    }

    pub(crate) fn request_view(&mut self) -> Option<Effect> {
        let Some(who) = self.person_on_screen().cloned() else {
            self.view.latest = None;
            return None;
        };
        self.view.is_outdated = std::mem::replace(&mut self.view.is_in_flight, true);
        let request = Request::ChatView { who: who.as_str().to_owned() };
        (!self.view.is_outdated).then_some(Effect::Request(request, RequestTag::View(who)))
    }

    pub(super) fn on_views_changed(&mut self) -> Vec<Effect> {
        self.view.fresh.clear();
        self.request_view().into_iter().chain(self.request_chat_list()).collect()
    }

    pub(super) fn on_view(&mut self, who: PersonId, view: ChatView) -> Vec<Effect> {
        // The chat list must agree with the new status.
        let has_changed = self.view_of(&who).is_none_or(|known| known.status != view.status);
        (self.view.latest, self.view.is_in_flight) = (Some((who, view)), false);
        let again = if self.view.is_outdated { self.request_view() } else { None };
        again.into_iter().chain(self.request_problems().filter(|_| has_changed)).collect()
    }

    /// True if the view of a message on the screen has to be fetched.
    pub(crate) fn is_outdated(&self, item: &TimelineItem) -> bool {
        let (id, OpenView { fresh, awaited, .. }) = (&item.message.message_id, &self.view);
        self.list.is_supported && !fresh.contains(id) && !awaited.contains(id)
    }

    pub(super) fn request_message_view(&mut self, id: String) -> Effect {
        self.view.fresh.insert(id.clone());
        self.view.awaited.insert(id.clone());
        Effect::Request(Request::Item { id: id.clone() }, RequestTag::MessageView(id))
    }

    /// The content is left to the events, so that a late response brings back no deleted text.
    pub(super) fn on_message_view(&mut self, id: &str, new: Option<&TimelineItem>) {
        self.view.awaited.remove(id);
        let Some(TimelineItem { message, view, .. }) = new else { return };
        self.for_each_item(&PersonId::new(&message.identity), |known| {
            if known.message.message_id == id
                && !known.file.as_deref().is_some_and(files::is_displaced)
            {
                (known.view, known.message.evidence) = (view.clone(), message.evidence.clone());
            }
        });
    }

    fn person_on_screen(&self) -> Option<&PersonId> {
        let (Page::Chat(who) | Page::Contact(who) | Page::Request(who) | Page::Hello(who)) =
            &self.page
        else {
            return None;
        };
        (self.stage == ProfileStage::Open).then_some(who)
    }
}
