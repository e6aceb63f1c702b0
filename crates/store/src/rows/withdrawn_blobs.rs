//! The row of the blobs that are to be deleted.

use tortalk_keys::relay::RelayAddress;
use tortalk_model::UnixMillis;
use tortalk_records::StorageName;

use super::{MalformedRow, Plaintext, finish, read, start_row, vec};
use crate::WithdrawnBlob;

/// `[name 16 ‖ relay bytes ‖ drop_token 32 ‖ expires u64]*`
pub(crate) fn withdrawn_blobs(blobs: &[WithdrawnBlob]) -> Plaintext {
    finish(blobs.iter().fold(start_row(384 * blobs.len()), |writer, blob| {
        let writer = writer.raw(&blob.name.0).bytes32(&blob.relay.to_bytes());
        writer.raw(&*blob.drop_token).u64(blob.expires.0)
    }))
}

pub(crate) fn read_withdrawn_blobs(bytes: &[u8]) -> Result<Vec<WithdrawnBlob>, MalformedRow> {
    read(bytes, |reader| {
        let mut blobs = Vec::new();
        while !reader.rest().is_empty() {
            let name = StorageName(reader.array("name")?);
            let relay = RelayAddress::parse(&vec(reader, "relay")?).map_err(|_| MalformedRow)?;
            let token = reader.array("drop_token")?;
            blobs.push(WithdrawnBlob::new(name, relay, token, UnixMillis(reader.u64("expires")?)));
        }
        Ok(blobs)
    })
}
