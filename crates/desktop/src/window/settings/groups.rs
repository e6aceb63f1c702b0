//! The pages that create a group and show its members. The engine says what the user may do.

use std::collections::BTreeSet;

use eframe::egui::{Rect, Ui};
use tortalk_node::control::protocol::{GroupAction, GroupLine, Request};

use super::controls::{FieldLabels, field, is_not_blank};
use super::{SettingsContext, SettingsViewState, page};
use crate::design::widgets::{group, row, row_button, switch_row};
use crate::state::{Action, Page, PersonId};
use crate::window::{ViewContext, chat_view};

/// The input on the page of one group, or of a new one.
#[derive(Default)]
pub(super) struct Form {
    of: Option<PersonId>,
    /// The last pass that showed it. A page that is entered again starts empty.
    pass: u64,
    name: String,
    invited: BTreeSet<PersonId>,
    /// The member whose actions are shown, or the user's own row with "Leave".
    open: Option<String>,
    is_adding: bool,
}

/// Renders a group's page, or without one the form that creates a group.
pub fn group_page(
    ui: &mut Ui,
    rect: Rect,
    of: Option<&PersonId>,
    scene: ViewContext<'_>,
    memory: &mut SettingsViewState,
    out: &mut Vec<Action>,
) {
    let (line, pass, mut form) = (
        of.and_then(|id| scene.state.group(id)),
        ui.ctx().cumulative_pass_nr(),
        std::mem::take(&mut memory.group_form),
    );
    if form.of.as_ref() != of || form.pass + 1 < pass {
        form = Form {
            of: of.cloned(),
            name: line.map(|line| line.name.clone()).unwrap_or_default(),
            ..Form::default()
        };
    }
    let title = scene.words.tr(if of.is_some() { "view-group-details" } else { "view-group-new" });
    page::show(
        ui,
        rect,
        &title,
        &mut SettingsContext { scene, memory, out },
        |ui, desk| match line {
            Some(line) => {
                settings(ui, desk, &mut form, line);
                members(ui, desk, &mut form, line);
            }
            None => create(ui, desk, &mut form),
        },
    );
    memory.group_form = Form { pass, ..form };
}

fn create(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, form: &mut Form) {
    let scene = desk.scene;
    group(ui, &scene.words.tr("view-group-add-people"), |ui| {
        for person in scene.state.invitable() {
            let mut is_invited = form.invited.remove(&person.id);
            switch_row(
                ui,
                &scene.words.text(&GroupAction::Add.label(&scene.distinct_title_of(&person.id))),
                "",
                &mut is_invited,
            );
            form.invited.extend(is_invited.then(|| person.id.clone()));
        }
    });
    group(ui, "", |ui| {
        if name_field(ui, scene, &mut form.name, "view-group-create") {
            let people = form.invited.iter().map(PersonId::selector).collect();
            // Emptying the field keeps a double click from creating two groups.
            desk.out.push(Action::Group(Request::GroupCreate {
                name: std::mem::take(&mut form.name),
                people,
                from: None,
            }));
        }
    });
}

fn settings(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, form: &mut Form, line: &GroupLine) {
    let (scene, id) = (desk.scene, PersonId::new(&line.identity));
    let set = |name, announcements| {
        Action::Group(Request::GroupSet { group: line.identity.clone(), name, announcements })
    };
    chat_view::notice_cards(ui, &id, scene, desk.out);
    group(ui, &line.name, |ui| {
        if row_button(ui, &scene.words.tr("contact-open-chat"), "").clicked() {
            desk.out.push(Action::Navigate(Page::Chat(id)));
        }
        if line.actions.contains(&GroupAction::Add) {
            let mut is_on = line.announcements;
            if switch_row(ui, &scene.words.tr("view-group-announcements-on"), "", &mut is_on) {
                desk.out.push(set(None, Some(is_on)));
            }
            if name_field(ui, scene, &mut form.name, "view-group-rename") {
                desk.out.push(set(Some(form.name.clone()), None));
            }
        }
    });
}

fn members(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, form: &mut Form, line: &GroupLine) {
    let (scene, words) = (desk.scene, desk.scene.words);
    let mut offer = |ui: &mut Ui, action: GroupAction, name: &str, who: Option<&str>| {
        let is_clicked = row_button(ui, &words.text(&action.label(name)), "").clicked();
        desk.out.extend(is_clicked.then(|| {
            Action::Group(Request::GroupChange {
                group: line.identity.clone(),
                action,
                who: who.map(str::to_owned),
            })
        }));
        is_clicked
    };
    group(ui, "", |ui| {
        for member in &line.members {
            let (labels, who) = (
                Vec::from_iter(member.labels.iter().map(|label| words.text(label))).join(" · "),
                &member.identity,
            );
            let actions = if member.is_me { &line.actions } else { &member.actions }
                .iter()
                .filter(|action| **action != GroupAction::Add);
            ui.push_id(who, |ui| {
                if actions.clone().next().is_none() {
                    row(ui, &member.name, &labels, 0.0);
                } else if row_button(ui, &member.name, &labels).clicked() {
                    form.open = (form.open.as_ref() != Some(who)).then(|| who.clone());
                }
                for action in actions {
                    if form.open.as_ref() == Some(who)
                        && offer(ui, *action, &member.name, (!member.is_me).then_some(who))
                    {
                        form.open = None;
                    }
                }
            });
        }
    });
    if line.actions.contains(&GroupAction::Add) {
        group(ui, "", |ui| {
            form.is_adding ^= row_button(ui, &words.tr("view-group-add-people"), "").clicked();
            for person in
                scene.state.invitable().into_iter().filter(|one| {
                    line.members.iter().all(|member| member.identity != one.id.as_str())
                })
            {
                form.is_adding = form.is_adding
                    && !offer(
                        ui,
                        GroupAction::Add,
                        &scene.distinct_title_of(&person.id),
                        Some(person.id.as_str()),
                    );
            }
        });
    }
}

/// Returns true if the name is submitted.
fn name_field(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    name: &mut String,
    button: &'static str,
) -> bool {
    let (label, button) = (scene.words.tr("view-group-name"), scene.words.tr(button));
    field(
        ui,
        name,
        &FieldLabels { name: &label, hint: &label, button: &button, fresh: false },
        None,
        is_not_blank,
    )
}
