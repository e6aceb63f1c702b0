//! The half of "Add contact" for somebody else's invite: pasted, scanned, or not needed.

use eframe::egui::{Event, Ui};

use super::dropped;
use super::parts::{allocate_row, buttons, inline_notice, links, paragraph, takes_focus};
use super::paste::{self, Pasted};
use super::portrait::{NameTag, Portrait};
use super::qr_view::CameraPreview;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind, Field};
use crate::state::{Action, CameraState, NearbyPeer, NoticeKind, Page, PlatformCommand};
use crate::window::ViewContext;
use crate::window::file_input::may_be_files;

/// The others are in the chat list.
const NEARBY_MAX: usize = 5;

#[derive(Default)]
pub(super) struct EnterPane {
    text: String,
    /// The message id of the advice for `text`.
    fault: Option<&'static str>,
    preview: CameraPreview,
    has_focused: bool,
}

impl EnterPane {
    pub(super) const fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    pub(super) fn show(&mut self, ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
        let tr = |id| scene.words.tr(id);
        let (name, hint, fault) =
            (tr("people-add-invite"), tr("people-add-paste"), self.fault.map(tr));
        let field = Field::new(&mut self.text, &name).hint(&hint).icon(Icon::ClipboardPaste);
        let field = field.error(fault.as_deref()).show(ui);
        if takes_focus(ui, &mut self.has_focused) {
            field.request_focus();
        }
        if field.changed() {
            self.fault = match paste::find(&self.text) {
                Pasted::Invite(_) | Pasted::Group(_) => {
                    out.push(Action::Invite(std::mem::take(&mut self.text)));
                    None
                }
                // An invite that is typed by hand is incomplete until the end.
                Pasted::Invalid(id) => (self.text.trim().len() > 5).then_some(id),
                Pasted::Nothing => None,
            };
        }
        let is_picture = |event: &Event| match event {
            Event::Paste(text) => may_be_files(text),
            event => matches!(event, Event::PasteImage(_)),
        };
        if ui.input(|input| input.events.iter().any(is_picture)) {
            out.push(Action::Platform(PlatformCommand::ReadClipboard));
        }
        ui.add_space(12.0);
        if let CameraState::On(seen) = &scene.state.scan.camera {
            let (name, wait) = (tr("people-add-camera-name"), tr("people-add-camera-wait"));
            self.preview.show(ui, seen.as_ref(), &name, &wait);
            ui.add_space(8.0);
            paragraph(ui, Typography::Small, true, &tr("people-add-camera-text"), 8.0);
            let stop = (ButtonKind::Secondary, Some(Icon::Camera), &*tr("people-add-camera-stop"));
            out.extend(
                buttons(ui, &[stop]).map(|_| Action::Platform(PlatformCommand::Camera(false))),
            );
            return;
        }
        sources(ui, scene, out);
        scan_status(ui, scene);
        out.extend(dropped::show(ui, scene, "").map(Action::Invite));
        nearby(ui, scene, out);
    }
}

/// Says that a picture is being read, or that it had no invite.
pub(super) fn scan_status(ui: &mut Ui, scene: ViewContext<'_>) {
    let scan = &scene.state.scan;
    if scan.busy {
        ui.add_space(8.0);
        paragraph(ui, Typography::Small, true, &scene.words.tr("people-add-reading"), 0.0);
    } else if scan.found_nothing {
        ui.add_space(8.0);
        inline_notice(ui, NoticeKind::Problem, &scene.words.tr("people-add-nothing"));
    }
}

/// Renders the alternatives to pasting text.
fn sources(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let host = scene.state.host;
    if !host.drop_unsupported {
        paragraph(ui, Typography::Small, true, &scene.words.tr("people-add-drop-hint"), 0.0);
    }
    let mut all = vec![
        ("people-add-picture", PlatformCommand::OpenPicture),
        ("people-add-clipboard", PlatformCommand::ReadClipboard),
    ];
    all.extend(host.has_camera.then_some(("people-add-camera", PlatformCommand::Camera(true))));
    let labels = Vec::from_iter(all.iter().map(|(id, _)| scene.words.tr(id)));
    let chosen = links(ui, Typography::Label, &Vec::from_iter(labels.iter().map(|one| &**one)));
    out.extend(chosen.map(|index| Action::Platform(all.swap_remove(index).1)));
}

fn nearby(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    for (index, peer) in scene.state.nearby_without_request().take(NEARBY_MAX).enumerate() {
        if index == 0 {
            ui.add_space(16.0);
            paragraph(ui, Typography::Label, true, &scene.words.tr("people-near-text"), 4.0);
        }
        if nearby_row(ui, peer, scene) {
            out.extend([Action::CloseDialog, Action::Navigate(Page::Hello(peer.id.clone()))]);
        }
    }
}

fn nearby_row(ui: &mut Ui, peer: &NearbyPeer, scene: ViewContext<'_>) -> bool {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let person = Portrait::of_stranger(scene, &peer.id);
    let offer = scene.words.tr(if peer.wants_contact { "side-add-back" } else { "side-say-hello" });
    let taken = widgets::galley(ui, Typography::Label, t.accent, &offer, 120.0, 1).size().x;
    let name = NameTag::in_row(ui, &person, ui.available_width() - 52.0 - taken);
    let row = allocate_row(ui, (name.size().y + 12.0).max(48.0));
    let response = widgets::click_area(ui, row, &peer.id, &format!("{}, {offer}", person.label()));
    let back = row.expand2([8.0, 0.0].into());
    ui.painter().rect_filled(
        back,
        R_CONTROL,
        t.field.gamma_multiply(widgets::hover(ui, &response)),
    );
    widgets::focus_ring(ui, &response, back, R_CONTROL);
    person.paint(ui, scene, side.start(row, 16.0), 32.0, t.raised);
    name.paint_in(ui, row, 44.0);
    widgets::line(ui, side.end(row, 0.0), Anchor::End, Typography::Label, t.accent, &offer, 120.0);
    response.clicked()
}
