//! Tests of how a run interprets verdicts.

use super::*;

fn options() -> Options {
    Options {
        role: Role::Node,
        profile: Profile::Wire,
        classes: Selection::default(),
        globs: Vec::new(),
        skipped: Vec::new(),
        known_failing: BTreeMap::new(),
        strict: false,
        slow: false,
        seed: 0,
        features: Features::default(),
        target: String::new(),
        again: String::new(),
        jobs: 1,
        only_profile: false,
        wrong_vector: false,
    }
}

#[test]
fn globs() {
    assert!(matches("*", "link.early"));
    assert!(matches("link.*", "link.early"));
    assert!(matches("*auth*", "link.auth-split"));
    assert!(!matches("link", "link.early"));
    assert!(!matches("gossip.*", "link.early"));
}

#[test]
fn skipped_cases_are_not_selected() {
    let (globs, skipped) = (vec!["link.half-open-*".to_owned()], vec!["*-64".to_owned()]);
    let chosen = selected(&Options { globs, skipped, ..options() });
    assert_eq!(Vec::from_iter(chosen.iter().map(|case| case.id)), ["link.half-open-8"]);
}

#[test]
fn known_failures_are_judged_and_stale_ones_fail() {
    let case = cases::all()[0];
    let mut options = options();
    options.known_failing = BTreeMap::from([(case.id.to_owned(), "so it is".to_owned())]);
    let fail = || Verdict::Fail("no".to_owned());
    assert_eq!(adjust_verdict(fail(), &case, &options).name(), "xfail");
    assert_eq!(adjust_verdict(Verdict::Pass, &case, &options).name(), "xpass");
    options.known_failing.clear();
    assert_eq!(adjust_verdict(fail(), &case, &options).name(), "fail");
}

#[test]
fn a_should_warns_unless_strict() {
    let all = cases::all();
    let case = all.iter().find(|case| case.level() == Level::Should).expect("LNK-24 has one");
    let mut options = options();
    assert_eq!(adjust_verdict(Verdict::Fail(String::new()), case, &options).name(), "warn");
    options.strict = true;
    assert_eq!(adjust_verdict(Verdict::Fail(String::new()), case, &options).name(), "fail");
}

#[test]
fn declared_unmet_requirements_are_known_but_not_excused() {
    let case = cases::all()[0];
    let mut options = options();
    options.features.unmet.insert(case.req.to_owned(), "it is small".to_owned());
    let verdict = adjust_verdict(Verdict::Fail("no".to_owned()), &case, &options);
    assert_eq!(verdict, Verdict::ExpectedFail("no; known: it is small".to_owned()));
    let outcome = |verdict| Outcome { case, verdict, took: Duration::ZERO, transcript: Vec::new() };
    let mut report = Report {
        outcomes: vec![outcome(Verdict::Pass)],
        exit: Exit::Passed,
        remark: None,
        rtt: Duration::ZERO,
        took: Duration::ZERO,
        options,
    };
    flag_unneeded_excuses(&mut report);
    assert_eq!((report.exit, report.outcomes[0].verdict.name()), (Exit::Failed, "xpass"));
    report.outcomes = vec![outcome(Verdict::Pass), outcome(Verdict::ExpectedFail("no".into()))];
    report.exit = Exit::Passed;
    flag_unneeded_excuses(&mut report);
    assert_eq!(report.exit, Exit::Passed);
}

fn claiming(names: &[&str]) -> Options {
    Options { classes: Selection::new(names).expect("they exist"), ..options() }
}

#[test]
fn a_claim_selects_no_case_that_uses_another_class() {
    let has = |names: &[&str], id: &str| selected(&claiming(names)).iter().any(|c| c.id == id);
    assert!(has(&["core"], "gossip.duplicate") && has(&["groups"], "gossip.duplicate"));
    // The requirements of these cases are in the Core.
    for (id, class) in [
        ("dialled.first-record", "discovery"),
        ("carry.window", "carrying"),
        ("origin.life-bound", "carrying"),
        ("cards.own-sequence", "requests"),
    ] {
        assert!(!has(&["core"], id) && has(&[class, "clocks"], id), "{id}");
    }
    let id = "group.avatar-other";
    assert!(!has(&["groups"], id) && !has(&["avatars"], id) && has(&["groups", "avatars"], id));
}

#[test]
fn an_omission_fails_only_in_a_claimed_class() {
    let case = cases::all()[0];
    let name = |found: &Verdict, options| adjust_verdict(found.clone(), &case, &options).name();
    for found in [
        Verdict::Unsupported("no feature bit".to_owned()),
        Verdict::lacks_request("send"),
        Verdict::lacks_contact("ada"),
    ] {
        assert_eq!(name(&found, options()), found.name());
        assert_eq!(name(&found, claiming(&["core"])), "fail");
    }
    let slow = Verdict::NotTested("waits more than 5 s".to_owned());
    assert_eq!(name(&slow, claiming(&["core"])), "not-tested");
}
