//! The requests to join and the members, in a group's details.

use eframe::egui::{Rect, Ui, Vec2};
use tortalk_node::control::protocol::{GroupLine, GroupRole, MemberLine, Text};

use super::member_menu::{self, MemberMenu};
use super::offers;
use super::parts::{self, ICON_AT, ROW_HEIGHT, TEXT_AT};
use super::portrait::{NameTag, Portrait};
use super::requests::RequestRow;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::keys::is_menu_key_pressed;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, galley};
use crate::state::{Action, Dialog, GroupDialog, PersonId};
use crate::tr;
use crate::window::ViewContext;

/// The number of members that are listed before "Show all", apart from look-alikes.
const LISTED: usize = 10;

/// The list's state while its page is open.
#[derive(Default)]
pub(super) struct MemberListState {
    /// The group and the pass that showed it last. A page that is entered again starts afresh.
    shown: (PersonId, u64),
    shows_all: bool,
    menu: Option<MemberMenu>,
}

impl MemberListState {
    /// Returns true if the page was not shown in the last pass.
    pub(super) fn enter(&mut self, ui: &Ui, group: &PersonId) -> bool {
        let pass = ui.ctx().cumulative_pass_nr();
        let is_new = self.shown.0 != *group || self.shown.1 + 1 < pass;
        if is_new {
            *self = Self::default();
        }
        self.shown = (group.clone(), pass);
        is_new
    }
}

pub(super) fn requests(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    group: &GroupLine,
    out: &mut Vec<Action>,
) {
    if group.requests.is_empty() {
        return;
    }
    let title = tr!(scene.words, "view-group-ask-count", count = group.requests.len());
    parts::card(ui, &title, |ui| {
        for request in &group.requests {
            let row = RequestRow::new(ui, scene, request, ui.available_width(), false);
            let rect = parts::allocate_row(ui, row.height());
            row.show(ui, rect, scene, group, out);
        }
    });
}

pub(super) fn list(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    group: &GroupLine,
    memory: &mut MemberListState,
    out: &mut Vec<Action>,
) {
    if group.members.is_empty() {
        return;
    }
    let (words, id) = (scene.words, PersonId::new(&group.identity));
    let count = group.members.iter().filter(|member| member.role != GroupRole::Invited).count();
    parts::card(ui, &tr!(words, "view-group-members", count = count), |ui| {
        if offers::can_manage(group)
            && link_row(ui, Icon::UserRoundPlus, &words.tr("view-group-add-people"))
        {
            out.push(Action::OpenDialog(Dialog::Group(GroupDialog::AddPeople(id.clone()))));
        }
        let mut is_shortened = false;
        for (index, member) in group.members.iter().enumerate() {
            let person = Portrait::of_member(scene, member);
            if memory.shows_all || index < LISTED || person.is_look_alike() {
                row(ui, scene, (&id, member, &person), &mut memory.menu);
            } else {
                is_shortened = true;
            }
        }
        memory.shows_all |=
            is_shortened && link_row(ui, Icon::ChevronDown, &words.tr("view-group-show-all"));
    });
    member_menu::show(ui, scene, &id, &mut memory.menu, out);
}

/// Returns the words for a member's role, and those for anything that is wrong.
pub(super) fn labels(scene: ViewContext<'_>, member: &MemberLine) -> (String, String) {
    let is_role = |label: &&Text| label.id.starts_with("view-group-role-");
    let (role, others): (Vec<_>, Vec<_>) = member.labels.iter().partition(is_role);
    let join = |all: Vec<&Text>| {
        Vec::from_iter(all.into_iter().map(|label| scene.words.text(label))).join(" · ")
    };
    (join(role), join(others))
}

fn link_row(ui: &mut Ui, glyph: Icon, text: &str) -> bool {
    let (side, rect) = (LayoutDirection::of(ui), parts::allocate_row(ui, ROW_HEIGHT));
    let response = parts::interact(ui, rect, text, text, true);
    parts::disc(ui, side.start(rect, ICON_AT), 32.0, glyph);
    let (ink, room) = (theme::of(ui).accent, rect.width() - TEXT_AT - 16.0);
    widgets::line(ui, side.start(rect, TEXT_AT), Anchor::Start, Typography::Body, ink, text, room);
    response.clicked()
}

fn row(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    (group, member, person): (&PersonId, &MemberLine, &Portrait),
    menu: &mut Option<MemberMenu>,
) {
    let (t, side, (role, problems)) =
        (theme::of(ui), LayoutDirection::of(ui), labels(scene, member));
    let role_width = galley(ui, Typography::Small, t.soft, &role, 96.0, 1).size().x;
    let room = ui.available_width() - TEXT_AT - 52.0 - role_width;
    let name = NameTag::in_row(ui, person, room);
    let note =
        (!problems.is_empty()).then(|| galley(ui, Typography::Small, t.soft, &problems, room, 3));
    let height = name.size().y + note.as_ref().map_or(0.0, |note| note.size().y);
    let rect = parts::allocate_row(ui, ROW_HEIGHT.max(height + 12.0));
    let said = [person.label(), role.clone(), problems].into_iter().filter(|part| !part.is_empty());
    let has_menu = member_menu::exists(scene, group, &person.id);
    let response =
        parts::interact(ui, rect, &person.id, &Vec::from_iter(said).join(", "), has_menu);
    person.paint(ui, scene, side.start(rect, ICON_AT), 32.0, t.sidebar);
    let top = (rect.height() - height) / 2.0;
    name.paint(ui, side.at(rect, TEXT_AT, top));
    if let Some(note) = note {
        parts::paint_at(ui, rect, (TEXT_AT, top + name.size().y), note);
    }
    let more = Rect::from_center_size(side.end(rect, 26.0), Vec2::splat(24.0));
    let is_open = menu.as_ref().is_some_and(|open| open.member == person.id);
    let shows_more = has_menu && (is_open || response.hovered() || response.has_focus());
    if shows_more {
        icon(ui, more.center(), 20.0, Icon::Ellipsis, t.soft);
    }
    let at = side.end(rect, if shows_more { 44.0 } else { 16.0 });
    widgets::line(ui, at, Anchor::End, Typography::Small, t.soft, &role, 96.0);
    let by_key = response.has_focus() && is_menu_key_pressed(ui.ctx());
    if response.clicked() || response.secondary_clicked() || by_key {
        *menu = (!is_open).then(|| MemberMenu::new(&member.identity, more, &response));
    }
}
