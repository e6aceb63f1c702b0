//! Search within one conversation.

use eframe::egui::{Id, Key as Press, Rect, Stroke, Ui, vec2};
use tortalk_node::control::protocol::TimelineItem;

use super::ChatContext;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, Field, icon_button, line_label, select_all};
use crate::state::{Action, Search};
use crate::tr;
use crate::window::keyboard::{self, TypingTarget};

/// Height of the search bar.
pub(super) const HEIGHT: f32 = 56.0;

/// The search bar's state.
#[derive(Default)]
pub(super) struct FindBarState {
    /// True if the bar is shown.
    pub(super) open: bool,
    /// True if the field should take the focus.
    focus: bool,
    /// True if the query should be selected, so that typing replaces it.
    selects_all: bool,
    at: Option<ShownResult>,
    /// The field, if no other has had the focus since it had it.
    last_focused: Option<Id>,
}

/// The result being shown.
struct ShownResult {
    query: String,
    row: u64,
    /// Its last known place among the results, which its neighbour takes if it is deleted.
    index: usize,
}

impl ShownResult {
    /// Returns its place among `hits`, which change as messages arrive and are deleted.
    fn locate(&mut self, hits: &[TimelineItem]) -> usize {
        let found = hits.iter().position(|hit| hit.message.row == self.row);
        self.index = found.unwrap_or_else(|| self.index.min(hits.len().saturating_sub(1)));
        self.index
    }
}

impl FindBarState {
    /// Opens the bar, or returns to it for a new query.
    pub(super) const fn start(&mut self) {
        (self.open, self.focus, self.selects_all) = (true, true, true);
    }

    /// Closes the bar and clears the search.
    pub(super) fn close(&mut self, talk: &ChatContext<'_>, out: &mut Vec<Action>) {
        if std::mem::take(self).open && active_search(talk).is_some() {
            out.push(Action::Search(String::new(), None));
        }
    }
}

/// Returns the active search if it is in this conversation.
fn active_search<'a>(talk: &ChatContext<'a>) -> Option<&'a Search> {
    let search = &talk.scene.state.search;
    Some(search).filter(|search| search.with.as_ref() == Some(talk.who))
}

/// Renders the bar.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    memory: &mut FindBarState,
    out: &mut Vec<Action>,
) {
    let (t, side, tr) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    ui.painter().hline(rect.x_range(), rect.bottom() - 0.5, Stroke::new(1.0, t.line));
    let search = active_search(talk);
    let mut text = search.map_or_else(String::new, |search| search.query.clone());
    let name = tr.tr("talk-search");
    let edge = if rect.width() < 560.0 { 12.0 } else { 24.0 };
    let place = side.between(rect, edge, rect.width() - 136.0).shrink2(vec2(0.0, 8.0));
    keyboard::route_typing(ui, talk.scene.state, memory.last_focused, TypingTarget::Search);
    let field = Field::new(&mut text, &name).icon(Icon::Search).end_space(88.0).show_in(ui, place);
    if std::mem::take(&mut memory.focus) {
        field.request_focus();
    }
    if std::mem::take(&mut memory.selects_all) {
        select_all(ui, &field, &text);
    }
    if ui.ctx().text_edit_focused() {
        memory.last_focused = ui.memory(|all| all.focused()).filter(|id| *id == field.id);
    }
    if field.changed() {
        out.push(Action::Search(text.clone(), Some(talk.who.clone())));
        memory.at = None;
    }

    // In the frame of an edit, the results are still those of the previous query.
    let search = search.filter(|search| search.query == text);
    let hits = search.and_then(|search| search.hits.as_deref()).unwrap_or_default();
    let known = memory.at.as_mut().filter(|at| at.query == text).map(|at| at.locate(hits));
    let mut go = known.is_none().then_some(0);
    let buttons = [
        (98.0, Icon::ChevronUp, "talk-search-above"),
        (62.0, Icon::ChevronDown, "talk-search-below"),
    ];
    let [above, below] = buttons.map(|(from_end, glyph, id)| {
        icon_button(ui, side.end(rect, from_end), glyph, &tr.tr(id)).clicked()
    });
    let (older, newer) = ui.input(|input| {
        let enter = input.key_pressed(Press::Enter);
        (enter && !input.modifiers.shift, enter && input.modifiers.shift)
    });
    let typing = field.has_focus() || field.lost_focus();
    if let Some(at) = known {
        // Results are ordered newest first.
        if above || typing && older {
            go = Some((at + 1).min(hits.len().saturating_sub(1)));
        } else if below || typing && newer {
            go = Some(at.saturating_sub(1));
        }
    }
    // Otherwise the next letters of the query would go to the composer.
    memory.focus |= above || below;
    if typing && (older || newer) {
        field.request_focus();
    }
    if let Some(at) = go
        && let Some(hit) = hits.get(at)
    {
        memory.at = Some(ShownResult { query: text.clone(), row: hit.message.row, index: at });
        out.push(Action::Jump(talk.who.clone(), hit.message.row));
    }

    if !text.trim().is_empty() && search.is_some_and(|search| search.hits.is_some()) {
        let at = memory.at.as_ref().map_or(0, |at| at.index) + 1;
        let found = if hits.is_empty() {
            let has_word = text.chars().any(char::is_alphanumeric);
            tr.tr(if has_word { "talk-no-hits" } else { "talk-words-only" }).into_owned()
        } else {
            let more = if search.is_some_and(|search| search.is_truncated) { "+" } else { "" };
            tr!(tr, "talk-hits", at = at, count = &format!("{}{more}", hits.len()))
        };
        line_label(ui, side.end(place, 12.0), Anchor::End, Typography::Small, t.soft, &found, 88.0);
    }
    let closes = icon_button(ui, side.end(rect, 26.0), Icon::X, &tr.tr("talk-search-close"));
    if closes.clicked() {
        memory.close(talk, out);
    }
}
