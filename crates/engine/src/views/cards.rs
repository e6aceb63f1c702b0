//! The cards that are shown in place of invites and links to groups.

use tortalk_api::protocol::{CardAction, LinkCard, Text, TimelineItem};
use tortalk_keys::invite::{GroupLink, Invite};
use tortalk_mesh::ContactStatus;
use tortalk_model::IdentityKey;

use crate::avatars::hue_of;
use crate::groups::link_title;
use crate::{Driver, Engine};

/// Further links in a message stay text, because checking a key takes time.
const CARDS_MAX: usize = 4;

impl<D: Driver> Engine<D> {
    pub(super) fn add_cards(&mut self, item: &mut TimelineItem) {
        let spans = item.view.iter_mut().flat_map(|view| &mut view.spans);
        for span in spans.filter(|span| span.invite).take(CARDS_MAX) {
            span.card = match GroupLink::find(&span.text) {
                Ok(link) => Some(self.group_card(&link)),
                Err(_) => Invite::find(&span.text).ok().map(|one| self.person_card(one.identity())),
            }
            .map(Box::new);
        }
    }

    fn person_card(&self, person: IdentityKey) -> LinkCard {
        let contact = self.current_contact(&person);
        let chat = contact.filter(|one| one.standing != ContactStatus::Unwanted);
        let (face, mut card) = (self.face(&person, ""), LinkCard::default());
        card.identity = chat.map_or(person, |contact| contact.identity).to_string();
        (card.label, card.hue) = (Text::new("view-card-invite"), face.hue);
        if self.is_me(&person) {
            (card.title, card.name) = (Text::new("view-card-own"), face.name);
            card.summary = card.title.clone();
            return card;
        }
        // An invite holds no name.
        if chat.is_some() || self.core.groups.cards().contains_key(&person) {
            card.name = self.member_name(&person);
            card.title = Text::new("view-card-name").with("name", &*card.name);
            card.summary = Text::new("view-card-invite-of").with("name", &*card.name);
        } else {
            (card.title, card.summary) = (Text::new("view-card-unknown"), card.label.clone());
        }
        with_action(
            card,
            if chat.is_some() { CardAction::OpenChat } else { CardAction::AddContact },
        )
    }

    fn group_card(&mut self, link: &GroupLink) -> LinkCard {
        let group = self.core.groups.get(&link.group);
        let group = group.filter(|group| group.state().admitted.contains(&self.core.mesh.person()));
        let mut card = LinkCard::default();
        card.name = group.map_or_else(|| link_title(link), |group| group.state().name.clone());
        (card.identity, card.hue) = (link.group.to_string(), hue_of(&link.group));
        card.title = Text::new("view-card-name").with("name", &*card.name);
        card.summary = Text::new("view-card-group-of").with("name", &*card.name);
        let is_valid = self.driver.now().wall < link.expires_at;
        card.label = match is_valid {
            true => Text::new("view-card-group").with("date", link.expires_at.0),
            false => Text::new("view-card-group-expired"),
        };
        let action = match (group, is_valid) {
            (Some(_), _) => CardAction::OpenChat,
            (None, true) => CardAction::ViewGroup,
            (None, false) => CardAction::Other,
        };
        if is_valid {
            self.views.invalidate_at(link.expires_at);
        }
        with_action(card, action)
    }
}

fn with_action(mut card: LinkCard, action: CardAction) -> LinkCard {
    card.action = action;
    card.button = match action {
        CardAction::AddContact => Some(Text::new("view-card-add")),
        CardAction::ViewGroup => Some(Text::new("view-card-view")),
        CardAction::OpenChat => Some(Text::new("view-card-open")),
        _ => None,
    };
    card
}
