//! The dialogs that create a group, edit it, and invite people to it.

use eframe::egui::{Rect, Response, Ui, Vec2, vec2};
use tortalk_node::control::protocol::{GroupAction, GroupLine, MemberLine, Request};

use super::picker::{Outcome, Picker};
use super::{DialogInput, offers, parts};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    self, AvatarSeed, ButtonKind, Field, close_button, dialog, dialog_title, enter_pressed,
    is_stray_click,
};
use crate::picture::Frames;
use crate::state::files::{FileAction, FileCommand};
use crate::state::{Action, GroupPicture, PersonId};
use crate::window::ViewContext;
use crate::window::people::paragraph;

const WIDTH: f32 = 464.0;
const PICTURE: f32 = 56.0;

/// The input of these dialogs.
#[derive(Default)]
pub(super) struct Form {
    name: String,
    description: String,
    /// The name and the description when editing began. Only what the user has changed is sent, so
    /// that another admin's change is not reverted.
    original: Option<(String, String)>,
    removes_picture: bool,
    picker: Picker,
}

pub(super) fn create(
    ui: &Ui,
    scene: ViewContext<'_>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let (state, form) = (scene.state, &mut input.form);
    let (title, mut pressed) = (scene.words.tr("view-group-new"), None);
    let close = dialog(ui, &title, WIDTH, |ui| {
        dialog_title(ui, &title, 16.0);
        let name =
            name_row(ui, scene, &mut form.name, state.group_picture().map(|one| &one.frames), out);
        let outcome = form.picker.show(ui, scene, &Vec::from_iter(state.invitable()));
        let create = (ButtonKind::Primary, &*scene.words.tr("view-group-create"));
        pressed = parts::dialog_buttons(ui, scene, &[create], &mut true);
        if enter_pressed(ui, &name) || outcome == Outcome::Submitted {
            pressed = Some(1);
        }
        // Enter creates the group from either field.
        let is_unnamed = form.name.trim().is_empty();
        let needs_focus = pressed == Some(1) || outcome == Outcome::Clicked;
        form.picker.takes_focus =
            (form.picker.takes_focus || needs_focus) && !(is_unnamed && needs_focus);
        if parts::takes_focus(ui, &mut input.has_focused) || is_unnamed && needs_focus {
            name.request_focus();
        }
        pressed = pressed.or_else(|| close_button(ui, &scene.words.tr("close")).then_some(0));
    });
    let (name, people) = (form.name.trim().to_owned(), form.picker.chosen.clone());
    if pressed == Some(0) || close && !is_stray_click(ui, !name.is_empty() || !people.is_empty()) {
        out.push(Action::CloseDialog);
    } else if pressed.is_some() && !name.is_empty() && !state.is_group_dialog_busy() {
        out.push(Action::Group(Request::GroupCreate { name, people, from: None }));
    }
}

pub(super) fn add_people(
    ui: &Ui,
    group: &GroupLine,
    scene: ViewContext<'_>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let (picker, title) = (&mut input.form.picker, scene.words.tr("view-group-add-people"));
    let is_new = |person: &&MemberLine| {
        group.members.iter().all(|member| member.identity != person.identity)
    };
    let mut pressed = None;
    let close = dialog(ui, &title, WIDTH, |ui| {
        paragraph(ui, Typography::Title, false, &title, 16.0);
        picker.takes_focus |= parts::takes_focus(ui, &mut input.has_focused);
        let outcome =
            picker.show(ui, scene, &Vec::from_iter(scene.state.invitable().iter().filter(is_new)));
        picker.takes_focus |= outcome == Outcome::Clicked;
        let invite = (ButtonKind::Primary, &*scene.words.tr("group-invite"));
        pressed = parts::dialog_buttons(ui, scene, &[invite], &mut true)
            .or_else(|| (outcome == Outcome::Submitted).then_some(1));
    });
    if pressed == Some(0) || close && !is_stray_click(ui, !picker.chosen.is_empty()) {
        out.push(Action::CloseDialog);
    } else if pressed.is_some() && !scene.state.is_group_dialog_busy() {
        out.extend(
            picker.chosen.iter().map(|who| offers::request(group, GroupAction::Add, Some(who))),
        );
    }
}

pub(super) fn edit(
    ui: &Ui,
    group: &GroupLine,
    scene: ViewContext<'_>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let (state, words, form) = (scene.state, scene.words, &mut input.form);
    if form.original.is_none() {
        (form.name, form.description) = (group.name.clone(), group.description.clone());
        form.original = Some((group.name.clone(), group.description.clone()));
    }
    let (id, title, mut pressed) =
        (PersonId::new(&group.identity), words.tr("group-edit-title"), None);
    let kept = state.avatar_of(&id).1.filter(|_| !form.removes_picture);
    let chosen = state.group_picture();
    let close = dialog(ui, &title, WIDTH, |ui| {
        paragraph(ui, Typography::Title, false, &title, 16.0);
        let name = name_row(ui, scene, &mut form.name, chosen.map(|one| &one.frames).or(kept), out);
        if offers::has_current_node(group) {
            Field::new(&mut form.description, &words.tr("view-group-description"))
                .rows(3, 8)
                .show(ui);
            ui.add_space(8.0);
        }
        if kept.is_some() && chosen.is_none() {
            form.removes_picture =
                parts::text_button(ui, &words.tr("files-avatar-remove"), theme::of(ui).bad);
        }
        ui.add_space(8.0);
        pressed = parts::dialog_buttons(
            ui,
            scene,
            &[(ButtonKind::Primary, &words.tr("settings-save"))],
            &mut true,
        );
        pressed = pressed.or_else(|| enter_pressed(ui, &name).then_some(1));
        if parts::takes_focus(ui, &mut input.has_focused) || pressed == Some(1) {
            name.request_focus();
        }
    });
    let requests = form.changes(group);
    let picture = match chosen {
        Some(chosen) => Some(Action::SetAvatar(id, chosen.frames.clone())),
        None => form.removes_picture.then_some(Action::File(id, FileAction::RemoveAvatar)),
    };
    if pressed == Some(0) || close && !is_stray_click(ui, !requests.is_empty() || picture.is_some())
    {
        out.push(Action::CloseDialog);
    } else if pressed.is_some() && !form.name.trim().is_empty() && !state.is_group_dialog_busy() {
        out.extend(picture);
        out.extend(requests.is_empty().then_some(Action::CloseDialog));
        out.extend(requests.into_iter().map(Action::Group));
    }
}

impl Form {
    fn changes(&self, group: &GroupLine) -> Vec<Request> {
        let Some((name, description)) = &self.original else { return Vec::new() };
        let changed = |typed: &str, before: &str| {
            (typed.trim() != before.trim()).then(|| typed.trim().to_owned())
        };
        let id = || group.identity.clone();
        let rename = changed(&self.name, name).map(|name| Request::GroupSet {
            group: id(),
            name: Some(name),
            announcements: None,
        });
        let describe = changed(&self.description, description)
            .map(|description| Request::GroupDescribe { group: id(), description });
        rename.into_iter().chain(describe).collect()
    }
}

/// Renders the button for the picture, and the field for the name, whose response it returns.
fn name_row(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    name: &mut String,
    picture: Option<&Frames>,
    out: &mut Vec<Action>,
) -> Response {
    let (side, words, row) =
        (LayoutDirection::of(ui), scene.words, parts::allocate_row(ui, PICTURE));
    let face = Rect::from_center_size(side.start(row, PICTURE / 2.0), Vec2::splat(PICTURE));
    let button = widgets::click_area(ui, face, "picture", &words.tr("files-avatar-choose"));
    match picture {
        Some(_) => widgets::avatar(
            ui,
            face.center(),
            PICTURE,
            &AvatarSeed { key: b"chosen", picture, ..AvatarSeed::default() },
        ),
        None => parts::disc(ui, face.center(), PICTURE, Icon::Camera),
    }
    widgets::focus_ring(ui, &button, face.expand(3.0), 31);
    if widgets::is_first_click(&widgets::tooltip(button, &words.tr("files-avatar-group"))) {
        out.push(FileCommand::ChooseAvatar(GroupPicture::owner()).into());
    }
    let place = side.split(row, PICTURE + 12.0).1.shrink2(vec2(0.0, 8.0));

    let field = Field::new(name, &words.tr("view-group-name")).show_in(ui, place);
    ui.add_space(16.0);
    field
}
