//! `cargo xtask trace`: traces every requirement of the spec to its code and tests.
//!
//! ```text
//! spec/*.md        **[GSP-12]** A node MUST …        the requirement
//! crates/**.rs     // req: GSP-12                    its implementation and its tests
//! spec/vectors/    "req": ["GSP-12"]                 vectors that a test runs
//! spec/exceptions.toml                               untested requirements, with reasons
//! spec/requirements.lock                             the wording the tests were reviewed against
//! ```

mod coverage;
mod exceptions;
mod lock;
mod references;
mod spec;
mod tags;
mod vectors;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use crate::repo::{self, Tree};
use crate::report::{Outcome, Report};
use exceptions::Exceptions;
use lock::Lock;
pub(crate) use spec::Id;
use spec::Spec;
#[cfg(test)]
use tags::locate;
pub(crate) use tags::{Target, Test};

#[derive(clap::Args)]
pub(crate) struct Options {
    /// Print the code and tests of each requirement, as Markdown
    #[arg(long)]
    coverage: bool,
    /// Re-approve these requirements after reviewing their tests
    #[arg(long, num_args = 0.., value_name = "ID")]
    bless: Option<Vec<Id>>,
    /// With --bless: re-approve all requirements
    #[arg(long, requires = "bless")]
    all: bool,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let tree = Tree::load(&root)?;
    let mut report = Report::default();
    let trace = Trace::collect(&tree, &mut report);
    let mut lock = Lock::read(&tree, &mut report);
    if let Some(ids) = &options.bless {
        lock.bless(&trace.spec, ids, options.all)?;
        write(&root, lock::PATH, &lock.to_text())?;
    }
    lock.check(&trace.spec, &mut report);
    trace.check(&mut report);
    references::check(&trace, &tree, &mut report);
    println!(
        "{}",
        if options.coverage {
            coverage::render(&trace)
        } else {
            coverage::Summary::of(&trace).to_string()
        }
    );
    Ok(report.finish("trace"))
}

fn write(root: &Path, path: &str, text: &str) -> Outcome<()> {
    fs::write(root.join(path), text).map_err(|e| format!("cannot write {path}: {e}"))
}

/// All requirements in the tree, with their references and exceptions.
pub(crate) struct Trace {
    spec: Spec,
    exceptions: Exceptions,
    links: BTreeMap<Id, Links>,
}

/// The references to one requirement.
#[derive(Debug, Default)]
pub(crate) struct Links {
    /// Path and line of each `req:` tag in code.
    pub(crate) code: BTreeSet<(String, usize)>,
    /// Tagged tests.
    pub(crate) tests: BTreeSet<Test>,
    /// Vectors by file, with the tests that run the file.
    pub(crate) vectors: BTreeMap<String, VectorLinks>,
}

/// Vectors of one file for one requirement.
#[derive(Debug, Default)]
pub(crate) struct VectorLinks {
    /// Ids within the file.
    pub(crate) ids: Vec<String>,
    /// Tests that run the file; an empty set is reported as an error.
    pub(crate) runners: BTreeSet<Test>,
}

impl Links {
    /// Returns true if a tagged test or an executed vector covers the requirement.
    pub(crate) fn is_tested(&self) -> bool {
        !self.tests.is_empty() || self.vectors.values().any(|v| !v.runners.is_empty())
    }
}

impl Trace {
    /// Reads the spec, tags, vectors and exceptions.
    pub(crate) fn collect(tree: &Tree, report: &mut Report) -> Self {
        let spec = Spec::read(tree, report);
        let exceptions = Exceptions::read(tree, report);
        let mut links: BTreeMap<Id, Links> = BTreeMap::new();
        let mut known = |id: &Id, path: &str, line: usize| {
            if spec.withdrawn.contains_key(id) {
                report.error(path, line, format!("{id} is withdrawn; remove the `req:` tag"));
            } else if !spec.requirements.contains_key(id) {
                report.error(path, line, format!("{id} is not in the spec; add it or fix the id"));
            }
        };
        let marks = tags::collect(tree);
        for mark in marks.found {
            known(&mark.id, &mark.path, mark.line);
            let links = links.entry(mark.id).or_default();
            match mark.test {
                Some(test) => links.tests.insert(test),
                None => links.code.insert((mark.path, mark.line)),
            };
        }
        let vectors = vectors::collect(tree);
        for (path, file) in vectors.files {
            for (id, req) in &file.vectors {
                for req in req {
                    known(req, &path, 0);
                    let links = links.entry(req.clone()).or_default();
                    let entry = links.vectors.entry(path.clone()).or_default();
                    entry.ids.push(id.clone());
                    entry.runners.extend(file.runners.iter().cloned());
                }
            }
        }
        for (path, line, text) in marks.errors.into_iter().chain(vectors.errors) {
            report.error(&path, line, text);
        }
        Self { spec, exceptions, links }
    }

    /// Returns the references to each requirement.
    pub(crate) fn links(&self) -> &BTreeMap<Id, Links> {
        &self.links
    }

    fn is_tested(&self, id: &Id) -> bool {
        self.links.get(id).is_some_and(Links::is_tested)
    }

    /// Checks that every MUST has a test or an exception, and that no exception is obsolete.
    fn check(&self, report: &mut Report) {
        for (id, requirement) in &self.spec.requirements {
            if requirement.keyword.is_must()
                && !self.is_tested(id)
                && !self.exceptions.entries.contains_key(id)
            {
                report.error(
                    &requirement.path,
                    requirement.line,
                    format!(
                        "{id} has no test; tag one with `// req: {id}` or give the reason in {}",
                        exceptions::PATH
                    ),
                );
            }
        }
        for (id, exception) in &self.exceptions.entries {
            let problem = match self.spec.requirements.get(id) {
                None => format!("{id} is not in the spec; remove the exception"),
                Some(_) if self.is_tested(id) => format!("{id} has a test; remove the exception"),
                Some(r) if !r.keyword.is_must() => {
                    format!("{id} is not a MUST and needs no test; remove the exception")
                }
                Some(_) => continue,
            };
            report.error(exceptions::PATH, exception.line, problem);
        }
        let musts = self.spec.requirements.values().filter(|r| r.keyword.is_must()).count();
        let unobservable = self.exceptions.unobservable();
        if unobservable * 20 > musts {
            report.error(
                exceptions::PATH,
                0,
                format!(
                    "{unobservable} of {musts} MUSTs are unobservable, more than 5 %; find a way \
                     to test some"
                ),
            );
        }
    }
}

#[cfg(test)]
mod tests;
