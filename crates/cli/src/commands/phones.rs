//! `tortalk phones`

use tortalk_client::session::{Reach, Session};
use tortalk_client::strings::phones as words;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{PhonesLine, PhonesState, Request, Response};

use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, Style, warn};
use crate::system::stop_signal;
use crate::{args, qr, text};

pub(crate) async fn phones(context: &Context, args: args::Phones) -> Result<(), Failure> {
    let (out, reach) = (context.out, if args.off { Reach::Profile } else { Reach::Network });
    let work = async |session: &Session| {
        let mut events = session.events().await?;
        let before = request(session, Request::Phones).await?;
        // Showing the code again must not move the phones to another address.
        let interface = args.interface.or(before.interface);
        let set = Request::SetPhones { on: !args.off, interface, renew: args.new };
        let mut shown = request(session, set).await?;
        if session.is_running() || args.off {
            return match obstacle(&shown) {
                Some(obstacle) => Err(Failure::new(Exit::Environment, obstacle)),
                None => show(out, &shown, "`tortalk phones --off` disconnects the phones."),
            };
        }
        let (ending, stop) = ("Leave this running. Ctrl-C disconnects the phones.", stop_signal()?);
        show(out, &shown, ending)?;
        tokio::pin!(stop);
        loop {
            let event = tokio::select! {
                _ = &mut stop => return Ok(()),
                event = events.next() => event,
            };
            match event.map(|line| line.event) {
                None | Some(NodeEvent::Stopped) => return Ok(()),
                Some(NodeEvent::Phones {} | NodeEvent::Missed { .. }) => {}
                Some(NodeEvent::ContactRequest { request }) if !out.is_json() => {
                    let name = text::one_line(&request.own_name);
                    out.line(&format!("Contact request from \"{name}\": see `tortalk requests`"))?;
                    continue;
                }
                Some(_) => continue,
            }
            let now = request(session, Request::Phones).await?;
            if (now.state, &now.url) != (shown.state, &shown.url) || (out.is_json() && now != shown)
            {
                show(out, &now, ending)?;
            } else if now.phones != shown.phones {
                out.line(&format!("Phones connected: {}", now.phones))?;
            }
            shown = now;
        }
    };
    context.with_node(reach, work).await
}

async fn request(session: &Session, request: Request) -> Result<PhonesLine, Failure> {
    match session.request(request).await? {
        Response::Phones(line) => Ok(*line),
        _ => Err(Failure::new(Exit::Environment, "unexpected response from torTalk")),
    }
}

/// Returns why phones cannot join, with the interfaces on which they could.
fn obstacle(line: &PhonesLine) -> Option<String> {
    let obstacle = words::obstacle(line.state)?;
    Some(match text::one_line(&line.other_interfaces.join(", ")) {
        others if others.is_empty() => obstacle.to_owned(),
        others => format!("{obstacle} (usable: {others})"),
    })
}

fn show(out: Output, line: &PhonesLine, ending: &str) -> Result<(), Failure> {
    if out.is_json() {
        return out.object(line);
    }
    let (PhonesState::On, Some(url)) = (line.state, &line.url) else {
        return out.line(obstacle(line).as_deref().unwrap_or("Phones cannot join"));
    };
    qr::show(out, url)?;
    out.line(url)?;
    let interface = text::one_line(line.interface.as_deref().unwrap_or_default());
    out.line(&format!(
        "Scan this with a phone on the network of {interface}. Phones connected: {}. {ending}",
        line.phones
    ))?;
    let mut notes = vec![words::ADDRESS_MAY_CHANGE.to_owned()];
    if !line.other_interfaces.is_empty() {
        let others = text::one_line(&line.other_interfaces.join(", "));
        notes.push(format!("For another network ({others}), use --interface."));
    }
    if !line.reached {
        notes.push("If the page does not load, run `tortalk doctor`.".to_owned());
    }
    out.line(&out.paint(Style::Faint, &notes.join(" ")))?;
    line.previous_address.iter().for_each(|before| warn(&words::address_changed(before)));
    Ok(())
}
