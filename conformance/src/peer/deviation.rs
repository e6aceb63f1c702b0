//! Named protocol deviations during the link handshake.

/// Maximum size of a handshake message, excluding its length prefix.
const MESSAGE_MAX: usize = 512;

/// A deviation from `spec/link.md`. Those marked "Allowed" must be accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Deviation {
    /// Message 1 of length 0.
    LengthZero,
    /// Message 1 of length 513.
    LengthTooLong,
    /// An otherwise valid handshake message of 513 bytes.
    MessageTooLong,
    /// The first bytes of an HTTP request.
    Http,
    /// A share of 31 bytes and nothing else.
    ShareShort,
    /// A share whose highest bit is set.
    ShareHighBit,
    /// A share of 2^255 − 19 + 9, which is not reduced.
    ShareNotReduced,
    /// The low-order share 0.
    ShareZero,
    /// The low-order share 1.
    ShareOne,
    /// A low-order share of order 8.
    ShareOrderEight,
    /// The other low-order share of order 8.
    ShareOtherOrderEight,
    /// The low-order share 2^255 − 20.
    ShareMinusOne,
    /// No version list.
    VersionsAbsent,
    /// An empty version list.
    VersionsNone,
    /// A version list that is shorter than its count.
    VersionsCutOff,
    /// A list of 17 versions.
    VersionsTooMany,
    /// Allowed, as responder: versions 1 and 2.
    Hybrid,
    /// The same, with a ciphertext that lacks a byte, and then keys from Noise alone.
    HybridShort,
    /// Allowed: only the version of a pool link.
    Pool,
    /// An experimental version and 0.
    VersionsNotCommon,
    /// Allowed: versions 9, 1 and 7, and bytes after the list.
    VersionsLater,
    /// Allowed: sixteen versions, with 1 last.
    VersionsSixteen,
    /// A different Noise prologue.
    OtherPrologue,
    /// One bit of the first record is flipped.
    RecordFlipped,
    /// A first record of length 16.
    RecordEmpty,
    /// A record that would bring the total above 2,048 bytes.
    Budget,
    /// A valid `Auth` that brings the total to 2,049 bytes.
    AuthTooLong,
    /// A `Ping` instead of `Auth`.
    AuthMissing,
    /// An unknown non-critical frame where `Auth` belongs.
    AuthAfterUnknown,
    /// `Auth` and a `Ping` in the first record.
    AuthAndMore,
    /// `Auth` split across two records.
    AuthSplit,
    /// An identity of 31 bytes.
    AuthIdentityShort,
    /// A device id of 9 bytes.
    AuthDeviceLong,
    /// A signature of 63 bytes.
    AuthSignatureShort,
    /// An identity of small order.
    AuthIdentitySmallOrder,
    /// A non-canonical encoding of the identity.
    AuthIdentityNotCanonical,
    /// One bit of the signature is flipped.
    AuthSignatureFlipped,
    /// A signature whose S has L added.
    AuthSignatureMalleable,
    /// Signed with the responder's role.
    AuthOtherRole,
    /// Signed over another handshake hash.
    AuthOtherHash,
    /// Signed over a different version list of ours.
    AuthOtherOwnList,
    /// Signed over a different version list of theirs.
    AuthOtherPeerList,
    /// Signed for another device.
    AuthOtherDevice,
    /// Signed for another instance.
    AuthOtherInstance,
    /// Signed by a key other than the claimed identity.
    AuthOtherSigner,
    /// Signed under another label.
    AuthOtherLabel,
    /// Version 2, which is on one list only.
    AuthVersion,
    /// A record immediately after `Auth`.
    Early,
    /// Allowed: a handshake message of 512 bytes, the maximum.
    MessageLongest,
    /// Allowed: an `Auth` that brings the total to 2,048 bytes, the maximum.
    AuthPadded,
    /// Allowed: the second half of message 1 is delayed, and the target must stay silent until
    /// then.
    FirstLate,
    /// Allowed: `Auth` is delayed, and the target must stay silent until then.
    AuthLate,
    /// Allowed: every byte in its own packet.
    ByteByByte,
    /// As responder: another protocol's banner.
    Banner,
    /// As responder: a share other than the one that encrypts the payload.
    ShareOther,
    /// As responder: one bit of the encrypted payload is flipped.
    PayloadFlipped,
    /// As responder: one bit of the payload's tag is flipped.
    TagFlipped,
    /// As responder: message 1 is reflected.
    Reflected,
    /// As responder: a first record under the key of the other direction.
    RecordOtherKey,
    /// As responder: message 2 is never sent.
    SecondMissing,
    /// As responder: `Auth` is never sent.
    AuthNever,
}

impl Deviation {
    /// Returns true if a conforming target accepts it.
    #[must_use]
    pub fn is_allowed(self) -> bool {
        matches!(
            self,
            Self::VersionsLater
                | Self::VersionsSixteen
                | Self::Hybrid
                | Self::MessageLongest
                | Self::AuthPadded
                | Self::FirstLate
                | Self::AuthLate
                | Self::ByteByByte
        )
    }

    /// Returns the share to send instead of an honest one, if any.
    #[must_use]
    pub fn share(self) -> Option<[u8; 32]> {
        const EIGHT: [u8; 32] = [
            0xe0, 0xeb, 0x7a, 0x7c, 0x3b, 0x41, 0xb8, 0xae, 0x16, 0x56, 0xe3, 0xfa, 0xf1, 0x9f,
            0xc4, 0x6a, 0xda, 0x09, 0x8d, 0xeb, 0x9c, 0x32, 0xb1, 0xfd, 0x86, 0x62, 0x05, 0x16,
            0x5f, 0x49, 0xb8, 0x00,
        ];
        const OTHER_EIGHT: [u8; 32] = [
            0x5f, 0x9c, 0x95, 0xbc, 0xa3, 0x50, 0x8c, 0x24, 0xb1, 0xd0, 0xb1, 0x55, 0x9c, 0x83,
            0xef, 0x5b, 0x04, 0x44, 0x5c, 0xc4, 0x58, 0x1c, 0x8e, 0x86, 0xd8, 0x22, 0x4e, 0xdd,
            0xd0, 0x9f, 0x11, 0x57,
        ];
        let near_p = |lowest: u8| {
            let mut share = [0xff; 32];
            share[0] = lowest;
            share[31] = 0x7f;
            share
        };
        let mut one = [0; 32];
        one[0] = 1;
        match self {
            Self::ShareZero => Some([0; 32]),
            Self::ShareOne => Some(one),
            Self::ShareOrderEight => Some(EIGHT),
            Self::ShareOtherOrderEight => Some(OTHER_EIGHT),
            Self::ShareMinusOne => Some(near_p(0xec)),
            Self::ShareNotReduced => Some(near_p(0xf6)),
            _ => None,
        }
    }

    /// Returns the handshake payload to send, in a message with `besides` other bytes.
    #[must_use]
    pub fn payload(self, besides: usize) -> Vec<u8> {
        use crate::stack::noise::version_list;
        let sixteen: Vec<u16> = (0xff02..=0xff10).rev().chain([1]).collect();
        match self {
            Self::VersionsAbsent => Vec::new(),
            Self::VersionsNone => vec![0],
            Self::VersionsCutOff => vec![2, 0, 1],
            Self::VersionsTooMany => version_list(&[1; 17]),
            Self::VersionsNotCommon => version_list(&[0xff02, 0]),
            Self::Hybrid | Self::HybridShort => version_list(&[1, 2]),
            Self::VersionsLater => [version_list(&[9, 1, 7]).as_slice(), b"later"].concat(),
            Self::Pool => version_list(&[1024]),
            Self::VersionsSixteen => version_list(&sixteen),
            Self::MessageLongest | Self::MessageTooLong => {
                let mut payload = version_list(&[1]);
                let more = usize::from(self == Self::MessageTooLong);
                payload.resize(MESSAGE_MAX + more - besides, 0xff);
                payload
            }
            _ => version_list(&[1]),
        }
    }
}
