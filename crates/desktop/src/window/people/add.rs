//! The "Add contact" dialog: the user's invite beside the ways to enter another one. An entered
//! invite replaces both with its confirmation.

use eframe::egui::{Layout, Rect, Sense, Stroke, Ui, UiBuilder, pos2, vec2};

use super::confirmation::Confirmation;
use super::enter_invite::EnterPane;
use super::own_invite::OwnPane;
use super::parts::{inline_notice, paragraph};
use super::tor_consent::TorQuestion;
use crate::design::widgets::{
    close_button, dialog, dialog_title, is_stray_click, segmented_control,
};
use crate::design::{
    LayoutDirection,
    theme::{self, Typography},
};
use crate::state::{Action, CameraState, NoticeScope};
use crate::window::ViewContext;

/// The dialog's input.
#[derive(Default)]
pub(super) struct AddDialogState {
    own: OwnPane,
    enter: EnterPane,
    confirmation: Option<Confirmation>,
    tor: TorQuestion,
    /// The last invite that came from an image, the camera, a link or the field.
    scanned: Option<String>,
    /// True if a scan was active in the last frame.
    was_scanning: bool,
    /// The visible half, in a window too small for both.
    half: Half,
    /// The half that the user last interacted with.
    last_used: Half,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Half {
    #[default]
    Mine,
    Theirs,
}

/// Renders the dialog.
pub(super) fn show(
    ui: &Ui,
    scene: ViewContext<'_>,
    memory: &mut AddDialogState,
    out: &mut Vec<Action>,
) {
    memory.follow_scan(scene);
    if memory.tor.is_open() {
        let has_sent = memory.tor.show(ui, scene, out);
        memory.confirmation.iter_mut().for_each(|one| one.is_submitted = has_sent);
    } else if let Some(confirmation) = &mut memory.confirmation {
        if confirmation.show(ui, scene, &mut memory.tor, out) {
            *memory = AddDialogState::default();
        }
    } else if !memory.own.show_large(ui, scene) {
        memory.own.follow_request(scene, memory.enter.is_empty(), out);
        memory.exchange(ui, scene, out);
    }
}

impl AddDialogState {
    fn follow_scan(&mut self, scene: ViewContext<'_>) {
        let scan = &scene.state.scan;
        if scan.invite != self.scanned {
            self.scanned.clone_from(&scan.invite);
            match (scan.invite.clone(), &mut self.confirmation) {
                (Some(invite), Some(confirmation)) => confirmation.offer(invite),
                (Some(invite), None) => {
                    // The question was about the user's own invite, which is out of view now.
                    (self.confirmation, self.tor) =
                        (Some(Confirmation::new(invite)), Default::default());
                }
                (None, _) => {}
            }
        }
        let scans = scan.busy || scan.found_nothing || scan.camera != CameraState::Off;
        if scans && !self.was_scanning {
            (self.half, self.last_used) = (Half::Theirs, Half::Theirs);
        }
        self.was_scanning = scans;
    }

    fn exchange(&mut self, ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
        let title = scene.words.tr("people-add-title");
        let has_room = ui.ctx().content_rect().width() >= 720.0;
        let close = dialog(ui, &title, if has_room { 720.0 } else { 400.0 }, |ui| {
            dialog_title(ui, &title, 16.0);
            if has_room {
                self.halves(ui, scene, out);
            } else {
                self.tabs(ui, scene);
                self.pane(ui, self.half, scene, out);
            }
            out.extend(close_button(ui, &scene.words.tr("close")).then_some(Action::CloseDialog));
        });
        if close && !is_stray_click(ui, !self.enter.is_empty()) {
            out.push(Action::CloseDialog);
        }
    }

    fn halves(&mut self, ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
        let side = LayoutDirection::of(ui);
        let corner = pos2(ui.max_rect().left(), ui.cursor().top());
        let all = Rect::from_min_size(corner, vec2(ui.available_width(), 0.0));
        let (width, mut bottom) = ((all.width() - 48.0) / 2.0, all.top());
        for (half, from, heading) in [
            (Half::Mine, 0.0, "people-add-share"),
            (Half::Theirs, width + 48.0, "people-add-enter"),
        ] {
            let place = UiBuilder::new().max_rect(side.between(all, from, from + width));
            let shown = ui.scope_builder(place.layout(Layout::top_down(side.align())), |ui| {
                ui.set_width(width);
                paragraph(ui, Typography::Heading, false, &scene.words.tr(heading), 12.0);
                self.pane(ui, half, scene, out);
            });
            bottom = bottom.max(shown.response.rect.bottom());
        }
        let line = Stroke::new(1.0, theme::of(ui).line);
        ui.painter().vline(all.center().x, all.top()..=bottom, line);
        // The shorter half would otherwise decide where the dialog ends.
        ui.advance_cursor_after_rect(all.with_max_y(bottom));
    }

    fn tabs(&mut self, ui: &mut Ui, scene: ViewContext<'_>) {
        let labels = ["people-add-mine", "people-add-theirs"].map(|id| scene.words.tr(id));
        let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 32.0), Sense::hover());
        let (end, chosen) = (LayoutDirection::of(ui).end(rect, 0.0), self.half == Half::Theirs);
        match segmented_control(ui, end, &[&labels[0], &labels[1]], usize::from(chosen)) {
            Some(0) => self.half = Half::Mine,
            Some(_) => self.half = Half::Theirs,
            None => {}
        }
        ui.add_space(16.0);
    }

    /// Renders a half, with the result of the last action if that was taken there.
    fn pane(&mut self, ui: &mut Ui, half: Half, scene: ViewContext<'_>, out: &mut Vec<Action>) {
        let before = out.len();
        match half {
            Half::Mine => self.own.show(ui, scene, &mut self.tor, out),
            Half::Theirs => self.enter.show(ui, scene, out),
        }
        if out.len() > before {
            self.last_used = half;
        }
        let notice = scene.state.notice.as_ref().filter(|one| one.scope == NoticeScope::Dialog);
        if let Some(notice) = notice.filter(|_| self.last_used == half) {
            ui.add_space(12.0);
            inline_notice(ui, notice.tone, &notice.line.localize(scene.words));
        }
    }
}
