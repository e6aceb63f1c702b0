//! Answers from what is committed.

use std::collections::BTreeMap;
use std::sync::Arc;

use data_encoding::BASE64;
use tortalk_keys::invite::Invite;
use tortalk_keys::safety_number;
use tortalk_mesh::{Nearby, Read as _, Standing};
use tortalk_model::IdentityKey;
use tortalk_store::{HistoryEntry, Rows, StoreError};

use super::failure::is_beyond_use;
use super::render::relays_in_card;
use super::requests::{PlanError, message_id, visible};
use super::{Answering, Engine};
use crate::control::protocol::{
    Address, CarriedLine, ChatLine, ErrorKind, EvidenceLine, HISTORY_BYTES_MAX, MessageLine,
    NearbyLine, OwnCard, Request, RequestError, Response, SafetyNumber, Status,
};
use crate::entropy::OsEntropy;
use crate::profile::NoteError;

/// Messages in a history that says nothing else, and in any.
const HISTORY_USUAL: usize = 50;
const HISTORY_MAX: usize = 500;

/// Of the last text with somebody, so much: a line of a list shows no more, and there
/// may be thousands of them.
const CHAT_CHARS_MAX: usize = 200;

/// Why there is no answer.
pub(super) enum QueryError {
    Refused(RequestError),
    Store(StoreError),
}

impl QueryError {
    /// What the node cannot go on with.
    fn fatal(&self) -> Option<StoreError> {
        match self {
            Self::Store(error) if is_beyond_use(error) => Some(error.clone()),
            _ => None,
        }
    }
}

impl From<StoreError> for QueryError {
    fn from(error: StoreError) -> Self {
        Self::Store(error)
    }
}

impl From<PlanError> for QueryError {
    fn from(error: PlanError) -> Self {
        match error {
            PlanError::Refused(error) => Self::Refused(error),
            PlanError::Store(error) => Self::Store(error),
        }
    }
}

impl From<QueryError> for RequestError {
    fn from(error: QueryError) -> Self {
        match error {
            QueryError::Refused(error) => error,
            QueryError::Store(error) => {
                Self::new(ErrorKind::StoreFailed, format!("this cannot be read: {error}"))
            }
        }
    }
}

impl Engine {
    /// Answers a request that the machine has no part in.
    ///
    /// # Errors
    /// When the store is found to be beyond use. Whoever asked is told that.
    pub(super) fn reply(
        &mut self,
        request: &Request,
        answering: Answering,
    ) -> Result<(), StoreError> {
        let answered = self.query(request);
        let fatal = answered.as_ref().err().and_then(QueryError::fatal);
        let _gave_up = answering.send(answered.map_err(Into::into));
        fatal.map_or(Ok(()), Err)
    }

    fn query(&mut self, request: &Request) -> Result<Response, QueryError> {
        match request {
            Request::Status => self.status(),
            Request::Diagnose => Ok(self.diagnosis()?),
            Request::Address => Ok(self.address()?),
            Request::RenewAddress => self.renew_address(),
            Request::OwnCard => self.own_card(),
            Request::Contacts => Ok(Response::Contacts { contacts: self.contact_lines()? }),
            Request::Contact { who } => {
                let identity = self.who(who)?;
                let contact = self.contact_line(&identity)?.ok_or_else(not_a_contact)?;
                Ok(Response::Contact { contact })
            }
            Request::Requests => {
                let requests = self.store.requests()?;
                let requests = requests.iter().map(super::render::requested_line).collect();
                Ok(Response::Requests { requests })
            }
            Request::SafetyNumber { who } => self.safety_number(who),
            Request::ContactRelays { who } => {
                let identity = self.who(who)?;
                let relays = relays_in_card(self.contact(&identity)?.ok_or_else(not_a_contact)?);
                let relays = relays.iter().map(|relay| self.contact_relay(relay)).collect();
                Ok(Response::ContactRelays { relays })
            }
            Request::Nearby => Ok(self.people()),
            Request::Chats => self.chats(),
            Request::History { below: Some(_), after: Some(_), .. } => {
                let message = "`below` and `after` are two orders: give one of them";
                Err(QueryError::Refused(RequestError::new(ErrorKind::BadRequest, message)))
            }
            Request::History { with, before, below, after, limit, search } => {
                let limit = limit.unwrap_or(HISTORY_USUAL).min(HISTORY_MAX);
                let rows = Rows { before: *before, below: *below, after: *after };
                self.history(with.as_deref(), rows, limit, search.as_deref())
            }
            Request::Keep { key, text } => {
                self.profile.keep_note(key, text, &mut OsEntropy).map_err(note_error)?;
                Ok(Response::Done {})
            }
            Request::Kept { key } => {
                Ok(Response::Kept { text: self.profile.note(key).map_err(note_error)? })
            }
            Request::Settings => self.settings(),
            Request::Set { .. } | Request::AddRelay { .. } | Request::RemoveRelay { .. } => {
                Ok(self.change_settings(request)?)
            }
            Request::Message { id } => self.message(id),
            Request::Safety => Ok(self.safety_answer()),
            Request::SetSafety { on } => self.set_safety(*on),
            Request::NewCircuits => self.new_circuits(),
            Request::Trust { interface, yes } => self.trust(interface, *yes),
            _ => {
                let message = "this version cannot answer that: update it";
                Err(QueryError::Refused(RequestError::new(ErrorKind::BadRequest, message)))
            }
        }
    }

    /// Who is linked; nobody while the machine is not to be relied on.
    pub(super) fn nearby(&self) -> Vec<Nearby> {
        if self.state.is_stale() { Vec::new() } else { self.mesh.nearby() }
    }

    fn status(&mut self) -> Result<Response, QueryError> {
        let nearby = self.nearby();
        let contacts_linked = nearby.iter().filter(|person| person.contact).count();
        let accepted = |contact: &&tortalk_mesh::Contact| contact.standing == Standing::Accepted;
        let contacts = self.contacts()?.all().iter().filter(accepted).count();
        let unread = self.store.unread()?.into_iter().map(|(_, count)| count).sum();
        let mut carried = CarriedLine::default();
        for of_giver in self.store.carried()? {
            carried.envelopes += of_giver.envelopes;
            carried.bytes += of_giver.bytes;
        }
        let about = &self.around.about;
        Ok(Response::Status(Box::new(Status {
            version: env!("CARGO_PKG_VERSION").to_owned(),
            pid: std::process::id(),
            name: self.config.name.clone(),
            identity: self.me().to_string(),
            instance: self.config.instance_id.to_string(),
            port: about.port,
            visibility: visible(self.config.visibility),
            profile: about.dir.display().to_string(),
            started_at: about.started_at,
            now: self.around.clock.wall().0,
            contacts,
            contacts_linked,
            strangers_linked: nearby.len() - contacts_linked,
            unread,
            carried,
            waiting: self.store.waiting()?,
            store_failed: self.state.fault().map(str::to_owned),
            elsewhere: self.mesh.elsewhere().map(super::copies::shown),
            recovery: Some(self.profile.has_recovery()),
            relays: self.own_relays()?,
        })))
    }

    fn address(&self) -> Result<Response, StoreError> {
        let identity = self.me();
        let relays =
            self.config.relays_for_invite(self.keyring.intro_mailbox.public(), &self.store)?;
        let named = relays.iter().map(super::relays::where_is).collect();
        let lacks = self.relays_left_out(&relays);
        let invite = Invite::Full {
            identity,
            intro_mailbox: self.keyring.intro_mailbox.public(),
            read_key: self.keyring.intro_read_key,
            relays,
        };
        Ok(Response::Address(Address {
            address: invite.to_text(),
            bare: Invite::Bare { identity }.to_text(),
            identity: identity.to_string(),
            relays: named,
            lacks,
        }))
    }

    /// The machine gets the new mailbox right after this.
    // req: REQ-37
    fn renew_address(&mut self) -> Result<Response, QueryError> {
        self.profile.renew_address(&mut OsEntropy).map_err(|error| {
            let message = format!("the address is the old one: {error}");
            QueryError::Refused(RequestError::new(ErrorKind::KeysFailed, message))
        })?;
        self.keyring = Arc::new(self.profile.keyring(self.store.store_id()));
        self.key_looks.renewed();
        Ok(self.address()?)
    }

    fn own_card(&self) -> Result<Response, QueryError> {
        let cards = self.store.own_cards()?.ok_or_else(|| {
            let message = "there is no card yet: ask again in a moment";
            QueryError::Refused(RequestError::new(ErrorKind::Other, message))
        })?;
        let (_, contact) = cards;
        Ok(Response::OwnCard(OwnCard { card: BASE64.encode(&contact) }))
    }

    fn safety_number(&mut self, who: &str) -> Result<Response, QueryError> {
        let (identity, me) = (self.who(who)?, self.me());
        if identity == me {
            let message = "this is your own address: a safety number is for two people";
            return Err(QueryError::Refused(RequestError::new(ErrorKind::Yourself, message)));
        }
        let verified = self.contact(&identity)?.is_some_and(|contact| contact.verified);
        Ok(Response::SafetyNumber(SafetyNumber {
            number: safety_number(&me, &identity),
            identity: identity.to_string(),
            verified,
        }))
    }

    fn people(&self) -> Response {
        let line = |person: Nearby| {
            let name = (!person.name.is_empty()).then_some(person.name);
            let (contact, own_name) = if person.contact { (name, None) } else { (None, name) };
            NearbyLine {
                identity: person.identity.to_string(),
                own_name,
                contact,
                wants_contact: person.accepted_us && !person.contact,
            }
        };
        Response::Nearby { people: self.nearby().into_iter().map(line).collect() }
    }

    fn chats(&mut self) -> Result<Response, QueryError> {
        let newest = self.store.newest()?;
        let contacts = self.contacts()?.all().iter();
        let names: BTreeMap<IdentityKey, &str> =
            contacts.map(|contact| (contact.identity, contact.name.as_str())).collect();
        let line = |entry: &HistoryEntry| {
            let name = names.get(&entry.contact).map(|name| (*name).to_owned());
            let name = name.unwrap_or_else(|| super::render::stranger(&entry.contact));
            let mut last = super::render::history_line(entry, name);
            last.text = last.text.map(|text| text.chars().take(CHAT_CHARS_MAX).collect());
            ChatLine { identity: last.identity.clone(), last }
        };
        Ok(Response::Chats { chats: newest.iter().map(line).collect() })
    }

    fn history(
        &mut self,
        with: Option<&str>,
        rows: Rows,
        limit: usize,
        search: Option<&str>,
    ) -> Result<Response, QueryError> {
        let with = with.map(|who| self.who(who)).transpose()?;
        let mut entries = match search {
            None => self.store.history(with.as_ref(), rows, limit)?,
            Some(words) => self.store.search(words, with.as_ref(), rows, limit)?,
        };
        // What there is no room for is at the end where the next page begins.
        let forward = rows.is_forward();
        let tells_places = with.is_some() && rows.after.is_some();
        if forward {
            entries.reverse();
        }
        let (mut messages, mut bytes) = (Vec::new(), 0);
        for entry in entries {
            let mut line = self.history_line(&entry)?;
            if tells_places {
                line.under = Some(self.store.stands_under(&entry)?.unwrap_or(0));
            }
            bytes += line.text.as_ref().map_or(0, String::len);
            if bytes > HISTORY_BYTES_MAX && !messages.is_empty() {
                break;
            }
            messages.push(line);
        }
        if forward {
            messages.reverse();
        }
        Ok(Response::History { messages })
    }

    fn message(&mut self, id: &str) -> Result<Response, QueryError> {
        let no_such = || {
            let message = "there is no such message: `history` shows the ids";
            QueryError::Refused(RequestError::new(ErrorKind::NoSuchMessage, message))
        };
        let entry = self.store.message(&message_id(id)?)?.ok_or_else(no_such)?;
        let mut message = self.history_line(&entry)?;
        message.evidence = self.evidence_lines(&entry)?;
        for (relay, at) in self.mesh.relays_without_room(&message_id(id)?, &self.store)? {
            let (kind, peer) = ("no_room".to_owned(), Some(relay.to_string()));
            message.evidence.push(EvidenceLine { kind, at: at.0, peer, name: None });
        }
        message.evidence.sort_by_key(|line| line.at);
        Ok(Response::Message { message: Box::new(message) })
    }

    fn history_line(&mut self, entry: &HistoryEntry) -> Result<MessageLine, StoreError> {
        let name = self.name_of(&entry.contact)?;
        Ok(super::render::history_line(entry, name))
    }

    fn me(&self) -> IdentityKey {
        self.keyring.identity.public()
    }
}

fn note_error(error: NoteError) -> QueryError {
    let kind = match error {
        NoteError::Name => ErrorKind::BadName,
        NoteError::TooLong { .. } => ErrorKind::TextTooLong,
        _ => ErrorKind::NoteFailed,
    };
    QueryError::Refused(RequestError::new(kind, error.to_string()))
}

fn not_a_contact() -> QueryError {
    let message = "this is not a contact yet: add them first";
    QueryError::Refused(RequestError::new(ErrorKind::NotAContact, message))
}
