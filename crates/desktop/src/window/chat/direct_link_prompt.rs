//! The bar that asks for consent to a direct link.

use eframe::egui::{Id, Rect, Shape, Ui, UiBuilder, vec2};
use tortalk_node::control::protocol::{DirectConsent, DirectState, FileWait};

use super::ChatContext;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, seconds_shown};
use crate::state::{Action, CallAction, DirectLinkAction};
use crate::tr;

const MARGIN: f32 = 12.0;
/// The bar ignores clicks for this many seconds, since they were aimed at what it has displaced.
const GUARD_SECONDS: f64 = 1.0;
const CHOICES: [(&str, DirectLinkAction); 4] = [
    ("direct-allow-once", DirectLinkAction::Connect),
    ("direct-always", DirectLinkAction::SetConsent(DirectConsent::Always)),
    ("direct-not-now", DirectLinkAction::Disconnect),
    ("direct-never", DirectLinkAction::SetConsent(DirectConsent::Never)),
];

/// Renders the bar at the top of `all` if the user has to decide, and returns the rest.
pub(super) fn show(ui: &mut Ui, all: Rect, talk: &ChatContext<'_>, out: &mut Vec<Action>) -> Rect {
    let (words, name) = (talk.scene.words, talk.short_name);
    let state = talk.scene.state.direct_link(talk.who).map(|link| link.state);
    let is_for_call = talk.scene.state.wants_direct_call(talk.who);
    let occasion = match state {
        Some(DirectState::Asked) => tr!(words, "direct-asked", name = name),
        _ if is_for_call => words.tr("call-direct").into_owned(),
        Some(DirectState::Suggested) if is_required(talk) => {
            words.tr("direct-required").into_owned()
        }
        Some(DirectState::Suggested) => words.tr("direct-suggested").into_owned(),
        _ => return all,
    };
    let is_armed = seconds_shown(ui, Id::unique(("direct link", &talk.who))) >= GUARD_SECONDS;
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    // The height is known only after the text and the buttons have wrapped.
    let background = ui.painter().add(Shape::Noop);
    let place = side.between(all, 44.0, all.width() - MARGIN).with_min_y(all.top() + MARGIN);
    let column = UiBuilder::new().id_salt("direct link").max_rect(place).layout(side.column());
    let content = &mut ui.new_child(column);
    widgets::label(content, Typography::Strong, t.text, &occasion);
    widgets::label(content, Typography::Body, t.text, &tr!(words, "direct-reveals", name = name));
    widgets::label(content, Typography::Small, t.text, &words.tr("direct-always-means"));
    content.add_space(8.0);
    content.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = vec2(8.0, 8.0);
        for (id, action) in CHOICES {
            // None is primary, so that the design does not nudge the user to consent.
            let button = widgets::button(ui, ButtonKind::Secondary, None, &words.tr(id), None);
            if button.clicked() && is_armed {
                out.extend(is_for_call.then_some(Action::Call(CallAction::AskDirect(false))));
                out.push(Action::DirectLink(talk.who.clone(), action));
            }
        }
    });
    let bottom = (content.min_rect().bottom() + MARGIN).min(all.bottom());
    let (bar, rest) = all.split_top_bottom_at_y(bottom);
    ui.painter().set(background, Shape::rect_filled(bar, 0, widgets::mix(t.page, t.accent, 0.15)));
    icon(ui, side.at(bar, 24.0, 22.0), 20.0, Icon::Zap, t.accent);
    rest
}

/// True if a loaded message has a file that no relay takes.
fn is_required(talk: &ChatContext<'_>) -> bool {
    let thread = talk.scene.state.thread_of(talk.who);
    let items = thread.into_iter().flat_map(|thread| &thread.messages);
    let mut reasons = items.filter_map(|item| item.file.as_ref()?.waiting_for);
    reasons.any(|reason| matches!(reason, FileWait::Link | FileWait::RelayLimit))
}
