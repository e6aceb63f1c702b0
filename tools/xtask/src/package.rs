//! Builds binary packages: a `.deb` of each program, one archive of them all, and separate debug
//! information, which would otherwise multiply the binaries' size. For Windows and macOS there is
//! one zip each.
//!
//! The packages' other files are in `packaging/`, at their install paths. The output for Linux is
//! reproducible: the same commit and tools give the same bytes.

mod archive;
mod build_info;
mod check;
mod deb;
mod licences;
mod macos;
mod manual;
mod programs;
mod staging;
mod tor;
mod windows;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::{env, fs};

use crate::report::Outcome;
use crate::{book, commit, repo, web};

#[derive(clap::Args)]
pub(crate) struct Options {
    /// The system to package for. Windows is cross-built with mingw-w64
    #[arg(long = "for", value_name = "SYSTEM", default_value = HOST_SYSTEM)]
    system: System,
    /// Package the binaries in this directory instead of building them
    #[arg(long, value_name = "DIR")]
    built: Option<PathBuf>,
    /// The Tor Project's unpacked expert bundle. On Linux, the default is this system's Tor
    #[arg(long, value_name = "DIR")]
    tor: Option<PathBuf>,
    /// Output directory
    #[arg(long, value_name = "DIR", default_value = "target/packages")]
    out: PathBuf,
    /// Use fast compression, which gives larger packages
    #[arg(long)]
    quick: bool,
    /// Install and test each package in a clean Debian; needs root
    #[arg(long)]
    check: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum System {
    Linux,
    Windows,
    Macos,
}

const HOST_SYSTEM: &str = if cfg!(target_os = "macos") { "macos" } else { "linux" };

/// The workspace packages of the shipped programs.
const CRATES: [&str; 3] = ["tortalk-cli", "tortalk-desktop", "tortalk-relay"];

/// Metadata shared by all packages of one run.
struct Release {
    root: PathBuf,
    out: PathBuf,
    version: String,
    /// Timestamp of every file and archive, in Unix seconds.
    epoch: String,
    maintainer: String,
    commit: String,
    /// Compression level, from 1 (fast) to 9 (small).
    level: u8,
    /// The unpacked expert bundle, if one was given.
    tor: Option<PathBuf>,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let out = std::path::absolute(&options.out).map_err(|e| at(&options.out, &e))?;
    fs::create_dir_all(&out).map_err(|error| at(&out, &error))?;
    let release = Release::of(root, out, if options.quick { 1 } else { 9 })?;
    let release = Release { tor: options.tor.clone(), ..release };
    if release.tor.is_none() && options.system != System::Linux {
        eprintln!("warning: without --tor, this package will contain no Tor");
    }
    if options.check && options.system != System::Linux {
        return Err(
            "--check is only for Linux; `.ci/step wine_package` tests the Windows zip".into()
        );
    }
    let target = (options.system == System::Windows).then_some(windows::TARGET);
    let built = match &options.built {
        Some(folder) => std::path::absolute(folder).map_err(|e| at(folder, &e))?,
        None => web::build(&release.root, web::Mode::Reproducible)
            .and_then(|_| programs::build(&release.root, target))?,
    };
    book::build(&release.root)?;
    let zip = match options.system {
        System::Linux => return package_for_linux(&built, &release, options.check),
        System::Windows => windows::make(&built, &release)?,
        System::Macos => macos::make(&built, &release)?,
    };
    println!("{:>6.1} MB  {}", megabytes(&zip)?, zip.display());
    Ok(ExitCode::SUCCESS)
}

fn package_for_linux(built: &Path, release: &Release, check: bool) -> Outcome {
    let programs = programs::split(built, release)?;
    let libraries = licences::Libraries::read(&release.root)?;
    let [tortalk, relay] = deb::PACKAGES;
    let tortalk = deb::make(&tortalk, &programs, &libraries, release)?;
    let relay = deb::make(&relay, &programs, &libraries, release)?;
    let archive = archive::make(&programs, &libraries, release)?;
    for path in [&tortalk, &relay, &archive] {
        println!("{:>6.1} MB  {}", megabytes(path)?, path.display());
    }
    if !check {
        return Ok(ExitCode::SUCCESS);
    }
    let checks = [
        ("archive", vec![archive]),
        ("tortalk", vec![tortalk]),
        // With a client to exercise it.
        ("tortalk-relay", vec![relay, programs.path("tortalk")]),
    ];
    let all_work = check::run(&checks, release)?;
    Ok(if all_work { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns the licence texts of the libraries in a package that is built for `target`.
pub(crate) fn notices(root: &Path, package: &str, target: &str) -> Outcome<String> {
    licences::Libraries::read_for(root, &format!("--package={package}"), target)?
        .notices(&[package])
}

impl Release {
    /// Copies the built web app to `folder` in a staging directory.
    fn stage_web_app(&self, staging: &staging::Staging, folder: &str) -> Outcome<()> {
        let built = self.root.join(web::OUTPUT);
        let names =
            staging::files(&built).map_err(|error| format!("{error}: run `cargo xtask web`"))?;
        names
            .iter()
            .try_for_each(|name| staging.copy(&built.join(name), &format!("{folder}/{name}")))
    }

    /// Copies the built manual to `manual` in this folder of a staging directory.
    fn stage_book(&self, staging: &staging::Staging, parent: &str) -> Outcome<()> {
        let built = self.root.join(book::OUTPUT);
        staging::files(&built)?.iter().try_for_each(|name| {
            staging.copy(&built.join(name), &format!("{parent}/manual/{name}"))
        })
    }

    /// Copies the licences of torTalk and its libraries to `folder` in a staging directory.
    fn stage_licences(
        &self,
        staging: &staging::Staging,
        folder: &str,
        libraries: &licences::Libraries,
    ) -> Outcome<()> {
        for name in ["LICENSE-MIT", "LICENSE-APACHE"] {
            staging.copy(&self.root.join(name), &format!("{folder}/{name}"))?;
        }
        let path = format!("{folder}/LICENSES-OF-LIBRARIES");
        staging.write(&path, libraries.notices(&CRATES)?.as_bytes(), staging::Kind::Data)
    }

    /// Reads the app's square PNG icon of this size.
    fn icon(&self, side: u32) -> Outcome<Vec<u8>> {
        let path = self.root.join(format!("crates/desktop/assets/icons/{side}.png"));
        fs::read(&path).map_err(|error| at(&path, &error))
    }

    fn of(root: PathBuf, out: PathBuf, level: u8) -> Outcome<Self> {
        let manifest = fs::read_to_string(root.join("Cargo.toml"));
        let manifest = manifest.map_err(|error| format!("Cargo.toml: {error}"))?;
        let manifest: toml::Table =
            manifest.parse().map_err(|error| format!("Cargo.toml: {error}"))?;
        let version = manifest["workspace"]["package"]["version"].as_str();
        let version = version.ok_or("Cargo.toml has no version")?.to_owned();
        let commit = commit::find(&root)
            .ok_or("the commit is unknown: package a git checkout or a tree from `git archive`")?;
        Ok(Self {
            out,
            version,
            epoch: env::var("SOURCE_DATE_EPOCH").unwrap_or_else(|_| commit.time.to_string()),
            maintainer: commit.author,
            commit: commit.hash,
            root,
            level,
            tor: None,
        })
    }

    /// Formats the release timestamp with a `date` format string.
    fn date(&self, form: &str) -> Outcome<String> {
        let mut date = Command::new("date");
        date.env("LC_ALL", "C").args(["-u", "-d", &format!("@{}", self.epoch)]);
        command_output(date.arg(format!("+{form}")))
    }
}

fn debian_architecture() -> Outcome<String> {
    command_output(Command::new("dpkg").arg("--print-architecture"))
}

/// Runs a command and returns its standard output without the trailing newline.
pub(crate) fn command_output(command: &mut Command) -> Outcome<String> {
    let name = command.get_program().to_string_lossy().into_owned();
    let output = command.output().map_err(|error| format!("cannot start {name}: {error}"))?;
    if !output.status.success() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        return Err(format!("{name}: {}", stderr.trim()));
    }
    let text = String::from_utf8(output.stdout)
        .map_err(|_| format!("the output of {name} is not UTF-8"))?;
    Ok(text.trim_end().to_owned())
}

/// Formats an error with its path.
pub(crate) fn at(path: &Path, problem: &dyn std::fmt::Display) -> String {
    format!("{}: {problem}", path.display())
}

fn megabytes(path: &Path) -> Outcome<f64> {
    let bytes = fs::metadata(path).map_err(|error| at(path, &error))?.len();
    Ok(bytes as f64 / 1e6)
}
