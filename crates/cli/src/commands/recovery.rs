//! `tortalk recovery`, and the recovery sheet that `init` shows.

use std::io::{self, IsTerminal as _};

use serde_json::json;
use tortalk_client::profiles::{self, ProtectedBy, key_store};
use tortalk_node::control::client::Client;
use tortalk_node::control::protocol::{ErrorKind, RequestError};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::invite::Invite;
use tortalk_node::profile::{Owner, PreparedSuccessor, Profile, RecoveryError, generate_code};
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
    let command = command.unwrap_or(Recovery::Status);
    match profile.owner() {
        Ok(Some(owner)) => return on_linked_device(out, profile, &owner, command),
        // The other commands have no effect on the person if this is a linked device after all.
        Err(error) if matches!(command, Recovery::Lost { .. }) => return Err(error.into()),
        _ => {}
    }
    match command {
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

/// Runs a command on a linked or unlinked device, where it concerns the person's recovery code.
fn on_linked_device(
    out: Output,
    profile: Profile,
    owner: &Owner,
    command: Recovery,
) -> Result<(), Failure> {
    let main_only = |line: &str| Err(RequestError::new(ErrorKind::MainDeviceOnly, line).into());
    let has_code = owner.card.as_ref().is_some_and(|card| card.recovery().is_some());
    match command {
        Recovery::Status if out.is_json() => out.object(&json!({ "recovery": has_code })),
        Recovery::Status => out.line(if has_code {
            "Your main device has a recovery code. If you lose that device, run `tortalk recovery \
             lost` here."
        } else {
            "This device knows of no recovery code. Check with `tortalk recovery` on your main \
             device."
        }),
        Recovery::Check => match owner.has_code(&recovery_code::read()?) {
            Some(is_right) if out.is_json() => out.object(&json!({ "right": is_right })),
            Some(true) => out.line("The recovery code matches your main device."),
            Some(false) => Err(other_code()),
            None => main_only("this device cannot check the code: check it on your main device"),
        },
        Recovery::New { .. } => {
            main_only("only your main device can create a recovery code: run this there")
        }
        Recovery::Stolen { .. } => main_only(
            "only your main device can replace your key: run this there, or `tortalk recovery \
             lost` here if that device is gone",
        ),
        Recovery::Lost { address } => take_over(out, profile, owner, &address),
    }
}

fn other_code() -> Failure {
    let line = "this is not the recovery code of your main device: check that you have its latest \
                recovery sheet";
    Failure::new(Exit::Data, line)
}

/// Makes a linked device the successor of its lost main device.
fn take_over(out: Output, profile: Profile, owner: &Owner, address: &str) -> Result<(), Failure> {
    if io::stdin().is_terminal() && !out.is_json() {
        out.line(
            "This makes this device your main one, with a new key. Your contacts then refuse the \
             old main device and all others. Press Ctrl-C to cancel.",
        )?;
    }
    let (lost, code) = read_lost_identity(address)?;
    if lost.identity() != owner.identity {
        let line = "this is not the invite of this device's main device: give the one on its \
                    recovery sheet";
        return Err(Failure::new(Exit::Data, line));
    }
    let next = owner.prepare_successor(&code, &mut OsEntropy).map_err(|_| other_code())?;
    install_successor(out, profile, next)?;
    if out.is_json() {
        return Ok(());
    }
    out.line(
        "This is now your main device, with its contacts and messages. Start torTalk, for example \
         with `tortalk run`, to notify your contacts. Then link your other devices again, and make \
         a backup with `tortalk backup`.",
    )?;
    out.line(match owner.has_code(&code) {
        Some(_) => "Destroy the old recovery sheet: it is no longer valid.",
        None => {
            "Only your contacts can check the code. If they see you as a stranger, it was wrong: \
             run this again with the right one."
        }
    })
}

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
    let uses_key_store = matches!(profile.protected_by(), ProtectedBy::KeyStore(_));
    install_successor(out, profile, next)?;
    if out.is_json() {
        return Ok(());
    }
    out.line("Your key has been replaced. Destroy the old recovery sheet: it is no longer valid.")?;
    out.line("Any linked devices are unlinked: link them again with `tortalk devices link`.")?;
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

/// Prints the new sheet before anything changes, so that an interruption cannot leave the user
/// without one, and then replaces the key.
fn install_successor(
    out: Output,
    profile: Profile,
    next: PreparedSuccessor,
) -> Result<(), Failure> {
    let address = next.bare_address();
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
    })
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
    if matches!(profile.owner(), Ok(Some(_))) {
        out.line(
            "Write this code down. It opens only this device, and is not your recovery sheet:",
        )?;
        return out.line(&format!("  {}", *code.to_text()));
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
