//! `tortalk run`

mod messages;

use std::collections::BTreeMap;

use tokio::io::BufReader;
use tortalk_client::session::{Found, find};
use tortalk_client::{strings, time_format};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::lines::{self, AtEnd, EventsFrom};
use tortalk_node::control::protocol::{
    ContactLine, ContentKind, DeliveryState, EvidenceLine, MessageChange, Request, RequestedLine,
    Response, Safety, Text,
};
use tortalk_node::{Events, Handle, Node, NodeOptions};

use super::contacts::name_taken;
use super::safety::style as style_of;
use crate::args::Run;
use crate::context::Context;
use crate::exit::Failure;
use crate::items::short_id;
use crate::lines::{DirectLinkChanges, contact_request_line, direct_link_line, state_label};
use crate::notices;
use crate::output::{Output, Style};
use crate::system::{reader_gone, stop_signal};
use crate::{progress, text};

pub(crate) async fn run(context: &Context, args: &Run) -> Result<(), Failure> {
    let profile = match find(&context.dir, context.passphrase_source()).await? {
        Found::Profile(profile) => *profile,
        // Another node holds the profile. Opening it fails with an error that names the process.
        Found::Node(_) => context.open_profile()?,
    };
    // Up to here, while a passphrase prompt may be open, a signal terminates the process
    // immediately. From here on it shuts the node down gracefully.
    let mut stop = Box::pin(stop_signal()?);
    let progress = progress::show_migration(context.out);
    let mut node = tokio::select! {
        node = Node::start_with_progress(profile, NodeOptions::default(), progress) => node?,
        // A migration resumes at the next start.
        () = &mut stop => return Ok(()),
    };
    // Subscribe right away, because a peer may already be connecting.
    let events = node.events();
    let handle = node.handle();
    let stopping = handle.clone();
    let signals = tokio::spawn(async move {
        stop.await;
        stopping.stop();
    });
    let written = if context.out.is_json() {
        serve(handle.clone(), events, args.until_eof).await
    } else {
        show(context.out, &handle, events).await
    };
    handle.stop();
    let ended = node.wait().await;
    signals.abort();
    ended?;
    written
}

async fn serve(handle: Handle, events: Events, until_eof: bool) -> Result<(), Failure> {
    let at_end = if until_eof { AtEnd::Close } else { AtEnd::KeepEvents };
    let reader = BufReader::new(tokio::io::stdin());
    let from = EventsFrom::Start(events);
    let serving = lines::serve(handle, reader, tokio::io::stdout(), from, at_end);
    tokio::select! {
        served = serving => served
            .map_err(|error| Failure::environment(format!("cannot read standard input ({error})"))),
        () = reader_gone() => Ok(()),
    }
}

async fn show(out: Output, handle: &Handle, mut events: Events) -> Result<(), Failure> {
    // The last status shown per contact, to suppress irrelevant updates.
    let mut stand = BTreeMap::new();
    if let Ok(Response::Contacts { contacts }) = handle.request(Request::Contacts).await {
        let now = |contact: ContactLine| {
            let stands = contact_status(&contact);
            (contact.identity, (contact.name, stands))
        };
        stand.extend(contacts.into_iter().map(now));
    }
    // A contact's previous identity. Its removal is not reported, because the key change already
    // was.
    let mut left_behind = String::new();
    // The last Safety line shown. Off is the default and is not announced.
    let mut safety = safety_line(&Safety::default());
    // The last message logged as new, which up to two events announce.
    let mut last_added = String::new();
    // The last offer of a call, whose delivery is not that of a message.
    let mut last_call = String::new();
    let mut direct_links = DirectLinkChanges::default();
    while let Some(event) = events.next().await {
        let event = with_details(handle, event).await;
        let carriers = carriers(handle, &event.event).await;
        let is_new = match &event.event {
            NodeEvent::Contact { contact } => {
                let now = (contact.name.clone(), contact_status(contact));
                stand.insert(contact.identity.clone(), now.clone()) != Some(now)
            }
            NodeEvent::ContactRemoved { identity } => {
                stand.remove(identity);
                *identity != left_behind
            }
            NodeEvent::ContactMoved { before, .. } => {
                left_behind.clone_from(before);
                true
            }
            NodeEvent::MessageChanged { change: MessageChange::Added, item } => {
                let id = &item.message.message_id;
                if item.kind == ContentKind::Call {
                    last_call.clone_from(id);
                }
                std::mem::replace(&mut last_added, id.clone()) != *id
            }
            NodeEvent::State { message_id, .. } => *message_id != last_call,
            NodeEvent::DirectLink { link } => direct_links.is_news(link),
            // A contact's name is already known.
            NodeEvent::PeerNamed { identity, .. } => !stand.contains_key(identity),
            NodeEvent::Safety(now) => {
                let now = safety_line(now);
                std::mem::replace(&mut safety, now.clone()) != now
            }
            _ => true,
        };
        if let Some(line) = event_line(out, &event, &carriers).filter(|_| is_new) {
            out.line(&format!(
                "{}  {line}",
                out.paint(Style::Faint, &time_format::time(event.at))
            ))?;
        }
        match event.event {
            NodeEvent::Stopped => break,
            NodeEvent::ContactRequest { request: RequestedLine { identity: who, .. } }
            | NodeEvent::WantsContact { identity: who, .. } => {
                if let Ok(Response::ChatView(view)) =
                    handle.request(Request::ChatView { who }).await
                {
                    notices::warnings(out, &view).iter().try_for_each(|line| out.line(line))?;
                }
            }
            NodeEvent::Ready { .. } => {
                let Ok(Response::Safety(now)) = handle.request(Request::Safety).await else {
                    continue;
                };
                if now.on {
                    safety = safety_line(&now);
                    out.line(&format!(
                        "{}  {safety}",
                        out.paint(Style::Faint, &time_format::time(event.at))
                    ))?;
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Converts a `received` event to the one that also tells a reply or a timer change from a text.
async fn with_details(handle: &Handle, line: EventLine) -> EventLine {
    let NodeEvent::Received { message } = line.event else { return line };
    let item = match handle.request(Request::Item { id: message.message_id.clone() }).await {
        Ok(Response::Item { item }) => item,
        _ => Box::new((*message).into()),
    };
    EventLine {
        at: line.at,
        event: NodeEvent::MessageChanged { change: MessageChange::Added, item },
    }
}

/// Fetches a message's carriers if the event says that it has some.
async fn carriers(handle: &Handle, event: &NodeEvent) -> Vec<EvidenceLine> {
    let NodeEvent::State { message_id, state, peers, .. } = event else { return Vec::new() };
    if !strings::asks_for_carriers(state, *peers, &[]) {
        return Vec::new();
    }
    // If the request fails, the event is shown without names.
    match handle.request(Request::Message { id: message_id.clone() }).await {
        Ok(Response::Message { message }) => message.evidence,
        _ => Vec::new(),
    }
}

/// Formats an event for humans. Logs are long-lived and read by others, so message texts are never
/// included.
fn event_line(out: Output, line: &EventLine, carriers: &[EvidenceLine]) -> Option<String> {
    let name = |name: &str| out.paint(Style::Strong, &text::one_line(name));
    let short = text::digits;
    let someone = |contact: &Option<String>, identity: &str| match contact {
        Some(contact) => name(contact),
        None => format!("stranger {}", short(identity)),
    };
    Some(match &line.event {
        NodeEvent::Ready { port, identity, .. } => {
            out.paint(Style::Good, &format!("ready on port {port} as {}", short(identity)))
        }
        NodeEvent::GroupItem { change: MessageChange::Added, item } => {
            messages::group_line(out, item)
        }
        NodeEvent::MessageChanged { change, item } => messages::change_line(out, *change, item)?,
        NodeEvent::MessageDeleted { message_id, .. } => {
            format!("message {} was deleted from this profile", short_id(message_id))
        }
        NodeEvent::ConversationCleared { .. } => {
            "the messages of a conversation were deleted from this profile".to_owned()
        }
        NodeEvent::State { name: to, state, .. }
            if DeliveryState::parse(state) == DeliveryState::Saved =>
        {
            format!("message to {}: {}", name(to), state_label(DeliveryState::Saved, to))
        }
        NodeEvent::State { identity, name: to, state, peers, .. } => {
            let said = strings::state(state, *peers, carriers, to, identity);
            // The recipient's device will report shortly whether it could open the message.
            if matches!(said, strings::Sentence::Reached(_)) {
                return None;
            }
            format!("message to {}: {said}", name(to))
        }
        NodeEvent::PeerUp { identity, contact } => {
            format!("{} is online", someone(contact, identity))
        }
        NodeEvent::PeerDown { identity, contact } => {
            format!("{} went offline", someone(contact, identity))
        }
        NodeEvent::PeerNamed { own_name, .. } if own_name.is_empty() => return None,
        NodeEvent::PeerNamed { identity, own_name } => {
            format!("{} {}", short(identity), describe_own_name(own_name))
        }
        NodeEvent::ContactDevices { name, linked, .. } => {
            let id = if *linked { "view-device-linked-by" } else { "view-device-unlinked-by" };
            text::one_line(&tortalk_client::views::english(&Text::new(id).with("name", &**name)))
        }
        NodeEvent::NameTaken { name, wanted, .. } => name_taken(wanted, name),
        NodeEvent::ContactMoved { name: of, .. } => {
            out.paint(Style::Waiting, &strings::contacts::key_changed(of))
        }
        NodeEvent::ContactRevoked { name: of, .. } => out.paint(
            Style::Bad,
            &format!(
                "{} has revoked their key: messages signed with it are not from them",
                name(of)
            ),
        ),
        NodeEvent::PlaceClaimed { name: of, by, .. } => out.paint(
            Style::Bad,
            &format!(
                "stranger {} also claims to be {}, using their recovery code: ask {} whether the \
                 code was stolen",
                short(by),
                name(of),
                name(of)
            ),
        ),
        NodeEvent::WantsContact { identity, own_name } => {
            format!(
                "stranger {} has added you as a contact and {}",
                short(identity),
                describe_own_name(own_name)
            )
        }
        NodeEvent::ContactRequest { request } => {
            out.paint(Style::Waiting, &contact_request_line(request))
        }
        NodeEvent::Gap { name: of, missing: 0, .. } => {
            format!("all missing messages from {} have arrived", name(of))
        }
        NodeEvent::Gap { name: of, missing, .. } => {
            let line = format!("{missing} messages from {} have not arrived", name(of));
            out.paint(Style::Waiting, &line)
        }
        NodeEvent::SentAgain { name: of, count, .. } => {
            out.paint(Style::Waiting, &strings::sent_again(&name(of), *count))
        }
        NodeEvent::TooMuch { name: of, .. } => {
            out.paint(Style::Waiting, &strings::too_much(&name(of)))
        }
        NodeEvent::ContactRemoved { identity } => {
            format!("{} is no longer a contact", short(identity))
        }
        NodeEvent::Contact { contact } => {
            format!("{} {}", name(&contact.name), contact_status(contact))
        }
        NodeEvent::ClockDiffers { name: of, offset_ms, .. } => {
            clock_line(out, &text::one_line(of), *offset_ms)
        }
        NodeEvent::DirectLink { link } => direct_link_line(out, link),
        NodeEvent::RelayUp { url } => {
            out.paint(Style::Good, &format!("relay {} is up", text::one_line(url)))
        }
        NodeEvent::RelayDown { url, state, reason } => {
            let line = format!("relay {} {}", text::one_line(url), strings::relay(*state, *reason));
            out.paint(Style::Waiting, &line)
        }
        NodeEvent::RelayAdopted { relay } => format!(
            "you have no relay of your own, so replies will arrive through {}, the relay in the \
             invite you added or in a group's link",
            text::one_line(relay)
        ),
        NodeEvent::RelayClockDiffers { url, offset_ms } => {
            let whose = url.as_ref().map_or_else(
                || "another user's relay".to_owned(),
                |url| format!("relay {}", text::one_line(url)),
            );
            clock_line(out, &whose, *offset_ms)
        }
        NodeEvent::ProfileElsewhere { how: Some(how) } => {
            out.paint(Style::Bad, strings::elsewhere(*how))
        }
        NodeEvent::ProfileElsewhere { how: None } => {
            "this profile no longer appears to be in use elsewhere".to_owned()
        }
        NodeEvent::Safety(safety) => out.paint(style_of(safety), &safety_line(safety)),
        NodeEvent::StoreFailed { message } => out.paint(Style::Bad, &text::one_line(message)),
        NodeEvent::SettingsUnsaved => out
            .paint(Style::Bad, "a changed setting cannot be saved, and is undone if torTalk stops"),
        NodeEvent::SettingsSaved => out.paint(Style::Good, "the changed settings are saved"),
        NodeEvent::StoreWorks => out.paint(Style::Good, "messages can be saved to disk again"),
        NodeEvent::Missed { count } => {
            format!("{count} more events arrived too quickly to be shown")
        }
        NodeEvent::Stopped => "stopped".to_owned(),
        _ => return None,
    })
}

/// Formats the Safety status. The line does not change with Tor's progress.
fn safety_line(safety: &Safety) -> String {
    // req: TOR-53
    strings::safety::warning(safety)
        .unwrap_or_else(|| format!("Safety is {}", strings::safety::headline(safety)))
}

/// Describes a contact's status. Our accepting them does not imply that they have accepted us.
fn contact_status(contact: &ContactLine) -> &'static str {
    match contact.standing.as_str() {
        "blocked" => "is blocked",
        _ if contact.has_card => "is a contact and has accepted you",
        _ => "is a contact and has not accepted you yet",
    }
}

/// Describes a stranger's self-chosen name.
fn describe_own_name(own_name: &str) -> String {
    if own_name.is_empty() {
        return "has not set a name".to_owned();
    }
    format!("uses the name “{}”", text::one_line(own_name))
}

fn clock_line(out: Output, whose: &str, offset_ms: i64) -> String {
    let span = time_format::span(offset_ms.unsigned_abs());
    let way = if offset_ms > 0 { "ahead of" } else { "behind" };
    let line =
        format!("the clock of {whose} is {span} {way} this computer's: check your system clock");
    out.paint(Style::Waiting, &line)
}

#[cfg(test)]
mod tests {
    use clap::ColorChoice;
    use tortalk_node::control::protocol::RelayState;

    use super::*;
    use crate::output::Format;

    #[test]
    fn names_of_others_cannot_write_lines_of_their_own() {
        let out = Output::new(Format::Human, ColorChoice::Never);
        let own_name = "x\n16:00  bob is here\x1b[1A".to_owned();
        let event = NodeEvent::WantsContact { identity: "ab".into(), own_name };
        let line = event_line(out, &EventLine { at: 0, event }, &[]).expect("is shown");
        assert!(!line.contains(char::is_control), "{line}");
    }

    #[test]
    fn an_empty_peer_name_is_not_shown() {
        let out = Output::new(Format::Human, ColorChoice::Never);
        let line = |event| event_line(out, &EventLine { at: 0, event }, &[]);
        let (identity, own_name) = ("ab".to_owned(), String::new());
        let named = NodeEvent::PeerNamed { identity: identity.clone(), own_name: own_name.clone() };
        assert_eq!(line(named), None);
        let wants = line(NodeEvent::WantsContact { identity, own_name });
        assert_eq!(
            wants.as_deref(),
            Some("stranger ab has added you as a contact and has not set a name")
        );
    }

    #[test]
    fn a_contact_is_shown_as_accepting_only_with_a_card() {
        let out = Output::new(Format::Human, ColorChoice::Never);
        let stands = |standing: &str, has_card| {
            let contact = ContactLine {
                identity: "ab".into(),
                name: "Alice".into(),
                standing: standing.into(),
                verified: false,
                has_card,
                relays: 0,
                linked: false,
                unread: 0,
                missing: 0,
                identity_before: None,
                added_at: 0,
                wanted_name: None,
            };
            event_line(out, &EventLine { at: 0, event: NodeEvent::Contact { contact } }, &[])
        };
        let line = |line: &str| Some(format!("Alice is {line}"));
        assert_eq!(stands("accepted", false), line("a contact and has not accepted you yet"));
        assert_eq!(stands("accepted", true), line("a contact and has accepted you"));
        assert_eq!(stands("blocked", true), line("blocked"));
    }

    #[test]
    fn relays_come_and_go_in_words() {
        let out = Output::new(Format::Human, ColorChoice::Never);
        let line = |event| event_line(out, &EventLine { at: 0, event }, &[]).expect("is shown");
        let url = || "http://127.0.0.1:7".to_owned();
        let up = NodeEvent::RelayUp { url: url() };
        assert_eq!(line(up), "relay http://127.0.0.1:7 is up");
        let down =
            NodeEvent::RelayDown { url: url(), state: RelayState::Unreachable, reason: None };
        assert!(line(down).starts_with("relay http://127.0.0.1:7 is unreachable: "));
        let of_ours = NodeEvent::RelayClockDiffers { url: Some(url()), offset_ms: -7_200_000 };
        assert!(
            line(of_ours).starts_with("the clock of relay http://127.0.0.1:7 is 2 hours behind")
        );
        let of_others = NodeEvent::RelayClockDiffers { url: None, offset_ms: 7_200_000 };
        assert!(
            line(of_others).starts_with("the clock of another user's relay is 2 hours ahead of")
        );
    }
}
