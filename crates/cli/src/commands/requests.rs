//! `tortalk requests`

use serde_json::json;
use tortalk_client::session::Reach;
use tortalk_client::session::Session;
use tortalk_client::time_format;
use tortalk_node::control::protocol::{Request, RequestedLine, Response};

use super::contacts::show_name_conflict;
use crate::args::Requests;
use crate::context::Context;
use crate::exit::Failure;
use crate::notices;
use crate::output::{Output, Style};
use crate::text;

pub(crate) async fn requests(context: &Context, command: Option<Requests>) -> Result<(), Failure> {
    let request = match command.unwrap_or(Requests::List) {
        Requests::List => {
            return context
                .with_node(Reach::Profile, async |session| list(context.out, session).await)
                .await;
        }
        Requests::Accept { who, name } => Request::Accept { who, name },
        Requests::Decline { who } => Request::Decline { who },
    };
    let (answer, running) = context
        .with_node(Reach::Profile, async |session| {
            Ok((session.request(request).await?, session.is_running()))
        })
        .await?;
    let out = context.out;
    match answer {
        Response::Contact { contact } if out.is_json() => out.object(&contact),
        Response::Contact { contact } => {
            let name = out.paint(Style::Strong, &text::one_line(&contact.name));
            let told = format!("{name} is a contact. They will be notified");
            out.line(&if running {
                format!("{told} as soon as they are reachable.")
            } else {
                format!("{told} when torTalk runs: `tortalk run`")
            })?;
            show_name_conflict(out, &contact)
        }
        Response::Done {} if out.is_json() => out.object(&json!({})),
        Response::Done {} => out.line("Request declined. The sender is not notified."),
        _ => Err(Failure::unexpected_response()),
    }
}

async fn list(out: Output, session: &Session) -> Result<(), Failure> {
    let Response::Requests { requests } = session.request(Request::Requests).await? else {
        return Err(Failure::unexpected_response());
    };
    if out.is_json() {
        return requests.iter().try_for_each(|request| out.object(request));
    }
    if requests.is_empty() {
        return out.line("No contact requests");
    }
    for request in &requests {
        let warnings = notices::about_stranger(out, session, &request.identity).await;
        lines(out, request).iter().chain(&warnings).try_for_each(|line| out.line(line))?;
    }
    Ok(())
}

/// Formats a request. A stranger's name is quoted and preceded by the identity, so that it never
/// looks like a contact's.
fn lines(out: Output, request: &RequestedLine) -> Vec<String> {
    let calls = if request.own_name.is_empty() {
        "stranger".to_owned()
    } else {
        format!("stranger, using the name “{}”", text::one_line(&request.own_name))
    };
    let mut lines = vec![format!(
        "{}  {}  {}",
        out.paint(Style::Faint, &text::digits(&request.identity)),
        out.paint(Style::Waiting, &calls),
        out.paint(
            Style::Faint,
            &format!(
                "{}, from {}",
                time_format::day_and_time(request.stored_at),
                text::one_line(match &*request.from {
                    "invite" => "your Tor invite",
                    "carrier" => "a mutual contact",
                    "wrapper" => "a stick, or strangers who carry",
                    from => from,
                })
            )
        ),
    )];
    if !request.text.is_empty() {
        lines.extend(text::lines(&request.text).into_iter().map(|line| format!("    {line}")));
    }
    lines
}

#[cfg(test)]
mod tests {
    use clap::ColorChoice;

    use super::*;
    use crate::output::Format;

    #[test]
    fn a_stranger_cannot_pass_for_somebody_else() {
        let request = RequestedLine {
            identity: "5f0c2a9100000000ffff".into(),
            own_name: "Bob\n5f0c2a91  Alice\x1b[1A".into(),
            text: "hello\n\x1b[2Jit is me".into(),
            sent_at: 0,
            stored_at: 0,
            from: "192.0.2.1".into(),
        };
        let lines = lines(Output::new(Format::Human, ColorChoice::Never), &request);
        assert_eq!(lines.len(), 3);
        assert!(lines.iter().all(|line| !line.contains(char::is_control)), "{lines:?}");
        assert!(lines[0].starts_with("5f0c2a9100000000  stranger, using the name “Bob"));
        assert!(lines[1].starts_with("    hello"));
    }
}
