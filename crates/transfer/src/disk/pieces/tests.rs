#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

use std::sync::atomic::AtomicBool;

use tortalk_files::{FileKey, Role};
use tortalk_profile::entropy::OsEntropy;

use super::*;
use crate::disk::{Content, Import, Source};

/// Returns the sender's store for a file of two chunks, and an empty one of a recipient.
fn stores(dir: &Path, plain: Option<File>) -> (PieceStore, PieceStore) {
    let (folder, layout) = (Folder::new(dir.to_owned()), Layout::new(100_000).unwrap());
    let [sent, received] = [Role::Sender, Role::Recipient]
        .map(|role| Attachment::generate(role, layout, false, &mut OsEntropy));
    let bytes: Vec<u8> = (0..100_000_u32).map(|at| (at % 251) as u8).collect();
    let source = Source::Content(Content::Memory(bytes.into()));
    let import = Import { source: &source, record: &sent, is_cancelled: &AtomicBool::new(false) };
    let contents = import.run(&folder, FileKey::generate(&mut OsEntropy)).unwrap();
    let empty = folder.create(received.name).unwrap();
    let sender = PieceStore::open(&folder, &contents, &sent).unwrap();
    (sender, PieceStore::new(&contents, &received, empty, plain))
}

// req: ATT-02
#[test]
fn only_pieces_that_match_their_place_are_written() {
    for plain in [None, Some(tempfile::tempfile().unwrap())] {
        let dir = tempfile::tempdir().unwrap();
        let (sender, recipient) = stores(dir.path(), plain);
        let piece = |index| sender.read(index).unwrap();
        let damaged = |index| {
            let mut piece = piece(index);
            piece[9] ^= 1;
            piece
        };
        let is_refused =
            |index, piece| matches!(recipient.write(index, piece), Err(DiskError::BadPiece));
        assert!(is_refused(1, piece(1)), "a chunk before its page");
        assert!(is_refused(0, damaged(0)));
        recipient.write(0, piece(0)).unwrap();
        assert!(is_refused(1, damaged(1)) && is_refused(1, piece(2)));
        assert_eq!(recipient.extent().unwrap(), 1);
        for index in [1, 2] {
            recipient.write(index, piece(index)).unwrap();
            assert!(recipient.read(index).unwrap() == piece(index));
        }
    }
}

#[test]
fn the_two_sides_store_different_ciphertexts() {
    let dir = tempfile::tempdir().unwrap();
    let (sender, recipient) = stores(dir.path(), None);
    recipient.write(0, sender.read(0).unwrap()).unwrap();
    let start = |store: &PieceStore| read_at(&store.sealed.file, 32, 0).unwrap();
    assert_ne!(start(&sender), start(&recipient));
}

// req: ATT-13
#[cfg(target_os = "linux")]
#[test]
fn a_failed_sync_discards_the_unsynced_pieces_and_is_permanent() {
    let dir = tempfile::tempdir().unwrap();
    // Linux refuses to sync this device.
    let unsyncable = File::options().write(true).open("/dev/null").unwrap();
    let (sender, mut recipient) = stores(dir.path(), Some(unsyncable));
    recipient.write(0, sender.read(0).unwrap()).unwrap();
    assert_eq!(recipient.extent().unwrap(), 1);
    assert!(recipient.sync(1).is_err());
    assert_eq!(recipient.extent().unwrap(), 0);
    recipient.plain = None;
    assert!(recipient.sync(1).is_err(), "the next fsync would succeed");
}
