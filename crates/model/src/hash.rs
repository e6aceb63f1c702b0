//! The protocol's only hash function and its domain separation labels.
//!
//! The hash is BLAKE2b (RFC 7693) with a 32-byte digest length in its parameter block. Labels have
//! the form `"tortalk/v1/<use>\0"`. The trailing zero byte makes the set prefix-free, so two uses
//! never hash the same input (CNV-07).

use blake2::Blake2bMac;
use blake2::digest::consts::U32;
use blake2::digest::{Digest, FixedOutput, KeyInit, Update};

type Blake2b256 = blake2::Blake2b<U32>;

/// Domain separation labels. Each is used for one purpose only.
pub mod label {
    /// `envelope_id` over an envelope's bytes.
    pub const ENVELOPE_ID: &[u8] = b"tortalk/v1/envelope-id\0";
    /// `purge_hash` over a purge key.
    pub const PURGE_HASH: &[u8] = b"tortalk/v1/purge-hash\0";
    /// `key_id` over a sealing key.
    pub const SEALING_KEY_ID: &[u8] = b"tortalk/v1/sealing-key-id\0";
    /// The hash of a message's signed bytes.
    pub const SIGNED_HASH: &[u8] = b"tortalk/v1/signed-hash\0";
    /// The checksum of an invite.
    pub const INVITE_SUM: &[u8] = b"tortalk/v1/invite-sum\0";
    /// The safety number of two identities.
    pub const SAFETY_NUMBER: &[u8] = b"tortalk/v1/safety-number\0";
    /// A contact's stamp on an envelope (keyed).
    pub const STAMP: &[u8] = b"tortalk/v1/stamp\0";
    /// The `info` of HPKE.
    pub const SEAL: &[u8] = b"tortalk/v1/seal\0";
    /// The prologue of the link handshake.
    pub const LINK: &[u8] = b"tortalk/v1/link\0";
    /// The pair secret by which two contacts recognise each other on a link.
    pub const LINK_PAIR: &[u8] = b"tortalk/v1/link-pair\0";
    /// The tag by which a responder lets a contact recognise it (keyed).
    pub const LINK_TAG: &[u8] = b"tortalk/v1/link-tag\0";
    /// Hash: the record key of a hybrid link.
    pub const LINK_HYBRID: &[u8] = b"tortalk/v1/link-hybrid\0";
    /// An identity's signature over a message.
    pub const SIGN_MESSAGE: &[u8] = b"tortalk/v1/sign/message\0";
    /// An identity's signature over its card.
    pub const SIGN_CARD: &[u8] = b"tortalk/v1/sign/card\0";
    /// A mailbox key's signature over its owner's identity.
    pub const SIGN_MAILBOX_OWNER: &[u8] = b"tortalk/v1/sign/mailbox-owner\0";
    /// An identity's signature over a link's handshake.
    pub const SIGN_LINK_AUTH: &[u8] = b"tortalk/v1/sign/link-auth\0";
    /// A mailbox key's signature over a link's handshake.
    pub const SIGN_MAILBOX_PROOF: &[u8] = b"tortalk/v1/sign/mailbox-proof\0";
    /// The associated data of the sealed card in a drop.
    pub const CARD_DROP: &[u8] = b"tortalk/v1/card-drop\0";
    /// A relay's signature over its identity and current time.
    pub const SIGN_RELAY_INFO: &[u8] = b"tortalk/v1/sign/relay-info\0";
    /// A relay's signature over the ids of the envelopes it stored.
    pub const SIGN_RELAY_RECEIPT: &[u8] = b"tortalk/v1/sign/relay-receipt\0";
    /// A mailbox key's signature over a relay's challenge.
    pub const SIGN_RELAY_PULL: &[u8] = b"tortalk/v1/sign/relay-pull\0";
    /// A mailbox key's signature over the contents of its card drop.
    pub const SIGN_CARD_DROP: &[u8] = b"tortalk/v1/sign/card-drop\0";
    /// A relay's signature over its TLS certificate.
    pub const SIGN_RELAY_TLS: &[u8] = b"tortalk/v1/sign/relay-tls\0";
    /// The token under which a contact holds a card drop.
    pub const DROP_TOKEN: &[u8] = b"tortalk/v1/drop-token\0";

    /// The tag by which the holder of a read key recognises a wrapper.
    pub const WRAP_TAG: &[u8] = b"tortalk/v1/wrap-tag\0";
    /// The key of a wrapper's ciphertext.
    pub const WRAP_KEY: &[u8] = b"tortalk/v1/wrap-key\0";
    /// The hash of a wrapper without its trailer.
    pub const WRAP_DIGEST: &[u8] = b"tortalk/v1/wrap-digest\0";
    /// A wrapper's proof of work.
    pub const WRAP_WORK: &[u8] = b"tortalk/v1/wrap-work\0";
    /// The local marks by which an author finds its own wrappers and bundle files.
    pub const WRAP_AUTHOR: &[u8] = b"tortalk/v1/wrap-author\0";
    /// The fingerprint of one bucket of a pool.
    pub const POOL_BUCKET: &[u8] = b"tortalk/v1/pool-bucket\0";
    /// The key of a file's pieces in a bundle.
    pub const BUNDLE_KEY: &[u8] = b"tortalk/v1/bundle-key\0";
    /// The name of a file's pieces in a bundle.
    pub const BUNDLE_NAME: &[u8] = b"tortalk/v1/bundle-name\0";
    /// The id of a recipient's `taken` file in a bundle.
    pub const BUNDLE_TAKEN: &[u8] = b"tortalk/v1/bundle-taken\0";

    /// The checksum of a recovery code.
    pub const RECOVERY_SUM: &[u8] = b"tortalk/v1/recovery-sum\0";
    /// The recovery key seed derived from a recovery code.
    pub const RECOVERY_SEED: &[u8] = b"tortalk/v1/recovery-seed\0";
    /// The hash of a recovery key, as published in cards.
    pub const RECOVERY_HASH: &[u8] = b"tortalk/v1/recovery-hash\0";
    /// A recovery key's signature over a statement about an identity.
    pub const SIGN_RECOVERY: &[u8] = b"tortalk/v1/sign/recovery\0";

    /// The id of an attachment (keyed).
    pub const FILE_ID: &[u8] = b"tortalk/v1/file-id\0";
    /// The key for the hashes of an attachment's chunks (keyed).
    pub const FILE_CHUNK: &[u8] = b"tortalk/v1/file-chunk\0";
    /// The key for the hashes of its pages (keyed).
    pub const FILE_PAGE: &[u8] = b"tortalk/v1/file-page\0";
    /// The key that encrypts its pieces for a relay (keyed).
    pub const FILE_BLOB: &[u8] = b"tortalk/v1/file-blob\0";
    /// The token that drops its blob (keyed).
    pub const FILE_DROP: &[u8] = b"tortalk/v1/file-drop\0";
    /// The token that writes its blob, known only to the sender (keyed).
    pub const FILE_WRITE: &[u8] = b"tortalk/v1/file-write\0";
    /// The key that encrypts its pieces on a node's own disk (keyed).
    pub const FILE_STORAGE: &[u8] = b"tortalk/v1/file-storage\0";

    /// The password that authenticates probes in one direction.
    pub const NAT_PROBE: &[u8] = b"tortalk/v1/nat-probe\0";
    /// The hash that pins a QUIC certificate.
    pub const NAT_CERTIFICATE: &[u8] = b"tortalk/v1/nat-certificate\0";
    /// Hash: an author's chain in a group.
    pub const GROUP_CHAIN: &[u8] = b"tortalk/v1/group-chain\0";
    /// Hash: the picture of a group.
    pub const GROUP_AVATAR: &[u8] = b"tortalk/v1/group-avatar\0";
    /// Keyed hash: deposit key of a member mailbox.
    pub const MEMBER_DEPOSIT: &[u8] = b"tortalk/v1/member-deposit\0";
    /// Keyed hash: the tag of a group in a member card.
    pub const MEMBER_GROUP: &[u8] = b"tortalk/v1/member-group\0";
    /// Keyed hash: seed of a member mailbox.
    pub const MEMBER_MAILBOX: &[u8] = b"tortalk/v1/member-mailbox\0";
    /// Signature: identity over a device certificate.
    pub const SIGN_DEVICE: &[u8] = b"tortalk/v1/sign/device\0";
    /// Hash: the purge key of a bell.
    pub const DEVICE_BELL: &[u8] = b"tortalk/v1/device-bell\0";
    /// Hash: the checksum of a linking code.
    pub const DEVICE_CODE: &[u8] = b"tortalk/v1/device-code\0";
    /// Hash: the id of an item that is sent in parts.
    pub const DEVICE_ITEM: &[u8] = b"tortalk/v1/device-item\0";
    /// Signature: identity over a member card.
    pub const SIGN_MEMBER_CARD: &[u8] = b"tortalk/v1/sign/member-card\0";
    /// Signature: mailbox key over a member card.
    pub const SIGN_MEMBER_MAILBOX: &[u8] = b"tortalk/v1/sign/member-mailbox\0";
    /// Hash: the proof that a request to join a group was made with its link.
    pub const JOIN_PROOF: &[u8] = b"tortalk/v1/join-proof\0";
    /// Signature: an identity over its request to join a group.
    pub const SIGN_JOIN_REQUEST: &[u8] = b"tortalk/v1/sign/join-request\0";
    /// Signature: an identity over a capsule.
    pub const SIGN_CAPSULE: &[u8] = b"tortalk/v1/sign/capsule\0";
    /// The first key of a key chain (keyed).
    pub const CHAIN_START: &[u8] = b"tortalk/v1/chain-start\0";
    /// The next key of a key chain (keyed).
    pub const CHAIN_NEXT: &[u8] = b"tortalk/v1/chain-next\0";
    /// The seed at one index of a key chain (keyed).
    pub const CHAIN_SEED: &[u8] = b"tortalk/v1/chain-seed\0";
    /// The key of a chained message (keyed).
    pub const CHAIN_KEY: &[u8] = b"tortalk/v1/chain-key\0";
    /// Hash: the id under which an opened chained message is remembered.
    pub const CHAIN_OPENED: &[u8] = b"tortalk/v1/chain-opened\0";

    /// Hash: the key that encrypts an errand to its relay.
    pub const ERRAND_KEY: &[u8] = b"tortalk/v1/errand-key\0";
    /// Hash: the published read key of errands.
    pub const ERRAND_READ: &[u8] = b"tortalk/v1/errand-read\0";
    /// The key under which a relay answers an errand (keyed).
    pub const ERRAND_REPLY: &[u8] = b"tortalk/v1/errand-reply\0";
    /// The nonce of an answer (keyed).
    pub const ERRAND_NONCE: &[u8] = b"tortalk/v1/errand-nonce\0";
    /// The offset of an answer's periods (keyed).
    pub const ERRAND_PERIOD: &[u8] = b"tortalk/v1/errand-period\0";
    /// The number that all fetches with one reply key share (keyed).
    pub const ERRAND_SLOT: &[u8] = b"tortalk/v1/errand-slot\0";
    /// Signature: mailbox key over a fetch.
    pub const SIGN_ERRAND_FETCH: &[u8] = b"tortalk/v1/sign/errand-fetch\0";

    /// Hash: binds the keys of a call to its offer and its two people.
    pub const CALL_ID: &[u8] = b"tortalk/v1/call-id\0";
    /// The key of one side's packets in a call (keyed).
    pub const CALL_KEY: &[u8] = b"tortalk/v1/call-key\0";
    /// The token of a call's bridge at one relay (keyed).
    pub const CALL_BRIDGE: &[u8] = b"tortalk/v1/call-bridge\0";
    /// A contact's stamp on that token (keyed).
    pub const CALL_STAMP: &[u8] = b"tortalk/v1/call-stamp\0";
    /// Signature: a device over its join of a call.
    pub const SIGN_CALL_JOIN: &[u8] = b"tortalk/v1/sign/call-join\0";

    /// All labels, for testing that the set is prefix-free.
    pub const ALL: &[&[u8]] = &[
        ENVELOPE_ID,
        PURGE_HASH,
        SEALING_KEY_ID,
        SIGNED_HASH,
        INVITE_SUM,
        SAFETY_NUMBER,
        STAMP,
        SEAL,
        LINK,
        LINK_PAIR,
        LINK_TAG,
        LINK_HYBRID,
        SIGN_MESSAGE,
        SIGN_CARD,
        SIGN_MAILBOX_OWNER,
        SIGN_LINK_AUTH,
        SIGN_MAILBOX_PROOF,
        CARD_DROP,
        SIGN_RELAY_INFO,
        SIGN_RELAY_RECEIPT,
        SIGN_RELAY_PULL,
        SIGN_CARD_DROP,
        SIGN_RELAY_TLS,
        DROP_TOKEN,
        WRAP_TAG,
        WRAP_KEY,
        WRAP_DIGEST,
        WRAP_WORK,
        WRAP_AUTHOR,
        POOL_BUCKET,
        BUNDLE_KEY,
        BUNDLE_NAME,
        BUNDLE_TAKEN,
        RECOVERY_SUM,
        RECOVERY_SEED,
        RECOVERY_HASH,
        SIGN_RECOVERY,
        FILE_ID,
        FILE_CHUNK,
        FILE_PAGE,
        FILE_BLOB,
        FILE_DROP,
        FILE_WRITE,
        FILE_STORAGE,
        NAT_PROBE,
        NAT_CERTIFICATE,
        GROUP_CHAIN,
        GROUP_AVATAR,
        MEMBER_DEPOSIT,
        MEMBER_GROUP,
        MEMBER_MAILBOX,
        SIGN_DEVICE,
        DEVICE_BELL,
        DEVICE_CODE,
        DEVICE_ITEM,
        SIGN_MEMBER_CARD,
        SIGN_MEMBER_MAILBOX,
        JOIN_PROOF,
        SIGN_JOIN_REQUEST,
        SIGN_CAPSULE,
        CHAIN_START,
        CHAIN_NEXT,
        CHAIN_SEED,
        CHAIN_KEY,
        CHAIN_OPENED,
        ERRAND_KEY,
        ERRAND_READ,
        ERRAND_REPLY,
        ERRAND_NONCE,
        ERRAND_PERIOD,
        ERRAND_SLOT,
        SIGN_ERRAND_FETCH,
        CALL_ID,
        CALL_KEY,
        CALL_BRIDGE,
        CALL_STAMP,
        SIGN_CALL_JOIN,
    ];
}

/// BLAKE2b-256 over the concatenation of `parts`, without a label.
///
/// Used only for `message_id`, whose formula predates the labels (SEA-11). Everything else uses
/// [`labelled`].
pub fn unlabelled(parts: &[&[u8]]) -> [u8; 32] {
    let mut hash = Blake2b256::new();
    for part in parts {
        Update::update(&mut hash, part);
    }
    hash.finalize_fixed().into()
}

/// BLAKE2b-256 over `label` and then the concatenation of `parts`.
pub fn labelled(label: &[u8], parts: &[&[u8]]) -> [u8; 32] {
    let mut hash = Blake2b256::new();
    Update::update(&mut hash, label);
    for part in parts {
        Update::update(&mut hash, part);
    }
    hash.finalize_fixed().into()
}

/// Keyed BLAKE2b-256 (RFC 7693 section 2.5) over `label` and then `parts`.
pub fn keyed(key: &[u8; 32], label: &[u8], parts: &[&[u8]]) -> [u8; 32] {
    let mut mac =
        Blake2bMac::<U32>::new_from_slice(key).expect("BLAKE2b takes keys of up to 64 bytes");
    Update::update(&mut mac, label);
    for part in parts {
        Update::update(&mut mac, part);
    }
    mac.finalize_fixed().into()
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: CNV-07
    #[test]
    fn no_label_is_the_start_of_another() {
        for (i, a) in label::ALL.iter().enumerate() {
            assert!(a.starts_with(b"tortalk/v1/") && a.ends_with(b"\0"));
            for (j, b) in label::ALL.iter().enumerate() {
                assert!(i == j || !b.starts_with(a));
            }
        }
    }

    #[test]
    fn parts_are_concatenated_and_labels_and_keys_matter() {
        assert_eq!(labelled(b"l\0", &[b"ab", b"c"]), labelled(b"l\0", &[b"abc"]));
        assert_eq!(labelled(b"l\0", &[b"abc"]), unlabelled(&[b"l\0abc"]));
        assert_ne!(labelled(b"l\0", &[b"abc"]), labelled(b"m\0", &[b"abc"]));
        assert_ne!(keyed(&[1; 32], b"l\0", &[b"abc"]), keyed(&[2; 32], b"l\0", &[b"abc"]));
    }
}
