//! Tests of the blob service's hashes, piece sets and messages.

use std::collections::BTreeSet;

use proptest::prelude::*;
use tortalk_model::{MailboxKey, RelayKey, UnixMillis};
use tortalk_rpc::blobs::{BlobOpen, DropToken, PIECES_MAX, PieceSet, WriteToken};
use tortalk_testkit::hex;

/// The values of spec/blobs.md, section 1, which Python's `hashlib` computed.
// req: BLB-01, BLB-02
#[test]
fn the_example_of_the_spec_is_reproduced() {
    let (write, drop) = (WriteToken::from_bytes([1; 32]), DropToken::from_bytes([2; 32]));
    let (id, mailbox) = (write.blob_id(), MailboxKey::from_bytes([4; 32]));
    let open = BlobOpen::new(mailbox, write, drop.hash(), 7, UnixMillis(1_800_000_000_000));
    let stamp = open.compute_stamp(&RelayKey::from_bytes([3; 32]), &[5; 32]);
    let expected = "2362048167b575d453e35669accabeb5d8f73bdc5f2c8cd0230cb1f754ec3707";
    assert_eq!(*id.as_bytes(), hex::array::<32>(expected));
    let expected = "a05c6186ab0b4608206bafcaf25af3589975c976455cd9f748b39d78d3f5fc3f";
    assert_eq!(*drop.hash().as_bytes(), hex::array::<32>(expected));
    assert_eq!(stamp, hex::array::<16>("48e6c6ff20fb1cdf4bd197f4b2114a4a"));
}

#[test]
fn a_piece_set_has_the_specified_bits_and_limit() {
    assert_eq!(PieceSet::from_ranges([0..1, 9..11]).as_bytes(), [0b1, 0b110]);
    let all = PieceSet::from_ranges([0..9, 5..u32::MAX]);
    assert_eq!((all.len(), all.end(), all.as_bytes().len()), (PIECES_MAX, PIECES_MAX, 65_536));
    assert_eq!(PieceSet::from_bytes(vec![0xff; 65_536]), Some(all));
    assert_eq!(PieceSet::from_bytes(vec![0; 65_537]), None);
    assert_eq!(PieceSet::from_bytes(vec![0; 3]), Some(PieceSet::default()));
}

proptest! {
    #[test]
    fn a_piece_set_behaves_like_a_set(
        a in prop::collection::btree_set(0_u32..70, 0..50),
        b in prop::collection::btree_set(0_u32..70, 0..50),
    ) {
        let of = |set: &BTreeSet<u32>| set.iter().copied().collect::<PieceSet>();
        let set = of(&a);
        prop_assert_eq!(&set.iter().collect::<BTreeSet<_>>(), &a);
        prop_assert_eq!(set.len() as usize, a.len());
        prop_assert_eq!(set.end(), a.last().map_or(0, |last| last + 1));
        prop_assert_eq!(set.intersection(&of(&b)), of(&(&a & &b)));
        prop_assert!(set.ranges().windows(2).all(|pair| pair[0].end < pair[1].start));
        prop_assert_eq!(PieceSet::from_ranges(set.ranges()), set);
    }
}
