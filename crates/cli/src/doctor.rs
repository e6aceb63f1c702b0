//! `tortalk doctor`: prints the findings of [`tortalk_client::doctor`] as text or JSON.

use tortalk_client::doctor::{self, Check, Finding, Verdict};
use tortalk_client::profiles::{NoPassphrase, PassphraseAttempt};

use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::{Output, Style};
use crate::passphrase;

/// The hint for supplying a passphrase without a terminal.
const PASSPHRASE_HINT: &str = ": provide it with --passphrase-file";
/// The summary when nothing is wrong but the locked profile could not be checked.
const LOCKED: &str =
    "no problems found, but the profile was not checked because it needs a passphrase";
/// The summary when the only findings that matter are notes about contacts.
const CONTACTS: &str =
    "no problems found on this computer, but messages may not reach every contact";

pub(crate) async fn doctor(context: &Context) -> Result<(), Failure> {
    let can_ask = context.passphrase_file.is_some() || passphrase::is_interactive();
    let mut ask = context.passphrase_source();
    let ask = |asked: PassphraseAttempt| if can_ask { ask(asked) } else { Err(NoPassphrase::None) };
    let mut found = doctor::examine(&context.dir, ask).await;
    let is_locked = |f: &&mut Finding| f.check == Check::Profile && f.verdict == Verdict::Note;
    found.iter_mut().filter(is_locked).for_each(|finding| finding.line.push_str(PASSPHRASE_HINT));
    print_findings(context.out, found)
}

fn print_findings(out: Output, mut found: Vec<Finding>) -> Result<(), Failure> {
    let first = doctor::first_wrong(&found).map(|finding| finding.line.clone());
    if out.is_json() {
        for finding in &found {
            out.object(finding)?;
        }
    } else {
        out.line(&match &first {
            Some(line) => out.paint(Style::Bad, line),
            None if doctor::was_locked(&found) => {
                out.paint(Style::Waiting, &format!("{LOCKED}{PASSPHRASE_HINT}"))
            }
            None if found.iter().any(|finding| finding.check == Check::Contacts) => {
                out.paint(Style::Waiting, CONTACTS)
            }
            None => out.paint(Style::Good, "no problems found"),
        })?;
        found.sort_by_key(|finding| finding.place);
        for finding in &found {
            let (mark, style) = match finding.verdict {
                Verdict::Good => ("ok   ", Style::Good),
                Verdict::Note => ("note ", Style::Waiting),
                Verdict::Wrong => ("ERROR", Style::Bad),
            };
            let (mark, word) = (out.paint(style, mark), finding.check.word());
            out.line(&format!("  {mark} {word:<10} {}", finding.line))?;
        }
    }
    // The problem has already been printed.
    if first.is_some() { Err(Failure::quiet(Exit::Environment)) } else { Ok(()) }
}
