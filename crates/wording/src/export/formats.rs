//! The three export formats.
//!
//! In text and HTML, users' text first loses the characters that break lines or override the
//! writing direction ([`crate::text`]). The text format then prefixes each of its lines, so that
//! none can pass for a header or a note. HTML escapes it and isolates its direction.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::json;
use tortalk_api::protocol::{
    ContentKind, ConversationLine, DeliveryState, FileKind, FileState, NOTE_TO_SELF_IDENTITY,
    Quote, ReactionLine, TimelineItem,
};

use super::{Entry, Format};
use crate::{text, units};

/// The version of the JSON format. Fields can be added without changing it.
const JSON_VERSION: u32 = 1;

const HTML_HEAD: &str = r#"<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy"
 content="default-src 'none'; style-src 'unsafe-inline'; img-src 'self' file:;
 base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<style>
body { font: 16px/1.4 system-ui, sans-serif; max-width: 46rem; margin: 2rem auto; padding: 0 1rem }
main { display: flex; flex-direction: column; gap: .5rem }
article { align-self: start; max-width: 80%; padding: .5rem .75rem; border-radius: .75rem;
  background: #8882; overflow: hidden; overflow-wrap: anywhere }
article.out { align-self: end; background: #3b82f633 }
article:target { outline: 2px solid #3b82f6 }
p, blockquote { margin: .2rem 0 }
blockquote { padding-inline-start: .5rem; border-inline-start: 3px solid #888 }
header, footer, blockquote, .note { font-size: .85rem; opacity: .8 }
a { color: inherit }
img { display: block; max-width: 100%; max-height: 80vh; margin: .2rem 0; border-radius: .5rem }
.note { font-style: italic }
.text { white-space: pre-wrap; unicode-bidi: plaintext; overflow: hidden }
</style>
"#;

/// Renders the parts of one export.
pub struct Document<'a> {
    format: Format,
    conversation: &'a ConversationLine,
}

impl<'a> Document<'a> {
    /// Starts the export of a conversation.
    pub const fn new(format: Format, conversation: &'a ConversationLine) -> Self {
        Self { format, conversation }
    }

    /// Renders the part before the first message.
    pub fn start(&self) -> String {
        let title = if self.is_note_to_self() {
            "Note to self".to_owned()
        } else {
            format!("Conversation with {}", self.name())
        };
        match self.format {
            Format::Text => format!("{title}\n"),
            Format::Json => format!(
                "{{\"version\":{JSON_VERSION},\"identity\":{},\"name\":{},\"items\":[",
                json!(self.conversation.identity),
                text::json(&self.conversation.name)
            ),
            Format::Html => format!(
                "{HTML_HEAD}<title>{}</title>\n</head>\n<body>\n<h1>{title}</h1>\n<main>\n",
                escape(&text::one_line(&self.conversation.name))
            ),
        }
    }

    /// Renders a message. `index` is the number of messages before it.
    pub fn item(&self, entry: &Entry, index: u64) -> String {
        let (item, copy) = (&entry.item, entry.copy.as_deref());
        #[derive(serde::Serialize)]
        struct JsonItem<'a> {
            #[serde(flatten)]
            item: &'a TimelineItem,
            #[serde(skip_serializing_if = "Option::is_none")]
            copy: Option<&'a str>,
        }
        match self.format {
            Format::Text => self.text_item(entry),
            Format::Json => format!(
                "{}\n{}",
                if index == 0 { "" } else { "," },
                text::json(&JsonItem { item, copy })
            ),
            Format::Html => self.html_item(entry),
        }
    }

    /// Renders the last part. `count` disappearing messages were left out.
    pub fn end(&self, count: u64) -> String {
        let omitted = match count {
            0 => None,
            1 => Some("1 disappearing message was left out.".to_owned()),
            count => Some(format!("{count} disappearing messages were left out.")),
        };
        match self.format {
            Format::Text => omitted.map(|line| format!("\n{line}\n")).unwrap_or_default(),
            Format::Json => format!("\n],\"omitted\":{count}}}\n"),
            Format::Html => {
                let footer = omitted.map(|line| format!("<footer><p>{line}</p></footer>\n"));
                format!("</main>\n{}</body>\n</html>\n", footer.unwrap_or_default())
            }
        }
    }

    fn text_item(&self, entry: &Entry) -> String {
        let item = &entry.item;
        let mut lines = vec![String::new(), self.header(entry)];
        lines.extend(item.reply_to.iter().map(|quote| format!("  {}", self.quote(quote))));
        let body = body(item).into_iter().map(|line| format!("  | {line}").trim_end().to_owned());
        lines.extend(body);
        lines.extend(self.notes(entry).into_iter().map(|note| format!("  {note}")));
        lines.join("\n") + "\n"
    }

    fn html_item(&self, entry: &Entry) -> String {
        let (item, copy) = (&entry.item, entry.copy.as_deref());
        let (class, row) = (if is_incoming(item) { "in" } else { "out" }, item.message.row);
        let header = self.header(entry);
        let mut html =
            format!("<article id=\"m{row}\" class=\"{class}\">\n<header>{header}</header>\n");
        if let Some(quote) = &item.reply_to {
            let words = self.quote(quote);
            html += &match quote.row {
                Some(row) => format!("<blockquote><a href=\"#m{row}\">{words}</a></blockquote>\n"),
                None => format!("<blockquote>{words}</blockquote>\n"),
            };
        }
        // It is no link: the sender chooses the kind, and a click could open a page or a program.
        if let (Some(file), Some(copy)) = (&item.file, copy)
            && matches!(file.kind, FileKind::Picture | FileKind::Animation)
        {
            html += &format!("<img src=\"{}\" alt=\"Picture\" loading=\"lazy\">\n", url(copy));
        }
        let lines = body(item);
        if !lines.is_empty() {
            html += &format!("<p class=\"text\" dir=\"auto\">{}</p>\n", escape(&lines.join("\n")));
        }
        for note in self.notes(entry) {
            html += &format!("<p class=\"note\">{note}</p>\n");
        }
        html + "</article>\n"
    }

    /// The direction is a word of ours, so that no name can claim a message as the user's.
    fn header(&self, Entry { item, time, .. }: &Entry) -> String {
        match (self.is_note_to_self(), is_incoming(item)) {
            (true, _) => format!("[{time}]"),
            (false, true) if item.author.is_some() => {
                format!("[{time}] From {}", self.inline(&item.view().author.name))
            }
            (false, true) => format!("[{time}] From {}", self.name()),
            (false, false) => format!("[{time}] To {}", self.name()),
        }
    }

    fn quote(&self, quote: &Quote) -> String {
        let whose = match quote.direction.as_deref() {
            None => return "Reply to a message that is not available".to_owned(),
            Some("in") => "their",
            Some(_) => "your",
        };
        if let Some(name) = &quote.file_name {
            return format!("Reply to {whose} file: {}", self.inline(name));
        }
        match &quote.text {
            Some(words) => {
                let words = self.inline(&text::lines(words).join(" "));
                format!("Reply to {whose} message: {words}")
            }
            None => format!("Reply to {whose} message, which was deleted or is not a text"),
        }
    }

    /// The lines that describe a message's kind, markers and reactions.
    fn notes(&self, entry: &Entry) -> Vec<String> {
        let (item, copy) = (&entry.item, entry.copy.as_deref());
        let kind = match (item.kind, item.timer_s.unwrap_or(0)) {
            (ContentKind::Text, _) => None,
            _ if item.author.is_some() && item.file.is_none() => {
                entry.placeholder.as_ref().map(|line| self.inline(line))
            }
            (ContentKind::File, _) => item.file.as_ref().map(|file| {
                let what = self.inline(&units::summary(file));
                match copy {
                    Some(copy) if self.format == Format::Html => {
                        let (url, copy) = (url(copy), self.inline(copy));
                        format!("Attached {what}, saved as <a href=\"{url}\" download>{copy}</a>")
                    }
                    Some(copy) => format!("Attached {what}, saved as {}", self.inline(copy)),
                    None => format!("Attached {what}, not included"),
                }
            }),
            (ContentKind::Call, _) => {
                return vec![self.inline(entry.placeholder.as_deref().unwrap_or("Call"))];
            }
            (ContentKind::Request, _) => Some("Contact request".to_owned()),
            (ContentKind::Deleted, _) => Some("This message was deleted".to_owned()),
            (ContentKind::Timer, 0) => Some("Disappearing messages turned off".to_owned()),
            (ContentKind::Timer, seconds) => {
                Some(format!("Disappearing messages set to {}", units::timer(seconds)))
            }
            _ => Some("This message needs a newer version of torTalk".to_owned()),
        };
        let is_unconfirmed =
            |state: DeliveryState| !state.is_delivered() && state != DeliveryState::Saved;
        let is_deleted = item.kind == ContentKind::Deleted;
        let unconfirmed = !is_deleted && item.message.delivery_state().is_some_and(is_unconfirmed);
        let action = if is_deleted { "Deletion not confirmed" } else { "Change not confirmed" };
        let action = item.action_state.is_some_and(is_unconfirmed).then(|| action.to_owned());
        let file = item.file.as_ref().filter(|_| !unconfirmed && !is_incoming(item));
        let is_unreceived = file.is_some_and(|file| {
            file.state != FileState::Complete && item.message.state.as_deref() != Some("saved")
        });
        let reaction = |reaction: &ReactionLine| {
            let whose = if reaction.direction == "in" { "Their" } else { "Your" };
            format!("{whose} reaction: {}", self.inline(&reaction.emoji))
        };
        let reactions = match item.author {
            Some(_) => self.named_reactions(item),
            None => item.reactions.iter().map(reaction).collect(),
        };
        kind.into_iter()
            .chain(item.edited.then(|| "Edited".to_owned()))
            .chain(unconfirmed.then(|| "Delivery not confirmed".to_owned()))
            .chain(is_unreceived.then(|| "Download not confirmed".to_owned()))
            .chain(action)
            .chain(reactions)
            .collect()
    }

    /// The line starts with a word of ours, so that no name can claim a reaction as the user's.
    fn named_reactions(&self, item: &TimelineItem) -> Vec<String> {
        let mut lines = Vec::new();
        for reaction in &item.view().reactions {
            let emoji = self.inline(&reaction.emoji);
            lines.extend(reaction.authors.iter().map(|author| match author.is_me {
                true => format!("Your reaction: {emoji}"),
                false => format!("Reaction from {}: {emoji}", self.inline(&author.name)),
            }));
        }
        lines
    }

    fn name(&self) -> String {
        self.inline(&self.conversation.name)
    }

    /// Renders users' text that shares a line with ours.
    fn inline(&self, words: &str) -> String {
        let words = text::one_line(words);
        if self.format == Format::Html { format!("<bdi>{}</bdi>", escape(&words)) } else { words }
    }

    fn is_note_to_self(&self) -> bool {
        self.conversation.identity == NOTE_TO_SELF_IDENTITY
    }
}

fn is_incoming(item: &TimelineItem) -> bool {
    item.message.direction == "in"
}

fn body(item: &TimelineItem) -> Vec<String> {
    let words = item.message.text.as_deref().filter(|words| !words.is_empty());
    words.map(text::lines).unwrap_or_default()
}

/// Encodes a relative path, so that no name can be read as a scheme, a query or markup.
fn url(path: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-');
    utf8_percent_encode(path, ESCAPED).to_string()
}

fn escape(words: &str) -> String {
    let mut escaped = String::with_capacity(words.len());
    for c in words.chars() {
        match c {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\'' => escaped.push_str("&#39;"),
            c => escaped.push(c),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};
    use tortalk_api::protocol::{FileLine, MessageLine};

    use super::*;

    fn own(kind: ContentKind, state: &str, text: Value) -> TimelineItem {
        let line = json!({"row": 1, "message_id": "a", "direction": "out", "identity": "b",
            "name": "Bob", "request": false, "text": text, "sent_at": 1, "stored_at": 1,
            "late": false, "state": state, "evidence": []});
        let line: MessageLine = serde_json::from_value(line).expect("a valid line");
        let mut item = TimelineItem::from(line);
        item.kind = kind;
        item
    }

    #[test]
    fn a_group_names_those_who_have_reacted() {
        let mut item = own(ContentKind::Text, "delivered", json!("hi"));
        let author = |name: &str| json!({"identity": name, "name": name, "is_me": name.is_empty()});
        let reactions = json!([{"emoji": "👍", "authors": [author("~<Dana>"), author("")]}]);
        let view = json!({"author": author(""), "reactions": reactions, "actions": []});
        (item.author, item.view) = (Some("me".into()), serde_json::from_value(view).unwrap());
        let (entry, conversation) = (Entry::new(String::new(), item), ConversationLine::default());
        let notes = |format| Document::new(format, &conversation).notes(&entry);
        assert_eq!(notes(Format::Text), ["Reaction from ~<Dana>: 👍", "Your reaction: 👍"]);
        assert!(notes(Format::Html)[0].contains("<bdi>~&lt;Dana&gt;</bdi>"));
    }

    #[test]
    fn nothing_undelivered_reads_as_delivered() {
        let mut edited = own(ContentKind::Text, "delivered", json!("hi"));
        edited.action_state = Some(DeliveryState::Cancelled);
        let mut deleted = own(ContentKind::Deleted, "cancelled", Value::Null);
        deleted.action_state = Some(DeliveryState::Queued);
        let (mut declined, mut file) =
            (own(ContentKind::File, "delivered", json!("")), FileLine::default());
        file.state = FileState::Declined;
        declined.file = Some(Box::new(file));
        let conversation = ConversationLine::default();
        for (item, last) in [
            (own(ContentKind::Text, "delivered", json!("hi")), None),
            (own(ContentKind::Timer, "queued", Value::Null), Some("Delivery not confirmed")),
            (edited, Some("Change not confirmed")),
            (deleted, Some("Deletion not confirmed")),
            (declined, Some("Download not confirmed")),
        ] {
            let notes =
                Document::new(Format::Text, &conversation).notes(&Entry::new(String::new(), item));
            assert_eq!(notes.last().map(String::as_str), last);
        }
    }
}
