//! Follows outgoing files until they are received, and reports their states.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, timeout};
use tortalk_client::session::{Session, SessionError};
use tortalk_client::{files, strings};
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::FileRoute;
use tortalk_node::control::protocol::{
    ConversationLine, DeliveryState, ErrorKind, FileLine, FileState, FileWait, Request, Response,
    TimelineItem,
};

use super::{Recipient, has_ended};
use crate::commands::files::PAGE;
use crate::commands::{counted, direct};
use crate::exit::{Exit, Failure};
use crate::items::short_id;
use crate::lines::{DirectLinkChanges, direct_link_line, file_state, retry_hint};
use crate::output::{Output, Style, warn};
use crate::text;
use crate::transfer_bar::{REDRAW_INTERVAL, TransferBar};

/// The time in the queue that does not count as waiting: a node looks for a link for 10 s before it
/// uploads.
const UPLOAD_DELAY: Duration = Duration::from_secs(12);

/// A file that this command has queued.
pub(super) struct Transfer {
    message_id: String,
    /// The path; absent for a forwarded file.
    source: Option<String>,
    /// The last known state; absent once the message has been deleted.
    item: Option<TimelineItem>,
}

impl Transfer {
    pub(super) fn new(message_id: String, source: Option<&Path>) -> Self {
        Self { message_id, source: source.map(|path| path.display().to_string()), item: None }
    }

    fn file(&self) -> Option<&FileLine> {
        self.item.as_ref()?.file.as_deref()
    }

    fn is_pending(&self) -> bool {
        use FileState::{AtRelay, Transferring, Waiting};
        let has_failed = |state: DeliveryState| state.is_final() && !state.is_delivered();
        !self.is_received()
            && self
                .file()
                .is_some_and(|file| matches!(file.state, Waiting | Transferring | AtRelay))
            && !self.item.iter().filter_map(|item| item.message.delivery_state()).any(has_failed)
    }

    fn is_received(&self) -> bool {
        let is_handed =
            |item: &TimelineItem| item.message.delivery_state() == Some(DeliveryState::Handed);
        // A group nearly always has a member who is away, so it is enough that the file has left.
        self.file().is_some_and(|file| {
            file.state == FileState::Complete
                || self.is_in_group()
                    && (matches!(file.state, FileState::Shared | FileState::AtRelay)
                        || file.inline && self.item.iter().any(is_handed))
        })
    }

    fn is_in_group(&self) -> bool {
        self.item.as_ref().is_some_and(|item| item.author.is_some())
    }

    fn describe(&self) -> (Style, String) {
        self.item
            .as_ref()
            .and_then(file_state)
            .unwrap_or_else(|| (Style::Bad, "deleted".to_owned()))
    }
}

/// Waits until all files are received or nothing has moved for `wait` seconds, and reports.
pub(super) async fn follow(
    session: &Session,
    out: Output,
    conversation: &ConversationLine,
    queued: Vec<Transfer>,
    wait: u64,
) -> Result<(), Failure> {
    let ids = queued.iter().enumerate().map(|(index, one)| (one.message_id.clone(), index));
    let pending = ids.collect();
    let mut transfers = Transfers {
        session,
        conversation,
        all: queued,
        pending,
        moved_at: Instant::now(),
        queued_for: Duration::ZERO,
    };
    transfers.wait(out, Duration::from_secs(wait)).await.map_err(|error| match error {
        SessionError::Client(_) => has_ended(),
        error => error.into(),
    })?;
    if transfers.all.iter().any(|one| one.is_in_group() && one.is_received()) {
        crate::groups::wait_until_sent(session, &conversation.identity, wait).await?;
    }
    transfers.report(out, wait).await
}

struct Transfers<'a> {
    session: &'a Session,
    conversation: &'a ConversationLine,
    all: Vec<Transfer>,
    /// The positions of the files that may still change, by message id.
    pending: BTreeMap<String, usize>,
    moved_at: Instant,
    /// The part of the time since `moved_at` in which a file was queued.
    queued_for: Duration,
}

impl Transfers<'_> {
    async fn wait(&mut self, out: Output, wait: Duration) -> Result<(), SessionError> {
        // Subscribe first, so that no change is missed.
        let mut events = self.session.events().await?;
        self.refresh().await?;
        self.warn_of_originals();
        let (mut bar, mut direct_links) = (TransferBar::new(out), DirectLinkChanges::default());
        while !self.pending.is_empty() && !wait.is_zero() && !self.has_stalled(wait) {
            if bar.is_due() {
                self.draw(&mut bar);
            }
            let began = Instant::now();
            let next = timeout(REDRAW_INTERVAL, events.next()).await;
            if self.pending_files().any(|file| file.waiting_for == Some(FileWait::Turn)) {
                self.queued_for += began.elapsed();
            }
            let Ok(event) = next else { continue };
            let Some(event) = event else {
                // The node is gone, which this request reports.
                return self.refresh().await;
            };
            match event.event.for_any_chat() {
                NodeEvent::MessageChanged { item, .. } => self.update(*item),
                NodeEvent::State { message_id, state, .. }
                    if self.pending.contains_key(&message_id) && strings::is_final(&state) =>
                {
                    self.refresh_one(message_id).await?;
                }
                NodeEvent::MessageDeleted { message_id, .. } => self.forget(&message_id),
                NodeEvent::DirectLink { link }
                    if link.identity == self.conversation.identity
                        && !out.is_json()
                        && direct_links.is_news(&link) =>
                {
                    bar.clear();
                    // A closed output must not interrupt a transfer; the report notices it.
                    let _unwritten = out.line(&direct_link_line(out, &link));
                }
                NodeEvent::Missed { .. } | NodeEvent::ConversationCleared { .. } => {
                    self.refresh().await?;
                }
                _ => {}
            }
        }
        self.refresh().await
    }

    fn warn_of_originals(&self) {
        let mut originals = self.pending_files().filter_map(files::needed_original);
        let (Some(first), name) = (originals.next(), &self.conversation.name) else { return };
        let (subject, them) = match originals.count() {
            0 => (format!("{first} is"), "it"),
            more => (format!("{first} and {more} more are"), "them"),
        };
        warn(&format!(
            "{subject} too large to be copied into the profile: do not move, change or delete \
             {them} until {name} has received {them}"
        ));
    }

    fn has_stalled(&self, wait: Duration) -> bool {
        // The progress of a group's file is that of its fastest reader.
        let is_served = |one: &Transfer| {
            one.is_in_group() && one.file().is_some_and(|file| file.route == Some(FileRoute::Link))
        };
        !self.all.iter().any(is_served)
            && self.moved_at.elapsed().saturating_sub(self.queued_for.min(UPLOAD_DELAY)) >= wait
    }

    fn pending_files(&self) -> impl Iterator<Item = &FileLine> {
        self.pending.values().filter_map(|index| self.all[*index].file())
    }

    fn update(&mut self, item: TimelineItem) {
        let Some(index) = self.pending.get(&item.message.message_id) else { return };
        let transfer = &mut self.all[*index];
        let done_before = transfer.file().map_or(0, |file| file.done);
        transfer.item = Some(item);
        if !transfer.is_pending() {
            self.pending.remove(&transfer.message_id);
        }
        if !transfer.is_pending() || transfer.file().is_some_and(|file| file.done != done_before) {
            (self.moved_at, self.queued_for) = (Instant::now(), Duration::ZERO);
        }
    }

    fn forget(&mut self, message_id: &str) {
        if let Some(index) = self.pending.remove(message_id) {
            self.all[index].item = None;
        }
    }

    async fn refresh_one(&mut self, id: String) -> Result<(), SessionError> {
        match self.session.request(Request::Item { id: id.clone() }).await {
            Ok(Response::Item { item }) => self.update(*item),
            Err(error) if error.kind() != Some(ErrorKind::NoSuchMessage) => return Err(error),
            _ => self.forget(&id),
        }
        Ok(())
    }

    /// Reads the pending files again: by pages while that is cheaper, and the rest one by one.
    async fn refresh(&mut self) -> Result<(), SessionError> {
        let (mut unseen, mut before) = (self.pending.clone(), None);
        while unseen.len() > PAGE / 10 {
            let with = Some(self.conversation.identity.clone());
            let request = Request::Files { with, before, limit: Some(PAGE) };
            let Response::Timeline { items } = self.session.request(request).await? else { break };
            let Some(last) = items.last() else { break };
            before = Some(last.message.row);
            for item in items {
                unseen.remove(&item.message.message_id);
                self.update(item);
            }
        }
        for id in unseen.into_keys() {
            self.refresh_one(id).await?;
        }
        Ok(())
    }

    fn draw(&self, bar: &mut TransferBar) {
        let files = || self.all.iter().filter_map(Transfer::file);
        let bytes = (files().map(|file| file.done).sum(), files().map(|file| file.size).sum());
        match (self.all.as_slice(), files().next()) {
            ([_], Some(file)) if file.state == FileState::Transferring => {
                bar.show(&file.name, bytes, file.bytes_per_s);
            }
            ([only], Some(file)) => {
                bar.show_status(&format!("{}: {}", file.name, only.describe().1))
            }
            (all, _) => {
                let received = all.iter().filter(|one| one.is_received()).count();
                bar.show(&format!("{received} of {} received", all.len()), bytes, None);
            }
        }
    }

    async fn report(&self, out: Output, wait: u64) -> Result<(), Failure> {
        let recipient = match self.all.iter().find_map(|one| one.item.as_ref()) {
            Some(item) => Some(Recipient::of(self.session, &item.message).await),
            None => None,
        };
        recipient.iter().try_for_each(|recipient| recipient.warn(out))?;
        for transfer in &self.all {
            print(out, transfer, recipient.as_ref())?;
        }
        let mut missing = self.all.iter().filter(|one| !one.is_received());
        let Some(first) = missing.next().filter(|_| wait > 0) else { return Ok(()) };
        let mut state = first.describe().1;
        if let Some(other) = missing.clone().map(|one| one.describe().1).find(|one| *one != state) {
            state = format!("{state}; {other}");
        }
        let mut line = match self.all.len() as u64 {
            1 => String::new(),
            all => format!("{} of {} ", missing.count() + 1, counted(all, "file")),
        };
        if self.pending.is_empty() {
            line += &format!("not received ({state}): see `tortalk files`");
        } else {
            let hint = retry_hint(self.session.is_running());
            line += &format!("not received after {wait} s without progress ({state}): {hint}");
            if let Some(file) = self.pending_files().find(|file| files::may_need_link(file)) {
                let who = &self.conversation.identity;
                line.extend(direct::remedy_clause(self.session, who, file).await);
            }
            // req: TOR-53
            let safety = self.session.safety().await?;
            let warning = safety.and_then(|safety| strings::safety::warning(&safety));
            line.extend(warning.map(|warning| format!("; {warning}")));
        }
        line.extend(recipient.map(|recipient| crate::notices::clauses(&recipient.delays)));
        Err(Failure::new(Exit::NotDelivered, line))
    }
}

fn print(out: Output, transfer: &Transfer, recipient: Option<&Recipient>) -> Result<(), Failure> {
    let Transfer { message_id, source, item } = transfer;
    if !out.is_json() {
        let (id, (style, state)) = (short_id(message_id), transfer.describe());
        let what = transfer.file().map_or_else(|| "file".to_owned(), strings::files::summary);
        let (id, state) = (out.paint(Style::Faint, &id), out.paint(style, &format!("[{state}]")));
        return out.line(&format!("{id}  {}  {state}", text::one_line(&what)));
    }
    let mut line = json!({ "message_id": message_id });
    if let Some(source) = source {
        line["source"] = json!(source);
    }
    if let Some(item) = item {
        (line["state"], line["file"]) = (json!(item.message.state), json!(item.file));
    }
    if let Some(before) = recipient.and_then(|recipient| recipient.identity_before.as_ref()) {
        line["identity_before"] = json!(before);
    }
    out.object(&line)
}
