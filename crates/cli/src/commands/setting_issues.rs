//! Settings without effect, as `status` and `safety` show them.

use serde_json::{Value, json};
use tortalk_node::audit::{self, Issue, Severity};
use tortalk_node::control::protocol::Safety;
use tortalk_node::{SETTINGS_FILE, Settings};

use crate::context::Context;
use crate::exit::Failure;
use crate::output::{Output, Style};
use crate::text;

pub(super) struct SettingIssues {
    issues: Vec<Issue>,
    /// The reason that the Safety line already shows.
    shown: Option<String>,
}

impl SettingIssues {
    /// Checks the settings file. One that does not load is left to `doctor`.
    pub(super) fn find(context: &Context, safety: Option<&Safety>) -> Self {
        let tor = safety.map(|safety| &safety.tor);
        let issues = Settings::load(&context.dir.join(SETTINGS_FILE))
            .map(|mut settings| {
                // Safety is on even if the node could not save that.
                settings.server.safety_mode |= safety.is_some_and(|safety| safety.on);
                audit::check(&settings, &context.dir, tor)
            })
            .unwrap_or_default();
        let shown = safety.filter(|safety| safety.on).and_then(|safety| safety.tor.said.clone());
        Self { issues, shown }
    }

    /// Adds `setting_issues` to a JSON object, if there are any.
    pub(super) fn add_to(&self, object: &mut Value) {
        if !self.issues.is_empty() {
            object["setting_issues"] = json!(self.issues);
        }
    }

    /// Prints one row for each issue.
    pub(super) fn show(&self, out: Output) -> Result<(), Failure> {
        let is_new = |issue: &&Issue| self.shown.as_ref() != Some(&issue.message);
        self.issues.iter().filter(is_new).try_for_each(|issue| {
            let style = if issue.severity == Severity::Error { Style::Bad } else { Style::Waiting };
            let message = out.paint(style, &text::one_line(&issue.message));
            out.line(&format!("{:<11} {message}", "setting"))
        })
    }
}
