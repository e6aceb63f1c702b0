//! The page with a group's details.

use eframe::egui::{Color32, Rect, ScrollArea, Stroke, Ui, UiBuilder, pos2, vec2};
use tortalk_node::control::protocol::{GroupAction, GroupLine, Request};

use super::members::{self, MemberListState};
use super::offers;
use super::parts::{self, ICON_AT, ROW_HEIGHT, TEXT_AT};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind, galley};
use crate::i18n::{time_format, units::duration};
use crate::state::{Action, Dialog, GroupDialog, Page, PersonId};
use crate::tr;
use crate::window::{ViewContext, chat_view};

const HEAD: f32 = 64.0;
const COLUMN: f32 = 560.0;

/// The end of a row.
#[derive(Clone, Copy)]
enum Control<'a> {
    /// The row leads elsewhere, and shows this value.
    Link(&'a str),
    Switch(bool),
    /// The user may only read this value.
    Text(&'a str),
    /// The row acts, and has this colour.
    Button(Color32),
}

pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut MemberListState,
    out: &mut Vec<Action>,
) {
    let Some(group) = scene.state.group(who) else { return };
    let (head, body) = rect.split_top_bottom_at_y(rect.top() + HEAD);
    header(ui, head, (who, group), scene, out);
    let mut area = ScrollArea::vertical().auto_shrink(false);
    if memory.enter(ui, who) {
        area = area.vertical_scroll_offset(0.0);
    }
    let width = COLUMN.min(rect.width() - 32.0);
    let content = |ui: &mut Ui| {
        ui.set_width(width);
        ui.add_space(24.0);
        heading(ui, who, group, scene);

        chat_view::notice_cards(ui, who, scene, out);
        parts::card(ui, "", |ui| settings(ui, who, group, scene, out));
        members::requests(ui, scene, group, out);
        members::list(ui, scene, group, memory, out);
        exits(ui, group, scene, out);
    };
    ui.scope_builder(UiBuilder::new().id_salt("body").max_rect(body), |ui| {
        ui.set_clip_rect(body);
        area.show(ui, |ui| {
            let corner = pos2(body.center().x - width / 2.0, ui.cursor().top());
            let column =
                UiBuilder::new().max_rect(Rect::from_min_size(corner, vec2(width, f32::INFINITY)));
            ui.scope_builder(column.layout(LayoutDirection::of(ui).column()), content);
        });
    });
}

fn header(
    ui: &mut Ui,
    head: Rect,
    (who, group): (&PersonId, &GroupLine),
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), scene.words);
    ui.painter().hline(head.x_range(), head.bottom() - 0.5, Stroke::new(1.0, t.line));
    let margin = if scene.narrow { 26.0 } else { 36.0 };
    if widgets::icon_button(ui, side.start(head, margin), Icon::ArrowBack, &words.tr("back"))
        .clicked()
    {
        out.push(Action::Back);
    }
    let mut room = head.width() - margin - 52.0;
    if offers::can_manage(group) {
        let look = (ButtonKind::Secondary, Some(Icon::Pencil));
        let edit = parts::button_at_end(
            ui,
            side.end(head, 16.0),
            "edit",
            look,
            &words.tr("view-group-edit"),
        );
        out.extend(edit.clicked().then(|| open(GroupDialog::Edit(who.clone()))));
        room -= edit.rect.width();
    }
    let (at, title) = (side.start(head, margin + 28.0), words.tr("view-group-details"));
    widgets::line_label(ui, at, Anchor::Start, Typography::Heading, t.text, &title, room);
}

/// Renders the picture, the name and the description.
fn heading(ui: &mut Ui, who: &PersonId, group: &GroupLine, scene: ViewContext<'_>) {
    let (t, side, name) = (theme::of(ui), LayoutDirection::of(ui), scene.state.name_of(who));
    let picture: f32 = if scene.narrow { 64.0 } else { 88.0 };
    let (from, room) = (picture + 20.0, ui.available_width() - picture - 20.0);
    let texts = [(Typography::Title, t.text, name), (Typography::Body, t.soft, &group.description)];
    let texts = texts.into_iter().filter(|(.., text)| !text.is_empty());
    let texts = Vec::from_iter(
        texts.map(|(style, ink, text)| galley(ui, style, ink, text, room, usize::MAX)),
    );
    let height: f32 = texts.iter().map(|text| text.size().y).sum();
    let rect = parts::allocate_row(ui, picture.max(height));
    widgets::avatar(
        ui,
        side.at(rect, picture / 2.0, picture / 2.0),
        picture,
        &scene.face(who, name),
    );
    let mut top = (rect.height() - height) / 2.0;
    for (index, text) in texts.into_iter().enumerate() {
        let place = side.between(rect, from, rect.width()).with_min_y(rect.top() + top);
        parts::interact(
            ui,
            place.with_max_y(place.top() + text.size().y),
            ("heading", index),
            text.text(),
            false,
        );
        top += text.size().y;
        parts::paint_at(ui, place, (0.0, 0.0), text);
    }
    ui.add_space(24.0);
}

fn settings(
    ui: &mut Ui,
    who: &PersonId,
    group: &GroupLine,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let (words, can_manage) = (scene.words, offers::can_manage(group));
    let (on, off) = (words.tr("group-on"), words.tr("chat-timer-off"));
    let switch = |is_on| match (can_manage, is_on) {
        (true, _) => Control::Switch(is_on),
        (false, true) => Control::Text(&on),
        (false, false) => Control::Text(&off),
    };
    if row(ui, Icon::Images, (&words.tr("files-media"), ""), Control::Link("")) {
        out.push(Action::Navigate(Page::Media(who.clone())));
    }
    let seconds = scene.state.person(who).map_or(0, |person| person.chat.timer_s);
    let time = if seconds == 0 { off.to_string() } else { duration(words, seconds) };
    let control = if can_manage { Control::Link(&time) } else { Control::Text(&time) };
    if row(ui, Icon::Timer, (&words.tr("view-group-timer"), ""), control) {
        out.push(Action::OpenDialog(Dialog::Timer(who.clone())));
    }
    if !group.link_actions.is_empty() {
        let until = group.link.as_ref().map_or_else(
            || off.to_string(),
            |link| {
                tr!(
                    words,
                    "view-group-link-until",
                    title = &time_format::short(words, link.expires_at, scene.now)
                )
            },
        );
        if row(ui, Icon::Link, (&words.tr("view-group-link-row"), ""), Control::Link(&until)) {
            out.push(open(GroupDialog::Link(who.clone())));
        }
    }
    if row(
        ui,
        Icon::Megaphone,
        (&words.tr("view-group-announcements-on"), ""),
        switch(group.announcements),
    ) {
        let (announcements, group) = (Some(!group.announcements), group.identity.clone());
        out.push(Action::Group(Request::GroupSet { group, name: None, announcements }));
    }
    let (title, hint) = (words.tr("view-group-history"), words.tr("view-group-history-hint"));
    if offers::has_current_node(group)
        && row(ui, Icon::History, (&title, &hint), switch(group.shares_history))
    {
        let action = if group.shares_history {
            GroupAction::StopSharingHistory
        } else {
            GroupAction::ShareHistory
        };
        out.push(offers::request(group, action, None));
    }
}

/// Renders the user's ways into and out of the group.
fn exits(ui: &mut Ui, group: &GroupLine, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (t, all) = (theme::of(ui), offers::of_group(group));
    if all.is_empty() {
        return;
    }
    parts::card(ui, "", |ui| {
        for offer in &all {
            let is_way_in = matches!(offer.action, GroupAction::Accept | GroupAction::Continue);
            let ink = if is_way_in { t.accent } else { t.bad };
            let hint = offer.hint.as_ref().map(|hint| scene.words.text(hint)).unwrap_or_default();
            if row(
                ui,
                offers::icon(offer.action),
                (&scene.words.text(&offer.label), &hint),
                Control::Button(ink),
            ) {
                out.push(offers::choose(group, None, offer));
            }
        }
    });
}

/// Returns true if the row or its switch was clicked.
fn row(ui: &mut Ui, glyph: Icon, (title, hint): (&str, &str), control: Control<'_>) -> bool {
    let (t, side, width) = (theme::of(ui), LayoutDirection::of(ui), ui.available_width());
    let (value, end) = match control {
        Control::Link(value) => (value, 38.0),
        Control::Text(value) => (value, 16.0),
        Control::Switch(_) => ("", 60.0),
        Control::Button(_) => ("", 16.0),
    };
    let (ink, icon_ink) =
        if let Control::Button(ink) = control { (ink, ink) } else { (t.text, t.soft) };
    let shown = galley(ui, Typography::Body, t.soft, value, width * 0.4, 1);
    let room = width - TEXT_AT - end - shown.size().x - 8.0;
    let first = galley(ui, Typography::Body, ink, title, room, 3);
    let second =
        (!hint.is_empty()).then(|| galley(ui, Typography::Small, t.soft, hint, room, usize::MAX));
    let height = first.size().y + second.as_ref().map_or(0.0, |text| text.size().y);
    let rect = parts::allocate_row(ui, ROW_HEIGHT.max(height + 20.0));
    let said =
        Vec::from_iter([title, value, hint].into_iter().filter(|part| !part.is_empty())).join(". ");
    let is_button = matches!(control, Control::Link(_) | Control::Button(_));
    let response = parts::interact(ui, rect, ("row", title), &said, is_button);
    icon(ui, side.start(rect, ICON_AT), 20.0, glyph, icon_ink);
    let mut top = (rect.height() - height) / 2.0;
    for text in [Some(first), second].into_iter().flatten() {
        let height = text.size().y;
        parts::paint_at(ui, rect, (TEXT_AT, top), text);
        top += height;
    }
    let at = (width - end - shown.size().x, (rect.height() - shown.size().y) / 2.0);
    parts::paint_at(ui, rect, at, shown);
    match control {
        Control::Link(_) => icon(ui, side.end(rect, 24.0), 16.0, Icon::ChevronForward, t.soft),
        Control::Switch(is_on) => {
            return widgets::switch(ui, side.end(rect, 36.0), is_on, false, title).clicked();
        }
        Control::Text(_) | Control::Button(_) => {}
    }
    widgets::is_first_click(&response)
}

const fn open(dialog: GroupDialog) -> Action {
    Action::OpenDialog(Dialog::Group(dialog))
}
