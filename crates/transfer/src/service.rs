//! The table of jobs, links and routes, from which each task gets its orders.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, OnceLock, Weak};

use tokio::sync::{mpsc, watch};
use tokio::time::Instant;
use tortalk_engine::files::budget::{
    AUTO_BYTES_PER_DAY, AutoDownload, DailyBudget, INLINE_BYTES_PER_DAY,
};
use tortalk_engine::files::{FileJob, Route, Support, TransferUpdate};
use tortalk_files::Role;
use tortalk_mesh::LinkId;
use tortalk_model::{FileId, IdentityKey};
use tortalk_net::blobs::Blobs;
use tortalk_net::clock::Clock;
use tortalk_net::links::FilePort;
use tortalk_records::StorageName;

use crate::context::{Context, EngineRequest, lock};
use crate::disk::Folder;
use crate::link::{self, Fetcher, LinkScope, Offer, Served};
use crate::requests::Requests;
use crate::task::{End, Orders, Peer, Task};
use crate::{download, upload};

/// Inputs that can wait for the engine.
const ENGINE_INPUTS_MAX: usize = 64;
/// Maximum peers for which the end of the last link is remembered.
const UNLINKED_PEERS_MAX: usize = 1024;

/// A node's transfer service. Clones share it. No method blocks, unless it says so.
#[derive(Clone)]
pub struct Transfers {
    context: Arc<Context>,
    table: Arc<Mutex<Table>>,
    pub(crate) requests: Arc<Requests>,
}

struct Table {
    jobs: BTreeMap<StorageName, Job>,
    /// The outgoing jobs, by recipient and file.
    offers: BTreeMap<(IdentityKey, FileId), StorageName>,
    peers: BTreeMap<IdentityKey, Arc<Peer>>,
    links: BTreeMap<LinkId, Arc<Fetcher>>,
    /// When each peer's last link closed.
    unlinked: BTreeMap<IdentityKey, Instant>,
    started_at: Instant,
    auto: AutoDownload,
}

struct Job {
    orders: watch::Sender<Orders>,
    served: watch::Sender<Served>,
    /// Its key in `offers`.
    offer: Option<(IdentityKey, FileId)>,
}

impl Transfers {
    /// Creates the service for the profile in `dir`, with the inputs that it has for the engine.
    /// Requires a tokio runtime.
    pub fn new(dir: PathBuf, clock: Clock) -> (Self, mpsc::Receiver<EngineRequest>) {
        let (to_engine, inputs) = mpsc::channel(ENGINE_INPUTS_MAX);
        let context = Arc::new(Context {
            folder: Folder::new(dir),
            blobs: OnceLock::new(),
            clock,
            runtime: tokio::runtime::Handle::current(),
            to_engine,
            auto_budget: Mutex::new(DailyBudget::new(AUTO_BYTES_PER_DAY)),
            inline_budget: Mutex::new(DailyBudget::new(INLINE_BYTES_PER_DAY)),
            stopping: watch::Sender::new(false),
        });
        let table = Table {
            jobs: BTreeMap::new(),
            offers: BTreeMap::new(),
            peers: BTreeMap::new(),
            links: BTreeMap::new(),
            unlinked: BTreeMap::new(),
            started_at: Instant::now(),
            auto: AutoDownload::default(),
        };
        let requests = Arc::new(Requests::new(Arc::clone(&context)));
        (Self { context, table: Arc::new(Mutex::new(table)), requests }, inputs)
    }

    /// Lets transfers use relays. A node with a network calls this once, before any update.
    pub fn use_relays(&self, blobs: Blobs) {
        self.context.blobs.get_or_init(|| blobs);
    }

    /// Removes the files in the profile whose names `known` does not return. It blocks, and must
    /// precede all requests.
    ///
    /// # Errors
    /// The error of `known`, which is called only if there are files.
    pub fn erase_orphans<E>(
        &self,
        known: impl FnOnce() -> Result<Vec<StorageName>, E>,
    ) -> Result<(), E> {
        self.context.folder.erase_orphans(known)
    }

    /// Sets the limits for automatic downloads.
    pub fn set_auto_download(&self, auto: AutoDownload) {
        let mut table = lock(&self.table);
        if core::mem::replace(&mut table.auto, auto) != auto {
            table.jobs.values().for_each(|job| job.orders.send_modify(|orders| orders.auto = auto));
        }
    }

    /// Applies the engine's updates in order.
    pub fn update(&self, updates: Vec<TransferUpdate>) {
        let (mut table, mut erased) = (lock(&self.table), Vec::new());
        let continued: Vec<_> = updates
            .iter()
            .filter_map(|update| match update {
                TransferUpdate::Job(job)
                    if job.record.status == tortalk_records::FileStatus::Active =>
                {
                    Some((job.party, job.contents.file_id()))
                }
                _ => None,
            })
            .collect();
        for update in updates {
            match update {
                TransferUpdate::Route(party, route) => table.set_route(party, route),
                TransferUpdate::Job(job) => table.put_job(&self.context, job),
                TransferUpdate::Retry(name) => {
                    if let Some(job) = table.jobs.get(&name) {
                        job.orders.send_modify(|orders| orders.retries += 1);
                    }
                }
                TransferUpdate::Finished(name) => table.end_job(name, End::Finished),
                TransferUpdate::Erased(name) => {
                    let job = table.jobs.get(&name).map(|job| Arc::clone(&job.orders.borrow().job));
                    let is_moved = job.is_some_and(|job| {
                        continued.contains(&(job.party, job.contents.file_id()))
                    });
                    table.end_job(name, if is_moved { End::Moved } else { End::Erased });
                    erased.push(name);
                }
                _ => {}
            }
        }
        if !erased.is_empty() {
            let folder = self.context.folder.clone();
            drop(self.context.blocking(move || erased.into_iter().for_each(|n| folder.erase(n))));
        }
    }

    /// Returns the port for a link whose peer has just authenticated.
    pub fn connect(&self, id: LinkId, peer: IdentityKey, scope: LinkScope) -> FilePort {
        let table = Arc::downgrade(&self.table);
        let (port, fetcher, server) = link::connect(scope, {
            let table = Weak::clone(&table);
            move || table.upgrade().iter().for_each(|table| lock(table).remove_link(id, peer))
        });
        lock(&self.table).links.insert(id, fetcher);
        let find = move |file_id| lock(&*table.upgrade()?).offer(peer, file_id);
        self.context.spawn(server.run(Arc::clone(&self.context), find));
        port
    }

    /// Ends all tasks, and waits until nothing writes to the profile any more.
    pub async fn stop(&self) {
        self.context.stopping.send_replace(true);
        self.context.stopping.closed().await;
    }
}

impl Table {
    fn set_route(&mut self, party: IdentityKey, route: Arc<Route>) {
        let before = self.peers.get(&party);
        let peer = Arc::new(Peer {
            link: route.link.and_then(|id| self.links.get(&id)).cloned(),
            unlinked_at: self.unlinked.get(&party).copied().unwrap_or(self.started_at),
            downloads: before.map(|peer| Arc::clone(&peer.downloads)).unwrap_or_default(),
            uploads: before.map(|peer| Arc::clone(&peer.uploads)).unwrap_or_default(),
            route,
        });
        for job in self.jobs.values().filter(|job| job.orders.borrow().job.party == party) {
            job.orders.send_modify(|orders| orders.peer = Arc::clone(&peer));
        }
        self.peers.insert(party, peer);
    }

    fn remove_link(&mut self, id: LinkId, party: IdentityKey) {
        self.links.remove(&id);
        if self.unlinked.len() >= UNLINKED_PEERS_MAX {
            self.unlinked.clear();
        }
        self.unlinked.insert(party, Instant::now());
        let route = self.peers.get(&party).map(|peer| Arc::clone(&peer.route));
        if let Some(route) = route.filter(|route| route.link == Some(id)) {
            self.set_route(party, route);
        }
    }

    fn put_job(&mut self, context: &Arc<Context>, job: Arc<FileJob>) {
        let Some(peer) = self.peers.get(&job.party).cloned() else { return };
        let (name, role) = (job.record.name, job.record.role);
        let offer = (role == Role::Sender).then(|| (job.party, job.contents.file_id()));
        if let Some(known) = self.jobs.get_mut(&name) {
            if let Some(before) = core::mem::replace(&mut known.offer, offer) {
                self.offers.remove(&before);
            }
            known.orders.send_modify(|orders| (orders.job, orders.peer) = (job, peer));
        } else {
            let orders = Orders { job, peer, auto: self.auto, retries: 0, end: None };
            let (orders, updates) = watch::channel(orders);
            let (served, outcomes) = watch::channel(Served::Nothing);
            let task = Task::new(Arc::clone(context), updates);
            match role {
                Role::Sender => context.spawn(upload::run(task, outcomes)),
                Role::Recipient => context.spawn(download::run(task)),
            }
            self.jobs.insert(name, Job { orders, served, offer });
        }
        self.offers.extend(offer.map(|offer| (offer, name)));
    }

    fn end_job(&mut self, name: StorageName, end: End) {
        let Some(job) = self.jobs.remove(&name) else { return };
        if let Some(offer) = job.offer.filter(|offer| self.offers.get(offer) == Some(&name)) {
            self.offers.remove(&offer);
        }
        job.orders.send_modify(|orders| orders.end = Some(end));
    }

    // req: ATT-18
    fn offer(&self, peer: IdentityKey, file_id: FileId) -> Option<Offer> {
        let entry = self.jobs.get(self.offers.get(&(peer, file_id))?)?;
        let orders = entry.orders.borrow();
        (orders.peer.route.support != Support::NotAContact)
            .then(|| Offer { job: Arc::clone(&orders.job), served: entry.served.clone() })
    }
}
