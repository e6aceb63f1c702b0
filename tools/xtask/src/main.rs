//! Checks and benchmarks for the torTalk repository: `cargo xtask …`.
//!
//! This program reads the source tree and reports on it. It never depends on another torTalk crate,
//! so that a bug in one cannot silence its own check.
#![forbid(unsafe_code)]

mod api;
mod book;
#[path = "../../../packaging/version/commit.rs"]
#[cfg_attr(not(test), expect(dead_code, reason = "only the build script watches files"))]
mod commit;
#[cfg(test)]
mod commit_tests;
mod drop_checks;
mod fuzz;
mod mutants;
mod numbers;
mod package;
mod parallel;
mod repo;
mod report;
mod reproducible;
mod rust;
mod screenshots;
mod show;
mod sim;
mod tidy;
mod tour;
mod trace;
mod web;

use std::process::ExitCode;

use clap::{Parser, Subcommand};

#[derive(Parser)]
#[command(name = "xtask", about = "Checks and benchmarks for the torTalk repository")]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Check dependencies, layering, file sizes, forbidden words and crate roots
    Tidy(tidy::Options),
    /// Check the spec's requirement ids against `req:` tags in code, tests and vectors
    Trace(trace::Options),
    /// Check every number, label and code in the spec against `model` and `proto`
    Numbers(numbers::Options),
    /// Check the public API of the library crates against a released commit
    Api(api::Options),
    /// Remove the checks of one requirement at a time and expect its test to fail
    DropChecks(drop_checks::Options),
    /// Simulate many nodes and relays in virtual time, with seeded failure injection
    Sim(sim::Options),
    /// Generate docs/development/protocol-tour.md, which follows one message through every layer
    Tour(tour::Options),
    /// Run the fuzz targets and add the results to docs/development/fuzzing.md
    Fuzz(fuzz::Options),
    /// Check or run the mutants that the conformance suite must detect
    Mutants(mutants::Options),
    /// Regenerate the screenshots in the docs and check screen reader access
    Shots(screenshots::Options),
    /// Build the web app for phones into target/web
    Web(web::Options),
    /// Build the manual for offline reading into target/manual
    Manual,
    /// Build a .deb for each program and an archive of all, with stripped binaries
    Package(package::Options),
    /// Run a benchmark or demonstration of one of torTalk's claims
    Show(show::Options),
}

fn main() -> ExitCode {
    let outcome = match Arguments::parse().command {
        Command::Tidy(options) => tidy::run(&options),
        Command::Trace(options) => trace::run(&options),
        Command::Numbers(options) => numbers::run(&options),
        Command::Api(options) => api::run(&options),
        Command::DropChecks(options) => drop_checks::run(&options),
        Command::Sim(options) => sim::run(&options),
        Command::Tour(options) => tour::run(&options),
        Command::Fuzz(options) => fuzz::run(&options),
        Command::Mutants(options) => mutants::run(&options),
        Command::Shots(options) => screenshots::run(&options),
        Command::Web(options) => web::run(&options),
        Command::Manual => book::run(),
        Command::Package(options) => package::run(&options),
        Command::Show(options) => show::run(&options),
    };
    match outcome {
        Ok(code) => code,
        Err(problem) => {
            eprintln!("xtask: {problem}");
            ExitCode::from(2)
        }
    }
}
