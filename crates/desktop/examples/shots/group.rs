//! A group that shares photos.

use serde_json::json;
use tortalk_node::control::protocol::{
    Author, ChatStanding, ChatSummary, ReactionLine, TimelineItem,
};

use crate::{files, people};

pub(crate) const HIKERS: &str = "41c3e25541c3e255";

pub(crate) fn summary() -> ChatSummary {
    let mut chat = ChatSummary::default();
    (chat.identity, chat.standing) = (HIKERS.into(), ChatStanding::Accepted);
    (chat.is_group, chat.can_write) = (true, true);
    (chat.conversation.name, chat.conversation.last) = ("Hikers".into(), timeline().pop());
    chat
}

/// Gives each chat a hue, and the group and Carol pictures.
pub(crate) fn add_avatars(chats: &mut [ChatSummary]) {
    for (id, chat) in (0_u16..).zip(chats) {
        chat.hue = Some((265 + 160 * id) % 360);
        let has_picture = [HIKERS, people::CAROL].contains(&&*chat.identity);
        chat.avatar = has_picture.then(|| (2 * id - 1).to_string());
    }
}

/// Returns a conversation around an album of four pictures and a video.
pub(crate) fn timeline() -> Vec<TimelineItem> {
    let (bob, carol) = (Some((people::BOB, "Bob")), Some((people::CAROL, "Carol")));
    let mut all = vec![
        (None, "Is the path to the hut **open** again?"),
        (carol, "Yes, we walked it this morning"),
    ];
    all.extend([(carol, ""); 4]);
    all.extend([
        (bob, "Then we leave at ~~eight~~ seven. The gate's code is `4711`"),
        (None, "🥾"),
    ]);
    let lines = all.iter().map(|(author, text)| {
        people::message_line(HIKERS, text, 1, author.is_none().then_some("read"))
    });
    let mut items = people::numbered(lines.collect(), 1);
    items[1].reactions.push(ReactionLine::new("out".into(), "❤️".into()));
    for (index, (item, (author, text))) in items.iter_mut().zip(all).enumerate() {
        if (1..=5).contains(&index) {
            add_picture(item, index == 4);
        }
        let mut view = item.view().into_owned();
        if let Some((identity, name)) = author {
            view.author = Author::default();
            (view.author.identity, view.author.name) = (identity.into(), name.into());
        }
        (view.tile, view.large_emoji) = (text.is_empty(), text == "🥾");
        item.view = Some(view.into());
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
