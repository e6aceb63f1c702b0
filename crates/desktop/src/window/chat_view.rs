//! Draws the engine's view of a chat: its status line and its notices.

use eframe::egui::{Color32, Frame, Margin, Rect, ScrollArea, Ui, UiBuilder, vec2};
use tortalk_node::control::protocol::{ChatAction, Notice, Severity};

use super::ViewContext;
use super::setting_id::{SettingId, open_at};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Tokens, Typography};
use crate::design::widgets::{self, ButtonKind};
use crate::state::{Action, Dialog, Page, PersonId};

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
    let remedies = Vec::from_iter(notice.actions.iter().map(|offer| words.text(&offer.label)));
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

fn notices(ui: &mut Ui, who: &PersonId, scene: ViewContext<'_>, out: &mut Vec<Action>) -> bool {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let all = scene.state.view_of(who).map_or(&[][..], |view| &view.notices);
    // A group's details list the requests themselves.
    let is_listed = |notice: &Notice| {
        notice.text.id == "view-group-requests" && scene.state.open_chat().is_none()
    };
    let all = Vec::from_iter(all.iter().filter(|notice| !is_listed(notice)));
    let (left, right) = if side.is_rtl() { (12, 44) } else { (44, 12) };
    for (index, notice) in all.iter().enumerate() {
        let ink = ink(t, notice.severity);
        let frame = Frame::new().fill(widgets::mix(t.page, ink, 0.15)).inner_margin(Margin {
            left,
            right,
            top: 12,
            bottom: 12,
        });
        let bar = ui.push_id((index, &notice.text.id), |ui| {
            frame.show(ui, |ui| content(ui, notice, who, scene, out)).response.rect
        });
        let glyph =
            if notice.severity == Severity::Neutral { Icon::Info } else { Icon::TriangleAlert };
        icon(ui, side.at(bar.inner, 24.0, 22.0), 20.0, glyph, ink);
    }
    !all.is_empty()
}

fn content(
    ui: &mut Ui,
    notice: &Notice,
    who: &PersonId,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let (ink, words, key) = (theme::of(ui).text, scene.words, ui.scope_id().with("details"));
    ui.set_width(ui.available_width());
    widgets::label(ui, Typography::Body, ink, &words.text(&notice.text));
    let is_open = notice.severity == Severity::Danger
        || notice.details.is_empty()
        || ui.data(|data| data.get_temp::<()>(key).is_some());
    for detail in notice.details.iter().filter(|_| is_open) {
        widgets::label(ui, Typography::Small, ink, &words.text(detail));
    }
    if is_open && notice.actions.is_empty() && notice.id.is_none() {
        return;
    }
    ui.add_space(8.0);
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = vec2(8.0, 8.0);
        let button = |ui: &mut Ui, label: &str| {
            widgets::is_first_click(&widgets::button(ui, ButtonKind::Secondary, None, label, None))
        };
        for offer in &notice.actions {
            if let Some((action, setting)) = destination(offer.action, who, scene)
                && button(ui, &words.text(&offer.label))
            {
                setting.into_iter().for_each(|setting| open_at(ui.ctx(), setting));
                out.push(action);
            }
        }
        if let Some(id) = notice.id
            && button(ui, &words.tr("close"))
        {
            out.push(Action::DismissChatNotice(who.clone(), id));
        }
        if !is_open && button(ui, &words.tr("side-safety-details")) {
            ui.data_mut(|data| data.insert_temp(key, ()));
            ui.ctx().request_repaint();
        }
    });
}

/// Returns the action that opens a remedy, and the setting to scroll to.
fn destination(
    action: ChatAction,
    who: &PersonId,
    scene: ViewContext<'_>,
) -> Option<(Action, Option<SettingId>)> {
    let dialog = |dialog| Some((Action::OpenDialog(dialog), None));
    let page = |page| (scene.state.page != page).then_some((Action::Navigate(page), None));
    let setting = |setting: SettingId| Some((Action::Navigate(setting.page()), Some(setting)));
    match action {
        ChatAction::Verify => dialog(Dialog::Verify(who.clone())),
        ChatAction::Block => dialog(Dialog::Block(who.clone())),
        ChatAction::ExchangeInvites => dialog(Dialog::Add),
        ChatAction::ShowTor if scene.state.safety.on => page(Page::Safety),
        ChatAction::TrustNetwork => page(Page::Safety),
        ChatAction::UseTor | ChatAction::ShowTor => setting(SettingId::Tor),
        ChatAction::AddRelay => setting(SettingId::Relays),
        ChatAction::CarryForEveryone | ChatAction::UseDrive => page(Page::OffGrid),
        ChatAction::ShowRelays => page(Page::Contact(who.clone())),
        ChatAction::ShowGroup => page(Page::Contact(who.clone())),
        ChatAction::OpenSuccessor => {
            page(Page::Chat(PersonId::new(scene.state.group(who)?.continued_in.as_ref()?)))
        }
        ChatAction::ChangeVisibility => setting(SettingId::Visible),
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
