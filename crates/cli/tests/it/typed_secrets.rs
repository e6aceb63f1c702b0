//! Recovery codes and passphrases as people type and save them.

use tortalk_node::Encoding;

use crate::common::Home;

#[test]
fn a_recovery_code_is_read_from_any_text_file() {
    let home = Home::new();
    let alice = home.folder("alice");
    let sheet = alice.run(&["init"]).ok().stdout;
    let code = sheet.split("recovery code  ").nth(1).unwrap().lines().next().unwrap();
    let digits = code.replace('O', "0").replace('I', "1");
    let in_script = |zero: u32| -> Vec<u8> {
        let digit = |c: char| c.to_digit(10).and_then(|digit| char::from_u32(zero + digit));
        digits.chars().map(|c| digit(c).unwrap_or(c)).collect::<String>().into()
    };
    let two_lines = format!("{}\r\n{}.\r\n", &code[..19], &code[20..]);
    for input in [
        digits.clone().into(),
        in_script(0x660),
        in_script(0x6f0),
        Encoding::Utf8WithMark.bytes(&two_lines),
        Encoding::Utf16Le.bytes(&two_lines),
        Encoding::Utf16Be.bytes(&sheet),
        Encoding::Utf16Le.bytes(&two_lines)[2..].to_vec(),
        // The en dash of Windows-1252.
        code.bytes().map(|byte| if byte == b'-' { 0x96 } else { byte }).collect(),
        sheet.clone().into(),
    ] {
        let checked = alice.run_with_input(&["recovery", "check"], &input).ok();
        assert_eq!(checked.stdout, "The recovery code matches this profile.\n");
    }
}

#[test]
fn a_passphrase_opens_whether_its_accents_are_composed_or_not() {
    let home = Home::new();
    let alice = home.profile("alice");
    alice.set_cheap_passphrase("cafe\u{301}");
    let opens =
        |text: &str| alice.run_with_input(&["status", "--passphrase-file", "-"], text.as_bytes());
    assert_eq!(
        ["caf\u{e9}", "cafe\u{301}", "cafe"].map(|text| opens(text).code),
        [0, 0, 4].map(Some)
    );
}
