//! The picture viewer, which covers the window.

use eframe::egui::{
    CursorIcon, Event, Frame, Id, Modal, Rect, Role, Sense, Ui, Vec2, WidgetInfo, vec2,
};
use tortalk_node::control::protocol::MediaSection;

use super::zoom::{STEP, Zoom};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::textures;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, icon_button, line_label};
use crate::i18n::time_format;
use crate::state::files::{FileAction, Media, Variant};
use crate::state::{Action, Dialog, NoticeScope, PersonId};
use crate::window::chat::ChatContext;
use crate::window::chat::attachment::{FileMessage, controls, media, plain_button};
use crate::window::chat::list::ChatEntry;
use crate::window::commands::Command;
use crate::window::{ViewContext, file_text};

const BAR_HEIGHT: f32 = 56.0;
/// The width beside the picture, which holds the arrows.
const MARGIN: f32 = 48.0;
/// The longest side that is decoded, in pixels.
const SIDE_MAX: usize = 4096;

/// The zoom and position of one picture.
#[derive(Default)]
pub(super) struct ViewerState {
    id: String,
    zoom: Zoom,
}

pub(super) fn show(
    ui: &Ui,
    (who, id): (&PersonId, &str),
    scene: ViewContext<'_>,
    memory: &mut ViewerState,
    out: &mut Vec<Action>,
) {
    let state = scene.state;
    let message = state.find_item(who, id).and_then(FileMessage::of);
    let (Some(person), Some(message)) = (state.person(who), message) else {
        return out.push(Action::CloseDialog);
    };
    if memory.id != id {
        *memory = ViewerState { id: id.to_owned(), zoom: Zoom::default() };
    }
    let talk = ChatContext { scene, who, person, short_name: state.short_name(person) };
    let (window, name) = (ui.ctx().content_rect(), scene.words.tr("files-viewer"));
    let modal = Modal::new(Id::unique("viewer")).frame(Frame::new().fill(theme::of(ui).page));
    let modal = modal.show(ui.ctx(), |ui| {
        ui.ctx().accesskit_node_builder(ui.scope_id(), |node| {
            node.set_role(Role::Dialog);
            node.set_label(&*name);
        });
        let (all, _) = ui.allocate_exact_size(window.size(), Sense::hover());
        let (top, rest) = all.split_top_bottom_at_y(all.top() + BAR_HEIGHT);
        let (middle, bottom) = rest.split_top_bottom_at_y(all.bottom() - BAR_HEIGHT);
        picture(ui, middle, &talk, message, memory, out);
        arrows(ui, middle, &talk, id, out);
        toolbar(ui, top, &talk, message, memory, out);
        footer(ui, bottom, &talk, message);
    });
    if modal.should_close() {
        out.push(Action::CloseDialog);
    }
}

fn picture(
    ui: &mut Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
    memory: &mut ViewerState,
    out: &mut Vec<Action>,
) {
    let side = ui.input(|input| input.max_texture_side).min(SIDE_MAX) as f32;
    let variant = if message.file.readable { Variant::Full } else { Variant::LargePreview };
    let is_here = message.file.readable || message.file.has_preview;
    let full =
        is_here.then(|| media(talk, (message.id(), variant), Vec2::splat(side), out)).flatten();
    let still = talk.scene.state.files.media.get(message.id(), Variant::Still);
    let frames = [full, still].into_iter().find_map(|media| match media {
        Some(Media::Picture(frames)) => Some(frames),
        _ => None,
    });
    let Some(frames) = frames else {
        return icon(ui, rect.center(), 48.0, Icon::Image, theme::of(ui).soft);
    };
    // The arrows reach pictures that are not in view in the chat.
    let line = &message.item.message;
    if line.read == Some(false) && talk.scene.state.host.is_attended {
        out.push(Action::MarkRead(talk.who.clone(), line.row));
    }
    let response = ui.interact(rect, ui.scope_id().with("picture"), Sense::CLICK | Sense::DRAG);
    let size = textures::size_of(frames);
    let name =
        format!("{}, {} × {}", file_text::title(talk.scene.words, message.file), size.x, size.y);
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, &name));

    let stated = vec2(message.file.width as f32, message.file.height as f32);
    let is_final = matches!(full, Some(Media::Picture(_)))
        && (message.file.readable || message.file.large_preview);
    let natural = if is_final { size } else { size.max(stated) };
    let bounds = natural.min(rect.size() - vec2(2.0 * MARGIN, 0.0));
    let fitted = textures::fit(size, Rect::from_center_size(rect.center(), bounds)).size();
    let zoom = &mut memory.zoom;
    zoom.follow_input(ui, talk.scene.state, rect);
    if response.double_clicked() {
        let factor = if zoom.scale > 1.0 { 1.0 / zoom.scale } else { STEP * STEP };
        zoom.scale_by(factor, response.hover_pos().map_or(Vec2::ZERO, |at| at - rect.center()));
    }
    zoom.offset += response.drag_delta();
    let place = zoom.place(fitted, rect);
    if !rect.contains_rect(place) {
        response.on_hover_cursor(CursorIcon::Grab);
    }
    let clip = ui.clip_rect();
    ui.set_clip_rect(rect);
    textures::paint(ui, Id::unique(("viewer", message.id())), frames, place, 0);
    ui.set_clip_rect(clip);
}

/// Returns the ids of the pictures around one, oldest first, and has more of them listed. Until the
/// list has reached that picture, the loaded messages are used.
fn neighbours<'a>(talk: &ChatContext<'a>, id: &str, out: &mut Vec<Action>) -> Vec<&'a str> {
    let state = talk.scene.state;
    let gallery = state.gallery_of(talk.who).filter(|one| one.section == MediaSection::Pictures);
    let listed = gallery.map_or(&[][..], |gallery| &gallery.items);
    let picture_id =
        |item| FileMessage::of(item).filter(FileMessage::is_picture).map(|one| one.id());
    let index = listed.iter().position(|item| item.message.message_id == id);
    let older =
        index.and_then(|at| (at + 1..listed.len()).find(|at| picture_id(&listed[*at]).is_some()));
    if gallery.is_none_or(|gallery| gallery.wants_page(older.unwrap_or(listed.len()))) {
        out.push(talk.file_action(FileAction::ListMedia(MediaSection::Pictures)));
    }
    if index.is_some() {
        return listed.iter().rev().filter_map(picture_id).collect();
    }
    let thread = state.thread_of(talk.who).map(|thread| thread.in_view().0);
    thread.into_iter().flat_map(|thread| &thread.messages).filter_map(picture_id).collect()
}

/// Shows the buttons for the previous and the next picture.
fn arrows(ui: &Ui, rect: Rect, talk: &ChatContext<'_>, id: &str, out: &mut Vec<Action>) {
    let (side, ids) = (LayoutDirection::of(ui), neighbours(talk, id, out));
    let Some(index) = ids.iter().position(|other| *other == id) else { return };
    let (back, forward) = if side.is_rtl() {
        (Command::PictureRight, Command::PictureLeft)
    } else {
        (Command::PictureLeft, Command::PictureRight)
    };
    for (target, center, glyph, name, key) in [
        (index.checked_sub(1), side.start(rect, 24.0), Icon::ChevronBack, "files-previous", back),
        (Some(index + 1), side.end(rect, 24.0), Icon::ChevronForward, "files-next", forward),
    ] {
        let Some(target) = target.and_then(|index| ids.get(index)) else { continue };
        ui.painter().circle_filled(center, 18.0, theme::of(ui).page);
        if icon_button(ui, center, glyph, &talk.scene.words.tr(name)).clicked()
            || key.take(ui, talk.scene.state)
        {
            out.push(Action::OpenDialog(Dialog::Picture(talk.who.clone(), (*target).to_owned())));
        }
    }
}

fn toolbar(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
    memory: &mut ViewerState,
    out: &mut Vec<Action>,
) {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    let time = time_format::full(words, message.item.time(), talk.scene.now);
    let title = format!("{} · {time}", talk.author(&ChatEntry::Message(message.item)));
    let room = rect.width() - 308.0;
    line_label(ui, side.start(rect, 16.0), Anchor::Start, Typography::Strong, t.text, &title, room);
    let button = |place: u8, glyph, name| {
        let center = side.end(rect, 28.0 + 40.0 * f32::from(place));
        let button = plain_button(ui, center, &place.to_string(), glyph, &words.tr(name));
        button.clicked()
    };
    if button(6, Icon::MessageSquare, "files-show-in-chat") {
        out.extend([Action::Jump(talk.who.clone(), message.item.message.row), Action::CloseDialog]);
    }
    if button(5, Icon::ZoomOut, "files-zoom-out") {
        memory.zoom.scale_by(1.0 / STEP, Vec2::ZERO);
    }
    if button(4, Icon::ZoomIn, "files-zoom-in") {
        memory.zoom.scale_by(STEP, Vec2::ZERO);
    }
    if let Some(control) = controls::copy(talk, message)
        && (button(3, control.icon, control.name)
            || ui.input(|input| input.events.contains(&Event::Copy)))
    {
        out.push(control.action);
    }
    if let Some(control) =
        controls::save_or_reveal(talk, message).or_else(|| controls::transfer(talk, message))
    {
        out.extend(button(2, control.icon, control.name).then_some(control.action));
    }
    if message.file.readable && button(1, Icon::Forward, "chat-forward") {
        out.push(Action::OpenDialog(Dialog::Forward(vec![message.id().to_owned()])));
    }
    if button(0, Icon::X, "close") {
        out.push(Action::CloseDialog);
    }
}

/// Shows an error, or the result of saving, or else the caption.
fn footer(ui: &Ui, rect: Rect, talk: &ChatContext<'_>, message: FileMessage<'_>) {
    let (t, state, words) = (theme::of(ui), talk.scene.state, talk.scene.words);
    let notice = state.notice.as_ref().filter(|notice| notice.scope == NoticeScope::Dialog);
    let has_failed = state.files.media.get(message.id(), Variant::Full) == Some(&Media::Failed);
    let error = notice.map(|notice| notice.line.localize(words));
    let error = error.or_else(|| has_failed.then(|| words.tr("files-undecodable").into_owned()));
    let caption = message
        .item
        .message
        .text
        .as_deref()
        .map(file_text::plain)
        .filter(|caption| !caption.is_empty());
    let status = error.map(|text| (text, t.bad));
    let transfer = || {
        file_text::status(words, message.item, talk.short_name).filter(|_| !message.file.readable)
    };
    let status = status
        .or_else(|| Some((transfer().or_else(|| controls::saved_status(talk, message))?, t.soft)));
    let lines: Vec<_> = caption.map(|text| (text, t.text)).into_iter().chain(status).collect();
    for (index, (text, ink)) in lines.iter().enumerate() {
        let at = rect.center() + vec2(0.0, 22.0 * (index as f32 - (lines.len() - 1) as f32 / 2.0));
        line_label(ui, at, Anchor::Middle, Typography::Body, *ink, text, rect.width() - 32.0);
    }
}
