//! Layouts of key chains, and of an outgoing message's protection.

use tortalk_model::bytes::{Reader, Writer};
use tortalk_records::{KeyChains, Protection};
use tortalk_seal::key_chain::{MessageKey, ReceivingChains, SendingChain};

use super::{MalformedRow, Plaintext, finish, maybe, read, read_optional, start_row};

const CODES: [(u8, Protection); 3] =
    [(1, Protection::Chain), (2, Protection::TooLarge), (3, Protection::OldProgram)];

/// `sending ‖ receiving`, each in its stored form.
pub(crate) fn key_chains(chains: &KeyChains) -> Plaintext {
    finish(chains.receiving.write(chains.sending.write(start_row(chains.receiving.stored_len()))))
}

pub(crate) fn read_key_chains(bytes: &[u8]) -> Result<KeyChains, MalformedRow> {
    read(bytes, |reader| {
        let mut chains = KeyChains::default();
        chains.sending = SendingChain::read(reader)?;
        chains.receiving = ReceivingChains::read(reader)?;
        Ok(chains)
    })
}

/// `code u8 ‖ key maybe`, or nothing for the seal alone.
pub(super) fn protection(writer: Writer, kind: Protection, key: Option<&MessageKey>) -> Writer {
    match CODES.iter().find(|(_, known)| *known == kind) {
        Some((code, _)) => maybe(writer.u8(*code), key, |writer, key| key.write(writer)),
        None => writer,
    }
}

pub(super) fn read_protection(
    reader: &mut Reader<'_>,
) -> Result<(Protection, Option<MessageKey>), MalformedRow> {
    if reader.rest().is_empty() {
        return Ok((Protection::Seal, None));
    }
    let code = reader.u8("protection")?;
    let (_, kind) = CODES.iter().find(|(known, _)| *known == code).ok_or(MalformedRow)?;
    Ok((*kind, read_optional(reader, |reader| Ok(MessageKey::read(reader)?))?))
}
