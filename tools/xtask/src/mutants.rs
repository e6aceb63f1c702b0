//! `cargo xtask mutants`: mutation testing with hand-written mutants.
//!
//! Shipped code contains no mutants. `conformance/mutants/` declares what each one changes and
//! which cases must kill it. All are compiled into one copy of the tree, and one is selected when a
//! program starts. Without options, the command only checks that each mutant still applies to the
//! code.

mod declared;
mod edits;
mod mutated;
mod run;
mod vectors;

use crate::repo::{self, Tree};
use crate::report::{Outcome, Report};

/// Environment variable that selects a program's mutant.
const MUTANT_ENV_VAR: &str = "TORTALK_FAULT";

#[derive(clap::Args)]
pub(crate) struct Options {
    /// Build the mutated binaries and run each mutant against the cases that must detect it
    #[arg(long)]
    run: bool,
    #[command(flatten)]
    how: run::RunOptions,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let tree = Tree::load(&root)?;
    let mut report = Report::default();
    let declared = declared::read(&tree, &mut report);
    let texts = mutated::texts(&tree, &declared, &mut report);
    if options.run && report.is_clean() {
        return run::run(&root, &declared.mutants, &texts, &options.how);
    }
    report.note(format!("{} mutants", declared.mutants.len()));
    Ok(report.finish("mutants"))
}
