//! Reads conversations from a running node of an older release, which has no `timeline`.

use tortalk_client::session::{Session, SessionError};
use tortalk_node::control::protocol::{
    ChatLine, ConversationLine, ErrorKind, Request, Response, TimelineItem,
};

/// Sends a request. If the node does not know it, sends its predecessor and converts the response.
pub(super) async fn request(session: &Session, request: Request) -> Result<Response, SessionError> {
    if let Request::ChatView { who } = &request {
        return Ok(Response::ChatView(Box::new(tortalk_client::views::fetch(session, who).await?)));
    }
    let older = predecessor(&request).filter(|_| session.is_running());
    match (session.request(request).await, older) {
        (Err(error), Some(older)) if error.kind() == Some(ErrorKind::BadRequest) => {
            session.request(older).await.map(upgrade)
        }
        (outcome, _) => outcome,
    }
}

fn predecessor(request: &Request) -> Option<Request> {
    match request {
        Request::Conversations | Request::Conversation { .. } => Some(Request::Chats),
        Request::Item { id } => Some(Request::Message { id: id.clone() }),
        Request::Timeline { with, before, below, after, limit, search } => Some(Request::History {
            with: with.clone(),
            before: *before,
            below: *below,
            after: *after,
            limit: *limit,
            search: search.clone(),
        }),
        _ => None,
    }
}

fn upgrade(response: Response) -> Response {
    let conversation = |chat: ChatLine| {
        let mut line = ConversationLine::default();
        (line.identity, line.last) = (chat.identity, Some(chat.last.into()));
        line
    };
    match response {
        Response::Chats { chats } => {
            Response::Conversations { conversations: chats.into_iter().map(conversation).collect() }
        }
        Response::Message { message } => Response::Item { item: Box::new((*message).into()) },
        Response::History { messages } => {
            Response::Timeline { items: messages.into_iter().map(TimelineItem::from).collect() }
        }
        other => other,
    }
}
