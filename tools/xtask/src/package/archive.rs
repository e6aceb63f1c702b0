//! A single archive with all programs, which run from any directory.

use std::path::PathBuf;
use std::process::Command;

use super::licences::Libraries;
use super::programs::{NAMES, Programs};
use super::staging::{Kind, Staging};
use super::{Release, build_info, command_output, manual};
use crate::report::Outcome;

/// Builds `tortalk-VERSION-ARCHITECTURE.tar.gz`.
pub(super) fn make(
    programs: &Programs,
    libraries: &Libraries,
    release: &Release,
) -> Outcome<PathBuf> {
    let staging = Staging::new(&release.out)?;
    let folder = format!("tortalk-{}", release.version);
    for name in NAMES {
        let program = programs.path(name);
        staging.copy(&program, &format!("{folder}/{name}"))?;
        let manual = manual::page(&program, name, release)?;
        staging.write(&format!("{folder}/manual/{name}.1"), manual.as_bytes(), Kind::Data)?;
    }
    staging.copy(&release.root.join("packaging/archive/README"), &format!("{folder}/README"))?;
    release.stage_web_app(&staging, &format!("{folder}/web"))?;
    release.stage_book(&staging, &folder)?;
    super::tor::stage_for_linux(&staging, &folder, release)?;
    release.stage_licences(&staging, &folder, libraries)?;
    let info = build_info::text(release)?;
    staging.write(&format!("{folder}/BUILD-INFO"), info.as_bytes(), Kind::Data)?;

    let name = format!("{folder}-linux-{}.tar.gz", super::debian_architecture()?);
    let file = release.out.join(name);
    let mut tar = Command::new("tar");
    tar.env_remove("TAR_OPTIONS").env_remove("GZIP");
    tar.current_dir(staging.path()).args([
        "--create",
        "--format=gnu",
        "--sort=name",
        "--owner=0",
        "--group=0",
        "--numeric-owner",
        &format!("--mtime=@{}", release.epoch),
        &format!("--use-compress-program=gzip -{} -n", release.level),
    ]);
    command_output(tar.arg("--file").arg(&file).arg(&folder))?;
    Ok(file)
}
