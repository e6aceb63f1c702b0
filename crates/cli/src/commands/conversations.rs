//! `tortalk conversations`

use std::collections::BTreeSet;

use serde_json::json;
use tortalk_client::older_node::Adapter;
use tortalk_client::session::{Reach, Session};
use tortalk_client::time_format;
use tortalk_client::views;
use tortalk_node::control::protocol::{
    ChatSummary, ContentKind, ConversationLine, Draft, Request, Response,
};

use super::confirm;
use crate::args::{Conversations, Removal, Who};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::lines::preview;
use crate::output::{Output, Style};
use crate::{groups, items, text};

pub(crate) async fn conversations(
    context: &Context,
    command: Option<Conversations>,
) -> Result<(), Failure> {
    let (request, result) = match command.unwrap_or(Conversations::List { archived: false }) {
        Conversations::List { archived } => return list(context, archived).await,
        Conversations::Clear(args) => {
            return remove(context, args, |who| Request::ClearConversation { who }).await;
        }
        Conversations::Delete(args) => {
            return remove(context, args, |who| Request::DeleteConversation { who }).await;
        }
        Conversations::Mute(Who { who }) => return mute(context, who, true).await,
        Conversations::Unmute(Who { who }) => return mute(context, who, false).await,
        Conversations::Draft { chat, text } => return draft(context, chat.who, text).await,
        Conversations::Pin(Who { who }) => (Request::Pin { who, yes: true }, "pinned"),
        Conversations::Unpin(Who { who }) => (Request::Pin { who, yes: false }, "not pinned"),
        Conversations::Archive(Who { who }) => (Request::Archive { who, yes: true }, "archived"),
        Conversations::Unarchive(Who { who }) => {
            (Request::Archive { who, yes: false }, "not archived")
        }
    };
    let change = async |session: &Session| {
        let mut conversation = items::conversation_for(session, request).await?;
        hide_disappearing_text(session, &mut conversation).await;
        Ok(conversation)
    };
    let conversation = context.with_node(Reach::Profile, change).await?;
    let out = context.out;
    if out.is_json() {
        return out.object(&conversation);
    }
    out.line(&format!(
        "{} is {result}",
        out.paint(Style::Strong, &text::one_line(&conversation.name))
    ))
}

async fn mute(context: &Context, who: String, yes: bool) -> Result<(), Failure> {
    let change = Request::SetMuted { who: who.clone(), yes };
    let ((name, chat), out) = (summary_after(context, &who, Some(change)).await?, context.out);
    let state = if chat.muted { "muted" } else { "not muted" };
    if out.is_json() { out.object(&chat) } else { out.line(&format!("{name} is {state}")) }
}

async fn draft(context: &Context, who: String, text: Option<String>) -> Result<(), Failure> {
    let change =
        text.map(|text| Request::SetDraft { who: who.clone(), draft: Draft::new(text, None) });
    let ((_, chat), out) = (summary_after(context, &who, change).await?, context.out);
    match chat.draft.as_ref().filter(|draft| !draft.text.is_empty()) {
        _ if out.is_json() => out.object(&chat),
        Some(draft) => text::lines(&draft.text).iter().try_for_each(|line| out.line(line)),
        None => Ok(()),
    }
}

/// Makes a change, and returns the chat's name and summary.
async fn summary_after(
    context: &Context,
    who: &str,
    change: Option<Request>,
) -> Result<(String, ChatSummary), Failure> {
    let load = async |session: &Session| {
        if views::list(session).await?.is_empty() {
            return Err(Failure::older_node());
        }
        let line = items::conversation(session, who).await?;
        if let Some(change) = change {
            session.request(change).await?;
        }
        let chat =
            views::list(session).await?.into_iter().find(|one| one.identity == line.identity);
        let chat =
            chat.ok_or_else(|| Failure::new(Exit::NotFound, "this person is not a contact"))?;
        Ok((text::one_line(&line.name), chat))
    };
    context.with_node(Reach::Profile, load).await
}

async fn remove(
    context: &Context,
    args: Removal,
    request: fn(String) -> Request,
) -> Result<(), Failure> {
    let out = context.out;
    let remove = async |session: &Session| {
        let conversation = items::conversation(session, &args.who).await?;
        let name = text::one_line(&conversation.name);
        let mut notes = Vec::new();
        if let Ok(group) = groups::fetch(session, &conversation.identity).await {
            notes.extend(group.deletion.iter().map(views::english));
            notes.extend(groups::how_to_leave(&group));
        }
        let place = super::devices::deletion_place(session).await;
        let question = format!("Delete all messages of “{name}” {place}?");
        confirm(out, args.confirmation, &[&notes[..], &[question]].concat())?;
        // Use the identity: the name could have been reassigned in the meantime.
        items::request(session, request(conversation.identity)).await?;
        Ok((name, notes, place))
    };
    let (name, notes, place) = context.with_node(Reach::Profile, remove).await?;
    if out.is_json() {
        return out.object(&json!({}));
    }
    out.line(&format!("Deleted the messages of “{name}” {place}"))?;
    notes.iter().filter(|_| args.confirmation.yes).try_for_each(|note| out.line(note))
}

async fn list(context: &Context, archived: bool) -> Result<(), Failure> {
    let out = context.out;
    let load = async |session: &Session| {
        // A released script would take a group for a person.
        let mut chats = if out.is_json() { Vec::new() } else { all_chats(session).await? };
        chats.retain(|chat| !chat.hidden);
        let Response::Conversations { conversations } =
            items::request(session, Request::Conversations).await?
        else {
            return Err(Failure::unexpected_response());
        };
        // Only this request has the conversations with former contacts.
        let listed = BTreeSet::from_iter(chats.iter().map(|chat| chat.identity.clone()));
        let is_missing = |line: &ConversationLine| {
            let has_content = out.is_json() || line.last.is_some();
            has_content && !line.deleted && !listed.contains(&line.identity)
        };
        chats.extend(conversations.into_iter().filter(is_missing).map(|line| {
            let mut chat = ChatSummary::default();
            chat.conversation = line;
            chat
        }));
        for chat in &mut chats {
            hide_disappearing_text(session, &mut chat.conversation).await;
        }
        Ok(chats)
    };
    let all = context.with_node(Reach::Profile, load).await?;
    let (mut shown, others): (Vec<_>, Vec<_>) =
        all.iter().partition(|chat| chat.conversation.archived == archived);
    shown.sort_by_key(|chat| !chat.conversation.pinned);
    if out.is_json() {
        return shown.iter().try_for_each(|chat| out.object(&chat.conversation));
    }
    let width = |chat: &ChatSummary| text::columns(&text::one_line(&chat.conversation.name));
    let widest = shown.iter().filter_map(|chat| width(chat)).max().unwrap_or(0);
    for chat in &shown {
        out.line(&list_line(out, chat, widest.saturating_sub(width(chat).unwrap_or(widest))))?;
    }
    if !archived && !others.is_empty() {
        let line =
            format!("{} archived: see `tortalk conversations list --archived`", others.len());
        out.line(&out.paint(Style::Faint, &line))
    } else if shown.is_empty() {
        out.line(if archived { "No archived conversations" } else { "No conversations" })
    } else {
        Ok(())
    }
}

async fn all_chats(session: &Session) -> Result<Vec<ChatSummary>, Failure> {
    match Adapter::new(session).await.request(session, Request::ChatList).await? {
        Response::ChatList { chats } => Ok(chats),
        _ => Err(Failure::unexpected_response()),
    }
}

fn list_line(out: Output, chat: &ChatSummary, gap: usize) -> String {
    let (conversation, unread) = (&chat.conversation, chat.unread);
    let name = out.paint(Style::Strong, &text::one_line(&conversation.name));
    let mut line = format!("{name}{:gap$}", "");
    if let Some(last) = chat.preview() {
        let time = out.paint(Style::Faint, &time_format::day_and_time(last.time()));
        let author = match &last.view().author {
            _ if last.kind == ContentKind::Notice => String::new(),
            author if author.is_me => "you: ".to_owned(),
            author if chat.is_group => format!("{}: ", text::one_line(&author.name)),
            _ => String::new(),
        };
        line += &format!("  {time}  {author}{}", preview(last));
    }
    let timer = conversation.timer_s;
    let notes = [
        chat.is_group.then(|| "group".to_owned()),
        conversation.pinned.then(|| "pinned".to_owned()),
        chat.muted.then(|| "muted".to_owned()),
        chat.draft.is_some().then(|| "draft".to_owned()),
        conversation.web.then(|| "uses a web page".to_owned()),
        (unread > 0).then(|| format!("{unread} unread")),
        (timer > 0).then(|| format!("timer {}", time_format::timer(timer))),
    ];
    let notes: Vec<String> = notes.into_iter().flatten().collect();
    if !notes.is_empty() {
        line += &format!("  {}", out.paint(Style::Waiting, &format!("[{}]", notes.join(", "))));
    }
    line.trim_end().to_owned()
}

async fn hide_disappearing_text(session: &Session, conversation: &mut ConversationLine) {
    for item in conversation.last.iter_mut().chain(&mut conversation.final_item) {
        items::hide_disappearing(session, item).await;
    }
}
