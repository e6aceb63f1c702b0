//! The attachments above the composer, with the warnings that apply before they are sent.

use std::borrow::Cow;
use std::sync::Arc;

use eframe::egui::{
    Color32, Galley, Pos2, Rect, Role, ScrollArea, Sense, Ui, UiBuilder, Vec2, WidgetInfo, pos2,
    vec2,
};

use super::ChatContext;
use super::attachment::{name_galley, plain_button, round_button};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    Anchor, click_area, focus_ring, galley, line, line_label, paint, switch,
};
use crate::state::Action;
use crate::state::files::{
    Attachment, FileAction, Media, Outbox, OutboxAction, Source, Variant, VoiceAction,
};
use crate::tr;
use crate::window::file_text;

mod cards;

const BAR_HEIGHT: f32 = 40.0;
const ROW_HEIGHT: f32 = 48.0;
const THUMBNAIL: f32 = 40.0;
/// The padding inside the panel, and the start of a note's text after its icon.
const INSET: f32 = 12.0;
const NOTE_START: f32 = 36.0;
const GAP: f32 = 4.0;

/// The laid-out panel.
pub(super) struct Panel<'a> {
    outbox: &'a Outbox,
    /// The height of the list, which scrolls.
    list_height: f32,
    notes: Vec<Note>,
}

/// A line below the list.
struct Note {
    icon: Icon,
    ink: Color32,
    text: Arc<Galley>,
    action: Option<Action>,
}

/// True if the composer has attachments, so that its text is their caption.
pub(super) fn has_items(talk: &ChatContext<'_>) -> bool {
    outbox(talk).is_some_and(|outbox| !outbox.items.is_empty())
}

/// True if the attachments can be sent with this caption; `None` if there are none.
pub(super) fn is_ready(talk: &ChatContext<'_>, caption: &str) -> Option<bool> {
    outbox(talk).filter(|outbox| outbox.adding > 0 || !outbox.items.is_empty()).map(|outbox| {
        outbox.adding == 0 && outbox.oversized().is_none() && caption_excess(caption, outbox) == 0
    })
}

/// An edit hides the attachments, as it does the draft.
fn outbox<'a>(talk: &ChatContext<'a>) -> Option<&'a Outbox> {
    let outbox = talk.scene.state.files.outboxes.get(talk.who);
    outbox.filter(|_| talk.edit().is_none() && !talk.person.is_blocked())
}

fn has_cards(outbox: &Outbox) -> bool {
    !outbox.items.is_empty() && outbox.items.iter().all(|item| item.is_picture)
}

fn caption_excess(caption: &str, outbox: &Outbox) -> usize {
    let limit = outbox.limits.as_ref().map_or(u64::MAX, |limits| limits.caption_bytes);
    let ends = caption.char_indices().map(|(start, letter)| start + letter.len_utf8());
    ends.filter(|end| *end as u64 > limit).count()
}

impl<'a> Panel<'a> {
    /// Lays out the panel, if there is anything to show.
    pub(super) fn new(ui: &Ui, talk: &ChatContext<'a>, width: f32) -> Option<Self> {
        let outbox = outbox(talk)?;
        if outbox.items.is_empty() && outbox.adding == 0 && outbox.sending() == 0 {
            return None;
        }
        // Half a row shows that the list goes on.
        let rows = match ui.ctx().content_rect().height() {
            ..560.0 => 1.5,
            ..640.0 => 2.5,
            _ => 3.5,
        };
        let count = if has_cards(outbox) { rows } else { outbox.items.len() as f32 };
        let list_height = count.min(rows) * ROW_HEIGHT;
        let room = width - NOTE_START - INSET;
        let lay_out = |(icon, ink, text, action): (_, _, String, _)| {
            let text = galley(ui, Typography::Small, ink, &text, room, usize::MAX);
            Note { icon, ink, text, action }
        };
        let notes = notes(theme::of(ui), talk, outbox).into_iter().map(lay_out).collect();
        Some(Self { outbox, list_height, notes })
    }

    pub(super) fn height(&self) -> f32 {
        let bars = [self.outbox.sending() > 0, self.has_header(), self.has_switch()];
        let notes: f32 = self.notes.iter().map(|note| note.text.size().y + 2.0 * GAP).sum();
        let bars = bars.into_iter().filter(|is_shown| *is_shown).count() as f32 * BAR_HEIGHT;
        2.0 * GAP + bars + self.list_height + notes
    }

    /// Renders the panel at the top of `column`.
    pub(super) fn show(
        &self,
        ui: &mut Ui,
        column: Rect,
        talk: &ChatContext<'_>,
        out: &mut Vec<Action>,
    ) {
        let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
        let panel = column.with_min_y(column.top() + GAP).with_max_y(column.top() + self.height());
        ui.painter().rect_filled(panel, 12, t.sidebar);
        let mut rest = panel;
        let mut take = |height: f32| {
            let (row, below) = rest.split_top_bottom_at_y(rest.top() + height);
            rest = below;
            row
        };
        let act = |action| talk.file_action(FileAction::Outbox(action));
        let mut bar = |row: Rect, text: &str, button: &str, action| {
            let (at, room) = (side.start(row, INSET), row.width() - INSET - 84.0);
            line_label(ui, at, Anchor::Start, Typography::Label, t.soft, text, room);
            // Not above the rows' buttons: removing a row would move this one under the pointer.
            if plain_button(ui, side.end(row, 64.0), button, Icon::X, &words.tr(button)).clicked() {
                out.push(act(action));
            }
        };
        let outbox = self.outbox;
        if outbox.sending() > 0 {
            let text = tr!(words, "files-preparing", count = outbox.sending());
            bar(take(BAR_HEIGHT), &text, "files-stop", OutboxAction::Stop);
        }
        if self.has_header() {
            let text = match outbox.adding {
                0 => tr!(words, "files-attached", count = outbox.items.len()),
                _ => words.tr("files-listing").into_owned(),
            };
            bar(take(BAR_HEIGHT), &text, "files-detach-all", OutboxAction::Clear);
        }
        if has_cards(outbox) {
            cards::strip(ui, take(self.list_height), talk, &outbox.items, out);
        } else if !outbox.items.is_empty() {
            self.list(ui, take(self.list_height), talk, out);
        }
        if self.has_switch() {
            let (row, name) = (take(BAR_HEIGHT), words.tr("files-as-file"));
            if switch(ui, side.start(row, INSET + 20.0), outbox.as_files, false, &name).clicked() {
                out.push(act(OutboxAction::SetAsFiles(!outbox.as_files)));
            }
            let at = side.start(row, INSET + 52.0);
            line(ui, at, Anchor::Start, Typography::Body, t.text, &name, row.width() - 80.0);
        }
        for (index, note) in self.notes.iter().enumerate() {
            note.show(ui, take(note.text.size().y + 2.0 * GAP), index, out);
        }
    }

    fn has_header(&self) -> bool {
        self.outbox.adding > 0 || !self.outbox.items.is_empty()
    }

    fn has_switch(&self) -> bool {
        self.outbox.items.iter().any(|item| item.is_convertible() || item.inspection.has_location)
    }

    /// Lays out only the visible rows, because a drop may have thousands.
    fn list(&self, ui: &mut Ui, rect: Rect, talk: &ChatContext<'_>, out: &mut Vec<Action>) {
        let mut ui = ui.new_child(UiBuilder::new().id_salt("outbox").max_rect(rect));
        ui.spacing_mut().item_spacing = Vec2::ZERO;
        let area = ScrollArea::vertical().min_scrolled_height(0.0).auto_shrink(false);
        area.show_rows(&mut ui, ROW_HEIGHT, self.outbox.items.len(), |ui, rows| {
            for item in self.outbox.items.iter().take(rows.end).skip(rows.start) {
                let (row, _) =
                    ui.allocate_exact_size(vec2(rect.width(), ROW_HEIGHT), Sense::hover());
                show_item(ui, row, talk, item, out);
            }
        });
    }
}

impl Note {
    fn show(&self, ui: &Ui, row: Rect, index: usize, out: &mut Vec<Action>) {
        let side = LayoutDirection::of(ui);
        icon(ui, side.at(row, INSET + 8.0, GAP + 8.0), 14.0, self.icon, self.ink);
        let left = side.between(row, NOTE_START, NOTE_START + self.text.size().x).left();
        let place = paint(ui, pos2(left, row.top() + GAP), Arc::clone(&self.text));
        if let Some(action) = &self.action {
            let link = click_area(ui, place.expand(GAP), ("note", index), self.text.text());
            focus_ring(ui, &link, link.rect, 6);
            out.extend(link.clicked().then(|| action.clone()));
        } else {
            let label = ui.interact(place, ui.scope_id().with(("note", index)), Sense::hover());
            label.widget_info(|| WidgetInfo::labeled(Role::Status, true, self.text.text()));
        }
    }
}

/// Returns the icon, the name and the size or duration of an attachment.
fn describe<'a>(talk: &ChatContext<'a>, item: &'a Attachment) -> (Icon, Cow<'a, str>, String) {
    let (words, key) = (talk.scene.words, item.key.to_string());
    let playback = talk.scene.state.files.playback.as_ref().filter(|one| one.id == key);
    match &item.source {
        Source::Path(_) | Source::Folder { .. } => {
            let glyph = if item.is_picture { Icon::Image } else { Icon::File };
            (glyph, item.name.as_str().into(), file_text::size(words, item.size))
        }
        Source::Pasted(pixels) => (
            Icon::Image,
            if item.name.is_empty() {
                words.tr("files-picture")
            } else {
                item.name.as_str().into()
            },
            format!("{} × {}", pixels.width(), pixels.height()),
        ),
        Source::Voice(voice) => {
            let time = playback.map_or(voice.duration, |one| one.position);
            (Icon::Mic, words.tr("files-voice"), file_text::clock(time))
        }
    }
}

fn show_item(ui: &Ui, row: Rect, talk: &ChatContext<'_>, item: &Attachment, out: &mut Vec<Action>) {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    let key = item.key.to_string();
    let playback = talk.scene.state.files.playback.as_ref().filter(|one| one.id == key);
    let (glyph, name, detail) = describe(talk, item);
    let square = Vec2::splat(THUMBNAIL);
    let place = Rect::from_center_size(side.start(row, INSET + THUMBNAIL / 2.0), square);
    if matches!(item.source, Source::Voice(_)) {
        let (glyph, name) = match playback {
            Some(playback) if playback.is_playing => (Icon::Pause, "files-pause-voice"),
            _ => (Icon::Play, "files-play"),
        };
        if round_button(ui, place.center(), &key, glyph, &words.tr(name)).clicked() {
            out.push(talk.file_action(FileAction::Voice(VoiceAction::Toggle(key.clone()))));
        }
    } else if item.is_picture {
        cards::preview(ui, place, talk, item, out);
    } else {
        ui.painter().rect_filled(place, 6, t.field);
        icon(ui, place.center(), 20.0, glyph, t.soft);
    }
    let text = side.between(row, THUMBNAIL + 2.0 * INSET, row.width() - 44.0);
    let title = name_galley(ui, Typography::Body, &name, text.width());
    paint(ui, pos2(side.between(text, 0.0, title.size().x).left(), row.top() + 6.0), title);
    line(
        ui,
        side.at(text, 0.0, 34.0),
        Anchor::Start,
        Typography::Small,
        t.soft,
        &detail,
        text.width(),
    );
    name_label(ui, text, item, &format!("{name}, {detail}"));
    remove_button(ui, side.end(row, 24.0), talk, (item, &name), out);
}

fn name_label(ui: &Ui, rect: Rect, item: &Attachment, text: &str) {
    let label = ui.interact(rect, ui.scope_id().with((item.key, "name")), Sense::hover());
    label.widget_info(|| WidgetInfo::labeled(Role::Label, true, text));
}

fn remove_button(
    ui: &Ui,
    center: Pos2,
    talk: &ChatContext<'_>,
    (item, name): (&Attachment, &str),
    out: &mut Vec<Action>,
) {
    let remove = tr!(talk.scene.words, "files-detach", file = name);
    let button = plain_button(ui, center, &item.key.to_string(), Icon::X, &remove);
    if button.gained_focus() {
        button.scroll_to_me(None);
    }
    if button.clicked() {
        out.push(talk.file_action(FileAction::Outbox(OutboxAction::Remove(item.key))));
    }
}

/// Returns what the user should know before sending.
fn notes(
    t: &theme::Tokens,
    talk: &ChatContext<'_>,
    outbox: &Outbox,
) -> Vec<(Icon, Color32, String, Option<Action>)> {
    let (words, mut all) = (talk.scene.words, Vec::new());
    if outbox.items.is_empty() {
        return all;
    }
    let mut add = |glyph, ink, text: String| all.push((glyph, ink, text, None));
    let has_pictures = outbox.items.iter().any(Attachment::is_convertible);
    if let Some(item) = outbox.unchanged().find(|item| item.inspection.has_location) {
        if outbox.as_files {
            add(Icon::MapPin, t.warn, tr!(words, "files-has-location", file = &item.name));
        } else {
            add(Icon::MapPin, t.soft, tr!(words, "files-loses-location", file = &item.name));
        }
    }
    match (has_pictures, outbox.as_files) {
        (true, true) => add(Icon::TriangleAlert, t.warn, words.tr("files-as-file-on").into_owned()),
        (true, false) => {
            let text = match outbox.unchanged().next() {
                Some(item) => {
                    let count = outbox.unchanged().count();
                    tr!(words, "files-as-file-mixed", count = count, file = &item.name)
                }
                None => words.tr("files-as-file-off").into_owned(),
            };
            add(Icon::Info, t.soft, text);
        }
        (false, _) => {}
    }
    if outbox.items.iter().any(|item| matches!(item.source, Source::Folder { .. })) {
        add(Icon::TriangleAlert, t.warn, words.tr("files-folder-unchanged").into_owned());
    }
    let has_failed = |item: &&Attachment| {
        let thumbnail = talk.scene.state.files.media.get(&item.key.to_string(), Variant::Thumbnail);
        matches!(thumbnail, Some(Media::Failed))
    };
    if let Some(item) = outbox.items.iter().find(has_failed).filter(|_| !outbox.as_files) {
        let text = match item.source {
            Source::Pasted(_) => words.tr("files-error-pasted").into_owned(),
            _ => format!("{}: {}", item.name, words.tr("files-error-thumbnail")),
        };
        add(Icon::CircleAlert, t.bad, text);
    }
    if let Some((item, limit)) = outbox.oversized() {
        let limit = file_text::size(words, limit);
        add(
            Icon::CircleAlert,
            t.bad,
            tr!(words, "files-too-large", file = &item.name, limit = &limit),
        );
    }
    if let Some(text) = originals_warning(talk, outbox) {
        add(Icon::TriangleAlert, t.warn, text);
    }
    let count = caption_excess(talk.draft(), outbox);
    if count > 0 {
        add(Icon::CircleAlert, t.bad, tr!(words, "files-caption-too-long", count = count));
    }
    if let Some(text) = route_warning(talk, outbox) {
        add(Icon::Clock, t.warn, text);
    }
    let hidden = outbox.items.iter().filter_map(|item| match &item.source {
        Source::Folder { hidden: Some(name), with_hidden, .. } => Some((*with_hidden, name)),
        _ => None,
    });
    if let Some((is_on, file)) = hidden.max() {
        let text = if is_on {
            tr!(words, "files-hidden-sent", file = file)
        } else {
            tr!(words, "files-hidden-left", file = file)
        };
        let toggle = talk.file_action(FileAction::Outbox(OutboxAction::SetHidden(!is_on)));
        all.push((Icon::Info, t.accent, text, Some(toggle)));
    }
    if let Some(invite) = outbox.items.iter().find_map(|item| item.inspection.invite.clone()) {
        let text = words.tr("files-has-invite").into_owned();
        all.push((Icon::QrCode, t.accent, text, Some(Action::Invite(invite))));
    }
    all
}

/// Asks the user to keep the files that are sent from where they are.
fn originals_warning(talk: &ChatContext<'_>, outbox: &Outbox) -> Option<String> {
    let (words, name) = (talk.scene.words, talk.short_name);
    let limit = file_text::size(words, outbox.limits.as_ref()?.copied_bytes?);
    let mut uncopied = outbox.uncopied();
    let file = &uncopied.next()?.name;
    Some(match uncopied.next() {
        None => tr!(words, "files-keep-original", limit = &limit, file = file, name = name),
        Some(_) => tr!(words, "files-keep-originals", limit = &limit, name = name),
    })
}

/// Explains why the attachments may not arrive soon.
fn route_warning(talk: &ChatContext<'_>, outbox: &Outbox) -> Option<String> {
    let (words, name) = (talk.scene.words, talk.short_name);
    let Some(limits) = &outbox.limits else {
        let needs_relay = !talk.person.linked && !talk.who.is_note_to_self();
        return needs_relay.then(|| words.tr("files-limit-checking").into_owned());
    };
    if limits.old_version {
        return Some(tr!(words, "files-old-version", name = name));
    }
    // The size of a converted picture is not known yet.
    let is_inline = |item: &Attachment| {
        let is_unchanged = !item.is_picture || outbox.as_files && item.is_convertible();
        is_unchanged && item.size <= limits.inline_bytes
    };
    if limits.linked || outbox.items.iter().all(is_inline) {
        return None;
    }
    if talk.scene.state.group(talk.who).is_some() {
        let needs_link = outbox.items.iter().any(|item| Some(item.size) > limits.relay_bytes);
        return needs_link.then(|| words.tr("view-file-wait-member").into_owned());
    }
    // A file that does wait says why, and what would help.
    match limits.relay_bytes {
        None | Some(0) => Some(tr!(words, "files-may-wait", name = name)),
        Some(limit) if outbox.items.iter().any(|item| item.size > limit) => Some(tr!(
            words,
            "files-limit-over",
            name = name,
            limit = &file_text::size(words, limit)
        )),
        Some(_) => None,
    }
}
