//! Trust on first use for a relay that was configured without a key.

use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_mesh::relay_io::RelayDown;
use tortalk_tor::socks::Credentials;

use super::RelayContext;
use super::open::{DialParams, RelayOpenError, open};

/// Fetches the key of the server at `authority` and has it proved.
///
/// # Errors
///
/// The reason the connection failed.
pub(crate) async fn fetch_key(
    common: &RelayContext,
    authority: &Authority,
) -> Result<RelayAddress, RelayDown> {
    let credentials = Credentials::generate();
    let opened = loop {
        let through_tor = common.dialler.is_through_tor(authority);
        let (named, dialled, pinned) = (authority, authority, None);
        let to = DialParams { named, dialled, pinned, credentials: &credentials, through_tor };
        match open(common, &to, None).await {
            Ok(opened) => break opened,
            Err(RelayOpenError::Down(why)) => return Err(why),
            Err(RelayOpenError::RouteChanged) => {}
        }
    };
    let key = opened.relay.key;
    RelayAddress::new(authority.host().clone(), authority.port(), key)
        .map_err(|_| RelayDown::Protocol)
}
