//! `tortalk peers`

use serde_json::json;
use tortalk_client::session::{Reach, Session};
use tortalk_node::control::protocol::{Request, Response, Visible};

use super::tor;
use crate::args::PeersCommand;
use crate::context::Context;
use crate::exit::Failure;
use crate::text;

pub(super) async fn peers(context: &Context, command: Option<PeersCommand>) -> Result<(), Failure> {
    let request = match command.unwrap_or(PeersCommand::List) {
        PeersCommand::List => Request::Settings,
        PeersCommand::Add { address } => Request::AddPeer { address },
        PeersCommand::Remove { address } => Request::RemovePeer { address },
    };
    let out = context.out;
    let work = async |session: &Session| {
        let Response::Settings(settings) = session.request(request).await? else {
            return Err(Failure::unexpected_response());
        };
        let addresses = tor::routes(session).await?.addresses;
        if out.is_json() {
            return out.object(&json!({ "peers": settings.peers, "addresses": addresses }));
        }
        settings
            .peers
            .iter()
            .try_for_each(|peer| out.line(&format!("peer  {}", text::one_line(peer))))?;
        addresses.iter().try_for_each(|own| out.line(&format!("you   {own}")))?;
        out.line(if settings.visibility == Visible::Nobody {
            "No address is dialled while you are visible to nobody."
        } else if !session.is_running() {
            "Peers are dialled, and your own addresses shown, while torTalk runs: `tortalk run`"
        } else if settings.peers.is_empty() {
            "No peers yet. Add one with `tortalk peers add ADDRESS`."
        } else if settings.safety_mode {
            "With Safety on, names are not resolved, and only trusted networks are used directly."
        } else {
            "`tortalk nearby` shows who has answered. On a VPN, both must have added each other."
        })
    };
    context.with_node(Reach::Profile, work).await
}
