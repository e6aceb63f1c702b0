//! The archive's `BUILD-INFO`, which tells a reader what a build must use to give the same bytes.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::{Release, at, command_output};
use crate::report::Outcome;
use crate::{commit, web};

/// The system's packages that compile, contribute code to, strip or compress the programs.
const DEBIAN_PACKAGES: [&str; 5] = ["binutils", "dpkg", "gzip", "libc6-dev", "tar"];

pub(super) fn text(release: &Release) -> Outcome<String> {
    let mut text = format!(
        "version: {} ({})\ncommit: {}\nSOURCE_DATE_EPOCH: {}\n",
        release.version,
        commit::describe(commit::find(&release.root).as_ref()),
        release.commit,
        release.epoch
    );
    let system = Path::new("/etc/os-release");
    let system = fs::read_to_string(system).map_err(|error| at(system, &error))?;
    let name = system.lines().find_map(|line| line.strip_prefix("PRETTY_NAME="));
    text += &format!("system: {}\n", name.unwrap_or_default().trim_matches('"'));
    for program in ["rustc", "cc"] {
        let version = command_output(Command::new(program).env("LC_ALL", "C").arg("--version"))?;
        text += &format!("{program}: {}\n", version.lines().next().unwrap_or_default());
    }
    let mut query = Command::new("dpkg-query");
    query.args(["--show", "--showformat", "${Package}: ${Version}\n"]).args(DEBIAN_PACKAGES);
    text += &(command_output(&mut query)? + "\n");
    let tools = release.root.join(web::TOOLS);
    text += &fs::read_to_string(&tools).map_err(|error| at(&tools, &error))?;
    let tor = match release.tor {
        Some(_) => "the expert bundle; packaging/fetch-tor names its version",
        None => "the system's; tortalk-tor/licences/SOURCES names the versions",
    };
    Ok(format!("{text}Tor: {tor}\n"))
}
