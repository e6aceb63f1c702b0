//! `tortalk groups message` and `block`.

use tortalk_client::session::{Reach, Session};
use tortalk_client::views::english;
use tortalk_node::control::protocol::{ContactLine, GroupAction, Request, Response, Text};

use super::{done, reach_for, require_current_node};
use crate::args::OfMember;
use crate::commands::{contact_request, contacts};
use crate::context::Context;
use crate::exit::Failure;
use crate::groups::fetch;

pub(super) async fn message(context: &Context, args: OfMember) -> Result<(), Failure> {
    let (out, reach) = (context.out, reach_for(args.target.wait));
    let work = async |session: &Session| {
        let (mut events, earlier) = (session.events().await?, all_contacts(session).await?);
        act(session, &args.target.selector, GroupAction::Message, args.person).await?;
        let is_new = |one: &ContactLine| earlier.iter().all(|old| old.identity != one.identity);
        let Some(contact) = all_contacts(session).await?.into_iter().find(is_new) else {
            return done(out, "You have added them already. Write to them with `tortalk chat`.");
        };
        let added = contact_request::follow(session, reach, &mut events, contact).await?;
        contacts::print_added(out, added)
    };
    context.with_node(reach, work).await
}

pub(super) async fn block(context: &Context, group: &str, person: String) -> Result<(), Failure> {
    let work = async |session: &Session| act(session, group, GroupAction::Block, person).await;
    context.with_node(Reach::Profile, work).await?;
    let effect = english(&Text::new("view-group-block-text"));
    done(context.out, &format!("Blocked. {effect} Undo it with `tortalk contacts unblock`."))
}

async fn act(
    session: &Session,
    group: &str,
    action: GroupAction,
    person: String,
) -> Result<(), Failure> {
    let group = fetch(session, group).await?;
    require_current_node(&group)?;
    let (group, who) = (group.identity, Some(person));
    Ok(session.request(Request::GroupChange { group, action, who }).await.map(drop)?)
}

async fn all_contacts(session: &Session) -> Result<Vec<ContactLine>, Failure> {
    match session.request(Request::Contacts).await? {
        Response::Contacts { contacts } => Ok(contacts),
        _ => Err(Failure::unexpected_response()),
    }
}
