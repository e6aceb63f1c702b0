//! The errand service: requests that an uplink brings from people without internet.

use std::sync::Arc;

use tokio::sync::mpsc;
use tonic::{Request, Response, Status};
use tortalk_errands::{Answer, Errand, Fetch, Opened, Request as Asked, SignedDrop};
use tortalk_model::limits::errands::{FETCHED_BYTES_MAX, FETCHED_MAX, KNOWN_ANSWERS_MAX};
use tortalk_model::{Envelope, MailboxKey};
use tortalk_rpc::v1::errand_service_server::ErrandService;
use tortalk_rpc::v1::{RunErrandRequest, RunErrandResponse};
use tortalk_rpc::{CardDrop, PutCard, PutCardResult};

use super::peer::Peer;
use super::{Relay, Shared, unavailable};
use crate::engine::{Proof, Registered};
use crate::rules::errand::{Fetched, current_drop, respond};
use crate::rules::quota::{DepositKey, check_expiry};
use crate::rules::sync::{Incoming, Outcome};
use crate::writer::{Deposits, Job, Unavailable};

/// Reading and wrapping this many bytes counts as one more call (RLY-61).
const BYTES_PER_CALL: usize = 128 * 1024;

#[tonic::async_trait]
impl ErrandService for Relay {
    async fn run_errand(
        &self,
        request: Request<RunErrandRequest>,
    ) -> Result<Response<RunErrandResponse>, Status> {
        let (shared, peer) = (&self.shared, self.shared.peer_of(&request));
        let _call = peer.call();
        // req: ERD-09
        shared.admit(&peer, 1)?;
        let RunErrandRequest { errand, room, known } = request.into_inner();
        let now = shared.environment.clock.now().wall;
        let errand = Errand::parse(errand).filter(|_| known.len() <= KNOWN_ANSWERS_MAX);
        let opened = errand.and_then(|errand| errand.open(&shared.secret, now));
        let Opened { reply_key, request, .. } = opened.ok_or_else(invalid)?;
        shared.follower.wait_for_store().await?;
        // It bounds the envelopes in memory until they are wrapped.
        let held_bytes = if matches!(request, Asked::Fetch(_)) { FETCHED_BYTES_MAX } else { 0 };
        let held = Arc::clone(&shared.sending).acquire_many_owned(held_bytes as u32).await;
        let answers = match request {
            Asked::Deposit(envelope, stamp) => {
                let (id, stamp) = (envelope.id(), stamp.map_or_else(Vec::new, Vec::from));
                let is_stored = shared.deposit_errand(*envelope, stamp).await?;
                is_stored.then(|| vec![Answer::stored(&shared.secret, &reply_key, id, now)])
            }
            Asked::Put(mailbox, drop) => shared.put_errand(mailbox, drop).await?.then(Vec::new),
            Asked::Get(mailbox) => {
                Some(Vec::from_iter(shared.read_drop(mailbox).await?.map(Answer::Drop)))
            }
            Asked::Fetch(fetch) => shared.fetch_errand(&peer, &fetch).await?,
            _ => return Err(invalid()),
        };
        let Some(answers) = answers else {
            return Ok(Response::new(RunErrandResponse { again: true, ..Default::default() }));
        };
        let wrapping = tokio::task::spawn_blocking(move || {
            let _held = held;
            respond(&answers, (&reply_key, now), (room as usize, &known))
        });
        wrapping.await.map(Response::new).map_err(|_| unavailable(Unavailable))
    }
}

impl Shared {
    /// Returns false if the envelope was refused for now.
    // req: ERD-10
    async fn deposit_errand(&self, envelope: Envelope, stamp: Vec<u8>) -> Result<bool, Status> {
        check_expiry(&envelope, self.environment.clock.now().wall).map_err(|_| invalid())?;
        let room = Arc::clone(&self.waiting).acquire_many_owned(envelope.as_bytes().len() as u32);
        let room = room.await.map_err(|_| unavailable(Unavailable))?;
        let ((reply, mut committed), stream) = (mpsc::unbounded_channel(), self.next_stream());
        let deposits = Deposits { stream, items: vec![Incoming { envelope, stamp }], room, reply };
        self.jobs.send(Job::Deposits(deposits)).await.map_err(unavailable)?;
        let outcomes = committed.recv().await.ok_or_else(|| unavailable(Unavailable))?.outcomes;
        Ok(matches!(outcomes[..], [(_, Outcome::Stored | Outcome::Duplicate)]))
    }

    /// Returns false if the mailbox is not registered yet.
    async fn put_errand(&self, mailbox: MailboxKey, drop: SignedDrop) -> Result<bool, Status> {
        let blob = drop.blob.try_into().map_err(|_| invalid())?;
        let put =
            PutCard { mailbox, card: CardDrop { seq: drop.seq, blob, signature: drop.signature } };
        let answer =
            self.jobs.submit(|reply| Job::PutCard(put, reply)).await.map_err(unavailable)?;
        Ok(answer.result != PutCardResult::Unregistered)
    }

    async fn read_drop(&self, mailbox: MailboxKey) -> Result<Option<SignedDrop>, Status> {
        let stored = self.readers.read(move |reader| reader.card(&mailbox)).await;
        Ok(current_drop(stored.map_err(unavailable)?, self.environment.clock.now().wall))
    }

    /// Returns `None` if there is no place for the mailbox.
    async fn fetch_errand(
        &self,
        peer: &Peer,
        fetch: &Fetch,
    ) -> Result<Option<Vec<Answer>>, Status> {
        let (mailbox, origin, epoch) = (fetch.mailbox(), peer.origin(), self.follower.epoch());
        let read =
            self.readers.read(move |it| it.queued(&mailbox, 0, FETCHED_MAX, FETCHED_BYTES_MAX));
        let queued = read.await.map_err(unavailable)?;
        let bytes: usize = queued.iter().map(|one| one.envelope.len()).sum();
        self.admit(peer, (bytes / BYTES_PER_CALL) as u32)?;
        let fetched = Fetched::new(fetch, queued);

        // An errand has no invite code.
        // req: ERD-11
        let (permit, has_token) =
            (self.access.registration.admit(None), self.admit_mailbox(origin));
        let permit = permit.and_then(|code| {
            if has_token { Ok(code) } else { Err(self.mailbox_rate_limit(origin)) }
        });
        let deposit_key = fetch.deposit_key().copied().map(DepositKey::from_bytes);
        let (proof, oldest) = (Proof { mailbox, deposit_key, origin, permit }, fetched.positions());
        let result = self.jobs.submit(|reply| Job::Fetch(proof, (epoch, oldest), reply)).await;
        if has_token && !matches!(result, Ok((Registered::New(_), _))) {
            self.refund_mailbox(origin);
        }
        match result.map_err(unavailable)? {
            (Registered::NoPlace, _) => Ok(None),
            (_, copied) => Ok(Some(fetched.into_answers(&copied, self.read_drop(mailbox).await?))),
        }
    }
}

/// One text for all causes, since the uplink may be probing.
fn invalid() -> Status {
    Status::invalid_argument("the errand is not valid")
}
