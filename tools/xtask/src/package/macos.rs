//! A zip of the app bundle for macOS. The CLI and the relay are in the bundle too.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::licences::Libraries;
use super::programs::NAMES;
use super::staging::{Kind, Staging};
use super::{Release, at, command_output};
use crate::report::Outcome;

const BUNDLE: &str = "torTalk.app";
/// The ICNS element types that hold a PNG of each size.
const ICONS: [(&[u8; 4], u32); 5] =
    [(b"ic11", 32), (b"ic12", 64), (b"ic07", 128), (b"ic08", 256), (b"ic09", 512)];

/// Builds `tortalk-VERSION-macos-ARCHITECTURE.zip`.
pub(super) fn make(built: &Path, release: &Release) -> Outcome<PathBuf> {
    let staging = Staging::new(&release.out)?;
    let resources = format!("{BUNDLE}/Contents/Resources");
    for name in NAMES {
        staging.copy(&built.join(name), &format!("{BUNDLE}/Contents/MacOS/{name}"))?;
    }
    let path = release.root.join("packaging/macos/Info.plist");
    let plist = fs::read_to_string(&path).map_err(|error| at(&path, &error))?;
    let plist = plist.replace("@VERSION@", &release.version);
    staging.write(&format!("{BUNDLE}/Contents/Info.plist"), plist.as_bytes(), Kind::Data)?;
    staging.write(&format!("{resources}/torTalk.icns"), &icns(release)?, Kind::Data)?;
    release.stage_web_app(&staging, &format!("{resources}/web"))?;
    release.stage_book(&staging, &resources)?;
    super::tor::stage_bundle(&staging, &resources, release)?;
    release.stage_licences(&staging, &resources, &Libraries::read(&release.root)?)?;
    // An ad hoc signature needs no certificate. Without one, macOS shows no notifications.
    if cfg!(target_os = "macos") {
        let mut sign = Command::new("codesign");
        command_output(
            sign.args(["--force", "--deep", "-s", "-"]).arg(staging.path().join(BUNDLE)),
        )?;
    }
    let name = format!("tortalk-{}-macos-{}.zip", release.version, std::env::consts::ARCH);
    staging.zip(&name, release)
}

/// Returns an ICNS file. The file and each element start with a type and their whole length.
fn icns(release: &Release) -> Outcome<Vec<u8>> {
    let element = |kind: &[u8; 4], content: &[u8]| {
        [kind, &(content.len() as u32 + 8).to_be_bytes(), content].concat()
    };
    let icons = ICONS.iter().map(|&(kind, side)| Ok(element(kind, &release.icon(side)?)));
    Ok(element(b"icns", &icons.collect::<Outcome<Vec<_>>>()?.concat()))
}
