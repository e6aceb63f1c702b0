//! `tortalk address --tor` and `tortalk invites`

use serde_json::json;
use tortalk_client::session::{Reach, Session};
use tortalk_client::{doctor, time_format};
use tortalk_node::control::protocol::{Request, Response, TorConsent};

use super::tor;
use crate::args::{self, InvitesCommand};
use crate::context::Context;
use crate::exit::Failure;
use crate::output::{Output, warn};
use crate::qr;

pub(super) async fn open(context: &Context, args: &args::Address) -> Result<(), Failure> {
    let out = context.out;
    let work = async |session: &Session| {
        tor::ask_once(session, out).await?;
        // Without consent, the earlier invites must outlive the refusal.
        if args.new && tor::routes(session).await?.tor.is_given() {
            session.request(Request::RenewAddress).await?;
        }
        let Response::TorInvite(invite) = session.request(Request::OpenInvite).await? else {
            return Err(Failure::unexpected_response());
        };
        if out.is_json() {
            return out.object(&invite);
        }
        if args.qr {
            qr::show(out, &invite.address.to_ascii_uppercase())?;
        }
        out.line(&invite.address)?;
        warn(&format!(
            "this invite works through Tor until {}, while `tortalk run` or the app is running. \
             Anyone with it can see when you are online; `tortalk invites close {}` ends that",
            time_format::day_and_time(invite.expires_at),
            invite.id
        ));
        if let Some(trouble) =
            session.safety().await?.and_then(|safety| doctor::tor_trouble(&safety.tor))
        {
            warn(&trouble.line);
        }
        Ok(())
    };
    context.with_node(Reach::Profile, work).await
}

pub(super) async fn invites(
    context: &Context,
    command: Option<InvitesCommand>,
) -> Result<(), Failure> {
    let out = context.out;
    let Some(InvitesCommand::Close { id }) = command else {
        return context.with_node(Reach::Profile, async |session| list(session, out).await).await;
    };
    context.request(Request::CloseInvite { invite: id }).await?;
    if out.is_json() {
        return out.object(&json!({}));
    }
    out.line("The invite no longer works through Tor. Contacts and requests are kept.")
}

async fn list(session: &Session, out: Output) -> Result<(), Failure> {
    let routes = tor::routes(session).await?;
    if out.is_json() {
        return routes.invites.iter().try_for_each(|invite| out.object(invite));
    }
    if routes.invites.is_empty() {
        return out.line("No open invites. `tortalk address --tor` opens one.");
    }
    for invite in &routes.invites {
        let state = match invite.online {
            true => "online",
            false if routes.tor != TorConsent::On => "offline, because Tor is off",
            false if !session.is_running() => "offline, because torTalk is not running",
            false => "not online; see `tortalk tor`",
        };
        out.line(&format!(
            "{}  until {}  {state}",
            invite.id,
            time_format::day_and_time(invite.expires_at)
        ))?;
        out.line(&format!("  {}", invite.address))?;
    }
    Ok(())
}
