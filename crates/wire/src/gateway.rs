//! The messages between a web page and its gateway (spec/web.md, section 2).

use core::fmt;
use core::net::SocketAddrV4;

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::{IdentityKey, InstanceId};

/// The version of the gateway protocol.
pub const GATEWAY_VERSION: u8 = 1;
/// The length of the secret in a gateway's QR code.
pub const SECRET_BYTES: usize = 16;
/// Maximum bytes of a stream in one message.
pub const DATA_BYTES_MAX: usize = 65_536;
/// The bytes of stream data that a gateway may send before the page returns credit.
pub const INITIAL_CREDIT_BYTES: u32 = 4 * 1024 * 1024;

/// One binary WebSocket message. A page numbers its streams with odd ids, a gateway with even ones.
#[derive(Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum GatewayMessage<'a> {
    /// From the gateway: it is still there.
    Keepalive,
    /// From the page, first: the version that it speaks and the secret.
    Join(u8, [u8; SECRET_BYTES]),
    /// From the gateway: the page has joined. Carries the identity of the host.
    Welcome(IdentityKey),
    /// From the gateway, last: the page cannot join.
    Refused(JoinRefusal),
    /// From the page: announce this instance on the network.
    Beacon(InstanceId),
    /// From the gateway: a node may be listening here. mDNS gives no instance id.
    Heard(SocketAddrV4, Option<InstanceId>),
    /// From the page, a stream to this address; from the gateway, one from this address.
    Open(u32, SocketAddrV4),
    /// Bytes of a stream.
    Data(u32, &'a [u8]),
    /// A stream has ended, or could not be opened.
    Close(u32),
    /// From the page: it has processed this many more bytes of stream data.
    Credit(u32),
    /// A type that this version does not know, which the receiver ignores.
    Unknown,
}

/// The reason that a gateway refuses a page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum JoinRefusal {
    /// The secret is wrong.
    Secret = 1,
    /// The gateway has no room for another page. An unknown reason is treated as this one.
    Full = 2,
    /// The gateway does not speak the page's version.
    Version = 3,
}

impl<'a> GatewayMessage<'a> {
    /// Parses one message.
    ///
    /// # Errors
    /// If it is too short or too long for its type.
    pub fn parse(bytes: &'a [u8]) -> Result<Self, LayoutError> {
        let mut reader = Reader::new(bytes);
        let message = match reader.u8("type")? {
            0 => Self::Keepalive,
            1 => Self::Join(reader.u8("version")?, reader.array("secret")?),
            2 => Self::Welcome(IdentityKey::from_bytes(reader.array("host")?)),
            3 => Self::Refused(match reader.u8("reason")? {
                1 => JoinRefusal::Secret,
                3 => JoinRefusal::Version,
                _ => JoinRefusal::Full,
            }),
            4 => Self::Beacon(InstanceId::from_bytes(reader.array("instance")?)),
            5 => {
                let address = read_address(&mut reader)?;
                let instance = (!reader.rest().is_empty()).then(|| reader.array("instance"));
                Self::Heard(address, instance.transpose()?.map(InstanceId::from_bytes))
            }
            6 => Self::Open(reader.u32("stream")?, read_address(&mut reader)?),
            7 => {
                let stream = reader.u32("stream")?;
                let len = reader.rest().len().clamp(1, DATA_BYTES_MAX);
                Self::Data(stream, reader.take("data", len)?)
            }
            8 => Self::Close(reader.u32("stream")?),
            9 => Self::Credit(reader.u32("bytes")?),
            _ => return Ok(Self::Unknown),
        };
        // req: WEB-01
        reader.finish()?;
        Ok(message)
    }

    /// Encodes the message.
    pub fn to_bytes(self) -> Vec<u8> {
        let kind = |number| Writer::new().u8(number);
        let at = |writer: Writer, address: SocketAddrV4| {
            writer.raw(&address.ip().octets()).u16(address.port())
        };
        match self {
            Self::Keepalive => kind(0),
            Self::Join(version, secret) => kind(1).u8(version).raw(&secret),
            Self::Welcome(host) => kind(2).raw(host.as_bytes()),
            Self::Refused(reason) => kind(3).u8(reason as u8),
            Self::Beacon(instance) => kind(4).raw(instance.as_bytes()),
            Self::Heard(address, None) => at(kind(5), address),
            Self::Heard(address, Some(instance)) => at(kind(5), address).raw(instance.as_bytes()),
            Self::Open(stream, address) => at(kind(6).u32(stream), address),
            Self::Data(stream, bytes) => kind(7).u32(stream).raw(bytes),
            Self::Close(stream) => kind(8).u32(stream),
            Self::Credit(bytes) => kind(9).u32(bytes),
            Self::Unknown => kind(u8::MAX),
        }
        .into_vec()
    }
}

impl fmt::Debug for GatewayMessage<'_> {
    /// Prints only the type's number, because one message holds the secret.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "GatewayMessage({})", self.to_bytes()[0])
    }
}

fn read_address(reader: &mut Reader<'_>) -> Result<SocketAddrV4, LayoutError> {
    Ok(SocketAddrV4::new(reader.array::<4>("address")?.into(), reader.u16("port")?))
}

#[cfg(test)]
mod tests {
    use super::GatewayMessage::*;
    use super::*;

    // req: WEB-01
    #[test]
    fn each_message_has_exactly_its_layout() {
        let address = SocketAddrV4::new([192, 0, 2, 7].into(), 45_454);
        let instance = InstanceId::from_bytes([9; 16]);
        assert_eq!(Open(3, address).to_bytes(), [6, 0, 0, 0, 3, 192, 0, 2, 7, 0xb1, 0x8e]);
        let data = vec![5; DATA_BYTES_MAX];
        for message in [
            Keepalive,
            Join(1, [7; 16]),
            Welcome(IdentityKey::from_bytes([8; 32])),
            Refused(JoinRefusal::Version),
            Beacon(instance),
            Heard(address, None),
            Heard(address, Some(instance)),
            Open(3, address),
            Data(3, &data),
            Close(3),
            Credit(70_000),
        ] {
            let bytes = message.to_bytes();
            assert_eq!(GatewayMessage::parse(&bytes), Ok(message));
            assert_ne!(GatewayMessage::parse(&bytes[..bytes.len() - 1]), Ok(message));
            assert!(GatewayMessage::parse(&[&bytes[..], &[0]].concat()).is_err(), "{message:?}");
        }
        assert!(GatewayMessage::parse(&[7, 0, 0, 0, 3]).is_err());
        assert_eq!(GatewayMessage::parse(&[200, 1, 2]), Ok(Unknown));
    }
}
