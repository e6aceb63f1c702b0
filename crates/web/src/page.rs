//! The life of a page's profile, and the loop that runs its engine.

mod calls;
mod preview;

use core::cell::Cell;
use core::fmt::Display;
use core::time::Duration;
use std::path::Path;
use std::sync::Arc;

use data_encoding::HEXLOWER_PERMISSIVE;
use tortalk_api::protocol::{AnswerLine, RequestLine};
use tortalk_engine::Engine;
use tortalk_model::Now;
use tortalk_profile::entropy::OsEntropy;
use tortalk_profile::{Argon2Cost, KeySet, Passphrase};
use tortalk_settings::{SETTINGS_FILE, TEMPLATE};
use tortalk_store::Store;

use crate::driver::PageDriver;
use crate::gateway::GatewayAddress;
use crate::io::{Io, Reply};
use crate::records::{DATABASE, Damaged};
use crate::settings::SettingsFile;
use crate::{Output, Records, SocketId, Write};

/// The interval at which timeouts and retries outside the engine are checked.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The time for which one step goes on with background work.
const BACKGROUND_SLICE: Duration = Duration::from_millis(10);
/// Bounds a step, so that its outputs are not delayed by inputs that keep producing others.
const BATCHES_PER_STEP_MAX: usize = 8;

/// The state of the stored profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ProfileState {
    /// There is none.
    Empty,
    /// Its key is stored beside it.
    Unprotected,
    /// It needs a passphrase.
    Protected,
}

/// A failure outside the JSON protocol's requests, in the form of its errors.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    kind: &'static str,
    message: String,
}

impl Failure {
    pub(crate) fn new(kind: &'static str, message: impl Display) -> Self {
        Self { kind, message: message.to_string() }
    }

    pub(crate) fn damaged(error: impl Display) -> Self {
        Self::new("damaged", error)
    }

    /// Serialises it as an object with `kind` and `message`.
    pub fn into_json(self) -> String {
        serde_json::json!({ "kind": self.kind, "message": self.message }).to_string()
    }
}

impl From<Damaged> for Failure {
    fn from(_: Damaged) -> Self {
        Self::damaged("the stored data does not decrypt")
    }
}

/// A profile in a browser, and its engine once it is unlocked.
pub struct Page {
    pub(crate) records: Records,
    pub(crate) io: Io,
    gateway: Option<GatewayAddress>,
    engine: Option<Engine<PageDriver>>,
    card_request: Option<preview::CardRequest>,
    takes_calls: bool,
    /// True from a step until its writes are durable.
    awaits_commit: Cell<bool>,
}

impl Page {
    /// Creates a locked page. SQLite must keep its files in `records`.
    pub fn new(records: Records, clock: fn() -> Now) -> Self {
        let (gateway, engine, card_request, takes_calls, awaits_commit) = Default::default();
        let io = Io::new(clock);
        Self { records, io, gateway, engine, card_request, takes_calls, awaits_commit }
    }

    /// Names the gateway's WebSocket and its hexadecimal secret. It applies at once.
    pub fn set_gateway(&mut self, url: String, secret: &str) {
        let secret = HEXLOWER_PERMISSIVE.decode(secret.as_bytes()).ok();
        // The gateway refuses a mistyped secret like any other wrong one.
        let secret = secret.and_then(|bytes| bytes.try_into().ok()).unwrap_or_default();
        self.gateway = Some(GatewayAddress { url, secret });
        if let Some(engine) = &mut self.engine {
            engine.driver_mut().set_gateway(self.gateway.clone());
        }
    }

    /// Creates a profile with a new identity, and starts it.
    ///
    /// # Errors
    /// `bad_name`, or `exists` if there is a profile.
    pub fn create(&mut self, name: String) -> Result<(), Failure> {
        self.build_profile(|page| {
            tortalk_keys::name::check(&name).map_err(|error| Failure::new("bad_name", error))?;
            page.records.protect(None)?;
            let stored = page.records.put(SETTINGS_FILE, Some(TEMPLATE.as_bytes()));
            stored.map_err(|error| Failure::new("store_failed", error))?;
            let named = SettingsFile::load(&page.records)?.set_name(name);
            named.map_err(|error| Failure::new("bad_name", error))?;
            let (store, now) = (Arc::new(page.records.clone()), page.io.now().wall);
            let keys = KeySet::create(store, None, Argon2Cost::DEFAULT, now, &mut OsEntropy);
            let key = keys.map_err(Failure::damaged)?.profile_key().clone();
            let store = Store::create(Path::new(DATABASE), key, Box::new(OsEntropy));
            store.map(drop).map_err(Failure::damaged)
        })
    }

    /// Runs `build` on empty records and starts the result. A failure leaves nothing.
    pub(crate) fn build_profile(
        &mut self,
        build: impl FnOnce(&Self) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        if self.records.profile_state() != ProfileState::Empty {
            return Err(Failure::new("exists", "this browser already has a profile"));
        }
        build(self).and_then(|()| self.start()).inspect_err(|_| {
            self.io.take();
            self.records.revert(false);
        })
    }

    /// Opens the stored profile and starts it. An unneeded passphrase is ignored.
    ///
    /// # Errors
    /// `wrong_passphrase` or `damaged`.
    pub fn unlock(&mut self, passphrase: String) -> Result<(), Failure> {
        if self.engine.is_some() {
            return Ok(());
        }
        if self.records.unlock(Passphrase::new(passphrase).as_ref()) {
            return self.start();
        }
        Err(match self.records.profile_state() {
            ProfileState::Protected => Failure::new("wrong_passphrase", "the passphrase is wrong"),
            _ => Damaged.into(),
        })
    }

    /// Sets the passphrase, or removes it if the text is empty.
    ///
    /// # Errors
    /// `store_failed` or `damaged`.
    pub fn set_passphrase(&mut self, passphrase: String) -> Result<(), Failure> {
        if self.engine.is_none() || self.records.is_failing() {
            return Err(Failure::new("store_failed", "the browser's storage cannot be written"));
        }
        Ok(self.records.protect(Passphrase::new(passphrase).as_ref())?)
    }

    /// Queues one line of the JSON protocol. It is ignored while the page is locked.
    pub fn request(&mut self, line: &[u8]) {
        let Some(engine) = &mut self.engine else { return };
        match RequestLine::parse(line) {
            Ok(RequestLine { id, request }) => {
                engine.driver_mut().submit(request, Reply(self.io.clone(), Some(id)));
            }
            Err((id, error)) => {
                self.io.output(Output::Line(AnswerLine { id, outcome: Err(error) }.to_line()));
            }
        }
    }

    /// Handles a WebSocket's message, or with `None` its end.
    pub fn on_message(&mut self, socket: SocketId, message: Option<&[u8]>) {
        let request = self.card_request.take();
        self.card_request = request.and_then(|it| it.on_message(&self.io, socket, message));
        self.engine.iter_mut().for_each(|engine| engine.driver_mut().on_message(socket, message));
    }

    /// Handles the result of an [`Output::Load`]: the pieces up to the first missing one.
    pub fn on_pieces(&mut self, token: u32, sealed: Vec<u8>) {
        if let Some(engine) = &mut self.engine {
            engine.driver_mut().files.on_pieces(token, sealed);
        }
    }

    /// Retries all connections at once, because the page is visible or online again.
    pub fn wake(&mut self) {
        self.engine.iter_mut().for_each(|engine| engine.driver_mut().wake());
    }

    /// Processes what is pending. Returns its writes and outputs, and the time until the next step.
    /// Only the methods for calls may be used until [`Self::mark_stored`] or [`Self::recover`].
    ///
    /// # Errors
    /// `damaged`.
    pub fn step(&mut self) -> Result<(Vec<Write>, Vec<Output>, Duration), Failure> {
        self.awaits_commit.set(true);
        let delay = match &mut self.engine {
            Some(engine) => run(engine, &self.io).map_err(Failure::damaged)?,
            None => POLL_INTERVAL,
        };
        let (mut writes, outputs) = self.io.take();
        match self.records.is_failing() {
            true => writes.clear(),
            false => writes.extend(self.records.changes()),
        }
        Ok((writes, outputs, delay))
    }

    /// Records that the last step's writes are durable.
    pub fn mark_stored(&self) {
        self.awaits_commit.set(false);
        if !self.records.is_failing() {
            self.records.mark_stored();
        }
    }

    /// Restarts from the stored state, after the worker has discarded a step and closed all
    /// sockets. While `is_failing`, the profile can only be read. `lacks_room_for_files` suspends
    /// downloads for a while.
    ///
    /// # Errors
    /// `damaged`.
    pub fn recover(&mut self, is_failing: bool, lacks_room_for_files: bool) -> Result<(), Failure> {
        self.engine = None;
        self.io.take();
        let is_new = || self.records.profile_state() == ProfileState::Empty;
        self.records.revert(false);
        if is_new() {
            return Ok(());
        }
        self.records.revert(is_failing);
        self.start()?;
        if let Some(engine) = self.engine.as_mut().filter(|_| lacks_room_for_files) {
            engine.driver_mut().files.suspend_downloads();
        }
        Ok(())
    }

    pub(crate) fn running(&mut self) -> Result<&mut Engine<PageDriver>, Failure> {
        self.engine.as_mut().ok_or_else(|| Failure::new("locked", "the profile is not open"))
    }

    pub(crate) fn open_store(&self, file: &str) -> Result<(KeySet, Store), Failure> {
        let keys = KeySet::open(Arc::new(self.records.clone()), None).map_err(Failure::damaged)?;
        let store = Store::open(Path::new(file), keys.profile_key().clone(), Box::new(OsEntropy));
        Ok((keys, store.map_err(Failure::damaged)?))
    }

    fn start(&mut self) -> Result<(), Failure> {
        self.card_request = None;
        let (keys, store) = self.open_store(DATABASE)?;
        self.io.write(Write::EraseOthers(store.file_names().map_err(Failure::damaged)?));
        let settings = SettingsFile::load(&self.records)?;
        let (mut driver, config) =
            PageDriver::new(&self.io, &self.records, (keys, &store), settings);
        driver.set_gateway(self.gateway.clone());
        driver.takes_calls = self.takes_calls;
        self.engine = Some(Engine::new(store, config, driver).map_err(Failure::damaged)?);
        Ok(())
    }
}

fn run(engine: &mut Engine<PageDriver>, io: &Io) -> Result<Duration, tortalk_store::StoreError> {
    engine.driver_mut().poll();
    for _ in 0..BATCHES_PER_STEP_MAX {
        let (known, configured) = engine.driver().settings.relay_addresses();
        engine.set_relays(known, configured);
        engine.run_batch()?;
        engine.maintain()?;
        while engine.has_queries() {
            engine.answer_next_query()?;
        }
        let (driver, core) = engine.parts_mut();
        driver.assign_push(core)?;
        engine.driver_mut().poll();
        if !engine.driver().has_inputs() {
            break;
        }
    }
    // Background work would delay the outputs.
    let until = io.now().mono + BACKGROUND_SLICE;
    while !io.has_outputs() && engine.has_background_work() && io.now().mono < until {
        engine.do_background_work();
    }
    if engine.driver().has_inputs() || engine.has_queries() || engine.has_background_work() {
        return Ok(Duration::ZERO);
    }
    Ok(engine.next_deadline().since(io.now().mono).min(POLL_INTERVAL))
}

#[cfg(test)]
mod tests;
