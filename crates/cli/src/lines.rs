//! Formatting shared by the commands and the chat.

use tortalk_client::{strings, time_format};
use tortalk_node::control::protocol::{DeliveryState, MessageLine, Request, RequestedLine};

use crate::output::{Output, Style};
use crate::text;

/// Formats a message for humans. The first line has the time and name, and further lines are
/// indented. An outgoing message ends with its state, and a late one with its arrival time.
pub(crate) fn message_lines(
    out: Output,
    time: &str,
    time_columns: usize,
    message: &MessageLine,
) -> Vec<String> {
    let name = text::one_line(&message.name);
    let incoming = message.direction == "in";
    let who = if incoming {
        format!("{}:", out.paint(Style::Strong, &name))
    } else {
        format!("you → {name}:")
    };
    let body = match &message.text {
        Some(text) if message.request => request_lines(out, text, incoming),
        Some(text) => text::lines(text),
        None => vec![out.paint(Style::Waiting, "(needs a newer version of torTalk)")],
    };
    let mut lines: Vec<String> = Vec::with_capacity(body.len());
    for (index, line) in body.iter().enumerate() {
        lines.push(match index {
            0 => format!("{time}  {who} {line}").trim_end().to_owned(),
            _ => format!("{}  {line}", " ".repeat(time_columns)).trim_end().to_owned(),
        });
    }
    let mark = match message.delivery_state() {
        Some(state) => {
            let words = strings::state_of(message, &message.name);
            Some((style_of(state), words.to_string()))
        }
        None => late(message).map(|words| (Style::Waiting, words)),
    };
    if let (Some((style, words)), Some(last)) = (mark, lines.last_mut()) {
        last.push_str(&format!("  {}", out.paint(style, &format!("[{words}]"))));
    }
    lines
}

/// For a message that is late or has a wrong timestamp, formats both times and marks it if unread.
fn late(message: &MessageLine) -> Option<String> {
    let times = || time_format::written_and_came(message.sent_at, message.stored_at);
    let new = if message.read == Some(false) { ", new" } else { "" };
    message.late.then(|| times() + new)
}

/// Formats a contact request and its greeting, if any.
fn request_lines(out: Output, text: &str, incoming: bool) -> Vec<String> {
    let what = if incoming { "(contact request)" } else { "(your contact request)" };
    let mut lines = text::lines(text);
    if let Some(first) = lines.first_mut() {
        *first = format!("{} {first}", out.paint(Style::Faint, what)).trim_end().to_owned();
    }
    lines
}

pub(crate) fn style_of(state: DeliveryState) -> Style {
    match state {
        DeliveryState::Delivered | DeliveryState::Read => Style::Good,
        DeliveryState::NotConfirmed | DeliveryState::Cancelled => Style::Bad,
        _ => Style::Waiting,
    }
}

/// Returns the request that fetches a message's carriers, if its line lacks them.
pub(crate) fn carriers_of(message: &MessageLine) -> Option<Request> {
    let word = message.state.as_deref().unwrap_or_default();
    strings::asks_for_carriers(word, message.peers, &message.evidence)
        .then(|| Request::Message { id: message.message_id.clone() })
}

/// Describes what happens next to an undelivered message. `running` is true if the node outlives
/// this command.
pub(crate) const fn retry_hint(running: bool) -> &'static str {
    if running { "torTalk will keep trying" } else { "`tortalk run` will keep trying" }
}

/// Formats a stranger's contact request with the command to accept it.
pub(crate) fn contact_request_line(request: &RequestedLine) -> String {
    let number = text::digits(&request.identity);
    let who = match &*request.own_name {
        "" => "Someone with no name".to_owned(),
        name => format!("Someone named “{}”", text::one_line(name)),
    };
    format!("{who} sent you a contact request: accept it with `tortalk add {number}`")
}

#[cfg(test)]
mod tests {
    use clap::ColorChoice;

    use super::*;
    use crate::output::Format;

    // req: DLV-29
    #[test]
    fn a_late_message_shows_both_times_and_its_unread_state() {
        let written = 1_790_000_000_000;
        let mut message = MessageLine {
            row: 1,
            under: None,
            message_id: String::new(),
            direction: "in".to_owned(),
            identity: String::new(),
            name: "Bob".to_owned(),
            request: false,
            text: Some("one\ntwo".to_owned()),
            sent_at: written,
            stored_at: written + 86_400_000,
            late: true,
            state: None,
            peers: None,
            read: Some(false),
            evidence: Vec::new(),
        };
        let out = Output::new(Format::Human, ColorChoice::Never);
        let lines = |message: &MessageLine| message_lines(out, "15:57", 5, message);
        let times = time_format::written_and_came(written, written + 86_400_000);
        let last = |mark: &str| ["15:57  Bob: one".to_owned(), format!("       two{mark}")];
        assert_eq!(lines(&message), last(&format!("  [{times}, new]")));
        message.read = Some(true);
        assert_eq!(lines(&message), last(&format!("  [{times}]")));
        message.late = false;
        assert_eq!(lines(&message), last(""));
    }
}
