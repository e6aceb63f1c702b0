//! Recognises a linking code that was pasted into the wrong command.

use tortalk_client::devices;
use tortalk_node::control::protocol::{ErrorKind, RequestError};

use crate::exit::Failure;

/// Fails if a linking code was given in place of an invite or a group's link.
pub(crate) fn refuse(text: &str) -> Result<(), Failure> {
    let line = "this is a code for linking a device, not an invite: use it only on a new device of \
                your own, with `tortalk devices join`";
    match devices::has_linking_code(text) {
        true => Err(RequestError::new(ErrorKind::BadAddress, line).into()),
        false => Ok(()),
    }
}
