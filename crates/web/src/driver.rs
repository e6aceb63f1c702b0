//! The page's implementation of [`Driver`] and [`Host`].

use std::collections::VecDeque;
use std::sync::Arc;

use tortalk_api::event::{EventLine, NodeEvent};
use tortalk_api::protocol::{
    ContactRelay, ErrorKind, RelayLine, RelayOperator, RelayState, Request, RequestError, Response,
    Status,
};
use tortalk_engine::files::TransferUpdate;
use tortalk_engine::settings::{change_of, command_for, configure, mesh_config};
use tortalk_engine::{
    ClientId, Core, Driver, EngineInput, Host, NetworkState, QueryError, format_authority,
    format_relay_address,
};
use tortalk_keys::acquaintance::Acquaintances;
use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_link::LinkSelf;
use tortalk_mesh::{
    Access, Command, Dial, LinkAction, MeshConfig, OnionDial, Read as _, RelayAction, Visibility,
};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::INVITE_RELAYS_MAX;
use tortalk_model::{InstanceId, MailboxKey, MonoMillis, Now, RelayKey};
use tortalk_profile::KeySet;
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::Timing;
use tortalk_settings::{Change, Value};
use tortalk_sqlite::SqliteError;
use tortalk_store::{Store, StoreError};

use crate::calls::Calls;
use crate::files::Files;
use crate::gateway::GatewayAddress;
use crate::io::{Io, Reply};
use crate::links::Links;
use crate::push::PushSetting;
use crate::relays::Relays;
use crate::settings::SettingsFile;
use crate::{Output, Records, SocketId};

/// The page is its engine's only client.
pub(crate) const CLIENT: ClientId = ClientId::new(0);
/// The longest note of the front end.
const NOTE_BYTES_MAX: usize = 256 * 1024;
/// The keys that `set` accepts. The others have no effect in a page, or a request of their own.
pub(crate) const SETTABLE_KEYS: [&str; 7] = [
    "messages.read_receipts",
    "network.carry_for_everyone",
    "network.through_neighbours",
    "files.auto_download",
    "groups.member_requests",
    "groups.storage_mib",
    "groups.total_storage_mib",
];

/// The inputs that wait for the engine.
pub(crate) type Inputs = VecDeque<EngineInput<Reply>>;

pub(crate) struct PageDriver {
    io: Io,
    records: Records,
    keys: KeySet,
    inputs: Inputs,
    links: Links,
    pub(crate) relays: Relays,
    pub(crate) push: Option<PushSetting>,
    /// The state at the last check for a change.
    network: NetworkState,
    /// Earlier requests to try again are ignored, to spare the relays.
    next_try_again: MonoMillis,
    pub(crate) settings: SettingsFile,
    pub(crate) files: Files,
    pub(crate) calls: Calls,
    pub(crate) takes_calls: bool,
}

impl PageDriver {
    pub(crate) fn new(
        io: &Io,
        records: &Records,
        (keys, store): (KeySet, &Store),
        settings: SettingsFile,
    ) -> (Self, MeshConfig) {
        let instance_id = InstanceId::from_bytes(entropy::array(&mut OsEntropy));
        let (keyring, values) = (keys.keyring(store.store_id()), &settings.values);
        let me = LinkSelf { identity: keyring.identity, device_id: keyring.device_id, instance_id };
        let (relays, configured) = settings.relay_addresses();
        let awaits_relays = relays.len() < configured;
        let config = MeshConfig { awaits_relays, relays, ..mesh_config(values, instance_id) };
        let driver = Self {
            io: io.clone(),
            records: records.clone(),
            keys,
            inputs: Inputs::new(),
            links: Links::new(io, me),
            relays: Relays::new(io),
            push: PushSetting::load(records),
            network: NetworkState::default(),
            next_try_again: MonoMillis(0),
            files: Files::new(io, settings.extra.auto_download),
            settings,
            calls: Calls::new(io.separate()),
            takes_calls: false,
        };
        (driver, config)
    }

    pub(crate) fn set_gateway(&mut self, address: Option<GatewayAddress>) {
        self.links.set_gateway(address, &mut self.inputs);
    }

    pub(crate) fn submit(&mut self, request: Request, reply: Reply) {
        if let Some((request, reply)) = self.files.submit(request, reply, &mut self.inputs) {
            self.inputs.push_back(EngineInput::Request(CLIENT, Box::new(request), reply));
        }
    }

    pub(crate) fn on_message(&mut self, socket: SocketId, message: Option<&[u8]>) {
        self.links.on_message(socket, message, &mut self.inputs);
        self.relays.on_message(socket, message, &mut self.settings, &mut self.inputs);
        self.files.on_message(socket, message);
    }

    pub(crate) fn wake(&mut self) {
        self.links.wake();
        self.relays.wake();
    }

    /// Lets every part check its timers and act on what the engine has done.
    pub(crate) fn poll(&mut self) {
        self.files.answer_requests(&mut self.inputs);
        self.calls.exchange(&mut self.links, &mut self.inputs);
        // Without storage, nothing could be received or acknowledged.
        if !self.records.is_failing() {
            self.relays.poll(&self.settings, &mut self.inputs);
            self.files.poll(&mut self.links, &self.settings, &mut self.inputs);
            self.links.poll(&mut self.inputs);
        }
    }

    pub(crate) fn has_inputs(&self) -> bool {
        !self.inputs.is_empty()
    }

    /// Returns the configured and the adopted relays.
    pub(crate) fn own_relays(
        &self,
        core: &Core,
    ) -> Result<Vec<(RelayLine, Authority)>, StoreError> {
        let line = |url, authority: &Authority, adopted| {
            let state = self.relays.state(authority).unwrap_or(RelayState::Connecting);
            let reason = self.relays.refusal(authority).filter(|_| state != RelayState::Up);
            (RelayLine { url, state, reason, adopted }, authority.clone())
        };
        let own = self.settings.relays.iter();
        let mut own: Vec<_> =
            own.map(|own| line(own.url.to_string(), &own.authority, false)).collect();
        for relay in &core.store().adopted_relays()? {
            // Invites can give several keys for one address.
            let url = format_relay_address(relay);
            if own.iter().all(|(listed, _)| listed.url != url) {
                own.push(line(url, &relay.authority(), true));
            }
        }
        Ok(own)
    }

    /// Tells the relays' sessions which mailboxes have a subscription now.
    pub(crate) fn assign_push(&mut self, core: &Core) -> Result<(), StoreError> {
        let own = if self.push.is_some() { self.own_relays(core)? } else { Vec::new() };
        let borrowed = core.group_relays().map(|one| format_relay_address(&one.address));
        let relays = own.iter().map(|(_, authority)| format_authority(authority)).chain(borrowed);
        self.relays.subscriptions = self
            .push
            .as_mut()
            .map(|push| push.assign(core, relays, &self.records))
            .unwrap_or_default();
        Ok(())
    }

    fn relay_operators(&self, core: &Core) -> Result<Response, StoreError> {
        let operators = self.own_relays(core)?.into_iter().filter_map(|(line, authority)| {
            let (known, mut operator) = (
                self.relays.session(&authority)?.channel.operator.clone(),
                RelayOperator::default(),
            );
            operator.moved_to = tortalk_relay_client::new_address(&known, &authority);
            (operator.url, operator.contact, operator.terms) =
                (line.url, known.contact, known.terms);
            Some(operator)
        });
        Ok(Response::RelayOperators { operators: operators.collect() })
    }

    fn note(&self, key: &str, text: Option<&str>) -> Result<Response, RequestError> {
        let failed = |why: String| RequestError::new(ErrorKind::NoteFailed, why);
        let name = format!("kept/{}", key.replace('.', "-"));
        let Some(text) = text else {
            let bytes =
                self.records.get(&name).map_err(|_| failed("the note is damaged".into()))?;
            let text = bytes.map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
            return Ok(Response::Kept { text });
        };
        if text.len() > NOTE_BYTES_MAX {
            return Err(RequestError::new(ErrorKind::TextTooLong, "the note is too long"));
        }
        let bytes = Some(text.as_bytes()).filter(|bytes| !bytes.is_empty());
        self.records.put(&name, bytes).map_err(|error| failed(error.to_string()))?;
        Ok(Response::Done {})
    }

    fn try_again(&mut self) -> Response {
        let now = self.io.now().mono;
        if now >= self.next_try_again {
            self.next_try_again = now + Timing::DEFAULT.backoff_min;
            self.wake();
        }
        Response::Done {}
    }

    fn settings_response(&self) -> Response {
        Response::Settings(Box::new(self.settings.line()))
    }

    /// Stores a change and puts it into effect.
    fn apply_change(&mut self, core: &mut Core, change: &Change) -> Result<Response, RequestError> {
        // The state machine already has the change, even if it cannot be stored.
        configure(core.config_mut(), change, &self.settings.check(change)?);
        self.settings.change(change)?;
        self.files.set_auto_download(self.settings.extra.auto_download);
        Ok(self.settings_response())
    }
}

impl Host for PageDriver {
    type SettingsChange = Change;

    fn plan_change(&self, request: &Request) -> Result<Option<(Command, Change)>, RequestError> {
        let Request::Set { key, .. } = request else { return Ok(None) };
        if !SETTABLE_KEYS.contains(&key.as_str()) {
            let message = "a web page cannot change this setting";
            return Err(RequestError::new(ErrorKind::BadSetting, message));
        }
        let change = change_of(request)?;
        Ok(command_for(&change, &self.settings.check(&change)?).map(|command| (command, change)))
    }

    fn finish_settings_change(
        &mut self,
        core: &mut Core,
        change: Change,
    ) -> Result<Response, RequestError> {
        self.apply_change(core, &change)
    }

    fn save_name(&mut self, name: String) -> Result<(), RequestError> {
        self.settings.set_name(name)
    }

    fn save_visibility(&mut self, visibility: Visibility) -> Result<(), RequestError> {
        let text = match visibility {
            Visibility::Everyone => "everyone",
            Visibility::Contacts => "contacts",
            Visibility::Nobody => "nobody",
        };
        self.settings.set("network", "visibility", Value::Text(text.to_owned()))
    }

    fn handle_request(
        &mut self,
        core: &mut Core,
        request: &Request,
    ) -> Result<Response, QueryError> {
        let response = match request {
            Request::Keep { key, text } => self.note(key, Some(text)),
            Request::Kept { key } => self.note(key, None),
            Request::RelayOperators => Ok(self.relay_operators(core)?),
            Request::TryAgain => Ok(self.try_again()),
            Request::Settings => Ok(self.settings_response()),
            Request::SettingValues => Ok(self.settings.setting_values()),
            Request::Set { .. } | Request::AddRelay { .. } | Request::RemoveRelay { .. } => {
                change_of(request).and_then(|change| self.apply_change(core, &change))
            }
            _ => return Err(QueryError::unsupported()),
        };
        response.map_err(QueryError::Refused)
    }

    fn complete_status(&self, core: &Core, status: &mut Status) -> Result<(), StoreError> {
        status.relays = self.network_state(core)?.own_relays;
        Ok(())
    }

    fn network_state(&self, core: &Core) -> Result<NetworkState, StoreError> {
        let own = Vec::from_iter(self.own_relays(core)?.into_iter().map(|(line, _)| line));
        let mut state = NetworkState::default();
        let borrowed = core.group_relays().map(|one| self.group_relay_status(core, &one.address));
        let mut hosts = own.iter().map(|line| line.state).chain(borrowed.map(|line| line.state));
        state.is_offline = !self.links.has_joined() && hosts.all(|state| state != RelayState::Up);
        (state.needs_relays, state.own_relays) = (!self.links.has_gateway(), own);
        Ok(state)
    }

    fn take_network_change(&mut self, core: &Core) -> bool {
        let state = self.network_state(core).unwrap_or_default();
        core::mem::replace(&mut self.network, state) != self.network
    }

    fn record_relay_state(
        &mut self,
        _: &Core,
        relay: &RelayKey,
        state: RelayState,
    ) -> Option<NodeEvent> {
        self.relays.record_state(relay, state).then_some(NodeEvent::ContactRelay {})
    }

    fn contact_relay_status(&self, _: &Core, relay: &RelayAddress) -> ContactRelay {
        ContactRelay::new(format_relay_address(relay), self.relays.state(&relay.authority()), None)
    }

    fn has_configured_relay(&self, address: &str) -> bool {
        self.settings.lists_relay(address)
    }

    fn relay_url(&self, relay: &RelayKey) -> Option<String> {
        self.settings.relay(relay).map(|own| own.url.to_string())
    }

    fn relays_missing_from_invite(&self, named: &[RelayAddress]) -> Vec<String> {
        let own = self.settings.relays.iter();
        let missing =
            own.filter(|own| named.iter().all(|relay| relay.authority() != own.authority));
        let room = INVITE_RELAYS_MAX.saturating_sub(named.len());
        missing.take(room).map(|own| own.url.to_string()).collect()
    }

    fn pool_terms(&self) -> Option<tortalk_mesh::PoolTerms> {
        self.settings.extra.carry_for_everyone.then(Default::default)
    }

    /// A restored profile may have sharing on, but a page cannot dial for others.
    fn errand_terms(&self) -> tortalk_mesh::errand_io::ErrandTerms {
        let mut terms = tortalk_engine::settings::errand_terms(&self.settings.extra);
        terms.uplink = None;
        terms
    }

    fn group_settings(&self) -> tortalk_engine::settings::GroupSettings {
        (&self.settings.extra).into()
    }

    fn takes_calls(&self) -> bool {
        self.takes_calls
    }

    fn has_push(&self) -> bool {
        self.push.is_some()
    }

    fn has_page_at(&self, relay: &RelayAddress) -> bool {
        self.relays
            .session(&relay.authority())
            .is_some_and(|session| session.channel.operator.has_page)
    }

    fn is_web_page(&self) -> bool {
        true
    }
}

impl Driver for PageDriver {
    type Responder = Reply;

    fn now(&self) -> Now {
        self.io.now()
    }

    fn entropy(&mut self) -> Box<dyn Entropy + Send> {
        Box::new(OsEntropy)
    }

    fn keys(&mut self) -> &mut KeySet {
        &mut self.keys
    }

    /// A page cannot tell that its storage was copied, but this differs from a restored profile's.
    fn location(&self) -> Option<Vec<u8>> {
        Some(b"browser".to_vec())
    }

    fn next_input(&mut self, _: &Core) -> Option<EngineInput<Reply>> {
        self.inputs.pop_front()
    }

    fn commit(&mut self, store: &mut Store) -> Result<(), StoreError> {
        if self.records.is_failing() {
            return Err(StoreError::Fault(SqliteError::Full));
        }
        store.commit()
    }

    fn apply_links(&mut self, actions: Vec<LinkAction>) {
        actions.into_iter().for_each(|action| self.links.apply(action, &mut self.inputs));
    }

    fn apply_relays(&mut self, actions: Vec<RelayAction>) {
        actions.into_iter().for_each(|action| self.relays.apply(action));
    }

    fn set_intro_mailbox(&mut self, mailbox: MailboxKey) {
        self.relays.router.set_intro_mailbox(mailbox);
    }

    fn disconnect_relays(&mut self) {
        self.relays.disconnect_all();
        self.inputs.retain(|input| !matches!(input, EngineInput::Relay { .. }));
    }

    fn dial(&mut self, dial: Dial) {
        self.links.dial(dial, &mut self.inputs);
    }

    /// Never called, because the engine is never told that Tor works.
    fn dial_onion(&mut self, _: OnionDial) {}

    fn set_acquaintances(&mut self, acquaintances: Arc<Acquaintances>) {
        self.links.acquaintances = acquaintances;
    }

    fn set_onion_access(&mut self, _: Access) {}

    fn serve_pool(&mut self, is_served: bool) {
        self.links.serves_pool = is_served;
    }

    fn dial_pool(&mut self, address: core::net::SocketAddr) {
        self.links.dial_pool(address);
    }

    fn send_beacon(&mut self) {
        self.links.send_beacon();
    }

    fn update_transfers(&mut self, updates: Vec<TransferUpdate>) {
        self.files.update(&updates);
    }

    fn order_call(&mut self, order: tortalk_call::Order) {
        self.calls.orders.push(order);
    }

    fn emit(&mut self, event: EventLine) {
        self.io.output(Output::Line(event.to_line()));
    }
}
