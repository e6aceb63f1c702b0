//! `tortalk call` and `tortalk answer`

use std::pin::Pin;
use std::time::Duration;

use serde_json::json;
use tokio::io::{AsyncReadExt as _, Stdin};
use tokio::time::timeout;
use tortalk_client::call::{Call, Device, Devices, Phone, Ringer, take_calls};
use tortalk_client::session::{Reach, Session};
use tortalk_client::strings::direct::exposure;
use tortalk_client::views::english;
use tortalk_media::VoiceError;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{CallOutcome, CallState, CallView, ErrorKind, Request};

use super::can_ask;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, Style, warn};
use crate::system::{RawTerminal, stop_signal};
use crate::{args, items, text};

/// The time that a command's own node gets to find the contact.
const DISCOVERY_TIME: Duration = Duration::from_secs(8);
/// A node that does not respond must not keep Ctrl-C from ending the command.
const HANG_UP_TIMEOUT: Duration = Duration::from_secs(10);

pub(crate) async fn call(context: &Context, args: args::Call) -> Result<(), Failure> {
    let Some(who) = args.who else { return list(context.out, &context.phone().devices().await?) };
    let phone = phone_with(context, &args.devices).await?;
    let work = async |session: &Session| {
        let mut console = Console::open(context.out)?;
        let wait = if session.is_running() { Duration::ZERO } else { DISCOVERY_TIME };
        let call = tokio::select! {
            call = phone.place(session, &who, wait) => call?,
            () = async { while console.key().await != QUIT {} } => return Ok(()),
        };
        talk(session, &mut console, call).await
    };
    context.with_node(Reach::Network, work).await
}

pub(crate) async fn answer(context: &Context, args: args::Answer) -> Result<(), Failure> {
    let asks = can_ask(context.out) && !args.any;
    if !asks && !args.any && args.who.is_none() {
        let line = "asking whether to answer needs a terminal and text output: name the contact \
                    whose call to answer, or add --any";
        return Err(Failure::new(Exit::Usage, line));
    }
    let phone = phone_with(context, &args.devices).await?;
    // A caller must not hear it ring where nobody could talk.
    match phone.devices().await? {
        devices if devices.speakers.is_empty() => return Err(VoiceError::NoSpeaker.into()),
        devices if devices.microphones.is_empty() => return Err(VoiceError::NoMicrophone.into()),
        _ => {}
    }
    let work = async |session: &Session| {
        let only = match &args.who {
            Some(who) => Some(items::conversation(session, who).await?.identity),
            None => None,
        };
        let mut console = Console::open(context.out)?;
        match wait_for_call(session, &mut console, &phone, only.as_deref(), asks).await? {
            Some(call) => talk(session, &mut console, call).await,
            None => Ok(()),
        }
    };
    context.with_node(Reach::Network, work).await
}

/// Returns the call that has been answered, or `None` if the user has quit.
async fn wait_for_call(
    session: &Session,
    console: &mut Console,
    phone: &Phone,
    only: Option<&str>,
    asks: bool,
) -> Result<Option<Call>, Failure> {
    let (mut events, mut ringer) = (session.events().await?, Ringer::default());
    let (mut news, mut ringing) = (take_calls(session).await?, None::<CallView>);
    if console.out.is_json() {
        console.out.object(&json!({ "state": "waiting" }))?;
    } else {
        console.hint("Waiting for a call. Ctrl-C stops waiting.")?;
    }
    loop {
        let mut key = None;
        if let Some(view) = news.take() {
            if asks {
                ringer.follow(phone, &view);
            }
            let was_ringing = ringing.take_if(|call| call.id == view.id).is_some();
            let is_wanted = only.is_none_or(|identity| identity == view.identity);
            if view.state == CallState::Incoming || was_ringing {
                console.show(&view)?;
            }
            if view.state == CallState::Incoming && is_wanted {
                ringing = Some(view);
                if !asks {
                    key = Some(b'y');
                } else if !was_ringing {
                    console.hint("Press Y to answer, or N to decline.")?;
                }
            }
        }
        if key.is_none() {
            tokio::select! {
                pressed = console.key() => key = Some(pressed),
                line = events.next() => match line.map(|line| line.event) {
                    None | Some(NodeEvent::Stopped) => return Err(node_stopped()),
                    Some(NodeEvent::Call { call }) => news = Some(*call),
                    Some(NodeEvent::Missed { .. }) => {
                        news = take_calls(session).await?;
                        (ringing, ringer) = (None, Ringer::default());
                    }
                    Some(_) => {}
                },
            }
        }
        match (key, &ringing) {
            (Some(QUIT), _) => return Ok(None),
            (Some(b'n'), Some(call)) => {
                drop(session.request(Request::HangUp { call: call.id }).await?)
            }
            (Some(b'y'), Some(call)) => {
                match phone.answer(session, call).await.map_err(Failure::from) {
                    // The caller has given up, or another client was faster.
                    Err(failure) if ["no_such_call", "in_call"].contains(&&*failure.kind) => {}
                    answered => return answered.map(Some),
                }
            }
            _ => {}
        }
    }
}

/// Shows the call and takes the user's keys until it ends.
async fn talk(session: &Session, console: &mut Console, mut call: Call) -> Result<(), Failure> {
    let (mut view, mut has_offered_direct) = (call.view(), false);
    console.show(&view)?;
    console.key_hint("Press M to mute or unmute, and Q to hang up.")?;
    while view.state != CallState::Ended {
        if view.offers_direct && !std::mem::replace(&mut has_offered_direct, true) {
            let how = if console.keys.is_some() { "Press D" } else { "Run `tortalk connect`" };
            let exposure = exposure(&view.name);
            console.hint(&format!("{how} for a direct link with less delay. {exposure}"))?;
        }
        let request = tokio::select! {
            changed = call.changed() => {
                view = changed;
                console.show(&view)?;
                continue;
            }
            key = console.key() => match key {
                QUIT => {
                    let ending = async { tokio::join!(call.hang_up(), call.ended()) };
                    timeout(HANG_UP_TIMEOUT, ending).await.map_err(|_| node_stopped())?;
                    continue;
                }
                b'm' => Request::Mute { call: view.id, yes: !view.muted },
                b'd' if view.offers_direct => Request::Connect { who: view.identity.clone() },
                _ => continue,
            },
        };
        match session.request(request).await {
            Err(error) if error.kind() != Some(ErrorKind::NoSuchCall) => warn(&error.to_string()),
            _ => {}
        }
    }
    if let Some(error) = call.failure() {
        return Err(error.into());
    }
    let outcome = view.result.ok_or_else(node_stopped)?.outcome;
    let (exit, line) = match outcome {
        CallOutcome::Answered | CallOutcome::Cancelled => return Ok(()),
        CallOutcome::Lost => (Exit::Environment, "the connection was lost: call again"),
        CallOutcome::Elsewhere => {
            (Exit::NotDelivered, "another of your devices has answered or declined the call")
        }
        _ => (Exit::NotDelivered, "the call did not take place: try later, or send a message"),
    };
    let kind = json!(outcome).as_str().unwrap_or_default().to_owned();
    Err(Failure { kind, ..Failure::new(exit, line) })
}

fn node_stopped() -> Failure {
    Failure::environment("torTalk has stopped: start it with `tortalk run`")
}

async fn phone_with(context: &Context, names: &args::SoundDevices) -> Result<Phone, Failure> {
    let mut phone = context.phone();
    if let Some(name) = &names.microphone {
        let devices = phone.devices().await?.microphones;
        phone.choice.microphone = Some(find_device(&devices, "microphone", name)?);
    }
    if let Some(name) = &names.speaker {
        let devices = phone.devices().await?.speakers;
        phone.choice.speaker = Some(find_device(&devices, "speaker", name)?);
    }
    Ok(phone)
}

fn find_device(devices: &[Device], kind: &str, name: &str) -> Result<String, Failure> {
    let fits = |device: &&Device| device.name.to_lowercase().contains(&name.to_lowercase());
    let exact = devices.iter().find(|device| device.id == name || device.name == name);
    let count = match (exact, &Vec::from_iter(devices.iter().filter(fits))[..]) {
        (Some(device), _) | (None, &[device]) => return Ok(device.id.clone()),
        (None, []) => "no",
        (None, _) => "more than one",
    };
    let line = format!("{count} {kind} matches “{name}”: see `tortalk call --list-devices`");
    Err(Failure::new(Exit::NotFound, line))
}

fn list(out: Output, devices: &Devices) -> Result<(), Failure> {
    for (kind, devices) in [("microphone", &devices.microphones), ("speaker", &devices.speakers)] {
        if devices.is_empty() && !out.is_json() {
            out.line(&format!("No {kind}"))?;
        }
        for Device { id, name, is_default, .. } in devices {
            if out.is_json() {
                out.object(
                    &json!({ "kind": kind, "id": id, "name": name, "default": is_default }),
                )?;
            } else {
                let (name, id) = (text::one_line(name), text::one_line(id));
                let mark = if *is_default { "  [default]" } else { "" };
                out.line(&format!("{kind:10}  {name}  {}{mark}", out.paint(Style::Faint, &id)))?;
            }
        }
    }
    Ok(())
}

/// The key that hangs up or stops waiting, which also stands for a signal.
const QUIT: u8 = b'q';

/// The user's keys and signals, and the status lines.
struct Console {
    out: Output,
    /// `None` without a terminal.
    keys: Option<(RawTerminal, Stdin)>,
    stop: Pin<Box<dyn Future<Output = ()>>>,
    last_line: String,
}

impl Console {
    fn open(out: Output) -> Result<Self, Failure> {
        let terminal = can_ask(out).then(RawTerminal::enter).transpose()?;
        let keys = terminal.map(|terminal| (terminal, tokio::io::stdin()));
        Ok(Self { out, keys, stop: Box::pin(stop_signal()?), last_line: String::new() })
    }

    /// Waits for a key, in lower case. Cancel safe.
    async fn key(&mut self) -> u8 {
        let typed = async {
            let Some((_, stdin)) = &mut self.keys else { return std::future::pending().await };
            let mut bytes = [0; 4096];
            let length = stdin.read(&mut bytes).await.unwrap_or(0);
            // Only the first byte counts, so that pasted text and arrow keys answer no call.
            bytes[..length].first().map(u8::to_ascii_lowercase)
        };
        match tokio::select! { key = typed => key, () = &mut self.stop => None } {
            Some(b'\x03' | b'\x04') => QUIT,
            Some(key) => key,
            None => {
                (self.keys, self.stop) = (None, Box::pin(std::future::pending()));
                QUIT
            }
        }
    }

    /// Prints a view, unless it reads like the last.
    fn show(&mut self, view: &CallView) -> Result<(), Failure> {
        let status = view.status.as_ref().map_or_else(|| "Talking".to_owned(), english);
        let length = view.result.map(|result| result.seconds).filter(|seconds| *seconds > 0);
        let length = length.map(|seconds| format!("{}:{:02}", seconds / 60, seconds % 60));
        let words = [Some(status), length, view.detail.as_ref().map(english)];
        let words = text::one_line(&Vec::from_iter(words.into_iter().flatten()).join(" · "));
        let line = match self.out.is_json() {
            true => crate::output::to_json(view),
            false => {
                format!("{}: {words}", self.out.paint(Style::Strong, &text::one_line(&view.name)))
            }
        };
        if std::mem::replace(&mut self.last_line, line.clone()) == line {
            return Ok(());
        }
        self.out.line(&line)
    }

    fn hint(&self, line: &str) -> Result<(), Failure> {
        if self.out.is_json() { Ok(()) } else { self.out.line(&self.out.paint(Style::Faint, line)) }
    }

    fn key_hint(&self, line: &str) -> Result<(), Failure> {
        if self.keys.is_some() { self.hint(line) } else { Ok(()) }
    }
}
