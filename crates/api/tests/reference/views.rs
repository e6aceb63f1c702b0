//! The fixture that is generated from the views.

mod texts;

use serde_json::json;
use tortalk_api::protocol::{ChatStatus, Notice, Severity, Text, TimelineItem, view_messages};

use crate::assert_generated;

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
            .with("date", 1_799_668_800_000_u64)
            .with("reason", "no such member")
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
