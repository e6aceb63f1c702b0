//! The menu of a member, which their row, their name and their face open.

use eframe::egui::{Frame, Margin, PointerButton, Rect, Response, Ui};
use tortalk_node::control::protocol::{GroupAction, GroupLine, MemberLine};

use super::portrait::{NameTag, Portrait};
use super::{offers, parts};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, MenuIcon, menu_row, menu_separator};
use crate::state::{Action, Page, PersonId};
use crate::window::ViewContext;

/// An open menu.
pub(in crate::window) struct MemberMenu {
    pub(super) member: PersonId,
    from: Rect,
    /// True until it has been shown, so that the press that has opened it does not close it.
    is_fresh: bool,
    /// True if it was opened with the keyboard, and has yet to take the focus.
    takes_focus: bool,
}

/// A row. A line separates the sections.
struct Entry {
    section: u8,
    lead: MenuIcon<'static>,
    label: String,
    hint: Option<String>,
    action: Action,
}

impl MemberMenu {
    pub(in crate::window) fn new(identity: &str, from: Rect, opener: &Response) -> Self {
        let by_pointer = opener.clicked_by(PointerButton::Primary) || opener.secondary_clicked();
        Self { member: PersonId::new(identity), from, is_fresh: true, takes_focus: !by_pointer }
    }
}

/// True if a person's menu has any row.
pub(in crate::window) fn exists(
    scene: ViewContext<'_>,
    group: &PersonId,
    person: &PersonId,
) -> bool {
    let member = scene.state.group(group).and_then(|group| find(group, person));
    scene.state.people.contains_key(person)
        || member.is_some_and(|member| !offers::of_member(member).is_empty())
}

/// Renders the open menu, if any.
pub(in crate::window) fn show(
    ui: &Ui,
    scene: ViewContext<'_>,
    group: &PersonId,
    menu: &mut Option<MemberMenu>,
    out: &mut Vec<Action>,
) {
    menu.take_if(|open| !exists(scene, group, &open.member));
    let (Some(open), Some(group)) = (menu.as_mut(), scene.state.group(group)) else { return };
    let (member, mut chosen) = (find(group, &open.member), None);
    let close = widgets::menu(ui, "member menu", open.from, |ui| {
        if let Some(member) = member.filter(|_| !scene.state.people.contains_key(&open.member)) {
            heading(ui, scene, member);
        }
        let mut section = None;
        for entry in entries(scene, group, &open.member) {
            if section.replace(entry.section).is_some_and(|above| above != entry.section) {
                menu_separator(ui);
            }
            let row = menu_row(ui, entry.lead, &entry.label, "", false);
            if ui.is_visible() && std::mem::take(&mut open.takes_focus) {
                row.request_focus();
            }
            entry.hint.iter().for_each(|hint| note(ui, 44, hint));
            if row.clicked() {
                chosen = Some(entry.action);
            }
        }
    });
    let is_fresh = std::mem::take(&mut open.is_fresh);
    if close && !is_fresh || chosen.is_some() {
        *menu = None;
    }
    out.extend(chosen);
}

fn find<'a>(group: &'a GroupLine, person: &PersonId) -> Option<&'a MemberLine> {
    group.members.iter().chain(&group.former).find(|member| member.identity == person.as_str())
}

fn entries(scene: ViewContext<'_>, group: &GroupLine, person: &PersonId) -> Vec<Entry> {
    let words = scene.words;
    let offered = find(group, person).map(offers::of_member).unwrap_or_default();
    let mut all = Vec::from_iter(offered.iter().map(|offer| {
        let glyph = offers::icon(offer.action);
        let (section, lead) = match offer.action {
            GroupAction::Message => (0, MenuIcon::Icon(glyph)),
            GroupAction::Block | GroupAction::Remove | GroupAction::Purge => {
                (2, MenuIcon::Danger(glyph))
            }
            _ => (1, MenuIcon::Icon(glyph)),
        };
        let (label, hint) =
            (words.text(&offer.label), offer.hint.as_ref().map(|hint| words.text(hint)));
        Entry {
            section,
            lead,
            label,
            hint,
            action: offers::choose(group, Some(person.as_str()), offer),
        }
    }));
    all.extend(scene.state.people.contains_key(person).then(|| Entry {
        section: 0,
        lead: MenuIcon::Icon(Icon::User),
        label: words.tr("view-group-view-contact").into_owned(),
        hint: None,
        action: Action::Navigate(Page::Contact(person.clone())),
    }));
    all.sort_by_key(|entry| entry.section);
    all
}

/// Says who a member is that the user does not know.
fn heading(ui: &mut Ui, scene: ViewContext<'_>, member: &MemberLine) {
    let person = Portrait::of_member(scene, member);
    let name = NameTag::in_row(ui, &person, ui.available_width() - 24.0);
    let rect = parts::allocate_row(ui, name.size().y + 8.0);
    parts::interact(ui, rect, "name", &person.label(), false);
    name.paint_in(ui, rect, 12.0);
    member.origin.iter().for_each(|origin| note(ui, 12, &scene.words.text(origin)));
    note(ui, 12, &scene.words.tr("view-group-any-name"));
    menu_separator(ui);
}

fn note(ui: &mut Ui, indent: i8, text: &str) {
    let (left, right) = if LayoutDirection::of(ui).is_rtl() { (12, indent) } else { (indent, 12) };
    Frame::new().inner_margin(Margin { left, right, top: 0, bottom: 4 }).show(ui, |ui| {
        widgets::label(ui, Typography::Small, theme::of(ui).soft, text);
    });
}
