//! The sidebar: search, contact requests, conversations, nearby users and Safety.

use std::collections::BTreeSet;

use eframe::egui::{Context, Id, Key, Rect, ScrollArea, Stroke, Ui, UiBuilder, pos2, vec2};

use super::ViewContext;
use super::list_order::ListOrder;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind, Field};
use crate::state::{Action, Dialog, Page, PersonId, State};
use crate::window::commands::Command;
use crate::window::keyboard::{self, TypingTarget};

mod entries;
mod menu;
mod rows;
mod safety;

use entries::SidebarEntry;

/// Height of the header above the list.
const HEAD: f32 = 64.0;
/// Height of the Safety footer.
const FOOT: f32 = 72.0;
/// Height of the bar that scrolls to nearby users.
const SCROLL_HINT_HEIGHT: f32 = 40.0;
/// Overscan above and below the viewport, so that keyboard focus can move there.
const OVERSCAN: f32 = 64.0;

/// The sidebar's state between frames.
#[derive(Default)]
pub struct SidebarState {
    /// The order of the rows, which the window updates even while the sidebar is hidden.
    pub(super) order: ListOrder,
    /// The search query.
    typed: String,
    /// True if all contact requests are shown.
    requests_expanded: bool,
    /// True if the list shows the archived conversations instead of the others.
    pub(super) shows_archive: bool,
    /// The open context menu of a conversation.
    menu: Option<menu::RowMenu>,
    safety: safety::SafetyFooterState,
    /// The nearby peers in the last frame; `None` before the first frame.
    near: Option<BTreeSet<PersonId>>,
    /// Peers that have appeared since then.
    newly_nearby: BTreeSet<PersonId>,
    /// The widget id of the search field.
    search_field: Option<Id>,
    /// True if the search field should take the focus.
    focus_search: bool,
    /// True while the user has moved from the search field to its results without opening one.
    is_in_results: bool,
    /// True if the first row should take the focus.
    focus_first_row: bool,
    /// The pending scroll offset.
    scroll_to: Option<f32>,
}

impl SidebarState {
    pub(super) fn update_order(&mut self, ctx: &Context, state: &State) {
        self.order.update(ctx, state, !self.typed.is_empty());
    }
}

/// Renders the sidebar.
pub fn show(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SidebarState,
    out: &mut Vec<Action>,
) {
    let t = theme::of(ui);
    ui.painter().rect_filled(rect, 0, t.sidebar);
    head(ui, rect.with_max_y(rect.top() + HEAD), scene, memory, out);
    let foot = rect.with_min_y(rect.bottom() - FOOT);
    let middle =
        Rect::from_min_max(pos2(rect.left(), rect.top() + HEAD), pos2(rect.right(), foot.top()));
    list(ui, middle, scene, memory, out);
    safety::show(ui, foot, scene, &mut memory.safety, out);
    if !scene.narrow {
        let edge = LayoutDirection::of(ui).end(rect, 0.5).x;
        ui.painter().vline(edge, rect.y_range(), Stroke::new(1.0, t.line));
    }
    menu::show(ui, scene, &mut memory.menu, out);
}

/// Renders the user's avatar, the search field, and the New and Settings buttons.
fn head(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SidebarState,
    out: &mut Vec<Action>,
) {
    let side = LayoutDirection::of(ui);
    let me = &scene.state.me;
    let at = side.start(rect, 32.0);
    let face = Rect::from_center_size(at, vec2(40.0, 40.0));
    let profile = scene.words.tr("side-profile");
    let mine = widgets::click_area(ui, face, "me", &profile);
    widgets::avatar(ui, at, 32.0, &scene.face(&me.id, &me.name));
    widgets::focus_ring(ui, &mine, face, 20);
    if widgets::tooltip(mine, &profile).clicked() {
        super::settings::open_at(ui.ctx(), super::settings::SettingId::Name);
        out.push(Action::Navigate(Page::Settings));
    }

    let new = scene.words.tr("side-new");
    let new_width = super::groups::parts::button_width(ui, &new) + 10.0;
    let place = side.between(rect, 60.0, rect.width() - 58.0 - new_width);
    let place = Rect::from_center_size(place.center(), vec2(place.width(), 36.0));
    let words = scene.words.tr("search");
    let room = if memory.typed.is_empty() { 0.0 } else { 24.0 };
    return_to_search(ui, scene, memory);
    let before = memory.typed.clone();
    let field =
        Field::new(&mut memory.typed, &words).icon(Icon::Search).end_space(room).show_in(ui, place);
    memory.search_field = Some(field.id);
    if room > 0.0 {
        let clear =
            widgets::icon_button(ui, side.end(place, 18.0), Icon::X, &scene.words.tr("close"));
        if clear.clicked() {
            memory.typed.clear();
            memory.focus_search = true;
        }
    }
    let pressed = |key| ui.input(|input| input.key_pressed(key));
    if field.lost_focus() && Command::Cancel.take(ui, scene.state) {
        memory.typed.clear();
    }
    if field.has_focus() && pressed(Key::ArrowDown) {
        (memory.focus_first_row, memory.is_in_results) = (true, true);
    }
    // A click that opens a result ends this again.
    let is_click_here =
        ui.input(|input| input.pointer.any_click()) && ui.rect_contains_pointer(ui.max_rect());
    memory.is_in_results |= field.lost_focus() && is_click_here;
    if widgets::enter_pressed(ui, &field) {
        if let Some(action) = entries::best_result_action(scene, memory) {
            out.push(action);
            memory.typed.clear();
        } else {
            memory.focus_search = true;
        }
    }
    if memory.focus_search {
        ui.ctx().request_repaint();
    }
    // There is one search at a time, and the chat's search bar has taken it over.
    if scene.state.search.with.is_some() && memory.typed == before && !field.has_focus() {
        memory.typed.clear();
    }
    let elsewhere = scene.state.search.with.is_some() || scene.state.search.query != memory.typed;
    let asks = memory.typed != before || (field.gained_focus() && elsewhere);
    if asks && !(memory.typed.is_empty() && scene.state.search.with.is_some()) {
        out.push(Action::Search(memory.typed.clone(), None));
        memory.scroll_to = Some(0.0);
    }

    let place =
        Rect::from_center_size(side.end(rect, 50.0 + new_width / 2.0), vec2(new_width, 36.0));
    let mut inner = ui.new_child(UiBuilder::new().id_salt("new").max_rect(place));
    if widgets::button(&mut inner, ButtonKind::Tonal, Some(Icon::Plus), &new, Some(new_width))
        .clicked()
    {
        out.push(Action::OpenDialog(Dialog::New));
    }
    let settings = scene.words.tr("settings");
    if widgets::icon_button(ui, side.end(rect, 28.0), Icon::Settings, &settings).clicked() {
        out.push(Action::Navigate(Page::Settings));
    }
}

/// Gives the focus back to the search field, because the composer would take the rest of the query.
fn return_to_search(ui: &Ui, scene: ViewContext<'_>, memory: &mut SidebarState) {
    let has_left = ui.ctx().text_edit_focused() || ui.input(|input| input.pointer.any_pressed());
    memory.is_in_results &= !has_left && !memory.typed.is_empty();
    keyboard::route_typing(
        ui,
        scene.state,
        memory.search_field.filter(|_| memory.is_in_results),
        TypingTarget::Search,
    );
    let is_wanted = std::mem::take(&mut memory.focus_search);
    if let Some(field) = memory.search_field.filter(|_| is_wanted) {
        ui.memory_mut(|all| all.request_focus(field));
    }
}

/// Renders the list. Only visible rows are laid out, because there may be thousands.
fn list(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SidebarState,
    out: &mut Vec<Action>,
) {
    memory.shows_archive = memory.shows_archive && !memory.order.archived(scene.state).is_empty();
    let near: BTreeSet<PersonId> = scene.state.nearby.keys().cloned().collect();
    let before = memory.near.replace(near.clone()).unwrap_or_else(|| near.clone());
    memory.newly_nearby = near.difference(&before).cloned().collect();
    let all = entries::all(ui, rect.width(), scene, memory);
    let near = all.iter().position(|(_, entry)| matches!(entry, SidebarEntry::Nearby(_)));
    let mut seen_to = 0.0;
    let end = all.last().map_or(0.0, |(top, entry)| top + entry.height());
    let mut area = ScrollArea::vertical().id_salt("list").auto_shrink(false);
    if let Some(offset) = memory.scroll_to.take() {
        area = area.vertical_scroll_offset(offset);
    }
    ui.scope_builder(UiBuilder::new().id_salt("rows").max_rect(rect), |ui| {
        ui.set_clip_rect(rect);
        area.show_viewport(ui, |ui, view| {
            seen_to = view.max.y;
            let origin = ui.max_rect().min;
            ui.set_height(end + 12.0);
            let first =
                all.partition_point(|(top, _)| *top < view.min.y - OVERSCAN).saturating_sub(1);
            for (top, entry) in &all[first..] {
                if *top > view.max.y + OVERSCAN {
                    break;
                }
                let size = vec2(rect.width(), entry.height());
                let place = Rect::from_min_size(origin + vec2(0.0, *top), size);
                // A stable id, independent of the rows above.
                let id = ui.scope_id().with(entry.key());
                let row = UiBuilder::new().scope_id(id).max_rect(place);
                ui.scope_builder(row, |ui| rows::show(ui, entry, scene, memory, out));
            }
        });
    });
    let below = near.map(|at| &all[at]).filter(|(top, _)| *top > seen_to - 24.0);
    if let Some((top, _)) = below
        && memory.typed.is_empty()
    {
        let count = scene.state.nearby_without_request().count();
        let words = crate::tr!(scene.words, "side-near-below", count = count);
        if scroll_hint(ui, rect.with_min_y(rect.bottom() - SCROLL_HINT_HEIGHT), &words) {
            memory.scroll_to = Some((top - rect.height() / 2.0).max(0.0));
        }
    }
}

/// Renders a bar at the bottom of the list that points to entries further down. Returns true if it
/// was clicked.
fn scroll_hint(ui: &Ui, rect: Rect, words: &str) -> bool {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let response = widgets::click_area(ui, rect, "below", words);
    let fill = widgets::mix(t.sidebar, t.hover, widgets::hover(ui, &response));
    ui.painter().rect_filled(rect, 0, fill);
    ui.painter().hline(rect.x_range(), rect.top() + 0.5, Stroke::new(1.0, t.line));
    let ink = t.accent;
    let room = rect.width() - 72.0 - 40.0;
    widgets::line(ui, side.start(rect, 72.0), Anchor::Start, Typography::Label, ink, words, room);
    icon(ui, side.end(rect, 24.0), 16.0, Icon::ArrowDown, ink);
    widgets::focus_ring(ui, &response, rect, 0);
    response.clicked()
}
