//! Attachments (spec/attachments.md), with their pieces in IndexedDB.
//!
//! A step's pieces and records share one transaction, so progress is never ahead of the pieces.

mod blob;
mod download;
mod pieces;
mod requests;
mod server;
mod upload;

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_api::protocol::{FileRoute, FileWait, Request};
use tortalk_engine::EngineInput;
use tortalk_engine::files::budget::{AUTO_BYTES_PER_DAY, AutoDownload, DailyBudget};
use tortalk_engine::files::{FileInput, FileJob, Progress, Route, TransferEvent, TransferUpdate};
use tortalk_files::{ReportState, Role};
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::LinkId;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_model::{Backoff, IdentityKey, MonoMillis};
use tortalk_records::StorageName;
use tortalk_wire::FileFrame;

use crate::driver::Inputs;
use crate::io::{Io, Reply, Retry};
use crate::links::Links;
use crate::settings::SettingsFile;
use crate::{SocketId, Write};
use blob::BlobDrop;
use download::{Asked, Download};
use pieces::Loader;
use requests::Requests;
use server::Server;
use upload::Upload;

/// Downloads wait this long after the browser has refused to store pieces.
const SUSPENSION: Duration = Duration::from_secs(60);
const PROGRESS_INTERVAL: Duration = Duration::from_millis(250);
/// Maximum transfers through relays at once. Each has its own WebSocket.
const RELAY_TRANSFERS_MAX: usize = 3;
/// Maximum blobs that are being dropped. Any others are left to expire.
const DROPS_MAX: usize = 8;
const UNREACHABLE: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(120));

pub(crate) struct Files {
    shared: Shared,
    downloads: BTreeMap<StorageName, Download>,
    uploads: BTreeMap<StorageName, Upload>,
    routes: BTreeMap<IdentityKey, Arc<Route>>,
    /// The blobs to drop, until the next poll connects for them.
    obsolete: Vec<(Arc<FileJob>, RelayAddress)>,
    drops: Vec<BlobDrop>,
    requests: Requests,
    server: Server,
}

/// The state that all transfers use.
struct Shared {
    io: Io,
    loader: Loader,
    asked: Asked,
    auto: AutoDownload,
    budget: DailyBudget,
    suspended_until: Option<MonoMillis>,
    /// The number of further transfers through relays that may start in this poll.
    relay_slots: usize,
}

impl Files {
    pub(crate) fn new(io: &Io, downloads_automatically: bool) -> Self {
        let shared = Shared {
            io: io.clone(),
            loader: Loader::new(io),
            asked: Asked::default(),
            auto: if downloads_automatically { AutoDownload::default() } else { AutoDownload::OFF },
            budget: DailyBudget::new(AUTO_BYTES_PER_DAY),
            suspended_until: None,
            relay_slots: 0,
        };
        let (downloads, uploads, routes, obsolete, drops, server) = Default::default();
        Self {
            shared,
            downloads,
            uploads,
            routes,
            obsolete,
            drops,
            requests: Requests::new(io),
            server,
        }
    }

    /// Starts a request that needs a file's content, or returns it for the engine.
    pub(crate) fn submit(
        &mut self,
        request: Request,
        reply: Reply,
        inputs: &mut Inputs,
    ) -> Option<(Request, Reply)> {
        self.requests.submit(request, reply, inputs)
    }

    pub(crate) fn answer_requests(&mut self, inputs: &mut Inputs) {
        self.requests.poll(&mut self.shared.loader, inputs);
    }

    pub(crate) fn on_pieces(&mut self, token: u32, sealed: Vec<u8>) {
        self.shared.loader.deliver(token, sealed);
    }

    pub(crate) fn suspend_downloads(&mut self) {
        self.shared.suspended_until = Some(self.shared.io.now().mono + SUSPENSION);
    }

    pub(crate) fn update(&mut self, update: TransferUpdate) {
        let io = self.shared.io.clone();
        match update {
            TransferUpdate::Route(party, route) => {
                self.routes.insert(party, route);
                self.transfers().filter(|own| own.job.party == party).for_each(Transfer::retry_now);
            }
            TransferUpdate::Job(job) => {
                let (name, new) = (job.record.name, || Transfer::new(&io, Arc::clone(&job)));
                let transfer = match job.record.role {
                    Role::Sender => {
                        &mut self.uploads.entry(name).or_insert_with(|| Upload::new(new())).transfer
                    }
                    Role::Recipient => {
                        &mut self
                            .downloads
                            .entry(name)
                            .or_insert_with(|| Download::new(new()))
                            .transfer
                    }
                };
                if transfer.job.record.theirs != job.record.theirs {
                    transfer.retry_now();
                }
                (transfer.job, transfer.awaits_update) = (job, false);
            }
            TransferUpdate::Retry(name) => {
                self.transfers()
                    .filter(|own| own.job.record.name == name)
                    .for_each(Transfer::retry_now);
            }
            TransferUpdate::Finished(name) => self.end(name),
            TransferUpdate::Erased(name) => {
                self.end(name);
                io.write(Write::Erase(name));
            }
            _ => {}
        }
    }

    pub(crate) fn on_message(
        &mut self,
        socket: SocketId,
        message: Option<&[u8]>,
        inputs: &mut Inputs,
    ) {
        self.downloads.values_mut().for_each(|own| own.on_message(socket, message));
        self.uploads.values_mut().for_each(|own| own.on_message(socket, message, inputs));
        self.drops.retain_mut(|own| own.on_message(socket, message));
    }

    pub(crate) fn poll(&mut self, links: &mut Links, settings: &SettingsFile, inputs: &mut Inputs) {
        for (link, peer, frame) in core::mem::take(&mut links.file_frames) {
            match frame {
                FileFrame::Want(want) => self.server.enqueue(link, peer, want),
                answer => {
                    let Some(name) = self.shared.asked.on_answer(link, &answer) else { continue };
                    self.downloads
                        .get_mut(&name)
                        .into_iter()
                        .for_each(|own| own.on_answer(&answer));
                }
            }
        }
        // Until the engine has taken the inputs, the records may lack our own events.
        if !inputs.is_empty() {
            return;
        }
        self.shared.asked.forget_closed(links);
        self.server.poll(&mut self.uploads, &self.routes, &mut self.shared.loader, links, inputs);
        let busy = self.downloads.values().filter(|own| own.uses_relay()).count()
            + self.uploads.values().filter(|own| own.uses_relay()).count();
        self.shared.relay_slots = RELAY_TRANSFERS_MAX.saturating_sub(busy);
        for download in self.downloads.values_mut() {
            if let Some(route) = self.routes.get(&download.transfer.job.party) {
                download.poll(route, &mut self.shared, links, settings, inputs);
            }
        }
        for upload in self.uploads.values_mut() {
            if let Some(route) = self.routes.get(&upload.transfer.job.party) {
                upload.poll(route, &mut self.shared, links, settings, inputs);
            }
        }
        self.drops.retain(BlobDrop::is_alive);
        for (job, relay) in self.obsolete.drain(..).take(DROPS_MAX - self.drops.len()) {
            self.drops.extend(BlobDrop::start(&self.shared.io, &job, &relay, settings));
        }
    }

    fn transfers(&mut self) -> impl Iterator<Item = &mut Transfer> {
        let downloads = self.downloads.values_mut().map(|own| &mut own.transfer);
        downloads.chain(self.uploads.values_mut().map(|own| &mut own.transfer))
    }

    fn end(&mut self, name: StorageName) {
        let download = self.downloads.remove(&name).map(|own| own.transfer);
        let Some(Transfer { job, .. }) =
            download.or_else(|| Some(self.uploads.remove(&name)?.transfer))
        else {
            return;
        };
        let Some(route) = self.routes.get(&job.party) else { return };
        let (state, relays) = match job.record.role {
            Role::Sender => (job.record.our_state(), &route.their_relays),
            Role::Recipient => (job.record.their_state(), &route.own_relays),
        };
        if let Some(ReportState::AtRelay { relay, .. }) = state
            && let Some(relay) = relays.iter().find(|known| known.key() == *relay)
        {
            self.obsolete.push((Arc::clone(&job), relay.clone()));
        }
    }
}

/// What a download and an upload have in common.
struct Transfer {
    io: Io,
    job: Arc<FileJob>,
    /// True after an event that ends a phase, until the engine has sent the new record.
    awaits_update: bool,
    retry: Retry,
    /// The state to show until `retry` is due.
    obstacle: Progress,
    shown: Progress,
    /// The time and the number of pieces when movement was last shown.
    measured: Option<(MonoMillis, u32)>,
}

impl Transfer {
    fn new(io: &Io, job: Arc<FileJob>) -> Self {
        let (io, shown) = (io.clone(), Progress::Waiting(FileWait::Turn));
        Self {
            io,
            job,
            awaits_update: false,
            retry: Retry::default(),
            obstacle: shown,
            shown,
            measured: None,
        }
    }

    fn now(&self) -> MonoMillis {
        self.io.now().mono
    }

    fn retry_now(&mut self) {
        self.retry = Retry::default();
    }

    fn fail(&mut self, backoff: Backoff, obstacle: Progress) {
        self.retry.fail(backoff, self.now());
        self.obstacle = obstacle;
    }

    fn record(&self, event: TransferEvent, inputs: &mut Inputs) {
        let input = FileInput::Event(self.job.record.name, event, Reply(self.io.clone(), None));
        inputs.push_back(EngineInput::File(input));
    }

    fn conclude(&mut self, event: TransferEvent, inputs: &mut Inputs) {
        self.awaits_update = true;
        self.record(event, inputs);
    }

    fn show(&mut self, progress: Progress, inputs: &mut Inputs) {
        if !matches!(progress, Progress::Moving { .. }) {
            self.measured = None;
        }
        if core::mem::replace(&mut self.shown, progress) != progress {
            inputs
                .push_back(EngineInput::File(FileInput::Progress(self.job.record.name, progress)));
        }
    }

    fn wait(&mut self, reason: FileWait, inputs: &mut Inputs) {
        self.show(Progress::Waiting(reason), inputs);
    }

    /// Returns true if the figures were due and are shown.
    fn show_moving(&mut self, route: FileRoute, pieces: u32, inputs: &mut Inputs) -> bool {
        let now = self.now();
        let bytes_per_s = match self.measured {
            Some((at, before)) if now.since(at) < PROGRESS_INTERVAL || before == pieces => {
                return false;
            }
            Some((at, before)) => {
                let bytes = u64::from(pieces.saturating_sub(before)) * PIECE_BYTES as u64;
                bytes * 1000 / now.since(at).as_millis() as u64
            }
            None => 0,
        };
        self.measured = Some((now, pieces));
        self.show(Progress::Moving { route, pieces, bytes_per_s }, inputs);
        true
    }
}

fn open_link(route: &Route, links: &Links) -> Option<LinkId> {
    route.link.filter(|link| links.is_open(*link))
}
