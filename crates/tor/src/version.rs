//! Tor's version, and the oldest one that works.

use crate::control::Control;
use crate::state::Missing;

/// The first version whose `ADD_ONION` takes `ClientAuthV3`.
const OLDEST: [u32; 3] = [0, 4, 6];

/// Returns the numbers at the start of a text such as `0.4.8.16-dev (git-…)`.
pub(crate) fn parse(text: &str) -> Vec<u32> {
    text.split(['.', '-', ' ']).map_while(|number| number.parse().ok()).collect()
}

/// Refuses a version that is known to be too old.
// req: TOR-75
pub(crate) fn check(version: &[u32]) -> Result<(), Missing> {
    if version.len() < OLDEST.len() || version >= &OLDEST[..] {
        return Ok(());
    }
    let numbers: Vec<String> = version.iter().map(u32::to_string).collect();
    Err(Missing::TooOld { version: numbers.join(".") })
}

/// Checks the Tor at a control port. A filter in front of that may hide the version.
pub(crate) async fn check_running(control: &Control) -> Result<(), Missing> {
    check(&parse(&control.info("version").await.unwrap_or_default()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_version_known_to_be_older_is_refused() {
        for text in ["0.4.6.1-alpha", "0.4.10.2 (git-0123)", "1.0.0", "", "arti", "0"] {
            assert_eq!(check(&parse(text)), Ok(()), "{text}");
        }
        let refusal = Missing::TooOld { version: "0.4.5.16".into() };
        assert_eq!(check(&parse("0.4.5.16 (git-0123)")), Err(refusal));
    }
}
