//! The files that are generated from the views. `UPDATE_VECTORS=1` writes them.

use std::path::Path;

use serde_json::json;
use tortalk_api::protocol::{ChatStatus, Notice, Severity, Text, TimelineItem, view_messages};

use crate::source::Source;

#[track_caller]
fn assert_generated(path: &str, expected: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    if std::env::var_os("UPDATE_VECTORS").is_some() {
        std::fs::write(&path, expected).expect("the generated file");
    }
    assert_eq!(
        std::fs::read_to_string(path).expect("the generated file"),
        expected,
        "run with UPDATE_VECTORS=1"
    );
}

#[test]
fn the_typescript_types_are_current() {
    let source = Source::read("api");
    let names = [
        "ChatView",
        "ChatStatus",
        "Notice",
        "Offer",
        "ChatAction",
        "Severity",
        "Text",
        "ChatSummary",
        "ChatStanding",
        "Draft",
        "Notification",
        "MessageView",
        "Author",
        "ReactionView",
        "Delivery",
        "DeliveryIcon",
        "MessageOffer",
        "MessageAction",
        "GroupRole",
        "GroupAction",
        "MemberLine",
        "ReaderLine",
        "ProtectionLine",
        "ProtectionKind",
        "GroupLinkLine",
        "JoinLine",
        "JoinState",
        "Span",
        "EmojiCompletion",
        "EmojiChoice",
        "MediaSection",
        "FileCategory",
        "FileType",
    ];
    let types = names.map(|name| source.typescript(name)).join("\n");
    let header = "// Generated from crates/api/src/protocol by that crate's tests.";
    let imports = "import type { Contact as ContactLine, Conversation as ConversationLine, \
                   Item as TimelineItem } from \"./protocol\";";
    assert_generated("../web/app/src/views.d.ts", &format!("{header}\n\n{imports}\n\n{types}"));
}

/// Every front end draws this view in a test.
#[test]
fn the_fixture_has_every_text() {
    let messages = view_messages("en").lines().filter(|line| line.starts_with("view-"));
    let notices = messages.map(|line| {
        let text = Text::new(line.split(' ').next().unwrap()).with("name", "Bob").with("count", 3);
        let text = text
            .with("wanted", "Rob")
            .with("by", "Ann")
            .with("carrier", "Dara")
            .with("title", "Hikers")
            .with("total", 5)
            .with("time", 60)
            .with("limit", 1024)
            .with("address", "relay.example:443");
        serde_json::to_string(&Notice::new(Severity::Warning, text)).unwrap()
    });
    let notices = notices.collect::<Vec<_>>().join(",\n");
    let status = serde_json::to_string(&ChatStatus::new(Severity::Good, "view-connected")).unwrap();
    let items = group_chat().map(|item| serde_json::to_string(&item).unwrap()).join(",\n");
    let lists = format!("\"notices\":[\n{notices}\n],\"items\":[\n{items}\n]");
    let view = format!("{{\"identity\":\"\",\"status\":{status},{lists}}}\n");
    assert_generated("tests/every-text.json", &view);
}

/// A chat with three authors, newest first. The released fields name the wrong author on purpose.
fn group_chat() -> [TimelineItem; 4] {
    let author = |name: &str| json!({ "identity": name, "name": name, "is_me": name.is_empty() });
    let label = Text::new("view-delivery-some").with("count", 2).with("total", 3);
    let delivery = json!({ "icon": "sent", "label": label, "confirmed": 2, "recipients": 3 });
    let rows = [
        (4, "", "From here"),
        (3, "", "From my phone"),
        (2, "Erin", "At six"),
        (1, "Dara", "When?"),
    ];
    rows.map(|(row, name, text)| {
        let message = json!({
            "row": row, "message_id": format!("{row:064}"), "identity": "group", "name": "Hikers",
            "direction": if name.is_empty() { "in" } else { "out" },
            "text": text, "sent_at": row, "stored_at": row,
        });
        let view = json!({ "author": author(name), "reactions": [], "actions": [] });
        let mut item = json!({ "message": message, "kind": "text", "view": view });
        if row == 4 {
            item["view"]["delivery"] = delivery.clone();
            item["view"]["reactions"] = json!([{ "emoji": "👍", "authors": [author("Dara")] }]);
        }
        serde_json::from_value(item).expect("an item")
    })
}
