//! The message view: layout of the visible messages, interaction with them, and paging.

use std::collections::BTreeMap;
use std::sync::Arc;

use eframe::egui::{PointerButton, Rect, Sense, Shape, Ui, UiBuilder, vec2};
use tortalk_node::control::protocol::MessageAction as Offered;

use super::bubble::{Bubble, BubbleHighlight, BubbleResponse};
use super::list::{BubbleKey, MessageList};
use super::menu::MessageMenu;
use super::selection_input::{self, VisibleText};
use super::view_state::{MessageViewState, column};
use super::virtual_list::{self, ScrollAnchor, Viewport, VisibleBubble};
use super::{ChatContext, hover_buttons, menu, multi_select, reaction_picker, scroll};
use crate::design::keys::is_menu_key_pressed;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{galley, wrapped_label};
use crate::state::{Action, Dialog, LoadState, MessageAction, PageDirection, Thread};
use crate::window::groups::member_menu::{self, MemberMenu};

/// The next page is prefetched when fewer messages than this remain beyond the view.
const PREFETCH_MARGIN: usize = 40;
/// The distance of the first unread message from the top of the view, below its divider.
const UNREAD_TOP: f32 = 64.0;
/// The height of a bubble's last line. With less of it in view, the message cannot be read.
pub(super) const LAST_LINE: f32 = 24.0;
/// Duration of the highlight on a search result.
const HIGHLIGHT_SECONDS: f64 = 2.0;

/// Renders the messages.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    let inside = UiBuilder::new().id_salt(("messages", talk.who)).max_rect(rect);
    ui.scope_builder(inside, |ui| {
        ui.set_clip_rect(rect);
        // Behind everything else, so that a drag between messages also selects text.
        let id = ui.scope_id().with("area");
        let area = ui.interact(rect, id, Sense::DRAG);
        let Some(thread) = talk.scene.state.thread_of(talk.who) else { return };
        let (thread, is_leaving) = thread.in_view();
        if memory.part != thread.generation {
            memory.part = thread.generation;
            memory.anchor = std::mem::take(&mut memory.open_at_end).then_some(ScrollAnchor::End);
            (memory.jump_target, memory.following) = (None, None);
        }
        memory.has_newest = match thread.newer {
            LoadState::Complete => true,
            LoadState::MayHaveMore => false,
            LoadState::Loading => memory.has_newest,
        };
        let unsent = talk.scene.state.notes.unsent_to(talk.who);
        let list = MessageList::new(thread, unsent, talk.person.missing, memory.has_newest);
        // Each of the folded lines can be selected by itself.
        let list = match talk.scene.state.selection {
            Some(_) => list.with_albums(),
            None => list.with_albums().with_folds(&memory.unfolded),
        };
        if list.len() == 0 {
            (memory.menu, memory.selection) = (None, None);
            reaction_picker::interrupt(memory, out);
            empty_placeholder(ui, rect, talk, thread);
            return;
        }
        if !is_leaving {
            jump(ui, talk, thread, &list, memory, out);
        }
        let selected = talk.scene.state.selection.as_ref();
        let column = multi_select::message_column(ui, column(rect), talk);
        let mut bubbles = BTreeMap::new();
        let view = lay_out(ui, rect, talk, &list, memory, &mut bubbles);
        if let Some(marked) = memory.selection {
            for (index, bubble) in &mut bubbles {
                let chars = bubble.shown.chars().count();
                bubble.selected = marked.range(&list, *index, chars);
            }
        }
        let backdrop = ui.painter().add(Shape::Noop);
        let texts = paint(ui, talk, &view, column, &bubbles, memory, out);
        if let Some(selected) = selected {
            memory.selection = None;
            let highlights = multi_select::rows(ui, talk, &list, &texts, selected, memory, out);
            ui.painter().set(backdrop, highlights);
        } else {
            selection_input::select(ui, &area, &list, &texts, talk, memory, out);
        }
        reaction_picker::show(ui, talk, &list, memory, out);
        menu::show(ui, talk, &list, memory, out);
        member_menu::show(ui, talk.scene, talk.who, &mut memory.member_menu, out);
        scroll::bar(ui, rect, &list, &view, memory);
        scroll::unread_above_button(ui, rect, talk, (&list, &view), memory);
        scroll::jump_to_latest_button(ui, rect, talk, (&list, &view), memory, out);
        if !is_leaving {
            prefetch(talk, thread, &view, &list, memory, out);
        }
        mark_visible_as_read(talk, &view, &bubbles, rect.height(), out);
    });
}

/// Determines the visible bubbles and lays them out.
fn lay_out<'a>(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    list: &MessageList<'a>,
    memory: &mut MessageViewState,
    bubbles: &mut BTreeMap<usize, Bubble<'a>>,
) -> Viewport {
    let width = multi_select::message_column(ui, column(rect), talk).width();
    let mut size = |index| {
        let known = bubbles.get(&index).map(Bubble::size);
        known.unwrap_or_else(|| {
            let bubble = Bubble::new(ui, talk, list, index, width);
            let size = bubble
                .as_ref()
                .map_or(virtual_list::BubbleHeight { above: 0.0, body: 0.0 }, Bubble::size);
            bubbles.extend(bubble.map(|bubble| (index, bubble)));
            size
        })
    };
    let height = rect.height();
    let thread = talk.scene.state.thread_of(talk.who);
    // A new window has no position, and the divider was removed when the old one closed.
    let unread = thread.and_then(|thread| thread.first_unread).or_else(|| first_unread(list, 0));
    let first =
        unread.map_or(ScrollAnchor::End, |row| ScrollAnchor::At(BubbleKey::Row(row), UNREAD_TOP));
    let place = match memory.jump_target {
        Some(row) => ScrollAnchor::At(BubbleKey::Row(row), height / 3.0),
        None => memory.anchor.unwrap_or(first),
    };
    let start = match place {
        ScrollAnchor::End => None,
        ScrollAnchor::At(key, top) => Some((list.find(key), top)),
    };
    let mut view = virtual_list::fill(start, list.len(), height, &mut size);
    // A view that follows the end must not push an unread message out at the top. Any number of
    // them can arrive between two frames, because a minimised window is not painted.
    let newest = thread.and_then(Thread::last_row);
    if start.is_none()
        && let Some((top, _)) = memory.following.filter(|(_, known)| *known != newest)
        && let Some(row) = first_unread(list, list.find(top))
        && view.spots.front().is_some_and(|first| list.find(BubbleKey::Row(row)) <= first.index)
    {
        view = virtual_list::fill(
            Some((list.find(BubbleKey::Row(row)), UNREAD_TOP)),
            list.len(),
            height,
            &mut size,
        );
    }
    let by = scroll::requested_delta(ui, rect, talk) + std::mem::take(&mut memory.pending_scroll);
    memory.moved = by != 0.0;
    if memory.moved
        && let Some(first) = view.spots.front().copied()
    {
        memory.jump_target = None;
        view =
            virtual_list::fill(Some((first.index, first.top + by)), list.len(), height, &mut size);
    }
    // Messages below a search result may still be loading. Hold its position until then.
    if memory.has_newest || !view.at_end {
        memory.jump_target = None;
    }
    let anchor = view.spots.iter().find(|spot| spot.top >= 0.0).or_else(|| view.spots.front());
    memory.anchor = match anchor {
        Some(spot) if !(view.at_end && memory.has_newest) => {
            Some(ScrollAnchor::At(list.key(spot.index), spot.top))
        }
        _ => Some(ScrollAnchor::End),
    };
    let follows = view.at_end && memory.has_newest;
    memory.following = anchor.filter(|_| follows).map(|spot| (list.key(spot.index), newest));
    view
}

/// Returns the row of the first unread message at or below an index.
fn first_unread(list: &MessageList<'_>, from: usize) -> Option<u64> {
    let mut items = (from..list.len()).flat_map(|index| list.items(index));
    items.find(|item| item.message.read == Some(false)).map(|item| item.message.row)
}

fn paint(
    ui: &Ui,
    talk: &ChatContext<'_>,
    view: &Viewport,
    column: Rect,
    bubbles: &BTreeMap<usize, Bubble<'_>>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) -> Vec<VisibleText> {
    let now = ui.input(|input| input.time);
    if let Some((_, until)) = memory.highlight {
        if until <= now {
            memory.highlight = None;
        } else {
            ui.ctx().request_repaint_after_secs((until - now) as f32);
        }
    }
    let mut texts = Vec::with_capacity(view.spots.len());
    let mut card = None;
    for spot in &view.spots {
        let Some(bubble) = bubbles.get(&spot.index) else { continue };
        let key = bubble.key;
        let open = memory.open_details.is_some_and(|(of, _)| of == key);
        let look = BubbleHighlight {
            is_search_result: memory.highlight.is_some_and(|(lit, _)| lit == key),
            open,
            menu_tile: memory.menu.as_ref().filter(|menu| menu.is_on_tile).map(|menu| menu.key),
        };
        let top = column.top() + spot.top;
        let done = bubble.show(ui, talk, column, top, &look, out);
        if talk.scene.state.selection.is_none() {
            handle_clicks(talk, bubble, &done, memory, out);
            hover_buttons::show(ui, talk, bubble, done.bubble.rect, column, memory, out);
        }
        if let Some(foot) = done.foot {
            if open {
                card = Some((key, foot.rect));
            }
            if foot.clicked() {
                card = if open { None } else { Some((key, foot.rect)) };
                out.push(match open {
                    true => Action::CloseDeliveryDetails,
                    false => memory.show_delivery(key, foot.rect, &bubble.items),
                });
            }
        }
        if done.bubble.gained_focus() {
            memory.pending_scroll = into_view(spot, column.height());
            ui.ctx().request_repaint();
        }
        texts.push(VisibleText {
            key,
            rect: done.bubble.rect,
            at: done.text,
            galley: Arc::clone(&bubble.text),
            tiles: done.tiles.iter().map(|(row, tile)| (*row, tile.rect)).collect(),
            clicks: if done.bubble.triple_clicked() {
                3
            } else {
                u32::from(done.bubble.double_clicked()) * 2
            },
        });
    }
    // Close the delivery details when their message scrolls out of view.
    if memory.open_details.take().is_some() && card.is_none() {
        out.push(Action::CloseDeliveryDetails);
    }
    memory.open_details = card;
    texts
}

/// Handles clicks on a bubble's links, quote and reactions, and requests for its menu.
fn handle_clicks(
    talk: &ChatContext<'_>,
    bubble: &Bubble<'_>,
    done: &BubbleResponse,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    if let Some((url, invite)) = &done.link {
        let dialog = || Action::OpenDialog(Dialog::Link(tortalk_markup::links::url(url)));
        out.push(if *invite { Action::Invite(url.clone()) } else { dialog() });
    }
    if done.unfold_clicked {
        memory.unfolded.extend(bubble.items.iter().map(|item| item.message.row));
        done.bubble.ctx.request_repaint();
    }
    if let Some(item) = bubble.entry.item() {
        if let Some(from) = &done.author_clicked {
            memory.member_menu =
                Some(MemberMenu::new(&item.view().author.identity, from.rect, from));
        }
        let quoted = item.reply_to.as_ref().filter(|_| done.quote_clicked);
        out.extend(
            quoted.map(|quote| talk.action(MessageAction::ShowQuoted(quote.message_id.clone()))),
        );
        let emoji = done.reaction_clicked.as_deref().filter(|_| talk.permits(item, Offered::React));
        out.extend(emoji.map(|emoji| reaction_picker::toggle(talk, item, emoji)));
    }
    let by_key = done.bubble.clicked() && !done.bubble.clicked_by(PointerButton::Primary)
        || done.bubble.has_focus() && is_menu_key_pressed(&done.bubble.ctx);
    // The quote, the links and the delivery state lie above the bubble and take its clicks.
    let by_pointer = done.bubble.contains_pointer()
        && done.bubble.ctx.input(|input| input.pointer.secondary_clicked());
    let tile = done.tiles.iter().find(|(_, tile)| match by_pointer {
        true => tile.contains_pointer(),
        false => tile.has_focus() && is_menu_key_pressed(&tile.ctx),
    });
    if by_pointer || by_key || tile.is_some() {
        let (key, whole) = tile.map_or((bubble.key, done.bubble.rect), |(row, tile)| {
            (BubbleKey::Row(*row), tile.rect)
        });
        let at = done.bubble.ctx.pointer_interact_pos().filter(|_| by_pointer);
        let from = at.map_or(whole, |at| Rect::from_min_max(at, at));
        memory.menu =
            Some(MessageMenu::new(key, from).on_tile(tile.is_some()).with_focus(!by_pointer));
    }
}

/// Returns the scroll distance that makes a message fully visible.
fn into_view(spot: &VisibleBubble, height: f32) -> f32 {
    let (above, below) = (8.0 - spot.top, height - 8.0 - spot.bottom());
    if above > 0.0 { above } else { below.min(0.0).max(above) }
}

/// Jumps to a search result as soon as it is loaded.
fn jump(
    ui: &Ui,
    talk: &ChatContext<'_>,
    thread: &Thread,
    list: &MessageList<'_>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    let Some(row) = talk.scene.state.search.jump else { return };
    let here = list.has(BubbleKey::Row(row));
    if !here && thread.older == LoadState::Loading {
        return;
    }
    if here {
        memory.jump_target = Some(row);
        let key = list.key(list.find(BubbleKey::Row(row)));
        memory.highlight = Some((key, ui.input(|input| input.time) + HIGHLIGHT_SECONDS));
        memory.selection = None;
    }
    out.push(Action::Jumped);
}

/// Prefetches the next page before its messages are in view.
fn prefetch(
    talk: &ChatContext<'_>,
    thread: &Thread,
    view: &Viewport,
    list: &MessageList<'_>,
    memory: &MessageViewState,
    out: &mut Vec<Action>,
) {
    let (Some(first), Some(last)) = (view.spots.front(), view.spots.back()) else { return };
    // Not in bubbles: with albums, both ends would be near, and each page would evict the other.
    let above = list.items_before(first.index).len();
    let below = thread.messages.len() - list.items_before(last.index + 1).len();
    // After a failed page, retry only when the user scrolls.
    let troubled = talk.error().is_some() && !memory.moved;
    let more = |toward| Action::LoadPage(talk.who.clone(), toward);
    if thread.older == LoadState::MayHaveMore && above < PREFETCH_MARGIN && !troubled {
        out.push(more(PageDirection::Older));
    }
    if thread.newer == LoadState::MayHaveMore && below < PREFETCH_MARGIN && !troubled {
        out.push(more(PageDirection::Newer));
    }
}

/// Marks visible messages as read while the user is looking.
fn mark_visible_as_read(
    talk: &ChatContext<'_>,
    view: &Viewport,
    bubbles: &BTreeMap<usize, Bubble<'_>>,
    height: f32,
    out: &mut Vec<Action>,
) {
    let state = talk.scene.state;
    if !state.host.is_attended || state.dialog.is_some() {
        return;
    }
    let seen = view.spots.iter().rev().filter_map(|spot| {
        let bubble = bubbles.get(&spot.index)?;
        let item = bubble.entry.item()?;
        let is_end_in_view = (LAST_LINE..=height + 1.0).contains(&spot.bottom());
        // For a message taller than the view, seeing its beginning is enough.
        let fills_view = spot.top <= UNREAD_TOP && spot.bottom() > height;
        // Most of a picture shows what it is. A caption would be in the hidden part.
        let shown = spot.bottom().min(height) - spot.top.max(0.0);
        let is_bare_file = item.file.is_some() && bubble.shown.is_empty();
        let is_recognisable = is_bare_file && shown >= (spot.bottom() - spot.top) * 2.0 / 3.0;
        (is_end_in_view || fills_view || is_recognisable).then_some(&bubble.items)
    });
    let unread = seen.flatten().filter(|item| item.message.read == Some(false));
    out.extend(unread.map(|item| Action::MarkRead(talk.who.clone(), item.message.row)));
}

/// Renders the placeholder for an empty conversation.
fn empty_placeholder(ui: &mut Ui, rect: Rect, talk: &ChatContext<'_>, thread: &Thread) {
    // A banner or the composer's place says why nothing can be sent.
    if thread.newer != LoadState::Complete || talk.person.is_unasked() || talk.person.is_blocked() {
        return;
    }
    if talk.scene.state.view_of(talk.who).is_some_and(|view| view.waiting.is_some()) {
        return;
    }
    let t = theme::of(ui);
    let id = match (talk.who.is_note_to_self(), talk.scene.state.has_accepted(talk.person)) {
        (true, _) => "chat-notes-empty",
        (false, true) => "talk-nothing",
        (false, false) => "talk-nothing-accepted",
    };
    let said = talk.scene.words.format(id, &[("name", talk.short_name.into())]);
    let size = galley(ui, Typography::Body, t.soft, &said, column(rect).width(), usize::MAX).size();
    let place = Rect::from_center_size(rect.center(), size + vec2(1.0, 0.0));
    wrapped_label(ui, place, Typography::Body, t.soft, &said);
}
