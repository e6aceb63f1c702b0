//! Control requests and responses, as JSON lines.

use serde::Deserialize;
use serde_json::{Map, Value, json};
use tortalk_node::control::protocol::DirectConsent;

/// A client request.
#[derive(Debug, Deserialize)]
#[serde(tag = "do")]
pub(crate) enum ControlRequest {
    #[serde(rename = "hello")]
    Hello,
    #[serde(rename = "clock.set")]
    ClockSet { unix_ms: u64 },
    #[serde(rename = "clock.advance")]
    ClockAdvance { ms: u64 },
    #[serde(rename = "identity.import")]
    IdentityImport { seed: Hex32, intro: Hex32, contact: Hex32, sealing: Hex32 },
    #[serde(rename = "card.export")]
    CardExport,
    #[serde(rename = "contacts.add")]
    ContactsAdd {
        invite: String,
        #[serde(default)]
        text: String,
    },
    #[serde(rename = "contacts.import")]
    ContactsImport { card: String },
    #[serde(rename = "contacts.remove")]
    ContactsRemove { identity: String },
    #[serde(rename = "contacts.block")]
    ContactsBlock { identity: String },
    #[serde(rename = "contacts.unblock")]
    ContactsUnblock { identity: String },
    #[serde(rename = "invite.open")]
    InviteOpen,
    #[serde(rename = "requests.list")]
    RequestsList,
    #[serde(rename = "requests.accept")]
    RequestsAccept { identity: String },
    #[serde(rename = "requests.decline")]
    RequestsDecline { identity: String },
    #[serde(rename = "requests.stuck")]
    RequestsStuck { identity: String },
    #[serde(rename = "send")]
    Send { identity: String, text: String },
    #[serde(rename = "state")]
    State { message_id: String },
    #[serde(rename = "cancel")]
    Cancel { message_id: String },
    #[serde(rename = "inbox")]
    Inbox { identity: String },
    #[serde(rename = "missing")]
    Missing { identity: String },
    #[serde(rename = "message")]
    Message { message_id: String },
    #[serde(rename = "read")]
    Read { message_id: String },
    #[serde(rename = "reply")]
    Reply { message_id: String, text: String },
    #[serde(rename = "react")]
    React { message_id: String, emoji: String },
    #[serde(rename = "edit")]
    Edit { message_id: String, text: String },
    #[serde(rename = "delete")]
    Delete {
        message_id: String,
        #[serde(default)]
        for_everyone: bool,
    },
    #[serde(rename = "timer")]
    Timer { identity: String },
    #[serde(rename = "timer.set")]
    TimerSet { identity: String, seconds: u32 },
    #[serde(rename = "bundle")]
    Bundle { folder: String },
    #[serde(rename = "avatar")]
    Avatar { identity: String },
    #[serde(rename = "avatar.set")]
    AvatarSet { picture: String },
    #[serde(rename = "groups")]
    Groups,
    #[serde(rename = "group")]
    Group { group: String },
    #[serde(rename = "group.create")]
    GroupCreate { identity: String },
    #[serde(rename = "group.accept")]
    GroupAccept { group: String },
    #[serde(rename = "group.remove")]
    GroupRemove { group: String, identity: String },
    #[serde(rename = "group.link")]
    GroupLink { group: String, open: bool },
    #[serde(rename = "group.join")]
    GroupJoin { link: String },
    #[serde(rename = "group.send")]
    GroupSend { group: String, text: String },
    #[serde(rename = "file.send")]
    FileSend { identity: String, size: usize },
    #[serde(rename = "file.fetch")]
    FileFetch { message_id: String },
    #[serde(rename = "file.cancel")]
    FileCancel { message_id: String },
    #[serde(rename = "file")]
    File { message_id: String },
    #[serde(rename = "direct.consent")]
    DirectConsent { identity: String, consent: DirectConsent },
    #[serde(rename = "direct.connect")]
    DirectConnect { identity: String },
    #[serde(rename = "contacts.list")]
    ContactsList,
    #[serde(rename = "devices")]
    Devices,
    #[serde(rename = "device.open")]
    DeviceOpen,
    #[serde(rename = "device.confirm")]
    DeviceConfirm { digits: String },
    #[serde(rename = "device.link")]
    DeviceLink { code: String },
    #[serde(rename = "device.unlink")]
    DeviceUnlink { identity: String },
    #[serde(rename = "calls.take")]
    CallsTake,
    #[serde(rename = "call")]
    Call,
    #[serde(rename = "call.start")]
    CallStart { identity: String },
    #[serde(rename = "call.answer")]
    CallAnswer,
    #[serde(rename = "call.hang_up")]
    CallHangUp,
    #[serde(rename = "call.mute")]
    CallMute { muted: bool },
    #[serde(rename = "call.record")]
    CallRecord { frame: String },
    #[serde(rename = "call.played")]
    CallPlayed,
    #[serde(rename = "counters")]
    Counters,
    /// A request that is not in the annex, or only in a newer version of it.
    #[serde(other)]
    Unknown,
}

/// 32 bytes, as 64 hexadecimal digits.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Hex32(pub(crate) [u8; 32]);

impl TryFrom<String> for Hex32 {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let text = zeroize::Zeroizing::new(text);
        let bytes = data_encoding::HEXLOWER.decode(text.as_bytes());
        let bytes = bytes.map(zeroize::Zeroizing::new).ok();
        let array = bytes.and_then(|bytes| bytes.as_slice().try_into().ok());
        array.map(Self).ok_or_else(|| "a seed must have 64 hexadecimal digits".to_owned())
    }
}

/// Redacted, because the bytes are secret.
impl core::fmt::Debug for Hex32 {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("Hex32")
    }
}

/// The reason a request failed.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum ControlError {
    /// This target does not support the request.
    Unsupported,
    /// No such person, message or request.
    Unknown,
    /// Refused, with a human-readable reason.
    Refused(String),
}

/// The result of a request.
pub(crate) type ControlResult = Result<Value, ControlError>;

/// Parses a line into a request and the id that its response must carry.
///
/// # Errors
///
/// The response to send if the line is not a valid request.
pub(crate) fn parse_request(line: &[u8]) -> Result<(u64, ControlRequest), (Value, ControlError)> {
    let refused = |id: Value, why: String| (id, ControlError::Refused(why));
    let mut fields: Map<String, Value> = serde_json::from_slice(line)
        .map_err(|error| refused(Value::Null, format!("not a JSON object ({error})")))?;
    let id = fields.remove("id").and_then(|id| id.as_u64());
    let id = id.ok_or_else(|| refused(Value::Null, "`id` is not an integer".to_owned()))?;
    let ask = serde_json::from_value(Value::Object(fields));
    Ok((id, ask.map_err(|error| refused(json!(id), error.to_string()))?))
}

/// Serialises a response as a newline-terminated line.
pub(crate) fn response_line(id: &Value, answer: &ControlResult) -> Vec<u8> {
    let value = match answer {
        Ok(ok) => json!({"id": id, "ok": ok}),
        Err(ControlError::Unsupported) => json!({"id": id, "error": "unsupported"}),
        Err(ControlError::Unknown) => json!({"id": id, "error": "unknown"}),
        Err(ControlError::Refused(why)) => json!({"id": id, "error": "refused", "why": why}),
    };
    let mut line = value.to_string().into_bytes();
    line.push(b'\n');
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_request_is_unsupported_and_a_bad_one_is_refused() {
        let (id, ask) = parse_request(br#"{"id":2,"do":"no-such-thing-5f0c","x":1}"#).unwrap();
        assert!(id == 2 && matches!(ask, ControlRequest::Unknown));
        let (id, refusal) = parse_request(br#"{"id":3,"do":"send","identity":"aa"}"#).unwrap_err();
        assert!(id == 3 && matches!(&refusal, ControlError::Refused(why) if why.contains("text")));
        let (id, _) = parse_request(b"nonsense").unwrap_err();
        assert_eq!(id, Value::Null);
        let seed = "00".repeat(31);
        let short = json!({"id": 4, "do": "identity.import", "seed": seed, "intro": seed,
            "contact": seed, "sealing": seed});
        assert!(parse_request(short.to_string().as_bytes()).is_err());
    }

    #[test]
    fn answers_are_lines() {
        assert_eq!(response_line(&json!(1), &Ok(json!({}))), b"{\"id\":1,\"ok\":{}}\n");
        let unsupported = response_line(&json!(2), &Err(ControlError::Unsupported));
        assert_eq!(unsupported, b"{\"error\":\"unsupported\",\"id\":2}\n");
    }
}
