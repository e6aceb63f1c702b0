//! Printing through the desktop's print dialog.
//!
//! The portal receives a page and asks the user for a printer. Without a portal, the page is opened
//! in the default viewer, which can print it.

use std::collections::HashMap;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use zbus::zvariant::{Fd, OwnedValue, Value};
use zbus::{Connection, block_on};

use super::{portal, spawn_named};

const PRINT: &str = "org.freedesktop.portal.Print";
/// The command that opens a file in its default application.
pub(super) const OPENER: &str = "xdg-open";

/// The outcome of printing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PrintOutcome {
    /// The page was sent to the printer.
    Sent,
    /// The user cancelled the dialog.
    Cancelled,
    /// The page is open in another application and remains in this file.
    Opened(PathBuf),
    /// Nothing here can print or show the page. It is saved in this file.
    Saved(PathBuf),
}

/// Prints `pdf`. It is written to `file`, which is kept if a viewer has to show it. Viewers often
/// cannot access hidden directories.
///
/// `then` is called on another thread, with an error if the file cannot be written.
pub fn print(
    pdf: Vec<u8>,
    title: String,
    file: PathBuf,
    then: impl FnOnce(io::Result<PrintOutcome>) + Send + 'static,
) {
    spawn_named("print", move || then(print_now(&pdf, &title, &file, OPENER)));
}

fn print_now(pdf: &[u8], title: &str, file: &Path, opener: &str) -> io::Result<PrintOutcome> {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(true).mode(0o600).open(file)?.write_all(pdf)?;
    let done = match block_on(print_via_portal(title, File::open(file)?)) {
        Ok(portal::PortalResponse::Accepted(_)) => PrintOutcome::Sent,
        Ok(portal::PortalResponse::Cancelled) => PrintOutcome::Cancelled,
        Err(error) => {
            tracing::debug!(%error, "printing through the portal failed");
            return Ok(open(file, opener));
        }
    };
    // The printer has its own copy.
    fs::remove_file(file)?;
    Ok(done)
}

async fn print_via_portal(title: &str, page: File) -> zbus::Result<portal::PortalResponse> {
    let bus = Connection::session().await?;
    // No parent window is given.
    let window = "";
    let nothing = HashMap::<&str, Value<'_>>::new;
    let settings = portal::request(&bus, PRINT, "PreparePrint", |options| {
        (window, title, nothing(), nothing(), options)
    });
    let portal::PortalResponse::Accepted(settings) = settings.await? else {
        return Ok(portal::PortalResponse::Cancelled);
    };
    let token = settings.get("token").map(OwnedValue::try_clone).transpose()?;
    portal::request(&bus, PRINT, "Print", |mut options| {
        options.extend(token.map(|token| ("token", Value::from(token))));
        (window, title, Fd::from(std::os::fd::OwnedFd::from(page)), options)
    })
    .await
}

pub(super) fn open(file: &Path, opener: &str) -> PrintOutcome {
    let mut command = Command::new(opener);
    command.arg(file).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    match command.status() {
        Ok(status) if status.success() => PrintOutcome::Opened(file.into()),
        _ => PrintOutcome::Saved(file.into()),
    }
}

#[cfg(test)]
mod tests;
