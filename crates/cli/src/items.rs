//! Requests about timeline items, and the items' JSON form.

use serde::Serialize;
use tortalk_client::session::{Session, SessionError};
use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::{
    CallRow, ContentKind, ConversationLine, DeliveryState, ErrorKind, FileLine, MessageLine,
    NOTE_TO_SELF, ProtectionLine, Quote, ReactionLine, Request, Response, SHORT_ID_DIGITS,
    TimelineItem,
};

use crate::exit::Failure;
use crate::text;

/// The length of a whole message id. An older node accepts no shorter one.
const ID_DIGITS: usize = 64;

/// An item as `history` and `chat` print it. A plain text has only the fields of its message.
#[derive(Serialize)]
pub(crate) struct FlatItem<'a> {
    #[serde(flatten)]
    message: &'a MessageLine,
    #[serde(skip_serializing_if = "Option::is_none")]
    kind: Option<ContentKind>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reply_to: Option<&'a Quote>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    edited: bool,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    reactions: &'a [ReactionLine],
    #[serde(skip_serializing_if = "Option::is_none")]
    timer_s: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    expires_at: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    action_state: Option<DeliveryState>,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a FileLine>,
    #[serde(skip_serializing_if = "Option::is_none")]
    author: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    protection: Option<&'a ProtectionLine>,
    #[serde(skip_serializing_if = "Option::is_none")]
    call: Option<&'a CallRow>,
}

impl<'a> FlatItem<'a> {
    pub(crate) fn new(item: &'a TimelineItem) -> Self {
        let is_implied = matches!(
            item.kind,
            ContentKind::Text | ContentKind::Request | ContentKind::Unsupported
        );
        Self {
            message: &item.message,
            kind: (!is_implied).then_some(item.kind),
            reply_to: item.reply_to.as_ref(),
            edited: item.edited,
            reactions: &item.reactions,
            timer_s: item.timer_s,
            expires_at: item.expires_at,
            action_state: item.action_state,
            file: item.file.as_deref(),
            author: item.author.as_deref(),
            protection: item.protection.as_deref(),
            call: call_row(item),
        }
    }
}

/// Sends a request that a running node of an older version may not know. Its `history` and
/// `message` then replace `timeline` and `item`; other requests fail with the remedy.
pub(crate) async fn request(session: &Session, request: Request) -> Result<Response, SessionError> {
    let is_unknown = |error: &SessionError| error.kind() == Some(ErrorKind::BadRequest);
    let response = session.request(request.clone()).await;
    if !response.as_ref().is_err_and(is_unknown) {
        return response;
    }
    let probe = session.request(Request::Conversation { who: NOTE_TO_SELF.to_owned() }).await;
    if !probe.as_ref().is_err_and(is_unknown) {
        return response;
    }
    let older = match request {
        Request::Timeline { with, before, below, after, limit, search } => {
            Request::History { with, before, below, after, limit, search }
        }
        Request::Item { id } if id.len() == ID_DIGITS => Request::Message { id },
        _ => return Err(ClientError::Answer.into()),
    };
    match session.request(older).await? {
        Response::History { messages } => {
            Ok(Response::Timeline { items: messages.into_iter().map(Into::into).collect() })
        }
        Response::Message { message } => Ok(Response::Item { item: Box::new((*message).into()) }),
        _ => Err(ClientError::Answer.into()),
    }
}

/// Sends a request that is answered with an item.
pub(crate) async fn item_for(session: &Session, asked: Request) -> Result<TimelineItem, Failure> {
    match request(session, asked).await? {
        Response::Item { item } => Ok(*item),
        _ => Err(Failure::unexpected_response()),
    }
}

pub(crate) async fn item(session: &Session, id: &str) -> Result<TimelineItem, Failure> {
    item_for(session, Request::Item { id: id.to_owned() }).await
}

/// Sends a request that is answered with a conversation.
pub(crate) async fn conversation_for(
    session: &Session,
    asked: Request,
) -> Result<ConversationLine, Failure> {
    match request(session, asked).await? {
        Response::Conversation { conversation } => Ok(*conversation),
        _ => Err(Failure::unexpected_response()),
    }
}

pub(crate) async fn conversation(
    session: &Session,
    who: &str,
) -> Result<ConversationLine, Failure> {
    conversation_for(session, Request::Conversation { who: who.to_owned() }).await
}

/// Marks a disappearing message as read, which starts its timer. Other messages stay unread.
/// Returns the item as it is afterwards, if that differs.
// req: ACT-18
pub(crate) async fn start_timer(
    session: &Session,
    shown: &TimelineItem,
) -> Result<Option<TimelineItem>, Failure> {
    if !disappears(shown) || shown.message.read != Some(false) {
        return Ok(None);
    }
    let id = &shown.message.message_id;
    match session.request(Request::MarkRead { id: id.clone() }).await {
        Err(error) if error.kind() != Some(ErrorKind::NoSuchMessage) => Err(error.into()),
        _ => Ok(item(session, id).await.ok()),
    }
}

/// A list does not mark anything as read, so it must not show content whose timer reading starts.
pub(crate) async fn hide_disappearing(session: &Session, listed: &mut TimelineItem) {
    if disappears(listed) {
        listed.message.text = None;
        if let Some(file) = &mut listed.file {
            (file.name, file.path) = (String::new(), None);
        }
    }
    if let Some(quote) = &mut listed.reply_to
        && !item(session, &quote.message_id).await.is_ok_and(|one| !disappears(&one))
    {
        (quote.text, quote.file_name) = (None, None);
    }
}

pub(crate) fn disappears(item: &TimelineItem) -> bool {
    item.timer_s.is_some() && item.kind != ContentKind::Timer
}

pub(crate) fn call_row(item: &TimelineItem) -> Option<&CallRow> {
    item.view.as_ref()?.call.as_deref()
}

pub(crate) fn is_incoming(item: &TimelineItem) -> bool {
    !item.is_mine()
}

/// Returns the prefix of a message id that every command accepts.
pub(crate) fn short_id(id: &str) -> String {
    text::one_line(id.get(..SHORT_ID_DIGITS).unwrap_or(id))
}
