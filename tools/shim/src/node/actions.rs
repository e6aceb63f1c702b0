//! Control requests about message actions and timers (spec/actions.md).

use serde_json::{Value, json};
use tortalk_node::control::protocol::{ContentKind, Request, Response, TimelineItem};

use super::NodeTarget;
use crate::protocol::{ControlError, ControlResult};

impl NodeTarget {
    pub(super) async fn delete(&self, id: String, for_everyone: bool) -> ControlResult {
        let request =
            if for_everyone { Request::DeleteForEveryone { id } } else { Request::Delete { id } };
        self.execute(request).await
    }

    pub(super) async fn message(&self, id: String) -> ControlResult {
        match self.request(Request::Item { id }).await? {
            Response::Item { item } => Ok(displayed(&item)),
            _ => Err(ControlError::Unsupported),
        }
    }

    pub(super) async fn timer(&self, who: String) -> ControlResult {
        match self.request(Request::Conversation { who }).await? {
            Response::Conversation { conversation } => Ok(json!({"seconds": conversation.timer_s})),
            _ => Err(ControlError::Unsupported),
        }
    }
}

fn displayed(item: &TimelineItem) -> Value {
    let reaction = |direction: &str| {
        let found = item.reactions.iter().find(|reaction| reaction.direction == direction);
        found.map(|reaction| &reaction.emoji)
    };
    json!({
        "text": item.message.text,
        "reply_to": item.reply_to.as_ref().map(|quote| &quote.message_id),
        "edited": item.edited,
        "deleted": item.kind == ContentKind::Deleted,
        "own_reaction": reaction("out"),
        "their_reaction": reaction("in"),
        "confirmed": item.readers.iter().filter(|reader| reader.confirmed).count(),
    })
}
