//! Builds the binaries and splits their debug information into separate files.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{Release, at, command_output, megabytes, staging};
use crate::report::Outcome;
use crate::{repo, reproducible};

pub(super) const NAMES: [&str; 3] = ["tortalk", "tortalk-desktop", "tortalk-relay"];

/// The profile in the root `Cargo.toml` that is `release` plus debug information.
const PROFILE: &str = "packaged";

/// The directory of stripped binaries.
pub(super) struct Programs {
    pub(super) folder: PathBuf,
}

/// Builds all programs, for `target` or else for this host, and returns their directory.
pub(super) fn build(root: &Path, target: Option<&str>) -> Outcome<PathBuf> {
    let mut cargo = repo::cargo();
    cargo.current_dir(root).args(["build", "--locked", "--profile", PROFILE]);
    reproducible::configure(&mut cargo, root)?;
    cargo.args(target.map(|target| format!("--target={target}")));
    for name in NAMES {
        cargo.args(["--bin", name]);
    }
    let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    if !status.success() {
        return Err("the binaries do not compile".to_owned());
    }
    Ok(root.join("target").join(target.unwrap_or_default()).join(PROFILE))
}

/// Copies the binaries and moves the debug information of each into `NAME.debug`.
pub(super) fn split(built: &Path, release: &Release) -> Outcome<Programs> {
    let folder = release.out.join("programs");
    let debug = release.out.join("debug");
    for folder in [&folder, &debug] {
        fs::create_dir_all(folder).map_err(|error| at(folder, &error))?;
    }
    for name in NAMES {
        let (from, program) = (built.join(name), folder.join(name));
        fs::copy(&from, &program).map_err(|error| at(&from, &error))?;
        split_one(&program, &debug.join(format!("{name}.debug")))?;
        println!(
            "{:>6.1} MB  {name} ({:.1} MB with debug information)",
            megabytes(&program)?,
            megabytes(&from)?
        );
    }
    Ok(Programs { folder })
}

fn split_one(program: &Path, debug: &Path) -> Outcome<()> {
    let mut keep = Command::new("objcopy");
    command_output(keep.arg("--only-keep-debug").arg(program).arg(debug))?;
    // The debug file is data, although it was copied from an executable.
    staging::set_mode(debug, 0o644)?;
    command_output(Command::new("strip").arg("--strip-all").arg(program))?;
    // A debugger finds the file by this name and verifies it by checksum.
    let link = format!("--add-gnu-debuglink={}", debug.display());
    command_output(Command::new("objcopy").arg(link).arg(program))?;
    Ok(())
}

impl Programs {
    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// Returns the oldest glibc version that all these binaries run with.
    pub(super) fn c_library(&self, names: &[&str]) -> Outcome<String> {
        let mut newest = (0, 0);
        for name in names {
            let headers = command_output(Command::new("objdump").arg("-p").arg(self.path(name)))?;
            newest = newest.max(newest_glibc(&headers));
        }
        match newest {
            (0, 0) => Err(format!("{names:?} refer to no glibc version")),
            (major, minor) => Ok(format!("{major}.{minor}")),
        }
    }
}

/// Returns the highest `GLIBC_x.y` in the output of `objdump -p`.
fn newest_glibc(headers: &str) -> (u32, u32) {
    let versions = headers.split_whitespace().filter_map(|word| {
        let mut numbers = word.strip_prefix("GLIBC_")?.split('.').map(str::parse);
        Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
    });
    versions.max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_highest_version_counts_as_a_number() {
        let headers = "required from libc.so.6:\n 0x0 0x00 03 GLIBC_2.2.5\n \
                       0x0 0x00 02 GLIBC_2.34\n 0x0 0x00 09 GLIBC_2.4\n \
                       required from libgcc_s.so.1:\n 0x0 0x00 07 GCC_3.0";
        assert_eq!(newest_glibc(headers), (2, 34));
        assert_eq!(newest_glibc("GLIBC_PRIVATE"), (0, 0));
    }

    #[test]
    fn debug_information_moves_into_a_file_of_its_own() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let (source, program) = (folder.path().join("a.rs"), folder.path().join("a"));
        fs::write(&source, "fn main() { println!(\"runs\") }").expect("written");
        let mut rustc = Command::new("rustc");
        command_output(rustc.arg("-Cdebuginfo=2").arg(&source).arg("-o").arg(&program))
            .expect("it builds");
        let before = fs::metadata(&program).expect("is there").len();
        let debug = folder.path().join("a.debug");

        split_one(&program, &debug).expect("split");

        let after = fs::metadata(&program).expect("is there").len();
        assert!(after * 3 < before, "{after} of {before} bytes are left");
        assert_eq!(command_output(&mut Command::new(&program)).as_deref(), Ok("runs"));
        let sections = |path: &Path| {
            command_output(Command::new("objdump").arg("-h").arg(path)).expect("objdump reads it")
        };
        assert!(sections(&debug).contains(".debug_line"));
        assert!(!sections(&program).contains(".debug_line"));
        assert!(sections(&program).contains(".gnu_debuglink"));
    }
}
