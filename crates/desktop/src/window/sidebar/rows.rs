//! Renders each kind of sidebar entry.

use eframe::egui::style::ScrollAnimation;
use eframe::egui::text::LayoutJob;
use eframe::egui::{Color32, Rect, Response, Ui, Vec2, pos2, vec2};
use tortalk_node::control::protocol::{ContentKind, RequestedLine, TimelineItem};

use super::entries::{SidebarEntry, click_action};
use super::menu::RowMenu;
use super::{SidebarState, ViewContext};
use crate::design::LayoutDirection;
use crate::design::icons::{self, Icon, icon};
use crate::design::keys::is_menu_key_pressed;
use crate::design::text::bidi::{self, RtlAlign};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor};
use crate::i18n::time_format;
use crate::state::{Action, NearbyPeer, Page, Person, PersonId, Unsent};
use crate::tr;
use crate::window::chat::steps;
use crate::window::conversation::timer_change;
use crate::window::file_text;
use crate::window::matching::excerpt;
use crate::window::people::portrait::Portrait;
use crate::window::thumbnail::Thumbnail;
use crate::window::{preview, settings};

/// Offset of the text, next to the avatars.
const TEXT_OFFSET: f32 = 64.0;

pub(super) fn show(
    ui: &mut Ui,
    entry: &SidebarEntry<'_>,
    scene: ViewContext<'_>,
    memory: &mut SidebarState,
    out: &mut Vec<Action>,
) {
    let response = match entry {
        SidebarEntry::Request(line) => request_row(ui, line, scene),
        SidebarEntry::MoreRequests(count) => more_requests_row(ui, *count, scene),
        SidebarEntry::Chat(person) => chat(ui, person, scene),
        SidebarEntry::NoteToSelf => {
            icon_row(ui, Icon::NotebookPen, &scene.words.tr("chat-note-to-self"))
        }
        SidebarEntry::Archive(count) => {
            let text = tr!(scene.words, "chat-archived", count = *count);
            let response = icon_row(ui, Icon::Archive, &text);
            unread_badge(
                ui,
                LayoutDirection::of(ui).end(response.rect, 12.0),
                scene.state.unread_archived(),
                false,
            );
            response
        }
        SidebarEntry::LeaveArchive => {
            icon_row(ui, Icon::ArrowBack, &scene.words.tr("chat-archive-back"))
        }
        SidebarEntry::Nearby(who) => {
            appear(ui, who, memory);
            nearby_row(ui, who, scene)
        }
        SidebarEntry::Hit(line) => search_result_row(ui, line, &memory.typed, scene, out),
        SidebarEntry::Link(id, _) | SidebarEntry::SettingLink(id, _) => {
            link_row(ui, &scene.words.tr(id))
        }
        SidebarEntry::Heading(id) => {
            return plain_text(ui, Typography::Label, 14.0, &scene.words.tr(id));
        }
        SidebarEntry::Info(id, _) => {
            return plain_text(ui, Typography::Small, 0.0, &scene.words.tr(id));
        }
        SidebarEntry::Gap => return,
    };
    if std::mem::take(&mut memory.focus_first_row) {
        response.request_focus();
    }
    if response.gained_focus() {
        // Without animation: the next row is only laid out once this one is in view.
        response.scroll_to_me_animation(None, ScrollAnimation::none());
    }
    if let SidebarEntry::Chat(person) = entry
        && let Some((from, by_key)) = menu_request(ui, &response)
    {
        memory.menu = Some(RowMenu { who: person.id.clone(), from, fresh: true, by_key });
    }
    if response.clicked() {
        memory.is_in_results = false;
        match entry {
            SidebarEntry::MoreRequests(_) => memory.requests_expanded = true,
            SidebarEntry::Archive(_) | SidebarEntry::LeaveArchive => {
                (memory.shows_archive, memory.scroll_to) = (!memory.shows_archive, Some(0.0));
                ui.ctx().request_repaint();
            }
            SidebarEntry::SettingLink(_, setting) => {
                settings::open_at(ui.ctx(), *setting);
                out.extend(click_action(entry));
            }
            _ => out.extend(click_action(entry)),
        }
    }
}

/// Fades and slides in a peer that appeared since the last frame.
fn appear(ui: &mut Ui, who: &NearbyPeer, memory: &SidebarState) {
    let here = !memory.newly_nearby.contains(&who.id);
    let share = theme::animate(ui, ui.scope_id().with("here"), here, 0.4);
    if share < 1.0 {
        ui.set_opacity(share);
        ui.add_space(8.0 * (1.0 - share));
    }
}

/// If the row's menu was requested, returns its anchor and true if by keyboard.
fn menu_request(ui: &Ui, row: &Response) -> Option<(Rect, bool)> {
    if row.secondary_clicked() {
        let at = row.interact_pointer_pos().unwrap_or_else(|| row.rect.center());
        return Some((Rect::from_min_max(at, at), false));
    }
    (row.has_focus() && is_menu_key_pressed(ui.ctx())).then_some((row.rect, true))
}

/// Renders non-interactive text.
fn plain_text(ui: &mut Ui, step: Typography, above: f32, text: &str) {
    let rect = ui.max_rect().shrink2(vec2(16.0, 0.0));
    let soft = theme::of(ui).soft;
    widgets::wrapped_label(ui, rect.with_min_y(rect.top() + above), step, soft, text);
}

/// Renders a link in the accent colour.
fn link_row(ui: &mut Ui, text: &str) -> Response {
    let t = theme::of(ui);
    let rect = ui.max_rect();
    let response = widgets::click_area(ui, rect.shrink2(vec2(8.0, 2.0)), "leads", text);
    let at = LayoutDirection::of(ui).start(rect, 16.0);
    widgets::line(ui, at, Anchor::Start, Typography::Label, t.accent, text, rect.width() - 32.0);
    widgets::focus_ring(ui, &response, response.rect, 6);
    response
}

/// Renders a row that leads to another list or chat.
fn icon_row(ui: &mut Ui, glyph: Icon, text: &str) -> Response {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let (row, response, _) = widgets::list_row(ui, 40.0, text, false);
    icon(ui, side.start(row, 30.0), 18.0, glyph, t.soft);
    let (at, room) = (side.start(row, TEXT_OFFSET), row.width() - TEXT_OFFSET - 12.0);
    widgets::line(ui, at, Anchor::Start, Typography::Body, t.soft, text, room);
    response
}

/// Renders the number of unread messages, if there are any, and returns the badge's width.
fn unread_badge(ui: &mut Ui, at: eframe::egui::Pos2, unread: u64, is_muted: bool) -> f32 {
    let t = theme::of(ui);
    let colors = if is_muted { (t.soft, t.page) } else { (t.accent_fill, t.on_accent) };
    match unread {
        0 => 0.0,
        1..=999 => widgets::badge_in(ui, at, &unread.to_string(), colors).width(),
        _ => widgets::badge_in(ui, at, "999+", colors).width(),
    }
}

/// Renders a name, followed by digits if another user shares it. Returns its end as a distance from
/// the start, and true if it was truncated.
fn name(
    ui: &Ui,
    row: Rect,
    (y, room): (f32, f32),
    step: Typography,
    (name, digits): (&str, Option<&str>),
) -> (f32, bool) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let tail =
        digits.map(|digits| widgets::galley(ui, Typography::Small, t.soft, digits, 200.0, 1));
    let taken = tail.as_ref().map_or(0.0, |tail| tail.size().x + 6.0);
    let words = widgets::galley(ui, step, t.text, name, room - taken, 1);
    let (cut, width) = (words.elided, words.size().x);
    let put = |x: f32, galley: std::sync::Arc<eframe::egui::Galley>| {
        let start = side.start(row, x).x;
        let left = if side.is_rtl() { start - galley.size().x } else { start };
        widgets::paint(ui, pos2(left, row.top() + y - galley.size().y / 2.0), galley);
    };
    put(TEXT_OFFSET, words);
    if let Some(tail) = tail {
        put(TEXT_OFFSET + width + 6.0, tail);
    }
    (TEXT_OFFSET + width + taken, cut)
}

fn chat(ui: &mut Ui, person: &Person, scene: ViewContext<'_>) -> Response {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let muted = scene.state.notes.is_muted(&person.id);
    let last = ChatPreview::of(t, person, scene);
    let (title, pinned) = (scene.title_of(&person.id), person.chat.pinned);
    let time = person.preview().map(|last| last.time());
    let time = previewed_unsent(person, scene).map(|unsent| unsent.at).or(time);
    let time = time.map(|at| time_format::short(scene.words, at, scene.now));
    let shows_details = person.is_group && scene.state.page == Page::Contact(person.id.clone());
    let open = shows_details || scene.state.open_chat() == Some(&person.id);
    let said = chat_accessible_name(person, &last, time.as_deref(), muted, scene);
    let (row, response, fill) = widgets::list_row(ui, 64.0, &said, open && !scene.narrow);

    let at = side.start(row, 30.0);
    widgets::avatar(ui, at, 44.0, &scene.face(&person.id, &person.name));
    if person.is_online() {
        widgets::online_dot(ui, at, 44.0, fill);
    }

    let (top, bottom) = (22.0, 43.0);
    let time = time.map_or(0.0, |time| {
        let at = side.at_end(row, 12.0, top);
        widgets::line(ui, at, Anchor::End, Typography::Small, t.soft, &time, 80.0).width() + 8.0
    });
    let is_verified = scene.state.is_verified(person);
    let marks = 20.0 * f32::from(u8::from(is_verified) + u8::from(muted) + u8::from(pinned));
    let room = row.width() - TEXT_OFFSET - 12.0 - time - marks;
    let shown = (&*title, scene.names.digits(&person.name, person.id.as_str()));
    let (mut x, cut) = name(ui, row, (top, room), Typography::Strong, shown);
    if is_verified {
        icon(ui, side.at(row, x + 12.0, top), 14.0, Icon::BadgeCheck, t.good);
        x += 20.0;
    }
    if muted {
        icon(ui, side.at(row, x + 12.0, top), 14.0, Icon::BellOff, t.soft);
        x += 20.0;
    }
    if pinned {
        icon(ui, side.at(row, x + 12.0, top), 14.0, Icon::Pin, t.soft);
    }

    let mut end = 12.0;
    if person.unread > 0 {
        end += unread_badge(ui, side.at_end(row, end, bottom), person.unread, muted) + 8.0;
    }
    if person.mentioned {
        let at = side.at_end(row, end + 6.0, bottom);
        ui.painter().circle_filled(at, 10.0, t.accent_fill);
        icon(ui, at, 13.0, Icon::AtSign, t.on_accent);
        end += 24.0;
    }
    if is_in_call(person, scene) {
        icon(ui, side.at_end(row, end + 8.0, bottom), 16.0, Icon::Phone, t.accent);
        end += 24.0;
    }
    // Also beside a badge, because it marks the preview as the user's own message.
    if let Some(state) = last.state {
        let at = side.at_end(row, end + 8.0, bottom);
        icons::delivery_icon(ui, at, 16.0, state, state.color(t));
        end += 24.0;
    }
    let mut start = TEXT_OFFSET;
    if let Some((lead, ink)) = &last.lead {
        let at = side.at(row, start, bottom);
        let room = row.width() - start - end;
        let put = widgets::line(ui, at, Anchor::Start, Typography::Label, *ink, lead, room);
        start += put.width() + 4.0;
    }
    let ink = if person.unread > 0 { t.text } else { t.soft };
    let room = row.width() - start - end;
    let at = side.at(row, start, bottom);
    if room > 16.0 {
        widgets::line(ui, at, Anchor::Start, Typography::Small, ink, &last.text, room);
    }
    if cut { widgets::tooltip(response, &title) } else { response }
}

/// The preview line below a name.
struct ChatPreview {
    /// A prefix in its own colour.
    lead: Option<(String, Color32)>,
    text: String,
    state: Option<icons::DeliveryIcon>,
}

/// Returns the unsent message that stands for a chat, unless there are new messages.
fn previewed_unsent<'a>(person: &'a Person, scene: ViewContext<'a>) -> Option<&'a Unsent> {
    scene.state.notes.unsent_to(&person.id).last().filter(|_| person.unread == 0)
}

fn is_in_call(person: &Person, scene: ViewContext<'_>) -> bool {
    scene.state.call().is_some_and(|call| call.identity == person.id.as_str())
}

impl ChatPreview {
    fn of(t: &theme::Tokens, person: &Person, scene: ViewContext<'_>) -> Self {
        let tr = |id| scene.words.tr(id).into_owned();
        if scene.state.is_revoked(person) {
            return Self { lead: None, text: tr("view-revoked"), state: None };
        }
        if is_in_call(person, scene) {
            let lead = Some((tr("view-call-in-progress"), t.accent));
            return Self { lead, text: String::new(), state: None };
        }
        if scene.state.asks_for_direct_link(&person.id) {
            let lead = Some((tr("direct-preview-lead"), t.accent));
            return Self { lead, text: tr("direct-preview"), state: None };
        }
        // A draft does not hide a failure.
        let shows_draft = scene.state.open_chat() != Some(&person.id)
            && previewed_unsent(person, scene).is_none();
        let draft = scene.state.notes.draft(&person.id).trim();
        if !draft.is_empty() && shows_draft {
            let lead = Some((tr("side-draft"), t.accent));
            return Self { lead, text: one_line(draft), state: None };
        }
        let count = scene.state.files.attached(&person.id);
        if count > 0 && shows_draft {
            let lead = Some((tr("side-draft"), t.accent));
            let text = crate::tr!(scene.words, "files-attached", count = count);
            return Self { lead, text, state: None };
        }
        if let Some(unsent) = previewed_unsent(person, scene) {
            let lead = Some((tr("side-unsent"), t.bad));
            let state = Some(icons::DeliveryIcon::Failed);
            return Self { lead, text: one_line(&unsent.text), state };
        }
        let Some(last) = person.preview() else {
            let id = match (scene.state.has_accepted(person), person.is_unasked()) {
                (_, true) => "view-request-ended",
                (true, false) => "side-nothing-yet",
                (false, false) => "side-not-accepted",
            };
            return Self { lead: None, text: tr(id), state: None };
        };
        let text = match last.kind {
            ContentKind::File => {
                one_line(&file_text::summary(scene.words, last).unwrap_or_default())
            }
            ContentKind::Timer => {
                timer_change(scene.words, last, &person.name, Some(person.chat.timer_s))
            }
            _ if last.message.request && last.message.text.as_deref() == Some("") => {
                // A request that awaits the user's answer has a row of its own.
                let is_accepted = !last.is_mine();
                tr(if is_accepted { "side-request-accepted" } else { "side-says-hello" })
            }
            _ if let Some(text) = &last.view().placeholder => scene.words.text(text),
            _ if let Some(text) = preview::with_cards(scene.words, last) => one_line(&text),
            _ => one_line(&file_text::plain(last.message.text.as_deref().unwrap_or_default())),
        };
        let is_line = matches!(last.kind, ContentKind::Timer | ContentKind::Notice);
        let lead = (person.is_group && !is_line && !last.is_mine()).then(|| {
            let view = last.view();
            let author = Portrait::of_author(scene, &view.author);
            let ink = if author.warning.is_some() { t.warn } else { t.text };
            (tr!(scene.words, "group-preview-author", name = &author.short_label()), ink)
        });
        Self { lead, text, state: steps::message_icon(last) }
    }
}

fn chat_accessible_name(
    person: &Person,
    last: &ChatPreview,
    time: Option<&str>,
    muted: bool,
    scene: ViewContext<'_>,
) -> String {
    let tr = |id| scene.words.tr(id).into_owned();
    let mut said = vec![scene.distinct_title_of(&person.id)];
    let lead = last.lead.as_ref().map(|(lead, _)| format!("{lead} ")).unwrap_or_default();
    said.push(format!("{lead}{}", last.text).trim_end().to_owned());
    said.extend(time.map(str::to_owned));
    if person.unread > 0 {
        said.push(tr!(scene.words, "side-unread", count = person.unread));
    }
    for (so, id) in [
        (person.is_online(), "side-here"),
        (scene.state.is_verified(person), "side-verified"),
        (person.mentioned, "group-mentioned"),
        (muted, "side-muted"),
        (person.chat.pinned, "chat-pinned"),
    ] {
        said.extend(so.then(|| tr(id)));
    }
    said.join(", ")
}

/// Shortens a text to what one line can show.
fn one_line(text: &str) -> String {
    text.split_whitespace().take(40).collect::<Vec<_>>().join(" ").chars().take(200).collect()
}

fn request_row(ui: &mut Ui, line: &RequestedLine, scene: ViewContext<'_>) -> Response {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let id = PersonId::new(&line.identity);
    let person = Portrait::of_stranger(scene, &id);
    let chosen = scene.state.page == Page::Request(id.clone());
    let said = format!("{}, {}", person.label(), scene.words.tr("side-asks"));
    let (row, response, fill) = widgets::list_row(ui, 56.0, &said, chosen);
    let at = side.start(row, 30.0);
    widgets::avatar(ui, at, 36.0, &scene.face(&id, scene.state.name_of(&id)));
    let hand = at + side.v(13.0, 13.0);
    ui.painter().circle_filled(hand, 10.0, fill);
    icon(ui, hand, 14.0, Icon::Hand, t.accent);
    let (shown, digits) = (&*person.name, person.digits.as_deref());
    let room = row.width() - TEXT_OFFSET - 40.0;
    let (_, cut) = name(ui, row, (19.0, room), Typography::Strong, (shown, digits));
    let at = side.at(row, TEXT_OFFSET, 38.0);
    let says = scene.words.tr("side-says-hello");
    let (ink, says) = person.warning.as_deref().map_or((t.accent, &*says), |text| (t.warn, text));
    widgets::line(ui, at, Anchor::Start, Typography::Label, ink, says, room);
    icon(ui, side.end(row, 18.0), 16.0, Icon::ChevronForward, t.soft);
    if cut { widgets::tooltip(response, shown) } else { response }
}

fn more_requests_row(ui: &mut Ui, count: usize, scene: ViewContext<'_>) -> Response {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let words = tr!(scene.words, "side-ask-more", count = count);
    let (row, response, _) = widgets::list_row(ui, 48.0, &words, false);
    let at = side.start(row, 30.0);
    ui.painter().circle_filled(at, 16.0, t.selected);
    icon(ui, at, 18.0, Icon::Hand, t.accent);
    let room = row.width() - TEXT_OFFSET - 40.0;
    widgets::line(
        ui,
        side.start(row, TEXT_OFFSET),
        Anchor::Start,
        Typography::Strong,
        t.text,
        &words,
        room,
    );
    icon(ui, side.end(row, 18.0), 16.0, Icon::ChevronDown, t.soft);
    response
}

fn nearby_row(ui: &mut Ui, who: &NearbyPeer, scene: ViewContext<'_>) -> Response {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let person = Portrait::of_stranger(scene, &who.id);
    let does = scene.words.tr(if who.wants_contact { "side-add-back" } else { "side-say-hello" });
    let chosen = scene.state.page == Page::Hello(who.id.clone());
    let said = format!("{}, {}, {does}", person.label(), scene.words.tr("side-here"));
    let (row, response, fill) = widgets::list_row(ui, 48.0, &said, chosen);
    let at = side.start(row, 30.0);
    widgets::avatar(ui, at, 32.0, &scene.face(&who.id, &who.name));
    widgets::online_dot(ui, at, 32.0, fill);
    let at = side.end(row, 12.0);
    let does = widgets::line(ui, at, Anchor::End, Typography::Label, t.accent, &does, 120.0);
    let room = row.width() - TEXT_OFFSET - does.width() - 24.0;
    let (shown, digits) = (&*person.name, person.digits.as_deref());
    let y = if person.warning.is_some() { 16.0 } else { 24.0 };
    let (_, cut) = name(ui, row, (y, room), Typography::Body, (shown, digits));
    if let Some(warning) = &person.warning {
        let at = side.at(row, TEXT_OFFSET, 34.0);
        widgets::line(ui, at, Anchor::Start, Typography::Label, t.warn, warning, room);
    }
    if cut { widgets::tooltip(response, shown) } else { response }
}

/// Renders a search result with its matches highlighted.
fn search_result_row(
    ui: &mut Ui,
    item: &TimelineItem,
    searched: &str,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) -> Response {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let (line, file) = (&item.message, file_text::summary(scene.words, item));
    let text = file.or_else(|| preview::with_cards(scene.words, item));
    let text = text.unwrap_or_else(|| file_text::plain(line.text.as_deref().unwrap_or_default()));
    let found = excerpt(&text, searched);
    let mine = item.is_mine();
    let id = PersonId::new(&line.identity);
    let who = &*scene.title_of(&id);
    let time = time_format::short(scene.words, line.sent_at, scene.now);
    let said = format!("{}, {}, {time}", scene.distinct_title_of(&id), found.text);
    let (row, response, _) = widgets::list_row(ui, 64.0, &said, false);
    if let Some(file) = &item.file {
        let place = Rect::from_center_size(side.start(row, 30.0), Vec2::splat(44.0));
        Thumbnail { id: &line.message_id, file }.paint(ui, scene, place, out);
    } else {
        widgets::avatar(ui, side.start(row, 30.0), 32.0, &scene.face(&id, who));
    }
    let at = side.at_end(row, 12.0, 22.0);
    let time = widgets::line(ui, at, Anchor::End, Typography::Small, t.soft, &time, 80.0).width();
    let room = row.width() - TEXT_OFFSET - 12.0 - time - 8.0;
    name(ui, row, (22.0, room), Typography::Strong, (who, scene.names.digits(who, id.as_str())));

    let room = row.width() - TEXT_OFFSET - 12.0;
    let mut job = LayoutJob::default();
    if mine {
        let you = scene.words.tr("side-you");
        job.append(&format!("{you} "), 0.0, Typography::Small.format(t.soft));
    }
    let mut from = 0;
    for mark in &found.marks {
        job.append(&found.text[from..mark.start], 0.0, Typography::Small.format(t.soft));
        job.append(&found.text[mark.clone()], 0.0, Typography::Label.format(t.accent));
        from = mark.end;
    }
    job.append(&found.text[from..], 0.0, Typography::Small.format(t.soft));
    job.wrap = Typography::Small.job("", t.soft, room, 1).wrap;
    let galley = bidi::layout(ui, job, RtlAlign::Fit);
    let start = side.start(row, TEXT_OFFSET).x;
    let left = if side.is_rtl() { start - galley.size().x } else { start };
    widgets::paint(ui, pos2(left, row.top() + 43.0 - galley.size().y / 2.0), galley);
    response
}
