//! Prints the notices of chat views, with a command in place of each button.

use tortalk_client::session::Session;
use tortalk_client::views::{self, english};
use tortalk_node::control::protocol::{
    ChatDelay, ChatView, DeliveryState, MessageLine, Notice, ProtectionKind, Severity,
};

use crate::output::{Output, Style};

pub(crate) use tortalk_client::views::notice_line as line;

const MEMBERS_WAIT: &str = "view-device-members-wait";

/// Returns the reasons why messages wait in one chat. A failure to ask must not hide that they do.
pub(crate) async fn delays(session: &Session, identity: &str) -> Vec<ChatDelay> {
    let mut delays = views::delays(session, Some(identity)).await.unwrap_or_default();
    // The apps keep this notice above the chat, which a command does not show.
    let notices = views::fetch(session, identity).await.map(|view| view.notices);
    for notice in notices.unwrap_or_default().into_iter().filter(waits_for_main) {
        let mut delay = ChatDelay::default();
        delay.is_group = notice.text.id == MEMBERS_WAIT;
        if let Ok(chat) = crate::items::conversation(session, identity).await {
            delay.name = chat.name;
        }
        (delay.identity, delay.notice) = (identity.to_owned(), notice);
        delays.push(delay);
    }
    delays
}

/// Returns true if a notice says that messages pass through the user's main device.
pub(crate) fn waits_for_main(notice: &Notice) -> bool {
    ["view-device-contact-waits", MEMBERS_WAIT].contains(&&*notice.text.id)
}

/// Formats delays as the end of an error line.
pub(crate) fn clauses(delays: &[ChatDelay]) -> String {
    let lines = Vec::from_iter(delays.iter().map(|delay| line(&delay.notice)));
    if lines.is_empty() { String::new() } else { format!(". {}", lines.join(" ")) }
}

pub(crate) const fn style(notice: &Notice) -> Style {
    match notice.severity {
        Severity::Danger => Style::Bad,
        Severity::Good | Severity::Neutral => Style::Faint,
        _ => Style::Waiting,
    }
}

/// Returns the notices to print below a stranger. They are unindented, unlike the stranger's text.
pub(crate) async fn about_stranger(out: Output, session: &Session, identity: &str) -> Vec<String> {
    if out.is_json() {
        return Vec::new();
    }
    let view = views::fetch(session, identity).await.unwrap_or_else(|_| views::failed(identity));
    let facts = view.notices.iter().filter(|notice| notice.severity == Severity::Neutral);
    warnings(out, &view).into_iter().chain(facts.map(line)).collect()
}

/// Returns why a disappearing message waits for a key of its own, or has none.
pub(crate) async fn about_protection(session: &Session, message: &MessageLine) -> Option<String> {
    if message.delivery_state() == Some(DeliveryState::WaitingForKey) {
        let view = views::fetch(session, &message.identity).await.ok()?;
        return view.notices.iter().find(|notice| notice.text.id == "view-awaits-prekey").map(line);
    }
    let protection = crate::items::item(session, &message.message_id).await.ok()?.protection?;
    matches!(protection.kind, ProtectionKind::TooLarge | ProtectionKind::OldProgram)
        .then(|| english(&protection.label))
}

pub(crate) fn warnings(out: Output, view: &ChatView) -> Vec<String> {
    let dangers = view.notices.iter().filter(|notice| notice.severity == Severity::Danger);
    dangers.map(|notice| out.paint(Style::Bad, &format!("Warning: {}", line(notice)))).collect()
}

#[cfg(test)]
mod tests {
    use tortalk_node::control::protocol::{ChatAction, Text};

    use super::*;

    #[test]
    fn every_text_is_printed_with_its_arguments() {
        let view: ChatView =
            serde_json::from_str(include_str!("../../api/tests/every-text.json")).unwrap();
        let lines = view.notices.iter().map(line).collect::<Vec<_>>().join("\n");
        assert!(lines.contains("Bob requested 3 messages"));
        assert!(!lines.contains("view-") && !lines.contains(['{', '\u{fffd}']), "{lines}");
    }

    #[test]
    fn a_name_stays_text() {
        let text = Text::new("view-namesake").with("name", "\u{1b}[2J{ $name }");
        let notice = Notice::new(Severity::Danger, text).with_action(ChatAction::Block);
        assert_eq!(
            line(&notice),
            "This may not be your contact \u{fffd}[2J{ $name }. Block: `tortalk contacts block`."
        );
    }
}
