//! `tortalk delete-everything`

use std::path::{Path, PathBuf};

use serde_json::json;
use tortalk_client::profiles::{self, DeleteError, NoPassphrase, ProtectedBy};
use tortalk_client::session::{Reach, Session};
use tortalk_client::views::english;
use tortalk_node::control::client::Client;
use tortalk_node::control::protocol::{Request, Response, Text};
use tortalk_node::profile::can_be_deleted;

use super::{ask, declined, needs_yes};
use crate::args::Confirmation;
use crate::context::Context;
use crate::exit::Failure;
use crate::output::{Output, Style};
use crate::text;

/// The word to type. A habitual `y` must not destroy an identity.
const CONFIRMATION_WORD: &str = "delete";

pub(crate) async fn delete_everything(
    context: &Context,
    confirmation: Confirmation,
) -> Result<(), Failure> {
    let (dir, out) = (&context.dir, context.out);
    if !can_be_deleted(dir) {
        return Err(DeleteError::NotThere { dir: dir.clone() }.into());
    }
    let copies = profiles::copies_before_restore(dir);
    if !confirmation.yes {
        let mut question =
            "This permanently erases the keys, contacts, messages and settings in\n".to_owned();
        for folder in std::iter::once(dir).chain(&copies) {
            question += &format!("  {}\n", shown(folder));
        }
        let owned = describe_owned_groups(context).await;
        question.extend(owned.iter().map(|line| format!("{line}\n")));
        question += &format!("Type “{CONFIRMATION_WORD}” to continue: ");
        let unasked = || {
            let lines = Vec::from_iter([needs_yes().line].into_iter().chain(owned));
            Failure { line: lines.join(". "), ..needs_yes() }
        };
        if ask(out, &question)?.ok_or_else(unasked)? != CONFIRMATION_WORD {
            return Err(declined(out));
        }
    }
    let deleted = profiles::delete_everything(dir).await?;
    if deleted.is_in_key_store {
        crate::output::warn(
            "the system's key store is locked or not available, so the profile's key may remain \
             there, where it opens earlier copies of the profile: remove the entry “torTalk”",
        );
    }
    if out.is_json() {
        let paths = |paths: &[PathBuf]| -> Vec<String> {
            paths.iter().map(|path| path.display().to_string()).collect()
        };
        return out.object(&json!({
            "profile": dir.display().to_string(),
            "copies": paths(&copies),
            "foreign": paths(&deleted.foreign),
            "hard_linked": paths(&deleted.hard_linked),
        }));
    }
    out.line(&format!("Deleted the profile in {}", shown(dir)))?;
    list(out, "Also deleted these earlier copies of it:", &copies)?;
    list(out, "Left these files, which are not known to be torTalk's:", &deleted.foreign)?;
    let linked = "These files have other hard links, under which their content remains:";
    list(out, linked, &deleted.hard_linked)?;
    out.line("Backups, saved recovery sheets, exports and your contacts' copies are not affected.")
}

/// Names the groups that would lose their owner. Erasing needs no passphrase, so none is asked for.
async fn describe_owned_groups(context: &Context) -> Option<String> {
    let unknown = || Some("Any group that you own would be left without an owner.".to_owned());
    // A locked key store would show its dialog, and delay the deletion.
    if matches!(profiles::protection(&context.dir), Ok(ProtectedBy::KeyStore(_)))
        && Client::connect(&context.dir).await.is_err()
    {
        return unknown();
    }
    let mut source = context.passphrase_file.as_ref().map(|_| context.passphrase_source());
    let passphrase = |attempt| source.as_mut().map_or(Err(NoPassphrase::None), |ask| ask(attempt));
    let groups = match Session::open(&context.dir, Reach::Profile, passphrase).await {
        Ok(session) => session.with(async |session| session.request(Request::Groups).await).await,
        Err(error) => Err(error),
    };
    let Ok(Response::Groups { groups, .. }) = groups else {
        return unknown();
    };
    let owned = groups.iter().filter(|group| group.needs_user);
    let names = Vec::from_iter(owned.map(|group| format!("“{}”", group.name))).join(", ");
    (!names.is_empty()).then(|| english(&Text::new("view-group-erase-owned").with("title", names)))
}

fn list(out: Output, heading: &str, paths: &[PathBuf]) -> Result<(), Failure> {
    if !paths.is_empty() {
        out.line(&out.paint(Style::Waiting, heading))?;
    }
    paths.iter().try_for_each(|path| out.line(&format!("  {}", shown(path))))
}

fn shown(path: &Path) -> String {
    text::one_line(&path.to_string_lossy())
}
