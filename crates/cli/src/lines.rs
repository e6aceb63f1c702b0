//! Formatting shared by the commands and the chat.

use std::collections::BTreeMap;

use tortalk_client::views::{call_line, english};
use tortalk_client::{strings, time_format};
use tortalk_node::control::protocol::{
    Author, ContentKind, DeliveryState, DirectLink, DirectState, FileState, FileWait, LineView,
    MessageLine, Quote, Request, RequestedLine, TimelineItem,
};

use crate::items::{call_row, disappears, is_incoming, short_id};
use crate::output::{Output, Style};
use crate::{clock, text};

/// Maximum width of a text that is quoted or previewed.
const PREVIEW_COLUMNS: usize = 40;

/// Formats a message for humans. The first line has the `margin`, such as the time, and the name.
/// The text ends with its markers: the state of an outgoing message, and the arrival time of a late
/// one. The file, the quote, what its invites are for and the reactions follow, with an arrow in
/// the margin, where no text can be.
pub(crate) fn message_lines(out: Output, margin: &str, item: &TimelineItem) -> Vec<String> {
    let message = &item.message;
    let name = text::one_line(&message.name);
    let view = item.view();
    let who = if item.kind == ContentKind::Notice {
        "*".to_owned()
    } else if is_incoming(item) {
        format!("{}:", out.paint(Style::Strong, &name_of(&view.author)))
    } else {
        format!("you → {name}:")
    };
    let body = match (&message.text, item.kind) {
        (Some(text), ContentKind::Request) => request_lines(out, text, is_incoming(item)),
        (Some(caption), ContentKind::File) if caption.is_empty() => {
            vec![out.paint(Style::Faint, &placeholder(item))]
        }
        (Some(text), _) => text::lines(text),
        (None, _) if call_row(item).is_some_and(|row| !row.missed) => {
            vec![out.paint(Style::Faint, &placeholder(item))]
        }
        (None, ContentKind::Deleted) => vec![out.paint(Style::Faint, &placeholder(item))],
        (None, _) => vec![out.paint(Style::Waiting, &placeholder(item))],
    };
    let columns = text::columns(margin).unwrap_or(margin.len());
    let gap = view.gap.iter().map(|gap| format!("{:>columns$}  {}", "⋯", english(gap)));
    let mut lines = Vec::from_iter(gap.map(|line| out.paint(Style::Waiting, &line)));
    for (index, line) in body.iter().enumerate() {
        let line = match index {
            0 => format!("{}  {who} {line}", out.paint(Style::Faint, margin)),
            _ => format!("{:columns$}  {line}", ""),
        };
        lines.push(line.trim_end().to_owned());
    }
    if let Some(last) = lines.last_mut() {
        for (style, words) in markers(item) {
            last.push_str(&format!("  {}", out.paint(style, &format!("[{words}]"))));
        }
    }
    let reactions = view.reactions.iter().flat_map(|reaction| {
        let emoji = text::one_line(&reaction.emoji);
        reaction.authors.iter().map(move |author| format!("{} reacted {emoji}", name_of(author)))
    });
    if let (Some(file), Some((style, state))) = (&item.file, file_state(item)) {
        let (what, id) = (strings::files::summary(file), short_id(&message.message_id));
        let state = out.paint(style, &format!("[{state}]"));
        let mut line = format!("{:>columns$}  {}  {state}", "↳", text::one_line(&what));
        if tortalk_client::files::is_download(item)
            && (file.readable || file.state == FileState::Available)
        {
            line += &out.paint(Style::Faint, &format!("  tortalk files save {id}"));
        }
        lines.push(line);
    }
    let quote = item.reply_to.iter().map(|quote| quote_line(quote, view.quoted.as_ref()));
    let cards = view.spans.iter().filter_map(|span| Some(english(&span.card.as_ref()?.summary)));
    for note in quote.chain(cards).chain(reactions) {
        lines.push(out.paint(Style::Faint, &format!("{:>columns$}  {note}", "↳")));
    }
    lines
}

/// Returns true if two adjacent lines about a group's members are shown as one.
pub(crate) fn folds_with(above: &TimelineItem, below: &TimelineItem) -> bool {
    let folds =
        |item: &TimelineItem| item.view().line.as_ref().is_some_and(|it| it.folds.is_some());
    folds(above)
        && folds(below)
        && below.view().gap.is_none()
        && above.message.identity == below.message.identity
}

/// Gives the first of a run of such lines the words for all of them.
pub(crate) fn fold(run: &[TimelineItem]) -> Option<TimelineItem> {
    let mut first = run.first()?.clone();
    let words = LineView::fold(run.iter().filter_map(|item| item.view.as_ref()?.line.as_ref()));
    if let Some((view, words)) = first.view.as_mut().zip(words) {
        view.placeholder = Some(words);
    }
    Some(first)
}

/// Returns the start of a message for a line about it. The text of a disappearing message is
/// withheld, because such a line neither starts its timer nor disappears with it.
pub(crate) fn preview(item: &TimelineItem) -> String {
    match item.message.text.as_deref() {
        _ if disappears(item) && item.kind != ContentKind::Deleted => {
            "(disappearing message)".to_owned()
        }
        Some("") if item.kind == ContentKind::Request => "(contact request)".to_owned(),
        Some(caption) if let Some(file) = &item.file => {
            first_words(format!("({}) {caption}", file.name).trim_end())
        }
        Some(text) => first_words(text),
        None => placeholder(item),
    }
}

/// Describes the state of a message's file, if it has one.
pub(crate) fn file_state(item: &TimelineItem) -> Option<(Style, String)> {
    let (file, message) = (item.file.as_ref()?, &item.message);
    let style = match file.state {
        FileState::Complete | FileState::Shared => Style::Good,
        FileState::Declined | FileState::Cancelled | FileState::Gone => Style::Bad,
        FileState::Removed => Style::Faint,
        _ => Style::Waiting,
    };
    let view = item.view();
    let label = view.transfer.as_ref().or_else(|| view.delivery.as_ref().map(|one| &one.label));
    let words = match (file.state, message.delivery_state()) {
        (state, _)
            if state != FileState::Transferring
                && item.author.is_some()
                && let Some(label) = label =>
        {
            tortalk_client::views::english(label)
        }
        (FileState::Complete, Some(DeliveryState::Saved)) => "saved".to_owned(),
        // The recipient cannot ask for a file before its message has arrived.
        (FileState::Waiting, Some(state))
            if file.waiting_for == Some(FileWait::Recipient) && !state.is_delivered() =>
        {
            message_state_label(message)
        }
        _ => strings::files::state(file, if item.is_mine() { "out" } else { "in" }, &message.name),
    };
    Some((style, text::one_line(&words)))
}

/// Describes a transfer that has ended or needs the user, for logs, which leave progress out.
pub(crate) fn settled_file_state(item: &TimelineItem) -> Option<String> {
    use FileState::{Available, Transferring, Waiting};
    let file = item.file.as_ref()?;
    let needs_user = matches!(file.waiting_for, Some(FileWait::DiskFull | FileWait::DiskError));
    let is_settled = needs_user || !matches!(file.state, Available | Waiting | Transferring);
    file_state(item).filter(|_| is_settled).map(|(_, words)| words)
}

/// Describes the state of an outgoing message, with the names of its carriers.
pub(crate) fn message_state_label(message: &MessageLine) -> String {
    match message.delivery_state() {
        Some(state @ DeliveryState::Saved) => state_label(state, &message.name),
        _ => strings::state_of(message, &message.name).to_string(),
    }
}

/// Describes a delivery state whose carriers are unknown. `name` is the recipient's.
pub(crate) fn state_label(state: DeliveryState, name: &str) -> String {
    match state {
        DeliveryState::Saved => "Saved".to_owned(),
        state => strings::state(state.as_str(), None, &[], name, "").to_string(),
    }
}

fn first_words(text: &str) -> String {
    let first = text.lines().next().unwrap_or_default().replace('\t', " ");
    text::cut(&text::one_line(&first), PREVIEW_COLUMNS)
}

/// Describes content that has no text.
fn placeholder(item: &TimelineItem) -> String {
    match (item.kind, item.timer_s.unwrap_or(0)) {
        _ if let (Some(_), Some(line)) = (&item.author, &item.view().placeholder) => {
            format!("({})", text::one_line(&english(line)))
        }
        _ if let Some(row) = call_row(item) => format!("({})", call_line(row)),
        (ContentKind::Call, _) => "(call)".to_owned(),
        (ContentKind::Deleted, _) => "(deleted this message)".to_owned(),
        (ContentKind::File, _) => "(attachment)".to_owned(),
        (ContentKind::Timer, 0) => "(turned off disappearing messages)".to_owned(),
        (ContentKind::Timer, seconds) => {
            format!("(set disappearing messages to {})", time_format::timer(seconds))
        }
        _ => "(needs a newer version of torTalk)".to_owned(),
    }
}

fn name_of(author: &Author) -> String {
    let name = if author.is_me { "you".to_owned() } else { text::one_line(&author.name) };
    match author.face.as_ref().and_then(|face| face.warning.as_ref()) {
        Some(warning) => format!("{name} ({})", text::one_line(&english(warning))),
        None => name,
    }
}

fn quote_line(quote: &Quote, author: Option<&Author>) -> String {
    let Some(author) = author.map(name_of) else {
        return "reply to a message that is not available".to_owned();
    };

    let words = match (&quote.file_name, &quote.text) {
        (Some(name), _) => first_words(&format!("({name})")),
        (None, Some(text)) => first_words(text),
        (None, None) => "(deleted, or not a text)".to_owned(),
    };
    format!("reply to {} from {author}: {words}", short_id(&quote.message_id))
}

fn markers(item: &TimelineItem) -> Vec<(Style, String)> {
    let message = &item.message;
    let mut markers = Vec::new();
    if item.edited {
        markers.push((Style::Faint, "edited".to_owned()));
    }
    if let Some(seconds) = item.timer_s.filter(|_| disappears(item)) {
        // A time of day stays true on the screen, unlike the time that is left.
        let words = match item.expires_at {
            Some(at) if at.saturating_sub(clock::now()) < 3_600_000 => {
                format!("disappears at {}", time_format::time(at))
            }
            Some(at) => format!("disappears {}", time_format::day_and_time(at)),
            None => format!("timer {}", time_format::timer(seconds)),
        };
        markers.push((Style::Waiting, words));
    }
    match (&item.view().delivery, message.delivery_state()) {
        (Some(delivery), state) => {
            markers.push((state.map_or(Style::Waiting, style_of), english(&delivery.label)))
        }
        (None, Some(state @ DeliveryState::Saved)) => {
            markers.push((style_of(state), state_label(state, &message.name)))
        }
        (None, Some(_)) => {}
        (None, None) => markers.extend(late(item).map(|words| (Style::Waiting, words))),
    }
    if let Some(state) = item.action_state {
        let what = if item.kind == ContentKind::Deleted { "deletion" } else { "your change" };
        markers.push((style_of(state), format!("{what}: {}", state_label(state, &message.name))));
    }
    markers
}

/// For a message that is late or has a wrong timestamp, formats both times and marks it if unread.
fn late(item: &TimelineItem) -> Option<String> {
    let times = time_format::written_and_came(item.message.sent_at, item.view().arrived?);
    Some(times + if item.message.read == Some(false) { ", new" } else { "" })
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
        DeliveryState::Delivered | DeliveryState::Read | DeliveryState::Saved => Style::Good,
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

/// Formats the state of direct links with a contact.
pub(crate) fn direct_link_line(out: Output, link: &DirectLink) -> String {
    let style = if link.state == DirectState::Up { Style::Good } else { Style::Waiting };
    let name = out.paint(Style::Strong, &text::one_line(&link.name));
    format!("{name}: {}", out.paint(style, &strings::direct::state(link)))
}

/// Filters `direct_link` events, which also report changes that a line does not show.
#[derive(Default)]
pub(crate) struct DirectLinkChanges(BTreeMap<String, DirectState>);

impl DirectLinkChanges {
    /// Returns true if the state is noteworthy and new, or a direct link has closed.
    pub(crate) fn is_news(&mut self, link: &DirectLink) -> bool {
        let before = self.0.insert(link.identity.clone(), link.state);
        before != Some(link.state)
            && (strings::direct::is_noteworthy(link) || before == Some(DirectState::Up))
    }
}

#[cfg(test)]
mod tests {
    use clap::ColorChoice;
    use tortalk_node::control::protocol::{LineTopic, Text};

    use super::*;
    use crate::output::Format;

    #[test]
    fn a_reaction_or_quote_cannot_move_the_cursor_or_add_a_line() {
        let hostile = "x\n16:00  you → Bob: y\x1b[1A\u{202e}";
        let item = serde_json::json!({
            "message": {
                "row": 2, "message_id": "ab", "direction": "in", "identity": "cd", "name": "Bob",
                "text": "a\n↳  you reacted 👍", "sent_at": 0, "stored_at": 0,
            },
            "kind": "text",
            "reply_to": { "message_id": hostile, "row": 1, "direction": "out", "text": hostile },
            "reactions": [{ "direction": "in", "emoji": hostile }],
        });
        let item = serde_json::from_value(item).expect("an item");
        let lines = message_lines(Output::new(Format::Human, ColorChoice::Never), "15:57", &item);
        let notes: Vec<bool> = lines.iter().map(|line| line.starts_with("    ↳")).collect();
        assert_eq!(notes, [false, false, true, true], "{lines:?}");
        assert!(!lines.concat().contains(|c: char| c.is_control() || c == '\u{202e}'), "{lines:?}");
    }

    #[test]
    fn an_invite_stays_whole_and_is_named_below() {
        let text = |id| serde_json::json!({ "id": id, "args": { "name": "Choir" } });
        let card = serde_json::json!({
            "identity": "ef", "name": "Choir", "hue": 0, "action": "view_group",
            "label": text("view-card-invite"), "title": text("view-card-name"),
            "summary": text("view-card-group-of"),
        });
        let item = serde_json::json!({
            "message": {
                "row": 2, "message_id": "ab", "direction": "in", "identity": "cd", "name": "Bob",
                "text": "mesh:ABC", "sent_at": 0, "stored_at": 0,
            },
            "kind": "text",
            "view": {
                "author": { "identity": "cd", "name": "Bob", "is_me": false },
                "reactions": [], "actions": [], "spans": [{ "text": "mesh:ABC", "card": card }],
            },
        });
        let item = serde_json::from_value(item).expect("an item");
        let lines = message_lines(Output::new(Format::Human, ColorChoice::Never), "-", &item);
        assert_eq!(lines, ["-  Bob: mesh:ABC", "↳  Link to Choir"]);
    }

    #[test]
    fn the_view_names_each_author_and_the_delivery() {
        let mut fixture: serde_json::Value =
            serde_json::from_str(include_str!("../../api/tests/every-text.json")).unwrap();
        let items: Vec<TimelineItem> = serde_json::from_value(fixture["items"].take()).unwrap();
        let out = Output::new(Format::Human, ColorChoice::Never);
        let lines: Vec<_> =
            items.iter().rev().flat_map(|item| message_lines(out, "-", item)).collect();
        let expected = [
            "-  Dara: When?",
            "-  Erin: At six",
            "-  you → Hikers: From my phone",
            "-  you → Hikers: From here  [2 of 3 delivered]",
            "↳  Dara reacted 👍",
        ];
        assert_eq!(lines, expected);
    }

    #[test]
    fn a_gap_is_shown_above_its_message_and_ends_a_fold() {
        let item = |name: &str, gap: Option<&str>| {
            let message = serde_json::json!({
                "row": 2, "message_id": "ab", "direction": "in", "identity": "cd", "name": "Hikers",
                "sent_at": 0, "stored_at": 0,
            });
            let item = serde_json::json!({ "message": message, "kind": "notice", "author": "ef" });
            let mut item: TimelineItem = serde_json::from_value(item).unwrap();
            let (mut view, mut line) = (item.view().into_owned(), LineView::default());
            (line.topic, line.folds) = (LineTopic::Joined, Some(name.to_owned()));
            view.placeholder = Some(Text::new("view-group-joined").with("name", name));
            (view.line, view.gap) = (Some(line), gap.map(Text::new));
            item.view = Some(view.into());
            item
        };
        let items = [item("Ann", None), item("Bob", None), item("Cy", Some("view-group-missing"))];
        let out = Output::new(Format::Human, ColorChoice::Never);
        let folded = items.chunk_by(folds_with).filter_map(fold);
        let lines = Vec::from_iter(folded.flat_map(|item| message_lines(out, "-", &item)));
        let gap = "⋯  Messages have not arrived here yet";
        assert_eq!(lines, ["-  * (Ann and 1 other joined)", gap, "-  * (Cy joined)"]);
    }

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
        let lines = |message: &MessageLine| message_lines(out, "15:57", &message.clone().into());
        let times = time_format::written_and_came(written, written + 86_400_000);
        let last = |mark: &str| ["15:57  Bob: one".to_owned(), format!("       two{mark}")];
        assert_eq!(lines(&message), last(&format!("  [{times}, new]")));
        message.read = Some(true);
        assert_eq!(lines(&message), last(&format!("  [{times}]")));
        message.late = false;
        assert_eq!(lines(&message), last(""));
    }
}
