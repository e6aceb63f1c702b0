//! The records of links and of requests to join.

use tortalk_keys::invite::GroupLink;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::{EnvelopeId, IdentityKey, MailboxKey, Nonce, UnixMillis};

use super::{APPLICATION, LINK, REQUEST};
use crate::admission::OwnLink;
use crate::applications::Application;
use crate::host::Context;
use crate::{ApplicationState, FormatError, Group, GroupId, LinkMode};

impl Group {
    pub(crate) fn save_link(&self, cx: &mut Context<'_>) {
        let value = self.link().map(|link| {
            let writer = Writer::new()
                .raw(&link.token)
                .u64(link.expires_at.0)
                .u8((link.mode == LinkMode::Open).into())
                .u64(link.until)
                .raw(link.mailbox.as_bytes());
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
                .u8(one.is_taken.into())
                .raw(one.held.as_ref().map_or(&[][..], |id| id.as_bytes()))
        });
        self.shared.has_new_people = true;
        self.save(APPLICATION, id, &[], value);
    }
}

pub(super) fn read_link(reader: &mut Reader<'_>) -> Result<OwnLink, LayoutError> {
    Ok(OwnLink {
        token: reader.array("token")?,
        expires_at: UnixMillis(reader.u64("expires_at")?),
        mode: if reader.u8("open")? == 1 { LinkMode::Open } else { LinkMode::Approval },
        until: reader.u64("until")?,
        mailbox: MailboxKey::from_bytes(reader.array("mailbox")?),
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
    (one.round, one.is_taken) = (reader.u8("round")?, reader.u8("taken")? == 1);
    one.held = EnvelopeId::try_from(reader.rest()).ok();
    Ok(one)
}
