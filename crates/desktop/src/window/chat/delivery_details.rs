//! The delivery details popup: a message's history and the available actions.

use eframe::egui::{Rect, Role, Sense, Stroke, Ui, WidgetInfo, vec2};
use tortalk_node::control::protocol::MessageAction as Offered;
use tortalk_node::control::protocol::{DeliveryState, MessageLine};

use super::steps::{self, Step};
use super::view_state::MessageViewState;
use super::{ChatContext, compose};
use crate::design::LayoutDirection;
use crate::design::icons::{self, DeliveryIcon as Sign};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, ButtonKind, button, galley, label, line, mix, paint, popup};
use crate::i18n::time_format;
use crate::state::{Action, Unsent};
use crate::window::chat::list::BubbleKey;

/// Width of the popup and of its content.
const WIDTH: f32 = 336.0;
const INSIDE: f32 = WIDTH - 32.0;

/// Renders the open popup, if any.
pub(super) fn show(
    ui: &Ui,
    talk: &ChatContext<'_>,
    memory: &mut MessageViewState,
    compose: &mut compose::ComposerState,
    out: &mut Vec<Action>,
) {
    let Some((key, from)) = memory.open_details else { return };
    let close = match key {
        BubbleKey::Unsent(at) => {
            let unsent = talk.scene.state.notes.unsent_to(talk.who).nth(at);
            unsent.is_none_or(|unsent| not_sent(ui, from, talk, unsent, compose, out))
        }
        BubbleKey::Row(_) => {
            // There is nothing to show until the node responds.
            let message = talk.scene.state.views.delivery.as_ref().map(|item| &item.message);
            let message = message.filter(|message| memory.detailed.contains(&message.message_id));
            message.is_some_and(|message| sent(ui, from, talk, (message, &memory.detailed), out))
        }
    };
    if close {
        // Return the focus to the composer.
        compose.focus = true;
        memory.open_details = None;
        out.push(Action::CloseDeliveryDetails);
    }
}

/// `message` is the least delivered of those with these `ids`. Its remedy applies to them all.
fn sent(
    ui: &Ui,
    from: Rect,
    talk: &ChatContext<'_>,
    (message, ids): (&MessageLine, &[String]),
    out: &mut Vec<Action>,
) -> bool {
    let (tr, person) = (talk.scene.words, talk.person);
    if talk.scene.state.group(talk.who).is_some() {
        return popup(ui, "talk where", from, WIDTH, |ui| {
            timeline(ui, talk, &[]);
            eframe::egui::ScrollArea::vertical().max_height(WIDTH).show(ui, |ui| {
                for reader in talk.scene.state.views.delivery.iter().flat_map(|item| &item.readers)
                {
                    label(ui, Typography::Body, theme::of(ui).text, &tr.text(&reader.label));
                }
            });
            protection(ui, talk);
        });
    }
    let mut steps =
        steps::steps(tr, message, talk.short_name, talk.scene.state.has_accepted(person));
    // No acceptance or receipt is expected from a blocked contact.
    steps.retain(|step| step.at.is_some() || !person.is_blocked());
    let remedy = talk.scene.state.find_item(talk.who, &message.message_id).and_then(|item| {
        [Offered::Cancel, Offered::Resend].into_iter().find(|one| talk.permits(item, *one))
    });
    let state = talk.scene.state;
    let affected = ids.iter().filter_map(|id| state.find_item(talk.who, id));
    let affected = affected.filter(|item| remedy.is_some_and(|remedy| talk.permits(item, remedy)));
    let affected = Vec::from_iter(affected.map(|item| &item.message));
    let resends = || affected.iter().filter_map(|message| talk.resend(message));
    let lacks_return_route = message.delivery_state() == Some(DeliveryState::AtRelay)
        && !(person.linked || person.is_blocked())
        && (state.relays().is_empty() || state.are_relays_down());
    let mut done = false;
    let close = popup(ui, "talk where", from, WIDTH, |ui| {
        timeline(ui, talk, &steps);
        protection(ui, talk);
        if lacks_return_route {
            label(ui, Typography::Small, theme::of(ui).warn, &tr.tr("talk-no-own-relay"));
        }
        match remedy {
            None => {}
            Some(Offered::Cancel) => {
                ui.add_space(12.0);
                if button(ui, ButtonKind::Secondary, None, &tr.tr("talk-stop"), Some(INSIDE))
                    .clicked()
                {
                    out.extend(affected.iter().map(|one| Action::Cancel(one.message_id.clone())));
                }
                // Even without evidence of it, a copy may be in a socket's send buffer.
                ui.add_space(8.0);
                label(ui, Typography::Small, theme::of(ui).soft, &tr.tr("talk-stop-late"));
            }
            Some(_) if resends().next().is_none() => {}
            Some(_) => {
                ui.add_space(12.0);
                let again =
                    button(ui, ButtonKind::Primary, None, &tr.tr("talk-again"), Some(INSIDE));
                // This button replaces "Cancel sending", so a double click on that one ends here.
                if again.clicked() && !again.double_clicked() && !again.triple_clicked() {
                    out.extend(resends());
                    done = true;
                }
                if affected.iter().any(|one| talk.resend_lasts_longer(one)) {
                    ui.add_space(8.0);
                    label(ui, Typography::Small, theme::of(ui).warn, &tr.tr("talk-again-timer"));
                }
            }
        }
    });
    close || done
}

fn protection(ui: &mut Ui, talk: &ChatContext<'_>) {
    let item = talk.scene.state.views.delivery.as_ref();
    if let Some(protection) = item.and_then(|item| item.protection.as_ref()) {
        ui.add_space(4.0);
        label(ui, Typography::Small, theme::of(ui).soft, &talk.scene.words.text(&protection.label));
    }
}

/// Renders the details of a message that the node rejected: the reason and the remedy.
fn not_sent(
    ui: &Ui,
    from: Rect,
    talk: &ChatContext<'_>,
    unsent: &Unsent,
    compose: &mut compose::ComposerState,
    out: &mut Vec<Action>,
) -> bool {
    let (tr, before) = (talk.scene.words, out.len());
    let long = compose::excess_chars(&unsent.text) > 0;
    let step = |sign, words: &str, at| Step { sign, words: words.to_owned(), at };
    let steps = [
        step(Sign::Waiting, &tr.tr("view-step-wrote"), Some(unsent.at)),
        step(Sign::Failed, &unsent.reason().localize(tr), Some(unsent.at)),
    ];
    let close = popup(ui, "talk where", from, WIDTH, |ui| {
        timeline(ui, talk, &steps);
        ui.add_space(12.0);
        let id = if long { "talk-shorten" } else { "talk-again" };
        if button(ui, ButtonKind::Primary, None, &tr.tr(id), Some(INSIDE)).clicked() {
            if long {
                compose.edit_unsent(talk, unsent, out);
            } else {
                out.push(Action::RetryUnsent(unsent.clone(), unsent.text.clone()));
            }
        }
        ui.add_space(8.0);
        if button(ui, ButtonKind::Danger, None, &tr.tr("talk-forget"), Some(INSIDE)).clicked() {
            out.push(Action::DiscardUnsent(unsent.clone()));
        }
    });
    close || out.len() > before
}

/// Renders the steps from top to bottom. The latest is filled, and future ones are hollow.
fn timeline(ui: &mut Ui, talk: &ChatContext<'_>, steps: &[Step]) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    label(ui, Typography::Heading, t.text, &talk.scene.words.tr("talk-where"));
    ui.add_space(4.0);
    for (i, step) in steps.iter().enumerate() {
        let next = steps.get(i + 1);
        let newest = step.at.is_some() && next.is_none_or(|next| next.at.is_none());
        let time = step.at.map(|at| time_format::full(talk.scene.words, at, talk.scene.now));
        let time = time.unwrap_or_default();
        let ty = if newest { Typography::Strong } else { Typography::Body };
        let clock = galley(ui, Typography::Small, t.soft, &time, 120.0, 1);
        let room = INSIDE - 36.0 - if time.is_empty() { 0.0 } else { clock.size().x + 12.0 };
        let ink = if step.at.is_some() { t.text } else { t.soft };
        let words = galley(ui, ty, ink, &step.words, room, 6);
        let high = (words.size().y + 16.0).max(36.0);
        let (rect, row) = ui.allocate_exact_size(vec2(INSIDE, high), Sense::hover());
        row.widget_info(|| {
            let said = if time.is_empty() {
                step.words.clone()
            } else {
                format!("{}, {time}", step.words)
            };
            WidgetInfo::labeled(Role::Label, true, said)
        });
        let dot = side.at(rect, 12.0, 18.0);
        if let Some(next) = next {
            let ink = if next.at.is_some() { mix(t.raised, t.accent, 0.5) } else { t.line };
            ui.painter().vline(dot.x, dot.y + 14.0..=rect.bottom() + 4.0, Stroke::new(1.5, ink));
        }
        match (step.at, newest, step.sign) {
            (None, ..) => {
                ui.painter().circle_stroke(dot, 4.0, Stroke::new(1.5, t.soft));
            }
            (_, _, Sign::Failed) => {
                ui.painter().circle_filled(dot, 12.0, mix(t.raised, t.bad, 0.16));
                icons::delivery_icon(ui, dot, 14.0, step.sign, t.bad);
            }
            (_, true, _) => {
                ui.painter().circle_filled(dot, 12.0, t.accent_fill);
                icons::delivery_icon(ui, dot, 14.0, step.sign, t.on_accent);
            }
            _ => icons::delivery_icon(ui, dot, 16.0, step.sign, t.accent),
        }
        let start = side.between(rect, 36.0, 36.0 + words.size().x).left();
        let top = rect.top() + 18.0 - ty.line_height() / 2.0;
        paint(ui, eframe::egui::pos2(start, top), words);
        line(ui, side.at(rect, INSIDE, 18.0), Anchor::End, Typography::Small, t.soft, &time, 120.0);
    }
}
