//! The files that are generated from the views. `UPDATE_VECTORS=1` writes them.

use std::path::Path;

use tortalk_api::protocol::{ChatStatus, Notice, Severity, Text, view_messages};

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
    let names = ["ChatView", "ChatStatus", "Notice", "Offer", "ChatAction", "Severity", "Text"];
    let types = names.map(|name| source.typescript(name)).join("\n");
    let header = "// Generated from crates/api/src/protocol/views.rs by that crate's tests.";
    assert_generated("../web/app/src/views.d.ts", &format!("{header}\n\n{types}"));
}

/// Every front end draws this view in a test.
#[test]
fn the_fixture_has_every_text() {
    let messages = view_messages("en").lines().filter(|line| line.starts_with("view-"));
    let notices = messages.map(|line| {
        let text = Text::new(line.split(' ').next().unwrap()).with("name", "Bob").with("count", 3);
        let text = text.with("wanted", "Rob").with("address", "relay.example:443");
        serde_json::to_string(&Notice::new(Severity::Warning, text)).unwrap()
    });
    let notices = notices.collect::<Vec<_>>().join(",\n");
    let status = serde_json::to_string(&ChatStatus::new(Severity::Good, "view-connected")).unwrap();
    let view = format!("{{\"identity\":\"\",\"status\":{status},\"notices\":[\n{notices}\n]}}\n");
    assert_generated("tests/every-text.json", &view);
}
