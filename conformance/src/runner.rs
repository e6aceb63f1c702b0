//! Runs the selected cases, with a sanity check before and after.

mod scheduler;

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use serde_json::json;
use tokio::task::LocalSet;

use self::scheduler::Scheduler;
use crate::case::{Case, Run};
use crate::classes::Selection;
use crate::ctx::Ctx;
use crate::features::Features;
pub use crate::glob::matches;
use crate::peer::Entry;
use crate::role::{Profile, Role};
use crate::spec::Level;
use crate::target::{SpawnedTarget, TargetLauncher};
use crate::verdict::{Exit, Verdict};
use crate::{cases, probe, vectors};

/// Options for a run.
#[derive(Debug, Clone)]
pub struct Options {
    /// The target's role.
    pub role: Role,
    /// The level of control over the target.
    pub profile: Profile,
    /// The classes that the target claims. If there are none, cases of all classes run.
    pub classes: Selection,
    /// Patterns that select cases; an empty list selects all.
    pub globs: Vec<String>,
    /// Patterns of cases to leave out.
    pub skipped: Vec<String>,
    /// True to run only cases that need exactly `profile`.
    pub only_profile: bool,
    /// Cases that are known to fail, with the reason.
    pub known_failing: BTreeMap<String, String>,
    /// True to treat a SHOULD like a MUST.
    pub strict: bool,
    /// True to run cases that wait more than 5 s.
    pub slow: bool,
    /// Seed for the cases' random choices.
    pub seed: u64,
    /// The target's declared features.
    pub features: Features,
    /// A description of the target.
    pub target: String,
    /// The command that tests the same target again.
    pub again: String,
    /// Number of targets to test in parallel, if the suite starts them.
    pub jobs: usize,
    /// True to corrupt a vector, to check that the suite notices.
    pub wrong_vector: bool,
}

/// A target started by the suite, and the launcher for more.
#[derive(Debug)]
pub struct Started {
    /// The launcher.
    pub program: Arc<TargetLauncher>,
    /// The target under test.
    pub process: SpawnedTarget,
}

/// The result of one case.
#[derive(Debug)]
pub struct Outcome {
    /// The case.
    pub case: Case,
    /// Its verdict.
    pub verdict: Verdict,
    /// Its duration.
    pub took: Duration,
    /// Its wire traffic.
    pub transcript: Vec<Entry>,
}

/// The result of a run.
#[derive(Debug)]
pub struct Report {
    /// The cases' results, in the order they ran.
    pub outcomes: Vec<Outcome>,
    /// The exit status of the run.
    pub exit: Exit,
    /// An explanation, if the cases do not account for the status.
    pub remark: Option<String>,
    /// Time from the first byte to the first response for an honest peer.
    pub rtt: Duration,
    /// Duration of the run.
    pub took: Duration,
    /// The run's options.
    pub options: Options,
}

/// Returns the selected cases.
#[must_use]
pub fn selected(options: &Options) -> Vec<Case> {
    let wanted = |case: &Case| {
        case.role == options.role
            && options.classes.has_case(case)
            && (!options.only_profile || case.profile == options.profile)
            && (options.globs.is_empty() || options.globs.iter().any(|g| matches(g, case.id)))
            && !options.skipped.iter().any(|g| matches(g, case.id))
    };
    cases::all().into_iter().filter(wanted).collect()
}

/// Runs the vectors against the suite's own stack, corrupting one if requested.
///
/// # Errors
///
/// One line for each vector that differs.
pub fn self_check(wrong_vector: bool) -> Result<usize, Vec<String>> {
    let mut all = vectors::all();
    if wrong_vector {
        all.iter_mut().take(1).for_each(|vector| vector.expect.push('?'));
    }
    let differing = vectors::own::differing(&all);
    if differing.is_empty() { Ok(all.len()) } else { Err(differing) }
}

/// The timeout for one response.
const DEADLINE: Duration = Duration::from_secs(5);

/// Runs the cases, each with the isolation it needs. `each` is called in list order, except that
/// cases needing an exclusive target come last.
pub async fn run(
    target: SocketAddr,
    started: Option<Started>,
    options: Options,
    each: impl FnMut(&Outcome),
) -> Report {
    let mut report = Report {
        outcomes: Vec::new(),
        exit: Exit::Unreachable,
        remark: None,
        rtt: Duration::ZERO,
        took: Duration::ZERO,
        options,
    };
    let began = Instant::now();
    if let Err(differing) = self_check(report.options.wrong_vector) {
        report.exit = Exit::SelfCheck;
        report.remark = Some(format!("the suite differs from the vectors: {}", differing[0]));
        return report;
    }
    let chosen = selected(&report.options);
    if chosen.is_empty() {
        report.exit = Exit::NothingSelected;
        report.remark = Some("no case was selected".to_owned());
        return report;
    }
    let (role, seed) = (report.options.role, report.options.seed);
    let mut ctx = Ctx::new(target, seed, DEADLINE, "sanity.first");
    let first = sanity(&mut ctx, role).await;
    if first != Verdict::Pass {
        report.remark =
            Some(format!("the target does not serve a conforming peer: {}", first.detail()));
        return report;
    }
    report.rtt = began.elapsed();
    let mut ctx = Ctx::new(target, seed, DEADLINE, "sanity.probe");
    let has_control = report.options.profile == Profile::Shim;
    let control = started.as_ref().filter(|_| has_control);
    let control = control.map(|started| started.process.control.as_path());
    let invented = match probe::claims_nonexistent(&mut ctx, role, control).await {
        Ok(invented) => invented,
        Err(verdict) => Some(verdict.detail().to_owned()),
    };
    let options = report.options.clone();
    // The targets stop when dropped, so keep them until after the final sanity check.
    let mut more = Vec::new();
    for _ in 1..report.options.jobs {
        let Some(started) = &started else { break };
        match started.program.start(&json!({})).await {
            Ok(spawned) => more.push(spawned),
            Err(error) => {
                report.remark = Some(format!("cannot start another target for --jobs: {error}"));
                return report;
            }
        }
    }
    let targets = std::iter::once(target).chain(more.iter().map(|more| more.address)).collect();
    let program = started.as_ref().map(|started| Arc::clone(&started.program));
    let bench = Arc::new(Scheduler::new(targets, program, DEADLINE, invented, options));
    report.outcomes = LocalSet::new().run_until(bench.cases(chosen, each)).await;
    report.exit = Exit::of(report.outcomes.iter().map(|outcome| &outcome.verdict));
    flag_unneeded_excuses(&mut report);
    let mut ctx = Ctx::new(target, seed, DEADLINE, "sanity.last");
    let last = sanity(&mut ctx, role).await;
    if last != Verdict::Pass {
        report.exit = Exit::Unreachable;
        report.remark = Some(format!(
            "after the run, the target does not serve a conforming peer: {}",
            last.detail()
        ));
    }
    drop((more, started));
    report.took = began.elapsed();
    report
}

/// Flags requirements that the features file excuses although all their cases pass, which is an
/// error in that file.
fn flag_unneeded_excuses(report: &mut Report) {
    for id in report.options.features.unmet.keys() {
        let of = |outcome: &&mut Outcome| outcome.case.req == id;
        let mut cases: Vec<_> = report.outcomes.iter_mut().filter(of).collect();
        if cases.is_empty() || cases.iter().any(|outcome| outcome.verdict != Verdict::Pass) {
            continue;
        }
        cases.iter_mut().for_each(|outcome| outcome.verdict = Verdict::UnexpectedPass);
        report.exit = Exit::Failed;
        let text =
            format!("the features file declares {id} as not met, but it is met: remove the entry");
        report.remark = Some(text);
    }
}

impl Report {
    /// Returns the number of cases skipped as slow, and the number skipped for lack of a profile.
    #[must_use]
    pub fn skipped_counts(&self) -> (usize, usize) {
        let options = &self.options;
        let not_run = self.outcomes.iter().filter(|o| matches!(o.verdict, Verdict::NotTested(_)));
        let (profile, rest): (Vec<_>, Vec<_>) =
            not_run.partition(|outcome| outcome.case.profile > options.profile);
        let slow = rest.iter().filter(|outcome| outcome.case.slow && !options.slow).count();
        (slow, profile.len())
    }
}

async fn sanity(ctx: &mut Ctx, role: Role) -> Verdict {
    match role {
        Role::Node => cases::gossip::sanity(ctx).await,
        Role::Relay => cases::relay::sanity(ctx).await,
    }
}

/// Runs one case, without sanity checks.
pub async fn run_case(ctx: &mut Ctx, case: &Case) -> Verdict {
    match case.run {
        Run::Row(row) => row.run(ctx).await,
        Run::Script(script) => script(ctx).await,
    }
}

/// Adjusts a verdict for the requirement's level and the list of known failures.
#[must_use]
pub fn adjust_verdict(found: Verdict, case: &Case, options: &Options) -> Verdict {
    let found = match found {
        found if found.is_omission() && !options.classes.is_empty() => {
            Verdict::Fail(format!("{}, although its class is claimed", found.detail()))
        }
        other => other,
    };
    let found = match found {
        Verdict::Fail(text) if case.level() != Level::Must && !options.strict => {
            Verdict::Warn(text)
        }
        Verdict::Warn(text) if options.strict => Verdict::Fail(text),
        other => other,
    };
    let known = options.known_failing.get(case.id);
    match (known, options.features.unmet.get(case.req), found) {
        (Some(reason), _, Verdict::Fail(text)) | (None, Some(reason), Verdict::Fail(text)) => {
            Verdict::ExpectedFail(format!("{text}; known: {reason}"))
        }
        (Some(_), _, Verdict::Pass) => Verdict::UnexpectedPass,
        (_, _, found) => found,
    }
}

#[cfg(test)]
mod tests;
