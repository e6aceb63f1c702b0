//! The engine's view of the chat or the stranger on screen. It is replaced, never patched.

use tortalk_node::control::protocol::{ChatView, Request};

use super::{Effect, Page, PersonId, ProfileStage, RequestTag, State};

#[derive(Debug, Default)]
pub(super) struct OpenView {
    /// The last response, and the person for whom it was requested.
    latest: Option<(PersonId, ChatView)>,
    is_in_flight: bool,
    /// True if the response in flight may be out of date.
    is_outdated: bool,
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

    /// Takes the response, or `None` if the request has failed.
    pub(super) fn on_view(&mut self, who: PersonId, view: Option<ChatView>) -> Vec<Effect> {
        let status = |view: &ChatView| view.status.clone();
        // The chat list must agree with the new status.
        let has_changed = self.view_of(&who).map(status) != view.as_ref().map(status);
        (self.view.latest, self.view.is_in_flight) = (view.map(|view| (who, view)), false);
        let again = if self.view.is_outdated { self.request_view() } else { None };
        again.into_iter().chain(has_changed.then(super::problems::request)).collect()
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
