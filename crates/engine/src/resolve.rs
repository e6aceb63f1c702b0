//! Resolves user input to an identity.

use tortalk_keys::identity_from_bytes;
use tortalk_keys::invite::{Invite, InviteError};
use tortalk_model::IdentityKey;

use crate::contacts::ContactCache;

/// The minimum length of an identity prefix.
const DIGITS_MIN: usize = 8;
/// Maximum candidates listed in an error.
const CANDIDATES_MAX: usize = 4;

/// An error resolving an identity.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum ResolveError {
    #[error(
        "no one is named `{0}`: see `tortalk contacts list` for your contacts, or `tortalk nearby` \
         for people nearby"
    )]
    Unknown(String),
    #[error(
        "no known torTalk number starts with `{0}`: see `tortalk contacts list`, `tortalk nearby` \
         or `tortalk requests list`"
    )]
    UnknownDigits(String),
    #[error(
        "no one is named `{0}`, and a torTalk number needs at least {DIGITS_MIN} digits: give more \
         digits"
    )]
    FewDigits(String),
    #[error("`{who}` is ambiguous: use {candidates}")]
    Ambiguous { who: String, candidates: String },
    #[error("{0}")]
    Address(#[from] InviteError),
}

impl ResolveError {
    /// Adapts the error for input that had to be an address, not a name.
    pub(crate) fn of_address(self) -> Self {
        match self {
            Self::Unknown(_) => Self::Address(InviteError::NotAnAddress),
            other => other,
        }
    }
}

/// Resolves `who` to one identity. It may be a contact's name in any equivalent spelling
/// ([`tortalk_textnorm::name`]), a `mesh:` address with surrounding pasted text, or at least eight
/// hexadecimal digits of an identity among the contacts and `nearby`. A full 64-digit identity need
/// not be known, and takes precedence over any name.
///
/// A name that looks like digits of another identity is ambiguous, because peers choose their own
/// names.
pub(crate) fn resolve(
    who: &str,
    contacts: &ContactCache,
    nearby: &[IdentityKey],
) -> Result<IdentityKey, ResolveError> {
    let who = who.trim();
    let damaged = match Invite::find(who) {
        Ok(invite) => return Ok(invite.identity()),
        Err(InviteError::NotAnAddress) => None,
        Err(error) if is_address(who) => return Err(error.into()),
        // A name may contain `mesh:`.
        Err(error) => Some(error),
    };
    let wanted = tortalk_textnorm::name(who);
    if let Some(identity) = crate::hex::decode(&wanted).map(IdentityKey::from_bytes)
        && (contacts.get(&identity).is_some() || nearby.contains(&identity))
    {
        return Ok(identity);
    }
    let mut found = contacts.by_name(&wanted).to_vec();
    if is_digits(&wanted) {
        let known = contacts.all().iter().map(|contact| contact.identity);
        let known = known.chain(nearby.iter().copied());
        found.extend(known.filter(|identity| identity.to_string().starts_with(&wanted)));
    }
    found.sort_unstable();
    found.dedup();
    match found[..] {
        [one] => Ok(one),
        [] => match damaged {
            Some(error) => Err(error.into()),
            None => whole_identity(&wanted).ok_or_else(|| unknown(who)),
        },
        _ => Err(ambiguous(who, &found)),
    }
}

/// Returns the bytes of the invite in `text`, if it is a full invite.
pub(crate) fn full_invite(text: &str) -> Option<Vec<u8>> {
    let invite = Invite::find(text).ok()?;
    (!matches!(invite, Invite::Bare { .. })).then(|| invite.to_bytes())
}

/// Returns true if `text` is meant as an address rather than a name. Whitespace is ignored (spec
/// IDN-14), because mail clients wrap lines anywhere.
fn is_address(text: &str) -> bool {
    let letters = text.chars().filter(|c| !c.is_whitespace());
    letters.take(5).map(|c| c.to_ascii_lowercase()).eq("mesh:".chars()) || text.contains("/#mesh:")
}

fn is_digits(text: &str) -> bool {
    (DIGITS_MIN..=2 * IdentityKey::LEN).contains(&text.len())
        && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

fn whole_identity(digits: &str) -> Option<IdentityKey> {
    identity_from_bytes(crate::hex::decode(digits)?).ok()
}

fn unknown(who: &str) -> ResolveError {
    let digits = who.bytes().all(|byte| byte.is_ascii_hexdigit());
    // Treat a short word of only the letters a to f as a name.
    let number = digits && who.bytes().any(|byte| byte.is_ascii_digit());
    match who.len() {
        DIGITS_MIN.. if digits => ResolveError::UnknownDigits(who.to_owned()),
        4..DIGITS_MIN if number => ResolveError::FewDigits(who.to_owned()),
        _ => ResolveError::Unknown(who.to_owned()),
    }
}

pub(crate) fn ambiguous(who: &str, found: &[IdentityKey]) -> ResolveError {
    let mut names: Vec<String> = found
        .iter()
        .take(CANDIDATES_MAX)
        .map(|identity| identity.to_string()[..16].to_owned())
        .collect();
    if found.len() > CANDIDATES_MAX {
        names.push(format!("{} more", found.len() - CANDIDATES_MAX));
    }
    ResolveError::Ambiguous { who: who.to_owned(), candidates: names.join(" or ") }
}

#[cfg(test)]
mod tests {
    use tortalk_mesh::{Contact, ContactStatus};
    use tortalk_model::{ChainId, UnixMillis};

    use super::*;

    fn contact(name: &str, first: [u8; 4]) -> Contact {
        let mut identity = [7; 32];
        identity[..4].copy_from_slice(&first);
        Contact {
            identity: IdentityKey::from_bytes(identity),
            name: name.to_owned(),
            standing: ContactStatus::Accepted,
            verified: false,
            card: None,
            invite: None,
            store_id: None,
            chain_id: ChainId::from_bytes([0; 8]),
            next_counter: 0,
            requested: None,
            their_chain: None,
            asking: None,
            recovery: tortalk_mesh::Recovery::default(),
            added_at: UnixMillis(0),
        }
    }

    fn find(who: &str, contacts: &[Contact]) -> Result<IdentityKey, ResolveError> {
        let contacts = ContactCache::new(contacts.to_vec());
        resolve(who, &contacts, &[IdentityKey::from_bytes([0xee; 32])])
    }

    #[test]
    fn names_in_any_case_and_digits_find_one_person() {
        let contacts = [contact("Bob", [1, 2, 3, 4]), contact("Ärger", [5, 6, 7, 8])];
        assert_eq!(find(" bOB ", &contacts), Ok(contacts[0].identity));
        assert_eq!(find("ärger", &contacts), Ok(contacts[1].identity));
        assert_eq!(find("05060708", &contacts), Ok(contacts[1].identity));
        assert_eq!(find("EEEEEEEE", &contacts), Ok(IdentityKey::from_bytes([0xee; 32])));
    }

    #[test]
    fn a_name_is_found_however_it_is_typed() {
        let contacts = [
            contact("Bob ", [1, 2, 3, 4]),
            contact("Ju\u{308}rgen Groß", [5, 6, 7, 8]),
            contact("علی\u{200c}رضا", [9, 9, 9, 9]),
        ];
        for who in ["Bob", "bob ", "Bob "] {
            assert_eq!(find(who, &contacts), Ok(contacts[0].identity), "{who}");
        }
        for who in ["Jürgen Groß", "JÜRGEN  GROSS", "ju\u{308}rgen groß"] {
            assert_eq!(find(who, &contacts), Ok(contacts[1].identity), "{who}");
        }
        assert_eq!(find("علیرضا", &contacts), Ok(contacts[2].identity));
    }

    #[test]
    fn nobody_and_too_few_digits_are_unknown() {
        let contacts = [contact("Bob", [1, 2, 3, 4])];
        for who in ["bo", "", "007", "carol", "decade"] {
            assert!(matches!(find(who, &contacts), Err(ResolveError::Unknown(_))), "{who}");
        }
        // Identity prefixes get different errors than names.
        assert_eq!(find("0102030", &contacts), Err(ResolveError::FewDigits("0102030".into())));
        assert_eq!(
            find("ffffffff", &contacts),
            Err(ResolveError::UnknownDigits("ffffffff".into()))
        );
        for address in ["mesh:a", "MESH:a", " me sh:a", "mesh\n:a", "m\u{2003}esh: a"] {
            assert!(matches!(find(address, &contacts), Err(ResolveError::Address(_))), "{address}");
        }
    }

    #[test]
    fn pasted_address_resolves_and_a_damaged_one_is_not_a_name() {
        let identity = tortalk_keys::IdentitySecret::from_seed([7; 32]).public();
        let address = Invite::Bare { identity }.to_text();
        let contacts = [contact("Bob (mesh: near)", [1, 2, 3, 4])];
        for who in [address.clone(), format!("> <{address}>."), address.replace(':', "%3A")] {
            assert_eq!(find(&who, &contacts), Ok(identity), "{who}");
        }
        let cut = format!("<{}>", &address[..40]);
        assert_eq!(find(&cut, &contacts), Err(ResolveError::Address(InviteError::Truncated)));
        assert_eq!(find("bob (mesh: near)", &contacts), Ok(contacts[0].identity));
        let unknown = find("Carol", &contacts).expect_err("nobody");
        assert_eq!(unknown.of_address(), ResolveError::Address(InviteError::NotAnAddress));
    }

    #[test]
    fn two_of_one_name_are_told_apart_by_digits() {
        let contacts = [contact("Bob", [1, 2, 3, 4]), contact("bob", [1, 2, 3, 5])];
        let error = find("bob", &contacts).expect_err("two").to_string();
        assert!(error.contains("01020304") && error.contains("01020305"), "{error}");
        assert_eq!(find("01020305", &contacts), Ok(contacts[1].identity));
    }

    #[test]
    fn a_name_that_poses_as_digits_of_another_is_not_followed() {
        let contacts = [contact("Bob", [0xaa, 2, 3, 4]), contact("aa020304", [9, 9, 9, 9])];
        assert!(matches!(find("aa020304", &contacts), Err(ResolveError::Ambiguous { .. })));
        // A full identity takes precedence over a contact with that name.
        let whole = contacts[0].identity.to_string();
        let contacts = [contacts[0].clone(), contact(&whole, [9, 9, 9, 9])];
        assert_eq!(find(&whole, &contacts), Ok(contacts[0].identity));
    }
}
