//! `tortalk neighbours` and `tortalk uplink`

use serde_json::{Value, json};
use tortalk_client::session::{Reach, Session};
use tortalk_node::control::protocol::{
    ErrandLine, Request, Response, Routes, UplinkLine, UplinkState, Visible,
};

use super::tor;
use crate::args::{CarrySwitch, Uplink, UplinkDial};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::text;

const NEIGHBOURS_MEAN: &str = "While a relay cannot be reached, texts, receipts and group messages \
    go to it through a neighbour who shares their internet, and replies come back. Carriers see \
    which relays you use, but not who you are or what you write. The relay learns roughly where \
    you are, also with Safety on. Large files, and requests from new people, do not come that \
    way. Switching it on also switches on carrying for everyone.";
const UPLINK_MEANS: &str = "Neighbours' encrypted messages go out to relays over your internet, \
    and replies come back. A neighbour can find out which computer has the link, and Tor does not \
    prevent that. To stay hidden, keep it off their network and exchange by USB stick: `tortalk \
    bundle`. Switching it on also switches on carrying for everyone.";

pub(super) async fn neighbours(
    context: &Context,
    switch: Option<CarrySwitch>,
) -> Result<(), Failure> {
    let out = context.out;
    let work = async |session: &Session| {
        if let Some(switch) = switch {
            set(session, "network.through_neighbours", (switch == CarrySwitch::On).into()).await?;
        }
        let (routes, running) = (tor::routes(session).await?, session.is_running());
        let errands = &routes.errands;
        if out.is_json() {
            return out.object(
                &json!({ "on": errands.is_some(), "errands": errands, "running": running }),
            );
        }
        let mut lines = vec![match errands {
            Some(_) => "Sending through neighbours is on.".to_owned(),
            None => "Sending through neighbours is off. Switch it on with `tortalk neighbours on`."
                .to_owned(),
        }];
        if switch.map_or_else(|| errands.is_none(), |switch| switch == CarrySwitch::On) {
            lines.push(NEIGHBOURS_MEAN.to_owned());
        }
        if let Some(errands) = errands {
            lines.extend(describe_errands(errands, &routes, running && switch.is_none()));
            lines.extend(obstacle(session).await?.map(str::to_owned));
        }
        lines.iter().try_for_each(|line| out.line(line))
    };
    context.with_node(Reach::Profile, work).await
}

pub(super) async fn uplink(context: &Context, args: &Uplink) -> Result<(), Failure> {
    let out = context.out;
    let work = async |session: &Session| {
        // The terms come first, so that nothing is dialled on the earlier ones.
        for (key, value) in changes(args)? {
            set(session, key, value).await?;
        }
        let Response::SettingValues { values } = session.request(Request::SettingValues).await?
        else {
            return Err(Failure::unexpected_response());
        };
        let value = |key: &str| values.get(key).cloned().unwrap_or_default();
        let (dial, listed) = (value("uplink.dial"), value("uplink.listed_relays"));
        let (uplink, running) = (tor::routes(session).await?.uplink, session.is_running());
        if out.is_json() {
            return out.object(&json!({
                "on": uplink.is_some(), "uplink": uplink, "dial": dial, "listed_relays": listed,
                "daily_mb": value("uplink.daily_mb"), "running": running,
            }));
        }
        let mut lines = vec![match uplink {
            Some(_) => "You share your internet.".to_owned(),
            None => {
                "You do not share your internet. Switch it on with `tortalk uplink on`.".to_owned()
            }
        }];
        if args.switch.map_or_else(|| uplink.is_none(), |switch| switch == CarrySwitch::On) {
            lines.push(UPLINK_MEANS.to_owned());
        }
        if let Some(uplink) = uplink {
            let has_safety = value("server.safety_mode") == true;
            lines.push(format!("relays        {}", describe_dial(&dial, &listed, has_safety)));
            lines.extend(describe_use(&uplink, running));
            lines.extend(obstacle(session).await?.map(str::to_owned));
        }
        lines.iter().try_for_each(|line| out.line(line))
    };
    context.with_node(Reach::Profile, work).await
}

fn changes(args: &Uplink) -> Result<Vec<(&'static str, Value)>, Failure> {
    let has_list = !args.relays.is_empty();
    let dial = match args.dial {
        Some(UplinkDial::Tor | UplinkDial::Any) if has_list => {
            return Err(Failure::new(Exit::Usage, "`--relay` goes only with `--dial listed`"));
        }
        Some(UplinkDial::Tor) => Some("tor"),
        Some(UplinkDial::Any) => Some("any"),
        Some(UplinkDial::Listed) => Some("listed"),
        None => has_list.then_some("listed"),
    };
    let all = [
        ("uplink.daily_mb", args.daily_mb.map(Value::from)),
        ("uplink.listed_relays", has_list.then(|| args.relays.clone().into())),
        ("uplink.dial", dial.map(Value::from)),
        ("uplink.share_internet", args.switch.map(|switch| (switch == CarrySwitch::On).into())),
    ];
    Ok(all.into_iter().filter_map(|(key, value)| Some((key, value?))).collect())
}

async fn set(session: &Session, key: &str, value: Value) -> Result<(), Failure> {
    session.request(Request::Set { key: key.to_owned(), value }).await?;
    Ok(())
}

/// Returns what keeps neighbours from reaching this node, if anything does.
async fn obstacle(session: &Session) -> Result<Option<&'static str>, Failure> {
    if !session.is_running() {
        return Ok(Some("Nothing is exchanged until torTalk runs: `tortalk run`"));
    }
    let Response::Settings(settings) = session.request(Request::Settings).await? else {
        return Err(Failure::unexpected_response());
    };
    Ok(match settings.visibility {
        Visible::Nobody => Some("You are visible to nobody, so only a USB stick is used."),
        _ => settings.safety_mode.then_some("With Safety on, only trusted networks are used."),
    })
}

/// Right after the switch, the node has yet to find out what is needed.
fn describe_errands(line: &ErrandLine, routes: &Routes, is_settled: bool) -> Vec<String> {
    let mut lines = Vec::new();
    if is_settled && line.in_use {
        lines.push(format!("waiting for a relay  {}", line.waiting));
        lines.push(format!(
            "carriers nearby      {}",
            routes.pool.map_or(0, |pool| pool.neighbours)
        ));
        lines.push(match line.answered {
            true => "Answers have come back through neighbours in the last three days.".to_owned(),
            false => "No answer has come back through neighbours yet.".to_owned(),
        });
    } else if is_settled {
        lines.push("It is not in use now: no relay on the internet has failed.".to_owned());
    }
    if !routes.has_relay {
        lines.push("You have no relay, so no reply can come back that way.".to_owned());
    }
    lines.extend(line.old_relays.iter().map(|relay| {
        format!("{} is too old for it: ask its operator to update.", text::one_line(relay))
    }));
    lines
}

fn describe_dial(dial: &Value, listed: &Value, has_safety: bool) -> String {
    let listed = Vec::from_iter(listed.as_array().into_iter().flatten().filter_map(Value::as_str));
    let way = if has_safety { "through Tor" } else { "without Tor" };
    match dial.as_str() {
        Some("listed") if listed.is_empty() => {
            "none: list some with `--relay HOST:PORT`".to_owned()
        }
        Some("listed") => format!("{}, {way}", listed.join(", ")),
        Some("any") if !has_safety => {
            "any, without Tor: anybody nearby can name their own server and learn your address"
                .to_owned()
        }
        _ => "any, through Tor".to_owned(),
    }
}

fn describe_use(line: &UplinkLine, is_running: bool) -> Vec<String> {
    let megabytes = |bytes: u64| bytes as f64 / 1e6;
    let mut lines = vec![
        format!(
            "used today    {:.2} of {} MB",
            megabytes(line.used_bytes),
            megabytes(line.daily_bytes)
        ),
        format!("taken out     {}", line.errands),
        format!("brought back  {}", line.answers),
    ];
    if is_running {
        lines.push(format!("waiting       {}", line.waiting));
        let state = match line.state {
            UplinkState::Limited => {
                "The limit holds traffic back until it allows more, at the latest at midnight UTC."
            }
            UplinkState::NoTor => "Nothing goes out until Tor works: see `tortalk tor`.",
            UplinkState::Unreachable => "The last relay that was tried could not be used.",
            UplinkState::Unlisted => {
                "Neighbours ask for relays that are not on your list. Check the names and ports."
            }
            _ => return lines,
        };
        lines.push(state.to_owned());
    }
    lines
}
