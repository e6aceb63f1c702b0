//! The records of links and of requests to join.

use tortalk_keys::invite::GroupLink;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::{EnvelopeId, IdentityKey, MailboxKey, Nonce, UnixMillis};

use super::{APPLICATION, EXTENDED, LINK, REQUEST};
use crate::admission::OwnLink;
use crate::applications::Application;
use crate::host::Context;
use crate::{ApplicationState, FormatError, Group, GroupId, LinkMode};

/// The bit of [`Application::has_used_tor`] in its flags.
const USED_TOR: u8 = 2;

impl Group {
    pub(crate) fn save_link(&self, cx: &mut Context<'_>) {
        let value = self.link().map(|link| {
            let writer = Writer::new()
                .raw(&link.token)
                .u64(link.expires_at.0)
                .u8(u8::from(link.mode == LinkMode::Open) | link.service.map_or(0, |_| EXTENDED))
                .u64(link.until)
                .raw(link.mailbox.as_bytes())
                .raw(link.service.as_slice().as_flattened());
            link.answered.iter().fold(writer, |writer, id| writer.raw(id))
        });
        cx.save(LINK, &self.id, &[], value);
        self.report_change(cx.shared);
    }

    pub(crate) fn save_request(&self, cx: &mut Context<'_>, person: &IdentityKey) {
        let value =
            self.admission.pending.get(person).map(|one| Writer::new().raw(&one.to_bytes()));
        cx.save(REQUEST, &self.id, person.as_bytes(), value);
        self.report_change(cx.shared);
    }
}

impl Context<'_> {
    pub(crate) fn save_application(&mut self, id: &GroupId, application: Option<&Application>) {
        let value = application.map(|one| {
            Writer::new()
                .bytes8(&one.link.to_bytes())
                .raw(one.nonce.as_bytes())
                .u64(one.since)
                .u8(one.state as u8)
                .u8(one.round)
                .u8(u8::from(one.is_taken) | if one.has_used_tor { USED_TOR } else { 0 })
                .raw(one.held.as_ref().map_or(&[][..], |id| id.as_bytes()))
        });
        self.shared.has_new_people = true;
        self.save(APPLICATION, id, &[], value);
    }
}

pub(super) fn read_link(reader: &mut Reader<'_>) -> Result<OwnLink, LayoutError> {
    let (token, expires_at) = (reader.array("token")?, UnixMillis(reader.u64("expires_at")?));
    let flags = reader.u8("open")?;
    Ok(OwnLink {
        token,
        expires_at,
        mode: if flags & 1 == 1 { LinkMode::Open } else { LinkMode::Approval },
        until: reader.u64("until")?,
        mailbox: MailboxKey::from_bytes(reader.array("mailbox")?),
        service: (flags & EXTENDED != 0).then(|| reader.array("service")).transpose()?,
        answered: reader.rest().as_chunks().0.iter().copied().collect(),
    })
}

pub(super) fn read_application(reader: &mut Reader<'_>) -> Result<Application, FormatError> {
    let link =
        GroupLink::parse(reader.bytes8("link", 255)?).map_err(|_| FormatError::Field("link"))?;
    let mut one =
        Application::new(link, Nonce::from_bytes(reader.array("nonce")?), reader.u64("since")?);
    one.state = match reader.u8("state")? {
        0 => ApplicationState::Waiting,
        1 => ApplicationState::WithContacts,
        2 => ApplicationState::Sent,
        _ => ApplicationState::Ended,
    };
    one.round = reader.u8("round")?;
    let flags = reader.u8("taken")?;
    (one.is_taken, one.has_used_tor) = (flags & 1 == 1, flags & USED_TOR != 0);
    one.held = EnvelopeId::try_from(reader.rest()).ok();
    Ok(one)
}
