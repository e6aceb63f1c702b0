//! Answers queries from committed state.

use std::collections::BTreeMap;

use data_encoding::BASE64;
use tortalk_api::protocol::{
    Address, CarriedLine, ChatLine, ErrorKind, EvidenceLine, HISTORY_BYTES_MAX, MessageLine,
    NearbyLine, OwnCard, Query, Request, RequestError, Response, SafetyNumber, Status,
    TimelineItem,
};
use tortalk_keys::invite::Invite;
use tortalk_keys::safety_number;
use tortalk_mesh::{ContactStatus, Nearby, Read as _};
use tortalk_model::IdentityKey;
use tortalk_store::{HistoryEntry, Rows, StoreError, TimelineEntry};

use crate::contacts::current_contact;
use crate::conversations::{no_such_message, preview};
use crate::failure::is_fatal;
use crate::render::relays_of;
use crate::requests::{PlanError, visible};
use crate::views::CLAIMED_NOTE;
use crate::{Driver, Engine, Responder as _};

/// The default and the maximum page size of a history.
const HISTORY_DEFAULT: usize = 50;
const HISTORY_MAX: usize = 500;

/// The reason a query failed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum QueryError {
    /// The request is invalid or cannot be executed.
    Refused(RequestError),
    /// The store cannot be read.
    Store(StoreError),
}

impl QueryError {
    /// The error for a request that neither the engine nor its host implements.
    pub fn unsupported() -> Self {
        let message = "this version does not support that request: update torTalk";
        Self::Refused(RequestError::new(ErrorKind::BadRequest, message))
    }

    /// Returns the store error if it is fatal to the node.
    fn fatal(&self) -> Option<StoreError> {
        match self {
            Self::Store(error) if is_fatal(error) => Some(error.clone()),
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
                Self::new(ErrorKind::StoreFailed, format!("cannot read the database: {error}"))
            }
        }
    }
}

impl<D: Driver> Engine<D> {
    /// Answers a request that does not involve the state machine.
    ///
    /// # Errors
    ///
    /// If the store error is fatal. The client receives the error too.
    pub(crate) fn reply(
        &mut self,
        request: &Request,
        responder: D::Responder,
    ) -> Result<(), StoreError> {
        let answered = match Query::of(request) {
            Some(query) => self.query(query, request),
            None if *request == Request::RenewAddress => self.renew_address(),
            None if let Request::Invite { tor } = request => {
                self.invite_view(*tor).map_err(Into::into)
            }
            None => self.driver.handle_request(&mut self.core, request),
        };
        let fatal = answered.as_ref().err().and_then(QueryError::fatal);
        responder.respond(answered.map_err(Into::into));
        fatal.map_or(Ok(()), Err)
    }

    #[deny(
        clippy::wildcard_enum_match_arm,
        clippy::match_wildcard_for_single_variants,
        reason = "a query without a handler must not compile"
    )]
    fn query(&mut self, query: Query<'_>, request: &Request) -> Result<Response, QueryError> {
        match query {
            Query::Status => self.status(),
            Query::CurrentCall => Ok(Response::Call { call: self.current_call()?.map(Box::new) }),
            Query::Devices => Ok(Response::Devices(Box::new(self.devices_view()?))),
            Query::Address => Ok(self.address()?),
            Query::OwnCard => self.own_card(),
            Query::Contacts => Ok(Response::Contacts { contacts: self.contact_lines()? }),
            Query::Contact { who } => {
                let identity = self.resolve_identity(who)?;
                let contact = self.contact_line(&identity)?.ok_or_else(not_a_contact)?;
                Ok(Response::Contact { contact })
            }
            Query::Successor { who } => self.successor(who),
            Query::Requests => {
                let requests = self.core.store.requests()?;
                let requests = requests.iter().map(crate::render::requested_line).collect();
                Ok(Response::Requests { requests })
            }
            Query::SafetyNumber { who } => self.safety_number(who),
            Query::ContactRelays { who } => {
                let identity = self.resolve_identity(who)?;
                let relays = relays_of(self.core.contact(&identity)?.ok_or_else(not_a_contact)?);
                let relays = relays
                    .iter()
                    .map(|relay| self.driver.contact_relay_status(&self.core, relay))
                    .collect();
                Ok(Response::ContactRelays { relays })
            }
            Query::Problems => Ok(Response::Problems { problems: self.problem_lines()? }),
            Query::Delays { who } => Ok(Response::Delays { delays: self.delays(who.as_deref())? }),
            Query::Routes => Ok(Response::Routes(self.routes()?)),
            Query::ChatList => Ok(Response::ChatList { chats: self.chat_list()? }),
            Query::ChatView { who } => Ok(Response::ChatView(Box::new(self.chat_view(who)?))),
            Query::Kept { key } if key == CLAIMED_NOTE => {
                Ok(Response::Kept { text: self.claimed_note()? })
            }
            Query::Groups => Ok(self.group_lines()?),
            Query::CatchUp { group } => Ok(self.catch_up(group)?),
            Query::GroupLink { link } => {
                let mut line = crate::groups::describe_link(link)?;
                // A page cannot use the link's onion service.
                if self.driver.is_web_page() {
                    "view-group-join-means".clone_into(&mut line.label.id);
                }
                Ok(Response::Join(line))
            }
            Query::Group { group } => {
                let id = self.resolve_group(group)?;
                Ok(self.group_line(&id)?.map_or(Response::Done {}, Response::Group))
            }
            Query::Strangers => self.strangers(),
            Query::Nearby => Ok(self.people()),
            Query::Chats => self.chats(),
            Query::History { with, before, below, after, limit, search }
            | Query::Timeline { with, before, below, after, limit, search } => {
                let limit = limit.unwrap_or(HISTORY_DEFAULT).min(HISTORY_MAX);
                let rows = Rows { before: *before, below: *below, after: *after };
                let items = self.timeline(with.as_deref(), rows, limit, search.as_deref())?;
                if matches!(query, Query::Timeline { .. }) {
                    return Ok(Response::Timeline { items });
                }
                Ok(Response::History { messages: items.into_iter().map(plain_message).collect() })
            }
            Query::Message { id } => {
                let entry = self.core.store.message(&self.resolve_message(id)?)?;
                let entry = entry.ok_or_else(no_such_message)?;
                if self.core.groups.get(&entry.contact).is_some()
                    && let Some(item) = self.item(&entry.message_id)?
                {
                    return Ok(Response::Message { message: Box::new(item.message) });
                }
                let mut message = self.history_line(&entry)?;
                message.evidence = self.all_evidence(&entry)?;
                Ok(Response::Message { message: Box::new(message) })
            }
            Query::Item { id } => {
                let entry = self.resolve_entry(id)?;
                let mut item = self.render_item(&entry)?;
                item.message.evidence = self.all_evidence(&entry.message)?;
                item.readers = self.reader_lines(&entry)?;
                item.protection = self.protection_of(&item, &entry).map(Box::new);
                Ok(Response::Item { item: Box::new(item) })
            }
            Query::Conversations => {
                Ok(Response::Conversations { conversations: self.conversation_lines()? })
            }
            Query::Conversation { who } => {
                let party = self.resolve_conversation(who)?;
                Ok(Response::Conversation { conversation: self.conversation_line(&party)? })
            }
            Query::Files { with, before, limit } => {
                let limit = limit.unwrap_or(HISTORY_DEFAULT).min(HISTORY_MAX);
                let entries = match with.as_deref() {
                    Some(tortalk_api::protocol::ALL_CHATS) => {
                        self.core.store.files_everywhere(*before, limit)?
                    }
                    who => {
                        let with = who.map(|who| self.resolve_conversation(who)).transpose()?;
                        self.core.store.files(with.as_ref(), *before, limit)?
                    }
                };
                let items = entries.iter().map(|entry| self.render_item(entry));
                Ok(Response::Timeline { items: items.collect::<Result<_, _>>()? })
            }
            Query::DirectLinks => Ok(Response::DirectLinks { links: self.direct_links()? }),
            Query::DirectLink { who } => {
                let identity = self.resolve_identity(who)?;
                self.core.contact(&identity)?.ok_or_else(not_a_contact)?;
                Ok(Response::DirectLink { link: self.direct_link(&identity)? })
            }
            Query::Storage => Ok(self.storage(false)?),
            Query::AllStorage => Ok(self.storage(true)?),
            Query::Media { with, section, before, limit } => {
                let page = (*before, limit.unwrap_or(HISTORY_DEFAULT).min(HISTORY_MAX));
                Ok(Response::Timeline { items: self.media(with, *section, page)? })
            }
            Query::Album { id } => Ok(Response::Timeline { items: self.album(id)? }),
            Query::ItemAt { with, at } => Ok(self.item_at(with, *at)?),
            Query::IdentifyFile { data } => Ok(crate::media::identify_file(data)?),
            Query::Avatar { who } => Ok(self.read_avatar(who)?),
            Query::CompleteMention { group, text, cursor } => {
                Ok(self.complete_mention(group, text, *cursor)?)
            }
            Query::CompleteEmoji { text } => {
                Ok(Response::Emoji(crate::markup::complete_emoji(text)))
            }
            Query::Diagnose
            | Query::LoginPage
            | Query::RelayOperators
            | Query::Kept { .. }
            | Query::Settings
            | Query::SettingValues
            | Query::UnsavedSettings
            | Query::Safety => self.driver.handle_request(&mut self.core, request),
        }
    }

    fn status(&mut self) -> Result<Response, QueryError> {
        let nearby = self.core.nearby();
        let contacts_linked = nearby.iter().filter(|person| person.contact).count();
        let accepted =
            |contact: &&tortalk_mesh::Contact| contact.standing == ContactStatus::Accepted;
        let contacts = self.core.contacts()?.all().iter().filter(accepted).count();
        let unread = self.core.store.unread()?.into_iter().map(|(_, count)| count).sum();
        let mut carried = CarriedLine::default();
        for of_giver in self.core.store.carried()? {
            carried.envelopes += of_giver.envelopes;
            carried.bytes += of_giver.bytes;
        }
        let mut status = Status {
            version: env!("CARGO_PKG_VERSION").to_owned(),
            pid: 0,
            name: self.core.config.name.clone(),
            identity: self.me().to_string(),
            instance: self.core.config.instance_id.to_string(),
            port: 0,
            visibility: visible(self.core.config.visibility),
            profile: String::new(),
            started_at: 0,
            now: self.driver.now().wall.0,
            contacts,
            contacts_linked,
            strangers_linked: nearby.len() - contacts_linked,
            unread,
            carried,
            waiting: self.core.store.waiting()?,
            store_failed: self.core.state.failure().map(str::to_owned),
            elsewhere: self.core.mesh.elsewhere().map(crate::restore::elsewhere_to_protocol),
            recovery: (!self.is_linked_device()).then(|| self.driver.keys().has_recovery()),
            relays: Vec::new(),
        };
        self.driver.complete_status(&self.core, &mut status)?;
        Ok(Response::Status(Box::new(status)))
    }

    fn address(&self) -> Result<Response, StoreError> {
        let identity = self.me();
        let (invite, suffix) = self.shared_invite()?;
        let named = invite.relays().iter().map(crate::relays::format_relay_address).collect();
        let lacks = self.driver.relays_missing_from_invite(invite.relays());
        Ok(Response::Address(Address {
            address: invite.to_text() + &suffix,
            bare: Invite::Bare { identity }.to_text(),
            identity: identity.to_string(),
            relays: named,
            lacks,
        }))
    }

    /// The state machine receives the new mailbox immediately afterwards.
    // req: REQ-37
    fn renew_address(&mut self) -> Result<Response, QueryError> {
        self.driver.keys().renew_address(&mut *self.entropy).map_err(|error| {
            let message = format!("the invite was not replaced: {error}");
            QueryError::Refused(RequestError::new(ErrorKind::KeysFailed, message))
        })?;
        self.reload_keyring();
        self.key_schedule.renewed();
        Ok(self.address()?)
    }

    fn own_card(&self) -> Result<Response, QueryError> {
        let cards = self.core.store.own_cards()?.ok_or_else(|| {
            let message = "your contact card is not ready yet: try again in a moment";
            QueryError::Refused(RequestError::new(ErrorKind::Other, message))
        })?;
        let of_person = self.core.mesh.endpoint_card(&self.me());
        let contact = of_person.map_or(cards.1, |card| card.as_bytes().to_vec());
        Ok(Response::OwnCard(OwnCard { card: BASE64.encode(&contact) }))
    }

    fn successor(&mut self, who: &str) -> Result<Response, QueryError> {
        let identity = self.resolve_identity(who)?;
        let contacts = self.core.contacts()?;
        let current =
            current_contact(identity, |one| contacts.get(one)).ok_or_else(not_a_contact)?.identity;
        Ok(Response::Contact { contact: self.contact_line(&current)?.ok_or_else(not_a_contact)? })
    }

    fn safety_number(&mut self, who: &str) -> Result<Response, QueryError> {
        let (identity, me) = (self.resolve_identity(who)?, self.me());
        if identity == me {
            let message = "this is your own identity: a safety number needs two people";
            return Err(QueryError::Refused(RequestError::new(ErrorKind::Yourself, message)));
        }
        let verified = self.core.contact(&identity)?.is_some_and(|contact| contact.verified);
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
        Response::Nearby { people: self.core.nearby().into_iter().map(line).collect() }
    }

    fn chats(&mut self) -> Result<Response, QueryError> {
        let mut newest = self.core.store.newest()?;
        newest.retain(|last| self.core.groups.get(&last.contact).is_none());
        let greeting = self.core.keyring.recovery.greeting.clone();
        let contacts = self.core.contacts()?.all().iter();
        let names: BTreeMap<IdentityKey, &str> =
            contacts.map(|contact| (contact.identity, contact.name.as_str())).collect();
        let line = |entry: &HistoryEntry| {
            let name = names.get(&entry.contact).map(|name| (*name).to_owned());
            let name = name.unwrap_or_else(|| crate::render::stranger_name(&entry.contact));
            let mut last = crate::render::history_line(entry, name, &greeting);
            last.text = last.text.as_deref().map(preview);
            ChatLine { identity: last.identity.clone(), last }
        };
        Ok(Response::Chats { chats: newest.iter().map(line).collect() })
    }

    fn timeline(
        &mut self,
        with: Option<&str>,
        rows: Rows,
        limit: usize,
        search: Option<&str>,
    ) -> Result<Vec<TimelineItem>, QueryError> {
        if rows.below.is_some() && rows.after.is_some() {
            let message = "`below` and `after` use different sort orders: give only one of them";
            return Err(QueryError::Refused(RequestError::new(ErrorKind::BadRequest, message)));
        }
        let is_everywhere = with == Some(tortalk_api::protocol::ALL_CHATS);
        let with = with
            .filter(|_| !is_everywhere)
            .map(|who| self.resolve_conversation(who))
            .transpose()?;
        let mut entries = match search {
            None if is_everywhere => self.core.store.timeline_everywhere(rows, limit)?,
            None => self.core.store.timeline(with.as_ref(), rows, limit)?,
            Some(words) if with.is_none() && !is_everywhere => {
                self.core.store.search_timeline(words, None, rows, limit)?
            }
            Some(words) => self.search_with_mentions(words, with.as_ref(), rows, limit)?,
        };
        // Truncate at the end where the next page begins.
        let forward = rows.is_forward();
        let tells_places = with.is_some() && rows.after.is_some();
        if forward {
            entries.reverse();
        }
        let mut items = self.render_page(&entries)?;
        if tells_places {
            for (item, entry) in items.iter_mut().zip(&entries) {
                let above = self.core.store.predecessor_of(&entry.message)?;
                item.message.under = Some(above.unwrap_or(0));
            }
        }
        if forward {
            items.reverse();
        }
        Ok(items)
    }

    /// Renders entries until their texts exceed the limit of a response.
    pub(crate) fn render_page(
        &mut self,
        entries: &[TimelineEntry],
    ) -> Result<Vec<TimelineItem>, StoreError> {
        let (mut items, mut bytes) = (Vec::new(), 0);
        for entry in entries {
            let item = self.render_item(entry)?;
            bytes += item.message.text.as_ref().map_or(0, String::len);
            if bytes > HISTORY_BYTES_MAX && !items.is_empty() {
                break;
            }
            items.push(item);
        }
        Ok(items)
    }

    /// Returns a message's stored evidence and the relays that have no room for it, oldest first.
    fn all_evidence(&mut self, entry: &HistoryEntry) -> Result<Vec<EvidenceLine>, StoreError> {
        let mut lines = self.evidence_lines(entry)?;
        lines.extend(self.place_lines(entry)?);
        for (relay, at) in
            self.core.mesh.relays_without_room(&entry.message_id, &self.core.store)?
        {
            let (kind, peer) = ("no_room".to_owned(), Some(relay.to_string()));
            lines.push(EvidenceLine { kind, at: at.0, peer, name: None });
        }
        lines.sort_by_key(|line| line.at);
        Ok(lines)
    }

    fn history_line(&mut self, entry: &HistoryEntry) -> Result<MessageLine, StoreError> {
        let name = self.core.name_of(&entry.contact)?;
        Ok(crate::render::history_line(entry, name, &self.core.keyring.recovery.greeting))
    }

    fn me(&self) -> IdentityKey {
        self.core.mesh.person()
    }
}

/// Reduces an item to the terms of `history`, in which a caption must not pass for a whole message.
fn plain_message(item: TimelineItem) -> MessageLine {
    let text = item.message.text.filter(|_| item.file.is_none());
    MessageLine { text, ..item.message }
}

fn not_a_contact() -> QueryError {
    let message = "this person is not a contact yet: add them first";
    QueryError::Refused(RequestError::new(ErrorKind::NotAContact, message))
}
