//! The bar above the composer that shows the message being edited or replied to.

use eframe::egui::{Rect, Role, Sense, Ui, WidgetInfo, vec2};

use super::ChatContext;
use super::quote::QuoteBlock;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{galley, icon_button, wrapped_label};
use crate::state::{Action, MessageAction};
use crate::tr;
use crate::window::conversation::unavailable_reason;

/// The width of the close button beside the quote.
const CLOSE_WIDTH: f32 = 44.0;
const GAP: f32 = 4.0;

/// The laid-out bar.
pub(super) struct ComposeBar {
    quote: QuoteBlock,
    /// The message id of the close button's name.
    close: &'static str,
    /// The warning that the reply is sent without its quote, and its height.
    warning: Option<(String, f32)>,
}

impl ComposeBar {
    /// Lays out the bar, if an edit or a reply is in progress.
    pub(super) fn new(ui: &Ui, talk: &ChatContext<'_>, width: f32) -> Option<Self> {
        let (words, room) = (talk.scene.words, width - CLOSE_WIDTH);
        if talk.person.is_blocked() {
            return None;
        }
        if let Some(edit) = talk.edit() {
            let quote =
                QuoteBlock::new(ui, Some(&words.tr("chat-editing")), &edit.original, room, 1);
            return Some(Self { quote, close: "chat-edit-cancel", warning: None });
        }
        let reply = talk.reply()?;
        let title = match &talk.scene.state.composing.get(talk.who)?.reply_author {
            author if !author.is_me => tr!(words, "chat-replying", name = &author.name),
            _ => words.tr("chat-replying-self").into_owned(),
        };
        let warning = unavailable_reason(talk.scene, talk.person).map(|_| {
            let text = words.tr("chat-reply-plain").into_owned();
            let laid_out =
                galley(ui, Typography::Small, theme::of(ui).warn, &text, width, usize::MAX);
            (text, laid_out.size().y + GAP)
        });
        let quote = QuoteBlock::of(ui, talk, (Some(&title), reply), room, 1);
        Some(Self { quote, close: "chat-reply-cancel", warning })
    }

    pub(super) fn height(&self) -> f32 {
        GAP + self.quote.size().y + self.warning.as_ref().map_or(0.0, |(_, height)| *height)
    }

    /// Renders the bar at the top of `column`.
    pub(super) fn show(
        &self,
        ui: &mut Ui,
        column: Rect,
        talk: &ChatContext<'_>,
        out: &mut Vec<Action>,
    ) {
        let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
        let row = Rect::from_min_size(
            column.min + vec2(0.0, GAP),
            vec2(column.width(), self.quote.size().y),
        );
        let (block, _) = side.split(row, row.width() - CLOSE_WIDTH);
        self.quote.paint(ui, talk, (block, t.sidebar), out);
        let response = ui.interact(block, ui.scope_id().with("compose bar"), Sense::hover());
        response.widget_info(|| WidgetInfo::labeled(Role::Status, true, self.quote.description()));
        if icon_button(ui, side.end(row, 24.0), Icon::X, &talk.scene.words.tr(self.close)).clicked()
        {
            out.push(talk.action(MessageAction::CancelComposing));
        }
        if let Some((text, _)) = &self.warning {
            wrapped_label(
                ui,
                column.with_min_y(row.bottom() + GAP),
                Typography::Small,
                t.warn,
                text,
            );
        }
    }
}
