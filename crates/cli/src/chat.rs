//! `tortalk chat`: a conversation on a terminal, or line by line from a pipe.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, IsTerminal as _};
use std::time::Duration;

use serde_json::json;
use tokio::io::AsyncReadExt as _;
use tokio::time::{Instant, timeout_at};
use tortalk_client::strings;
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{ContactLine, MessageLine, Queued, Request, Response};

use crate::args;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::lines::contact_request_line;
use crate::system::{RawTerminal, Resized, stop_signal};
use crate::text;
use connection::{ConnectionEvent, NodeConnection, RequestFailure};
use editor::{Action, Editor};
use piped::LineReport;
use sink::{ChatSink, now};

mod connection;
mod editor;
mod piped;
mod recipient;
mod safety;
mod screen;
mod sink;

/// Number of earlier messages shown at the start, in addition to unread ones.
const HISTORY_SHOWN: u64 = 10;
/// Maximum number of earlier messages shown at the start.
const HISTORY_SHOWN_MAX: u64 = 500;
/// Maximum number of older pages searched for late unread messages.
const PAGES_ABOVE_MAX: usize = 20;
/// Maximum width of an unknown command when it is quoted in an error.
const COMMAND_COLUMNS: usize = 40;
/// With piped input, the time to wait for the last lines to be delivered.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(10);
/// On quitting, the time to wait for a node to accept pending texts.
const QUIT_TIMEOUT: Duration = Duration::from_secs(3);

const HELP: &str = "Press Enter to send, and /quit or Ctrl-D to exit. Type // to start a message \
                    with a slash. The arrow keys move the cursor and recall earlier lines.";
/// The error for texts that were entered while no node was running and were never sent.
const UNSENT_ERROR: &str = "torTalk has stopped, and the messages typed since then were not \
                            sent: start it with `tortalk run` and send them again";

pub(crate) async fn chat(context: &Context, args: args::Chat) -> Result<(), Failure> {
    let mut link = NodeConnection::open(context).await?;
    let talked = run_chat(context, &mut link, args.who).await;
    let closed = link.close().await;
    talked.and(closed)
}

async fn run_chat(
    context: &Context,
    link: &mut NodeConnection<'_>,
    who: String,
) -> Result<(), Failure> {
    let contact = recipient::resolve_recipient(link, &who).await.map_err(into_fatal)?;
    let out = context.out;
    let on_terminal = !out.is_json() && io::stdin().is_terminal() && io::stdout().is_terminal();
    let mut chat = Chat {
        link,
        contact,
        sink: ChatSink::new(out),
        pending_outgoing: BTreeMap::new(),
        shown: BTreeSet::new(),
        held: Vec::new(),
        since: now(),
        read_to: None,
        safety_warning: None,
        unknown_command: None,
        lines: LineReport::default(),
    };
    if !on_terminal {
        return chat.run_piped().await;
    }
    chat.on_terminal().await?;
    if chat.held.is_empty() { Ok(()) } else { Err(Failure::environment(UNSENT_ERROR)) }
}

struct Chat<'l, 'c> {
    link: &'l mut NodeConnection<'c>,
    contact: ContactLine,
    sink: ChatSink,
    /// Outgoing messages whose state can still change.
    pending_outgoing: BTreeMap<String, MessageLine>,
    /// Ids of the messages already shown.
    shown: BTreeSet<String>,
    /// Texts waiting for a node.
    held: Vec<QueuedText>,
    /// The start time of this chat.
    since: u64,
    /// Every message of this conversation stored up to this row has been shown. `None` before the
    /// first.
    read_to: Option<u64>,
    /// The last Safety warning shown, while Safety blocks outgoing traffic.
    safety_warning: Option<String>,
    /// A line that looks like a command. Entering it again sends it as text.
    unknown_command: Option<String>,
    /// Counts of read and unsent lines, for piped input.
    lines: LineReport,
}

/// A text entered while no node was available.
struct QueuedText {
    text: String,
    /// Its line number in piped input; 0 if typed.
    line: u64,
    /// True if it was submitted to a node that exited before responding, and so may have been
    /// accepted.
    maybe_accepted: bool,
}

/// Tells the input loop to continue or quit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Next {
    Continue,
    Quit,
}

impl Chat<'_, '_> {
    async fn on_terminal(&mut self) -> Result<(), Failure> {
        let terminal = RawTerminal::enter()?;
        let (columns, rows) = terminal.size();
        self.sink.enter(columns, rows);
        let mut editor = Editor::default();
        let mut done = self.run_interactive(&terminal, &mut editor).await;
        if done.is_ok() {
            done = self.wait_until(QUIT_TIMEOUT, |chat| chat.held.is_empty()).await.map(|_| ());
        }
        self.sink.draw(|screen| screen.leave())?;
        // The chat was interrupted while a line was being typed.
        let (before, after) = editor.text();
        if !(before.is_empty() && after.is_empty()) {
            self.sink.leave();
            self.sink.notice(&format!("Not sent: {before}{after}"))?;
        }
        done
    }

    async fn run_interactive(
        &mut self,
        terminal: &RawTerminal,
        editor: &mut Editor,
    ) -> Result<(), Failure> {
        let mut resized = Resized::listen()?;
        let stop = stop_signal()?;
        tokio::pin!(stop);
        let mut stdin = tokio::io::stdin();
        let mut bytes = [0; 1024];
        ignore_disconnect(self.greet().await)?;
        loop {
            tokio::select! {
                read = stdin.read(&mut bytes) => {
                    let read = read.unwrap_or(0);
                    if read == 0 {
                        break;
                    }
                    if self.on_input(editor, &bytes[..read]).await? == Next::Quit {
                        self.link.stays = true;
                        break;
                    }
                }
                news = self.link.next() => self.on_link_event(news?).await?,
                _ = resized.next() => {
                    let (columns, rows) = terminal.size();
                    self.sink.draw(|screen| screen.resize(columns, rows))?;
                }
                () = &mut stop => break,
            }
        }
        Ok(())
    }

    /// Processes node events until a condition is true. Returns `false` on timeout.
    async fn wait_until(
        &mut self,
        within: Duration,
        is_so: impl Fn(&Self) -> bool,
    ) -> Result<bool, Failure> {
        let until = Instant::now() + within;
        while !is_so(self) {
            let Ok(news) = timeout_at(until, self.link.next()).await else { return Ok(false) };
            self.on_link_event(news?).await?;
        }
        Ok(true)
    }

    /// Shows the contact's status and the recent history.
    async fn greet(&mut self) -> Result<(), RequestFailure> {
        self.show_presence()?;
        if self.contact.missing > 0 {
            self.show_gap(self.contact.missing)?;
        }
        self.check_safety().await?;
        self.show_history().await?;
        self.show_key_notices().await
    }

    /// Shows the recent history.
    async fn show_history(&mut self) -> Result<(), RequestFailure> {
        let limit = (HISTORY_SHOWN + self.contact.unread).min(HISTORY_SHOWN_MAX);
        let mut messages = self.page(None, None, limit).await?;
        let latest = messages.iter().map(|message| message.row).max().unwrap_or(0);
        self.add_late_unread(&mut messages).await?;
        self.read_to = Some(latest);
        let mut left: BTreeSet<u64> = messages.iter().map(|message| message.row).collect();
        for message in messages.into_iter().rev() {
            // Advance one message at a time, because the node may exit before the last. Storage
            // order can differ from display order.
            left.remove(&message.row);
            let next = left.first().map_or(latest, |row| row.saturating_sub(1));
            self.read_to = Some(next.min(latest));
            self.show_message(message).await?;
        }
        Ok(())
    }

    /// Adds late unread messages that sort above the loaded page.
    async fn add_late_unread(&self, messages: &mut Vec<MessageLine>) -> Result<(), RequestFailure> {
        let is_unread = |message: &MessageLine| message.read == Some(false);
        let mut above = messages.last().map(|message| message.row);
        for _ in 0..PAGES_ABOVE_MAX {
            let found = messages.iter().filter(|message| is_unread(message)).count() as u64;
            if found >= self.contact.unread || above.is_none() {
                break;
            }
            let page = self.page(above, None, HISTORY_SHOWN_MAX).await?;
            above = page.last().map(|message| message.row);
            messages.extend(page.into_iter().filter(is_unread));
        }
        Ok(())
    }

    /// Fetches a page of the conversation, newest first: the end, the messages above a row, or
    /// those stored after a row wherever they sort.
    async fn page(
        &self,
        before: Option<u64>,
        after: Option<u64>,
        limit: u64,
    ) -> Result<Vec<MessageLine>, RequestFailure> {
        let with = Some(self.contact.identity.clone());
        let limit = usize::try_from(limit).ok();
        let request = Request::History { with, before, below: None, after, limit, search: None };
        match self.link.request(request).await? {
            Response::History { messages } => Ok(messages),
            _ => Err(Failure::unexpected_response().into()),
        }
    }

    /// Handles terminal input.
    async fn on_input(&mut self, editor: &mut Editor, bytes: &[u8]) -> Result<Next, Failure> {
        let mut is_full = false;
        for action in editor.feed(bytes) {
            match action {
                Action::Quit => return Ok(Next::Quit),
                Action::Enter(line) => {
                    // Clear the input line before anything is printed.
                    self.sink.draw(|screen| screen.prompt(("", "")))?;
                    match self.on_line_entered(&line).await? {
                        None => return Ok(Next::Quit),
                        Some(SendOutcome::Accepted) => {}
                        // Restore the text, so that an error does not force retyping it.
                        Some(SendOutcome::Rejected(failure)) => {
                            self.sink.notice(&failure.line)?;
                            editor.restore(line);
                        }
                    }
                }
                Action::Dropped => {
                    self.sink.notice("Press Ctrl-C again to exit, or Up to restore the line")?;
                }
                Action::TooLong(bytes) => self.sink.notice(&piped::too_long(bytes))?,
                Action::Full => is_full = true,
            }
        }
        if is_full {
            let line = "The line is too long and was cut off: send it in parts";
            self.sink.notice(line)?;
        }
        self.sink.draw(|screen| screen.prompt(editor.text()))?;
        Ok(Next::Continue)
    }

    /// Handles an entered line. Returns `None` to quit.
    async fn on_line_entered(&mut self, line: &str) -> Result<Option<SendOutcome>, Failure> {
        let asked_about = self.unknown_command.take();
        match InputLine::parse(line) {
            InputLine::Quit => Ok(None),
            InputLine::Help => self.help().map(|()| Some(SendOutcome::Accepted)),
            InputLine::Text(text) => self.send_or_queue(text).await.map(Some),
            InputLine::Unknown(text) if asked_about.as_ref() == Some(&text) => {
                self.send_or_queue(text).await.map(Some)
            }
            InputLine::Unknown(text) => {
                let word = text.split_whitespace().next().unwrap_or_default();
                let line = format!(
                    "{} is not a command: press Enter again to send it as a message, or type /help",
                    text::cut(word, COMMAND_COLUMNS)
                );
                self.unknown_command = Some(text);
                Ok(Some(SendOutcome::Rejected(Failure::new(Exit::Data, line))))
            }
        }
    }

    fn help(&mut self) -> Result<(), Failure> {
        self.sink.notice(HELP)
    }

    /// Sends a text, or queues it until a node is available again.
    async fn send_or_queue(&mut self, text: String) -> Result<SendOutcome, Failure> {
        if text.trim().is_empty() {
            return Ok(SendOutcome::Accepted);
        }
        let asked = self.link.is_running();
        match self.send(&text).await {
            Ok(taken) => Ok(taken),
            Err(RequestFailure::Failed(failure)) => Err(failure),
            Err(RequestFailure::Disconnected) => {
                self.sink.notice(&format!("Will be sent when torTalk is running again: {text}"))?;
                self.held.push(QueuedText { text, line: self.lines.read, maybe_accepted: asked });
                Ok(SendOutcome::Accepted)
            }
        }
    }

    async fn send(&mut self, text: &str) -> Result<SendOutcome, RequestFailure> {
        let to = self.contact.identity.clone();
        let request = Request::Send { to, text: text.to_owned() };
        let Queued { message_id, state } = match self.link.request(request).await {
            Ok(Response::Queued(queued)) => queued,
            Ok(_) => return Err(Failure::unexpected_response().into()),
            // A rejected text does not end the conversation.
            Err(RequestFailure::Failed(failure))
                if failure.exit == Exit::Data || failure.kind == "store_failed" =>
            {
                return Ok(SendOutcome::Rejected(failure));
            }
            Err(trouble) => return Err(trouble),
        };
        let now = now();
        let message = MessageLine {
            row: 0,
            under: None,
            message_id,
            direction: "out".to_owned(),
            identity: self.contact.identity.clone(),
            name: self.contact.name.clone(),
            request: false,
            text: Some(text.to_owned()),
            sent_at: now,
            stored_at: now,
            late: false,
            state: Some(state),
            peers: None,
            read: None,
            evidence: Vec::new(),
        };
        self.show_message(message).await?;
        Ok(SendOutcome::Accepted)
    }

    /// Handles an event from the node connection. If the node exits meanwhile, the chat waits for
    /// the next one.
    async fn on_link_event(&mut self, news: ConnectionEvent) -> Result<(), Failure> {
        let done = match news {
            ConnectionEvent::Event(line) => self.on_node_event(line).await,
            ConnectionEvent::Reconnected => self.on_reconnected().await,
            ConnectionEvent::Locked => {
                let line = "torTalk has stopped and this profile has a passphrase: start it with \
                            `tortalk run` to resume the chat";
                self.sink.notice(line).map_err(RequestFailure::from)
            }
        };
        ignore_disconnect(done)
    }

    /// After reconnecting, shows the missed messages and sends the queued texts.
    async fn on_reconnected(&mut self) -> Result<(), RequestFailure> {
        self.check_safety().await?;
        self.catch_up().await?;
        while let Some(first) = self.held.first_mut() {
            first.maybe_accepted = true;
            let text = first.text.clone();
            let taken = self.send(&text).await?;
            let QueuedText { line, .. } = self.held.remove(0);
            match taken {
                SendOutcome::Accepted => {}
                SendOutcome::Rejected(refused) if line > 0 => self.report_unsent(line, refused)?,
                SendOutcome::Rejected(refused) => {
                    self.sink.notice(&format!("{}. Not sent: {text}", refused.line))?;
                }
            }
        }
        Ok(())
    }

    async fn on_node_event(
        &mut self,
        EventLine { at, event }: EventLine,
    ) -> Result<(), RequestFailure> {
        let name = text::one_line(&self.contact.name);
        let me = self.contact.identity.clone();
        match event {
            NodeEvent::Received { message } if message.identity == me => {
                // Already shown from the history, which was read after it arrived.
                if self.shown.contains(&message.message_id) {
                    return Ok(());
                }
                self.show_message(*message).await?;
            }
            NodeEvent::Received { message } => {
                let line = format!("New message from {}", text::one_line(&message.name));
                self.sink.notice(&line)?;
            }
            NodeEvent::State { message_id, identity, .. }
                if identity == me && !self.shown.contains(&message_id) =>
            {
                self.show_sent_elsewhere(message_id).await?;
            }
            NodeEvent::State { message_id, state, peers, .. } => {
                self.on_delivery_state(at, &message_id, state, peers).await?;
            }
            NodeEvent::PeerUp { identity, .. } if identity == me => {
                self.sink.notice(&format!("{name} is online"))?;
            }
            NodeEvent::PeerDown { identity, .. } if identity == me => {
                self.sink.notice(&format!("{name} went offline"))?;
            }
            NodeEvent::Contact { contact } if contact.identity == me => {
                self.on_contact_changed(contact)?
            }
            NodeEvent::ContactMoved { identity, before, .. } if before == me => {
                self.on_contact_moved(identity).await?;
            }
            NodeEvent::ContactRevoked { identity, .. } if identity == me => {
                self.sink
                    .notice(&format!("{name} has revoked their key, so nothing can be sent"))?;
                self.show_key_notices().await?;
            }
            NodeEvent::PlaceClaimed { name, .. } => {
                self.sink.notice(&strings::contacts::claimed(&name))?;
            }
            NodeEvent::ContactRequest { request } => {
                self.sink.notice(&contact_request_line(&request))?
            }
            NodeEvent::Gap { identity, missing, .. } if identity == me => self.show_gap(missing)?,
            NodeEvent::StoreFailed { message } => self.sink.notice(&message)?,
            NodeEvent::Safety(safety) => self.on_safety(&safety)?,
            NodeEvent::Missed { .. } => {
                self.check_safety().await?;
                self.catch_up().await?;
            }
            _ => {}
        }
        Ok(())
    }

    /// Shows a message that another client has sent since this chat started.
    async fn show_sent_elsewhere(&mut self, id: String) -> Result<(), RequestFailure> {
        let answer = self.link.request(Request::Message { id: id.clone() }).await?;
        // Fetch it only once, even if it turns out to be old.
        self.shown.insert(id);
        match answer {
            Response::Message { message } if message.stored_at >= self.since => {
                self.show_message(*message).await
            }
            _ => Ok(()),
        }
    }

    fn show_gap(&mut self, missing: u64) -> Result<(), Failure> {
        let name = text::one_line(&self.contact.name);
        self.sink.notice(&match missing {
            0 => format!("All missing messages from {name} have arrived"),
            1 => format!("1 message from {name} has not arrived yet"),
            n => format!("{n} messages from {name} have not arrived yet"),
        })
    }

    /// After missed events, shows new messages and state changes of outgoing ones.
    async fn catch_up(&mut self) -> Result<(), RequestFailure> {
        for id in self.pending_outgoing.keys().cloned().collect::<Vec<_>>() {
            let answer = self.link.request(Request::Message { id }).await?;
            if let Response::Message { message } = answer {
                let state = message.state.unwrap_or_default();
                self.on_delivery_state(now(), &message.message_id, state, message.peers).await?;
            }
        }
        loop {
            let Some(read_to) = self.read_to else { return self.show_history().await };
            let mut missed = self.page(None, Some(read_to), HISTORY_SHOWN_MAX).await?;
            // Older nodes return the latest messages regardless of the cursor.
            missed.retain(|message| message.row > read_to);
            if missed.is_empty() {
                return Ok(());
            }
            for message in missed.into_iter().rev() {
                self.read_to = Some(message.row);
                if !self.shown.contains(&message.message_id) {
                    // The node accepted it, although the response was lost.
                    let is_it = |held: &QueuedText| {
                        held.maybe_accepted && message.text.as_ref() == Some(&held.text)
                    };
                    if message.direction == "out"
                        && let Some(taken) = self.held.iter().position(is_it)
                    {
                        self.held.remove(taken);
                    }
                    self.show_message(message).await?;
                }
            }
        }
    }

    async fn show_message(&mut self, mut message: MessageLine) -> Result<(), RequestFailure> {
        let unseen = message.read == Some(false);
        self.shown.insert(message.message_id.clone());
        if !self.sink.is_json() {
            self.link.name_carriers(&mut message).await;
        }
        self.sink.message(&message)?;
        let id = message.message_id.clone();
        if message.state.as_deref().is_some_and(|state| !strings::is_final(state)) {
            self.pending_outgoing.insert(id.clone(), message);
        }
        if unseen {
            self.link.request(Request::MarkRead { id }).await?;
        }
        Ok(())
    }

    async fn on_delivery_state(
        &mut self,
        at: u64,
        id: &str,
        state: String,
        peers: Option<u32>,
    ) -> Result<(), Failure> {
        let Some(message) = self.pending_outgoing.get_mut(id) else { return Ok(()) };
        if message.state.as_ref() == Some(&state) && message.peers == peers {
            return Ok(());
        }
        let is_final = strings::is_final(&state);
        (message.state, message.peers) = (Some(state), peers);
        if self.sink.is_json() {
            let mut line = json!({ "at": at, "message_id": id, "state": message.state });
            if let Some(peers) = peers {
                line["peers"] = peers.into();
            }
            self.sink.object(&line)?;
        } else {
            self.link.name_carriers(message).await;
            self.sink.update_state(message)?;
        }
        if is_final {
            self.pending_outgoing.remove(id);
        }
        Ok(())
    }
}

/// The node's response to a text.
#[derive(Debug, Clone, PartialEq, Eq)]
enum SendOutcome {
    Accepted,
    Rejected(Failure),
}

/// A parsed input line.
#[derive(Debug, Clone, PartialEq, Eq)]
enum InputLine {
    Text(String),
    Quit,
    Help,
    /// The line starts with a slash but is not a known command.
    Unknown(String),
}

impl InputLine {
    fn parse(line: &str) -> Self {
        match line.strip_prefix('/') {
            None => Self::Text(line.to_owned()),
            Some(rest) if rest.starts_with('/') => Self::Text(rest.to_owned()),
            Some(command) => match command.trim() {
                "quit" | "q" => Self::Quit,
                "help" => Self::Help,
                _ => Self::Unknown(line.to_owned()),
            },
        }
    }
}

/// Ignores a lost node: [`NodeConnection::next`] reports the next one.
fn ignore_disconnect(done: Result<(), RequestFailure>) -> Result<(), Failure> {
    match done {
        Err(RequestFailure::Failed(failure)) => Err(failure),
        Ok(()) | Err(RequestFailure::Disconnected) => Ok(()),
    }
}

/// Converts an error before the conversation has started, when a lost node is fatal.
fn into_fatal(trouble: RequestFailure) -> Failure {
    match trouble {
        RequestFailure::Disconnected => Failure::environment("torTalk has just stopped: try again"),
        RequestFailure::Failed(failure) => failure,
    }
}
