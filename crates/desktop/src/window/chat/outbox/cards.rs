//! The large previews of pictures that wait to be sent.

use eframe::egui::{CursorIcon, Rect, ScrollArea, Sense, Ui, UiBuilder, Vec2, vec2};

use super::{INSET, describe, remove_button};
use crate::design::icons::{Icon, icon};
use crate::design::widgets::{click_area, focus_ring, tooltip};
use crate::design::{LayoutDirection, textures, theme};
use crate::state::files::{Attachment, Media, Variant};
use crate::state::{Action, Dialog};
use crate::window::chat::ChatContext;
use crate::window::chat::attachment::media;

const GAP: f32 = 8.0;
/// The side at which a preview is decoded, in pixels.
const DECODED_SIDE: f32 = 480.0;

/// Shows the pictures side by side. Only those in view are laid out.
pub(super) fn strip(
    ui: &mut Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    items: &[Attachment],
    out: &mut Vec<Action>,
) {
    let rect = rect.shrink2(vec2(INSET, 0.0));
    let mut ui = ui.new_child(UiBuilder::new().id_salt("cards").max_rect(rect));
    ui.style_mut().always_scroll_the_only_direction = true;
    let (side, height) = (LayoutDirection::of(&ui), rect.height() - GAP);
    let step = height * 4.0 / 3.0 + GAP;
    ScrollArea::horizontal().auto_shrink(false).show(&mut ui, |ui| {
        let width = (step * items.len() as f32 - GAP).max(rect.width());
        let (all, _) = ui.allocate_exact_size(vec2(width, height), Sense::hover());
        for (index, item) in items.iter().enumerate() {
            let card = side.between(all, index as f32 * step, (index + 1) as f32 * step - GAP);
            // The next one exists too, so that Tab reaches it.
            if ui.is_rect_visible(card.expand(step)) {
                show_card(ui, card, talk, item, out);
            }
        }
    });
}

fn show_card(
    ui: &Ui,
    card: Rect,
    talk: &ChatContext<'_>,
    item: &Attachment,
    out: &mut Vec<Action>,
) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let (_, name, detail) = describe(talk, item);
    super::name_label(ui, card, item, &format!("{name}, {detail}"));
    preview(ui, card, talk, item, out);
    let (pencil, cross) = (side.at(card, 20.0, 20.0), side.at_end(card, 20.0, 20.0));
    for center in [pencil, cross] {
        ui.painter().circle_filled(center, 15.0, t.raised.gamma_multiply(0.92));
    }
    icon(ui, pencil, 16.0, Icon::Pencil, t.text);
    remove_button(ui, cross, talk, (item, &name), out);
}

/// Paints the whole picture, which is a button that opens the editor.
pub(super) fn preview(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    item: &Attachment,
    out: &mut Vec<Action>,
) {
    let (t, key) = (theme::of(ui), item.key.to_string());
    ui.painter().rect_filled(rect, 6, t.field);
    // A load that overlapped the next stroke would show an outdated picture.
    let is_edited = matches!(talk.scene.state.dialog, Some(Dialog::EditPicture(..)));
    match (!is_edited)
        .then(|| media(talk, (&key, Variant::Thumbnail), Vec2::splat(DECODED_SIDE), out))
    {
        Some(Some(Media::Picture(frames))) => {
            let fitted = textures::fit(textures::size_of(frames), rect);
            textures::paint(ui, ui.scope_id().with(&key), frames, fitted, 6);
        }
        _ => icon(ui, rect.center(), 20.0, Icon::Image, t.soft),
    }
    let name = format!("{}: {}", talk.scene.words.tr("files-edit"), describe(talk, item).1);
    let response =
        click_area(ui, rect, (&key, "edit"), &name).on_hover_cursor(CursorIcon::PointingHand);
    focus_ring(ui, &response, rect, 6);
    if tooltip(response, &name).clicked() {
        out.push(Action::OpenDialog(Dialog::EditPicture(talk.who.clone(), item.key)));
    }
}
