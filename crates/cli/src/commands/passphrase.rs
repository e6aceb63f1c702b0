//! `tortalk passphrase`

use serde_json::json;
use tortalk_client::{profiles, strings};
use tortalk_node::control::client::Client;

use crate::args::Passphrase;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::{output, passphrase, progress};

pub(crate) async fn passphrase(context: &Context, command: Passphrase) -> Result<(), Failure> {
    // Check this before prompting for a passphrase.
    if Client::connect(&context.dir).await.is_ok() {
        let line = "torTalk is running on this profile: stop it, then change the passphrase";
        return Err(Failure::new(Exit::Profile, line));
    }
    let mut had_one = false;
    let mut ask = context.passphrase_source();
    let profile = profiles::open(&context.dir, |asked| {
        had_one = true;
        ask(asked)
    })?;
    let new = match command {
        Passphrase::Set { new_passphrase_file: Some(file) } => Some(passphrase::from_file(&file)?),
        Passphrase::Set { new_passphrase_file: None } => match &context.passphrase_file {
            // The profile had no passphrase, so the file holds the new one.
            Some(file) if !had_one => Some(passphrase::from_file(file)?),
            _ => Some(passphrase::ask_for_new()?),
        },
        Passphrase::Remove => None,
    };
    let out = context.out;
    progress::show_key_change(out, |report| {
        profiles::change_passphrase(profile, new.as_ref(), report).map_err(Failure::from)
    })?;
    if new.is_some() {
        let unprotected = profiles::unprotected_copies(&context.dir);
        for copy in profiles::copies_before_restore(&context.dir) {
            output::warn(&if unprotected.contains(&copy) {
                strings::unprotected_copy(&copy)
            } else {
                strings::copy_with_own_passphrase(&copy)
            });
        }
    }
    if out.is_json() {
        return out.object(&json!({ "passphrase": new.is_some() }));
    }
    out.line(match (had_one, &new) {
        (false, Some(_)) => "Passphrase set",
        (true, Some(_)) => "Passphrase changed",
        (_, None) => "The profile has no passphrase. Only the folder's permissions protect it.",
    })?;
    out.line(
        "Existing backups are unchanged and still open as before: make a new backup, then delete \
         the old ones.",
    )
}
