//! The results for several images dropped at once.

use eframe::egui::Ui;

use super::paste::{self, InviteOwner, Pasted};
use crate::design::widgets::{group, row, row_button};
use crate::state::{DroppedImage, ImageContent};
use crate::tr;
use crate::window::ViewContext;

/// Lists the content of each dropped image. Returns the invite of a non-contact if one was clicked.
/// `taken` is the invite that the dialog asks about.
pub(super) fn show(ui: &mut Ui, scene: ViewContext<'_>, taken: &str) -> Option<String> {
    let all = &scene.state.scan.dropped;
    if all.is_empty() {
        return None;
    }
    ui.add_space(12.0);
    let mut chosen = None;
    group(ui, "", |ui| {
        for (at, DroppedImage { file, content: holds }) in all.iter().enumerate() {
            let (says, invite) = describe_content(scene, holds);
            ui.push_id(at, |ui| match invite.filter(|invite| *invite != taken) {
                Some(invite) if row_button(ui, file, &says).clicked() => chosen = Some(invite),
                Some(_) => {}
                None => {
                    row(ui, file, &says, 0.0);
                }
            });
        }
    });
    chosen.map(str::to_owned)
}

/// Returns a short description of an image's content, and its invite if that belongs to a
/// non-contact.
fn describe_content<'a>(
    scene: ViewContext<'_>,
    holds: &'a ImageContent,
) -> (String, Option<&'a str>) {
    let tr = |id| scene.words.tr(id).into_owned();
    let text = match holds {
        ImageContent::Invite(text) => text,
        ImageContent::Nothing => return (tr("people-dropped-nothing"), None),
        ImageContent::Unreadable(line) => return (line.clone(), None),
    };
    let found = match paste::find(text) {
        Pasted::Invite(found) => found,
        Pasted::Group(name) => {
            return (tr!(scene.words, "view-group-join-found", title = &name), Some(text));
        }
        Pasted::Invalid(id) => return (tr(id), None),
        Pasted::Nothing => return (tr("people-dropped-nothing"), None),
    };
    match found.owner(scene.state) {
        InviteOwner::Stranger => (tr("people-dropped-invite"), Some(text)),
        InviteOwner::Contact(name) => {
            (tr!(scene.words, "people-dropped-friend", name = name), None)
        }
        InviteOwner::Blocked => (tr("people-dropped-blocked"), None),
        InviteOwner::Revoked(_) => (tr("view-revoked"), None),
        InviteOwner::Me => (tr("people-dropped-mine"), None),
    }
}
