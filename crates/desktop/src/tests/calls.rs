//! Calls as the engine describes them, for tests and examples.

use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    CallRow, CallState, CallView, ContentKind, MessageLine, Text, TimelineItem,
};

/// Returns the first call with Bob. `status` and `detail` end the ids of its texts, or are empty.
pub(crate) fn call(identity: &str, state: CallState, status: &str, detail: &str) -> CallView {
    let mut call = CallView::default();
    (call.id, call.identity, call.name, call.state) = (1, identity.into(), "Bob".into(), state);
    (call.status, call.detail) = (text(status), text(detail).map(|it| it.with("name", "Bob")));
    call
}

pub(crate) fn event(call: CallView, at: u64) -> EventLine {
    EventLine { at, event: NodeEvent::Call { call: Box::new(call) } }
}

/// Makes a message the row of a call. Its outcome is stored as an edit.
pub(crate) fn row(message: MessageLine, title: &str, detail: Option<Text>) -> TimelineItem {
    let mut item = TimelineItem::from(MessageLine { text: None, ..message });
    (item.kind, item.edited) = (ContentKind::Call, true);
    let (mut view, mut row) = (item.view().into_owned(), CallRow::default());
    (row.title, row.detail, row.missed) =
        (text(title).unwrap_or_default(), detail, title == "missed");
    (view.placeholder, view.delivery) = (Some(row.title.clone()), None);
    view.call = Some(Box::new(row));
    item.view = Some(Box::new(view));
    item
}

pub(crate) fn text(name: &str) -> Option<Text> {
    (!name.is_empty()).then(|| Text::new(&format!("view-call-{name}")))
}
