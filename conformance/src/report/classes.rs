//! The result of a run for each claimed class.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::classes::{Class, of_case};
use crate::runner::Report;
use crate::spec::Level;
use crate::verdict::Verdict;

/// The results of one class. A case that uses several classes counts for each of them.
struct Tally {
    name: &'static str,
    /// The number of cases with each verdict.
    verdicts: BTreeMap<&'static str, usize>,
    /// The number of the class's cases that the command line left out.
    left_out: usize,
    musts: usize,
    /// The MUSTs with a case that ran and did not pass.
    failed: Vec<&'static str>,
    /// The MUSTs without a case that ran.
    untested: Vec<&'static str>,
}

impl Tally {
    fn of(class: &'static Class, report: &Report) -> Self {
        let name = class.name.as_str();
        let mut verdicts = BTreeMap::<_, usize>::new();
        for outcome in report.outcomes.iter().filter(|it| of_case(&it.case).contains(&name)) {
            *verdicts.entry(outcome.verdict.name()).or_default() += 1;
        }
        let mut own = crate::cases::all();
        own.retain(|case| report.options.classes.has_case(case) && of_case(case).contains(&name));
        let left_out = own.len() - verdicts.values().sum::<usize>();
        let (mut musts, mut failed, mut untested) = (0, Vec::new(), Vec::new());
        for must in class.requirements.iter().filter(|found| found.level == Level::Must) {
            let outcomes = report.outcomes.iter().filter(|outcome| outcome.case.req == must.id);
            let mut results = Vec::from_iter(outcomes.map(|outcome| &outcome.verdict));
            results.retain(|found| !matches!(found, Verdict::NotTested(_) | Verdict::Info(_)));
            musts += 1;
            if results.is_empty() {
                untested.push(must.id.as_str());
            } else if results.iter().any(|found| **found != Verdict::Pass) {
                failed.push(must.id.as_str());
            }
        }
        Self { name, verdicts, left_out, musts, failed, untested }
    }

    fn passed(&self) -> usize {
        self.musts - self.failed.len() - self.untested.len()
    }

    fn line(&self) -> String {
        let Self { name, verdicts, left_out, musts, failed, untested } = self;
        let mut cases = Vec::from_iter(verdicts.iter().map(|(word, n)| format!("{n} {word}")));
        cases.extend((*left_out > 0).then(|| format!("{left_out} left out")));
        let cases = if cases.is_empty() { "none".to_owned() } else { cases.join(", ") };
        let passed = self.passed();
        let mut text = format!("{name}: cases: {cases}. {passed} of its {musts} MUSTs passed.");
        for (title, ids) in [("Not passed", failed), ("Not tested", untested)] {
            if !ids.is_empty() {
                text += &format!(" {title}: {}.", ids.join(" "));
            }
        }
        text
    }
}

fn tallies(report: &Report) -> impl Iterator<Item = Tally> {
    report.options.classes.classes().iter().map(move |class| Tally::of(class, report))
}

/// Returns the number of the claimed classes' MUSTs that passed, and the number of all of them.
pub(super) fn musts(report: &Report) -> (usize, usize) {
    tallies(report)
        .fold((0, 0), |(passed, all), tally| (passed + tally.passed(), all + tally.musts))
}

/// Returns one line for each claimed class.
pub(super) fn lines(report: &Report) -> Vec<String> {
    tallies(report).map(|tally| tally.line()).collect()
}

/// Returns one object for each claimed class.
pub(super) fn json(report: &Report) -> Vec<Value> {
    let object = |Tally { name, verdicts, left_out, musts, failed, untested }| {
        json!({
            "name": name,
            "verdicts": verdicts,
            "left_out": left_out,
            "musts": musts,
            "musts_not_passed": failed,
            "musts_not_tested": untested,
        })
    };
    tallies(report).map(object).collect()
}
