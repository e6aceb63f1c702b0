//! A file in the desktop's autostart directory, recognised by the `--profile` argument in its
//! command.

use std::ffi::{OsStr, OsString};
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use super::HIDDEN;
use crate::system::{APP_ID, APP_NAME, Unsupported};

/// The autostart entry for this executable.
#[derive(Debug, Clone)]
pub struct Autostart {
    folder: PathBuf,
    /// The quoted arguments that select the profile; empty if none is named.
    arguments: String,
    entry: String,
}

impl Autostart {
    /// Prepares an entry that starts this executable with [`HIDDEN`] and `arguments`.
    ///
    /// # Errors
    ///
    /// If the system has no autostart directory, or the executable's path is unknown.
    pub fn for_current_exe(arguments: &[OsString]) -> Result<Self, Unsupported> {
        let folder = config_folder().ok_or(Unsupported)?.join("autostart");
        // An AppImage runs from a mount point that disappears when it exits.
        let program = match std::env::var_os("APPIMAGE") {
            Some(file) => PathBuf::from(file),
            None => std::env::current_exe().map_err(|_| Unsupported)?,
        };
        Self::new(&folder, &program, arguments)
    }

    fn new(folder: &Path, program: &Path, arguments: &[OsString]) -> Result<Self, Unsupported> {
        let command = [program.as_os_str(), OsStr::new(HIDDEN)].into_iter();
        let command: Option<Vec<String>> =
            command.chain(arguments.iter().map(OsString::as_os_str)).map(quote).collect();
        // Desktop files are text, so they cannot hold a path that is not.
        let command = command.ok_or(Unsupported)?.join(" ");
        let arguments = profile_arguments(&command).to_owned();
        let entry = format!(
            "[Desktop Entry]\nType=Application\nName={APP_NAME}\nIcon={APP_ID}\nExec={command}\n\
             Terminal=false\nX-GNOME-Autostart-enabled=true\n"
        );
        Ok(Self { folder: folder.to_owned(), arguments, entry })
    }

    /// True if autostart is enabled.
    pub fn is_on(&self) -> bool {
        self.own_entries().iter().any(|(_, entry)| is_enabled(entry))
    }

    /// Enables autostart.
    ///
    /// # Errors
    ///
    /// If the file cannot be written.
    pub fn turn_on(&self) -> io::Result<()> {
        fs::create_dir_all(&self.folder)?;
        let own = self.own_entries().into_iter().next();
        self.write(&own.map_or_else(|| self.unused_file(), |(file, _)| file))
    }

    /// Disables autostart.
    ///
    /// # Errors
    ///
    /// If the file cannot be removed.
    pub fn turn_off(&self) -> io::Result<()> {
        self.own_entries().into_iter().try_for_each(|(file, _)| fs::remove_file(file))
    }

    /// Points an enabled entry at this executable if the one it names has moved. Call at each
    /// start.
    ///
    /// # Errors
    ///
    /// If the file cannot be written.
    pub fn repair_if_moved(&self) -> io::Result<()> {
        for (file, entry) in self.own_entries() {
            // A second copy of the binary must not take over the entry of one that still exists.
            if is_enabled(&entry) && program(&entry).is_some_and(|program| !program.exists()) {
                self.write(&file)?;
            }
        }
        Ok(())
    }

    /// Returns the paths and contents of the entries that start this profile.
    fn own_entries(&self) -> Vec<(PathBuf, String)> {
        let files = fs::read_dir(&self.folder).into_iter().flatten().flatten();
        let read = |file: fs::DirEntry| {
            let name = file.file_name().into_string().ok()?;
            name.strip_prefix(APP_ID)?.strip_suffix(".desktop")?;
            let entry = fs::read_to_string(file.path()).ok()?;
            let is_own = profile_arguments(command(&entry).unwrap_or_default()) == self.arguments;
            is_own.then(|| (file.path(), entry))
        };
        files.filter_map(read).collect()
    }

    fn unused_file(&self) -> PathBuf {
        let mut file = self.folder.join(format!("{APP_ID}.desktop"));
        let mut number = 1;
        while file.exists() {
            number += 1;
            file.set_file_name(format!("{APP_ID}-{number}.desktop"));
        }
        file
    }

    fn write(&self, file: &Path) -> io::Result<()> {
        // Write atomically: the desktop cannot read a partial file.
        let new = file.with_extension("new");
        fs::write(&new, &self.entry)?;
        fs::rename(&new, file)
    }
}

fn is_enabled(entry: &str) -> bool {
    let off = ["Hidden=true", "X-GNOME-Autostart-enabled=false"];
    !entry.lines().any(|line| off.contains(&line.trim()))
}

fn command(entry: &str) -> Option<&str> {
    entry.lines().find_map(|line| line.strip_prefix("Exec="))
}

/// Returns the end of a command, from `--profile` on.
fn profile_arguments(command: &str) -> &str {
    command.find("--profile").map_or("", |start| &command[start..])
}

/// Returns the executable of an entry that this module wrote; the inverse of [`quote`].
fn program(entry: &str) -> Option<PathBuf> {
    let (quoted, _) = command(entry)?.strip_prefix('"')?.split_once(&format!("\" \"{HIDDEN}\""))?;
    let parts = quoted.split(r"\\\\").map(|part| part.replace(r"\\", "").replace("%%", "%"));
    Some(parts.collect::<Vec<_>>().join(r"\").into())
}

fn config_folder() -> Option<PathBuf> {
    let absolute =
        |name| std::env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
    absolute("XDG_CONFIG_HOME").or_else(|| Some(absolute("HOME")?.join(".config")))
}

/// Quotes an argument for the command line in a desktop file.
fn quote(argument: &OsStr) -> Option<String> {
    let argument = argument.to_str().filter(|text| !text.contains(char::is_control))?;
    let mut quoted = String::from("\"");
    for letter in argument.chars() {
        match letter {
            // Escaped once for the quotes, and again for the file format's own backslashes.
            '"' | '`' | '$' => quoted.push_str("\\\\"),
            '\\' => quoted.push_str("\\\\\\"),
            '%' => quoted.push('%'),
            _ => {}
        }
        quoted.push(letter);
    }
    quoted.push('"');
    Some(quoted)
}

#[cfg(test)]
mod tests;
