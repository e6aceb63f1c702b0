//! `tortalk carry`, `tortalk bundle` and `tortalk share`

use std::path::Path;

use serde_json::json;
use tortalk_client::session::{Reach, Session};
use tortalk_client::strings::files::size;
use tortalk_node::control::protocol::{BundleLine, Request, Response, Visible};
use tortalk_node::{ExtraSettings, SETTINGS_FILE};

use super::tor;
use crate::args::CarrySwitch;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::text;

pub(super) async fn carry(context: &Context, switch: Option<CarrySwitch>) -> Result<(), Failure> {
    let out = context.out;
    let work = async |session: &Session| {
        let request = switch.map_or(Request::Settings, |switch| Request::Set {
            key: "network.carry_for_everyone".to_owned(),
            value: (switch == CarrySwitch::On).into(),
        });
        let Response::Settings(settings) = session.request(request).await? else {
            return Err(Failure::unexpected_response());
        };
        let (pool, running) = (tor::routes(session).await?.pool, session.is_running());
        if out.is_json() {
            return out.object(&json!({ "on": pool.is_some(), "pool": pool, "running": running }));
        }
        let Some(pool) = pool else {
            return out.line("Carrying for everyone is off. Switch it on with `tortalk carry on`.");
        };
        out.line("Carrying for everyone is on. People on your network can tell that.")?;
        out.line(&format!("carried          {} ({})", pool.wrappers, size(pool.bytes)))?;
        if !running {
            return out.line("Nothing is exchanged until torTalk runs: `tortalk run`");
        }
        out.line(&format!("being prepared   {}", pool.preparing))?;
        out.line(&format!("carriers nearby  {}", pool.neighbours))?;
        match settings.visibility {
            Visible::Nobody => out.line("Nothing is exchanged while you are visible to nobody."),
            _ if settings.safety_mode => {
                out.line("With Safety on, only trusted networks are used.")
            }
            _ => Ok(()),
        }
    };
    context.with_node(Reach::Profile, work).await
}

pub(super) async fn bundle(context: &Context, folder: &Path) -> Result<(), Failure> {
    // Errands are made only for relays that have failed, and an uplink has to dial.
    let extra = ExtraSettings::load(&context.dir.join(SETTINGS_FILE)).unwrap_or_default();
    let has_errands = extra.through_neighbours || extra.share_internet;
    let reach = if has_errands { Reach::Network } else { Reach::Profile };
    let request = Request::Bundle { folder: absolute(folder)? };
    let work = async |session: &Session| Ok(session.request(request).await?);
    let Response::Bundle(line) = context.with_node(reach, work).await? else {
        return Err(Failure::unexpected_response());
    };
    if context.out.is_json() {
        context.out.object(&line)?;
    } else {
        describe(&line).iter().try_for_each(|line| context.out.line(line))?;
    }
    let has_left_pool = line.pool.iter().all(|pool| pool.failure.is_none());
    match line.failure.is_none() && line.damaged.is_empty() && has_left_pool {
        true => Ok(()),
        false => Err(Failure::quiet(Exit::Environment)),
    }
}

pub(super) async fn share(context: &Context, folder: Option<&Path>) -> Result<(), Failure> {
    let (copy_to, out) = (folder.map(absolute).transpose()?, context.out);
    let response = context.request(Request::Packages { copy_to }).await?;
    if out.is_json() {
        return out.object(&response);
    }
    let Response::Packages { packages } = response else {
        return Err(Failure::unexpected_response());
    };
    if packages.is_empty() {
        return Err(Failure::environment(
            "cannot find this program's files: they must keep their names",
        ));
    }
    for package in &packages {
        let done = if folder.is_some() { "Copied " } else { "" };
        out.line(&format!(
            "{done}{} ({})\n  SHA-256 {}",
            package.name,
            size(package.size),
            package.sha256
        ))?;
    }
    out.line(
        "A stick or a plain http page can be tampered with. Before running the program, the other \
         person should compare its checksum with the one on this screen: `sha256sum FILE` on \
         Linux, `shasum -a 256 FILE` on macOS, `certutil -hashfile FILE SHA256` on Windows.",
    )
}

/// The node's working directory is not ours.
fn absolute(folder: &Path) -> Result<String, Failure> {
    let path =
        std::path::absolute(folder).ok().and_then(|path| path.into_os_string().into_string().ok());
    path.ok_or_else(|| {
        Failure::new(Exit::Usage, "the folder's path is empty or is not valid Unicode")
    })
}

fn describe(line: &BundleLine) -> Vec<String> {
    let counts = |messages, files| format!("messages and receipts: {messages}, files: {files}");
    let mut lines = vec![
        format!("Taken  {}", counts(line.messages_taken, line.files_taken)),
        format!("Left   {}", counts(line.messages_left, line.files_left)),
    ];
    if let Some(pool) = &line.pool {
        lines.push(format!("Carried for others  taken: {}, left: {}", pool.taken, pool.left));
        lines.extend(pool.failure.iter().map(|why| format!("Nothing was left for others: {why}")));
        let again = "More is being prepared. Keep torTalk running, and use the stick again later.";
        lines.extend(pool.is_unfinished.then(|| again.to_owned()));
    }
    let mut count = |count: u64, what: &str, advice: &str| {
        lines.extend((count > 0).then(|| format!("{what}: {count}. {advice}")));
    };
    count(
        line.files_incomplete,
        "Incomplete files",
        "Check the free space here, and use the stick again after the sender has.",
    );
    count(
        line.files_undecided,
        "Files that wait for you",
        "Start them with `tortalk files resume ID`, and use the stick again.",
    );
    lines.extend(line.awaited.iter().map(|name| {
        format!(
            "The key of {} is not on the stick. They have to use it first, and you need their \
             current invite.",
            text::one_line(name)
        )
    }));
    lines.extend(
        line.damaged.iter().map(|name| format!("Damaged, and used as far as it is intact: {name}")),
    );
    lines.extend(line.failure.iter().map(|reason| match line.files_not_left {
        0 => format!("Not everything was left: {reason}"),
        files => format!("Not everything was left (files missing: {files}): {reason}"),
    }));
    lines
}
