//! `tortalk safety`

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::{Instant, timeout_at};
use tortalk_client::doctor;
use tortalk_client::session::{EventStream, Reach, Session};
use tortalk_client::strings::safety::{self as words, SafetySummary, summary};
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{ErrorKind, Request, Response, Safety, TorState, WayTo};

use super::setting_issues::SettingIssues;
use crate::args;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, ProgressLine, Style};
use crate::system::stop_signal;
use crate::text;

/// Timeout for turning Safety off. Closing the connections takes longer only if something is wrong.
const TURN_OFF_TIMEOUT: Duration = Duration::from_secs(10);
/// Time to wait for a new Tor status. Requesting Safety makes the node check again, because the
/// obstacle may have been fixed. No change within this time means that it has not.
const RECHECK_TIMEOUT: Duration = Duration::from_secs(3);

pub(crate) async fn safety(
    context: &Context,
    command: Option<args::Safety>,
) -> Result<(), Failure> {
    let out = context.out;
    let request = match command.unwrap_or(args::Safety::Status) {
        args::Safety::Status => Request::Safety,
        args::Safety::On { wait } => {
            return set_safety(context, true, Duration::from_secs(wait)).await;
        }
        args::Safety::Off => return set_safety(context, false, TURN_OFF_TIMEOUT).await,
        args::Safety::NewCircuits => Request::NewCircuits,
        args::Safety::Trust { interface } => Request::Trust { interface, yes: true },
        args::Safety::Distrust { interface } => Request::Trust { interface, yes: false },
    };
    let (safety, running) = context
        .with_node(Reach::Profile, async |session| {
            Ok((request_safety(session, request.clone()).await?, session.is_running()))
        })
        .await?;
    let issues = SettingIssues::find(context, Some(&safety));
    if out.is_json() {
        let mut line = object(&safety, running);
        issues.add_to(&mut line);
        return out.object(&line);
    }
    match request {
        // An onion relay uses Tor with Safety off too.
        Request::NewCircuits if safety.tor.state == TorState::Working => {
            out.line("Connections will use new Tor circuits from now on")
        }
        Request::NewCircuits => {
            out.line("Tor is not connected, so there are no circuits to replace")
        }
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
        // It may be named by its router's MAC address.
        let place = if interface.matches(':').count() >= 5 { "of" } else { "on" };
        format!(
            "The network {place} {interface} is not trusted: with Safety on, no one can \
             discover you there"
        )
    }
}

/// Sends a request that returns the Safety status.
async fn request_safety(session: &Session, request: Request) -> Result<Safety, Failure> {
    match session.request(request).await {
        Ok(Response::Safety(safety)) => Ok(*safety),
        // The node predates Safety.
        Err(error) if error.kind() == Some(ErrorKind::BadRequest) => {
            Err(Failure::unexpected_response())
        }
        Ok(_) => Err(Failure::unexpected_response()),
        Err(error) => Err(error.into()),
    }
}

fn object(safety: &Safety, running: bool) -> Value {
    let mut line = serde_json::to_value(safety).unwrap_or_default();
    line["running"] = json!(running);
    line
}

/// Switches Safety on or off and waits for the change to complete.
async fn set_safety(context: &Context, on: bool, within: Duration) -> Result<(), Failure> {
    let out = context.out;
    let work = async |session: &Session| {
        // Subscribe first, so that no step is missed.
        let events = session.events().await?;
        let safety = request_safety(session, Request::SetSafety { on }).await?;
        if session.is_running() && !within.is_zero() {
            let mut steps = ProgressDisplay { out, live: ProgressLine::new(out), last: None };
            let turned = wait_for_change(session, events, safety, on, within, &mut steps).await;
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
async fn wait_for_change(
    session: &Session,
    mut events: EventStream,
    mut safety: Safety,
    on: bool,
    within: Duration,
    steps: &mut ProgressDisplay,
) -> Result<(), Failure> {
    let began = Instant::now();
    let until = began + within;
    let mut before = Some(safety.tor.clone());
    let stop = stop_signal()?;
    tokio::pin!(stop);
    loop {
        let stand = summary(&safety);
        before = before.filter(|before| *before == safety.tor);
        let is_stuck = on
            && matches!(stand, SafetySummary::CutOff(_))
            && doctor::tor_trouble(&safety.tor).is_some();
        let may_be_over = is_stuck && before.is_some();
        if is_stuck && !may_be_over {
            steps.print_json(&safety)?;
            let line = format!("Safety is {}", words::headline(&safety));
            return Err(Failure::new(Exit::NoTor, line));
        }
        if !may_be_over {
            steps.show(&safety)?;
        }
        if stand == if on { SafetySummary::On } else { SafetySummary::Off } {
            return Ok(());
        }
        let wait = if may_be_over { until.min(began + RECHECK_TIMEOUT) } else { until };
        let event = tokio::select! {
            event = timeout_at(wait, events.next()) => event,
            () = &mut stop => return Err(still_in_progress(on, "waiting was interrupted")),
        };
        let Ok(event) = event else {
            if may_be_over {
                before = None;
                continue;
            }
            return Err(still_in_progress(on, &format!("timed out after {} s", within.as_secs())));
        };
        match event.map(|line| line.event) {
            Some(NodeEvent::Safety(now)) => safety = *now,
            Some(NodeEvent::Missed { .. }) => {
                safety = request_safety(session, Request::Safety).await?
            }
            Some(NodeEvent::Stopped) | None => {
                let line =
                    "torTalk has stopped; your choice applies when it next starts: `tortalk run`";
                return Err(Failure::environment(line));
            }
            Some(_) => {}
        }
    }
}

/// Returns the error for a wait that ended while the change continues in the node.
fn still_in_progress(on: bool, why: &str) -> Failure {
    let (exit, stays) = if on {
        (Exit::NoTor, "Safety remains on")
    } else {
        (Exit::Environment, "Safety is still turning off")
    };
    Failure::new(exit, format!("{stays}, {why}: check the progress with `tortalk safety`"))
}

/// The progress display while waiting.
struct ProgressDisplay {
    out: Output,
    live: ProgressLine,
    last: Option<Safety>,
}

impl ProgressDisplay {
    fn show(&mut self, safety: &Safety) -> Result<(), Failure> {
        if self.out.is_json() {
            return self.print_json(safety);
        }
        self.live.show(&format!("Safety is {}", words::headline(safety)), style(safety))
    }

    /// In JSON mode, prints one object per change.
    fn print_json(&mut self, safety: &Safety) -> Result<(), Failure> {
        if !self.out.is_json() || self.last.as_ref() == Some(safety) {
            return Ok(());
        }
        self.last = Some(safety.clone());
        self.out.object(&object(safety, true))
    }
}

/// Returns the output style for a Safety status.
pub(crate) fn style(safety: &Safety) -> Style {
    match summary(safety) {
        SafetySummary::On => Style::Good,
        SafetySummary::Off => Style::Strong,
        SafetySummary::CutOff(_) => Style::Bad,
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
    match (doctor::tor_trouble(&safety.tor), summary(safety)) {
        // The Safety row above already shows the error.
        (Some(_), SafetySummary::CutOff(_)) => {}
        // One of the user's relays may need Tor even with Safety off.
        (Some(trouble), _) => row("Tor", &out.paint(Style::Bad, &trouble.line))?,
        (None, _) => row("Tor", &words::tor(&safety.tor))?,
    }
    for way in &words::shown_ways(safety) {
        let what = match way.what {
            WayTo::Relay | WayTo::OtherRelay => "relay",
            WayTo::Neighbour => "stranger",
            _ => "person",
        };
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
