//! `cargo xtask web`: builds the web app into `target/web`.

mod install;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::{env, fs};

use crate::report::Outcome;
use crate::{commit, package, repo, reproducible};

const TARGET: &str = "wasm32-unknown-unknown";
/// The packages that become WebAssembly modules, and their names in the front end.
const MODULES: [(&str, &str); 2] = [("tortalk-web", "engine"), ("tortalk-web-sound", "sound")];
/// The directory of the front end.
const APP: &str = "crates/web/app";
/// The directory of the result, where the programs in `target/*/` look for it.
pub(crate) const OUTPUT: &str = "target/web";
/// The file that names the tools which built [`OUTPUT`].
pub(crate) const TOOLS: &str = "target/wasm/tools.txt";
/// The compilers that are tried for SQLite, unless `CC_wasm32_unknown_unknown` names one.
const CLANGS: [&str; 5] = ["clang", "clang-21", "clang-20", "clang-19", "clang-18"];
const NODE_MAJOR_MIN: u32 = 26;
/// SQLite's extensions that the store does not use. They would double the download.
const SQLITE_FEATURES_OFF: [&str; 13] = [
    "API_ARMOR",
    "BYTECODE_VTAB",
    "COLUMN_METADATA",
    "DBPAGE_VTAB",
    "DBSTAT_VTAB",
    "FTS5",
    "MATH_FUNCTIONS",
    "OFFSET_SQL_FUNC",
    "PREUPDATE_HOOK",
    "RTREE",
    "SESSION",
    "STMTVTAB",
    "UNKNOWN_SQL_FUNCTION",
];
const SQLITE_FLAGS: &str = "-USQLITE_DEFAULT_PAGE_SIZE -DSQLITE_DEFAULT_PAGE_SIZE=4096 \
    -DSQLITE_DEFAULT_MEMSTATUS=0 -DSQLITE_OMIT_JSON \
    -DSQLITE_OMIT_TRACE -DSQLITE_UNTESTABLE";

/// Command-line options.
#[derive(clap::Args)]
pub(crate) struct Options {
    /// Also lint the engine for WebAssembly, and lint and type-check the front end
    #[arg(long)]
    lint: bool,
    /// Skip link-time optimisation and keep this machine's paths, so that cached builds are reused
    #[arg(long)]
    quick: bool,
    /// Also install it for the programs of `cargo install`, or of `cargo install --root ROOT`
    #[arg(long, value_name = "ROOT")]
    install: Option<Option<PathBuf>>,
}

/// The kind of build.
#[derive(Clone, Copy)]
pub(crate) enum Mode {
    Reproducible,
    Quick,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let built = build(&root, if options.quick { Mode::Quick } else { Mode::Reproducible })?;
    if let Some(prefix) = &options.install {
        let folder = install::copy(&built, prefix.as_deref())?;
        println!("Installed the web app in {}", folder.display());
    }
    if options.lint {
        for (package, _) in MODULES {
            let mut clippy = Toolchain::find()?.cargo(&root, "clippy", package);
            // On this target `File` has no destructor, so closing one would be reported.
            execute(clippy.args(["--", "-D", "warnings", "-A", "clippy::drop_non_drop"]))?;
        }
        execute(npm(&root).args(["run", "--silent", "check"]))?;
    }
    Ok(ExitCode::SUCCESS)
}

/// Builds the web app and returns its directory.
pub(crate) fn build(root: &Path, mode: Mode) -> Outcome<PathBuf> {
    let toolchain = Toolchain::find()?;
    let (work, output) = (root.join("target/wasm"), root.join(OUTPUT));
    for (package, name) in MODULES {
        let mut module = toolchain.cargo(root, "rustc", package);
        match mode {
            Mode::Reproducible => reproducible::configure(&mut module, root)?,
            Mode::Quick => _ = module.env("CARGO_PROFILE_WEB_LTO", "false"),
        }
        execute(module.args(["--crate-type", "cdylib"]))?;
        let built = work.join(TARGET).join(format!("web/{}.wasm", package.replace('-', "_")));
        let mut bindgen = repo::cargo();
        bindgen.current_dir(root).args(["run", "--locked", "-p", "tortalk-bindgen"]);
        bindgen.args(["--features", "tool", "--target-dir"]).arg(&work).arg("--");
        execute(bindgen.arg(built).arg(work.join("engine")).arg(name))?;
    }
    let mut guide = repo::cargo();
    guide.current_dir(root).args(["run", "--locked", "-p", "tortalk-guide"]);
    guide.args(["--example", "write_guide", "--target-dir"]).arg(&work);
    execute(guide.arg("--").arg(work.join("engine")))?;
    // The engine has every library of the sound module too.
    let notices = package::notices(root, "tortalk-web", TARGET)?;
    fs::write(work.join("engine/licences.txt"), notices)
        .map_err(|error| format!("licences.txt: {error}"))?;
    execute(npm(root).args(["ci", "--ignore-scripts", "--no-audit", "--no-fund"]))?;
    let mut bundle = npm(root);
    bundle.args(["run", "--silent", "build", "--"]).arg(work.join("engine")).arg(&output);
    execute(bundle.arg(commit::describe(commit::find(root).as_ref())))?;
    fs::write(root.join(TOOLS), toolchain.describe())
        .map_err(|error| format!("{TOOLS}: {error}"))?;
    Ok(output)
}

struct Toolchain {
    clang: OsString,
    /// False if the standard library has to be compiled from `rust-src`.
    has_target: bool,
}

impl Toolchain {
    /// Finds the tools, or names all that are missing.
    fn find() -> Outcome<Self> {
        let library = output_of("rustc", "--print=sysroot").unwrap_or_default();
        let library = Path::new(library.trim()).join("lib/rustlib");
        let has_target = library.join(TARGET).is_dir();
        let installed = || CLANGS.iter().find(|name| output_of(name, "--version").is_some());
        let clang =
            env::var_os("CC_wasm32_unknown_unknown").or_else(|| installed().map(Into::into));
        let needs = [
            (
                has_target || library.join("src/rust").is_dir(),
                "Rust for WebAssembly: rustup target add wasm32-unknown-unknown",
            ),
            (clang.is_some(), "clang, which compiles SQLite: apt install clang"),
            (
                node_major().is_some_and(|major| major >= NODE_MAJOR_MIN)
                    && output_of("npm", "--version").is_some(),
                "Node.js 26 or later with npm: see https://nodejs.org (Debian 12's is too old)",
            ),
        ];
        let missing: Vec<_> =
            needs.iter().filter(|(is_met, _)| !is_met).map(|(_, what)| *what).collect();
        match clang.filter(|_| missing.is_empty()) {
            Some(clang) => Ok(Self { clang, has_target }),
            None => Err(format!("to build the web app, install\n  - {}", missing.join("\n  - "))),
        }
    }

    /// Returns a line for each tool on which the result depends.
    fn describe(&self) -> String {
        let version = |program: &str| {
            let output = output_of(program, "--version").unwrap_or_default();
            output.lines().next().unwrap_or_default().to_owned()
        };
        let library = if self.has_target { "prebuilt" } else { "compiled from rust-src" };
        format!(
            "standard library for WebAssembly: {library}\nclang: {}\nnode: {}\n",
            version(&self.clang.to_string_lossy()),
            version("node")
        )
    }

    fn cargo(&self, root: &Path, subcommand: &str, package: &str) -> Command {
        let mut cargo = repo::cargo();
        cargo.current_dir(root).args([subcommand, "--locked", "-p", package, "--profile", "web"]);
        cargo.args(["--target", TARGET, "--target-dir", "target/wasm"]);
        let off = SQLITE_FEATURES_OFF.map(|feature| format!("-USQLITE_ENABLE_{feature}")).join(" ");
        cargo.env("SQLITE_WASM_RS_FLAGS", format!("{off} {SQLITE_FLAGS}"));
        cargo.env("CC_wasm32_unknown_unknown", &self.clang);
        // The linker needs no index in an archive, so any `ar` will do.
        if output_of("llvm-ar", "--version").is_none() {
            cargo.env("AR_wasm32_unknown_unknown", "ar");
        }
        if !self.has_target {
            cargo.env("RUSTC_BOOTSTRAP", "1").arg("-Zbuild-std=std,panic_abort");
            cargo.arg("-Zbuild-std-features=optimize_for_size");
        }
        cargo
    }
}

fn node_major() -> Option<u32> {
    output_of("node", "--version")?.trim_start_matches('v').split('.').next()?.parse().ok()
}

fn npm(root: &Path) -> Command {
    let mut npm = Command::new("npm");
    npm.current_dir(root.join(APP));
    npm
}

fn output_of(program: &str, argument: &str) -> Option<String> {
    let output = Command::new(program).arg(argument).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

fn execute(command: &mut Command) -> Outcome<()> {
    let name = command.get_program().to_string_lossy().into_owned();
    let status = command.status().map_err(|error| format!("cannot start {name}: {error}"))?;
    if status.success() { Ok(()) } else { Err(format!("{name} has failed")) }
}
