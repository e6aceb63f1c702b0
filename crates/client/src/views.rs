//! Chat views: fetching them from a node of any release, and their English text.

use std::sync::LazyLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use tortalk_node::Clock;
use tortalk_node::control::protocol::{
    CallRow, ChatAction, ChatDelay, ChatSummary, ChatView, ErrorKind, Notice, Request, Response,
    Severity, Text, view_messages,
};

use crate::session::{Session, SessionError};

/// An older node does not announce changes of a view, so it is asked at this interval.
pub(crate) const POLL_INTERVAL_MS: u64 = 2_000;

static ENGLISH: LazyLock<FluentBundle<FluentResource>> = LazyLock::new(|| {
    let mut bundle = FluentBundle::new_concurrent(vec!["en".parse().expect("a language code")]);
    // A terminal would show the isolation marks.
    bundle.set_use_isolating(false);
    let messages = FluentResource::try_new(view_messages("en").to_owned());
    bundle.add_resource_overriding(messages.expect("a test formats every message"));
    bundle
});

/// Returns the view of the chat with an identity. An older node yields a plain one, which says so.
///
/// # Errors
/// As [`Session::request`].
pub async fn fetch(session: &Session, identity: &str) -> Result<ChatView, SessionError> {
    match session.request(Request::ChatView { who: identity.to_owned() }).await {
        Ok(Response::ChatView(view)) => Ok(*view),
        Err(error) if error.kind() != Some(ErrorKind::BadRequest) => Err(error),
        _ => Ok(crate::older_node::chat_view(session, identity).await),
    }
}

/// Returns the view to show after [`fetch`] has failed, so that no warning is missing unnoticed.
pub fn failed(identity: &str) -> ChatView {
    let mut view = ChatView::default();
    view.identity = identity.to_owned();
    view.notices.push(Notice::new(Severity::Danger, Text::new("view-failed")));
    view.valid_until = Some(Clock::system().wall().0 + POLL_INTERVAL_MS);
    view
}

/// Returns the chat list. An older node has none.
///
/// # Errors
/// As [`Session::request`].
pub async fn list(session: &Session) -> Result<Vec<ChatSummary>, SessionError> {
    match session.request(Request::ChatList).await {
        Ok(Response::ChatList { chats }) => Ok(chats),
        Err(error) if error.kind() != Some(ErrorKind::BadRequest) => Err(error),
        _ => Ok(Vec::new()),
    }
}

/// Formats a text as one line that is safe to print. An unknown text is shown as its id.
pub fn english(text: &Text) -> String {
    let args = text.args.iter().map(|(name, value)| {
        let value = match (name.as_str(), value.as_u64()) {
            ("time", Some(seconds)) => {
                crate::time_format::timer(seconds.try_into().unwrap_or(u32::MAX)).into()
            }
            ("date", Some(ms)) => crate::time_format::day_and_time(ms).into(),
            ("limit", Some(bytes)) => crate::strings::files::size(bytes).into(),
            (_, Some(number)) => FluentValue::from(number),
            (_, None) => value.as_str().unwrap_or_default().into(),
        };
        (name.as_str(), value)
    });
    let args: FluentArgs<'_> = args.collect();
    let pattern = ENGLISH.get_message(&text.id).and_then(|message| message.value());
    let line = pattern.map(|pattern| ENGLISH.format_pattern(pattern, Some(&args), &mut Vec::new()));
    crate::text::one_line(line.as_deref().unwrap_or(&text.id))
}

/// Formats a notice, its details and its remedies as one line, with a command in place of each
/// button.
pub fn notice_line(notice: &Notice) -> String {
    let sentences = [&notice.text].into_iter().chain(&notice.details).map(english);
    let remedies = notice.actions.iter().filter_map(|offer| {
        Some(format!("{}: {}", english(&offer.label).trim_end_matches('…'), command(offer.action)?))
    });
    let parts = sentences.chain(remedies).map(|part| format!("{}.", part.trim_end_matches('.')));
    parts.collect::<Vec<_>>().join(" ")
}

/// Returns the reasons why messages wait, in the chat with an identity or in all. An older node
/// tells only those of private chats.
///
/// # Errors
/// As [`Session::request`].
pub async fn delays(
    session: &Session,
    identity: Option<&str>,
) -> Result<Vec<ChatDelay>, SessionError> {
    match session.request(Request::Delays { who: identity.map(str::to_owned) }).await {
        Ok(Response::Delays { delays }) => return Ok(delays),
        Err(error) if error.kind() != Some(ErrorKind::BadRequest) => return Err(error),
        _ => {}
    }
    let problems = session.problems().await?.into_iter().map(|one| {
        let mut delay = ChatDelay::default();
        (delay.notice, delay.problem) = (one.kind.notice(&one.name), Some(one.kind));
        (delay.identity, delay.name) = (one.identity, one.name);
        delay
    });
    let routes = session.routes().await?.unwrap_or_default().waiting.into_iter().map(|one| {
        let mut delay = ChatDelay::default();
        (delay.notice, delay.reason) = (one.reason.notice(&one.name), Some(one.reason));
        (delay.identity, delay.name) = (one.identity, one.name);
        delay
    });
    let is_meant = |delay: &ChatDelay| identity.is_none_or(|who| who == delay.identity);
    Ok(routes.chain(problems).filter(is_meant).collect())
}

/// Formats the row of a call, such as "Outgoing call · 2 min".
pub fn call_line(row: &CallRow) -> String {
    Vec::from_iter([&row.title].into_iter().chain(&row.detail).map(english)).join(" · ")
}

/// Formats a delay for a list of all chats, in which a group needs its name.
pub fn delay_line(delay: &ChatDelay) -> String {
    let line = notice_line(&delay.notice);
    if delay.is_group { format!("{}: {line}", crate::text::one_line(&delay.name)) } else { line }
}

/// No command shows the state of another person's relays, and the notice names the one at fault.
const fn command(action: ChatAction) -> Option<&'static str> {
    Some(match action {
        ChatAction::Verify => "`tortalk contacts verify`",
        ChatAction::Block => "`tortalk contacts block`",
        ChatAction::ExchangeInvites => {
            "`tortalk address` (from afar, `tortalk address --tor`), then `tortalk add`"
        }
        ChatAction::UseTor => "`tortalk tor on`",
        ChatAction::ShowTor => "`tortalk tor`",
        ChatAction::CarryForEveryone => "`tortalk carry on`",
        ChatAction::SendThroughNeighbours => "`tortalk neighbours`",
        ChatAction::UseDrive => "`tortalk bundle FOLDER`",
        ChatAction::TrustNetwork => "`tortalk safety trust INTERFACE`",
        ChatAction::TryAgain => "`tortalk relays retry`",
        ChatAction::AddRelay => "`tortalk relays add`",
        ChatAction::KeepRelay => "`tortalk relays keep ADDRESS`",
        ChatAction::ChangeVisibility => "`network.visibility` in settings.toml",
        ChatAction::OpenSuccessor => "`tortalk groups` lists it",
        ChatAction::ShowGroup => "`tortalk groups show GROUP`",
        _ => return None,
    })
}
