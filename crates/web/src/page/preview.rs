//! Describes the link with which a page was opened, before it has a profile.

use serde_json::json;
use tortalk_devices::LinkCode;
use tortalk_engine::{format_authority, inviter_name};
use tortalk_keys::invite::{GroupLink, Invite};
use tortalk_mesh::relay_io::CardDrop;
use tortalk_model::MailboxKey;
use tortalk_relay_client::decode;
use tortalk_rpc::v1;
use tortalk_settings::TEMPLATE;

use crate::io::Io;
use crate::relays::channel::{Channel, ChannelEvent};
use crate::settings::SettingsFile;
use crate::{Failure, Output, Page, SocketId};

/// The one request for an inviter's card. Dropping it closes its socket.
pub(super) struct CardRequest {
    channel: Channel,
    invite: Invite,
    mailbox: MailboxKey,
}

impl Page {
    /// Returns, as JSON, the person or the group of a link. If a person's invite names the relay
    /// at `origin`, which is `host:port`, the event `inviter` may follow with their name.
    ///
    /// # Errors
    /// `bad_address`.
    pub fn preview(&mut self, text: &str, origin: &str) -> Result<String, Failure> {
        self.card_request = None;
        if let Ok(GroupLink { group, name, .. }) = GroupLink::find(text) {
            let group = json!({ "identity": group.to_string(), "name": name, "is_group": true });
            return Ok(group.to_string());
        }
        let invite = Invite::find(text).map_err(|error| Failure::new("bad_address", error))?;
        let person = json!({ "identity": invite.identity().to_string(), "name": "" });
        self.card_request = self.request_card(invite, origin);
        Ok(person.to_string())
    }

    /// Returns the identity, in hex, of the person whose main device has shown a linking code.
    ///
    /// # Errors
    /// `bad_link_code`.
    pub fn link_code_owner(text: &str) -> Result<String, Failure> {
        let code = LinkCode::find(text).map_err(|error| Failure::new("bad_link_code", error))?;
        Ok(code.invite.identity().to_string())
    }

    fn request_card(&self, invite: Invite, origin: &str) -> Option<CardRequest> {
        let invite = invite.without_service();
        let Invite::Full { intro_mailbox, relays, .. } = &invite else { return None };
        // req: WEB-21
        let relay = relays.iter().find(|relay| format_authority(&relay.authority()) == origin)?;
        let settings = SettingsFile::parse(&self.records, TEMPLATE.to_owned()).ok()?;
        let channel = Channel::open(&self.io, relay.authority(), Some(relay.key()), &settings);
        Some(CardRequest { channel: channel.ok()?, mailbox: *intro_mailbox, invite })
    }
}

impl CardRequest {
    /// Handles a message of any socket, and returns the request unless it has ended.
    pub(super) fn on_message(
        mut self,
        io: &Io,
        socket: SocketId,
        bytes: Option<&[u8]>,
    ) -> Option<Self> {
        match self.channel.on_message(socket, bytes).ok()? {
            None => {}
            Some(ChannelEvent::Up(_)) => {
                let request = v1::GetCardRequest { mailbox: self.mailbox.as_bytes().to_vec() };
                self.channel.call("RelayService/GetCard", &request);
            }
            Some(ChannelEvent::Message(_, response)) => {
                let tortalk_rpc::CardDrop { seq, blob, signature } =
                    decode::<v1::GetCardResponse, _>(response).ok()?;
                let drop = CardDrop { seq, blob: blob.into_vec(), signature };
                let name = inviter_name(&self.invite, &drop)?;
                let identity = self.invite.identity().to_string();
                let event = json!({ "event": "inviter", "identity": identity, "name": name });
                io.output(Output::Line(event.to_string().into_bytes()));
                return None;
            }
            Some(ChannelEvent::Status(..)) => return None,
        }
        Some(self)
    }
}
