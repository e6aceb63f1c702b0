//! The row of the relays on loan.

use tortalk_keys::relay::RelayAddress;
use tortalk_model::{IdentityKey, UnixMillis};

use super::{MalformedRow, Plaintext, finish, read, start_row, vec};
use crate::{LoanReason, RelayLoan};

/// `[relay bytes ‖ kind u8 ‖ fields]*`. Kind 0 has a group's id, and kind 1 a person and a time.
pub(crate) fn relay_loans(loans: &[RelayLoan]) -> Plaintext {
    finish(loans.iter().fold(start_row(384 * loans.len()), |writer, loan| {
        let writer = writer.bytes32(&loan.relay.to_bytes());
        match loan.reason {
            LoanReason::Group(group) => writer.u8(0).raw(group.as_bytes()),
            LoanReason::Request(to, since) => writer.u8(1).raw(to.as_bytes()).u64(since.0),
        }
    }))
}

pub(crate) fn read_relay_loans(bytes: &[u8]) -> Result<Vec<RelayLoan>, MalformedRow> {
    read(bytes, |reader| {
        let mut loans = Vec::new();
        while !reader.rest().is_empty() {
            let relay = RelayAddress::parse(&vec(reader, "relay")?).map_err(|_| MalformedRow)?;
            let reason = match (reader.u8("kind")?, IdentityKey::from_bytes(reader.array("id")?)) {
                (0, group) => LoanReason::Group(group),
                (1, to) => LoanReason::Request(to, UnixMillis(reader.u64("since")?)),
                _ => return Err(MalformedRow),
            };
            loans.push(RelayLoan { relay, reason });
        }
        Ok(loans)
    })
}
