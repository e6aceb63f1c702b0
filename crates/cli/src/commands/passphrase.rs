//! `tortalk passphrase`

use serde_json::json;
use tortalk_client::profiles::{self, Profile, ProtectedBy, key_store};
use tortalk_client::strings;
use tortalk_node::control::client::Client;
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::generate_code;

use crate::args::Passphrase;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::{output, passphrase, progress, recovery_code};

const OLD_BACKUPS: &str = "Existing backups are unchanged and still open as before: make a new \
                           backup, then delete the old ones.";

pub(crate) async fn passphrase(context: &Context, command: Passphrase) -> Result<(), Failure> {
    // Check this before prompting for a passphrase.
    if Client::connect(&context.dir).await.is_ok() {
        let line = "torTalk is running on this profile: stop it, then change the passphrase";
        return Err(Failure::new(Exit::Profile, line));
    }
    let profile = context.open_profile()?;
    let before = profile.protected_by();
    let new = match command {
        Passphrase::Set { new_passphrase_file: Some(file) } => Some(passphrase::from_file(&file)?),
        Passphrase::Set { new_passphrase_file: None } => match &context.passphrase_file {
            // The profile had no passphrase, so the file holds the new one.
            Some(file) if before == ProtectedBy::Nothing => Some(passphrase::from_file(file)?),
            _ => Some(passphrase::ask_for_new()?),
        },
        Passphrase::Remove => None,
        Passphrase::KeyStore => return use_key_store(context, profile),
    };
    let out = context.out;
    progress::show_key_change(out, |report| {
        profiles::change_passphrase(profile, new.as_ref(), report).map_err(Failure::from)
    })?;
    if new.is_some() {
        warn_of_copies(context);
    }
    if out.is_json() {
        return out.object(&json!({ "passphrase": new.is_some() }));
    }
    out.line(match (before == ProtectedBy::Passphrase, &new) {
        (false, Some(_)) => "Passphrase set",
        (true, Some(_)) => "Passphrase changed",
        (_, None) => "The profile has no passphrase. Only the folder's permissions protect it.",
    })?;
    out.line(OLD_BACKUPS)
}

fn use_key_store(context: &Context, profile: Profile) -> Result<(), Failure> {
    let (out, is_new) = (context.out, !profile.has_recovery());
    key_store::check().map_err(profiles::ProtectError::from)?;
    let code = if is_new { generate_code(&mut OsEntropy) } else { recovery_code::read()? };
    if is_new {
        super::recovery::show_new_code(out, &code, &profile)?;
    } else if !profile.is_own_code(&code) {
        let line = "this is not the profile's recovery code, so nothing has changed: check your \
                    latest sheet, or make another with `tortalk recovery new --replace`";
        return Err(Failure::new(Exit::Data, line));
    }
    progress::show_key_change(out, |report| {
        profiles::use_key_store(profile, &code, report).map_err(Failure::from)
    })?;
    warn_of_copies(context);
    if out.is_json() {
        return out.object(&json!({ "passphrase": false, "protection": "key_store" }));
    }
    out.line("The system's key store protects the profile. Without it, only the recovery code")?;
    out.line("opens your chats, so keep the sheet, away from this computer.")?;
    out.line(OLD_BACKUPS)
}

fn warn_of_copies(context: &Context) {
    let unprotected = profiles::unprotected_copies(&context.dir);
    for copy in profiles::copies_before_restore(&context.dir) {
        output::warn(&if unprotected.contains(&copy) {
            strings::unprotected_copy(&copy)
        } else {
            strings::copy_with_own_passphrase(&copy)
        });
    }
}
