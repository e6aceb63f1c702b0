//! Reads an inviter's name from their card drop. It needs no profile.

use tortalk_keys::card::CardKind;
use tortalk_keys::invite::Invite;
use tortalk_keys::{Signature, relay_proof};
use tortalk_mesh::relay_io::CardDrop;
use tortalk_seal::card_drop;

/// Returns the name that an invite's owner has chosen, if `drop` holds their signed intro card.
pub fn inviter_name(invite: &Invite, drop: &CardDrop) -> Option<String> {
    let Invite::Full { identity, intro_mailbox: mailbox, read_key, .. } =
        invite.clone().without_service()
    else {
        return None;
    };
    let (CardDrop { seq, blob, .. }, signature) = (drop, Signature::from_bytes(drop.signature));
    relay_proof::card_drop::verify(&mailbox, *seq, blob, &signature).ok()?;
    let (kind, read_key) = (CardKind::Intro, &read_key);
    let expected = card_drop::Expected { identity, kind, mailbox, seq: *seq, read_key };
    Some(card_drop::open(blob, &expected).ok()?.display_name().to_owned())
}
