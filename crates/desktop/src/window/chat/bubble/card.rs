//! The card that a bubble shows in place of an invite or a group's link.

use eframe::egui::{Rect, Role, Sense, Ui, WidgetInfo, vec2};
use tortalk_node::control::protocol::{CardAction, LinkCard};

use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, AvatarSeed, avatar, galley, line};
use crate::state::{Action, Page, PersonId};
use crate::window::chat::ChatContext;
use crate::window::chat::list::BubbleKey;
use crate::window::chat_view::controls::{BUTTON_HEIGHT, raised_button};
use crate::window::groups::parts::disc;

pub(super) const WIDTH: f32 = 264.0;
const FACE: f32 = 44.0;
const TEXT_AT: f32 = FACE + 12.0;
/// The space above the face and above the button.
const GAP: f32 = 6.0;

/// Returns the height with the space below it.
pub(super) fn height(card: &LinkCard) -> f32 {
    GAP + FACE + GAP + if card.button.is_some() { BUTTON_HEIGHT + GAP } else { 0.0 }
}

/// Returns the action of its button, if that was pressed.
pub(super) fn show(
    ui: &Ui,
    talk: &ChatContext<'_>,
    rect: Rect,
    key: (BubbleKey, usize),
    (card, link): (&LinkCard, &str),
) -> Option<Action> {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    let (who, is_known) = (PersonId::new(&card.identity), card.action == CardAction::OpenChat);
    let (label, title) = (words.text(&card.label), words.text(&card.title));
    let (head, rest) =
        rect.with_min_y(rect.top() + GAP).split_top_bottom_at_y(rect.top() + GAP + FACE);
    let center = side.start(head, FACE / 2.0);
    if card.name.is_empty() {
        disc(ui, center, FACE, Icon::UserRound);
    } else {
        // A link can name any identity, so only a known chat lends it a picture.
        let picture = talk.scene.state.avatar_of(&who).1.filter(|_| is_known);
        let (key, name, hue) = (card.identity.as_bytes(), &*card.name, Some(card.hue));
        avatar(ui, center, FACE, &AvatarSeed { key, name, hue, picture });
    }
    let (room, at) = (head.width() - TEXT_AT, |y| side.at(head, TEXT_AT, y));
    line(ui, at(12.0), Anchor::Start, Typography::Small, t.soft, &label, room);
    // Only the name is shortened, or a long one could push the digits out.
    let digits = talk.scene.chat_digits(&card.name, &who).filter(|_| is_known).unwrap_or_default();
    let tail = galley(ui, Typography::Strong, t.soft, digits, room / 2.0, 1).size().x;
    let name = line(ui, at(31.0), Anchor::Start, Typography::Strong, t.text, &title, room - tail);
    line(ui, side.end(name, -4.0), Anchor::Start, Typography::Strong, t.soft, digits, room / 2.0);
    let title = format!("{title} {digits}").trim_end().to_owned();
    ui.interact(head, ui.scope_id().with((key, "card")), Sense::hover())
        .widget_info(|| WidgetInfo::labeled(Role::Label, true, format!("{label}: {title}")));

    let text = words.text(card.button.as_ref()?);
    let place = rest.shrink2(vec2(0.0, GAP));
    let name = format!("{text}: {title}");
    raised_button(ui, place, (key, "card button"), (&text, &name), t.accent).then(|| match is_known
    {
        true => Action::Navigate(Page::Chat(who.clone())),
        false => Action::Invite(link.to_owned()),
    })
}
