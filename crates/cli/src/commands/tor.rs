//! `tortalk tor`, and the question that precedes the first use of Tor.

use std::io::{self, IsTerminal as _, Read};
use std::path::Path;

use serde_json::{Value, json};
use tortalk_client::session::{Reach, Session};
use tortalk_client::{doctor, strings};
use tortalk_node::RelayUrl;
use tortalk_node::control::protocol::{Request, Response, Routes, TorConsent, TorState};
use tortalk_node::find_bridges;

use crate::args::TorCommand;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, warn};

const SETTING: &str = "tor.far_contacts";
/// Enough for a saved web page or email with bridges.
const BRIDGES_BYTES_MAX: u64 = 1 << 20;
const MEANING: &str = "Without a relay, both must be online at once. This does not hide you. Your \
                       network sees that you use Tor, and contacts see when you are online.";

pub(super) async fn tor(context: &Context, command: Option<TorCommand>) -> Result<(), Failure> {
    let (on, bridges) = match command.unwrap_or(TorCommand::Status) {
        TorCommand::On { bridges } => {
            (Some(true), bridges.as_deref().map(read_bridges).transpose()?)
        }
        TorCommand::Off => (Some(false), None),
        TorCommand::Status => (None, None),
    };
    let work = async |session: &Session| {
        if let Some(text) = bridges {
            add_bridges(session, &text).await?;
        }
        if let Some(on) = on {
            set(session, SETTING, on.into()).await?;
        }
        show(session, context.out, on.is_some()).await
    };
    context.with_node(Reach::Profile, work).await
}

pub(super) async fn routes(session: &Session) -> Result<Routes, Failure> {
    session.routes().await?.ok_or_else(Failure::unexpected_response)
}

/// Asks for consent to Tor on a terminal, unless the user has decided before.
// req: TOR-54
pub(super) async fn ask_once(session: &Session, out: Output) -> Result<(), Failure> {
    let is_unasked = session.routes().await?.is_some_and(|all| all.tor == TorConsent::Unasked);
    if !is_unasked || out.is_json() || !io::stdin().is_terminal() || !io::stderr().is_terminal() {
        return Ok(());
    }
    eprint!("{MEANING}\nUse Tor for people who are far away? [y/N, or b to enter bridges] ");
    let read_line = || io::stdin().lines().next()?.ok();
    let Some(answer) = read_line() else { return Ok(()) };
    let on = match answer.trim().to_lowercase().as_str() {
        "y" | "yes" => true,
        "b" | "bridges" => {
            eprintln!("Paste bridges from {}, and end with an empty line:", doctor::BRIDGES);
            let lines = std::iter::from_fn(read_line).take_while(|line| !line.trim().is_empty());
            add_bridges(session, &Vec::from_iter(lines).join("\n")).await?;
            true
        }
        _ => false,
    };
    set(session, SETTING, on.into()).await.map(drop)
}

async fn show(session: &Session, out: Output, has_changed: bool) -> Result<(), Failure> {
    let (consent, running) = (routes(session).await?.tor, session.is_running());
    let safety = session.safety().await?.unwrap_or_default();
    if out.is_json() {
        return out.object(&json!({ "consent": consent, "tor": safety.tor, "running": running }));
    }
    if consent != TorConsent::On {
        out.line("Tor is off for people who are far away: `tortalk tor on` allows it")?;
        if has_onion_relay(session).await? {
            out.line(
                "torTalk still uses Tor for your onion relay: `tortalk relays remove` ends that",
            )?;
        }
        return Ok(());
    }
    match safety.on {
        true => out.line("Safety is on, so Tor is used in any case")?,
        false => out.line(&format!("Tor is on for people who are far away. {MEANING}"))?,
    }
    match doctor::tor_trouble(&safety.tor) {
        _ if !running => out.line("It connects while torTalk runs: `tortalk run`"),
        Some(trouble) => out.line(&trouble.line),
        None if has_changed && safety.tor.state != TorState::Working => {
            out.line("`tortalk tor` shows when it has connected")
        }
        None => out.line(&format!("Tor: {}", strings::safety::tor(&safety.tor))),
    }
}

async fn has_onion_relay(session: &Session) -> Result<bool, Failure> {
    let Response::Settings(settings) = session.request(Request::Settings).await? else {
        return Err(Failure::unexpected_response());
    };
    Ok(settings
        .relays
        .iter()
        .any(|relay| relay.url.parse::<RelayUrl>().is_ok_and(|url| url.is_onion())))
}

fn read_bridges(path: &Path) -> Result<String, Failure> {
    let mut bytes = Vec::new();
    let mut read = |source: &mut dyn Read| source.take(BRIDGES_BYTES_MAX).read_to_end(&mut bytes);
    let result = match path == Path::new("-") {
        true => read(&mut io::stdin()),
        false => std::fs::File::open(path).and_then(|mut file| read(&mut file)),
    };
    // The path is not repeated, because it may be a pasted bridge.
    result.map_err(|error| {
        Failure::new(Exit::Usage, format!("cannot read the file with the bridges: {error}"))
    })?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

async fn add_bridges(session: &Session, text: &str) -> Result<(), Failure> {
    let mut found = find_bridges(text);
    if found.is_empty() {
        let line = "no bridge was found, so nothing changed: a bridge line contains an address \
                    such as 192.0.2.7:443";
        return Err(Failure::new(Exit::Usage, line));
    }
    let Response::Settings(known) = session.request(Request::Settings).await? else {
        return Err(Failure::unexpected_response());
    };
    found.retain(|bridge| !known.bridges.contains(bridge));
    let changed = set(session, "tor.bridges", [known.bridges, found].concat().into()).await?;
    if session.is_running() && matches!(changed, Response::Settings(now) if now.restart) {
        warn("a Tor that is already running uses the bridges only after you restart torTalk");
    }
    Ok(())
}

async fn set(session: &Session, key: &str, value: Value) -> Result<Response, Failure> {
    Ok(session.request(Request::Set { key: key.to_owned(), value }).await?)
}
