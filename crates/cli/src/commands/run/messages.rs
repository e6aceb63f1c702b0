//! The log lines for new and changed messages. They contain no text, emoji or file name.

use tortalk_client::views::{call_line, english};
use tortalk_client::{strings, time_format};
use tortalk_node::control::protocol::{ContentKind, MessageChange, TimelineItem};

use crate::items::{call_row, disappears, is_incoming, short_id};
use crate::lines::settled_file_state;
use crate::output::{Output, Style};
use crate::text;

/// Describes a message that has just been stored. Outgoing texts are logged by their states.
pub(super) fn added_line(out: Output, item: &TimelineItem) -> Option<String> {
    let name = out.paint(Style::Strong, &text::one_line(&item.message.name));
    let timer = time_format::timer(item.timer_s.unwrap_or(0));
    Some(match (item.kind, is_incoming(item)) {
        (ContentKind::Timer, true) => format!("{name} set disappearing messages to {timer}"),
        (ContentKind::Timer, false) => {
            format!("you set disappearing messages with {name} to {timer}")
        }
        (ContentKind::Call, true) => format!("call from {name}"),
        (ContentKind::Call, false) => format!("call to {name}"),
        (_, false) => return None,
        (ContentKind::Deleted, true) => format!("{name} deleted a message before it arrived"),
        (ContentKind::File, true) => {
            let (size, id) = (item.file.as_ref()?.size, short_id(&item.message.message_id));
            let what = if disappears(item) { "disappearing file" } else { "file" };
            let size = strings::files::size(size);
            format!("{what} from {name} ({size}): save it with `tortalk files save {id}`")
        }
        (_, true) => {
            let what = if item.reply_to.is_some() { "reply" } else { "message" };
            format!("{}{what} from {name}", if disappears(item) { "disappearing " } else { "" })
        }
    })
}

/// Describes a message or a line that has just been stored in a group.
pub(super) fn group_line(out: Output, item: &TimelineItem) -> String {
    let name = |name: &str| out.paint(Style::Strong, &text::one_line(name));
    let view = item.view();
    let author = if item.is_mine() { "you".to_owned() } else { name(&view.author.name) };
    let what = match (&view.placeholder, item.kind) {
        (Some(line), _) => text::one_line(&english(line)),
        (_, ContentKind::File) => format!("file from {author}"),
        _ => format!("message from {author}"),
    };
    format!("group {}: {what}", name(&item.message.name))
}

pub(super) fn change_line(
    out: Output,
    change: MessageChange,
    item: &TimelineItem,
) -> Option<String> {
    let name = out.paint(Style::Strong, &text::one_line(&item.message.name));
    let author = if is_incoming(item) { name.as_str() } else { "you" };
    let reacted = |direction: &str| {
        let has_one = item.reactions.iter().any(|reaction| reaction.direction == direction);
        if has_one { "reacted to" } else { "removed a reaction to" }
    };
    let (who, verb) = match change {
        MessageChange::Added => return added_line(out, item),
        MessageChange::File => {
            let id = short_id(&item.message.message_id);
            return settled_file_state(item).map(|state| format!("file {id}: {state}"));
        }
        MessageChange::Edited if item.kind == ContentKind::Call => {
            let row = call_row(item).filter(|row| row.result.is_some())?;
            return Some(format!("{name}: {}", call_line(row)));
        }
        MessageChange::Edited => (author, "edited"),
        MessageChange::Deleted => (author, "deleted"),
        MessageChange::Reacted => (name.as_str(), reacted("in")),
        MessageChange::OwnReaction => ("you", reacted("out")),
        _ => return None,
    };
    Some(format!("{who} {verb} message {}", short_id(&item.message.message_id)))
}
