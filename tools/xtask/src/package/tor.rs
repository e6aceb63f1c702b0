//! The Tor in a package, which only torTalk starts. A dependency on Debian's package would install
//! a service that connects to Tor unasked.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::staging::{self, Kind, Staging};
use super::{Outcome, Release, at, command_output};

/// The name under which the programs look for it.
const FOLDER: &str = "tortalk-tor";
/// The licences to which Debian's copyright files refer instead of quoting them.
const COMMON_LICENCES: &str = "/usr/share/common-licenses";

/// Copies the given expert bundle, if any, into the folder `parent`.
pub(super) fn stage_bundle(staging: &Staging, parent: &str, release: &Release) -> Outcome<()> {
    let Some(bundle) = &release.tor else { return Ok(()) };
    if !["tor/tor", "tor/tor.exe"].iter().any(|program| bundle.join(program).is_file()) {
        return Err(at(bundle, &"not an unpacked expert bundle: it has no tor/tor or tor/tor.exe"));
    }
    for (from, to) in [("tor", ""), ("docs", "licences/")] {
        for name in staging::files(&bundle.join(from))? {
            staging
                .copy(&bundle.join(from).join(&name), &format!("{parent}/{FOLDER}/{to}{name}"))?;
        }
    }
    Ok(())
}

/// Like [`stage_bundle`], but defaults to this system's Tor and obfs4 transport, with all their
/// libraries but the C library.
pub(super) fn stage_for_linux(staging: &Staging, parent: &str, release: &Release) -> Outcome<()> {
    if release.tor.is_some() {
        return stage_bundle(staging, parent, release);
    }
    let folder = format!("{parent}/{FOLDER}");
    let mut files = BTreeSet::new();
    for program in ["/usr/bin/tor", "/usr/bin/obfs4proxy"] {
        // The builder's search path could lead to libraries that are not the system's.
        let libraries =
            command_output(Command::new("ldd").env_remove("LD_LIBRARY_PATH").arg(program))
                .map_err(|error| format!("{error}: install tor and obfs4proxy, or use --tor"))?;
        let libraries =
            libraries.lines().filter_map(|line| line.split("=> ").nth(1)?.split(' ').next());
        files.extend(libraries.chain([program]).map(PathBuf::from));
    }
    let mut sources =
        "These files are unchanged copies from the following source packages of the distribution\n\
        that built them. `apt-get source NAME=VERSION` fetches one.\n\n"
            .to_owned();
    for file in files {
        let package = package_of(&file)?;
        if package == "libc6" {
            continue;
        }
        let name = file.file_name().unwrap_or_default().display();
        staging.copy(&file, &format!("{folder}/{name}"))?;
        staging.copy(
            Path::new(&format!("/usr/share/doc/{package}/copyright")),
            &format!("{folder}/licences/{package}"),
        )?;
        let format = "${source:Package}=${source:Version} ${Built-Using}";
        let source =
            command_output(Command::new("dpkg-query").args(["-W", "-f", format, &package]))?;
        sources += &format!("{name}: {source}\n");
    }
    for name in ["Apache-2.0", "BSD", "GPL-2", "GPL-3", "LGPL-2.1"] {
        staging
            .copy(&Path::new(COMMON_LICENCES).join(name), &format!("{folder}/licences/{name}"))?;
    }
    staging.write(&format!("{folder}/licences/SOURCES"), sources.as_bytes(), Kind::Data)
}

fn package_of(file: &Path) -> Outcome<String> {
    // dpkg knows a library under either /lib or /usr/lib.
    let owner =
        command_output(Command::new("dpkg-query").arg("-S").arg(format!("*{}", file.display())))?;
    Ok(owner.split(':').next().unwrap_or_default().to_owned())
}
