//! `tortalk status`

use serde_json::json;
use tortalk_client::profiles::{self, ProtectedBy};
use tortalk_client::session::Reach;
use tortalk_client::{devices, strings, time_format, views};
use tortalk_node::control::protocol::{Request, Response, Safety, Severity};

use super::relays::relay_status;
use super::safety::style as style_of;
use super::setting_issues::SettingIssues;
use crate::context::Context;
use crate::exit::Failure;
use crate::lines::direct_link_line;
use crate::output::Style;
use crate::text;

/// Maximum reasons for waiting messages that are listed.
const DELAYS_SHOWN_MAX: usize = 5;

pub(crate) async fn status(context: &Context) -> Result<(), Failure> {
    let (status, safety, (problems, delays), claimed, direct, (pool, devices), running) = context
        .with_node(Reach::Profile, async |session| {
            let status = session.request(Request::Status).await?;
            let (safety, problems) = (session.safety().await?, session.problems().await?);
            let mut delays = views::delays(session, None).await.unwrap_or_default();
            // A stolen key must not be among those that are only counted.
            delays.sort_by_key(|delay| delay.notice.severity != Severity::Danger);
            let problems = (problems, delays);
            let claimed = session.claimed_contacts().await.unwrap_or_default();
            let mut direct = session.direct_links().await?;
            direct.retain(strings::direct::is_noteworthy);
            // An older node does not know the request.
            let pool = super::tor::routes(session).await.ok().and_then(|routes| routes.pool);
            let devices = devices::request(session, Request::Devices).await.ok().flatten();
            Ok((status, safety, problems, claimed, direct, (pool, devices), session.is_running()))
        })
        .await?;
    let Response::Status(status) = status else { return Err(Failure::unexpected_response()) };
    let out = context.out;
    let issues = SettingIssues::find(context, safety.as_ref());
    let (protection, protection_line) = match profiles::protection(&context.dir) {
        Ok(ProtectedBy::Nothing) => ("none", "none"),
        Ok(ProtectedBy::Passphrase) => ("passphrase", "a passphrase"),
        Ok(ProtectedBy::KeyStore(_)) => ("key_store", "the system's key store"),
        _ => ("unknown", "unknown"),
    };
    if out.is_json() {
        let mut line = serde_json::to_value(&status).unwrap_or_default();
        line["running"] = json!(running);
        line["protection"] = json!(protection);
        if let Some(safety) = &safety {
            line["safety"] = serde_json::to_value(safety).unwrap_or_default();
        }
        if !problems.is_empty() {
            line["problems"] = json!(problems);
        }
        if !delays.is_empty() {
            line["delays"] = json!(delays);
        }
        if !direct.is_empty() {
            line["direct_links"] = json!(direct);
        }
        issues.add_to(&mut line);
        if !running {
            // These describe the temporary node that answered and has already exited.
            for field in ["pid", "instance", "started_at", "port"] {
                line[field] = serde_json::Value::Null;
            }
        }
        return out.object(&line);
    }
    let node = if running {
        let span = time_format::span(status.now.saturating_sub(status.started_at));
        let (pid, port) = (status.pid, status.port);
        out.paint(Style::Good, &format!("running for {span}, process {pid}, port {port}"))
    } else {
        out.paint(Style::Waiting, "not running: start it with `tortalk run`")
    };
    let name =
        if status.name.is_empty() { "(none)".to_owned() } else { text::one_line(&status.name) };
    let is_untrusted =
        |safety: &Safety| safety.on && !safety.networks.iter().any(|one| one.trusted);
    let visible_to = if running && safety.as_ref().is_some_and(is_untrusted) {
        "nobody: Safety is on, and this computer is not on a trusted network"
    } else {
        strings::visible_to(status.visibility)
    };
    let mut carrying = strings::carried(status.carried.envelopes);
    if status.carried.envelopes > 0 {
        carrying.push_str(" (the count includes receipts and key updates)");
    }
    if let Some(pool) = pool.filter(|pool| pool.wrappers > 0) {
        let pooled = format!("{} for everyone, including your own: `tortalk carry`", pool.wrappers);
        carrying = match status.carried.envelopes {
            0 => pooled,
            _ => format!("{carrying}, and {pooled}"),
        };
    }
    let mut lines = vec![
        ("torTalk", node),
        ("profile", text::one_line(&status.profile)),
        ("protection", protection_line.to_owned()),
        ("name", name),
        ("number", status.identity.clone()),
        ("visible to", visible_to.to_owned()),
        ("contacts", status.contacts.to_string()),
        ("unread", status.unread.to_string()),
        ("carrying", carrying),
    ];
    let about_devices = devices.iter().flat_map(|view| super::devices::status_lines(out, view));
    lines.extend(about_devices.map(|line| ("devices", line)));
    if status.waiting > 0 {
        lines.push(("waiting", strings::waiting(status.waiting)));
    }
    if running {
        let (contacts, strangers) = (status.contacts_linked, status.strangers_linked);
        let s = if strangers == 1 { "" } else { "s" };
        lines.push(("online", format!("{contacts} of your contacts, {strangers} stranger{s}")));
    }
    if let Some(safety) = safety {
        let line = if running {
            out.paint(style_of(&safety), &strings::safety::headline(&safety))
        } else {
            if safety.on { "on" } else { "off" }.to_owned()
        };
        lines.push(("Safety", line));
    }
    if running {
        for relay in &status.relays {
            lines.push((
                "relay",
                format!("{} {}", text::one_line(&relay.url), relay_status(out, relay)),
            ));
        }
    }
    lines.extend(direct.iter().map(|link| ("direct", direct_link_line(out, link))));
    for contact in &claimed {
        lines.push(("contact", out.paint(Style::Bad, &strings::contacts::claimed(&contact.name))));
    }
    for delay in delays.iter().take(DELAYS_SHOWN_MAX) {
        let what = if delay.is_group { "group" } else { "contact" };
        lines.push((what, out.paint(Style::Waiting, &views::delay_line(delay))));
    }
    if delays.len() > DELAYS_SHOWN_MAX {
        let more = delays.len() - DELAYS_SHOWN_MAX;
        lines.push(("contact", format!("{more} more may be out of reach: see `tortalk doctor`")));
    }
    if let Some(how) = status.elsewhere {
        lines.insert(0, ("copies", out.paint(Style::Bad, strings::elsewhere(how))));
    }
    if let Some(failed) = &status.store_failed {
        lines.insert(0, ("disk", out.paint(Style::Bad, &text::one_line(failed))));
    }
    lines.iter().try_for_each(|(what, value)| out.line(&format!("{what:<11} {value}")))?;
    issues.show(out)
}
