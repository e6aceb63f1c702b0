//! Report output: terminal, JSON, JUnit, TAP and HTML.

mod classes;
mod html;

use std::collections::BTreeSet;

use serde_json::{Value, json};

pub use self::html::html;
use crate::cases;
use crate::mutants;
use crate::role::Profile;
use crate::runner::{Options, Outcome, Report};
use crate::spec::{self, Level};
use crate::uncovered::{self, Coverage, KINDS};
use crate::verdict::{Exit, Verdict};

/// Maximum transcript lines on a terminal.
const LINES_MAX: usize = 40;
/// Maximum transcript lines in JSON.
const ENTRIES_MAX: usize = 400;

/// Returns true if a verdict needs attention.
#[must_use]
pub fn notable(verdict: &Verdict) -> bool {
    !matches!(verdict, Verdict::Pass | Verdict::NotTested(_) | Verdict::ExpectedFail(_))
}

/// Formats one case for a terminal, with its transcript if it needs attention.
#[must_use]
pub fn lines(outcome: &Outcome, options: &Options) -> String {
    let Outcome { case, verdict, took, transcript } = outcome;
    let mut text = format!("{:<12} {} [{}]", verdict.name(), case.id, case.req);
    if !verdict.detail().is_empty() {
        text += &format!(": {}", verdict.detail());
    }
    if notable(verdict) {
        if let Some(found) = spec::requirement(case.req) {
            text += &format!("\n  {}: {}", found.document, found.sentence);
        }
        text += &format!("\n  {}", case.about);
        let left_out = transcript.len().saturating_sub(LINES_MAX);
        if left_out > 0 {
            text += &format!("\n    … {left_out} earlier lines");
        }
        for entry in &transcript[left_out..] {
            text += &format!("\n    {}", entry.line());
        }
        let (ms, id) = (took.as_millis(), case.id);
        let Options { again, seed, .. } = options;
        text += &format!("\n  {ms} ms; to reproduce: {again} --run {id} --seed {seed}");
    }
    text
}

/// Returns the command that reruns one case.
fn rerun_command(report: &Report, id: &str) -> String {
    let Options { again, seed, .. } = &report.options;
    format!("{again} --run {id} --seed {seed}")
}

/// All verdict names, in report order.
const VERDICT_NAMES: [&str; 10] = [
    "pass",
    "fail",
    "xpass",
    "error",
    "inconclusive",
    "warn",
    "xfail",
    "info",
    "unsupported",
    "not-tested",
];

/// A summary of what a run does and does not establish.
#[derive(Debug)]
pub struct Claim {
    /// Each verdict that occurred, with its number of cases.
    pub verdicts: Vec<(&'static str, usize)>,
    /// Number of MUSTs with a passing case and no failing one.
    pub passed_musts: usize,
    /// Number of MUSTs with a case that ran and did not pass.
    pub failed_musts: usize,
    /// Number of MUSTs that have a case for this kind of target.
    pub testable: usize,
    /// Number of MUSTs in the spec.
    pub musts: usize,
    /// The suite's coverage of them.
    pub coverage: Option<Coverage>,
    exit: Exit,
}

impl Claim {
    /// Summarises a run.
    #[must_use]
    pub fn of(report: &Report) -> Self {
        let (mut good, mut bad) = (BTreeSet::new(), BTreeSet::new());
        for outcome in report.outcomes.iter().filter(|o| o.case.level() == Level::Must) {
            match outcome.verdict {
                Verdict::Pass => drop(good.insert(outcome.case.req)),
                Verdict::NotTested(_) | Verdict::Unsupported(_) | Verdict::Info(_) => {}
                _ => drop(bad.insert(outcome.case.req)),
            }
        }
        let count =
            |word: &str| report.outcomes.iter().filter(|o| o.verdict.name() == word).count();
        let lock = uncovered::lock(uncovered::LOCK);
        let all = cases::all();
        let role = report.options.role;
        let own = all.iter().filter(|case| case.role == role && case.level() == Level::Must);
        let testable: BTreeSet<&str> = own.map(|case| case.req).collect();
        Self {
            verdicts: VERDICT_NAMES
                .map(|word| (word, count(word)))
                .into_iter()
                .filter(|(_, n)| *n > 0)
                .collect(),
            passed_musts: good.difference(&bad).count(),
            failed_musts: bad.len(),
            testable: testable.len(),
            musts: spec::requirements().iter().filter(|r| r.level == Level::Must).count(),
            coverage: Coverage::of(&all, uncovered::REASONS, &lock).ok(),
            exit: report.exit,
        }
    }

    fn count(&self, word: &str) -> usize {
        self.verdicts.iter().find(|(known, _)| *known == word).map_or(0, |(_, count)| *count)
    }

    /// Returns a one-line summary of the result.
    #[must_use]
    pub fn headline(&self) -> String {
        let failed = self.count("fail") + self.count("xpass");
        match self.exit {
            Exit::Passed => format!("{} cases passed, none failed", self.count("pass")),
            Exit::Failed if failed == 0 => "failed".to_owned(),
            Exit::Failed => format!("{failed} failed, {} passed", self.count("pass")),
            Exit::Inconclusive => {
                format!("nothing failed, {} inconclusive", self.count("inconclusive"))
            }
            Exit::Unreachable => {
                "the target does not serve a conforming peer, so there is no result".to_owned()
            }
            Exit::SelfCheck => "internal error in the suite, so there is no result".to_owned(),
            Exit::NothingSelected => "no case ran".to_owned(),
            Exit::Usage => "invalid command line".to_owned(),
        }
    }

    /// Returns the name-value pairs for a report's header.
    #[must_use]
    pub fn facts(&self, report: &Report) -> Vec<(&'static str, String)> {
        let counts: Vec<String> = self.verdicts.iter().map(|(w, n)| format!("{n} {w}")).collect();
        let options = &report.options;
        let musts = match classes::musts(report) {
            _ if options.classes.is_empty() => {
                format!("{} of {}", self.passed_musts, self.testable)
            }
            (passed, all) => format!("{passed} of the {all} in the claimed classes"),
        };
        vec![
            ("target", options.target.clone()),
            ("verdicts", counts.join(", ")),
            ("MUSTs tested here", musts),
            ("spec", spec::fingerprint()),
            ("seed", options.seed.to_string()),
            ("round trip", format!("{:.1} ms", report.rtt.as_secs_f64() * 1000.0)),
            ("took", format!("{:.1} s", report.took.as_secs_f64())),
        ]
    }

    /// Returns the statements that the run supports.
    #[must_use]
    pub fn claims(&self, report: &Report) -> Vec<String> {
        if matches!(self.exit, Exit::Unreachable | Exit::SelfCheck | Exit::NothingSelected) {
            return vec!["Nothing.".to_owned()];
        }
        let passed = self.count("pass");
        vec![
            format!(
                "In this run and environment, the target passed {passed} cases with profile {}. \
                 They cover {} of the {} MUSTs that have a case for a {} ({} MUSTs in total, \
                 spec {}).",
                report.options.profile.name(),
                self.passed_musts,
                self.testable,
                report.options.role.name(),
                self.musts,
                spec::fingerprint(),
            ),
            "A rejection counted only if it was the one that the spec requires, the same bytes \
             without the defect were accepted, and a fresh connection worked afterwards."
                .to_owned(),
            format!(
                "The suite's sensitivity is measured: {} mutants, each with one bug, are listed \
                 with the cases that detect them (conformance/mutants/).",
                mutants::count()
            ),
        ]
    }

    /// Returns the statements about what the run does not establish.
    #[must_use]
    pub fn disclaims(&self, report: &Report) -> Vec<String> {
        let mut texts = Vec::new();
        let rest = self.musts - self.passed_musts - self.failed_musts;
        let mut text = format!("This run says nothing about {rest} other MUSTs. ");
        if let Some(coverage) = &self.coverage {
            let excepted: usize = KINDS.iter().map(|(word, _)| coverage.excepted(word)).sum();
            let cases: usize = [Profile::Wire, Profile::Managed, Profile::Shim]
                .map(|p| coverage.count_for_profile(p))
                .iter()
                .sum();
            text += &format!(
                "Of all {}, {cases} have a case in this suite (for nodes, relays or both), \
                 {excepted} have a documented exemption, and {} are open.",
                self.musts,
                coverage.open().len(),
            );
        }
        texts.push(text);
        if self.failed_musts > 0 {
            texts.push(format!(
                "{} MUSTs were violated or could not be confirmed.",
                self.failed_musts
            ));
        }
        let (slow, profile) = report.skipped_counts();
        if slow + profile > 0 {
            texts.push(format!(
                "{slow} cases were skipped because they are slow (--slow), and {profile} because \
                 they need a higher profile."
            ));
        }
        let ran = |id: &str| {
            let of = report.outcomes.iter().find(|outcome| outcome.case.id == id);
            of.is_some_and(|outcome| !matches!(outcome.verdict, Verdict::NotTested(_)))
        };
        let known = report.options.known_failing.keys();
        let untried: Vec<&str> = known.map(String::as_str).filter(|id| !ran(id)).collect();
        if !untried.is_empty() {
            texts.push(format!("Known failures that were not run: {}.", untried.join(", ")));
        }
        let kept_not = report.options.features.unmet.len();
        if kept_not > 0 {
            texts.push(format!(
                "The features file declares {kept_not} requirements as not met; they count as \
                 xfail, not as passed."
            ));
        }
        texts.push(
            "That the target has no other bugs: a case detects only what it tests. That it \
             behaves the same under other load, on other networks or over a longer time."
                .to_owned(),
        );
        texts
    }
}

/// Formats the summary for a terminal.
#[must_use]
pub fn claim(report: &Report) -> String {
    let claim = Claim::of(report);
    let mut text = String::new();
    for (name, value) in claim.facts(report) {
        text += &format!("{name:<17} {value}\n");
    }
    for (title, texts) in [
        ("What this run claims", claim.claims(report)),
        ("What it does not claim", claim.disclaims(report)),
    ] {
        text += &format!("{title}:\n");
        texts.iter().for_each(|line| text += &format!("  {line}\n"));
    }
    let classes = classes::lines(report);
    if !classes.is_empty() {
        text += "Claimed classes:\n";
        classes.iter().for_each(|line| text += &format!("  {line}\n"));
    }
    text += &claim.headline();
    if let Some(remark) = &report.remark {
        text += &format!("\n{remark}");
    }
    text
}

/// Renders the report as JSON.
#[must_use]
pub fn json(report: &Report) -> Value {
    let cases: Vec<Value> = report
        .outcomes
        .iter()
        .map(|outcome| {
            let left_out = outcome.transcript.len().saturating_sub(ENTRIES_MAX);
            let transcript: Vec<Value> = outcome.transcript[left_out..]
                .iter()
                .map(|entry| {
                    let bytes = data_encoding::HEXLOWER.encode(&entry.bytes);
                    let direction = format!("{:?}", entry.direction).to_lowercase();
                    json!({"direction": direction, "what": entry.what, "bytes": bytes})
                })
                .collect();
            json!({
                "id": outcome.case.id,
                "version": outcome.case.version,
                "requirement": outcome.case.req,
                "level": outcome.case.level().keyword(),
                "profile": outcome.case.profile.name(),
                "verdict": outcome.verdict.name(),
                "detail": outcome.verdict.detail(),
                "ms": outcome.took.as_millis() as u64,
                "transcript": if notable(&outcome.verdict) { transcript } else { Vec::new() },
            })
        })
        .collect();
    json!({
        "spec": spec::fingerprint(),
        "seed": report.options.seed,
        "profile": report.options.profile.name(),
        "exit": report.exit.code(),
        "remark": report.remark,
        "classes": classes::json(report),
        "cases": cases,
    })
}

/// Renders the report as TAP 14.
#[must_use]
pub fn tap(report: &Report) -> String {
    let mut text = format!("TAP version 14\n1..{}\n", report.outcomes.len());
    for (at, outcome) in report.outcomes.iter().enumerate() {
        let (state, note) = match &outcome.verdict {
            Verdict::Pass | Verdict::Info(_) | Verdict::Warn(_) => ("ok", ""),
            Verdict::NotTested(_) | Verdict::Unsupported(_) => ("ok", " # SKIP"),
            // TAP's directive for a known failure.
            Verdict::ExpectedFail(_) => ("not ok", concat!(" # TO", "DO")),
            _ => ("not ok", ""),
        };
        let detail = outcome.verdict.detail().replace('#', "");
        text += &format!("{state} {} - {}{note} {detail}\n", at + 1, outcome.case.id);
    }
    text
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// Renders the report as JUnit XML.
#[must_use]
pub fn junit(report: &Report) -> String {
    let failing = |o: &&Outcome| {
        matches!(o.verdict, Verdict::Fail(_) | Verdict::UnexpectedPass | Verdict::Inconclusive(_))
    };
    let failures = report.outcomes.iter().filter(failing).count();
    let mut text = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <testsuite name=\"conformance\" tests=\"{}\" failures=\"{failures}\">\n",
        report.outcomes.len()
    );
    for outcome in &report.outcomes {
        let (id, seconds) = (outcome.case.id, outcome.took.as_secs_f64());
        let (word, detail) = (outcome.verdict.name(), escaped(outcome.verdict.detail()));
        let inner = match &outcome.verdict {
            Verdict::NotTested(_) | Verdict::Unsupported(_) | Verdict::ExpectedFail(_) => {
                format!("<skipped message=\"{word}: {detail}\"/>")
            }
            Verdict::Error(_) => format!("<error message=\"{detail}\"/>"),
            _ if failing(&outcome) => format!("<failure message=\"{word}: {detail}\"/>"),
            _ => String::new(),
        };
        text += &format!(
            "<testcase classname=\"{}\" name=\"{id}\" time=\"{seconds:.3}\">{inner}</testcase>\n",
            outcome.case.req
        );
    }
    text.push_str("</testsuite>\n");
    text
}
