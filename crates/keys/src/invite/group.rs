//! The link with which a person asks an admin to join a group (spec/group-links.md).

use core::fmt;

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::limits::INVITE_BYTES_MAX;
use tortalk_model::{IdentityKey, MailboxKey, UnixMillis};

use super::{
    CHECKSUM_BYTES, Invite, InviteError, InviteService, checked_body, checksum_of, pasted,
    read_routes, relays_that_fit, text,
};
use crate::identity_from_bytes;
use crate::relay::RelayAddress;

const LAYOUT: u8 = 4;
/// The group's id, the token and the expiry.
const TAIL_BYTES: usize = 48;
/// Announces a service before the name. A reader without Tor invites sees a name that is no UTF-8.
const SERVICE_MARK: u8 = 0xff;
const HOUR_MS: u64 = 3_600_000;

/// A link to a group. It is not signed, and `Debug` omits its secrets.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupLink {
    /// The admin who answers requests.
    pub admin: IdentityKey,
    /// Their mailbox for strangers.
    pub intro_mailbox: MailboxKey,
    /// The key of that mailbox's card drop.
    pub read_key: [u8; 32],
    /// The relays that host it.
    pub relays: Vec<RelayAddress>,
    /// The group's id.
    pub group: IdentityKey,
    /// The secret that a request proves.
    pub token: [u8; 12],
    /// The end of its validity by the admin's clock, which is encoded in whole hours.
    pub expires_at: UnixMillis,
    /// The group's name, which is cut to fit and may be empty.
    pub name: String,
    /// The admin's onion service for requests. It is encoded only if there is no relay.
    pub service: Option<InviteService>,
}

impl GroupLink {
    /// Creates a link without a name, unless the admin's invite is a bare one.
    pub fn new(
        invite: Invite,
        group: IdentityKey,
        token: [u8; 12],
        expires_at: UnixMillis,
    ) -> Option<Self> {
        let Invite::Full { identity: admin, intro_mailbox, read_key, relays } =
            invite.without_service()
        else {
            return None;
        };
        Some(Self {
            admin,
            intro_mailbox,
            read_key,
            relays,
            group,
            token,
            expires_at,
            name: String::new(),
            service: None,
        })
    }

    /// Returns the admin's own invite, which every link contains.
    pub fn admin_invite(&self) -> Invite {
        let (intro_mailbox, read_key) = (self.intro_mailbox, self.read_key);
        let invite = Invite::Full {
            identity: self.admin,
            intro_mailbox,
            read_key,
            relays: self.relays.clone(),
        };
        self.service.iter().cloned().fold(invite, Invite::with_service)
    }

    /// Finds a link in pasted text.
    ///
    /// # Errors
    ///
    /// As [`Invite::find`], or [`InviteError::NotAGroupLink`].
    pub fn find(text: &str) -> Result<Self, InviteError> {
        pasted::find(text).map_err(|error| {
            pasted::find::<Invite>(text).map_or(error, |_| InviteError::NotAGroupLink)
        })
    }

    /// Parses the binary form (GRP-24).
    ///
    /// # Errors
    ///
    /// As [`Invite::parse`], or [`InviteError::NotAGroupLink`].
    // req: GRP-24
    pub fn parse(bytes: &[u8]) -> Result<Self, InviteError> {
        Self::read(checked_body(bytes, |bytes| match Self::read(bytes) {
            Err(InviteError::Layout(LayoutError::Truncated(_))) => InviteError::Truncated,
            _ => InviteError::Checksum,
        })?)
    }

    /// Returns the binary form. The first relay always fits, and the name comes before a second.
    pub fn to_bytes(&self) -> Vec<u8> {
        let beside_name = relays_that_fit(&self.relays, TAIL_BYTES + self.name.len().min(64));
        let relays = self.relays.iter().take(beside_name.len().max(1));
        let head = Writer::new()
            .u8(LAYOUT)
            .raw(self.admin.as_bytes())
            .raw(self.intro_mailbox.as_bytes())
            .raw(&self.read_key)
            .u8(relays.len() as u8);
        let body = relays
            .fold(head, |writer, relay| relay.write(writer))
            .raw(self.group.as_bytes())
            .raw(&self.token)
            .u32(u32::try_from(self.expires_at.0 / HOUR_MS).unwrap_or(u32::MAX));
        let service = self.service.iter().filter(|_| self.relays.is_empty());
        let body = service.fold(body, |body, one| body.u8(SERVICE_MARK).raw(&one.to_bytes()));
        let room = (INVITE_BYTES_MAX - CHECKSUM_BYTES).saturating_sub(body.as_slice().len());
        let body = body.raw(self.name[..self.name.floor_char_boundary(room)].trim_end().as_bytes());
        let checksum = checksum_of(body.as_slice());
        body.raw(&checksum).into_vec()
    }

    /// Returns the text form.
    pub fn to_text(&self) -> String {
        text::encode(&self.to_bytes())
    }

    fn read(body: &[u8]) -> Result<Self, InviteError> {
        let mut reader = Reader::new(body);
        match reader.u8("layout")? {
            LAYOUT => {}
            ..LAYOUT => return Err(InviteError::NotAGroupLink),
            newer => return Err(InviteError::NewerLayout(newer)),
        }
        let admin = identity_from_bytes(reader.array("identity")?)?;
        let (intro_mailbox, read_key, relays) = read_routes(&mut reader)?;
        let (group, token) =
            (IdentityKey::from_bytes(reader.array("group")?), reader.array("token")?);
        let expires_at = UnixMillis(u64::from(reader.u32("expiry")?) * HOUR_MS);
        let mut marked =
            Reader::new(reader.rest().strip_prefix(&[SERVICE_MARK]).unwrap_or_default());
        let service = InviteService::read(&mut marked).ok().filter(|_| relays.is_empty());
        let name = if service.is_some() { marked.rest() } else { reader.rest() };
        let name = str::from_utf8(name).ok().filter(|name| crate::name::check(name).is_ok());
        Ok(Self {
            admin,
            intro_mailbox,
            read_key,
            relays,
            group,
            token,
            expires_at,
            name: name.unwrap_or_default().to_owned(),
            service,
        })
    }
}

impl text::Encoded for GroupLink {
    fn decode(bytes: &[u8]) -> Result<Self, InviteError> {
        Self::parse(bytes)
    }
}

impl fmt::Debug for GroupLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "GroupLink({:?})", self.admin)
    }
}
