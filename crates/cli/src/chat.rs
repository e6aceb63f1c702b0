//! `tortalk chat`: a conversation on a terminal, or line by line from a pipe.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, IsTerminal as _};
use std::time::Duration;

use serde_json::json;
use tokio::io::AsyncReadExt as _;
use tokio::time::{Instant, timeout_at};
use tortalk_client::strings;
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ChatView, ContactLine, ContentKind, DirectState, MessageChange, MessageLine, Queued, Request,
    Response, TimelineItem,
};

use crate::args;
use crate::clock::now;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::lines::contact_request_line;
use crate::system::{RawTerminal, Resized, stop_signal};
use crate::text;
use connection::{ConnectionEvent, NodeConnection, RequestFailure};
use editor::{Action, Editor};
use piped::LineReport;
use sink::ChatSink;

mod calls;
mod changes;
mod connection;
mod editor;
mod history;
mod piped;
mod recipient;
mod safety;
mod screen;
mod sink;
mod view;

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
    let (out, mut sink) = (context.out, ChatSink::new(context.out));
    if let Some(session) = link.session() {
        crate::groups::catch_up(session, &who, DELIVERY_TIMEOUT.as_secs()).await?;
    }
    let contact = recipient::resolve_recipient(link, &mut sink, &who).await.map_err(into_fatal)?;
    let on_terminal = !out.is_json() && io::stdin().is_terminal() && io::stdout().is_terminal();
    let mut chat = Chat {
        link,
        contact,
        sink,
        is_group: crate::groups::is_selector(&who),
        view: ChatView::default(),
        pending_outgoing: BTreeMap::new(),
        shown: BTreeSet::new(),
        held: Vec::new(),
        since: now(),
        read_to: None,
        timer_s: 0,
        has_deletion: false,
        safety_warning: None,
        unknown_command: None,
        lines: LineReport::default(),
        ringing: on_terminal.then(calls::Ringing::default),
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
    is_group: bool,
    sink: ChatSink,
    /// The view whose notices have been shown.
    view: ChatView,
    /// Outgoing messages whose state can still change.
    pending_outgoing: BTreeMap<String, TimelineItem>,
    /// Ids of the messages already shown.
    shown: BTreeSet<String>,
    /// Texts waiting for a node.
    held: Vec<QueuedText>,
    /// The start time of this chat.
    since: u64,
    /// Every message of this conversation stored up to this row has been shown. `None` before the
    /// first.
    read_to: Option<u64>,
    /// The lifetime of new messages in seconds; 0 if they do not disappear.
    timer_s: u32,
    /// A message may have been deleted since the last key was pressed.
    has_deletion: bool,
    /// The last Safety warning shown, while Safety blocks outgoing traffic.
    safety_warning: Option<String>,
    /// A line that looks like a command. Entering it again sends it as text.
    unknown_command: Option<String>,
    /// Counts of read and unsent lines, for piped input.
    lines: LineReport,
    /// `None` with piped input, where nobody may be there to answer a call.
    ringing: Option<calls::Ringing>,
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
                () = view::expiry(self.view.valid_until) => {
                    ignore_disconnect(self.refresh_view().await)?;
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
        self.take_calls().await?;
        if self.contact.missing > 0 {
            self.show_gap(self.contact.missing)?;
        }
        self.check_safety().await?;
        self.show_history().await?;
        self.check_timer().await?;
        self.refresh_view().await
    }

    /// Handles terminal input.
    async fn on_input(&mut self, editor: &mut Editor, bytes: &[u8]) -> Result<Next, Failure> {
        let mut is_full = false;
        // The arrow keys must not bring back the text of a deleted message.
        if std::mem::take(&mut self.has_deletion) {
            editor.clear_history();
        }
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
            // Piped input has always sent this line as a message.
            InputLine::Unknown(text) if text.trim() == "/dismiss" => {
                ignore_disconnect(self.dismiss_notices().await)
                    .map(|()| Some(SendOutcome::Accepted))
            }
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
        let to = self.view.id.map_or_else(|| self.contact.identity.clone(), |id| id.to_string());
        let request = Request::Send { to, text: text.to_owned() };
        let Queued { message_id, state } = match self.link.request(request).await {
            Ok(Response::Queued(queued)) => queued,
            Ok(_) => return Err(Failure::unexpected_response().into()),
            // A rejected text does not end the conversation.
            Err(RequestFailure::Failed(failure))
                if failure.exit == Exit::Data
                    || ["store_failed", "unsupported", "group_refused"]
                        .contains(&&*failure.kind) =>
            {
                return Ok(SendOutcome::Rejected(failure));
            }
            Err(trouble) => return Err(trouble),
        };
        if self.is_group {
            if let Ok(Some(item)) = self.item(&message_id).await {
                self.show_message(item).await?;
            }
            return Ok(SendOutcome::Accepted);
        }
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
        let mut item = TimelineItem::from(message);
        item.timer_s = Some(self.timer_s).filter(|seconds| *seconds > 0);
        self.show_message(item).await?;
        // The text is queued whether or not this can be shown.
        if !self.contact.linked {
            let _shown = self.refresh_view().await;
        }
        Ok(SendOutcome::Accepted)
    }

    /// Handles an event from the node connection. If the node exits meanwhile, the chat waits for
    /// the next one.
    async fn on_link_event(&mut self, news: ConnectionEvent) -> Result<(), Failure> {
        if !matches!(news, ConnectionEvent::Event(_)) {
            self.take_calls().await?;
        }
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
        self.refresh_view().await?;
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
                // The event does not say whether it is a reply or will disappear.
                if let Some(item) = self.item(&message.message_id).await? {
                    self.show_message(item).await?;
                }
            }
            NodeEvent::Received { message } => {
                if self.item(&message.message_id).await?.is_some_and(|item| item.view().notifies) {
                    self.sink
                        .notice(&format!("New message from {}", text::one_line(&message.name)))?;
                }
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
            // Only `--json` and the chat with an older node have no view to follow.
            NodeEvent::ContactMoved { identity, before, .. }
                if before == me && self.view.id.is_none() =>
            {
                self.on_contact_moved(identity).await?;
            }
            NodeEvent::ViewsChanged { .. } => self.refresh_view().await?,
            NodeEvent::PlaceClaimed { name, identity, .. } if identity != me => {
                self.sink.notice(&strings::contacts::claimed(&name))?;
            }
            NodeEvent::ContactRequest { request } => {
                self.sink.notice(&contact_request_line(&request))?;
                self.warn_about_stranger(&request.identity).await?;
            }
            NodeEvent::Gap { identity, missing, .. } if identity == me => self.show_gap(missing)?,
            NodeEvent::StoreFailed { message } => self.sink.notice(&message)?,
            // An event repeats `connecting` when it learns the kind of a NAT.
            NodeEvent::DirectLink { link }
                if strings::direct::is_noteworthy(&link)
                    && link.state != DirectState::Connecting =>
            {
                self.sink.notice(&format!("{}: {}", link.name, strings::direct::state(&link)))?;
            }
            NodeEvent::Safety(safety) => self.on_safety(&safety)?,
            NodeEvent::Call { call } => self.on_call(&call)?,
            NodeEvent::Missed { .. } => {
                self.take_calls().await?;
                self.check_safety().await?;
                self.catch_up().await?;
                self.refresh_view().await?;
            }
            NodeEvent::GroupItem { change, item }
                if item.message.identity != me
                    && (change == MessageChange::Added
                        || change == MessageChange::Edited && item.mentions_me) =>
            {
                if item.view().notifies {
                    self.sink.notice(&format!(
                        "New message in {}",
                        text::one_line(&item.message.name)
                    ))?;
                }
            }
            event => self.on_change_event(EventLine { at, event: event.for_any_chat() }).await?,
        }
        Ok(())
    }

    /// Shows a message that another client has sent since this chat started.
    async fn show_sent_elsewhere(&mut self, id: String) -> Result<(), RequestFailure> {
        let item = self.item(&id).await?;
        // Fetch it only once, even if it turns out to be old.
        self.shown.insert(id);
        match item {
            Some(item) if item.message.stored_at >= self.since => self.show_message(item).await,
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

    async fn show_message(&mut self, mut item: TimelineItem) -> Result<(), RequestFailure> {
        if !self.sink.is_json() {
            self.link.name_carriers(&mut item.message).await;
        }
        self.sink.message(&item)?;
        if !self.is_group
            && item.kind != ContentKind::Call
            && item.message.state.as_deref().is_some_and(|state| !strings::is_final(state))
        {
            self.pending_outgoing.insert(item.message.message_id.clone(), item.clone());
        }
        self.record_shown(&item.message).await
    }

    async fn record_shown(&mut self, message: &MessageLine) -> Result<(), RequestFailure> {
        let id = message.message_id.clone();
        self.shown.insert(id.clone());
        if message.read == Some(false) {
            // This starts the timer of a disappearing message.
            match self.link.request(Request::MarkRead { id }).await {
                Err(RequestFailure::Failed(failure)) if failure.exit == Exit::NotFound => {}
                marked => drop(marked?),
            }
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
        let Some(item) = self.pending_outgoing.get_mut(id) else { return Ok(()) };
        let message = &mut item.message;
        if message.state.as_ref() == Some(&state) && message.peers == peers {
            return Ok(());
        }
        let is_final = strings::is_final(&state);
        (message.state, message.peers, item.view) = (Some(state), peers, None);
        if self.sink.is_json() {
            let mut line = json!({ "at": at, "message_id": id, "state": message.state });
            if let Some(peers) = peers {
                line["peers"] = peers.into();
            }
            self.sink.object(&line)?;
        } else {
            self.link.name_carriers(message).await;
            self.sink.update_state(item)?;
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
