//! The two secrets of a blob, and their hashes.

use core::fmt;

use tortalk_model::hash;
use zeroize::Zeroizing;

const ID_LABEL: &[u8] = b"tortalk/v1/blob-id\0";
const DROP_LABEL: &[u8] = b"tortalk/v1/blob-drop\0";

/// Defines a 32-byte newtype whose `Debug` output is redacted.
macro_rules! redacted {
    ($(#[$attribute:meta])* $name:ident($inner:ty)) => {
        $(#[$attribute])*
        pub struct $name($inner);

        impl $name {
            /// Wraps the bytes.
            pub fn from_bytes(bytes: [u8; 32]) -> Self {
                Self(bytes.into())
            }

            /// Returns the bytes.
            pub fn as_bytes(&self) -> &[u8; 32] {
                &self.0
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(concat!(stringify!($name), "(…)"))
            }
        }
    };
}

redacted!(
    /// The secret that permits uploads to a blob.
    #[derive(Clone)]
    WriteToken(Zeroizing<[u8; 32]>)
);
redacted!(
    /// The secret that permits deleting a blob.
    #[derive(Clone)]
    DropToken(Zeroizing<[u8; 32]>)
);
redacted!(
    /// The hash of a [`WriteToken`]. Anyone who knows it can download the blob.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
    BlobId([u8; 32])
);
redacted!(
    /// The hash of a [`DropToken`].
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
    DropHash([u8; 32])
);

impl WriteToken {
    /// Computes the id of the blob that this token writes to (BLB-01).
    // req: BLB-01
    pub fn blob_id(&self) -> BlobId {
        BlobId(hash::labelled(ID_LABEL, &[self.as_bytes()]))
    }
}

impl DropToken {
    /// Computes the drop hash of the blobs that this token deletes (BLB-01).
    // req: BLB-01
    pub fn hash(&self) -> DropHash {
        DropHash(hash::labelled(DROP_LABEL, &[self.as_bytes()]))
    }
}
