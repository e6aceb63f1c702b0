//! Prints the notices of chat views, with a command in place of each button.

use tortalk_client::session::Session;
use tortalk_client::views::{self, english};
use tortalk_node::control::protocol::{
    ChatAction, ChatView, DeliveryState, MessageLine, Notice, ProtectionKind, Severity,
};

use crate::output::{Output, Style};

/// Formats a notice, its details and its remedies as one line.
pub(crate) fn line(notice: &Notice) -> String {
    let sentences = [&notice.text].into_iter().chain(&notice.details).map(english);
    let remedies = notice.actions.iter().filter_map(|offer| {
        Some(format!("{}: {}", english(&offer.label).trim_end_matches('…'), command(offer.action)?))
    });
    let parts = sentences.chain(remedies).map(|part| format!("{}.", part.trim_end_matches('.')));
    parts.collect::<Vec<_>>().join(" ")
}

pub(crate) const fn style(notice: &Notice) -> Style {
    match notice.severity {
        Severity::Danger => Style::Bad,
        Severity::Good | Severity::Neutral => Style::Faint,
        _ => Style::Waiting,
    }
}

/// Returns the warnings to print below a stranger. They are unindented, unlike the stranger's text.
pub(crate) async fn about_stranger(out: Output, session: &Session, identity: &str) -> Vec<String> {
    if out.is_json() {
        return Vec::new();
    }

    warnings(
        out,
        &views::fetch(session, identity).await.unwrap_or_else(|_| views::failed(identity)),
    )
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

const fn command(action: ChatAction) -> Option<&'static str> {
    Some(match action {
        ChatAction::Verify => "`tortalk contacts verify`",
        ChatAction::Block => "`tortalk contacts block`",
        ChatAction::ExchangeInvites => {
            "`tortalk address` (from afar, with `--tor`), then `tortalk add`"
        }
        ChatAction::UseTor => "`tortalk tor on`",
        ChatAction::ShowTor => "`tortalk tor`",
        ChatAction::CarryForEveryone => "`tortalk carry on`",
        ChatAction::UseDrive => "`tortalk bundle FOLDER`",
        ChatAction::AddRelay => "`tortalk relays add`",
        ChatAction::ShowRelays => "`tortalk doctor`",
        ChatAction::ChangeVisibility => "`network.visibility` in settings.toml",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use tortalk_node::control::protocol::Text;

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
