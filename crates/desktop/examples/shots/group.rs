//! The pictures of a group.

use serde_json::json;
use tortalk_node::control::protocol::{ChatSummary, TimelineItem};

pub(crate) use crate::groups::{HIKERS, line, summary, view};
use crate::{files, groups, people};

/// Gives each chat a hue, and the group a picture.
pub(crate) fn add_avatars(chats: &mut [ChatSummary]) {
    for (id, chat) in (0_u16..).zip(chats) {
        let member =
            line().members.into_iter().find(|member| member.name == chat.conversation.name);
        chat.hue = Some(
            member.and_then(|member| member.face).map_or((265 + 160 * id) % 360, |face| face.hue),
        );
        let has_picture = chat.identity == HIKERS;
        chat.avatar = has_picture.then(|| "1".to_owned());
    }
}

/// Returns the conversation, with a photo.
pub(crate) fn timeline() -> Vec<TimelineItem> {
    let mut items = groups::timeline();
    for item in items.iter_mut().filter(|item| item.message.row == 8) {
        files::add_file(item, json!({ "kind": "picture", "width": 256, "height": 144 }));
    }
    items
}

/// Returns the group's pictures, newest first.
pub(crate) fn pictures() -> Vec<TimelineItem> {
    let lines = (0..34).rev().map(|days| people::message_line(HIKERS, "", days * 600, None));
    let mut items = people::numbered(lines.collect(), 1);
    items.iter_mut().enumerate().for_each(|(index, item)| add_picture(item, index % 9 == 4));
    items.reverse();
    items
}

fn add_picture(item: &mut TimelineItem, is_video: bool) {
    let mut fields = json!({ "kind": "picture", "has_preview": true, "album": "1" });
    if is_video {
        (fields["kind"], fields["category"]) = ("file".into(), "video".into());
        fields["duration_ms"] = 42_000.into();
    }
    files::add_file(item, fields);
}
