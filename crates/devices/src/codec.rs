//! The encodings from which items and stored records are built (spec/devices.md, section 2).

use tortalk_keys::device::DeviceAddress;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::{ChainId, FileId, IdentityKey, MessageId, RelayKey, SignedHash, UnixMillis};

/// A value with one encoding.
pub trait Codec: Sized {
    /// Appends the value.
    fn write(&self, writer: Writer) -> Writer;

    /// Reads a value, unless it is malformed.
    fn read(reader: &mut Reader<'_>) -> Option<Self>;

    /// Encodes the value alone.
    fn encode(&self) -> Vec<u8> {
        self.write(Writer::new()).into_vec()
    }

    /// Decodes a value that may be followed by the fields of a later version.
    fn decode(bytes: &[u8]) -> Option<Self> {
        Self::read(&mut Reader::new(bytes))
    }
}

/// Encodes a struct as its fields in this order.
macro_rules! fields {
    ($name:ident: $($field:ident),*) => {
        impl $crate::codec::Codec for $name {
            fn write(&self, writer: tortalk_model::bytes::Writer) -> tortalk_model::bytes::Writer {
                $(let writer = $crate::codec::Codec::write(&self.$field, writer);)*
                writer
            }

            fn read(reader: &mut tortalk_model::bytes::Reader<'_>) -> Option<Self> {
                Some(Self { $($field: $crate::codec::Codec::read(reader)?),* })
            }
        }
    };
}
pub(crate) use fields;

macro_rules! integers {
    ($($name:ident),*) => {$(
        impl Codec for $name {
            fn write(&self, writer: Writer) -> Writer {
                writer.$name(*self)
            }

            fn read(reader: &mut Reader<'_>) -> Option<Self> {
                reader.$name("integer").ok()
            }
        }
    )*};
}
integers!(u16, u32, u64);

macro_rules! ids {
    ($($name:ident),*) => {$(
        impl Codec for $name {
            fn write(&self, writer: Writer) -> Writer {
                writer.raw(self.as_bytes())
            }

            fn read(reader: &mut Reader<'_>) -> Option<Self> {
                reader.array("id").ok().map(Self::from_bytes)
            }
        }
    )*};
}
ids!(ChainId, FileId, IdentityKey, MessageId, RelayKey, SignedHash);

impl<const N: usize> Codec for [u8; N] {
    fn write(&self, writer: Writer) -> Writer {
        writer.raw(self)
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        reader.array("bytes").ok()
    }
}

impl Codec for () {
    fn write(&self, writer: Writer) -> Writer {
        writer
    }

    fn read(_: &mut Reader<'_>) -> Option<Self> {
        Some(())
    }
}

impl Codec for bool {
    fn write(&self, writer: Writer) -> Writer {
        writer.u8((*self).into())
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        reader.u8("flag").ok().filter(|flag| *flag <= 1).map(|flag| flag == 1)
    }
}

impl Codec for UnixMillis {
    fn write(&self, writer: Writer) -> Writer {
        writer.u64(self.0)
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        u64::read(reader).map(Self)
    }
}

impl Codec for DeviceAddress {
    fn write(&self, writer: Writer) -> Writer {
        writer.raw(&self.to_bytes())
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        Self::parse(reader.take("address", Self::LEN).ok()?)
    }
}

impl Codec for Vec<u8> {
    fn write(&self, writer: Writer) -> Writer {
        writer.bytes32(self)
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        reader.bytes32("bytes", usize::MAX).ok().map(<[u8]>::to_vec)
    }
}

impl Codec for String {
    fn write(&self, writer: Writer) -> Writer {
        writer.bytes32(self.as_bytes())
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        Self::from_utf8(Codec::read(reader)?).ok()
    }
}

impl<T: Codec> Codec for Option<T> {
    fn write(&self, writer: Writer) -> Writer {
        self.iter().fold(self.is_some().write(writer), |writer, value| value.write(writer))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        if bool::read(reader)? { T::read(reader).map(Some) } else { Some(None) }
    }
}

impl<T: Codec> Codec for Vec<T> {
    fn write(&self, writer: Writer) -> Writer {
        let count = u16::try_from(self.len()).unwrap_or(u16::MAX);
        self.iter().take(count.into()).fold(writer.u16(count), |writer, one| one.write(writer))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        (0..u16::read(reader)?).map(|_| T::read(reader)).collect()
    }
}

impl<A: Codec, B: Codec> Codec for (A, B) {
    fn write(&self, writer: Writer) -> Writer {
        self.1.write(self.0.write(writer))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        Some((A::read(reader)?, B::read(reader)?))
    }
}
