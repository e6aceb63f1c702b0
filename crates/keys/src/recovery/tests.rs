use tortalk_model::IdentityKey;

use super::*;
use crate::IdentitySecret;

fn identity(seed: u8) -> IdentityKey {
    IdentitySecret::from_seed([seed; 32]).public()
}

fn heir(seed: u8) -> Option<Successor> {
    let recovery = hash_of(&Code::from_bytes([seed; 16]).secret().public());
    Some(Successor { identity: identity(seed), recovery })
}

// req: IDN-54, IDN-55
#[test]
fn a_code_is_read_however_it_is_typed_and_errors_are_named() {
    let code = Code::from_bytes(core::array::from_fn(|i| i as u8 * 7));
    let text = code.to_text();
    let groups: Vec<&str> = text.split('-').collect();
    assert_eq!((groups.len(), groups.iter().all(|group| group.len() == 4)), (8, true));
    let read = |text: &str| Code::parse(text);
    assert_eq!(read(&text).as_ref(), Ok(&code));
    assert_eq!(read(&text.to_lowercase().replace('-', " \u{2013}\n")).as_ref(), Ok(&code));
    assert_eq!(read(&text.replace('-', "")).as_ref(), Ok(&code));
    assert_eq!(read(&text[1..]), Err(CodeError::Length(31)));
    assert_eq!(read(&format!("{}A", *text)), Err(CodeError::Length(33)));
    assert_eq!(read(""), Err(CodeError::Length(0)));
    let other = |at: usize| {
        let other = if text[at..].starts_with('A') { "B" } else { "A" };
        format!("{}{other}{}", &text[..at], &text[at + 1..])
    };
    assert_eq!(read(&other(0)), Err(CodeError::Typing { group: 1 }));
    assert_eq!(read(&other(16)), Err(CodeError::Typing { group: 4 }));
    assert_eq!(read(&other(38)), Err(CodeError::Typing { group: 8 }));
    let digit = format!("{}0{}", &text[..10], &text[11..]);
    assert_eq!(read(&digit), Err(CodeError::Character { character: '0', group: 3 }));
    let kelvin = format!("\u{212a}{}", &text[1..]);
    assert_eq!(read(&kelvin), Err(CodeError::Character { character: '\u{212a}', group: 1 }));
    assert_eq!(read(&"ABCD-".repeat(8)), Err(CodeError::Wrong));
    assert_eq!(format!("{code:?}"), "Code(…)");
}

#[test]
fn transposed_letters_are_located() {
    let text = Code::from_bytes([0x5a; 16]).to_text().replace('-', "");
    let at = (8..32).find(|at| text[*at..*at + 1] != text[*at + 1..*at + 2]).expect("two letters");
    let mut typed = text.into_bytes();
    typed.swap(at, at + 1);
    let typed = String::from_utf8(typed).expect("letters");
    assert_eq!(Code::parse(&typed), Err(CodeError::Typing { group: at / 4 + 1 }));
}

// req: IDN-57
#[test]
fn statement_round_trips() {
    let secret = Code::from_bytes([1; 16]).secret();
    for heir in [None, heir(2)] {
        let statement = Statement::sign(&secret, identity(1), heir);
        let bytes = statement.to_bytes();
        assert_eq!(Statement::parse(&bytes), Ok(statement));
        assert!(Statement::parse(&bytes[1..]).is_err());
        assert!(Statement::parse(&[&bytes[..], &[0]].concat()).is_err());
        let newer = [&[2], &bytes[1..]].concat();
        assert_eq!(Statement::parse(&newer), Err(StatementError::UnknownLayout(2)));
    }
    let itself = Statement::sign(&secret, identity(2), heir(2));
    assert_eq!(Statement::parse(&itself.to_bytes()), Err(StatementError::Itself));
}

// req: IDN-58
#[test]
fn statement_verifies_only_against_its_recovery_hash() {
    let (right, wrong) = (Code::from_bytes([1; 16]).secret(), Code::from_bytes([9; 16]).secret());
    let recovery = hash_of(&right.public());
    let statement = Statement::sign(&right, identity(1), heir(2));
    assert!(statement.is_signed_by(&recovery));
    assert!(!Statement::sign(&wrong, identity(1), heir(2)).is_signed_by(&recovery));
    // The right key, but contents that it never signed.
    let changed = Statement { heir: heir(3), ..statement };
    assert!(!changed.is_signed_by(&recovery));
    let changed = Statement { identity: identity(3), ..statement };
    assert!(!changed.is_signed_by(&recovery));
}
