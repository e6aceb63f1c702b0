//! Draws the engine's view of a chat: its status line and its notices.

use eframe::egui::{Color32, Rect, ScrollArea, Ui, UiBuilder, vec2};
use tortalk_node::control::protocol::{ChatAction, Notice, Severity};

use super::ViewContext;
use super::setting_id::SettingId;
use crate::design::LayoutDirection;
use crate::design::theme::Tokens;
use crate::state::{Action, Dialog, MessageAction, Page, PersonId, PlatformCommand};
use crate::system::settings::Panel;

mod bar;
pub(super) mod controls;

/// The largest share of the window's height that the notices take. Beyond it they scroll.
const HEIGHT_SHARE_MAX: f32 = 0.3;

/// Returns the text and the colour of the line under a contact's name.
pub(super) fn status(t: &Tokens, scene: ViewContext<'_>, who: &PersonId) -> (String, Color32) {
    match scene.state.view_of(who) {
        Some(view) => (scene.words.text(&view.status.text), ink(t, view.status.severity)),
        None => (String::new(), t.soft),
    }
}

/// Returns a notice's details and remedies as one text, for a place that has no buttons.
pub(super) fn advice(words: &crate::i18n::Translator, notice: &Notice) -> String {
    let details = notice.details.iter().map(|detail| words.text(detail));
    let needs_button = [ChatAction::TryAgain, ChatAction::HowToFix];
    let remedies = notice.actions.iter().filter(|offer| !needs_button.contains(&offer.action));
    let remedies = Vec::from_iter(remedies.map(|offer| words.text(&offer.label)));
    let parts = Vec::from_iter(details.chain([remedies.join(" · ")]));
    parts.join(" ").trim_end().to_owned()
}

/// Draws a chat's notices at the top of `all`, and returns the rest.
pub(super) fn notice_bars(
    ui: &mut Ui,
    all: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) -> Rect {
    let height = all.height().min(ui.ctx().content_rect().height() * HEIGHT_SHARE_MAX);
    let place = UiBuilder::new().id_salt("notices").max_rect(all.with_max_y(all.top() + height));
    let mut ui = ui.new_child(place.layout(LayoutDirection::of(ui).column()));
    if scene.state.view_of(who).is_none_or(|view| view.notices.is_empty()) {
        return all;
    }
    let area = ScrollArea::vertical().min_scrolled_height(0.0).auto_shrink([false, true]);
    let content = area.show(&mut ui, |ui| notices(ui, who, scene, out)).content_size;
    all.with_min_y(all.top() + content.y.min(height))
}

/// Draws the notices on a page, with a margin below them. Returns true if there are any.
pub(super) fn notice_cards(
    ui: &mut Ui,
    who: &PersonId,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) -> bool {
    let column = LayoutDirection::of(ui).column();
    let any = ui
        .allocate_ui_with_layout(vec2(ui.available_width(), 0.0), column, |ui| {
            notices(ui, who, scene, out)
        })
        .inner;
    ui.add_space(if any { 24.0 } else { 0.0 });
    any
}

/// Draws notices that belong to no chat, with a margin below them.
pub(super) fn notice_list(
    ui: &mut Ui,
    all: &[Notice],
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let (column, own) = (LayoutDirection::of(ui).column(), PersonId::note_to_self());
    ui.allocate_ui_with_layout(vec2(ui.available_width(), 0.0), column, |ui| {
        for (index, notice) in all.iter().enumerate() {
            ui.push_id((index, &notice.text.id), |ui| bar::show(ui, notice, &own, scene, out));
        }
    });
    ui.add_space(if all.is_empty() { 0.0 } else { 16.0 });
}

fn notices(ui: &mut Ui, who: &PersonId, scene: ViewContext<'_>, out: &mut Vec<Action>) -> bool {
    let all = scene.state.view_of(who).map_or(&[][..], |view| &view.notices);
    // A group's details list the requests themselves.
    let is_listed = |notice: &Notice| {
        notice.text.id == "view-group-requests" && scene.state.open_chat().is_none()
    };
    // The window's own bar says this, with its remedy.
    let is_in_bar = |notice: &Notice| {
        notice.text.id == "view-device-unlinked" && scene.state.devices.is_read_only()
    };
    let all = Vec::from_iter(all.iter().filter(|notice| !is_listed(notice) && !is_in_bar(notice)));
    for (index, notice) in all.iter().enumerate() {
        ui.push_id((index, who, &notice.text.id), |ui| bar::show(ui, notice, who, scene, out));
    }
    !all.is_empty()
}

/// The effect of a notice's button.
enum Remedy {
    /// An action, and the setting to scroll to.
    Run(Box<Action>, Option<SettingId>),
    ShowDetails,
}

/// Returns `None` if the app cannot perform an action here.
fn remedy(
    action: ChatAction,
    notice: &Notice,
    who: &PersonId,
    scene: ViewContext<'_>,
) -> Option<Remedy> {
    let run = |action| Some(Remedy::Run(Box::new(action), None));
    let dialog = |dialog| run(Action::OpenDialog(dialog));
    let page = |page| if scene.state.page == page { None } else { run(Action::Navigate(page)) };
    let setting =
        |id: SettingId| Some(Remedy::Run(Box::new(Action::Navigate(id.page())), Some(id)));
    let system = |panel| {
        let open = Action::Platform(PlatformCommand::OpenSettings(panel));
        run(open).filter(|_| scene.state.host.has_system_settings)
    };
    match action {
        ChatAction::Verify => dialog(Dialog::Verify(who.clone())),
        ChatAction::Block => dialog(Dialog::Block(who.clone())),
        ChatAction::ExchangeInvites => dialog(Dialog::Add),
        ChatAction::ShowTor if scene.state.safety.on => page(Page::Safety),
        ChatAction::TrustNetwork => page(Page::Safety),
        ChatAction::UseTor | ChatAction::ShowTor => setting(SettingId::Tor),
        ChatAction::AddRelay | ChatAction::KeepRelay => setting(SettingId::Relays),
        ChatAction::CarryForEveryone | ChatAction::SendThroughNeighbours | ChatAction::UseDrive => {
            page(Page::OffGrid)
        }
        ChatAction::ShowRelays => page(Page::Contact(who.clone())),
        ChatAction::ShowGroup => page(Page::Contact(who.clone())),
        ChatAction::OpenSuccessor => {
            page(Page::Chat(PersonId::new(scene.state.group(who)?.continued_in.as_ref()?)))
        }
        ChatAction::ChangeVisibility => setting(SettingId::Visible),
        ChatAction::TryAgain => run(Action::Message(who.clone(), MessageAction::TryAgain)),
        ChatAction::NetworkSettings => system(Panel::Network),
        ChatAction::SetClock => system(Panel::Clock),
        ChatAction::HowToFix => {
            let has_hidden = !notice.details.is_empty() && notice.severity != Severity::Danger;
            has_hidden.then_some(Remedy::ShowDetails)
        }
        _ => None,
    }
}

const fn ink(t: &Tokens, severity: Severity) -> Color32 {
    match severity {
        Severity::Good => t.good,
        Severity::Neutral => t.soft,
        Severity::Danger => t.bad,
        _ => t.warn,
    }
}
