//! The Tor that a package of torTalk includes.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use tokio::process::Command;

/// The bundle's name. It is not `tor`, so that an unrelated folder is not mistaken for it.
const FOLDER: &str = "tortalk-tor";
const VERSION_TIMEOUT: Duration = Duration::from_secs(10);
#[cfg(windows)]
const CREATE_NO_WINDOW: u32 = 0x0800_0000;

/// Returns the folders in which a package has Tor and its transports.
pub(super) fn folders() -> Vec<PathBuf> {
    let Ok(program) = std::env::current_exe() else { return Vec::new() };
    // On Windows the result would be a path that Tor does not accept.
    let program = program.canonicalize().ok().filter(|_| cfg!(unix)).unwrap_or(program);
    let Some(beside) = program.parent() else { return Vec::new() };
    // Outside these two layouts, the folder above may be one that other users can write to.
    let above = [("bin", "lib"), ("MacOS", "Resources")]
        .into_iter()
        .filter(|(own, _)| beside.ends_with(own));
    let above = above.map(|(_, other)| beside.with_file_name(other));
    let roots = above.chain([beside.to_owned()]).map(|root| root.join(FOLDER));
    let roots = roots.filter(|root| has_same_owner(root, &program));
    roots.flat_map(|root| [root.join("pluggable_transports"), root]).collect()
}

pub(super) fn contains(program: &Path) -> bool {
    program.parent().is_some_and(|folder| folder.ends_with(FOLDER))
}

/// Prepares to run a Tor. Ours and Tor Browser's have their libraries beside them.
pub(super) fn command(program: &Path) -> Command {
    let mut command = Command::new(program);
    command.stdin(Stdio::null()).kill_on_drop(true);
    if let Some(folder) = program.parent()
        && cfg!(target_os = "linux")
        && (contains(program) || folder.ends_with("TorBrowser/Tor"))
    {
        command.env("LD_LIBRARY_PATH", folder);
    }
    #[cfg(windows)]
    command.creation_flags(CREATE_NO_WINDOW);
    command
}

/// Returns the numbers in `Tor version 0.4.8.16.`, or `None` if the program does not run.
pub(super) async fn version(program: &Path) -> Option<Vec<u32>> {
    let output = command(program).arg("--version").output();
    let output = tokio::time::timeout(VERSION_TIMEOUT, output).await.ok()?.ok()?;
    let text = String::from_utf8_lossy(&output.stdout);
    let (_, version) = text.split_once("Tor version ")?;
    Some(crate::version::parse(version))
}

/// Another user could plant a bundle beside a program that runs from a shared folder.
fn has_same_owner(bundle: &Path, program: &Path) -> bool {
    #[cfg(unix)]
    let owner = |file| std::os::unix::fs::MetadataExt::uid(&file);
    #[cfg(not(unix))]
    let owner = |_| 0;
    let [bundle, program] = [bundle, program].map(|path| path.symlink_metadata().map(owner).ok());
    bundle.is_some() && bundle == program
}
