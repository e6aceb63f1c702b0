//! The switches that need carrying for everyone.

use super::{Change, SetError, Value, with_value, without_value};

const CARRYING: (&str, &str) = ("network", "carry_for_everyone");
const DEPENDENT: [(&str, &str); 2] =
    [("network", "through_neighbours"), ("uplink", "share_internet")];

/// Returns the text after `change` with what follows from it. A switch that stayed on without
/// carrying would take effect unasked when the user carries again.
pub(super) fn with_implied(change: &Change, text: String) -> Result<String, SetError> {
    let is_on = matches!(change, Change::Set { value: Value::Flag(true), .. });
    match change.key() {
        Some(key) if is_on && DEPENDENT.contains(&key) => {
            with_value(&text, CARRYING.0, CARRYING.1, &Value::Flag(true))
        }
        Some(CARRYING) if !is_on => DEPENDENT
            .iter()
            .try_fold(text, |text, (section, key)| without_value(&text, section, key)),
        _ => Ok(text),
    }
}
