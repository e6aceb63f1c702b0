//! A rough estimate of passphrase strength, and strong passphrases to offer.

use tortalk_model::entropy::{self, Entropy};
use zeroize::Zeroizing;

/// The strength of a passphrase.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Strength {
    /// Can be brute-forced within days.
    Weak,
    /// Takes substantial effort to brute-force.
    Fair,
    /// Infeasible to brute-force.
    Strong,
}

/// Bits of entropy per character, by number of character classes: natural language first, then
/// mixed classes.
const BITS: [f32; 4] = [2.6, 2.6, 4.0, 5.0];

/// Rates a passphrase by length and variety. This is only a heuristic: a sentence from a book also
/// rates as strong.
pub fn estimate(passphrase: &str) -> Strength {
    let letters: Vec<char> = passphrase.chars().collect();
    let step = |pair: &[char]| i64::from(u32::from(pair[1])) - i64::from(u32::from(pair[0]));
    let steps: Vec<i64> = letters.windows(2).map(step).collect();
    // Runs such as "aaaa", "1234" and "4321" add no entropy after their start.
    let goes_on = |pair: &&[i64]| pair[0] == pair[1] && pair[0].abs() <= 1;
    let told = letters.len() - steps.windows(2).filter(goes_on).count();
    let kinds: [fn(char) -> bool; 4] =
        [char::is_lowercase, char::is_uppercase, char::is_numeric, |letter| {
            !letter.is_alphanumeric() && letter != ' '
        }];
    let kinds = kinds.iter().filter(|kind| letters.iter().any(|letter| kind(*letter))).count();
    let mut different = letters;
    different.sort_unstable();
    different.dedup();
    // A repeated word has few distinct characters.
    let told = told.min(different.len() * 3);
    #[expect(clippy::cast_precision_loss, reason = "a passphrase is short")]
    let bits = told as f32 * BITS[kinds.clamp(1, 4) - 1];
    match bits {
        ..40.0 => Strength::Weak,
        40.0..64.0 => Strength::Fair,
        _ => Strength::Strong,
    }
}

/// Generates a passphrase of 100 bits that can be copied by hand.
pub fn generate(entropy: &mut dyn Entropy) -> Zeroizing<String> {
    // Without i, l, o and u, which are easily misread.
    const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
    let (random, mut text) =
        (Zeroizing::new(entropy::array::<20>(entropy)), Zeroizing::new(String::with_capacity(25)));
    for group in random.chunks(4) {
        text.extend(group.iter().map(|byte| char::from(ALPHABET[usize::from(byte % 32)])));
        text.push('-');
    }
    text.pop();
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_phrases_are_strong_and_patterns_are_weak() {
        for (passphrase, expected) in [
            ("", Strength::Weak),
            ("password", Strength::Weak),
            ("Passw0rd1", Strength::Weak),
            ("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", Strength::Weak),
            ("12345678901234567890", Strength::Weak),
            ("abababababababababababababab", Strength::Weak),
            ("green lamp on roof", Strength::Fair),
            ("sixteen otters borrow a piano", Strength::Strong),
            ("vK7#qu!Zp2Lw4", Strength::Strong),
            ("пять котов играют на рояле", Strength::Strong),
        ] {
            assert_eq!(estimate(passphrase), expected, "{passphrase}");
        }
    }
}
