//! The invite, which one user gives another to make contact.
//!
//! ```text
//! full: layout u8 = 1 ‖ identity 32 ‖ intro_mailbox 32 ‖ read_key 32
//!         ‖ relay_count u8 (0..=2) ‖ relays ‖ checksum 4
//! Tor:  layout u8 = 3 ‖ the fields of a full invite ‖ service 74 ‖ checksum 4
//! bare: layout u8 = 0 ‖ identity 32 ‖ checksum 4
//! ```
//!
//! The text form is `mesh:` followed by the bytes in base32. The checksum detects typos; it does
//! not authenticate.

use core::fmt;

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{INVITE_BYTES_MAX, INVITE_RELAYS_MAX};
use tortalk_model::{IdentityKey, MailboxKey};

use crate::relay::{RelayAddress, RelayError};
use crate::{KeyError, identity_from_bytes, mailbox_from_bytes};

mod group;
mod pasted;
mod service;
mod text;

pub use group::GroupLink;
pub use service::InviteService;

const LAYOUT_BARE: u8 = 0;
const LAYOUT_FULL: u8 = 1;
/// Released test vectors require that layout 2 is refused.
const LAYOUT_TOR: u8 = 3;
const CHECKSUM_BYTES: usize = 4;

/// Error from parsing an invite. Each message tells the user what to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum InviteError {
    /// Text that does not begin with `mesh:` (IDN-16).
    #[error("not a torTalk invite: an invite starts with `mesh:`; copy the whole invite again")]
    NotAnAddress,
    /// Text of more than 4,096 bytes (IDN-15).
    #[error("too long to be a torTalk invite; copy only the invite")]
    TextTooLong,
    /// A character outside the base32 alphabet (IDN-17).
    #[error("the invite has a typo: `{0}` is not a valid character; copy the whole invite again")]
    Character(char),
    /// The end of the text is missing.
    #[error("the end of the invite is missing; copy the whole invite again")]
    Truncated,
    /// The checksum does not match (IDN-18).
    #[error("the invite has a typo: its checksum does not match; copy the whole invite again")]
    Checksum,
    /// A complete invite followed by extra data.
    #[error("there is extra text after the invite; copy only the invite")]
    Trailing,
    /// The text contains more than one invite.
    #[error("this text contains two different torTalk invites; give only one")]
    Several,
    /// The checksum matches, but the layout is unknown to this version (IDN-19).
    #[error("the invite was created by a newer torTalk (layout {0}); update torTalk to use it")]
    NewerLayout(u8),
    /// The checksum matches, but the invite exceeds 250 bytes (IDN-20).
    #[error("the invite is malformed ({0} bytes, limit 250); ask for a new one")]
    TooLong(usize),
    /// The checksum matches, but the bytes do not match the layout.
    #[error("the invite is malformed ({0}); ask for a new one")]
    Layout(#[from] LayoutError),
    /// A public key is invalid (IDN-01).
    #[error("the invite is malformed ({0}); ask for a new one")]
    Key(#[from] KeyError),
    /// A relay address is malformed.
    #[error("the invite is malformed ({0}); ask for a new one")]
    Relay(RelayError),
    /// A link to a group, where a person's invite is needed.
    #[error("this is a link to a group, not to a person; use `tortalk groups join`")]
    GroupLink,
    /// A person's invite, where a link to a group is needed.
    #[error("this is a person's invite, not a link to a group; use `tortalk add`")]
    NotAGroupLink,
}

/// An invite with validated keys and relays.
#[derive(Clone, PartialEq, Eq)]
pub enum Invite {
    /// An invite with enough information to reach a remote user.
    Full {
        /// The user's identity.
        identity: IdentityKey,
        /// The mailbox for contact requests from strangers.
        intro_mailbox: MailboxKey,
        /// Key that decrypts the intro card stored at the relays.
        read_key: [u8; 32],
        /// Up to two relays that store the intro card, in order of preference.
        relays: Vec<RelayAddress>,
    },
    /// An invite that suffices when a link to the user already exists.
    Bare {
        /// The user's identity.
        identity: IdentityKey,
    },
    /// A full invite that also names an onion service for contact requests.
    #[non_exhaustive]
    Tor {
        /// The user's identity.
        identity: IdentityKey,
        /// The mailbox for contact requests from strangers.
        intro_mailbox: MailboxKey,
        /// Key that decrypts the intro card's drop.
        read_key: [u8; 32],
        /// Up to two relays that store the intro card, in order of preference.
        relays: Vec<RelayAddress>,
        /// The onion service.
        service: InviteService,
    },
}

impl Invite {
    /// Returns the identity of the invite's owner.
    pub const fn identity(&self) -> IdentityKey {
        match self {
            Self::Full { identity, .. } | Self::Tor { identity, .. } | Self::Bare { identity } => {
                *identity
            }
        }
    }

    /// Returns the relays that the invite names.
    pub fn relays(&self) -> &[RelayAddress] {
        match self {
            Self::Full { relays, .. } | Self::Tor { relays, .. } => relays,
            Self::Bare { .. } => &[],
        }
    }

    /// Returns the onion service of a Tor invite.
    pub const fn service(&self) -> Option<&InviteService> {
        match self {
            Self::Tor { service, .. } => Some(service),
            Self::Full { .. } | Self::Bare { .. } => None,
        }
    }

    /// Makes a Tor invite of any but a bare one.
    #[must_use]
    pub fn with_service(self, service: InviteService) -> Self {
        match self.without_service() {
            Self::Full { identity, intro_mailbox, read_key, relays } => {
                Self::Tor { identity, intro_mailbox, read_key, relays, service }
            }
            bare => bare,
        }
    }

    /// Makes a full invite of a Tor invite, and leaves any other unchanged.
    #[must_use]
    pub fn without_service(self) -> Self {
        match self {
            Self::Tor { identity, intro_mailbox, read_key, relays, .. } => {
                Self::Full { identity, intro_mailbox, read_key, relays }
            }
            other => other,
        }
    }

    /// Parses the text form, ignoring case and whitespace.
    ///
    /// # Errors
    ///
    /// [`InviteError`], which distinguishes typos, truncation, unrelated text and invites of a
    /// newer layout. Each message is one line that says what to do.
    pub fn parse_text(text: &str) -> Result<Self, InviteError> {
        text::parse(text)
    }

    /// Finds an invite in pasted text. Tolerates surrounding words, quotes, brackets and `> `,
    /// percent-encoding (`%3A`), line breaks, invisible characters and a missing `mesh:`.
    ///
    /// # Errors
    ///
    /// [`InviteError::NotAnAddress`] if the text has no candidate, [`InviteError::Several`] if it
    /// is ambiguous, and otherwise the error of the first candidate.
    pub fn find(text: &str) -> Result<Self, InviteError> {
        pasted::find(text).map_err(|error| {
            pasted::find::<GroupLink>(text).map_or(error, |_| InviteError::GroupLink)
        })
    }

    const fn is_full(&self) -> bool {
        !matches!(self, Self::Bare { .. })
    }

    /// Returns the text form, for copying or use as a URI.
    pub fn to_text(&self) -> String {
        text::encode(&self.to_bytes())
    }

    /// Returns the text form in upper case, so that a QR code can use the compact alphanumeric
    /// mode.
    pub fn to_qr_text(&self) -> String {
        // req: IDN-12
        self.to_text().to_ascii_uppercase()
    }

    /// Parses the binary form.
    ///
    /// # Errors
    ///
    /// [`InviteError`], in the checking order of spec/identity.md.
    pub fn parse(bytes: &[u8]) -> Result<Self, InviteError> {
        let mut reader = Reader::new(checked_body(bytes, diagnose)?);
        let invite = Self::read(&mut reader)?;
        reader.finish()?;
        Ok(invite)
    }

    /// Returns the binary form.
    ///
    /// Writes at most two relays and omits any that would exceed the 250-byte limit, such as a
    /// second relay with a long host name.
    pub fn to_bytes(&self) -> Vec<u8> {
        let body = match self {
            Self::Full { identity, intro_mailbox, read_key, relays }
            | Self::Tor { identity, intro_mailbox, read_key, relays, .. } => {
                let service = self.service().map(InviteService::to_bytes).unwrap_or_default();
                let relays = relays_that_fit(relays, service.len());
                let head = Writer::with_capacity(INVITE_BYTES_MAX)
                    .u8(if service.is_empty() { LAYOUT_FULL } else { LAYOUT_TOR })
                    .raw(identity.as_bytes())
                    .raw(intro_mailbox.as_bytes())
                    .raw(read_key)
                    .u8(relays.len() as u8);
                relays.iter().fold(head, |writer, relay| relay.write(writer)).raw(&service)
            }
            Self::Bare { identity } => {
                Writer::with_capacity(64).u8(LAYOUT_BARE).raw(identity.as_bytes())
            }
        };
        let checksum = checksum_of(body.as_slice());
        body.raw(&checksum).into_vec()
    }

    fn read(reader: &mut Reader<'_>) -> Result<Self, InviteError> {
        let layout = reader.u8("layout")?;
        // req: IDN-19
        if layout != LAYOUT_FULL && layout != LAYOUT_BARE && layout != LAYOUT_TOR {
            return Err(InviteError::NewerLayout(layout));
        }
        let identity = identity_from_bytes(reader.array("identity")?)?;
        if layout == LAYOUT_BARE {
            return Ok(Self::Bare { identity });
        }
        let (intro_mailbox, read_key, relays) = read_routes(reader)?;
        let full = Self::Full { identity, intro_mailbox, read_key, relays };
        if layout == LAYOUT_FULL {
            return Ok(full);
        }
        Ok(full.with_service(InviteService::read(reader).map_err(address_error)?))
    }
}

impl fmt::Debug for Invite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = match self {
            Self::Full { .. } => "Invite::Full",
            Self::Bare { .. } => "Invite::Bare",
            Self::Tor { .. } => "Invite::Tor",
        };
        write!(f, "{name}({:?})", self.identity())
    }
}

impl text::Encoded for Invite {
    fn decode(bytes: &[u8]) -> Result<Self, InviteError> {
        Self::parse(bytes)
    }

    fn replaces(&self, other: &Self) -> bool {
        self.is_full() && !other.is_full() && self.identity() == other.identity()
    }
}

/// Returns the bytes before a valid checksum.
fn checked_body(bytes: &[u8], diagnose: fn(&[u8]) -> InviteError) -> Result<&[u8], InviteError> {
    let (body, checksum) =
        bytes.split_last_chunk::<CHECKSUM_BYTES>().ok_or(InviteError::Truncated)?;
    // req: IDN-18
    if checksum_of(body) != *checksum {
        return Err(diagnose(bytes));
    }
    // req: IDN-20
    if bytes.len() > INVITE_BYTES_MAX {
        return Err(InviteError::TooLong(bytes.len()));
    }
    Ok(body)
}

fn read_routes(
    reader: &mut Reader<'_>,
) -> Result<(MailboxKey, [u8; 32], Vec<RelayAddress>), InviteError> {
    let intro_mailbox = mailbox_from_bytes(reader.array("intro_mailbox")?)?;
    let read_key = reader.array("read_key")?;
    let count = reader.count8("relay_count", INVITE_RELAYS_MAX)?;
    let relays = (0..count).map(|_| RelayAddress::read(reader)).collect::<Result<_, _>>();
    Ok((intro_mailbox, read_key, relays.map_err(address_error)?))
}

const fn address_error(error: RelayError) -> InviteError {
    match error {
        RelayError::Layout(error) => InviteError::Layout(error),
        error => InviteError::Relay(error),
    }
}

fn checksum_of(body: &[u8]) -> [u8; CHECKSUM_BYTES] {
    let hash = hash::labelled(label::INVITE_SUM, &[body]);
    *hash.first_chunk().expect("4 bytes of 32")
}

/// Returns the longest prefix of `relays` that fits into an invite.
fn relays_that_fit(relays: &[RelayAddress], service_bytes: usize) -> &[RelayAddress] {
    let mut left = INVITE_BYTES_MAX - (1 + 3 * 32 + 1 + service_bytes + CHECKSUM_BYTES);
    let count = relays
        .iter()
        .take(INVITE_RELAYS_MAX)
        .take_while(|relay| {
            let len = relay.write(Writer::new()).as_slice().len();
            let fits = len <= left;
            left = left.saturating_sub(len);
            fits
        })
        .count();
    &relays[..count]
}

/// Determines the likely cause of a checksum mismatch.
fn diagnose(bytes: &[u8]) -> InviteError {
    let mut reader = Reader::new(bytes);
    match Invite::read(&mut reader) {
        Err(InviteError::Layout(LayoutError::Truncated(_))) => return InviteError::Truncated,
        Err(_) => return InviteError::Checksum,
        Ok(_) => {}
    }
    let body = reader.consumed();
    match reader.array("checksum") {
        Err(_) => InviteError::Truncated,
        Ok(checksum) if checksum == checksum_of(body) => InviteError::Trailing,
        Ok(_) => InviteError::Checksum,
    }
}

#[cfg(test)]
mod tests;
