//! The pages that create a group and show its members. The engine says what the user may do.

use std::collections::BTreeSet;

use eframe::egui::{Rect, Ui};
use tortalk_node::control::protocol::MemberLine;
use tortalk_node::control::protocol::{GroupAction, GroupLine, Request};

use super::controls::group_content;
use super::controls::{FieldLabels, field, is_not_blank};
use super::phones::paragraph;
use super::{SettingsContext, SettingsViewState, page};
use crate::design::widgets::{group, row, row_button, switch_row};
use crate::state::PlatformCommand;
use crate::state::{Action, Page, PersonId};
use crate::window::people::QrView;
use crate::window::{ViewContext, chat_view};

const CODE_SIDE: f32 = 320.0;

/// The input on the page of one group, or of a new one.
#[derive(Default)]
pub(super) struct Form {
    of: Option<PersonId>,
    /// The last pass that showed it. A page that is entered again starts empty.
    pass: u64,
    name: String,
    invited: BTreeSet<String>,
    /// The member whose actions are shown, or the user's own row with "Leave".
    open: Option<String>,
    is_adding: bool,
    code: QrView,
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
                link(ui, desk, &mut form, line);
            }
            None => create(ui, desk, &mut form),
        },
    );
    memory.group_form = Form { pass, ..form };
}

/// Renders the user's requests to join.
pub fn join_requests_page(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SettingsViewState,
    out: &mut Vec<Action>,
) {
    page::show(
        ui,
        rect,
        &scene.words.tr("view-group-join-requests"),
        &mut SettingsContext { scene, memory, out },
        |ui, desk| {
            for one in scene.state.join_requests() {
                ui.push_id(&one.identity, |ui| {
                    group(ui, "", |ui| {
                        row(ui, &one.name, &scene.words.text(&one.label), 0.0);
                        if let Some(notice) = &one.notice {
                            let advice = crate::window::chat_view::advice(scene.words, notice);
                            row(ui, &scene.words.text(&notice.text), &advice, 0.0);
                        }
                        action_row(ui, desk, &one.identity, GroupAction::Withdraw);
                    })
                });
            }
        },
    );
}

fn link(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, form: &mut Form, line: &GroupLine) {
    let (words, title) = (desk.scene.words, desk.scene.words.tr("view-group-link"));
    if line.link_actions.is_empty() {
        return;
    }
    group(ui, &title, |ui| {
        if let Some(link) = &line.link {
            if row_button(ui, &words.tr("talk-link-copy"), "").clicked() {
                desk.out.push(Action::Platform(PlatformCommand::Copy(link.address.clone())));
            }
            group_content(ui, |ui| {
                let side = CODE_SIDE.min(ui.available_width());
                ui.vertical_centered(|ui| form.code.show(ui, &link.address, side, &title));
            });
            link.labels.iter().for_each(|label| paragraph(ui, &words.text(label), false));
            if let Some(address) = &link.web_address {
                if row_button(ui, &words.tr("view-web-link-copy"), "").clicked() {
                    desk.out.push(Action::Platform(PlatformCommand::Copy(address.clone())));
                }
                paragraph(ui, &words.tr("view-web-link-means"), false);
            }
        }
        line.link_actions.iter().for_each(|action| action_row(ui, desk, &line.identity, *action));
    });
}

fn action_row(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, group: &str, action: GroupAction) {
    if row_button(ui, &desk.scene.words.text(&action.label("")), "").clicked() {
        desk.out.push(Action::Group(Request::GroupChange {
            group: group.to_owned(),
            action,
            who: None,
        }));
    }
}

/// Tells contacts of one name apart. Anybody else's name has their number already.
fn title_of(scene: ViewContext<'_>, person: &MemberLine) -> String {
    let id = PersonId::new(&person.identity);
    if scene.state.people.contains_key(&id) {
        scene.distinct_title_of(&id).to_string()
    } else {
        person.name.clone()
    }
}

fn create(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, form: &mut Form) {
    let scene = desk.scene;
    group(ui, &scene.words.tr("view-group-add-people"), |ui| {
        for person in scene.state.invitable() {
            let mut is_invited = form.invited.remove(&person.identity);
            switch_row(
                ui,
                &scene.words.text(&GroupAction::Add.label(&title_of(scene, person))),
                "",
                &mut is_invited,
            );
            form.invited.extend(is_invited.then(|| person.identity.clone()));
        }
    });
    group(ui, "", |ui| {
        if name_field(ui, scene, &mut form.name, "view-group-create") {
            let people = form.invited.iter().cloned().collect();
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
            desk.out.push(Action::Navigate(Page::Chat(id.clone())));
        }
        if row_button(ui, &scene.words.tr("files-media"), "").clicked() {
            desk.out.push(Action::Navigate(Page::Media(id.clone())));
        }
        if line.actions.contains(&GroupAction::Add) {
            super::avatar::rows(ui, desk, &id);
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
        for member in line.requests.iter().chain(&line.members) {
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
            for person in scene
                .state
                .invitable()
                .iter()
                .filter(|one| line.members.iter().all(|member| member.identity != one.identity))
            {
                form.is_adding = form.is_adding
                    && !offer(
                        ui,
                        GroupAction::Add,
                        &title_of(scene, person),
                        Some(&person.identity),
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
