//! `tortalk groups list` and `show`.

use serde::Serialize;
use tortalk_client::session::Session;
use tortalk_client::views::{self, english};
use tortalk_node::control::protocol::{
    ChatSummary, ChatView, GroupLine, GroupRole, JoinLine, JoinState, Notice, Text,
};

use super::{all, is_from_older_node, links};
use crate::exit::Failure;
use crate::items::short_id;
use crate::lines::{preview, retry_hint};
use crate::output::{Output, Style};
use crate::{notices, text};

/// A group as `--json` prints it.
#[derive(Serialize)]
struct Listed<'a> {
    #[serde(flatten)]
    group: &'a GroupLine,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    muted: bool,
    /// The ids of the pinned messages.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pins: Vec<&'a str>,
    #[serde(flatten)]
    rejoining: Option<Rejoining<'a>>,
}

/// The fields of a request to join, for a group that the user already has.
#[derive(Serialize)]
struct Rejoining<'a> {
    state: JoinState,
    label: &'a Text,
    #[serde(skip_serializing_if = "Option::is_none")]
    notice: Option<&'a Notice>,
}

pub(super) async fn list(session: &Session, out: Output) -> Result<(), Failure> {
    let (groups, mut requested) = all(session).await?;
    if groups.is_empty() && requested.is_empty() && !out.is_json() {
        return out.line("No groups yet. Create one with `tortalk groups create NAME PERSON…`.");
    }
    let chats = views::list(session).await?;
    for mut group in groups {
        let request = requested.extract_if(.., |one| one.identity == group.identity).next();
        let view = view_with_delays(session, &group.identity).await?;
        summarise(out, &mut group, &view, &chats, request.as_ref())?;
        if group.role == GroupRole::Invited && !out.is_json() {
            group.facts.iter().try_for_each(|fact| indent(out, &english(fact)))?;
        }
    }
    requested.iter().try_for_each(|one| links::print_request(out, one))
}

pub(super) async fn show(
    session: &Session,
    out: Output,
    mut group: GroupLine,
) -> Result<(), Failure> {
    let view = view_with_delays(session, &group.identity).await?;
    summarise(out, &mut group, &view, &views::list(session).await?, None)?;
    if out.is_json() {
        return Ok(());
    }
    // The mark keeps a line of the description from passing for a member.
    for line in text::lines(&group.description).iter().filter(|_| !group.description.is_empty()) {
        indent(out, &format!("> {line}"))?;
    }
    group.facts.iter().try_for_each(|fact| indent(out, &english(fact)))?;
    if !is_from_older_node(&group) {
        let switch = if group.shares_history { "on" } else { "off" };
        indent(out, &format!("{}: {switch}", english(&Text::new("view-group-history"))))?;
    }
    for pin in &view.pins {
        let id = short_id(&pin.item.message.message_id);
        indent(out, &format!("{}: {id}  {}", english(&pin.label), preview(&pin.item)))?;
    }
    for member in group.members.iter().chain(&group.requests) {
        let you = member.is_me.then(|| "you".to_owned());
        let warning = member.face.iter().flat_map(|face| &face.warning);
        let labels = warning.chain(&member.labels).map(|label| text::one_line(&english(label)));
        let labels = Vec::from_iter(you.into_iter().chain(labels));
        indent(out, &format!("{}  {}", text::one_line(&member.name), labels.join(", ")))?;
    }
    if group.waiting > 0 {
        let retry = retry_hint(session.is_running());
        let line = format!("Not yet sent to {} of them: {retry}", group.waiting);
        out.line(&out.paint(Style::Waiting, &line))?;
    }
    Ok(())
}

/// A chat waits before it names a delay, but a command has only this moment.
async fn view_with_delays(session: &Session, group: &str) -> Result<ChatView, Failure> {
    let mut view = views::fetch(session, group).await?;
    for delay in notices::delays(session, group).await {
        let text = &delay.notice.text;
        if delay.is_group
            && !view.notices.iter().any(|one| one.text == *text || one.details.contains(text))
        {
            view.notices.push(delay.notice);
        }
    }
    Ok(view)
}

fn summarise(
    out: Output,
    group: &mut GroupLine,
    view: &ChatView,
    chats: &[ChatSummary],
    request: Option<&JoinLine>,
) -> Result<(), Failure> {
    let muted = chats.iter().any(|chat| chat.identity == group.identity && chat.muted);
    if out.is_json() {
        // A list starts no timer, so it shows no text.
        (group.conversation.last, group.conversation.final_item) = (None, None);
        let pins = view.pins.iter().map(|pin| &*pin.item.message.message_id).collect();
        let rejoining = request.map(|one| Rejoining {
            state: one.state,
            label: &one.label,
            notice: one.notice.as_ref(),
        });
        return out.object(&Listed { group, muted, pins, rejoining });
    }
    let (name, id) = (text::one_line(&group.name), short_id(&group.identity));
    let mut line =
        format!("{}  {id}  {}", out.paint(Style::Strong, &name), english(&view.status.text));
    if group.unread > 0 {
        line += &format!(", {} unread", group.unread);
    }
    let marks = [
        group.conversation.pinned.then(|| "pinned".to_owned()),
        muted.then(|| "muted".to_owned()),
        group.closed.then(|| "closed".to_owned()),
        group.continued_in.as_ref().map(|next| format!("continued in {}", short_id(next))),
    ];
    let marks = Vec::from_iter(marks.into_iter().flatten());
    if !marks.is_empty() {
        line += &format!("  {}", out.paint(Style::Waiting, &format!("[{}]", marks.join(", "))));
    }
    out.line(&line)?;
    request.iter().try_for_each(|one| indent(out, &english(&one.label)))?;
    for notice in view.notices.iter().chain(request.and_then(|one| one.notice.as_ref())) {
        indent(out, &out.paint(notices::style(notice), &notices::line(notice)))?;
    }
    if !group.requests.is_empty() {
        indent(out, &format!("Answer with `tortalk groups requests {id}`"))?;
    }
    if group.role == GroupRole::Invited {
        indent(out, &format!("Join with `tortalk groups accept {id}`"))?;
    }
    Ok(())
}

fn indent(out: Output, line: &str) -> Result<(), Failure> {
    out.line(format!("  {line}").trim_end())
}
