//! `tortalk react`, `edit`, `delete` and `timer`: actions that travel to the contact.

use std::cell::{Cell, OnceCell};
use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, timeout_at};
use tortalk_client::session::{Reach, Session};
use tortalk_client::{strings, time_format};
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{
    ActionSupport, ContentKind, ConversationLine, DeliveryState, ErrorKind, MessageAction,
    NOTE_TO_SELF_IDENTITY, Request, RequestError, TimelineItem,
};

use super::{confirm, counted, text_argument};
use crate::args::{Delete, Edit, React, Timer, Wait};
use crate::context::{Attempt, Context};
use crate::exit::{Exit, Failure};
use crate::items::{self, short_id};
use crate::lines::{preview, retry_hint, state_label, style_of};
use crate::output::Output;
use crate::{clock, text};

pub(crate) async fn react(context: &Context, args: React) -> Result<(), Failure> {
    let emoji = args.emoji.unwrap_or_default();
    // An unset shell variable must not remove a reaction.
    if emoji.is_empty() && !args.remove {
        let line = "the reaction is empty: give an emoji, or --remove";
        return Err(RequestError::new(ErrorKind::BadEmoji, line).into());
    }
    let delivery = deliver(context, args.wait, async |session| {
        let target = items::item(session, &args.id).await?;
        let has_reacted = target.view().own_reaction().is_some();
        if args.remove && !has_reacted {
            let line = "you have not reacted to this message, so there is nothing to remove";
            return Err(RequestError::new(ErrorKind::NotAllowed, line).into());
        }
        let request = Request::React { id: target.message.message_id, emoji: emoji.clone() };
        Ok(vec![items::item_for(session, request).await?])
    });
    delivery.await?.report(context.out)
}

pub(crate) async fn edit(context: &Context, args: Edit) -> Result<(), Failure> {
    let text = text_argument(&args.text)?;
    let delivery = deliver(context, args.wait, async |session| {
        let target = items::item(session, &args.id).await?;
        // The node would send nothing, so there would be no delivery to report.
        if !items::is_incoming(&target)
            && !target.edited
            && target.message.text.as_ref() == Some(&text)
        {
            let line = "the message already has this text";
            return Err(RequestError::new(ErrorKind::NotAllowed, line).into());
        }
        let request = Request::Edit { id: target.message.message_id, text: text.clone() };
        Ok(vec![items::item_for(session, request).await?])
    });
    delivery.await?.report(context.out)
}

pub(crate) async fn delete(context: &Context, args: Delete) -> Result<(), Failure> {
    let out = context.out;
    let (deleted, place) = (OnceCell::new(), Cell::new(""));
    let delivery = deliver(context, args.wait, async |session| {
        let targets = deletion_targets(session, &args).await?;
        place.set(super::devices::deletion_place(session).await);
        let whose = if args.for_everyone { "for everyone" } else { place.get() };
        let mut question: Vec<String> = targets.iter().map(describe_target).collect();
        question.push(format!("Delete {} {whose}?", counted(targets.len() as u64, "message")));
        confirm(out, args.confirmation, &question)?;
        let ids = targets.into_iter().map(|item| item.message.message_id).collect::<Vec<_>>();
        let mut markers = Vec::new();
        for id in deleted.get_or_init(|| ids).iter().cloned() {
            if args.for_everyone {
                markers.push(items::item_for(session, Request::DeleteForEveryone { id }).await?);
                continue;
            }
            match items::request(session, Request::Delete { id }).await {
                // Its timer ended while the question was open.
                Err(error) if error.kind() != Some(ErrorKind::NoSuchMessage) => Err(error)?,
                _ => {}
            }
        }
        Ok(markers)
    })
    .await?;
    let (deleted, place) = (deleted.into_inner().unwrap_or_default(), place.get());
    if args.for_everyone {
        if !out.is_json() {
            out.line(&format!("Deleted {place}. The request to delete for everyone:"))?;
        }
        delivery.report(out)
    } else if out.is_json() {
        deleted.iter().try_for_each(|id| out.object(&json!({ "message_id": id })))
    } else {
        out.line(&format!("Deleted {} {place}", counted(deleted.len() as u64, "message")))
    }
}

pub(crate) async fn timer(context: &Context, args: Timer) -> Result<(), Failure> {
    let typed = args.duration.join(" ");
    let seconds = time_format::parse_timer(&typed);
    if seconds.is_none() && !args.duration.is_empty() {
        let line = format!(
            "“{typed}” is not a duration: give a whole number with a unit, such as 30s, 5m, 1h, 1d \
             or 4w, or `off`"
        );
        return Err(RequestError::new(ErrorKind::BadTimer, line).into());
    }
    let current = OnceCell::new();
    let delivery = deliver(context, args.wait, async |session| {
        let who = args.who.clone();
        let request = match seconds {
            Some(seconds) => Request::SetTimer { who, seconds },
            None => Request::Conversation { who },
        };
        let conversation = items::conversation_for(session, request).await?;
        let is_change = |item: &TimelineItem| {
            item.kind == ContentKind::Timer && item.timer_s == seconds && !items::is_incoming(item)
                || item.kind == ContentKind::Notice && seconds.is_some()
        };
        Ok(current
            .get_or_init(|| conversation)
            .last
            .clone()
            .into_iter()
            .filter(is_change)
            .collect())
    })
    .await?;
    let conversation = current.into_inner().unwrap_or_default();
    let out = context.out;
    if !out.is_json() {
        out.line(&timer_line(&conversation))?;
        return delivery.report(out);
    }
    let mut line = json!({ "identity": conversation.identity, "timer_s": conversation.timer_s });
    if let Some(item) = delivery.items.first() {
        line["message_id"] = json!(item.message.message_id);
        line["state"] = json!(state_of(item));
    }
    out.object(&line)?;
    delivery.result()
}

fn timer_line(conversation: &ConversationLine) -> String {
    let name = text::one_line(&conversation.name);
    let place = if conversation.identity == NOTE_TO_SELF_IDENTITY { "in" } else { "with" };
    format!("Disappearing messages {place} {name}: {}", time_format::timer(conversation.timer_s))
}

/// Looks up and checks all messages first, so that a wrong id deletes none of the others.
async fn deletion_targets(session: &Session, args: &Delete) -> Result<Vec<TimelineItem>, Failure> {
    let mut targets: Vec<TimelineItem> = Vec::new();
    for id in &args.ids {
        let checked = async {
            let item = items::item(session, id).await?;
            let conversation = items::conversation(session, &item.message.identity).await?;
            if args.for_everyone {
                check_deletable_for_everyone(&item, &conversation)?;
            }
            Ok(item)
        };
        let item = checked.await.map_err(|failure: Failure| match args.ids.len() {
            1 => failure,
            _ => Failure { line: text::one_line(&format!("{id}: {}", failure.line)), ..failure },
        })?;
        if targets.iter().all(|known| known.message.row != item.message.row) {
            targets.push(item);
        }
    }
    Ok(targets)
}

fn check_deletable_for_everyone(
    item: &TimelineItem,
    conversation: &ConversationLine,
) -> Result<(), RequestError> {
    let name = &conversation.name;
    let (kind, reason) = match conversation.actions {
        _ if conversation.identity == NOTE_TO_SELF_IDENTITY => {
            (ErrorKind::NotAllowed, "a note to self is only in this profile".to_owned())
        }
        _ if item.kind == ContentKind::Deleted => {
            (ErrorKind::NotAllowed, "this message is already deleted for everyone".to_owned())
        }
        _ if item.author.is_some()
            && item.view().permits(MessageAction::DeleteForEveryone, clock::now()) =>
        {
            return Ok(());
        }
        _ if item.author.is_some() => (
            ErrorKind::GroupRefused,
            "only an admin, or for 7 days its author, can delete a text for everyone".to_owned(),
        ),
        ActionSupport::OldVersion => (
            ErrorKind::Unsupported,
            format!("{name} uses an older version of torTalk, which cannot delete a message"),
        ),
        ActionSupport::NotAccepted => {
            (ErrorKind::Unsupported, format!("{name} has not accepted you yet"))
        }
        ActionSupport::NotAContact => {
            (ErrorKind::NotAContact, format!("{name} is blocked or is not a contact"))
        }
        _ if item.changeable_until.is_some_and(|until| until > clock::now()) => return Ok(()),
        _ => (
            ErrorKind::NotAllowed,
            "only a text that you sent in the last 7 days can be deleted for everyone".to_owned(),
        ),
    };
    let line = format!("{reason}: omit --for-everyone to delete it from this profile");
    Err(RequestError::new(kind, line))
}

fn describe_target(item: &TimelineItem) -> String {
    let direction = if items::is_incoming(item) { "from" } else { "to" };
    let (id, name) = (short_id(&item.message.message_id), text::one_line(&item.message.name));
    format!("{id}  {direction} {name}: {}", preview(item))
}

/// The state of a command's actions at the end of the wait.
struct Delivery {
    /// The changed messages, or the timer change.
    items: Vec<TimelineItem>,
    wait: Wait,
    /// True if the node outlives this command.
    is_running: bool,
    safety_warning: Option<String>,
}

/// Runs `act` once, and waits until the actions on the items that it returns are delivered. Without
/// a running node, the network is used only if there is something to wait for.
async fn deliver(
    context: &Context,
    wait: Wait,
    act: impl AsyncFn(&Session) -> Result<Vec<TimelineItem>, Failure>,
) -> Result<Delivery, Failure> {
    let acted = OnceCell::new();
    let work = async |session: &Session, reach| {
        let items = match acted.get() {
            Some(items) => items,
            None => {
                let items = act(session).await?;
                acted.get_or_init(|| items)
            }
        };
        let (items, is_running) = (items.clone(), session.is_running());
        let mut delivery = Delivery { items, wait, is_running, safety_warning: None };
        if wait.seconds == 0 || delivery.is_final() {
            return Ok(Attempt::Complete(delivery));
        }
        if reach == Reach::Profile {
            return Ok(Attempt::Partial(delivery));
        }
        delivery.wait_for_final_states(session).await?;
        Ok(Attempt::Complete(delivery))
    };
    context.with_network_if_needed(work).await
}

impl Delivery {
    fn is_final(&self) -> bool {
        self.items.iter().all(|item| state_of(item).is_final())
    }

    async fn wait_for_final_states(&mut self, session: &Session) -> Result<(), Failure> {
        let until = Instant::now() + Duration::from_secs(self.wait.seconds);
        for item in self.items.iter().filter(|item| item.author.is_some()) {
            crate::groups::wait_until_sent(session, &item.message.identity, self.wait.seconds)
                .await?;
        }
        let mut events = session.events().await?;
        self.refresh(session).await?;
        while self.items.iter().any(|item| item.author.is_none() && !state_of(item).is_final()) {
            let Ok(line) = timeout_at(until, events.next()).await else {
                let safety = session.safety().await?;
                self.safety_warning = safety.and_then(|safety| strings::safety::warning(&safety));
                break;
            };
            let is_ours = |id: &str| self.items.iter().any(|item| item.message.message_id == id);
            let has_changed = match line.map(|line| line.event) {
                None | Some(NodeEvent::Stopped) => return Err(super::send::has_ended()),
                Some(NodeEvent::MessageChanged { item, .. }) => is_ours(&item.message.message_id),
                Some(NodeEvent::State { message_id, .. }) => is_ours(&message_id),
                Some(event) => matches!(event, NodeEvent::Missed { .. }),
            };
            if has_changed {
                self.refresh(session).await?;
            }
        }
        Ok(())
    }

    /// A message that has disappeared meanwhile keeps its last known state.
    async fn refresh(&mut self, session: &Session) -> Result<(), Failure> {
        for item in self.items.iter_mut().filter(|item| !state_of(item).is_final()) {
            match items::item(session, &item.message.message_id).await {
                Ok(now) => *item = now,
                Err(failure) if failure.exit == Exit::NotFound => {}
                Err(failure) => return Err(failure),
            }
        }
        Ok(())
    }

    /// Prints the states. As in `send`, the state of a late action is part of the error instead.
    fn report(&self, out: Output) -> Result<(), Failure> {
        let result = self.result();
        for item in &self.items {
            let (id, state) = (&item.message.message_id, state_of(item));
            let label = out.paint(style_of(state), &label_of(item));
            if out.is_json() {
                out.object(&json!({ "message_id": id, "state": state }))?;
            } else if self.items.len() > 1 {
                out.line(&format!("{}  {label}", short_id(id)))?;
            } else if result.is_ok() || item.kind != ContentKind::Text {
                out.line(&label)?;
            }
        }
        result
    }

    fn result(&self) -> Result<(), Failure> {
        let is_late = |item: &&TimelineItem| {
            // A group nearly always has a member who is away.
            item.author.is_none()
                && !state_of(item).is_delivered()
                && state_of(item) != DeliveryState::Saved
        };
        let Some(late) = self.items.iter().find(is_late).filter(|_| self.wait.seconds > 0) else {
            return Ok(());
        };
        let label = label_of(late);
        let line = if state_of(late).is_final() {
            format!("{label}: the change applies only in this profile")
        } else {
            // req: TOR-53
            let warning = self.safety_warning.as_ref().map(|warning| format!("; {warning}"));
            let (seconds, hint) = (self.wait.seconds, retry_hint(self.is_running));
            format!(
                "not delivered within {seconds} s ({label}): {hint}{}",
                warning.unwrap_or_default()
            )
        };
        Err(Failure::new(Exit::NotDelivered, line))
    }
}

/// The delivery state of a timer change, or of our action on any other item.
fn state_of(item: &TimelineItem) -> DeliveryState {
    if item.message.identity == NOTE_TO_SELF_IDENTITY {
        return DeliveryState::Saved;
    }
    // A change of a group has no receipt that a client could see.
    if item.kind == ContentKind::Notice {
        return DeliveryState::Queued;
    }
    let own = item.message.delivery_state().filter(|_| item.kind == ContentKind::Timer);
    own.or(item.action_state).unwrap_or(DeliveryState::Delivered)
}

fn label_of(item: &TimelineItem) -> String {
    match state_of(item) {
        state if item.author.is_none() => state_label(state, &item.message.name),
        DeliveryState::Delivered => "On every member's device".to_owned(),
        _ => "Members get it as they are reached".to_owned(),
    }
}
