//! Finds an invite in pasted text, classifies its owner and explains parse errors.

use tortalk_client::devices::{clean_invite, has_linking_code};
use tortalk_node::RelayHost;
use tortalk_node::invite::{GroupLink, Invite, InviteError};

use crate::state::{PersonId, State};

/// The result of parsing pasted text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Pasted {
    /// The text is blank.
    Nothing,
    /// An invite.
    Invite(ParsedInvite),
    /// A link to the group with this name.
    Group(String),
    /// A malformed invite, with the message id of the advice.
    Invalid(&'static str),
}

/// An invite that was found.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ParsedInvite {
    /// Only the `mesh:…` text, with the address of the linked device that has shown it.
    pub(super) text: String,
    /// The owner's identity.
    pub(super) who: PersonId,
    /// True if it works only while its owner is nearby.
    pub(super) near_only: bool,
    /// True if it names a relay.
    pub(super) has_relay: bool,
    /// True if it names relays, and all are onion services.
    pub(super) needs_tor: bool,
    /// When its own onion service ends, if it has one.
    pub(super) expires_at: Option<u64>,
}

/// The relation of an invite's owner to the user, which determines the available actions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum InviteOwner<'a> {
    /// Not a contact.
    Stranger,
    /// The user.
    Me,
    /// A contact, with this name.
    Contact(&'a str),
    /// A blocked contact.
    Blocked,
    /// A contact who has revoked the key in this invite.
    Revoked(&'a str),
}

impl ParsedInvite {
    /// True for a Tor invite that has not expired.
    pub(super) fn is_open(&self, now: u64) -> bool {
        self.expires_at.is_some_and(|at| now < at)
    }

    /// Classifies the invite's owner.
    pub(super) fn owner<'a>(&self, state: &'a State) -> InviteOwner<'a> {
        match state.people.get(&self.who) {
            _ if self.who == state.me.id => InviteOwner::Me,
            Some(person) if state.is_revoked(person) => InviteOwner::Revoked(&person.name),
            Some(person) if person.is_blocked() => InviteOwner::Blocked,
            Some(person) => InviteOwner::Contact(&person.name),
            None => InviteOwner::Stranger,
        }
    }
}

/// Looks for an invite in a text.
pub(super) fn find(text: &str) -> Pasted {
    let is_unseen =
        |c: char| c.is_whitespace() || matches!(c, '\u{200b}'..='\u{200f}' | '\u{feff}');
    if text.chars().all(is_unseen) {
        return Pasted::Nothing;
    }
    if has_linking_code(text) {
        return Pasted::Invalid("devices-not-invite");
    }
    match Invite::find(text) {
        Ok(invite) => Pasted::Invite(ParsedInvite {
            text: clean_invite(&invite, text),
            who: PersonId::new(&invite.identity().to_string()),
            near_only: matches!(invite, Invite::Bare { .. }),
            has_relay: !invite.relays().is_empty(),
            needs_tor: !invite.relays().is_empty()
                && invite.relays().iter().all(|relay| matches!(relay.host(), RelayHost::Onion(_))),
            expires_at: invite.service().map(|service| service.expires_at.0),
        }),
        Err(error) => GroupLink::find(text)
            .map_or_else(|_| Pasted::Invalid(advice(error)), |link| Pasted::Group(link.name)),
    }
}

/// Returns the message id of the advice for a text that has neither an invite nor a group's link.
pub(in crate::window) fn invite_error_id(text: &str) -> Option<&'static str> {
    match find(text) {
        Pasted::Invite(_) | Pasted::Group(_) => None,
        Pasted::Nothing => Some("people-invite-none"),
        Pasted::Invalid(id) => Some(id),
    }
}

/// Returns the message id of the advice for a parse error.
const fn advice(error: InviteError) -> &'static str {
    match error {
        InviteError::NotAnAddress => "people-invite-none",
        InviteError::Truncated => "people-invite-cut",
        InviteError::Character(_) | InviteError::Checksum => "people-invite-typo",
        InviteError::Trailing | InviteError::TextTooLong => "people-invite-behind",
        InviteError::Several => "people-invite-several",
        InviteError::NewerLayout(_) => "people-invite-newer",
        _ => "people-invite-made-wrongly",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `invite-no-relay` of `spec/vectors/invite.json`.
    const FULL: &str = "mesh:agfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzaj\
    zo4hkq7ixl5lkgvdgyngh5tglrwfjdnhog6rf35qploh4tm4uvww23lnnvww\
    23lnnvww23lnnvww23lnnvww23lnnvww23lnnvwwqbz3pktza";
    /// `invite-bare` from the same file.
    const BARE: &str = "mesh:acfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzngwmwda";
    /// A bare invite of another identity.
    const OTHER: &str = "mesh:adveu3dd4kofecv66vihwezoyx4zkr3wv27l464siipou2iui3jczwl5zxfa";
    const WHO: &str = "8a88e3dd7409f195fd52db2d3cba5d72ca6709bf1d94121bf3748801b40f6f5c";

    #[test]
    fn an_invite_is_found_in_a_text() {
        // `invite::pasted` has the table of all forms.
        for text in [FULL.to_owned(), format!("> “{}”, see you", FULL.replace(':', "%3A"))] {
            let Pasted::Invite(found) = find(&text) else { panic!("{text}") };
            assert_eq!(found.text, FULL);
        }
    }

    #[test]
    fn owner_and_reach_of_an_invite_are_recognised() {
        let who = PersonId::new(WHO);
        let near = ParsedInvite {
            text: BARE.into(),
            who: who.clone(),
            near_only: true,
            has_relay: false,
            needs_tor: false,
            expires_at: None,
        };
        assert_eq!(find(BARE), Pasted::Invite(near.clone()));
        let mut state = State::default();
        assert_eq!(near.owner(&state), InviteOwner::Stranger);
        state.me.id = who;
        assert_eq!(near.owner(&state), InviteOwner::Me);
    }

    #[test]
    fn each_parse_error_gets_its_own_advice() {
        let typo = FULL.replacen("agfiry", "agfirz", 1);
        let foreign = FULL.replacen("agfiry", "agfir1", 1);
        let cases = [
            ("hello".to_owned(), "people-invite-none"),
            ("https://example.org/a".to_owned(), "people-invite-none"),
            ("mesh:".to_owned(), "people-invite-cut"),
            (FULL[..100].to_owned(), "people-invite-cut"),
            (typo.clone(), "people-invite-typo"),
            (format!("{typo} see you"), "people-invite-typo"),
            (foreign, "people-invite-typo"),
            (format!("{FULL}seeyou"), "people-invite-behind"),
            (format!("{FULL} {OTHER}"), "people-invite-several"),
        ];
        for (text, advice) in cases {
            assert_eq!(find(&text), Pasted::Invalid(advice), "{text}");
        }
        assert_eq!(find(" \n\u{200b}"), Pasted::Nothing);
    }
}
