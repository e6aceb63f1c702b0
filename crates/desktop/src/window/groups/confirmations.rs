//! The questions before a change of a group that cannot be undone.

use eframe::egui::{Role, Ui};
use tortalk_node::control::protocol::{GroupAction, GroupLine, GroupOffer};

use super::portrait::Portrait;
use super::{DialogInput, members, offers, parts};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{ButtonKind, dialog};
use crate::state::Action;
use crate::tr;
use crate::window::ViewContext;
use crate::window::people::paragraph;

const WIDTH: f32 = 464.0;
/// The number of possible owners that are listed before "Show all", apart from look-alikes.
const LISTED: usize = 4;

pub(super) fn offer(
    ui: &Ui,
    (group, member, offer): (&GroupLine, Option<&str>, &GroupOffer),
    scene: ViewContext<'_>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let Some(question) = &offer.confirmation else { return out.push(Action::CloseDialog) };
    let [title, text, button] =
        [&question.title, &question.text, &question.button].map(|text| scene.words.text(text));
    let answer = (button, offers::request(group, offer.action, member));
    ask(ui, scene, (&title, &[text]), vec![answer], input, out);
}

pub(super) fn successor(
    ui: &Ui,
    group: &GroupLine,
    scene: ViewContext<'_>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let (t, words) = (theme::of(ui), scene.words);
    let candidates =
        group.members.iter().filter(|member| member.actions.contains(&GroupAction::Handover));
    let candidates = Vec::from_iter(candidates);
    if input.successor.is_none() {
        input.successor = candidates.first().map(|member| member.identity.clone());
    }
    let (title, go) =
        (words.tr("view-group-successor-title"), words.tr("view-group-successor-button"));
    let mut pressed = None;
    let close = dialog(ui, &title, WIDTH, |ui| {
        paragraph(ui, Typography::Title, false, &title, 12.0);
        paragraph(
            ui,
            Typography::Body,
            false,
            &tr!(words, "view-group-successor-text", title = &group.name),
            12.0,
        );
        let mut is_shortened = false;
        for (index, member) in candidates.iter().enumerate() {
            let (person, role) =
                (Portrait::of_member(scene, member), members::labels(scene, member).0);
            let is_on = input.successor.as_ref() == Some(&member.identity);
            if !(input.is_expanded || index < LISTED || is_on || person.is_look_alike()) {
                is_shortened = true;
            } else if parts::choice_row(ui, scene, (&person, &role), Role::RadioButton, is_on) {
                input.successor = Some(member.identity.clone());
            }
        }
        input.is_expanded |=
            is_shortened && parts::text_button(ui, &words.tr("view-group-show-all"), t.accent);
        if let Some(end) = group.offers.iter().find(|offer| offer.action == GroupAction::Close)
            && parts::text_button(ui, &words.text(&end.label), t.bad)
        {
            out.push(offers::choose(group, None, end));
        }
        ui.add_space(16.0);
        let answer = [(ButtonKind::Destructive, &*go)];
        let answers = if candidates.is_empty() { &[][..] } else { &answer };
        pressed = parts::dialog_buttons(ui, scene, answers, &mut input.has_focused);
    });
    if close || pressed == Some(0) {
        out.push(Action::CloseDialog);
    } else if pressed.is_some() {
        out.push(offers::request(group, GroupAction::HandOverAndLeave, input.successor.as_deref()));
    }
}

/// The last answer is the filled button.
fn ask(
    ui: &Ui,
    scene: ViewContext<'_>,
    (title, texts): (&str, &[String]),
    mut answers: Vec<(String, Action)>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let mut pressed = None;
    let close = dialog(ui, title, WIDTH, |ui| {
        paragraph(ui, Typography::Title, false, title, 12.0);
        texts.iter().for_each(|text| paragraph(ui, Typography::Body, false, text, 8.0));
        ui.add_space(8.0);
        let kind = |index| {
            if index + 1 == answers.len() { ButtonKind::Destructive } else { ButtonKind::Danger }
        };
        let all = Vec::from_iter(
            answers.iter().enumerate().map(|(index, (label, _))| (kind(index), &**label)),
        );
        pressed = parts::dialog_buttons(ui, scene, &all, &mut input.has_focused);
    });
    match pressed.or_else(|| close.then_some(0)) {
        Some(0) => out.push(Action::CloseDialog),
        Some(index) => out.push(answers.swap_remove(index - 1).1),
        None => {}
    }
}
