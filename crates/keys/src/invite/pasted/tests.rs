use super::*;
use crate::invite::Invite;

/// `invite-no-relay` of `spec/vectors/invite.json`.
const FULL: &str = "mesh:agfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzaj\
    zo4hkq7ixl5lkgvdgyngh5tglrwfjdnhog6rf35qploh4tm4uvww23lnnvww\
    23lnnvww23lnnvww23lnnvww23lnnvww23lnnvwwqbz3pktza";
/// `invite-bare` from the same file, for the same user.
const BARE: &str = "mesh:acfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzngwmwda";

/// Returns another user's invite.
fn other() -> String {
    let identity = crate::IdentitySecret::from_seed([7; 32]).public();
    Invite::Bare { identity }.to_text()
}

#[test]
fn an_invite_is_found_wherever_people_paste_it_from() {
    let letters = &FULL["mesh:".len()..];
    let upper = FULL.to_uppercase();
    let (one, rest) = FULL.split_at(60);
    let (two, three) = rest.split_at(60);
    let utf16: String = FULL.chars().flat_map(|c| [c, '\0']).collect();
    let texts = [
        FULL.to_owned(),
        upper.clone(),
        format!("  {FULL}\r\n"),
        // Surrounding text.
        format!("<{FULL}>"),
        format!("< {FULL} >"),
        format!("({FULL})."),
        format!("[{FULL}]"),
        format!("{{{FULL}}}"),
        format!("{FULL}."),
        format!("{FULL}, see you"),
        format!("\"{FULL}\""),
        format!("'{FULL}'"),
        format!("`{FULL}`"),
        format!("“{upper}”, she said"),
        format!("„{FULL}“"),
        format!("‘{FULL}’"),
        format!("«{FULL}»"),
        format!("‹ {FULL} ›"),
        format!("「{FULL}」"),
        format!("**{FULL}**"),
        format!("Hi Alice, here is mine: {FULL} see you at seven"),
        format!("Hier:{FULL}"),
        format!("{FULL}\n\n-- \nBob\n+49 123 456"),
        format!("address\t{FULL}\nidentity\t8a88e3dd"),
        // Line breaks.
        format!("> {FULL}"),
        format!(">> > {FULL}\n> > regards"),
        format!("{one}\n{two}\r\n{three}\nSee you"),
        format!("> {one}\n> {two}\n> {three}\n> \n> Bob"),
        format!("| {one}\n| {two}\n| {three}"),
        // Quoted by one client, wrapped by another, then joined into one line.
        format!("> {one}\n{two}\n> {three}"),
        format!("> {one} > {two} > {three} > Bob"),
        format!("{one}=\n{two}=\n{three}"),
        format!("{one}-\n{two}\\\n{three}"),
        // Invisible characters.
        format!("\u{feff}{FULL}"),
        format!("\u{200e}{FULL}\u{200f}"),
        format!("\u{2068}{FULL}\u{2069}"),
        format!("{one}\u{200b}{two}\u{ad}{three}"),
        format!("{one}\u{2060}{two}\u{200d}{three}\u{feff}"),
        utf16,
        // Percent-encoding.
        FULL.replace(':', "%3A"),
        FULL.replace(':', "%3a"),
        FULL.replace(':', "%253A"),
        FULL.replace(':', "://"),
        format!("https://safe.example/?url={}&data=05%7C01", FULL.replace(':', "%3A")),
        format!("%3C{}%3E%20see%20you", FULL.replace(':', "%3A")),
        format!("<a href=\"{FULL}\">{FULL}</a>"),
        format!("[mine]({FULL})"),
        format!("&lt;{FULL}&gt;"),
        // Duplicates, or other text with the same prefix.
        format!("mesh: is what it begins with. {FULL}"),
        format!("{FULL}\n{upper}"),
        format!("{BARE} or, from afar, {FULL}"),
        // Missing scheme.
        letters.to_owned(),
        format!("\"{letters}\""),
        format!("I am {letters}, call me"),
        format!("mesh{letters}"),
        letters.replacen("ww", "ww\n", 3),
    ];
    let wanted = Invite::parse_text(FULL);
    assert!(wanted.is_ok());
    for text in texts {
        assert_eq!(Invite::find(&text), wanted, "{text}");
    }
    assert_eq!(Invite::find(&format!("<{BARE}>")), Invite::parse_text(BARE));
}

#[test]
fn two_different_invites_are_ambiguous() {
    let other = other();
    for text in [
        format!("{FULL} {other}"),
        format!("{other}\n> {BARE}"),
        format!("{FULL}{other}"),
        format!("mine: {}, hers: {}", &BARE[5..], &other[5..]),
    ] {
        assert_eq!(Invite::find(&text), Err(InviteError::Several), "{text}");
    }
    assert_eq!(
        InviteError::Several.to_string(),
        "this text contains two different torTalk invites; give only one"
    );
}

#[test]
fn errors_are_distinguished() {
    let typo = FULL.replacen("agfiry", "agfirz", 1);
    let foreign = FULL.replacen("agfiry", "agfir1", 1);
    let cut = &FULL[..100];
    let cases = [
        (String::new(), InviteError::NotAnAddress),
        ("Bob".to_owned(), InviteError::NotAnAddress),
        ("me".to_owned(), InviteError::NotAnAddress),
        ("mesh".to_owned(), InviteError::NotAnAddress),
        ("https://example.org/a".to_owned(), InviteError::NotAnAddress),
        ("100 % sure, %zz %".to_owned(), InviteError::NotAnAddress),
        ("mesh:".to_owned(), InviteError::Truncated),
        (" me\nsh:a".to_owned(), InviteError::Truncated),
        ("a: b".to_owned(), InviteError::NotAnAddress),
        ("mesh:…".to_owned(), InviteError::Truncated),
        (cut.to_owned(), InviteError::Truncated),
        (format!("<{cut}>"), InviteError::Truncated),
        (format!("{cut} see you at 10"), InviteError::Truncated),
        (typo.clone(), InviteError::Checksum),
        (format!("\"{typo}\""), InviteError::Checksum),
        (format!("{typo} see you at 10"), InviteError::Checksum),
        (foreign, InviteError::Character('1')),
        (format!("{FULL}seeyou"), InviteError::Trailing),
        (format!("mesh:{}", "a".repeat(5000)), InviteError::TextTooLong),
    ];
    for (text, error) in cases {
        assert_eq!(Invite::find(&text), Err(error), "{text}");
    }
}

#[test]
fn long_text_is_handled_cheaply() {
    assert_eq!(Invite::find(&"mesh:a ".repeat(20_000)), Err(InviteError::Truncated));
    assert_eq!(Invite::find(&"é".repeat(40_000)), Err(InviteError::TextTooLong));
    let long = format!("{} {FULL}", "agfiry65oqe7dfp5klns2pf2 ".repeat(50));
    assert_eq!(Invite::find(&long), Invite::parse_text(FULL));
}

proptest::proptest! {
    #[test]
    fn arbitrary_text_does_not_panic(text in "(mesh:|[a-z2-7]{1,30}|%3A|> |\n|\\PC){0,40}") {
        let _answered = Invite::find(&text);
    }
}
