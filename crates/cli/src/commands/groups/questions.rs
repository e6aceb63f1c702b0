//! The question before a change to a group that cannot be undone.

use tortalk_client::views::english;
use tortalk_node::control::protocol::{GroupAction, GroupLine, Text};

use crate::commands::{ask, can_ask};
use crate::exit::{Exit, Failure};
use crate::output::Output;

/// Fails unless the user confirms an action, or it needs no confirmation.
pub(super) fn confirm(
    out: Output,
    group: &GroupLine,
    action: GroupAction,
    person: Option<&str>,
) -> Result<(), Failure> {
    use GroupAction::{Close, Continue, HandOverAndLeave, Handover, Leave, Purge, Remove};
    let texts: &[&str] = match action {
        // Released scripts have no `--yes`.
        Leave | Remove | Handover if !can_ask(out) => return Ok(()),
        Leave if group.actions.contains(&Leave) => {
            &["view-group-leave-title", "view-group-leave-text"]
        }
        Remove => &["view-group-remove-title", "view-group-remove-text"],
        Handover => &["view-group-handover-title", "view-group-handover-text"],
        HandOverAndLeave => {
            &["view-group-handover-title", "view-group-leave-title", "view-group-leave-text"]
        }
        Purge => &["view-group-purge-title", "view-group-purge-text"],
        Close => &["view-group-close-title", "view-group-close-text"],
        Continue => &["view-group-continue-title", "view-group-continue-text"],
        _ => return Ok(()),
    };
    let line = |id: &&str| {
        english(&Text::new(id).with("name", person.unwrap_or_default()).with("title", &*group.name))
    };
    let question = Vec::from_iter(texts.iter().map(line)).join("\n");
    match ask(out, &format!("{question} [y/N] "))?.as_deref() {
        Some("y" | "yes") => Ok(()),
        Some(_) => out.line("Nothing was changed").and_then(|()| Err(Failure::quiet(Exit::Done))),
        None => Err(Failure::new(
            Exit::Usage,
            "nothing was changed, because confirmation needs a terminal and text output: add \
             --yes to confirm",
        )),
    }
}
