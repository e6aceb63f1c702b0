//! The choice of a reaction: six common emoji, and the emoji picker for the rest.

use eframe::egui::{Rect, Sense, Ui, vec2};
use tortalk_node::control::protocol::MessageAction as Offered;
use tortalk_node::control::protocol::TimelineItem;

use super::ChatContext;
use super::emoji_picker::{Picker, PickerOutcome, cell, with_tone};
use super::list::{BubbleKey, MessageList};
use super::view_state::MessageViewState;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::widgets::{icon_button, toolbar};
use crate::state::{Action, Dialog, MessageAction};

const QUICK_REACTIONS: [&str; 6] = ["❤️", "👍", "👎", "😂", "😮", "😢"];
const CELL: f32 = 38.0;

/// An open choice of reactions.
pub(super) struct ReactionPicker {
    /// The message to react to.
    pub(super) key: BubbleKey,
    anchor: Rect,
    /// The emoji picker, once it has replaced the quick reactions.
    all: Option<Picker>,
    has_focused: bool,
}

impl ReactionPicker {
    pub(super) const fn new(key: BubbleKey, anchor: Rect) -> Self {
        Self { key, anchor, all: None, has_focused: false }
    }

    fn show_quick(&mut self, ui: &Ui, talk: &ChatContext<'_>, own: Option<&str>) -> PickerOutcome {
        let tone = talk.scene.state.notes.skin_tone;
        let quick = QUICK_REACTIONS.into_iter().filter_map(emojis::get);
        let mut shown: Vec<_> = quick.map(|emoji| with_tone(emoji, tone)).collect();
        // The user's reaction is always on offer, so that it can be removed here.
        let own = own.and_then(emojis::get);
        shown.extend(own.filter(|own| !shown.contains(own)));
        let width = CELL * (shown.len() + 1) as f32;
        let mut picked = None;
        let close = toolbar(ui, "reactions", self.anchor, width, |ui| {
            let side = LayoutDirection::of(ui);
            let (row, _) = ui.allocate_exact_size(vec2(width, CELL), Sense::hover());
            for (index, emoji) in shown.iter().enumerate() {
                let place = side.between(row, CELL * index as f32, CELL * (index + 1) as f32);
                let response = cell(ui, place, emoji.as_str(), emoji.name(), own == Some(emoji));
                // A popup is measured invisibly first, and cannot take the focus then.
                if ui.is_visible() && !std::mem::replace(&mut self.has_focused, true) {
                    response.request_focus();
                }
                if response.clicked() {
                    picked = Some(emoji.as_str());
                }
            }
            let more = talk.scene.words.tr("chat-react-more");
            if icon_button(ui, side.end(row, CELL / 2.0), Icon::Plus, &more).clicked() {
                self.all = Some(Picker::default());
            }
        });
        match picked {
            Some(emoji) => PickerOutcome::Picked(emoji),
            None if close => PickerOutcome::Closed,
            None => PickerOutcome::Open,
        }
    }
}

/// Renders the open choice, if any.
pub(super) fn show(
    ui: &Ui,
    talk: &ChatContext<'_>,
    list: &MessageList<'_>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    let Some(open) = &mut memory.reaction_picker else { return };
    let item = list.entry(open.key).and_then(|entry| entry.item());
    let Some(item) = item.filter(|item| talk.permits(item, Offered::React)) else {
        return interrupt(memory, out);
    };
    let outcome = match &mut open.all {
        Some(picker) => picker.show(ui, open.anchor, talk, out),
        None => open.show_quick(ui, talk, item.view().own_reaction()),
    };
    match outcome {
        PickerOutcome::Open => return,
        PickerOutcome::Closed => {}
        PickerOutcome::Picked(emoji) => out.push(toggle(talk, item, emoji)),
    }
    (memory.reaction_picker, memory.focus_composer) = (None, true);
    ui.ctx().request_repaint();
}

/// Closes the choice because its message is gone.
pub(super) fn interrupt(memory: &mut MessageViewState, out: &mut Vec<Action>) {
    // The full picker has a search field.
    if memory.reaction_picker.take().is_some_and(|open| open.all.is_some()) {
        out.push(Action::OpenDialog(Dialog::Interrupted("chat-interrupted-message")));
    }
}

/// Returns the action that sets this reaction, or removes it if it is already the user's.
pub(super) fn toggle(talk: &ChatContext<'_>, item: &TimelineItem, emoji: &str) -> Action {
    let emoji = if item.view().own_reaction() == Some(emoji) { "" } else { emoji }.to_owned();
    talk.action(MessageAction::React { id: item.message.message_id.clone(), emoji })
}
