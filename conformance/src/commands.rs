//! Subcommands other than testing a target.

use std::io::Write;
use std::path::Path;

use conformance::classes::{self, Selection};
use conformance::role::Role;
use conformance::runner::matches;
use conformance::target::write_cards;
use conformance::uncovered::{self, Coverage};
use conformance::vectors::{self, own, program};
use conformance::verdict::Exit;
use conformance::{cases, nulls, spec, steady};

use crate::{Cli, CommandResult, VectorsArgs, claimed, usage};

pub(crate) fn cards(out: &Path) -> CommandResult {
    let paths = write_cards(out).map_err(|e| usage(format!("{}: {e}", out.display())))?;
    paths.iter().for_each(|path| say!("{}", path.display()));
    Ok(Exit::Passed)
}

pub(crate) async fn vectors(of: &VectorsArgs, classes: &Selection) -> CommandResult {
    if of.answer {
        return answer();
    }
    if let Some(out) = &of.out {
        return write_vectors(out, classes).map_err(|e| usage(format!("{}: {e}", out.display())));
    }
    if let Some(command) = &of.program {
        let tally = program::run(command, classes).await;
        let tally = tally.map_err(|text| (Exit::Unreachable, text))?;
        tally.differing.iter().for_each(|line| say!("{line}"));
        say!("{}", tally.summary());
        return Ok(tally.exit());
    }
    let mut chosen = vectors::all();
    chosen.retain(|vector| classes.has_vector(vector.object, &vector.id));
    let differing = own::differing(&chosen);
    if differing.is_empty() {
        say!("{} vectors, none differs", chosen.len());
        return Ok(Exit::Passed);
    }
    differing.iter().for_each(|line| say!("{line}"));
    Ok(Exit::SelfCheck)
}

/// Writes each published file with only the vectors of these classes, unless it has none of them.
fn write_vectors(out: &Path, classes: &Selection) -> std::io::Result<Exit> {
    std::fs::create_dir_all(out)?;
    for (name, text) in vectors::PUBLISHED {
        let mut file: serde_json::Value = serde_json::from_str(text)?;
        let Some(all) = file["vectors"].as_array_mut() else { continue };
        let object = name.trim_end_matches(".json");
        all.retain(|one| one["id"].as_str().is_some_and(|id| classes.has_vector(object, id)));
        if !all.is_empty() {
            let path = out.join(name);
            std::fs::write(&path, format!("{file:#}\n"))?;
            say!("{}", path.display());
        }
    }
    Ok(Exit::Passed)
}

pub(crate) fn classes(selection: &Selection) -> CommandResult {
    let (cases, vectors) = (cases::all(), vectors::published());
    for class in classes::all().iter().filter(|class| selection.has_class(&class.name)) {
        say!("{}", classes::describe(class, &cases, &vectors));
    }
    let errors = classes::check(classes::all(), &cases, &vectors);
    errors.iter().for_each(|line| say!("classes.toml: {line}"));
    Ok(if errors.is_empty() { Exit::Passed } else { Exit::Failed })
}

/// Answers queries from standard input until it closes.
fn answer() -> CommandResult {
    for line in std::io::stdin().lines() {
        let line = line.map_err(|error| usage(error.to_string()))?;
        let answer = program::answer(&line).map_err(usage)?;
        let mut out = std::io::stdout().lock();
        let written = writeln!(out, "{answer}").and_then(|()| out.flush());
        written.map_err(|error| usage(error.to_string()))?;
    }
    Ok(Exit::Passed)
}

pub(crate) async fn null_targets(only: &str) -> CommandResult {
    let allowed = nulls::allowed(nulls::ALLOWED).map_err(|text| (Exit::SelfCheck, text))?;
    let (mut ran, mut unexpected) = (0, 0);
    for null in nulls::NULLS.iter().filter(|null| matches(only, null.name)) {
        let found = nulls::run(null).await.map_err(|e| (Exit::Unreachable, e.to_string()))?;
        let may = allowed.get(null.name).map(Vec::as_slice).unwrap_or_default();
        let wrong: Vec<_> =
            found.passed.iter().filter(|id| !may.iter().any(|m| m == *id)).collect();
        say!(
            "{:<20} {:>4} cases, {} passed, {:.1} s: {}",
            null.name,
            found.cases,
            found.passed.len(),
            found.took.as_secs_f64(),
            null.about
        );
        for id in &wrong {
            say!("  {id} passes but must not: its oracle is too weak");
        }
        for id in may.iter().filter(|id| !found.passed.contains(&id.as_str())) {
            say!("  {id} no longer passes: remove it from null-targets.toml");
        }
        unexpected += wrong.len();
        ran += 1;
    }
    say!("{ran} null targets, {unexpected} unexpected passes");
    Ok(match (ran, unexpected) {
        (0, _) => Exit::NothingSelected,
        (_, 0) => Exit::Passed,
        _ => Exit::Failed,
    })
}

pub(crate) fn steady(runs: u64, busy: u64, arguments: &[String]) -> CommandResult {
    let program = std::env::current_exe().map_err(|error| usage(error.to_string()))?;
    let found = steady::run(&program, runs, busy, arguments, |line| say!("{line}"));
    found.map_err(|error| usage(format!("steady: {error}")))
}

pub(crate) fn list(cli: &Cli) -> CommandResult {
    let role = crate::testing::role_given(cli);
    let wanted = |id: &str| cli.run.is_empty() || cli.run.iter().any(|glob| matches(glob, id));
    let classes = claimed(&cli.class)?;
    let mut count = 0;
    for case in cases::all().into_iter().filter(|case| classes.has_case(case)) {
        if !wanted(case.id) || role.is_some_and(|role| role != case.role) {
            continue;
        }
        let (profile, level) = (case.profile.name(), case.level().keyword());
        let slow = if case.slow { "slow " } else { "" };
        let role = if case.role == Role::Node { "node " } else { "relay" };
        say!("{:<36} {role} {:<7} {level:<7} {profile:<8} {slow}{}", case.id, case.req, case.about);
        count += 1;
    }
    Ok(if count == 0 { Exit::NothingSelected } else { Exit::Passed })
}

pub(crate) fn explain(id: &str) -> CommandResult {
    let all = cases::all();
    let chosen: Vec<_> = all.iter().filter(|case| case.id == id || case.req == id).collect();
    let req = chosen.first().map_or(id, |case| case.req);
    let found = spec::requirement(req)
        .ok_or_else(|| usage(format!("{id} is neither a case nor a requirement; see --list")))?;
    say!("{} ({}, {})\n  {}", found.id, found.document, found.level.keyword(), found.sentence);
    for case in &chosen {
        let (version, profile) = (case.version, case.profile.name());
        let classes = classes::of_case(case).join(" and ");
        say!("{} (version {version}, {profile}, {classes})\n  {}", case.id, case.about);
    }
    if chosen.is_empty() {
        let reasons = uncovered::reasons(uncovered::REASONS).unwrap_or_default();
        match reasons.into_iter().find(|(known, _)| known == id) {
            Some((_, reason)) => say!("no case: {}: {}", reason.kind, reason.why),
            None => say!("no case yet"),
        }
    }
    Ok(Exit::Passed)
}

pub(crate) fn requirements(cli: &Cli) -> CommandResult {
    let lock = uncovered::lock(uncovered::LOCK);
    let coverage = Coverage::of(&cases::all(), uncovered::REASONS, &lock)
        .map_err(|text| (Exit::SelfCheck, text))?;
    if cli.requirements {
        say!("{}", coverage.table());
    }
    if !cli.uncovered {
        return Ok(Exit::Passed);
    }
    if let Some(ids) = &cli.bless {
        let blessed = coverage.blessed(&lock, ids);
        let path = Path::new("conformance/uncovered.lock");
        std::fs::write(path, blessed.text()).map_err(|error| {
            usage(format!("{}: {error}; run this inside the repository", path.display()))
        })?;
        let (before, after) = (lock.ids.len(), blessed.ids.len());
        say!("{}: {before} ids before, {after} now, {} open", path.display(), blessed.open);
        return Ok(Exit::Passed);
    }
    coverage.errors.iter().for_each(|line| say!("{line}"));
    if !coverage.stale.is_empty() {
        let ids = coverage.stale.join(" ");
        say!("uncovered.lock: obsolete entries: {ids}; run `--uncovered --bless`");
    }
    let held = coverage.errors.is_empty() && coverage.stale.is_empty();
    say!("{} in the lock file, {} open", lock.ids.len(), coverage.open().len());
    Ok(if held { Exit::Passed } else { Exit::Failed })
}
