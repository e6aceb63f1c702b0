//! Packages for Debian and its derivatives.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::licences::{self, Libraries};
use super::programs::Programs;
use super::staging::{Kind, Staging, files};
use super::{Release, at, command_output, manual};
use crate::report::Outcome;

/// A package. The files in `packaging/NAME/` are included unchanged, at the same paths.
pub(super) struct Package {
    name: &'static str,
    programs: &'static [&'static str],
    /// The cargo packages whose dependencies it contains.
    crates: &'static [&'static str],
    /// Adds the package's other files.
    extras: fn(&Staging, &Programs, &Release) -> Outcome<()>,
}

pub(super) const PACKAGES: [Package; 2] = [
    Package {
        name: "tortalk",
        programs: &["tortalk", "tortalk-desktop"],
        crates: &["tortalk-cli", "tortalk-desktop"],
        extras: |staging, programs, release| {
            desktop_files(staging, &release.root)?;
            completions(staging, programs)
        },
    },
    Package {
        name: "tortalk-relay",
        programs: &["tortalk-relay"],
        crates: &["tortalk-relay"],
        extras: |staging, _, release| {
            ["alerts.yml", "dashboard.json"].into_iter().try_for_each(|name| {
                let from = release.root.join("packaging/monitoring").join(name);
                staging.copy(&from, &format!("usr/share/tortalk-relay/monitoring/{name}"))
            })
        },
    },
];

/// Each shell with the path of its completion script.
const SHELLS: [(&str, &str); 3] = [
    ("bash", "usr/share/bash-completion/completions/tortalk"),
    ("fish", "usr/share/fish/vendor_completions.d/tortalk.fish"),
    ("zsh", "usr/share/zsh/vendor-completions/_tortalk"),
];

const ID: &str = "org.tortalk.Desktop";

/// Builds `NAME_VERSION_ARCHITECTURE.deb`.
pub(super) fn make(
    package: &Package,
    programs: &Programs,
    libraries: &Libraries,
    release: &Release,
) -> Outcome<PathBuf> {
    let name = package.name;
    let staging = Staging::new(&release.out)?;
    staging.copy_all(&release.root.join("packaging").join(name))?;
    for program in package.programs {
        let path = programs.path(program);
        staging.copy(&path, &format!("usr/bin/{program}"))?;
        let manual = manual::page(&path, program, release)?;
        staging.write_gz(&format!("usr/share/man/man1/{program}.1.gz"), &manual)?;
    }
    release.stage_web_app(&staging, &format!("usr/share/{name}/web"))?;
    if name == "tortalk" {
        super::tor::stage_for_linux(&staging, "usr/lib", release)?;
    }
    (package.extras)(&staging, programs, release)?;

    let documents = format!("usr/share/doc/{name}");
    release.stage_book(&staging, &documents)?;
    let notices = libraries.notices(package.crates)?;
    let copyright = release.root.join("packaging/copyright");
    let text = fs::read_to_string(&copyright).map_err(|error| at(&copyright, &error))?;
    let text = text.replace("{libraries}", &licences::as_field(&notices));
    staging.write(&format!("{documents}/copyright"), text.as_bytes(), Kind::Data)?;
    staging.write_gz(&format!("{documents}/changelog.gz"), &changelog(name, release)?)?;
    write_control_files(&staging, package, programs, release)?;

    let file = format!("{name}_{}_{}.deb", release.version, super::debian_architecture()?);
    let file = release.out.join(file);
    let mut build = Command::new("dpkg-deb");
    build.env("SOURCE_DATE_EPOCH", &release.epoch);
    // Use xz: not every target system can unpack the default format of other distributions.
    build.args(["-Zxz", &format!("-z{}", release.level), "--root-owner-group", "--build"]);
    build.arg(staging.path()).arg(&file);
    command_output(&mut build)?;
    Ok(file)
}

fn desktop_files(staging: &Staging, root: &Path) -> Outcome<()> {
    let assets = root.join("crates/desktop/assets");
    for (file, folder) in [("desktop", "applications"), ("metainfo.xml", "metainfo")] {
        let file = format!("{ID}.{file}");
        staging.copy(&assets.join(&file), &format!("usr/share/{folder}/{file}"))?;
    }
    let icons = assets.join("icons");
    for icon in files(&icons)? {
        let (folder, ending) = match icon.strip_suffix(".png") {
            Some(size) => (format!("{size}x{size}"), "png"),
            None => ("scalable".to_owned(), "svg"),
        };
        let target = format!("usr/share/icons/hicolor/{folder}/apps/{ID}.{ending}");
        staging.copy(&icons.join(&icon), &target)?;
    }
    Ok(())
}

fn completions(staging: &Staging, programs: &Programs) -> Outcome<()> {
    for (shell, path) in SHELLS {
        let text =
            command_output(Command::new(programs.path("tortalk")).args(["completions", shell]))?;
        staging.write(path, (text + "\n").as_bytes(), Kind::Data)?;
    }
    Ok(())
}

fn changelog(name: &str, release: &Release) -> Outcome<String> {
    let date = release.date("%a, %d %b %Y %T %z")?;
    let Release { version, commit, maintainer, .. } = release;
    Ok(format!(
        "{name} ({version}) unstable; urgency=medium\n\n  * Built from commit\n    {commit}.\n\n \
         -- {maintainer}  {date}\n"
    ))
}

/// Writes the dpkg control files for everything staged so far.
fn write_control_files(
    staging: &Staging,
    package: &Package,
    programs: &Programs,
    release: &Release,
) -> Outcome<()> {
    let paths = files(staging.path())?;
    let (control, paths): (Vec<_>, Vec<_>) =
        paths.iter().map(String::as_str).partition(|path| path.starts_with("DEBIAN/"));
    let mut kibibytes = 0;
    for path in &paths {
        let path = staging.path().join(path);
        kibibytes += fs::metadata(&path).map_err(|error| at(&path, &error))?.len().div_ceil(1024);
    }
    let libraries = format!("libc6 (>= {}), libgcc-s1", programs.c_library(package.programs)?);
    let values = [
        ("{version}", release.version.as_str()),
        ("{architecture}", &super::debian_architecture()?),
        ("{maintainer}", &release.maintainer),
        ("{size}", &kibibytes.to_string()),
        ("{libraries}", &libraries),
    ];
    for path in control {
        let file = staging.path().join(path);
        let text = fs::read_to_string(&file).map_err(|error| at(&file, &error))?;
        let text = values.iter().fold(text, |text, (name, value)| text.replace(name, value));
        fs::write(&file, text).map_err(|error| at(&file, &error))?;
    }
    let settings: String = paths
        .iter()
        .filter(|path| path.starts_with("etc/"))
        .map(|path| format!("/{path}\n"))
        .collect();
    if !settings.is_empty() {
        staging.write("DEBIAN/conffiles", settings.as_bytes(), Kind::Data)?;
    }
    let sums = command_output(Command::new("md5sum").current_dir(staging.path()).args(&paths))?;
    staging.write("DEBIAN/md5sums", (sums + "\n").as_bytes(), Kind::Data)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// `dpkg-deb` refuses such a file, but the gate builds no packages.
    #[test]
    fn no_control_file_repeats_a_field() {
        for name in ["tortalk", "tortalk-relay"] {
            let path =
                crate::repo::root().unwrap().join(format!("packaging/{name}/DEBIAN/control"));
            let (text, mut seen) = (fs::read_to_string(path).unwrap(), BTreeSet::new());
            let fields = text.lines().filter(|line| !line.starts_with(' '));
            for (field, _) in fields.filter_map(|line| line.split_once(':')) {
                assert!(seen.insert(field), "{name}: {field}");
            }
        }
    }
}
