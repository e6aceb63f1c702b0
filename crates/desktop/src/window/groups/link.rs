//! The dialog with the user's link to a group.

use eframe::egui::{Rect, Ui, UiBuilder};
use tortalk_node::control::protocol::{GroupAction, GroupLine, GroupLinkLine};

use super::{DialogInput, offers, parts};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, close_button, dialog, dialog_title};
use crate::state::{Action, PlatformCommand};
use crate::tr;
use crate::window::ViewContext;
use crate::window::people::{buttons, notice, paragraph};

/// The side of the QR code, at which its modules have three pixels.
const CODE_SIDE: f32 = 224.0;
/// With less room beside the code, the controls go below it.
const CONTROLS_WIDTH_MIN: f32 = 220.0;

pub(super) fn show(
    ui: &Ui,
    group: &GroupLine,
    scene: ViewContext<'_>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let words = scene.words;
    let title = tr!(words, "view-group-link-title", title = &group.name);
    let close = dialog(ui, &title, 540.0, |ui| {
        dialog_title(ui, &title, 16.0);
        match &group.link {
            Some(link) => existing(ui, (group, link), scene, input, out),
            None => {
                paragraph(ui, Typography::Body, false, &words.tr("view-group-link-approval"), 16.0);
                notice(ui, scene);
                let create =
                    (ButtonKind::Primary, Some(Icon::Link), &*words.tr("group-link-create"));
                if group.link_actions.contains(&GroupAction::Link)
                    && buttons(ui, &[create]).is_some()
                {
                    out.push(offers::request(group, GroupAction::Link, None));
                }
            }
        }
        out.extend(close_button(ui, &words.tr("close")).then_some(Action::CloseDialog));
    });
    out.extend((close || group.link_actions.is_empty()).then_some(Action::CloseDialog));
}

fn existing(
    ui: &mut Ui,
    (group, link): (&GroupLine, &GroupLinkLine),
    scene: ViewContext<'_>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let (side, words, name) =
        (LayoutDirection::of(ui), scene.words, scene.words.tr("view-group-link"));
    let all = Rect::from_x_y_ranges(ui.max_rect().x_range(), ui.cursor().top()..=ui.cursor().top());
    if all.width() < CODE_SIDE + 20.0 + CONTROLS_WIDTH_MIN {
        ui.vertical_centered(|ui| {
            input.code.show(ui, &link.address, CODE_SIDE.min(all.width()), &name)
        });
        ui.add_space(12.0);
        controls(ui, (group, link), scene, out);
    } else {
        let place = UiBuilder::new().max_rect(side.split(all, CODE_SIDE + 20.0).1);
        let mut beside = ui.new_child(place.layout(side.column()));
        controls(&mut beside, (group, link), scene, out);
        input.code.show(ui, &link.address, CODE_SIDE, &name);
        ui.add_space((beside.min_rect().height() - CODE_SIDE).max(0.0));
    }
    ui.add_space(16.0);
    notice(ui, scene);
    let copy = |address: &String| Action::Platform(PlatformCommand::Copy(address.clone()));
    let (glyph, label) = match input.copied.as_ref() == Some(&link.address) {
        true => (Icon::Check, "people-code-copied"),
        false => (Icon::Copy, "view-group-link-copy"),
    };
    if buttons(ui, &[(ButtonKind::Primary, Some(glyph), &words.tr(label))]).is_some() {
        input.copied = Some(link.address.clone());
        out.push(copy(&link.address));
    }
    if let Some(address) = &link.web_address {
        ui.add_space(8.0);
        if buttons(ui, &[(ButtonKind::Secondary, None, &words.tr("view-web-link-copy"))]).is_some()
        {
            input.copied = None;
            out.push(copy(address));
        }
        ui.add_space(4.0);
        paragraph(ui, Typography::Small, true, &words.tr("view-web-link-means"), 0.0);
    }
}

fn controls(
    ui: &mut Ui,
    (group, link): (&GroupLine, &GroupLinkLine),
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let (t, words) = (theme::of(ui), scene.words);
    for (index, label) in link.labels.iter().enumerate() {
        let style = if index == 0 { Typography::Body } else { Typography::Small };
        paragraph(ui, style, index > 0, &words.text(label), 6.0);
    }
    let name = words.tr("view-group-link-approve");
    let text = widgets::galley(ui, Typography::Body, t.text, &name, ui.available_width() - 52.0, 3);
    let row = parts::allocate_row(ui, text.size().y + 16.0);
    parts::paint_at(ui, row, (0.0, 8.0), text);
    if widgets::switch(ui, LayoutDirection::of(ui).end(row, 20.0), !link.open, false, &name)
        .clicked()
    {
        out.push(offers::request(
            group,
            if link.open { GroupAction::Link } else { GroupAction::OpenLink },
            None,
        ));
    }
    if parts::text_button(ui, &words.tr("view-group-link-revoke"), t.bad) {
        out.push(offers::request(group, GroupAction::RevokeLink, None));
    }
}
