//! The message view: layout of the visible messages, interaction with them, and paging.

use std::collections::BTreeMap;
use std::sync::Arc;

use eframe::egui::{PointerButton, Rect, Sense, Ui, UiBuilder, pos2};

use super::bubble::{Bubble, Look};
use super::list::{Entry, Key, List};
use super::mark::{self, Text};
use super::roll::{self, Place, Spot, View};
use super::view_state::{Memory, column};
use super::{Talk, links, menu, scroll, steps};
use crate::look::theme::{self, Type};
use crate::look::widgets::{Anchor, words};
use crate::state::{Action, Dialog, End, Thread, Toward};

/// The next page is prefetched when fewer messages than this remain beyond the view.
const AHEAD: usize = 40;
/// Duration of the highlight on a search result.
const LIT_SECONDS: f64 = 2.0;

/// Renders the messages.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    talk: &Talk<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let inside = UiBuilder::new().id_salt(("messages", talk.who)).max_rect(rect);
    ui.scope_builder(inside, |ui| {
        ui.set_clip_rect(rect);
        // Behind everything else, so that a drag between messages also selects text.
        let id = ui.scope_id().with("area");
        let area = ui.interact(rect, id, Sense::DRAG);
        let Some(thread) = talk.scene.state.threads.get(talk.who) else { return };
        let (thread, is_leaving) = thread.in_view();
        if memory.part != thread.part {
            memory.part = thread.part;
            memory.place = std::mem::take(&mut memory.down).then_some(Place::End);
            memory.aim = None;
        }
        memory.whole = match thread.newer {
            End::Reached => true,
            End::Open => false,
            End::Asked => memory.whole,
        };
        let unsent = talk.scene.state.notes.unsent_to(talk.who);
        let list = List::new(thread, unsent, talk.person.missing, memory.whole);
        if list.len() == 0 {
            nothing(ui, rect, talk, thread);
            return;
        }
        if !is_leaving {
            jump(ui, talk, thread, &list, memory, out);
        }
        let column = column(rect);
        let mut bubbles = BTreeMap::new();
        let view = lay_out(ui, rect, talk, &list, memory, &mut bubbles);
        if let Some(marked) = memory.selection {
            for (index, bubble) in &mut bubbles {
                let chars = bubble.entry.text().chars().count();
                bubble.marked = marked.range(&list, *index, chars);
            }
        }
        let texts = paint(ui, talk, &view, column, &bubbles, memory, out);
        mark::select(ui, &area, &list, &texts, talk, memory, out);
        menu::show(ui, talk, &list, memory, out);
        scroll::bar(ui, rect, &list, &view, memory);
        scroll::up(ui, rect, talk, &view, memory);
        scroll::down(ui, rect, talk, &view, memory, out);
        if !is_leaving {
            read_on(talk, thread, &view, list.len(), memory, out);
        }
        see(talk, &view, &bubbles, rect.height(), out);
    });
}

/// Determines the visible bubbles and lays them out.
fn lay_out<'a>(
    ui: &Ui,
    rect: Rect,
    talk: &Talk<'_>,
    list: &List<'a>,
    memory: &mut Memory,
    bubbles: &mut BTreeMap<usize, Bubble<'a>>,
) -> View {
    let width = column(rect).width();
    let mut size = |index| {
        let known = bubbles.get(&index).map(Bubble::size);
        known.unwrap_or_else(|| {
            let bubble = Bubble::new(ui, talk, list, index, width);
            let size = bubble.as_ref().map_or(roll::Size { above: 0.0, body: 0.0 }, Bubble::size);
            bubbles.extend(bubble.map(|bubble| (index, bubble)));
            size
        })
    };
    let height = rect.height();
    let unread = talk.scene.state.threads.get(talk.who).and_then(|thread| thread.first_unread);
    let first = unread.map_or(Place::End, |row| Place::At(Key::Row(row), 64.0));
    let place = match memory.aim {
        Some(row) => Place::At(Key::Row(row), height / 3.0),
        None => memory.place.unwrap_or(first),
    };
    let start = match place {
        Place::End => None,
        Place::At(key, top) => Some((list.find(key), top)),
    };
    let mut view = roll::fill(start, list.len(), height, &mut size);
    // Messages that arrive while the user is away must not push the first of them out of view.
    if !talk.scene.state.looking
        && start.is_none()
        && let Some(row) = unread.filter(|row| memory.held != Some(*row))
        && view.spots.front().is_some_and(|first| list.find(Key::Row(row)) <= first.index)
    {
        memory.held = Some(row);
        view = roll::fill(Some((list.find(Key::Row(row)), 64.0)), list.len(), height, &mut size);
    }
    let by = scroll::wanted(ui, rect, talk) + std::mem::take(&mut memory.push);
    memory.moved = by != 0.0;
    if memory.moved
        && let Some(first) = view.spots.front().copied()
    {
        memory.aim = None;
        view = roll::fill(Some((first.index, first.top + by)), list.len(), height, &mut size);
    }
    // Messages below a search result may still be loading. Hold its position until then.
    if memory.whole || !view.at_end {
        memory.aim = None;
    }
    let anchor = view.spots.iter().find(|spot| spot.top >= 0.0).or_else(|| view.spots.front());
    memory.place = match anchor {
        Some(spot) if !(view.at_end && memory.whole) => {
            Some(Place::At(list.key(spot.index), spot.top))
        }
        _ => Some(Place::End),
    };
    view
}

fn paint(
    ui: &Ui,
    talk: &Talk<'_>,
    view: &View,
    column: Rect,
    bubbles: &BTreeMap<usize, Bubble<'_>>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) -> Vec<Text> {
    let now = ui.input(|input| input.time);
    if let Some((_, until)) = memory.lit {
        if until <= now {
            memory.lit = None;
        } else {
            ui.ctx().request_repaint_after_secs((until - now) as f32);
        }
    }
    let mut texts = Vec::with_capacity(view.spots.len());
    let mut card = None;
    for spot in &view.spots {
        let Some(bubble) = bubbles.get(&spot.index) else { continue };
        let key = bubble.key;
        let open = memory.card.is_some_and(|(of, _)| of == key);
        let look = Look { lit: memory.lit.is_some_and(|(lit, _)| lit == key), open };
        if let Entry::Message(message) = bubble.entry
            && steps::asks_for_carriers(message)
            && memory.asked.insert((key, message.peers))
        {
            out.push(Action::Carriers(message.message_id.clone()));
        }
        let top = column.top() + spot.top;
        let done = bubble.show(ui, talk, column, top, &look);
        if let Some((url, invite)) = done.link {
            let dialog = || Action::Ask(Dialog::Link(links::url(&url)));
            out.push(if invite { Action::Invite(url) } else { dialog() });
        }
        if let Some(foot) = done.foot {
            if open {
                card = Some((key, foot.rect));
            }
            if foot.clicked() {
                card = if open { None } else { Some((key, foot.rect)) };
                out.push(match bubble.entry {
                    Entry::Message(message) if !open => Action::Where(message.message_id.clone()),
                    _ => Action::WhereDone,
                });
            }
        }
        let by_key = done.bubble.clicked() && !done.bubble.clicked_by(PointerButton::Primary);
        if done.bubble.secondary_clicked() || by_key {
            let at = done.bubble.interact_pointer_pos().filter(|_| !by_key);
            let from = at.map_or(done.bubble.rect, |at| Rect::from_min_max(at, at));
            memory.menu = Some((key, from));
        }
        if done.bubble.gained_focus() {
            memory.push = into_view(spot, column.height());
            ui.ctx().request_repaint();
        }
        texts.push(Text {
            key,
            rect: done.bubble.rect,
            at: done.text,
            galley: Arc::clone(&bubble.text),
            clicks: if done.bubble.triple_clicked() {
                3
            } else {
                u32::from(done.bubble.double_clicked()) * 2
            },
        });
    }
    // Close the delivery details when their message scrolls out of view.
    if memory.card.take().is_some() && card.is_none() {
        out.push(Action::WhereDone);
    }
    memory.card = card;
    texts
}

/// Returns the scroll distance that makes a message fully visible.
fn into_view(spot: &Spot, height: f32) -> f32 {
    let (above, below) = (8.0 - spot.top, height - 8.0 - spot.bottom());
    if above > 0.0 { above } else { below.min(0.0).max(above) }
}

/// Jumps to a search result as soon as it is loaded.
fn jump(
    ui: &Ui,
    talk: &Talk<'_>,
    thread: &Thread,
    list: &List<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let Some(row) = talk.scene.state.search.jump else { return };
    let here = list.has(Key::Row(row));
    if !here && thread.older == End::Asked {
        return;
    }
    if here {
        memory.aim = Some(row);
        memory.lit = Some((Key::Row(row), ui.input(|input| input.time) + LIT_SECONDS));
        memory.selection = None;
    }
    out.push(Action::Jumped);
}

/// Prefetches the next page before its messages are in view.
fn read_on(
    talk: &Talk<'_>,
    thread: &Thread,
    view: &View,
    len: usize,
    memory: &Memory,
    out: &mut Vec<Action>,
) {
    let (Some(first), Some(last)) = (view.spots.front(), view.spots.back()) else { return };
    // After a failed page, retry only when the user scrolls.
    let troubled = talk.notice().is_some() && !memory.moved;
    let more = |toward| Action::More(talk.who.clone(), toward);
    if thread.older == End::Open && first.index < AHEAD && !troubled {
        out.push(more(Toward::Older));
    }
    if thread.newer == End::Open && last.index + AHEAD >= len && !troubled {
        out.push(more(Toward::Newer));
    }
}

/// Marks visible messages as read while the user is looking.
fn see(
    talk: &Talk<'_>,
    view: &View,
    bubbles: &BTreeMap<usize, Bubble<'_>>,
    height: f32,
    out: &mut Vec<Action>,
) {
    let state = talk.scene.state;
    if !state.looking || state.dialog.is_some() {
        return;
    }
    let seen = view.spots.iter().rev().filter_map(|spot| {
        let Entry::Message(message) = bubbles.get(&spot.index)?.entry else { return None };
        // For a message taller than the view, seeing its beginning is enough.
        let whole = spot.bottom() <= height + 1.0 || spot.top <= 0.0;
        (whole && message.read == Some(false)).then_some(message.row)
    });
    out.extend(seen.map(|row| Action::Seen(talk.who.clone(), row)));
}

/// Renders the placeholder for an empty conversation.
fn nothing(ui: &Ui, rect: Rect, talk: &Talk<'_>, thread: &Thread) {
    if thread.newer != End::Reached {
        return;
    }
    let t = theme::of(ui);
    let id = if talk.person.has_card { "talk-nothing" } else { "talk-nothing-accepted" };
    let said = talk.scene.words.tell(id, &[("name", talk.short_name.into())]);
    let at = pos2(rect.center().x, rect.center().y);
    words(ui, at, Anchor::Middle, Type::Body, t.soft, &said, column(rect).width());
}
