//! Verdicts of cases and exit statuses of runs.

/// The result of one case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
    /// The requirement is met, as far as this case can observe.
    Pass,
    /// The requirement is violated, with details.
    Fail(String),
    /// A SHOULD is not followed, with details.
    Warn(String),
    /// A measurement without a pass condition.
    Info(String),
    /// The target declares that it lacks this feature, and is trusted.
    Unsupported(String),
    /// The profile does not allow the case, or the setup lacks something.
    NotTested(String),
    /// Nothing conclusive was observed.
    Inconclusive(String),
    /// Failed, as listed in the known failures.
    ExpectedFail(String),
    /// Passed, although listed in the known failures.
    UnexpectedPass,
    /// An error in the suite itself.
    Error(String),
}

const LACKS_REQUEST: &str = "the target cannot ";
const LACKS_CONTACT: &str = "the target has not accepted ";

impl Verdict {
    /// Returns the verdict for a control request that the target does not support.
    #[must_use]
    pub fn lacks_request(request: &str) -> Self {
        Self::NotTested(format!("{LACKS_REQUEST}{request}"))
    }

    /// Returns the verdict for a target that does not treat a test identity as a contact.
    #[must_use]
    pub fn lacks_contact(name: &str) -> Self {
        Self::NotTested(format!("{LACKS_CONTACT}{name}: see `cards`"))
    }

    /// True if the case did not run because the target itself lacks something.
    #[must_use]
    pub fn is_omission(&self) -> bool {
        match self {
            Self::Unsupported(_) => true,
            Self::NotTested(text) => {
                text.starts_with(LACKS_REQUEST) || text.starts_with(LACKS_CONTACT)
            }
            _ => false,
        }
    }

    /// Returns its name, which is the same in every report.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::Pass => "pass",
            Self::Fail(_) => "fail",
            Self::Warn(_) => "warn",
            Self::Info(_) => "info",
            Self::Unsupported(_) => "unsupported",
            Self::NotTested(_) => "not-tested",
            Self::Inconclusive(_) => "inconclusive",
            Self::ExpectedFail(_) => "xfail",
            Self::UnexpectedPass => "xpass",
            Self::Error(_) => "error",
        }
    }

    /// Returns its details; empty for a pass.
    #[must_use]
    pub fn detail(&self) -> &str {
        match self {
            Self::Pass => "",
            Self::UnexpectedPass => "listed as failing but passes: remove it from the list",
            Self::Fail(text)
            | Self::Warn(text)
            | Self::Info(text)
            | Self::Unsupported(text)
            | Self::NotTested(text)
            | Self::Inconclusive(text)
            | Self::ExpectedFail(text)
            | Self::Error(text) => text,
        }
    }
}

/// The result of a case's steps. The first verdict other than a pass ends the case.
pub type CaseResult = Result<(), Verdict>;

/// Fails with a message unless `holds` is true.
///
/// # Errors
///
/// The failure.
pub fn check(holds: bool, text: impl FnOnce() -> String) -> CaseResult {
    if holds { Ok(()) } else { Err(Verdict::Fail(text())) }
}

/// Converts the result of a case's steps into a verdict.
#[must_use]
pub fn verdict(judged: CaseResult) -> Verdict {
    judged.err().unwrap_or(Verdict::Pass)
}

/// The exit status of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// Every selected MUST passed, at least one ran, and the final sanity check passed.
    Passed,
    /// A case failed, or a known failure passed.
    Failed,
    /// Nothing failed, but some cases were inconclusive.
    Inconclusive,
    /// The target does not respond, or does not even serve an honest peer.
    Unreachable,
    /// The suite disagrees with its own vectors, or has an internal error.
    SelfCheck,
    /// No case was selected, or none of them ran.
    NothingSelected,
    /// The command line is invalid.
    Usage,
}

impl Exit {
    /// Returns the process exit code.
    #[must_use]
    pub fn code(self) -> u8 {
        match self {
            Self::Passed => 0,
            Self::Failed => 1,
            Self::Inconclusive => 3,
            Self::Unreachable => 4,
            Self::SelfCheck => 5,
            Self::NothingSelected => 6,
            Self::Usage => 64,
        }
    }

    /// Derives the status from the cases' verdicts, ignoring the sanity check.
    #[must_use]
    pub fn of<'a>(verdicts: impl Iterator<Item = &'a Verdict>) -> Self {
        let (mut ran, mut unsure, mut failed, mut broken) = (false, false, false, false);
        for verdict in verdicts {
            match verdict {
                Verdict::Fail(_) | Verdict::UnexpectedPass => failed = true,
                Verdict::Inconclusive(_) => unsure = true,
                Verdict::Error(_) => broken = true,
                Verdict::NotTested(_) | Verdict::Unsupported(_) => continue,
                _ => {}
            }
            ran = true;
        }
        match (ran, broken, failed, unsure) {
            (false, ..) => Self::NothingSelected,
            (_, true, ..) => Self::SelfCheck,
            (_, _, true, _) => Self::Failed,
            (_, _, _, true) => Self::Inconclusive,
            _ => Self::Passed,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(verdicts: &[Verdict]) -> u8 {
        Exit::of(verdicts.iter()).code()
    }

    #[test]
    fn a_run_in_which_nothing_ran_has_not_passed() {
        assert_eq!(of(&[]), 6);
        assert_eq!(of(&[Verdict::NotTested(String::new())]), 6);
        assert_eq!(of(&[Verdict::Unsupported(String::new())]), 6);
    }

    #[test]
    fn the_worst_verdict_decides() {
        let text = String::new;
        assert_eq!(of(&[Verdict::Pass, Verdict::Warn(text()), Verdict::ExpectedFail(text())]), 0);
        assert_eq!(of(&[Verdict::Pass, Verdict::Inconclusive(text())]), 3);
        assert_eq!(of(&[Verdict::Inconclusive(text()), Verdict::Fail(text())]), 1);
        assert_eq!(of(&[Verdict::Pass, Verdict::UnexpectedPass]), 1);
        assert_eq!(of(&[Verdict::Fail(text()), Verdict::Error(text())]), 5);
    }
}
