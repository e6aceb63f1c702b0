//! State and geometry of the message list, shared by the modules that paint it and handle input.

use std::collections::BTreeSet;

use eframe::egui::Rect;
use tortalk_node::control::protocol::TimelineItem;

use super::ChatContext;
use super::bubble::least_delivered;
use super::list::BubbleKey;
use super::menu::MessageMenu;
use super::reaction_picker::ReactionPicker;
use super::select::Selection;
use super::virtual_list::ScrollAnchor;
use crate::state::Action;
use crate::window::groups::member_menu::MemberMenu;

/// Maximum width of the message column. Longer lines would be hard to read.
const COLUMN_MAX: f32 = 760.0;

/// View state of the open conversation.
#[derive(Default)]
pub(super) struct MessageViewState {
    /// The scroll position; `None` until there are messages.
    pub(super) anchor: Option<ScrollAnchor>,
    /// Generation of the loaded range that the position refers to.
    pub(super) part: u32,
    /// True if the next range should be shown from its end.
    pub(super) open_at_end: bool,
    /// True if the newest message is loaded.
    pub(super) has_newest: bool,
    /// A message to keep centred until its surroundings have loaded.
    pub(super) jump_target: Option<u64>,
    /// The highlighted search result and the end time of the highlight.
    pub(super) highlight: Option<(BubbleKey, f64)>,
    /// The text selection.
    pub(super) selection: Option<Selection>,
    /// The message whose delivery details are open, and the rectangle of its state.
    pub(super) open_details: Option<(BubbleKey, Rect)>,
    /// The ids of the messages that those details are about.
    pub(super) detailed: Vec<String>,
    /// The open menu of a message.
    pub(super) menu: Option<MessageMenu>,
    /// The open menu of a message's author.
    pub(super) member_menu: Option<MemberMenu>,
    /// The rows of the lines that the user has unfolded.
    pub(super) unfolded: BTreeSet<u64>,
    /// The open choice of reactions.
    pub(super) reaction_picker: Option<ReactionPicker>,
    /// The message that was last selected or deselected, from which Shift extends the selection.
    pub(super) last_toggled: Option<BubbleKey>,
    /// True if the composer should take the focus back from a menu or popup.
    pub(super) focus_composer: bool,
    /// Scroll distance to apply in the next frame.
    pub(super) pending_scroll: f32,
    /// The top bubble and the newest row of the last frame, if that showed the conversation's end.
    pub(super) following: Option<(BubbleKey, Option<u64>)>,
    /// True if the view was scrolled in this frame.
    pub(super) moved: bool,
}

impl MessageViewState {
    /// Opens the delivery details of a bubble's messages. Returns the action that fetches them.
    pub(super) fn show_delivery(
        &mut self,
        key: BubbleKey,
        from: Rect,
        items: &[&TimelineItem],
    ) -> Action {
        self.open_details = Some((key, from));
        self.detailed = items.iter().map(|item| item.message.message_id.clone()).collect();
        least_delivered(items).map_or(Action::CloseDeliveryDetails, |item| {
            Action::ShowDeliveryDetails(item.message.message_id.clone())
        })
    }

    /// Scrolls to the newest message, loading it if necessary.
    pub(super) fn scroll_to_latest(&mut self, talk: &ChatContext<'_>, out: &mut Vec<Action>) {
        (self.jump_target, self.following) = (None, None);
        if self.has_newest {
            self.anchor = Some(ScrollAnchor::End);
        } else {
            self.open_at_end = true;
            out.push(Action::JumpToLatest(talk.who.clone()));
        }
    }
}

/// Returns the message column within a view.
pub(super) fn column(view: Rect) -> Rect {
    let side = if view.width() < 560.0 { 12.0 } else { 24.0 };
    let width = (view.width() - 2.0 * side).min(COLUMN_MAX);
    Rect::from_x_y_ranges(
        view.center().x - width / 2.0..=view.center().x + width / 2.0,
        view.y_range(),
    )
}
