//! `tortalk recovery`, and the sheet that `init` shows.

use std::io::{self, BufRead as _, IsTerminal as _, Read as _, Write as _};

use serde_json::json;
use tortalk_client::profiles;
use tortalk_node::control::client::Client;
use tortalk_node::entropy::OsEntropy;
use tortalk_node::invite::Invite;
use tortalk_node::profile::{Profile, RecoveryError};
use tortalk_node::recovery::Code;

use crate::args::Recovery;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, Style};
use crate::progress;

/// What is left to do after a device was lost.
pub(crate) const RECOGNISED: &str =
    "Add your contacts by their addresses, or meet them: their torTalk recognises you.";
/// More than any code with spaces in it.
const LINE_BYTES_MAX: u64 = 4096;

pub(crate) async fn recovery(context: &Context, command: Option<Recovery>) -> Result<(), Failure> {
    // Said before anybody types a code.
    if Client::connect(&context.dir).await.is_ok() {
        let line = "torTalk runs on this profile: end it, then try again";
        return Err(Failure::new(Exit::Profile, line));
    }
    let out = context.out;
    let mut profile = profiles::open(&context.dir, context.asking())?;
    match command.unwrap_or(Recovery::Status) {
        Recovery::Status if out.is_json() => {
            out.object(&json!({ "recovery": profile.has_recovery() }))
        }
        Recovery::Status if profile.has_recovery() => {
            out.line("There is a recovery code for this profile.")?;
            out.line("Whether your sheet is the right one: `tortalk recovery check`")
        }
        Recovery::Status => out.line(
            "There is no recovery code for this profile: if its key is lost or stolen, you have to \
             tell each contact yourself. Make one with `tortalk recovery new`",
        ),
        Recovery::New { replace } => {
            if profile.has_recovery() && !replace {
                let line = "there is a recovery code for this profile, and contacts who have seen \
                            it believe no other: keep its sheet. If that is gone, `tortalk \
                            recovery new --replace` makes one for those who become contacts later";
                return Err(Failure::new(Exit::Profile, line));
            }
            let code = profile.make_recovery(&mut OsEntropy)?;
            if out.is_json() {
                return out.object(&json!({ "recovery_code": *code.to_text() }));
            }
            sheet(out, &code, &profile.bare_address())?;
            out.line("Your contacts' torTalk learns of it when yours runs the next time.")
        }
        Recovery::Check => {
            let is_right = profile.is_own_code(&ask()?);
            if out.is_json() {
                return out.object(&json!({ "right": is_right }));
            }
            if is_right {
                return out.line("This is the recovery code of this profile.");
            }
            let line = "this is another profile's recovery code: look for the right sheet";
            Err(Failure::new(Exit::Data, line))
        }
        Recovery::Lost { address } => {
            let (earlier, code) = lost(&address)?;
            let own = profile.come_after(earlier.identity(), &code, &mut OsEntropy)?;
            if out.is_json() {
                let own = own.map(|code| code.to_text().to_string());
                return out.object(&json!({ "recovery_code": own }));
            }
            if let Some(own) = own {
                sheet(out, &own, &profile.bare_address())?;
            }
            out.line(RECOGNISED)
        }
        Recovery::Stolen { text } => stolen(out, profile, &text),
    }
}

/// Goes on with another key. The new sheet is there before anything changes, so that nobody is
/// left without one who ends the program in the middle.
fn stolen(out: Output, profile: Profile, text: &str) -> Result<(), Failure> {
    if !profile.has_recovery() {
        return Err(RecoveryError::None.into());
    }
    if io::stdin().is_terminal() && !out.is_json() {
        out.line("You will have another key. Your contacts and messages stay, your contacts are")?;
        out.line("told, and whoever has the old key is refused. Nothing changes before you have")?;
        out.line("typed the recovery code of your sheet; Ctrl-C ends this.")?;
    }
    let next = profile.next_person(&ask()?, text, &mut OsEntropy)?;
    let address = next.bare_address();
    if out.is_json() {
        out.object(&json!({
            "identity": next.identity().to_string(),
            "address": address,
            "recovery_code": *next.code().to_text(),
        }))?;
    } else {
        out.line("")?;
        out.line("This is the new sheet, for the key that you get now.")?;
        sheet(out, next.code(), &address)?;
    }
    progress::show_key_change(out, |report| {
        profiles::rotate_identity(profile, next, report).map_err(Failure::from)
    })?;
    if out.is_json() {
        return Ok(());
    }
    out.line("Done: you have another key. Burn the old sheet, it is of no use any more.")?;
    out.line(
        "Now start torTalk as always, for example with `tortalk run`: your contacts are told",
    )?;
    out.line("then, and refuse whoever has the old key.")?;
    out.line("A contact accepts at most one new key from you per hour.")?;
    out.line("If the thief may know your passphrase, or you have none: `tortalk passphrase set`")
}

/// What is to be on paper.
pub(crate) fn sheet(out: Output, code: &Code, address: &str) -> Result<(), Failure> {
    out.line("")?;
    out.line(&out.paint(Style::Strong, "Write this down or print it, and keep it safe:"))?;
    out.line(&format!("  recovery code  {}", *code.to_text()))?;
    out.line(&format!("  my address     {address}"))?;
    out.line(&out.paint(
        Style::Faint,
        "If your device is lost or your key is stolen, it shows your contacts that you are you.",
    ))?;
    out.line(&out.paint(
        Style::Faint,
        "Whoever finds it can take your place: not in one bag with the device. It is shown once.",
    ))?;
    out.line("")
}

/// Whose address `--lost` is, and the code for them.
pub(crate) fn lost(address: &str) -> Result<(Invite, Code), Failure> {
    let lost =
        Invite::find(address).map_err(|error| Failure::new(Exit::Data, error.to_string()))?;
    Ok((lost, ask()?))
}

/// The code, typed or from a pipe.
fn ask() -> Result<Code, Failure> {
    if io::stdin().is_terminal() {
        // Who does not see this can type it all the same.
        let _shown = write!(io::stderr(), "Recovery code: ");
    }
    let mut line = String::with_capacity(LINE_BYTES_MAX as usize);
    io::stdin().lock().take(LINE_BYTES_MAX).read_line(&mut line).map_err(|error| {
        Failure::world(format!("the recovery code cannot be read ({error}): type it again"))
    })?;
    if line.trim().is_empty() {
        let line = "no recovery code was given: type what stands on your sheet, or pipe it in";
        return Err(Failure::new(Exit::Data, line));
    }
    Code::typed(line).map_err(|error| Failure::new(Exit::Data, error.to_string()))
}
