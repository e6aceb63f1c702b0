//! A sender and an owner that keep going while relay processes and their store fail.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use tokio::task::JoinHandle;
use tokio::time::timeout;
use tonic::transport::Endpoint;
use tortalk_model::{Envelope, EnvelopeId, Epoch, RelayKey};
use tortalk_relay::authority_text::authority_of;
use tortalk_rpc::v1::relay_service_client::RelayServiceClient;
use tortalk_rpc::{PullAck, PullAnswer, PullStep, v1};

use super::client::{DepositReply, PullStream, SyncStream, proof, replies_in};
use super::{Client, Owner, eventually};
use crate::process::current_envelopes;

/// Pause between a failure and the next attempt, and between two batches.
const PAUSE: Duration = Duration::from_millis(20);
/// Time after which the clients leave a relay that does not answer.
const PATIENCE: Duration = Duration::from_secs(3);
const BATCH: usize = 4;

#[derive(Default)]
struct Ledger {
    relays: Vec<SocketAddr>,
    receipts: BTreeSet<EnvelopeId>,
    fetched: BTreeSet<EnvelopeId>,
    numbers: BTreeMap<(Epoch, u64), EnvelopeId>,
}

/// The running clients. Each starts at another relay, and moves to the next after a failure.
pub(crate) struct Load {
    ledger: Arc<Mutex<Ledger>>,
    is_sending: Arc<AtomicBool>,
    tasks: [JoinHandle<()>; 2],
}

impl Load {
    pub(crate) fn start(relays: Vec<SocketAddr>, key: RelayKey) -> Self {
        let ledger = Arc::new(Mutex::new(Ledger { relays, ..Ledger::default() }));
        let is_sending = Arc::new(AtomicBool::new(true));
        let tasks = [
            tokio::spawn(send(Arc::clone(&ledger), key, Arc::clone(&is_sending))),
            tokio::spawn(fetch(Arc::clone(&ledger), key)),
        ];
        Self { ledger, is_sending, tasks }
    }

    /// Replaces the address of a restarted relay.
    pub(crate) fn move_relay(&self, index: usize, address: SocketAddr) {
        lock(&self.ledger).relays[index] = address;
    }

    pub(crate) fn receipts(&self) -> usize {
        lock(&self.ledger).receipts.len()
    }

    /// Waits until envelopes that are sent from now on have been fetched, and returns that time.
    pub(crate) async fn flows(&self) -> Duration {
        let (started, wanted) = (Instant::now(), self.receipts() + 2 * BATCH);
        eventually("envelopes flow", async || {
            assert!(!self.tasks.iter().any(JoinHandle::is_finished), "a client has failed");
            let ledger = lock(&self.ledger);
            ledger.receipts.intersection(&ledger.fetched).count() >= wanted
        })
        .await;
        started.elapsed()
    }

    /// Stops sending, and checks that every envelope with a receipt arrives.
    pub(crate) async fn finish(self) {
        self.flows().await;
        self.is_sending.store(false, Ordering::SeqCst);
        let [sender, owner] = self.tasks;
        sender.await.expect("the sender has not failed");
        eventually("everything with a receipt is fetched", async || {
            assert!(!owner.is_finished(), "the owner has failed");
            let ledger = lock(&self.ledger);
            ledger.receipts.is_subset(&ledger.fetched)
        })
        .await;
        owner.abort();
    }
}

fn owner() -> Owner {
    Owner::new(200)
}

fn lock(ledger: &Mutex<Ledger>) -> MutexGuard<'_, Ledger> {
    ledger.lock().expect("a client has failed")
}

async fn connect(ledger: &Mutex<Ledger>, attempt: usize) -> Option<(Client, SocketAddr)> {
    tokio::time::sleep(PAUSE).await;
    let relays = lock(ledger).relays.clone();
    let address = relays[attempt % relays.len()];
    let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("a URI");
    Some((RelayServiceClient::new(endpoint.timeout(PATIENCE).connect().await.ok()?), address))
}

/// Sends each envelope until it has a receipt, and never afterwards.
async fn send(ledger: Arc<Mutex<Ledger>>, key: RelayKey, is_sending: Arc<AtomicBool>) {
    let (owner, mut maker, mut unconfirmed) = (owner(), current_envelopes(200), Vec::new());
    for attempt in (0..).take_while(|_| is_sending.load(Ordering::SeqCst)) {
        let Some((mut client, _)) = connect(&ledger, attempt).await else { continue };
        let Ok(mut stream) = SyncStream::try_open(&mut client, key).await else { continue };
        'stream: while is_sending.load(Ordering::SeqCst) {
            unconfirmed.resize_with(BATCH, || maker.envelope(owner.mailbox()));
            for envelope in &unconfirmed {
                let (stamp, envelope) = (owner.stamp(envelope), envelope.as_bytes().to_vec());
                let requests = stream.requests.as_ref().expect("open");
                let _ended = requests.send(v1::SyncRequest { stamp, envelope }).await;
            }
            while !unconfirmed.is_empty() {
                let Ok(Ok(Some(answer))) = timeout(PATIENCE, stream.answer()).await else {
                    break 'stream;
                };
                for (id, reply) in replies_in(&answer) {
                    if !matches!(reply, DepositReply::Refused(_)) {
                        unconfirmed.retain(|envelope: &Envelope| envelope.id() != id);
                        lock(&ledger).receipts.insert(id);
                    }
                }
                if !answer.refusals.is_empty() {
                    break 'stream;
                }
            }
            tokio::time::sleep(PAUSE).await;
        }
    }
}

/// Fetches and acknowledges. An envelope may come again if its acknowledgement was cut off, but
/// only under its old number: a node recognises it by its id, and shows it once.
async fn fetch(ledger: Arc<Mutex<Ledger>>, key: RelayKey) {
    for attempt in 1.. {
        let Some((mut client, address)) = connect(&ledger, attempt).await else { continue };
        let Ok(Ok(mut stream)) = timeout(PATIENCE, PullStream::challenge(&mut client)).await else {
            continue;
        };
        let authority = authority_of(address).expect("a port");
        let proof = PullStep::Proof(proof(&owner(), key, &authority, stream.challenge));
        let (requests, epoch, mut last) = (stream.requests.clone().expect("open"), stream.epoch, 0);
        let _ended = requests.send(proof.into()).await;
        while let Ok(Ok(answer)) = timeout(PATIENCE, stream.next()).await {
            let (seq, id) = match answer {
                PullAnswer::Opened { .. } => continue,
                PullAnswer::Envelope { seq, envelope } => (seq, Envelope::id_of(&envelope)),
                _ => break,
            };
            assert!(seq > std::mem::replace(&mut last, seq), "{seq} is out of order");
            record(&mut lock(&ledger), epoch, seq, id);
            let _ended = requests.send(PullStep::Ack(PullAck { epoch, up_to: seq }).into()).await;
        }
    }
}

fn record(ledger: &mut Ledger, epoch: Epoch, seq: u64, id: EnvelopeId) {
    let before = ledger.numbers.insert((epoch, seq), id);
    assert!(before.is_none_or(|before| before == id), "{seq} was given twice in one epoch");
    if !ledger.fetched.insert(id) {
        let numbers = ledger.numbers.iter().filter(|(at, known)| at.0 == epoch && **known == id);
        assert_eq!(numbers.count(), 1, "an envelope was stored twice");
    }
}
