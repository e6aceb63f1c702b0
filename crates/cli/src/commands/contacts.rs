//! `tortalk contacts`

use std::collections::BTreeMap;
use std::fs::OpenOptions;
use std::io::{self, Write as _};
use std::path::Path;

use serde_json::json;
use tortalk_client::session::{Reach, Session};
use tortalk_client::strings;
use tortalk_node::RelayUrl;
use tortalk_node::control::protocol::{ContactLine, GroupRole, MemberLine, Request, Response};
use tortalk_node::textnorm;

use super::contact_request::{self, Added, RequestStatus};
use super::{read_text, yes_or_no};
use crate::args::{Add, Contacts};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, Style};
use crate::{items, text};

/// Line width of the base64 card.
const CARD_COLUMNS: usize = 76;

pub(crate) async fn contacts(context: &Context, command: Option<Contacts>) -> Result<(), Failure> {
    // Detect file errors before opening the profile.
    let request = match command.unwrap_or(Contacts::List) {
        Contacts::List => return list(context).await,
        Contacts::ExportCard { file } => return export_card(context, file.as_deref()).await,
        Contacts::Verify { who, yes, undo } => return verify(context, who, yes, undo).await,
        Contacts::Add(add) => return add_contact(context, &add).await,
        Contacts::Import { file, name } => Request::Import { card: read_text(&file)?, name },
        Contacts::Rename { who, name } => Request::Rename { who, name },
        Contacts::Remove { who, delete_history, keep_history } => {
            let history = (delete_history || keep_history).then_some(delete_history);
            return remove(context, who, history).await;
        }
        Contacts::Block { who } => Request::Block { who },
        Contacts::Unblock { who } => Request::Unblock { who },
    };
    let said = match &request {
        Request::Import { .. } => "is a contact",
        Request::Rename { .. } => "is now this contact's name",
        Request::Block { .. } => "is blocked",
        _ => "is no longer blocked",
    };
    let blocks = matches!(request, Request::Block { .. });
    let ask = async |session: &Session| {
        let answer = session.request(request).await?;
        let member = match &answer {
            Response::Contact { contact } if blocks => find_member(session, contact).await,
            _ => None,
        };
        Ok((answer, member))
    };
    let ((answer, member), out) = (context.with_node(Reach::Profile, ask).await?, context.out);
    let contact = match answer {
        Response::Contact { contact } => contact,
        Response::Done {} if out.is_json() => return out.object(&json!({})),
        // An unblocked non-contact becomes a stranger again.
        Response::Done {} => return out.line("Unblocked"),
        _ => return Err(Failure::unexpected_response()),
    };
    if out.is_json() {
        return out.object(&contact);
    }
    let name = member.as_ref().map_or(&contact.name, |member| &member.name);
    out.line(&format!("{} {said}", out.paint(Style::Strong, &text::one_line(name))))?;
    if member.is_some() {
        out.line(
            "Their new messages are hidden in your groups. They can still read what you write \
             there.",
        )?;
    }
    show_name_conflict(out, &contact)
}

/// Finds a person in the groups that the user is in.
async fn find_member(session: &Session, person: &ContactLine) -> Option<MemberLine> {
    let Ok(Response::Groups { groups, .. }) = session.request(Request::Groups).await else {
        return None;
    };
    let is_joined = |role| !matches!(role, GroupRole::Invited | GroupRole::Out);
    let joined = groups.into_iter().filter(|one| is_joined(one.role));
    joined.flat_map(|one| one.members).find(|member| member.identity == person.identity)
}

/// Removes a contact. Without a choice in `delete_history`, it asks on a terminal.
async fn remove(
    context: &Context,
    who: String,
    delete_history: Option<bool>,
) -> Result<(), Failure> {
    let out = context.out;
    let remove = async |session: &Session| {
        let conversation = match items::conversation(session, &who).await {
            Err(failure) if delete_history == Some(true) => return Err(failure),
            // An older node cannot delete, and the removal reports an unknown name.
            conversation => conversation.ok(),
        };
        let is_contact = session.request(Request::Contact { who: who.clone() }).await.is_ok();
        let deletes = match (delete_history, &conversation) {
            (None, Some(conversation)) if is_contact && conversation.last.is_some() => {
                let name = text::one_line(&conversation.name);
                yes_or_no(out, &format!("Also delete your conversation with {name}?"))?
            }
            _ => delete_history,
        };
        // Use the identity: the name could have been reassigned in the meantime.
        let who = conversation.filter(|_| is_contact).map_or(who, |one| one.identity);
        session.request(Request::Remove { who: who.clone() }).await?;
        if deletes == Some(true) {
            session.request(Request::DeleteConversation { who }).await?;
        }
        Ok((deletes == Some(true), super::devices::deletion_place(session).await))
    };
    let (has_deleted, place) = context.with_node(Reach::Profile, remove).await?;
    if out.is_json() {
        return out.object(&json!({}));
    }
    out.line("Contact removed. The details they had for reaching you no longer work.")?;
    if has_deleted { out.line(&format!("Deleted your conversation {place}")) } else { Ok(()) }
}

/// Adds a contact and explains what must happen before the two can talk.
async fn add_contact(context: &Context, add: &Add) -> Result<(), Failure> {
    print_added(context.out, contact_request::add(context, add).await?)
}

pub(super) fn print_added(out: Output, added: Added) -> Result<(), Failure> {
    let Added { contact, request: asked, adopted, no_route } = added;
    if out.is_json() {
        return out.object(&contact);
    }
    let name = text::one_line(&contact.name);
    out.line(&format!("{} is a contact", out.paint(Style::Strong, &name)))?;
    show_name_conflict(out, &contact)?;
    // req: REQ-29
    for url in adopted {
        let exposure = match url.parse::<RelayUrl>().is_ok_and(|url| url.is_onion()) {
            true => "",
            false => " With Safety off, it sees your IP address.",
        };
        out.line(&format!(
            "You have no relay, so the invite's was added: {}.{exposure} All your contacts will \
             use it. It ends if you withdraw the request or it expires. `tortalk relays` shows \
             whether it works. After `tortalk relays remove`, it no longer holds messages for you, \
             but yours to {name} still go through it.",
            text::one_line(&url)
        ))?;
    }
    let line = match asked {
        RequestStatus::Unnecessary => {
            format!("{name} has accepted you. Start a chat with `tortalk chat`.")
        }
        RequestStatus::Later if contact.has_card => format!(
            "{name} accepted you earlier. In case that has changed, a new contact request will be \
             sent when you start `tortalk run` or `tortalk chat`."
        ),
        _ if contact.has_card => format!(
            "{name} accepted you earlier. In case that has changed, a new contact request is on \
             its way."
        ),
        RequestStatus::Obstructed => "The contact request has not been sent.".to_owned(),
        RequestStatus::Done => "Contact request sent. They still need to accept it.".to_owned(),
        RequestStatus::AtRelay => {
            "The contact request is stored at their relay. They still need to accept it.".to_owned()
        }
        RequestStatus::Soon => {
            "The contact request will be sent as soon as they are reachable. They still need to \
             accept it."
                .to_owned()
        }
        RequestStatus::Later => {
            "The contact request will be sent when you start `tortalk run` or `tortalk chat`. They \
             still need to accept it."
                .to_owned()
        }
    };
    out.line(&out.paint(Style::Faint, &line))?;
    no_route.iter().try_for_each(|why| {
        out.line(
            &out.paint(Style::Waiting, &format!("Note: {}", crate::notices::line(&why.notice))),
        )
    })
}

/// Explains why a contact got a different name than requested.
pub(super) fn show_name_conflict(out: Output, contact: &ContactLine) -> Result<(), Failure> {
    let Some(wanted) = &contact.wanted_name else { return Ok(()) };
    out.line(&out.paint(Style::Waiting, &name_taken(wanted, &contact.name)))
}

/// Returns the message for a name conflict.
pub(super) fn name_taken(wanted: &str, name: &str) -> String {
    let (wanted, name) = (text::one_line(wanted), text::one_line(name));
    format!("Another contact is already named {wanted}, so this one is named {name}")
}

async fn list(context: &Context) -> Result<(), Failure> {
    let (contacts, claimed, problems) = context
        .with_node(Reach::Profile, async |session| {
            let contacts = session.request(Request::Contacts).await?;
            let claimed = session.claimed_contacts().await.unwrap_or_default();
            Ok((contacts, claimed, session.problems().await.unwrap_or_default()))
        })
        .await?;
    let Response::Contacts { contacts } = contacts else {
        return Err(Failure::unexpected_response());
    };
    let out = context.out;
    if out.is_json() {
        return contacts.iter().try_for_each(|contact| out.object(contact));
    }
    if contacts.is_empty() {
        return out.line("No contacts yet. Add one with `tortalk contacts add mesh:… --name Bob`.");
    }
    let names: Vec<String> = contacts.iter().map(|contact| text::one_line(&contact.name)).collect();
    let widest = names.iter().filter_map(|name| text::columns(name)).max().unwrap_or(0);
    for (contact, name) in contacts.iter().zip(&names) {
        let problem = problems.iter().find(|problem| problem.identity == contact.identity);
        let is_revoked = problem.is_some_and(|problem| problem.kind.is_revocation());
        out.line(&contact_line(out, contact, is_revoked, name, widest))?;
    }
    for contact in &claimed {
        out.line(&out.paint(Style::Bad, &strings::contacts::claimed(&contact.name)))?;
    }
    let twins = duplicate_names(&contacts);
    if twins.is_empty() {
        return Ok(());
    }
    let line = format!(
        "Several contacts are named {}: use the digits shown after the name, or rename one of them",
        twins.join(", ")
    );
    out.line(&out.paint(Style::Waiting, &line))
}

/// Returns each name that several contacts share, once.
fn duplicate_names(contacts: &[ContactLine]) -> Vec<String> {
    let mut named: BTreeMap<String, (&str, usize)> = BTreeMap::new();
    for contact in contacts {
        let normalised = textnorm::name(&contact.name);
        named.entry(normalised).or_insert_with(|| (contact.name.trim(), 0)).1 += 1;
    }
    let several = named.into_values().filter(|(_, count)| *count > 1);
    several.map(|(name, _)| text::one_line(name)).collect()
}

fn contact_line(
    out: Output,
    contact: &ContactLine,
    is_revoked: bool,
    name: &str,
    widest: usize,
) -> String {
    let gap = " ".repeat(widest.saturating_sub(text::columns(name).unwrap_or(widest)));
    let mut notes = Vec::new();
    if is_revoked {
        notes.push(out.paint(Style::Bad, "key revoked"));
    } else if contact.standing == "blocked" {
        notes.push(out.paint(Style::Bad, "blocked"));
    } else if !contact.has_card {
        notes.push(out.paint(Style::Waiting, "has not accepted you yet"));
    }
    if contact.linked {
        notes.push(out.paint(Style::Good, "online"));
    }
    if contact.verified {
        notes.push(out.paint(Style::Good, "verified"));
    }
    if contact.identity_before.is_some() {
        notes.push(out.paint(Style::Waiting, "key changed: verify the safety number"));
    }
    if contact.unread > 0 {
        notes.push(format!("{} unread", contact.unread));
    }
    if contact.missing > 0 {
        notes.push(out.paint(Style::Waiting, &format!("{} missing", contact.missing)));
    }
    let line = format!(
        "{}{gap}  {}  {}",
        out.paint(Style::Strong, name),
        out.paint(Style::Faint, &text::digits(&contact.identity)),
        notes.join(", ")
    );
    line.trim_end().to_owned()
}

async fn export_card(context: &Context, file: Option<&Path>) -> Result<(), Failure> {
    let Response::OwnCard(card) = context.request(Request::OwnCard).await? else {
        return Err(Failure::unexpected_response());
    };
    let out = context.out;
    let mut lines = String::new();
    for (index, c) in card.card.chars().enumerate() {
        if index > 0 && index % CARD_COLUMNS == 0 {
            lines.push('\n');
        }
        lines.push(c);
    }
    lines.push('\n');
    let Some(file) = file else {
        return if out.is_json() { out.object(&card) } else { out.raw(&lines) };
    };
    let path = file.display();
    let written = OpenOptions::new()
        .write(true)
        .create_new(true)
        .open(file)
        .and_then(|mut file| file.write_all(lines.as_bytes()));
    written.map_err(|error| match error.kind() {
        io::ErrorKind::AlreadyExists => Failure::new(
            Exit::Data,
            format!("{path}: the file already exists: choose another name"),
        ),
        _ => Failure::environment(format!(
            "{path}: cannot write the file ({error}): choose another location"
        )),
    })?;
    if out.is_json() {
        return out.object(&json!({ "file": path.to_string() }));
    }
    out.line(&format!(
        "Saved your contact card to {path}. Share it only with people you want as contacts."
    ))
}

async fn verify(context: &Context, who: String, yes: bool, undo: bool) -> Result<(), Failure> {
    context
        .with_node(Reach::Profile, async |session| {
            let out = context.out;
            let answer = session.request(Request::SafetyNumber { who: who.clone() }).await?;
            let Response::SafetyNumber(number) = answer else {
                return Err(Failure::unexpected_response());
            };
            if !yes && !undo && !out.is_json() {
                out.line(&out.paint(Style::Strong, &number.number))?;
            }
            let same = if yes || undo {
                Some(yes)
            } else {
                yes_or_no(out, "Does your contact see the same number?")?
            };
            let verified = match same {
                Some(yes) => {
                    // Use the identity: the name could have been reassigned in the meantime.
                    let who = number.identity.clone();
                    let answer = session.request(Request::Verify { who, yes }).await?;
                    let Response::Contact { contact } = answer else {
                        return Err(Failure::unexpected_response());
                    };
                    contact.verified
                }
                None => number.verified,
            };
            if out.is_json() {
                return out.object(&json!({
                    "number": number.number,
                    "identity": number.identity,
                    "verified": verified,
                }));
            }
            out.line(match (same, verified) {
                (_, true) => "Verified: you have confirmed that the numbers match.",
                (Some(_), false) => "Marked as not verified.",
                (None, false) => {
                    "Compare this number with your contact. If it matches, run `tortalk contacts \
                     verify WHO --yes`."
                }
            })
        })
        .await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duplicate_name_from_an_older_build_is_listed_once() {
        let contact = |name: &str| {
            let line = json!({
                "identity": "ab", "name": name, "standing": "accepted", "verified": false,
                "has_card": true, "linked": false, "unread": 0, "added_at": 0,
            });
            serde_json::from_value::<ContactLine>(line).expect("a contact of an earlier build")
        };
        let contacts = ["Bob ", "Carol", "BOB", "Ju\u{308}rgen", "bob", "Jürgen"].map(contact);
        assert_eq!(duplicate_names(&contacts), ["Bob", "Ju\u{308}rgen"]);
        assert!(duplicate_names(&contacts[..2]).is_empty());
    }
}
