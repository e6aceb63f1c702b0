//! The node as a conformance target.

mod actions;
mod calls;
mod devices;
mod files;
mod groups;

use std::fs;
use std::path::{Path, PathBuf};

use data_encoding::{BASE64, HEXLOWER};
use serde_json::{Value, json};
use tokio::signal::unix::{SignalKind, signal};
use tortalk_node::control::protocol::{
    ErrorKind, MessageLine, Request, RequestError, RequestedLine, Response, Status,
};
use tortalk_node::entropy::OsEntropy;

use tortalk_node::profile::{self, Argon2Cost, NewProfile, PersonSeeds, Profile};
use tortalk_node::{Clock, Control, Handle, Network, Node, NodeOptions, SETTINGS_FILE, UnixMillis};

use crate::Failure;
use crate::channel::{self, Target};
use crate::protocol::{ControlError, ControlRequest, ControlResult, Hex32};

/// Name for a contact that was added without one.
const DEFAULT_CONTACT_NAME: &str = "Added";

/// Runs a node until it receives a termination signal.
///
/// # Errors
///
/// Any fatal error, with a one-line message.
pub(crate) async fn run(profile: &Path, cards: &Path, control: &Path) -> Result<(), Failure> {
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    // The socket must exist before the node accepts its first connection.
    let listener = channel::listen(control)?;
    let places = NodePaths { profile: profile.to_owned(), cards: cards.to_owned() };
    let fresh = !profile::exists(profile);
    if fresh {
        places.create_profile(None).await?;
    }
    let clock = Clock::system();
    let node = places.start(&clock).await?;
    let mut person = NodeTarget { places, clock, node, fresh };
    tokio::select! {
        served = channel::serve(listener, &mut person) => served?,
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
    }
    Ok(person.node.stop().await?)
}

/// The profile and card directories.
struct NodePaths {
    profile: PathBuf,
    cards: PathBuf,
}

impl NodePaths {
    fn create_empty_profile(&self, person: Option<&PersonSeeds>) -> Result<Profile, Failure> {
        let cost = Argon2Cost::DEFAULT;
        let new = NewProfile { dir: &self.profile, name: "Target", passphrase: None, cost, person };
        Ok(profile::create(&new, now(), &mut OsEntropy)?)
    }

    /// Creates a profile with its accepted and blocked contacts.
    async fn create_profile(&self, person: Option<&PersonSeeds>) -> Result<(), Failure> {
        let profile = self.create_empty_profile(person)?;
        let options =
            NodeOptions { network: Network::Off, control: Control::Off, ..NodeOptions::default() };
        let node = Node::start(profile, options).await?;
        let met = self.import_contacts(&node.handle()).await;
        node.stop().await?;
        met
    }

    /// Adds the contacts, blocked ones first, because blocking obliges a node to send a new card to
    /// every contact.
    async fn import_contacts(&self, handle: &Handle) -> Result<(), Failure> {
        let blocked = fs::read_to_string(self.cards.join("blocked.txt"))?;
        let mut cards = Vec::new();
        for entry in fs::read_dir(&self.cards)? {
            let path = entry?.path();
            if path.extension().is_some_and(|end| end == "card") {
                let card = fs::read_to_string(&path)?;
                // The identity key follows the format and kind bytes.
                let bytes = BASE64.decode(card.trim().as_bytes())?;
                let who = HEXLOWER.encode(bytes.get(2..34).ok_or("not a valid card")?);
                let is_blocked = blocked.lines().any(|line| line == who);
                cards.push((!is_blocked, who, card));
            }
        }
        cards.sort();
        for (is_welcome, who, card) in cards {
            handle.request(Request::Import { card, name: String::new() }).await?;
            if !is_welcome {
                handle.request(Request::Block { who }).await?;
            }
        }
        Ok(())
    }

    async fn start(&self, clock: &Clock) -> Result<Node, Failure> {
        let profile: Profile = profile::open(&self.profile, None)?;
        let control = Control::Off;
        let options = NodeOptions { control, clock: clock.clone(), ..NodeOptions::default() };
        Ok(Node::start(profile, options).await?)
    }

    /// Removes everything but the settings.
    fn clear(&self) -> std::io::Result<()> {
        for entry in fs::read_dir(&self.profile)? {
            let entry = entry?;
            if entry.file_type()?.is_dir() {
                fs::remove_dir_all(entry.path())?;
            } else if entry.file_name() != SETTINGS_FILE {
                fs::remove_file(entry.path())?;
            }
        }
        Ok(())
    }
}

/// Returns the system time, for use before the node exists.
fn now() -> UnixMillis {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    UnixMillis(since.map_or(0, |since| u64::try_from(since.as_millis()).unwrap_or(u64::MAX)))
}

/// A node together with its simulated user.
struct NodeTarget {
    places: NodePaths,
    clock: Clock,
    node: Node,
    /// True if the profile was created at this start and is still unused.
    fresh: bool,
}

impl Target for NodeTarget {
    async fn handle_request(&mut self, ask: ControlRequest) -> ControlResult {
        match ask {
            ControlRequest::Hello => {
                let status = self.status().await?;
                let (name, role) = ("tortalk", "node");
                return Ok(json!({"name": name, "version": status.version, "role": role,
                    "identity": status.identity}));
            }
            ControlRequest::IdentityImport { seed, intro, contact, sealing } => {
                return self.replace_identity(&[seed, intro, contact, sealing]).await;
            }
            _ => self.fresh = false,
        }
        match ask {
            ControlRequest::ClockSet { unix_ms } => {
                self.clock.set_wall(UnixMillis(unix_ms));
                self.caught_up().await
            }
            ControlRequest::ClockAdvance { ms } => {
                self.clock.advance(ms);
                self.caught_up().await
            }
            ControlRequest::CardExport => match self.request(Request::OwnCard).await? {
                Response::OwnCard(own) => Ok(json!({"card": hex(&own.card)?})),
                _ => Err(ControlError::Unsupported),
            },
            ControlRequest::ContactsAdd { invite, text } => {
                let name = DEFAULT_CONTACT_NAME.to_owned();
                self.execute(Request::Add { address: invite, name, text }).await
            }
            ControlRequest::InviteOpen => match self.request(Request::OpenInvite).await? {
                Response::TorInvite(invite) => Ok(json!({"invite": invite.address})),
                _ => Err(ControlError::Unsupported),
            },
            ControlRequest::ContactsImport { card } => {
                let bytes = HEXLOWER.decode(card.as_bytes());
                let bytes = bytes.map_err(|error| ControlError::Refused(error.to_string()))?;
                let card = BASE64.encode(&bytes);
                self.execute(Request::Import { card, name: String::new() }).await
            }
            ControlRequest::ContactsRemove { identity } => {
                self.execute(Request::Remove { who: identity }).await
            }
            ControlRequest::ContactsBlock { identity } => {
                self.execute(Request::Block { who: identity }).await
            }
            ControlRequest::ContactsUnblock { identity } => {
                self.execute(Request::Unblock { who: identity }).await
            }
            ControlRequest::RequestsList => self.requests().await,
            ControlRequest::RequestsAccept { identity } => {
                self.execute(Request::Accept { who: identity, name: String::new() }).await
            }
            ControlRequest::RequestsDecline { identity } => {
                self.execute(Request::Decline { who: identity }).await
            }
            ControlRequest::RequestsStuck { identity } => self.stuck_request(identity).await,
            ControlRequest::Send { identity, text } => {
                self.queue(Request::Send { to: identity, text }).await
            }
            ControlRequest::State { message_id } => self.state(message_id).await,
            ControlRequest::Cancel { message_id } => {
                self.execute(Request::Cancel { id: message_id }).await
            }
            ControlRequest::Inbox { identity } => self.inbox(identity).await,
            ControlRequest::Missing { identity } => {
                match self.request(Request::Contact { who: identity }).await? {
                    Response::Contact { contact } => Ok(json!({"count": contact.missing})),
                    _ => Err(ControlError::Unsupported),
                }
            }
            ControlRequest::Message { message_id } => self.message(message_id).await,
            ControlRequest::Read { message_id: id } => self.execute(Request::MarkRead { id }).await,
            ControlRequest::Reply { message_id: id, text } => {
                self.queue(Request::Reply { id, text }).await
            }
            ControlRequest::React { message_id: id, emoji } => {
                self.execute(Request::React { id, emoji }).await
            }
            ControlRequest::Edit { message_id: id, text } => {
                self.execute(Request::Edit { id, text }).await
            }
            ControlRequest::Delete { message_id, for_everyone } => {
                self.delete(message_id, for_everyone).await
            }
            ControlRequest::Timer { identity } => self.timer(identity).await,
            ControlRequest::TimerSet { identity: who, seconds } => {
                self.execute(Request::SetTimer { who, seconds }).await
            }
            ControlRequest::Avatar { identity: who } => {
                match self.request(Request::Avatar { who }).await? {
                    Response::FileData { data } => Ok(json!({ "picture": data })),
                    _ => Err(ControlError::Unsupported),
                }
            }
            ControlRequest::Bundle { folder } => self.execute(Request::Bundle { folder }).await,
            ControlRequest::AvatarSet { picture: data } => {
                self.execute(Request::SetAvatar { group: None, data }).await
            }
            ControlRequest::FileSend { identity, size } => self.send_file(identity, size).await,
            ControlRequest::FileFetch { message_id: id } => {
                self.execute(Request::StartFile { id, to: None }).await
            }
            ControlRequest::FileCancel { message_id: id } => {
                self.execute(Request::CancelFile { id }).await
            }
            ControlRequest::File { message_id } => self.file(message_id).await,
            ControlRequest::DirectConsent { identity: who, consent } => {
                self.execute(Request::SetDirectConsent { who, consent }).await
            }
            ControlRequest::DirectConnect { identity: who } => {
                self.execute(Request::Connect { who }).await
            }
            ControlRequest::Groups => self.groups().await,
            ControlRequest::Group { group } => self.group(group).await,
            ControlRequest::GroupCreate { identity } => self.create_group(identity).await,
            ControlRequest::GroupAccept { group } => self.accept_group(group).await,
            ControlRequest::GroupRemove { group, identity } => {
                self.remove_member(group, identity).await
            }
            ControlRequest::GroupLink { group, open } => self.group_link(group, open).await,
            ControlRequest::GroupJoin { link } => self.execute(Request::GroupJoin { link }).await,
            ControlRequest::GroupSend { group, text } => {
                self.queue(Request::Send { to: format!("group:{group}"), text }).await
            }
            ControlRequest::ContactsList => self.contacts().await,
            ControlRequest::Devices => self.devices().await,
            ControlRequest::DeviceOpen => self.open_device_link().await,
            ControlRequest::DeviceConfirm { digits } => {
                self.execute(Request::ConfirmDeviceLink { digits, replace: None }).await
            }
            ControlRequest::DeviceLink { code } => self.link_device(code).await,
            ControlRequest::DeviceUnlink { identity: device } => {
                self.execute(Request::Unlink { device }).await
            }
            ControlRequest::CallsTake => self.execute(Request::TakeCalls).await,
            ControlRequest::Call => self.call_state().await,
            ControlRequest::CallStart { identity: who } => {
                self.execute(Request::Call { who }).await
            }
            ControlRequest::CallAnswer => self.in_call(|call| Request::Answer { call }).await,
            ControlRequest::CallHangUp => self.in_call(|call| Request::HangUp { call }).await,
            ControlRequest::CallMute { muted: yes } => {
                self.in_call(|call| Request::Mute { call, yes }).await
            }
            ControlRequest::CallRecord { frame } => self.record(&frame).await,
            ControlRequest::CallPlayed => self.played().await,
            ControlRequest::Counters => self.counters().await,
            ControlRequest::Hello
            | ControlRequest::IdentityImport { .. }
            | ControlRequest::Unknown => Err(ControlError::Unsupported),
        }
    }
}

impl NodeTarget {
    /// Replaces the profile with a new identity, keeping nothing of the old one.
    async fn replace_identity(&mut self, seeds: &[Hex32; 4]) -> ControlResult {
        if !self.fresh {
            return Err(ControlError::Refused(
                "the node already has an identity that has been used".into(),
            ));
        }
        let failed = |error: Failure| ControlError::Refused(error.to_string());
        let [identity, intro, contact, sealing] = seeds.each_ref().map(|seed| seed.0);
        let seeds = PersonSeeds { identity, intro, contact, sealing };
        self.erase_profile().await.map_err(failed)?;
        self.places.create_profile(Some(&seeds)).await.map_err(failed)?;
        self.node = self.places.start(&self.clock).await.map_err(failed)?;
        self.fresh = false;
        Ok(json!({"identity": self.status().await?.identity}))
    }

    async fn erase_profile(&mut self) -> Result<(), Failure> {
        self.node.handle().stop();
        self.node.wait().await?;
        Ok(self.places.clear()?)
    }

    async fn request(&self, request: Request) -> Result<Response, ControlError> {
        self.node.handle().request(request).await.map_err(refusal)
    }

    async fn execute(&self, request: Request) -> ControlResult {
        self.request(request).await.map(|_| json!({}))
    }

    /// Executes a request that creates a message, and returns the message's id.
    async fn queue(&self, request: Request) -> ControlResult {
        match self.request(request).await? {
            Response::Queued(queued) => Ok(json!({"message_id": queued.message_id})),
            _ => Err(ControlError::Unsupported),
        }
    }

    async fn status(&self) -> Result<Box<Status>, ControlError> {
        match self.request(Request::Status).await? {
            Response::Status(status) => Ok(status),
            _ => Err(ControlError::Unsupported),
        }
    }

    /// Returns once all due work is done. Each request first brings the node up to the current
    /// time, and the node checks its keys after the first one.
    async fn caught_up(&self) -> ControlResult {
        self.status().await?;
        self.status().await?;
        Ok(json!({}))
    }

    async fn requests(&self) -> ControlResult {
        let Response::Requests { requests } = self.request(Request::Requests).await? else {
            return Err(ControlError::Unsupported);
        };
        let line = |line: &RequestedLine| {
            let RequestedLine { identity, own_name, text, .. } = line;
            json!({"identity": identity, "name": own_name, "text": text})
        };
        Ok(json!({"requests": requests.iter().map(line).collect::<Vec<Value>>()}))
    }

    async fn state(&self, message_id: String) -> ControlResult {
        let Response::Message { message } =
            self.request(Request::Message { id: message_id }).await?
        else {
            return Err(ControlError::Unsupported);
        };
        // Incoming messages have no delivery state.
        let state = message.state.ok_or(ControlError::Unknown)?;
        Ok(json!({"state": state, "handed": message.peers.unwrap_or(0)}))
    }

    async fn inbox(&self, identity: String) -> ControlResult {
        let with = Some(identity);
        let history = Request::History {
            with,
            before: None,
            below: None,
            after: None,
            limit: Some(500),
            search: None,
        };
        let Response::History { messages } = self.request(history).await? else {
            return Err(ControlError::Unsupported);
        };
        let came = messages.iter().rev().filter(|message| message.direction == "in");
        let line =
            |message: &MessageLine| json!({"message_id": message.message_id, "text": message.text});
        Ok(json!({"messages": came.map(line).collect::<Vec<Value>>()}))
    }

    async fn counters(&self) -> ControlResult {
        let status = self.status().await?;
        let Response::Requests { requests } = self.request(Request::Requests).await? else {
            return Err(ControlError::Unsupported);
        };
        Ok(json!({
            "links": status.contacts_linked + status.strangers_linked,
            "envelopes_carried": status.carried.envelopes,
            "carried_bytes": status.carried.bytes,
            "requests": requests.len(),
        }))
    }
}

/// Converts base64 to hex.
fn hex(base64: &str) -> Result<String, ControlError> {
    let bytes = BASE64.decode(base64.as_bytes());
    let bytes = bytes.map_err(|error| ControlError::Refused(error.to_string()))?;
    Ok(HEXLOWER.encode(&bytes))
}

fn refusal(error: RequestError) -> ControlError {
    match error.kind {
        ErrorKind::UnknownWho
        | ErrorKind::NotAContact
        | ErrorKind::NoSuchMessage
        | ErrorKind::NoSuchCall
        | ErrorKind::NoSuchRequest => ControlError::Unknown,
        _ => ControlError::Refused(error.message),
    }
}
