//! `tortalk devices link` and `join`: the two ends of a linking.

use std::io::{self, BufRead as _, IsTerminal as _, Read as _, Write as _};
use std::time::Duration;

use tokio::time::{Instant, timeout};
use tortalk_client::devices::{self, CodeError, LinkCode, NewDeviceError};
use tortalk_client::profiles::{Passphrase, given};
use tortalk_client::session::{EventStream, Reach, Session};
use tortalk_node::control::protocol::{
    DeviceOffer, DeviceRole, DevicesView, ErrorKind, Request, RequestError,
};
use tortalk_node::{name, profile};

use super::{fetch, find, request, show};
use crate::args::{FirstSync, JoinDevice};
use crate::commands::address::wait_for_invite;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, Style, warn};
use crate::system::stop_signal;
use crate::{passphrase, qr, text};

/// The longest line that is read; longer than any code.
const LINE_BYTES_MAX: u64 = 4096;
/// The lines into which a mail may have wrapped a code.
const CODE_LINES_MAX: usize = 64;
/// The interval at which the devices are fetched without an event, because a code ends by time.
const REFRESH_INTERVAL: Duration = Duration::from_secs(1);
/// A new device cannot tell how much history there is, so this much silence ends its first sync.
const QUIET_TIME: Duration = Duration::from_secs(3);

pub(super) async fn link(
    context: &Context,
    replace: Option<String>,
    sync: FirstSync,
) -> Result<(), Failure> {
    let out = context.out;
    let work = async |session: &Session| {
        let before = fetch(session).await?;
        let replace = replace.map(|device| find(&before, &device).map(|one| one.id.clone()));
        let replace = replace.transpose()?;
        // A node of this process has just been opened with the passphrase.
        if session.is_running() {
            devices::check_passphrase(&context.dir, context.passphrase_source())?;
        }
        if before.role == DeviceRole::Main {
            wait_for_invite(session, Reach::Network, Duration::ZERO).await?.warn();
        }
        let mut events = session.events().await?;
        let opened = request(session, Request::OpenDeviceLink).await?;
        let linking = async {
            show_offer(out, &opened)?;
            confirm(session, &mut events, out, replace).await
        };
        let mut view = or_cancel(session, linking).await?;
        if !out.is_json() {
            out.line("Linked. Your contacts, groups and recent messages are being copied to it.")?;
        }
        let is_synced = |view: &DevicesView| {
            let is_new = |id: &str| before.devices.iter().all(|old| old.id != id);
            let mut new = view.devices.iter().filter(|one| is_new(&one.id));
            new.any(|one| one.synced_at.is_some() && one.waiting == 0)
        };
        let copying = async {
            while !is_synced(&view) {
                view = next_view(session, &mut events).await?;
            }
            Ok(())
        };
        during(sync, copying).await?;
        finish(session, out, view)
    };
    context.with_node(Reach::Network, work).await
}

pub(super) async fn join(context: &Context, args: JoinDevice) -> Result<(), Failure> {
    name::check(&args.name)
        .map_err(|error| Failure::new(Exit::Data, format!("{error}: choose another name")))?;
    let (session, code) = if profile::exists(&context.dir) {
        open_empty_profile(context, &args).await?
    } else {
        create_profile(context, &args).await?
    };
    let out = context.out;
    let work = async |session: &Session| {
        let mut events = session.events().await?;
        let asking =
            Request::LinkDevice { code: code.to_text(), name: args.name, without_tor: false };
        let mut view = request(session, asking).await?;
        let linking = async {
            match &view.digits {
                Some(digits) if !out.is_json() => out.line(&digits_line(out, digits))?,
                _ => out.object(&view)?,
            }
            while view.role == DeviceRole::Linking && !has_expired(&view) {
                view = next_view(session, &mut events).await?;
            }
            if view.role == DeviceRole::Linked {
                return Ok(());
            }
            Err(Failure::environment(
                "the main device has not linked this one: run `tortalk devices link` there again, \
                 on the same network or with a relay",
            ))
        };
        or_cancel(session, linking).await?;
        if !out.is_json() {
            out.line("Linked. Your contacts, groups and recent messages are being copied here.")?;
        }
        let copying = async {
            while !session.is_running()
                && let Ok(Some(_)) = timeout(QUIET_TIME, events.next()).await
            {}
            Ok(())
        };
        during(args.sync, copying).await?;
        finish(session, out, fetch(session).await?)
    };
    session.with(work).await
}

pub(super) fn digits_line(out: Output, digits: &str) -> String {
    let digits = out.paint(Style::Strong, &text::one_line(digits));
    format!("Type these digits on your main device: {digits}")
}

fn has_expired(view: &DevicesView) -> bool {
    view.notices.iter().any(|notice| notice.text.id == "view-device-expired")
}

fn show_offer(out: Output, view: &DevicesView) -> Result<(), Failure> {
    let offer = view.offer.as_ref().ok_or_else(Failure::unexpected_response)?;
    if out.is_json() {
        return out.object(view);
    }
    if io::stdout().is_terminal() {
        // Upper case needs less space, but would change the path of a web link.
        let is_plain = offer.link == offer.code;
        qr::show(
            out,
            &if is_plain { offer.code.to_ascii_uppercase() } else { offer.link.clone() },
        )?;
    }
    out.line(&offer.link)?;
    view.notices.iter().try_for_each(|notice| out.line(&super::notice_line(out, notice)))?;
    out.line(
        "Scan this with your phone, or paste it into `tortalk devices join` on your other \
         computer. It is valid once, for 10 minutes. Ctrl-C cancels it.",
    )
}

/// Waits for a device to ask, and tries the digits that the user gives until one is linked.
async fn confirm(
    session: &Session,
    events: &mut EventStream,
    out: Output,
    replace: Option<String>,
) -> Result<DevicesView, Failure> {
    let ended = || Failure::environment("the code has expired or was cancelled: run this again");
    let mut view = fetch(session).await?;
    while view.offer.as_ref().ok_or_else(ended)?.asking.is_empty() {
        view = next_view(session, events).await?;
    }
    match &view.offer {
        Some(offer) if !out.is_json() => warn_of_access(out, offer)?,
        _ => out.object(&view)?,
    }
    let mut refusal = Failure::new(Exit::Data, "no digits given, so nothing was linked");
    loop {
        let expiry = async {
            while next_view(session, events).await?.offer.is_some() {}
            Err(ended())
        };
        let line = tokio::select! {
            line = read_line("Six digits: ") => line,
            failure = expiry => failure,
        }?;
        let Some(digits) = line.filter(|line| !line.trim().is_empty()) else { return Err(refusal) };
        let (digits, replace) = (digits.split_whitespace().collect(), replace.clone());
        refusal = match request(session, Request::ConfirmDeviceLink { digits, replace }).await {
            Err(failure) if failure.kind == "wrong_digits" => failure,
            outcome => return outcome,
        };
        let Some(DeviceOffer { tries_left, .. }) = fetch(session).await?.offer else {
            return Err(refusal);
        };
        warn(&format!("these are not the digits that the new device shows ({tries_left} more)"));
    }
}

fn warn_of_access(out: Output, offer: &DeviceOffer) -> Result<(), Failure> {
    for name in &offer.asking {
        out.line(&match name.as_str() {
            "" => "A device asks to be linked.".to_owned(),
            name => format!("“{}” asks to be linked.", text::one_line(name)),
        })?;
    }
    out.line(&out.paint(
        Style::Waiting,
        "That device will read all your chats and write as you. Type only digits that you see on a \
         device of your own, never digits that somebody sends or tells you.",
    ))
}

async fn create_profile(
    context: &Context,
    args: &JoinDevice,
) -> Result<(Session, LinkCode), Failure> {
    // Standard input has the passphrase first, but a prompt for it is wasted on a wrong code.
    let from_file = context.passphrase_file.as_deref().map(passphrase::from_file).transpose()?;
    let code = read_code(args).await?;
    let passphrase: Option<Passphrase> = match from_file {
        None if args.passphrase => Some(passphrase::ask_for_new()?),
        from_file => from_file,
    };
    let created = devices::create_profile(&context.dir, &code, passphrase.as_ref());
    let profile = created.map_err(|error| match error {
        NewDeviceError::Create(error) => error.into(),
        NewDeviceError::Open(error) => error.into(),
        error => Failure::environment(error.to_string()),
    })?;
    let out = context.out;
    if passphrase.is_none() && !out.is_json() {
        out.line(&out.paint(
            Style::Faint,
            "This profile has no passphrase, so anyone who can read its folder can act as you. Set \
             one with `tortalk passphrase set`.",
        ))?;
    }
    Ok((Session::start(profile, Reach::Network).await?, code))
}

/// Checks the profile offline, so that it makes no connection before it has the code's Safety.
async fn open_empty_profile(
    context: &Context,
    args: &JoinDevice,
) -> Result<(Session, LinkCode), Failure> {
    if args.passphrase {
        let line = "the profile exists: give it a passphrase with `tortalk passphrase set`";
        return Err(Failure::new(Exit::Usage, line));
    }
    let mut known = None;
    let prepare = async |session: &Session| {
        let mut view = fetch(session).await?;
        if view.role == DeviceRole::Linking {
            view = request(session, Request::CancelDeviceLink).await?;
        }
        if !view.can_be_linked {
            let line = "only a new, empty profile can be linked: choose another one with \
                        --profile NAME, or erase this one with `tortalk delete-everything`";
            return Err(Failure::new(Exit::Profile, line));
        }
        let code = read_code(args).await?;
        if code.has_safety {
            session.request(Request::SetSafety { on: true }).await?;
        }
        Ok(code)
    };
    let code = context.session(Reach::Profile, &mut known).await?.with(prepare).await?;
    Ok((Session::open(&context.dir, Reach::Network, given(known)).await?, code))
}

/// Takes the code from the argument, or reads lines until they hold it.
async fn read_code(args: &JoinDevice) -> Result<LinkCode, Failure> {
    let given = args.code.as_deref().filter(|code| *code != "-");
    let mut found = LinkCode::find(given.unwrap_or_default());
    let (mut text, mut prompt) = (String::new(), "Linking code: ");
    for _ in (0..CODE_LINES_MAX).filter(|_| given.is_none()) {
        let Some(line) = read_line(prompt).await? else { break };
        text.push_str(&line);
        found = LinkCode::find(&text);
        let is_typed = io::stdin().is_terminal();
        match found {
            Err(CodeError::Damaged) if !is_typed || !line.trim().is_empty() => {}
            Err(CodeError::Missing) if !is_typed => {}
            _ => break,
        }
        prompt = "Rest of the code: ";
    }
    found.map_err(|error| {
        let remedy = "run `tortalk devices link` on your main device";
        let line = match error {
            CodeError::Missing => format!("this is not a linking code: {remedy}"),
            CodeError::Invite => format!("this is an invite, not a linking code: {remedy}"),
            error => error.to_string(),
        };
        RequestError::new(ErrorKind::BadCode, line).into()
    })
}

/// Reads a line of standard input, with a prompt on a terminal. Returns `None` at its end.
async fn read_line(prompt: &str) -> Result<Option<String>, Failure> {
    if io::stdin().is_terminal() {
        // The answer can still be typed if the prompt cannot be shown.
        let _shown = write!(io::stderr(), "{prompt}");
    }
    let reading = tokio::task::spawn_blocking(|| {
        let mut line = Vec::new();
        let count = io::stdin().lock().take(LINE_BYTES_MAX).read_until(b'\n', &mut line)?;
        Ok((count > 0).then(|| String::from_utf8_lossy(&line).into_owned()))
    });
    let line = reading.await.map_err(io::Error::other).flatten();
    line.map_err(|error| Failure::environment(format!("cannot read standard input ({error})")))
}

async fn next_view(session: &Session, events: &mut EventStream) -> Result<DevicesView, Failure> {
    use tortalk_node::control::event::NodeEvent::Devices;
    let change = async {
        while events.next().await.is_some_and(|line| !matches!(line.event, Devices {})) {}
    };
    // If the node has stopped, the request reports it.
    let _is_unchanged = timeout(REFRESH_INTERVAL, change).await;
    fetch(session).await
}

/// Runs a linking, and ends it in the node if it fails or the user interrupts it.
async fn or_cancel<T>(
    session: &Session,
    linking: impl Future<Output = Result<T, Failure>>,
) -> Result<T, Failure> {
    let stop = stop_signal()?;
    let outcome = tokio::select! {
        outcome = linking => outcome,
        () = stop => Err(Failure::environment("the linking was cancelled")),
    };
    if outcome.is_err() {
        // If the node cannot be asked, the code still expires.
        let _cancelled = session.request(Request::CancelDeviceLink).await;
    }
    outcome
}

/// Lets the first sync run until it ends, the time is up or the user interrupts it. The device is
/// linked in each case.
async fn during(
    sync: FirstSync,
    copying: impl Future<Output = Result<(), Failure>>,
) -> Result<(), Failure> {
    let (stop, until) = (stop_signal()?, Instant::now() + Duration::from_secs(sync.seconds));
    tokio::select! {
        outcome = copying => outcome,
        () = stop => Ok(()),
        () = tokio::time::sleep_until(until) => Ok(()),
    }
}

fn finish(session: &Session, out: Output, view: DevicesView) -> Result<(), Failure> {
    show(out, view)?;
    if out.is_json() || session.is_running() {
        return Ok(());
    }
    out.line("Your devices stay in sync while torTalk runs: start it with `tortalk run`.")
}
