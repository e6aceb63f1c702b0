//! One user in the demo: a profile, a process and a control connection.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};

use tokio::process::{Child, Command};
use tokio::sync::mpsc::Receiver;
use tokio::time::timeout_at;
use tortalk_client::session::Session;
use tortalk_node::control::client::Client;
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ContactLine, DeliveryState, MessageLine, Request, Response, Status,
};
use tortalk_node::discovery::interfaces::{self, InterfaceKind};

/// Timeout for every step of the demo.
pub(super) const STEP_TIMEOUT: Duration = Duration::from_secs(20);

/// Returns settings that keep all traffic on this host. The loopback interface may be called `lo`,
/// `lo0` or something longer. If the system does not list it, the usual name is assumed.
fn settings() -> String {
    let mut all = interfaces::all().into_iter().flatten();
    let loopback = all.find(|found| found.kind == InterfaceKind::Loopback);
    let name = loopback.map_or_else(|| "lo".to_owned(), |found| found.name);
    format!("[network]\ninterfaces = [{name:?}]\nmdns = false\n")
}

/// A description of a failed check.
pub(crate) type Problem = String;

pub(crate) struct Actor {
    /// The name that the other users give this one.
    pub(crate) name: &'static str,
    /// The name in the user's own card, long enough not to occur anywhere by chance.
    pub(crate) full_name: String,
    dir: PathBuf,
    running: Option<Running>,
    /// Texts that this user's node has reported as received, across all restarts.
    pub(crate) shown: Vec<String>,
}

struct Running {
    process: Child,
    session: Session,
    events: Receiver<EventLine>,
}

impl Actor {
    /// Creates the profile without starting a node.
    pub(crate) async fn new(name: &'static str, folder: &Path) -> Result<Self, Problem> {
        let dir = folder.join(name);
        let full_name = format!("{name} from the demo, process {}", std::process::id());
        let mut init = program()?;
        let status = init.arg("--profile").arg(&dir).args(["init", "--name", &full_name]);
        let status = status.stdout(Stdio::null()).status().await;
        if !status.is_ok_and(|status| status.success()) {
            return Err(format!("cannot create {name}'s profile"));
        }
        std::fs::write(dir.join("settings.toml"), settings())
            .map_err(|error| format!("cannot write {name}'s settings: {error}"))?;
        Ok(Self { name, full_name, dir, running: None, shown: Vec::new() })
    }

    /// Appends to the settings of a stopped node.
    pub(crate) fn add_settings(&self, lines: &str) -> Result<(), Problem> {
        let path = self.dir.join("settings.toml");
        let problem = |error| format!("{}'s settings: {error}", self.name);
        let settings = std::fs::read_to_string(&path).map_err(problem)?;
        std::fs::write(&path, settings + lines).map_err(problem)
    }

    /// Starts the node and connects to it. Returns the time taken.
    pub(crate) async fn start(&mut self) -> Result<Duration, Problem> {
        let started = Instant::now();
        let mut run = program()?;
        run.arg("--profile").arg(&self.dir).arg("run");
        run.stdin(Stdio::null()).stdout(Stdio::null()).kill_on_drop(true);
        let process =
            run.spawn().map_err(|error| format!("cannot start {}: {error}", self.name))?;
        let deadline = started + STEP_TIMEOUT;
        let client = loop {
            match Client::connect(&self.dir).await {
                Ok(client) => break client,
                Err(error) if Instant::now() > deadline => {
                    return Err(format!("{}'s torTalk is not responding: {error}", self.name));
                }
                // The socket appearing is the only sign that the node is ready.
                Err(_) => tokio::time::sleep(Duration::from_millis(2)).await,
            }
        };
        let events = client.events().await.map_err(|error| format!("{}: {error}", self.name))?;
        self.running = Some(Running { process, session: Session::Running(client), events });
        Ok(started.elapsed())
    }

    /// Kills the process, like a power failure.
    pub(crate) async fn kill(&mut self) -> Result<(), Problem> {
        let mut running = self.running.take().ok_or("the process is not running")?;
        running.process.kill().await.map_err(|error| format!("{}: {error}", self.name))?;
        while let Some(line) = running.events.recv().await {
            self.record_event(&line);
        }
        Ok(())
    }

    pub(crate) async fn stop(&mut self) -> Result<(), Problem> {
        self.request(Request::Stop).await?;
        let mut running = self.running.take().ok_or("the process is not running")?;
        let ended = tokio::time::timeout(STEP_TIMEOUT, running.process.wait()).await;
        match ended {
            Ok(Ok(status)) if status.success() => Ok(()),
            Ok(_) => Err(format!("{}'s torTalk exited with an error", self.name)),
            Err(_) => Err(format!("{}'s torTalk did not exit", self.name)),
        }
    }

    pub(crate) async fn request(&mut self, request: Request) -> Result<Response, Problem> {
        self.session()?.request(request).await.map_err(|error| format!("{}: {error}", self.name))
    }

    pub(crate) fn session(&self) -> Result<&Session, Problem> {
        Ok(&self.running.as_ref().ok_or("the process is not running")?.session)
    }

    /// Sends a text to the contact named `to` and returns its message id.
    pub(crate) async fn send(&mut self, to: &str, text: &str) -> Result<String, Problem> {
        let request = Request::Send { to: to.to_owned(), text: text.to_owned() };
        match self.request(request).await? {
            Response::Queued(queued) => Ok(queued.message_id),
            _ => Err(format!("{}: a message was not queued", self.name)),
        }
    }

    /// Waits for the first matching event, recording all others.
    pub(crate) async fn wait_for(
        &mut self,
        what: &str,
        fits: impl Fn(&NodeEvent) -> bool,
    ) -> Result<NodeEvent, Problem> {
        let deadline = tokio::time::Instant::now() + STEP_TIMEOUT;
        loop {
            let running = self.running.as_mut().ok_or("the process is not running")?;
            let line = match timeout_at(deadline, running.events.recv()).await {
                Ok(Some(line)) => line,
                Ok(None) => return Err(format!("{}'s torTalk exited", self.name)),
                Err(_) => return Err(format!("{} timed out waiting for {what}", self.name)),
            };
            self.record_event(&line);
            if fits(&line.event) {
                return Ok(line.event);
            }
        }
    }

    /// Waits until all of these messages are in a state. It polls, so earlier events cannot be
    /// missed.
    pub(crate) async fn wait_for_states(
        &mut self,
        ids: &[String],
        wanted: DeliveryState,
    ) -> Result<(), Problem> {
        let what = format!("{} messages to be {wanted}", ids.len());
        let mut waiting: Vec<&String> = ids.iter().collect();
        let deadline = Instant::now() + STEP_TIMEOUT;
        loop {
            let Some(id) = waiting.last() else { return Ok(()) };
            let request = Request::Message { id: (*id).clone() };
            let Response::Message { message } = self.request(request).await? else {
                return Err(format!("{}: unexpected response to a message query", self.name));
            };
            if message.delivery_state() == Some(wanted) {
                waiting.pop();
                continue;
            }
            self.pause(deadline, &what).await?;
        }
    }

    /// Waits until `count` matching messages are stored.
    pub(crate) async fn wait_for_stored(
        &mut self,
        from: &str,
        count: usize,
        fits: impl Fn(&str) -> bool,
    ) -> Result<(), Problem> {
        let deadline = Instant::now() + STEP_TIMEOUT;
        loop {
            let there = self.history(from).await?;
            let texts = there.iter().filter_map(|message| message.text.as_deref());
            if texts.filter(|text| fits(text)).count() >= count {
                return Ok(());
            }
            self.pause(deadline, &format!("{count} messages from {from}")).await?;
        }
    }

    /// Waits for this contact's card, which is needed to write to them.
    pub(crate) async fn wait_for_card_of(&mut self, who: &str) -> Result<(), Problem> {
        self.wait_for_contact(who, "a card", |contact| contact.has_card).await
    }

    /// Waits until this contact's card names at least this many relays.
    pub(crate) async fn wait_for_relays_of(
        &mut self,
        who: &str,
        relays: usize,
    ) -> Result<(), Problem> {
        self.wait_for_contact(who, "a card with a relay", |contact| contact.relays >= relays).await
    }

    async fn wait_for_contact(
        &mut self,
        who: &str,
        what: &str,
        fits: impl Fn(&ContactLine) -> bool,
    ) -> Result<(), Problem> {
        let deadline = Instant::now() + STEP_TIMEOUT;
        loop {
            let request = Request::Contact { who: who.to_owned() };
            let Response::Contact { contact } = self.request(request).await? else {
                return Err(format!("{}: no contact {who}", self.name));
            };
            if fits(&contact) {
                return Ok(());
            }
            self.pause(deadline, &format!("{what} from {who}")).await?;
        }
    }

    /// Waits until a peer is linked. It polls, because the event may precede the subscription.
    pub(crate) async fn wait_until_linked(&mut self, who: &str) -> Result<(), Problem> {
        self.wait_while(|status| {
            let nobody = status.contacts_linked + status.strangers_linked == 0;
            nobody.then(|| format!("{who} to connect"))
        })
        .await
    }

    /// Waits until every outgoing envelope is also stored elsewhere.
    pub(crate) async fn wait_until_nothing_waits(&mut self) -> Result<(), Problem> {
        let envelopes = |status: &Status| {
            (status.waiting > 0).then(|| format!("{} envelopes to be sent", status.waiting))
        };
        self.wait_while(envelopes).await
    }

    /// Polls the node's status until nothing is missing.
    async fn wait_while(
        &mut self,
        missing: impl Fn(&Status) -> Option<String>,
    ) -> Result<(), Problem> {
        let deadline = Instant::now() + STEP_TIMEOUT;
        loop {
            let Response::Status(status) = self.request(Request::Status).await? else {
                return Err(format!("{}: no status", self.name));
            };
            let Some(what) = missing(&status) else { return Ok(()) };
            self.pause(deadline, &what).await?;
        }
    }

    /// Sleeps between two polls, or fails after the deadline.
    async fn pause(&self, deadline: Instant, what: &str) -> Result<(), Problem> {
        if Instant::now() > deadline {
            return Err(format!("{} timed out waiting for {what}", self.name));
        }
        tokio::time::sleep(Duration::from_millis(5)).await;
        Ok(())
    }

    pub(crate) async fn wait_for_state(
        &mut self,
        id: &str,
        wanted: DeliveryState,
    ) -> Result<(), Problem> {
        let fits = |event: &NodeEvent| {
            matches!(event, NodeEvent::State { message_id, state, .. }
                if message_id == id && DeliveryState::parse(state) == wanted)
        };
        self.wait_for(&format!("a message to be {wanted}"), fits).await.map(|_| ())
    }

    /// Returns all stored messages exchanged with `with`.
    pub(crate) async fn history(&mut self, with: &str) -> Result<Vec<MessageLine>, Problem> {
        let request = Request::History {
            with: Some(with.to_owned()),
            before: None,
            below: None,
            after: None,
            limit: Some(1000),
            search: None,
        };
        match self.request(request).await? {
            Response::History { messages } => Ok(messages),
            _ => Err(format!("{}: no history", self.name)),
        }
    }

    /// Records the events that nothing has waited for.
    pub(crate) fn catch_up(&mut self) {
        let Some(running) = self.running.as_mut() else { return };
        let mut lines = Vec::new();
        while let Ok(line) = running.events.try_recv() {
            lines.push(line);
        }
        for line in &lines {
            self.record_event(line);
        }
    }

    fn record_event(&mut self, line: &EventLine) {
        if let NodeEvent::Received { message } = &line.event
            && let Some(text) = &message.text
        {
            self.shown.push(text.clone());
        }
    }
}

/// Returns a command that runs the current executable.
fn program() -> Result<Command, Problem> {
    let path = std::env::current_exe();
    Ok(Command::new(path.map_err(|error| format!("cannot locate this executable: {error}"))?))
}
