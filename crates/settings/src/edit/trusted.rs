//! Adds and removes trusted networks in place, preserving the comments with which users label them.

use super::{
    SetError, Value, line_end, line_ending, line_start, only_change, with_value, without_value,
    write_value,
};
use crate::document::{find, table};
use crate::{Settings, TrustedNetwork};

const SECTION: &str = "network";
const KEY: &str = "trusted";

/// Returns the text with the network added to or removed from the list.
pub(super) fn with_network(
    old: &str,
    network: &TrustedNetwork,
    trusted: bool,
) -> Result<String, SetError> {
    let mut networks = Settings::parse(old)?.network.trusted;
    let known = networks.iter().position(|known| known == network);
    let edited = match (known, trusted) {
        (Some(_), true) | (None, false) => return Ok(old.to_owned()),
        (None, true) => {
            networks.push(network.clone());
            with_entry_appended(old, &written(network))
        }
        (Some(at), false) => {
            networks.remove(at);
            without_entry_at(old, at)
        }
    };
    if networks.is_empty() {
        return without_value(old, SECTION, KEY);
    }
    let list = Value::List(networks.iter().map(ToString::to_string).collect());
    let new = match edited.filter(|new| only_list_changed(old, new, &list)) {
        Some(new) => new,
        None => with_value(old, SECTION, KEY, &list)?,
    };
    // It may have been listed twice.
    if trusted { Ok(new) } else { with_network(&new, network, trusted) }
}

fn written(network: &TrustedNetwork) -> String {
    write_value(&Value::Text(network.to_string()))
}

/// Returns true if the only change is that the list now has this value.
fn only_list_changed(old: &str, new: &str, list: &Value) -> bool {
    let (Ok(before), Ok(after)) = (table(old), table(new)) else { return false };
    Settings::parse(new).is_ok()
        && only_change(&before, &after, SECTION, KEY, Some(&write_value(list)))
}

/// Appends an entry. Returns `None` if there is no list yet.
fn with_entry_appended(old: &str, entry: &str) -> Option<String> {
    let table = table(old).ok()?;
    let list = find(&table, SECTION, KEY)?;
    let last = list.get_ref().as_array()?.last()?.span();
    let end = line_end(old, last.end);
    let (before, after) = old.split_at(last.end);
    if list.span().end <= end {
        return Some(format!("{before}, {entry}{after}"));
    }
    // The list has one entry per line, so add a line.
    let (rest, below) = after.split_at(end - last.end);
    let comma = if rest.trim_start().starts_with(',') { "" } else { "," };
    let line = &old[line_start(old, last.start)..last.start];
    let indent = &line[..line.len() - line.trim_start().len()];
    Some(format!("{before}{comma}{rest}{indent}{entry},{}{below}", line_ending(old)))
}

fn without_entry_at(old: &str, at: usize) -> Option<String> {
    let table = table(old).ok()?;
    let list = find(&table, SECTION, KEY)?;
    let entry = list.get_ref().as_array()?.get(at)?.span();
    let (start, end) = (line_start(old, entry.start), line_end(old, entry.end));
    let rest = old[entry.end..end].trim_start();
    let behind = rest.strip_prefix(',').unwrap_or(rest).trim();
    let is_alone = old[start..entry.start].trim().is_empty()
        && (behind.is_empty() || behind.starts_with('#'))
        && list.span().end > end;
    if is_alone {
        return Some(format!("{}{}", &old[..start], &old[end..]));
    }
    let (before, after) = (&old[..entry.start], &old[entry.end..]);
    Some(match after.trim_start().strip_prefix(',') {
        Some(after) => format!("{before}{}", after.trim_start_matches(' ')),
        None => format!("{}{after}", before.trim_end().strip_suffix(',')?),
    })
}
