//! Installs and tests every package in a clean Debian system.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{Release, at, command_output};
use crate::report::Outcome;

/// Runs `packaging/check/NAME` for each name, with its files. Returns true if all pass.
pub(super) fn run(checks: &[(&str, Vec<PathBuf>)], release: &Release) -> Outcome<bool> {
    if command_output(Command::new("id").arg("-u"))? != "0" {
        return Err("--check needs root, because it mounts a clean system".to_owned());
    }
    let clean = clean_system(&release.out)?;
    let mut all_work = true;
    for (name, files) in checks {
        println!("\n{name}");
        let works = lint(files)? && check_package(name, files, &clean, release)?;
        println!("{name}: {}", if works { "works" } else { "FAILED" });
        all_work &= works;
    }
    Ok(all_work)
}

/// Runs lintian on the packages. Errors fail the check; warnings are advisory.
fn lint(files: &[PathBuf]) -> Outcome<bool> {
    let packages = files.iter().filter(|file| file.extension().is_some_and(|end| end == "deb"));
    let mut lintian = Command::new("lintian");
    lintian.args(["--allow-root", "--fail-on", "error", "--display-level", ">=error"]);
    let packages: Vec<_> = packages.collect();
    if packages.is_empty() {
        return Ok(true);
    }
    succeeds(lintian.args(packages))
}

fn check_package(name: &str, files: &[PathBuf], clean: &Path, release: &Release) -> Outcome<bool> {
    let scratch = tempfile::Builder::new().prefix("check-").tempdir_in(&release.out);
    let scratch = scratch.map_err(|error| at(&release.out, &error))?;
    let scripts = release.root.join("packaging/check");
    let mut inside = Command::new("unshare");
    inside.args(["--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]);
    inside.arg(scripts.join("inside")).arg(clean).arg(scratch.path());
    inside.arg(release.out.join("downloads")).arg(scripts.join(name)).args(files);
    succeeds(&mut inside)
}

/// Bootstraps a minimal Debian of the host's release, whose C library the binaries are built for.
/// It is cached for later runs.
fn clean_system(out: &Path) -> Outcome<PathBuf> {
    let clean = out.join("clean-system");
    if clean.is_dir() {
        return Ok(clean);
    }
    let release = Path::new("/etc/os-release");
    let text = fs::read_to_string(release).map_err(|error| at(release, &error))?;
    let version = text.lines().find_map(|line| line.strip_prefix("VERSION_CODENAME="));
    let version = version.ok_or_else(|| at(release, &"has no VERSION_CODENAME"))?;
    println!("bootstrapping a clean {version}; this takes minutes, and the result is cached");
    // Move it into place only once it is complete.
    let begun = out.join("clean-system.begun");
    if begun.exists() {
        fs::remove_dir_all(&begun).map_err(|error| at(&begun, &error))?;
    }
    command_output(Command::new("debootstrap").args(["--variant=minbase", version]).arg(&begun))?;
    fs::rename(&begun, &clean).map_err(|error| at(&clean, &error))?;
    Ok(clean)
}

fn succeeds(command: &mut Command) -> Outcome<bool> {
    let name = command.get_program().to_string_lossy().into_owned();
    let status = command.status().map_err(|error| format!("cannot start {name}: {error}"))?;
    Ok(status.success())
}
