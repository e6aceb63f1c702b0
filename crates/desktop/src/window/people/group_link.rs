//! The part of the "Add contact" dialog that follows a link to a group.

use eframe::egui::Ui;
use tortalk_node::control::protocol::Request;

use super::parts::buttons;
use crate::design::{
    icons::Icon,
    theme::{self, Typography},
    widgets::{ButtonKind, label},
};
use crate::state::Action;
use crate::tr;
use crate::window::ViewContext;

pub(super) fn show(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    (name, link): (&str, &str),
    out: &mut Vec<Action>,
) {
    let (t, words) = (theme::of(ui), scene.words);
    ui.add_space(8.0);
    label(ui, Typography::Body, t.text, &tr!(words, "view-group-join-found", title = name));
    for id in ["view-group-exposure", "view-group-join-means"] {
        ui.add_space(8.0);
        label(ui, Typography::Small, t.soft, &words.tr(id));
    }
    ui.add_space(12.0);
    if buttons(ui, &[(ButtonKind::Primary, Some(Icon::Users), &words.tr("view-group-join"))])
        .is_some()
    {
        out.push(Action::Group(Request::GroupJoin { link: link.to_owned() }));
    }
}
