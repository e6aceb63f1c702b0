//! `cargo xtask mutants`: faults that have to be noticed.
//!
//! The code that people run has none of them. `conformance/mutants/` says what each changes and
//! who notices. All of them are put into a copy of the tree, and one is chosen when a program of
//! it starts. Without an option it is only seen that each still has its place in the code.

mod declared;
mod edits;
mod faulty;
mod run;

use crate::repo::{self, Tree};
use crate::report::{Outcome, Report};

/// The variable by which a program is given its fault.
const VARIABLE: &str = "TORTALK_FAULT";

#[derive(clap::Args)]
pub(crate) struct Options {
    /// Build the mutated binaries and run each mutant against the cases that must detect it
    #[arg(long)]
    run: bool,
    #[command(flatten)]
    how: run::How,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let tree = Tree::load(&root)?;
    let mut report = Report::default();
    let declared = declared::read(&tree, &mut report);
    let texts = faulty::texts(&tree, &declared, &mut report);
    if options.run && report.is_clean() {
        return run::run(&root, &declared.mutants, &texts, &options.how);
    }
    report.note(format!("{} mutants", declared.mutants.len()));
    Ok(report.finish("mutants"))
}

/// Whether the programs that this one starts have a fault, so that it need not be patient.
pub(crate) fn is_chosen() -> bool {
    std::env::var_os(VARIABLE).is_some()
}
