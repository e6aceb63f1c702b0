//! The facts about a group and the answers to its invitation, in the composer's place.

use eframe::egui::{Rect, Ui, UiBuilder};
use tortalk_node::control::protocol::{GroupAction, GroupLine, GroupRole};

use super::ChatContext;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{ButtonKind, button, galley};
use crate::state::Action;
use crate::window::group_offers as offers;
use crate::window::people::icon_list;

const BUTTONS_HEIGHT: f32 = 44.0;

pub(super) fn height(ui: &Ui, width: f32, talk: &ChatContext<'_>, group: &GroupLine) -> f32 {
    let height = |(_, fact): &(Icon, String)| {
        galley(ui, Typography::Body, theme::of(ui).text, fact, width - 32.0, usize::MAX).size().y
            + 12.0
    };
    facts(talk, group).iter().map(height).sum::<f32>() + BUTTONS_HEIGHT
}

/// Renders nothing for a user who is not invited. The header says why they cannot write.
pub(super) fn show(
    ui: &mut Ui,
    place: Rect,
    talk: &ChatContext<'_>,
    group: &GroupLine,
    out: &mut Vec<Action>,
) {
    let side = LayoutDirection::of(ui);
    let (above, row) = place.split_top_bottom_at_y(place.bottom() - BUTTONS_HEIGHT);
    let list = UiBuilder::new().id_salt("facts").max_rect(above).layout(side.column());
    icon_list(&mut ui.new_child(list), &facts(talk, group));
    let mut ui = ui.new_child(UiBuilder::new().id_salt("answers").max_rect(row).layout(side.row()));
    ui.spacing_mut().item_spacing.x = 8.0;
    for offer in offers::of_group(group) {
        let kind = match offer.action {
            GroupAction::Accept => ButtonKind::Primary,
            GroupAction::Decline => ButtonKind::Secondary,
            _ => continue,
        };
        if button(&mut ui, kind, None, &talk.scene.words.text(&offer.label), None).clicked() {
            out.push(offers::choose(group, None, &offer));
        }
    }
}

fn facts(talk: &ChatContext<'_>, group: &GroupLine) -> Vec<(Icon, String)> {
    let all = group.facts.iter().filter(|_| group.role == GroupRole::Invited);
    let glyph = |id: &str| match id {
        "view-group-fact-timer" => Icon::Timer,
        "view-group-fact-history" => Icon::History,
        _ => Icon::Info,
    };
    all.map(|fact| (glyph(&fact.id), talk.scene.words.text(fact))).collect()
}
