//! Entry point to the row layouts, for fuzzing builds only.

use tortalk_model::{Envelope, IdentityKey, PurgeKey};
use zeroize::Zeroizing;

use crate::rows;

/// Number of layouts that [`row_again`] supports.
pub const ROWS: u8 = 26;

/// Parses the plaintext of a row of the given kind and re-encodes it. Returns `None` if it does not
/// parse.
pub fn row_again(kind: u8, bytes: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
    let who = IdentityKey::from_bytes([7; 32]);
    Some(match kind {
        0 => rows::store_id(&rows::read_store_id(bytes).ok()?),
        1 => {
            let (intro, contact) = rows::read_cards(bytes).ok()?;
            rows::cards(&intro, &contact)
        }
        2 => rows::person(&rows::read_person(bytes).ok()?),
        3 => rows::contact(&rows::read_contact(who, bytes).ok()?),
        4 => rows::request(&rows::read_request(who, bytes).ok()?),
        5 => rows::outgoing(&rows::read_outgoing(bytes).ok()?),
        6 => rows::outgoing_state(&rows::read_outgoing_state(bytes).ok()?),
        7 => {
            let fixed = rows::read_incoming(bytes).ok()?;
            rows::incoming(&fixed).expect("a body that was read can be written")
        }
        8 => rows::incoming_state(&rows::read_incoming_state(bytes).ok()?),
        9 => rows::evidence(&rows::read_evidence(bytes).ok()?),
        10 => {
            // The envelope id normally comes from the row's columns. Here it is derived from the
            // plaintext.
            let envelope = envelope_at_end(bytes)?;
            let held = rows::read_envelope(who, &envelope.id(), bytes).ok()?;
            assert_eq!(held.envelope, envelope, "the envelope is the row's last field");
            rows::envelope(&held)
        }
        11 => {
            let key: PurgeKey = rows::read_seen(bytes).ok()?;
            rows::seen(&key)
        }
        12 => rows::own_relays(&rows::read_own_relays(bytes).ok()?).ok()?,
        13 => rows::adopted_relays(&rows::read_adopted_relays(bytes).ok()?).ok()?,
        14 => {
            let envelope = envelope_at_end(bytes)?;
            rows::unopened(&rows::read_unopened(&envelope.id(), bytes).ok()?)
        }
        15 => {
            let (id, annotations, fixed) = rows::read_message(bytes).ok()?;
            rows::message(&id, &annotations, fixed)
        }
        16 => rows::conversation(&rows::read_conversation(bytes).ok()?),
        17 => rows::attachment(&rows::read_attachment(bytes).ok()?),
        18 => rows::consent(rows::read_consent(bytes).ok()?),
        19 => rows::open_invites(&rows::read_open_invites(bytes).ok()?),
        20 => rows::off_grid_state(&rows::read_off_grid_state(bytes).ok()?),
        21 => rows::partings(&rows::read_partings(bytes).ok()?),
        22 => rows::chat_state(&rows::read_chat_state(bytes).ok()?),
        23 => rows::key_chains(&rows::read_key_chains(bytes).ok()?),
        24 => rows::relay_loans(&rows::read_relay_loans(bytes).ok()?),
        25 => rows::withdrawn_blobs(&rows::read_withdrawn_blobs(bytes).ok()?),
        _ => return None,
    })
}

/// Parses the length-prefixed envelope at the end of `bytes`.
fn envelope_at_end(bytes: &[u8]) -> Option<Envelope> {
    let starts = |at: &usize| {
        let length = bytes.get(at - 4..*at).and_then(|length| length.try_into().ok());
        length.is_some_and(|length| u32::from_be_bytes(length) as usize == bytes.len() - at)
    };
    let start = (4..=bytes.len()).find(starts)?;
    Envelope::parse(bytes[start..].to_vec()).ok()
}
