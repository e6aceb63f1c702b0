//! Localised text for the findings of `doctor`.

use tortalk_client::doctor::Value;

use crate::i18n::{self, Translator, sentence, time_format};
use crate::state::Finding;
use crate::tr;

const MINUTE: u64 = 60_000;
const TWO_HOURS: u64 = 2 * 60 * MINUTE;
const TWO_DAYS: u64 = 48 * 60 * MINUTE;

/// Returns a finding's description and its remedy, if any.
pub(super) fn answer(words: &Translator, finding: &Finding) -> (String, String) {
    translated(words, finding).unwrap_or_else(|| {
        // `doctor` separates the two with a colon.
        let (is, to_do) = finding.line.split_once(": ").unwrap_or((&finding.line, ""));
        (sentence(is), sentence(to_do))
    })
}

/// Returns the two lines of a finding's translation. Without one, callers fall back to English.
pub(super) fn translated(words: &Translator, finding: &Finding) -> Option<(String, String)> {
    if let Some(Value::Notice(notice)) = finding.values.get("notice") {
        return Some((words.text(&notice.text), super::chat_view::advice(words, notice)));
    }
    if finding.id.starts_with("relay-")
        && let Some(Value::Text(url)) = finding.values.get("url")
    {
        // Relay states share their strings with the settings page.
        return Some((url.clone(), words.find(finding.id, &[])?));
    }
    let texts: Vec<(&'static str, String)> = finding
        .values
        .iter()
        .map(|(name, value)| (*name, format_value(words, name, value)))
        .collect();
    let with: Vec<(&'static str, i18n::MessageArg<'_>)> =
        texts.iter().map(|(name, text)| (*name, text.into())).collect();
    let text = words.find(&format!("doctor-{}", finding.id), &with)?;
    let (is, to_do) = text.split_once('\n').unwrap_or((&text, ""));
    Some((is.to_owned(), to_do.to_owned()))
}

fn format_value(words: &Translator, name: &str, value: &Value) -> String {
    let ms = match (name, value) {
        (_, Value::Span(ms)) => ms,
        ("whose", Value::Text(whose)) if whose.is_empty() => {
            return words.tr("doctor-relay").into_owned();
        }
        ("time", Value::Text(iso)) => {
            return time_format::localize(words, iso).unwrap_or_else(|| iso.clone());
        }
        ("error", Value::Text(error)) => return sentence(error),
        _ => return value.to_string(),
    };
    // Round as `doctor` does in English.
    let ms = ms.saturating_add(MINUTE / 2);
    match ms {
        0..TWO_HOURS => tr!(words, "doctor-minutes", count = ms / MINUTE),
        TWO_HOURS..TWO_DAYS => tr!(words, "doctor-hours", count = ms / (60 * MINUTE)),
        _ => tr!(words, "doctor-days", count = ms / (24 * 60 * MINUTE)),
    }
}
