//! Fetching the engine's views again. They are replaced, never patched.
//!
//! ```text
//!                 ┌─► chat list ──► strangers, groups, search, gallery, details, quotes
//! views_changed ──┤
//!                 └─► chat view ──► loaded messages
//! ```
//!
//! After a `views_changed`, the node announces no other until a client has fetched the list or a
//! chat view. Everything else therefore follows their responses, so that it misses no change.

use tortalk_node::control::protocol::{ChatView, ContactRelay, Request, TimelineItem};

use super::{Effect, Page, Person, PersonId, ProfileStage, RequestTag, State};

/// Limits a view to one request in flight, however often it changes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Refresh {
    #[default]
    Idle,
    Running,
    /// The response in flight may be out of date.
    Outdated,
}

impl Refresh {
    /// Records a change. Returns true if a request has to be sent now.
    pub(super) fn start(&mut self) -> bool {
        let was_idle = *self == Self::Idle;
        *self = if was_idle { Self::Running } else { Self::Outdated };
        was_idle
    }

    /// Records the response. Returns true if the view has to be fetched again.
    pub(super) fn finish(&mut self) -> bool {
        std::mem::take(self) == Self::Outdated
    }
}

/// The views that are fetched for the open page or dialog.
#[derive(Debug, Default)]
pub struct OpenViews {
    /// The status and the notices of the person for whom they were requested.
    chat: Option<(PersonId, ChatView)>,
    pub(super) chat_refresh: Refresh,
    /// The id of the message whose delivery details are open.
    pub(super) delivery_of: Option<String>,
    /// That message with its evidence, readers and protection.
    pub delivery: Option<Box<TimelineItem>>,
    /// The relays of a contact, with their last known state.
    pub(super) relays: Option<(PersonId, Vec<ContactRelay>)>,
    /// The safety number for the contact in the open dialog.
    pub safety_number: Option<(PersonId, String)>,
}

impl OpenViews {
    pub(super) fn close_delivery(&mut self) {
        (self.delivery_of, self.delivery) = (None, None);
    }

    pub(super) fn request_delivery(&self) -> Option<Effect> {
        let id = self.delivery_of.clone()?;
        Some(Effect::Request(Request::Item { id: id.clone() }, RequestTag::Delivery(id)))
    }
}

impl State {
    /// Returns the view of the person on screen, once it has arrived.
    pub fn view_of(&self, who: &PersonId) -> Option<&ChatView> {
        let (of, view) = self.views.chat.as_ref()?;
        (of == who || view.identity == who.as_str()).then_some(view)
    }

    /// Returns the relays in a contact's card or invite; empty unless that contact is in view.
    pub fn relays_of(&self, id: &PersonId) -> &[ContactRelay] {
        let has_any = self.people.get(id).is_some_and(Person::may_have_relays);
        let known = self.views.relays.as_ref().filter(|(of, _)| of == id && has_any);
        known.map_or(&[], |(_, relays)| relays)
    }

    /// Returns the time at which [`Self::request_view`] is due without an event.
    pub(crate) fn view_expiry(&self) -> Option<u64> {
        let view = self.view_of(self.person_on_screen()?)?;
        view.valid_until.filter(|_| self.views.chat_refresh == Refresh::Idle)
    }

    pub(crate) fn request_view(&mut self) -> Option<Effect> {
        let Some(who) = self.person_on_screen().cloned() else {
            self.views.chat = None;
            return None;
        };
        let request = Request::ChatView { who: who.as_str().to_owned() };
        self.views.chat_refresh.start().then_some(Effect::Request(request, RequestTag::View(who)))
    }

    pub(super) fn on_views_changed(&mut self) -> Vec<Effect> {
        self.request_view().into_iter().chain(self.request_chat_list()).collect()
    }

    pub(super) fn on_view(&mut self, who: PersonId, view: ChatView) -> Vec<Effect> {
        self.views.chat = Some((who, view));
        let again = self.views.chat_refresh.finish().then(|| self.request_view()).flatten();
        again.into_iter().chain(self.refresh_thread()).collect()
    }

    /// Requests the views that follow the chat list.
    pub(super) fn refresh_after_list(&mut self) -> Vec<Effect> {
        let mut effects = vec![
            Effect::Request(Request::Requests, RequestTag::Requests),
            Effect::Request(Request::Nearby, RequestTag::Nearby),
        ];
        effects.extend(self.refresh_groups());
        effects.extend(self.refresh_search());
        effects.extend(self.refresh_gallery());
        effects.extend(self.views.request_delivery());
        effects.extend(self.request_contact_relays());
        effects.extend(self.request_composer_targets());
        // A page such as the settings covers the chat, and has no chat view.
        if self.person_on_screen().is_none() {
            effects.extend(self.refresh_thread());
        }
        effects
    }

    /// Requests the relays of the contact in view.
    pub(super) fn request_contact_relays(&self) -> Option<Effect> {
        let Page::Contact(who) = &self.page else { return None };
        let request = Request::ContactRelays { who: who.as_str().to_owned() };
        let has_relays = self.people.get(who).is_some_and(Person::may_have_relays);
        has_relays.then(|| Effect::Request(request, RequestTag::ContactRelays(who.clone())))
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
