//! The texts that link a device, and that name one in an invite (spec/devices.md, section 4).

use data_encoding::BASE32_NOPAD;
use tortalk_keys::device::DeviceAddress;
use tortalk_keys::invite::Invite;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::{label, labelled};

const SCHEME: &str = "mesh-link:";
const SUFFIX: &str = ".via:";
const LAYOUT: u8 = 1;
const HAS_SAFETY: u8 = 1;
const HIDES_FROM_STRANGERS: u8 = 2;
const HIDES_FROM_CONTACTS: u8 = 4;
const CHECKSUM_BYTES: usize = 4;
/// Pasted text beyond this is not searched.
const SCANNED_CHARS_MAX: usize = 16 * 1024;
/// The pieces into which a mail or a terminal may have wrapped a code.
const PIECES_MAX: usize = 64;

/// The reason why a text is no linking code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CodeError {
    /// It has none.
    #[error("this is not a linking code: choose \"Link a device\" on your main device")]
    Missing,
    /// It has an invite instead.
    #[error("this is an invite, not a linking code: choose \"Link a device\" on your main device")]
    Invite,
    /// It is cut or mistyped.
    #[error("the linking code is incomplete or mistyped: copy or scan it again")]
    Damaged,
    /// It has an unknown layout.
    #[error("this linking code is from a newer torTalk: update this device")]
    Newer,
}

/// The code that a main device shows.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct LinkCode {
    /// The person's invite.
    pub invite: Invite,
    /// The secret that a device repeats in its request.
    pub secret: [u8; 16],
    /// True if the main device has Safety on.
    pub has_safety: bool,
    /// True if strangers nearby cannot see it.
    pub hides_from_strangers: bool,
    /// True if contacts nearby cannot either.
    pub hides_from_contacts: bool,
}

impl LinkCode {
    /// Creates a code.
    pub const fn new(invite: Invite, secret: [u8; 16], has_safety: bool) -> Self {
        Self { invite, secret, has_safety, hides_from_strangers: false, hides_from_contacts: false }
    }

    /// Returns its text.
    pub fn to_text(&self) -> String {
        let flags = u8::from(self.has_safety) * HAS_SAFETY
            + u8::from(self.hides_from_strangers) * HIDES_FROM_STRANGERS
            + u8::from(self.hides_from_contacts) * HIDES_FROM_CONTACTS;
        let writer = Writer::new().u8(LAYOUT).u8(flags);
        let writer = writer.raw(&self.secret).raw(&self.invite.to_bytes());
        let checksum = labelled(label::DEVICE_CODE, &[writer.as_slice()]);
        format!("{SCHEME}{}", letters(writer.raw(&checksum[..CHECKSUM_BYTES]).as_slice()))
    }

    /// Finds the code in a pasted text or a web link, in either case and across line breaks.
    ///
    /// # Errors
    /// If there is none, or it is damaged.
    // req: DEV-10
    pub fn find(text: &str) -> Result<Self, CodeError> {
        let text = normalise(text);
        let Some((_, rest)) = text.split_once(SCHEME) else {
            return Err(if Invite::find(&text).is_ok() {
                CodeError::Invite
            } else {
                CodeError::Missing
            });
        };
        let mut bytes = candidates(rest).filter_map(|mut bytes| {
            let checksum = bytes.split_off(bytes.len().checked_sub(CHECKSUM_BYTES)?);
            labelled(label::DEVICE_CODE, &[&bytes]).starts_with(&checksum).then_some(bytes)
        });
        let bytes = bytes.next().ok_or(CodeError::Damaged)?;
        let mut reader = Reader::new(&bytes);
        let (Ok([LAYOUT, flags]), Ok(secret)) = (reader.array("layout"), reader.array("secret"))
        else {
            return Err(CodeError::Newer);
        };
        let invite = Invite::parse(reader.rest()).map_err(|_| CodeError::Newer)?;
        Ok(Self {
            hides_from_strangers: flags & HIDES_FROM_STRANGERS != 0,
            hides_from_contacts: flags & HIDES_FROM_CONTACTS != 0,
            ..Self::new(invite, secret, flags & HAS_SAFETY != 0)
        })
    }
}

/// The text of the contact request with which a device asks to be linked.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct LinkRequest {
    /// The secret of the code.
    pub secret: [u8; 16],
    /// The six digits that the device shows.
    pub digits: String,
    /// The device's name.
    pub name: String,
}

impl LinkRequest {
    /// Creates a request.
    pub const fn new(secret: [u8; 16], digits: String, name: String) -> Self {
        Self { secret, digits, name }
    }

    /// Returns its text.
    pub fn to_text(&self) -> String {
        format!("\0{} {} {}", letters(&self.secret), self.digits, self.name)
    }

    /// Parses its text.
    // req: DEV-11
    pub fn parse(text: &str) -> Option<Self> {
        let (secret, rest) = text.strip_prefix('\0')?.split_once(' ')?;
        let (digits, name) = rest.split_once(' ')?;
        let secret = bytes_of(secret)?.try_into().ok()?;
        let is_valid = digits.len() == 6
            && digits.bytes().all(|digit| digit.is_ascii_digit())
            && tortalk_keys::name::check(name).is_ok();
        is_valid.then(|| Self::new(secret, digits.to_owned(), name.to_owned()))
    }
}

/// Returns the text that follows a person's invite when a linked device shows it. Programs that do
/// not know it take it for a remark.
pub fn invite_suffix(intro: &DeviceAddress) -> String {
    format!("{SUFFIX}{}", letters(&intro.to_bytes()))
}

/// Returns the device that a pasted invite names besides its person.
// req: DEV-34
pub fn device_in_invite(text: &str) -> Option<DeviceAddress> {
    let text = normalise(text);
    candidates(text.split_once(SUFFIX)?.1).find_map(|bytes| DeviceAddress::parse(&bytes))
}

/// Returns the invite that was found in `text`, in its usual form and with the device it names.
pub fn clean_invite(invite: &Invite, text: &str) -> String {
    invite.to_text() + &device_in_invite(text).as_ref().map(invite_suffix).unwrap_or_default()
}

fn normalise(text: &str) -> String {
    let is_seen = |c: &char| c.is_ascii() || c.is_alphanumeric() || c.is_whitespace();
    let text: String = text.chars().take(SCANNED_CHARS_MAX).filter(is_seen).collect();
    text.to_ascii_lowercase().replace("%3a", ":")
}

/// Returns the bytes of the first piece of a text, of the first two, and so on.
fn candidates(text: &str) -> impl Iterator<Item = Vec<u8>> {
    let joined = text.split_whitespace().take(PIECES_MAX).scan(String::new(), |all, piece| {
        let piece = piece.trim_start_matches(|c: char| !c.is_alphanumeric());
        all.extend(piece.chars().take_while(char::is_ascii_alphanumeric));
        Some(bytes_of(all))
    });
    joined.flatten()
}

fn letters(bytes: &[u8]) -> String {
    BASE32_NOPAD.encode(bytes).to_ascii_lowercase()
}

fn bytes_of(letters: &str) -> Option<Vec<u8>> {
    BASE32_NOPAD.decode(letters.to_ascii_uppercase().as_bytes()).ok()
}
