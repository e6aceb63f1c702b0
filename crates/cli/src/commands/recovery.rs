//! `tortalk recovery`, and the recovery sheet that `init` shows.

use std::io::{self, IsTerminal as _};

use serde_json::json;
use tortalk_client::profiles::{self, ProtectedBy, key_store};
use tortalk_node::control::client::Client;
use tortalk_node::entropy::OsEntropy;
use tortalk_node::invite::Invite;
use tortalk_node::profile::{Profile, RecoveryError, generate_code};
use tortalk_node::recovery::Code;

use crate::args::Recovery;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, Style};
use crate::{progress, recovery_code};

/// The next step for the user after recovering from a lost device.
pub(crate) const RECOGNISED: &str = "The code is saved, but only your contacts can check that it \
    belongs to this invite. Add them with their invites, or meet them on a network. Their torTalk \
    will recognise you only if the code is from your latest sheet. If the code was wrong, run \
    `tortalk recovery lost` again with the same invite. If the sheet was an older one, create a \
    new profile with the latest. Earlier backups do not hold this recovery: make a new one with \
    `tortalk backup`.";

pub(crate) async fn recovery(context: &Context, command: Option<Recovery>) -> Result<(), Failure> {
    // Check this before the user types a code.
    if Client::connect(&context.dir).await.is_ok() {
        let line = "torTalk is running on this profile: stop it, then try again";
        return Err(Failure::new(Exit::Profile, line));
    }
    let out = context.out;
    let mut profile = profiles::open(&context.dir, context.passphrase_source())?;
    match command.unwrap_or(Recovery::Status) {
        Recovery::Status if out.is_json() => {
            out.object(&json!({ "recovery": profile.has_recovery() }))
        }
        Recovery::Status if profile.has_recovery() => {
            out.line("This profile has a recovery code.")?;
            out.line("To check that your recovery sheet matches, run `tortalk recovery check`.")
        }
        Recovery::Status => out.line(
            "This profile has no recovery code. If its key is lost or stolen, you will have to \
             tell each contact yourself. Create a code with `tortalk recovery new`.",
        ),
        Recovery::New { replace } => {
            if profile.has_recovery() && !replace {
                let line = "this profile already has a recovery code, and contacts who know of it \
                            accept no other: keep its recovery sheet. If the sheet is lost, \
                            `tortalk recovery new --replace` creates a code that only future \
                            contacts accept";
                return Err(Failure::new(Exit::Profile, line));
            }
            let had_code = profile.has_recovery();
            if matches!(profile.protected_by(), ProtectedBy::KeyStore(_)) {
                key_store::check().map_err(profiles::ProtectError::from)?;
                let code = generate_code(&mut OsEntropy);
                show_new_code(out, &code, &profile)?;
                progress::show_key_change(out, |report| {
                    profiles::set_recovery(profile, &code, report).map_err(Failure::from)
                })?;
            } else {
                let code = profile.make_recovery(&mut OsEntropy)?;
                print_code(out, &code, &profile)?;
            }
            if out.is_json() {
                return Ok(());
            }
            out.line(
                "Earlier backups do not accept this code: make a new one with `tortalk backup`.",
            )?;
            out.line(if had_code {
                "Only future contacts accept this code. Your present contacts still accept the \
                 previous sheet, which you can use only with `tortalk init --lost`."
            } else {
                "Your contacts will be updated the next time torTalk runs. If you restored a \
                 backup that is older than your last sheet, keep that sheet: they accept only its \
                 code."
            })
        }
        Recovery::Check => {
            let is_right = profile.is_own_code(&recovery_code::read()?);
            if out.is_json() {
                return out.object(&json!({ "right": is_right }));
            }
            if is_right {
                return out.line("The recovery code matches this profile.");
            }
            let line = "this recovery code was replaced or belongs to another profile: check that \
                        you have the right recovery sheet; if the profile was restored from a \
                        backup that is older than the sheet, use the sheet with \
                        `tortalk init --lost`";
            Err(Failure::new(Exit::Data, line))
        }
        Recovery::Lost { address } => {
            let (earlier, code) = read_lost_identity(&address)?;
            let own = profile.claim_succession(earlier.identity(), &code, &mut OsEntropy)?;
            if out.is_json() {
                let own = own.map(|code| code.to_text().to_string());
                return out.object(&json!({ "recovery_code": own }));
            }
            if let Some(own) = own {
                print_sheet(out, &own, &profile.bare_address())?;
            }
            out.line(RECOGNISED)
        }
        Recovery::Stolen { text } => replace_stolen_key(out, profile, &text),
    }
}

/// Replaces a stolen key. The new sheet is printed before anything changes, so that an interruption
/// cannot leave the user without one.
fn replace_stolen_key(out: Output, profile: Profile, text: &str) -> Result<(), Failure> {
    if !profile.has_recovery() {
        return Err(RecoveryError::None.into());
    }
    if io::stdin().is_terminal() && !out.is_json() {
        out.line("This replaces your key. You keep your contacts and messages, and your contacts")?;
        out.line(
            "are notified. Nothing changes until you enter the code from your recovery sheet.",
        )?;
        out.line("Press Ctrl-C to cancel.")?;
    }
    let next = profile.prepare_successor(&recovery_code::read()?, text, &mut OsEntropy)?;
    let address = next.bare_address();
    let uses_key_store = matches!(profile.protected_by(), ProtectedBy::KeyStore(_));
    let printed = if out.is_json() {
        out.object(&json!({
            "identity": next.identity().to_string(),
            "address": address,
            "recovery_code": *next.code().to_text(),
        }))
    } else {
        out.line("\nThis is the recovery sheet for your new key.")
            .and_then(|()| print_sheet(out, next.code(), &address))
    };
    // A closed pipe normally ends a command quietly, which here would pass for success.
    printed.map_err(|_| {
        Failure::environment("cannot print the new recovery sheet, so your key was not replaced")
    })?;
    progress::show_key_change(out, |report| {
        profiles::rotate_identity(profile, next, report).map_err(Failure::from)
    })?;
    if out.is_json() {
        return Ok(());
    }
    out.line("Your key has been replaced. Destroy the old recovery sheet: it is no longer valid.")?;
    out.line("Earlier backups hold the old key: make a new one with `tortalk backup`.")?;
    out.line(
        "Now start torTalk as usual, for example with `tortalk run`, to notify your contacts.",
    )?;
    out.line("Those who know the code that you entered switch to the new key and reject the old")?;
    out.line("one. The others get a contact request: ask them to accept it and to remove the old")?;
    out.line("contact. `tortalk status` lists those who have not answered yet.")?;
    out.line("With Safety on, a contact request needs a relay or a network that you both trust.")?;
    if uses_key_store {
        return out.line("The key in the system's key store was replaced too.");
    }
    out.line("If you have no passphrase, or the thief may know it, run `tortalk passphrase set`.")
}

/// Shows a code before the profile depends on it, so that no interruption leaves the user without.
pub(super) fn show_new_code(out: Output, code: &Code, profile: &Profile) -> Result<(), Failure> {
    let line = "cannot print the new recovery sheet, so nothing has changed";
    print_code(out, code, profile).map_err(|_| Failure::environment(line))
}

fn print_code(out: Output, code: &Code, profile: &Profile) -> Result<(), Failure> {
    if out.is_json() {
        return out.object(&json!({ "recovery_code": *code.to_text() }));
    }
    print_sheet(out, code, &profile.bare_address())
}

/// Prints the recovery sheet.
pub(crate) fn print_sheet(out: Output, code: &Code, address: &str) -> Result<(), Failure> {
    out.line("")?;
    out.line(&out.paint(Style::Strong, "Write this down or print it, and keep it safe:"))?;
    out.line(&format!("  recovery code  {}", *code.to_text()))?;
    out.line(&format!("  my invite      {address}"))?;
    out.line(&out.paint(
        Style::Faint,
        "If your device is lost or your key is stolen, this code proves your identity to your \
         contacts.",
    ))?;
    out.line(&out.paint(
        Style::Faint,
        "Anyone who has it can impersonate you, so keep it away from the device. It is shown only \
         once.",
    ))?;
    out.line("")
}

/// Parses the invite given to `--lost` and prompts for its recovery code.
pub(crate) fn read_lost_identity(address: &str) -> Result<(Invite, Code), Failure> {
    let lost =
        Invite::find(address).map_err(|error| Failure::new(Exit::Data, error.to_string()))?;
    Ok((lost, recovery_code::read()?))
}
