//! Unary calls: cards and purges.

use std::sync::Arc;

use tokio::sync::Semaphore;
use tokio::time::{sleep, timeout};
use tonic::{Code, Status};
use tortalk_mesh::relay_io::{CardDrop, CardPutResult, RelayDown, RelayInput};
use tortalk_model::{MailboxKey, PurgeKey};
use tortalk_rpc::{CardBlob, PurgeKeys, PutCard, PutCardAnswer, PutCardResult, v1};

use super::backoff::ReconnectBackoff;
use super::error::{RelayTaskError, classify_status, malformed};
use super::open::Client;
use super::{Reporter, Timeouts};

/// Maximum attempts at a call that the relay rate-limits.
const TRIES: u32 = 5;

pub(super) enum Call {
    PutCard(MailboxKey, CardDrop),
    GetCard(MailboxKey),
    /// Purge keys with the mailboxes of their envelopes.
    Purge(Vec<(MailboxKey, PurgeKey)>),
}

pub(super) struct Calls {
    pub(super) client: Client,
    pub(super) reporter: Reporter,
    /// Limits the number of concurrent calls.
    pub(super) permits: Arc<Semaphore>,
    pub(super) timeouts: Timeouts,
}

impl Calls {
    /// Waits for a permit, makes the call and reports the result.
    pub(super) async fn run(self, call: Call) -> Result<(), RelayTaskError> {
        let turns = Arc::clone(&self.permits);
        let Ok(_turn) = turns.acquire().await else { return Ok(()) };
        match call {
            Call::PutCard(mailbox, drop) => self.put_card(mailbox, drop).await,
            Call::GetCard(mailbox) => self.get_card(mailbox).await,
            Call::Purge(keys) => self.purge(keys).await,
        }
    }

    async fn put_card(&self, mailbox: MailboxKey, drop: CardDrop) -> Result<(), RelayTaskError> {
        let Ok(blob) = CardBlob::try_from(drop.blob) else { return Ok(()) };
        let CardDrop { seq, signature, .. } = drop;
        let put = PutCard { mailbox, card: tortalk_rpc::CardDrop { seq, blob, signature } };
        let request = v1::PutCardRequest::from(put);
        let answer = self
            .call_with_retry(|mut client| {
                let request = request.clone();
                async move { client.put_card(request).await }
            })
            .await?
            .map_err(|status| classify_status(&status))?;
        let answer = PutCardAnswer::try_from(answer).map_err(malformed)?;
        let result = match answer.result {
            PutCardResult::Stored => CardPutResult::Stored,
            PutCardResult::Old => CardPutResult::Old { seq: answer.seq },
            PutCardResult::Unregistered => CardPutResult::Unregistered,
        };
        let relay = self.reporter.relay;
        Ok(self.reporter.send(RelayInput::CardPut { relay, mailbox, result }).await?)
    }

    async fn get_card(&self, mailbox: MailboxKey) -> Result<(), RelayTaskError> {
        let request = v1::GetCardRequest { mailbox: mailbox.as_bytes().to_vec() };
        let answer = self
            .call_with_retry(|mut client| {
                let request = request.clone();
                async move { client.get_card(request).await }
            })
            .await?;
        let drop = match answer {
            Ok(answer) => {
                let found = tortalk_rpc::CardDrop::try_from(answer).map_err(malformed)?;
                let tortalk_rpc::CardDrop { seq, blob, signature } = found;
                Some(CardDrop { seq, blob: blob.into_vec(), signature })
            }
            Err(status) if status.code() == Code::NotFound => None,
            Err(status) => return Err(classify_status(&status).into()),
        };
        let relay = self.reporter.relay;
        Ok(self.reporter.send(RelayInput::CardFound { relay, mailbox, drop }).await?)
    }

    async fn purge(&self, purged: Vec<(MailboxKey, PurgeKey)>) -> Result<(), RelayTaskError> {
        let keys = purged.iter().map(|(_, key)| key.clone()).collect();
        let Ok(keys) = PurgeKeys::new(keys) else { return Ok(()) };
        let request = v1::PurgeRequest::from(keys);
        self.call_with_retry(|mut client| {
            let request = request.clone();
            async move { client.purge(request).await }
        })
        .await?
        .map_err(|status| classify_status(&status))?;
        self.reporter.purged(&purged);
        Ok(())
    }

    /// Makes a call, retrying with backoff while the relay rate-limits it.
    async fn call_with_retry<T, F>(
        &self,
        call: impl Fn(Client) -> F,
    ) -> Result<Result<T, Status>, RelayTaskError>
    where
        F: Future<Output = Result<tonic::Response<T>, Status>>,
    {
        let mut waits = ReconnectBackoff::new(&self.timeouts);
        for _ in 1..TRIES {
            match self.call_once(&call).await? {
                Err(status) if status.code() == Code::ResourceExhausted => {}
                answer => return Ok(answer),
            }
            sleep(waits.next_delay()).await;
        }
        self.call_once(&call).await
    }

    async fn call_once<T, F>(
        &self,
        call: impl Fn(Client) -> F,
    ) -> Result<Result<T, Status>, RelayTaskError>
    where
        F: Future<Output = Result<tonic::Response<T>, Status>>,
    {
        let answer = timeout(self.timeouts.call, call(self.client.clone())).await;
        let answer = answer.map_err(|_| RelayDown::Unreachable)?;
        Ok(answer.map(tonic::Response::into_inner))
    }
}
