//! The screens of groups, apart from the chat. The engine says what the user may do.

use eframe::egui::{Rect, Ui};

pub(super) use super::people::portrait;
use super::{ViewContext, group_offers as offers};
use crate::state::{Action, Dialog, GroupDialog, PersonId};

mod confirmations;
mod details;
mod forms;
mod join;
mod link;
pub(super) mod member_menu;
mod members;

pub(super) mod parts;
mod picker;
pub(super) mod requests;

/// State of these views that persists between frames.
#[derive(Default)]
pub(super) struct GroupViewState {
    page: members::MemberListState,
    /// The dialog that `input` belongs to.
    dialog: Option<Dialog>,
    input: DialogInput,
}

/// The input of the open dialog.
#[derive(Default)]
struct DialogInput {
    has_focused: bool,
    form: forms::Form,
    /// The identity of the member who is chosen as the next owner.
    successor: Option<String>,
    /// True once the user has asked for a whole list, or for details.
    is_expanded: bool,
    code: super::people::QrView,
    /// The link that was copied.
    copied: Option<String>,
}

/// Renders a group's details.
pub(super) fn details(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut GroupViewState,
    out: &mut Vec<Action>,
) {
    details::show(ui, rect, who, scene, &mut memory.page, out);
}

/// Renders the open dialog, if it is about a group.
pub(super) fn dialog(
    ui: &Ui,
    scene: ViewContext<'_>,
    memory: &mut GroupViewState,
    out: &mut Vec<Action>,
) {
    if memory.dialog != scene.state.dialog {
        (memory.dialog, memory.input) = (scene.state.dialog.clone(), DialogInput::default());
    }
    let input = &mut memory.input;
    let Some(Dialog::Group(dialog)) = &scene.state.dialog else { return };
    let id = match dialog {
        GroupDialog::Create => return forms::create(ui, scene, input, out),
        GroupDialog::Join(link) => return join::show(ui, link, scene, input, out),
        GroupDialog::Edit(id)
        | GroupDialog::AddPeople(id)
        | GroupDialog::Link(id)
        | GroupDialog::Successor(id)
        | GroupDialog::Confirm { group: id, .. } => id,
    };
    let Some(group) = scene.state.group(id) else { return out.push(Action::CloseDialog) };
    match dialog {
        GroupDialog::Edit(_) => forms::edit(ui, group, scene, input, out),
        GroupDialog::AddPeople(_) => forms::add_people(ui, group, scene, input, out),
        GroupDialog::Link(_) => link::show(ui, group, scene, input, out),
        GroupDialog::Successor(_) => confirmations::successor(ui, group, scene, input, out),
        GroupDialog::Confirm { member, offer, .. } => {
            confirmations::offer(ui, (group, member.as_deref(), offer), scene, input, out)
        }
        GroupDialog::Create | GroupDialog::Join(_) => {}
    }
}
