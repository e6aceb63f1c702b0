//! The confirmation for somebody's invite, with an optional greeting.

use eframe::egui::{Response, Ui};
use tortalk_node::control::protocol::TorConsent;

use super::contact::notice;
use super::dropped;
use super::enter_invite::scan_status;
use super::parts::{
    allocate_row, button_responses, buttons, disc, links, name_error_id, paragraph, takes_focus,
};
use super::paste::{self, InviteOwner, ParsedInvite, Pasted};
use super::portrait::Portrait;
use super::stranger::GREETING_BYTES_MAX;
use super::tor_consent::{Purpose, TorQuestion};
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    self, ButtonKind, Field, close_button, dialog, dialog_title, enter_pressed, is_stray_click,
};
use crate::state::{Action, Dialog, GroupDialog, Page, Person};
use crate::tr;
use crate::window::ViewContext;

/// An invite, and what the user has typed for its owner.
pub(super) struct Confirmation {
    text: String,
    pasted: Pasted,
    /// The nickname, once the user has asked for its field.
    name: Option<String>,
    greeting: String,
    /// An invite from outside that waits, because the user is writing to another person.
    offered: Option<String>,
    has_focused: bool,
    pub(super) is_submitted: bool,
}

impl Confirmation {
    pub(super) fn new(text: String) -> Self {
        Self {
            pasted: paste::find(&text),
            text,
            name: None,
            greeting: String::new(),
            offered: None,
            has_focused: false,
            is_submitted: false,
        }
    }

    /// Takes an invite that came from outside, unless that would discard what the user has typed.
    pub(super) fn offer(&mut self, text: String) {
        let new = Self::new(text);
        match (&self.pasted, &new.pasted) {
            _ if self.is_submitted || !self.has_input() => *self = new,
            (Pasted::Invite(shown), Pasted::Invite(other)) if shown.who == other.who => {
                (self.text, self.pasted) = (new.text, new.pasted);
            }
            _ => self.offered = Some(new.text),
        }
    }

    /// Renders the dialog. Returns true if the user wants to share their own invite instead.
    pub(super) fn show(
        &mut self,
        ui: &Ui,
        scene: ViewContext<'_>,
        tor: &mut TorQuestion,
        out: &mut Vec<Action>,
    ) -> bool {
        self.is_submitted &= scene.state.notice.is_none();
        let found = match self.pasted.clone() {
            Pasted::Invite(found) => Ok(found),
            Pasted::Group(_) => {
                out.push(Action::OpenDialog(Dialog::Group(GroupDialog::Join(self.text.clone()))));
                return false;
            }
            Pasted::Invalid(id) => Err(id),
            Pasted::Nothing => Err("people-invite-none"),
        };
        let (mut is_turned_round, mut next) = (false, None);
        let close = dialog(ui, &scene.words.tr("people-add-invite"), 464.0, |ui| {
            match &found {
                // Undo must not bring back what was written to another person.
                Ok(found) => {
                    _ = ui.push_id(&found.who, |ui| {
                        is_turned_round = self.person(ui, found, scene, tor, out);
                    })
                }
                Err(advice) => unusable(ui, &scene.words.tr(advice), scene),
            }
            if let Some(offered) = &self.offered {
                ui.add_space(8.0);
                let label = scene.words.tr("people-add-offered");
                let offer = (ButtonKind::Secondary, Some(Icon::ClipboardPaste), &*label);
                next = buttons(ui, &[offer]).map(|_| offered.clone());
            }
            scan_status(ui, scene);
            next = dropped::show(ui, scene, &self.text).or_else(|| next.take());
            out.extend(close_button(ui, &scene.words.tr("close")).then_some(Action::CloseDialog));
        });
        if let Some(next) = next {
            *self = Self::new(next);
        } else if is_turned_round {
            out.extend([Action::CloseDialog, Action::OpenDialog(Dialog::Add)]);
        } else if close && !is_stray_click(ui, self.has_input()) {
            out.push(Action::CloseDialog);
        }
        is_turned_round
    }

    fn has_input(&self) -> bool {
        !self.greeting.is_empty() || self.name.as_ref().is_some_and(|name| !name.is_empty())
    }

    fn person(
        &mut self,
        ui: &mut Ui,
        found: &ParsedInvite,
        scene: ViewContext<'_>,
        tor: &mut TorQuestion,
        out: &mut Vec<Action>,
    ) -> bool {
        let (state, words) = (scene.state, scene.words);
        let owner = found.owner(state);
        let refusal = match owner {
            InviteOwner::Me => Some(words.tr("people-add-found-mine").into_owned()),
            InviteOwner::Revoked(name) => Some(tr!(words, "view-key-revoked", name = name)),
            _ => None,
        };
        if let Some(refusal) = refusal {
            unusable(ui, &refusal, scene);
            return false;
        }
        heading(ui, found, owner, scene);
        let request = match owner {
            InviteOwner::Contact(_) => self.reconnect_form(ui, found, scene, out),
            _ => self.request_form(ui, found, scene, out),
        };
        let lacks_tor = needs_tor(found, scene).then_some(state.routes.line.tor);
        match request {
            Some(request) if lacks_tor == Some(TorConsent::Unasked) => {
                tor.ask(Purpose::Request(Box::new(request)));
            }
            Some(request) => {
                self.is_submitted = true;
                out.push(request);
            }
            None => {}
        }
        let offers = |ui: &mut Ui, id| {
            ui.add_space(4.0);
            links(ui, Typography::Body, &[&words.tr(id)]).is_some()
        };
        if lacks_tor == Some(TorConsent::Off) && offers(ui, "routes-use-tor") {
            tor.ask(Purpose::Consent);
        }
        let is_stuck = !found.has_relay && !found.is_open(scene.now) && !is_near(found, scene);
        is_stuck && owner == InviteOwner::Stranger && offers(ui, "people-add-turn-round")
    }

    /// Renders the form for somebody new. Returns the request once it is submitted.
    fn request_form(
        &mut self,
        ui: &mut Ui,
        found: &ParsedInvite,
        scene: ViewContext<'_>,
        out: &mut Vec<Action>,
    ) -> Option<Action> {
        let tr = |id| scene.words.tr(id);
        let (field, mut is_valid) = self.greeting_field(ui, scene);
        let mut is_entered = enter_pressed(ui, &field);
        let asks_for_name = self.name.is_none()
            && links(ui, Typography::Label, &[&tr("people-add-name-offer")]).is_some();
        if asks_for_name || self.name.is_some() {
            ui.add_space(8.0);
            let name = self.name.get_or_insert_default();
            let fault = name_error_id(name).map(tr);
            let (label, hint) = (tr("people-add-name"), tr("people-add-name-hint"));
            let field = Field::new(name, &label).hint(&hint).error(fault.as_deref()).show(ui);
            if asks_for_name {
                field.request_focus();
            }
            is_entered |= !asks_for_name && enter_pressed(ui, &field);
            is_valid &= fault.is_none();
        }
        ui.add_space(12.0);
        notice(ui, scene);
        let (cancel, go) = (tr("cancel"), tr("people-add-go"));
        let pressed = buttons(
            ui,
            &[(ButtonKind::Secondary, None, &cancel), (ButtonKind::Primary, None, &go)],
        );
        out.extend((pressed == Some(0)).then_some(Action::CloseDialog));
        (is_valid && !self.is_submitted && (is_entered || pressed == Some(1))).then(|| {
            Action::Add {
                invite: found.text.clone(),
                name: self.name.as_deref().unwrap_or_default().trim().to_owned(),
                text: self.greeting.trim().to_owned(),
            }
        })
    }

    /// Renders the choice between opening a contact's chat and sending them another request. The
    /// request is the default while an earlier one is pending.
    fn reconnect_form(
        &mut self,
        ui: &mut Ui,
        found: &ParsedInvite,
        scene: ViewContext<'_>,
        out: &mut Vec<Action>,
    ) -> Option<Action> {
        let tr = |id| scene.words.tr(id);
        // Only a greeting replaces a request that the contact may have ignored (REQ-02).
        let is_pending = is_pending(found, scene);
        let (mut is_entered, mut is_valid) = (false, true);
        if is_pending {
            let (field, fits) = self.greeting_field(ui, scene);
            (is_entered, is_valid) = (enter_pressed(ui, &field), fits);
            ui.add_space(12.0);
        }
        notice(ui, scene);
        let kind =
            |is_default| if is_default { ButtonKind::Primary } else { ButtonKind::Secondary };
        let (again, open) = (tr("people-add-reconnect"), tr("contact-open-chat"));
        let pressed = button_responses(
            ui,
            &[(kind(is_pending), None, &again), (kind(!is_pending), None, &open)],
        );
        if takes_focus(ui, &mut self.has_focused) {
            pressed[1].request_focus();
        }
        // The field also goes if they have accepted meanwhile.
        if (pressed[1].clicked() || !is_pending) && !self.is_submitted && !self.greeting.is_empty()
        {
            let greeting = std::mem::take(&mut self.greeting);
            let draft = [scene.state.notes.draft(&found.who), &greeting].join("\n");
            out.push(Action::Draft(found.who.clone(), draft.trim_start_matches('\n').to_owned()));
        }
        if pressed[1].clicked() {
            out.extend([Action::CloseDialog, Action::Navigate(Page::Chat(found.who.clone()))]);
        }
        let is_asking =
            is_pending && !scene.state.person(&found.who).is_some_and(Person::is_unasked);
        let id =
            if is_asking { "people-add-reconnect-pending" } else { "people-add-reconnect-text" };
        ui.add_space(8.0);
        paragraph(ui, Typography::Small, true, &tr(id), 0.0);
        let text = if is_pending { self.greeting.trim() } else { "" }.to_owned();
        (is_valid && !self.is_submitted && (is_entered || pressed[0].clicked()))
            .then(|| Action::Reconnect { invite: found.text.clone(), text })
    }

    /// Also returns false if the greeting is too long.
    fn greeting_field(&mut self, ui: &mut Ui, scene: ViewContext<'_>) -> (Response, bool) {
        let tr = |id| scene.words.tr(id);
        let fits = self.greeting.trim().len() <= GREETING_BYTES_MAX;
        let error = (!fits).then(|| tr("people-add-words-long"));
        let (name, hint) = (tr("people-add-words"), tr("people-add-words-hint"));
        let field = Field::new(&mut self.greeting, &name).hint(&hint).rows(1, 5).enter_submits();
        let field = field.error(error.as_deref()).show(ui);
        if takes_focus(ui, &mut self.has_focused) {
            field.request_focus();
        }
        (field, fits)
    }
}

fn unusable(ui: &mut Ui, reason: &str, scene: ViewContext<'_>) {
    ui.vertical_centered(|ui| {
        let place = allocate_row(ui, 64.0);
        disc(ui, place.center(), 64.0, Icon::QrCode);
        ui.add_space(8.0);
        dialog_title(ui, &scene.words.tr("people-add-unusable"), 8.0);
        paragraph(ui, Typography::Body, false, reason, 0.0);
    });
}

/// Renders the person, and what a request with this invite entails.
fn heading(ui: &mut Ui, found: &ParsedInvite, owner: InviteOwner<'_>, scene: ViewContext<'_>) {
    let (words, name) = (scene.words, scene.state.name_of(&found.who).trim());
    let distinct = scene.names.disambiguate(name, &found.who);
    let title = match owner {
        InviteOwner::Contact(_) => distinct,
        // An invite holds no name.
        _ if name.is_empty() => words.tr("people-add-ask").into_owned(),
        InviteOwner::Blocked => tr!(words, "people-add-ask-named", name = &distinct),
        _ => tr!(
            words,
            "people-add-ask-named",
            name = &Portrait::of_stranger(scene, &found.who).label()
        ),
    };
    let line = match owner {
        InviteOwner::Contact(name) if is_pending(found, scene) => {
            tr!(words, "people-add-found-added", name = name)
        }
        InviteOwner::Contact(name) => tr!(words, "people-add-found-friend", name = name),
        InviteOwner::Blocked => words.tr("people-add-found-blocked").into_owned(),
        _ => words.tr("people-add-learn").into_owned(),
    };
    let notes = [
        (owner == InviteOwner::Blocked).then_some("people-add-learn"),
        route_note(found, scene).filter(|_| owner == InviteOwner::Stranger),
        relay_note(found, scene),
    ];
    ui.vertical_centered(|ui| {
        let centre = allocate_row(ui, 64.0).center();
        widgets::avatar(ui, centre, 64.0, &scene.face(&found.who, name));
        if name.is_empty() {
            icon(ui, centre, 28.0, Icon::UserRound, theme::of(ui).on_accent);
        }
        ui.add_space(8.0);
        dialog_title(ui, &title, 8.0);
        paragraph(ui, Typography::Body, false, &line, 4.0);
        for id in notes.into_iter().flatten() {
            paragraph(ui, Typography::Small, true, &words.tr(id), 4.0);
        }
    });
    ui.add_space(12.0);
}

/// Says how a request travels if the invite names no relay.
fn route_note(found: &ParsedInvite, scene: ViewContext<'_>) -> Option<&'static str> {
    if found.has_relay || is_near(found, scene) {
        return None;
    }
    Some(match found.expires_at {
        _ if found.near_only => "people-add-found-near",
        Some(_) if found.is_open(scene.now) => "routes-found",
        Some(_) => "routes-found-expired",
        None => "people-add-found-local",
    })
}

/// Says beforehand that the invite's relay needs Tor, or that the node will adopt it (REQ-29).
fn relay_note(found: &ParsedInvite, scene: ViewContext<'_>) -> Option<&'static str> {
    let state = scene.state;
    let has_tor = state.safety.on || state.has_onion_relay() || state.routes.line.tor.is_given();
    if found.needs_tor && !has_tor {
        return Some("people-add-relay-onion");
    }
    // Adding a user who has already added us sends no request, and so adopts nothing.
    let has_added_us = state.requests.iter().any(|one| one.identity == found.who.as_str())
        || state.nearby.get(&found.who).is_some_and(|near| near.wants_contact);
    (found.has_relay && state.relays().is_empty() && !has_added_us).then_some("people-add-relay")
}

/// True if the user has added the invite's owner, whose acceptance has not arrived.
fn is_pending(found: &ParsedInvite, scene: ViewContext<'_>) -> bool {
    scene.state.person(&found.who).is_some_and(|person| !scene.state.has_accepted(person))
}

fn needs_tor(found: &ParsedInvite, scene: ViewContext<'_>) -> bool {
    (found.needs_tor || !found.has_relay && found.is_open(scene.now)) && !is_near(found, scene)
}

fn is_near(found: &ParsedInvite, scene: ViewContext<'_>) -> bool {
    scene.state.nearby.contains_key(&found.who)
        || scene.state.person(&found.who).is_some_and(|person| person.linked)
}
