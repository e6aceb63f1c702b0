//! The results for several images dropped at once.

use eframe::egui::Ui;

use super::paste::{self, Pasted, Whose};
use crate::look::widgets::{group, row, row_button};
use crate::say;
use crate::state::{Dropped, Holds};
use crate::window::Scene;

/// Lists the content of each dropped image. Returns the invite of a non-contact if one was clicked.
/// `taken` is the invite already in the field.
pub(super) fn show(ui: &mut Ui, scene: Scene<'_>, taken: &str) -> Option<String> {
    let all = &scene.state.scan.dropped;
    if all.is_empty() {
        return None;
    }
    ui.add_space(12.0);
    let mut chosen = None;
    group(ui, "", |ui| {
        for (at, Dropped { file, holds }) in all.iter().enumerate() {
            let (says, invite) = what_it_is(scene, holds);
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
fn what_it_is<'a>(scene: Scene<'_>, holds: &'a Holds) -> (String, Option<&'a str>) {
    let say = |id| scene.words.say(id).into_owned();
    let text = match holds {
        Holds::Invite(text) => text,
        Holds::Nothing => return (say("people-dropped-nothing"), None),
        Holds::Unread(line) => return (line.clone(), None),
    };
    let found = match paste::find(text) {
        Pasted::Invite(found) => found,
        Pasted::Wrong(id) => return (say(id), None),
        Pasted::Nothing => return (say("people-dropped-nothing"), None),
    };
    match found.whose(scene.state) {
        Whose::Strangers => (say("people-dropped-invite"), Some(text)),
        Whose::Friends(name) => (say!(scene.words, "people-dropped-friend", name = name), None),
        Whose::Blocked => (say("people-dropped-blocked"), None),
        Whose::Mine => (say("people-dropped-mine"), None),
    }
}
