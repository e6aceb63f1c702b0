//! Trust on first use for a relay that was configured without a key.

use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_mesh::relay::RelayDown;
use tortalk_tor::socks::Credentials;

use super::Common;
use super::open::{NotOpened, To, open};

/// Fetches the key of the server at `authority` and has it proved.
///
/// # Errors
///
/// The reason the connection failed.
pub(crate) async fn learn(
    common: &Common,
    authority: &Authority,
) -> Result<RelayAddress, RelayDown> {
    let credentials = Credentials::draw();
    let opened = loop {
        let through_tor = common.dialler.is_through_tor(authority);
        let (named, dialled, pinned) = (authority, authority, None);
        let to = To { named, dialled, pinned, credentials: &credentials, through_tor };
        match open(common, &to, None).await {
            Ok(opened) => break opened,
            Err(NotOpened::Down(why)) => return Err(why),
            Err(NotOpened::Moved) => {}
        }
    };
    let key = opened.info.relay_key;
    RelayAddress::new(authority.host().clone(), authority.port(), key)
        .map_err(|_| RelayDown::Protocol)
}
