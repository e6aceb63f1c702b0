//! Renders each kind of sidebar entry.

use eframe::egui::style::ScrollAnimation;
use eframe::egui::text::LayoutJob;
use eframe::egui::{Color32, Key, Rect, Response, Ui, pos2, vec2};
use tortalk_node::control::protocol::{MessageLine, RequestedLine};

use super::entries::{Entry, chosen};
use super::find::excerpt;
use super::menu::Menu;
use super::{Memory, Names, Scene, face};
use crate::look::Side;
use crate::look::icons::{self, Icon, icon};
use crate::look::text::bidi::{self, Width};
use crate::look::theme::{self, Type};
use crate::look::widgets::{self, Anchor};
use crate::say;
use crate::state::{Action, Near, Page, Person, PersonId};
use crate::window::talk::steps;
use crate::words::when;

/// Offset of the text, next to the avatars.
const WORDS: f32 = 64.0;

pub(super) fn show(
    ui: &mut Ui,
    entry: &Entry<'_>,
    scene: Scene<'_>,
    names: &Names,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let response = match entry {
        Entry::Asks(line) => asks(ui, line, scene, names),
        Entry::More(count) => more(ui, *count, scene),
        Entry::Chat(person) => chat(ui, person, scene, names),
        Entry::Near(who) => {
            appear(ui, who, memory);
            near(ui, who, scene, names)
        }
        Entry::Hit(line) => hit(ui, line, &memory.typed, scene),
        Entry::Leads(id, _) => leads(ui, &scene.words.say(id)),
        Entry::Heading(id) => return words(ui, Type::Label, 14.0, &scene.words.say(id)),
        Entry::Quiet(id, _) => return words(ui, Type::Small, 0.0, &scene.words.say(id)),
        Entry::Gap => return,
    };
    if std::mem::take(&mut memory.into_list) {
        response.request_focus();
    }
    if response.gained_focus() {
        // Without animation: the next row is only laid out once this one is in view.
        response.scroll_to_me_animation(None, ScrollAnimation::none());
    }
    if let Entry::Chat(person) = entry
        && let Some((from, by_key)) = asks_for_menu(ui, &response)
    {
        memory.menu = Some(Menu { who: person.id.clone(), from, fresh: true, by_key });
    }
    if response.clicked() {
        match entry {
            Entry::More(_) => memory.all_who_ask = true,
            _ => out.extend(chosen(entry)),
        }
    }
}

/// Fades and slides in a peer that appeared since the last frame.
fn appear(ui: &mut Ui, who: &Near, memory: &Memory) {
    let here = !memory.came.contains(&who.id);
    let share = theme::animate(ui, ui.scope_id().with("here"), here, 0.4);
    if share < 1.0 {
        ui.set_opacity(share);
        ui.add_space(8.0 * (1.0 - share));
    }
}

/// If the row's menu was requested, returns its anchor and true if by keyboard.
fn asks_for_menu(ui: &Ui, row: &Response) -> Option<(Rect, bool)> {
    if row.secondary_clicked() {
        let at = row.interact_pointer_pos().unwrap_or_else(|| row.rect.center());
        return Some((Rect::from_min_max(at, at), false));
    }
    let asked = ui.input(|input| {
        input.key_pressed(Key::Menu) || (input.modifiers.shift && input.key_pressed(Key::F10))
    });
    (row.has_focus() && asked).then_some((row.rect, true))
}

/// Renders non-interactive text.
fn words(ui: &mut Ui, step: Type, above: f32, text: &str) {
    let rect = ui.max_rect().shrink2(vec2(16.0, 0.0));
    let soft = theme::of(ui).soft;
    widgets::flow(ui, rect.with_min_y(rect.top() + above), step, soft, text);
}

/// Renders a link in the accent colour.
fn leads(ui: &mut Ui, text: &str) -> Response {
    let t = theme::of(ui);
    let rect = ui.max_rect();
    let response = widgets::hit(ui, rect.shrink2(vec2(8.0, 2.0)), "leads", text);
    let at = Side::of(ui).start(rect, 16.0);
    widgets::line(ui, at, Anchor::Start, Type::Label, t.accent, text, rect.width() - 32.0);
    widgets::focus_ring(ui, &response, response.rect, 6);
    response
}

fn name_or_somebody<'a>(name: &'a str, somebody: &'a str) -> &'a str {
    if name.trim().is_empty() { somebody } else { name }
}

/// Renders a name, followed by digits if another user shares it. Returns its end as a distance from
/// the start, and true if it was truncated.
fn name(
    ui: &Ui,
    row: Rect,
    (y, room): (f32, f32),
    step: Type,
    (name, digits): (&str, Option<&str>),
) -> (f32, bool) {
    let t = theme::of(ui);
    let side = Side::of(ui);
    let tail = digits.map(|digits| widgets::galley(ui, Type::Small, t.soft, digits, 200.0, 1));
    let taken = tail.as_ref().map_or(0.0, |tail| tail.size().x + 6.0);
    let words = widgets::galley(ui, step, t.text, name, room - taken, 1);
    let (cut, width) = (words.elided, words.size().x);
    let put = |x: f32, galley: std::sync::Arc<eframe::egui::Galley>| {
        let start = side.start(row, x).x;
        let left = if side.is_rtl() { start - galley.size().x } else { start };
        widgets::paint(ui, pos2(left, row.top() + y - galley.size().y / 2.0), galley);
    };
    put(WORDS, words);
    if let Some(tail) = tail {
        put(WORDS + width + 6.0, tail);
    }
    (WORDS + width + taken, cut)
}

fn chat(ui: &mut Ui, person: &Person, scene: Scene<'_>, names: &Names) -> Response {
    let t = theme::of(ui);
    let side = Side::of(ui);
    let muted = scene.state.notes.is_muted(&person.id);
    let last = Last::of(t, person, scene);
    let time = person.last.as_ref().map(|last| when::short(scene.words, last.stored_at, scene.now));
    let open = scene.state.open_chat() == Some(&person.id);
    let said = chat_said(person, &last, time.as_deref(), muted, scene);
    let (row, response, fill) = widgets::list_row(ui, 64.0, &said, open && !scene.narrow);

    let at = side.start(row, 30.0);
    widgets::avatar(ui, at, 44.0, &face(&person.id, &person.name));
    if person.is_online() {
        widgets::here_dot(ui, at, 44.0, fill);
    }

    let (top, bottom) = (22.0, 43.0);
    let time = time.map_or(0.0, |time| {
        let at = side.at_end(row, 12.0, top);
        widgets::line(ui, at, Anchor::End, Type::Small, t.soft, &time, 80.0).width() + 8.0
    });
    let marks = 20.0 * (f32::from(u8::from(person.verified)) + f32::from(u8::from(muted)));
    let room = row.width() - WORDS - 12.0 - time - marks;
    let shown = (person.name.as_str(), names.digits(&person.name, person.id.as_str()));
    let (mut x, cut) = name(ui, row, (top, room), Type::Strong, shown);
    if person.verified {
        icon(ui, side.at(row, x + 12.0, top), 14.0, Icon::BadgeCheck, t.good);
        x += 20.0;
    }
    if muted {
        icon(ui, side.at(row, x + 12.0, top), 14.0, Icon::BellOff, t.soft);
    }

    let mut end = 12.0;
    if person.unread > 0 {
        let count = if person.unread > 999 { "999+".to_owned() } else { person.unread.to_string() };
        end += widgets::badge(ui, side.at_end(row, end, bottom), &count).width() + 8.0;
    } else if let Some(state) = last.state {
        let at = side.at_end(row, end + 8.0, bottom);
        icons::state(ui, at, 16.0, state, state.color(t));
        end += 24.0;
    }
    let mut start = WORDS;
    if let Some((lead, ink)) = &last.lead {
        let at = side.at(row, start, bottom);
        let put = widgets::line(ui, at, Anchor::Start, Type::Label, *ink, lead, 120.0);
        start += put.width() + 4.0;
    }
    let ink = if person.unread > 0 { t.text } else { t.soft };
    let room = row.width() - start - end;
    let at = side.at(row, start, bottom);
    widgets::line(ui, at, Anchor::Start, Type::Small, ink, &last.text, room);
    if cut { widgets::tip(response, &person.name) } else { response }
}

/// The preview line below a name.
struct Last {
    /// A prefix in its own colour.
    lead: Option<(String, Color32)>,
    text: String,
    state: Option<icons::State>,
}

impl Last {
    fn of(t: &theme::Tokens, person: &Person, scene: Scene<'_>) -> Self {
        let say = |id| scene.words.say(id).into_owned();
        let open = scene.state.open_chat() == Some(&person.id);
        let draft = scene.state.notes.draft(&person.id).trim();
        if !draft.is_empty() && !open {
            let lead = Some((say("side-draft"), t.accent));
            return Self { lead, text: one_line(draft), state: None };
        }
        if let Some(unsent) = scene.state.notes.unsent_to(&person.id).last() {
            let lead = Some((say("side-unsent"), t.bad));
            let state = Some(icons::State::Failed);
            return Self { lead, text: one_line(&unsent.text), state };
        }
        let Some(last) = &person.last else {
            let id = if person.has_card { "side-nothing-yet" } else { "side-not-accepted" };
            return Self { lead: None, text: say(id), state: None };
        };
        let text = last.text.as_deref().map_or_else(|| say("side-needs-update"), one_line);
        Self { lead: None, text, state: last.state.is_some().then(|| steps::sign(last)) }
    }
}

fn chat_said(
    person: &Person,
    last: &Last,
    time: Option<&str>,
    muted: bool,
    scene: Scene<'_>,
) -> String {
    let say = |id| scene.words.say(id).into_owned();
    let mut said = vec![person.name.clone()];
    let lead = last.lead.as_ref().map(|(lead, _)| format!("{lead} ")).unwrap_or_default();
    said.push(format!("{lead}{}", last.text));
    said.extend(time.map(str::to_owned));
    if person.unread > 0 {
        said.push(say!(scene.words, "side-unread", count = person.unread));
    }
    for (so, id) in [
        (person.is_online(), "side-here"),
        (person.verified, "side-verified"),
        (muted, "side-muted"),
    ] {
        said.extend(so.then(|| say(id)));
    }
    said.join(", ")
}

/// Shortens a text to what one line can show.
fn one_line(text: &str) -> String {
    text.split_whitespace().take(40).collect::<Vec<_>>().join(" ").chars().take(200).collect()
}

fn asks(ui: &mut Ui, line: &RequestedLine, scene: Scene<'_>, names: &Names) -> Response {
    let t = theme::of(ui);
    let side = Side::of(ui);
    let id = PersonId::new(&line.identity);
    let somebody = scene.words.say("side-somebody");
    let shown = name_or_somebody(&line.own_name, &somebody);
    let says = scene.words.say("side-says-hello");
    let chosen = scene.state.page == Page::Request(id.clone());
    let said = format!("{shown}, {}", scene.words.say("side-asks"));
    let (row, response, fill) = widgets::list_row(ui, 56.0, &said, chosen);
    let at = side.start(row, 30.0);
    widgets::avatar(ui, at, 36.0, &face(&id, &line.own_name));
    let hand = at + side.v(13.0, 13.0);
    ui.painter().circle_filled(hand, 10.0, fill);
    icon(ui, hand, 14.0, Icon::Hand, t.accent);
    let digits = names.digits(&line.own_name, &line.identity);
    let room = row.width() - WORDS - 40.0;
    let (_, cut) = name(ui, row, (19.0, room), Type::Strong, (shown, digits));
    let at = side.at(row, WORDS, 38.0);
    widgets::line(ui, at, Anchor::Start, Type::Label, t.accent, &says, room);
    icon(ui, side.end(row, 18.0), 16.0, Icon::ChevronForward, t.soft);
    if cut { widgets::tip(response, shown) } else { response }
}

fn more(ui: &mut Ui, count: usize, scene: Scene<'_>) -> Response {
    let t = theme::of(ui);
    let side = Side::of(ui);
    let words = say!(scene.words, "side-ask-more", count = count);
    let (row, response, _) = widgets::list_row(ui, 48.0, &words, false);
    let at = side.start(row, 30.0);
    ui.painter().circle_filled(at, 16.0, t.chosen);
    icon(ui, at, 18.0, Icon::Hand, t.accent);
    let room = row.width() - WORDS - 40.0;
    widgets::line(ui, side.start(row, WORDS), Anchor::Start, Type::Strong, t.text, &words, room);
    icon(ui, side.end(row, 18.0), 16.0, Icon::ChevronDown, t.soft);
    response
}

fn near(ui: &mut Ui, who: &Near, scene: Scene<'_>, names: &Names) -> Response {
    let t = theme::of(ui);
    let side = Side::of(ui);
    let somebody = scene.words.say("side-somebody");
    let shown = name_or_somebody(&who.name, &somebody);
    let does = scene.words.say(if who.wants_contact { "side-add-back" } else { "side-say-hello" });
    let chosen = scene.state.page == Page::Hello(who.id.clone());
    let said = format!("{shown}, {}, {does}", scene.words.say("side-here"));
    let (row, response, fill) = widgets::list_row(ui, 48.0, &said, chosen);
    let at = side.start(row, 30.0);
    widgets::avatar(ui, at, 32.0, &face(&who.id, &who.name));
    widgets::here_dot(ui, at, 32.0, fill);
    let at = side.end(row, 12.0);
    let does = widgets::line(ui, at, Anchor::End, Type::Label, t.accent, &does, 120.0);
    let room = row.width() - WORDS - does.width() - 24.0;
    let digits = names.digits(&who.name, who.id.as_str());
    let (_, cut) = name(ui, row, (24.0, room), Type::Body, (shown, digits));
    if cut { widgets::tip(response, shown) } else { response }
}

/// Renders a search result with its matches highlighted.
fn hit(ui: &mut Ui, line: &MessageLine, searched: &str, scene: Scene<'_>) -> Response {
    let t = theme::of(ui);
    let side = Side::of(ui);
    let text = line.text.as_deref().unwrap_or_default();
    let found = excerpt(text, searched);
    let mine = line.direction == "out";
    let id = PersonId::new(&line.identity);
    let who = scene.state.name_of(&id);
    let who = if who.is_empty() { line.name.as_str() } else { who };
    let time = when::short(scene.words, line.sent_at, scene.now);
    let said = format!("{who}, {}, {time}", found.text);
    let (row, response, _) = widgets::list_row(ui, 64.0, &said, false);
    widgets::avatar(ui, side.start(row, 30.0), 32.0, &face(&id, who));
    let at = side.at_end(row, 12.0, 22.0);
    let time = widgets::line(ui, at, Anchor::End, Type::Small, t.soft, &time, 80.0).width();
    let room = row.width() - WORDS - 12.0 - time - 8.0;
    name(ui, row, (22.0, room), Type::Strong, (who, None));

    let room = row.width() - WORDS - 12.0;
    let mut job = LayoutJob::default();
    if mine {
        let you = scene.words.say("side-you");
        job.append(&format!("{you} "), 0.0, Type::Small.format(t.soft));
    }
    let mut from = 0;
    for mark in &found.marks {
        job.append(&found.text[from..mark.start], 0.0, Type::Small.format(t.soft));
        job.append(&found.text[mark.clone()], 0.0, Type::Label.format(t.accent));
        from = mark.end;
    }
    job.append(&found.text[from..], 0.0, Type::Small.format(t.soft));
    job.wrap = Type::Small.job("", t.soft, room, 1).wrap;
    let galley = bidi::layout(ui, job, Width::Fit);
    let start = side.start(row, WORDS).x;
    let left = if side.is_rtl() { start - galley.size().x } else { start };
    widgets::paint(ui, pos2(left, row.top() + 43.0 - galley.size().y / 2.0), galley);
    response
}
