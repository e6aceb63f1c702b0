//! The key of a relay that the user typed in without one.

use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_mesh::relay::RelayDown;
use tortalk_tor::socks::Credentials;

use super::Common;
use super::open::{NotOpened, To, open};

/// Asks whoever answers there for their key, and has it proved.
///
/// # Errors
/// Why nobody could be asked.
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
