//! `tortalk backup` and `tortalk restore`

use std::fs::File;
use std::ops::ControlFlow;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use serde_json::{Value, json};
use tortalk_client::devices;
use tortalk_client::profiles::{
    NoPassphrase, OpenProfileError, Passphrase, PassphraseAttempt, given, key_store_secret,
};
use tortalk_client::system::stop_signal;
use tortalk_client::time_format::day_and_time;
use tortalk_node::Clock;
use tortalk_node::control::client::Client;
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::backup::{
    self, BackupError, BackupKey, BackupReader, BackupSource, Existing, Observer, Outbox, Restored,
    Step, Summary, Unsent,
};
use tortalk_node::profile::strength;
use tortalk_node::profile::{Argon2Cost, needs_passphrase};

use crate::args::{Backup, Restore};
use crate::context::{Context, PASSPHRASE_ATTEMPTS};
use crate::exit::{Exit, Failure};
use crate::output::{self, Output, ProgressLine, Style};
use crate::{passphrase, text};

/// Below this size every step is too short for a progress display.
const NOTICEABLE_BYTES: u64 = 8 * 1024 * 1024;
/// Keeps the output short where each step is a line of its own.
const PERCENT_STEP: u8 = 10;

const WEAK: &str = "This passphrase is easy to guess, and anyone who guesses it can read the \
                    backup and act as you. Use several unrelated words.";

const OF_LINKED_DEVICE: &str = "This backup is of a linked device, so a restored profile can only \
                                be read. Only a backup of your main device has your key.";

pub(crate) fn backup(context: &Context, args: &Backup) -> Result<(), Failure> {
    let (file, existing) = (args.file.as_path(), existing(args.replace));
    refuse_stream(file)?;
    // Check this before prompting for a passphrase.
    BackupSource::check_target(&context.dir, file, existing)?;
    let (source, of_profile) = unlock_profile(context)?;
    let passphrase = match (&args.backup_passphrase_file, &context.passphrase_file, of_profile) {
        (Some(path), ..) | (None, Some(path), None) => passphrase::from_file(path)?,
        (None, Some(_), Some(of_profile)) => of_profile,
        (None, None, _) => {
            require_terminal()?;
            improve(context.out, passphrase::ask_twice("Passphrase for the backup")?)?
        }
    };
    let (out, now) = (context.out, Clock::system().wall());
    let summary = with_progress(out, |observer| {
        source.write(file, existing, (&passphrase, Argon2Cost::DEFAULT), now, observer)
    })?;
    if out.is_json() {
        let mut object = object(file, &summary);
        object["weak_passphrase"] = json!(passphrase.is_weak());
        object["lost"] = lost_json(&summary);
        mark_linked_device(&mut object, &summary);
        return out.object(&object);
    }
    let result = if summary.lost.is_empty() { "Saved and verified" } else { "Saved, with losses," };
    out.line(&format!("{result} {} ({})", shown(file), size(summary.bytes)))?;
    warn_of_losses(&summary);
    if summary.is_of_linked_device {
        out.line(&out.paint(Style::Waiting, OF_LINKED_DEVICE))?;
    }
    if passphrase.is_weak() {
        out.line(&out.paint(Style::Waiting, WEAK))?;
    }
    out.line(
        "It does not contain disappearing messages, or files outside the profile, such as those \
         over 64 MiB that you have sent.",
    )?;
    out.line(
        "Keep the file away from this computer. Without its passphrase it cannot be restored.",
    )?;
    if summary.had_passphrase {
        out.line("A profile that is restored from it opens with the backup's passphrase.")?;
    }
    Ok(())
}

pub(crate) async fn restore(context: &Context, args: &Restore) -> Result<(), Failure> {
    let (out, dir, file) = (context.out, &context.dir, args.file.as_path());
    let existing = if args.force { Existing::Force } else { existing(args.replace) };
    refuse_stream(file)?;
    // Check these before prompting for a passphrase.
    let reader = BackupReader::open(file)?;
    if !args.check
        && backup::check_destination(dir, existing)?
        && Client::connect(dir).await.is_ok()
    {
        let line = "torTalk is running on this profile: stop it, then restore the backup";
        return Err(Failure::new(Exit::Profile, line));
    }
    if !args.check && devices::restore_offers_linking(dir) && prefers_linking(out)? {
        return out.line(
            "Nothing was restored. Run `tortalk devices link` on that device, or choose “Link a \
             device” in its settings. Then run `tortalk devices join` here.",
        );
    }
    let stored_key = (!args.check).then(|| key_store_secret(dir, given(None)).ok()?).flatten();
    // The key history of a profile that stays locked cannot be checked.
    let stays_locked = stored_key.is_none() && needs_passphrase(dir) == Ok(true);
    if existing == Existing::Replace && !out.is_json() && stays_locked {
        let line = "If you have replaced your key since this backup (`tortalk recovery stolen` or \
                    `lost`), it restores the old key, which your contacts refuse.";
        out.line(&out.paint(Style::Waiting, line))?;
    }
    let (of_backup, of_profile) = match &args.backup_passphrase_file {
        Some(path) => (Some(path), context.passphrase_file.as_ref()),
        None => (context.passphrase_file.as_ref(), None),
    };
    let key = match of_backup {
        Some(path) => reader.unlock(&passphrase::from_file(path)?)?,
        None => ask_for_key(&reader)?,
    };
    if args.check {
        let summary = with_progress(out, |observer| reader.check(&key, observer))?;
        return if out.is_json() {
            out.object(&object(file, &summary))
        } else {
            out.line(&format!("The backup is intact: {}", describe(&summary)))?;
            out.line("Only a restore names attachments that were already lost when it was made.")
        };
    }
    let own = of_profile.map(|path| passphrase::from_file(path)).transpose()?;
    let run = |reader: BackupReader<File>, outbox| {
        let reader =
            reader.with_existing_passphrase(stored_key.as_ref().map(Passphrase::duplicate));
        with_progress(out, |observer| {
            Ok(reader.with_outbox(outbox).restore(&key, (dir, existing), own.as_ref(), observer))
        })
    };
    let outbox = if args.cancel_unsent {
        Outbox::SendOnly(Vec::new())
    } else if super::can_ask(out) {
        Outbox::Review
    } else {
        Outbox::Send
    };
    let restored = match run(reader, outbox)? {
        Err(BackupError::Unreviewed(unsent)) => {
            run(BackupReader::open(file)?, review(out, &unsent)?)?
        }
        done => done,
    }?;
    if out.is_json() {
        let mut object = object(file, &restored.summary);
        object["passphrase"] = json!(restored.has_passphrase);
        object["lost"] = lost_json(&restored.summary);
        mark_linked_device(&mut object, &restored.summary);
        object["unsent"] = restored.unsent.iter().map(|one| one.message_id.to_string()).collect();
        object["undone"] = json!(["blocks", "invite", "timers"]);
        object["profile"] = json!(dir.display().to_string());
        object["aside"] = json!(restored.aside.map(|path| path.display().to_string()));
        return out.object(&object);
    }
    print_restored(out, dir, &restored, own.as_ref())
}

/// Asks on a terminal whether the device that made the backup is still in use. A phone cannot link
/// others, so its profile moves here.
fn prefers_linking(out: Output) -> Result<bool, Failure> {
    let question = "A restored profile must not run on two devices, because each would miss \
                    messages. Linked devices both get everything.\nWill you keep using the device \
                    that made this backup? If it is a phone, answer “phone”. [y/N] ";
    Ok(matches!(super::ask(out, question)?.as_deref(), Some("y" | "yes")))
}

/// Offers a generated passphrase in place of a weak one.
fn improve(out: Output, typed: Passphrase) -> Result<Passphrase, Failure> {
    if !typed.is_weak() || !super::can_ask(out) {
        return Ok(typed);
    }
    let strong = strength::generate(&mut OsEntropy);
    out.line(&out.paint(Style::Waiting, WEAK))?;
    let question = format!("Use {} instead? Write it down first, with its dashes.", *strong);
    let is_taken = super::yes_or_no(out, &question)? == Some(true);
    out.line(if is_taken {
        "Using the generated passphrase."
    } else {
        "Keeping your passphrase."
    })?;
    Ok(Passphrase::new(String::clone(&strong)).filter(|_| is_taken).unwrap_or(typed))
}

/// Asks which undelivered messages are still wanted.
fn review(out: Output, unsent: &[Unsent]) -> Result<Outbox, Failure> {
    out.line("These had not arrived when the backup was made. You may have withdrawn them since:")?;
    for (one, number) in unsent.iter().zip(1..) {
        out.line(&text::one_line(&format!("{number}. To {}: {}", one.to, one.summary)))?;
    }
    loop {
        let answer =
            super::ask(out, "Send which of them? [all, none, or numbers] ")?.unwrap_or_default();
        let chosen =
            |word: &str| Some(unsent.get(word.parse::<usize>().ok()?.checked_sub(1)?)?.message_id);
        match answer.as_str() {
            "" => return Err(BackupError::Cancelled.into()),
            "a" | "all" => return Ok(Outbox::Send),
            "n" | "no" | "none" => return Ok(Outbox::SendOnly(Vec::new())),
            list => {
                match list.split([' ', ',']).filter(|word| !word.is_empty()).map(chosen).collect() {
                    Some(ids) => return Ok(Outbox::SendOnly(ids)),
                    None => output::warn(&format!(
                        "enter all, none, or numbers from 1 to {}",
                        unsent.len()
                    )),
                }
            }
        }
    }
}

fn warn_of_losses(summary: &Summary) {
    if !summary.lost.is_empty() {
        output::warn(&format!(
            "the backup lacks these files, which were missing or damaged: {}",
            backup::list_lost_files(&summary.lost)
        ));
    }
}

fn mark_linked_device(object: &mut Value, summary: &Summary) {
    if summary.is_of_linked_device {
        object["linked_device"] = json!(true);
    }
}

fn lost_json(summary: &Summary) -> Value {
    summary
        .lost
        .iter()
        .map(|file| json!({ "message_id": file.message_id.to_string(), "name": file.name }))
        .collect()
}

fn print_restored(
    out: Output,
    dir: &Path,
    restored: &Restored,
    own: Option<&Passphrase>,
) -> Result<(), Failure> {
    out.line(&format!("Restored {} into {}", describe(&restored.summary), shown(dir)))?;
    if let Some(aside) = &restored.aside {
        let what = if aside.is_dir() { "profile was" } else { "settings were" };
        out.line(&format!("The previous {what} moved to {}", shown(aside)))?;
    }
    out.line(match (own, restored.has_passphrase) {
        (Some(_), _) => "The profile opens with the passphrase from --passphrase-file.",
        (None, true) => {
            "The profile now opens with the backup's passphrase. To change that, run `tortalk \
             passphrase set`."
        }
        (None, false) => "The profile has no passphrase. Set one with `tortalk passphrase set`.",
    })?;
    if restored.paths_reset {
        out.line(
            "The identity and the database are in the profile's folder now: identity.path and \
             storage.path were reset.",
        )?;
    }
    if restored.safety_kept {
        out.line(
            "Safety was off in the backup, and stays on because the previous settings had it on \
             or could not be read.",
        )?;
    }
    if restored.summary.is_of_linked_device {
        warn_of_losses(&restored.summary);
        return out.line(OF_LINKED_DEVICE);
    }
    out.line(
        "A restore unlinks all devices. Link them, or your phone, with `tortalk devices link`.",
    )?;
    out.line(
        "Later changes are undone: repeat any block or removal of a contact, and run `tortalk \
         address --new` if you had replaced your invite. A newer recovery sheet does not match \
         this profile, but keep it: your contacts will not accept a new one in its place.",
    )?;
    out.line(
        "Timers for disappearing messages are as they were in the backup until the contact is \
         reached: check them before you write.",
    )?;
    for one in &restored.unsent {
        let id = one.message_id.to_string();
        out.line(&text::one_line(&format!(
            "Message {id:.8} to {} had not arrived, and will be sent.",
            one.to
        )))?;
    }
    warn_of_losses(&restored.summary);
    out.line(if restored.is_identity_replaced {
        "Your contacts refuse the restored key, so you cannot message each other. Use a newer \
         backup."
    } else {
        "When torTalk next runs, it will ask your contacts to resend newer messages that were \
         delivered in the last 7 days."
    })?;
    out.line(
        "Your later private messages are not restored. Do not run another copy of this profile.",
    )
}

/// Unlocks the profile, and returns its passphrase if it has one.
fn unlock_profile(context: &Context) -> Result<(BackupSource, Option<Passphrase>), Failure> {
    let (mut ask, mut known) = (context.passphrase_source(), None);
    // The stored key is no passphrase, and must not become the backup's.
    if let Some(secret) = key_store_secret(&context.dir, &mut ask)? {
        return Ok((BackupSource::open(&context.dir, Some(&secret))?, None));
    }
    loop {
        let error = match BackupSource::open(&context.dir, known.as_ref()) {
            Ok(source) => return Ok((source, known)),
            Err(BackupError::Profile(error)) => OpenProfileError::from(*error),
            Err(error) => return Err(error.into()),
        };
        let attempt = match error {
            OpenProfileError::NeedsPassphrase { .. } => PassphraseAttempt::First,
            OpenProfileError::WrongPassphrase { .. } => PassphraseAttempt::Again,
            _ => return Err(error.into()),
        };
        known = Some(ask(attempt).map_err(|reason| match reason {
            NoPassphrase::None => error,
            NoPassphrase::Failed(line) => OpenProfileError::NotAsked(line),
        })?);
    }
}

fn ask_for_key(reader: &BackupReader<File>) -> Result<BackupKey, Failure> {
    require_terminal()?;
    let attempt = || passphrase::ask("Passphrase of the backup").map(|typed| reader.unlock(&typed));
    for _ in 1..PASSPHRASE_ATTEMPTS {
        match attempt()? {
            Ok(key) => return Ok(key),
            Err(_) => output::warn("the backup's passphrase is wrong: try again"),
        }
    }
    Ok(attempt()??)
}

fn require_terminal() -> Result<(), Failure> {
    let line = "no terminal to prompt for the backup's passphrase: provide it with \
                --backup-passphrase-file";
    if passphrase::is_interactive() { Ok(()) } else { Err(Failure::new(Exit::Passphrase, line)) }
}

/// Other commands take `-` for a standard stream, so it must not become a file's name.
fn refuse_stream(file: &Path) -> Result<(), Failure> {
    let line = "a backup cannot be `-`: give the name of a file";
    if file == Path::new("-") { Err(Failure::new(Exit::Usage, line)) } else { Ok(()) }
}

/// Runs `work` and shows its progress, unless the output is JSON or the profile is small. A signal
/// cancels it, so that its temporary files are removed.
fn with_progress<T>(
    out: Output,
    work: impl FnOnce(Observer<'_>) -> Result<T, BackupError>,
) -> Result<T, Failure> {
    let cancelled = Arc::new(AtomicBool::new(false));
    if let Ok(stop) = stop_signal() {
        let cancelled = Arc::clone(&cancelled);
        tokio::spawn(async move {
            stop.await;
            cancelled.store(true, Ordering::Relaxed);
        });
    }
    let mut live = ProgressLine::new(out);
    let outcome = work(&mut |progress| {
        if !out.is_json() && progress.total >= NOTICEABLE_BYTES {
            let percent = progress.percent() - progress.percent() % PERCENT_STEP;
            let line = match progress.step {
                Step::Copying => format!("Copying your messages: {percent} %"),
                Step::Writing => format!("Writing the backup: {percent} %"),
                Step::Verifying => format!("Verifying the backup: {percent} %"),
                Step::Restoring => format!("Restoring your messages: {percent} %"),
                _ => "Checking your messages".to_owned(),
            };
            // A closed output must not interrupt the work; the next line reports it.
            let _unwritten = live.show(&line, Style::Waiting);
        }
        if cancelled.load(Ordering::Relaxed) {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        }
    });
    let _unwritten = live.end();
    Ok(outcome?)
}

const fn existing(replace: bool) -> Existing {
    if replace { Existing::Replace } else { Existing::Keep }
}

fn object(file: &Path, summary: &Summary) -> Value {
    json!({
        "file": file.display().to_string(),
        "bytes": summary.bytes,
        "created_at": summary.created.0,
        "identity": summary.identity.to_string(),
        "name": summary.name,
        "passphrase": summary.had_passphrase,
    })
}

fn describe(summary: &Summary) -> String {
    let owner = match summary.name.as_str() {
        "" => text::digits(&summary.identity.to_string()),
        name => text::one_line(name),
    };
    format!("the profile of {owner} as of {}", day_and_time(summary.created.0))
}

fn shown(path: &Path) -> String {
    text::one_line(&path.display().to_string())
}

fn size(bytes: u64) -> String {
    match bytes {
        ..10_000_000 => format!("{} kB", bytes.div_ceil(1000)),
        _ => format!("{} MB", bytes.div_ceil(1_000_000)),
    }
}
