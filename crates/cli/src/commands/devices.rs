//! `tortalk devices`, and the parts of other commands that concern linked devices.

mod linking;

use std::time::Duration;

use tokio::time::{Instant, sleep};
use tortalk_client::devices;
use tortalk_client::session::{Reach, Session};
use tortalk_client::time_format::day_and_time;
use tortalk_client::views::english;
use tortalk_node::control::protocol::{
    DeviceLine, DeviceRole, DevicesView, ErrorKind, Notice, Request, RequestError, Response, Text,
};
use tortalk_node::textnorm;

use crate::args::DevicesCommand;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::groups::POLL_INTERVAL;
use crate::lines::retry_hint;
use crate::output::{Output, Style};
use crate::{items, notices, text};

/// The fewest digits of an id that select a device.
const ID_DIGITS_MIN: usize = 8;

pub(crate) async fn devices(
    context: &Context,
    command: Option<DevicesCommand>,
) -> Result<(), Failure> {
    let out = context.out;
    match command.unwrap_or(DevicesCommand::List) {
        DevicesCommand::List => show(out, context.with_node(Reach::Profile, fetch).await?),
        DevicesCommand::Link { replace, sync } => linking::link(context, replace, sync).await,
        DevicesCommand::Join(args) => linking::join(context, args).await,
        DevicesCommand::Unlink { device, yes } => {
            let work = async |session: &Session| unlink(session, out, &device, yes).await;
            context.with_node(Reach::Profile, work).await
        }
    }
}

/// Returns true if the node leaves the changes of groups to its main device.
pub(super) async fn is_linked(session: &Session) -> bool {
    fetch(session).await.is_ok_and(|view| view.role == DeviceRole::Linked)
}

/// Waits until the main device has made the changes that were left to it. Returns false if there
/// is no time to wait.
pub(super) async fn wait_for_main(session: &Session, seconds: u64) -> Result<bool, Failure> {
    let until = Instant::now() + Duration::from_secs(seconds);
    loop {
        let view = fetch(session).await?;
        let notice = |id: &str| view.notices.iter().find(|notice| notice.text.id == id);
        if notice("view-device-commands-wait").is_none() {
            return notice("view-device-refused").map_or(Ok(true), |refusal| {
                Err(RequestError::new(ErrorKind::GroupRefused, english(&refusal.text)).into())
            });
        }
        if seconds == 0 {
            return Ok(false);
        }
        if Instant::now() >= until {
            let hint = retry_hint(session.is_running());
            let line = format!("the change waits for your main device: {hint}");
            return Err(Failure::new(Exit::NotDelivered, line));
        }
        sleep(POLL_INTERVAL).await;
    }
}

/// Describes the devices for `status`, if there are several.
pub(super) fn status_lines(out: Output, view: &DevicesView) -> Vec<String> {
    let summary = match (view.role, view.devices.len().saturating_sub(1)) {
        (DeviceRole::Main, 0) => return Vec::new(),
        (DeviceRole::Main, linked) => {
            Some(format!("this is the main device, with {linked} linked"))
        }
        (DeviceRole::Linked, _) => Some("this is a linked device".to_owned()),
        (DeviceRole::Linking, _) => Some("this device has asked to be linked".to_owned()),
        _ => None,
    };
    summary.into_iter().chain(view.notices.iter().map(|one| notice_line(out, one))).collect()
}

async fn fetch(session: &Session) -> Result<DevicesView, Failure> {
    request(session, Request::Devices).await
}

async fn request(session: &Session, request: Request) -> Result<DevicesView, Failure> {
    devices::request(session, request).await?.ok_or_else(|| {
        Failure::environment(
            "an older torTalk runs this profile, and has no linked devices: update it, or restart \
             it with this version",
        )
    })
}

async fn unlink(session: &Session, out: Output, device: &str, yes: bool) -> Result<(), Failure> {
    let before = fetch(session).await?;
    let target = find(&before, device)?;
    let name = if target.is_this { "this device".to_owned() } else { english(&target.label) };
    let mut question =
        format!("Unlink {name}? To use it again, you must erase it and link it again.");
    let unsynced = english(&Text::new("devices-unlink-unsynced"));
    if !target.is_this {
        let hint = " To get them, first run `tortalk run`.";
        let hint = if session.is_running() { "" } else { hint };
        question = format!("{unsynced}{hint}\n{question}");
    } else if before.devices.iter().any(|other| other.waiting > 0) {
        question = format!("{}\n{question}", english(&Text::new("devices-unlink-unsent")));
    }
    if target.can_unlink
        && !yes
        && super::can_ask(out)
        && super::yes_or_no(out, &question)? != Some(true)
    {
        return out.line("Nothing was unlinked");
    }
    let after = request(session, Request::Unlink { device: target.id.clone() }).await?;
    if out.is_json() {
        return show(out, after);
    }
    if target.is_this {
        return out.line(
            "Unlinked this device. Its chats stay readable until you run `tortalk \
             delete-everything`. If your main device still lists it, unlink it there too.",
        );
    }
    out.line(&format!("Unlinked {name}. Nothing is erased on it."))?;
    if yes {
        out.line(&unsynced)?;
    }
    out.line(match session.is_running() {
        true => "Each contact stops writing to it as soon as torTalk reaches them.",
        false => "Your contacts write to it until they are told: start `tortalk run` now.",
    })
}

/// Selects a device by its name, its label or the start of its id.
fn find<'a>(view: &'a DevicesView, wanted: &str) -> Result<&'a DeviceLine, Failure> {
    let (name, digits) = (textnorm::name(wanted), wanted.trim().to_ascii_lowercase());
    let mut found = view.devices.iter().filter(|one| {
        textnorm::name(&english(&one.label)) == name
            || digits.len() >= ID_DIGITS_MIN && one.id.starts_with(&digits)
    });
    let (kind, line) = match (found.next(), found.next()) {
        (Some(only), None) => return Ok(only),
        (None, _) => {
            (ErrorKind::UnknownWho, "no device has this name or id: see `tortalk devices`")
        }
        _ => (ErrorKind::AmbiguousWho, "several devices match: use an id from `tortalk devices`"),
    };
    Err(RequestError::new(kind, line).into())
}

fn show(out: Output, mut view: DevicesView) -> Result<(), Failure> {
    if out.is_json() {
        // Only `devices link` shows the code, after it has asked for the passphrase.
        view.offer = None;
        return out.object(&view);
    }
    let labels = Vec::from_iter(view.devices.iter().map(|device| english(&device.label)));
    let widest = labels.iter().filter_map(|label| text::columns(label)).max().unwrap_or(0);
    for (device, label) in view.devices.iter().zip(&labels) {
        let gap = " ".repeat(widest.saturating_sub(text::columns(label).unwrap_or(widest)));
        let id = out.paint(Style::Faint, &items::short_id(&device.id));
        out.line(&format!("{}{gap}  {id}  {}", out.paint(Style::Strong, label), state(device)))?;
    }
    view.notices.iter().try_for_each(|notice| out.line(&notice_line(out, notice)))?;
    match (view.role, view.digits) {
        (DeviceRole::Linking, Some(digits)) => out.line(&linking::digits_line(out, &digits)),
        (DeviceRole::Main, _) if view.devices.len() < 2 => {
            out.line("No linked devices. Link one with `tortalk devices link`.")
        }
        _ => Ok(()),
    }
}

fn state(device: &DeviceLine) -> String {
    let synced = match device.synced_at {
        _ if device.is_this => return "this device".to_owned(),
        Some(at) => format!("last sync {}", day_and_time(at)),
        None => "not synced yet".to_owned(),
    };
    match device.waiting {
        0 => synced,
        count => format!("{synced}, {} waiting", super::counted(count, "change")),
    }
}

fn notice_line(out: Output, notice: &Notice) -> String {
    out.paint(notices::style(notice), &notices::line(notice))
}

/// Names the place from which messages are deleted. An older node has no other devices.
pub(super) async fn deletion_place(session: &Session) -> &'static str {
    match session.request(Request::Devices).await {
        Ok(Response::Devices(view)) if view.has_others() => "from all your devices",
        _ => "from this profile",
    }
}
