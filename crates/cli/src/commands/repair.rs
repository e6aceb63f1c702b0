//! `tortalk repair`

use serde_json::{Value, json};
use tortalk_node::profile::{Count, Salvaged};

use super::{counted, yes_or_no};
use crate::args::Repair;
use crate::context::Context;
use crate::exit::Failure;
use crate::output::Style;

pub(crate) fn repair(context: &Context, args: &Repair) -> Result<(), Failure> {
    let out = context.out;
    let profile = context.open_profile()?;
    let salvage = profile.salvage()?;
    let found = salvage.found;
    if found.is_sound {
        return if out.is_json() {
            out.object(&object("sound", &found))
        } else {
            out.line("No damage found: all your contacts and messages are intact.")
        };
    }
    if !out.is_json() {
        out.line(&out.paint(
            Style::Strong,
            "The database of your contacts and messages is damaged or missing.",
        ))?;
        out.line(&saved(&found))?;
        out.line(&lost(&found))?;
        out.line(
            "Attachments, contact requests and chat settings, such as timers, may be lost too.",
        )?;
        out.line("If you have a backup, you can run `tortalk restore FILE --replace` instead.")?;
    }
    if !args.yes && yes_or_no(out, "Continue with the recoverable data?")? != Some(true) {
        return if out.is_json() {
            out.object(&object("damaged", &found))
        } else {
            out.line("Nothing was changed. To repair the database, run `tortalk repair --yes`.")
        };
    }
    let aside = salvage.adopt()?.map(|path| path.display().to_string());
    if out.is_json() {
        let mut repaired = object("repaired", &found);
        repaired["aside"] = json!(aside);
        return out.object(&repaired);
    }
    if let Some(aside) = aside {
        out.line(&format!("The damaged file was kept as {aside}"))?;
    }
    out.line(
        "Repaired. When torTalk next runs, it will ask the recovered contacts to resend lost \
         messages of the last 7 days, except those older than a deleted one.",
    )
}

fn saved(found: &Salvaged) -> String {
    let (contacts, messages) = (counted(found.contacts.saved, "contact"), found.messages.saved);
    format!("Recoverable: your identity, {contacts} and {}.", counted(messages, "message"))
}

fn lost(found: &Salvaged) -> String {
    let of = |count: Count, what| match count.lost {
        Some(0) => None,
        Some(lost) => Some(counted(lost, what)),
        None => Some(format!("an unknown number of {what}s")),
    };
    // An unreadable row may be a contact's former key, so that number is an upper bound.
    let bound = if found.contacts.lost.is_some() { "up to " } else { "" };
    let contacts = of(found.contacts, "contact").map(|contacts| format!("{bound}{contacts}"));
    let lost = [contacts, of(found.messages, "message")];
    let lost: Vec<String> = lost.into_iter().flatten().collect();
    if lost.is_empty() {
        return "Lost: no contacts and no messages.".to_owned();
    }
    let again = if found.contacts.lost == Some(0) {
        ""
    } else {
        " You will need to add the lost contacts again. Their blocks and revoked keys are \
         forgotten too."
    };
    format!("Lost: {}.{again}", lost.join(" and "))
}

fn object(state: &str, found: &Salvaged) -> Value {
    let count = |count: Count| json!({ "saved": count.saved, "lost": count.lost });
    json!({
        "state": state,
        "contacts": count(found.contacts),
        "messages": count(found.messages),
    })
}
