//! Definition of a test case and how it runs.

use std::fmt::Debug;
use std::future::Future;
use std::pin::Pin;

use crate::ctx::Ctx;
use crate::role::{Profile, Role};
use crate::spec::Level;
use crate::verdict::Verdict;

/// The future of a running case.
pub type CaseFuture<'a> = Pin<Box<dyn Future<Output = Verdict> + 'a>>;

/// The way a case is run.
#[derive(Debug, Clone, Copy)]
pub enum Run {
    /// As a row of a table-driven test.
    Row(&'static dyn Row),
    /// As a free-form script.
    Script(for<'a> fn(&'a mut Ctx) -> CaseFuture<'a>),
}

/// One row of a table of invalid inputs that are checked in the same way.
pub trait Row: Sync + Debug {
    /// Sends the input to the target and checks the response.
    fn run<'a>(&'static self, ctx: &'a mut Ctx) -> CaseFuture<'a>;
}

/// The isolation that a case needs from concurrent cases.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Isolation {
    /// Shares its target with similar cases. It uses fresh strangers and one or two connections at
    /// a time, and leaves no state behind.
    Shared,
    /// The only case of its kind at its target, because it acts as imported contacts or as relay
    /// clients. Stranger cases may run concurrently.
    Contacts,
    /// Has its target to itself, because it measures limits shared by all peers.
    ExclusiveTarget,
    /// Runs alongside any case, because it starts its own target.
    OwnTarget,
    /// Runs with no other case anywhere, because it measures the service that other peers get.
    Serial,
}

/// A test of one requirement, either against one invalid input or by observing compliance.
#[derive(Debug, Clone, Copy)]
pub struct Case {
    /// `area.fault`; never reused for another case.
    pub id: &'static str,
    /// The requirement that it tests.
    pub req: &'static str,
    /// The kind of target it applies to.
    pub role: Role,
    /// The level of control it needs.
    pub profile: Profile,
    /// True if it waits more than 5 s.
    pub slow: bool,
    /// Its isolation from concurrent cases.
    pub company: Isolation,
    /// Incremented when a change to the case can change its verdict.
    pub version: u16,
    /// Classes or feature groups (annex-targets.md, section 6) that it needs, beyond those implied
    /// by its id and requirement.
    pub needs: &'static [&'static str],
    /// A description of the case and its pass condition.
    pub about: &'static str,
    /// Its implementation.
    pub run: Run,
}

impl Case {
    /// Returns its requirement's level. An unknown requirement, which a test rules out, counts as a
    /// MUST.
    #[must_use]
    pub fn level(&self) -> Level {
        crate::spec::requirement(self.req).map_or(Level::Must, |found| found.level)
    }
}
