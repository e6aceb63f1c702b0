//! Printing through the desktop's print dialog.
//!
//! On Linux the portal receives a page and asks the user for a printer. Without a portal, the page
//! is opened in the default viewer, which can print it.

#[cfg(target_os = "linux")]
mod dialog;

use std::fs::OpenOptions;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use super::{default_app, private_file, spawn_named};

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
    spawn_named("print", move || then(print_now(&pdf, &title, &file, default_app::open)));
}

#[cfg_attr(not(target_os = "linux"), expect(unused_variables, reason = "no dialog has a title"))]
fn print_now(
    pdf: &[u8],
    title: &str,
    file: &Path,
    open: impl Fn(&Path) -> bool,
) -> io::Result<PrintOutcome> {
    private_file::open(file, OpenOptions::new().create(true).truncate(true))?.write_all(pdf)?;
    #[cfg(target_os = "linux")]
    if let Some(outcome) = dialog::print(title, std::fs::File::open(file)?) {
        // The printer has its own copy.
        return tortalk_node::profile::erase_file(file).map(|()| outcome);
    }
    Ok(if open(file) {
        PrintOutcome::Opened(file.into())
    } else {
        PrintOutcome::Saved(file.into())
    })
}

#[cfg(all(test, target_os = "linux"))]
mod tests;
