//! Finds a recovery code in text that a user has typed or pasted.

use zeroize::Zeroizing;

use super::{ALPHABET, Code, CodeError, GROUP, LETTERS, decode, locate_typo};

/// The longest text that is searched. A recovery sheet has about 500 characters.
const CHARACTERS_MAX: usize = 8192;
/// The most `1`s in a code for which both `I` and `L` are tried.
const ONES_MAX: usize = 8;
/// The most candidates in a longer text that are examined for a typo, at 1,000 hashes each.
const TYPO_SEARCHES_MAX: usize = 4;
/// The digit zero in Arabic, Persian, Devanagari, Bengali, Thai and Burmese, and at full width.
const ZEROS: [char; 7] = ['٠', '۰', '०', '০', '๐', '၀', '０'];
/// Cyrillic and Greek capitals that look like the Latin ones below them.
const LOOKALIKES: [&str; 2] = ["АВЕІКМНОРСТУХΑΒΕΖΗΙΚΜΝΟΡΤΥΧ", "ABEIKMHOPCTYXABEZHIKMNOPTYX"];

impl Code {
    /// Finds the code in user input: the code alone, or a text such as a whole recovery sheet.
    ///
    /// Everything but letters and digits is ignored. `0` is read as `O`, `8` as `B`, and `1` as `I`
    /// or `L`. Digits of other scripts, full-width letters, and Cyrillic and Greek letters that
    /// look like Latin ones are accepted. The checksum decides whether a reading is right.
    ///
    /// # Errors
    ///
    /// See [`CodeError`].
    // req: IDN-61
    pub fn find(text: &str) -> Result<Self, CodeError> {
        let (letters, words) = fold(text);
        let mut codes = letters.windows(LETTERS).filter_map(read);
        match codes.next() {
            Some(code) if codes.all(|other| other == code) => Ok(code),
            Some(_) => Err(CodeError::Several),
            None => Err(explain(&letters, &words)),
        }
    }
}

/// Returns the letters and digits of `text` in the code's alphabet, as far as they have a
/// counterpart there or are a `1`, and the length of each word.
fn fold(text: &str) -> (Zeroizing<Vec<char>>, Vec<usize>) {
    let mut letters = Zeroizing::new(Vec::with_capacity(text.len().min(CHARACTERS_MAX)));
    let mut words = vec![0];
    for character in text.chars().take(CHARACTERS_MAX) {
        // U+0640 counts as a letter, but is the dash on Arabic and Persian keyboards.
        if character.is_alphanumeric() && character != '\u{640}' {
            letters.push(fold_character(character));
            words.last_mut().into_iter().for_each(|length| *length += 1);
        } else if character != '\0' {
            // A zero byte is half of a character, in UTF-16 without a byte-order mark.
            words.push(0);
        }
    }
    words.retain(|length| *length > 0);
    (letters, words)
}

fn fold_character(character: char) -> char {
    let offset = |first: char| u8::try_from(u32::from(character).checked_sub(first.into())?).ok();
    let in_range = |first, count| offset(first).filter(|offset| *offset < count);
    let digit = ZEROS.into_iter().find_map(|zero| in_range(zero, 10)).map(|digit| b'0' + digit);
    let wide = in_range('Ａ', 26).or_else(|| in_range('ａ', 26)).map(|letter| b'A' + letter);
    let ascii = digit.or(wide).map_or(character, char::from);
    // This also turns the Turkish dotless i into `I`.
    let mut capitals = ascii.to_uppercase();
    let (Some(capital), None) = (capitals.next(), capitals.next()) else { return character };
    let [foreign, latin] = LOOKALIKES.map(str::chars);
    match foreign.zip(latin).find(|(foreign, _)| *foreign == capital) {
        Some((_, latin)) => latin,
        None => match capital {
            '0' => 'O',
            '8' => 'B',
            'İ' => 'I',
            _ if capital.is_ascii() => capital,
            _ => character,
        },
    }
}

/// Converts folded characters to the alphabet, with `I` for each `1`.
fn to_alphabet(window: &[char]) -> Option<Zeroizing<Vec<u8>>> {
    let mut letters = Zeroizing::new(Vec::with_capacity(window.len()));
    for character in window {
        let letter = u8::try_from(if *character == '1' { 'I' } else { *character }).ok();
        letters.push(letter.filter(|letter| ALPHABET.contains(letter))?);
    }
    Some(letters)
}

/// Returns the code that some reading of 32 folded characters gives.
fn read(window: &[char]) -> Option<Code> {
    let mut letters = to_alphabet(window)?;
    let mut ones: Vec<usize> = (0..window.len()).filter(|at| window[*at] == '1').collect();
    if ones.len() > ONES_MAX {
        ones.clear();
    }
    (0..1_u32 << ones.len()).find_map(|choice| {
        for (bit, at) in ones.iter().enumerate() {
            letters[*at] = if choice >> bit & 1 == 0 { b'I' } else { b'L' };
        }
        decode(&letters)
    })
}

/// Says what is wrong with a text that holds no valid code.
fn explain(letters: &[char], words: &[usize]) -> CodeError {
    let groups = words.iter().filter(|length| **length == GROUP).count();
    let is_code_alone =
        letters.len() <= LETTERS + GROUP && (words.len() <= 2 || 2 * groups >= words.len());
    if is_code_alone {
        let foreign = |at: &usize| to_alphabet(&letters[*at..=*at]).is_none();
        return match ((0..letters.len()).find(foreign), to_alphabet(letters)) {
            (Some(at), _) => CodeError::Character { character: letters[at], group: at / GROUP + 1 },
            (None, Some(mut typed)) if typed.len() == LETTERS => locate_typo(&mut typed),
            (None, _) => CodeError::Length(letters.len()),
        };
    }
    // In a longer text, eight words of four characters are probably the code.
    let starts = words.iter().scan(0, |at, length| Some(core::mem::replace(at, *at + length)));
    let runs = words.windows(LETTERS / GROUP).zip(starts);
    let runs = runs.filter(|(run, _)| run.iter().all(|length| *length == GROUP));
    let candidates = runs.filter_map(|(_, at)| to_alphabet(&letters[at..at + LETTERS]));
    let errors = candidates.take(TYPO_SEARCHES_MAX).map(|mut typed| locate_typo(&mut typed));
    errors.min_by_key(|error| *error == CodeError::Wrong).unwrap_or(CodeError::NotFound)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A code that has every character with a lookalike.
    fn sample() -> (Code, String) {
        let codes = (0_u128..).map(|n| n.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835));
        let codes = codes.map(|number| Code::from_bytes(number.to_be_bytes()));
        let mut texts = codes.map(|code| (code.clone(), code.to_text().to_string()));
        texts.find(|(_, text)| "OILB27".chars().all(|c| text.contains(c))).expect("there is one")
    }

    fn sheet(code: &str) -> String {
        format!(
            "Write this down or print it, and keep it safe:\r\n  recovery code  {code}\r\n  my \
             invite      mesh:aaqcaibaeaqcaibaeaqcaibaeaqcaibaeaqcaibaeaqcaibaeaqcabcdefgh\r\n"
        )
    }

    // req: IDN-61
    #[test]
    fn a_code_is_found_as_people_type_and_paste_it() {
        let (code, text) = sample();
        let shifted = |from: char, to: char, count: u32| -> String {
            let shift = |c: char| match u32::from(c).checked_sub(from.into()) {
                Some(offset) if offset < count => char::from_u32(u32::from(to) + offset),
                _ => Some(c),
            };
            text.chars().filter_map(shift).collect()
        };
        let mut typed = vec![
            text.replace('O', "0").replace(['I', 'L'], "1").replace('B', "8"),
            text.to_lowercase().replace('i', "ı").replace('-', "\u{640}"),
            text.replace('O', "о").replace('B', "Β"),
            format!("{}\r\n{}", &text[..19], &text[20..]),
            format!("\u{feff}{text}."),
            format!("\u{200f}«{}»\u{200e}۔", text.replace('-', "\u{ad}\u{a0}")),
            format!("恢复码{text}请保存"),
            text.chars().flat_map(|c| [c, '\0']).collect(),
            shifted('A', 'Ａ', 26),
            sheet(&text),
            sheet(&text).replace(['\r', '\n', ' '], ""),
            sheet(&text).repeat(2),
        ];
        typed.extend(ZEROS.map(|zero| shifted('0', zero, 10).replace('O', &zero.to_string())));
        for typed in typed {
            assert_eq!(Code::find(&typed).as_ref(), Ok(&code), "{typed}");
        }
    }

    #[test]
    fn the_error_names_what_is_wrong() {
        let (_, text) = sample();
        let wrong = if text[10..].starts_with('A') { "C" } else { "A" };
        let typo = format!("{}{wrong}{}", &text[..10], &text[11..]);
        let other = Code::from_bytes([3; 16]).to_text();
        for (typed, error) in [
            (String::new(), CodeError::Length(0)),
            (format!("{}.", &text[..19]), CodeError::Length(16)),
            (typo.clone(), CodeError::Typing { group: 3 }),
            (sheet(&typo), CodeError::Typing { group: 3 }),
            (sheet(&"ABCD-".repeat(8)), CodeError::Wrong),
            (format!("۹{}", &text[1..]), CodeError::Character { character: '9', group: 1 }),
            (sheet(""), CodeError::NotFound),
            ("torTalk recovery sheet".to_owned(), CodeError::NotFound),
            ("Write this down or print it, and keep it safe:".to_owned(), CodeError::NotFound),
            (sheet(&text) + &sheet(&other), CodeError::Several),
        ] {
            assert_eq!(Code::find(&typed), Err(error), "{typed}");
        }
    }
}
