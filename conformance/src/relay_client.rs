//! A relay client that acts as mailbox owner and depositor (`spec/relay.md`).

use std::collections::BTreeMap;
use std::iter::Cycle;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};
use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use tokio::sync::mpsc;
use tokio::time::timeout;
use tokio_stream::wrappers::ReceiverStream;
use tonic::transport::{Channel, Endpoint};
use tonic::{Code, Status, Streaming};

use crate::ctx::Ctx;
use crate::peer::Direction;
use crate::stack::crypto::{Rng, public};
use crate::stack::envelope::{Envelope, HOUR_MS, purge_hash};
use crate::stack::relay::{Authority, Info, PullProof, verify_receipt};
use crate::stack::v1::blob_service_client::BlobServiceClient;
use crate::stack::v1::call_bridge_service_client::CallBridgeServiceClient;
use crate::stack::v1::errand_service_client::ErrandServiceClient;
use crate::stack::v1::relay_service_client::RelayServiceClient;
use crate::stack::v1::{self, pull_request, pull_response};
use crate::verdict::Verdict;

static UNPACED: AtomicBool = AtomicBool::new(false);

/// Disables [`pace`], because null targets have no rate limits.
pub fn disable_pacing() {
    UNPACED.store(true, Ordering::Relaxed);
}

/// Loopback addresses that the suite uses in rotation, to avoid the per-address rate limit
/// (RLY-61). Attackers use others.
const SOURCES: Range<u8> = 20..26;

/// Returns the next client's source address, or `None` (any) if the target is not on loopback or
/// the system has only one loopback address.
fn next_source(target: SocketAddr) -> Option<IpAddr> {
    // Rotate per target, because cases rely on their next client having a different address.
    static NEXT: Mutex<BTreeMap<SocketAddr, Cycle<Range<u8>>>> = Mutex::new(BTreeMap::new());
    let mut next = NEXT.lock().unwrap_or_else(PoisonError::into_inner);
    let host = next.entry(target).or_insert_with(|| SOURCES.cycle()).next()?;
    let source = IpAddr::V4(Ipv4Addr::new(127, 0, 0, host));
    let usable = target.ip() == Ipv4Addr::LOCALHOST && UdpSocket::bind((source, 0)).is_ok();
    usable.then_some(source)
}

/// Keeps the suite's calls below the per-address rate limit (RLY-61): a burst of 48, then one every
/// 70 ms.
pub async fn pace(client: &Client) {
    const EACH: Duration = Duration::from_millis(70);
    const AT_ONCE: u32 = 48;
    /// For each target and source, the time by which all calls so far would be done at one per 70
    /// ms.
    static MADE: Mutex<BTreeMap<(SocketAddr, Option<IpAddr>), Instant>> =
        Mutex::new(BTreeMap::new());
    if UNPACED.load(Ordering::Relaxed) {
        return;
    }
    let wait = {
        let now = Instant::now();
        let mut made = MADE.lock().unwrap_or_else(PoisonError::into_inner);
        let made = made.entry((client.target, client.source)).or_insert(now);
        let next = now.max(*made) + EACH;
        *made = next;
        next.saturating_duration_since(now + EACH * AT_ONCE)
    };
    tokio::time::sleep(wait).await;
}

/// The result of depositing an envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DepositResult {
    /// Listed as new in a valid receipt.
    Stored,
    /// Listed as a duplicate in a valid receipt.
    Duplicate,
    /// Refused, with this reason code.
    Refused(i32),
}

/// The owner of a mailbox.
#[derive(Debug, Clone)]
pub struct Owner {
    /// Seed of the mailbox key.
    pub seed: [u8; 32],
    /// Key for computing stamps.
    pub deposit_key: [u8; 32],
}

impl Owner {
    /// Generates a new owner.
    pub fn new(rng: &mut Rng) -> Self {
        Self { seed: rng.array(), deposit_key: rng.array() }
    }

    /// Returns the mailbox key.
    #[must_use]
    pub fn mailbox(&self) -> [u8; 32] {
        public(&self.seed)
    }

    /// Returns an undecryptable envelope for the mailbox, with its purge key.
    pub fn envelope(&self, now: u64, rng: &mut Rng) -> (Envelope, [u8; 32]) {
        let purge_key = rng.array();
        let envelope = Envelope {
            layout: 1,
            suite: 1,
            mailbox: self.mailbox(),
            key_id: rng.array(),
            expires_at: (now + 3 * 24 * HOUR_MS).div_ceil(HOUR_MS) * HOUR_MS,
            purge_hash: purge_hash(&purge_key),
            ext: Vec::new(),
            sealed: rng.array::<1392>().to_vec(),
        };
        (envelope, purge_key)
    }
}

/// A deliberate defect in an owner's proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // each is one field
pub enum ProofDefect {
    None,
    Signature,
    OtherChallenge,
    OtherRelay,
    OtherMailbox,
    OtherAuthority,
    NoMailbox,
    ShortMailbox,
    ShortNonce,
    SmallOrder,
    AckFirst,
}

/// An owner's authenticated pull stream.
#[derive(Debug)]
pub struct PullStream {
    send: mpsc::Sender<v1::PullRequest>,
    answers: Streaming<v1::PullResponse>,
    /// The epoch of the sequence numbers.
    pub epoch: Vec<u8>,
    /// The registration expiry from `PullOpened`, in ms.
    pub registered_until: u64,
    deadline: Duration,
}

impl PullStream {
    /// Returns the relay's next step, or `None` at the end of the stream.
    ///
    /// # Errors
    ///
    /// The status that ended the stream, or `CANCELLED` on a timeout.
    pub async fn next(&mut self) -> Result<Option<pull_response::Step>, Status> {
        let silent = || Status::cancelled("nothing arrived before the deadline");
        let answer = timeout(self.deadline, self.answers.message()).await.map_err(|_| silent())?;
        Ok(answer?.and_then(|answer| answer.step))
    }

    /// Returns the next envelope.
    ///
    /// # Errors
    ///
    /// A status describing what arrived instead.
    pub async fn envelope(&mut self) -> Result<v1::PullEnvelope, Status> {
        match self.next().await? {
            Some(pull_response::Step::Envelope(envelope)) => Ok(envelope),
            other => Err(Status::unknown(format!("{other:?} instead of an envelope"))),
        }
    }

    /// Sends an acknowledgement.
    pub async fn ack(&self, epoch: &[u8], up_to: u64) {
        let ack = v1::PullAck { epoch: epoch.to_vec(), up_to };
        self.send(v1::PullRequest { step: Some(pull_request::Step::Ack(ack)) }).await;
    }

    /// Sends an arbitrary request.
    pub async fn send(&self, request: v1::PullRequest) {
        // A closed stream shows up on the next read.
        let _sent = self.send.send(request).await;
    }

    /// Closes our side and reads until the stream ends.
    ///
    /// # Errors
    ///
    /// The status that ended it.
    pub async fn close(self) -> Result<Option<i32>, Status> {
        let Self { send, mut answers, deadline, .. } = self;
        std::mem::drop(send);
        let mut end = None;
        let silent = || Status::cancelled("the stream did not end before the deadline");
        while let Some(answer) =
            timeout(deadline, answers.message()).await.map_err(|_| silent())??
        {
            if let Some(pull_response::Step::End(last)) = answer.step {
                end = Some(last.reason);
            }
        }
        Ok(end)
    }
}

/// A connection to a relay that has proved its key.
#[derive(Debug, Clone)]
pub struct Client {
    /// The generated gRPC client.
    pub calls: RelayServiceClient<Channel>,
    /// The generated client of the blob service, on the same connection.
    pub blobs: BlobServiceClient<Channel>,
    /// The same for the errand service.
    pub errands: ErrandServiceClient<Channel>,
    /// The same for call bridges.
    pub bridges: CallBridgeServiceClient<Channel>,
    /// The key that the relay proved.
    pub relay_key: [u8; 32],
    /// The encoded authority that was dialled.
    pub authority: Vec<u8>,
    target: SocketAddr,
    source: Option<IpAddr>,
    deadline: Duration,
}

/// tonic's message for a call that exceeded the suite's deadline.
const OVERDUE: &str = "Timeout expired";

/// Returns the verdict for an unexpected status. A timeout is inconclusive, unlike a call that the
/// target cancels, although both have the cancelled code.
#[must_use]
pub fn unexpected(what: &str, status: &Status) -> Verdict {
    let text = format!("{what}: {:?} {}", status.code(), status.message());
    match status.code() {
        Code::Cancelled if status.message() == OVERDUE => Verdict::Inconclusive(text),
        _ => Verdict::Fail(text),
    }
}

impl Client {
    /// Connects and calls `GetInfo`, whose response must verify (RLY-01, RLY-07).
    ///
    /// # Errors
    ///
    /// A verdict if either step fails.
    pub async fn connect(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let (host, port) = (ctx.target.ip().to_string(), ctx.target.port());
        let url = format!("http://{}", ctx.target);
        let source = next_source(ctx.target);
        let endpoint = Endpoint::from_shared(url)
            .map_err(|error| Verdict::Error(error.to_string()))?
            .connect_timeout(ctx.deadline)
            .timeout(ctx.deadline)
            .local_address(source);
        let channel = endpoint
            .connect()
            .await
            .map_err(|error| Verdict::Fail(format!("cannot connect: {error}")))?;
        let authority = Authority::host(&host, port).bytes();
        let blobs = BlobServiceClient::new(channel.clone());
        let errands = ErrandServiceClient::new(channel.clone());
        let bridges = CallBridgeServiceClient::new(channel.clone());
        let calls = RelayServiceClient::new(channel);
        let (relay_key, deadline) = ([0; 32], ctx.deadline);
        let target = ctx.target;
        let mut client =
            Self { calls, blobs, errands, bridges, relay_key, authority, target, source, deadline };
        let nonce: [u8; 32] = ctx.fresh.array();
        let authority = client.authority.clone();
        let info = client
            .info(&nonce, &authority)
            .await
            .map_err(|status| unexpected("GetInfo", &status))?;
        client.relay_key = verified(&info, &nonce, &authority)
            .ok_or_else(|| Verdict::Fail("RLY-01: the relay info does not verify".to_owned()))?;
        ctx.log.add(Direction::Note, "the relay has proved its key", &client.relay_key);
        Ok(client)
    }

    /// Calls `GetInfo`.
    ///
    /// # Errors
    ///
    /// The call's status.
    pub async fn info(
        &mut self,
        nonce: &[u8],
        authority: &[u8],
    ) -> Result<v1::GetInfoResponse, Status> {
        pace(self).await;
        let request = v1::GetInfoRequest { nonce: nonce.to_vec(), authority: authority.to_vec() };
        Ok(self.calls.get_info(request).await?.into_inner())
    }

    /// Returns true if the relay lists this name in `tortalk-features`.
    pub(crate) async fn lists(&mut self, feature: &str) -> Result<bool, Verdict> {
        pace(self).await;
        let question = v1::GetInfoRequest { nonce: vec![1; 32], authority: self.authority.clone() };
        let info = self.calls.get_info(question).await;
        let info = info.map_err(|status| unexpected("GetInfo", &status))?;
        let list = info.metadata().get("tortalk-features").and_then(|value| value.to_str().ok());
        Ok(list.is_some_and(|list| list.split(',').any(|name| name.trim() == feature)))
    }

    /// Deposits the envelopes with their stamps on one stream. Returns each result by envelope id,
    /// and how the stream ended.
    pub async fn deposit(
        &mut self,
        requests: Vec<v1::SyncRequest>,
    ) -> (BTreeMap<Vec<u8>, DepositResult>, Result<(), Status>) {
        let mut fates = BTreeMap::new();
        let ended = self.deposit_into(requests, &mut fates).await;
        (fates, ended)
    }

    async fn deposit_into(
        &mut self,
        requests: Vec<v1::SyncRequest>,
        fates: &mut BTreeMap<Vec<u8>, DepositResult>,
    ) -> Result<(), Status> {
        let mut answers = self.calls.sync(tokio_stream::iter(requests)).await?.into_inner();
        let silent = || Status::cancelled("no response before the deadline");
        while let Some(answer) =
            timeout(self.deadline, answers.message()).await.map_err(|_| silent())??
        {
            for refusal in &answer.refusals {
                fates.insert(refusal.id.clone(), DepositResult::Refused(refusal.reason));
            }
            verified_ids(&self.relay_key, &answer).map_err(Status::unknown)?;
            let Some(v1::storage_receipt::Form::List(list)) = answer.receipt.and_then(|r| r.form)
            else {
                continue;
            };
            for id in list.stored.chunks(32) {
                fates.insert(id.to_vec(), DepositResult::Stored);
            }
            for id in list.duplicates.chunks(32) {
                fates.insert(id.to_vec(), DepositResult::Duplicate);
            }
        }
        Ok(())
    }

    /// Opens a `Pull` and proves the mailbox, optionally with a defect.
    ///
    /// # Errors
    ///
    /// The status received instead of `PullOpened`.
    pub async fn pull(
        &mut self,
        owner: &Owner,
        fault: ProofDefect,
        rng: &mut Rng,
    ) -> Result<PullStream, Status> {
        let ack_first = fault == ProofDefect::AckFirst;
        self.pull_first(|client, challenge| {
            let first = if ack_first {
                let ack = v1::PullAck { epoch: challenge.epoch.clone(), up_to: 0 };
                pull_request::Step::Ack(ack)
            } else {
                pull_request::Step::Proof(client.proof(owner, fault, &challenge.challenge, rng))
            };
            v1::PullRequest { step: Some(first) }
        })
        .await
    }

    /// Opens a `Pull` and answers its challenge with the request that `first` builds.
    ///
    /// # Errors
    ///
    /// The status received instead of `PullOpened`.
    pub async fn pull_first(
        &mut self,
        first: impl FnOnce(&Self, &v1::PullChallenge) -> v1::PullRequest,
    ) -> Result<PullStream, Status> {
        self.pull_with(|client, challenge| vec![first(client, challenge)]).await
    }

    /// The same with several requests.
    pub(crate) async fn pull_with(
        &mut self,
        requests: impl FnOnce(&Self, &v1::PullChallenge) -> Vec<v1::PullRequest>,
    ) -> Result<PullStream, Status> {
        pace(self).await;
        let (send, receive) = mpsc::channel(16);
        let answers = self.calls.pull(ReceiverStream::new(receive)).await?.into_inner();
        let (epoch, deadline) = (Vec::new(), self.deadline);
        let mut pulling = PullStream { send, answers, epoch, registered_until: 0, deadline };
        let Some(pull_response::Step::Challenge(challenge)) = pulling.next().await? else {
            return Err(Status::unknown("the first message is not a challenge"));
        };
        if challenge.challenge.len() != 32 || challenge.epoch.len() != 16 {
            return Err(Status::unknown("RLY-27: the length of challenge or epoch"));
        }
        pulling.epoch.clone_from(&challenge.epoch);
        for request in requests(self, &challenge) {
            pulling.send(request).await;
        }
        match pulling.next().await? {
            Some(pull_response::Step::Opened(opened)) => {
                pulling.registered_until = opened.registered_until;
                Ok(pulling)
            }
            other => Err(Status::unknown(format!("{other:?} instead of PullOpened"))),
        }
    }

    /// Signs a proof with its current field values.
    #[must_use]
    pub fn sign(&self, owner: &Owner, challenge: &[u8], proof: &v1::PullProof) -> Vec<u8> {
        let deposit_key = (!proof.deposit_key.is_empty()).then_some(proof.deposit_key.as_slice());
        PullProof {
            relay: &self.relay_key,
            authority: &proof.authority,
            challenge,
            client_nonce: &proof.client_nonce,
            mailbox: &owner.mailbox(),
            consumer: &proof.consumer,
            deposit_key,
        }
        .sign(&owner.seed)
        .to_vec()
    }

    /// Builds an owner's response to a challenge.
    pub fn proof(
        &self,
        owner: &Owner,
        fault: ProofDefect,
        challenge: &[u8],
        rng: &mut Rng,
    ) -> v1::PullProof {
        let is = |this| fault == this;
        let nonce: [u8; 32] = rng.array();
        let mut mailbox = owner.mailbox();
        if is(ProofDefect::SmallOrder) {
            mailbox = [0; 32];
            mailbox[0] = 1;
        }
        let authority = if is(ProofDefect::OtherAuthority) {
            Authority::host("elsewhere.example", 443).bytes()
        } else {
            self.authority.clone()
        };
        let mut signature = PullProof {
            relay: if is(ProofDefect::OtherRelay) { &[7; 32] } else { &self.relay_key },
            authority: &authority,
            challenge: if is(ProofDefect::OtherChallenge) { &[7; 32] } else { challenge },
            client_nonce: &nonce,
            mailbox: &mailbox,
            consumer: &[0; 8],
            deposit_key: Some(&owner.deposit_key),
        }
        .sign(&owner.seed);
        match fault {
            ProofDefect::Signature => signature[7] ^= 1,
            ProofDefect::SmallOrder => {
                signature = crate::peer::signature_of_neutral(&owner.seed);
            }
            ProofDefect::OtherMailbox => mailbox = public(&rng.array()),
            _ => {}
        }
        let mut proof = v1::PullProof {
            mailbox: mailbox.to_vec(),
            client_nonce: nonce.to_vec(),
            authority,
            consumer: vec![0; 8],
            deposit_key: owner.deposit_key.to_vec(),
            signature: signature.to_vec(),
        };
        match fault {
            ProofDefect::NoMailbox => proof.mailbox.clear(),
            ProofDefect::ShortMailbox => proof.mailbox.truncate(31),
            ProofDefect::ShortNonce => proof.client_nonce.truncate(31),
            _ => {}
        }
        proof
    }
}

/// Returns the relay key if the info response verifies.
#[must_use]
pub fn verified(info: &v1::GetInfoResponse, nonce: &[u8], authority: &[u8]) -> Option<[u8; 32]> {
    let key = info.relay_key.as_slice().try_into().ok()?;
    let signature = info.signature.as_slice().try_into().ok()?;
    let versions: Vec<u16> =
        info.versions.iter().map(|v| u16::try_from(*v)).collect::<Result<_, _>>().ok()?;
    let port = u16::try_from(info.onion_port).ok()?;
    let onion = (!info.onion.is_empty()).then_some((info.onion.as_slice(), port));
    let (now, epoch) = (info.now, info.epoch.as_slice());
    Info { nonce, authority, now, epoch, versions: &versions, onion }
        .verify(&key, signature)
        .ok()?;
    Some(key)
}

/// Verifies a response's receipt and returns the ids it lists; none if there is no receipt.
///
/// # Errors
///
/// The reason the receipt does not verify.
pub fn verified_ids(
    relay_key: &[u8; 32],
    answer: &v1::SyncResponse,
) -> Result<Vec<Vec<u8>>, String> {
    let Some(v1::storage_receipt::Form::List(list)) =
        answer.receipt.as_ref().and_then(|receipt| receipt.form.as_ref())
    else {
        return Ok(Vec::new());
    };
    let ids = [list.stored.as_slice(), &list.duplicates].concat();
    let signature = list.signature.as_slice().try_into().unwrap_or(&[0; 64]);
    verify_receipt(relay_key, list.time, list.store_until, &ids, signature)
        .map_err(|refused| format!("RLY-02: {refused}"))?;
    Ok(ids.chunks(32).map(<[u8]>::to_vec).collect())
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    #[test]
    fn source_addresses_rotate_per_target() {
        let [ours, beside] = [1, 2].map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, port)));
        let first = next_source(ours);
        for _ in 1..SOURCES.len() {
            next_source(beside);
        }
        assert_ne!(next_source(ours), first);
    }
}
