//! `cargo xtask numbers`: checks the spec against `model` and `proto`.
//!
//! `spec/registry.md` is the single list of numbers. In tables with a `constant` column, every row
//! is checked against the constant it names, and every constant, label, enum value, field and
//! method must have a row. Every upper-case name in the spec must be one of these.

mod consts;
mod expr;
mod names;
mod proto;
mod rows;
mod shapes;
mod tables;

use crate::repo::{self, Tree};
use crate::report::{Outcome, Report};
use consts::Constants;
use proto::Protos;

#[derive(clap::Args)]
pub(crate) struct Options {}

pub(crate) fn run(_options: &Options) -> Outcome {
    let tree = Tree::load(&repo::root()?)?;
    let mut report = Report::default();
    check(&tree, &mut report);
    Ok(report.finish("numbers"))
}

/// The document that lists every number.
const REGISTRY: &str = "spec/registry.md";

fn check(tree: &Tree, report: &mut Report) {
    let constants = Constants::read(tree, report);
    let protos = Protos::read(tree, report);
    rows::check(tree, &constants, &protos, report);
    names::check(tree, &constants, &protos, report);
}

/// Returns the spec's documents.
fn documents(tree: &Tree) -> impl Iterator<Item = (&str, &str)> {
    tree.matching("spec/", ".md")
}

#[cfg(test)]
mod tests;
