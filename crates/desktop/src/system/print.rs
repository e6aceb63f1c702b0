//! Paper, through the desktop's own print dialog.
//!
//! The portal is handed a page and asks for the printer. Where there is none, the
//! page is opened in the program that shows such files, which can print it.

use std::collections::HashMap;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use zbus::zvariant::{Fd, OwnedValue, Value};
use zbus::{Connection, block_on};

use super::{aside, portal};

const PRINT: &str = "org.freedesktop.portal.Print";
/// Opens a file with the program that people chose for its kind.
pub(super) const OPENER: &str = "xdg-open";

/// What came of a page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Printed {
    /// The printer has it.
    Sent,
    /// Somebody closed the dialog.
    Cancelled,
    /// It is open in another program, and stays in this file.
    Opened(PathBuf),
    /// Nothing here prints or shows it: it is in this file.
    Saved(PathBuf),
}

/// Prints `pdf`. `file` is where it lies meanwhile, and stays if another program
/// has to show it; such programs often see no hidden folders.
///
/// `then` is called on another thread, with an error when the file cannot be
/// written.
pub fn print(
    pdf: Vec<u8>,
    title: String,
    file: PathBuf,
    then: impl FnOnce(io::Result<Printed>) + Send + 'static,
) {
    aside("print", move || then(print_now(&pdf, &title, &file, OPENER)));
}

fn print_now(pdf: &[u8], title: &str, file: &Path, opener: &str) -> io::Result<Printed> {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(true).mode(0o600).open(file)?.write_all(pdf)?;
    let done = match block_on(ask(title, File::open(file)?)) {
        Ok(portal::Answer::Given(_)) => Printed::Sent,
        Ok(portal::Answer::Closed) => Printed::Cancelled,
        Err(error) => {
            tracing::debug!(%error, "printing through the portal failed");
            return Ok(open(file, opener));
        }
    };
    // The printer has its own copy.
    fs::remove_file(file)?;
    Ok(done)
}

async fn ask(title: &str, page: File) -> zbus::Result<portal::Answer> {
    let bus = Connection::session().await?;
    // No window is named: the dialog stands for itself.
    let window = "";
    let nothing = HashMap::<&str, Value<'_>>::new;
    let settings = portal::ask(&bus, PRINT, "PreparePrint", |options| {
        (window, title, nothing(), nothing(), options)
    });
    let portal::Answer::Given(settings) = settings.await? else {
        return Ok(portal::Answer::Closed);
    };
    let token = settings.get("token").map(OwnedValue::try_clone).transpose()?;
    portal::ask(&bus, PRINT, "Print", |mut options| {
        options.extend(token.map(|token| ("token", Value::from(token))));
        (window, title, Fd::from(std::os::fd::OwnedFd::from(page)), options)
    })
    .await
}

pub(super) fn open(file: &Path, opener: &str) -> Printed {
    let mut command = Command::new(opener);
    command.arg(file).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    match command.status() {
        Ok(status) if status.success() => Printed::Opened(file.into()),
        _ => Printed::Saved(file.into()),
    }
}

#[cfg(test)]
mod tests;
