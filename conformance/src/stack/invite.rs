//! The invite (`spec/contacts.md` section 7).

use data_encoding::BASE32_NOPAD;

use super::bytes::{Reader, join};
use super::crypto::{hash, valid_key};
use super::relay::RelayEntry;
use super::{StackResult, decode};

/// A parsed invite.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Invite {
    /// Layout 0.
    Bare {
        /// The identity key.
        identity: [u8; 32],
    },
    /// Layout 1.
    Full {
        /// The identity key.
        identity: [u8; 32],
        /// The mailbox for strangers.
        intro_mailbox: [u8; 32],
        /// Key that decrypts the intro card at the relays.
        read_key: [u8; 32],
        /// The relays that store the intro card.
        relays: Vec<RelayEntry>,
    },
    /// Layout 3.
    Tor {
        /// The fields of layout 1.
        full: Box<Self>,
        /// The public key of the invite's onion service.
        onion: [u8; 32],
        /// Its port.
        port: u16,
        /// The inviter's client key.
        client_auth: [u8; 32],
        /// When the service ends.
        expires_at: u64,
    },
}

impl Invite {
    /// Encodes the invite with its checksum.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        let bytes = match self {
            Self::Tor { full, onion, port, client_auth, expires_at } => {
                let full = full.bytes();
                join(&[
                    &[3],
                    &full[1..full.len() - 4],
                    onion,
                    &port.to_be_bytes(),
                    client_auth,
                    &expires_at.to_be_bytes(),
                ])
            }
            Self::Bare { identity } => join(&[&[0], identity]),
            Self::Full { identity, intro_mailbox, read_key, relays } => {
                let count = [relays.len() as u8];
                let mut bytes = join(&[&[1], identity, intro_mailbox, read_key, &count]);
                relays.iter().for_each(|relay| bytes.extend_from_slice(&relay.bytes()));
                bytes
            }
        };
        let sum = &hash("invite-sum", &[&bytes])[..4];
        join(&[&bytes, sum])
    }

    /// Returns the text form, in lower case (IDN-11).
    #[must_use]
    pub fn text(&self) -> String {
        format!("mesh:{}", BASE32_NOPAD.encode(&self.bytes()).to_lowercase())
    }

    /// Parses the text form according to section 5.3.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`.
    pub fn read_text(text: &str) -> StackResult<Self> {
        if text.len() > 4096 {
            return Err(decode("IDN-15: invalid text length"));
        }
        let text: String = text.chars().filter(|c| !c.is_whitespace()).collect();
        let scheme = text.get(..5).filter(|scheme| scheme.eq_ignore_ascii_case("mesh:"));
        if scheme.is_none() {
            return Err(decode("IDN-16: missing mesh: prefix"));
        }
        let letters = text[5..].to_ascii_uppercase();
        let bytes =
            BASE32_NOPAD.decode(letters.as_bytes()).map_err(|_| decode("IDN-17: not base32"))?;
        Self::read(&bytes)
    }

    /// Parses the binary form.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`.
    pub fn read(bytes: &[u8]) -> StackResult<Self> {
        let (content, sum) =
            bytes.split_last_chunk::<4>().ok_or_else(|| decode("IDN-18: no checksum"))?;
        if hash("invite-sum", &[content])[..4] != *sum {
            return Err(decode("IDN-18: wrong checksum"));
        }
        let mut reader = Reader::new(content);
        let layout = reader.u8()?;
        if layout > 1 && layout != 3 {
            return Err(decode("IDN-19: unknown layout"));
        }
        if bytes.len() > 250 {
            return Err(decode("IDN-20: invalid length"));
        }
        let identity = reader.array()?;
        valid_key(&identity)?;
        if layout == 0 {
            reader.end()?;
            return Ok(Self::Bare { identity });
        }
        let intro_mailbox = reader.array()?;
        valid_key(&intro_mailbox)?;
        let read_key = reader.array()?;
        let count = Reader::bounded(usize::from(reader.u8()?), 2)?;
        let mut relays = Vec::new();
        for _ in 0..count {
            let relay = RelayEntry::read_from(&mut reader)?;
            relay.check_key()?;
            relays.push(relay);
        }
        let mut invite = Self::Full { identity, intro_mailbox, read_key, relays };
        if layout == 3 {
            let (onion, port, client_auth) = (reader.array()?, reader.u16()?, reader.array()?);
            if port == 0 {
                return Err(super::rule("INV-01: port 0"));
            }
            invite = Self::Tor {
                full: Box::new(invite),
                onion,
                port,
                client_auth,
                expires_at: reader.u64()?,
            };
        }
        reader.end()?;
        Ok(invite)
    }
}
