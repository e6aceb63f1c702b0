//! Offers a group's members for a name that is being typed after `@`.

use eframe::egui::text::{CCursor, CCursorRange};
use eframe::egui::{
    Align2, Area, EventFilter, Id, Key, Modifiers, Order, Rect, Response, Role, Sense, Ui,
    WidgetInfo, pos2, vec2,
};
use tortalk_node::control::protocol::{MentionChoice, MentionCompletion};

use super::{ChatContext, recorder};
use crate::design::LayoutDirection;
use crate::design::text::field::layout_multiline;
use crate::design::text::selection::{select, selection};
use crate::design::theme::{self, R_CONTROL};
use crate::design::widgets::{card, hover};
use crate::state::{Action, MentionQuery};
use crate::window::group_offers as offers;
use crate::window::groups::portrait::{NameTag, Portrait};

const WIDTH: f32 = 292.0;
/// Typing more of the name brings up the others.
const ROWS_MAX: usize = 6;

/// The picker's state between frames.
#[derive(Default)]
pub(super) struct MentionPicker {
    /// The number of choices in the last frame.
    shown: usize,
    selected: usize,
    /// True from Enter or Tab until the choices for the present text have arrived.
    is_choosing: bool,
    /// The position of the `@` whose choices were shown last.
    start: usize,
    /// True if Esc has closed the choices for that `@`.
    is_dismissed: bool,
}

impl MentionPicker {
    /// Takes its keys before the field does, if choices were shown in the last frame.
    pub(super) fn take_keys(&mut self, ui: &Ui) {
        if self.shown == 0 {
            return;
        }
        let take = |key| {
            ui.input_mut(|input| {
                input.modifiers.is_none() && input.consume_key(Modifiers::NONE, key)
            })
        };
        let step =
            usize::from(take(Key::ArrowDown)) + if take(Key::ArrowUp) { self.shown - 1 } else { 0 };
        self.selected = (self.selected + step) % self.shown;
        self.is_choosing |= take(Key::Enter) | take(Key::Tab);
        self.is_dismissed |= take(Key::Escape);
    }

    /// Asks for the mentions in `text`, shows the choices above `place`, and applies one.
    pub(super) fn show(
        &mut self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        (field, text): (&Response, &mut String),
        place: Rect,
        out: &mut Vec<Action>,
    ) {
        let state = talk.scene.state;
        let was_open = std::mem::take(&mut self.shown) > 0;
        if !text.contains('@') || !state.group(talk.who).is_some_and(offers::has_current_node) {
            *self = Self::default();
            return out.extend(state.mentions.as_ref().map(|_| Action::FindMentions(None)));
        }
        let caret = selection(ui, field.id).and_then(|range| range.single());
        let cursor = caret.map_or(0, |caret| caret.index.0).min(text.chars().count());
        let query = MentionQuery { group: talk.who.clone(), text: text.clone(), cursor };
        if state.mentions.as_ref().is_none_or(|known| known.asked != query) {
            self.selected = 0;
            out.push(Action::FindMentions(Some(query.clone())));
        }
        let Some((answered, found)) =
            state.mentions.as_ref().and_then(|known| known.answer.as_ref())
        else {
            return;
        };
        // A click on a choice takes the focus from the field.
        let is_clicking =
            was_open && ui.input(|input| input.pointer.any_down() || input.pointer.any_released());
        self.is_dismissed &= found.start == self.start && !found.choices.is_empty();
        self.start = found.start;
        let is_typing = found.start < cursor && text.chars().nth(found.start) == Some('@');
        if found.choices.is_empty()
            || !is_typing
            || self.is_dismissed
            || !(field.has_focus() || is_clicking)
            || state.dialog.is_some()
        {
            self.is_choosing = false;
            return;
        }
        self.shown = found.choices.len().min(ROWS_MAX);
        self.selected = self.selected.min(self.shown - 1);
        let clicked = self.list(ui, talk, found, anchor(ui, talk, place, text, found.start));
        // The choices for an earlier text may start with another person.
        let by_key =
            (*answered == query && std::mem::take(&mut self.is_choosing)).then_some(self.selected);
        if let Some(choice) = clicked.or(by_key).map(|index| &found.choices[index]) {
            let before = String::from_iter(text.chars().take(found.start)) + &choice.text;
            select(ui, field.id, Some(CCursorRange::one(CCursor::new(before.chars().count()))));
            *text = before.chars().chain(text.chars().skip(cursor)).collect();
            (self.shown, self.is_dismissed) = (0, true);
            return ui.ctx().request_repaint();
        }
        let keys =
            EventFilter { tab: true, horizontal_arrows: true, vertical_arrows: true, escape: true };
        ui.memory_mut(|memory| memory.set_focus_lock_filter(field.id, keys));
    }

    /// Returns the index of the clicked choice.
    fn list(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        found: &MentionCompletion,
        at: eframe::egui::Pos2,
    ) -> Option<usize> {
        let window = ui.ctx().content_rect().shrink(8.0);
        let pivot = if LayoutDirection::of(ui).is_rtl() {
            Align2::RIGHT_BOTTOM
        } else {
            Align2::LEFT_BOTTOM
        };
        let area = Area::new(Id::unique("mention picker")).order(Order::Foreground).pivot(pivot);
        let content = |ui: &mut Ui| {
            let rows = found.choices.iter().take(self.shown).enumerate();
            let width = WIDTH.min(window.width() - 10.0);
            let clicks = Vec::from_iter(
                rows.map(|(index, choice)| row(ui, talk, choice, width, index == self.selected)),
            );
            clicks.iter().position(|is_clicked| *is_clicked)
        };
        let area = area.fixed_pos(at).constrain_to(window);
        area.show(ui.ctx(), |ui| card(ui).inner_margin(4).corner_radius(12).show(ui, content))
            .inner
            .inner
    }
}

/// Returns the point above the field at which the name starts.
fn anchor(
    ui: &Ui,
    talk: &ChatContext<'_>,
    place: Rect,
    text: &str,
    start: usize,
) -> eframe::egui::Pos2 {
    let side = LayoutDirection::of(ui);
    let inner = side.between(place, 16.0, place.width() - 16.0 - recorder::buttons_width(talk));
    let galley = layout_multiline(ui, text, &[], theme::of(ui).text, inner.width());
    let x = inner.left() + galley.pos_from_cursor(CCursor::new(start)).left();
    pos2(x - side.x(12.0), place.top() - 8.0)
}

fn row(
    ui: &mut Ui,
    talk: &ChatContext<'_>,
    choice: &MentionChoice,
    width: f32,
    is_selected: bool,
) -> bool {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let person = Portrait::of_face(talk.scene, &choice.identity, &choice.face);
    let name = NameTag::in_row(ui, &person, width - 56.0);
    let (rect, _) =
        ui.allocate_exact_size(vec2(width, (name.size().y + 12.0).max(44.0)), Sense::hover());
    let response = ui.interact(rect, ui.scope_id().with(&choice.identity), Sense::CLICK);
    response.widget_info(|| {
        WidgetInfo::selected(Role::ListBoxOption, true, is_selected, person.label())
    });
    let fill = if is_selected { t.selected } else { t.field.gamma_multiply(hover(ui, &response)) };
    ui.painter().rect_filled(rect, R_CONTROL, fill);
    person.paint(ui, talk.scene, side.start(rect, 24.0), 28.0, t.raised);
    name.paint_in(ui, rect, 48.0);
    response.clicked()
}
