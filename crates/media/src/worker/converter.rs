//! Starts FFmpeg or `heif-convert` so that it can read only its input and the system's programs.
//!
//! A converter opens its libraries, its input and its output by name, which seccomp cannot inspect.
//! Landlock can, and also keeps it from other processes' memory.

use std::fs::File;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, io};

use landlock::{
    ABI, Access as _, AccessFs, PathBeneath, Ruleset, RulesetAttr as _, RulesetCreatedAttr as _,
    RulesetError, RulesetStatus, path_beneath_rules,
};

use super::{limits, sandbox};

/// Where systems keep programs and libraries, and no user's data.
const SYSTEM_PATHS: [&str; 11] = [
    "/bin",
    "/etc/ld.so.cache",
    "/gnu/store",
    "/lib",
    "/lib64",
    "/nix/store",
    "/usr/bin",
    "/usr/lib",
    "/usr/lib64",
    "/usr/local/lib",
    "/usr/local/lib64",
];
const LIBRARY_VARIABLES: [&str; 2] = ["LD_LIBRARY_PATH", "LIBHEIF_PLUGIN_PATH"];

/// Returns the file of the program `name`, if it is installed.
pub(crate) fn find(name: &str) -> Option<PathBuf> {
    folders_in("PATH").into_iter().map(|folder| folder.join(name)).find(|path| path.is_file())
}

/// Replaces this process with `program`, whose standard input is `input`. Returns only on failure,
/// which includes a kernel without Landlock.
pub(crate) fn exec(program: &Path, arguments: &[&str], input: File, output: Stdio) -> io::Error {
    let confined = limits::forbid_file_writes()
        .and_then(|()| restrict_files(program, &input))
        .and_then(|()| sandbox::confine_converter());
    if let Err(error) = confined {
        return error;
    }
    Command::new(program)
        .args(arguments)
        // Otherwise glibc reserves 64 MiB of the limited address space for each thread.
        .env("MALLOC_ARENA_MAX", "1")
        .stdin(input)
        .stdout(output)
        .exec()
}

fn restrict_files(program: &Path, input: &File) -> io::Result<()> {
    let mut readable = SYSTEM_PATHS.map(PathBuf::from).to_vec();
    readable.extend(LIBRARY_VARIABLES.into_iter().flat_map(folders_in));
    let program = program.canonicalize()?;
    // A program that is installed in PREFIX/bin has its libraries in PREFIX/lib.
    let folder = program.parent().filter(|folder| folder.ends_with("bin"));
    readable.extend(folder.map(|folder| folder.with_file_name("lib")));
    // Homebrew spreads them over its whole prefix.
    let cellar = program.ancestors().find(|folder| folder.ends_with("Cellar"));
    readable.extend(cellar.and_then(Path::parent).map(Path::to_owned));
    readable.push(program);
    // Landlock refuses a rule for a file that exists only in memory, and does not restrict it.
    let has_name = std::os::unix::fs::MetadataExt::nlink(&input.metadata()?) > 0;
    let input = has_name.then(|| Ok(PathBeneath::new(input, AccessFs::ReadFile)));
    let restrict = || {
        Ruleset::default()
            .handle_access(AccessFs::from_all(ABI::V3))?
            .create()?
            .add_rules(path_beneath_rules(readable, AccessFs::from_read(ABI::V3)))?
            .add_rules::<_, _, _, RulesetError>(input)?
            .restrict_self()
    };
    match restrict().map_err(io::Error::other)?.ruleset {
        RulesetStatus::NotEnforced => Err(io::ErrorKind::Unsupported.into()),
        RulesetStatus::PartiallyEnforced | RulesetStatus::FullyEnforced => Ok(()),
    }
}

/// A relative entry would mean whatever folder the user is in.
fn folders_in(variable: &str) -> Vec<PathBuf> {
    let list = env::var_os(variable).unwrap_or_default();
    env::split_paths(&list).filter(|folder| folder.is_absolute()).collect()
}
