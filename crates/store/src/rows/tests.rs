use super::*;

const THEM: IdentityKey = IdentityKey::from_bytes([7; 32]);

/// Versions without recovery keys wrote contacts in this layout.
#[test]
fn a_contact_that_was_stored_before_recovery_keys_is_read() {
    let before = [
        &[1, 0, 0, 0, 3][..],
        b"Bob",
        &[1, 1, 0, 0, 0],
        &[9; 8],
        &[0, 0, 0, 0, 0, 0, 0, 5, 0, 0, 0],
        &[0, 0, 0, 0, 0, 0, 3, 0xe8],
    ];
    let before = before.concat();
    let bob = read_contact(THEM, &before).expect("a contact");
    assert_eq!((bob.name.as_str(), bob.next_counter, bob.added_at.0), ("Bob", 5, 1000));
    assert_eq!(bob.recovery, Recovery::default());
    // There is still no recovery state, so the encoding is unchanged.
    assert_eq!(*contact(&bob), before);

    let recovery =
        Recovery { hash: Some(RecoveryHash::from_bytes([8; 32])), ..Recovery::default() };
    let bob = Contact { recovery, ..bob };
    let after = contact(&bob);
    assert!(after.starts_with(&before));
    assert_eq!(read_contact(THEM, &after), Ok(bob));
    assert_eq!(read_contact(THEM, &after[..after.len() - 1]), Err(MalformedRow));
}
