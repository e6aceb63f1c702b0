//! A zip of the programs for Windows, each with an icon and version information.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use editpe::types::{FixedFileInfo, VersionU16, VersionU32};
use editpe::{Image, VersionInfo, VersionStringTable};

use super::licences::Libraries;
use super::programs::NAMES;
use super::staging::{Kind, Staging};
use super::{Release, at, command_output};
use crate::report::Outcome;

pub(super) const TARGET: &str = "x86_64-pc-windows-gnu";
const ICON_SIDES: [u32; 6] = [256, 64, 48, 32, 24, 16];

/// Builds `tortalk-VERSION-windows-x86_64.zip`.
pub(super) fn make(built: &Path, release: &Release) -> Outcome<PathBuf> {
    let staging = Staging::new(&release.out)?;
    let folder = format!("tortalk-{}", release.version);
    let icon = ico(release)?;
    for name in NAMES {
        let file = format!("{name}.exe");
        let path = format!("{folder}/{file}");
        let staged = staging.path().join(&path);
        staging.copy(&built.join(&file), &path)?;
        let mut strip = Command::new("x86_64-w64-mingw32-strip");
        command_output(strip.env("SOURCE_DATE_EPOCH", &release.epoch).arg(&staged))?;
        let bytes = add_resources(&staged, &icon, &version_info(&file, &release.version));
        staging.write(&path, &bytes.map_err(|error| at(&staged, &error))?, Kind::Program)?;
    }
    let readme = release.root.join("packaging/windows/README.txt");
    staging.copy(&readme, &format!("{folder}/README.txt"))?;
    release.stage_web_app(&staging, &format!("{folder}/web"))?;
    release.stage_book(&staging, &folder)?;
    let libraries = Libraries::read_for(&release.root, "--workspace", TARGET)?;
    super::tor::stage_bundle(&staging, &folder, release)?;
    release.stage_licences(&staging, &folder, &libraries)?;
    staging.zip(&format!("{folder}-windows-x86_64.zip"), release)
}

fn add_resources(
    program: &Path,
    icon: &[u8],
    version: &VersionInfo,
) -> Result<Vec<u8>, Box<dyn std::error::Error>> {
    let mut image = Image::parse(fs::read(program)?)?;
    let mut resources = image.resource_directory().cloned().unwrap_or_default();
    resources.set_main_icon(icon)?;
    resources.set_version_info(version)?;
    image.set_resource_directory(resources)?;
    Ok(image.data().to_vec())
}

fn version_info(file: &str, version: &str) -> VersionInfo {
    let mut numbers = version.split(['.', '-']).map(|number| number.parse::<u16>().unwrap_or(0));
    let [major, minor, patch] = [(); 3].map(|()| u32::from(numbers.next().unwrap_or(0)));
    let number = VersionU32 { major: major << 16 | minor, minor: patch << 16 };
    // The task manager and the firewall's prompt show the description as the program's name.
    let description = if file == "tortalk-desktop.exe" { "torTalk" } else { file };
    let strings = [
        ("FileDescription", description),
        ("FileVersion", version),
        ("OriginalFilename", file),
        ("ProductName", "torTalk"),
        ("ProductVersion", version),
    ];
    let strings = strings.into_iter().map(|(key, value)| (key.into(), value.into())).collect();
    // Both the key and the variable mean US English in UTF-16.
    VersionInfo {
        info: FixedFileInfo { file_version: number, product_version: number, ..Default::default() },
        strings: vec![VersionStringTable { key: "040904b0".to_owned(), strings }],
        vars: vec![VersionU16 { major: 0x0409, minor: 0x04b0 }],
    }
}

/// Returns an ICO file: a header, a 16-byte entry for each picture, and the pictures as PNG.
fn ico(release: &Release) -> Outcome<Vec<u8>> {
    let mut file = [0, 1, ICON_SIDES.len() as u16].map(u16::to_le_bytes).concat();
    let start = file.len() + 16 * ICON_SIDES.len();
    let mut pictures = Vec::new();
    for side in ICON_SIDES {
        let png = release.icon(side)?;
        // A side of 256 is written as 0. There is no palette, one plane and 32 bits per pixel.
        file.extend([side as u8, side as u8, 0, 0, 1, 0, 32, 0]);
        file.extend([png.len(), start + pictures.len()].map(|n| (n as u32).to_le_bytes()).concat());
        pictures.extend(png);
    }
    Ok([file, pictures].concat())
}
