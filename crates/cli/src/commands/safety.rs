//! `tortalk safety`

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::{Instant, timeout_at};
use tortalk_client::doctor;
use tortalk_client::session::{EventStream, Reach, Session};
use tortalk_client::words::safety::{self as words, Stand, stand};
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{ErrorKind, Request, Response, Safety, WayTo};

use super::setting_issues::SettingIssues;
use crate::args;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Live, Output, Style};
use crate::system::stop_signal;
use crate::text;

/// Timeout for turning Safety off. Closing the connections takes longer only if something is wrong.
const OFF_WITHIN: Duration = Duration::from_secs(10);
/// Time to wait for a new Tor status. Requesting Safety makes the node check again, because the
/// obstacle may have been fixed. No change within this time means that it has not.
const LOOKS_WITHIN: Duration = Duration::from_secs(3);

pub(crate) async fn safety(
    context: &Context,
    command: Option<args::Safety>,
) -> Result<(), Failure> {
    let out = context.out;
    let request = match command.unwrap_or(args::Safety::Status) {
        args::Safety::Status => Request::Safety,
        args::Safety::On { wait } => {
            return turn(context, true, Duration::from_secs(wait)).await;
        }
        args::Safety::Off => return turn(context, false, OFF_WITHIN).await,
        args::Safety::NewCircuits => Request::NewCircuits,
        args::Safety::Trust { interface } => Request::Trust { interface, yes: true },
        args::Safety::Distrust { interface } => Request::Trust { interface, yes: false },
    };
    let (safety, running) = context
        .with_node(Reach::Profile, async |session| {
            Ok((ask(session, request.clone()).await?, session.is_running()))
        })
        .await?;
    let issues = SettingIssues::find(context, Some(&safety));
    if out.is_json() {
        let mut line = object(&safety, running);
        issues.add_to(&mut line);
        return out.object(&line);
    }
    match request {
        Request::NewCircuits if stand(&safety) == Stand::On => {
            out.line("Connections will use new Tor circuits from now on")
        }
        Request::NewCircuits => out.line("Tor is not in use, so there are no circuits to replace"),
        Request::Trust { interface, yes } => out.line(&trusted(&interface, yes)),
        _ => show(out, &safety, running).and_then(|()| issues.show(out)),
    }
}

fn trusted(interface: &str, yes: bool) -> String {
    let interface = text::one_line(interface);
    if yes {
        format!(
            "The network on {interface} is trusted: you and the people on it can discover each \
             other"
        )
    } else {
        format!(
            "The network on {interface} is not trusted: with Safety on, no one can discover you \
             there"
        )
    }
}

/// Sends a request that returns the Safety status.
async fn ask(session: &Session, request: Request) -> Result<Safety, Failure> {
    match session.request(request).await {
        Ok(Response::Safety(safety)) => Ok(*safety),
        // The node predates Safety.
        Err(error) if error.kind() == Some(ErrorKind::BadRequest) => Err(Failure::strange_answer()),
        Ok(_) => Err(Failure::strange_answer()),
        Err(error) => Err(error.into()),
    }
}

fn object(safety: &Safety, running: bool) -> Value {
    let mut line = serde_json::to_value(safety).unwrap_or_default();
    line["running"] = json!(running);
    line
}

/// Switches Safety on or off and waits for the change to complete.
async fn turn(context: &Context, on: bool, within: Duration) -> Result<(), Failure> {
    let out = context.out;
    let work = async |session: &Session| {
        // Subscribe first, so that no step is missed.
        let events = session.events().await?;
        let safety = ask(session, Request::SetSafety { on }).await?;
        if session.is_running() && !within.is_zero() {
            let mut steps = Steps { out, live: Live::new(out), last: None };
            let turned = follow(session, events, safety, on, within, &mut steps).await;
            return steps.live.end().and(turned);
        }
        if out.is_json() {
            return out.object(&object(&safety, session.is_running()));
        }
        if session.is_running() {
            return out.line(&format!("Safety is {}", words::headline(&safety)));
        }
        let word = if on { "on" } else { "off" };
        out.line(&format!("Safety will be {word} when torTalk next starts: `tortalk run`"))?;
        if on { SettingIssues::find(context, None).show(out) } else { Ok(()) }
    };
    context.with_node(Reach::Profile, work).await
}

/// Shows progress until the change completes or the obstacle is known.
async fn follow(
    session: &Session,
    mut events: EventStream,
    mut safety: Safety,
    on: bool,
    within: Duration,
    steps: &mut Steps,
) -> Result<(), Failure> {
    let began = Instant::now();
    let until = began + within;
    let mut before = Some(safety.tor.clone());
    let stop = stop_signal()?;
    tokio::pin!(stop);
    loop {
        let stand = stand(&safety);
        before = before.filter(|before| *before == safety.tor);
        let is_stuck =
            on && matches!(stand, Stand::CutOff(_)) && doctor::tor_trouble(&safety.tor).is_some();
        let may_be_over = is_stuck && before.is_some();
        if is_stuck && !may_be_over {
            steps.for_programs(&safety)?;
            let line = format!("Safety is {}", words::headline(&safety));
            return Err(Failure::new(Exit::NoTor, line));
        }
        if !may_be_over {
            steps.show(&safety)?;
        }
        if stand == if on { Stand::On } else { Stand::Off } {
            return Ok(());
        }
        let wait = if may_be_over { until.min(began + LOOKS_WITHIN) } else { until };
        let event = tokio::select! {
            event = timeout_at(wait, events.next()) => event,
            () = &mut stop => return Err(goes_on(on, "waiting was interrupted")),
        };
        let Ok(event) = event else {
            if may_be_over {
                before = None;
                continue;
            }
            return Err(goes_on(on, &format!("timed out after {} s", within.as_secs())));
        };
        match event.map(|line| line.event) {
            Some(NodeEvent::Safety(now)) => safety = *now,
            Some(NodeEvent::Missed { .. }) => safety = ask(session, Request::Safety).await?,
            Some(NodeEvent::Stopped) | None => {
                let line =
                    "torTalk has stopped; your choice applies when it next starts: `tortalk run`";
                return Err(Failure::world(line));
            }
            Some(_) => {}
        }
    }
}

/// Returns the error for a wait that ended while the change continues in the node.
fn goes_on(on: bool, why: &str) -> Failure {
    let (exit, stays) = if on {
        (Exit::NoTor, "Safety remains on")
    } else {
        (Exit::World, "Safety is still turning off")
    };
    Failure::new(exit, format!("{stays}, {why}: check the progress with `tortalk safety`"))
}

/// The progress display while waiting.
struct Steps {
    out: Output,
    live: Live,
    last: Option<Safety>,
}

impl Steps {
    fn show(&mut self, safety: &Safety) -> Result<(), Failure> {
        if self.out.is_json() {
            return self.for_programs(safety);
        }
        self.live.show(&format!("Safety is {}", words::headline(safety)), style(safety))
    }

    /// In JSON mode, prints one object per change.
    fn for_programs(&mut self, safety: &Safety) -> Result<(), Failure> {
        if !self.out.is_json() || self.last.as_ref() == Some(safety) {
            return Ok(());
        }
        self.last = Some(safety.clone());
        self.out.object(&object(safety, true))
    }
}

/// Returns the output style for a Safety status.
pub(crate) fn style(safety: &Safety) -> Style {
    match stand(safety) {
        Stand::On => Style::Good,
        Stand::Off => Style::Strong,
        Stand::CutOff(_) => Style::Bad,
        _ => Style::Waiting,
    }
}

fn show(out: Output, safety: &Safety, running: bool) -> Result<(), Failure> {
    let row = |what: &str, value: &str| out.line(&format!("{what:<11} {value}"));
    if !running {
        let word = if safety.on { "on" } else { "off" };
        return row("Safety", &format!("{word} at the next start; torTalk is not running"));
    }
    row("Safety", &out.paint(style(safety), &words::headline(safety)))?;
    match (doctor::tor_trouble(&safety.tor), stand(safety)) {
        // The Safety row above already shows the error.
        (Some(_), Stand::CutOff(_)) => {}
        // One of the user's relays may need Tor even with Safety off.
        (Some(trouble), _) => row("Tor", &out.paint(Style::Bad, &trouble.line))?,
        (None, _) => row("Tor", &words::tor(&safety.tor))?,
    }
    for way in &safety.ways {
        let what = if way.what == WayTo::Relay { "relay" } else { "person" };
        row(what, &format!("{} {}", text::one_line(&way.name), words::way(way)))?;
    }
    if let Some(service) = words::service(safety) {
        row("contacts", service)?;
    }
    for network in &safety.networks {
        let name = text::one_line(&network.interface);
        let known_by = match &*network.identity {
            "" => String::new(),
            identity => format!(" ({})", text::one_line(identity)),
        };
        let line = if network.trusted {
            format!("{name}{known_by} is trusted")
        } else {
            format!("{name}{known_by} is not trusted: `tortalk safety trust {name}`")
        };
        row("network", &line)?;
    }
    match &safety.last_error {
        Some(error) => row("last error", &out.paint(Style::Waiting, &text::one_line(error))),
        None => Ok(()),
    }
}
