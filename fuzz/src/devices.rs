//! What linked devices exchange, and the texts that link or name one.

use tortalk_devices::{Devices, Item, LinkCode, LinkRequest, device_in_invite, invite_suffix};
use tortalk_model::limits::devices::LINKED_DEVICES_MAX;
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_seal::{Body, BodyType, parse_copy};

/// Checks the input as the body of a device message.
pub fn device_message(bytes: &[u8]) {
    let Ok(parsed) = Body::parse(BodyType::DEVICE, bytes) else { return };
    assert_eq!(parsed.to_bytes().as_deref(), Ok(bytes));
    let Body::Device(body) = parsed else { panic!("it has another type") };
    assert!(body.cards.len() <= LINKED_DEVICES_MAX + 1);
    let (mut devices, sender) = (Devices::load(&[]), IdentityKey::from_bytes([7; 32]));
    for item in Item::parse_all(&body.items).into_iter().flatten() {
        check_item(&item);
        if let Item::Part(part) = item
            && let Some(whole) = devices.parts.add(sender, part, UnixMillis(0))
        {
            assert!(whole.len() < bytes.len());
            Item::parse_all(&whole).iter().flatten().for_each(check_item);
        }
    }
    devices.parts.forget(&sender);
    assert!(devices.take_changes().iter().all(|(_, value)| value.is_empty()));
}

/// Checks the input as a linking code, the text of a link request and an invite with a suffix.
pub fn device_text(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    match LinkCode::find(&text) {
        Ok(code) => assert!(LinkCode::find(&code.to_text()) == Ok(code)),
        Err(error) => assert!(!error.to_string().contains('\n')),
    }
    if let Some(request) = LinkRequest::parse(&text) {
        assert!(request.digits.len() == 6 && request.to_text().eq_ignore_ascii_case(&text));
    }
    if let Some(address) = device_in_invite(&text) {
        assert_eq!(device_in_invite(&invite_suffix(&address)), Some(address));
    }
}

fn check_item(item: &Item) {
    assert!(Item::parse_all(&item.to_bytes()) == [Some(item.clone())]);
    if let Item::Copy(signed) = item
        && let Some(copy) = parse_copy(signed)
    {
        let properties = copy.fields().body.body_type().properties();
        assert!(copy.bytes() == signed && (properties.shown || properties.modifies));
    }
}
