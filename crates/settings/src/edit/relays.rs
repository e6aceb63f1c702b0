//! Edits the relay entries.

use super::{SetError, Value, line_end, line_ending, line_start, without_value, write_value};
use crate::document::{array, entry, excerpt, table};
use crate::relays::{LIST, SECTION, key_text};
use crate::{HostPort, Relay, RelayUrl, Settings, SettingsError};

/// Returns the text with a relay's key added.
pub(super) fn with_key(old: &str, url: &RelayUrl, key: &[u8; 32]) -> Result<String, SetError> {
    with_learned_value(old, url, "key", &key_text(key), |relay| relay.key = Some(*key))
}

/// Returns the text with a relay's onion address added or changed.
pub(super) fn with_onion(old: &str, url: &RelayUrl, onion: &HostPort) -> Result<String, SetError> {
    with_learned_value(old, url, "onion", &onion.to_string(), |relay| {
        relay.onion = Some(onion.clone())
    })
}

/// Returns the text with a learned value stored in a relay's entry. `note` applies the same change
/// to the expected settings.
fn with_learned_value(
    old: &str,
    url: &RelayUrl,
    name: &str,
    text: &str,
    note: impl FnOnce(&mut Relay),
) -> Result<String, SetError> {
    let mut wanted = Settings::parse(old)?;
    let before = table(old)?;
    let line = format!("{name} = \"{text}\"");
    let ending = line_ending(old);
    let at = wanted.relays.iter().position(|relay| relay.url == *url);
    let new = match at {
        None => {
            // The relay was removed in the meantime and must not be re-added.
            if server_url(&wanted).as_ref() != Some(url) {
                return Err(no_such(&url.to_string()));
            }
            let mut relay = Relay::new(url.clone());
            note(&mut relay);
            wanted.relays.push(relay);
            with_section(old, &[format!("url = \"{url}\""), line])
        }
        Some(index) => {
            note(&mut wanted.relays[index]);
            let keys = entry(&before, index);
            match keys.and_then(|keys| keys.get(name)) {
                Some(present) => {
                    let span = present.span();
                    format!("{}\"{text}\"{}", &old[..span.start], &old[span.end..])
                }
                None => {
                    let values = keys.into_iter().flat_map(|keys| keys.values());
                    let from = values.map(|value| value.span().end).max().unwrap_or(0);
                    let at = line_end(old, from);
                    let gap = if old[from..at].ends_with('\n') { "" } else { ending };
                    format!("{}{gap}{line}{ending}{}", &old[..at], &old[at..])
                }
            }
        }
    };
    verify_edit(new, &wanted, name)
}

/// Returns the text with a relay appended. If `url` has an invite code and the relay is already
/// there, only its code is set. An entry that has never worked can be corrected.
pub(super) fn with_relay(old: &str, url: &str, insecure: bool) -> Result<String, SetError> {
    let (url, code) = RelayUrl::split_invite_code(url);
    with_entry(old, url, code, insecure)
}

fn with_entry(
    old: &str,
    url: &str,
    code: Option<&str>,
    insecure: bool,
) -> Result<String, SetError> {
    let mut wanted = Settings::parse(old)?;
    if let Ok(new) = url.parse::<RelayUrl>()
        && let Some(failed) = wanted.relays.iter().find(|relay| relay.url.at == new.at)
        && failed.key.is_none()
        && (failed.url != new || (insecure && !failed.insecure))
    {
        let before = table(old)?;
        let index = wanted.relays.iter().position(|relay| relay == failed);
        let kept = index.and_then(|index| entry(&before, index)?.get("invite")?.get_ref().as_str());
        let rest = without_relay(old, &failed.url.to_string())?;
        return with_entry(&rest, url, code.or(kept), insecure);
    }
    let is_known = |url: &RelayUrl| wanted.all_relays().iter().any(|relay| relay.url == *url);
    let is_plain = |code: &&str| code.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    if let (Some(url), Some(code)) = (url.parse().ok().filter(is_known), code.filter(is_plain)) {
        return with_learned_value(old, &url, "invite", code, |_| {});
    }
    // Released builds reject an onion address without its scheme.
    let bare = url.parse::<RelayUrl>().ok().filter(|_| !url.contains("://"));
    let url = bare.map_or_else(|| url.to_owned(), |url| url.to_string());
    let mut lines = vec![format!("url = {}", write_value(&Value::Text(url)))];
    if insecure {
        lines.push("insecure = true".to_owned());
    }
    lines.extend(code.map(|code| format!("invite = {}", write_value(&Value::Text(code.into())))));
    let new = with_section(old, &lines);
    // An invalid address is the caller's error and is reported as such.
    let found = Settings::parse(&new).map_err(|error| match error {
        SettingsError::Syntax { .. } => form_error("url"),
        SettingsError::RelayTwice { .. } => SetError::KnownRelay,
        other => SetError::Settings(other),
    })?;
    wanted.relays.extend(found.relays.last().cloned());
    if found == wanted { Ok(new) } else { Err(form_error("url")) }
}

/// Returns the text with a relay removed from both the list and `[server]`.
pub(super) fn without_relay(old: &str, url: &str) -> Result<String, SetError> {
    let mut wanted = Settings::parse(old)?;
    // An address without a scheme stands for either.
    let listed =
        wanted.all_relays().into_iter().find(|relay| relay.url.at.to_string() == url.trim());
    let url = match listed {
        Some(relay) => relay.url,
        None => RelayUrl::with_default_scheme(url).parse().map_err(|_| no_such(url))?,
    };
    let in_server = server_url(&wanted).as_ref() == Some(&url);
    let index = wanted.relays.iter().position(|relay| relay.url == url);
    let mut new = match index {
        Some(index) => {
            wanted.relays.remove(index);
            without_entry(old, index)?
        }
        None if in_server => old.to_owned(),
        None => return Err(no_such(&url.to_string())),
    };
    if in_server {
        wanted.server.url = None;
        new = without_value(&new, "server", "url")?;
    }
    verify_edit(new, &wanted, "url")
}

/// Returns the text without one relay's lines, from its header to its last value, and without its
/// separating blank line.
fn without_entry(old: &str, index: usize) -> Result<String, SetError> {
    let table = table(old)?;
    let header = array(&table, LIST).and_then(|entries| entries.get(index));
    let header = header.ok_or_else(|| form_error("url"))?.span();
    let values = entry(&table, index).into_iter().flat_map(|keys| keys.values());
    let last = values.map(|value| value.span().end).max().unwrap_or(header.end);
    let (mut start, end) = (line_start(old, header.start), line_end(old, last));
    let rest = &old[end..];
    let before = start.checked_sub(1).map(|newline| line_start(old, newline));
    let is_blank = |line: &str| line.trim().is_empty();
    if let Some(before) = before
        && is_blank(&old[before..start])
        && is_blank(&rest[..line_end(rest, 0)])
    {
        start = before;
    }
    Ok(format!("{}{rest}", &old[..start]))
}

/// Returns the text with a list entry appended.
fn with_section(old: &str, lines: &[String]) -> String {
    let ending = line_ending(old);
    let gap = match old {
        "" => "",
        old if old.ends_with('\n') => ending,
        _ => &ending.repeat(2),
    };
    let lines: String = lines.iter().map(|line| format!("{line}{ending}")).collect();
    format!("{old}{gap}[[{LIST}]]{ending}{lines}")
}

/// Returns the new text if it parses to exactly the expected settings.
fn verify_edit(new: String, wanted: &Settings, key: &str) -> Result<String, SetError> {
    if Settings::parse(&new).is_ok_and(|found| found == *wanted) {
        Ok(new)
    } else {
        Err(form_error(key))
    }
}

fn server_url(settings: &Settings) -> Option<RelayUrl> {
    settings.server.url.as_deref()?.parse().ok()
}

fn no_such(url: &str) -> SetError {
    SetError::NoSuchRelay { url: excerpt(url) }
}

fn form_error(key: &str) -> SetError {
    SetError::Form { section: SECTION.to_owned(), key: key.to_owned() }
}
