//! `tortalk files`

mod save;

use tortalk_client::session::{Reach, Session};
use tortalk_client::strings::files::{size, summary};
use tortalk_client::time_format;
use tortalk_node::control::protocol::ALL_CHATS;
use tortalk_node::control::protocol::{
    ErrorKind, FileState, Request, RequestError, Response, TimelineItem,
};

use super::{confirm, counted};
use crate::args::{Confirmation, FILES_LISTED, Files};
use crate::context::Context;
use crate::exit::Failure;
use crate::items::{self, FlatItem, short_id};
use crate::lines::file_state;
use crate::output::{Output, Style};
use crate::text;

/// Files per response from the node.
pub(super) const PAGE: usize = 500;

pub(crate) async fn files(context: &Context, command: Option<Files>) -> Result<(), Failure> {
    match command.unwrap_or(Files::List { who: None, limit: FILES_LISTED }) {
        Files::List { who, limit } => list(context, who, limit).await,
        Files::Save(args) => save::save(context, &args).await,
        Files::Pause(files) => {
            change(context, &files.ids, None, |id| Request::PauseFile { id }).await
        }
        Files::Resume(files) => {
            change(context, &files.ids, None, |id| Request::StartFile { id, to: None }).await
        }
        Files::Cancel(files) => {
            change(context, &files.ids, None, |id| Request::CancelFile { id }).await
        }
        Files::Remove { files, confirmation } => {
            change(context, &files.ids, Some(confirmation), |id| Request::RemoveFile { id }).await
        }
        Files::Storage => storage(context).await,
    }
}

async fn list(context: &Context, who: Option<String>, limit: usize) -> Result<(), Failure> {
    let load = async |session: &Session| {
        let who = who.or(crate::groups::are_listed(session, context.out)
            .await
            .then(|| ALL_CHATS.to_owned()));
        let mut found = latest(session, who, limit).await?;
        for item in &mut found {
            items::hide_disappearing(session, item).await;
        }
        Ok(found)
    };
    let (found, out) = (context.with_node(Reach::Profile, load).await?, context.out);
    if found.is_empty() && !out.is_json() {
        return out.line("No files");
    }
    found.iter().try_for_each(|item| print(out, item))
}

/// Sends the same request for each message, after checking all ids.
async fn change(
    context: &Context,
    ids: &[String],
    confirmation: Option<Confirmation>,
    request: fn(String) -> Request,
) -> Result<(), Failure> {
    let out = context.out;
    let change = async |session: &Session| {
        let targets = resolve(session, ids).await?;
        if let Some(confirmation) = confirmation {
            let count = counted(targets.len() as u64, "file");
            confirm(out, confirmation, &[format!("Erase {count} from this profile?")])?;
        }
        let mut is_waiting = false;
        for target in targets {
            let is_lost = tortalk_client::files::is_download(&target)
                && target.file.as_deref().is_some_and(tortalk_client::files::is_displaced);
            let request = request(target.message.message_id);
            // The node believes that it has the file until it is told otherwise.
            if is_lost && let Request::StartFile { id, .. } = &request {
                items::item_for(session, Request::RemoveFile { id: id.clone() }).await?;
            }
            let mut item = items::item_for(session, request).await?;
            is_waiting |= item.file.as_ref().is_some_and(|file| file.state == FileState::Waiting);
            items::hide_disappearing(session, &mut item).await;
            print(out, &item)?;
        }
        if is_waiting && !session.is_running() && !out.is_json() {
            out.line("torTalk is not running: start it with `tortalk run` to transfer files")?;
        }
        Ok(())
    };
    context.with_node(Reach::Profile, change).await
}

async fn storage(context: &Context) -> Result<(), Failure> {
    let load = async |session: &Session| {
        let request = if crate::groups::are_listed(session, context.out).await {
            Request::AllStorage
        } else {
            Request::Storage
        };
        Ok(items::request(session, request).await?)
    };
    let Response::Storage { conversations } = context.with_node(Reach::Profile, load).await? else {
        return Err(Failure::unexpected_response());
    };
    let out = context.out;
    if out.is_json() {
        return conversations.iter().try_for_each(|conversation| out.object(conversation));
    }
    let row = |bytes, files, name: &str| {
        out.line(&format!("{:>9}  {:>11}  {name}", size(bytes), counted(files, "file")))
    };
    for one in &conversations {
        row(one.bytes, one.files, &out.paint(Style::Strong, &text::one_line(&one.name)))?;
    }
    let bytes = conversations.iter().map(|one| one.bytes).sum();
    row(bytes, conversations.iter().map(|one| one.files).sum(), "in total")
}

/// Returns the most recent messages with a file, oldest first.
async fn latest(
    session: &Session,
    with: Option<String>,
    limit: usize,
) -> Result<Vec<TimelineItem>, Failure> {
    let mut found: Vec<TimelineItem> = Vec::new();
    while found.len() < limit {
        let (before, limit) = (found.last().map(|item| item.message.row), limit - found.len());
        let request = Request::Files { with: with.clone(), before, limit: Some(limit.min(PAGE)) };
        let Response::Timeline { items: page } = items::request(session, request).await? else {
            return Err(Failure::unexpected_response());
        };
        if page.is_empty() {
            break;
        }
        found.extend(page);
    }
    found.reverse();
    Ok(found)
}

/// Looks up messages that must have a file, and drops repetitions.
async fn resolve(session: &Session, ids: &[String]) -> Result<Vec<TimelineItem>, Failure> {
    let (mut found, mut rows) = (Vec::new(), std::collections::BTreeSet::new());
    for id in ids {
        let item = items::item(session, id).await?;
        if item.file.is_none() {
            let line = format!("message {} has no file: see `tortalk files`", short_id(id));
            return Err(RequestError::new(ErrorKind::NoFile, line).into());
        }
        if rows.insert(item.message.row) {
            found.push(item);
        }
    }
    Ok(found)
}

fn print(out: Output, item: &TimelineItem) -> Result<(), Failure> {
    if out.is_json() {
        return out.object(&FlatItem::new(item));
    }
    let (Some(file), Some((style, state))) = (&item.file, file_state(item)) else { return Ok(()) };
    let message = &item.message;
    let (day, id) = (time_format::day_and_time(item.time()), short_id(&message.message_id));
    let direction = match (items::is_incoming(item), &item.author) {
        (true, Some(_)) => format!("from {} in", text::one_line(&item.view().author.name)),
        (true, None) => "from".to_owned(),
        _ => "to".to_owned(),
    };
    let what = match items::disappears(item) {
        true => format!("disappearing file, {}", size(file.size)),
        false => text::one_line(&summary(file)),
    };
    out.line(&format!(
        "{}  {direction} {}: {what}  {}",
        out.paint(Style::Faint, &format!("{day}  {id}")),
        out.paint(Style::Strong, &text::one_line(&message.name)),
        out.paint(style, &format!("[{state}]"))
    ))
}
