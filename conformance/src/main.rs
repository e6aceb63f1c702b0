//! The `conformance` binary; see the crate's `README.md`.
#![forbid(unsafe_code)]

/// Prints a line, ignoring a closed pipe.
macro_rules! say {
    ($($text:tt)*) => {{
        use std::io::Write as _;
        let _closed = writeln!(std::io::stdout(), $($text)*);
    }};
}

mod commands;
mod testing;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Parser, Subcommand, ValueEnum};
use conformance::classes::Selection;
use conformance::mutants;
use conformance::verdict::Exit;

/// Black-box conformance tests for torTalk nodes and relays.
#[derive(Debug, Parser)]
#[command(after_help = "Exit codes: 0 passed, 1 failed, 3 inconclusive, 4 target unreachable or \
                  sanity check failed, 5 internal error, 6 nothing selected or nothing ran, \
                  64 usage error.")]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
    /// Address that the target listens on
    #[arg(long, value_name = "HOST:PORT")]
    target: Option<String>,
    /// Command that starts the target; {port}, {dir}, {cards}, {settings} and {control} are
    /// substituted
    #[arg(long, value_name = "COMMAND", conflicts_with = "target")]
    spawn: Option<String>,
    /// Parent directory for the targets of --spawn; a new one for each run by default
    #[arg(long, value_name = "DIR", requires = "spawn")]
    work: Option<PathBuf>,
    /// Start this many targets and split the cases between them
    #[arg(long, default_value_t = 1, requires = "spawn")]
    jobs: usize,
    /// Role of the target; detected if omitted
    #[arg(long)]
    role: Option<RoleArg>,
    /// Level of control over the target; defaults to managed with --spawn, and to shim if that has
    /// {control}
    #[arg(long)]
    profile: Option<ProfileArg>,
    /// The classes that the target claims: run their cases and those of the classes that they need
    #[arg(long, value_name = "NAME,…", value_delimiter = ',')]
    class: Vec<String>,
    /// Check spec/classes.toml, and list the classes with their requirements and vectors
    #[arg(long)]
    classes: bool,
    /// Run only cases whose id matches; `*` is a wildcard
    #[arg(long, value_name = "GLOB")]
    run: Vec<String>,
    /// Leave out the cases whose id matches
    #[arg(long, value_name = "GLOB")]
    skip: Vec<String>,
    /// List the cases
    #[arg(long)]
    list: bool,
    /// Describe a case or requirement
    #[arg(long, value_name = "ID")]
    explain: Option<String>,
    /// Count the MUSTs that have a case, an exemption, or neither
    #[arg(long)]
    requirements: bool,
    /// Print which cases detect which mutants of the reference implementation
    #[arg(long)]
    mutants: bool,
    /// Check uncovered.toml and uncovered.lock
    #[arg(long)]
    uncovered: bool,
    /// With --uncovered: remove covered ids from the lock file and add these ids
    #[arg(long, value_name = "ID", num_args = 0.., requires = "uncovered")]
    bless: Option<Vec<String>>,
    /// The target's features file (annex-targets.md, section 6)
    #[arg(long, value_name = "FILE")]
    features: Option<PathBuf>,
    /// File of cases that are known to fail: one id per line, `#` starts a reason
    #[arg(long, value_name = "FILE")]
    known_failing: Option<PathBuf>,
    /// Treat every SHOULD as a MUST
    #[arg(long)]
    strict: bool,
    /// Run only cases that need exactly --profile, not a lower one
    #[arg(long, requires = "profile")]
    only_profile: bool,
    /// Also run cases that wait more than 5 s
    #[arg(long)]
    slow: bool,
    /// Seed for the random choices of the cases
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Write a report: html=FILE, json=FILE, junit=FILE or tap=FILE
    #[arg(long, value_name = "KIND=FILE")]
    report: Vec<String>,
    /// For the suite's own tests: corrupt one vector
    #[arg(long, hide = true)]
    wrong_vector: bool,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Write the contact cards that a node must import before it is tested
    Cards {
        /// Output directory
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
    },
    /// Run the test vectors in spec/vectors
    Vectors {
        #[command(flatten)]
        of: VectorsArgs,
        /// Use only the vectors of these classes and of the classes that they need
        #[arg(long, value_name = "NAME,…", value_delimiter = ',', conflicts_with = "answer")]
        class: Vec<String>,
    },
    /// Run all cases against targets that implement nothing; none may pass
    NullTargets {
        /// Use only null targets whose name matches
        #[arg(long, value_name = "GLOB", default_value = "*")]
        only: String,
    },
    /// Run the suite repeatedly, with different seeds and under CPU load, and compare the verdicts
    Steady {
        /// Number of runs
        #[arg(long, default_value_t = 10)]
        runs: u64,
        /// Number of runs with all cores under load
        #[arg(long, default_value_t = 5)]
        busy: u64,
        /// Arguments for each run
        #[arg(last = true, required = true)]
        arguments: Vec<String>,
    },
}

#[derive(Debug, clap::Args)]
#[group(required = true, multiple = false)]
struct VectorsArgs {
    /// Test the suite's own protocol stack
    #[arg(long = "self")]
    own: bool,
    /// Test a program that answers one query per line of its standard input
    #[arg(long = "impl", value_name = "COMMAND")]
    program: Option<String>,
    /// Act as such a program, using the suite's own stack
    #[arg(long)]
    answer: bool,
    /// Write the vector files into a directory
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum RoleArg {
    Node,
    Relay,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum ProfileArg {
    Wire,
    Managed,
    Shim,
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let cli = match Cli::try_parse() {
        Ok(cli) => cli,
        Err(error) => {
            let fine = !error.use_stderr();
            // A print error cannot be reported anywhere.
            let _printed = error.print();
            return ExitCode::from(if fine { 0 } else { Exit::Usage.code() });
        }
    };
    match execute(cli).await {
        Ok(exit) => ExitCode::from(exit.code()),
        Err((exit, text)) => {
            eprintln!("conformance: {text}");
            ExitCode::from(exit.code())
        }
    }
}

type CommandResult = Result<Exit, (Exit, String)>;

fn usage(text: impl Into<String>) -> (Exit, String) {
    (Exit::Usage, text.into())
}

fn claimed(names: &[String]) -> Result<Selection, (Exit, String)> {
    Selection::new(names).map_err(|text| usage(format!("--class: {text}")))
}

async fn execute(cli: Cli) -> CommandResult {
    match &cli.command {
        Some(Command::Cards { out }) => return commands::cards(out),
        Some(Command::Vectors { of, class }) => {
            return commands::vectors(of, &claimed(class)?).await;
        }
        Some(Command::NullTargets { only }) => return commands::null_targets(only).await,
        Some(Command::Steady { runs, busy, arguments }) => {
            return commands::steady(*runs, *busy, arguments);
        }
        None => {}
    }
    if let Some(id) = &cli.explain {
        return commands::explain(id);
    }
    if cli.mutants {
        let declared =
            mutants::declared(mutants::DECLARED).map_err(|text| (Exit::SelfCheck, text))?;
        say!("{}", mutants::table(&conformance::cases::all(), &declared));
        return Ok(Exit::Passed);
    }
    if cli.requirements || cli.uncovered {
        return commands::requirements(&cli);
    }
    if cli.classes {
        return commands::classes(&claimed(&cli.class)?);
    }
    if cli.list {
        return commands::list(&cli);
    }
    testing::test(&cli).await
}
