//! Any bad input from a profile, user or peer must produce one exact error line and exit code, and
//! leave the profile unchanged byte for byte.
//!
//! A case that cannot run on this host is reported on stderr and counted. Anything else is a
//! failure.

mod clock;
mod disk;
mod files;
mod rubbish;
mod typing;

use crate::common::Profile;

/// One test case. The profile has already been tampered with.
struct Row<'a> {
    what: &'a str,
    arguments: &'a [&'a str],
    code: i32,
    /// The expected text after `tortalk: `; `{dir}` stands for the profile directory.
    line: &'a str,
}

impl Row<'_> {
    /// Runs the case and checks its line, exit code and the profile's bytes.
    #[track_caller]
    fn check(&self, profile: &Profile<'_>) {
        let before = profile.files();
        let outcome = profile.run(self.arguments);
        let line = self.line.replace("{dir}", profile.dir.to_str().unwrap());
        let expected = (Some(self.code), format!("tortalk: {line}\n"));
        assert_eq!((outcome.code, outcome.stderr), expected, "{}", self.what);
        let after = profile.files();
        let names = |files: &std::collections::BTreeMap<_, _>| -> Vec<std::path::PathBuf> {
            files.keys().cloned().collect()
        };
        assert_eq!(names(&before), names(&after), "{}", self.what);
        for (path, bytes) in before {
            assert!(after[&path] == bytes, "{}: {} has changed", self.what, path.display());
        }
    }
}
